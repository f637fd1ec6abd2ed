//! Lets the outcomes that emit an event record it in an inbox.

use super::hidden::{
    AGAIN, DONE, FREE, GO_ASTRAY, LOSE_COUNT, OVERFLOW, SEND, SEND_AGAIN, WAITING, change_each, column, compare, is_in,
    key,
};
use super::{Inbox, input};
use crate::ir::{
    Assignment, Command, CommandId, Comparison, Effect, Emission, EntityId, Expr, FieldId, Literal, Outcome, Path,
    RelatedChange, Root, SpanId, StateId, Step, System, Target, Time, ValueExpr,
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
            let origin = origins.iter().position(|key| *key != ValueExpr::Absent);
            let message = SentMessage {
                values: values.map(|value| value.inside(0)).collect(),
                origin: origin.map(|index| inbox.inputs + index),
                is_from_receiver: command.name.text == receiver.name.text,
            };
            outcome.also.extend(changes(inbox, &message, receiver.key_input, outcome.name.at));
        }
    }
}

/// An emitted message.
struct SentMessage {
    /// The values of a slot's fields, in the scope of the changed row.
    values: Vec<ValueExpr>,
    /// The index of the value that is the key of the emitting row; `None` if the message has no place in an order.
    origin: Option<usize>,
    /// True if the emitting step may itself accept a message of this inbox.
    is_from_receiver: bool,
}

impl SentMessage {
    /// The value with this index, within `depth` quantifiers.
    fn value(&self, index: usize, depth: usize) -> ValueExpr {
        (1..=depth).fold(self.values[index].clone(), |value, depth| value.inside(depth))
    }

    /// The condition that the slot at this depth has a message of the same row.
    fn is_of_row(&self, depth: usize) -> Expr {
        Expr::Any(
            self.origin.iter().map(|at| equals(column(&Root::Bound(depth), *at), &self.value(*at, depth))).collect(),
        )
    }

    /// The condition that the message can share the slot at this depth. That is the last one of its row, so sharing
    /// changes no order.
    fn shares(&self, inbox: &Inbox, depth: usize) -> Expr {
        let slot = Root::Bound(depth);
        let equal = (0..self.values.len()).map(|index| equals(column(&slot, index), &self.value(index, depth)));
        let mut parts: Vec<_> = equal.collect();
        if self.origin.is_some() {
            let is_later = compare(Comparison::Lt, key(&slot), key(&Root::Bound(depth + 1)));
            parts.push(none(inbox.slots, vec![is_later, self.is_of_row(depth + 1)]));
            // A step changes a slot only once.
            parts.extend(self.is_from_receiver.then(|| is_in(&slot, &[DONE])));
        }
        Expr::All(parts)
    }
}

fn none(entity: EntityId, parts: Vec<Expr>) -> Expr {
    not(Expr::Quantified { all: false, entity, body: Box::new(Expr::All(parts)) })
}

fn not(condition: Expr) -> Expr {
    Expr::Not(Box::new(condition))
}

/// The changes that record a message.
///
/// A slot does not count the copies that wait in it, and each of them would hold back a later message of its row. So
/// the slot notes that there are several, and a different message after them does not fit.
fn changes(inbox: &Inbox, message: &SentMessage, key_input: usize, at: SpanId) -> Vec<RelatedChange> {
    let (this, other) = (Root::Bound(0), Root::Bound(1));
    let several = message.values.len();
    let is_new = none(inbox.slots, vec![message.shares(inbox, 1)]);
    let is_first_free =
        none(inbox.slots, vec![is_in(&other, &[FREE]), compare(Comparison::Lt, key(&other), key(&this))]);
    let is_stray = none(inbox.keys, vec![equals(key(&other), &message.value(key_input, 1))]);
    let is_full = none(inbox.slots, vec![is_in(&other, &[FREE])]);
    let if_in = |states: &[StateId], parts: &[&Expr]| {
        Expr::All(std::iter::once(is_in(&this, states)).chain(parts.iter().copied().cloned()).collect())
    };
    let set = |(index, value): (usize, &ValueExpr)| Assignment { field: FieldId(index), value: value.clone(), at };
    let has_key = not(is_stray.clone());
    let shares = message.shares(inbox, 0);
    let mut is_sent = vec![is_first_free, is_new.clone()];
    let mut changes = vec![
        change_each(inbox.slots, if_in(&[DONE], &[&shares]), SEND_AGAIN, at),
        change_each(inbox.keys, if_in(&[FREE], &[&is_full, &is_new, &has_key]), OVERFLOW, at),
        change_each(inbox.keys, if_in(&[FREE], &[&is_stray]), GO_ASTRAY, at),
    ];
    if message.origin.is_some() {
        let is_counted = none(inbox.slots, vec![Expr::Is(column(&other, several), true), message.is_of_row(1)]);
        let is_lost = if_in(&[FREE], &[&not(is_counted.clone()), &not(is_full), &is_new, &has_key]);
        let copy = change_each(inbox.slots, if_in(&[WAITING, AGAIN], &[&shares]), SEND, at);
        let sets = vec![set((several, &ValueExpr::Literal(Literal::Bool(true))))];
        changes.push(RelatedChange { effect: Effect::Update, sets, ..copy });
        changes.push(change_each(inbox.keys, is_lost, LOSE_COUNT, at));
        is_sent.push(is_counted);
    }
    let send = change_each(inbox.slots, if_in(&[FREE], &[&Expr::All(is_sent)]), SEND, at);
    changes.insert(0, RelatedChange { sets: message.values.iter().enumerate().map(set).collect(), ..send });
    changes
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
