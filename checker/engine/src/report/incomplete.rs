//! Says why a search is incomplete.

use crate::limits::Stop;
use crate::support::numbers::grouped;
use selvedge_spec::ir::{EntityId, ListEdit, System, ValueExpr};
use std::cmp::Reverse;
use std::collections::BTreeSet;

/// Names the limit that ended a search and, if time or memory ran out, the likely causes.
pub(super) fn incomplete_reason(system: &System, stop: Stop, contents: &[(EntityId, usize)]) -> String {
    let mut reason = stop.reason().to_owned();
    if stop == Stop::Memory && !contents.is_empty() {
        reason += &format!("; these rows multiply them: {}", factors(system, contents).join(", "));
    }
    let lists = Vec::from_iter(growing_lists(system));
    if matches!(stop, Stop::Memory | Stop::Time | Stop::Interrupted) && !lists.is_empty() {
        reason += &format!("; make sure that a guard limits the length of {}", lists.join(", "));
    }
    reason
}

/// Describes the entities that multiply the worlds, most first.
fn factors(system: &System, contents: &[(EntityId, usize)]) -> Vec<String> {
    let mut entities: Vec<_> = contents.chunk_by(|one, other| one.0 == other.0).collect();
    entities.sort_by_key(|rows| Reverse(rows.iter().map(|(_, count)| *count as u128).fold(1, u128::saturating_mul)));
    let factors = entities.iter().map(|rows| {
        let most = rows.iter().map(|(_, count)| *count).max().unwrap_or(0);
        format!("{} × {} with up to {} contents", rows.len(), system.entity(rows[0].0).name, grouped(most))
    });
    factors.collect()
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
