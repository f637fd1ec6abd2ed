//! Rule indices and sets of rules.

use crate::rules::Builtin;

/// The index of a rule among all rules of a check. Built-in rules come first, then the declared ones.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct RuleId(pub usize);

/// The rule to which a [`RuleId`] refers.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum RuleRef {
    /// A built-in rule.
    Builtin(Builtin),
    /// The declared rule with this index in the declaration.
    Declared(usize),
}

impl RuleId {
    /// Returns the ID of the declared rule with this index in the declaration.
    #[must_use]
    pub fn declared(index: usize) -> Self {
        Self(Builtin::ALL.len() + index)
    }

    /// Returns the rule to which this ID refers, unless it is a [`TimerRule`](super::TimerRule).
    #[must_use]
    pub fn rule(self) -> RuleRef {
        Builtin::ALL
            .get(self.0)
            .map_or_else(|| RuleRef::Declared(self.0 - Builtin::ALL.len()), |rule| RuleRef::Builtin(*rule))
    }
}

impl From<usize> for RuleId {
    fn from(index: usize) -> Self {
        Self(index)
    }
}

impl From<Builtin> for RuleId {
    fn from(rule: Builtin) -> Self {
        Self(rule.index())
    }
}

/// A set of rules, stored as one bit for each rule of a check.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub(crate) struct RuleSet {
    first: u64,
    /// The rules beyond the first 64. Most checks have none, and then a set needs no allocation.
    more: Option<Box<[u64]>>,
}

impl RuleSet {
    /// Creates an empty set for a check with this number of rules.
    #[inline]
    pub(crate) fn new(rules: usize) -> Self {
        Self { first: 0, more: (rules > 64).then(|| vec![0; rules.div_ceil(64) - 1].into()) }
    }

    fn word(&mut self, index: usize) -> &mut u64 {
        if index < 64 { &mut self.first } else { &mut self.more.as_deref_mut().unwrap_or_default()[index / 64 - 1] }
    }

    /// Adds a rule, and returns true if the set did not contain it.
    pub(crate) fn insert(&mut self, rule: impl Into<RuleId>) -> bool {
        let RuleId(index) = rule.into();
        let is_new = !self.contains(index);
        *self.word(index) |= 1 << (index % 64);
        is_new
    }

    /// Removes a rule.
    pub(crate) fn remove(&mut self, rule: impl Into<RuleId>) {
        let RuleId(index) = rule.into();
        *self.word(index) &= !(1 << (index % 64));
    }

    /// Returns true if the set contains a rule.
    pub(crate) fn contains(&self, rule: impl Into<RuleId>) -> bool {
        let RuleId(index) = rule.into();
        let word = if index < 64 { self.first } else { self.more.as_deref().unwrap_or_default()[index / 64 - 1] };
        word >> (index % 64) & 1 == 1
    }

    /// Adds the rules of another set.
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
    fn builtin_rules_come_before_declared_ones() {
        assert_eq!(RuleId::from(Builtin::OneOutcome).rule(), RuleRef::Builtin(Builtin::OneOutcome));
        assert_eq!(RuleId::declared(2).rule(), RuleRef::Declared(2));
        assert_eq!(RuleId::declared(0).0, Builtin::ALL.len());
    }

    #[test]
    fn a_set_may_span_several_words() {
        let (mut one, mut other) = (RuleSet::new(130), RuleSet::new(130));
        assert!(one.insert(0) && one.insert(129) && !one.insert(129));
        assert!(other.insert(64));
        one.extend(&other);
        let rules: Vec<usize> = (0..130).filter(|rule| one.contains(*rule)).collect();
        assert_eq!(rules, [0, 64, 129]);
    }
}
