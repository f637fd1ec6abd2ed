//! Lowers messages to rows, which every search and every export understands.
//!
//! Each command with `from` gets two hidden entities. The rows of the first are *slots*, which the outcomes that emit
//! the event fill in the order of emission. A message shares the slot of an equal one, which can be repeated anyway, unless
//! another message of its row lies between them. The rows of the second are the keys of the bound, and record that a message did not
//! fit into the bound.
//!
//! The command gets two more inputs, which choose a slot and say whether this is a repeat, and reads the others from
//! that slot. Declared ids stay as they are.

mod emission;
mod hidden;

use super::{
    Command, CommandId, Comparison, Effect, EntityId, Expr, Fairness, Field, FieldId, Literal, Lookup, Outcome,
    OutcomeId, Path, Root, RuleBody, Slot, StateId, Step, System, Type,
};
use hidden::{ACCEPT, AGAIN, DONE, WAITING, change_each, column, compare, field, is_in, named};
use std::sync::Arc;

/// The messages of a command with `from`.
#[derive(Clone, Debug)]
pub struct Inbox {
    /// The entity of the slots. Its first fields are the inputs of the command.
    pub slots: EntityId,
    /// The entity of the keys.
    pub keys: EntityId,
    /// The number of declared inputs. The input with this index chooses the slot, and the next one is true for a repeat.
    pub inputs: usize,
    /// A condition on inputs and rows: the delivery is no repeat, and no earlier message holds it back.
    pub is_owed: Expr,
    /// The entities whose rows emit the event in order. After the inputs, a slot has the key of the emitting row.
    origins: Vec<EntityId>,
}

impl Inbox {
    /// The state of the keys after a message has found no free slot.
    pub const FULL: StateId = StateId(1);
    /// The state of the keys after a message to a row that the bound lacks.
    pub const STRAY: StateId = StateId(2);
    /// The state of the keys after a message that has to wait for an unknown number of copies of another.
    pub const UNCOUNTED: StateId = StateId(3);
    /// The states of the keys after a message did not fit.
    pub const LOST: [StateId; 3] = [Self::FULL, Self::STRAY, Self::UNCOUNTED];
}

impl Command {
    /// Returns true for the last outcome of a command with an [`Inbox`]: the inputs choose no message. No real command
    /// corresponds to such a step.
    #[must_use]
    pub fn lacks_message(&self, outcome: OutcomeId) -> bool {
        self.inbox.is_some() && outcome.0 + 1 == self.outcomes.len()
    }
}

impl System {
    /// Returns true for an entity that [`System::with_messages`] has added.
    #[must_use]
    pub fn is_hidden(&self, entity: EntityId) -> bool {
        entity.0 >= self.as_declared().entities.len()
    }

    /// The system that a check explores: a command with `from` is executed only for an emitted event.
    #[must_use]
    pub fn with_messages(self) -> Self {
        if self.declared.is_some() || self.commands.iter().all(|command| command.from.is_none()) {
            return self;
        }
        let mut system = Self { declared: Some(Arc::new(self.clone())), ..self };
        let ids = (0..system.commands.len()).map(CommandId);
        let receivers: Vec<_> = ids.filter(|id| system.command(*id).from.is_some()).collect();
        for id in &receivers {
            let inbox = hidden::add_inbox(&mut system, *id);
            receive(&mut system, *id, inbox);
        }
        receivers.iter().for_each(|id| emission::record(&mut system, *id));
        // Without a clock, a limit on the delay excludes no order of steps.
        if !system.uses_time() {
            system.bounds.iter_mut().for_each(|bound| bound.delay.fill(None));
        }
        for rule in &mut system.rules {
            let RuleBody::Run(body) = &mut rule.body else { continue };
            body.fair.extend(receivers.iter().map(|command| Fairness {
                strong: false,
                command: *command,
                outcome: None,
                alternatives: Vec::new(),
                any_row: false,
            }));
        }
        system
    }
}

fn input(index: usize) -> Path {
    Path { root: Root::Input, steps: vec![Step::Input(index)] }
}

/// Lets a command deliver the messages of an inbox.
fn receive(system: &mut System, id: CommandId, mut inbox: Inbox) {
    let command = &mut system.commands[id.0];
    let (at, key) = (command.name.at, command.key_input);
    let slot = Root::Other(Box::new(Lookup { entity: inbox.slots, key: input(inbox.inputs) }));
    let mut read_slot = |path: &mut Path| match (&path.root, path.steps[0]) {
        (Root::Input, Step::Input(index)) if index != key => {
            path.root = slot.clone();
            path.steps[0] = Step::Slot(Slot::Field(FieldId(index)));
        }
        _ => {}
    };
    let is_repeat = Expr::Path(input(inbox.inputs + 1));
    let is_first = Expr::Not(Box::new(is_repeat.clone()));
    let is_addressed = compare(Comparison::Eq, column(&slot, key), input(key));
    let exists = Expr::Exists(slot.clone(), true);
    let is_next = Expr::All(vec![is_in(&slot, &[WAITING]), Expr::Not(Box::new(is_held_back(&inbox, &slot)))]);
    let is_pending = Expr::Any(vec![is_in(&slot, &[AGAIN]), is_next]);
    inbox.is_owed = Expr::All(vec![exists.clone(), is_first.clone(), is_pending, is_addressed.clone()]);
    let may_repeat = Expr::All(vec![exists, is_repeat, is_in(&slot, &[DONE, AGAIN]), is_addressed]);
    let is_deliverable = Expr::Any(vec![inbox.is_owed.clone(), may_repeat]);
    let is_chosen = compare(Comparison::Eq, hidden::key(&Root::Bound(0)), input(inbox.inputs));
    let accepted = Expr::All(vec![is_first, is_chosen, is_in(&Root::Bound(0), &[WAITING, AGAIN])]);
    for outcome in &mut command.outcomes {
        outcome.edit_paths(&mut read_slot);
        outcome.guard = Some(Expr::All(std::iter::once(is_deliverable.clone()).chain(outcome.guard.take()).collect()));
        if !outcome.is_rejection() {
            outcome.also.push(change_each(inbox.slots, accepted.clone(), ACCEPT, at));
        }
    }
    let last = OutcomeId(command.outcomes.len());
    let idle = command.with_only_guard(Expr::All(Vec::new())).outcomes.remove(0);
    let wire = "no message".to_owned();
    command.outcomes.push(Outcome { name: named(&wire, at), wire, guard: None, effect: Effect::Keep, ..idle });
    command.answers.states.iter_mut().chain([&mut command.answers.absent]).for_each(|answers| answers.push(last));
    command.inputs.iter_mut().enumerate().for_each(|(index, input)| input.optional = index != key);
    let required = |name, ty| Field { optional: false, ..field(name, ty, at) };
    command.inputs.extend([required("the message", Type::Int), required("as repeat", Type::Bool)]);
    for bound in &mut system.bounds {
        let domains = &mut bound.inputs[id.0];
        domains.iter_mut().enumerate().filter(|(index, _)| *index != key).for_each(|(_, values)| *values = vec![None]);
        domains.push(bound.keys[inbox.slots.0].iter().cloned().map(Some).collect());
        domains.push([false, true].map(|it| Some(Literal::Bool(it))).into());
    }
    command.inbox = Some(inbox);
    for rule in &mut system.rules {
        if let RuleBody::Step(body) = &mut rule.body
            && body.command == Some(id)
        {
            body.condition.edit_paths(&mut read_slot);
        }
    }
}

/// The condition that an earlier message of the same row has not been accepted yet.
fn is_held_back(inbox: &Inbox, slot: &Root) -> Expr {
    let other = Root::Bound(0);
    let origins = (inbox.inputs..).take(inbox.origins.len()).map(|index| {
        let (own, others) = (column(slot, index), column(&other, index));
        Expr::All(vec![
            Expr::Is(own.clone(), true),
            Expr::Is(others.clone(), true),
            compare(Comparison::Eq, own, others),
        ])
    });
    let is_earlier = compare(Comparison::Lt, hidden::key(&other), hidden::key(slot));
    let body = Expr::All(vec![is_in(&other, &[WAITING, AGAIN]), is_earlier, Expr::Any(origins.collect())]);
    Expr::Quantified { all: false, entity: inbox.slots, body: Box::new(body) }
}
