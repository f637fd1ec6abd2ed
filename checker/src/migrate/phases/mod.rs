//! The *phased system*: the whole migration as one system, which the engine can check like any other.
//!
//! It is the [`Union`] of both versions, with an extra row that holds the *phase*. The *step* is the SQL that converts
//! the stored rows. A row is *legal* in a version if it satisfies the constraints of that schema.
//!
//! | phase | commands | ends with |
//! |---|---|---|
//! | `Old` | old | the step |
//! | `Converted` | none | the commit of the step, which needs legal rows |
//! | `Both` (online only) | old and new | the end of the old code |
//! | `New` | new | |
//! | `Written` (backfill only) | none | the triggers, which convert what an old command has just written in `Both` |
//!
//! The first four follow each other. An *offline* migration stops the old code before the step, and so skips `Both`. A
//! *backfill* converts rows while the old code runs, and adds the loop `Both -> Written -> Converted -> Both`.
//!
//! Each command gets *gates*: extra first outcomes, which answer while its code does not run. So the `Pay` of the old
//! version becomes `old Pay`, which online changes nothing outside `Old` and `Both`, and else has its declared
//! outcomes.
//!
//! This file has the conditions on the phase, and puts the system together.
//!
//! | module | job |
//! |---|---|
//! | `advance` | the row of the phase, and the command that advances it |
//! | `gates` | extra first outcomes, which stop a command while its code does not run |
//! | `rules` | the new rules, restricted to the time from the step on |
//! | `messages`, `shared_messages` | a variant of the system that delivers messages |

mod advance;
mod gates;
mod messages;
mod rules;
mod shared_messages;

pub(super) use advance::{MIGRATION, OLD, PHASE_KEY, WRITTEN, add_move, phase_entity};
pub(super) use messages::RunSystem;
pub(super) use rules::always;

use super::analysis::forget_analysis;
use super::backfill;
use super::bounds::BoundChoice;
use super::by_hand;
use super::conversion::constant_default;
use super::legal::{computed_key, legal_world};
use super::renumber::Renumber;
use super::time;
use super::union::{CodeVersion, Union, as_old};
use advance::{BOTH, CONVERTED, NEW, WRITE_MOVE};
use gates::{Executor, JudgedSteps};
use selvedge_spec::ir::build::{all, any};
use selvedge_spec::ir::{
    Assignment, Command, Effect, EntityId, Expr, Literal, Lookup, Outcome, RelatedChange, Root, Rule, SpanId, StateId,
    System, Target,
};

/// The condition that never holds: a disjunction without alternatives.
const FALSE: Expr = Expr::NEVER;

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

/// The builder of a phased system.
pub(super) struct Phases<'a> {
    pub(super) union: &'a Union<'a>,
    pub(super) purpose: Purpose,
    /// The condition that all rows satisfy the constraints of the old schema.
    old_legal: Expr,
    /// The condition that all rows satisfy the constraints of the new schema.
    new_legal: Expr,
    /// The condition that no timer is too late, if only such runs count.
    no_late_timer: Option<Expr>,
}

impl<'a> Phases<'a> {
    pub(super) fn new(union: &'a Union<'a>, purpose: Purpose) -> Self {
        let old_legal = Renumber::new(union).expr(&legal_world(union.old));
        Self { union, purpose, old_legal, new_legal: legal_world(union.new), no_late_timer: None }
    }

    /// The builder for a search in which nothing happens, and no rule applies, while a timer is later than its `delay`.
    pub(super) fn punctual(union: &'a Union<'a>, choice: BoundChoice) -> Self {
        let phases = Self::new(union, Purpose::Safety);
        let old_runs = all([phases.is_in([OLD, BOTH]), phases.old_legal.clone()]);
        let punctual_while =
            |runs: Expr, version| Expr::Implies(runs.into(), time::punctual(union, choice, version).into());
        let of_old_timers = punctual_while(old_runs, CodeVersion::Old);
        let of_new_timers = punctual_while(phases.step_has_succeeded(), CodeVersion::New);
        Self { no_late_timer: Some(all([of_old_timers, of_new_timers])), ..phases }
    }

    fn phase_row(&self) -> Lookup {
        let entity = phase_entity(self.union);
        Lookup { entity, key: computed_key(entity, Expr::Literal(Literal::Int(PHASE_KEY))) }
    }

    pub(super) fn is_in<const N: usize>(&self, phases: [StateId; N]) -> Expr {
        Expr::In(Root::Other(self.phase_row().into()), phases.into())
    }

    /// Joins a condition with all that this kind of system may assume:
    ///
    /// - A plain search assumes nothing, because it visits only reachable worlds.
    /// - An induction starts from any world. So it adds `for_induction`, which must be true in each real world
    ///   where `condition` is.
    /// - A [punctual](Self::punctual()) search adds that no timer is late.
    fn with_assumptions(&self, condition: Expr, for_induction: &[&Expr]) -> Expr {
        let mut parts = vec![condition];
        if self.purpose == Purpose::Induction {
            parts.extend(for_induction.iter().copied().cloned());
        }
        parts.extend(self.no_late_timer.clone());
        all(parts)
    }

    /// A condition, to which a [punctual](Self::punctual()) search adds that no timer is late.
    fn without_late_timers(&self, condition: Expr) -> Expr {
        self.with_assumptions(condition, &[])
    }

    /// The condition under which new commands execute.
    fn new_code_runs(&self) -> Expr {
        if self.stays_legal_for_old_code() {
            self.with_assumptions(self.is_in([BOTH, NEW]), &[&self.new_legal, &self.old_legal])
        } else {
            self.with_assumptions(self.is_in([BOTH, NEW]), &[&self.new_legal])
        }
    }

    /// Returns true if new code writes only rows that old code can read. An online migration has to prove that
    /// separately, unless `--hold-back` lets the schema refuse such rows until the old code has stopped.
    fn stays_legal_for_old_code(&self) -> bool {
        !self.union.offline && !self.union.options.hold_back
    }

    /// The condition that the step has been committed, or is about to be: in `Converted`, with legal rows.
    fn step_has_succeeded(&self) -> Expr {
        let commits = all([self.is_in([CONVERTED]), self.new_legal.clone()]);
        self.without_late_timers(any([self.is_in([BOTH, NEW]), commits]))
    }

    /// Builds the system with these rules, which [`Phases::rule`] and its like have made. It has no bound yet.
    pub(super) fn system(&self, rules: Vec<Rule>) -> Result<System, String> {
        let mut system = self.union.system.clone();
        system.commands.iter_mut().for_each(without_messages);
        self.add_phases(system, rules)
    }

    /// Adds the phase, the step and the rules to a system with the commands of the union.
    ///
    /// The commands of the result are those of the union, the one that advances the phase, those of a backfill, and
    /// those that enter rows by hand, in this order.
    fn add_phases(&self, mut system: System, rules: Vec<Rule>) -> Result<System, String> {
        let advance = self.add_phase_entity(&mut system)?;
        let mut backfill_commands = backfill::row_commands(self.union, &mut system, &advance)?;

        // Induction does not cover calendar months, so a timer that waits for months may fire early there. A rule over
        // steps would notice that.
        let judged = JudgedSteps::by(&rules);
        if self.purpose == Purpose::Induction && judged == JudgedSteps::None {
            time::without_calendar(self.union, &mut system);
        }

        // A gate is a copy of this outcome with another guard.
        let gate_pattern = advance.outcomes.last().expect("its last outcome changes nothing");
        self.adapt_commands_of_union(&mut system.commands, judged, gate_pattern);
        for command in &mut backfill_commands {
            self.add_gates(command, Executor::Backfill, judged, gate_pattern);
        }

        // Somebody can enter rows into a table that no command fills. A search takes such rows from its bound, but an
        // induction needs commands for that. Their guards test the phase, so they need no gates.
        let entering_commands = if self.purpose == Purpose::Induction {
            by_hand::commands(self.union, &mut system, &advance, &self.is_in([BOTH, NEW]))
        } else {
            Vec::new()
        };
        system.commands.push(advance);
        system.commands.extend(backfill_commands);
        system.commands.extend(entering_commands);

        // Online, a rule about the new `Pay` also judges `old Pay`, through copies. These come last, so that the given
        // rules keep their positions, by which an induction reports on them.
        let copies = self.copies_for_old_commands(&rules, self.gates_of_old_code(judged));
        system.rules = rules;
        system.rules.extend(copies);

        self.reset_analysis(&mut system);
        Ok(system)
    }

    /// Names each command of the union after its version, and lets it execute only while that version runs.
    fn adapt_commands_of_union(&self, commands: &mut [Command], judged: JudgedSteps, gate_pattern: &Outcome) {
        for (index, command) in commands.iter_mut().enumerate() {
            if self.union.is_old(index) {
                command.name = as_old(&command.name);
                self.add_writes_of_database(command);
                self.add_gates(command, Executor::OldCode, judged, gate_pattern);
            } else {
                command.name.text.insert_str(0, "new ");
                self.add_gates(command, Executor::NewCode, judged, gate_pattern);
            }
        }
    }

    /// Corrects what the static analysis has derived from one version alone, once the system is complete.
    fn reset_analysis(&self, system: &mut System) {
        // The clock has to start before each instant that is named, also by the defaults of the migration.
        let start_of_versions = self.union.old.clock_start.min(self.union.new.clock_start);
        system.clock_start = system.start_before_constants(None).min(start_of_versions);
        forget_analysis(system);
        // The engine checks `rows_come_back` for each resettable entity, and that is a rule about runs.
        if self.purpose != Purpose::Runs {
            system.entities.iter_mut().for_each(|entity| entity.resettable = None);
        }
    }

    /// Gives an old command what the database adds to its writes in an online migration: the defaults of new columns,
    /// and the triggers of a backfill.
    fn add_writes_of_database(&self, command: &mut Command) {
        if self.union.offline {
            return;
        }

        for outcome in &mut command.outcomes {
            self.add_column_defaults(command.entity, &outcome.effect, &mut outcome.sets);
            for also in &mut outcome.also {
                self.add_column_defaults(also.entity(), &also.effect, &mut also.sets);
            }

            let writes = outcome.changes(command.entity).any(|it| !matches!(it.effect, Effect::Keep));
            if self.union.has_backfill() && writes {
                // A write in `Both` leads to `Written`, where the triggers convert it. One in `Old` stays there.
                let condition = Expr::In(Root::Bound(0), [BOTH].into());
                let phase_in_both = Target::Each { entity: phase_entity(self.union), condition };
                outcome.also.push(change(phase_in_both, Effect::Move(WRITE_MOVE)));
            }
        }
    }

    /// Gives a row that old code creates the defaults of the new columns, as the schema does.
    fn add_column_defaults(&self, entity: EntityId, effect: &Effect, sets: &mut Vec<Assignment>) {
        if !effect.creates() {
            return;
        }

        for conversion in self.union.conversions.iter().filter(|it| it.new == entity && !it.is_backfilled) {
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
        command.by.clear();
    }
    for outcome in &mut command.outcomes {
        if outcome.is_rejection() {
            outcome.effect = Effect::Keep;
        }
        outcome.emits.clear();
        outcome.also.iter_mut().for_each(|also| also.emits.clear());
    }
}

fn guarded(outcome: &Outcome, guard: Expr) -> Outcome {
    Outcome { guard: Some(guard), ..outcome.clone() }
}

fn change(target: Target, effect: Effect) -> RelatedChange {
    RelatedChange { target, effect, sets: Vec::new(), clears: Vec::new(), emits: Vec::new(), at: SpanId::default() }
}
