//! Finds what depends on time.
//!
//! A field is *timed* if some outcome computes a part of it from time, or from another timed field. Only its numbers
//! and instants are then unknown: copies keep the presence of values and the length of lists.

#![deny(clippy::wildcard_enum_match_arm)]

use crate::ir::{
    Change, EntityId, Expr, FieldId, Outcome, Path, PathRoots, Root, Slot, Step, System, Target, ValueExpr,
};
use std::collections::BTreeSet;

/// The timed fields of a system.
pub(super) struct TimedFields(pub(super) BTreeSet<(EntityId, FieldId)>);

impl TimedFields {
    pub(super) fn of(system: &System) -> Self {
        let mut known = Self(BTreeSet::new());
        loop {
            let mut found = BTreeSet::new();
            for command in &system.commands {
                for (change, bound) in command.outcomes.iter().flat_map(|it| changes(command.entity, it)) {
                    let scope = known.scope(Some(command.entity)).binding(bound);
                    let timed = change.sets.iter().filter(|set| scope.is_timed_value(&set.value));
                    found.extend(timed.map(|set| (change.entity, set.field)));
                }
            }

            if found == known.0 {
                return known;
            }
            known.0 = found;
        }
    }

    /// Returns the scope in which `self`, `before`, `after` and `basis` are rows of this entity.
    pub(super) fn scope(&self, own: Option<EntityId>) -> TimeScope<'_> {
        TimeScope { fields: self, roots: PathRoots::new(own, None) }
    }

    pub(super) fn are_written_by(&self, change: Change<'_>) -> bool {
        change.sets.iter().any(|set| self.0.contains(&(change.entity, set.field)))
    }
}

/// Iterates over the changes of an outcome, each with the entity of the row that it binds.
fn changes(own: EntityId, outcome: &Outcome) -> impl Iterator<Item = (Change<'_>, Option<EntityId>)> {
    let bound = outcome.also.iter().map(|also| bound_by(&also.target));
    outcome.changes(own).zip([None].into_iter().chain(bound))
}

pub(super) fn bound_by(target: &Target) -> Option<EntityId> {
    match target {
        Target::One(_) => None,
        Target::Each { entity, .. } => Some(*entity),
    }
}

/// The entities of the rows that an expression can name.
#[derive(Clone)]
pub(super) struct TimeScope<'a> {
    fields: &'a TimedFields,
    roots: PathRoots,
}

impl TimeScope<'_> {
    pub(super) fn binding(&self, entity: Option<EntityId>) -> Self {
        Self { fields: self.fields, roots: self.roots.bind(entity) }
    }

    /// Returns true if the value of an expression may depend on time.
    pub(super) fn is_timed(&self, expr: &Expr) -> bool {
        let mut is_timed = match expr {
            Expr::Time(_) => true,
            Expr::Path(path) => self.is_timed_path(path),
            Expr::Is(Path { root, .. }, _) | Expr::In(root, _) | Expr::Exists(root, _) => self.has_timed_key(root),
            Expr::Sum(path, rows) | Expr::Unique(path, rows) => self.binding(Some(rows.entity)).is_timed_path(path),
            Expr::Elements(it) if it.summand().is_none() && it.condition == Expr::ALWAYS => {
                self.has_timed_key(&it.list.root)
            }
            Expr::Elements(elements) => elements.paths().any(|path| self.is_timed_path(path)),
            Expr::Literal(_)
            | Expr::Position(_)
            | Expr::Gone
            | Expr::Compare(..)
            | Expr::Arithmetic(..)
            | Expr::Convert(..)
            | Expr::Record(..)
            | Expr::Not(_)
            | Expr::All(_)
            | Expr::Any(_)
            | Expr::Implies(..)
            | Expr::Quantified { .. }
            | Expr::Count(_) => false,
        };

        expr.for_each_child(|child, role| is_timed = is_timed || self.binding(role.bound).is_timed(child));
        is_timed
    }

    pub(super) fn is_timed_value(&self, value: &ValueExpr) -> bool {
        match value {
            ValueExpr::Literal(_) | ValueExpr::Absent => false,
            ValueExpr::Path(path) => self.is_timed_path(path),
            ValueExpr::Number(number) => self.is_timed(number),
            ValueExpr::Record(..) | ValueExpr::List(..) | ValueExpr::Retained(_) | ValueExpr::If(_) => {
                value.parts().into_iter().any(|it| self.is_timed_value(it))
            }
        }
    }

    pub(super) fn is_timed_path(&self, path: &Path) -> bool {
        // An element needs no case: a timed list makes the whole expression over it timed.
        let entity = self.roots.entity_of(&path.root);
        match path.steps[0] {
            Step::Slot(Slot::Field(field)) if self.fields.0.contains(&(entity, field)) => true,
            Step::Slot(_) | Step::Input(_) | Step::Field(_) | Step::Element => self.has_timed_key(&path.root),
        }
    }

    /// Returns true if time may decide which row a root names.
    pub(super) fn has_timed_key(&self, root: &Root) -> bool {
        match root {
            Root::Other(lookup) => self.is_timed_path(&lookup.key),
            Root::Key(_, key) => self.is_timed(key),
            Root::Input | Root::Row | Root::Before | Root::After | Root::Basis | Root::Bound(_) | Root::Element(_) => {
                false
            }
        }
    }
}
