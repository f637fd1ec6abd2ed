//! The classes of places, whose values have to do with each other.
//!
//! An invariant rarely compares values of two classes, even if they have one type.
//!
//! `set { total = self.total + input.amount }` puts `total` and `amount` into one class. The classes only guide guesses
//! and the search for paths; no proof relies on them.

use super::flow_analysis::FlowAnalysis;
use selvedge_spec::ir::{Comparison, EntityId, Expr, Path, PathRoots, Root, Rule, RuleBody, Target, Type};
use selvedge_spec::places::{PerPlace, PlaceId, ValuePlaces};
use std::collections::BTreeSet;

/// A class of places, which is named after the first of them.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(super) struct Class(pub(super) PlaceId);

pub struct ValueFlow<'a> {
    pub places: &'a ValuePlaces<'a>,
    pub(super) classes: PerPlace<Class>,
    /// The classes with which the declaration computes, or whose order it tests.
    pub(super) ordered: BTreeSet<Class>,
    /// The classes that are compared with a constant or a count, or get their value from one, as in `tries = 0`.
    pub(super) pinned: BTreeSet<Class>,
    /// The limits of numbers, each with the type of its number: `self.tries < 3` gives the type of `tries`, and 3.
    pub(crate) limits: Vec<(Type, i64)>,
    /// True if guesses may read the flags of pending messages. Only the proofs of liveness have a use for them.
    pub(super) has_pending_messages: bool,
}

impl<'a> ValueFlow<'a> {
    pub fn new(places: &'a ValuePlaces<'a>) -> Self {
        FlowAnalysis::run(places)
    }

    pub fn with_pending_messages(places: &'a ValuePlaces<'a>) -> Self {
        Self { has_pending_messages: true, ..Self::new(places) }
    }

    /// Returns true if guesses may read the rows of an entity.
    pub(super) fn covers(&self, entity: EntityId) -> bool {
        self.has_pending_messages || self.places.system.entity(entity).pending_for.is_none()
    }

    /// Returns true if the declaration only copies the values of a place, and tests whether two are equal.
    pub fn is_opaque(&self, place: PlaceId) -> bool {
        let class = self.classes[place];
        !self.ordered.contains(&class) && !self.pinned.contains(&class)
    }

    /// Returns false for a comparison of two places that the declaration does not relate in that way, and true for any
    /// other condition. `a.x == a.y` needs both places in one class. `a.x < a.y` also needs that class to be `ordered`.
    pub fn suggests(&self, condition: &Expr, roots: &PathRoots) -> bool {
        let Expr::Compare(order, left, right) = condition else { return true };
        let [Some(left), Some(right)] = [left, right].map(|side| place_of(self.places, side, roots)) else {
            return true;
        };

        let tests_equality = matches!(order, Comparison::Eq | Comparison::Ne);
        self.share_classes(left, right) && (tests_equality || self.ordered.contains(&self.classes[left]))
    }

    /// Returns true if two places of one type are in one class. For records, that is asked of each pair of fields.
    fn share_classes(&self, left: PlaceId, right: PlaceId) -> bool {
        // The places of the fields of a record follow its own.
        let mut pairs = self.places.with_fields(left).iter().zip(right.onwards());
        pairs.all(|(one, other)| self.places.is_record(one) || self.classes[one] == self.classes[other])
    }

    /// Collects the places whose values or presence an expression reads, except to find a row.
    pub fn collect_reads(&self, expr: &Expr, roots: &PathRoots, found: &mut BTreeSet<PlaceId>) {
        found.extend(place_of(self.places, expr, roots));
        if !matches!(expr, Expr::Path(_) | Expr::Is(..) | Expr::In(..) | Expr::Exists(..)) {
            expr.for_each_child(|child, role| self.collect_reads(child, &roots.bind(role.bound), found));
        }
    }
}

/// Returns the place that an expression reads itself, and not through an operand.
pub(super) fn place_of(places: &ValuePlaces<'_>, expr: &Expr, roots: &PathRoots) -> Option<PlaceId> {
    match expr {
        Expr::Path(path) | Expr::Is(path, _) => end_of(places, path, roots),
        Expr::Sum(path, rows) | Expr::Unique(path, rows) => end_of(places, path, &roots.bind(rows.entity)),
        Expr::Elements(elements) => end_of(places, &elements.list, roots),
        _ => None,
    }
}

/// Returns the place at which a path ends. An element of a list has none.
pub(super) fn end_of(places: &ValuePlaces<'_>, path: &Path, roots: &PathRoots) -> Option<PlaceId> {
    if matches!(path.root, Root::Element(_)) { None } else { places.of_path(path, roots) }
}

/// Says which entity `before` and `after` have in the condition of a rule, and which command `input` belongs to. Only
/// a rule over steps has such roots.
pub fn roots_of(rule: &Rule) -> PathRoots {
    match &rule.body {
        RuleBody::Step(body) => PathRoots::new(Some(body.entity), body.command),
        _ => PathRoots::new(None, None),
    }
}

/// Says which entities the variables have inside the quantifiers over some entities, outermost first.
pub fn roots_within(entities: &[EntityId]) -> PathRoots {
    PathRoots { bound: entities.to_vec(), ..PathRoots::new(None, None) }
}

/// Returns the entity of the row that an `also each` binds.
pub fn bound_by(target: &Target) -> Option<EntityId> {
    if let Target::Each { entity, .. } = target { Some(*entity) } else { None }
}
