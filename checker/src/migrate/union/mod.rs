//! One system with the types, entities and commands of both versions.
//!
//! The union extends the new version, so the new commands and rules are valid in it as they are. A row has the fields
//! of both versions, as it has the columns of both in the database.
//!
//! ```text
//!          fields                 states                 commands
//! old      note, total            Open, Held             Pay
//! new      total, tax             Open, Paid             Pay, Refund
//! union    total, tax, old note   Open, Paid, old Held   Pay, Refund, Pay
//! ```
//!
//! Here the *step*, which converts the stored rows, takes `Held` to `Open`. So `Held` keeps a state of its own for the
//! time before that. `tax` and `old note` are optional in the union, because the rows of one version lack them.
//!
//! An id of the new version is thus an id of the union. `ids` translates those of the old version, and `merge` builds
//! the union. A command that is given as a `usize` is an index into the commands of the union.

mod ids;
mod merge;
mod old_items;
mod types;

pub(super) use ids::IdMap;

use super::MigrateOptions;
use super::time::UnionTimer;
use crate::pairing::Named;
use selvedge_spec::ir::{Command, CommandId, EntityId, Name, StateId, System};
use selvedge_sql_schema::RowConversion;

/// One of the two versions of a migration.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum CodeVersion {
    Old,
    New,
}

/// Both versions of a migration, and the one system that has the items of both.
pub(super) struct Union<'a> {
    pub(super) old: &'a System,
    pub(super) new: &'a System,
    /// The conversion of the rows of each entity that both versions have. Its `sources` give the old field of each new
    /// one, its `states` the new state of each old one, and its `splits` the changes of state under a condition.
    pub(super) conversions: &'a [RowConversion],
    pub(super) options: &'a MigrateOptions,
    /// True if the old code stops before the step.
    pub(super) offline: bool,
    /// The union. The old commands follow the new ones. So do the actors. It has no events, errors, views, bounds,
    /// rules or timers: a command refers to the events and errors of its own version.
    pub(super) system: System,
    /// The timers of both versions.
    pub(super) timers: Vec<UnionTimer>,
    /// The translation between the ids of the old version and those of `system`.
    pub(super) ids: IdMap,
}

impl<'a> Union<'a> {
    /// Returns true if the step takes old rows to an entity of the new version.
    pub(super) fn has_old_rows(&self, entity: EntityId) -> bool {
        self.conversions.iter().any(|conversion| conversion.new == entity)
    }

    /// Returns true if the new version lacks an entity of the old one. The union appends such entities to the new ones.
    pub(super) fn removes_entity(&self) -> bool {
        self.system.entities.len() > self.new.entities.len()
    }

    /// Returns true if an entity of the union has a table in the new version: it is neither removed nor outside.
    pub(super) fn is_stored(&self, entity: EntityId) -> bool {
        entity.0 < self.new.entities.len() && !self.new.is_outside(entity)
    }

    /// Returns true if the step leaves every row of an entity in its state of the union.
    pub(super) fn keeps_states(&self, conversion: &RowConversion) -> bool {
        let mut old_states = self.old.entity(conversion.old).state_ids();
        conversion.splits.is_empty() && old_states.all(|old_state| self.keeps_state(conversion, old_state))
    }

    /// Returns true if the step leaves a row of an old state in its state of the union, unless a split moves it.
    pub(super) fn keeps_state(&self, conversion: &RowConversion, old_state: StateId) -> bool {
        conversion.states[old_state.0] == Some(self.ids.state_in_union(conversion.old, old_state))
    }

    /// Returns true if the step takes each field and each state to the one with the same name on the wire.
    pub(super) fn keeps_wire_names(&self) -> bool {
        self.conversions.iter().all(|conversion| {
            let old = self.old.entity(conversion.old);
            let new = self.new.entity(conversion.new);
            let mut fields = new.fields.iter().zip(&conversion.sources);
            let mut states = old.states.iter().zip(&conversion.states);

            old.name.text == new.name.text
                && fields.all(|(field, source)| source.is_none_or(|it| old.field(it).wire == field.wire))
                && states.all(|(state, target)| target.is_none_or(|it| new.state(it).wire == state.wire))
        })
    }

    /// The conversions that happen while the old code runs.
    pub(super) fn backfilled(&self) -> impl Iterator<Item = &'a RowConversion> + use<'a> {
        self.conversions.iter().filter(|conversion| conversion.is_backfilled)
    }

    pub(super) fn has_backfill(&self) -> bool {
        self.backfilled().next().is_some()
    }

    pub(super) fn uses_time(&self) -> bool {
        self.old.uses_time() || self.new.uses_time()
    }

    /// Returns true if a command of either version comes from the event with this name.
    pub(super) fn sends_command(&self, event: &Name) -> bool {
        self.system.commands.iter().flat_map(|command| &command.from).any(|from| from.name.text == event.text)
    }

    /// Returns true if a command of the union belongs to the old version.
    pub(super) fn is_old(&self, command: usize) -> bool {
        command >= self.new.commands.len()
    }

    pub(super) fn version(&self, version: CodeVersion) -> &'a System {
        match version {
            CodeVersion::Old => self.old,
            CodeVersion::New => self.new,
        }
    }

    /// The version of a command of the union, and its id there.
    pub(super) fn locate(&self, command: usize) -> (CodeVersion, CommandId) {
        match command.checked_sub(self.new.commands.len()) {
            Some(index) => (CodeVersion::Old, CommandId(index)),
            None => (CodeVersion::New, CommandId(command)),
        }
    }

    /// The index in the union of the command that has an index in the old version.
    pub(super) fn old_command_index(&self, index: usize) -> usize {
        self.new.commands.len() + index
    }

    /// The index in the union of the namesake that a command has in a version.
    pub(super) fn namesake_of(&self, command: &Command, version: CodeVersion) -> Option<usize> {
        let index = command.position_in(&self.version(version).commands)?;
        Some(if version == CodeVersion::Old { self.old_command_index(index) } else { index })
    }

    /// The version of a command of the union, and its declaration there.
    pub(super) fn declared(&self, command: usize) -> (&'a System, &'a Command) {
        (self.declaring_system(command), self.declared_command(command))
    }

    pub(super) fn declaring_system(&self, command: usize) -> &'a System {
        if self.is_old(command) { self.old } else { self.new }
    }

    pub(super) fn declared_command(&self, command: usize) -> &'a Command {
        let (version, id) = self.locate(command);
        self.version(version).command(id)
    }
}

/// The name of an old item in the union. No declared name contains a space, so it cannot collide.
pub(super) fn as_old(name: &Name) -> Name {
    Name { text: format!("old {name}"), at: name.at }
}
