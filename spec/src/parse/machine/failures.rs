//! Errors that change the machine. A rejection never changes a row, so such a transition emits an event that has the fields of its
//! error. The methods of the machine return the error.

use super::commands::numbered;
use crate::ast::{Attributes, Context, EffectDecl, PayloadDecl};
use crate::ir::Name;
use crate::parse::transition::Transition;

/// Replaces each such `reject` by an `emit`, and declares the events. Returns their names, each with that of its error.
pub(super) fn replace_by_events(transitions: &mut [Transition], context: &mut Context) -> Vec<(String, String)> {
    let mut failures: Vec<(String, String)> = Vec::new();
    for effect in transitions.iter_mut().filter(|it| !it.only_rejects()).flat_map(|it| &mut it.effects) {
        let EffectDecl::Reject(at, name, values) = effect else { continue };
        // The analysis reports an unknown error.
        let Some(error) = context.errors.iter().find(|error| error.name.text == name.text) else { continue };
        let known = failures.iter().find(|(_, other)| *other == name.text).map(|(event, _)| event.clone());
        let event = known.unwrap_or_else(|| {
            let text =
                numbered(&format!("FailedWith{name}"), &|text| context.events.iter().any(|it| it.name.text == text));
            let docs = format!(
                "A transition has reported `{name}`, and changed the machine. Its methods return the error instead."
            );
            context.events.push(PayloadDecl {
                attributes: Attributes { docs, ..Attributes::default() },
                name: Name { text: text.clone(), at: error.name.at },
                is_internal: false,
                is_unordered: false,
                fields: error.fields.clone(),
            });
            failures.push((text.clone(), name.text.clone()));
            text
        });
        *effect = EffectDecl::Emit(*at, Name { text: event, at: name.at }, std::mem::take(values));
    }
    failures
}
