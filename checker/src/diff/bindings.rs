//! Compares what the service derives from declared names and from the form of a view. All names on the wire can stay
//! while one of these changes.
//!
//! Suppose that the server supplies `user`. A field with that declared name hides its row from other users. If the
//! field is renamed, and keeps its name on the wire, it no longer does.

use super::Versions;
use super::notes::Notes;
use selvedge_spec::interface::{Action, operations};
use selvedge_spec::ir::{Command, Entity, Field, System, View};
use selvedge_spec::storage::record_fields;
use std::collections::{BTreeMap, BTreeSet};

/// The supplied value that a field must equal for a caller to read its row. That is never the *tenant*, the value that
/// `isolates`: a caller reaches only the rows whose keys contain its tenant.
pub(crate) fn owner_in<'s>(system: &'s System, field: &Field) -> Option<&'s str> {
    let values = system.supplied.iter().filter(|value| !value.isolates);
    values.map(|value| value.field.name.as_str()).find(|name| *name == field.name.text)
}

/// Compares the callers who can read a row.
pub(super) fn owners(Versions { old, new }: Versions<'_>, before: &Entity, after: &Entity, notes: &mut Notes) {
    let old_owners = owning_columns(old, before);
    let new_owners = owning_columns(new, after);

    for owner @ (column, value) in old_owners.symmetric_difference(&new_owners) {
        let when = if old_owners.contains(owner) { "no longer" } else { "now" };
        notes.breaks(format!("`{}.{column}` {when} hides its row from another `{value}`", before.name), None);
    }
}

/// The places in a row that must equal a supplied value, each as its path on the wire and the name of that value.
fn owning_columns<'s>(system: &'s System, entity: &'s Entity) -> BTreeSet<(String, &'s str)> {
    let key = &entity.key;
    let whole = entity.fields.iter().chain([key]).map(|field| (field.wire.clone(), field));
    let parts = record_fields(system, &key.ty).iter().map(|field| (format!("{}.{}", key.wire, field.wire), field));
    let owners = whole.chain(parts).filter_map(|(path, field)| Some((path, owner_in(system, field)?)));

    let tenants = system.tenant_parts(key).unwrap_or_default().into_iter();
    owners.chain(tenants.map(|part| (part.path.join("."), part.value.field.name.as_str()))).collect()
}

/// Compares the fields from which a command with `from` or `reads` takes its inputs.
pub(super) fn sources(Versions { old, new }: Versions<'_>, command: &Command, notes: &mut Notes) {
    let name = command.name.as_str();
    let new_sources = sources_in(new.as_declared(), name);

    for (input, old_source) in sources_in(old.as_declared(), name) {
        if let Some(new_source) = new_sources.get(&input).filter(|new_source| **new_source != old_source) {
            notes.breaks(
                format!("`{name}` took `{input}` from `{old_source}` and now takes it from `{new_source}`"),
                None,
            );
        }
    }
}

/// The inputs that no client chooses, each with its field of the event or the row. All names are those on the wire.
fn sources_in<'s>(system: &'s System, name: &str) -> BTreeMap<String, &'s str> {
    let mut sources = BTreeMap::new();
    let Some(command) = system.commands.iter().find(|command| command.name.text == name) else { return sources };

    for (input, field) in &command.reads {
        sources.insert(command.inputs[*input].wire.clone(), system.entity(command.entity).field(*field).wire.as_str());
    }
    if let Some(from) = &command.from
        && let Some(event) = from.event
    {
        for (input, field) in command.declared_inputs().iter().zip(&from.fields) {
            sources.insert(input.wire.clone(), &system.events[event.0].fields[*field].wire);
        }
    }
    sources
}

/// Compares whether a view has a route for one row.
pub(super) fn routes(Versions { old, new }: Versions<'_>, view: &View, notes: &mut Notes) {
    match (row_route(old, view), row_route(new, view)) {
        (Some(path), None) => notes.breaks(format!("the route `{path}` is removed"), None),
        (None, Some(path)) => notes.fits(format!("the route `{path}` is new"), None),
        (Some(_), Some(_)) | (None, None) => {}
    }
}

/// The path at which a system serves one row of the view with this one's name.
fn row_route(system: &System, view: &View) -> Option<String> {
    let mut all = operations(system).into_iter();
    let found = all.find(|operation| matches!(operation.action, Action::Row(read) if read.name.text == view.name.text));
    found.map(|operation| operation.path())
}
