//! Encodes counts and sums over rows.
//!
//! A key is *named* if the script has a term for it. In a *finite* script only named keys have rows, so a sum is written
//! out. Over any number of rows, a sum is an unknown: the terms of the named keys, plus a *rest* for all other keys.
//! This file declares these unknowns, and `sum_laws.rs` relates them once all keys are named.
//!
//! If a step confirms the booking `k`, the count of confirmed bookings is `rest + 0` before it and `rest + 1` after it. The solver
//! knows of `rest` only that it is not negative, and that is enough to see the count grow by one.

use super::formula::TermScope;
use super::script::{RowFunction, SmtScript};
use super::tuples::key_sort;
use super::{INT, and, apply, between, clamped, integer};
use selvedge_spec::ir::{Comparison, EntityId, Expr, Literal, Path, Rows};
use std::collections::{BTreeMap, BTreeSet};

/// The variable for the key in the term of a sum.
pub(crate) const SUMMED: &str = "k0";

/// The smallest limit on rows that a proof may assume. A real table could exceed a lower one unnoticed.
const MIN_ROW_LIMIT: u128 = 1_000_000;

/// For some entities, the most rows with which no sum leaves 64 bits.
pub type RowLimits = BTreeMap<EntityId, u128>;

/// The part of a sum that comes from the keys that are not named. Sums can share a rest, which has the index of the first
/// of them.
#[derive(Clone, Copy, PartialEq)]
pub(super) struct RestId(usize);

impl RestId {
    /// Returns the unknown for the value of the rest.
    pub(super) fn total(self) -> String {
        format!("rest{}", self.0)
    }

    /// Returns the amount that a key adds to the rest, provided that it is not named.
    pub(super) fn term_of(self, key: &str) -> String {
        format!("({} {key})", self.term_function())
    }

    fn term_function(self) -> String {
        format!("other{}", self.0)
    }
}

/// A count or a sum in a condition.
#[derive(Clone, Copy)]
struct Summation<'e> {
    rows: &'e Rows,
    /// The value that each row adds; `None` for a count.
    summand: Option<&'e Path>,
}

/// A count or a sum over any number of rows, which the script has declared as an unknown.
#[derive(Clone)]
pub(super) struct EncodedSum {
    index: usize,
    pub(super) entity: EntityId,
    pub(super) rest: RestId,
    /// The amount that the key [`SUMMED`] adds to the sum.
    term: String,
    /// The same for a key that is not named. Sums that agree in it have the same rest.
    other_term: String,
    is_count: bool,
    /// The maximum number of rows with which the sum fits into 64 bits; `None` for a count, or below [`MIN_ROW_LIMIT`].
    row_limit: Option<u128>,
}

impl EncodedSum {
    /// Returns the unknown for the value of the sum.
    pub(super) fn total(&self) -> String {
        format!("sum{}", self.index)
    }

    /// Returns the amount that a key adds to the sum.
    pub(super) fn term_of(&self, key: &str) -> String {
        format!("({} {key})", self.term_function())
    }

    fn term_function(&self) -> String {
        format!("term{}", self.index)
    }

    /// Returns true if no earlier sum has the same rest.
    pub(super) fn has_new_rest(&self) -> bool {
        self.rest == RestId(self.index)
    }

    /// Returns true if the term applies the function with this name. The name is matched as a prefix, so that its
    /// variants for other moments count too, such as `|Invoice exists after|`.
    pub(super) fn applies(&self, function: &str) -> bool {
        self.term.contains(&format!("|{function}"))
    }
}

/// The counts and sums that a script has declared.
#[derive(Clone, Default)]
pub(super) struct EncodedSums {
    declared: Vec<EncodedSum>,
    /// The numbers of rows with which conditions compare counts, each with the counted entity. They select
    /// laws such as "if six bills add up to 1,200, one has at least 200".
    count_limits: BTreeSet<(EntityId, i128)>,
}

impl EncodedSums {
    pub(super) fn all(&self) -> &[EncodedSum] {
        &self.declared
    }

    fn over(&self, entity: EntityId) -> impl Iterator<Item = &EncodedSum> {
        self.declared.iter().filter(move |sum| sum.entity == entity)
    }

    /// Lists the different rests of the sums over an entity.
    pub(super) fn rests_of(&self, entity: EntityId) -> Vec<RestId> {
        self.over(entity).filter(|sum| sum.has_new_rest()).map(|sum| sum.rest).collect()
    }

    pub(super) fn is_rest_of_count(&self, rest: RestId) -> bool {
        self.declared[rest.0].is_count
    }

    /// Lists the numbers of rows with which conditions compare the counts of an entity, in ascending order.
    pub(super) fn count_limits_of(&self, entity: EntityId) -> impl Iterator<Item = i128> {
        self.count_limits.iter().filter(move |(of, _)| *of == entity).map(|(_, limit)| *limit)
    }
}

impl SmtScript<'_> {
    /// Encodes a sum, or a count if there is no path.
    pub(crate) fn sum(&mut self, path: Option<&Path>, rows: &Rows, scope: &TermScope) -> String {
        let summation = Summation { rows, summand: path };
        let row_limit = self.row_limit(summation, scope);

        // A sum stops at the ends of `Int`. A count never gets there, and neither do a few rows with small terms.
        let is_count = path.is_none();
        if self.is_finite {
            let exact = self.sum_over_named_keys(summation, scope);
            let has_small_terms = row_limit.is_some();
            return if is_count || has_small_terms { exact } else { clamped(&exact, INT) };
        }

        let exact = if self.has_bound_variable() {
            self.unsupported_term("a count or a sum inside another, inside `unique`, `also each` or `also ... when`")
        } else {
            self.declare_sum(summation, scope, row_limit)
        };
        if is_count { exact } else { clamped(&exact, INT) }
    }

    /// Computes [`EncodedSum::row_limit`] from the type of the summand.
    fn row_limit(&self, summation: Summation<'_>, scope: &TermScope) -> Option<u128> {
        let place = self.places.of_path(summation.summand?, &scope.roots.bind(summation.rows.entity))?;
        let (low, high) = self.places.all[place].range;
        let largest_term = high.max(-low).max(1);
        let rows = (i128::from(i64::MAX) / largest_term).unsigned_abs();
        if rows >= MIN_ROW_LIMIT { Some(rows) } else { None }
    }

    fn sum_over_named_keys(&mut self, summation: Summation<'_>, scope: &TermScope) -> String {
        let keys = self.named[summation.rows.entity.0].clone();
        let mut terms: Vec<_> = keys.iter().map(|key| self.term(summation, scope, key)).collect();
        // Only a script that suggests guesses can have this unknown.
        let share_of_unnamed_rows = self.crowd.clone();
        terms.extend(share_of_unnamed_rows);
        apply("+", "0", &terms)
    }

    /// Returns the amount that a key adds to a sum.
    fn term(&mut self, summation: Summation<'_>, scope: &TermScope, key: &str) -> String {
        let Summation { rows, summand } = summation;
        let inner = scope.bind(rows.entity, key);
        self.under_variable(|script| {
            let exists = script.read(rows.entity, RowFunction::Exists, key, scope.moment_of(rows.entity, key));
            let counts = and(&[exists, script.condition(&rows.condition, true, &inner)]);
            let value = summand.map_or_else(|| integer(1), |path| script.scalar(path, &inner));
            format!("(ite {counts} {value} 0)")
        })
    }

    /// Returns the amount that a key adds to the rest of a sum. A change of one row names its key. If the step has only
    /// such changes, the rows of the rest are read as they were before it, and so the sums before and after share their rest.
    fn term_of_unnamed_key(&mut self, summation: Summation<'_>, scope: &TermScope) -> String {
        let entity = summation.rows.entity;
        let changes_only_named_rows = self.changes_of(entity).all(|change| change.only_key.is_some());
        let unchanged_row = if changes_only_named_rows { Some((entity, SUMMED)) } else { None };
        self.term(summation, &TermScope { unchanged_row, ..scope.clone() }, SUMMED)
    }

    /// Returns the unknown for a sum, and declares it if it is new.
    fn declare_sum(&mut self, summation: Summation<'_>, scope: &TermScope, row_limit: Option<u128>) -> String {
        let entity = summation.rows.entity;
        let term = self.term(summation, scope, SUMMED);
        if let Some(known) = self.sums.over(entity).find(|sum| sum.term == term) {
            return known.total();
        }

        let other_term = self.term_of_unnamed_key(summation, scope);
        let index = self.sums.declared.len();
        let rest = match self.sums.over(entity).find(|sum| sum.other_term == other_term) {
            Some(earlier) => earlier.rest,
            None => RestId(index),
        };
        let sum =
            EncodedSum { index, entity, rest, term, other_term, is_count: summation.summand.is_none(), row_limit };

        let total = sum.total();
        self.declare_total(entity, &total, &sum.term_function(), &sum.term);
        if sum.is_count {
            self.assert_count_fits(&total);
        }
        if sum.has_new_rest() {
            self.declare_total(entity, &rest.total(), &rest.term_function(), &sum.other_term);
        }
        self.sums.declared.push(sum);
        total
    }

    /// Asserts that a count fits into 64 bits. No real world has more rows.
    fn assert_count_fits(&mut self, count: &str) {
        self.assert(&format!("(<= {count} {})", i64::MAX));
    }

    /// Declares the unknown `total`, and defines the `function` that gives the `term` of each key.
    fn declare_total(&mut self, entity: EntityId, total: &str, function: &str, term: &str) {
        let sort = key_sort(self.places, entity);
        self.text += &format!("(define-fun {function} (({SUMMED} {sort})) Int {term})\n");
        self.text += &format!("(declare-const {total} Int)\n");
    }

    /// Returns true if the script has a count or a sum over an entity.
    pub fn sums_over(&self, entity: EntityId) -> bool {
        self.sums.over(entity).next().is_some()
    }

    /// Returns true if the script has a sum that is no count.
    pub fn adds_values(&self) -> bool {
        self.sums.declared.iter().any(|sum| !sum.is_count)
    }

    /// Notes the number of rows that a comparison of a count with a constant allows, or asks to exceed. It is 6 for
    /// `count(...) <= 6`, `< 7`, `> 6` and `>= 7`. It is noted only if it lets several rows share a sum.
    pub(super) fn note_count_limit(&mut self, order: Comparison, left: &Expr, right: &Expr) {
        if let (Expr::Count(rows), Expr::Literal(Literal::Int(constant))) = (left, right) {
            let excludes_constant = matches!(order, Comparison::Lt | Comparison::Ge);
            let limit = i128::from(*constant) - i128::from(excludes_constant);
            if limit > 1 {
                self.sums.count_limits.insert((rows.entity, limit));
            }
        }
    }

    /// Asserts that the sums of small terms fit into 64 bits. That is true if all values have their types, and the
    /// entities have at most the returned numbers of rows. It covers the sums that are declared so far.
    pub fn assume_exact_sums(&mut self) -> RowLimits {
        let mut limits = RowLimits::new();
        for sum in self.sums.declared.clone() {
            if let Some(rows) = sum.row_limit {
                self.assert(&between(&sum.total(), INT));
                limit_rows(&mut limits, sum.entity, rows);
            }
        }
        limits
    }
}

/// Adds a limit, unless there is a lower one.
pub fn limit_rows(limits: &mut RowLimits, entity: EntityId, rows: u128) {
    let limit = limits.entry(entity).or_insert(rows);
    *limit = rows.min(*limit);
}
