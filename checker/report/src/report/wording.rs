//! Describes steps. Those of a `machine` get the words that its author has used:
//!
//! | in the long form | in a machine |
//! |---|---|
//! | `Pay(instance: 1, cents: 5)` | `pay(cents: 5)` |
//! | `paid: Placed → Paid by the move pay` | `Placed → Paid` |

use crate::report::flow::Invocation;
use crate::report::path::{ValueText, call_text, wire_text};
use crate::report::phrases::{short_step, step_result, steps_on_one_line};
use crate::report::{Report, StepReport};
use selvedge_spec::interpret::Value;
use selvedge_spec::ir::{Outcome, System, Type};
use selvedge_spec::print::duration;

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
        Self::of(&report.declaration.lowered, path)
    }

    /// Chooses the words for steps that are shown together.
    #[must_use]
    pub fn of<'s>(system: &'a System, steps: impl IntoIterator<Item = &'s StepReport>) -> Self {
        let mut keys = steps.into_iter().map(|step| &step.row).filter(|key| !key.is_empty());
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
        self.call_with(call, wire_text)
    }

    fn call_with(&self, call: &Invocation, value_text: ValueText) -> String {
        let command = self.system.command(call.command);
        let mut values = call.input.0.clone();
        if self.hides_key {
            values[command.key_input] = None;
        }
        call_text(self.system, command.written.as_str(), &command.inputs, &values, value_text)
    }

    /// Returns a step as a page shows it: in the author's words, and with a unit after each duration.
    #[must_use]
    pub fn for_page(&self, step: &StepReport) -> StepReport {
        let mut shown = step.clone();
        if let Some(call) = &step.flow.invocation {
            shown.flow.call = self.call_with(call, text_with_unit);
            // The rest says which event has sent the command.
            shown.command = step.command.replacen(&step.flow.call, &shown.flow.call, 1);
        }
        shown.flow.transition = self.effect_of_transition(step);

        let of_others = shown.others.iter_mut().flat_map(|other| &mut other.changes);
        for change in shown.changes.iter_mut().chain(of_others) {
            if let Some(lengths) = change.lengths {
                [change.before, change.after] = lengths.map(|millis| millis.map(duration));
            }
        }
        shown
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
        let Some(effect) = self.effect_of_transition(step) else { return step_result(step) };
        if self.is_refusal(step) {
            return effect;
        }
        effect + &step.messages().map(|(verb, message)| format!(", {verb} {message}")).collect::<String>()
    }

    fn outcome(&self, step: &StepReport) -> Option<&Outcome> {
        let call = self.transition(step)?;
        Some(self.system.command(call.command).outcome(call.outcome?))
    }

    fn is_refusal(&self, step: &StepReport) -> bool {
        self.outcome(step).is_some_and(|outcome| outcome.role.is_implicit())
    }

    fn effect_of_transition(&self, step: &StepReport) -> Option<String> {
        // Only the long form says that a command is late or its clock wrong.
        let StepReport { from, to, late: None, skew_ms: None, .. } = step else { return None };
        let outcome = self.outcome(step)?;
        Some(if self.is_refusal(step) {
            format!("no transition applies in {from}")
        } else if outcome.effect.creates() {
            format!("starts in {to}")
        } else if from == to {
            format!("stays {to}")
        } else {
            format!("{from} → {to}")
        })
    }
}

/// A value as JSON, or a duration as a declaration writes it.
#[must_use]
pub fn text_with_unit(system: &System, ty: &Type, value: &Value) -> String {
    match value {
        Value::Int(millis) if system.is_duration(ty) => duration(*millis),
        _ => wire_text(system, ty, value),
    }
}
