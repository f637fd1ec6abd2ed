//! The whole migration as one system, which the engine can check like any other.
//!
//! An extra row holds the *phase*, and an extra command advances it:
//!
//! | phase | commands | ends with |
//! |---|---|---|
//! | `Old` | old | the conversion of the rows |
//! | `Converted` | none | the commit of the step, which needs legal rows |
//! | `Both` (online only) | old and new | the end of the old code |
//! | `New` | new | |
//!
//! A [backfill](super::backfill) adds the phase `Written`, and commands.
//!
//! Every other command gets a *gate*: a first outcome that changes nothing, and answers whenever the code of its version
//! does not run. In a search of an online migration, `Pay` becomes:
//!
//! ```text
//! old Pay:  closed when the phase is not in {Old, Both} => keep;  then the old outcomes
//! new Pay:  closed when the phase is not in {Both, New} => keep;  then the new outcomes
//! ```

mod messages;
mod rules;

pub(super) use messages::RunSystem;
pub(super) use rules::always;

use rules::judged_steps;

use super::analysis::forget_analysis;
use super::backfill;
use super::bounds::BoundChoice;
use super::by_hand;
use super::conversion::{Conversion, ConversionPass, ConversionStep, SumEncoding, constant_default};
use super::legal::{all_rows, legal_world};
use super::renumber::Renumber;
use super::time::{punctual, without_calendar};
use super::union::{CodeVersion, Union, as_old};
use selvedge_spec::ir::{
    Assignment, Command, CommandId, Effect, Entity, EntityId, Expr, Literal, Lookup, Move, MoveId, Name, Outcome,
    OutcomeId, Path, RelatedChange, Root, Rule, Slot, SpanId, State, StateId, Step, System, Target,
};
use selvedge_spec::{declare_model, source};

/// The entity of the phase and its command. The guards of the three moves only have to pass the static analysis:
/// [`Phases::advance`] replaces them. The outcome `closed` is the pattern of all gates.
const TEMPLATE: &str = "context phases {
    entity Phase {
        key id: Int;
        states initial Old, Converted, Both, final New;
        move convert: Old -> Converted;
        move overlap: Converted -> Both;
        move switch: {Converted, Both} -> New;
    }
    command Advance(id: Int) on Phase[id] {
        created     when absent                       => create;
        other       when input.id != 1                => keep;
        converted   when in Old                       => move convert;
        overlapping when in Converted && input.id > 0 => move overlap;
        switched    when in {Converted, Both}         => move switch;
        closed      otherwise                         => keep;
    }
}";

/// The name of the entity of the phase, and of its command.
pub(super) const MIGRATION: &str = "the migration";
pub(super) const OLD: StateId = StateId(0);
const CONVERTED: StateId = StateId(1);
const BOTH: StateId = StateId(2);
const NEW: StateId = StateId(3);
pub(super) const WRITTEN: StateId = StateId(4);
/// The moves into `Written` and out of it.
const WRITE: MoveId = MoveId(3);
const CONVERT_AGAIN: MoveId = MoveId(4);
/// The outcome that stops the old code.
const SWITCHED: OutcomeId = OutcomeId(4);

/// The use of a phased system.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Purpose {
    /// A search for safety rules. Online it needs no phase `New`, whose steps `Both` has too.
    Safety,
    /// A search for rules about runs, in which the old code stops at some time.
    Runs,
    /// An induction. Its commands start only in worlds that satisfy the constraints, as all stored worlds do.
    Induction,
}

/// The steps that the rules of a phased system judge. The gates depend on that.
#[derive(Clone, Copy, PartialEq, Eq)]
enum JudgedSteps {
    None,
    OfNamedCommands,
    /// Some rule over steps names no command.
    OfAllCommands,
}

/// The builder of a phased system.
pub(super) struct Phases<'a> {
    pub(super) union: &'a Union<'a>,
    pub(super) purpose: Purpose,
    /// The condition that all rows satisfy the constraints of the old schema.
    old_legal: Expr,
    /// The condition that all rows satisfy the constraints of the new schema.
    new_legal: Expr,
    /// The condition that no timer is too late, if only such runs count.
    punctual: Option<Expr>,
}

impl<'a> Phases<'a> {
    pub(super) fn new(union: &'a Union<'a>, purpose: Purpose) -> Self {
        let old_legal = Renumber::new(union).expr(&legal_world(union.old));
        Self { union, purpose, old_legal, new_legal: legal_world(union.new), punctual: None }
    }

    /// The builder for a search in which nothing happens, and no rule applies, while a timer is later than its `delay`.
    pub(super) fn punctual(union: &'a Union<'a>, choice: BoundChoice) -> Self {
        let phases = Self::new(union, Purpose::Safety);
        let old_runs = Expr::All(vec![phases.is_in([OLD, BOTH]), phases.old_legal.clone()]);
        let versions = [(old_runs, CodeVersion::Old), (phases.has_started(), CodeVersion::New)];
        let each = versions.map(|(runs, version)| Expr::Implies(runs.into(), punctual(union, choice, version).into()));
        Self { punctual: Some(Expr::All(each.into())), ..phases }
    }

    /// The only row of the entity of the phase, which follows the entities of the union.
    fn phase_row(&self) -> Lookup {
        let entity = EntityId(self.union.system.entities.len());
        let key = Root::Key(entity, Expr::Literal(Literal::Int(1)).into());
        Lookup { entity, key: Path { root: key, steps: vec![Step::Slot(Slot::Key)] } }
    }

    pub(super) fn is_in<const N: usize>(&self, phases: [StateId; N]) -> Expr {
        Expr::In(Root::Other(self.phase_row().into()), phases.into())
    }

    /// Strengthens a condition. An induction adds `known`, which every stored world satisfies. A punctual search adds
    /// that no timer is late.
    fn assuming(&self, condition: Expr, known: &[&Expr]) -> Expr {
        let mut parts = vec![condition];
        if self.purpose == Purpose::Induction {
            parts.extend(known.iter().copied().cloned());
        }
        parts.extend(self.punctual.clone());
        Expr::All(parts)
    }

    /// The condition under which new commands execute.
    fn is_running(&self) -> Expr {
        if self.stays_legal_for_old_code() {
            self.assuming(self.is_in([BOTH, NEW]), &[&self.new_legal, &self.old_legal])
        } else {
            self.assuming(self.is_in([BOTH, NEW]), &[&self.new_legal])
        }
    }

    /// Returns true if the proof about single rows shows that new code writes only what old code can read.
    fn stays_legal_for_old_code(&self) -> bool {
        !self.union.offline && !self.union.options.hold_back
    }

    /// The condition that the step has been committed, or is about to be.
    pub(super) fn has_started(&self) -> Expr {
        // A claim about all converted worlds is stronger, and simpler for the solver. It is too strong only if the user
        // expects the step to fail on some of them.
        if self.purpose == Purpose::Induction && !self.union.options.unproved {
            return self.is_in([CONVERTED, BOTH, NEW]);
        }
        let commits = Expr::All(vec![self.is_in([CONVERTED]), self.new_legal.clone()]);
        self.assuming(Expr::Any(vec![self.is_in([BOTH, NEW]), commits]), &[])
    }

    /// Builds the system with these rules, which [`Phases::rule`] and its like have made. It has no bound yet.
    pub(super) fn system(&self, rules: Vec<Rule>) -> Result<System, String> {
        let mut system = self.union.system.clone();
        system.commands.iter_mut().for_each(without_messages);
        self.add_phases(system, rules)
    }

    /// Adds the phase, the step and the rules to a system with the commands of the union.
    fn add_phases(&self, mut system: System, rules: Vec<Rule>) -> Result<System, String> {
        let tokens = source::tokens(TEMPLATE).expect("the template consists of tokens");
        let mut template = declare_model(tokens).system.expect("the template is a declaration");
        system.entities.push(self.phase_entity(template.entities.remove(0)));
        let advance = self.advance(template.commands.remove(0), &mut system)?;
        let mut row_commands = backfill::row_commands(self.union, &mut system, &advance)?;

        let closed = advance.outcomes.last().expect("the template has outcomes");
        let judged = judged_steps(&rules);
        if self.purpose == Purpose::Induction && judged == JudgedSteps::None {
            without_calendar(self.union, &mut system);
        }
        for (index, command) in system.commands.iter_mut().enumerate() {
            if self.union.is_old(index) {
                self.gate_old(command, closed, judged);
            } else {
                self.gate_new(command, closed, judged);
            }
        }
        for command in &mut row_commands {
            let is_refused = Expr::Not(self.assuming(self.is_in([OLD]), &[&self.old_legal]).into());
            command.outcomes.insert(0, guarded(closed, is_refused.clone()));
            if judged == JudgedSteps::OfAllCommands {
                command.outcomes.insert(0, self.ending_gate(closed, is_refused));
            }
        }
        if self.purpose == Purpose::Induction {
            row_commands.extend(by_hand::commands(self.union, &mut system, &advance, &self.is_in([BOTH, NEW])));
        }
        system.commands.push(advance);
        system.commands.append(&mut row_commands);

        let copies = self.rules_for_namesakes(&system, &rules);
        system.rules = rules;
        system.rules.extend(copies);

        // The defaults of the migration can name instants too.
        let starts = [self.union.old.clock_start, self.union.new.clock_start];
        system.clock_start = starts.into_iter().fold(system.start_before_constants(None), i64::min);
        forget_analysis(&mut system);
        system.entities.iter_mut().for_each(|entity| entity.is_resettable &= self.purpose == Purpose::Runs);
        Ok(system)
    }

    /// Names the entity of the template, and gives it the phase `Written` if there is a backfill.
    fn phase_entity(&self, mut phase: Entity) -> Entity {
        MIGRATION.clone_into(&mut phase.name.text);
        if self.union.has_backfill() {
            let name = Name { text: "Written".to_owned(), at: SpanId::default() };
            phase.states.push(State { wire: name.text.clone(), name, ..phase.state(BOTH).clone() });
            for (from, to) in [(BOTH, WRITTEN), (WRITTEN, CONVERTED)] {
                phase.moves.push(Move { from: [from].into(), to, ..phase.moves[0].clone() });
            }
        }
        phase
    }

    /// Completes the template's command, which advances the phase. Its outcome `converted` is the step.
    fn advance(&self, mut command: Command, system: &mut System) -> Result<Command, String> {
        let sums = if self.purpose == Purpose::Induction { SumEncoding::ExtraField } else { SumEncoding::Inline };
        let ConversionStep { changes, equations } =
            Conversion::new(self.union, system, ConversionPass::First, sums).into_step()?;

        let added = (0..self.union.new.entities.len()).map(EntityId);
        let added = added.filter(|id| !self.union.has_old_rows(*id));
        let added_are_empty = Expr::All(added.map(|id| all_rows(id, Expr::Any(Vec::new()))).collect());
        let in_phase = |phase| Expr::In(Root::Row, [phase].into());
        let commits = Expr::All(vec![in_phase(CONVERTED), self.new_legal.clone()]);

        let [created, _, converted, overlapping, switched, _] = &mut command.outcomes[..] else {
            unreachable!("the template has six outcomes")
        };
        // The first worlds have the row of the phase. Once a gate has deleted it, the run must stay ended.
        created.effect = Effect::Keep;
        converted.guard = Some(self.assuming(in_phase(OLD), &[&self.old_legal, &added_are_empty, &equations]));
        converted.also = changes;

        let never = Expr::Any(Vec::new());
        let (overlaps, switches) = match self.purpose {
            _ if self.union.offline => (never, commits),
            Purpose::Runs => (commits, in_phase(BOTH)),
            Purpose::Safety | Purpose::Induction => (commits, never),
        };
        overlapping.guard = Some(overlaps);
        switched.guard = Some(switches);

        if self.union.has_backfill() {
            let ConversionStep { changes: also, equations } =
                Conversion::new(self.union, system, ConversionPass::Repeated, sums).into_step()?;
            let guard = Some(self.assuming(in_phase(WRITTEN), &[&self.old_legal, &equations]));
            let wire = "converted again".to_owned();
            let again = Outcome { guard, effect: Effect::Move(CONVERT_AGAIN), also, wire, ..converted.clone() };
            // It goes before the outcome `otherwise`, and after `SWITCHED`, which has to keep its number.
            command.outcomes.insert(SWITCHED.0 + 1, again);
        }

        command.entity = self.phase_row().entity;
        MIGRATION.clone_into(&mut command.name.text);
        Ok(command)
    }

    /// Lets an old command execute only while the old code runs. Online, it also gets what the database adds to its writes:
    /// the defaults of new columns, and the triggers of a backfill.
    fn gate_old(&self, command: &mut Command, closed: &Outcome, judged: JudgedSteps) {
        command.name = as_old(&command.name);
        let mut runs = vec![self.assuming(self.is_in([OLD]), &[&self.old_legal])];
        if !self.union.offline {
            let mut overlaps = vec![self.is_in([BOTH])];
            if self.union.options.hold_back {
                // A row that old code cannot read exists only after that code has stopped. So old commands need legal
                // rows, and `Both` stands for the time after them too.
                overlaps.push(self.old_legal.clone());
            }
            runs.push(self.assuming(Expr::All(overlaps), &[&self.old_legal, &self.new_legal]));

            for outcome in &mut command.outcomes {
                self.add_column_defaults(command.entity, &outcome.effect, &mut outcome.sets);
                for also in &mut outcome.also {
                    self.add_column_defaults(also.entity(), &also.effect, &mut also.sets);
                }
                if self.union.has_backfill()
                    && outcome.changes(command.entity).any(|it| !matches!(it.effect, Effect::Keep))
                {
                    // A write in `Both` leads to `Written`, where the triggers convert it. One in `Old` stays there.
                    let condition = Expr::In(Root::Bound(0), [BOTH].into());
                    let phase_in_both = Target::Each { entity: self.phase_row().entity, condition };
                    outcome.also.push(change(phase_in_both, Effect::Move(WRITE)));
                }
            }
        }
        let is_refused = Expr::Not(Expr::Any(runs).into());
        command.outcomes.insert(0, guarded(closed, is_refused.clone()));
        // Online, and without `--hold-back` or a backfill, the old code runs wherever steps are judged. So an old
        // command needs no ending gate then.
        if judged == JudgedSteps::OfAllCommands && (!self.stays_legal_for_old_code() || self.union.has_backfill()) {
            command.outcomes.insert(0, self.ending_gate(closed, is_refused));
        }
    }

    /// Lets a new command execute only while the new code runs.
    fn gate_new(&self, command: &mut Command, closed: &Outcome, judged: JudgedSteps) {
        command.name.text.insert_str(0, "new ");
        command.outcomes.insert(0, guarded(closed, Expr::Not(self.is_running().into())));
        if self.union.has_backfill() {
            // The second gate exists even if it never answers, because `after_gates` counts it.
            let is_refused = if judged == JudgedSteps::None { Expr::Any(Vec::new()) } else { self.is_in([WRITTEN]) };
            command.outcomes.insert(0, self.ending_gate(closed, is_refused));
        }
    }

    /// The number of gates that a command of the union has in a phased system.
    fn gate_count(&self, phased: &System, command: CommandId) -> usize {
        phased.command(command).outcomes.len() - self.union.system.command(command).outcomes.len()
    }

    /// A gate that ends the run by deleting the row of the phase, without which no rule applies and no command
    /// executes.
    ///
    /// A command whose code does not run takes no real step. With an ordinary gate, a rule over steps would still judge
    /// it, as a step that changes nothing.
    fn ending_gate(&self, closed: &Outcome, is_refused: Expr) -> Outcome {
        let is_judged =
            if self.union.has_backfill() { self.is_in([BOTH, NEW, WRITTEN]) } else { self.is_in([BOTH, NEW]) };
        let mut ends = guarded(closed, Expr::All(vec![is_judged, is_refused]));
        ends.also = vec![change(Target::One(self.phase_row()), Effect::Delete)];
        ends
    }

    /// The id that a declared outcome of a new command has below its gates.
    fn after_gates(&self, outcome: OutcomeId) -> OutcomeId {
        OutcomeId(outcome.0 + 1 + usize::from(self.union.has_backfill()))
    }

    /// Gives a row that old code creates the defaults of the new columns, as the schema does.
    fn add_column_defaults(&self, entity: EntityId, effect: &Effect, sets: &mut Vec<Assignment>) {
        let creates = effect.creates();
        for conversion in self.union.conversions.iter().filter(|it| creates && it.new == entity && !it.is_backfilled) {
            for default in &conversion.defaults {
                let value = constant_default(self.union, conversion, default);
                sets.push(Assignment { field: default.field, value, at: SpanId::default() });
            }
        }
    }
}

/// Removes events and errors, which no rule reads, and lets anybody send the command.
fn without_messages(command: &mut Command) {
    command.from = None;
    command.reads.clear();
    // An actor matters only for its clock.
    if !command.reads_clock() {
        command.actor = None;
    }
    for outcome in &mut command.outcomes {
        if outcome.is_rejection() {
            outcome.effect = Effect::Keep;
        }
        outcome.emits = None;
        outcome.more_emits.clear();
        outcome.also.iter_mut().for_each(|also| also.emits.clear());
    }
}

fn guarded(outcome: &Outcome, guard: Expr) -> Outcome {
    Outcome { guard: Some(guard), ..outcome.clone() }
}

fn change(target: Target, effect: Effect) -> RelatedChange {
    let (sets, clears, emits, at) = Default::default();
    RelatedChange { target, effect, sets, clears, emits, at }
}
