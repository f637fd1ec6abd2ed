//! Describes an observed row that no step explains. The `kind` of the deviation says how far it is from a step:
//!
//! | case | example of `kind` |
//! |---|---|
//! | an unknown row is impossible in its state | ``Paid as no run leaves it, with another `paid` `` |
//! | no outcome makes the move | `Open -> Shipped, which is not declared` |
//! | the row had to stay as it was, but a field has changed | ``Paid -> Paid, with another `total` `` |
//! | an outcome makes the move, but leaves other fields | ``Open -> Paid, with another `total` `` |
//! | an outcome makes the move, but its guard fails | `Open -> Paid, which no outcome allows there` |
//! | an outcome would fit, but a log of commands has no line for it | `Open -> Paid without a command` |

use super::closest::{Mismatch, closest_cause};
use super::{Deviation, Instead, outcome_name, possible_states, state_name, state_name_after, value_text};
use crate::follow::explain::{ChangeCause, Explainer};
use crate::follow::knowledge::Knowledge;
use crate::follow::moves::StateChange;
use crate::line::{BrokenChain, ObservedRow, Window};
use selvedge_spec::interpret::{Row, Value};
use selvedge_spec::ir::{EntityId, Field, Presence, StateId, System, Type};
use std::collections::BTreeSet;
use std::fmt::Write as _;

/// The milliseconds that usually suffice for a service to log a step after it has read its clock.
const USUAL_LAG: i64 = 1_000;

/// The reason for an observed row to which no step leads. `max_steps` is the greatest number of steps that were
/// allowed, which is 0 in a log of commands. `window` has the instants at which they may have read the clock.
pub(crate) fn no_step(
    explainer: &Explainer,
    knowledge: &Knowledge,
    seen: &ObservedRow,
    window: Window,
    max_steps: u32,
) -> Deviation {
    let system = explainer.system;
    if knowledge.knows_row(seen.entity, &seen.key) {
        return wrong_change_of_known_row(explainer, knowledge, seen, window, max_steps);
    }
    match seen.contradiction(system) {
        Some(words) => impossible_row(system, seen, &words),
        None => wrong_change(system, knowledge, seen, max_steps),
    }
}

/// Describes a row that contradicts the facts of its state, as `words` say.
fn impossible_row(system: &System, seen: &ObservedRow, words: &str) -> Deviation {
    let is = state_name(system, seen.entity, seen.state());
    let found = format!("no run produces such a row: {words}");
    Deviation::new(system, seen.entity, &seen.key, format!("{is} as no run leaves it"), found)
        .with_fields(system, &lacking_fields(system, seen))
}

/// Describes a change only by its states.
fn wrong_change(system: &System, knowledge: &Knowledge, seen: &ObservedRow, max_steps: u32) -> Deviation {
    let entity = seen.entity;
    let key = &seen.key;
    let is = state_name(system, entity, seen.state());
    let was = possible_states(system, knowledge, entity, key);
    let has_new_uid = seen.uid.as_ref().zip(knowledge.uid(entity, key)).is_some_and(|(new, old)| new != old);
    let uid = if has_new_uid { ", with another `uid`" } else { "" };

    let steps = match max_steps {
        0 => "no command of the log leads there".to_owned(),
        1 => "no step leads there".to_owned(),
        max_steps => format!("no {max_steps} steps or fewer lead there"),
    };
    let found = format!("it was {was} and is now {is}{uid}: {steps}");
    Deviation::new(system, entity, key, format!("{was} -> {is}{uid}"), found)
}

/// Also says which changes were possible instead, and how far this one is from a step.
fn wrong_change_of_known_row(
    explainer: &Explainer,
    knowledge: &Knowledge,
    seen: &ObservedRow,
    window: Window,
    max_steps: u32,
) -> Deviation {
    let system = explainer.system;
    let entity = seen.entity;
    let key = &seen.key;
    let state = seen.state();
    let mut deviation = wrong_change(system, knowledge, seen, max_steps);

    let before = knowledge.row(entity, key);
    deviation.why.instead = possible_next_states(explainer, entity, before.state());
    let is_move_declared = explainer.causes_of_move(before, seen).next().is_some();
    if !is_move_declared && before.state() != state {
        deviation.kind.push_str(", which is not declared");
        deviation.undeclared = Some(StateChange { entity, from: before.state(), to: state });
        return deviation;
    }

    // In a log of commands, only their lines take steps. Without a step, a row has to be as it was.
    let must_be_unchanged = max_steps == 0 || !is_move_declared;
    if must_be_unchanged
        && let Some(old) = knowledge.world.row(entity, key)
        && let Some(new) = &seen.row
        && old.state == new.state
    {
        return with_changed_fields(deviation, system, old, new, max_steps);
    }

    with_closest_cause(deviation, system, closest_cause(explainer, knowledge, seen, window), max_steps)
}

/// Adds the outcome that comes closest to explaining the change of a known row, with the reason why it does not.
/// `closest` is `None` if no outcome has a reason that can be named.
fn with_closest_cause(
    mut deviation: Deviation,
    system: &System,
    closest: Option<(&ChangeCause, Mismatch)>,
    max_steps: u32,
) -> Deviation {
    let Some((cause, Mismatch { fields, words })) = closest else {
        deviation.kind.push_str(if max_steps == 0 { " without a command" } else { ", which no outcome allows there" });
        return deviation;
    };

    deviation.why.nearest = Some(format!("{}: {words}", outcome_name(cause)));
    if fields.is_empty() {
        deviation.kind.push_str(", which no outcome allows there");
    }
    deviation.with_fields(system, &fields)
}

/// Describes the fields that have changed in a row which had to stay as it was.
fn with_changed_fields(mut deviation: Deviation, system: &System, old: &Row, new: &Row, max_steps: u32) -> Deviation {
    let declared = &system.entity(deviation.entity()).fields;
    let changed: Vec<_> = (0..new.fields.len()).filter(|&index| old.fields[index] != new.fields[index]).collect();
    for &index in &changed {
        let field = &declared[index];
        let was = value_text(system, field, old.fields[index].as_ref());
        let is = value_text(system, field, new.fields[index].as_ref());
        let _ = write!(deviation.why.found, "; `{}` was {was} and is now {is}", field.name);
    }

    // A logger that takes `at` after the step makes the stored instants seem too early. `--tolerance` is for that.
    deviation.is_slightly_early = max_steps == 0
        && system.reads_clock()
        && !changed.is_empty()
        && changed.iter().all(|&index| {
            is_slightly_earlier(system, &declared[index], old.fields[index].as_ref(), new.fields[index].as_ref())
        });
    deviation.with_fields(system, &changed)
}

/// Returns true if a field has instants, and the new one precedes the old one by at most [`USUAL_LAG`].
fn is_slightly_earlier(system: &System, field: &Field, old: Option<&Value>, new: Option<&Value>) -> bool {
    let is_instant = *system.underlying_type(&field.ty) == Type::Timestamp;
    let Some(old) = old.and_then(Value::millis) else { return false };
    let Some(new) = new.and_then(Value::millis) else { return false };
    is_instant && (1..=USUAL_LAG).contains(&(old - new))
}

/// The reason for a line whose column of `--before` contradicts the row that the earlier lines have left.
pub(crate) fn other_start(explainer: &Explainer, seen: &ObservedRow, chain: BrokenChain) -> Deviation {
    let system = explainer.system;
    let left = state_name(system, seen.entity, chain.left);
    let claimed = state_name(system, seen.entity, chain.claimed);
    let detail = match chain.left {
        None => "; if the log begins after its creation, add `--midway`",
        _ if left == claimed => " with other fields",
        _ => "",
    };

    let found = format!("the line says that it was {claimed}, but the earlier lines leave it {left}{detail}");
    let deviation = |kind, found| Deviation::new(system, seen.entity, &seen.key, kind, found);
    let mut broken_chain = deviation(format!("{left}, and then a change from {claimed}"), found);

    let stated = StateChange { entity: seen.entity, from: chain.claimed, to: seen.state() };
    if !explainer.is_declared(stated) {
        let is = state_name(system, seen.entity, stated.to);
        let found = format!("it was {claimed} and is now {is}: no step leads there");
        let undeclared = deviation(format!("{claimed} -> {is}, which is not declared"), found);
        broken_chain.stated_move = Some(Box::new(Deviation { undeclared: Some(stated), ..undeclared }));
    }
    broken_chain
}

/// The fields that a row lacks, although every row in its state has them.
fn lacking_fields(system: &System, seen: &ObservedRow) -> Vec<usize> {
    let Some(row) = &seen.row else { return Vec::new() };
    let Some(facts) = &system.entity(seen.entity).facts[row.state.0] else { return Vec::new() };

    let is_lacking = |index: &usize| row.fields[*index].is_none() && facts.fields[*index].presence == Presence::Present;
    (0..row.fields.len()).filter(is_lacking).collect()
}

/// The reason for a line that interrupts a step which changes several rows. `first` is the first line of that step.
pub(crate) fn unfinished_step(explainer: &Explainer, knowledge: &Knowledge, first: &ObservedRow) -> Deviation {
    let causes = explainer.causes_of_move(knowledge.row(first.entity, &first.key), first);
    let names: BTreeSet<String> = causes.filter(|cause| !cause.outcome().also.is_empty()).map(outcome_name).collect();
    let names = names.into_iter().collect::<Vec<_>>().join(" or ");
    let found = format!("the step that changed it ({names}) changes further rows, and this line shows no such change");
    Deviation::new(explainer.system, first.entity, &first.key, format!("only a part of the step {names}"), found)
}

/// The possible next states of a row, each with the outcomes that lead there.
fn possible_next_states(explainer: &Explainer, entity: EntityId, before: Option<StateId>) -> Vec<Instead> {
    let mut ways: Vec<Instead> = Vec::new();
    for cause in explainer.causes(entity) {
        // A command answers by the state of the row that it addresses. That is not the row which an `also` changes.
        let can_apply = cause.via_also.is_some() || cause.command.answers.at(before).contains(&cause.outcome_id);
        if !can_apply {
            continue;
        }

        let Some(to) = state_name_after(explainer.system, cause.change, before) else { continue };
        match ways.iter_mut().find(|way| way.to == to) {
            Some(way) => way.by.push(outcome_name(cause)),
            None => ways.push(Instead { to, by: vec![outcome_name(cause)] }),
        }
    }
    ways
}
