//! The features of one condition: the value of each part, and how far each comparison is from its other value.
//!
//! For `is_open && count < 10` with a count of 7, it records that both parts are true, and that the sides of the
//! comparison are 3 apart. A part is identified by its address in memory.

use super::features::{Feature, FeatureKind, Sighting, bucket, plain};
use crate::support::fast_map::hash;
use selvedge_spec::interpret::{Scope, World};
use selvedge_spec::ir::{EntityId, Expr, Rows, StateId};

/// The circumstances in which a condition is evaluated. A condition has separate features in each of them.
#[derive(Clone, Copy)]
pub(super) enum ConditionContext {
    /// The condition is a guard of a command that is sent to a row in this state; `None` if there is no such row.
    Guard(Option<StateId>),
    /// The condition is a guard, evaluated as if a row that is in the state `actual` were in the state `assumed`.
    GuardAhead { actual: StateId, assumed: StateId },
    /// The condition is that of a rule.
    Rule,
}

/// A hash of a [`ConditionContext`], and of whatever else keeps the features of one condition apart.
#[derive(Clone, Copy, Hash)]
struct ContextHash(u64);

/// Evaluates conditions as the interpreter does, and records each part that it gets to.
pub(super) struct ConditionRecorder<'w> {
    kind: FeatureKind,
    /// The context of the next part. It changes within a quantifier of a rule, and in [`Self::record`].
    context: ContextHash,
    world: &'w World,
    sightings: &'w mut Vec<Sighting>,
    /// The number of rows that its counts and sums have visited.
    pub(super) counted_rows: usize,
}

impl<'w> ConditionRecorder<'w> {
    /// Creates a recorder that appends features of one kind to `sightings`.
    pub(super) fn new(
        kind: FeatureKind,
        context: ConditionContext,
        world: &'w World,
        sightings: &'w mut Vec<Sighting>,
    ) -> Self {
        let context = match context {
            ConditionContext::Guard(state) => hash(state),
            ConditionContext::GuardAhead { actual, assumed } => hash(("ahead", actual, assumed)),
            ConditionContext::Rule => 0,
        };
        Self { kind, context: ContextHash(context), world, sightings, counted_rows: 0 }
    }

    /// Returns the value of a condition, or `None` if it has none. Adds a sighting for each part that is evaluated.
    pub(super) fn evaluate(&mut self, condition: &Expr, scope: &Scope<'w>) -> Option<bool> {
        match condition {
            Expr::Not(inner) => Some(!self.evaluate(inner, scope)?),
            Expr::All(parts) => Some(!self.some_part_is(false, parts, scope)?),
            Expr::Any(parts) => self.some_part_is(true, parts, scope),
            Expr::Implies(premise, conclusion) => {
                Some(!self.evaluate(premise, scope)? || self.evaluate(conclusion, scope)?)
            }
            Expr::Quantified { all: true, entity, body } => Some(!self.some_row_gives(false, *entity, body, scope)?),
            Expr::Quantified { all: false, entity, body } => self.some_row_gives(true, *entity, body, scope),
            Expr::Compare(comparison, left, right)
                if let (Ok(one), Ok(other)) = (scope.exact(left), scope.exact(right)) =>
            {
                self.record_aggregates(left, scope);
                self.record_aggregates(right, scope);
                let value = comparison.holds(one.cmp(&other));
                self.record(condition, value, Sighting::distance_between(one, other));
                Some(value)
            }
            atom => {
                self.record_aggregates(atom, scope);
                let value = scope.holds(atom).ok()?;
                self.record(atom, value, Sighting::NO_DISTANCE);
                Some(value)
            }
        }
    }

    /// Evaluates parts up to the first that has the `sought` value, and tells whether there is one.
    fn some_part_is(&mut self, sought: bool, parts: &[Expr], scope: &Scope<'w>) -> Option<bool> {
        for part in parts {
            if self.evaluate(part, scope)? == sought {
                return Some(true);
            }
        }
        Some(false)
    }

    /// Evaluates the body of a quantifier up to the first row that gives it the `sought` value, and tells whether there
    /// is one.
    fn some_row_gives(&mut self, sought: bool, entity: EntityId, body: &Expr, scope: &Scope<'w>) -> Option<bool> {
        let mut inner = scope.clone();
        for row in self.world.rows(entity) {
            inner.bind_row(scope.depth(), entity, row);
            // In a rule, the search keeps a closest path for each state: a full buffer is nearer to a fault in a state
            // that appends next.
            let context = if self.kind == FeatureKind::Rule { ContextHash(hash(row.state)) } else { self.context };
            if self.evaluate_in(context, body, &inner)? == sought {
                return Some(true);
            }
        }
        Some(false)
    }

    /// Evaluates a condition in a context of its own, which does not carry over to later parts.
    fn evaluate_in(&mut self, context: ContextHash, condition: &Expr, scope: &Scope<'w>) -> Option<bool> {
        let outer = std::mem::replace(&mut self.context, context);
        let value = self.evaluate(condition, scope);
        self.context = outer;
        value
    }

    /// Records the number of rows of each aggregate in an operand. A sum often goes wrong only with its second term.
    fn record_aggregates(&mut self, operand: &Expr, scope: &Scope<'w>) {
        match operand {
            Expr::Count(rows) | Expr::Sum(_, rows) | Expr::Unique(_, rows) => {
                let Rows { entity, condition } = rows;
                self.counted_rows += self.world.rows(*entity).len();
                let mut count = 0;
                let mut inner = scope.clone();
                for row in self.world.rows(*entity) {
                    inner.bind_row(scope.depth(), *entity, row);
                    let value = self.evaluate_in(self.context, condition, &inner);
                    count += usize::from(value == Some(true));
                }

                // Each rounded count is a feature of its own, without a distance.
                let rounded_count = bucket(count);
                self.sightings.push(plain(self.kind, (std::ptr::from_ref(operand), self.context, rounded_count)));
            }
            Expr::Arithmetic(_, left, right) => {
                self.record_aggregates(left, scope);
                self.record_aggregates(right, scope);
            }
            Expr::Convert(_, inner) => self.record_aggregates(inner, scope),
            _ => {}
        }
    }

    /// Adds the sighting of a condition that has a value.
    fn record(&mut self, condition: &Expr, value: bool, distance: u128) {
        let part_in_context = hash((std::ptr::from_ref(condition), self.context));
        let feature = Feature { kind: self.kind, subject: part_in_context, value };
        self.sightings.push(Sighting { feature, distance });

        // A `Goal` is a guard of a command with an outcome that no path has reached. There, the values so far join the
        // context of the later conditions. So each way through the guards keeps its own closest path: the closest of
        // all may be stuck at a limit that another avoids.
        if matches!(self.kind, FeatureKind::Goal(_)) {
            self.context = ContextHash(hash((self.context, value)));
        }
    }
}
