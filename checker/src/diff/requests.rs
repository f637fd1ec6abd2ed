//! Compares what a request leaves to the server, and the parameters, the order and the actor of a view.
//!
//! A *supplied* value is filled in by the server and not sent by the client. The one that *isolates* is the tenant.
//! A command *runs unasked* if a timer or a message sends it, so that it has no request.
//!
//! A change *breaks* if it is incompatible with the old version. Its note can have an example, for which all notes here
//! pass `None`.

use super::Versions;
use super::notes::Notes;
use super::promises::ActorChange;
use super::timers::runs_unasked;
use super::wire_query::WireForm;
use crate::pairing::{Paired, kept, paired};
use selvedge_spec::ir::{Field, System, View};
use selvedge_spec::print::Printer;
use std::collections::BTreeSet;

/// A change of a supplied value changes what clients must send, or which rows they reach.
pub(super) fn supplied(versions @ Versions { old, new }: Versions<'_>, notes: &mut Notes) {
    for value in paired(&old.supplied, &new.supplied) {
        let name = &value.item().field.name;
        let what = match value {
            Paired::Added(_) => format!("the server now supplies `{name}`"),
            Paired::Removed(_) => format!("the server no longer supplies `{name}`"),
            Paired::Both(before, after) if before.isolates == after.isolates => continue,
            Paired::Both(_, after) => format!("`{name}` {} isolates", if after.isolates { "now" } else { "no longer" }),
        };
        notes.breaks(what, None);
    }

    // Without old supplied values, each new one has been reported above.
    if old.supplied.is_empty() {
        return;
    }
    for (before, after) in kept(&old.commands, &new.commands).filter(|(_, after)| !runs_unasked(after)) {
        let owner = format!("`{}`", before.name);
        compare_supplied_parts(versions, [&before.declared_inputs(), &after.declared_inputs()], &owner, notes);
    }
}

/// Compares the places that the server fills in the inputs that both versions have. `owner` names the command
/// or the view in messages.
fn compare_supplied_parts(
    Versions { old, new }: Versions<'_>,
    [old_inputs, new_inputs]: [&[Field]; 2],
    owner: &str,
    notes: &mut Notes,
) {
    for (before, after) in kept(old_inputs, new_inputs) {
        if supplied_places(old, before) != supplied_places(new, after) {
            notes.breaks(format!("the server supplies other parts of `{}` of {owner}", before.wire), None);
        }
    }
}

/// A part of an input that the server fills.
#[derive(PartialEq, Eq, PartialOrd, Ord)]
struct SuppliedPlace {
    path: String,
    /// The name of the supplied value.
    value: String,
}

fn supplied_places(system: &System, input: &Field) -> BTreeSet<SuppliedPlace> {
    // The analysis has refused any input that the server cannot fill.
    let parts = system.supplied_parts(std::slice::from_ref(input)).unwrap_or_default();
    parts
        .iter()
        .map(|part| SuppliedPlace { path: part.path.join("."), value: part.value.field.name.text.clone() })
        .collect()
}

/// Compares who reads a view, and the order, the filter and the parameters of its pages.
pub(super) fn query(versions @ Versions { old, new }: Versions<'_>, before: &View, after: &View, notes: &mut Notes) {
    let view = format!("the view `{}`", before.name);
    if let Some(actors) = ActorChange::of(versions, &before.by, &after.by) {
        let what = format!("{view} was read by {} and is now read by {}", actors.before, actors.after);
        let is_breaking = actors.excludes;
        notes.add(is_breaking, what, None);
    }
    let (old_query, new_query) = match (&before.query, &after.query) {
        (None, None) => return,
        (None, Some(_)) => return notes.breaks(format!("{view} is now read in pages"), None),
        (Some(_), None) => return notes.breaks(format!("{view} is no longer read in pages"), None),
        (Some(old_query), Some(new_query)) => (old_query, new_query),
    };

    let old_form = WireForm { system: old, view: before, query: old_query };
    let new_form = WireForm { system: new, view: after, query: new_query };
    if old_form.order() != new_form.order() {
        notes.breaks(format!("{view} has another order: `{}`", Printer::new(new).view_order(after).join(", ")), None);
    }
    if old_form.filter_after_index() != new_form.filter_after_index() {
        notes.undecided(format!("{view} has another filter after its index; compare the two conditions"));
    }
    compare_supplied_parts(versions, [&old_query.parameters, &new_query.parameters], &view, notes);
    for parameter in paired(&old_query.parameters, &new_query.parameters) {
        let name = &parameter.item().wire;
        match parameter {
            Paired::Removed(_) => notes.breaks(format!("{view} no longer has the parameter `{name}`"), None),
            Paired::Added(added) => {
                let is_breaking = !added.optional;
                notes.add(is_breaking, format!("{view} has the new parameter `{name}`"), None);
            }
            Paired::Both(was, is) if old_form.selectors(was) != new_form.selectors(is) => {
                notes.breaks(format!("the parameter `{name}` selects other rows of {view}"), None);
            }
            // A parameter has the type of the columns that it selects, and those are compared with the rows.
            Paired::Both(was, is) if was.optional == is.optional => {}
            Paired::Both(_, is) => {
                let what = if is.optional { "optional" } else { "required" };
                let is_breaking = !is.optional;
                notes.add(is_breaking, format!("the parameter `{name}` of {view} is now {what}"), None);
            }
        }
    }
}
