//! Encodes counts and sums over rows.
//!
//! In a finite script, a sum is written out. In an unbounded one, the sum and its rest are unknowns. This file declares
//! them, and `sum_laws.rs` relates them once all keys are named.
//!
//! If a step confirms the booking `k`, the count of confirmed bookings is `rest + 0` before it and `rest + 1` after it. The solver
//! knows of `rest` only that it is not negative, and that is enough to see the count grow by one.

use super::formula::TermScope;
use super::signature::RowFunction;
use super::text::SmtText;
use super::translator::Translator;
use super::tuples::key_sort;
use super::{INT, and, apply, between, clamped, integer};
use selvedge_spec::ir::{Comparison, EntityId, Expr, Literal, Path, Rows};
use selvedge_spec::places::ValuePlaces;
use std::collections::{BTreeMap, BTreeSet};

/// The variable for the key in the term of a sum.
pub(super) const SUMMED: &str = "k0";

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

    /// Returns true if there is a count or a sum over an entity.
    pub(super) fn has_any_over(&self, entity: EntityId) -> bool {
        self.over(entity).next().is_some()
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

    /// Returns true if there is a sum that is no count.
    pub(super) fn adds_values(&self) -> bool {
        self.declared.iter().any(|sum| !sum.is_count)
    }

    /// Notes the number of rows that a comparison of a count with a constant allows, or asks to exceed. It is 6 for
    /// `count(...) <= 6`, `< 7`, `> 6` and `>= 7`. It is noted only if it lets several rows share a sum.
    pub(super) fn note_count_limit(&mut self, order: Comparison, left: &Expr, right: &Expr) {
        if let (Expr::Count(rows), Expr::Literal(Literal::Int(constant))) = (left, right) {
            let excludes_constant = matches!(order, Comparison::Lt | Comparison::Ge);
            let limit = *constant - i128::from(excludes_constant);
            if limit > 1 {
                self.count_limits.insert((rows.entity, limit));
            }
        }
    }

    /// Declares the unknowns for a new sum, and returns that for its value. `term` and `other_term` are as in
    /// [`EncodedSum`].
    fn declare(
        &mut self,
        text: &mut SmtText,
        places: &ValuePlaces<'_>,
        summation: Summation<'_>,
        terms: [String; 2],
        row_limit: Option<u128>,
    ) -> String {
        let entity = summation.rows.entity;
        let [term, other_term] = terms;
        let index = self.declared.len();
        let rest = match self.over(entity).find(|sum| sum.other_term == other_term) {
            Some(earlier) => earlier.rest,
            None => RestId(index),
        };
        let sum =
            EncodedSum { index, entity, rest, term, other_term, is_count: summation.summand.is_none(), row_limit };

        let total = sum.total();
        let sort = key_sort(places, entity);
        declare_total(text, &sort, &total, &sum.term_function(), &sum.term);
        if sum.is_count {
            // No real world has more rows than fit into 64 bits.
            text.assert(&format!("(<= {total} {})", i64::MAX));
        }
        if sum.has_new_rest() {
            declare_total(text, &sort, &rest.total(), &rest.term_function(), &sum.other_term);
        }
        self.declared.push(sum);
        total
    }

    /// Asserts that the sums of small terms fit into 64 bits. That is true if all values have their types, and the
    /// entities have at most the returned numbers of rows. It covers the sums that are declared so far.
    pub(super) fn assume_exact_sums(&self, text: &mut SmtText) -> RowLimits {
        let mut limits = RowLimits::new();
        for sum in &self.declared {
            if let Some(rows) = sum.row_limit {
                text.assert(&between(&sum.total(), INT));
                limit_rows(&mut limits, sum.entity, rows);
            }
        }
        limits
    }
}

/// Declares the unknown `total`, and defines the `function` that gives the `term` of each key of a sort.
fn declare_total(text: &mut SmtText, sort: &str, total: &str, function: &str, term: &str) {
    *text += &format!("(define-fun {function} (({SUMMED} {sort})) Int {term})\n");
    *text += &format!("(declare-const {total} Int)\n");
}

/// A count or a sum in a condition.
#[derive(Clone, Copy)]
pub(super) struct Summation<'e> {
    pub(super) rows: &'e Rows,
    /// The value that each row adds; `None` for a count.
    pub(super) summand: Option<&'e Path>,
}

impl Summation<'_> {
    /// Returns the term for its value.
    pub(super) fn total(self, translator: &mut Translator<'_, '_>, scope: &TermScope) -> String {
        let row_limit = self.row_limit(translator.places, scope);

        // A sum stops at the ends of `Int`. A count never gets there, and neither do a few rows with small terms.
        let is_count = self.summand.is_none();
        if translator.worlds.domain.is_finite {
            let exact = self.sum_over_named_keys(translator, scope);
            let has_small_terms = row_limit.is_some();
            return if is_count || has_small_terms { exact } else { clamped(&exact, INT) };
        }

        let exact = if translator.has_bound_variable() {
            let construct = "a count or a sum inside another, inside `unique`, `also each` or `also ... when`";
            translator.gaps.unsupported_term(construct)
        } else {
            self.unknown(translator, scope, row_limit)
        };
        if is_count { exact } else { clamped(&exact, INT) }
    }

    /// Computes [`EncodedSum::row_limit`] from the type of the summand.
    fn row_limit(self, places: &ValuePlaces<'_>, scope: &TermScope) -> Option<u128> {
        let place = places.of_path(self.summand?, &scope.roots.bind(self.rows.entity))?;
        let (low, high) = places.all[place].range;
        let largest_term = high.max(-low).max(1);
        let rows = (i128::from(i64::MAX) / largest_term).unsigned_abs();
        if rows >= MIN_ROW_LIMIT { Some(rows) } else { None }
    }

    fn sum_over_named_keys(self, translator: &mut Translator<'_, '_>, scope: &TermScope) -> String {
        let keys = translator.worlds.domain.named[self.rows.entity.0].clone();
        let mut terms: Vec<_> = keys.iter().map(|key| self.term(translator, scope, key)).collect();
        // Only a script that suggests guesses can have this unknown.
        let share_of_unnamed_rows = translator.worlds.domain.crowd.clone();
        terms.extend(share_of_unnamed_rows);
        apply("+", "0", &terms)
    }

    /// Returns the amount that a key adds to a sum.
    fn term(self, translator: &mut Translator<'_, '_>, scope: &TermScope, key: &str) -> String {
        let Self { rows, summand } = self;
        let inner = scope.bind(rows.entity, key);
        translator.under_variable(|translator| {
            let exists =
                translator.worlds.read(rows.entity, RowFunction::Exists, key, scope.moment_of(rows.entity, key));
            let counts = and(&[exists, translator.condition(&rows.condition, true, &inner)]);
            let value = summand.map_or_else(|| integer(1), |path| translator.scalar(path, &inner));
            format!("(ite {counts} {value} 0)")
        })
    }

    /// Returns the amount that a key adds to the rest of a sum. A change of one row names its key. If the step has only
    /// such changes, the rows of the rest are read as they were before it, and so the sums before and after share their rest.
    fn term_of_unnamed_key(self, translator: &mut Translator<'_, '_>, scope: &TermScope) -> String {
        let entity = self.rows.entity;
        let changes_only_named_rows = translator.worlds.changes.of(entity).all(|change| change.only_key.is_some());
        let unchanged_row = if changes_only_named_rows { Some((entity, SUMMED)) } else { None };
        self.term(translator, &TermScope { unchanged_row, ..scope.clone() }, SUMMED)
    }

    /// Returns the unknown for a sum, and declares it if it is new.
    fn unknown(self, translator: &mut Translator<'_, '_>, scope: &TermScope, row_limit: Option<u128>) -> String {
        let term = self.term(translator, scope, SUMMED);
        if let Some(known) = translator.aggregates.sums.over(self.rows.entity).find(|sum| sum.term == term) {
            return known.total();
        }

        let terms = [term, self.term_of_unnamed_key(translator, scope)];
        translator.aggregates.sums.declare(translator.text, translator.places, self, terms, row_limit)
    }
}

/// Adds a limit, unless there is a lower one.
pub fn limit_rows(limits: &mut RowLimits, entity: EntityId, rows: u128) {
    let limit = limits.entry(entity).or_insert(rows);
    *limit = rows.min(*limit);
}
