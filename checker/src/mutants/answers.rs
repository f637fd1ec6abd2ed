//! Faults in the reply of an outcome: its event, its error, and whether it is a rejection.
//!
//! A mutant is named by its *operator*, which is the kind of fault, and its *place*, as in `event-dropped:Pay.paid`.

use super::fault::InterpreterFault;
use super::sources::{Destination, filled_payload, wrong_values};
use super::{Mutant, OutcomeRef, Variation, outcomes_of};
use selvedge_spec::ir::{Effect, Emission, ErrorId, EventId, Outcome, System, ValueExpr};

/// Every fault of this family. An outcome without an event gets only the first event whose fields it can fill, and an
/// accepting outcome only the first such error.
pub(super) fn mutants(system: &System) -> Vec<Mutant> {
    let mut mutants = Vec::new();
    for outcome_ref in outcomes_of(system) {
        match outcome_ref.outcome.emits.first() {
            Some(emission) => mutants.extend(event_mutants(system, &outcome_ref, emission)),
            None => mutants.extend(emitting(system, &outcome_ref, "event-added").into_iter().take(1)),
        }
        match &outcome_ref.outcome.effect {
            Effect::Reject { error, payload } => mutants.extend(error_mutants(system, &outcome_ref, *error, payload)),
            _ => mutants.extend(rejecting(system, &outcome_ref, "success-to-error").into_iter().take(1)),
        }
    }
    mutants
}

/// The faults of an outcome whose first event is `emission`. Its further events are only dropped.
fn event_mutants(system: &System, outcome_ref: &OutcomeRef<'_>, emission: &Emission) -> Vec<Mutant> {
    let name = outcome_ref.name();
    let mut mutants = vec![outcome_ref.mutant("event-dropped", &name, |outcome| {
        outcome.emits.remove(0);
    })];
    mutants.extend(emitting(system, outcome_ref, "event-exchanged"));
    for (index, more) in outcome_ref.outcome.emits.iter().enumerate().skip(1) {
        let place = format!("{name}/{}", system.events[more.event.0].name);
        mutants.push(outcome_ref.mutant("event-dropped", &place, move |outcome| {
            outcome.emits.remove(index);
        }));
    }
    // This fault is planted in the interpreter, whereas the others change the declaration.
    mutants.push(Mutant::planted("event-repeated", &name, InterpreterFault::EventRepeated(outcome_ref.id)));

    let fields = &system.events[emission.event.0].fields;
    for (index, (source, field)) in emission.payload.iter().zip(fields).enumerate() {
        for Variation { words, value: wrong } in wrong_values(system, outcome_ref, source, &Destination::from(field)) {
            let place = format!("{name}/{}{words}", field.name);
            mutants.push(outcome_ref.mutant("event-source", &place, move |outcome| {
                if let Some(emission) = outcome.emits.first_mut() {
                    emission.payload[index] = wrong.clone();
                }
            }));
        }
    }
    mutants
}

/// One mutant for each event that the outcome emits instead of its first one, or instead of none. Events whose fields
/// the outcome cannot fill are left out.
fn emitting(system: &System, outcome_ref: &OutcomeRef<'_>, operator: &'static str) -> Vec<Mutant> {
    let declared = outcome_ref.outcome.emits.first().map(|emission| emission.event);
    let events = system.events.iter().enumerate().filter(|(index, _)| declared != Some(EventId(*index)));
    let mutants = events.filter_map(|(index, event)| {
        let emission = Emission { event: EventId(index), payload: filled_payload(system, outcome_ref, event)? };
        let place = format!("{}/{}", outcome_ref.name(), event.name);
        let change = move |outcome: &mut Outcome| match outcome.emits.first_mut() {
            Some(first) => *first = emission.clone(),
            None => outcome.emits.push(emission.clone()),
        };
        Some(outcome_ref.mutant(operator, &place, change))
    });
    mutants.collect()
}

fn error_mutants(system: &System, outcome_ref: &OutcomeRef<'_>, error: ErrorId, payload: &[ValueExpr]) -> Vec<Mutant> {
    let name = outcome_ref.name();
    let mut mutants = vec![outcome_ref.mutant("error-to-success", &name, |outcome| outcome.effect = Effect::Keep)];
    mutants.extend(rejecting(system, outcome_ref, "error-exchanged"));

    for (index, (source, field)) in payload.iter().zip(&system.errors[error.0].fields).enumerate() {
        for Variation { words, value: wrong } in wrong_values(system, outcome_ref, source, &Destination::from(field)) {
            let place = format!("{name}/{}{words}", field.name);
            mutants.push(outcome_ref.mutant("error-source", &place, move |outcome| {
                if let Effect::Reject { payload, .. } = &mut outcome.effect {
                    payload[index] = wrong.clone();
                }
            }));
        }
    }
    mutants
}

/// One mutant for each error that the outcome reports instead of its own, or instead of success. Errors whose fields
/// the outcome cannot fill are left out.
fn rejecting(system: &System, outcome_ref: &OutcomeRef<'_>, operator: &'static str) -> Vec<Mutant> {
    let declared = match &outcome_ref.outcome.effect {
        Effect::Reject { error, .. } => Some(*error),
        _ => None,
    };
    let errors = system.errors.iter().enumerate().filter(|(index, _)| declared != Some(ErrorId(*index)));
    let mutants = errors.filter_map(|(index, error)| {
        let effect = Effect::Reject { error: ErrorId(index), payload: filled_payload(system, outcome_ref, error)? };
        let place = format!("{}/{}", outcome_ref.name(), error.name);
        Some(outcome_ref.mutant(operator, &place, move |outcome| {
            outcome.effect = effect.clone();
            outcome.emits.clear();
        }))
    });
    mutants.collect()
}
