//! Computes the generators of a convex cone from its constraints, by Motzkin's double description method.
//!
//! A *constraint* says that the dot product of a point with some vector, the *normal*, is not negative. Its *boundary*
//! has the points where that product is 0. The generators describe the same cone from within, as the vectors whose
//! multiples add up to its points. A cone starts as a whole space, and [`ConvexCone::cut`] adds one constraint at a
//! time. The *side* of a generator is its dot product with the normal.

use super::matrix::Matrix;
use super::vector::{Vector, combine, negated, unit};
use super::work::Work;

/// The maximum number of rays of a cone. Their number can double with each constraint.
const MAX_RAYS: usize = 256;

/// The estimated [`Work`] of taking a generator over into the cone after a cut.
const WORK_PER_GENERATOR: usize = 4;

/// The estimated [`Work`] of combining two rays into a new one.
const WORK_PER_NEW_RAY: usize = 16;

/// A set of constraints. Bit `n` stands for the constraint that was added after `n` others.
type ConstraintSet = u128;

/// The generators of a cone. Each of its points is a sum of multiples of them.
#[derive(Clone, Default)]
pub(super) struct Generators {
    /// The vectors that may have any factor.
    pub(super) lines: Matrix,
    /// The vectors whose factor must not be negative.
    pub(super) rays: Matrix,
}

impl Generators {
    /// Lists both directions of each line, and then the rays.
    pub(super) fn as_rays(&self) -> Vec<Vector> {
        let of_lines = self.lines.rows().flat_map(|line| [line.to_vec(), negated(line)]);
        of_lines.chain(self.rays.rows().map(<[i64]>::to_vec)).collect()
    }

    pub(super) fn count(&self) -> usize {
        self.lines.height() + self.rays.height()
    }
}

/// The result of adding a constraint to a cone.
pub(super) enum Cut {
    /// The constraint leaves this part of the cone.
    Part(ConvexCone),
    /// The whole cone satisfies the constraint already.
    Redundant,
    /// The part would have more than [`MAX_RAYS`] rays, more constraints than a [`ConstraintSet`] holds, or a
    /// coordinate that overflows.
    TooCostly,
}

/// A convex cone. The default has only the origin.
#[derive(Clone, Default)]
pub(super) struct ConvexCone {
    pub(super) generators: Generators,
    /// For each ray, the constraints on whose boundary it lies.
    boundaries: Vec<ConstraintSet>,
    constraint_count: u32,
    /// The dimension of the space, less the number of lines. It grows whenever a constraint turns a line into a ray.
    rank: u32,
}

impl ConvexCone {
    /// Lets some coordinates that are 0 so far have any value.
    pub(super) fn free(&mut self, coordinates: &[usize]) {
        let Generators { lines, rays } = &mut self.generators;
        let width = coordinates.iter().map(|coordinate| coordinate + 1).fold(lines.width(), usize::max);
        *rays = Matrix::of_rows(width, rays.rows());
        *lines = Matrix::of_rows(width, lines.rows());
        coordinates.iter().for_each(|coordinate| lines.push(&unit(*coordinate)));
    }

    /// Adds the constraint `dot(normal, point) >= 0`.
    pub(super) fn cut(&self, normal: &[i64], work: &Work) -> Cut {
        work.add(self.generators.count());
        if self.constraint_count >= ConstraintSet::BITS {
            return Cut::TooCostly;
        }

        let line_sides = self.generators.lines.products(normal);
        let ray_sides = self.generators.rays.products(normal);
        if let Some(crossing) = line_sides.iter().position(|side| *side != 0) {
            return self.cut_line(crossing, &line_sides, &ray_sides, work).map_or(Cut::TooCostly, Cut::Part);
        }

        if ray_sides.iter().all(|side| *side >= 0) {
            return Cut::Redundant;
        }
        match self.cut_rays(&ray_sides, work) {
            Some(part) if part.generators.rays.height() <= MAX_RAYS => Cut::Part(part),
            _ => Cut::TooCostly,
        }
    }

    /// Adds a constraint whose boundary a line crosses. Returns `None` after an overflow.
    ///
    /// The half of that line that satisfies the constraint becomes a ray, and all other generators slide along the line
    /// onto the boundary. The plane has the lines (1, 0) and (0, 1). The constraint `x + y >= 0` turns the first into
    /// the ray (1, 0), and moves the second to (-1, 1).
    fn cut_line(&self, crossing: usize, line_sides: &[i128], ray_sides: &[i128], work: &Work) -> Option<Self> {
        let Generators { lines, rays } = &self.generators;
        let new_constraint = self.next_constraint();
        let half = if line_sides[crossing] > 0 { lines.row(crossing).to_vec() } else { negated(lines.row(crossing)) };

        let mut moved = vec![0; lines.width()];
        let mut push_moved = |target: &mut Matrix, generator: &[i64], side: i128| {
            if side == 0 {
                target.push(generator);
                return Some(());
            }
            combine(&mut moved, line_sides[crossing].checked_abs()?, generator, side.checked_neg()?, &half)?;
            target.push_reduced(&moved)
        };

        let mut part = self.empty_part(self.rank + 1);
        for line in (0..lines.height()).filter(|line| *line != crossing) {
            push_moved(&mut part.generators.lines, lines.row(line), line_sides[line])?;
        }
        for (ray, side) in rays.rows().zip(ray_sides) {
            push_moved(&mut part.generators.rays, ray, *side)?;
        }
        part.boundaries.extend(self.boundaries.iter().map(|boundaries| boundaries | new_constraint));
        // Both directions of the line satisfy the earlier constraints, so it lies on all their boundaries.
        part.add_ray(&half, self.all_constraints());

        work.add(WORK_PER_GENERATOR * self.generators.count());
        Some(part)
    }

    /// Adds a constraint whose boundary contains all lines. Returns `None` after an overflow.
    ///
    /// The rays outside are dropped, and each pair of adjacent rays on opposite sides gives a new ray on the boundary.
    /// The quadrant `x >= 0 && y >= 0` has the rays (1, 0) and (0, 1). The constraint `x - y >= 0` keeps the first, and
    /// replaces the second by (1, 1).
    fn cut_rays(&self, sides: &[i128], work: &Work) -> Option<Self> {
        let Generators { lines, rays } = &self.generators;
        let new_constraint = self.next_constraint();
        let outside: Vec<_> = (0..sides.len()).filter(|ray| sides[*ray] < 0).collect();

        let mut between = vec![0; rays.width()];
        let mut part = self.empty_part(self.rank);
        lines.rows().for_each(|line| part.generators.lines.push(line));
        for kept in (0..sides.len()).filter(|ray| sides[*ray] >= 0) {
            work.add(WORK_PER_GENERATOR + outside.len());
            if sides[kept] == 0 {
                part.add_ray(rays.row(kept), self.boundaries[kept] | new_constraint);
                continue;
            }

            part.add_ray(rays.row(kept), self.boundaries[kept]);
            for dropped in outside.iter().copied() {
                let shared = self.boundaries[kept] & self.boundaries[dropped];
                if self.are_adjacent(shared) {
                    work.add(WORK_PER_NEW_RAY);
                    let of_kept = sides[dropped].checked_neg()?;
                    combine(&mut between, of_kept, rays.row(kept), sides[kept], rays.row(dropped))?;
                    part.generators.rays.push_reduced(&between)?;
                    part.boundaries.push(shared | new_constraint);
                }
            }
        }
        Some(part)
    }

    /// Returns a cone with one constraint more and no generators yet, but with room for the usual number of them.
    fn empty_part(&self, rank: u32) -> Self {
        let Generators { lines, rays } = &self.generators;
        let room = 2 * rays.height() + 1;
        Self {
            generators: Generators {
                lines: Matrix::with_capacity(lines.width(), lines.height()),
                rays: Matrix::with_capacity(rays.width(), room),
            },
            boundaries: Vec::with_capacity(room),
            constraint_count: self.constraint_count + 1,
            rank,
        }
    }

    /// Returns true if two rays that both lie on the `shared` boundaries are adjacent, which means that no third ray
    /// lies on all of these. Any other pair would combine to a redundant ray.
    fn are_adjacent(&self, shared: ConstraintSet) -> bool {
        // This quick test spares most scans. Adjacent rays span a face with 2 of the `rank` dimensions, and each
        // boundary takes away at most one dimension.
        let share_enough_boundaries = shared.count_ones() + 2 >= self.rank;
        let mut rays_on_shared = self.boundaries.iter().filter(|boundaries| *boundaries & shared == shared);
        share_enough_boundaries && rays_on_shared.nth(2).is_none()
    }

    /// Returns the set with only the constraint that is added next.
    fn next_constraint(&self) -> ConstraintSet {
        1 << self.constraint_count
    }

    /// Returns the set of the constraints so far, which are all bits below that of the next one.
    fn all_constraints(&self) -> ConstraintSet {
        self.next_constraint() - 1
    }

    fn add_ray(&mut self, ray: &[i64], boundaries: ConstraintSet) {
        self.generators.rays.push(ray);
        self.boundaries.push(boundaries);
    }
}
