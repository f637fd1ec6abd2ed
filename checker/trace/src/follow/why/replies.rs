//! Describes a command that the declaration answers differently.

use super::{Deviation, Instead, early, left_by, possible_states};
use crate::follow::explain::{Explainer, own_change};
use crate::follow::knowledge::Knowledge;
use crate::follow::timeline::instant;
use crate::line::Exchange;
use selvedge_spec::interpret::Scope;
use selvedge_spec::interpret::wire::{self, Reply};
use selvedge_spec::ir::{Expr, OutcomeId, Root};
use selvedge_spec::print::Printer;
use std::fmt::Write as _;

/// The reason for a reply that differs from the declaration's. `is_known` is true if all rows that it reads are known.
pub(crate) fn other_reply(
    explainer: &Explainer,
    knowledge: &Knowledge,
    exchange: &Exchange,
    is_known: bool,
) -> Deviation {
    let system = explainer.system;
    let command = system.command(exchange.command);
    let key = exchange.key(system);
    let name = &command.name;
    let was = possible_states(system, knowledge, command.entity, key);
    let deviation =
        |kind: &str, found| Deviation::new(system, command.entity, key, format!("`{name}` on {was}{kind}"), found);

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
    let step = if is_known { explainer.interpret(knowledge, exchange).ok() } else { None };
    let Some(step) = step else {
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
