//! Coverage tables. Every cell states its status in words; colour only repeats it.

use crate::html::markup::{HtmlTable, code, text};
use crate::html::written::outcome_name;
use selvedge_report::report::{CellReport, CellStatus, Report};
use selvedge_spec::ir::EntityId;
use std::fmt::Write as _;

/// One table for each entity: a row for each outcome, a column for each state.
pub(super) fn heat_maps(report: &Report) -> String {
    let system = &*report.declaration.system;
    let mut out = legend(report);
    for index in 0..system.entities.len() {
        out.push_str(&heat_map(report, EntityId(index)));
    }
    out
}

fn legend(report: &Report) -> String {
    let count = |seen: CellStatus| report.cells.iter().filter(|cell| cell.seen == seen).count();
    let mut entries = vec![
        (CellStatus::Reached, "the outcome answered there"),
        (CellStatus::NeverReached, "it can answer there, and did not within the bound"),
        (CellStatus::Impossible, "the declaration excludes it there"),
    ];
    if count(CellStatus::NotRequired) > 0 {
        entries.push((CellStatus::NotRequired, "it did not answer there, and need not, so the total leaves it out"));
    }
    if count(CellStatus::Unforeseen) > 0 {
        entries.push((CellStatus::Unforeseen, "it answered where the declaration excludes it"));
    }
    let mut out = String::from("<dl class=\"legend\">");
    for (seen, meaning) in entries {
        let class = class(seen);
        let word = shown(seen);
        let _ = write!(out, "<div><dt class=\"{class}\">{word}</dt><dd>{meaning} ({})</dd></div>", count(seen));
    }
    out.push_str("</dl>\n");
    out
}

fn heat_map(report: &Report, id: EntityId) -> String {
    let system = &*report.declaration.system;
    let entity = system.entity(id);
    let states = entity.states.iter().map(|state| text(&state.name.text));
    let head = std::iter::once("Outcome".to_owned()).chain(std::iter::once("absent".to_owned())).chain(states);
    let caption = format!("Outcomes by the state of {}", entity.name);
    let mut table = HtmlTable::new("heat", &caption, head);
    let cells: Vec<&CellReport> = report.cells.iter().filter(|cell| cell.entity == id).collect();
    let mut command = None;
    for row in cells.chunk_by(|a, b| (a.command, a.outcome) == (b.command, b.outcome)) {
        let [first, ..] = row else { continue };
        if command != Some(first.command) {
            command = Some(first.command);
            table.group(&code(system.command(first.command).written.as_str()));
        }
        let name = code(&outcome_name(system, system.command(first.command), first.outcome));
        table.row(&name, row.iter().map(|cell| (class(cell.seen), shown(cell.seen))));
    }
    table.finish()
}

fn class(seen: CellStatus) -> &'static str {
    match seen {
        CellStatus::Reached => "c-reached",
        CellStatus::NeverReached => "c-never",
        CellStatus::NotRequired | CellStatus::Impossible => "c-impossible",
        CellStatus::Unforeseen => "c-unforeseen",
    }
}

/// The status as a sign, hidden from screen readers, and a word.
fn shown(seen: CellStatus) -> String {
    let sign = match seen {
        CellStatus::Reached => "●",
        CellStatus::NeverReached | CellStatus::NotRequired => "○",
        CellStatus::Impossible => "–",
        CellStatus::Unforeseen => "✕",
    };
    format!("<span aria-hidden=\"true\">{sign}</span> {}", seen.word())
}
