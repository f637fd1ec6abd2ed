//! The built-in rules for steps: the system under check must behave like the interpreter.

use crate::rules::Builtin;
use crate::rules::evaluate::Evaluator;
use crate::rules::observed_step::{ObservedStep, describe_message, describe_row};
use selvedge_spec::interpret::{RowChange, RowEvent, StepResult};
use selvedge_spec::ir::{CommandId, Effect, ErrorId, EventId, Slot, StateId, System};

impl Evaluator<'_> {
    /// Evaluates the built-in rules on a step. `command` is the one that was sent, and `expected` the interpreter's
    /// result.
    pub(super) fn builtin_step_rules(&mut self, step: &ObservedStep<'_>, command: CommandId, expected: &StepResult) {
        let answers_command = step.reply.command == command;
        let is_expected_outcome = answers_command && step.reply.outcome == expected.outcome;
        self.check(Builtin::OneOutcome, step.witness, is_expected_outcome, || {
            let declared = self.system.command(command).outcome(expected.outcome);
            format!("`{}` answered instead of `{}`", step.outcome.wire, declared.wire)
        });
        if answers_command {
            self.cover(step, is_expected_outcome);
            self.effect_of_outcome(step);
            self.declared_move(step);
        }
        // After a wrong outcome everything else differs too. That is one fault, so only the outcome is reported.
        if is_expected_outcome {
            self.row_effects(step, expected);
            self.event_and_error(step, expected);
        }
        // The rows that an `also` may change come from the interpreter, so they are unknown after a wrong outcome.
        if is_expected_outcome || step.outcome.also.is_empty() {
            self.unrelated_rows(step);
        }
        self.events_rebuild_rows(step);
    }

    /// Records coverage, and checks the static analysis: it lists the outcomes that can answer in each state.
    fn cover(&mut self, step: &ObservedStep<'_>, is_expected_outcome: bool) {
        let command = step.reply.command;
        let outcome = step.reply.outcome;
        let state = step.state_before();
        self.graph.cells.insert((command, state, outcome));
        if is_expected_outcome && !self.system.command(command).answers.at(state).contains(&outcome) {
            self.graph.decide(Builtin::FactsHold, step.witness, || {
                format!("`{}` answered although the static analysis excludes it in this state", step.outcome.wire)
            });
        }
        if let Some(executed) = step.outcome.taken_move() {
            self.graph.moves.insert((step.entity.0, executed));
        }
        let related = step.related_changes.iter().filter_map(|related| Some((related.entity.0, related.taken?)));
        self.graph.moves.extend(related);
    }

    /// Checks the effect that the outcome's kind implies, independently of the interpreter.
    fn effect_of_outcome(&mut self, step: &ObservedStep<'_>) {
        let is_unchanged = step.before == step.after && !step.has_event();
        match &step.outcome.effect {
            // Only the rejection of a message has an `also`, for hidden rows. The rules about effects cover the others.
            Effect::Reject { .. } if !step.outcome.also.is_empty() => {}
            Effect::Reject { .. } => {
                self.check(Builtin::RejectionsChangeNothing, step.witness, is_unchanged, || {
                    step.describe_change("rejects")
                });
            }
            // The comparison with the interpreter covers the events and the other rows of such an outcome.
            Effect::Keep if !step.outcome.emits.is_empty() || !step.outcome.also.is_empty() => {}
            Effect::Keep => {
                self.check(Builtin::KeepsChangeNothing, step.witness, is_unchanged, || step.describe_change("keeps"));
            }
            Effect::Delete => {
                let is_in_view = self.is_in_view(step);
                let is_deleted = step.row_after().is_none() && !is_in_view;
                self.check(Builtin::DeletedRowsGone, step.witness, is_deleted, || {
                    let place = if is_in_view { "a view" } else { "the store" };
                    format!("the row is still in {place} after `{}`", step.outcome.wire)
                });
            }
            Effect::Create(_) | Effect::Move(_) | Effect::Update => {}
        }
    }

    /// Returns true if some view contains the addressed row after the step, once `eventual` views have caught up.
    fn is_in_view(&self, step: &ObservedStep<'_>) -> bool {
        let system = self.system;
        let observed = self.subject.observe_settled(system, step.store, self.now);
        // A store that cannot be read is reported with the world after the step.
        let Ok((_, views)) = observed else { return false };

        // `rows` is `None` for a view that never catches up.
        for (view, rows) in system.views.iter().zip(&views) {
            if view.entity == step.entity
                && let Some(key_column) = view.fields.iter().position(|field| field.slot == Slot::Key)
                && rows.iter().flatten().any(|row| row[key_column].as_ref() == Some(step.key))
            {
                return true;
            }
        }
        false
    }

    /// Checks that the addressed row changed its state as the outcome declares.
    fn declared_move(&mut self, step: &ObservedStep<'_>) {
        let before = step.state_before();
        let after = step.state_after();
        let entity = self.system.entity(step.entity);
        let is_declared = match (&step.outcome.effect, before) {
            (Effect::Create(initial), None) => after == Some(*initial),
            (Effect::Move(id), Some(from)) => {
                let declared = entity.move_(*id);
                declared.from.contains(&from) && after == Some(declared.to)
            }
            (Effect::Delete, Some(_)) => after.is_none(),
            (Effect::Update, Some(_)) | (Effect::Keep | Effect::Reject { .. }, _) => before == after,
            _ => false,
        };
        self.check(Builtin::DeclaredMoves, step.witness, is_declared, || {
            let name = |state: Option<StateId>| state.map_or("absent", |state| entity.state(state).name.as_str());
            format!("`{}` led from {} to {}, which it does not declare", step.outcome.wire, name(before), name(after))
        });
    }

    /// Compares each row that the interpreter's step changes with the row in the store.
    fn row_effects(&mut self, step: &ObservedStep<'_>, expected: &StepResult) {
        let addressed = (expected.entity, &expected.key, &expected.change);
        let related = expected.others.iter().map(|other| (other.entity, &other.key, &other.change));
        for (entity, key, change) in std::iter::once(addressed).chain(related) {
            let row = match change {
                RowChange::Unchanged => step.before.row(entity, key),
                RowChange::Created(row) | RowChange::Replaced(row) => Some(row),
                RowChange::Deleted => None,
            };
            let found = step.after.row(entity, key);
            self.check(Builtin::EffectsAsDeclared, step.witness, found == row, || {
                let declared = self.system.entity(entity);
                let owner = if entity == step.entity { String::new() } else { format!("of `{}` ", declared.name) };
                format!("after `{}`, {owner}{}", step.outcome.wire, describe_row(declared, row, found))
            });
        }
    }

    /// Compares event and error with the interpreter's.
    fn event_and_error(&mut self, step: &ObservedStep<'_>, expected: &StepResult) {
        let system = self.system;
        let is_first_as_declared = step.reply.event == expected.event;
        let are_all_as_declared = is_first_as_declared && step.reply.more_events == expected.more_events;
        self.check(Builtin::EventsAsDeclared, step.witness, are_all_as_declared, || {
            if is_first_as_declared {
                return describe_more_events(system, &step.reply.more_events, &expected.more_events);
            }

            let name = |id: Option<EventId>| id.map_or("none", |id| system.events[id.0].name.as_str());
            let found = step.reply.event.as_ref().map(|(id, _)| *id);
            describe_message("event", name(found), name(expected.event.as_ref().map(|(id, _)| *id)))
        });

        self.check(Builtin::ErrorsAsDeclared, step.witness, step.reply.error == expected.error, || {
            let name = |id: Option<ErrorId>| id.map_or("none", |id| system.errors[id.0].name.as_str());
            let found = step.reply.error.as_ref().map(|(id, _)| *id);
            describe_message("error", name(found), name(expected.error.as_ref().map(|(id, _)| *id)))
        });
    }

    /// Checks that all other rows are unchanged.
    fn unrelated_rows(&mut self, step: &ObservedStep<'_>) {
        let before = step.unrelated_rows(step.before);
        let after = step.unrelated_rows(step.after);
        if before.is_empty() && after.is_empty() {
            return;
        }
        self.check(Builtin::OthersUntouched, step.witness, before == after, || {
            format!("`{}` changed an unrelated row", step.outcome.wire)
        });
    }
}

/// Describes the first difference in the further events of a step.
fn describe_more_events(system: &System, found: &[RowEvent], declared: &[RowEvent]) -> String {
    let index = found.iter().zip(declared).take_while(|(found, declared)| found == declared).count();
    let name_in = |events: &[RowEvent]| match events.get(index) {
        Some(RowEvent { event: (id, _), .. }) => system.events[id.0].name.as_str(),
        None => "none",
    };
    let found = name_in(found);
    let declared = name_in(declared);

    let difference = if found == declared {
        "with another row or payload than declared".to_owned()
    } else {
        format!("instead of `{declared}`")
    };
    format!("`more_events[{index}]` is `{found}` {difference}")
}
