//! Describes why a line of a log is unexplained, and which changes were possible instead.

use super::explain::{Cause, Explainer, own_change};
use super::knowledge::Knowledge;
use super::line::{Exchange, Observation};
use super::symbolic::{Evaluator, Satisfiable, Solver, Variables};
use super::timeline::instant;
use selvedge_spec::interpret::wire::{self, Reply};
use selvedge_spec::interpret::{self, Row, Scope, Value};
use selvedge_spec::ir::{Change, Command, CommandId, EntityId, Expr, OutcomeId, Root, StateId, System};
use selvedge_spec::print::{Printer, duration};
use serde::Serialize;
use std::collections::BTreeSet;

/// The reason why a line is unexplained.
#[derive(Clone, Debug, Serialize)]
pub struct Why {
    /// The entity.
    pub entity: String,
    /// The identity, as JSON.
    pub row: String,
    /// The observation, and the previous state of the row.
    pub found: String,
    /// The outcome that is closest to explaining the line, and the difference.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub nearest: Option<String>,
    /// The changes that were possible.
    pub instead: Vec<Instead>,
}

/// A possible next state of a row, and the outcomes that lead to it.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct Instead {
    /// The state, or `absent`.
    pub to: String,
    /// The outcomes, as `Command.outcome`.
    pub by: Vec<String>,
}

/// The reason for an observed row to which no step leads.
pub(super) fn no_step(explainer: &Explainer, knowledge: &Knowledge, seen: &Observation, most: u32) -> Why {
    let (system, entity, key) = (explainer.system, seen.entity, &seen.key);
    let is_known = knowledge.knows_row(entity, key);
    if let Some(words) = seen.contradiction(system).filter(|_| !is_known) {
        return Why { found: format!("no run produces such a row: {words}"), ..named(system, entity, key) };
    }
    let was = possible_states(system, knowledge, entity, key);
    let is = state_name(system, entity, seen.row.as_ref().map(|row| row.state));
    let is_new = seen.uid.as_ref().zip(knowledge.uid(entity, key)).is_some_and(|(new, old)| new != old);
    let uid = if is_new { ", with another `uid`" } else { "" };
    let steps = match most {
        0 => "no command of the log leads there".to_owned(),
        1 => "no step leads there".to_owned(),
        most => format!("no {most} steps or fewer lead there"),
    };
    let mut why = Why { found: format!("it was {was} and is now {is}{uid}: {steps}"), ..named(system, entity, key) };
    if is_known {
        let before = knowledge.row(entity, key);
        let each = explainer
            .leading(before, seen)
            .filter_map(|cause| Some((cause, mismatch(explainer, knowledge, cause, seen)?)));
        let nearest = each.min_by_key(|(_, (distance, _))| *distance);
        why.nearest = nearest.map(|(cause, (_, words))| format!("{}: {words}", outcome_name(cause)));
        why.instead = instead(explainer, entity, before.state());
    }
    why
}

/// The reason for a line that interrupts a step which changes several rows. `first` is the first line of that step.
pub(super) fn unfinished_step(explainer: &Explainer, knowledge: &Knowledge, first: &Observation) -> Why {
    let causes = explainer.leading(knowledge.row(first.entity, &first.key), first);
    let names: BTreeSet<String> = causes.filter(|cause| !cause.outcome().also.is_empty()).map(outcome_name).collect();
    let names = names.into_iter().collect::<Vec<_>>().join(" or ");
    let found = format!("the step that changed it ({names}) changes further rows, and this line shows no such change");
    Why { found, ..named(explainer.system, first.entity, &first.key) }
}

/// The reason for a reply that differs from the declaration's. `is_known` is true if all rows that it reads are known.
pub(super) fn other_reply(explainer: &Explainer, knowledge: &Knowledge, exchange: &Exchange, is_known: bool) -> Why {
    let system = explainer.system;
    let (command, key) = (system.command(exchange.command), exchange.key(system));
    let (name, why) = (&command.name, named(system, command.entity, key));
    let was = possible_states(system, knowledge, command.entity, key);
    let Some(found) = &exchange.reply else {
        return Why { found: format!("no outcome of `{name}` answers on a row that was {was}"), ..why };
    };
    let reply = wire::encode_reply(system, found);
    let step = is_known.then(|| explainer.interpret(knowledge, exchange));
    let Some(Ok(step)) = step else {
        let found = format!("it was {was}, and no row that fits the earlier lines gives the reply {reply}");
        return Why { found, ..why };
    };
    let outcome = command.outcome(step.outcome);
    let nearest = false_guard(explainer, knowledge, exchange, found.outcome);
    let found = if found.outcome == step.outcome {
        let declared = wire::encode_reply(system, &Reply::from_step(exchange.command, &step));
        format!("the reply is {reply}, but the declaration requires {declared}")
    } else {
        let (log, declared) = (&command.outcome(found.outcome).wire, &outcome.wire);
        format!("the outcome of `{name}` on a row that was {was} is `{log}`, but the declaration requires `{declared}`")
    };
    let row = knowledge.world.row(command.entity, key);
    let found = early(explainer, command, row).map_or_else(|| found.clone(), |early| format!("{found}: {early}"));
    let to = left_by(system, own_change(command, outcome), knowledge.row(command.entity, key).state());
    let instead = to.map(|to| Instead { to, by: vec![format!("{name}.{}", outcome.name)] });
    Why { found, nearest, instead: instead.into_iter().collect(), ..why }
}

/// Describes the first false part of an outcome's guard, with the numbers that it compares. `None` if there is none, or
/// if it only tests the row's state, which the reason has already.
fn false_guard(explainer: &Explainer, knowledge: &Knowledge, exchange: &Exchange, id: OutcomeId) -> Option<String> {
    let system = explainer.system;
    let command = system.command(exchange.command);
    let row = knowledge.world.row(command.entity, exchange.key(system));
    let mut scope = Scope::guard(system, &knowledge.world, command, &exchange.input, row);
    if let Some(now) = explainer.window.get().exact() {
        scope = scope.at(now);
    }
    let guard = command.outcome(id).guard.as_ref()?;
    let parts = if let Expr::All(parts) = guard { parts } else { std::slice::from_ref(guard) };
    let part = parts.iter().find(|part| scope.holds(part).is_ok_and(|holds| !holds))?;
    let number = |side: &Expr| {
        scope.number(side).ok().map(|number| if side.is_instant() { instant(number) } else { number.to_string() })
    };
    let values = match part {
        Expr::In(Root::Row, _) | Expr::Exists(Root::Row, _) => return None,
        Expr::Compare(how, left, right) => {
            number(left).zip(number(right)).map(|(left, right)| format!(": {left} {} {right}", how.symbol()))
        }
        _ => None,
    };
    let text = Printer::new(system).in_command(command).expr(part);
    Some(format!("{}.{}: `{text}` is false{}", command.name, command.outcome(id).name, values.unwrap_or_default()))
}

/// Describes a timer that becomes due only after the current line.
fn early(explainer: &Explainer, command: &Command, row: Option<&Row>) -> Option<String> {
    let id = explainer.system.commands.iter().position(|own| own.name.text == command.name.text)?;
    let due = interpret::due_at(explainer.system, CommandId(id), row?).ok()??;
    let gap = Some(due - explainer.window.get().last).filter(|gap| *gap > 0)?;
    Some(format!("it is {} early, because the timer is due at {}", duration(gap), instant(due)))
}

fn named(system: &System, entity: EntityId, key: &Value) -> Why {
    let declared = system.entity(entity);
    Why {
        entity: declared.name.text.clone(),
        row: wire::encode_value(system, &declared.key.ty, key).to_string(),
        found: String::new(),
        nearest: None,
        instead: Vec::new(),
    }
}

fn outcome_name(cause: &Cause) -> String {
    format!("{}.{}", cause.command.name, cause.outcome().name)
}

/// The name of a state, or `absent`.
fn state_name(system: &System, entity: EntityId, state: Option<StateId>) -> String {
    state.map_or("absent".to_owned(), |state| system.entity(entity).state(state).name.text.clone())
}

/// `Open or Shut`
fn possible_states(system: &System, knowledge: &Knowledge, entity: EntityId, key: &Value) -> String {
    let states: BTreeSet<_> =
        knowledge.possibilities(system, entity, key).iter().map(|own| own.row().state()).collect();
    states.into_iter().map(|state| state_name(system, entity, state)).collect::<Vec<_>>().join(" or ")
}

/// The reason why a cause does not explain an observation, with the number of differences.
fn mismatch(
    explainer: &Explainer,
    knowledge: &Knowledge,
    cause: &Cause,
    seen: &Observation,
) -> Option<(usize, String)> {
    let system = explainer.system;
    let (before, after) = (knowledge.world.row(seen.entity, &seen.key), seen.row.as_ref());
    let fields = cause.unexplained_fields(before, after).map(|index| {
        let field = &system.entity(seen.entity).fields[index];
        let is_cleared = cause.change.clears.iter().any(|cleared| cleared.0 == index);
        let [kept, shown] = [before.filter(|_| !is_cleared), after].map(|row| {
            let value = row.and_then(|row| row.fields[index].as_ref());
            value.map_or("absent".to_owned(), |value| wire::encode_value(system, &field.ty, value).to_string())
        });
        format!("it leaves `{}` {kept}, but the log has {shown}", field.name)
    });
    let fields: Vec<String> = fields.collect();
    if !fields.is_empty() || cause.also.is_some() {
        return (!fields.is_empty()).then(|| (fields.len(), fields.join("; ")));
    }
    let input = cause.input(&mut Variables::new(system), (&seen.key).into(), after);
    let step = Evaluator::new(system, Some(knowledge), &input, before.into()).during(explainer.window.get());
    let (writes, mut solver) = (step.leaves(cause.change, before.into(), after), Solver::default());
    let answers = |id: &_| solver.solve(&writes.clone().and(|| step.answers(cause.command, *id))) != Satisfiable::No;
    let answering: Vec<_> = cause.command.outcome_ids().filter(answers).collect();
    if let Some(early) = early(explainer, cause.command, before) {
        return Some((1, early));
    }
    // Outcomes are tried in order, so the last one that answers is the closest.
    let words = answering.last().map_or("no input writes these values".to_owned(), |other| {
        format!("`{}` answers instead, with every input that writes these values", cause.command.outcome(*other).name)
    });
    (!answering.contains(&cause.id)).then_some((1, words))
}

/// The possible next states of a row.
fn instead(explainer: &Explainer, entity: EntityId, before: Option<StateId>) -> Vec<Instead> {
    let mut ways: Vec<Instead> = Vec::new();
    let answers = |cause: &&Cause| cause.also.is_some() || cause.command.answers.at(before).contains(&cause.id);
    for cause in explainer.causes(entity).iter().filter(answers) {
        let Some(to) = left_by(explainer.system, cause.change, before) else { continue };
        match ways.iter_mut().find(|way| way.to == to) {
            Some(way) => way.by.push(outcome_name(cause)),
            None => ways.push(Instead { to, by: vec![outcome_name(cause)] }),
        }
    }
    ways
}

/// The state to which a change leads, if it is possible.
fn left_by(system: &System, change: Change, before: Option<StateId>) -> Option<String> {
    let mut places = system.entity(change.entity).state_ids().map(Some).chain([None]);
    places.find(|to| Evaluator::leads(system, change, before, *to)).map(|to| state_name(system, change.entity, to))
}
