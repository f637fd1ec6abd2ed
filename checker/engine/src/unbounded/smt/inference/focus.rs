//! The values that matter most to the open rules, and to the messages on which these may depend.
//!
//! Types stand in for the flow of values: what a rule reads was copied or computed from values of the same type.

use crate::unbounded::UnboundedCheck;
use selvedge_spec::internal::PathRoots;
use selvedge_spec::internal::places::PlaceId;
use selvedge_spec::internal::places::ValuePlaces;
use selvedge_spec::internal::searched_condition;
use selvedge_spec::ir::{CommandId, EntityId, Expr, Path, Root, RuleBody, Type};

/// Some types of values. The states of rows, and whether the rows exist that they name, are always in focus.
pub(super) struct Focus<'a> {
    places: &'a ValuePlaces<'a>,
    types: Vec<&'a Type>,
}

impl<'a> UnboundedCheck<'a> {
    /// Collects the types that the open rules read, and those by which a command decides what to do with a message.
    pub(super) fn focus(&self) -> Focus<'a> {
        let places = self.places;
        let mut read = Vec::new();

        for (index, rule) in self.system().rules.iter().enumerate() {
            let Some(condition) = searched_condition(rule).filter(|_| self.is_open(index)) else { continue };
            let roots = match &rule.body {
                RuleBody::Step(body) => PathRoots::new(Some(body.entity), body.command),
                _ => PathRoots::new(None, None),
            };
            collect_places(places, condition, &roots, &mut read);
        }

        for (index, command) in self.system().commands.iter().enumerate().filter(|it| it.1.from.is_some()) {
            let id = CommandId(index);
            read.extend(places.with_fields(places.input(id, command.key_input)).iter());
            for guard in command.outcomes.iter().filter_map(|outcome| outcome.guard.as_ref()) {
                collect_places(places, guard, &PathRoots::new(Some(command.entity), Some(id)), &mut read);
            }
        }

        // A string in a key says nothing about other strings.
        read.retain(|place| places.all[*place].parent.is_none() || places.all[*place].ty != Type::String);
        let wholes = read.iter().filter_map(|place| places.all[*place].parent);
        let types = read.iter().copied().chain(wholes).map(|place| &places.all[place].ty).collect();
        Focus { places, types }
    }
}

impl Focus<'_> {
    /// Returns true if a condition on some bound rows reads only values in focus.
    pub(super) fn covers(&self, condition: &Expr, bound: &[EntityId]) -> bool {
        let places = self.places;
        let roots = bound.iter().fold(PathRoots::new(None, None), |roots, entity| roots.bind(*entity));
        let mut read = Vec::new();
        collect_places(places, condition, &roots, &mut read);

        let is_in_focus =
            |place: PlaceId| self.types.iter().any(|ty| places.system.are_interchangeable(ty, &places.all[place].ty));
        read.into_iter().all(|place| is_in_focus(place) || places.all[place].parent.is_some_and(is_in_focus))
    }
}

/// Collects the places whose values or presence an expression reads, except to find a row.
fn collect_places(places: &ValuePlaces<'_>, expr: &Expr, roots: &PathRoots, found: &mut Vec<PlaceId>) {
    let mut add = |path: &Path, roots: &PathRoots| {
        if !matches!(path.root, Root::Element(_)) {
            found.extend(places.of_path(path, roots));
        }
    };
    match expr {
        Expr::Path(path) | Expr::Is(path, _) => add(path, roots),
        Expr::Sum(path, rows) | Expr::Unique(path, rows) => add(path, &roots.bind(rows.entity)),
        Expr::Elements(elements) => add(&elements.list, roots),
        _ => {}
    }

    expr.for_each_child(|child, role| collect_places(places, child, &roots.bind(role.bound), found));
}
