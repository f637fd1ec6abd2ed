//! Checks logs of `selvedge-reconcile --trace` against the rules for the agent's plans.

use crate::example::TracedLog;
use selvedge_engine::__private::progress::Watch;
use selvedge_engine::declaration::CommandError;
use selvedge_reconcile::trace::{Judged, judge};
use selvedge_report::verdict::Verdict;
use serde_json::json;
use std::fmt::Write;
use std::io::BufRead;

/// The result of checking a log.
struct AgentTrace {
    judged: Judged,
    /// True if a signal came before the end of the log.
    is_interrupted: bool,
}

/// Checks the log of an agent. `name` is the name of the log.
pub(super) fn trace(log: &mut dyn BufRead, name: &str, watch: &Watch) -> Result<TracedLog, CommandError> {
    let judged = judge(log, &[]).map_err(|error| CommandError::usage(error.to_string()))?;
    let traced = AgentTrace { judged, is_interrupted: watch.is_interrupted() };
    Ok(TracedLog { verdict: traced.verdict(), text: traced.text(name), json: traced.json(name) })
}

impl AgentTrace {
    /// *Violated* if a rule is broken, *vacuous* if the log has no round, *incomplete* if the desired state of some
    /// round is unknown or the reading was interrupted.
    fn verdict(&self) -> Verdict {
        match &self.judged {
            judged if !judged.broken.is_empty() => Verdict::Violated,
            _ if self.is_interrupted => Verdict::Incomplete,
            judged if judged.rounds == 0 => Verdict::Vacuous,
            judged if judged.undecided > 0 => Verdict::Incomplete,
            _ => Verdict::Holds,
        }
    }

    /// The result as text. `log` is the name of the log.
    fn text(&self, log: &str) -> String {
        let Judged { agents, rounds, calls, failed, undecided, broken, .. } = &self.judged;
        let mut text = format!(
            "{log}: {}\n  agents started: {agents}, rounds: {rounds}, calls: {calls}, of which failed: {failed}\n",
            self.verdict().word()
        );
        if *undecided > 0 {
            let _ = writeln!(
                text,
                "  In {undecided} rounds the log does not say what was desired: rules about availability are incomplete."
            );
        }
        if self.is_interrupted {
            text.push_str("  Interrupted: the rest of the log was not read.\n");
        }
        for (line, broken) in broken {
            let _ = writeln!(text, "  line {line}: {broken}");
        }
        text
    }

    /// The result as JSON. `log` is the name of the log.
    fn json(&self, log: &str) -> String {
        let Judged { agents, rounds, calls, failed, undecided, broken, .. } = &self.judged;
        let broken: Vec<_> = broken
            .iter()
            .map(|(line, broken)| json!({ "line": line, "rule": format!("{:?}", broken.rule), "at": broken.at }))
            .collect();
        let report = json!({
            "schema_version": 1,
            "log": log,
            "verdict": self.verdict().word(),
            "agents": agents,
            "rounds": rounds,
            "calls": calls,
            "failed": failed,
            "undecided": undecided,
            "interrupted": self.is_interrupted,
            "broken": broken,
        });
        format!("{report:#}\n")
    }
}
