//! Converts rows while the old code runs.
//!
//! From the first step to the last, triggers convert each row that anyone writes, and each row whose conversion reads a
//! written one. The *backfill* converts the rows that nobody writes. `selvedge migrate` judges a system in which all rows
//! are converted after each old command. This module makes that true of the database, or names an obstacle.
//!
//! A trigger that reads other rows would have to lock them, and cannot do so in the order that excludes deadlocks. Such
//! a migration sets a marker in `selvedge_schema`, under which commands run one at a time.

mod dependencies;
mod lost_writes;
mod statements;

pub(super) use dependencies::Dependencies;
pub(super) use lost_writes::lost_writes;
pub(super) use statements::{Trigger, batches, convert_all, filled_value, triggers};

use super::mapping::{Mapping, TableMapping};
use crate::ddl::version;
use crate::table::Table;
use dependencies::Dependency;
use selvedge_spec::ir::{Effect, EntityId, Outcome, Slot, StateId, System, Target};
use selvedge_spec::storage::column_name;
use std::collections::BTreeSet;

/// The row of `selvedge_schema` that stands for the triggers. `selvedge-sql` knows its first and its last words.
pub(super) fn marker(new: &System, mapping: &Mapping<'_>) -> String {
    let mode = if serial_tables(mapping).is_empty() { "" } else { ", one command at a time" };
    format!("converting to {}{mode}", version(new))
}

/// The old entities whose writers have to run alone. A command locks only what it reads and writes itself, which is not
/// enough if its trigger reads other rows, or moves a row into a set.
pub(super) fn serial_tables(mapping: &Mapping<'_>) -> BTreeSet<EntityId> {
    let mut entities = BTreeSet::new();
    for table in mapping.kept.iter().filter(|table| table.backfills) {
        let read = Dependencies::of(table, |_| true).0;
        let sets = table.old.set_columns();
        if !read.is_empty() || table.defaults.iter().any(|it| sets.contains(&column_name(table.filled(it)))) {
            entities.extend(read.into_keys().chain([table.old.id]));
        }
    }
    entities
}

/// The start and the end of each change of state that the conversion can make.
pub(super) fn conversions<'a>(table: &TableMapping<'a>) -> BTreeSet<(&'a str, &'a str)> {
    let old_name = |state| table.old.entity.state(state).name.as_str();
    let splits = table.splits.iter().map(|split| (old_name(split.from), table.state_name(split.to)));
    table.renamed_states.iter().map(|(from, to)| (*from, *to)).chain(splits).collect()
}

/// The reasons why triggers cannot convert the rows of a table.
pub(super) fn obstacles(mapping: &Mapping<'_>, table: &TableMapping<'_>) -> Vec<String> {
    let TableMapping { old, new, .. } = table;
    let mut reasons = Vec::new();
    for (_, to) in conversions(table).into_iter().filter(|(_, to)| old.states().all(|state| state != *to)) {
        reasons.push(format!("old code cannot read the state `{to}`; add it in a version before"));
    }
    for from in table.renamed_states.keys().filter(|from| new.states().any(|state| state == **from)) {
        reasons.push(format!("new code has the state `{from}` too, and its rows would be converted"));
    }
    if ["old", "new"].contains(&new.name.to_ascii_lowercase().as_str()) {
        reasons.push(format!("in a trigger, `{}` is no name for a table", new.name));
    }
    let name = |entity| &old.system.entity(entity).name;
    for (entity, dependency) in &Dependencies::of(table, |_| true).0 {
        if *entity == old.id {
            reasons.push("the conversion of a row reads other rows of its own table".to_owned());
        } else if mapping.kept.iter().any(|other| other.old.id == *entity && is_changed_for(other, dependency)) {
            reasons.push(format!("the conversion reads what that of `{}` changes; use two versions", name(*entity)));
        }
    }
    for (entity, _) in Dependencies::followed(table).0.iter().filter(|(_, it)| it.links.contains(&None)) {
        reasons.push(format!("the conversion reads rows of `{}` that no `==` relates to `self`", name(*entity)));
    }
    // A recomputed field ends with the same value in any order, and new code writes the required fields itself.
    let by_old = Dependencies::of(table, |it| !table.recomputed.contains(&it.field));
    let by_new = Dependencies::of(table, |it| !table.recomputed.contains(&it.field) && table.filled(it).optional);
    for (version, own, reads) in [("old", old, by_old), ("new", new, by_new)] {
        let read: Vec<_> = reads.0.keys().map(|entity| name(*entity).as_str()).collect();
        for command in &own.system.commands {
            if command.outcomes.iter().any(|outcome| depends_on_order(own, command.entity, outcome, &read)) {
                reasons.push(format!(
                    "the {version} `{}` changes a row that the conversion reads and another, so the order would matter",
                    command.name
                ));
            }
        }
    }
    reasons
}

/// Returns true if a read can tell a converted row of a table from the row before.
fn is_changed_for(table: &TableMapping<'_>, dependency: &Dependency) -> bool {
    let entity = table.old.entity;
    let has = |states: &BTreeSet<StateId>, name: &str| states.iter().any(|it| entity.state(*it).name.text == name);
    let differs = |(from, to)| dependency.state_tests.iter().any(|states| has(states, from) != has(states, to));
    let is_filled = |slot: &Slot| {
        let Slot::Field(field) = slot else { return false };
        table.defaults.iter().any(|it| column_name(table.filled(it)) == column_name(entity.field(*field)))
    };
    conversions(table).into_iter().any(differs) || dependency.slots.iter().any(is_filled)
}

/// Returns true if a trigger can see some of the writes of an outcome and not the others, and they all matter to it.
fn depends_on_order(converted: &Table<'_>, addressed: EntityId, outcome: &Outcome, read: &[&str]) -> bool {
    let is_read = |entity| read.contains(&converted.system.entity(entity).name.as_str());
    let changes = outcome.changes(addressed).filter(|it| !matches!(it.effect, Effect::Keep | Effect::Reject { .. }));
    let changed: Vec<_> = changes.map(|it| it.entity).filter(|it| is_read(*it) || *it == converted.id).collect();
    let changes_many = outcome.also.iter().any(|it| matches!(it.target, Target::Each { .. }) && is_read(it.entity()));
    changes_many || changed.len() > 1 && changed.into_iter().any(is_read)
}
