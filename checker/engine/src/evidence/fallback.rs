//! Falls back on a search within a bound for the rules that the methods without a bound leave undecided.
//!
//! The plan asks [`Evidence::rules_for_bound`] whether such a search is needed, and passes its report to
//! [`Evidence::fall_back_on`]. The bound is a declared one, or else one that the checker has derived for liveness.
//!
//! For example, a safety rule that is neither proved nor refuted is incomplete. If it holds in the bound `small`, it
//! is reported as holding there. The *scope* of a verdict says how far it reaches: it names that bound, and has one of
//! these *extents*.
//!
//! | extent | the verdict rests on |
//! |---|---|
//! | `Unbounded` | a proof |
//! | `Example` | a path that decides the rule |
//! | `Bound` | the search of a bound, as in the example |
//! | `Tried` | the few rows and values that a search without a bound has tried |

use super::Evidence;
use super::form::RuleForm;
use super::verdicts::Judgement;
use crate::report::{Extent, Report, RuleReport, VerdictScope};
use crate::rules::{Builtin, Kind, RuleId, RuleInfo, TimerRule, rules_of};
use crate::verdict::Verdict;
use selvedge_spec::ir::{Rule, RuleBody};

impl Evidence<'_> {
    /// Lists the rules about which a check within a bound can say more.
    pub(crate) fn rules_for_bound(&mut self) -> Vec<RuleId> {
        self.complete_evidence();
        let provisional = self.provisional_report().rules;

        let mut rules = Vec::new();
        for (index, info) in rules_of(self.setting.declared_system).iter().enumerate() {
            let judgement = self.judge(RuleId(index), &info.name, &provisional);
            if self.needs_bound(RuleId(index), &judgement) {
                rules.push(RuleId(index));
            }
        }
        rules
    }

    /// Returns true if a check within a bound would only test the built-in rules further: each rule that needs the
    /// bound is built in, and is tested already or has nothing to test.
    ///
    /// This applies only where random runs replace the exhaustive searches of a few rows, as with time or messages.
    /// `searches_arrangements` is false there.
    pub(crate) fn needs_bound_only_as_test(&mut self) -> bool {
        !self.searches_arrangements
            && self.rules_for_bound().iter().all(|it| self.is_tested(*it) || self.is_needless_rows_come_back(*it))
    }

    /// Returns true for the built-in rule `rows_come_back` if nothing has exercised it, as when no entity is resettable.
    fn is_needless_rows_come_back(&self, id: RuleId) -> bool {
        id == Builtin::RowsComeBack.into() && self.found.rulings[id.0].exercised == 0
    }

    /// Takes the verdicts of a search within a bound for the rules that no other method decides.
    pub(crate) fn fall_back_on(&mut self, bounded: Report) {
        self.fallback = Some(bounded);
    }

    /// Returns true if the search within a bound has ended before it decided a rule.
    pub(super) fn is_left_open_by_bound(&self, rule: &Rule) -> bool {
        let mut results = self.fallback.iter().flat_map(|report| &report.rules);
        results.any(|result| result.name == rule.name.text && result.verdict == Verdict::Incomplete)
    }

    /// Names the bound of this check if a rule claims an example within it, and has only one that may lie beyond it.
    ///
    /// Earlier releases pass such a rule, and only a complete search may change their exit code of 0. So it holds, and
    /// the headline counts the bound as not finished.
    pub(super) fn bound_without_own_example(&self) -> Option<String> {
        let lacks_own_example = |(index, rule): (usize, &Rule)| {
            self.setting.has_bound_named_by(rule)
                && self.is_left_open_by_bound(rule)
                && self.form(RuleId::declared(index)) == RuleForm::Reachability
        };
        let is_needed = self.setting.declared_system.rules.iter().enumerate().any(lacks_own_example);
        if is_needed { Some(self.setting.bound?.name.text.clone()) } else { None }
    }

    /// Returns the result of the search within a bound if that says more about a rule than `own`, and else `own`.
    pub(super) fn with_fallback(&self, id: RuleId, info: &RuleInfo, own: Judgement) -> Judgement {
        let Some(fallback) = &self.fallback else { return own };
        if !self.needs_bound(id, &own) {
            return own;
        }

        let form = self.form(id);
        let Some(result) = fallback.rules.iter().find(|rule| rule.name == info.name) else {
            // A report leaves out the rules that do not apply. That settles a rule which only a bound can decide. But
            // a search that ended early may also have left out a built-in rule that it has not come to.
            let may_be_missed = info.kind == Kind::Builtin && fallback.incomplete.is_some();
            let only_bound_decides = matches!(form, RuleForm::Bounded(_));
            if may_be_missed || !only_bound_decides {
                return own;
            }
            // The rule does not apply, so it has no result.
            return Judgement { rule: None, scope: with_extent(own.scope, Extent::Bound, fallback) };
        };

        let Some(extent) = extent_from_bound(form, result, own.scope.extent) else { return own };
        Judgement { rule: Some(result.clone()), scope: with_extent(own.scope, extent, fallback) }
    }

    /// Returns true if a check within a bound can say more about a rule. The first row that fits decides:
    ///
    /// | the rule | needs a bound |
    /// |---|---|
    /// | is not asked for, or has a path that an earlier search of a derived bound has found | never |
    /// | is the built-in rule that time passes | if the declared bound has a delay of 0 |
    /// | is about liveness, and has a proof or a counterexample | if no path has reached its premise |
    /// | any other, if no bound is declared | if it is about liveness |
    /// | any other, if a bound is declared | if it was only tried, or is incomplete |
    fn needs_bound(&self, id: RuleId, Judgement { rule, scope }: &Judgement) -> bool {
        let has_path_already = self.rules[id.0].from_derived_bound.is_some();
        if self.rules[id.0].is_skipped || has_path_already {
            return false;
        }
        if TimerRule::of(self.setting.declared_system, id) == Some(TimerRule::TimePasses) {
            // Only a delay of 0 can keep time from passing.
            return self.setting.bound.is_some_and(|bound| bound.delay.contains(&Some(0)));
        }
        // A liveness rule has this form only once it has a proof or a counterexample. Until then it is `Bounded`.
        if self.form(id) == RuleForm::Progress {
            // A proof does not show that the premise ever holds.
            return self.found.rulings[id.0].exercised == 0;
        }
        if self.setting.bound.is_none() {
            // Without a declared bound, only liveness rules take their verdict from a derived one.
            return self.setting.declared_rule(id).is_some_and(is_about_liveness);
        }
        scope.extent == Extent::Tried || rule.as_ref().is_some_and(|rule| rule.verdict == Verdict::Incomplete)
    }
}

fn is_about_liveness(rule: &Rule) -> bool {
    matches!(rule.body, RuleBody::Run(_))
}

/// Returns a scope with the extent that the report `fallback` supports.
fn with_extent(scope: VerdictScope, extent: Extent, fallback: &Report) -> VerdictScope {
    match extent {
        Extent::Example => VerdictScope { extent, reason: String::new(), ..scope },
        Extent::Bound => VerdictScope { extent, bound: Some(fallback.bound.clone()), ..scope },
        Extent::Unbounded | Extent::Tried => VerdictScope { extent, ..scope },
    }
}

/// Returns how far the `result` of a rule within a bound reaches; `None` if it adds nothing. `own` is the extent of the
/// rule's result without a bound.
fn extent_from_bound(form: RuleForm, result: &RuleReport, own: Extent) -> Option<Extent> {
    match form {
        // Only a bound can decide such a rule, so any result counts.
        RuleForm::Bounded(_) => Some(Extent::Bound),
        _ if result.path.is_some() => Some(Extent::Example),
        _ if result.verdict != Verdict::Holds => None,
        RuleForm::Reachability => Some(Extent::Example),
        // The rule is proved, and the bound only had to show that its premise occurs.
        RuleForm::Safety | RuleForm::Progress if own == Extent::Unbounded => Some(Extent::Unbounded),
        RuleForm::Safety | RuleForm::Progress => Some(Extent::Bound),
    }
}
