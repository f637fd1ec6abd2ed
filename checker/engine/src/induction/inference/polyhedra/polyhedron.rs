//! The integer points of convex polyhedra.
//!
//! A polyhedron is a cone with one more coordinate, which comes first. The ray (2, 3, 8) stands for the vertex (1.5, 4), and the
//! ray (0, 1, 0) says that the first variable has no upper limit. A constraint that is too costly is left out, which only adds points.

use super::affine::{Affine, Direction};
use super::cone::{ConvexCone, Generators, dot, reduced, unit};
use super::work::Work;
use std::collections::BTreeSet;
use std::rc::Rc;

/// The least and the greatest value. The ends of `i64` stand for no limit.
pub(super) type Interval = (i64, i64);

#[derive(Clone)]
pub(super) struct Polyhedron<'w> {
    cone: Rc<ConvexCone>,
    variable_count: usize,
    pub(super) work: &'w Work,
}

impl<'w> Polyhedron<'w> {
    /// Returns the points at which some variables have any value, and the others are 0.
    pub(super) fn whole(variables: &[usize], work: &'w Work) -> Self {
        let cone = space(variables.iter().map(|variable| variable + 1)).cut(&unit(0), work);
        let variable_count = variables.iter().max().map_or(0, |last| last + 1);
        Self { cone: cone.expect("a line crosses the constraint").into(), variable_count, work }
    }

    /// Adds a variable with any value, and returns it.
    pub(super) fn add_variable(&mut self) -> Affine {
        self.work.add(4 * self.generators().rays.len());
        self.variable_count += 1;
        Rc::make_mut(&mut self.cone).free(self.variable_count);
        Affine::variable(self.variable_count - 1)
    }

    pub(super) fn generators(&self) -> &Generators {
        &self.cone.generators
    }

    /// Returns true if this is a copy of another, from which nothing has been cut off.
    pub(super) fn is_all_of(&self, other: &Self) -> bool {
        Rc::ptr_eq(&self.cone, &other.cone)
    }

    pub(super) fn has_variables_of(&self, other: &Self) -> bool {
        self.variable_count == other.variable_count
    }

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
            part.cut(sum, high);
        }
        if least < low {
            part.cut(&sum.negated(), -low);
        }
        part.generators().rays.iter().any(|ray| ray[0] > 0).then_some(part)
    }

    /// Keeps the part in which a sum is at most a limit.
    pub(super) fn cut(&mut self, sum: &Affine, limit: i64) {
        self.work.add(8);
        if let Some((direction, limit)) = self.without_fixed_variables(sum).and_then(|sum| sum.at_most(limit))
            && let Some(slack) = Affine::constant(limit).plus(-1, &direction)
            && let Some(part) = self.cone.cut(slack.as_vector(), self.work)
        {
            self.cone = part.into();
        }
    }

    /// Inserts the variables that have one value, if that may help to round a limit. With `r == 0`, `4 * q + r <= 75` is `q <= 18`.
    fn without_fixed_variables(&self, sum: &Affine) -> Option<Affine> {
        let mut rest = sum.clone();
        if sum.terms().any(|(_, factor)| factor.unsigned_abs() > 1) {
            for (index, factor) in sum.terms() {
                let variable = Affine::variable(index);
                let (low, high) = self.range(&variable);
                if low == high {
                    rest = rest.plus(factor, &Affine::constant(low).plus(-1, &variable)?)?;
                }
            }
        }
        Some(rest)
    }

    /// Returns the values that some sums have together; `None` if these are too large.
    pub(super) fn image(&self, sums: &[Affine]) -> Option<Generators> {
        let Generators { lines, rays } = self.generators();
        self.work.add((lines.len() + rays.len()) * (sums.len() + 8));
        Some(Generators { lines: images(lines, sums)?, rays: images(rays, sums)? })
    }
}

impl Generators {
    /// Returns the limits of a sum at the integer points.
    pub(super) fn range(&self, sum: &Affine, work: &Work) -> Interval {
        work.add(2);
        if let Some(constant) = sum.as_constant() {
            return (constant, constant);
        }
        if self.lines.iter().any(|line| dot(sum.as_vector(), line) != 0) {
            return (i64::MIN, i64::MAX);
        }

        work.add(self.rays.len());
        let mut least = i128::MAX;
        let mut greatest = i128::MIN;
        for ray in &self.rays {
            let value = dot(sum.as_vector(), ray);
            let (ceiling, floor) = match i128::from(ray[0]) {
                0 if value == 0 => continue,
                0 => (value.signum() * i128::MAX, value.signum() * i128::MAX),
                1 => (value, value),
                scale => (-value.saturating_neg().div_euclid(scale), value.div_euclid(scale)),
            };
            least = least.min(ceiling);
            greatest = greatest.max(floor);
        }
        (clamped(least), clamped(greatest))
    }

    /// Returns the outward directions of the facets. They leave out each variable that has just one value.
    pub(super) fn facets(&self, variables: &[usize], work: &Work) -> Vec<Direction> {
        let ranges = variables.iter().map(|variable| (variable + 1, self.range(&Affine::variable(*variable), work)));
        let mut dual = space(ranges.filter(|(_, (low, high))| low < high).map(|(coordinate, _)| coordinate));
        for generator in self.as_rays() {
            dual = dual.cut(&generator, work).unwrap_or(dual);
        }
        let slacks = dual.generators.as_rays().into_iter().map(Affine::new);
        slacks.filter_map(|slack| slack.negated().at_most(0)).map(|(direction, _)| direction).collect()
    }

    /// Returns the generators of the convex hull.
    pub(super) fn hull(&self, other: &Self) -> Self {
        let rays: BTreeSet<_> = self.rays.iter().chain(&other.rays).cloned().collect();
        Self { lines: [&self.lines[..], &other.lines].concat(), rays: rays.into_iter().collect() }
    }
}

/// Returns the cone in which the first coordinate and some others have any value.
fn space(coordinates: impl Iterator<Item = usize>) -> ConvexCone {
    let mut cone = ConvexCone::default();
    [0].into_iter().chain(coordinates).for_each(|coordinate| cone.free(coordinate));
    cone
}

fn images(vectors: &[Vec<i64>], sums: &[Affine]) -> Option<Vec<Vec<i64>>> {
    let mut images = BTreeSet::new();
    for vector in vectors {
        let values = sums.iter().map(|sum| dot(sum.as_vector(), vector));
        images.insert(reduced(&[vector[0].into()].into_iter().chain(values).collect::<Vec<_>>())?);
    }
    Some(images.into_iter().collect())
}

fn clamped(value: i128) -> i64 {
    value.try_into().unwrap_or(if value < 0 { i64::MIN } else { i64::MAX })
}
