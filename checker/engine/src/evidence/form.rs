//! Sorts the rules by the kind of evidence that decides them, and tells which safety rules are still open.
//!
//! A rule is *open* while it has neither a proof nor a counterexample. Some functions take the `index` of a rule among
//! the declared ones. The two built-in rules about timers are numbered as if they were declared after all others.

use super::Evidence;
use crate::rules::{Builtin, RuleId, RuleRef, TimerRule, rules_of};
use selvedge_spec::ir::{Rule, RuleKind};

/// The kind of evidence that decides a rule.
#[derive(Clone, Copy, PartialEq)]
pub(super) enum RuleForm {
    /// A proof, or a counterexample.
    Safety,
    /// An example, or a proof that there is none.
    Reachability,
    /// For a liveness rule, a proof or a fair run that waits forever.
    Progress,
    /// A check within a bound, for this reason.
    Bounded(&'static str),
}

impl Evidence<'_> {
    /// Returns true if a proof or a counterexample decides a rule.
    pub(super) fn is_safety_rule(&self, rule: RuleId) -> bool {
        self.form(rule) == RuleForm::Safety
    }

    /// Returns true if the declared rule at `index` claims safety beyond all bounds, and no path breaks it.
    pub(crate) fn is_unbroken(&self, index: usize) -> bool {
        let rule = RuleId::declared(index);
        self.is_safety_rule(rule) && !self.has_path(rule)
    }

    /// Returns true if a declared safety rule is selected, and has neither a proof nor a counterexample.
    pub(crate) fn is_open(&self, index: usize) -> bool {
        let evidence = &self.rules[RuleId::declared(index).0];
        self.is_unbroken(index) && !evidence.is_proof() && !evidence.is_skipped
    }

    /// Returns true for a rule of any form that needs a proof, and has neither that nor a counterexample.
    pub(crate) fn lacks_proof(&self, id: RuleId) -> bool {
        match id.rule() {
            RuleRef::Builtin(builtin) => builtin == Builtin::RowsComeBack && self.has_open_reset(),
            RuleRef::Declared(index) if self.setting.declared_rule(id).is_none() => self.is_open(index),
            RuleRef::Declared(index) => self.is_open(index) || self.is_open_liveness(index),
        }
    }

    pub(crate) fn has_open_rule(&self) -> bool {
        (0..self.setting.declared_system.rules.len()).chain(self.timer_rule()).any(|rule| self.is_open(rule))
    }

    /// Lists those of the built-in and declared safety rules whose names pass a test.
    pub(super) fn safety_rules(&self, is_listed: &dyn Fn(&str) -> bool) -> Vec<RuleId> {
        let rules =
            rules_of(self.setting.declared_system).into_iter().enumerate().filter(|(_, rule)| is_listed(&rule.name));
        rules.map(|(index, _)| RuleId(index)).filter(|rule| self.is_safety_rule(*rule)).collect()
    }

    /// Returns the index that `timers_advance` has after the declared rules, if the induction is to prove it.
    ///
    /// Only a full report has a verdict on that built-in rule. A caller who uses the induction alone does not ask for it.
    pub(crate) fn timer_rule(&self) -> Option<usize> {
        let system = self.setting.declared_system;
        (self.is_part_of_check && system.has_timers()).then_some(system.rules.len() + TimerRule::TimersAdvance as usize)
    }

    /// Returns the form of a rule. That of a declared rule can change when a path or a ranking function is found.
    pub(super) fn form(&self, id: RuleId) -> RuleForm {
        if let Some(declared) = self.setting.declared_rule(id) {
            return self.form_of_declared(id, declared);
        }
        if TimerRule::of(self.setting.declared_system, id) == Some(TimerRule::TimePasses) {
            return RuleForm::Bounded("only a bound limits the delays");
        }

        match id.rule() {
            RuleRef::Builtin(Builtin::RowsComeBack) if self.rules[id.0].is_exhausted => RuleForm::Progress,
            RuleRef::Builtin(Builtin::RowsComeBack) => {
                RuleForm::Bounded("`resettable` is proved only for independent rows whose inputs have few values")
            }
            RuleRef::Builtin(
                Builtin::EveryOutcomeReached
                | Builtin::EveryMoveReached
                | Builtin::EveryStateReached
                | Builtin::EveryCellReached,
            ) => RuleForm::Reachability,
            _ => RuleForm::Safety,
        }
    }

    fn form_of_declared(&self, id: RuleId, declared: &Rule) -> RuleForm {
        let evidence = &self.rules[id.0];
        match declared.kind {
            _ if !declared.within.is_empty() => RuleForm::Bounded("the rule names its bounds"),
            // A liveness rule is left to a bound until a proof or a counterexample has been found.
            RuleKind::Eventually if evidence.rank.is_some() || evidence.is_exhausted || self.has_path(id) => {
                RuleForm::Progress
            }
            RuleKind::Eventually => {
                RuleForm::Bounded("a rank needs Z3, and `P leads to Q` about each row with a fair command or a timer")
            }
            RuleKind::Always | RuleKind::Never => RuleForm::Safety,
            RuleKind::Reach | RuleKind::Hazard => RuleForm::Reachability,
        }
    }
}
