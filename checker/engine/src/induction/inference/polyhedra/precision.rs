//! Lists the precisions at which the analysis of an entity is tried. A poor choice only loses an invariant.

use super::affine::Affine;
use super::partition::{MAX_SMALL_VALUE, Partition};
use super::suggested_partitions::suggested_partitions;
use super::variable_sets::{VariableSets, sets_for_goal, sets_without_goal};
use selvedge_smt::guesses::horn::{HornClause, RowTuple};
use std::collections::BTreeSet;

/// The greatest value of a type whose values always get a cell each, such as a parity.
const MAX_TINY_VALUE: i128 = 3;

/// The greatest number of followed numbers for which inequalities with any factors are cheap.
const FEW_NUMBERS: usize = 3;

/// The most that the partitions add to the cost of a precision. Only the cells that a row reaches take work, and many
/// points need not mean many such cells.
const MAX_COST_OF_PARTITIONS: usize = 3;

/// One choice of variables and cells. A variable is an index into the [`RowTuple`].
#[derive(Clone, Debug, PartialEq)]
pub(super) struct AnalysisPrecision {
    /// The state, and the followed Booleans and enums. Each combination of their values has cells of its own.
    pub(super) flags: Vec<usize>,
    /// The followed numbers, over which the inequalities range.
    pub(super) numbers: Vec<usize>,
    pub(super) partitions: Vec<Partition>,
    /// True if an inequality such as `3 * x + 7 * y <= 100` is kept although no clause has the constant 3 or 7. Most
    /// such inequalities only cut off a corner, and cost much work.
    pub(super) has_any_factors: bool,
}

impl AnalysisPrecision {
    /// Returns the *plain* precision for some variables, which has partitions only for the numbers of tiny types. With
    /// an optional number, it also follows the flag that says whether the number is present.
    fn plain(tuple: &RowTuple<'_>, mut variables: BTreeSet<usize>) -> Self {
        let presences: Vec<_> = variables.iter().flat_map(|variable| tuple.presences_for(*variable)).collect();
        variables.extend(presences);

        let (numbers, flags): (Vec<_>, _) = variables.into_iter().partition(|variable| tuple.is_number(*variable));
        let mut partitions = Vec::new();
        for &number in &numbers {
            let (least, greatest) = tuple.variables[number].range;
            if least >= 0
                && greatest <= MAX_TINY_VALUE
                && let Ok(last) = greatest.try_into()
            {
                partitions.push(Partition::by_value(number, last));
            }
        }
        Self { flags, numbers, partitions, has_any_factors: true }
    }

    /// Estimates the binary logarithm of the work, by which precisions are ordered. Each number counts as doubling the
    /// work, and so does each doubling of the points. A cheap precision also gives a short invariant.
    pub(super) fn cost(&self) -> usize {
        let points: usize = self.partitions.iter().map(|partition| partition.points.len()).sum();
        let of_partitions = ((points + 1).ilog2() as usize).min(MAX_COST_OF_PARTITIONS);
        self.numbers.len() + of_partitions + usize::from(self.has_any_factors)
    }

    /// Returns true if each variable of a sum is a followed number.
    pub(super) fn follows(&self, sum: &Affine) -> bool {
        sum.terms().all(|(variable, _)| self.numbers.contains(&variable))
    }

    /// Returns true if some followed number is the variable `first` or a later one.
    pub(super) fn follows_number_from(&self, first: usize) -> bool {
        self.numbers.iter().any(|number| *number >= first)
    }

    pub(super) fn variables(&self) -> BTreeSet<usize> {
        self.flags.iter().chain(&self.numbers).copied().collect()
    }

    /// Adds those of some partitions whose sum is followed and has no partition yet.
    fn refined_by(&self, partitions: impl IntoIterator<Item = Partition>) -> Self {
        let is_new = |it: &Partition| self.follows(&it.sum) && self.partitions.iter().all(|own| own.sum != it.sum);
        let mut finer = self.clone();
        finer.partitions.extend(partitions.into_iter().filter(is_new));
        finer
    }

    /// Gives each small value of each number a cell.
    fn refined_by_small_values(&self) -> Self {
        self.refined_by(self.numbers.iter().map(|number| Partition::by_value(*number, MAX_SMALL_VALUE)))
    }

    /// Returns a cheaper variant without arbitrary factors, for a precision with many numbers and no partition.
    fn without_any_factors(&self) -> Option<Self> {
        if self.numbers.len() > FEW_NUMBERS && self.partitions.is_empty() {
            Some(Self { has_any_factors: false, ..self.clone() })
        } else {
            None
        }
    }
}

/// Lists the precisions that are worth trying for the goal of some clauses, which is the rule to prove.
pub(super) fn precisions(tuple: &RowTuple<'_>, clauses: &[HornClause]) -> Vec<AnalysisPrecision> {
    // Each set has the variables of the goal. The `basic` sets range from only these and their sources to all
    // variables. `influencing` has all that can affect the goal, and each set `with_partner` tries a further number.
    let VariableSets { basic, influencing, with_partner } = sets_for_goal(tuple, clauses);
    let plain_of = |variables| AnalysisPrecision::plain(tuple, variables);
    let of_influencing = plain_of(influencing);
    let plain: Vec<_> = basic.into_iter().map(plain_of).chain([of_influencing.clone()]).collect();
    let suggested = suggested_partitions(&Vec::from_iter(clauses));

    let mut listed = plain.clone();
    listed.extend(plain.iter().flat_map(|precision| with_many_partitions(precision, &suggested)));
    listed.extend(plain.iter().map(AnalysisPrecision::refined_by_small_values));
    listed.extend(with_single_partitions(&of_influencing, suggested));
    listed.extend(with_partner.into_iter().map(plain_of));

    let mut distinct = Vec::new();
    for precision in listed {
        if !distinct.contains(&precision) {
            distinct.extend(precision.without_any_factors());
            distinct.push(precision);
        }
    }
    distinct
}

/// Refines a precision in two ways: by the partitions of single variables, and by all partitions. In the second, a
/// small counter also gets a cell for each value.
fn with_many_partitions(precision: &AnalysisPrecision, partitions: &[Partition]) -> [AnalysisPrecision; 2] {
    let of_variables = partitions.iter().filter(|partition| partition.is_of_one_variable()).cloned();
    let all = partitions.iter().cloned().map(Partition::with_small_values);
    [precision.refined_by(of_variables), precision.refined_by(all)]
}

/// Refines a precision by each partition alone. With many variables, all partitions together are often too costly.
fn with_single_partitions(precision: &AnalysisPrecision, partitions: Vec<Partition>) -> Vec<AnalysisPrecision> {
    partitions.into_iter().map(|partition| precision.refined_by([partition.with_small_values()])).collect()
}

/// Lists plain precisions for an analysis without a goal: one for each set of numbers that change together.
pub(super) fn precisions_without_goal(tuple: &RowTuple<'_>, clauses: &[HornClause]) -> Vec<AnalysisPrecision> {
    let sets = sets_without_goal(tuple, clauses).into_iter();
    sets.map(|variables| AnalysisPrecision::plain(tuple, variables)).filter(|it| !it.numbers.is_empty()).collect()
}
