//! Documentation of a system in Markdown.

mod command;
mod comment;
mod entity;
mod payload;
mod rules;
pub mod table;
mod types;
mod views;

use crate::ir::{Command, EntityId, Outcome, System};
use std::fmt::Write as _;
use table::{code, codes, counted};

/// Renders the whole page.
pub(super) fn render(system: &System) -> String {
    let mut out = String::new();
    title(&mut out, system);
    supplied(&mut out, system);
    for index in 0..system.entities.len() {
        entity::write(&mut out, system, EntityId(index));
    }
    command::write(&mut out, system);
    payload::write(&mut out, system);
    views::write(&mut out, system);
    types::write(&mut out, system);
    rules::write(&mut out, system);
    rules::write_bounds(&mut out, system);
    out.truncate(out.trim_end().len());
    out.push('\n');
    out
}

fn title(out: &mut String, system: &System) {
    let version = system.version.as_ref().map_or_else(String::new, |version| format!(", version {version}"));
    let _ = writeln!(out, "# {}\n", comment::plain(&format!("{}{version}", system.name)));
    paragraph(out, &system.docs);
    let outcomes = system.commands.iter().map(|command| command.outcomes.len()).sum();
    let moves = system.entities.iter().map(|entity| entity.moves.len()).sum();
    let entries = [
        counted(system.actors.len(), "actor"),
        counted(system.entities.len(), "entity"),
        counted(moves, "move"),
        format!("[{}](#commands)", counted(system.commands.len(), "command")),
        counted(outcomes, "outcome"),
        format!("[{}](#events)", counted(system.events.len(), "event")),
        format!("[{}](#errors)", counted(system.errors.len(), "error")),
        format!("[{}](#views)", counted(system.views.len(), "view")),
        format!("[{}](#types)", counted(system.types.len(), "type")),
        format!("[{}](#rules)", counted(system.rules.len(), "rule")),
        format!("[{}](#bounds)", counted(system.bounds.len(), "bound")),
    ];
    // Empty sections are omitted, so the table of contents must not link to them.
    let contents = entries.into_iter().filter(|entry| !entry.trim_start_matches('[').starts_with("0 "));
    let _ = writeln!(out, "{}\n", contents.collect::<Vec<_>>().join(" · "));
}

/// Lists the values that the server supplies.
fn supplied(out: &mut String, system: &System) {
    if system.supplied.is_empty() {
        return;
    }
    out.push_str("## Supplied values\n\nThe server fills in the inputs and parameters with these names. No request contains them.\n\n");
    for value in &system.supplied {
        let isolates = if value.isolates {
            " It is the tenant: the server fills in every value of this type, and a caller reaches only the rows whose keys contain its own."
        } else {
            ""
        };
        let field = code(&crate::print::Printer::new(system).field(&value.field));
        let _ = writeln!(out, "{}", format!("- {field}.{isolates} {}", in_list_item(&value.field.docs)).trim_end());
    }
    out.push('\n');
}

/// Writes a documentation comment.
fn paragraph(out: &mut String, docs: &str) {
    if !docs.trim().is_empty() {
        let _ = writeln!(out, "{}\n", comment::blocks(docs));
    }
}

/// Formats a documentation comment for the end of a list item.
fn in_list_item(docs: &str) -> String {
    comment::inline(docs).replace('\n', "\n  ")
}

/// Formats the outcomes that satisfy a condition: `` `ApplyLoomAgent` (`created`, `respecified`) ``.
fn outcomes_where(system: &System, is_meant: impl Fn(&Command, &Outcome) -> bool) -> String {
    let of_command = |command: &Command| {
        let meant: Vec<_> = command.outcomes.iter().filter(|outcome| is_meant(command, outcome)).collect();
        let names = codes(meant.iter().map(|outcome| &outcome.wire));
        (!meant.is_empty()).then(|| format!("{} ({names})", code(command.name.as_str())))
    };
    system.commands.iter().filter_map(of_command).collect::<Vec<_>>().join(", ")
}

/// Formats a wire name if it differs from the declared name.
fn differing(declared: &str, wire: &str) -> String {
    if declared == wire { String::new() } else { code(wire) }
}
