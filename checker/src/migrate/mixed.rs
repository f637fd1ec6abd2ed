//! The *mixed system*: the new version with its messages and outside systems, and the old commands that differ.
//!
//! A command of either version can come at any time. The *step*, which converts the stored rows, is not modelled. If
//! the step changes no row, each run across the migration is a run of this system, with every message that waits during
//! the step. The system also has runs that are not real, so it can establish a rule, but cannot refute one.
//!
//! The step may also fill new fields, if no rule or invariant of a proof reads them. Filling then makes none of these
//! conditions false, and the induction has allowed each legal value in those fields.
//!
//! A real run ends with new commands only, so it is fair to the commands, timers and messages of this system. Old
//! timers are ordinary commands here, and no `delay` is assumed.
//!
//! Suppose that only the guard of `Ship` changes. The mixed system is then the new version and one more command,
//! `old Ship`, whose messages go to the same receivers.
//!
//! The system is built from the *union*, which has all items of both versions. An entity, field or command of the new
//! version has the same index in all three systems. Only the old commands are numbered differently:
//!
//! ```text
//! index          0     1      2          3
//! new version    Pay   Ship
//! union          Pay   Ship   old Pay    old Ship
//! mixed system   Pay   Ship   old Ship
//! ```
//!
//! A `Cone` is the part of the union on which a rule depends. A *phased system* is the other model of a migration: it
//! has the step, and an extra row for the *phase*, which says whose code runs. This file reuses its bounds, without
//! that row.

use super::analysis::forget_analysis;
use super::bounds::{BoundBuilder, BoundChoice, empty_bound, first_worlds};
use super::conversion::assigned_value;
use super::events::{has_single_messages, with_new_events};
use super::influence::{Cone, changed_commands};
use super::namesakes::{Namesake, namesake};
use super::phases::{Purpose, phase_entity};
use super::samples::literal;
use super::senders::has_sender;
use super::union::{Union, as_old};
use selvedge_spec::internal::values::nth;
use selvedge_spec::ir::{
    Assignment, Bound, Command, CommandId, Effect, EntityId, FieldId, Rule, RuleBody, Slot, SpanId, Start, StepBody,
    System,
};
use selvedge_sql_schema::RowConversion;
use std::collections::BTreeSet;

pub(super) struct MixedSystem<'a> {
    /// The union of both versions with their outside items.
    union: &'a Union<'a>,
    /// The system, without rules and bounds.
    system: System,
    /// The index in the union of each command of `system`: all new commands, and then the changed old ones.
    union_indices: Vec<usize>,
    /// The commands of the union that the other version lacks in this form.
    changed: Vec<usize>,
}

impl<'a> MixedSystem<'a> {
    /// Fails with the reason if this system may lack some run across the migration.
    ///
    /// Such a run consists of new commands, old commands and the step. The new commands are here as declared. An old
    /// command either does the same as a new one, or is added, which needs messages that fit the new events and that
    /// no outcome emits twice. The step is left out, so it may only fill new fields (`keeps_rows`), and may remove no
    /// entity.
    pub(super) fn new(union: &'a Union<'a>) -> Result<Self, String> {
        let new = union.new;
        if let Some(conversion) = union.conversions.iter().find(|it| !keeps_rows(union, it)) {
            return Err(format!("the rows of `{}` are converted", new.entity(conversion.new).name));
        }
        if union.removes_entity() {
            return Err("an entity is removed".to_owned());
        }

        // The types, the entities and the actors are those of the union, because the old commands need them too.
        let mut system = System {
            commands: new.commands.clone(),
            events: new.events.clone(),
            errors: new.errors.clone(),
            boundary: new.boundary,
            clock_start: new.clock_start.min(union.old.clock_start),
            ..union.system.clone()
        };
        // The union makes new fields optional. Here every row counts as filled, so they are as declared.
        for conversion in union.conversions {
            for field in filled_fields(conversion) {
                system.entities[conversion.new.0].fields[field.0] = new.entity(conversion.new).field(field).clone();
            }
        }

        let changed = changed_commands(union);
        let mut union_indices: Vec<_> = (0..new.commands.len()).collect();
        for index in changed.iter().filter(|index| union.is_old(**index)) {
            union_indices.push(*index);
            system.commands.push(old_command(union, *index)?);
        }

        if !system.commands.iter().flat_map(|it| &it.outcomes).all(|outcome| has_single_messages(union, outcome)) {
            return Err("one version emits several messages at once for a command of the other".to_owned());
        }

        // The static analysis has seen only the commands of one version.
        forget_analysis(&mut system);
        // The engine would check `rows_come_back` for a resettable entity, and this system is not asked for that rule.
        system.entities.iter_mut().for_each(|entity| entity.is_resettable = false);
        Ok(Self { union, system, union_indices, changed })
    }

    /// Returns true if something reads a field that the step fills.
    pub(super) fn reads_filled_field(&self, reads: &Cone<'_>) -> bool {
        let mut conversions = self.union.conversions.iter();
        conversions.any(|it| it.defaults.iter().any(|default| reads.has(it.new, Slot::Field(default.field))))
    }

    /// Returns what must be proved for a safety rule: the rule itself and, if it is about `Ship`, a copy for each
    /// outcome of `old Ship` that it judges too. `None` if a proof in this system would not establish the rule.
    pub(super) fn goals(&self, rule: &Rule) -> Option<Vec<Rule>> {
        if self.reads_filled_field(&Cone::of_rule(self.union, rule)) {
            return None;
        }

        let mut goals = vec![rule.clone()];
        let RuleBody::Step(step) = &rule.body else { return Some(goals) };
        // The rule itself covers an unchanged old command, which this system does not have a second time.
        if let Some(Namesake { command, outcomes }) = namesake(self.union, rule).ok()?
            && let Some(mixed_id) = self.mixed_id(command)
        {
            let command = Some(mixed_id);
            let copies = outcomes.into_iter().map(|it| StepBody { command, outcome: Some(it), ..step.clone() });
            goals.extend(copies.map(|copy| Rule { body: RuleBody::Step(copy), ..rule.clone() }));
        }
        Some(goals)
    }

    /// The id in this system of a command of the union; `None` for an unchanged old command.
    fn mixed_id(&self, union_id: CommandId) -> Option<CommandId> {
        self.union_indices.iter().position(|index| *index == union_id.0).map(CommandId)
    }

    /// The system for an induction. That lets each command get a message any number of times, or never, so it does not
    /// matter which version takes one.
    pub(super) fn for_induction(&self, rules: Vec<Rule>) -> Result<System, String> {
        // Somebody enters such rows by hand. This system has no command for that, so a proof would overlook them.
        if let Some(entity) = self.union.entered_by_hand().next() {
            return Err(format!("no command creates the rows of `{}`", self.system.entity(entity).name));
        }

        // The invariants must hold in a new database. The first rows of the first bound only help the prover's runs to
        // get far.
        let mut start = vec![Start { at: SpanId::default(), rows: Vec::new() }];
        if !self.union.new.bounds.is_empty() {
            let of_first_bound = first_worlds(self.union, &self.union.system, BoundChoice::Declared(0), Purpose::Runs);
            start.extend(without_phase(self.union, of_first_bound));
        }
        let bound = Bound { skew: self.union.skews(BoundChoice::FOR_UNBOUNDED), start, ..empty_bound(&self.system) };
        let mut system = System { rules, bounds: vec![bound], ..self.system.clone() };

        // The facts of the new version's static analysis help the induction, which proves or drops each. The stored
        // rows need no test for them if the converted rows are proved legal. Facts list the fields by position, so they
        // fit only an entity without additional old fields.
        let new = self.union.new;
        for conversion in self.union.conversions.iter().filter(|it| it.is_proved_legal && !new.is_outside(it.new)) {
            let declared = new.entity(conversion.new);
            let entity = &mut system.entities[conversion.new.0];
            if entity.fields.len() == declared.fields.len() {
                entity.facts.clone_from(&declared.facts);
            }
        }
        Ok(system)
    }

    /// The system for a search within a bound of the new version. A search delivers a message to all its receivers, so
    /// the versions must not differ in a receiver.
    pub(super) fn for_search(&self, rules: Vec<Rule>, bound: usize, cone: &Cone<'_>) -> Result<System, String> {
        // `Self::new` accepts filled fields for the sake of an induction, which allows each value in them. A search
        // would have only the values that this system writes, and so miss those that the step fills in.
        if let Some(conversion) = self.union.conversions.iter().find(|it| !it.defaults.is_empty()) {
            return Err(format!("the rows of `{}` are converted", self.system.entity(conversion.new).name));
        }
        let mut changed = self.changed.iter().map(|index| self.union.declared_command(*index));
        if let Some(command) = changed.find(|command| has_sender(command)) {
            return Err(format!("the versions differ in `{}`, which has `from` or `reads`", command.name));
        }
        Ok(System { rules, bounds: vec![self.bound(bound, cone)], ..self.system.clone() }.with_messages())
    }

    /// The bound of this system for the declared bound at an index. It is that of a [phased system](super::phases),
    /// without the row of the phase and the unchanged old commands, and with room for messages.
    fn bound(&self, index: usize, cone: &Cone<'_>) -> Bound {
        let union = self.union;
        let declared = &union.new.bounds[index];
        let choice = BoundChoice::Declared(index);
        let mut bound = BoundBuilder { union, choice, purpose: Purpose::Runs, cone, numbers: &[] }.build(&union.system);

        // The builder always adds the row of the phase, as an entity after those of the union.
        bound.keys.remove(phase_entity(union).0);
        bound.start = without_phase(union, bound.start);
        bound.late.clone_from(&declared.late);

        let mut inputs = Vec::new();
        for command in self.union_indices.iter().copied() {
            // The builder gives no values to a command with `from` or `reads`, so that takes the declared ones. It is a
            // new command, because `for_search` refuses a changed old one.
            let is_new_with_sender = !union.is_old(command) && has_sender(union.declared_command(command));
            let source = if is_new_with_sender { declared } else { &bound };
            inputs.push(source.inputs[command].clone());
        }
        bound.inputs = inputs;

        // The old commands follow the new ones, and get no room for messages.
        bound.messages.clone_from(&declared.messages);
        bound.messages.resize(bound.inputs.len(), 0);
        bound.delay = vec![None; bound.inputs.len()];
        bound
    }
}

/// Removes the row of the phase from the first worlds of a phased system.
fn without_phase(union: &Union<'_>, mut starts: Vec<Start>) -> Vec<Start> {
    for start in &mut starts {
        start.rows.retain(|row| row.entity != phase_entity(union));
    }
    starts
}

/// Returns true if an old row is a new one as it is, once its new fields are filled. That includes a row that old code
/// has just created, which must be in the new initial state.
///
/// The step changes only states, and fields that have a default. So it suffices that every state stays, and that no
/// field with old data has a default. The row then has the new form unless it lacks a required field.
fn keeps_rows(union: &Union<'_>, conversion: &RowConversion) -> bool {
    let filled = filled_fields(conversion);
    let new = union.new.entity(conversion.new);
    // The source of a field is the old field whose data it keeps.
    let is_kept = |field: FieldId| conversion.sources[field.0].is_some();
    let is_satisfied = |field: FieldId| new.field(field).optional || is_kept(field) || filled.contains(&field);

    let has_initial_state = conversion.states[union.old.entity(conversion.old).initial.0] == Some(new.initial);
    let fills_only_new_fields = !filled.iter().copied().any(is_kept);
    let has_every_required_field = (0..conversion.sources.len()).map(FieldId).all(is_satisfied);
    has_initial_state && union.keeps_states(conversion) && fills_only_new_fields && has_every_required_field
}

/// Lists the new fields that the step fills.
fn filled_fields(conversion: &RowConversion) -> BTreeSet<FieldId> {
    conversion.defaults.iter().map(|default| default.field).collect()
}

/// Gives a row that an old command creates a value in each required new field. No proof reads it, so any will do.
fn add_placeholders(union: &Union<'_>, entity: EntityId, effect: &Effect, sets: &mut Vec<Assignment>) {
    for conversion in union.conversions.iter().filter(|it| effect.creates() && it.new == entity) {
        for field in filled_fields(conversion) {
            let declared = union.new.entity(entity).field(field);
            if !declared.optional {
                let value = assigned_value(Some(literal(union.new, &declared.ty, &nth(union.new, &declared.ty, 0))));
                sets.push(Assignment { field, value, at: SpanId::default() });
            }
        }
    }
}

/// An old command of the union as one of the mixed system.
fn old_command(union: &Union<'_>, index: usize) -> Result<Command, String> {
    let mut command = with_new_events(union, index)?;
    command.name = as_old(&command.name);
    for outcome in &mut command.outcomes {
        // A rejection differs from `keep` only for a message in a search, and no search has an old receiver.
        if outcome.is_rejection() {
            outcome.effect = Effect::Keep;
        }

        add_placeholders(union, command.entity, &outcome.effect, &mut outcome.sets);
        for also in &mut outcome.also {
            add_placeholders(union, also.entity(), &also.effect, &mut also.sets);
        }
    }
    Ok(command)
}
