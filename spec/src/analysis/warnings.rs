//! Warnings about text that a reader may take for something else.
//!
//! Releases have accepted such text, so it keeps its meaning and causes no error. Each warning has a clearer spelling.

use crate::ast::{CommandDecl, ConditionDecl, Context, EffectDecl, PayloadDecl, TargetDecl};
use crate::ir::{Command, SpanId, System};

/// A doubt about a valid declaration.
#[derive(Clone, Debug)]
#[non_exhaustive]
pub struct Warning {
    /// The location.
    pub at: SpanId,
    /// The meaning that the text has.
    pub message: String,
    /// The clearer spelling.
    pub help: String,
}

/// Lists the warnings of a declaration without errors.
pub(crate) fn warnings(context: &Context, system: &System) -> Vec<Warning> {
    let mut found = Vec::new();
    for (decl, command) in context.commands.iter().zip(&system.commands) {
        leaves_final_state(context, system, command, &mut found);
        for outcome in &decl.outcomes {
            unclear_effects(context, decl, &outcome.effects, &mut found);
        }
    }
    found
}

/// `cancel: any -> Cancelled` next to `final Shipped`. A state that is `initial final` is one of rest, which a row may leave.
fn leaves_final_state(context: &Context, system: &System, command: &Command, found: &mut Vec<Warning>) {
    let entity = system.entity(command.entity);
    let is_end = |id: &_| entity.state(*id).is_final && !entity.is_initial(*id) && !entity.is_resettable();
    for state in entity.state_ids().filter(is_end) {
        for outcome in command.answers.at(Some(state)).iter().map(|id| command.outcome(*id)) {
            if outcome.taken_move().is_some_and(|id| entity.move_(id).to != state) {
                let machine = context.extras.machine.as_ref();
                let name = machine.map_or(outcome.name.as_str(), |machine| machine.written_name(&command.name));
                found.push(Warning {
                    at: outcome.name.at,
                    message: format!("`{name}` leaves the final state `{}`", entity.state(state).name),
                    help: "let it start only in other states, or remove `final`".to_owned(),
                });
            }
        }
    }
}

fn unclear_effects(context: &Context, command: &CommandDecl, effects: &[EffectDecl], found: &mut Vec<Warning>) {
    for effect in effects {
        let (declared, name, written) = match effect {
            EffectDecl::Emit(_, name, written) => (&context.events, name, written),
            EffectDecl::Reject(_, name, written) => (&context.errors, name, written),
            EffectDecl::Also(_, also) => {
                if let TargetDecl::OneIf(key, condition) = &also.target {
                    found.extend(test_without_subject(condition).map(|at| Warning {
                        at,
                        message: format!("this `in` tests the `{}` that the command addresses", command.entity),
                        help: format!("write `self in`, or `{}[{key}] in` for the row that changes", also.entity),
                    }));
                }
                unclear_effects(context, command, &also.effects, found);
                continue;
            }
            _ => continue,
        };

        let Some(PayloadDecl { fields, .. }) = declared.iter().find(|it| it.name.text == name.text) else { continue };
        for field in fields.iter().map(|field| &field.name.text) {
            let is_written = written.iter().any(|assign| assign.field.text == *field);
            if !is_written && command.lets.iter().any(|binding| binding.name.text == *field) {
                found.push(Warning {
                    at: name.at,
                    message: format!("`{name}` gets the stored `{field}` from before the step, and not the `let`"),
                    help: format!(
                        "write `{name} {{ {field} }}` for the `let`, or `{name} {{ {field} = self.{field} }}`"
                    ),
                });
            }
        }
    }
}

/// Finds an `in State` that names no row.
fn test_without_subject(condition: &ConditionDecl) -> Option<SpanId> {
    match condition {
        ConditionDecl::In(None, at, _) => Some(*at),
        ConditionDecl::Not(inner) => test_without_subject(inner),
        ConditionDecl::All(parts) | ConditionDecl::Any(parts) => parts.iter().find_map(test_without_subject),
        ConditionDecl::Implies(premise, claim) => test_without_subject(premise).or(test_without_subject(claim)),
        _ => None,
    }
}
