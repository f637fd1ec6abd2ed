//! Describes steps. Those of a `machine` get the words that its author has used:
//!
//! | in the long form | in a machine |
//! |---|---|
//! | `Pay(instance: 1, cents: 5)` | `pay(cents: 5)` |
//! | `paid: Placed → Paid by the move pay` | `Placed → Paid` |

use crate::report::flow::Invocation;
use crate::report::path::call_text;
use crate::report::phrases::{short_step, step_result, steps_on_one_line};
use crate::report::{Report, StepReport};
use selvedge_spec::ir::System;

/// The words for the steps of one path.
pub struct Wording<'a> {
    system: &'a System,
    /// True if the translation has added the key, and the whole path is about one row.
    hides_key: bool,
}

impl<'a> Wording<'a> {
    /// Chooses the words for a path of this report.
    #[must_use]
    pub fn new(report: &'a Report, path: &[StepReport]) -> Self {
        let system = &report.declaration.lowered;
        let mut keys = path.iter().map(|step| &step.row).filter(|key| !key.is_empty());
        let first = keys.next();
        let has_first_rows = system.bounds.iter().any(|bound| !bound.start.is_empty());
        Self { system, hides_key: system.has_added_key() && !has_first_rows && keys.all(|key| Some(key) == first) }
    }

    /// Returns the call in a step, if that is a call of a machine.
    fn transition<'s>(&self, step: &'s StepReport) -> Option<&'s Invocation> {
        if self.system.is_machine() { step.flow.invocation.as_ref() } else { None }
    }

    /// The command or the transition, with its inputs.
    #[must_use]
    pub fn call(&self, step: &StepReport) -> String {
        let Some(call) = self.transition(step) else { return step.command.clone() };
        let command = self.system.command(call.command);
        let mut values = call.input.0.clone();
        if self.hides_key {
            values[command.key_input] = None;
        }
        call_text(self.system, command.written.as_str(), &command.inputs, &values)
    }

    /// The path on one line.
    #[must_use]
    pub fn in_short(&self, path: &[StepReport]) -> String {
        steps_on_one_line(path, |step| self.short(step))
    }

    /// The step in a word or two.
    fn short(&self, step: &StepReport) -> String {
        let Some(call) = self.transition(step) else { return short_step(step) };
        self.system.command(call.command).written.text.clone()
    }

    /// The effect of the step on the addressed row, with its events.
    #[must_use]
    pub fn result(&self, step: &StepReport) -> String {
        self.result_of_transition(step).unwrap_or_else(|| step_result(step))
    }

    fn result_of_transition(&self, step: &StepReport) -> Option<String> {
        // Only the long form says that a command is late or its clock wrong.
        let StepReport { from, to, late: None, skew_ms: None, .. } = step else { return None };
        let call = self.transition(step)?;
        let outcome = self.system.command(call.command).outcome(call.outcome?);
        if outcome.role.is_implicit() {
            return Some(format!("no transition applies in {from}"));
        }

        let change = if outcome.effect.creates() {
            format!("starts in {to}")
        } else if from == to {
            format!("stays {to}")
        } else {
            format!("{from} → {to}")
        };
        Some(change + &step.messages().map(|(verb, message)| format!(", {verb} {message}")).collect::<String>())
    }
}
