//! Says why a search is incomplete.

use super::SubjectKind;
use crate::ledger::BoundSearch;
use crate::limits::Stop;
use crate::support::numbers::grouped;
use selvedge_spec::ir::{Bound, Command, EntityId, ListEdit, System, ValueExpr};
use selvedge_spec::sort::sort_by_key;
use std::cmp::Reverse;
use std::collections::BTreeSet;

/// The maximum number of entities that a report names as causes.
const MAX_FACTORS: usize = 4;

/// Joins the reasons why a search is not finished; `None` if it is.
pub(crate) fn why_unfinished(system: &System, search: &BoundSearch) -> Option<String> {
    if search.subject == SubjectKind::Undecodable {
        return Some("the system cannot decode the commands of the bound".to_owned());
    }

    let stopped = search.stop.map(|stop| match search.method.zones() {
        Some(zones) if stop == Stop::Undecided => zones.reasons().join("; "),
        _ => limit_text(system, &system.bounds[search.bound], stop, &search.contents),
    });
    let reasons: Vec<_> = stopped.into_iter().chain(search.message_doubts.iter().cloned()).collect();
    if reasons.is_empty() { None } else { Some(reasons.join("; ")) }
}

/// Names the limit that ended a search and, if time or memory ran out, the likely causes.
///
/// `contents` has an entry for each row, grouped by entity, with the number of different contents that the row has had.
fn limit_text(system: &System, bound: &Bound, stop: Stop, contents: &[(EntityId, usize)]) -> String {
    let mut reason = stop.reason().to_owned();

    let entities = by_factor(system, contents);
    if let (Stop::Memory | Stop::Time, Some(largest)) = (stop, entities.first()) {
        let factors: Vec<_> = entities.iter().take(MAX_FACTORS).map(|factor| factor.text(system)).collect();
        // The reason for `Memory` has already named the worlds: "the worlds do not fit into the memory allowed".
        let worlds = if stop == Stop::Memory { "them" } else { "the worlds" };
        reason += &format!("; these rows multiply {worlds}: {}", factors.join(", "));
        reason.extend(widest_input(system, bound, largest.entity));
    }

    let lists = Vec::from_iter(growing_lists(system));
    if matches!(stop, Stop::Memory | Stop::Time | Stop::Interrupted) && !lists.is_empty() {
        reason += &format!("; make sure that a guard limits the length of {}", lists.join(", "));
    }
    reason
}

/// The share of one entity in the number of worlds.
struct EntityFactor {
    entity: EntityId,
    rows: usize,
    /// The maximum number of contents of one row.
    max_contents: usize,
    /// The product of the numbers of contents of all rows.
    combinations: u128,
}

impl EntityFactor {
    fn text(&self, system: &System) -> String {
        format!(
            "{} × {} with up to {} contents",
            self.rows,
            system.entity(self.entity).name,
            grouped(self.max_contents)
        )
    }
}

/// Lists the entities that multiply the worlds, most first.
fn by_factor(system: &System, contents: &[(EntityId, usize)]) -> Vec<EntityFactor> {
    // A count includes the row's absence. A hidden row always exists, so with a count of 2 it has never changed.
    let is_constant = |entity, count| system.is_hidden(entity) && count <= 2;
    let varying: Vec<_> = contents.iter().copied().filter(|&(entity, count)| !is_constant(entity, count)).collect();

    let mut entities = Vec::new();
    for rows in varying.chunk_by(|(one, _), (other, _)| one == other) {
        let (entity, _) = rows[0];
        let counts = rows.iter().map(|(_, count)| *count);
        let max_contents = counts.clone().max().unwrap_or(0);
        let combinations = counts.map(|count| count as u128).fold(1, u128::saturating_mul);
        if combinations > 1 {
            entities.push(EntityFactor { entity, rows: rows.len(), max_contents, combinations });
        }
    }
    sort_by_key(&mut entities, |factor| Reverse(factor.combinations));
    entities
}

/// Names the input with the most values, among the commands that store inputs in the rows of an entity.
fn widest_input(system: &System, bound: &Bound, entity: EntityId) -> Option<String> {
    let mut widest = None;
    let mut most_values = 1;
    for (command, domains) in system.commands.iter().zip(&bound.inputs) {
        let is_never_sent = domains.iter().any(Vec::is_empty);
        if is_never_sent || command.from.is_some() || !stores_input(command, entity) {
            continue;
        }
        for (index, values) in domains.iter().enumerate() {
            if index != command.key_input && values.len() > most_values {
                most_values = values.len();
                widest = Some((&command.name, &command.inputs[index].name));
            }
        }
    }

    let (command, input) = widest?;
    let entity = &system.entity(entity).name;
    Some(format!("; of the inputs for {entity}, `{command}.{input}` has the most values: {}", grouped(most_values)))
}

/// Returns true if a command stores a value that depends on its inputs in a row of an entity.
fn stores_input(command: &Command, entity: EntityId) -> bool {
    let mut changes = command.outcomes.iter().flat_map(|outcome| outcome.changes(command.entity));
    changes.any(|change| change.entity == entity && change.sets.iter().any(|set| set.value.reads_input()))
}

/// Names the fields to which some outcome appends.
fn growing_lists(system: &System) -> BTreeSet<String> {
    let mut names = BTreeSet::new();
    for change in system.changes() {
        let entity = system.entity(change.entity);
        let growing = change.sets.iter().filter(|set| appends(&set.value));
        names.extend(growing.map(|set| format!("{}.{}", entity.name, entity.fields[set.field.0].name)));
    }
    names
}

fn appends(value: &ValueExpr) -> bool {
    match value {
        ValueExpr::List(list, edits) => {
            matches!(**list, ValueExpr::Path(_)) && edits.iter().any(|(edit, _)| *edit == ListEdit::Append)
        }
        _ => value.parts().into_iter().any(appends),
    }
}
