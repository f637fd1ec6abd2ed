//! The features of one condition: the value of each part, and how far each comparison is from its other value.
//!
//! For `is_open && count < 10` with a count of 7, it records that both parts are true, and that the sides of the
//! comparison are 3 apart. The guided search keeps the paths that show a new value or a smaller difference. A part is
//! identified by its address.

use super::features::{Feature, FeatureKind, Sighting, bucket, plain};
use crate::support::fast_map::hash;
use selvedge_spec::interpret::{Row, Scope, World};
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

/// Evaluates a condition as the interpreter does, and records each part that it gets to.
pub(super) struct Walk<'w> {
    kind: FeatureKind,
    /// A hash of the circumstances. It begins as that of a [`ConditionContext`], and changes during the evaluation.
    context: u64,
    world: &'w World,
    sightings: &'w mut Vec<Sighting>,
}

impl<'w> Walk<'w> {
    /// Creates a walk that appends features of one kind to `sightings`.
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
        Self { kind, context, world, sightings }
    }

    /// Returns the value of a condition, or `None` if it has none. Adds a sighting for each part that is evaluated.
    pub(super) fn evaluate_and_record(&mut self, condition: &Expr, scope: &Scope<'w>) -> Option<bool> {
        match condition {
            Expr::Not(inner) => self.evaluate_and_record(inner, scope).map(|value| !value),
            Expr::All(parts) => self.chain(parts, scope, true),
            Expr::Any(parts) => self.chain(parts, scope, false),
            Expr::Implies(premise, conclusion) => {
                Some(!self.evaluate_and_record(premise, scope)? || self.evaluate_and_record(conclusion, scope)?)
            }
            Expr::Quantified { all, entity, body } => {
                for row in self.world.rows(*entity) {
                    if self.of_row(*entity, row, body, scope)? != *all {
                        return Some(!all);
                    }
                }
                Some(*all)
            }
            Expr::Compare(comparison, left, right)
                if let (Ok(one), Ok(other)) = (scope.exact(left), scope.exact(right)) =>
            {
                self.operand(left, scope);
                self.operand(right, scope);
                Some(self.record(condition, comparison.holds(one.cmp(&other)), one.abs_diff(other).saturating_add(1)))
            }
            _ => {
                self.operand(condition, scope);
                Some(self.record(condition, scope.holds(condition).ok()?, 0))
            }
        }
    }

    /// Evaluates the body of a quantifier for one row. In a rule, the row's state becomes the context, so the search
    /// keeps a closest path for each state: a full buffer is nearer to a fault in a state that appends next.
    fn of_row(&mut self, entity: EntityId, row: &'w Row, body: &Expr, scope: &Scope<'w>) -> Option<bool> {
        let outer = self.context;
        if self.kind == FeatureKind::Rule {
            self.context = hash(row.state);
        }
        let value = self.evaluate_and_record(body, &scope.clone().with_bound_row(entity, row));
        self.context = outer;
        value
    }

    /// Evaluates `&&` if `neutral` is true, and else `||`.
    fn chain(&mut self, parts: &[Expr], scope: &Scope<'w>, neutral: bool) -> Option<bool> {
        for part in parts {
            if self.evaluate_and_record(part, scope)? != neutral {
                return Some(!neutral);
            }
        }
        Some(neutral)
    }

    /// Records the number of rows of each aggregate. A sum often goes wrong only with its second term.
    fn operand(&mut self, operand: &Expr, scope: &Scope<'w>) {
        match operand {
            Expr::Count(Rows { entity, condition })
            | Expr::Sum(_, Rows { entity, condition })
            | Expr::Unique(_, Rows { entity, condition }) => {
                let outer = self.context;
                let mut count = 0;
                for row in self.world.rows(*entity) {
                    let value = self.evaluate_and_record(condition, &scope.clone().with_bound_row(*entity, row));
                    count += usize::from(value == Some(true));
                    // `record` may have changed the context, which must not carry over to the next row.
                    self.context = outer;
                }
                self.sightings.push(plain(self.kind, (std::ptr::from_ref(operand), self.context, bucket(count))));
            }
            Expr::Arithmetic(_, left, right) => {
                self.operand(left, scope);
                self.operand(right, scope);
            }
            Expr::Convert(_, inner) => self.operand(inner, scope),
            _ => {}
        }
    }

    /// Adds the sighting of a condition that has a value, and returns that value.
    fn record(&mut self, condition: &Expr, value: bool, distance: u128) -> bool {
        let subject = hash((std::ptr::from_ref(condition), self.context));
        self.sightings.push(Sighting { feature: Feature { kind: self.kind, subject, value }, distance });
        // If the command has a missing outcome, the values so far join the context of its later conditions. So each way
        // through the guards keeps its own closest path: the closest of all may be stuck at a limit that another avoids.
        if matches!(self.kind, FeatureKind::Goal(_)) {
            self.context = hash((self.context, value));
        }
        value
    }
}
