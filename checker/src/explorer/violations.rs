//! The rules that a check of the explored bound finds violated, and the paths that show it.

use super::session::WebSession;
use selvedge_engine::report::{FirstRowReport, Report, RuleReport, StepReport};
use selvedge_engine::state_graph::{Action, Delivery};
use selvedge_engine::verdict::Verdict;

impl WebSession {
    /// Hands over the report of a check within the session's bound. The pages then name its violations.
    pub fn set_report(&self, report: Report) {
        let _ = self.report.set(report);
    }

    /// The violated rules; none until the check has ended.
    pub(super) fn violations(&self) -> impl Iterator<Item = &RuleReport> {
        let rules = self.report.get().into_iter().flat_map(|report| &report.rules);
        rules.filter(|rule| rule.verdict == Verdict::Violated)
    }

    /// The path that the check has found for a rule or a hazard, as steps of this session.
    pub(super) fn reported_path(&self, name: &str) -> Option<(&RuleReport, Vec<Action>)> {
        let rule = self.report.get()?.rules.iter().find(|rule| rule.name == name)?;
        let mut path = Vec::new();
        if self.input.first.len() > 1 {
            let is_start = |world| FirstRowReport::all(self.system(), world) == rule.start;
            let command = u32::try_from(self.input.first.iter().position(is_start)?).ok()?;
            path.push(Action { command, way: Delivery::Start });
        }
        for step in rule.path.as_ref()? {
            path.push(self.action(&path, step)?);
        }
        Some((rule, path))
    }

    /// The action that continues a path with a reported step.
    fn action(&self, path: &[Action], step: &StepReport) -> Option<Action> {
        if let Some(millis) = step.passes_ms {
            return Some(Action::wait(millis));
        }
        let offered = self.position(path.to_vec()).ok()?.offered;
        let mut same = offered.iter().filter(|(own, _)| own.wire == step.wire && own.late == step.late);
        match step.skew_ms {
            Some(ahead) => same.next().map(|(_, preview)| Action { way: Delivery::Skewed(ahead), ..preview.act }),
            None => same.find(|(own, _)| own.outcome == step.outcome).map(|(_, preview)| preview.act),
        }
    }
}
