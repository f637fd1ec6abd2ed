//! Convex polyhedra over integer variables, which linear constraints narrow step by step.
//!
//! A polyhedron is stored as a cone with one more coordinate, the denominator of its points. So the ray (2, 3, 8)
//! stands for the vertex (3/2, 8/2). A constraint that is too costly is left out, which only adds points.

use super::affine::{Affine, Inequality};
use super::cone::{ConvexCone, Cut, Generators};
use super::generators::{DENOMINATOR, Interval, coordinate_of, space_of};
use super::vector::unit;
use super::work::Work;
use std::rc::Rc;

/// The estimated work of adding a variable, for each ray. The unit is about one operation on a vector.
const WORK_PER_RAY: usize = 4;

/// The estimated work of preparing a constraint. The cut counts its own.
const WORK_PER_CONSTRAINT: usize = 8;

/// A convex polyhedron. Copies share their cone until one of them changes.
#[derive(Clone)]
pub(super) struct Polyhedron<'w> {
    cone: Rc<ConvexCone>,
    variable_count: usize,
    /// The counter to which each operation adds its cost.
    pub(super) work: &'w Work,
}

impl<'w> Polyhedron<'w> {
    /// Returns the points at which some variables have any value, and the others are 0.
    pub(super) fn whole(variables: &[usize], work: &'w Work) -> Self {
        // The only constraint is that the denominator is not negative.
        let Cut::Part(cone) = space_of(variables.iter().copied()).cut(&unit(DENOMINATOR), work) else {
            unreachable!("half of a space is neither all of it nor costly")
        };
        let variable_count = variables.iter().max().map_or(0, |last| last + 1);
        Self { cone: cone.into(), variable_count, work }
    }

    /// Adds a variable with any value, and returns it.
    pub(super) fn add_variable(&mut self) -> Affine {
        self.work.add(WORK_PER_RAY * self.generators().rays.height());
        let variable = self.variable_count;
        self.variable_count += 1;
        Rc::make_mut(&mut self.cone).free(&[coordinate_of(variable)]);
        Affine::variable(variable)
    }

    pub(super) fn generators(&self) -> &Generators {
        &self.cone.generators
    }

    /// Returns true if this is a copy of another, from which nothing has been cut off.
    pub(super) fn is_all_of(&self, other: &Self) -> bool {
        Rc::ptr_eq(&self.cone, &other.cone)
    }

    /// Returns true if no variable has been added since this was copied from another.
    pub(super) fn has_variables_of(&self, other: &Self) -> bool {
        self.variable_count == other.variable_count
    }

    /// Returns the least and the greatest value of a sum.
    pub(super) fn range(&self, sum: &Affine) -> Interval {
        self.generators().range(sum, self.work)
    }

    /// Returns the part in which a sum lies in an interval; `None` if that is empty.
    pub(super) fn within(&self, sum: &Affine, (low, high): Interval) -> Option<Self> {
        let (least, greatest) = self.range(sum);
        if low.max(least) > high.min(greatest) {
            return None;
        }

        let mut part = self.clone();
        if greatest > high {
            part.keep_at_most(sum, high);
        }
        if least < low {
            part.keep_at_least(sum, low);
        }
        part.generators().has_vertex().then_some(part)
    }

    /// Adds the constraint `sum >= limit`.
    pub(super) fn keep_at_least(&mut self, sum: &Affine, limit: i64) {
        self.keep_at_most(&sum.negated(), -limit);
    }

    /// Adds the constraint `sum <= limit`, unless it overflows or is too costly.
    pub(super) fn keep_at_most(&mut self, sum: &Affine, limit: i64) {
        self.work.add(WORK_PER_CONSTRAINT);
        let Some(sum) = self.without_fixed_variables(sum) else { return };
        let Some(Inequality { direction, limit }) = sum.at_most(limit) else { return };

        // A cone takes the constraint in the form `limit - direction >= 0`.
        let Some(slack) = Affine::constant(limit).minus(&direction) else { return };
        match self.cone.cut(slack.as_vector(), self.work) {
            Cut::Part(part) => self.cone = part.into(),
            Cut::Redundant | Cut::TooCostly => {}
        }
    }

    /// Replaces each variable that has only one value by that value, if the sum has a factor other than 1 and -1. This
    /// helps to round a limit: with `r == 0`, `4 * q + r <= 75` becomes `q <= 18`. Returns `None` after an overflow.
    fn without_fixed_variables(&self, sum: &Affine) -> Option<Affine> {
        let mut rest = sum.clone();
        if sum.terms().any(|(_, factor)| factor.unsigned_abs() > 1) {
            for (index, factor) in sum.terms() {
                let variable = Affine::variable(index);
                let (low, high) = self.range(&variable);
                if low == high {
                    // Adding `factor * (low - variable)` cancels the variable, and leaves its value.
                    let value_minus_variable = Affine::constant(low).minus(&variable)?;
                    rest = rest.plus_times(factor, &value_minus_variable)?;
                }
            }
        }
        Some(rest)
    }
}
