//! Lets a path repeat some steps any number of times (loop acceleration).
//!
//! Take `pulse when self.left > 0 => set { left = self.left - 1, angle = (self.angle + 3) % 360 }`. A path takes it once, then
//! *skips* `n` rounds by `left - n` and `(angle + 3 * n) % 360`, and takes it once more. Most guards hold in all rounds if they
//! do in the first and the last. The others only give a path that fails when it is executed.
//!
//! The *stride* is the amount that each round adds: 3 for `angle`. A round consists of *optional* steps, each of which the
//! solver may take or leave out. The engine executes each path, so an assertion here can at worst lose one.

use super::changes::{ChangeOrigin, EncodedChange, OutcomePart};
use super::effects::{IgnoredFields, encoded_assignments};
use super::operands::computed;
use super::paths::{PathEncoder, PossibleAnswer, SymbolicStep};
use super::recurrences::{Recurrence, without_conversions};
use super::signature::RowFunction;
use super::text::SmtText;
use super::translator::Translator;
use super::world::Worlds;
use super::{KEY, and, apply, integer, or};
use selvedge_spec::ir::{Arithmetic, Assignment, CommandId, Comparison, Effect, Expr, OutcomeId, System, ValueExpr};
use selvedge_spec::places::number;
use std::collections::BTreeSet;

/// A step that a round may take: an outcome on the row with a key.
pub struct RoundStep {
    pub command: CommandId,
    pub outcome: OutcomeId,
    pub key: String,
}

/// A loop in a path.
pub struct EncodedLoop {
    pub first_round: Vec<SymbolicStep>,
    /// The term for the number of rounds between the first and the last.
    pub skipped_rounds: String,
    /// The term for the number of steps in these rounds.
    pub skipped_steps: String,
    pub last_round: Vec<SymbolicStep>,
}

/// Lists the assignments of an outcome that have a stride; `None` if the script cannot skip rounds that have this
/// outcome.
///
/// Skipping adds the strides to one existing row, and the last round redoes each overwrite. That misses a creation,
/// a deletion, an `also`, a timer's wait for its deadline, and any other recurrence, so these rule it out.
fn strides<'a>(
    system: &'a System,
    ignored: &IgnoredFields,
    command: CommandId,
    outcome: OutcomeId,
) -> Option<Vec<&'a Assignment>> {
    let command = system.command(command);
    let outcome = command.outcome(outcome);
    let sets = encoded_assignments(ignored, command.entity, &outcome.sets);
    let can_be_skipped = matches!(outcome.effect, Effect::Update | Effect::Move(_))
        && outcome.also.is_empty()
        && command.due.is_none()
        && sets.iter().all(|set| Recurrence::of(set) != Recurrence::Other);
    if !can_be_skipped {
        return None;
    }
    Some(sets.into_iter().filter(|set| Recurrence::of(set) == Recurrence::Stride).collect())
}

/// Returns true if rounds of an outcome can be skipped, and it has an assignment with a stride.
pub(super) fn advances_counter(
    system: &System,
    ignored: &IgnoredFields,
    command: CommandId,
    outcome: OutcomeId,
) -> bool {
    strides(system, ignored, command, outcome).is_some_and(|strides| !strides.is_empty())
}

impl PathEncoder<'_, '_> {
    /// Adds a loop to the path. Its round has an optional step for each outcome and key in `round`.
    pub(super) fn add_loop(&mut self, round: &[RoundStep]) -> EncodedLoop {
        let first_round = self.add_round(round);
        let skipped_rounds = self.skip_rounds(&first_round);
        let last_round = self.add_round(round);

        let Translator { text, worlds, .. } = &mut self.translator;
        let skipped_steps = assert_rounds_alike(text, worlds, &first_round, &last_round, &skipped_rounds);
        EncodedLoop { first_round, skipped_rounds, skipped_steps, last_round }
    }

    /// Adds one round of optional steps to the path.
    pub(super) fn add_round(&mut self, round: &[RoundStep]) -> Vec<SymbolicStep> {
        round.iter().map(|step| self.optional_step(step.command, step.outcome, &step.key)).collect()
    }

    /// Skips any number of further rounds of the optional steps that were just encoded. Returns the term for that number.
    fn skip_rounds(&mut self, round: &[SymbolicStep]) -> String {
        let rounds = self.translator.text.constant();
        self.translator.text.assert(&format!("(>= {rounds} 0)"));
        for step in round {
            let answer = step.only_answer();
            match strides(self.translator.places.system, self.ignored, answer.command, answer.outcome) {
                Some(strides) => self.add_strides(step, &strides, &rounds),
                None => self.translator.text.assert(&format!("(=> {} (= {rounds} 0))", answer.is_taken)),
            }
        }
        rounds
    }

    /// Adds a step to the path that does the work of `rounds` repeats of `step` on the fields with a stride.
    ///
    /// For `pulse` on the row `k`, it writes `(- (left k) (* 1 rounds))` to `left`, if `step` is taken and `rounds > 0`.
    fn add_strides(&mut self, step: &SymbolicStep, strides: &[&Assignment], rounds: &str) {
        let translator = &mut self.translator;
        let answer = step.only_answer();
        let entity = translator.places.system.command(answer.command).entity;
        let key = &answer.scope.key;

        let mut writes = Vec::new();
        for set in strides {
            // Only a number can have a stride.
            let ValueExpr::Number(value) = &set.value else { continue };
            // The value reads the rows at the end of the path so far, but the inputs of the step that is repeated.
            let position = translator.worlds.position.with_inputs_of(step.index);
            let after = translator
                .at_position(position, |translator| Repeats { answer, rounds }.value_after(translator, value));
            writes.push((RowFunction::At(translator.places.field(entity, set.field)), after));
        }

        self.push_step(EncodedChange {
            origin: ChangeOrigin { command: answer.command, outcome: answer.outcome, part: OutcomePart::Addressed },
            entity,
            selects: and(&[answer.is_taken.clone(), format!("(> {rounds} 0)"), format!("(= {KEY} {key})")]),
            only_key: Some(key.clone()),
            writes,
        });
    }
}

/// The skipped repeats of one step.
#[derive(Clone, Copy)]
struct Repeats<'p> {
    answer: &'p PossibleAnswer,
    /// The term for their number.
    rounds: &'p str,
}

impl Repeats<'_> {
    /// Encodes a value with a stride, in which that stride is multiplied by the number of rounds:
    /// `min(self.tries + 1, 5)` becomes `min(self.tries + 1 * rounds, 5)`. The first operands lead down to the field.
    fn value_after(self, translator: &mut Translator<'_, '_>, value: &Expr) -> String {
        let Expr::Arithmetic(operation, inner, operand) = without_conversions(value) else {
            return translator.operand(value, &self.answer.scope);
        };
        let inner = self.value_after(translator, inner);
        let operand = match operation {
            Arithmetic::Add | Arithmetic::Sub => self.total_stride(translator, operand),
            // A limit or a modulus applies once, to the total. A value with `*` or `/` here has no stride.
            Arithmetic::Min
            | Arithmetic::Max
            | Arithmetic::Rem
            | Arithmetic::Mul
            | Arithmetic::Div
            | Arithmetic::Bits(..) => translator.operand(operand, &self.answer.scope),
        };
        computed(*operation, &inner, &operand)
    }

    /// Multiplies a stride by the number of rounds. To keep the product linear, a stride that is not constant is
    /// restricted to 0, 1 and the limits that the guard gives it.
    fn total_stride(self, translator: &mut Translator<'_, '_>, stride: &Expr) -> String {
        let term = translator.operand(stride, &self.answer.scope);
        if matches!(stride, Expr::Literal(_)) {
            return format!("(* {term} {})", self.rounds);
        }

        let total = translator.text.constant();
        let likely = self.likely_strides(translator.places.system, stride);
        self.assert_total_stride(translator.text, &total, &term, likely);
        total
    }

    /// Lists 0, 1 and the limits that the guard of an outcome gives a stride.
    fn likely_strides(self, system: &System, stride: &Expr) -> BTreeSet<i128> {
        let mut constants = BTreeSet::from([0, 1]);
        if let Some(guard) = &system.command(self.answer.command).outcome(self.answer.outcome).guard {
            guard.visit(&mut |part| constants.extend(limit_of(stride, part)));
        }
        constants
    }

    /// Asserts `total = stride * rounds`, and that the stride is one of some constants, unless nothing is skipped. That
    /// loses the loops with other strides.
    fn assert_total_stride(self, text: &mut SmtText, total: &str, stride: &str, constants: BTreeSet<i128>) {
        let Self { answer, rounds } = self;
        let mut cases = vec![format!("(= {rounds} 0)"), format!("(not {})", answer.is_taken)];
        for constant in constants.into_iter().map(integer) {
            cases.push(format!("(and (= {stride} {constant}) (= {total} (* {constant} {rounds})))"));
        }
        text.assert(&or(&cases));
    }
}

/// Returns the extreme value that a comparison with a constant allows: 99 for `value < 100`.
fn limit_of(value: &Expr, condition: &Expr) -> Option<i128> {
    let Expr::Compare(order, limited, limit) = condition else { return None };
    let Expr::Literal(limit) = &**limit else { return None };
    if without_conversions(limited) != without_conversions(value) {
        return None;
    }

    let limit = number(&limit.into())?;
    Some(match order {
        Comparison::Lt => limit - 1,
        Comparison::Gt => limit + 1,
        Comparison::Le | Comparison::Ge | Comparison::Eq | Comparison::Ne => limit,
    })
}

/// Asserts that two rounds have the same steps and inputs, if any are skipped between them. Returns the term for the
/// number of skipped steps.
fn assert_rounds_alike(
    text: &mut SmtText,
    worlds: &Worlds<'_>,
    first: &[SymbolicStep],
    last: &[SymbolicStep],
    rounds: &str,
) -> String {
    let mut equations = Vec::new();
    let mut skipped = Vec::new();
    for (earlier, later) in first.iter().zip(last) {
        let [answer, repeat] = [earlier, later].map(SymbolicStep::only_answer);
        equations.push(format!("(= {} {})", answer.is_taken, repeat.is_taken));
        skipped.push(format!("(ite {} {rounds} 0)", answer.is_taken));
        for place in worlds.signature.places.commands[answer.command.0].iter() {
            let (was_present, earlier_value) = worlds.input_at(place, earlier.index);
            let (is_present, later_value) = worlds.input_at(place, later.index);
            equations.push(format!("(= {was_present} {is_present})"));
            equations.push(format!("(= {earlier_value} {later_value})"));
        }
    }
    text.assert(&format!("(or (= {rounds} 0) {})", and(&equations)));
    apply("+", "0", &skipped)
}
