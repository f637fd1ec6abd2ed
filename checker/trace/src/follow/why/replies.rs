//! Describes a command that the declaration answers differently.
//!
//! How much can be said depends on the log. A line without a reply, or one whose rows are not all known, is only
//! described. Otherwise the interpreter gives the required reply, and the two are compared.

use super::{Deviation, Instead, early_timer, possible_states, state_name_after};
use crate::follow::explain::{Explainer, own_change};
use crate::follow::knowledge::Knowledge;
use crate::follow::timeline::instant;
use crate::line::{CommandResult, Exchange, Window};
use selvedge_spec::interpret::Scope;
use selvedge_spec::interpret::wire::{self, Reply};
use selvedge_spec::ir::{Expr, OutcomeId, Root, System};
use selvedge_spec::print::Printer;
use std::fmt::Write as _;

/// The reason for a reply that differs from the declaration's. `is_known` is true if all rows that it reads are known.
pub(crate) fn other_reply(
    explainer: &Explainer,
    knowledge: &Knowledge,
    exchange: &Exchange,
    window: Window,
    is_known: bool,
) -> Deviation {
    let system = explainer.system;
    let command = system.command(exchange.command);
    let key = exchange.key(system);
    let name = &command.name;
    let was = possible_states(system, knowledge, command.entity, key);
    let new_deviation = |Wording { end_of_kind, found }| {
        Deviation::new(system, command.entity, key, format!("`{name}` on {was}{end_of_kind}"), found)
    };

    let Some(logged) = &exchange.reply else { return new_deviation(without_reply(system, exchange, &was)) };
    let required = if is_known { explainer.interpret(knowledge, exchange, window).ok() } else { None };
    let Some(required) = required else { return new_deviation(impossible_reply(system, logged, &was)) };

    let required_outcome = command.outcome(required.outcome);
    let mut deviation =
        new_deviation(wrong_reply(system, logged, &Reply::from_step(exchange.command, &required), &was));
    let why = &mut deviation.why;
    if let Some(words) = early_timer(explainer, exchange.command, knowledge.world.row(command.entity, key), window) {
        let _ = write!(why.found, ": {words}");
    }

    // Say what rules out the logged outcome, and where the required one leads instead.
    why.nearest = false_guard(explainer, knowledge, exchange, window, logged.outcome);
    let from = knowledge.row(command.entity, key).state();
    let to = state_name_after(system, own_change(command, required_outcome), from);
    why.instead.extend(to.map(|to| Instead { to, by: vec![format!("{name}.{}", required_outcome.name)] }));
    deviation
}

/// The words of a deviation. Each function that makes them takes `was`, the states that the row may have had.
struct Wording {
    /// The words that follow the command and these states in its `kind`.
    end_of_kind: String,
    found: String,
}

/// Describes a line without a reply, whose result no outcome has.
fn without_reply(system: &System, exchange: &Exchange, was: &str) -> Wording {
    let command = system.command(exchange.command);
    let name = &command.name;
    let wording = |end_of_kind: &str, found| Wording { end_of_kind: end_of_kind.to_owned(), found };
    let named = |result: &str| {
        let found = format!("the result of `{name}` on a row that was {was} cannot be `{result}`");
        wording(&format!(" answers `{result}`"), found)
    };

    match exchange.result {
        None | Some(CommandResult::UnknownEffect) => {
            wording(", which has no outcome", format!("no outcome of `{name}` answers on a row that was {was}"))
        }
        Some(CommandResult::Success | CommandResult::AssumedSuccess) if command.due.is_some() => wording(
            ", which is not due or is rejected",
            format!("`{name}` is not due, or is rejected, on a row that was {was}"),
        ),
        Some(CommandResult::Success | CommandResult::AssumedSuccess) => wording(
            ", which the declaration rejects",
            format!("the declaration rejects `{name}` on a row that was {was}"),
        ),
        Some(CommandResult::Refusal) => wording(
            " is refused, which the declaration accepts",
            format!("`{name}` was refused, but the declaration accepts it on a row that was {was}"),
        ),
        Some(CommandResult::Outcome(id)) => named(&command.outcome(id).wire),
        Some(CommandResult::Error(id)) => named(system.errors[id.0].name.as_str()),
    }
}

/// Describes a reply if the required one is not known.
fn impossible_reply(system: &System, logged: &Reply, was: &str) -> Wording {
    let reply = wire::encode_reply(system, logged);
    let outcome = &system.command(logged.command).outcome(logged.outcome).wire;
    Wording {
        end_of_kind: format!(" answers `{outcome}`"),
        found: format!("it was {was}, and no row that fits the earlier lines gives the reply {reply}"),
    }
}

fn wrong_reply(system: &System, logged: &Reply, required: &Reply, was: &str) -> Wording {
    let command = system.command(required.command);
    let logged_name = &command.outcome(logged.outcome).wire;
    if logged.outcome == required.outcome {
        let [logged, required] = [logged, required].map(|reply| wire::encode_reply(system, reply));
        return Wording {
            end_of_kind: format!(" answers `{logged_name}` with another event or error"),
            found: format!("the reply is {logged}, but the declaration requires {required}"),
        };
    }

    let name = &command.name;
    let required_name = &command.outcome(required.outcome).wire;
    Wording {
        end_of_kind: format!(" answers `{logged_name}` instead of `{required_name}`"),
        found: format!(
            "the outcome of `{name}` on a row that was {was} is `{logged_name}`, but the declaration requires \
             `{required_name}`"
        ),
    }
}

/// Describes the first false part of an outcome's guard, with the numbers that it compares. `None` if there is none, or
/// if it only tests the row's state, which the reason has already.
fn false_guard(
    explainer: &Explainer,
    knowledge: &Knowledge,
    exchange: &Exchange,
    window: Window,
    id: OutcomeId,
) -> Option<String> {
    let system = explainer.system;
    let command = system.command(exchange.command);
    let row = knowledge.world.row(command.entity, exchange.key(system));
    let mut scope = Scope::guard(system, &knowledge.world, command, &exchange.input, row);
    if let Some(now) = window.exact() {
        scope = scope.at(now);
    }

    let guard = command.outcome(id).guard.as_ref()?;
    let parts = if let Expr::All(parts) = guard { parts } else { std::slice::from_ref(guard) };
    let part = parts.iter().find(|part| scope.holds(part).is_ok_and(|holds| !holds))?;

    let values = match part {
        Expr::In(Root::Row, _) | Expr::Exists(Root::Row, _) => return None,
        Expr::Compare(how, left, right) => {
            let sides = number_text(&scope, left).zip(number_text(&scope, right));
            sides.map(|(left, right)| format!(": {left} {} {right}", how.symbol()))
        }
        _ => None,
    };
    let text = Printer::new(system).in_command(command).expr(part);
    Some(format!("{}.{}: `{text}` is false{}", command.name, command.outcome(id).name, values.unwrap_or_default()))
}

/// The value of one side of a comparison, if it is a number or an instant.
fn number_text(scope: &Scope, side: &Expr) -> Option<String> {
    let number = scope.number(side).ok()?;
    Some(if side.is_instant() { instant(number) } else { number.to_string() })
}
