//! Describes an observed row that no step explains, and finds the outcome that comes closest.
//!
//! For example, an order goes from `Open` to `Paid`, and its `total` changes too. An outcome `Pay.paid` makes that move
//! but does not set `total`. It is the closest, with the [`Mismatch`] "it leaves `total` 5, but the log has 7".

use super::{Deviation, Instead, early_timer, possible_states, state_name, state_name_after};
use crate::follow::explain::{ChangeCause, Explainer};
use crate::follow::knowledge::{Knowledge, StateChange};
use crate::follow::symbolic::{Satisfiable, Solver, TermEvaluator, Variables};
use crate::line::{BrokenChain, ObservedRow};
use selvedge_spec::interpret::{Row, Value, wire};
use selvedge_spec::ir::{Change, EntityId, Field, Presence, StateId, System, Type};
use std::collections::BTreeSet;
use std::fmt::Write as _;

/// The milliseconds that usually suffice for a service to log a step after it has read its clock.
const USUAL_LAG: i64 = 1_000;

/// The reason for an observed row to which no step leads. `max_steps` is the greatest number of steps that were allowed.
pub(crate) fn no_step(explainer: &Explainer, knowledge: &Knowledge, seen: &ObservedRow, max_steps: u32) -> Deviation {
    let system = explainer.system;
    let entity = seen.entity;
    let key = &seen.key;
    let is_known = knowledge.knows_row(entity, key);
    let state = seen.row.as_ref().map(|row| row.state);
    let is = state_name(system, entity, state);
    if !is_known && let Some(words) = seen.contradiction(system) {
        let found = format!("no run produces such a row: {words}");
        return Deviation::new(system, entity, key, format!("{is} as no run leaves it"), found)
            .with_fields(system, &lacking_fields(system, seen));
    }

    let was = possible_states(system, knowledge, entity, key);
    let has_new_uid = seen.uid.as_ref().zip(knowledge.uid(entity, key)).is_some_and(|(new, old)| new != old);
    let uid = if has_new_uid { ", with another `uid`" } else { "" };
    let steps = match max_steps {
        0 => "no command of the log leads there".to_owned(),
        1 => "no step leads there".to_owned(),
        max_steps => format!("no {max_steps} steps or fewer lead there"),
    };
    let found = format!("it was {was} and is now {is}{uid}: {steps}");
    let mut deviation = Deviation::new(system, entity, key, format!("{was} -> {is}{uid}"), found);
    if !is_known {
        return deviation;
    }

    let before = knowledge.row(entity, key);
    deviation.why.instead = possible_next_states(explainer, entity, before.state());
    let has_cause = explainer.leading(before, seen).next().is_some();
    if !has_cause && before.state() != state {
        deviation.kind.push_str(", which is not declared");
        deviation.undeclared = Some(StateChange { entity, from: before.state(), to: state });
        return deviation;
    }

    // Where no step is possible, the row has to be as it was.
    let has_no_step = max_steps == 0 || !has_cause;
    if has_no_step
        && let Some(old) = knowledge.world.row(entity, key)
        && let Some(new) = &seen.row
        && old.state == new.state
    {
        return with_changed_fields(deviation, system, old, new, max_steps);
    }

    with_closest_outcome(deviation, explainer, knowledge, seen, max_steps)
}

/// Adds the outcome that comes closest to explaining the change of a known row.
fn with_closest_outcome(
    mut deviation: Deviation,
    explainer: &Explainer,
    knowledge: &Knowledge,
    seen: &ObservedRow,
    max_steps: u32,
) -> Deviation {
    let system = explainer.system;
    let before = knowledge.row(seen.entity, &seen.key);

    // The closest outcome differs in the fewest fields. A reason other than fields counts as one field.
    let mismatches =
        explainer.leading(before, seen).filter_map(|cause| Some((cause, mismatch(explainer, knowledge, cause, seen)?)));
    let closest = mismatches.min_by_key(|(_, mismatch)| mismatch.fields.len().max(1));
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
pub(crate) fn other_start(system: &System, seen: &ObservedRow, chain: BrokenChain) -> Deviation {
    let left = state_name(system, seen.entity, chain.left);
    let claimed = state_name(system, seen.entity, chain.claimed);
    let detail = match chain.left {
        None => "; if the log begins after its creation, add `--midway`",
        _ if left == claimed => " with other fields",
        _ => "",
    };

    let found = format!("the line says that it was {claimed}, but the earlier lines leave it {left}{detail}");
    Deviation::new(system, seen.entity, &seen.key, format!("{left}, and then a change from {claimed}"), found)
}

/// The fields that a row lacks, although every row in its state has them.
fn lacking_fields(system: &System, seen: &ObservedRow) -> Vec<usize> {
    let Some(row) = &seen.row else { return Vec::new() };
    let Some(facts) = &system.entity(seen.entity).facts[row.state.0] else { return Vec::new() };

    let is_lacking = |index: &usize| row.fields[*index].is_none() && facts.fields[*index].presence == Presence::Present;
    (0..row.fields.len()).filter(is_lacking).collect()
}

fn value_text(system: &System, field: &Field, value: Option<&Value>) -> String {
    value.map_or("absent".to_owned(), |value| wire::encode_value(system, &field.ty, value).to_string())
}

/// The reason for a line that interrupts a step which changes several rows. `first` is the first line of that step.
pub(crate) fn unfinished_step(explainer: &Explainer, knowledge: &Knowledge, first: &ObservedRow) -> Deviation {
    let causes = explainer.leading(knowledge.row(first.entity, &first.key), first);
    let names: BTreeSet<String> = causes.filter(|cause| !cause.outcome().also.is_empty()).map(outcome_name).collect();
    let names = names.into_iter().collect::<Vec<_>>().join(" or ");
    let found = format!("the step that changed it ({names}) changes further rows, and this line shows no such change");
    Deviation::new(explainer.system, first.entity, &first.key, format!("only a part of the step {names}"), found)
}

fn outcome_name(cause: &ChangeCause) -> String {
    format!("{}.{}", cause.command.name, cause.outcome().name)
}

/// The reason why a cause does not explain an observation.
struct Mismatch {
    /// The positions of the fields that differ.
    fields: Vec<usize>,
    words: String,
}

/// Finds the first reason among these: a field that the cause does not set, a timer that is not due, another outcome
/// that answers instead, and a field that it sets. For an `also`, only the fields that it does not set are compared.
fn mismatch(explainer: &Explainer, knowledge: &Knowledge, cause: &ChangeCause, seen: &ObservedRow) -> Option<Mismatch> {
    let system = explainer.system;
    let before = knowledge.world.row(seen.entity, &seen.key);
    let after = seen.row.as_ref();
    if let Some(mismatch) = unset_fields_mismatch(system, cause, before, seen) {
        return Some(mismatch);
    }
    if cause.also.is_some() {
        return None;
    }

    let input = cause.input(&mut Variables::new(system), (&seen.key).into(), after);
    let step = TermEvaluator::new(system, Some(knowledge), &input, before.into()).during(explainer.window.get());
    let writes = step.leaves(cause.change, before.into(), after);
    let mut solver = Solver::default();
    // The outcomes that answer for some input with which the cause would write the observed values.
    let mut answering = Vec::new();
    for id in cause.command.outcome_ids() {
        let condition = writes.clone().and(|| step.answers(cause.command, id));
        if solver.solve(&condition) != Satisfiable::No {
            answering.push(id);
        }
    }

    if let Some(words) = early_timer(explainer, cause.command, before) {
        return Some(Mismatch { fields: Vec::new(), words });
    }
    if answering.contains(&cause.id) {
        return None;
    }

    // Outcomes are tried in order, so the last one that answers is the closest.
    if let Some(closest) = answering.last() {
        let closest = &cause.command.outcome(*closest).name;
        let words = format!("`{closest}` answers instead, with every input that writes these values");
        return Some(Mismatch { fields: Vec::new(), words });
    }

    set_fields_mismatch(system, &mut solver, &step, cause, seen)
}

/// Describes the fields that a cause does not set, and that the line shows with another value than it leaves.
fn unset_fields_mismatch(
    system: &System,
    cause: &ChangeCause,
    before: Option<&Row>,
    seen: &ObservedRow,
) -> Option<Mismatch> {
    let after = seen.row.as_ref();
    let fields: Vec<_> = cause.unexplained_fields(before, after).collect();
    if fields.is_empty() {
        return None;
    }

    let mut sentences = Vec::new();
    for &index in &fields {
        let field = &system.entity(seen.entity).fields[index];
        let kept = value_text(system, field, cause.unset_value(before, index));
        let shown = value_text(system, field, after.and_then(|row| row.fields[index].as_ref()));
        sentences.push(format!("it leaves `{}` {kept}, but the log has {shown}", field.name));
    }
    Some(Mismatch { fields, words: sentences.join("; ") })
}

/// Describes the fields that a cause sets, and to which no input gives their observed value. If each value is possible
/// alone, no field is named.
fn set_fields_mismatch(
    system: &System,
    solver: &mut Solver,
    step: &TermEvaluator,
    cause: &ChangeCause,
    seen: &ObservedRow,
) -> Option<Mismatch> {
    let after = seen.row.as_ref();
    let mut fields = Vec::new();
    let mut values = Vec::new();
    for set in cause.change.sets {
        let alone = Change { sets: std::slice::from_ref(set), ..cause.change };
        if solver.solve(&step.sets(alone, after)) == Satisfiable::No {
            let field = system.entity(seen.entity).field(set.field);
            fields.push(set.field.0);
            values.push(format!("`{}` {}", field.name, value_text(system, field, after?.fields[set.field.0].as_ref())));
        }
    }
    let impossible =
        if values.is_empty() { "writes these values".to_owned() } else { format!("leaves {}", values.join(", ")) };
    Some(Mismatch { fields, words: format!("no input {impossible}") })
}

/// The possible next states of a row.
fn possible_next_states(explainer: &Explainer, entity: EntityId, before: Option<StateId>) -> Vec<Instead> {
    let mut ways: Vec<Instead> = Vec::new();
    let answers = |cause: &&ChangeCause| cause.also.is_some() || cause.command.answers.at(before).contains(&cause.id);
    for cause in explainer.causes(entity).iter().filter(answers) {
        let Some(to) = state_name_after(explainer.system, cause.change, before) else { continue };
        match ways.iter_mut().find(|way| way.to == to) {
            Some(way) => way.by.push(outcome_name(cause)),
            None => ways.push(Instead { to, by: vec![outcome_name(cause)] }),
        }
    }
    ways
}
