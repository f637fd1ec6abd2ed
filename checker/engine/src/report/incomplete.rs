//! Says why a search is incomplete.

use crate::limits::Stop;
use crate::support::numbers::grouped;
use selvedge_spec::internal::sort_by_key;
use selvedge_spec::ir::{Bound, Command, EntityId, ListEdit, System, ValueExpr};
use std::cmp::Reverse;
use std::collections::BTreeSet;

/// The most entities that a report names as causes.
const MOST_FACTORS: usize = 4;

/// Names the limit that ended a search and, if time or memory ran out, the likely causes.
pub(super) fn incomplete_reason(system: &System, bound: &Bound, stop: Stop, contents: &[(EntityId, usize)]) -> String {
    let mut reason = stop.reason().to_owned();

    // A hidden row always exists, and one that was never written multiplies nothing.
    let varying: Vec<_> = contents.iter().copied().filter(|(id, count)| *count > 2 || !system.is_hidden(*id)).collect();
    let entities = by_factor(&varying);
    if let (Stop::Memory | Stop::Time, Some(largest)) = (stop, entities.first()) {
        let factors: Vec<_> = entities.iter().take(MOST_FACTORS).map(|rows| factor_text(system, rows)).collect();
        let worlds = if stop == Stop::Memory { "them" } else { "the worlds" };
        reason += &format!("; these rows multiply {worlds}: {}", factors.join(", "));
        reason.extend(widest_input(system, bound, largest[0].0));
    }

    let lists = Vec::from_iter(growing_lists(system));
    if matches!(stop, Stop::Memory | Stop::Time | Stop::Interrupted) && !lists.is_empty() {
        reason += &format!("; make sure that a guard limits the length of {}", lists.join(", "));
    }
    reason
}

/// Lists the rows of each entity that multiplies the worlds, most first.
fn by_factor(contents: &[(EntityId, usize)]) -> Vec<&[(EntityId, usize)]> {
    let factor = |rows: &[(EntityId, usize)]| rows.iter().map(|it| it.1 as u128).fold(1, u128::saturating_mul);
    let mut entities: Vec<_> = contents.chunk_by(|one, other| one.0 == other.0).filter(|it| factor(it) > 1).collect();
    sort_by_key(&mut entities, |rows| Reverse(factor(rows)));
    entities
}

fn factor_text(system: &System, rows: &[(EntityId, usize)]) -> String {
    let most = rows.iter().map(|(_, count)| *count).max().unwrap_or(0);
    format!("{} × {} with up to {} contents", rows.len(), system.entity(rows[0].0).name, grouped(most))
}

/// Names the input with the most values, among the commands that store inputs in the rows of an entity.
fn widest_input(system: &System, bound: &Bound, entity: EntityId) -> Option<String> {
    let stores = |command: &Command| {
        let mut changes = command.outcomes.iter().flat_map(|outcome| outcome.changes(command.entity));
        changes.any(|change| change.entity == entity && change.sets.iter().any(|set| set.value.reads_input()))
    };
    let sent = system.commands.iter().zip(&bound.inputs).filter(|(_, domains)| !domains.iter().any(Vec::is_empty));
    let inputs =
        sent.filter(|(command, _)| command.from.is_none() && stores(command)).flat_map(|(command, domains)| {
            let others = domains.iter().enumerate().filter(|(index, _)| *index != command.key_input);
            others.map(move |(index, values)| (values.len(), &command.name, &command.inputs[index].name))
        });

    let (count, command, input) = inputs.filter(|it| it.0 > 1).min_by_key(|it| Reverse(it.0))?;
    let entity = &system.entity(entity).name;
    Some(format!("; of the inputs for {entity}, `{command}.{input}` has the most values: {}", grouped(count)))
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
