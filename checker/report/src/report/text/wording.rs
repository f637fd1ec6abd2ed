//! Describes steps. A `machine` is checked as its translation to the long form, so this module rewrites
//! the texts of its report into the words that its author has used:
//!
//! | in the long form | in a machine |
//! |---|---|
//! | `Pay(instance: 1, cents: 5)` | `pay(cents: 5)` |
//! | `paid: Placed → Paid by the move pay` | `Placed → Paid` |

use crate::report::StepReport;
use crate::report::phrases::{short_step, step_result};
use selvedge_spec::ir::{CommandId, System};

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
        Self { system, hides_key: system.has_added_key() && !has_first_rows && keys.all(|key| Some(key) == first) }
    }

    /// Returns the command of a step, if that is a call of a machine, and the text after its `(`.
    fn transition<'s>(&self, step: &'s StepReport) -> Option<(CommandId, &'s str)> {
        let (name, inputs) = step.command.split_once('(')?;
        let index = self.system.commands.iter().position(|command| command.name.text == name)?;
        if self.system.is_machine() { Some((CommandId(index), inputs)) } else { None }
    }

    pub(super) fn call(&self, step: &StepReport) -> String {
        let Some((id, mut inputs)) = self.transition(step) else { return step.command.clone() };
        if self.hides_key {
            // The key is the first input.
            inputs = inputs.split_once(", ").map_or(")", |(_, others)| others);
        }
        format!("{}({inputs}", self.system.command(id).written)
    }

    /// The step in a word or two.
    pub(super) fn short(&self, step: &StepReport) -> String {
        self.transition(step).map_or_else(|| short_step(step), |(id, _)| self.system.command(id).written.text.clone())
    }

    pub(super) fn result(&self, step: &StepReport) -> String {
        self.result_of_transition(step).unwrap_or_else(|| step_result(step))
    }

    fn result_of_transition(&self, step: &StepReport) -> Option<String> {
        // Only the long form says that a command is late or its clock wrong.
        let StepReport { from, to, late: None, skew_ms: None, .. } = step else { return None };
        let (id, _) = self.transition(step)?;
        let command = self.system.command(id);
        let outcome = command.outcomes.iter().find(|outcome| outcome.wire == step.outcome)?;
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
