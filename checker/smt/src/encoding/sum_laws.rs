//! Asserts the laws of counts and sums over rows, which are true of any world with finitely many rows.
//!
//! In the examples, `term0(k)` is what the key `k` adds to `sum0`, and `other0(k)` is what it adds to `rest0` if it is
//! not named.
//!
//! Several sums can share a rest. If a step confirms the booking `k`, the counts of confirmed bookings before and after it
//! are `sum0 = rest0 + term0(k)` and `sum1 = rest0 + term1(k)`, and there is no `rest1`.
//!
//! Most laws have the form "`rest0 <= rest2`, unless `other0(c) > other2(c)` for a key `c` that is not named". The witness
//! `c` is a new constant from `new_key`, which does not make it a named key.
//!
//! The laws exclude no real world. They do not determine a sum, so a model may be no real world.

use super::list_laws::ListLaws;
use super::signature::RowFunction;
use super::sums::{EncodedSum, EncodedSums, RestId, SUMMED};
use super::text::SmtText;
use super::tuples::{key_sort, new_key};
use super::world::Worlds;
use super::{and, apply, is_among};
use selvedge_spec::ir::EntityId;

/// The maximum number of rests of one entity that are compared in threes, as two parts and their whole. These
/// comparisons grow with the cube of their number.
const MAX_PARTS: usize = 6;

/// The maximum number of count limits of one entity that also limit its sums. A *count limit* is a number of rows with
/// which some condition compares a count, such as 6 in "there are at most 6 bills".
const MAX_COUNT_LIMITS: usize = 3;

/// The keys that the rests of each entity cover, as `SmtScript::relate_sums` has fixed them.
pub struct RestDomains(Vec<RestDomain>);

/// The keys that the rests of one entity cover: all but the `named` ones.
struct RestDomain {
    entity: EntityId,
    named: Vec<String>,
}

impl RestDomain {
    /// States that a key belongs to the rests.
    fn covers(&self, key: &str) -> String {
        format!("(not {})", is_among(key, &self.named))
    }
}

/// Asserts the laws of the sums that a script has declared.
pub(super) struct SumLaws<'s, 'a> {
    pub(super) text: &'s mut SmtText,
    pub(super) worlds: &'s mut Worlds<'a>,
    pub(super) sums: &'s EncodedSums,
}

impl SumLaws<'_, '_> {
    /// Fixes the keys that the rests cover, and asserts the laws of single sums and of pairs.
    pub(super) fn relate_sums(&mut self) -> RestDomains {
        self.name_shared_keys();
        let domain_of = |(entity, named)| RestDomain { entity: EntityId(entity), named };
        let domains: Vec<_> = self.worlds.domain.named.iter().cloned().enumerate().map(domain_of).collect();

        for sum in self.sums.all() {
            self.define_sum(sum);
            ListLaws { text: self.text, worlds: self.worlds }.limit_lengths(sum);
            // A shared rest gets its laws only once, with the first sum that has it.
            if sum.has_new_rest() {
                self.assert_laws_of_rest(&domains[sum.entity.0], sum.rest);
            }
        }
        RestDomains(domains)
    }

    /// Shares named keys between entities with the same type of key. If a sum over orders tests whether an invoice
    /// exists, then each named key of an invoice becomes a named key of an order too.
    fn name_shared_keys(&mut self) {
        let system = self.worlds.signature.places.system;
        for (entity, keys) in self.worlds.domain.named.clone().iter().enumerate() {
            let identity = system.identity(EntityId(entity));
            let exists = self.worlds.name(EntityId(entity), RowFunction::Exists);
            for sum in self.sums.all() {
                if system.identity(sum.entity) == identity && sum.applies(&exists) {
                    keys.iter().for_each(|key| self.worlds.domain.name_key(sum.entity, key));
                }
            }
        }
    }

    /// Asserts `sum = rest + term(k1) + term(k2) + ...` for the named keys.
    fn define_sum(&mut self, sum: &EncodedSum) {
        let named = &self.worlds.domain.named[sum.entity.0];
        let mut terms = vec![sum.rest.total()];
        for (position, key) in named.iter().enumerate() {
            // Two terms can name the same key, whose row counts once.
            let is_repeat = is_among(key, &named[..position]);
            terms.push(format!("(ite {is_repeat} 0 {})", sum.term_of(key)));
        }
        self.text.assert(&format!("(= {} {})", sum.total(), apply("+", "0", &terms)));
    }

    fn assert_laws_of_rest(&mut self, domain: &RestDomain, rest: RestId) {
        self.limit_terms_by_rest(domain, rest);
        // A rest is positive only if some term is.
        self.compare_rests(domain, &[rest], &[]);
        for other in self.sums.rests_of(domain.entity).into_iter().filter(|other| *other != rest) {
            self.compare_rests(domain, &[rest], &[other]);
        }
    }

    /// Asserts `0 <= rest`, and `term(k) <= rest` for each key that is not named, unless one of these terms is negative.
    fn limit_terms_by_rest(&mut self, domain: &RestDomain, rest: RestId) {
        let total = rest.total();
        // `SUMMED` is the name of the solver's variable for `k`.
        let is_named = is_among(SUMMED, &domain.named);
        let is_within = format!("(or {is_named} (<= {} {total}))", rest.term_of(SUMMED));
        let sort = key_sort(self.worlds.signature.places, domain.entity);
        let each_is_within =
            format!("(forall (({SUMMED} {sort})) {})", self.worlds.with_trigger(&is_within, domain.entity, SUMMED));

        let witness = self.new_key(domain.entity);
        let has_negative_term = format!("(and {} (> 0 {}))", domain.covers(&witness), rest.term_of(&witness));
        self.text.assert(&format!("(or (and (>= {total} 0) {each_is_within}) {has_negative_term})"));
    }

    /// Asserts the laws that few proofs need.
    pub(super) fn relate_sums_further(&mut self, domains: &RestDomains) {
        for domain in &domains.0 {
            let mut rests = self.sums.rests_of(domain.entity);
            rests.truncate(MAX_PARTS);
            self.compare_parts_with_wholes(domain, &rests);
            self.limit_sums_by_counts(domain, &rests);
        }
        self.compare_sums_across_entities();
    }

    /// Asserts that two rests add up to a third, unless the terms of some key do not.
    fn compare_parts_with_wholes(&mut self, domain: &RestDomain, rests: &[RestId]) {
        for (position, one) in rests.iter().enumerate() {
            for other in &rests[..position] {
                for whole in rests.iter().filter(|whole| *whole != one && *whole != other) {
                    self.compare_rests(domain, &[*one, *other], &[*whole]);
                    self.compare_rests(domain, &[*whole], &[*one, *other]);
                }
            }
        }
    }

    /// Asserts that a sum exceeds one over another entity with the same type of key only if the term of some key does.
    /// A key without a row adds nothing, so both sums range over all values of that type.
    fn compare_sums_across_entities(&mut self) {
        let system = self.worlds.signature.places.system;
        let sums = self.sums.all();
        for one in sums {
            for other in sums {
                if one.entity != other.entity && system.identity(one.entity) == system.identity(other.entity) {
                    let witness = self.new_key(one.entity);
                    let has_greater_term = format!("(> {} {})", one.term_of(&witness), other.term_of(&witness));
                    self.text.assert(&format!("(or (<= {} {}) {has_greater_term})", one.total(), other.total()));
                }
            }
        }
    }

    /// Asserts the pigeonhole principle for the limits of counts: if six bills add up to 1,200, one has at least 200.
    fn limit_sums_by_counts(&mut self, domain: &RestDomain, rests: &[RestId]) {
        let limits = self.sums.count_limits_of(domain.entity).take(MAX_COUNT_LIMITS);
        // The row of the step is named, and is often one of the six bills. The rest then has only five.
        let limits: Vec<_> = limits.flat_map(|limit| [limit, limit - 1]).collect();
        let (rests_of_counts, rests_of_sums): (Vec<RestId>, Vec<RestId>) =
            rests.iter().partition(|rest| self.sums.is_rest_of_count(**rest));
        if limits.is_empty() || rests_of_counts.is_empty() {
            return;
        }

        for sum_rest in rests_of_sums {
            let greatest = self.new_key(domain.entity);
            for &count_rest in &rests_of_counts {
                self.assert_pigeonhole_law(domain, sum_rest, count_rest, &limits, &greatest);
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
        domain: &RestDomain,
        sum_rest: RestId,
        count_rest: RestId,
        limits: &[i128],
        greatest: &str,
    ) {
        let uncounted = self.new_key(domain.entity);
        let sum = sum_rest.total();
        let count = count_rest.total();

        let greatest_is_unnamed = domain.covers(greatest);
        let law_for = |limit: &i128| {
            let has_share = format!("(>= (* {limit} {}) {sum})", sum_rest.term_of(greatest));
            format!("(or (<= {sum} 0) (> {count} {limit}) (and {greatest_is_unnamed} {has_share}))")
        };
        let laws = and(&limits.iter().map(law_for).collect::<Vec<_>>());

        let uncounted_is_unnamed = domain.covers(&uncounted);
        let adds_to_sum = format!("(> {} 0)", sum_rest.term_of(&uncounted));
        let is_not_counted = format!("(= {} 0)", count_rest.term_of(&uncounted));
        self.text.assert(&format!("(or {laws} (and {uncounted_is_unnamed} {adds_to_sum} {is_not_counted}))"));
    }

    /// Asserts that the rests `low` together are at most the rests `high`, unless the terms of some key are not. An empty
    /// list adds up to 0.
    fn compare_rests(&mut self, domain: &RestDomain, low: &[RestId], high: &[RestId]) {
        let totals_are_ordered = format!("(<= {} {})", added_totals(low), added_totals(high));

        let witness = self.new_key(domain.entity);
        let terms_are_not = format!("(> {} {})", added_terms(low, &witness), added_terms(high, &witness));
        self.text.assert(&format!("(or {totals_are_ordered} (and {} {terms_are_not}))", domain.covers(&witness)));
    }

    /// Declares a key without naming it.
    fn new_key(&mut self, entity: EntityId) -> String {
        new_key(self.text, self.worlds.signature.places, entity)
    }
}

fn added_totals(rests: &[RestId]) -> String {
    apply("+", "0", &rests.iter().map(|rest| rest.total()).collect::<Vec<_>>())
}

fn added_terms(rests: &[RestId], key: &str) -> String {
    apply("+", "0", &rests.iter().map(|rest| rest.term_of(key)).collect::<Vec<_>>())
}
