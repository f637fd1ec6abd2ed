//! Refuses outcomes that a reader could take for two things. The help spells out both.
//!
//! `conditions` does the same for a division, a `!` and a variant.

use super::scope::GlobalScope;
use crate::ast::{AssignDecl, CommandDecl, ConditionDecl, Context, EffectDecl, FromStates, OutcomeDecl, TargetDecl};
use crate::ir::{Change, Command, Emission, Name, Outcome, SpanId, System, Target};
use crate::print::{Printer, stored_value};

/// Requires a declaration without errors.
pub(super) fn check(context: &Context, system: &System, scope: &GlobalScope<'_>) {
    for (decl, command) in context.commands.iter().zip(&system.commands) {
        any_leaves_final_state(context, system, command, scope);

        // The first outcome of a timer is not written.
        let outcomes = command.outcomes.iter().skip(usize::from(command.due.is_some()));
        for (written, outcome) in decl.outcomes.iter().zip(outcomes) {
            values_hidden_by_lets(context, decl, &written.effects, scope);
            tests_without_row(decl, written, scope);
            outdated_events(system, command, written, outcome, scope);
        }
    }
}

/// `cancel: any -> Cancelled` next to `final Shipped`. A row rests in a state that is `initial final`, and may leave it.
fn any_leaves_final_state(context: &Context, system: &System, command: &Command, scope: &GlobalScope<'_>) {
    let entity = system.entity(command.entity);
    let is_end = |id: &_| entity.state(*id).is_final && !entity.is_initial(*id) && !entity.is_resettable();
    for id in command.outcome_ids() {
        let outcome = command.outcome(id);
        let Some(taken) = outcome.taken_move() else { continue };
        let decl = &context.entities[command.entity.0].moves[taken.0];
        let to = entity.move_(taken).to;
        let mut left =
            entity.state_ids().filter(|state| *state != to && command.answers.at(Some(*state)).contains(&id));
        let (FromStates::Any, Some(end)) = (&decl.from, left.find(is_end)) else { continue };

        let list = |is_listed: &dyn Fn(&_) -> bool| {
            let names = entity.state_ids().filter(is_listed).map(|id| entity.state(id).name.as_str());
            format!("{{{}}}", names.collect::<Vec<_>>().join(", "))
        };
        let end = &entity.state(end).name;
        let target = &decl.to;
        let help = format!(
            "write `{} -> {target}` if it must not leave a final state, or `{} -> {target}` if it may",
            list(&|id| *id == to || !is_end(id)),
            list(&|_| true),
        );
        scope.report_two_readings(decl.name.at, format!("this `any` also leaves the final state `{end}`"), help);
    }
}

/// `emit Charged` next to `let total = ...`
fn values_hidden_by_lets(context: &Context, command: &CommandDecl, effects: &[EffectDecl], scope: &GlobalScope<'_>) {
    for effect in effects {
        let (declared, name, written) = match effect {
            EffectDecl::Emit(_, name, written) => (&context.events, name, written),
            EffectDecl::Reject(_, name, written) => (&context.errors, name, written),
            EffectDecl::Also(_, also) => {
                values_hidden_by_lets(context, command, &also.effects, scope);
                continue;
            }
            _ => continue,
        };

        let fields = declared.iter().filter(|it| it.name.text == name.text).flat_map(|it| &it.fields);
        for field in fields.map(|field| &field.name).filter(|field| !is_written(written, field)) {
            if command.lets.iter().any(|binding| binding.name.text == field.text) && is_first(scope, name, field) {
                let message = format!("`{field}` of `{name}` could be the `let` or the stored field");
                let help = format!(
                    "write `{name} {{ {field} }}` for the `let`, or `{name} {{ {field} = self.{field} }}` for the value before the step"
                );
                scope.report_two_readings(name.at, message, help);
            }
        }
    }
}

/// `also Invoice[key] when in Open`
fn tests_without_row(command: &CommandDecl, outcome: &OutcomeDecl, scope: &GlobalScope<'_>) {
    for effect in &outcome.effects {
        if let EffectDecl::Also(_, also) = effect
            && let TargetDecl::OneIf(key, condition) = &also.target
            && let Some(at) = test_without_row(condition)
        {
            let message = format!("this `in` could test the `{}` or the `{}`", command.entity, also.entity);
            let help = format!(
                "write `self in` for the row that the command addresses, or `{}[{key}] in` for the row that changes",
                also.entity
            );
            scope.report_two_readings(at, message, help);
        }
    }
}

fn test_without_row(condition: &ConditionDecl) -> Option<SpanId> {
    match condition {
        ConditionDecl::In(None, at, _) => Some(*at),
        ConditionDecl::Not(inner) => test_without_row(inner),
        ConditionDecl::All(parts) | ConditionDecl::Any(parts) => parts.iter().find_map(test_without_row),
        ConditionDecl::Implies(premise, claim) => test_without_row(premise).or(test_without_row(claim)),
        _ => None,
    }
}

/// `set { total = input.amount }, emit Charged`, where the event has a field `total`
fn outdated_events(system: &System, command: &Command, decl: &OutcomeDecl, outcome: &Outcome, scope: &GlobalScope<'_>) {
    let printer = Printer::new(system).in_command(command);
    let own = Change { entity: command.entity, effect: &outcome.effect, sets: &outcome.sets, clears: &outcome.clears };
    let check = |effects: &[EffectDecl], emissions: Vec<&Emission>, changes: &[Change<'_>], printer: &Printer<'_>| {
        let written = effects.iter().filter_map(|effect| match effect {
            EffectDecl::Emit(_, name, written) => Some((name, written)),
            _ => None,
        });
        for ((name, written), emission) in written.zip(emissions) {
            let fields = system.events[emission.event.0].fields.iter().map(|field| &field.name).zip(&emission.payload);
            for (field, sent) in fields.filter(|(field, _)| !is_written(written, field)) {
                let Some(stored) = stored_value(system, changes, field).filter(|stored| stored != sent) else {
                    continue;
                };
                if !is_first(scope, name, field) {
                    continue;
                }
                let [sent, stored] = [sent, &stored].map(|value| printer.source(value));
                let message = format!("`{field}` of `{name}` could be `{sent}` or the value that this outcome stores");
                let help = format!(
                    "write `{name} {{ {field} = {stored} }}` for the stored value, or `{name} {{ {field} = {sent} }}`"
                );
                scope.report_two_readings(name.at, message, help);
            }
        }
    };

    check(&decl.effects, outcome.emits.iter().collect(), &[own], &printer);
    for effect in &decl.effects {
        let EffectDecl::Also(at, written) = effect else { continue };
        let Some(also) = outcome.also.iter().find(|also| also.at == *at) else { continue };
        let printer = match (&written.target, &also.target) {
            (TargetDecl::Each(row, _), Target::Each { entity, .. }) => {
                printer.clone().with_rows([(*entity, row.as_str().to_owned())])
            }
            _ => printer.clone(),
        };
        check(&written.effects, also.emits.iter().collect(), &[also.change(), own], &printer);
    }
}

/// Returns true once for each field of an event or error at one place.
fn is_first(scope: &GlobalScope<'_>, payload: &Name, field: &Name) -> bool {
    scope.is_first_report(format!("{field} at {}", payload.at.0))
}

fn is_written(values: &[AssignDecl], field: &Name) -> bool {
    values.iter().any(|value| value.field.text == field.text)
}
