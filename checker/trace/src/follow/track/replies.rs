//! Compares a logged reply with an outcome, where some rows are unknown.

use crate::follow::symbolic::{Evaluator, RowRef, Term};
use selvedge_spec::interpret::wire::Reply;
use selvedge_spec::interpret::{RowEvent, Value};
use selvedge_spec::ir::{Effect, Emission, EventId, Outcome, RelatedChange, Target, ValueExpr};

/// The condition under which an outcome has the events and the error of a reply.
pub(super) fn replies(step: &Evaluator, outcome: &Outcome, reply: &Reply) -> Term {
    // The events of the addressed row name no row, and come first.
    let own_count = reply.more_events.iter().take_while(|more| more.row.is_none()).count();
    let (own, related) = reply.more_events.split_at(own_count);
    emits(step, outcome.emits.as_slice(), reply.event.iter())
        .and(|| emits(step, &outcome.more_emits, own.iter().map(|more| &more.event)))
        .and(|| related_events(step, outcome, related))
        .and(|| match (&outcome.effect, &reply.error) {
            (Effect::Reject { error, payload }, Some((found, values))) if error == found => {
                equal(step, payload, values)
            }
            (_, error) => Term::Bool(!outcome.is_rejection() && error.is_none()),
        })
}

/// Some `also` explains the events of each row, and each `also` of one row has its events. The rows of `also each`
/// are unknown here, so their events may be missing.
fn related_events(step: &Evaluator, outcome: &Outcome, events: &[RowEvent]) -> Term {
    let explains = |also: &RelatedChange, of_row: &[RowEvent]| {
        let Some((_, key)) = of_row[0].row.as_ref().filter(|(entity, _)| *entity == also.entity()) else {
            return Term::Bool(false);
        };
        let events = of_row.iter().map(|more| &more.event);
        match &also.target {
            Target::One(lookup) => step.path(&lookup.key).equals(&key.into()).and(|| emits(step, &also.emits, events)),
            Target::Each { .. } => emits(&step.with_bound(RowRef::Unknown), &also.emits, events),
        }
    };

    let rows = || events.chunk_by(|one, next| one.row == next.row);
    let single = outcome.also.iter().filter(|also| matches!(also.target, Target::One(_)) && !also.emits.is_empty());
    let has_clause = |of_row| Term::any(outcome.also.iter().map(|also| explains(also, of_row)));
    let has_events = |also| Term::any(rows().map(|of_row| explains(also, of_row)));
    Term::all(rows().map(has_clause)).and(|| Term::all(single.map(has_events)))
}

/// The condition under which the found events are the declared ones, in their order.
fn emits<'e>(
    step: &Evaluator,
    declared: &[Emission],
    found: impl ExactSizeIterator<Item = &'e (EventId, Vec<Option<Value>>)>,
) -> Term {
    if declared.len() != found.len() {
        return Term::Bool(false);
    }
    Term::all(declared.iter().zip(found).map(|(emission, (event, values))| {
        if emission.event == *event { equal(step, &emission.payload, values) } else { Term::Bool(false) }
    }))
}

fn equal(step: &Evaluator, sources: &[ValueExpr], values: &[Option<Value>]) -> Term {
    Term::all(sources.iter().zip(values).map(|(source, value)| step.source(source).equals(&value.into())))
}
