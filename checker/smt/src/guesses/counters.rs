//! Guesses inequalities between the counters of a row.
//!
//! Each second lowers `lockout` and raises `waited`, so it conserves their sum. In the observed rows that
//! sum is never below 600. This suggests `lockout + waited >= 600`: the commands give the factors, and the rows the limit.

use super::linear::Linear;
use super::strides::unlimited;
use super::templates::{Guesses, MAX_FACTOR, Vocabulary};
use super::terms::{compare, int, is_aggregate};
use selvedge_spec::interpret::Scope;
use selvedge_spec::ir::{Arithmetic, Comparison, Expr};
use std::collections::BTreeSet;

/// The most values of flags whose rows get limits of their own.
const MAX_FLAG_VALUES: usize = 8;

/// The guesses about the counters of one entity, in the making.
pub(super) struct CounterGuesses<'g> {
    pub(super) own: &'g Vocabulary<'g>,
    /// The observed rows of each state.
    pub(super) states: &'g [Vec<Scope<'g>>],
    /// The sets of observed rows that get limits of their own.
    groups: Vec<Vec<&'g Scope<'g>>>,
    /// The numbers that a guess may read, each as an `Int`.
    pub(super) numbers: Vec<Expr>,
    /// Their combinations that some outcome conserves.
    conserved: Vec<Linear>,
    /// The constants of the declaration with both signs, and 0.
    constants: BTreeSet<i64>,
    pub(super) guesses: Guesses,
}

/// Guesses the limits of conserved numbers and of distances. `states` has the observed rows of each state.
pub fn guess(own: &Vocabulary<'_>, states: &[Vec<Scope<'_>>], is_wanted: &dyn Fn(&Expr) -> bool) -> Vec<Expr> {
    let numbers = own.numbers().filter(|term| is_wanted(&term.expr)).map(|term| own.as_int(&term.expr)).collect();
    let mut conserved = own.conserved_numbers();
    conserved.retain(|number| number.factors.keys().all(is_wanted));
    let constants = constants_of(own);
    let groups = with_groups_by_flag(own, states);
    let mut counters =
        CounterGuesses { own, states, groups, numbers, conserved, constants, guesses: Guesses::default() };

    for conserved in &counters.conserved.clone() {
        counters.guess_limits(conserved);
        for sum in counters.with_third_number(conserved) {
            counters.guess_sign(&sum);
        }
    }
    own.restated.conditions.iter().for_each(|condition| counters.guess_from_comparison(condition));
    counters.guess_for_rings();
    counters.guesses.list
}

/// Lists the rows of each state, and those of them that have each value of a flag.
fn with_groups_by_flag<'g>(own: &Vocabulary<'_>, states: &'g [Vec<Scope<'g>>]) -> Vec<Vec<&'g Scope<'g>>> {
    let mut groups: Vec<_> = states.iter().map(Vec::from_iter).collect();
    for flag in own.flags().iter().take(MAX_FLAG_VALUES) {
        for scopes in states {
            groups.push(scopes.iter().filter(|scope| scope.holds(flag).unwrap_or(false)).collect());
        }
    }
    groups
}

/// Returns both halves of an equation that computes. If one of its counters saturates, only one half is an invariant, and
/// no run is long enough to show that.
pub fn halves(equation: &Expr) -> Vec<Expr> {
    let Expr::Compare(Comparison::Eq, left, right) = equation else { return Vec::new() };
    let computes = equation.contains(|part| is_aggregate(part) || matches!(part, Expr::Arithmetic(..)));
    let is_congruence = matches!(**left, Expr::Arithmetic(Arithmetic::Rem, ..));
    if computes && !is_congruence {
        [Comparison::Le, Comparison::Ge].map(|order| compare(order, left, right)).into()
    } else {
        Vec::new()
    }
}

impl CounterGuesses<'_> {
    /// Guesses that a number stays within its observed values, or else within the next constants.
    pub(super) fn guess_limits(&mut self, number: &Linear) {
        self.guess_sign(number);
        for (least, greatest) in self.observed_ranges(&number.to_expr()) {
            let below = self.constants.range(..=least).next_back().copied();
            let above = self.constants.range(greatest..).next().copied();
            below.into_iter().chain([least]).for_each(|limit| self.guess_limit(number, Comparison::Ge, limit));
            above.into_iter().chain([greatest]).for_each(|limit| self.guess_limit(number, Comparison::Le, limit));
        }
    }

    fn guess_sign(&mut self, number: &Linear) {
        self.guess_limit(number, Comparison::Le, 0);
        self.guess_limit(number, Comparison::Ge, 0);
    }

    /// Guesses a limit, and also that it holds until a counter on its greater side has saturated.
    fn guess_limit(&mut self, number: &Linear, order: Comparison, limit: i64) {
        let Some(excess) = number.clone().plus(-1, &Linear::of_constant(limit)) else { return };
        let guess = excess.compared_with_zero(order);
        self.guesses.add([guess.clone()]);

        let is_greater = |factor: &i64| (*factor > 0) == (order == Comparison::Ge);
        if !number.factors.values().all(is_greater) {
            for (counter, _) in number.factors.iter().filter(|(_, factor)| is_greater(factor)) {
                let is_full = self.own.ceiling(counter).map(|ceiling| compare(Comparison::Ge, counter, &int(ceiling)));
                self.guesses.add(is_full.map(|is_full| Expr::Any(vec![guess.clone(), is_full])));
            }
        }
    }

    /// Guesses other limits for a sum that a guard or a rule compares, also with what a loop has yet to add to it. Each
    /// literal in a pool will take four bytes, so `pc <= first + 4096` suggests `pc + 4 * literals <= first + 4096`.
    fn guess_from_comparison(&mut self, condition: &Expr) {
        let Some(excess) = self.difference_of_sides(condition) else { return };
        if excess.factors.len() > 1 {
            self.guess_limits(&Linear { constant: 0, ..excess.clone() });
            self.own.after_each_update(&excess).iter().for_each(|later| self.guess_sign(later));
        }

        // A guard that leaves room below the limit of a rule tells where the loop begins.
        let mut of_rules = self.own.restated.of_rules.iter().filter_map(|rule| self.difference_of_sides(rule));
        if !of_rules.any(|of_rule| of_rule.factors.keys().eq(excess.factors.keys())) {
            return;
        }

        for conserved in self.conserved.clone() {
            for sum in conserved.factors.keys().filter_map(|counter| excess.substituted(counter, &conserved)) {
                self.guess_sign(&sum);
            }
        }
    }

    /// Returns `None` unless both sides of a comparison are linear in the numbers of the row.
    fn difference_of_sides(&self, condition: &Expr) -> Option<Linear> {
        let Expr::Compare(_, left, right) = condition else { return None };
        let Linear { factors, constant } = unlimited(left)?.plus(-1, &unlimited(right)?)?;
        let factors = factors.iter().map(|(number, factor)| (self.own.as_int(number), *factor)).collect();
        let difference = Linear { factors, constant };
        let is_plain =
            |(number, factor): (&Expr, &i64)| self.numbers.contains(number) && factor.saturating_abs() <= MAX_FACTOR;
        if difference.factors.iter().all(is_plain) { Some(difference) } else { None }
    }

    /// Lists the sum and the difference of a combination and each number that is not in it.
    pub(super) fn with_third_number(&self, base: &Linear) -> Vec<Linear> {
        let mut sums = Vec::new();
        for third in self.numbers.iter().filter(|number| !base.factors.contains_key(number)) {
            sums.extend([1, -1].into_iter().filter_map(|sign| base.clone().plus(sign, &Linear::of(third.clone()))));
        }
        sums
    }

    /// Lists the least and the greatest value of a number in each group of rows.
    pub(super) fn observed_ranges(&self, number: &Expr) -> Vec<(i64, i64)> {
        let mut ranges = Vec::new();
        for scopes in &self.groups {
            let values: Vec<_> = scopes.iter().filter_map(|scope| scope.number(number).ok()).collect();
            ranges.extend(values.iter().copied().min().zip(values.iter().copied().max()));
        }
        ranges
    }
}

fn constants_of(own: &Vocabulary<'_>) -> BTreeSet<i64> {
    let mut constants = BTreeSet::from([0]);
    for condition in &own.restated.conditions {
        condition.visit(&mut |part| {
            if let Some(constant) = unlimited(part).and_then(|it| it.as_constant()) {
                constants.extend([constant, constant.saturating_neg()]);
            }
        });
    }
    constants
}
