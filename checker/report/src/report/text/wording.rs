//! Describes steps and coverage. A `machine` is checked as its translation to the long form, so this module rewrites
//! the texts of its report into the words that its author has used:
//!
//! | in the long form | in a machine |
//! |---|---|
//! | `Pay(instance: 1, cents: 5)` | `pay(cents: 5)` |
//! | `paid: Placed → Paid by the move pay` | `Placed → Paid` |
//! | `never reached: Pay.paid` | `never reached: pay (line 12)` |

use crate::declaration::Declaration;
use crate::report::phrases::{short_step, step_result};
use crate::report::{RuleReport, StepReport};
use crate::rules::{Builtin, TimerRule};
use selvedge_spec::internal::{has_added_key, is_implicit_refusal, is_machine, transition_name};
use selvedge_spec::ir::{Command, CommandId, Due, Outcome, System};

/// The words for the steps of one path.
pub(super) struct Wording<'a> {
    system: &'a System,
    /// True if the translation has added the key, and the whole path is about one row.
    hides_key: bool,
}

impl<'a> Wording<'a> {
    pub(super) fn new(system: &'a System, path: &[StepReport]) -> Self {
        let mut keys = path.iter().map(|step| &step.row).filter(|key| !key.is_empty());
        let first = keys.next();
        let has_first_rows = system.bounds.iter().any(|bound| !bound.start.is_empty());
        Self { system, hides_key: has_added_key(system) && !has_first_rows && keys.all(|key| Some(key) == first) }
    }

    /// Returns the command of a step, if that is a call of a machine, and the text after its `(`.
    fn transition<'s>(&self, step: &'s StepReport) -> Option<(CommandId, &'s str)> {
        let (name, inputs) = step.command.split_once('(')?;
        let index = self.system.commands.iter().position(|command| command.name.text == name)?;
        is_machine(self.system).then_some((CommandId(index), inputs))
    }

    pub(super) fn call(&self, step: &StepReport) -> String {
        let Some((id, mut inputs)) = self.transition(step) else { return step.command.clone() };
        if self.hides_key {
            // The key is the first input.
            inputs = inputs.split_once(", ").map_or(")", |(_, others)| others);
        }
        format!("{}({inputs}", transition_name(self.system, self.system.command(id)))
    }

    /// The step in a word or two.
    pub(super) fn short(&self, step: &StepReport) -> String {
        self.transition(step)
            .map_or_else(|| short_step(step), |(id, _)| transition_name(self.system, self.system.command(id)))
    }

    pub(super) fn result(&self, step: &StepReport) -> String {
        self.result_of_transition(step).unwrap_or_else(|| step_result(step))
    }

    fn result_of_transition(&self, step: &StepReport) -> Option<String> {
        let StepReport { from, to, late: None, skew_ms: None, .. } = step else { return None };
        let (id, _) = self.transition(step)?;
        let command = self.system.command(id);
        let outcome = command.outcome_ids().find(|outcome| command.outcome(*outcome).wire == step.outcome)?;
        if is_implicit_refusal(self.system, id, outcome) || (command.due.is_some() && outcome == Due::NOT_DUE) {
            return Some(format!("no transition applies in {from}"));
        }

        let change = if command.outcome(outcome).effect.creates() {
            format!("starts in {to}")
        } else if from == to {
            format!("stays {to}")
        } else {
            format!("{from} → {to}")
        };
        Some(change + &step.messages().map(|(verb, message)| format!(", {verb} {message}")).collect::<String>())
    }
}

/// Returns what a rule says, and its detail.
pub(super) fn claim_and_detail(declaration: &Declaration, rule: &RuleReport) -> (String, String) {
    let system = &*declaration.system;
    if is_machine(system)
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
    if !is_machine(system) || rule.name != TimerRule::TimersAdvance.name() {
        return None;
    }
    let (_, after_outcome) = rule.detail.split_once("`, `")?;
    let (name, rest) = after_outcome.split_once('`')?;
    let command = system.commands.iter().find(|command| command.name.text == name)?;
    Some(format!("after the last step, `{}`{rest}", transition_name(system, command)))
}

/// Returns `ack (line 12)` for the outcome `Ack.closed` or the move `ack_2` of a machine, and `ack (line 12) in Open`
/// for the cell `Ack.closed in Open`.
#[must_use]
pub fn written_part(declaration: &Declaration, part: &str) -> Option<String> {
    let system = &*declaration.system;
    if !is_machine(system) {
        return None;
    }

    let (name, state) = part.split_at(part.find(" in ").unwrap_or(part.len()));
    system.commands.iter().find_map(|command| {
        let outcome = command.outcomes.iter().find(|outcome| is_named(system, command, outcome, name))?;
        let (line, _) = declaration.line(outcome.name.at);
        Some(format!("{} (line {line}){state}", transition_name(system, command)))
    })
}

/// Returns true if a name is that of an outcome, as `Ack.closed`, or that of its move.
fn is_named(system: &System, command: &Command, outcome: &Outcome, name: &str) -> bool {
    name.split_once('.') == Some((command.name.as_str(), &outcome.wire))
        || outcome.taken_move().is_some_and(|id| system.entity(command.entity).move_(id).name.text == name)
}
