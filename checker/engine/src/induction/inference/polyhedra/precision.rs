//! Chooses the variables that an analysis follows, and the cells into which it divides the rows.
//!
//! Each cell gets one convex region. If a guard says `fill != 56`, the rows with `fill` below, at and above 56 may well obey
//! different inequalities. So each comparison of the declaration suggests a *partition* with such cells.
//!
//! A *clause* is the Horn clause for an outcome, or for a violation of the *goal*, the rule to prove. Variables are
//! indices: first the values of the row, then the inputs of a clause. A *precision* is one choice of variables and
//! partitions. A poor choice only loses an invariant.

use super::affine::{Affine, Direction};
use super::polyhedron::Interval;
use selvedge_smt::guesses::horn::{HornClause, Number, RowTuple};
use selvedge_spec::ir::Arithmetic;
use std::collections::{BTreeMap, BTreeSet};
use std::iter::successors;

/// The greatest value of a counter that can get a cell without being mentioned.
const MAX_SMALL_VALUE: i64 = 16;

/// The greatest value of a type whose values always get a cell each, such as a parity.
const MAX_TINY_VALUE: i128 = 3;

/// The variable for the state of a row.
const STATE: usize = 0;

/// The values of a sum that get a cell each. So does each gap between them.
#[derive(Clone, Debug, PartialEq)]
pub(super) struct Partition {
    pub(super) sum: Direction,
    pub(super) points: BTreeSet<i64>,
}

impl Partition {
    /// Gives a cell to each small value of a variable. If it has no others, the analysis visits them one by one.
    fn by_value(variable: usize, last: i64) -> Self {
        Self { sum: Affine::variable(variable), points: (0..=last).collect() }
    }

    pub(super) fn intervals(&self) -> Vec<Interval> {
        let mut intervals = Vec::new();
        let mut low = i64::MIN;
        for point in self.points.iter().copied() {
            if low < point {
                intervals.push((low, point - 1));
            }
            intervals.push((point, point));
            low = point.saturating_add(1);
        }
        intervals.push((low, i64::MAX));
        intervals
    }

    pub(super) fn is_of_one_variable(&self) -> bool {
        self.sum.terms().count() == 1
    }

    /// Gives each value of a small counter a cell.
    fn with_small_values(mut self) -> Self {
        let last = self.points.range(..=MAX_SMALL_VALUE).next_back().copied();
        if self.is_of_one_variable() {
            self.points.extend(0..last.unwrap_or(0));
        }
        self
    }
}

#[derive(Clone, Debug, PartialEq)]
pub(super) struct AnalysisPrecision {
    /// The state, and the followed flags and enums. Each combination of their values has cells of its own.
    pub(super) flags: Vec<usize>,
    /// The followed numbers.
    pub(super) numbers: Vec<usize>,
    pub(super) partitions: Vec<Partition>,
    /// True if facets may have factors that the clauses lack. Most such facets only cut off a corner, and cost much work.
    pub(super) has_any_factors: bool,
}

impl AnalysisPrecision {
    /// Follows some variables, and treats only the numbers of the smallest types like flags.
    pub(super) fn of(tuple: &RowTuple<'_>, variables: impl IntoIterator<Item = usize>) -> Self {
        let variables: BTreeSet<_> = variables
            .into_iter()
            .flat_map(|variable| [vec![variable], tuple.presences_for(variable)].concat())
            .collect();
        let (numbers, flags): (Vec<_>, _) = variables.into_iter().partition(|variable| tuple.is_number(*variable));
        let tiny = numbers.iter().filter_map(|number| match tuple.variables[*number].range {
            (0.., last @ ..=MAX_TINY_VALUE) => Some(Partition::by_value(*number, last.try_into().ok()?)),
            _ => None,
        });
        Self { flags, partitions: tiny.collect(), numbers, has_any_factors: true }
    }

    /// Estimates the logarithm of the work. A cheap precision also gives a short invariant.
    pub(super) fn cost(&self) -> usize {
        let points: usize = self.partitions.iter().map(|partition| partition.points.len()).sum();
        self.numbers.len() + ((points + 1).ilog2() as usize).min(3) + usize::from(self.has_any_factors)
    }

    pub(super) fn follows(&self, sum: &Affine) -> bool {
        sum.terms().all(|(variable, _)| self.numbers.contains(&variable))
    }

    pub(super) fn variables(&self) -> BTreeSet<usize> {
        self.flags.iter().chain(&self.numbers).copied().collect()
    }

    fn with(&self, partitions: impl IntoIterator<Item = Partition>) -> Self {
        let is_new = |it: &Partition| self.follows(&it.sum) && self.partitions.iter().all(|own| own.sum != it.sum);
        let mut finer = self.clone();
        finer.partitions.extend(partitions.into_iter().filter(is_new));
        finer
    }
}

/// Lists the precisions that are worth trying.
pub(super) fn precisions(tuple: &RowTuple<'_>, clauses: &[HornClause]) -> Vec<AnalysisPrecision> {
    let sets = sets_of_variables(tuple.variables.len(), clauses).into_iter();
    let plain: Vec<_> = sets.map(|variables| AnalysisPrecision::of(tuple, variables)).collect();

    let all = partitions(&Vec::from_iter(clauses));
    let of_variables = all.iter().filter(|it| it.is_of_one_variable()).cloned();
    let mut listed = plain.clone();
    for precision in &plain {
        listed.push(precision.with(of_variables.clone()));
        listed.push(precision.with(all.iter().cloned().map(Partition::with_small_values)));
    }
    listed.extend(
        plain.iter().map(|precision| {
            precision.with(precision.numbers.iter().map(|it| Partition::by_value(*it, MAX_SMALL_VALUE)))
        }),
    );
    // With all variables, all partitions together are often too costly.
    for partition in all {
        listed.extend(plain.last().map(|widest| widest.with([partition.with_small_values()])));
    }

    listed.extend(sets_with_partner(tuple, clauses).into_iter().map(|set| AnalysisPrecision::of(tuple, set)));

    let mut distinct = Vec::new();
    for precision in listed {
        if !distinct.contains(&precision) {
            if precision.numbers.len() > 3 && precision.partitions.is_empty() {
                distinct.push(AnalysisPrecision { has_any_factors: false, ..precision.clone() });
            }
            distinct.push(precision);
        }
    }
    distinct
}

/// Lists plain precisions for an analysis without a goal: one for each set of numbers that change together.
pub(super) fn precisions_without_goal(tuple: &RowTuple<'_>, clauses: &[HornClause]) -> Vec<AnalysisPrecision> {
    let mut sets = BTreeSet::new();
    for clause in clauses.iter().filter(|clause| clause.has_row) {
        let changed = clause.assignments().map(|(variable, _)| variable).filter(|it| tuple.is_number(*it));
        let changed = with_sources(changed.collect(), clauses);
        sets.extend([with_guards(&changed, tuple.variables.len(), clauses), changed].map(|set| &set | &[STATE].into()));
    }
    sets.into_iter()
        .map(|variables| AnalysisPrecision::of(tuple, variables))
        .filter(|it| !it.numbers.is_empty())
        .collect()
}

/// Lists the sets of variables to follow, among the `count` variables of a row. Each has the state.
///
/// The first set has the variables of the goal and those from which they are computed. The next sets add one variable
/// each. The last three add the variables of their guards, all variables, and the variables that matter through any
/// chain of guards.
fn sets_of_variables(count: usize, clauses: &[HornClause]) -> Vec<BTreeSet<usize>> {
    let least = sources_of_goal(count, clauses);
    let guarded = with_guards(&least, count, clauses);
    let mut widest: BTreeSet<_> = &guarded | &[STATE].into();
    while let wider = with_guards(&widest, count, clauses)
        && wider != widest
    {
        widest = wider;
    }

    let mut sets = vec![least.clone()];
    sets.extend((0..count).map(|variable| with_sources(&least | &[variable].into(), clauses)));
    sets.extend([guarded, (0..count).collect(), widest]);
    sets.iter().map(|set| set | &[STATE].into()).collect()
}

/// Lists sets with the variables of the goal, those of their guards, and one *partner*: a tested number that some clause
/// steps together with them. If `spent += 250` comes with `credit -= 250`, a guard on `credit` limits `spent`.
fn sets_with_partner(tuple: &RowTuple<'_>, clauses: &[HornClause]) -> Vec<BTreeSet<usize>> {
    let count = tuple.variables.len();
    let least = sources_of_goal(count, clauses);
    let tested: BTreeSet<_> = clauses.iter().flat_map(|clause| clause.body.variables()).collect();

    let mut partners = BTreeSet::new();
    for clause in clauses {
        let steps = clause.assignments().filter(|(variable, value)| value.variables().contains(variable));
        let stepped: BTreeSet<_> = steps.map(|(variable, _)| variable).collect();
        if !stepped.is_disjoint(&least) {
            partners.extend(stepped.intersection(&tested).filter(|variable| tuple.is_number(**variable)));
        }
    }

    let guarded = with_guards(&least, count, clauses);
    partners.difference(&guarded).map(|partner| with_sources(&guarded | &[STATE, *partner].into(), clauses)).collect()
}

/// Returns the variables of the goal, and those from which they are computed.
fn sources_of_goal(count: usize, clauses: &[HornClause]) -> BTreeSet<usize> {
    let of_goal = clauses.iter().flat_map(HornClause::goal_variables).filter(|it| (1..count).contains(it));
    with_sources(of_goal.collect(), clauses)
}

/// Adds the variables of the row from which the given variables are computed, transitively.
fn with_sources(mut variables: BTreeSet<usize>, clauses: &[HornClause]) -> BTreeSet<usize> {
    let mut open = Vec::from_iter(variables.clone());
    while let Some(variable) = open.pop() {
        for head in clauses.iter().filter_map(|clause| clause.head.as_ref()) {
            open.extend(head[variable].variables().into_iter().filter(|it| *it < head.len() && variables.insert(*it)));
        }
    }
    variables
}

/// Adds the variables that are tested by a clause of the goal, or by a clause that changes one of the given variables.
fn with_guards(variables: &BTreeSet<usize>, count: usize, clauses: &[HornClause]) -> BTreeSet<usize> {
    let mut wider = variables.clone();
    for clause in clauses {
        if clause.head.is_none() || clause.assignments().any(|(variable, _)| variables.contains(&variable)) {
            wider.extend(clause.body.variables().range(..count));
        }
    }
    with_sources(wider, clauses)
}

/// Lists a partition for each sum that the clauses compare or assign. Both `fill != 56` and `fill = 56` give `fill` the
/// point 56.
pub(super) fn partitions(clauses: &[&HornClause]) -> Vec<Partition> {
    let mut differences = Vec::new();
    for clause in clauses {
        let mut comparisons = clause.body.comparisons();
        for part in clause.head.iter().flatten().flat_map(Number::parts) {
            if let Number::Choice(formula, _) = part {
                comparisons.extend(formula.comparisons());
            }
        }
        for [left, right] in comparisons {
            differences.extend(difference(left, right));
        }
        for (variable, value) in clause.head.iter().flatten().enumerate() {
            let constants = alternatives(value).into_iter().filter(|it| it.variables().is_empty());
            differences.extend(constants.filter_map(|constant| difference(&Number::Variable(variable), constant)));
        }
    }
    differences.extend(distances_in_rings(clauses));

    let mut points: BTreeMap<_, BTreeSet<_>> = BTreeMap::new();
    // `max` picks one of the two signs, so that `a - b` and `b - a` share a partition.
    for (sum, point) in differences.into_iter().filter_map(|it| it.at_most(0).max(it.negated().at_most(0))) {
        points.entry(sum).or_default().insert(point);
    }
    for (variable, value) in clauses.iter().flat_map(|clause| clause.assignments()) {
        if let Some(points) = points.get_mut(&Affine::variable(variable))
            && let Some(factor) = own_factor(variable, value)
        {
            // A number that is halved or doubled passes through the quotients.
            let quotients = |point: &i64| successors(Some(*point), move |it| Some(it / factor).filter(|it| *it > 0));
            *points = points.iter().flat_map(quotients).collect();
        }
    }
    points.into_iter().map(|(sum, points)| Partition { sum, points }).collect()
}

/// Lists the differences of the variables that wrap around at the same modulus. Their signs tell which is a lap ahead.
fn distances_in_rings(clauses: &[&HornClause]) -> Vec<Affine> {
    let assignments = clauses.iter().flat_map(|clause| clause.assignments());
    let wrapping: Vec<_> =
        assignments.filter_map(|(it, value)| Some((Affine::variable(it), value.modulus()?))).collect();
    let mut distances = Vec::new();
    for (one, modulus) in &wrapping {
        distances
            .extend(wrapping.iter().filter(|other| other.1 == *modulus).filter_map(|(other, _)| one.plus(-1, other)));
    }
    distances
}

/// Returns the constant above 1 by which its new value multiplies or divides a variable.
fn own_factor(variable: usize, value: &Number) -> Option<i64> {
    let Number::Computed(operation, operands) = value else { return None };
    let constant = operands.iter().find_map(Number::as_constant).and_then(|it| it.try_into().ok()).filter(|it| *it > 1);
    match operation {
        Arithmetic::Mul if value.variables().contains(&variable) => constant,
        Arithmetic::Div if operands[0] == Number::Variable(variable) => constant,
        Arithmetic::Div => None,
        _ => operands.iter().find_map(|operand| own_factor(variable, operand)),
    }
}

fn difference(left: &Number, right: &Number) -> Option<Affine> {
    let [left, right] = [left, right].map(without_fractions);
    left?.plus(-1, &right?)
}

/// Returns a number as a sum. Of a quotient it keeps the terms that can be divided, so `(2 * q + r) / 2` is `q`.
fn without_fractions(number: &Number) -> Option<Affine> {
    let Number::Computed(operation, operands) = number else { return Affine::of(number) };
    let [left, right] = operands.each_ref().map(without_fractions);
    if *operation == Arithmetic::Div {
        let (quotient, _) = left?.divided(right?.as_constant().filter(|divisor| *divisor > 0)?);
        quotient.as_constant().is_none().then_some(quotient)
    } else {
        left?.computed(*operation, &right?)
    }
}

/// Lists the numbers between which `min`, `max` or a choice selects: `min(x, 5)` gives `x` and 5.
fn alternatives(number: &Number) -> Vec<&Number> {
    match number {
        Number::Computed(Arithmetic::Min | Arithmetic::Max, parts) | Number::Choice(_, parts) => {
            parts.iter().flat_map(alternatives).collect()
        }
        _ => vec![number],
    }
}
