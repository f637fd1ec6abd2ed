//! The fairness of a system without clocks.
//!
//! Each fair run with time must stay fair when its clocks are removed. Two things can break that: a command looks
//! enabled although time never allows it, or its step changes only stand-ins and so looks like none. An assumption that
//! either may affect is dropped, which only adds runs.

use super::dependence::TimedFields;
use crate::interpret::has_transactions;
use crate::ir::{
    Change, Command, CommandId, Due, Effect, Fairness, Outcome, OutcomeId, Slot, StateId, Step, System,
    names_time_beyond_clock,
};

/// Returns the assumptions that remain of the declared ones, and one for each timer that is sure to fire.
pub(super) fn without_clocks(system: &System, fields: &TimedFields, declared: &[Fairness]) -> Vec<Fairness> {
    let remains = |it: &&Fairness| it.commands().all(|(id, _)| stays_fair(system, fields, system.command(id)));
    // A deadline beyond the end of the clock does not pass, and only zones can tell which timers have one.
    let deadlines_pass = !names_time_beyond_clock(system);
    let timers =
        (0..system.commands.len()).map(CommandId).filter(|id| deadlines_pass && fires_in_the_end(system, fields, *id));

    declared.iter().filter(remains).cloned().chain(timers.map(Fairness::weak)).collect()
}

fn stays_fair(system: &System, fields: &TimedFields, command: &Command) -> bool {
    let is_timed = command.outcomes.iter().any(|outcome| has_timed_guard(fields, command, outcome));

    // Whichever outcome accepts a message, it changes the slot.
    if command.inbox.is_some() {
        return !is_timed || (!has_transactions(system) && !command.outcomes.iter().any(Outcome::is_rejection));
    }

    let is_visible = |outcome: &Outcome| {
        leaves_state(system, command, outcome) || !outcome.changes(command.entity).any(|it| fields.are_written_by(it))
    };
    !is_timed && command.outcomes.iter().all(is_visible)
}

/// Returns true for a timer that changes a row in the end if, without clocks, it can do so in every world from some
/// point on. Its condition then really holds. If nothing postpones it, time reaches its deadline, and it fires.
fn fires_in_the_end(system: &System, fields: &TimedFields, id: CommandId) -> bool {
    let timer = system.command(id);
    let Some(due) = &timer.due else { return false };
    let firing = || timer.outcome_ids().filter(|it| timer.fires(*it)).map(|it| timer.outcome(it));

    // Otherwise time could choose an outcome that changes nothing, again and again.
    let has_effect = !firing().any(|outcome| has_timed_guard(fields, timer, outcome))
        || firing().all(|outcome| leaves_state(system, timer, outcome));

    has_effect && !fields.scope(Some(timer.entity)).is_timed(&due.condition) && !may_be_postponed(system, id, due)
}

/// Returns true if a step other than the timer's own may change its deadline while the row keeps the timer.
fn may_be_postponed(system: &System, id: CommandId, due: &Due) -> bool {
    let timer = system.command(id);
    let entity = system.entity(timer.entity);
    let has_timer = |state: &StateId| timer.answers.states[state.0].iter().any(|outcome| timer.fires(*outcome));

    let mut read = Vec::new();
    due.instant.visit_paths(&mut |path| read.push(path.steps[0]));
    let writes_deadline = |change: Change<'_>| {
        change.entity == timer.entity && change.sets.iter().any(|it| read.contains(&Step::Slot(Slot::Field(it.field))))
    };

    let keeps_timer = |command: &Command, outcome: OutcomeId, is_addressed: bool, effect: &Effect| match effect {
        // One transaction can end a timer and start it again, and fairness ignores the world in between.
        _ if command.inbox.is_some() && has_transactions(system) => true,
        Effect::Move(id) => has_timer(&entity.move_(*id).to) && entity.move_(*id).from.iter().any(has_timer),
        Effect::Update if is_addressed => {
            entity.state_ids().filter(has_timer).any(|state| command.answers.states[state.0].contains(&outcome))
        }
        Effect::Create(_) | Effect::Delete => false,
        _ => true,
    };

    system.commands.iter().enumerate().any(|(index, command)| {
        command.outcome_ids().any(|outcome| {
            let mut changes = command.outcome(outcome).changes(command.entity).enumerate();
            changes.any(|(position, change)| {
                let is_own = index == id.0 && position == 0;
                !is_own && writes_deadline(change) && keeps_timer(command, outcome, position == 0, change.effect)
            })
        })
    })
}

fn has_timed_guard(fields: &TimedFields, command: &Command, outcome: &Outcome) -> bool {
    outcome.guard.as_ref().is_some_and(|guard| fields.scope(Some(command.entity)).is_timed(guard))
}

/// Returns true if an outcome always creates or deletes the addressed row, or gives it another state.
fn leaves_state(system: &System, command: &Command, outcome: &Outcome) -> bool {
    let taken = outcome.taken_move().map(|id| system.entity(command.entity).move_(id));
    matches!(outcome.effect, Effect::Create(_) | Effect::Delete) || taken.is_some_and(|it| !it.from.contains(&it.to))
}
