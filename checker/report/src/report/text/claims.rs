//! Describes rules. A `machine` is checked as its translation to the long form, so this module rewrites what its report
//! says about a rule into the words that its author has used: `never reached: Pay.paid` becomes
//! `never reached: pay (line 12)`. A text that does not have the expected form stays as it is.

use crate::declaration::Declaration;
use crate::report::RuleReport;
use crate::rules::{Builtin, TimerRule};
use selvedge_spec::ir::{Command, Outcome, System};

/// Returns what a rule says, and its detail.
pub(super) fn claim_and_detail(declaration: &Declaration, rule: &RuleReport) -> (String, String) {
    let system = &*declaration.lowered;
    if system.is_machine()
        && let Some(claim) = claim_about_transitions(&rule.name)
        && let Some(missing) = rule.detail.strip_prefix("never reached: ")
    {
        let written: Vec<_> =
            missing.split(", ").map(|part| written_part(declaration, part).unwrap_or(part.to_owned())).collect();
        return (claim.to_owned(), format!("never reached: {}", written.join(", ")));
    }

    let detail = stuck_timer(system, rule).unwrap_or_else(|| rule.detail.clone());
    (rule.says.replace('\n', " "), detail)
}

/// Returns what a rule about coverage says in the words of a machine, which has transitions instead of outcomes.
fn claim_about_transitions(rule_name: &str) -> Option<&'static str> {
    let claims = [
        (Builtin::EveryOutcomeReached, "Every transition is taken."),
        (Builtin::EveryMoveReached, "Every transition with a `->` is taken."),
        (Builtin::EveryCellReached, "Every transition is taken from each of its states, unless guards read lists."),
    ];
    claims.into_iter().find(|(builtin, _)| builtin.name() == rule_name).map(|(_, claim)| claim)
}

/// Rewrites the detail of `timers_advance` for a machine, so that it names only the transition:
///
/// ```text
/// after `waiting`, `Retry` is due no later than before
/// after the last step, `retry` is due no later than before
/// ```
fn stuck_timer(system: &System, rule: &RuleReport) -> Option<String> {
    if !system.is_machine() || rule.name != TimerRule::TimersAdvance.name() {
        return None;
    }
    let (_, after_outcome) = rule.detail.split_once("`, `")?;
    let (name, rest) = after_outcome.split_once('`')?;
    let command = system.commands.iter().find(|command| command.name.text == name)?;
    Some(format!("after the last step, `{}`{rest}", command.written))
}

/// Returns `ack (line 12)` for the outcome `Ack.closed` or the move `ack_2` of a machine, and `ack (line 12) in Open`
/// for the cell `Ack.closed in Open`.
#[must_use]
pub fn written_part(declaration: &Declaration, part: &str) -> Option<String> {
    let system = &*declaration.lowered;
    if !system.is_machine() {
        return None;
    }

    let (name, state) = part.split_at(part.find(" in ").unwrap_or(part.len()));
    system.commands.iter().find_map(|command| {
        let outcome = command.outcomes.iter().find(|outcome| is_named(system, command, outcome, name))?;
        let (line, _) = declaration.line(outcome.name.at);
        Some(format!("{} (line {line}){state}", command.written))
    })
}

/// Returns true if a name is that of an outcome, as `Ack.closed`, or that of its move.
fn is_named(system: &System, command: &Command, outcome: &Outcome, name: &str) -> bool {
    name.split_once('.') == Some((command.name.as_str(), &outcome.wire))
        || outcome.taken_move().is_some_and(|id| system.entity(command.entity).move_(id).name.text == name)
}
