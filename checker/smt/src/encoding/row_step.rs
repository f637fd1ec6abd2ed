//! Encodes all that one step can do to one row, or to the whole world, for the proofs of liveness.
//!
//! The script has one world, and a choice among the outcomes that concern the row, or among all that change something.
//! It can also choose none, so a question about the world alone needs no second script.

use super::formula::{Moment, TermScope};
use super::script::SmtScript;
use super::signature::RowFunction;
use super::step::StepEncoder;
use super::text::SmtText;
use super::translator::Translator;
use super::tuples::new_key;
use super::world::Worlds;
use super::{TRUE, and, between, for_key, or};
use selvedge_spec::ir::{Command, CommandId, Effect, EntityId, OutcomeId, PathRoots, System, sends_message};

/// A time so late that no stored instant or duration can change the result of a comparison with it.
const END_OF_TIME: &str = "1000000000000000000000000000000000000000000000000000000000000";

/// One row of any world, and a step that may concern it.
pub struct RowStep {
    pub entity: EntityId,
    pub key: String,
    choice: OutcomeChoice,
    /// A formula that is true if the step changes the row, or may count as an execution of a fair command or a timer for it.
    ///
    /// A proof ignores the steps for which it is false, so it must be true for every such step. If it is true for other
    /// steps too, that can only lose a proof.
    pub has_effect: String,
    /// A formula that is true if the command of the step addresses the row. It may be true for other steps too.
    pub is_addressed: String,
}

/// Any step of the system.
pub struct WorldStep {
    choice: OutcomeChoice,
    /// For each entity, the key that its commands address. One term for all of them keeps counts and sums short.
    addressed: Vec<String>,
}

/// The solver's choice of one outcome, or of no step.
#[derive(Clone)]
struct OutcomeChoice {
    /// The unknown: an index into `outcomes`, or -1 for no step.
    index: String,
    outcomes: Vec<(CommandId, OutcomeId)>,
    /// The unknown for the time that each of their commands reads.
    clocks: Vec<String>,
}

impl OutcomeChoice {
    /// Adds an outcome, and states that it is the chosen one.
    fn offer(&mut self, command: CommandId, outcome: OutcomeId) -> String {
        self.outcomes.push((command, outcome));
        self.is(self.outcomes.len() - 1)
    }

    fn is(&self, index: usize) -> String {
        format!("(= {} {index})", self.index)
    }

    fn is_one_of(&self, is_meant: impl Fn(CommandId, OutcomeId) -> bool) -> String {
        let meant = self.outcomes.iter().enumerate().filter(|(_, (command, outcome))| is_meant(*command, *outcome));
        or(&meant.map(|(index, _)| self.is(index)).collect::<Vec<_>>())
    }

    fn is_no_step(&self) -> String {
        format!("(< {} 0)", self.index)
    }

    /// States `-1 <= index < outcomes.len()`.
    fn is_in_range(&self) -> String {
        format!("(< (- 2) {} {})", self.index, self.outcomes.len())
    }
}

impl RowStep {
    /// States that one of some outcomes answers.
    pub fn is_answered_by(&self, is_meant: impl Fn(CommandId, OutcomeId) -> bool) -> String {
        self.choice.is_one_of(is_meant)
    }

    /// States that the time which the step reads lies between two instants.
    pub fn reads_clock_within(&self, first: i64, last: i64) -> String {
        and(&self.choice.clocks.iter().map(|clock| between(clock, (first.into(), last.into()))).collect::<Vec<_>>())
    }

    /// Lists formulas of which one is always true: that there is no step, and that each outcome answers.
    pub fn cases(&self) -> Vec<String> {
        let outcomes = (0..self.choice.outcomes.len()).map(|index| self.choice.is(index));
        outcomes.chain([self.choice.is_no_step()]).collect()
    }

    /// Returns the scope in which a condition reads the row as `self`, or as its first variable.
    ///
    /// Its `now` is later than every deadline. So a guard such as `self.expires <= now` has the value that it takes
    /// once enough time has passed.
    pub fn scope(&self, moment: Moment) -> TermScope {
        let roots = PathRoots::new(Some(self.entity), None);
        let scope =
            TermScope { roots, key: self.key.clone(), clock: END_OF_TIME.to_owned(), ..TermScope::world(moment) };
        scope.bind(self.entity, &self.key)
    }
}

/// Declares a row, and defines the world after any step that concerns its entity.
pub(super) fn step_on_row(steps: &mut StepEncoder<'_, '_>, entity: EntityId) -> RowStep {
    let Translator { text, worlds, places, .. } = &mut steps.translator;
    let key = new_key(text, places, entity);
    // Quantifiers and sums then treat this row on its own.
    worlds.domain.name_key(entity, &key);
    assert_lengths_are_not_negative(text, worlds, entity, &key);

    let choice = choose_outcome(steps, &[entity], |text, command, outcome, scope, is_chosen| {
        // Without an `also`, a step on another row is no step for this one.
        if command.entity == entity && command.outcome(outcome).also.is_empty() {
            text.assert_if_taken(is_chosen, &format!("(= {} {key})", scope.key));
        }
        scope.clone()
    });

    let Translator { text, worlds, .. } = &mut steps.translator;
    let has_effect = text.named_formula(&has_effect(worlds, entity, &key, &choice));
    RowStep { entity, key, choice, has_effect, is_addressed: TRUE.to_owned() }
}

/// Defines the world after any step.
pub(super) fn step_on_world(steps: &mut StepEncoder<'_, '_>) -> WorldStep {
    let Translator { text, places, .. } = &mut steps.translator;
    let entities: Vec<_> = (0..places.entities.len()).map(EntityId).collect();
    let addressed: Vec<_> = entities.iter().map(|entity| new_key(text, places, *entity)).collect();

    let choice = choose_outcome(steps, &entities, |text, command, _, scope, is_chosen| {
        let key = addressed[command.entity.0].clone();
        text.assert_if_taken(is_chosen, &format!("(= {} {key})", scope.key));
        TermScope { key, ..scope.clone() }
    });
    WorldStep { choice, addressed }
}

impl WorldStep {
    /// Declares any row of an entity in this step.
    pub fn any_row(&self, script: &mut SmtScript<'_>, entity: EntityId) -> RowStep {
        let key = new_key(&mut script.text, script.worlds.signature.places, entity);
        self.row(script, entity, key)
    }

    /// Returns the row that this step addresses. It is any row of the entity if the step addresses none of them.
    pub fn addressed_row(&self, script: &mut SmtScript<'_>, entity: EntityId) -> RowStep {
        self.row(script, entity, self.addressed[entity.0].clone())
    }

    fn row(&self, SmtScript { text, worlds, .. }: &mut SmtScript<'_>, entity: EntityId, key: String) -> RowStep {
        assert_lengths_are_not_negative(text, worlds, entity, &key);
        let has_effect = text.named_formula(&has_effect(worlds, entity, &key, &self.choice));
        let is_addressed = format!("(= {} {key})", self.addressed[entity.0]);
        RowStep { entity, key, choice: self.choice.clone(), has_effect, is_addressed }
    }
}

/// Asserts `0 <= length` for each list of a row. The axioms of lists imply that, but the solver instantiates them only
/// where a formula asks for an element.
fn assert_lengths_are_not_negative(text: &mut SmtText, worlds: &mut Worlds<'_>, entity: EntityId, key: &str) {
    for function in worlds.signature.functions(entity).into_iter().filter(|it| matches!(it, RowFunction::Length(_))) {
        let length = worlds.read(entity, function, key, Moment::Before);
        text.assert(&format!("(<= 0 {length})"));
    }
}

/// Lets the solver choose among the outcomes that concern some entities, and defines the world after its choice.
///
/// `address` gets each outcome, the scope of its command, and the formula that it is chosen. It returns the scope in which
/// to encode the outcome.
fn choose_outcome(
    steps: &mut StepEncoder<'_, '_>,
    entities: &[EntityId],
    address: impl Fn(&mut SmtText, &Command, OutcomeId, &TermScope, &str) -> TermScope,
) -> OutcomeChoice {
    let system = steps.translator.places.system;
    let mut choice =
        OutcomeChoice { index: steps.translator.text.constant(), outcomes: Vec::new(), clocks: Vec::new() };
    for (index, command) in system.commands.iter().enumerate() {
        let is_wanted = |id: &OutcomeId| entities.iter().any(|entity| concerns(system, command, *id, *entity));
        let outcomes: Vec<_> = command.outcome_ids().filter(is_wanted).collect();
        if outcomes.is_empty() {
            continue;
        }

        // The command may read any time. That covers each skew, and runs that never end.
        let scope = steps.declare_inputs(CommandId(index));
        let scope = TermScope { clock: steps.translator.text.constant(), ..scope };
        choice.clocks.push(scope.clock.clone());
        for outcome in outcomes {
            let is_chosen = choice.offer(CommandId(index), outcome);
            let scope = address(steps.translator.text, command, outcome, &scope, &is_chosen);
            steps.offer(outcome, &scope, &is_chosen);
        }
    }

    let Translator { text, worlds, .. } = &mut steps.translator;
    text.assert(&choice.is_in_range());
    worlds.define_world_after(text);
    choice
}

/// States [`RowStep::has_effect`]: a change of the step selects the row, and either `counts_without_change` is true
/// of the outcome or some value of the row differs afterwards.
///
/// That misses no change of the row. The world after the step differs only at the keys that a change selects, and
/// `functions` lists all that a row has besides its key.
fn has_effect(worlds: &mut Worlds<'_>, entity: EntityId, key: &str, choice: &OutcomeChoice) -> String {
    let system = worlds.signature.places.system;
    let mut effects = vec![choice.is_one_of(|id, outcome| counts_without_change(system, system.command(id), outcome))];
    for function in worlds.signature.functions(entity) {
        effects.extend(differs_after_step(worlds, entity, key, function));
    }

    // Each `selects` is a formula over a variable for the key, which `for_key` binds to the key of this row.
    let selections: Vec<_> = worlds.changes.of(entity).map(|change| change.selects.clone()).collect();
    let is_selected = for_key(key, &or(&selections));
    and(&[is_selected, or(&effects)])
}

/// States that one of the functions that describe the row shows a change; `None` if the others show all its changes.
///
/// A list has three functions: an integer that identifies it (`At`), its length, and the occurrences of each value.
/// An edit may give the list a new identifier even if it changes nothing.
///
/// | before | after | the change shows in |
/// |---|---|---|
/// | `[1]` | any other list | the identifier |
/// | `[]` | `[1]` | the length |
/// | `[]` | `[]` | nothing, since the identifier of an empty list is ignored |
fn differs_after_step(worlds: &mut Worlds<'_>, entity: EntityId, key: &str, function: RowFunction) -> Option<String> {
    let [before, after] = [Moment::Before, Moment::After].map(|moment| worlds.read(entity, function, key, moment));
    match function {
        RowFunction::Occurrences(_) => None,
        RowFunction::At(place) if worlds.signature.is_list(place) => {
            let length_before = worlds.read(entity, RowFunction::Length(place), key, Moment::Before);
            Some(format!("(and (distinct {before} {after}) (> {length_before} 0))"))
        }
        RowFunction::Exists
        | RowFunction::State
        | RowFunction::Has(_)
        | RowFunction::At(_)
        | RowFunction::Length(_) => Some(format!("(distinct {before} {after})")),
    }
}

/// Returns true if an outcome can change a row of an entity, or count as an execution for one.
fn concerns(system: &System, command: &Command, id: OutcomeId, entity: EntityId) -> bool {
    let mut changes = command.outcome(id).changes(command.entity).filter(|change| change.entity == entity);
    changes.any(|change| !matches!(change.effect, Effect::Keep | Effect::Reject { .. }))
        || command.entity == entity && counts_without_change(system, command, id)
}

/// Returns true if an outcome may count as an execution although it leaves its own row as it is: it has an `also`, sends
/// a message, or fires a timer.
fn counts_without_change(system: &System, command: &Command, id: OutcomeId) -> bool {
    let outcome = command.outcome(id);
    !outcome.also.is_empty() || sends_message(system, outcome) || command.due.is_some() && command.fires(id)
}
