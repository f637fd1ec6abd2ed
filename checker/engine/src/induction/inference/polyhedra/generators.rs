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
use super::matrix::Matrix;
use super::work::Work;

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
    cone.free(&Vec::from_iter([DENOMINATOR].into_iter().chain(variables.map(coordinate_of))));
    cone
}

impl Generators {
    /// Returns true unless the polyhedron is empty.
    pub(super) fn has_vertex(&self) -> bool {
        self.rays.rows().any(|ray| ray[DENOMINATOR] > 0)
    }

    /// Returns the limits of a sum at the integer points. These are its extremes at the vertices, rounded inward: a sum
    /// that runs from 1.5 to 4.5 has the range (2, 4).
    pub(super) fn range(&self, sum: &Affine, work: &Work) -> Interval {
        work.add(WORK_PER_RANGE);
        if let Some(constant) = sum.as_constant() {
            return (constant, constant);
        }
        if self.lines.products(sum.as_vector()).iter().any(|product| *product != 0) {
            return (i64::MIN, i64::MAX);
        }

        work.add(self.rays.height());
        let mut least = i128::MAX;
        let mut greatest = i128::MIN;
        for (ray, numerator) in self.rays.rows().zip(self.rays.products(sum.as_vector())) {
            let is_vertex = ray[DENOMINATOR] != 0;
            if is_vertex {
                let (below, above) = integers_around(numerator, ray[DENOMINATOR]);
                least = least.min(above);
                greatest = greatest.max(below);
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
        let width = self.rays.width().max(other.rays.width());
        Self {
            lines: Matrix::of_rows(width, self.lines.rows().chain(other.lines.rows())),
            rays: Matrix::of_distinct_rows(width, self.rays.rows().chain(other.rays.rows())),
        }
    }

    /// Maps each point to the values that some sums have there, so that variable `n` of the result is sum `n`. Returns
    /// `None` after an overflow.
    pub(super) fn image(&self, sums: &[Affine], work: &Work) -> Option<Self> {
        work.add(self.count() * (sums.len() + WORK_PER_IMAGE));
        Some(Self { lines: images(&self.lines, sums)?, rays: images(&self.rays, sums)? })
    }
}

/// Lists the distinct images of some generators. Each keeps its denominator.
fn images(generators: &Matrix, sums: &[Affine]) -> Option<Matrix> {
    let numerators: Vec<_> = sums.iter().map(|sum| generators.products(sum.as_vector())).collect();
    let width = coordinate_of(sums.len());

    let mut images = Matrix::with_capacity(width, generators.height());
    let mut image = Vec::with_capacity(width);
    for (index, generator) in generators.rows().enumerate() {
        image.clear();
        image.push(generator[DENOMINATOR].into());
        image.extend(numerators.iter().map(|of_sum| of_sum[index]));
        images.push_reduced(&image)?;
    }
    Some(Matrix::of_distinct_rows(width, images.rows()))
}

/// Rounds a fraction down and up. Most need no division, or none of 128 bits, which is slow.
fn integers_around(numerator: i128, denominator: i64) -> (i128, i128) {
    let below = match i64::try_from(numerator) {
        _ if denominator == 1 => numerator,
        Ok(small) => small.div_euclid(denominator).into(),
        Err(_) => numerator.div_euclid(denominator.into()),
    };
    let is_whole = below.wrapping_mul(denominator.into()) == numerator;
    (below, below + i128::from(!is_whole))
}

fn clamped(value: i128) -> i64 {
    value.try_into().unwrap_or(if value < 0 { i64::MIN } else { i64::MAX })
}
