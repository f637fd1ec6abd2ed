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
//! A `Cone` is the part of the union on which a rule depends.

mod bounded;
mod filling;

use super::analysis::forget_analysis;
use super::events::{has_single_messages, with_new_events};
use super::influence::{Cone, changed_commands};
use super::namesakes::{Namesake, namesake};
use super::union::{Union, as_old};
use filling::{add_placeholders, filled_fields, keeps_rows};
use selvedge_spec::ir::{Command, CommandId, Effect, Rule, RuleBody, Slot, StepBody, System};

pub(super) struct MixedSystem<'a> {
    /// The union of both versions with their outside items.
    union: &'a Union<'a>,
    /// The system, without rules and bounds. The module `bounded` adds them.
    system: System,
    /// The index in the union of each command of `system`: all new commands, and then the changed old ones.
    union_indices: Vec<usize>,
    /// The commands of the union that the other version lacks in this form.
    changed: Vec<usize>,
}

impl<'a> MixedSystem<'a> {
    /// Fails with the reason if this system may lack some run across the migration.
    ///
    /// Such a run has three kinds of parts:
    ///
    /// - New commands are here as declared.
    /// - An old command is added, unless a new one does the same. Its messages must fit the new events, and no outcome
    ///   may emit a message twice.
    /// - The step is left out. So it may only fill new fields (`keeps_rows`), and may remove no entity.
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
        system.entities.iter_mut().for_each(|entity| entity.resettable = None);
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
        // This fails if the rule judges `old Ship` but cannot be evaluated on it, as when its inputs differ.
        let judged_old_steps = namesake(self.union, rule).ok()?;
        // The rule itself covers an unchanged old command, which this system does not have a second time.
        if let Some(Namesake { command, outcomes }) = judged_old_steps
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
}

/// An old command of the union as one of the mixed system.
fn old_command(union: &Union<'_>, index: usize) -> Result<Command, String> {
    let mut command = with_new_events(union, index)?;
    command.name = as_old(&command.name);
    for outcome in &mut command.outcomes {
        // This system has only the errors of the new version, so a rejection becomes `keep`. The two differ only when a
        // search delivers a message to the command, and no search delivers one to an old command.
        if outcome.is_rejection() {
            outcome.effect = Effect::Keep;
        }

        // A row that an old command creates needs some value in each required new field.
        add_placeholders(union, command.entity, &outcome.effect, &mut outcome.sets);
        for also in &mut outcome.also {
            add_placeholders(union, also.entity(), &also.effect, &mut also.sets);
        }
    }
    Ok(command)
}
