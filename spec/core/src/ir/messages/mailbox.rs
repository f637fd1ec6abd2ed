//! The slots of an event, and the commands that receive its messages.
//!
//! The outbox has one queue for each row of the service, for all its events. So the slot of such a message has the key
//! of that row, and its *place*: the number of slots before it in that queue. Equal messages that follow each other
//! share a slot, which counts these *copies*. The count ends at one more than the number of slots, and then stands for
//! that many or more.
//!
//! A message that finds no slot is *merged* if an equal one waits in the queue of its row. It is not stored, and from then
//! on each accepted message can be repeated. So every real order of steps remains possible, but nothing waits for the
//! merged message: such a search proves no rule about runs, and none that may need a `delay` of messages.
//!
//! A message of an `unordered` event is a queue by itself: its slot has the key of no row, and always the place 0.
//!
//! The events of outside systems have no queue, and each of their commands has slots of its own.

use super::expressions::{column, count, has, input, is_in, number, read, same};
use super::hidden::{self, AGAIN, OPEN, WAITING, field};
use super::homes::HomeField;
use super::{Inbox, emission, expressions, homes};
use crate::ir::build::{all, any, compare, compute, not};
use crate::ir::{
    Arithmetic, Command, CommandId, Comparison, EntityId, EventId, Expr, Field, Lookup, Outcome, Path, Root, RuleBody,
    StateId, System, Type, ValueExpr,
};
use std::ops::Range;

/// All messages of a system.
pub(super) struct Outbox {
    pub(super) mailboxes: Vec<Mailbox>,
    /// The entity that says whether a transaction is open, if any event has several routed commands.
    pub(super) transaction: Option<EntityId>,
    /// A number that no place and no count of copies exceeds, in any bound.
    most: usize,
}

/// The messages that lie in the slots of one entity.
pub(super) struct Mailbox {
    pub(super) event: EventId,
    pub(super) slots: EntityId,
    /// The commands, in declared order.
    pub(super) receivers: Vec<Receiver>,
    pub(super) queue: Option<QueueFields>,
    pub(super) is_unordered: bool,
    /// The inputs of the first receiver that choose the [home](homes) of a message, each with its field.
    pub(super) homes: Vec<HomeField>,
    /// The field with the position of the routed command that has accepted last, while the transaction is open.
    pub(super) last_accepted: Option<usize>,
}

/// The fields of a slot that are present while its message waits in the outbox.
#[derive(Clone, Debug)]
pub(crate) struct QueueFields {
    /// The entities whose rows emit the event, each with the field for the key of that row. An `unordered` event has none.
    pub(crate) origins: Vec<(EntityId, usize)>,
    pub(crate) place: usize,
    pub(crate) copies: usize,
}

impl QueueFields {
    /// Creates the fields for an event. `add_field` appends one to the slots, and returns its index.
    fn new(system: &System, event: EventId, add_field: &mut dyn FnMut(String, &Type) -> usize) -> Self {
        let mut origins = Vec::new();
        if !system.events[event.0].is_unordered {
            for entity in emission::origins(system, event) {
                let field = add_field(format!("from {}", system.entity(entity).name), system.identity(entity));
                origins.push((entity, field));
            }
        }

        let place = add_field("its place".to_owned(), &Type::Int);
        let copies = add_field("its copies".to_owned(), &Type::Int);
        Self { origins, place, copies }
    }

    pub(super) fn fields(&self) -> impl Iterator<Item = usize> {
        self.origins.iter().map(|(_, field)| *field).chain([self.place, self.copies])
    }
}

/// A command with `from`. It is *routed* if the outbox executes it, and otherwise *called*: by the function that sends
/// messages to outside systems, or by such a system.
pub(super) struct Receiver {
    pub(super) command: CommandId,
    pub(super) keys: EntityId,
    /// The fields of a slot that have its inputs.
    pub(super) fields: Range<usize>,
    pub(super) key_input: usize,
    /// The command as it is declared.
    pub(super) declared: Command,
    pub(super) is_routed: bool,
    pub(super) can_reject: bool,
    /// True if a rule over its steps may read its inputs from the slot, which it does after the step.
    pub(super) is_watched: bool,
    /// The field that is present once it has accepted the current copy, if the mailbox has other receivers.
    pub(super) accepted: Option<usize>,
}

impl Outbox {
    /// Adds the hidden entities to a system.
    pub(super) fn add_to(system: &mut System) -> Self {
        let mut groups: Vec<(EventId, Vec<CommandId>)> = Vec::new();
        for (index, command) in system.commands.iter().enumerate() {
            let Some(event) = command.from.as_ref().and_then(|from| from.event) else { continue };
            match groups.iter_mut().find(|(known, _)| *known == event && is_of_service(system, event)) {
                Some((_, commands)) => commands.push(CommandId(index)),
                None => groups.push((event, vec![CommandId(index)])),
            }
        }

        let mailboxes: Vec<_> =
            groups.iter().map(|(event, commands)| Mailbox::add_to(system, *event, commands)).collect();
        let has_transactions = mailboxes.iter().any(|mailbox| mailbox.last_accepted.is_some());
        let transaction = if has_transactions { Some(hidden::add_transaction(system)) } else { None };

        let queued = || mailboxes.iter().filter(|mailbox| mailbox.queue.is_some());
        let slots = system.bounds.iter().map(|bound| queued().map(|it| bound.keys[it.slots.0].len()).sum::<usize>());
        let most = slots.max().unwrap_or(0) + 1;
        Self { mailboxes, transaction, most }
    }

    /// The condition that a transaction is open.
    pub(super) fn is_in_transaction(&self) -> Expr {
        let Some(entity) = self.transaction else { return expressions::constant(false) };
        let key = expressions::key(&Root::Key(entity, Box::new(number(1))));
        is_in(&Root::Other(Box::new(Lookup { entity, key })), &[OPEN])
    }

    /// The condition that a message was lost.
    pub(super) fn has_lost(&self) -> Expr {
        self.has_keys_in(&Inbox::LOST, 0)
    }

    /// The condition that the keys of some receiver are in one of these states, within `depth` quantifiers.
    pub(super) fn has_keys_in(&self, states: &[StateId], depth: usize) -> Expr {
        any(self.mailboxes.iter().flat_map(|it| &it.receivers).map(|receiver| receiver.has_keys_in(states, depth)))
    }

    /// A place or a count to store. The limits change no value: they tell exports which numbers occur.
    pub(super) fn stored(&self, value: Expr) -> ValueExpr {
        let limited = compute(Arithmetic::Min, compute(Arithmetic::Max, value, number(0)), number(self.most));
        ValueExpr::Number(Box::new(limited))
    }
}

fn is_of_service(system: &System, event: EventId) -> bool {
    system.boundary.is_none_or(|boundary| event.0 < boundary.events)
}

impl Mailbox {
    /// Adds the slots that these commands share, and the keys of each. A slot has, in this order: the inputs of each
    /// command, the [`QueueFields`], `last_accepted`, the flag of each command, and the homes.
    fn add_to(system: &mut System, event: EventId, commands: &[CommandId]) -> Self {
        let is_queued = is_of_service(system, event);
        let is_routed = |system: &System, id: CommandId| is_queued && !system.is_outside(system.command(id).entity);
        let routed: Vec<_> = commands.iter().copied().filter(|id| is_routed(system, *id)).collect();
        share_assumptions(system, commands, &routed);

        let first = system.command(commands[0]).clone();
        let mut fields: Vec<Field> = Vec::new();
        let mut add_field = |name: String, ty: &Type| {
            fields.push(field(&name, ty.clone(), first.name.at));
            fields.len() - 1
        };

        let mut inputs = Vec::new();
        for command in commands.iter().map(|id| system.command(*id)) {
            let suffix = if inputs.is_empty() { String::new() } else { format!(" of {}", command.name) };
            let own: Vec<_> =
                command.inputs.iter().map(|it| add_field(format!("{}{suffix}", it.name), &it.ty)).collect();
            inputs.push(own[0]..own[0] + own.len());
        }

        let is_unordered = is_queued && system.events[event.0].is_unordered;
        let queue = if is_queued { Some(QueueFields::new(system, event, &mut add_field)) } else { None };
        let last_accepted =
            if routed.len() > 1 { Some(add_field("last accepted".to_owned(), &Type::Int)) } else { None };
        let mut flags = vec![None; commands.len()];
        if commands.len() > 1 {
            for (flag, id) in flags.iter_mut().zip(commands) {
                *flag = Some(add_field(format!("accepted by {}", system.command(*id).name), &Type::Bool));
            }
        }

        let slots = hidden::add_slots(system, &first, commands[0], fields);
        let homes = homes::add_to(system, slots, commands[0]);
        let receivers = commands.iter().zip(inputs).zip(flags).map(|((&id, fields), accepted)| {
            let command = system.command(id).clone();
            let watches = |body: &RuleBody| matches!(body, RuleBody::Step(step) if step.command == Some(id));
            Receiver {
                command: id,
                keys: hidden::add_keys(system, &command, id),
                fields,
                key_input: command.key_input,
                is_routed: routed.contains(&id),
                can_reject: command.outcomes.iter().any(Outcome::is_rejection),
                is_watched: system.rules.iter().any(|rule| watches(&rule.body)),
                declared: command,
                accepted,
            }
        });
        Self { event, slots, receivers: receivers.collect(), queue, is_unordered, homes, last_accepted }
    }

    pub(super) fn routed(&self) -> impl Iterator<Item = &Receiver> {
        self.receivers.iter().filter(|receiver| receiver.is_routed)
    }

    pub(super) fn called(&self) -> impl Iterator<Item = &Receiver> {
        self.receivers.iter().filter(|receiver| !receiver.is_routed)
    }

    pub(super) fn has_called(&self) -> bool {
        self.called().next().is_some()
    }

    /// Lists the fields that record which receivers have accepted the current copy.
    pub(super) fn acceptance_fields(&self) -> Vec<usize> {
        self.receivers.iter().filter_map(|receiver| receiver.accepted).chain(self.last_accepted).collect()
    }

    /// Returns true if repeats can stand for a message that finds no slot. A repeat is one step, so they cannot stand for
    /// a transaction, nor for its order after outside commands.
    pub(super) fn can_merge(&self) -> bool {
        self.queue.is_some() && (self.receivers.len() == 1 || self.routed().next().is_none())
    }

    /// Iterates over the receivers that can get a repeat.
    pub(super) fn repeated(&self) -> impl Iterator<Item = &Receiver> {
        self.receivers.iter().filter(|receiver| !receiver.is_routed || self.can_merge())
    }

    /// The slot that a receiver's input chooses.
    pub(super) fn chosen(&self, receiver: &Receiver) -> Root {
        Root::Other(Box::new(Lookup { entity: self.slots, key: receiver.slot_input() }))
    }

    /// The field for the key of an emitting row, if rows of this entity emit the event.
    pub(super) fn origin_field(&self, entity: EntityId) -> Option<usize> {
        self.queue.as_ref()?.origins.iter().find(|(origin, _)| *origin == entity).map(|(_, field)| *field)
    }

    /// The condition that a slot has a message which waits, and which no other holds back.
    pub(super) fn is_next(&self, slot: &Root) -> Expr {
        let mut parts = vec![is_in(slot, &[WAITING, AGAIN])];
        if let Some(queue) = &self.queue {
            parts.push(compare(Comparison::Eq, read(slot, queue.place), number(0)));
        }
        all(parts)
    }

    /// The condition that the slot of a waiting message no longer knows its number of copies.
    pub(super) fn is_uncounted(&self, slot: &Root) -> Expr {
        let capacity = || count(self.slots, expressions::constant(true));
        any(self.queue.iter().map(|queue| compare(Comparison::Gt, read(slot, queue.copies), capacity())))
    }

    /// The condition that a slot, and one of another mailbox, are in the queue of the same row.
    pub(super) fn is_of_same_row(&self, slot: &Root, other: &Self, other_slot: &Root) -> Expr {
        any(self.queue.iter().flat_map(|queue| &queue.origins).filter_map(|&(entity, own)| {
            let theirs = other.origin_field(entity)?;
            Some(all([has(slot, own), has(other_slot, theirs), same(column(slot, own), column(other_slot, theirs))]))
        }))
    }
}

/// Gives the commands that share slots the greatest capacity of any, and those of one transaction the least delay.
fn share_assumptions(system: &mut System, commands: &[CommandId], routed: &[CommandId]) {
    for bound in &mut system.bounds {
        let capacity = commands.iter().map(|id| bound.messages[id.0]).max().unwrap_or(0);
        commands.iter().for_each(|id| bound.messages[id.0] = capacity);

        let delay = routed.iter().filter_map(|id| bound.delay[id.0]).min();
        routed.iter().for_each(|id| bound.delay[id.0] = delay);
    }
}

impl Receiver {
    /// The input with the key of the slot. It follows the declared inputs.
    pub(super) fn slot_input(&self) -> Path {
        input(self.fields.len())
    }

    /// The condition that one of its keys is in one of these states, within `depth` quantifiers.
    pub(super) fn has_keys_in(&self, states: &[StateId], depth: usize) -> Expr {
        Expr::Quantified { all: false, entity: self.keys, body: Box::new(is_in(&Root::Bound(depth), states)) }
    }

    pub(super) fn is_repeat(&self) -> Expr {
        Expr::Path(input(self.fields.len() + 1))
    }

    /// The condition that the delivery is no repeat.
    pub(super) fn is_regular(&self) -> Expr {
        not(self.is_repeat())
    }

    /// The condition that it has accepted the current copy in a slot, which waits for other receivers.
    pub(super) fn has_accepted(&self, slot: &Root) -> Expr {
        any(self.accepted.map(|flag| has(slot, flag)))
    }
}
