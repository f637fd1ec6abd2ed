//! Describes a check without a main bound: its method, how many rules it has proved, and why it is incomplete.

use super::grounds::early_end_text;
use super::{Report, ReportBound};
use crate::ledger::{Attempt, EarlyEnd, Entry, Ground, Judge, Judgement};
use crate::limits::Stop;
use crate::rules::{Builtin, Kind};
use crate::verdict::Verdict;

/// Gives a report the sizes and the method of the first attempt.
pub(super) fn describe(judge: &Judge<'_>, report: &mut Report) {
    let attempt = &judge.ledger.attempts[0];
    let verdicts: Vec<_> = judge.verdicts().collect();

    report.bound = ReportBound::Unbounded { summary: safety_text(judge, &verdicts) + &liveness_text(&verdicts) };
    report.subject = attempt.subject;
    method_text(attempt).clone_into(&mut report.method);
    report.worlds = usize::try_from(attempt.worlds).unwrap_or(usize::MAX);
    report.steps = attempt.steps;
    report.depth = attempt.depth;

    if let Some(end) = early_end(judge, &verdicts) {
        report.incomplete = Some(early_end_text(&end));
        report.stop = if let EarlyEnd::Limit { stop, .. } = end { Some(stop) } else { None };
    }
}

fn method_text(attempt: &Attempt) -> &'static str {
    if !attempt.searches_arrangements {
        "executed random runs, with real instants and the outbox's order of delivery; the grounds name each proof"
    } else if attempt.has_lists {
        "executed random runs, because lists, sets or the lengths of texts matter; the grounds name each proof"
    } else {
        "explored one world for each arrangement (order type) of the values; this assumes that the code, like its \
         declaration, uses no other constants, operations and rows"
    }
}

/// Returns the limit or the failure that has left some rule incomplete.
fn early_end(judge: &Judge<'_>, verdicts: &[(&Entry, Judgement<'_>)]) -> Option<EarlyEnd> {
    let limit = |stop| EarlyEnd::Limit { stop, varied: String::new() };
    let mut open = verdicts.iter().filter(|(_, judgement)| judgement.verdict == Verdict::Incomplete).peekable();
    if open.peek().is_some() && judge.ledger.has_failed_fast() {
        return Some(limit(Stop::Violation));
    }

    open.find_map(|(entry, judgement)| {
        let Ground::Unproved(Some(attempt)) = judgement.ground else { return None };
        match judge.ledger.attempts[attempt].tests() {
            Some(runs) if entry.rule.kind == Kind::Builtin => runs.stop.map(limit),
            _ => entry.attempted[attempt].gaps.arrangements.early_end.clone(),
        }
    })
}

/// Returns true if a rule holds for every value and any number of rows.
fn is_proved((entry, judgement): &&(&Entry, Judgement<'_>)) -> bool {
    let Ground::Proof(attempt) = judgement.ground else { return false };
    judgement.verdict == Verdict::Holds && entry.attempted[attempt].fixed_entity.is_none()
}

/// Writes a sentence such as "2 of 3 declared safety rules are proved for every value and any number of rows."
fn safety_text(judge: &Judge<'_>, verdicts: &[(&Entry, Judgement<'_>)]) -> String {
    let ledger = judge.ledger;
    let is_declared = |entry: &Entry| matches!(entry.rule.kind, Kind::Always | Kind::Never);
    let is_builtin = |entry: &Entry| {
        entry.rule.kind == Kind::Builtin && !entry.asks.is_coverage() && entry.id != Builtin::RowsComeBack.into()
    };

    let declared = ledger.entries().iter().filter(|entry| is_declared(entry)).count();
    let builtin = verdicts.iter().filter(|(entry, _)| is_builtin(entry)).count();
    let proved_declared = verdicts.iter().filter(is_proved).filter(|(entry, _)| is_declared(entry)).count();
    let proved_builtin = verdicts.iter().filter(is_proved).filter(|(entry, _)| is_builtin(entry)).count();

    // Only the searches of arrangements prove the built-in rules that every system has.
    let has_searches = ledger.attempts[0].searches_arrangements;
    let is_all_proved = proved_declared == declared
        && proved_builtin == builtin
        && ledger.entries().iter().all(|entry| entry.is_selected && entry.within.is_empty());
    let rules = if declared == 0 && !has_searches {
        return "The declaration has no safety rule.".to_owned();
    } else if declared > 0 && (!has_searches || proved_builtin == 0) {
        format!("{proved_declared} of {declared} declared safety rules are proved")
    } else if is_all_proved && declared + builtin > 0 {
        "Every safety rule holds".to_owned()
    } else {
        format!(
            "{proved_declared} of {declared} declared safety rules and {proved_builtin} of {builtin} built-in ones are proved"
        )
    };

    let bounds = &ledger.declaration.system.bounds;
    let start = match ledger.attempts[0].bound.map(|bound| &bounds[bound]) {
        Some(bound) if !bound.start.is_empty() => format!(", from the first rows of the bound `{}`", bound.name),
        _ if bounds.iter().any(|bound| !bound.start.is_empty()) => ", from an empty store".to_owned(),
        _ => String::new(),
    };
    format!("{rules} for every value and any number of rows{start}.")
}

fn liveness_text(verdicts: &[(&Entry, Judgement<'_>)]) -> String {
    match verdicts.iter().filter(is_proved).filter(|(entry, _)| entry.rule.kind == Kind::Eventually).count() {
        0 => String::new(),
        1 => " 1 liveness rule is proved for every value.".to_owned(),
        count => format!(" {count} liveness rules are proved for every value."),
    }
}
