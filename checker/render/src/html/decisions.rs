//! The declaration as tables: each command's outcomes, and the facts proved for each state.

use crate::html::markup::{HtmlTable, code, codes, plain, prose, text};
use crate::html::written::outcome_name;
use selvedge_report::report::Report;
use selvedge_spec::ir::{Command, Effect, Entity, EntityId, Outcome, OutcomeId, System};
use selvedge_spec::print::Printer;
use std::fmt::Write as _;

/// One table for each command.
pub(super) fn tables(report: &Report) -> String {
    let system = &*report.declaration.system;
    let mut out = String::from("<p>Outcomes are tried in this order: the first whose condition holds answers.</p>\n");
    for command in &system.commands {
        let _ = writeln!(out, "<h4>{}</h4>", code(&command.written.text));
        if !command.docs.is_empty() {
            let _ = writeln!(out, "<p>{}</p>", prose(&command.docs));
        }
        let printer = Printer::new(system).in_command(command);
        out.push_str(&table(system, command, &printer));
    }
    out
}

fn table(system: &System, command: &Command, printer: &Printer<'_>) -> String {
    let entity = system.entity(command.entity);
    let head = ["Outcome", "When", "The row", "Event or error", "Answers in"];
    let mut table = HtmlTable::new("decisions stacked", &format!("Outcomes of {}", command.written), head);
    for (index, outcome) in command.outcomes.iter().enumerate() {
        let with_values = true;
        let row_effects = printer.row_effects(outcome, with_values);
        // The full list begins with the effects on the row, which have a column of their own.
        let message = codes(printer.effects_in_full(outcome).into_iter().skip(row_effects.len()));
        table.row(
            &format!("{}. {}", index + 1, code(&outcome_name(system, command, OutcomeId(index)))),
            [
                plain(code(&printer.guard(outcome.guard.as_ref()))),
                plain(row_change(entity, outcome, &row_effects)),
                plain(message),
                plain(places(entity, command, OutcomeId(index))),
            ],
        );
    }
    table.finish()
}

/// The effects on the row, one on each line. The first line also names the state that the row enters.
fn row_change(entity: &Entity, outcome: &Outcome, effects: &[String]) -> String {
    let to = match &outcome.effect {
        Effect::Reject { .. } => return "unchanged".to_owned(),
        Effect::Move(id) => format!(" to {}", text(&entity.state(entity.move_(*id).to).name.text)),
        Effect::Create(state) if entity.is_only_initial(*state) => {
            format!(" in {}", text(&entity.state(*state).name.text))
        }
        // The printed effect `create in Paid` names its state already.
        Effect::Create(_) | Effect::Update | Effect::Keep | Effect::Delete => String::new(),
    };
    let mut lines = effects.iter().map(|effect| code(effect));
    let printed_first = lines.next().unwrap_or_default();
    let first = match outcome.taken_move() {
        // Drawings and paths call a move by its name on the wire.
        Some(id) => code(&format!("move {}", entity.move_(id).wire)),
        None => printed_first,
    };
    std::iter::once(first + &to).chain(lines).collect::<Vec<_>>().join("<br/>")
}

/// The states in which an outcome can answer, after `absent` if it can do so without a row.
fn places(entity: &Entity, command: &Command, outcome: OutcomeId) -> String {
    let answers_in = |place| command.answers.at(place).contains(&outcome);
    let absent = if answers_in(None) { Some("absent".to_owned()) } else { None };
    let states = entity.state_ids().filter(|state| answers_in(Some(*state)));
    let names: Vec<String> =
        absent.into_iter().chain(states.map(|state| text(&entity.state(state).name.text))).collect();

    // `absent` can only come first. Without it, as many names as states are all states.
    let is_every_state = names.len() == entity.states.len() && names.first().is_some_and(|name| name != "absent");
    if is_every_state && names.len() > 2 { "every state".to_owned() } else { names.join(", ") }
}

/// One table for each entity: a row for each field, a column for each state.
pub(super) fn facts(report: &Report) -> String {
    let system = &*report.declaration.system;
    let mut out = String::new();
    for (index, entity) in system.entities.iter().enumerate() {
        let printer = Printer::new(system).on(EntityId(index));
        let states = entity.states.iter().map(|state| text(&state.name.text));
        let caption = format!("Facts proved for {} in each state", entity.name);
        let mut table = HtmlTable::new("facts", &caption, std::iter::once("Field".to_owned()).chain(states));
        for (position, field) in entity.fields.iter().enumerate() {
            let cells =
                entity.facts.iter().map(|facts| match facts.as_ref().and_then(|facts| facts.fields.get(position)) {
                    Some(fact) => plain(text(&printer.fact(field, fact))),
                    None => plain("no row reaches this state"),
                });
            table.row(&code(&field.name.text), cells);
        }
        out.push_str(&table.finish());
    }
    out
}
