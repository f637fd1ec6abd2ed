//! Executes the service's commands from one event together, as `route` in `selvedge-sql` does.
//!
//! They take turns in declared order, and one that rejects gets another turn after the others. If all that are left
//! reject, the transaction is rolled back. Each accepting command is a step. Until the last one, no other command runs,
//! and no rule about worlds or runs looks at the rows, unless a table can have a constraint for it.
//!
//! Steps cannot be undone. So a transaction does not begin if a command is certain to reject, whatever the others do.
//! If it has begun and fails all the same, the keys record that, and the check is incomplete.

#![deny(clippy::wildcard_enum_match_arm)]

use super::delivery::{Delivery, redirect_input};
use super::expressions::{CHANGED, change_each, column, constant, has, is_in, number, read};
use super::hidden::{BEGIN, COMMIT, FREE, INTACT, OPEN, ROLL_BACK};
use super::mailbox::{Outbox, Receiver};
use crate::ir::build::{all, any, compare, implies, not};
use crate::ir::{
    Change, Command, Comparison, Effect, EntityId, Expr, Literal, Lookup, Outcome, Path, RelatedChange, Root, RuleBody,
    RuleKind, Slot, SpanId, System, ValueExpr,
};

/// The conditions under which a routed command runs, given that its message is ready for it.
pub(super) struct Turn {
    /// No transaction of another message is open.
    pub(super) is_free: Expr,
    /// It accepts in its turn, or its rejection ends the attempt.
    pub(super) decides: Expr,
    /// It rejects in its turn.
    pub(super) is_put_off: Expr,
}

/// The answer that a routed command would give to the chosen message, as conditions that another can evaluate.
struct Forecast {
    has_accepted: Expr,
    rejects: Expr,
    /// It may have rejected a moment ago, when it had its turn.
    may_have_rejected: Expr,
    /// It rejects now, and after any steps of the other commands.
    always_rejects: Expr,
}

pub(super) fn turn(delivery: Delivery<'_>, declared: &System) -> Turn {
    let slot = delivery.slot();
    let is_closed = not(delivery.outbox.is_in_transaction());
    let Some((last_accepted, own)) = delivery.mailbox.last_accepted.zip(position(delivery)) else {
        return Turn { is_free: is_closed, decides: constant(true), is_put_off: constant(false) };
    };
    let forecasts: Vec<_> = delivery.mailbox.routed().map(|it| forecast(delivery, it, declared)).collect();
    let has_begun = has(&slot, last_accepted);

    // The commands from `first` on, and around the end, have had their turn before this one.
    let follows = |first: usize| {
        let positions = (first..).map(|position| position % forecasts.len());
        let earlier = positions.take_while(|position| *position != own).map(|position| &forecasts[position]);
        all(earlier.map(|it| any([it.has_accepted.clone(), it.may_have_rejected.clone()])))
    };
    let continues = (0..forecasts.len()).filter(|last| *last != own).map(|last| {
        all([has_begun.clone(), compare(Comparison::Eq, read(&slot, last_accepted), number(last)), follows(last + 1)])
    });
    let begins = all([is_closed.clone(), follows(0)]);
    let has_turn = any(continues.chain([begins]));

    // An attempt fails before it begins if it is doomed, and at any point if all that are left reject.
    let is_doomed = all([is_closed.clone(), any(forecasts.iter().map(|it| it.always_rejects.clone()))]);
    let is_stuck = all(forecasts.iter().map(|it| any([it.has_accepted.clone(), it.rejects.clone()])));
    let rejects = forecasts[own].rejects.clone();
    let accepts = all([not(rejects.clone()), has_turn.clone(), not(is_doomed.clone())]);
    let fails = all([rejects.clone(), any([is_doomed, is_stuck])]);

    Turn { is_free: any([is_closed, has_begun]), decides: any([accepts, fails]), is_put_off: all([rejects, has_turn]) }
}

/// The position of a receiver among the routed commands of its transaction, if there are several.
fn position(delivery: Delivery<'_>) -> Option<usize> {
    delivery.mailbox.last_accepted?;
    delivery.mailbox.routed().position(|it| it.command == delivery.receiver.command)
}

fn forecast(delivery: Delivery<'_>, receiver: &Receiver, declared: &System) -> Forecast {
    let slot = delivery.slot();
    let command = declared.command(receiver.command);
    let others = delivery.mailbox.routed().filter(|it| it.command != receiver.command);
    let others: Vec<&Command> = others.map(|it| declared.command(it.command)).collect();

    // The first outcome whose guard holds answers. So the conditions grow from the last rejection backwards, and each
    // says what happens if no earlier outcome answers.
    let relevant = command.outcomes.iter().rposition(Outcome::is_rejection).map_or(0, |last| last + 1);
    let mut rejects = constant(false);
    let mut always_rejects = constant(false);
    let mut reads_clock = false;
    for outcome in command.outcomes[..relevant].iter().rev() {
        let guard = outcome.guard.as_ref().map_or(constant(true), |it| on_slot(it, command, &slot, receiver));
        // Each command reads the clock anew, so the others may have run at an instant at which this guard differs.
        let depends_on_clock = guard.reads_clock()
            && (!command.by.is_empty() || others.iter().any(|it| it.reads_clock() || !it.by.is_empty()));
        let is_stable = !depends_on_clock && !others.iter().any(|other| may_change(other, &guard));
        reads_clock |= guard.reads_clock();

        always_rejects = match (outcome.is_rejection(), is_stable) {
            (true, true) => any([guard.clone(), always_rejects]),
            // A later rejection stays certain: this guard remains false, or else it rejects too.
            (true, false) | (false, true) => all([not(guard.clone()), always_rejects]),
            // Another command may make this outcome accept.
            (false, false) => constant(false),
        };
        rejects = if outcome.is_rejection() { any([guard, rejects]) } else { all([not(guard), rejects]) };
    }

    let may_have_rejected = if reads_clock { constant(true) } else { rejects.clone() };
    Forecast { has_accepted: receiver.has_accepted(&slot), rejects, may_have_rejected, always_rejects }
}

/// Rewrites a guard of a receiver so that it finds its inputs, and through them its row, in a slot.
fn on_slot(guard: &Expr, command: &Command, slot: &Root, receiver: &Receiver) -> Expr {
    fn with_row(condition: &Expr, row: &Root) -> Expr {
        let mut own = condition.map_children(|child, _| with_row(child, row));
        if let Expr::In(root @ Root::Row, _) | Expr::Exists(root @ Root::Row, _) = &mut own {
            *root = row.clone();
        }
        own
    }

    let key = column(slot, receiver.fields.start + receiver.key_input);
    let row = Root::Other(Box::new(Lookup { entity: command.entity, key }));
    let mut guard = guard.clone();
    guard.edit_paths(&mut |path: &mut Path| {
        if path.root == Root::Row {
            path.root = row.clone();
        }
        redirect_input(path, slot, receiver);
    });
    with_row(&guard, &row)
}

/// Returns true if a step of a command may change the value of a condition that names each row by its key.
fn may_change(command: &Command, condition: &Expr) -> bool {
    let changes = |entity: EntityId, column: Option<Slot>| {
        let mut changes = command.outcomes.iter().flat_map(|outcome| outcome.changes(command.entity));
        changes.any(|change| change.entity == entity && writes(change, column))
    };

    condition.has_read(|read| {
        let column = read.slot().map(|(_, column)| column);
        read.related_entity().is_some_and(|entity| changes(entity, column))
    })
}

/// Returns true if a change writes a column; without one, if it writes any.
fn writes(change: Change<'_>, column: Option<Slot>) -> bool {
    match (change.effect, column) {
        (Effect::Keep | Effect::Reject { .. }, _)
        | (Effect::Move(_) | Effect::Update, Some(Slot::Key))
        | (Effect::Update, Some(Slot::State)) => false,
        (Effect::Create(_) | Effect::Delete, _) | (_, None) | (Effect::Move(_), Some(Slot::State)) => true,
        (_, Some(Slot::Field(field))) => {
            change.clears.contains(&field) || change.sets.iter().any(|it| it.field == field)
        }
    }
}

/// The assignment by which a command notes in the slot that it has accepted last.
pub(super) fn mark(delivery: Delivery<'_>) -> Option<(usize, ValueExpr)> {
    let own = position(delivery)? as i128;
    Some((delivery.mailbox.last_accepted?, ValueExpr::Literal(Literal::Int(own))))
}

/// The changes by which the first accepting command opens the transaction, and the last one closes it.
pub(super) fn on_acceptance(delivery: Delivery<'_>, at: SpanId) -> Vec<RelatedChange> {
    let Some(entity) = position(delivery).and(delivery.outbox.transaction) else { return Vec::new() };
    vec![
        change_each(entity, is_in(&CHANGED, &[FREE]), Effect::Move(BEGIN), at),
        change_each(entity, all([is_in(&CHANGED, &[OPEN]), delivery.is_last()]), Effect::Move(COMMIT), at),
    ]
}

/// The change that records a rejection which would have to undo earlier steps.
pub(super) fn on_rejection(delivery: Delivery<'_>, at: SpanId) -> Option<RelatedChange> {
    position(delivery)?;
    let undoes = [is_in(&CHANGED, &INTACT), delivery.receiver.is_regular(), delivery.outbox.is_in_transaction()];
    Some(change_each(delivery.receiver.keys, all(undoes), Effect::Move(ROLL_BACK), at))
}

/// Hides the rows from rules while a transaction is open.
pub(super) fn isolate(system: &mut System, outbox: &Outbox) {
    if outbox.transaction.is_none() {
        return;
    }
    let is_open = outbox.is_in_transaction();
    let is_closed = not(is_open.clone());

    let only_if_closed = |condition: &mut Expr| *condition = all([is_closed.clone(), condition.clone()]);

    // The database tests its constraints after each command, so their rules must hold within a transaction too.
    for rule in system.rules.iter_mut().filter(|rule| rule.row_constraint().is_none()) {
        match &mut rule.body {
            RuleBody::World(condition) if rule.kind == RuleKind::Always => {
                *condition = implies(is_closed.clone(), condition.clone());
            }
            RuleBody::World(condition) => only_if_closed(condition),
            RuleBody::Run(body) => {
                let nested = body.nested.iter_mut().flat_map(|it| it.trigger.iter_mut().chain([&mut it.condition]));
                body.premise.iter_mut().chain(nested).for_each(only_if_closed);
                if body.forever {
                    body.goal = any([is_open.clone(), body.goal.clone()]);
                } else {
                    only_if_closed(&mut body.goal);
                }
            }
            RuleBody::Step(_) | RuleBody::EveryOutcome | RuleBody::EveryMove | RuleBody::EveryState => {}
        }
    }
}
