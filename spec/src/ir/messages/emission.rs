//! Lets the outcomes that emit an event record it in an inbox.

use super::hidden::{DONE, FREE, GO_ASTRAY, OVERFLOW, SEND, SEND_AGAIN, change_each, column, compare, is_in, key};
use super::{Inbox, input};
use crate::ir::{
    Assignment, Command, CommandId, Comparison, Emission, EntityId, Expr, FieldId, Literal, Outcome, Path,
    RelatedChange, Root, SpanId, Step, System, Target, Time, ValueExpr,
};

/// The entity and the key of the row under which the outbox stores the event of `receiver`, if the outcome emits it: the
/// row of the `also` that contains the emission, or else the addressed one.
pub(super) fn origin(emitter: &Command, outcome: &Outcome, receiver: &Command) -> Option<(EntityId, ValueExpr)> {
    let is_received = |emission: &Emission| receiver.comes_from(emission.event);
    let Some(also) = outcome.also.iter().find(|also| also.emits.iter().any(is_received)) else {
        let key = ValueExpr::Path(input(emitter.key_input));
        return outcome.emissions().any(is_received).then_some((emitter.entity, key));
    };
    // The analysis refuses such an event within `also each`.
    let Target::One(lookup) = &also.target else { return None };
    let key = match &lookup.key.root {
        Root::Key(_, key) => match &**key {
            Expr::Literal(literal) => ValueExpr::Literal(literal.clone()),
            _ => ValueExpr::Number(key.clone()),
        },
        _ => ValueExpr::Path(lookup.key.clone()),
    };
    Some((lookup.entity, key))
}

/// Extends each outcome that emits the event of `receiver`. The analysis guarantees that it does so once.
pub(super) fn record(system: &mut System, receiver: CommandId) {
    let receiver = system.command(receiver).clone();
    let (Some(from), Some(inbox)) = (&receiver.from, &receiver.inbox) else { return };
    for command in &mut system.commands {
        let rows: Vec<_> = command.outcomes.iter().map(|outcome| origin(command, outcome, &receiver)).collect();
        for (outcome, row) in command.outcomes.iter_mut().zip(rows) {
            let Some(emission) = outcome.emissions().find(|it| receiver.comes_from(it.event)) else { continue };
            let key_of = |entity: &EntityId| match &row {
                Some((emitting, key)) if emitting == entity => key.clone(),
                _ => ValueExpr::Absent,
            };
            let origins: Vec<_> = inbox.origins.iter().map(key_of).collect();
            let values = from.fields.iter().map(|field| &emission.payload[*field]).chain(&origins);
            let message: Vec<_> = values.map(|value| value.inside(0)).collect();
            outcome.also.extend(changes(inbox, &message, receiver.key_input, outcome.name.at));
        }
    }
}

/// The changes that record a message, whose values are in the scope of the changed row.
fn changes(inbox: &Inbox, message: &[ValueExpr], key_input: usize, at: SpanId) -> [RelatedChange; 4] {
    let (this, other) = (Root::Bound(0), Root::Bound(1));
    let deeper: Vec<_> = message.iter().map(|value| value.inside(1)).collect();
    let none =
        |entity, parts| Expr::Not(Box::new(Expr::Quantified { all: false, entity, body: Box::new(Expr::All(parts)) }));
    let contains = |slot: &Root, values: &[ValueExpr]| {
        Expr::All(values.iter().enumerate().map(|(index, value)| equals(column(slot, index), value)).collect())
    };
    let is_new = none(inbox.slots, vec![contains(&other, &deeper)]);
    let is_first_free =
        none(inbox.slots, vec![is_in(&other, &[FREE]), compare(Comparison::Lt, key(&other), key(&this))]);
    let is_stray = none(inbox.keys, vec![equals(key(&other), &deeper[key_input])]);
    let is_full = none(inbox.slots, vec![is_in(&other, &[FREE])]);
    let if_free = |parts: &[&Expr]| {
        Expr::All(std::iter::once(is_in(&this, &[FREE])).chain(parts.iter().copied().cloned()).collect())
    };
    let sets =
        message.iter().enumerate().map(|(index, value)| Assignment { field: FieldId(index), value: value.clone(), at });
    let send = change_each(inbox.slots, if_free(&[&is_first_free, &is_new]), SEND, at);
    [
        RelatedChange { sets: sets.collect(), ..send },
        change_each(inbox.slots, Expr::All(vec![is_in(&this, &[DONE]), contains(&this, message)]), SEND_AGAIN, at),
        change_each(inbox.keys, if_free(&[&is_full, &is_new, &Expr::Not(Box::new(is_stray.clone()))]), OVERFLOW, at),
        change_each(inbox.keys, if_free(&[&is_stray]), GO_ASTRAY, at),
    ]
}

/// A condition under which a stored value equals an emitted one. It is false for a list, which then takes a new slot.
fn equals(stored: Path, value: &ValueExpr) -> Expr {
    let is_present = Expr::Is(stored.clone(), true);
    let is_equal = |left, right| Expr::Compare(Comparison::Eq, Box::new(left), Box::new(right));
    match value {
        ValueExpr::Absent => Expr::Is(stored, false),
        ValueExpr::List(..) | ValueExpr::Literal(Literal::List(_)) => Expr::Any(Vec::new()),
        ValueExpr::Literal(literal) => {
            Expr::All(vec![is_present, is_equal(Expr::Path(stored), Expr::Literal(literal.clone()))])
        }
        ValueExpr::Number(number) => {
            let same = match &**number {
                Expr::Time(Time::Instant(millis)) => {
                    is_equal(Expr::Time(Time::Millis(Box::new(Expr::Path(stored)))), (**millis).clone())
                }
                number => is_equal(Expr::Path(stored), number.clone()),
            };
            Expr::All(vec![is_present, same])
        }
        ValueExpr::Path(path) => {
            let both_absent = Expr::All(vec![Expr::Is(stored.clone(), false), Expr::Is(path.clone(), false)]);
            let same = vec![is_present, Expr::Is(path.clone(), true), compare(Comparison::Eq, stored, path.clone())];
            Expr::Any(vec![both_absent, Expr::All(same)])
        }
        ValueExpr::Record(_, fields) => {
            let fields = fields.iter().enumerate().map(|(index, field)| {
                equals(
                    Path { root: stored.root.clone(), steps: [&stored.steps[..], &[Step::Field(index)]].concat() },
                    field,
                )
            });
            Expr::All(std::iter::once(is_present).chain(fields).collect())
        }
    }
}
