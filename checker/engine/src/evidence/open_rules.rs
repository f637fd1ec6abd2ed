//! Tells the methods which rules are still open in the attempt in progress.
//!
//! An `index` is that of a rule among the declared ones. `timers_advance` is numbered as if it were declared after them.

use super::{Purpose, Setting};
use crate::ledger::{Entry, Ledger};
use crate::rules::row_liveness::RowLiveness;
use crate::rules::{Builtin, Kind, RuleId, TimerRule};

#[derive(Clone, Copy)]
pub(crate) struct OpenRules<'e, 'a> {
    setting: &'a Setting<'a>,
    ledger: &'e Ledger,
    purpose: Purpose<'a>,
}

impl<'e, 'a> OpenRules<'e, 'a> {
    pub(super) fn new(setting: &'a Setting<'a>, ledger: &'e Ledger, purpose: Purpose<'a>) -> Self {
        Self { setting, ledger, purpose }
    }

    fn entry(self, index: usize) -> &'e Entry {
        &self.ledger[RuleId::declared(index)]
    }

    /// Returns true if a path for a rule is wanted. Those of built-in rules cost nothing, so they always are.
    pub(crate) fn accepts_path(self, rule: RuleId) -> bool {
        let entry = &self.ledger[rule];
        let is_wanted = entry.rule.kind == Kind::Builtin || (entry.is_selected && entry.within.is_empty());
        is_wanted && !entry.has_path()
    }

    /// Returns true if a path for a rule is wanted, and no proof excludes it.
    pub(crate) fn is_undecided(self, rule: RuleId) -> bool {
        self.accepts_path(rule) && self.ledger.proof(rule).is_none()
    }

    /// Returns true if a rule claims safety in all worlds, and no path breaks it.
    pub(crate) fn is_unbroken(self, index: usize) -> bool {
        let entry = self.entry(index);
        let is_safety = matches!(entry.rule.kind, Kind::Always | Kind::Never | Kind::Builtin);
        is_safety && entry.claims_all_worlds && !entry.has_path()
    }

    /// Returns true for an open safety rule.
    pub(crate) fn is_safety(self, index: usize) -> bool {
        self.is_unbroken(index) && self.entry(index).is_selected && self.ledger.proof(RuleId::declared(index)).is_none()
    }

    pub(crate) fn has_safety(self) -> bool {
        (0..self.setting.declared_system.rules.len()).chain(self.timer_rule()).any(|index| self.is_safety(index))
    }

    /// Returns the index of `timers_advance`, if the system has timers and the caller wants a verdict on it.
    pub(crate) fn timer_rule(self) -> Option<usize> {
        let system = self.setting.declared_system;
        let is_wanted = self.purpose.knows_history() && system.has_timers();
        is_wanted.then_some(system.rules.len() + TimerRule::TimersAdvance as usize)
    }

    /// Returns true for an open liveness rule. Its proof counts only once a path has reached its premise.
    pub(crate) fn is_liveness(self, index: usize) -> bool {
        let entry = self.entry(index);
        let is_proved = self.ledger.proof(entry.id).is_some() && entry.is_exercised();
        entry.rule.kind == Kind::Eventually && self.accepts_path(entry.id) && !is_proved
    }

    /// Lists the indices of the open liveness rules.
    pub(crate) fn liveness(self) -> impl Iterator<Item = usize> {
        (0..self.setting.declared_system.rules.len()).filter(move |index| self.is_liveness(*index))
    }

    pub(crate) fn has_liveness(self) -> bool {
        self.liveness().next().is_some()
    }

    /// Lists the open rules of the form `all x in E: P leads to Q`.
    pub(crate) fn leads_to(self) -> Vec<RowLiveness<'a>> {
        self.liveness().filter_map(|index| RowLiveness::of_leads_to(self.setting.declared_system, index)).collect()
    }

    /// Lists those of them whose conditions read only the row.
    pub(crate) fn row_liveness(self) -> Vec<RowLiveness<'a>> {
        self.leads_to().into_iter().filter(|rule| !rule.reads_other_rows()).collect()
    }

    /// Returns true if an entity is `resettable` without `within`, and that is open.
    pub(crate) fn has_reset(self) -> bool {
        let entry = &self.ledger[Builtin::RowsComeBack.into()];
        entry.claims_all_worlds && entry.is_selected && self.is_undecided(entry.id)
    }

    /// Returns true for an open rule of any kind.
    pub(crate) fn contains(self, rule: RuleId) -> bool {
        match rule.0.checked_sub(Builtin::ALL.len()) {
            Some(index) => self.is_safety(index) || self.is_liveness(index),
            None => rule == Builtin::RowsComeBack.into() && self.has_reset(),
        }
    }
}
