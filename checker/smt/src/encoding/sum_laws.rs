//! Asserts the *laws* of counts and sums over rows: axioms that are true of any world with finitely many rows.
//!
//! A key is *named* if the script has a term for it, such as the key in the input of the command. A sum is the terms of
//! the named keys, plus an unknown *rest* for all other keys. `sums.rs` has declared these names:
//!
//! - `sum0` is the sum with the index 0, and the function `term0` gives the summand of any key.
//! - `rest0` is the rest with the `RestId` 0, and the function `other0` gives the summand of a key that is not named.
//!
//! Several sums can share a rest. If a step confirms the booking `k`, the counts of confirmed bookings before and after it
//! are `sum0 = rest0 + term0(k)` and `sum1 = rest0 + term1(k)`, and there is no `rest1`.
//!
//! Most laws have the form "`rest0 <= rest2`, unless `other0(c) > other2(c)` for a key `c` that is not named". The witness
//! `c` is a new constant from `new_key`, which does not make it a named key.
//!
//! A caller encodes all its formulas, then calls [`SmtScript::relate_sums`], and then perhaps
//! [`SmtScript::relate_sums_further`]. The laws exclude no real world. They do not determine a sum, so a model may be no
//! real world.

use super::records::key_sort;
use super::script::{RowFunction, SmtScript, is_among};
use super::sums::{RestId, SUMMED};
use super::{and, apply};
use selvedge_spec::ir::EntityId;

/// The maximum number of rests of one entity that are compared in threes, as two parts and their whole. These
/// comparisons grow with the cube of their number.
const MAX_PARTS: usize = 6;

/// The maximum number of limits on the counts of one entity that also limit its sums.
const MAX_COUNT_LIMITS: usize = 3;

impl SmtScript<'_> {
    /// Asserts the laws of single sums and of pairs. No key may be named afterwards, since that would change what the
    /// rests stand for.
    pub fn relate_sums(&mut self) {
        self.name_shared_keys();
        for sum in self.sums.all().to_vec() {
            self.define_sum(sum.index, sum.entity, sum.rest);
            self.limit_lengths(sum.index, sum.entity);
            // A shared rest gets its laws only once, with the first sum that has it.
            if sum.has_new_rest() {
                self.assert_laws_of_rest(sum.entity, sum.rest);
            }
        }
    }

    /// Shares named keys between entities with the same type of key. If a sum over orders tests whether an invoice
    /// exists, then each named key of an invoice becomes a named key of an order too.
    fn name_shared_keys(&mut self) {
        let system = self.places.system;
        for (entity, keys) in self.named.clone().iter().enumerate() {
            let identity = system.identity(EntityId(entity));
            let exists = self.name(EntityId(entity), RowFunction::Exists);
            for sum in self.sums.all().to_vec() {
                if system.identity(sum.entity) == identity && sum.applies(&exists) {
                    keys.iter().for_each(|key| self.name_key(sum.entity, key));
                }
            }
        }
    }

    /// Asserts `sum = rest + term(k1) + term(k2) + ...` for the named keys.
    fn define_sum(&mut self, sum: usize, entity: EntityId, rest: RestId) {
        let named = self.named[entity.0].clone();
        let mut terms = vec![format!("rest{rest}")];
        // Two terms can name the same key, whose row counts once.
        for (position, key) in named.iter().enumerate() {
            terms.push(format!("(ite {} 0 (term{sum} {key}))", is_among(key, &named[..position])));
        }
        self.assert(&format!("(= sum{sum} {})", apply("+", "0", &terms)));
    }

    fn assert_laws_of_rest(&mut self, entity: EntityId, rest: RestId) {
        self.limit_terms_by_rest(entity, rest);
        // A rest is positive only if some term is.
        self.compare_rests(entity, &[rest], &[]);
        for other in self.sums.rests_of(entity).into_iter().filter(|other| *other != rest) {
            self.compare_rests(entity, &[rest], &[other]);
        }
    }

    /// Asserts `0 <= rest`, and `term(k) <= rest` for each key that is not named, unless one of these terms is negative.
    fn limit_terms_by_rest(&mut self, entity: EntityId, rest: RestId) {
        let within = format!("(or {} (<= (other{rest} {SUMMED}) rest{rest}))", is_among(SUMMED, &self.named[entity.0]));
        let sort = key_sort(self.places, entity);
        let each = format!("(forall (({SUMMED} {sort})) {})", self.with_trigger(&within, entity, SUMMED));
        // The total of an empty list of terms is 0, which exceeds a term exactly if that is negative.
        let no_terms = [];
        self.assert_unless_terms_exceed(&format!("(and (>= rest{rest} 0) {each})"), entity, &no_terms, &[rest]);
    }

    /// Asserts the laws that few proofs need.
    pub fn relate_sums_further(&mut self) {
        for entity in (0..self.named.len()).map(EntityId) {
            let mut rests = self.sums.rests_of(entity);
            rests.truncate(MAX_PARTS);
            self.compare_parts_with_wholes(entity, &rests);
            self.limit_sums_by_counts(entity, &rests);
        }
        self.compare_sums_across_entities();
    }

    /// Asserts that two rests add up to a third, unless the terms of some key do not.
    fn compare_parts_with_wholes(&mut self, entity: EntityId, rests: &[RestId]) {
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
        let entities: Vec<_> = self.sums.all().iter().map(|sum| sum.entity).collect();
        for (one, &entity) in entities.iter().enumerate() {
            for (other, &other_entity) in entities.iter().enumerate() {
                if entity != other_entity && system.identity(entity) == system.identity(other_entity) {
                    let key = self.new_key(entity);
                    self.assert(&format!("(or (<= sum{one} sum{other}) (> (term{one} {key}) (term{other} {key})))"));
                }
            }
        }
    }

    /// Asserts the pigeonhole principle for the limits of counts: if six bills add up to 1,200, one has at least 200.
    fn limit_sums_by_counts(&mut self, entity: EntityId, rests: &[RestId]) {
        let limits = self.sums.count_limits_of(entity).take(MAX_COUNT_LIMITS);
        // The row of the step is often one of the counted, and is no part of the rest.
        let limits: Vec<_> = limits.flat_map(|limit| [limit, limit - 1]).collect();
        let (rests_of_counts, rests_of_sums): (Vec<RestId>, Vec<RestId>) =
            rests.iter().partition(|rest| self.sums.is_rest_of_count(**rest));
        if limits.is_empty() || rests_of_counts.is_empty() {
            return;
        }

        for sum_rest in rests_of_sums {
            let greatest = self.new_key(entity);
            for &count_rest in &rests_of_counts {
                self.assert_pigeonhole_law(entity, sum_rest, count_rest, &limits, &greatest);
            }
        }
    }

    /// Asserts this law for the rest `s` of a sum and the rest `c` of a count, with the first line once for each limit:
    ///
    /// ```text
    /// (rest_s <= 0 || rest_c > limit || !named(greatest) && limit * other_s(greatest) >= rest_s)
    ///     || !named(uncounted) && other_s(uncounted) > 0 && other_c(uncounted) == 0
    /// ```
    ///
    /// If a key with a positive term is not counted, it is the witness `uncounted`. Otherwise at most `rest_c` terms are
    /// positive, so `rest_s` is at most `rest_c` times the greatest term, whose key is the witness `greatest`. That key
    /// does not depend on the count or the limit, so all laws of one sum can share it.
    fn assert_pigeonhole_law(
        &mut self,
        entity: EntityId,
        sum_rest: RestId,
        count_rest: RestId,
        limits: &[i128],
        greatest: &str,
    ) {
        let uncounted = self.new_key(entity);
        let [greatest_is_unnamed, uncounted_is_unnamed] =
            [greatest, &uncounted].map(|key| format!("(not {})", is_among(key, &self.named[entity.0])));

        let law_for = |limit: &i128| {
            let has_share = format!("(>= (* {limit} (other{sum_rest} {greatest})) rest{sum_rest})");
            format!("(or (<= rest{sum_rest} 0) (> rest{count_rest} {limit}) (and {greatest_is_unnamed} {has_share}))")
        };
        let laws = and(&limits.iter().map(law_for).collect::<Vec<_>>());

        let adds_to_sum = format!("(> (other{sum_rest} {uncounted}) 0)");
        let is_not_counted = format!("(= (other{count_rest} {uncounted}) 0)");
        self.assert(&format!("(or {laws} (and {uncounted_is_unnamed} {adds_to_sum} {is_not_counted}))"));
    }

    /// Asserts that the rests `low` together are at most the rests `high`, unless the terms of some key are not. An empty
    /// list adds up to 0.
    fn compare_rests(&mut self, entity: EntityId, low: &[RestId], high: &[RestId]) {
        let [left, right] = [low, high].map(|rests| total(rests, &|rest| format!("rest{rest}")));
        self.assert_unless_terms_exceed(&format!("(<= {left} {right})"), entity, low, high);
    }

    /// Asserts a law, unless the terms `low` together exceed the terms `high` at a key that is not named.
    fn assert_unless_terms_exceed(&mut self, law: &str, entity: EntityId, low: &[RestId], high: &[RestId]) {
        let key = self.new_key(entity);
        let [left, right] = [low, high].map(|rests| total(rests, &|rest| format!("(other{rest} {key})")));
        self.assert(&format!("(or {law} (and (not {}) (> {left} {right})))", is_among(&key, &self.named[entity.0])));
    }
}

fn total(rests: &[RestId], term: &dyn Fn(RestId) -> String) -> String {
    apply("+", "0", &rests.iter().copied().map(term).collect::<Vec<_>>())
}
