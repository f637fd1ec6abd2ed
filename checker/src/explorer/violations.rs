//! The rules that a check of the explored bound finds violated, and the paths that show it.

use super::session::WebSession;
use selvedge_engine::__private::rules::Builtin;
use selvedge_engine::__private::state_graph::{Action, Delivery};
use selvedge_report::report::{FirstRowReport, Report, RuleReport, StepReport};
use selvedge_report::verdict::Verdict;

/// Lists the violated rules of a report.
pub(super) fn violated(report: &Report) -> impl Iterator<Item = &RuleReport> {
    report.rules.iter().filter(|rule| rule.verdict == Verdict::Violated)
}

impl WebSession {
    /// The report on the explored bound, once its check has ended.
    pub(super) fn report(&self) -> Option<&Report> {
        self.checks.as_ref()?.in_bound.get()?.as_ref().ok()
    }

    /// The report of the plain check, once it has ended.
    pub(super) fn plain_report(&self) -> Option<&Report> {
        self.checks.as_ref()?.plain.get()?.as_ref().ok()
    }

    /// The rules that are violated within the bound; none until its check has ended.
    pub(super) fn violations(&self) -> impl Iterator<Item = &RuleReport> {
        self.report().into_iter().flat_map(violated).filter(|rule| !self.may_lack_values(rule))
    }

    /// Returns true if a violation may be due only to the values and rows that the bound lacks. More of them can lead
    /// to a missing example, or end a wait.
    fn may_lack_values(&self, rule: &RuleReport) -> bool {
        let plain = self.plain_report().and_then(|report| report.rules.iter().find(|it| it.name == rule.name));
        let is_confirmed = plain.is_some_and(|plain| plain.verdict == Verdict::Violated);
        let is_wait = rule.loop_from.is_some() || rule.name == Builtin::RowsComeBack.name();

        // The author of a bound wants to see a wait within it.
        !is_confirmed && (rule.path.is_none() || (is_wait && self.is_bound_derived))
    }

    /// The path that the check has found for a rule or a hazard, as steps of this session.
    pub(super) fn reported_path(&self, name: &str) -> Option<(&RuleReport, Vec<Action>)> {
        let rule = self.report()?.rules.iter().find(|rule| rule.name == name)?;
        let mut path = Vec::new();
        // With several first worlds, a path of the session begins with the choice of one.
        if self.input.first.len() > 1 {
            let is_start = |world| FirstRowReport::all(self.system(), world) == rule.start;
            let command = u32::try_from(self.input.first.iter().position(is_start)?).ok()?;
            path.push(Action { command, way: Delivery::Start });
        }
        for step in rule.path.as_deref()? {
            path.push(self.action(&path, step)?);
        }
        Some((rule, path))
    }

    /// Converts a reported step to the action that continues a path. An action needs the index of its command, but a
    /// report has only the JSON (`wire`). So the step is sought among the *offers*: the next steps that the explorer
    /// lists at the end of the path. `late` must agree too, which says whether a step only issues the command, only
    /// executes it, or does both.
    fn action(&self, path: &[Action], step: &StepReport) -> Option<Action> {
        if let Some(millis) = step.passes_ms {
            return Some(Action::wait(millis));
        }
        let offered = self.position(path.to_vec()).ok()?.offered;
        let mut same_command =
            offered.iter().filter(|offer| offer.report.wire == step.wire && offer.report.late == step.late);
        match step.skew_ms {
            // The sender's clock is off. The offers have only some such skews, so one supplies just the command.
            Some(ahead) => {
                same_command.next().map(|offer| Action { way: Delivery::Skewed(ahead), ..offer.preview.action })
            }
            None => same_command.find(|offer| offer.report.outcome == step.outcome).map(|offer| offer.preview.action),
        }
    }
}
