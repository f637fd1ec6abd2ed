//! The *recheck*: after a check with `--unbounded`, a second check without that option.
//!
//! With `--unbounded`, at most the first bound is searched. A further bound may have a counterexample or reach an
//! outcome that the methods without a bound have missed. The recheck makes sure that the option loses neither. It is
//! limited to the rules about which the declared bounds may say more.

use super::CheckPlan;
use super::attempt::has_one_start;
use super::budget::FOR_VIOLATIONS;
use super::obligations::bounds_named_by;
use super::run::{PlanRun, check, unless_refused};
use super::sources::Recheck;
use crate::declaration::CommandError;
use crate::evidence::is_about_coverage;
use crate::options::UnboundedOptions;
use crate::report::{Extent, Report};
use crate::rules::{Builtin, Kind, RuleInfo, rules_of};
use crate::verdict::Verdict;

impl PlanRun<'_> {
    /// Runs the recheck if some rule needs it, and stores its result.
    pub(super) fn recheck_with_bounds(&mut self) -> Result<(), CommandError> {
        let rules = self.rules_to_recheck();
        if rules.is_empty() {
            return Ok(());
        }
        // The report that an observer sees in the meantime lists the further bounds as unfinished.
        self.reports.recheck = Recheck::Missing;
        if self.stop().is_some() {
            return Ok(());
        }

        self.announce("declared bounds");
        let mut options = self.remaining_options(None);
        options.unbounded = UnboundedOptions { enabled: false, certificate: false, ..options.unbounded };
        let system = &self.declaration.system;
        options.limits.worlds.get_or_insert(FOR_VIOLATIONS.worlds_in(system, &system.bounds[0]));

        // This inner check begins with the bounds, so it has no recheck of its own.
        let plan = CheckPlan { rules: &rules, observer: None, keeper: None, ..self.plan };
        if let Some(report) = unless_refused(check(plan, self.declaration, &options, self.make))? {
            self.reports.recheck = Recheck::Done(Box::new(report));
        }
        Ok(())
    }

    /// Names the selected rules about which the declared bounds may say more.
    fn rules_to_recheck(&self) -> Vec<String> {
        let system = self.declaration.system.as_declared();
        if system.bounds.is_empty() {
            return Vec::new();
        }
        let Some(report) = self.report() else { return Vec::new() };

        let has_one_start = has_one_start(system);
        let is_open = |rule: &RuleInfo| self.plan.selects(&rule.name) && bounds_can_add(&report, rule, has_one_start);
        rules_of(system).into_iter().filter(is_open).map(|rule| rule.name).collect()
    }
}

/// Returns true if the declared bounds may say more about a rule than the `report` of a check with `--unbounded`.
///
/// A proof assumes the first rows of the first bound, so it covers the others only if all have the same
/// (`has_one_start`).
fn bounds_can_add(report: &Report, rule: &RuleInfo, has_one_start: bool) -> bool {
    let extent = report.scope(&rule.name).map(|scope| scope.extent);
    let holds = report.rules.iter().any(|it| it.name == rule.name && it.verdict == Verdict::Holds);
    let is_resettable = report.declaration.system.entities.iter().any(|entity| entity.is_resettable);
    let is_proved_for_all_bounds = extent == Some(Extent::Unbounded) && has_one_start;
    let has_further_bounds = report.declaration.system.bounds.len() > 1;
    match rule.kind {
        // A further bound can break a built-in rule with its first rows or inputs, or stop time with a delay of 0.
        Kind::Builtin if has_further_bounds && !is_proved_for_all_bounds && !is_about_coverage(&rule.name) => true,
        Kind::Builtin if rule.name == Builtin::RowsComeBack.name() => is_resettable,
        // `Tried` means that the verdict covers only the rows and values that were tried. A bound may reach more.
        Kind::Builtin => is_about_coverage(&rule.name) && extent == Some(Extent::Tried),
        // A path has decided the rule, but it may lie outside the bounds that the rule names after `within`.
        _ if extent == Some(Extent::Example) => !bounds_named_by(report, &rule.name).is_empty(),
        // A proved rule that does not hold is vacuous: no run has reached its premise, but a bound may.
        _ => !is_proved_for_all_bounds || !holds,
    }
}
