//! Rule indices.

use crate::rules::Builtin;

/// The index of a rule among all rules of a check. Built-in rules come first, then the declared ones, and last the
/// built-in rules about timers.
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
    #[inline]
    #[must_use]
    pub fn declared(index: usize) -> Self {
        Self(Builtin::ALL.len() + index)
    }

    /// Returns the rule to which this ID refers. For a [`TimerRule`](super::TimerRule), the result is `Declared` with
    /// an index past the last declared rule.
    #[inline]
    #[must_use]
    pub fn rule(self) -> RuleRef {
        Builtin::ALL
            .get(self.0)
            .map_or_else(|| RuleRef::Declared(self.0 - Builtin::ALL.len()), |rule| RuleRef::Builtin(*rule))
    }
}

impl From<usize> for RuleId {
    #[inline]
    fn from(index: usize) -> Self {
        Self(index)
    }
}

impl From<Builtin> for RuleId {
    #[inline]
    fn from(rule: Builtin) -> Self {
        Self(rule.index())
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
}
