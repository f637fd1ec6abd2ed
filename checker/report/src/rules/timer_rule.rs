//! The built-in rules that only a system with timers has.

use crate::rules::RuleId;
use selvedge_spec::ir::{System, TIMER_RULES};

/// A rule that every system with a `due` command must satisfy. These rules come after the declared ones.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum TimerRule {
    /// The step of a timer ends or postpones its own `due`.
    TimersAdvance,
    /// The assumed delays never stop time.
    TimePasses,
}

impl TimerRule {
    /// Every such rule, in the order of the report.
    pub const ALL: [Self; 2] = [Self::TimersAdvance, Self::TimePasses];

    /// Returns the rule's name.
    #[must_use]
    pub fn name(self) -> &'static str {
        TIMER_RULES[self as usize]
    }

    /// Returns the rule's text.
    #[must_use]
    pub fn says(self) -> &'static str {
        match self {
            Self::TimersAdvance => "The step of a timer ends its own `due`, or moves it to a later instant.",
            Self::TimePasses => "The assumed delays never stop time: timers with a delay of 0 do not stay due forever.",
        }
    }

    /// Returns the rule's index among all rules of a system with timers.
    #[must_use]
    pub fn id(self, system: &System) -> RuleId {
        RuleId::declared(system.rules.len() + self as usize)
    }

    /// Returns the rule with this index, if it is one of these.
    #[must_use]
    pub fn of(system: &System, id: RuleId) -> Option<Self> {
        Self::ALL.into_iter().find(|rule| rule.id(system) == id)
    }
}
