//! The lines below the verdict on a rule: why it does not hold, or why it is not proved.

use super::claims::claim_and_detail;
use super::{INDENT, Page, ink};
use crate::numbers::plural;
use crate::report::phrases::{describe_run, describe_start};
use crate::report::{Report, RuleReport};
use crate::rules::Builtin;
use crate::verdict::Verdict;

const REMARK_INDENT: usize = INDENT + 4;

/// The built-in rules that `#[allow(every_outcome_reached)]` switches off for an outcome.
const REACH_OUTCOMES: [Builtin; 2] = [Builtin::EveryOutcomeReached, Builtin::EveryCellReached];

impl Page {
    /// Writes the lines below the verdict on a rule.
    pub(super) fn remarks(&mut self, report: &Report, rule: &RuleReport) {
        if rule.verdict != Verdict::Holds {
            self.explain(report, rule);
        }

        // The obstacle is the next thing to work on, unless there is a violation to mend. A verbose report has it in a
        // footnote.
        if !self.style.verbose
            && report.verdict != Verdict::Violated
            && let Some(obstacle) = obstacle(report, rule)
        {
            self.line(REMARK_INDENT, obstacle);
        }
    }

    /// Writes why a rule does not hold.
    fn explain(&mut self, report: &Report, rule: &RuleReport) {
        let (claim, detail) = claim_and_detail(&report.declaration, rule);
        if !claim.is_empty() {
            self.line(REMARK_INDENT, &claim);
        }
        if !detail.is_empty() {
            self.line(REMARK_INDENT, &self.inked(ink(rule.verdict), &detail));
        }
        if rule.verdict == Verdict::Vacuous && REACH_OUTCOMES.map(Builtin::name).contains(&rule.name.as_str()) {
            self.line(REMARK_INDENT, &remedy_for_unreached_outcome(report));
        }

        if !rule.start.is_empty() {
            self.line(REMARK_INDENT, &describe_start(&rule.start));
        }
        self.path_or_its_absence(report, rule);
        for sentence in rule.closing_sentences() {
            self.line(REMARK_INDENT, &sentence);
        }
    }

    fn path_or_its_absence(&mut self, report: &Report, rule: &RuleReport) {
        match &rule.path {
            Some(path) if rule.loop_from.is_some() => {
                self.line(REMARK_INDENT, &describe_run(rule));
                self.path(REMARK_INDENT, report, path);
            }
            Some(path) if path.is_empty() => self.line(REMARK_INDENT, "In the initial world, before any command."),
            Some(path) => {
                self.line(
                    REMARK_INDENT,
                    &format!("{}, {}:", report.path_title(&rule.name), plural(path.len(), "step")),
                );
                self.path(REMARK_INDENT, report, path);
            }
            None if rule.kind.is_search() && rule.verdict == Verdict::Violated => {
                // A verdict without a scope of its own is about the bound of the report.
                let is_bounded = report.scope(&rule.name).is_none_or(|scope| scope.bound.is_some());
                let within = if is_bounded { " within the bound" } else { "" };
                self.line(REMARK_INDENT, &format!("No world and no step{within} satisfies it."));
            }
            None => {}
        }
    }
}

/// Returns what has kept an incomplete rule from being proved.
fn obstacle<'r>(report: &'r Report, rule: &RuleReport) -> Option<&'r str> {
    let reason = &report.scope(&rule.name)?.reason;
    let is_unproved = rule.verdict == Verdict::Incomplete && !report.is_proved(&rule.name);
    if is_unproved && !reason.is_empty() { Some(reason) } else { None }
}

fn remedy_for_unreached_outcome(report: &Report) -> String {
    let allow = "`#[allow(every_outcome_reached, reason = \"...\")]`";
    let remedy = if report.left_out_commands().is_empty() {
        "Widen the bound"
    } else {
        "Some bound has to send the commands after `without`. Add one, widen this one"
    };
    let part = if report.declaration.lowered.is_machine() { "transition" } else { "outcome" };
    format!("{remedy}, or write {allow} before the {part}.")
}
