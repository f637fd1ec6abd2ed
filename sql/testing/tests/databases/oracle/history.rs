//! Gives the history of a real run to `selvedge trace`: as it is, and with wrong replies.

use super::rules::is_broken_by;
use super::run::Run;
use super::{Counts, holds};
use selvedge_report::report::Report;
use selvedge_report::verdict::Verdict;
use selvedge_spec::interpret;
use selvedge_spec::interpret::wire::{Reply, decode_reply, encode_reply};
use selvedge_spec::ir::{EntityId, EventId, OutcomeId, Rule, RuleBody, System};
use selvedge_trace::logs::{self, TraceOptions, Traced};
use serde_json::Value;
use std::collections::BTreeSet;

pub(super) fn check(run: &Run, report: &Report, counts: &mut Counts) -> Result<(), String> {
    if run.history.is_empty() {
        return Ok(());
    }
    let service = run.system.service();
    let has_first_rows = run.moments[0].world.all_rows().any(|(entity, _)| !run.system.is_outside(entity));
    let traced = trace(&service, &run.history, has_first_rows);
    let fault = |words| Err(format!("`trace` {words}:\n{traced:#?}"));

    if traced.unexplained.is_some() || !traced.overdue.is_empty() || traced.misdelivery.is_some() {
        return fault("refuses the history");
    }
    counts.add("lines traced", run.history.len());

    // A rule can be broken between the commands of one transaction, where a check does not look.
    let is_broken = |rule: &Rule| run.service_steps().any(|step| is_broken_by(run, step, rule));
    for rule in service.rules.iter().filter(|rule| holds(report, rule.name.as_str()) && !is_broken(rule)) {
        if traced.broken.iter().any(|broken| !broken.is_hazard && broken.rule == rule.name.text) {
            return fault("says that the history breaks a rule that holds");
        }
    }

    // `trace` takes rows that no command creates for unknown.
    let shows_everything = !has_first_rows && (0..service.entities.len()).all(|id| service.creates_rows(EntityId(id)));
    if !shows_everything {
        return Ok(());
    }
    if traced.verdict() == Verdict::Incomplete {
        return fault("leaves a line or a rule undecided");
    }

    let has_broken_rule = service.rules.iter().any(|rule| is_evaluated_at_each_line(&service, rule) && is_broken(rule));
    if has_broken_rule && traced.verdict() != Verdict::Violated {
        return fault("misses a broken rule");
    }
    counts.add("histories with a broken rule", has_broken_rule);

    plant_wrong_replies(run, &service, counts)
}

/// A log does not show `basis`, and `trace` evaluates a rule that reads `now` only on the rows of a line. It may
/// skip the rows within a transaction.
fn is_evaluated_at_each_line(service: &System, rule: &Rule) -> bool {
    let receivers = |event| service.commands.iter().filter(|command| command.comes_from(EventId(event))).count();
    let has_transactions = (0..service.events.len()).any(|event| receivers(event) > 1);

    match &rule.body {
        RuleBody::World(condition) => !condition.reads_clock() && !has_transactions,
        RuleBody::Step(body) => !body.reads_basis(),
        RuleBody::Run(_) | RuleBody::EveryOutcome | RuleBody::EveryMove | RuleBody::EveryState => false,
    }
}

/// Ends the history at a line, with the reply of another outcome: once for each pair of outcomes.
fn plant_wrong_replies(run: &Run, service: &System, counts: &mut Counts) -> Result<(), String> {
    let mut planted = BTreeSet::new();
    let steps: Vec<_> = run.service_steps().collect();

    // Later lines have more rows before them.
    for (index, step) in steps.into_iter().enumerate().rev() {
        let command = step.result.command;
        for outcome in (0..service.command(command).outcomes.len()).map(OutcomeId) {
            let wrong =
                interpret::step_by_at(&run.system, &step.before, command, Some(outcome), &step.input, Some(step.at));
            let Ok(wrong) = wrong else { continue };
            if outcome == step.result.outcome || !planted.insert((command, step.result.outcome, outcome)) {
                continue;
            }

            // Without its guard, an outcome can compute a value outside its type. Such a line is unreadable.
            let reply = encode_reply(service, &Reply::from_step(command, &wrong));
            if decode_reply(service, &reply).is_err() {
                continue;
            }

            let mut lines = run.history[..=index].to_vec();
            lines[index]["reply"] = reply;
            if trace(service, &lines, false).unexplained.map(|(line, _)| line) != Some(lines.len() as u64) {
                return Err(format!("`trace` accepts a wrong reply as line {}: {}", lines.len(), lines[index]));
            }
            counts.add("wrong replies refused", true);
        }
    }
    Ok(())
}

fn trace(service: &System, lines: &[Value], midway: bool) -> Traced {
    let log: String = lines.iter().map(|line| format!("{line}\n")).collect();
    logs::trace(service, log.as_bytes(), TraceOptions { midway, ..TraceOptions::default() }).unwrap()
}
