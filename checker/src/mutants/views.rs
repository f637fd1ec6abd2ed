//! Faults in views that a declaration can express: other rows, or other columns.
//!
//! A *mutant* is the system with one such fault, which some rule should detect. Its name has the kind of the fault and
//! its place: in `view-hides-state:Orders/Paid`, the view `Orders` lacks the rows in the state `Paid`.

use super::Mutant;
use super::rewrite::{GuardRewrite, rewrites};
use selvedge_spec::ir::build::{self, not};
use selvedge_spec::ir::{Entity, Expr, Root, Slot, System, View};
use std::collections::BTreeSet;

/// Every fault of this family.
pub(super) fn mutants(system: &System) -> Vec<Mutant> {
    let views = system.views.iter().enumerate();
    views.flat_map(|(index, view)| view_mutants(system, index, view)).collect()
}

/// The faults of the view at `index`: it hides a state, its filter is dropped or changed, or a column is wrong.
fn view_mutants(system: &System, index: usize, view: &View) -> Vec<Mutant> {
    let entity = system.entity(view.entity);
    let mut mutants = hidden(index, view, entity);
    if let Some(filter) = &view.filter {
        mutants.push(with_filter(index, "view-filter", &format!("{}/all", view.name), None));
        for GuardRewrite { operator, words, changed } in rewrites(system, view.entity, None, filter) {
            // `words` names the changed part of the filter, and may be empty.
            let place = format!("{}/{operator}/{words}", view.name);
            mutants.push(with_filter(index, "view-filter", place.trim_end_matches('/'), Some(changed)));
        }
    }
    mutants.extend(columns(index, view, entity));
    mutants
}

/// The mutant in which the view at `index` has this filter.
fn with_filter(index: usize, fault: &'static str, place: &str, filter: Option<Expr>) -> Mutant {
    Mutant::declared(fault, place, move |system| system.views[index].filter.clone_from(&filter))
}

/// For each state, the view leaves out the rows in that state.
fn hidden(index: usize, view: &View, entity: &Entity) -> Vec<Mutant> {
    let mutants = entity.state_ids().map(|state| {
        let elsewhere = not(Expr::In(Root::Row, BTreeSet::from([state])));
        let filter = build::all(view.filter.iter().cloned().chain([elsewhere]));
        let place = format!("{}/{}", view.name, entity.state(state).name);
        with_filter(index, "view-hides-state", &place, Some(filter))
    });
    mutants.collect()
}

/// A column shows another column of the same type.
fn columns(index: usize, view: &View, entity: &Entity) -> Vec<Mutant> {
    let mut mutants = Vec::new();
    for (number, shown) in view.fields.iter().enumerate() {
        for substitute in view.fields.iter().filter(|substitute| substitute.slot != shown.slot) {
            if shape(entity, substitute.slot) == shape(entity, shown.slot) {
                let slot = substitute.slot;
                let place = format!("{}.{}/{}", view.name, shown.wire, substitute.wire);
                mutants.push(Mutant::declared("view-column", &place, move |system| {
                    system.views[index].fields[number].slot = slot;
                }));
            }
        }
    }
    mutants
}

/// The type of a column, and whether it is optional; `None` for the state.
fn shape(entity: &Entity, slot: Slot) -> Option<(&selvedge_spec::ir::Type, bool)> {
    match slot {
        Slot::Key => Some((&entity.key.ty, false)),
        Slot::Field(id) => Some((&entity.field(id).ty, entity.field(id).optional)),
        Slot::State => None,
    }
}
