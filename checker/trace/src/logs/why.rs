//! Describes why a line of a log is unexplained, and which changes were possible instead.

use super::explain::{Cause, Explainer, own_change};
use super::knowledge::Knowledge;
use super::line::{Exchange, Observation, RowId};
use super::symbolic::{Evaluator, Satisfiable, Solver, Variables};
use super::timeline::instant;
use selvedge_spec::interpret::wire::{self, Reply};
use selvedge_spec::interpret::{self, Row, Scope, Value};
use selvedge_spec::ir::{
    Change, Command, CommandId, EntityId, Expr, Field, OutcomeId, Presence, Root, StateId, System, Type,
};
use selvedge_spec::print::{Printer, duration};
use serde::Serialize;
use std::collections::BTreeSet;
use std::fmt::Write as _;

/// The milliseconds that usually suffice for a service to log a step after it has read its clock.
const USUAL_LAG: i64 = 1_000;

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

/// An unexplained line, with what a summary needs.
pub(crate) struct Deviation {
    pub(super) why: Why,
    pub(super) row: RowId,
    /// The words that it shares with the others of its kind.
    pub(super) kind: String,
    /// The fields that differ from what the closest outcome leaves.
    pub(super) fields: Vec<String>,
    /// The change of state, if no outcome makes it.
    pub(super) undeclared: Option<(Option<StateId>, Option<StateId>)>,
    /// True if the row differs from what the commands left only in instants, which are slightly earlier.
    pub(super) is_slightly_early: bool,
}

impl Deviation {
    fn new(system: &System, (entity, key): (EntityId, &Value), kind: String, found: String) -> Self {
        let declared = system.entity(entity);
        let why = Why {
            entity: declared.name.text.clone(),
            row: wire::encode_value(system, &declared.key.ty, key).to_string(),
            found,
            nearest: None,
            instead: Vec::new(),
        };
        Self { why, row: (entity, key.clone()), kind, fields: Vec::new(), undeclared: None, is_slightly_early: false }
    }

    /// Adds the fields that differ, by their positions.
    fn with_fields(mut self, system: &System, fields: &[usize]) -> Self {
        let declared = &system.entity(self.row.0).fields;
        self.fields = fields.iter().map(|index| declared[*index].name.text.clone()).collect();
        if !fields.is_empty() {
            self.kind = format!("{}, with another `{}`", self.kind, self.fields.join("`, `"));
        }
        self
    }
}

/// The reason for an observed row to which no step leads.
pub(super) fn no_step(explainer: &Explainer, knowledge: &Knowledge, seen: &Observation, most: u32) -> Deviation {
    let (system, entity, key) = (explainer.system, seen.entity, &seen.key);
    let is_known = knowledge.knows_row(entity, key);
    let state = seen.row.as_ref().map(|row| row.state);
    let is = state_name(system, entity, state);
    if let Some(words) = seen.contradiction(system).filter(|_| !is_known) {
        let found = format!("no run produces such a row: {words}");
        return Deviation::new(system, (entity, key), format!("{is} as no run leaves it"), found)
            .with_fields(system, &lacking_fields(system, seen));
    }

    let was = possible_states(system, knowledge, entity, key);
    let is_new = seen.uid.as_ref().zip(knowledge.uid(entity, key)).is_some_and(|(new, old)| new != old);
    let uid = if is_new { ", with another `uid`" } else { "" };
    let steps = match most {
        0 => "no command of the log leads there".to_owned(),
        1 => "no step leads there".to_owned(),
        most => format!("no {most} steps or fewer lead there"),
    };
    let found = format!("it was {was} and is now {is}{uid}: {steps}");
    let mut deviation = Deviation::new(system, (entity, key), format!("{was} -> {is}{uid}"), found);
    if !is_known {
        return deviation;
    }

    let before = knowledge.row(entity, key);
    deviation.why.instead = instead(explainer, entity, before.state());
    let has_cause = explainer.leading(before, seen).next().is_some();
    if !has_cause && before.state() != state {
        deviation.kind.push_str(", which is not declared");
        deviation.undeclared = Some((before.state(), state));
        return deviation;
    }

    // Where no step is possible, the row has to be as it was.
    let rows = knowledge.world.row(entity, key).zip(seen.row.as_ref());
    if let Some((old, new)) = rows.filter(|(old, new)| old.state == new.state && (most == 0 || !has_cause)) {
        let fields: Vec<_> = (0..new.fields.len()).filter(|index| old.fields[*index] != new.fields[*index]).collect();
        for index in &fields {
            let field = &system.entity(entity).fields[*index];
            let [old, new] = [old, new].map(|row| value_text(system, field, row.fields[*index].as_ref()));
            let _ = write!(deviation.why.found, "; `{}` was {old} and is now {new}", field.name);
        }

        let is_early = |index: &usize| {
            let is_instant = *system.underlying_type(&system.entity(entity).fields[*index].ty) == Type::Timestamp;
            let [old, new] = [old, new].map(|row| row.fields[*index].as_ref().and_then(Value::millis));
            is_instant && old.zip(new).is_some_and(|(old, new)| (1..=USUAL_LAG).contains(&(old - new)))
        };
        deviation.is_slightly_early =
            most == 0 && system.reads_clock() && !fields.is_empty() && fields.iter().all(is_early);
        return deviation.with_fields(system, &fields);
    }

    let each = explainer.leading(before, seen);
    let each = each.filter_map(|cause| Some((cause, mismatch(explainer, knowledge, cause, seen)?)));
    let Some((cause, (fields, words))) = each.min_by_key(|(_, (fields, _))| fields.len().max(1)) else {
        deviation.kind.push_str(if most == 0 { " without a command" } else { ", which no outcome allows there" });
        return deviation;
    };

    deviation.why.nearest = Some(format!("{}: {words}", outcome_name(cause)));
    if fields.is_empty() {
        deviation.kind.push_str(", which no outcome allows there");
    }
    deviation.with_fields(system, &fields)
}

/// The reason for a change that begins elsewhere than the one before it has ended.
pub(super) fn other_start(system: &System, seen: &Observation, states: [Option<StateId>; 2]) -> Deviation {
    let [left, claimed] = states.map(|state| state_name(system, seen.entity, state));
    let detail = match states {
        [None, _] => "; if the log begins after its creation, add `--midway`",
        _ if left == claimed => " with other fields",
        _ => "",
    };

    let found = format!("the line says that it was {claimed}, but the earlier lines leave it {left}{detail}");
    Deviation::new(system, (seen.entity, &seen.key), format!("{left}, and then a change from {claimed}"), found)
}

/// The fields that a row lacks, although every row in its state has them.
fn lacking_fields(system: &System, seen: &Observation) -> Vec<usize> {
    let Some(row) = &seen.row else { return Vec::new() };
    let Some(facts) = &system.entity(seen.entity).facts[row.state.0] else { return Vec::new() };

    let is_lacking = |index: &usize| row.fields[*index].is_none() && facts.fields[*index].presence == Presence::Present;
    (0..row.fields.len()).filter(is_lacking).collect()
}

fn value_text(system: &System, field: &Field, value: Option<&Value>) -> String {
    value.map_or("absent".to_owned(), |value| wire::encode_value(system, &field.ty, value).to_string())
}

/// The reason for a line that interrupts a step which changes several rows. `first` is the first line of that step.
pub(super) fn unfinished_step(explainer: &Explainer, knowledge: &Knowledge, first: &Observation) -> Deviation {
    let causes = explainer.leading(knowledge.row(first.entity, &first.key), first);
    let names: BTreeSet<String> = causes.filter(|cause| !cause.outcome().also.is_empty()).map(outcome_name).collect();
    let names = names.into_iter().collect::<Vec<_>>().join(" or ");
    let found = format!("the step that changed it ({names}) changes further rows, and this line shows no such change");
    Deviation::new(explainer.system, (first.entity, &first.key), format!("only a part of the step {names}"), found)
}

/// The reason for a reply that differs from the declaration's. `is_known` is true if all rows that it reads are known.
pub(super) fn other_reply(
    explainer: &Explainer,
    knowledge: &Knowledge,
    exchange: &Exchange,
    is_known: bool,
) -> Deviation {
    let system = explainer.system;
    let (command, key) = (system.command(exchange.command), exchange.key(system));
    let name = &command.name;
    let was = possible_states(system, knowledge, command.entity, key);
    let deviation =
        |kind: &str, found| Deviation::new(system, (command.entity, key), format!("`{name}` on {was}{kind}"), found);

    let Some(found) = &exchange.reply else {
        if exchange.has_succeeded && command.due.is_some() {
            let found = format!("`{name}` is not due, or is rejected, on a row that was {was}");
            return deviation(", which is not due or is rejected", found);
        }
        if exchange.has_succeeded {
            return deviation(
                ", which the declaration rejects",
                format!("the declaration rejects `{name}` on a row that was {was}"),
            );
        }
        return deviation(", which has no outcome", format!("no outcome of `{name}` answers on a row that was {was}"));
    };
    let reply = wire::encode_reply(system, found);
    let logged = &command.outcome(found.outcome).wire;
    let step = is_known.then(|| explainer.interpret(knowledge, exchange));
    let Some(Ok(step)) = step else {
        let words = format!("it was {was}, and no row that fits the earlier lines gives the reply {reply}");
        return deviation(&format!(" answers `{logged}`"), words);
    };

    let outcome = command.outcome(step.outcome);
    let mut deviation = if found.outcome == step.outcome {
        let declared = wire::encode_reply(system, &Reply::from_step(exchange.command, &step));
        let words = format!("the reply is {reply}, but the declaration requires {declared}");
        deviation(&format!(" answers `{logged}` with another event or error"), words)
    } else {
        let declared = &outcome.wire;
        let words = format!(
            "the outcome of `{name}` on a row that was {was} is `{logged}`, but the declaration requires `{declared}`"
        );
        deviation(&format!(" answers `{logged}` instead of `{declared}`"), words)
    };

    let why = &mut deviation.why;
    if let Some(early) = early(explainer, command, knowledge.world.row(command.entity, key)) {
        let _ = write!(why.found, ": {early}");
    }
    why.nearest = false_guard(explainer, knowledge, exchange, found.outcome);
    let to = left_by(system, own_change(command, outcome), knowledge.row(command.entity, key).state());
    why.instead.extend(to.map(|to| Instead { to, by: vec![format!("{name}.{}", outcome.name)] }));
    deviation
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

/// The reason why a cause does not explain an observation, with the positions of the fields that differ.
fn mismatch(
    explainer: &Explainer,
    knowledge: &Knowledge,
    cause: &Cause,
    seen: &Observation,
) -> Option<(Vec<usize>, String)> {
    let system = explainer.system;
    let (before, after) = (knowledge.world.row(seen.entity, &seen.key), seen.row.as_ref());
    let differing: Vec<_> = cause.unexplained_fields(before, after).collect();
    let fields = differing.iter().map(|&index| {
        let field = &system.entity(seen.entity).fields[index];
        let is_cleared = cause.change.clears.iter().any(|cleared| cleared.0 == index);
        let values = [before.filter(|_| !is_cleared), after].map(|row| row.and_then(|row| row.fields[index].as_ref()));
        let [kept, shown] = values.map(|value| value_text(system, field, value));
        format!("it leaves `{}` {kept}, but the log has {shown}", field.name)
    });
    let fields: Vec<String> = fields.collect();
    if !fields.is_empty() || cause.also.is_some() {
        return (!fields.is_empty()).then(|| (differing, fields.join("; ")));
    }
    let input = cause.input(&mut Variables::new(system), (&seen.key).into(), after);
    let step = Evaluator::new(system, Some(knowledge), &input, before.into()).during(explainer.window.get());
    let (writes, mut solver) = (step.leaves(cause.change, before.into(), after), Solver::default());
    let answers = |id: &_| solver.solve(&writes.clone().and(|| step.answers(cause.command, *id))) != Satisfiable::No;
    let answering: Vec<_> = cause.command.outcome_ids().filter(answers).collect();
    if let Some(early) = early(explainer, cause.command, before) {
        return Some((Vec::new(), early));
    }
    if answering.contains(&cause.id) {
        return None;
    }

    // Outcomes are tried in order, so the last one that answers is the closest.
    if let Some(other) = answering.last() {
        let other = &cause.command.outcome(*other).name;
        return Some((Vec::new(), format!("`{other}` answers instead, with every input that writes these values")));
    }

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
    let values =
        if values.is_empty() { "writes these values".to_owned() } else { format!("leaves {}", values.join(", ")) };
    Some((fields, format!("no input {values}")))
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
