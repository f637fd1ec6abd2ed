//! Encodes counts and sums over rows.
//!
//! Over any number of rows, a sum is a constant: the terms of the named keys, plus a *rest* for all other keys. Laws
//! relate these constants. Each is true of any world with finitely many rows, so it excludes no real one. The laws do not
//! determine a sum, so a model may be no real world.
//!
//! If a step confirms the booking `k`, the count of confirmed bookings is `rest + 0` before it and `rest + 1` after it. The solver
//! knows of `rest` only that it is not negative, and that is enough to see the count grow by one.
//!
//! A key is *named* if the script has a term for it, like `k`. For the sum with the index 0, the script has `sum0`,
//! `rest0`, and the functions `term0` and `other0`, which give the summand of any key and of a key that is not named.

use super::formula::TermScope;
use super::records::key_sort;
use super::script::{RowFunction, SmtScript, is_among};
use super::{INT, and, apply, between, clamped, integer};
use selvedge_spec::ir::{Comparison, EntityId, Expr, Literal, Path, Rows};
use std::collections::BTreeMap;

/// The variable for the key in the term of a sum.
pub(crate) const SUMMED: &str = "k0";

/// The smallest limit on rows that a proof may assume. A real table could exceed a lower one unnoticed.
const MIN_ROW_LIMIT: u128 = 1_000_000;

/// The maximum number of rests of one entity that are compared in threes, as two parts and their whole. These
/// comparisons grow with the cube of their number.
const MAX_PARTS: usize = 6;

/// The maximum number of limits on the counts of one entity that also limit its sums.
const MAX_COUNT_LIMITS: usize = 3;

/// For some entities, the most rows with which no sum leaves 64 bits.
pub type RowLimits = BTreeMap<EntityId, u128>;

#[derive(Clone)]
pub(crate) struct EncodedSum {
    entity: EntityId,
    /// What the key [`SUMMED`] adds to the sum.
    term: String,
    /// The term for a key that is not named. Sums that agree in it have the same rest.
    other_term: String,
    is_count: bool,
    /// The index of the first sum with this rest. The rest is named after it.
    rest: usize,
    /// The maximum number of rows with which the sum fits into 64 bits; `None` for a count, and if these are too few.
    row_limit: Option<u128>,
}

impl SmtScript<'_> {
    /// Encodes a sum, or a count if there is no path.
    pub(crate) fn sum(&mut self, path: Option<&Path>, rows: &Rows, scope: &TermScope) -> String {
        let place = path.and_then(|path| self.places.of_path(path, &scope.roots.bind(rows.entity)));
        let largest = place.map(|place| self.places.all[place].range).map(|(low, high)| high.max(-low).max(1));
        let row_limit = largest.map(|largest| (INT.1 / largest).unsigned_abs()).filter(|rows| *rows >= MIN_ROW_LIMIT);

        let exact = if self.is_finite {
            let keys = self.named[rows.entity.0].clone();
            let mut terms: Vec<_> = keys.iter().map(|key| self.term(path, rows, scope, key)).collect();
            terms.extend(self.crowd.clone());
            apply("+", "0", &terms)
        } else if self.has_bound_variable() {
            self.refuse("a count or a sum inside another, inside `unique`, `also each` or `also ... when`")
        } else {
            format!("sum{}", self.declare_sum(path, rows, scope, row_limit))
        };

        // A sum stops at the ends of `Int`. A count never gets there, and neither do a few rows with small terms.
        let fits = path.is_none() || self.is_finite && row_limit.is_some();
        if fits { exact } else { clamped(&exact, INT) }
    }

    /// Returns what a key adds to a sum.
    fn term(&mut self, path: Option<&Path>, rows: &Rows, scope: &TermScope, key: &str) -> String {
        let inner = scope.bind(rows.entity, key);
        self.depth += 1;
        let exists = self.read(rows.entity, RowFunction::Exists, key, scope.moment);
        let counts = and(&[exists, self.condition(&rows.condition, true, &inner)]);
        let value = path.map_or_else(|| integer(1), |path| self.scalar(path, &inner));
        self.depth -= 1;
        format!("(ite {counts} {value} 0)")
    }

    /// Returns what a key adds to the rest of a sum. A change of one row names its key. If the step has only such changes, the
    /// rows of the rest are read as they were before it, and so the sums before and after share their rest.
    fn term_of_unnamed_key(&mut self, path: Option<&Path>, rows: &Rows, scope: &TermScope) -> String {
        let is_unchanged = self.changes.iter().all(|change| change.entity != rows.entity || change.only_key.is_some());
        self.unchanged_rest = is_unchanged.then_some(rows.entity);
        let term = self.term(path, rows, scope, SUMMED);
        self.unchanged_rest = None;
        term
    }

    /// Returns the index of a sum, and declares it if it is new.
    fn declare_sum(&mut self, path: Option<&Path>, rows: &Rows, scope: &TermScope, row_limit: Option<u128>) -> usize {
        let entity = rows.entity;
        let term = self.term(path, rows, scope, SUMMED);
        if let Some(known) = self.sums.iter().position(|sum| sum.entity == entity && sum.term == term) {
            return known;
        }

        let other_term = self.term_of_unnamed_key(path, rows, scope);

        let index = self.sums.len();
        let sort = key_sort(self.places, entity);
        self.text +=
            &format!("(define-fun term{index} (({SUMMED} {sort})) Int {term})\n(declare-const sum{index} Int)\n");
        if path.is_none() {
            // No real world has more rows.
            self.assert(&format!("(<= sum{index} {})", i64::MAX));
        }

        let rest = self.sums.iter().position(|sum| sum.entity == entity && sum.other_term == other_term);
        if rest.is_none() {
            self.text += &format!("(define-fun other{index} (({SUMMED} {sort})) Int {other_term})\n");
            self.text += &format!("(declare-const rest{index} Int)\n");
        }
        let is_count = path.is_none();
        self.sums.push(EncodedSum { entity, term, other_term, is_count, rest: rest.unwrap_or(index), row_limit });
        index
    }

    /// Returns true if the script has a count or a sum over an entity.
    pub fn sums_over(&self, entity: EntityId) -> bool {
        self.sums.iter().any(|sum| sum.entity == entity)
    }

    /// Returns true if the script has a sum that is no count.
    pub fn adds_values(&self) -> bool {
        self.sums.iter().any(|sum| !sum.is_count)
    }

    /// Asserts the laws of single sums and of pairs. No key may be named afterwards.
    pub fn relate_sums(&mut self) {
        self.name_shared_keys();
        for (index, EncodedSum { entity, rest, .. }) in self.sums.clone().into_iter().enumerate() {
            self.define_sum(index, entity, rest);
            self.limit_lengths(index, entity);
            // The first sum with this rest has asserted its laws.
            if rest != index {
                continue;
            }

            self.limit_terms_by_rest(entity, rest);
            // A rest is positive only if some term is.
            self.compare_rests(entity, &[rest], &[]);
            for other in self.rests_of(entity).into_iter().filter(|other| *other != rest) {
                self.compare_rests(entity, &[rest], &[other]);
            }
        }
    }

    /// Asserts `sum = rest + term(k1) + term(k2) + ...` for the named keys.
    fn define_sum(&mut self, sum: usize, entity: EntityId, rest: usize) {
        let named = self.named[entity.0].clone();
        let mut terms = vec![format!("rest{rest}")];
        // Two terms can name the same key, whose row counts once.
        for (position, key) in named.iter().enumerate() {
            terms.push(format!("(ite {} 0 (term{sum} {key}))", is_among(key, &named[..position])));
        }
        self.assert(&format!("(= sum{sum} {})", apply("+", "0", &terms)));
    }

    /// Asserts `0 <= rest`, and `term(k) <= rest` for each key that is not named, unless one of these terms is negative.
    fn limit_terms_by_rest(&mut self, entity: EntityId, rest: usize) {
        let within = format!("(or {} (<= (other{rest} {SUMMED}) rest{rest}))", is_among(SUMMED, &self.named[entity.0]));
        let sort = key_sort(self.places, entity);
        let each = format!("(forall (({SUMMED} {sort})) {})", self.with_trigger(&within, entity, SUMMED));
        self.assert_unless(&format!("(and (>= rest{rest} 0) {each})"), entity, &[], &[rest]);
    }

    /// Asserts the laws that few proofs need.
    pub fn relate_sums_further(&mut self) {
        for entity in (0..self.named.len()).map(EntityId) {
            let mut rests = self.rests_of(entity);
            rests.truncate(MAX_PARTS);
            self.compare_parts_with_wholes(entity, &rests);
            self.limit_sums_by_counts(entity, &rests);
        }
        self.compare_sums_across_entities();
    }

    /// Asserts that two rests add up to a third, unless the terms of some key do not.
    fn compare_parts_with_wholes(&mut self, entity: EntityId, rests: &[usize]) {
        for (position, one) in rests.iter().enumerate() {
            for other in &rests[..position] {
                for whole in rests.iter().filter(|whole| *whole != one && *whole != other) {
                    self.compare_rests(entity, &[*one, *other], &[*whole]);
                    self.compare_rests(entity, &[*whole], &[*one, *other]);
                }
            }
        }
    }

    /// Asserts that a sum exceeds one over another entity with the same type of key only if the term of some key does.
    /// A key without a row adds nothing, so both sums range over all values of that type.
    fn compare_sums_across_entities(&mut self) {
        let system = self.places.system;
        let entities: Vec<_> = self.sums.iter().map(|sum| sum.entity).collect();
        for (one, &entity) in entities.iter().enumerate() {
            for (other, &other_entity) in entities.iter().enumerate() {
                if entity != other_entity && system.identity(entity) == system.identity(other_entity) {
                    let key = self.new_key(entity);
                    self.assert(&format!("(or (<= sum{one} sum{other}) (> (term{one} {key}) (term{other} {key})))"));
                }
            }
        }
    }

    /// Notes the number of rows that a comparison of a count with a constant allows, or asks to exceed.
    pub(super) fn note_count_limit(&mut self, order: Comparison, left: &Expr, right: &Expr) {
        if let (Expr::Count(rows), Expr::Literal(Literal::Int(constant))) = (left, right) {
            let excludes_constant = matches!(order, Comparison::Lt | Comparison::Ge);
            let limit = i128::from(*constant) - i128::from(excludes_constant);
            if limit > 1 {
                self.count_limits.insert((rows.entity, limit));
            }
        }
    }

    /// Asserts the pigeonhole principle for the limits of counts: if six bills add up to 1,200, one has at least 200.
    ///
    /// That is true if each key with a positive term is counted. At most `limit` terms are then positive, and so the
    /// rest is at most `limit` times the greatest term.
    fn limit_sums_by_counts(&mut self, entity: EntityId, rests: &[usize]) {
        let limits = self.count_limits.iter().filter(|(of, _)| *of == entity).take(MAX_COUNT_LIMITS);
        // The row of the step is often one of the counted, and is no part of the rest.
        let limits: Vec<_> = limits.flat_map(|(_, limit)| [*limit, limit - 1]).collect();
        let (counts, sums): (Vec<usize>, Vec<usize>) = rests.iter().partition(|rest| self.sums[**rest].is_count);
        if limits.is_empty() || counts.is_empty() {
            return;
        }

        for sum in sums {
            let greatest = self.new_key(entity);
            let is_in_rest = format!("(not {})", is_among(&greatest, &self.named[entity.0]));
            for count in &counts {
                let law_for = |limit: &i128| {
                    let has_share = format!("(and {is_in_rest} (>= (* {limit} (other{sum} {greatest})) rest{sum}))");
                    format!("(or (<= rest{sum} 0) (> rest{count} {limit}) {has_share})")
                };
                let laws = and(&limits.iter().map(law_for).collect::<Vec<_>>());
                let key = self.new_key(entity);
                let is_named = is_among(&key, &self.named[entity.0]);
                let is_uncounted =
                    format!("(and (not {is_named}) (> (other{sum} {key}) 0) (= (other{count} {key}) 0))");
                self.assert(&format!("(or {laws} {is_uncounted})"));
            }
        }
    }

    /// Asserts that the sums of small terms fit into 64 bits. That is true if all values have their types, and the
    /// entities have at most the returned numbers of rows.
    pub fn assume_exact_sums(&mut self) -> RowLimits {
        let mut limits = RowLimits::new();
        for (index, sum) in self.sums.clone().iter().enumerate() {
            if let Some(rows) = sum.row_limit {
                self.assert(&between(&format!("sum{index}"), INT));
                limit_rows(&mut limits, sum.entity, rows);
            }
        }
        limits
    }

    /// Shares named keys between entities with the same type of key. If a sum over orders tests whether an invoice
    /// exists, then each named key of an invoice becomes a named key of an order too.
    fn name_shared_keys(&mut self) {
        let system = self.places.system;
        for (entity, keys) in self.named.clone().iter().enumerate() {
            let identity = system.identity(EntityId(entity));
            let exists = format!("|{}", self.name(EntityId(entity), RowFunction::Exists));
            for sum in self.sums.clone() {
                if system.identity(sum.entity) == identity && sum.term.contains(&exists) {
                    keys.iter().for_each(|key| self.name_key(sum.entity, key));
                }
            }
        }
    }

    /// Lists the different rests of the sums over an entity, each by the index of its first sum.
    fn rests_of(&self, entity: EntityId) -> Vec<usize> {
        (0..self.sums.len())
            .filter(|index| self.sums[*index].entity == entity && self.sums[*index].rest == *index)
            .collect()
    }

    /// Asserts that the rests `low` together are at most the rests `high`, unless the terms of some key are not. An empty
    /// list adds up to 0.
    fn compare_rests(&mut self, entity: EntityId, low: &[usize], high: &[usize]) {
        let [left, right] = [low, high].map(|rests| total(rests, &|rest| format!("rest{rest}")));
        self.assert_unless(&format!("(<= {left} {right})"), entity, low, high);
    }

    /// Asserts a law, unless the terms `low` together exceed the terms `high` at a key that is not named.
    fn assert_unless(&mut self, law: &str, entity: EntityId, low: &[usize], high: &[usize]) {
        let key = self.new_key(entity);
        let [left, right] = [low, high].map(|rests| total(rests, &|rest| format!("(other{rest} {key})")));
        self.assert(&format!("(or {law} (and (not {}) (> {left} {right})))", is_among(&key, &self.named[entity.0])));
    }
}

/// Adds a limit, unless there is a lower one.
pub fn limit_rows(limits: &mut RowLimits, entity: EntityId, rows: u128) {
    let limit = limits.entry(entity).or_insert(rows);
    *limit = rows.min(*limit);
}

fn total(rests: &[usize], term: &dyn Fn(usize) -> String) -> String {
    apply("+", "0", &rests.iter().copied().map(term).collect::<Vec<_>>())
}
