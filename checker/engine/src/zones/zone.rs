//! Zones: sets of integer points that are given by limits on the differences between their coordinates.
//!
//! A zone is stored as a difference bound matrix in which each entry is as small as the others allow. Time passes in
//! whole milliseconds, so `a < b` is `a - b <= -1`, and every zone that is not empty has a point.
//!
//! Every operation must keep the entries that small: [`Zone::implies`], [`Zone::includes`] and `==` compare them one
//! by one. If each limit is read as the length of an edge, the entries are the lengths of the shortest paths.
//!
//! For example, adding `y - x <= 3` to a zone with `x - now <= 10` also sets the entry of `y - now` to 13. The zone
//! then implies `y - now <= 20`, which takes one comparison. Adding `now - y <= -14` would leave no point, and fails.

mod sums;

/// The index of a coordinate. Instants count from the start of the clock.
pub(super) type ZoneVariable = usize;

/// The variable whose value is 0. A difference to it limits a single variable.
pub(super) const ZERO: ZoneVariable = 0;

/// The true time.
pub(super) const NOW: ZoneVariable = 1;

/// The first variable for a stored value.
pub(super) const FIRST_SLOT: ZoneVariable = 2;

/// The limit of a difference that has none.
pub(super) const UNLIMITED: i64 = i64::MAX;

/// `left - right <= most`
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) struct Constraint {
    pub(super) left: ZoneVariable,
    pub(super) right: ZoneVariable,
    pub(super) most: i64,
}

impl Constraint {
    /// Creates the constraint `now >= instant`. The instant counts from the start of the clock.
    pub(super) fn now_at_least(instant: i64) -> Self {
        Self { left: ZERO, right: NOW, most: -instant }
    }

    /// Returns true if the constraint has the form `now <= variable + c`.
    pub(super) fn limits_now_by(self, variable: ZoneVariable) -> bool {
        self.left == NOW && self.right == variable
    }

    /// Returns the one of its two variables that has the higher index.
    pub(super) fn last_variable(self) -> ZoneVariable {
        self.left.max(self.right)
    }

    /// Returns the constraint that holds exactly where this one does not.
    pub(super) fn negated(self) -> Self {
        Self { left: self.right, right: self.left, most: -self.most - 1 }
    }
}

/// `variable + by`
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) struct Offset {
    pub(super) variable: ZoneVariable,
    pub(super) by: i64,
}

impl From<ZoneVariable> for Offset {
    fn from(variable: ZoneVariable) -> Self {
        Self { variable, by: 0 }
    }
}

/// A zone that is not empty.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(super) struct Zone {
    size: usize,
    /// The matrix, row by row. See [`Zone::most`].
    limits: Box<[i64]>,
}

/// Adds two limits. A sum beyond 64 bits is rounded up, which can only enlarge a zone.
pub(super) fn add(left: i64, right: i64) -> i64 {
    if left == UNLIMITED || right == UNLIMITED { UNLIMITED } else { left.saturating_add(right).max(-UNLIMITED) }
}

/// Returns a limit unless it is [`UNLIMITED`].
pub(super) fn finite(limit: i64) -> Option<i64> {
    if limit == UNLIMITED { None } else { Some(limit) }
}

impl Zone {
    /// Creates the zone of all points with this number of variables.
    pub(super) fn all(size: usize) -> Self {
        let mut all = Self { size, limits: vec![UNLIMITED; size * size].into() };
        for variable in 0..size {
            *all.most_mut(variable, variable) = 0;
        }
        all
    }

    /// Creates the zone at the start of the clock, without stored values.
    pub(super) fn start() -> Self {
        Self { size: FIRST_SLOT, limits: vec![0; FIRST_SLOT * FIRST_SLOT].into() }
    }

    /// Returns the number of variables.
    pub(super) fn size(&self) -> usize {
        self.size
    }

    /// Returns the largest value of `left - right`.
    pub(super) fn most(&self, left: ZoneVariable, right: ZoneVariable) -> i64 {
        self.limits[left * self.size + right]
    }

    /// Returns the lowest value of a variable, or about `i64::MIN` if it has none.
    pub(super) fn least(&self, variable: ZoneVariable) -> i64 {
        -self.most(ZERO, variable)
    }

    fn most_mut(&mut self, left: ZoneVariable, right: ZoneVariable) -> &mut i64 {
        &mut self.limits[left * self.size + right]
    }

    /// Iterates over the limits of all differences that have one.
    pub(super) fn constraints(&self) -> impl Iterator<Item = Constraint> {
        let pairs = (0..self.size).flat_map(|left| (0..self.size).map(move |right| (left, right)));
        let all = pairs.map(|(left, right)| Constraint { left, right, most: self.most(left, right) });
        all.filter(|constraint| constraint.left != constraint.right && constraint.most != UNLIMITED)
    }

    /// Returns true if every point satisfies a constraint.
    pub(super) fn implies(&self, constraint: Constraint) -> bool {
        self.most(constraint.left, constraint.right) <= constraint.most
    }

    /// Returns true if the zone has every point of another.
    pub(super) fn includes(&self, other: &Self) -> bool {
        self.limits.iter().zip(&other.limits).all(|(outer, inner)| outer >= inner)
    }

    /// Removes the points that break a constraint. If no point would remain, returns false and changes nothing.
    #[must_use]
    pub(super) fn constrain(&mut self, constraint: Constraint) -> bool {
        if self.implies(constraint) {
            return true;
        }
        if self.implies(constraint.negated()) {
            return false;
        }

        // A path can only have become shorter by taking the new edge, and takes it once.
        let Constraint { left, right, most } = constraint;
        for from in 0..self.size {
            let through = add(self.most(from, left), most);
            if through < self.most(from, right) {
                self.shorten(from, through, right);
            }
        }
        true
    }

    /// Lowers the limits in the row `from` to those of the way over `via`, which has this length.
    fn shorten(&mut self, from: ZoneVariable, length: i64, via: ZoneVariable) {
        for to in 0..self.size {
            let limit = add(length, self.most(via, to));
            let entry = self.most_mut(from, to);
            *entry = limit.min(*entry);
        }
    }

    /// Returns the points that satisfy all constraints; `None` if there are none.
    pub(super) fn within<'a>(mut self, constraints: impl IntoIterator<Item = &'a Constraint>) -> Option<Self> {
        constraints.into_iter().all(|constraint| self.constrain(*constraint)).then_some(self)
    }

    /// Adds the points at which any time has passed.
    pub(super) fn pass_time(&mut self) {
        for other in (0..self.size).filter(|other| *other != NOW) {
            *self.most_mut(NOW, other) = UNLIMITED;
        }
    }

    /// Returns the points one millisecond later.
    pub(super) fn ticked(&self) -> Self {
        let mut values: Vec<Offset> = (0..self.size).map(Offset::from).collect();
        values[NOW].by = 1;
        self.image(&values)
    }

    /// Returns the zone whose variables have these values.
    pub(super) fn image(&self, values: &[Offset]) -> Self {
        let mut limits = Vec::with_capacity(values.len() * values.len());
        for left in values {
            limits.extend(values.iter().map(|right| add(self.most(left.variable, right.variable), left.by - right.by)));
        }
        Self { size: values.len(), limits: limits.into() }
    }

    /// Returns the zone of the first `size` variables. It forgets the later ones, such as those that `extended` adds.
    pub(super) fn without_unknowns(&self, size: usize) -> Self {
        self.image(&(0..size).map(Offset::from).collect::<Vec<_>>())
    }

    /// Returns the zone with one more variable, which can have any value.
    pub(super) fn extended(&self) -> Self {
        let mut extended = Self::all(self.size + 1);
        for (row, old_row) in extended.limits.chunks_mut(self.size + 1).zip(self.limits.chunks(self.size)) {
            row[..self.size].copy_from_slice(old_row);
        }
        extended
    }

    /// Returns the zone with the limits that `loosen` proposes. It ignores a tighter limit, so no point is ever lost.
    pub(super) fn loosened(&self, loosen: impl Fn(Constraint) -> i64) -> Self {
        let mut loose = self.clone();
        for constraint in self.constraints() {
            *loose.most_mut(constraint.left, constraint.right) = loosen(constraint).max(constraint.most);
        }

        if loose != *self {
            loose.close();
        }
        loose
    }

    /// Makes each entry as small as the others allow, by the algorithm of Floyd and Warshall.
    fn close(&mut self) {
        for via in 0..self.size {
            for from in (0..self.size).filter(|from| *from != via) {
                let length = self.most(from, via);
                if length != UNLIMITED {
                    self.shorten(from, length, via);
                }
            }
        }
    }

    /// Returns a point. `choose` gets the least and the greatest value that each variable can still have.
    pub(super) fn point(&self, mut choose: impl FnMut(Option<i64>, Option<i64>) -> i64) -> Vec<i64> {
        let mut point = vec![0];
        for variable in 1..self.size {
            let (low, high) = self.range_given(&point, variable);
            point.push(choose(low, high));
        }
        point
    }

    /// Returns the least and the greatest value of a variable, given the values of all variables before it.
    fn range_given(&self, values: &[i64], variable: ZoneVariable) -> (Option<i64>, Option<i64>) {
        let mut negated_low = UNLIMITED;
        let mut high = UNLIMITED;
        for (earlier, &value) in values.iter().enumerate() {
            negated_low = negated_low.min(add(self.most(earlier, variable), -value));
            high = high.min(add(self.most(variable, earlier), value));
        }
        (finite(negated_low).map(|limit| -limit), finite(high))
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::zones::linear::LinearSum;

    const REACH: i64 = 4;

    fn has(zone: &Zone, point: &[i64]) -> bool {
        zone.constraints().all(|it| point[it.left] - point[it.right] <= it.most)
    }

    #[test]
    fn a_zone_has_exactly_the_points_that_satisfy_its_constraints() {
        let values = || -REACH..=REACH;
        let points = values().flat_map(|a| values().flat_map(move |b| values().map(move |c| [0, a, b, c])));
        let mut random = fastrand::Rng::with_seed(1);
        for _ in 0..100 {
            let mut constraints: Vec<_> = (1..4).map(|left| Constraint { left, right: ZERO, most: REACH }).collect();
            constraints.extend((1..4).map(|right| Constraint { left: ZERO, right, most: REACH }));
            for _ in 0..4 {
                constraints.push(Constraint {
                    left: random.usize(..4),
                    right: random.usize(..4),
                    most: random.i64(-3..4),
                });
            }
            let satisfies = |point: &[i64; 4]| constraints.iter().all(|it| point[it.left] - point[it.right] <= it.most);
            let inside: Vec<[i64; 4]> = points.clone().filter(satisfies).collect();
            let Some(zone) = Zone::all(4).within(&constraints) else {
                assert!(inside.is_empty());
                continue;
            };
            assert!(points.clone().all(|point| has(&zone, &point) == satisfies(&point)));
            assert!(has(&zone, &zone.point(|low, high| random.i64(low.unwrap()..=high.unwrap()))));
            let sum = LinearSum::variable(1).plus(&LinearSum::variable(2)).minus(&LinearSum::variable(3).times(2));
            assert!(inside.iter().all(|[_, a, b, c]| a + b - 2 * c <= zone.above(&sum)));
            assert!(zone.loosened(|it| it.most + it.most % 2).includes(&zone));
        }
    }
}
