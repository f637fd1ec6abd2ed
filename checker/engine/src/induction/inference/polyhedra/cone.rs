//! Converts between the constraints of a cone and its generators, by Motzkin's double description method.
//!
//! The quadrant `x >= 0 && y >= 0` has the rays (1, 0) and (0, 1). The further constraint `x - y >= 0` keeps the first, and cuts
//! off the second. Their combination (1, 1) lies on the new boundary, and takes its place.
//!
//! The method is its own inverse: given the generators of a cone as constraints, it returns the constraints as generators.

use super::work::Work;

/// The maximum number of rays of a cone. Their number can double with each constraint.
const MAX_RAYS: usize = 256;

/// A set of constraints, by the order in which they were added.
type ConstraintSet = u128;

/// Coordinates that are missing at the end are 0.
pub(super) type Vector = Vec<i64>;

/// The sums of any multiples of some lines, and positive multiples of some rays.
#[derive(Clone, Default)]
pub(super) struct Generators {
    pub(super) lines: Vec<Vector>,
    pub(super) rays: Vec<Vector>,
}

impl Generators {
    /// Lists both directions of each line, and then the rays.
    pub(super) fn as_rays(&self) -> Vec<Vector> {
        self.lines.iter().flat_map(|line| [line.clone(), negated(line)]).chain(self.rays.iter().cloned()).collect()
    }
}

/// The cone of the origin alone is the default.
#[derive(Clone, Default)]
pub(super) struct ConvexCone {
    pub(super) generators: Generators,
    /// For each ray, the constraints on whose boundary it lies.
    saturated: Vec<ConstraintSet>,
    constraint_count: u32,
    /// The number of lines that constraints have turned into rays.
    rank: u32,
}

impl ConvexCone {
    /// Lets a coordinate that is 0 so far have any value.
    pub(super) fn free(&mut self, coordinate: usize) {
        self.generators.lines.push(unit(coordinate));
    }

    /// Returns the part in which the product with a normal is not negative. Returns `None` if that is the whole cone, or has too
    /// many rays or too large numbers.
    pub(super) fn cut(&self, normal: &[i64], work: &Work) -> Option<Self> {
        let Generators { lines, rays } = &self.generators;
        work.add(lines.len() + rays.len());
        let constraint = ConstraintSet::checked_shl(1, self.constraint_count)?;
        let mut part = Self { constraint_count: self.constraint_count + 1, rank: self.rank, ..Self::default() };

        // If a line crosses the boundary, all other generators slide along it onto the boundary, and one half of it remains.
        if let Some(crossing) = lines.iter().find(|line| dot(normal, line) != 0) {
            let half = if dot(normal, crossing) > 0 { crossing.clone() } else { negated(crossing) };
            for line in lines.iter().filter(|line| *line != crossing) {
                part.generators.lines.push(on_boundary(normal, &half, line)?);
            }
            for (ray, saturated) in rays.iter().zip(&self.saturated) {
                part.add_ray(on_boundary(normal, &half, ray)?, saturated | constraint);
            }
            part.add_ray(half, constraint - 1);
            part.rank += 1;
            work.add(4 * (lines.len() + rays.len()));
            return Some(part);
        }

        let sides: Vec<_> = rays.iter().map(|ray| dot(normal, ray)).collect();
        let outside: Vec<_> = (0..rays.len()).filter(|ray| sides[*ray] < 0).collect();
        if outside.is_empty() {
            return None;
        }

        part.generators.lines.clone_from(lines);
        for kept in (0..rays.len()).filter(|ray| sides[*ray] >= 0) {
            work.add(4 + outside.len());
            if sides[kept] == 0 {
                part.add_ray(rays[kept].clone(), self.saturated[kept] | constraint);
                continue;
            }
            part.add_ray(rays[kept].clone(), self.saturated[kept]);
            for lost in outside.iter().copied() {
                let shared = self.saturated[kept] & self.saturated[lost];
                if self.is_edge(shared) {
                    work.add(16);
                    part.add_ray(on_boundary(normal, &rays[kept], &rays[lost])?, shared | constraint);
                }
            }
        }
        (part.saturated.len() <= MAX_RAYS).then_some(part)
    }

    /// Returns true if the boundaries that two rays share contain no third ray. Any other pair combines to a redundant ray.
    fn is_edge(&self, shared: ConstraintSet) -> bool {
        shared.count_ones() + 2 >= self.rank
            && self.saturated.iter().filter(|it| *it & shared == shared).nth(2).is_none()
    }

    fn add_ray(&mut self, ray: Vector, saturated: ConstraintSet) {
        self.generators.rays.push(ray);
        self.saturated.push(saturated);
    }
}

/// Adds the multiple of a vector inside a constraint that brings another onto its boundary.
fn on_boundary(normal: &[i64], inside: &[i64], other: &[i64]) -> Option<Vector> {
    match dot(normal, other) {
        0 => Some(other.to_vec()),
        side => reduced(&combination(dot(normal, inside), other, side.checked_neg()?, inside)?),
    }
}

/// Returns `of_one * one + of_other * other`, unless that overflows.
pub(super) fn combination(of_one: i128, one: &[i64], of_other: i128, other: &[i64]) -> Option<Vec<i128>> {
    let mut sum = vec![0_i128; one.len().max(other.len())];
    for (factor, vector) in [(of_one, one), (of_other, other)] {
        for (total, part) in sum.iter_mut().zip(vector).filter(|(_, part)| **part != 0) {
            *total = total.checked_add(factor.checked_mul((*part).into())?)?;
        }
    }
    Some(sum)
}

/// Returns the shortest vector in the same direction, unless it is too large.
pub(super) fn reduced(vector: &[i128]) -> Option<Vector> {
    let divisor = common_divisor(vector.iter().copied());
    vector.iter().map(|part| if divisor > 1 { part / divisor } else { *part }.try_into().ok()).collect()
}

/// Returns the greatest common divisor, which is 0 if all numbers are.
pub(super) fn common_divisor(numbers: impl Iterator<Item = i128>) -> i128 {
    let mut divisor = 0;
    for mut rest in numbers.map(i128::saturating_abs) {
        while rest != 0 && divisor != 1 {
            (divisor, rest) = (rest, divisor % rest);
        }
    }
    divisor
}

pub(super) fn dot(one: &[i64], other: &[i64]) -> i128 {
    one.iter().zip(other).fold(0, |sum, (one, other)| sum.saturating_add(i128::from(*one) * i128::from(*other)))
}

pub(super) fn negated(vector: &[i64]) -> Vector {
    vector.iter().map(|part| part.saturating_neg()).collect()
}

pub(super) fn unit(coordinate: usize) -> Vector {
    (0..=coordinate).map(|index| (index == coordinate).into()).collect()
}
