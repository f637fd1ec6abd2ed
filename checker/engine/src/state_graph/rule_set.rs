//! Sets of rules.
//!
//! Searches copy these sets often. `fixedbitset` would allocate for each copy, also for a single word.

use selvedge_report::rules::RuleId;

const WORD_BITS: usize = 64;

/// The bit of a rule within its word.
fn mask(index: usize) -> u64 {
    1 << (index % WORD_BITS)
}

/// A set of rules, stored as one bit for each rule of a check.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(crate) struct RuleSet {
    first: u64,
    /// The rules beyond the first 64. Most checks have none, and then a set needs no allocation.
    more: Option<Box<[u64]>>,
}

impl RuleSet {
    /// Creates an empty set for a check with this number of rules.
    #[inline]
    pub(crate) fn new(rules: usize) -> Self {
        let more = if rules > WORD_BITS { Some(vec![0; rules.div_ceil(WORD_BITS) - 1].into()) } else { None };
        Self { first: 0, more }
    }

    fn word(&mut self, index: usize) -> &mut u64 {
        if index < WORD_BITS {
            &mut self.first
        } else {
            &mut self.more.as_deref_mut().unwrap_or_default()[index / WORD_BITS - 1]
        }
    }

    /// Adds a rule, and returns true if the set did not contain it.
    pub(crate) fn insert(&mut self, rule: impl Into<RuleId>) -> bool {
        let RuleId(index) = rule.into();
        let is_new = !self.contains(index);
        *self.word(index) |= mask(index);
        is_new
    }

    /// Removes a rule.
    pub(crate) fn remove(&mut self, rule: impl Into<RuleId>) {
        let RuleId(index) = rule.into();
        *self.word(index) &= !mask(index);
    }

    /// Returns true if the set contains a rule.
    pub(crate) fn contains(&self, rule: impl Into<RuleId>) -> bool {
        let RuleId(index) = rule.into();
        let word = if index < WORD_BITS {
            self.first
        } else {
            self.more.as_deref().unwrap_or_default()[index / WORD_BITS - 1]
        };
        word & mask(index) != 0
    }

    /// Adds the rules of another set, which must have been created for the same number of rules.
    #[inline]
    pub(crate) fn extend(&mut self, other: &Self) {
        self.first |= other.first;
        if let (Some(own), Some(other)) = (&mut self.more, &other.more) {
            own.iter_mut().zip(other).for_each(|(word, more)| *word |= more);
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_set_may_span_several_words() {
        let mut one = RuleSet::new(130);
        let mut other = RuleSet::new(130);
        assert!(one.insert(0) && one.insert(129) && !one.insert(129));
        assert!(other.insert(64));
        one.extend(&other);
        let rules: Vec<usize> = (0..130).filter(|rule| one.contains(*rule)).collect();
        assert_eq!(rules, [0, 64, 129]);
    }
}
