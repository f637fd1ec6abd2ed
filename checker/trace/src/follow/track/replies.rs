//! Compares a logged reply with an outcome, where some rows are unknown.
//!
//! The result is a `Term`, a condition on the unknown values, and `step` evaluates expressions to such terms. If an
//! outcome emits `Paid { total: self.total }` and the reply has `Paid { total: 5 }`, the condition is that the row's
//! `total` is 5. If the reply has another event, it is false.

use crate::follow::symbolic::{RowRef, Term, TermEvaluator};
use selvedge_spec::interpret::wire::Reply;
use selvedge_spec::interpret::{RowEvent, Value};
use selvedge_spec::ir::{Effect, Emission, EventId, Outcome, RelatedChange, Target, ValueExpr};

/// The condition under which an outcome has the events and the error of a reply.
pub(super) fn replies(step: &TermEvaluator, outcome: &Outcome, reply: &Reply) -> Term {
    // The events of the addressed row name no row, and come first.
    let addressed_count = reply.more_events.iter().take_while(|more| more.row.is_none()).count();
    let (addressed, related) = reply.more_events.split_at(addressed_count);
    let (first, others) = outcome.emits.split_at(outcome.emits.len().min(1));
    emits(step, first, reply.event.iter())
        .and(|| emits(step, others, addressed.iter().map(|more| &more.event)))
        .and(|| related_events(step, outcome, related))
        .and(|| match (&outcome.effect, &reply.error) {
            (Effect::Reject { error, payload }, Some((found, values))) if error == found => {
                equal(step, payload, values)
            }
            (_, error) => Term::Bool(!outcome.is_rejection() && error.is_none()),
        })
}

/// The condition under which the events of each row come from some `also`, and each `also` with a key has its events.
/// The rows of `also each` are unknown here, so their events may be missing.
fn related_events(step: &TermEvaluator, outcome: &Outcome, events: &[RowEvent]) -> Term {
    let by_row = events.chunk_by(|event, next| event.row == next.row);
    let rows_have_clauses =
        by_row.clone().map(|of_row| Term::any(outcome.also.iter().map(|also| explains(step, also, of_row))));

    let keyed = outcome.also.iter().filter(|also| matches!(also.target, Target::One(_)) && !also.emits.is_empty());
    let clauses_have_events = keyed.map(|also| Term::any(by_row.clone().map(|of_row| explains(step, also, of_row))));
    Term::all(rows_have_clauses).and(|| Term::all(clauses_have_events))
}

/// The condition under which an `also` emits exactly these events, which are all of one row.
fn explains(step: &TermEvaluator, also: &RelatedChange, of_row: &[RowEvent]) -> Term {
    let Some((_, key)) = of_row[0].row.as_ref().filter(|(entity, _)| *entity == also.entity()) else {
        return Term::Bool(false);
    };
    let events = of_row.iter().map(|more| &more.event);
    match &also.target {
        Target::One(lookup) => step.path(&lookup.key).equals(&key.into()).and(|| emits(step, &also.emits, events)),
        Target::Each { .. } => emits(&step.with_bound(RowRef::Unknown), &also.emits, events),
    }
}

/// The condition under which the found events are the declared ones, in their order.
fn emits<'e>(
    step: &TermEvaluator,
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

fn equal(step: &TermEvaluator, sources: &[ValueExpr], values: &[Option<Value>]) -> Term {
    Term::all(sources.iter().zip(values).map(|(source, value)| step.value_of(source).equals(&value.into())))
}
