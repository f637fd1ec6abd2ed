//! Reads ranges, facets and convex hulls from the generators of a polyhedron.
//!
//! A polyhedron is stored as a cone with one more coordinate, the *denominator*, which comes first. The cone has three
//! kinds of generators. With the variables `x` and `y`:
//!
//! | generator | example | meaning |
//! |---|---|---|
//! | a ray with a positive denominator | (2, 3, 8) | the vertex `x = 3/2, y = 8/2` |
//! | a ray with the denominator 0 | (0, 1, 0) | `x` can grow without limit |
//! | a line | (0, 1, 0) | `x` can both grow and fall without limit |

use super::affine::{Affine, Direction};
use super::cone::{ConvexCone, Cut, Generators};
use super::vector::{Vector, dot, reduced};
use super::work::Work;
use std::collections::BTreeSet;

/// The least and the greatest value. The ends of `i64` stand for no limit.
pub(super) type Interval = (i64, i64);

/// The coordinate of the denominator. An [`Affine`] has its constant there, so its dot product with a vertex is the
/// numerator of its value at that vertex.
pub(super) const DENOMINATOR: usize = 0;

/// The estimated [`Work`] of a range, apart from that for each ray. Its unit is about one operation on a vector.
const WORK_PER_RANGE: usize = 2;

/// The estimated [`Work`] of the image of one generator, apart from that for each sum.
const WORK_PER_IMAGE: usize = 8;

/// Returns the coordinate of the cone that belongs to a variable of the polyhedron.
pub(super) fn coordinate_of(variable: usize) -> usize {
    variable + 1
}

/// Returns the cone in which the denominator and some variables have any value, and the other variables are 0.
pub(super) fn space_of(variables: impl Iterator<Item = usize>) -> ConvexCone {
    let mut cone = ConvexCone::default();
    cone.free(DENOMINATOR);
    variables.for_each(|variable| cone.free(coordinate_of(variable)));
    cone
}

impl Generators {
    /// Returns true unless the polyhedron is empty.
    pub(super) fn has_vertex(&self) -> bool {
        self.rays.iter().any(|ray| ray[DENOMINATOR] > 0)
    }

    /// Returns the limits of a sum at the integer points. These are its extremes at the vertices, rounded inward: a sum
    /// that runs from 1.5 to 4.5 has the range (2, 4).
    pub(super) fn range(&self, sum: &Affine, work: &Work) -> Interval {
        work.add(WORK_PER_RANGE);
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
            let numerator = dot(sum.as_vector(), ray);
            let denominator = i128::from(ray[DENOMINATOR]);
            let is_vertex = denominator != 0;
            if is_vertex {
                least = least.min(rounded_up(numerator, denominator));
                greatest = greatest.max(rounded_down(numerator, denominator));
            } else if numerator > 0 {
                greatest = i128::MAX;
            } else if numerator < 0 {
                least = i128::MIN;
            }
        }
        (clamped(least), clamped(greatest))
    }

    /// Returns the outward directions of the facets. They leave out each variable that has just one value.
    ///
    /// The sums that are nowhere negative in the polyhedron form a cone too, the *dual* cone. Each generator of the
    /// polyhedron is a constraint of the dual, and each generator of the dual is a facet of the polyhedron. For the
    /// triangle with the vertices `(x, y)` = (0, 0), (3, 0) and (0, 3), the dual has the rays `x`, `y` and `3 - x - y`.
    /// These sums grow inward, so the result is `-x`, `-y` and `x + y`.
    pub(super) fn facets(&self, variables: &[usize], work: &Work) -> Vec<Direction> {
        let has_several_values = |variable: &usize| {
            let (low, high) = self.range(&Affine::variable(*variable), work);
            low < high
        };
        let mut dual = space_of(variables.iter().copied().filter(has_several_values));
        for generator in self.as_rays() {
            if let Cut::Part(part) = dual.cut(&generator, work) {
                dual = part;
            }
        }

        let inward_sums = dual.generators.as_rays().into_iter().map(Affine::new);
        inward_sums.filter_map(|sum| sum.negated().direction()).collect()
    }

    /// Returns the generators of the convex hull.
    pub(super) fn hull(&self, other: &Self) -> Self {
        let rays: BTreeSet<_> = self.rays.iter().chain(&other.rays).cloned().collect();
        Self { lines: [&self.lines[..], &other.lines].concat(), rays: rays.into_iter().collect() }
    }

    /// Maps each point to the values that some sums have there, so that variable `n` of the result is sum `n`. Returns
    /// `None` after an overflow.
    pub(super) fn image(&self, sums: &[Affine], work: &Work) -> Option<Self> {
        work.add((self.lines.len() + self.rays.len()) * (sums.len() + WORK_PER_IMAGE));
        Some(Self { lines: images(&self.lines, sums)?, rays: images(&self.rays, sums)? })
    }
}

/// Lists the distinct images of some generators. Each keeps its denominator.
fn images(generators: &[Vector], sums: &[Affine]) -> Option<Vec<Vector>> {
    let mut images = BTreeSet::new();
    for generator in generators {
        let numerators = sums.iter().map(|sum| dot(sum.as_vector(), generator));
        let image: Vec<_> = [generator[DENOMINATOR].into()].into_iter().chain(numerators).collect();
        images.insert(reduced(&image)?);
    }
    Some(images.into_iter().collect())
}

/// Divides and rounds down. Most vertices have the denominator 1, which needs no slow division of 128 bits.
fn rounded_down(numerator: i128, denominator: i128) -> i128 {
    if denominator == 1 { numerator } else { numerator.div_euclid(denominator) }
}

fn rounded_up(numerator: i128, denominator: i128) -> i128 {
    if denominator == 1 { numerator } else { -numerator.saturating_neg().div_euclid(denominator) }
}

fn clamped(value: i128) -> i64 {
    value.try_into().unwrap_or(if value < 0 { i64::MIN } else { i64::MAX })
}
