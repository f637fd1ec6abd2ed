//! Describes the parts that a bound leaves out, and those that other bounds reach in its place.
//!
//! For example, the bound `small` leaves out `Refund`, so `every_outcome_reached` is vacuous there. If the check within
//! another bound reaches the missing outcomes, [`add_coverage`] makes that rule hold in the report on `small`.
//!
//! A rule is *vacuous* if nothing has *exercised* it: for `P implies Q`, no world or step has met the *premise* `P`. A
//! bound leaves out steps by `without`, which names commands, or by `until`, which ends its runs early.

use crate::report::coverage::coverage_within;
use crate::report::permanent_rows::PermanentRows;
use crate::report::{CellReport, Coverage, Report, RuleReport};
use crate::rules::{Builtin, Kind};
use crate::verdict::Verdict;
use selvedge_spec::ir::{Bound, CommandId, Expr};

impl Report {
    /// Returns the bound of the check, if the declaration has it.
    pub(super) fn declared_bound(&self) -> Option<&Bound> {
        self.declaration.lowered.bounds.iter().find(|bound| self.bound.is(bound.name.as_str()))
    }

    /// Lists the commands after `without`.
    pub(super) fn left_out_commands(&self) -> Vec<&str> {
        let system = &self.declaration.lowered;
        let Some(bound) = self.declared_bound() else { return Vec::new() };
        let commands = (0..system.commands.len()).map(CommandId).filter(|id| bound.leaves_out(system, *id));
        commands.map(|id| system.command(id).name.as_str()).collect()
    }

    /// Returns the condition after `until`.
    pub(super) fn end_of_runs(&self) -> Option<&Expr> {
        let system = &*self.declaration.system;
        system.end_of_runs(system.bounds.iter().position(|bound| self.bound.is(bound.name.as_str()))?)
    }

    fn leaves_out_steps(&self) -> bool {
        !self.left_out_commands().is_empty() || self.end_of_runs().is_some()
    }
}

/// Makes a violation of `rows_come_back` vacuous, for a bound with `without` or `until`. Such a bound may have left out
/// the very steps that lead a row back to an initial state, so another bound has to decide the rule.
#[must_use]
pub fn excuse_missing_way_back(mut report: Report) -> Report {
    let is_missing = |rule: &&mut RuleReport| is_about_way_back(rule) && rule.verdict == Verdict::Violated;
    if let Some(rule) = report.rules.iter_mut().find(is_missing) {
        rule.verdict = Verdict::Vacuous;
        rule.path = None;
        rule.detail += ", but only a bound that has neither `without` nor `until` can decide that";
        report.verdict = report.checklist().verdict();
    }
    report
}

fn is_about_way_back(rule: &RuleReport) -> bool {
    rule.name == Builtin::RowsComeBack.name()
}

/// Returns true if a path has met the premise of a rule. For a safety rule, the search need not be complete for that.
fn has_met_premise(rule: &RuleReport) -> bool {
    let is_safety_rule = matches!(rule.kind, Kind::Always | Kind::Never);
    rule.verdict == Verdict::Holds
        || (is_safety_rule && rule.verdict == Verdict::Incomplete && rule.worlds_exercised > 0)
}

/// Returns true if an open rule, other than a rule of coverage, holds because another check has exercised it.
///
/// A vacuous rule has no counterexample within its own bound, and lacks only a world or step that meets its premise.
/// Any other check can supply that. The two early returns are the open rules that lack more.
fn is_settled_by(rule: &RuleReport, elsewhere: &Report) -> bool {
    // An unfinished search may hide a violation, so a premise does not settle such a rule.
    if rule.verdict == Verdict::Incomplete {
        return false;
    }

    // `excuse_missing_way_back` leaves a rule that is vacuous although exercised. Only a check with all steps settles
    // it.
    let is_excused = is_about_way_back(rule) && rule.worlds_exercised > 0;
    if is_excused && elsewhere.leaves_out_steps() {
        return false;
    }
    elsewhere.rules.iter().any(|namesake| namesake.name == rule.name && has_met_premise(namesake))
}

/// Counts what the check within another bound, or without one, has reached and exercised. Returns true if that adds
/// something.
///
/// Only a vacuous or incomplete rule can get another verdict, and only *holds*. The coverage and the verdict on the
/// whole check follow. All else still describes the report's own search: a violation in `elsewhere` is not copied.
pub fn add_coverage(report: &mut Report, elsewhere: &Report) -> bool {
    let system = &report.declaration.lowered;
    let Some(bound) = report.declared_bound() else { return false };
    let mut reached = report.coverage.reached.clone();
    reached.cells.extend(&elsewhere.coverage.reached.cells);
    reached.moves.extend(&elsewhere.coverage.reached.moves);
    reached.states.extend(&elsewhere.coverage.reached.states);

    let permanent = PermanentRows::new(system, bound);
    let joint = coverage_within(system, &permanent, &reached.cells, &reached.moves, &reached.states);

    let mut has_added = false;
    for rule in report.rules.iter_mut().filter(|rule| matches!(rule.verdict, Verdict::Vacuous | Verdict::Incomplete)) {
        if let Some(Judgement { verdict, detail }) = judge_again(rule, &joint, elsewhere) {
            has_added |= detail != rule.detail;
            rule.verdict = verdict;
            rule.detail = detail;
        }
    }

    if has_added {
        report.cells = CellReport::all(system, |cell| reached.cells.contains(cell));
        report.coverage = joint;
        report.verdict = report.checklist().verdict();
    }
    has_added
}

/// The new verdict on a rule, with its explanation.
struct Judgement {
    verdict: Verdict,
    detail: String,
}

/// Judges an open rule by what two checks have done together; `None` if the other check changes nothing about it.
fn judge_again(rule: &RuleReport, joint: &Coverage, elsewhere: &Report) -> Option<Judgement> {
    if let Some(missing) = missing_items(rule, joint) {
        return Some(if missing.is_empty() {
            Judgement { verdict: Verdict::Holds, detail: String::new() }
        } else {
            Judgement { verdict: rule.verdict, detail: format!("never reached: {}", missing.join(", ")) }
        });
    }

    if !is_settled_by(rule, elsewhere) {
        return None;
    }
    let place = if elsewhere.has_no_bound() {
        "beyond the bounds".to_owned()
    } else {
        format!("within the bound {}", elsewhere.bound)
    };
    Some(Judgement { verdict: Verdict::Holds, detail: format!("exercised only {place}") })
}

/// Returns the unreached items that a rule of coverage asks for; `None` for any other rule.
fn missing_items<'c>(rule: &RuleReport, coverage: &'c Coverage) -> Option<&'c [String]> {
    let shares = [
        (Builtin::EveryOutcomeReached, &coverage.outcomes),
        (Builtin::EveryMoveReached, &coverage.moves),
        (Builtin::EveryStateReached, &coverage.states),
        (Builtin::EveryCellReached, &coverage.cells),
    ];
    let (_, share) = shares.into_iter().find(|(builtin, _)| builtin.name() == rule.name)?;
    Some(&share.missing)
}
