//! `selvedge explain`.

use super::glossary::{TERMS, define};
use super::output;
use selvedge_engine::declaration::CommandError;
use selvedge_engine::rules::{Builtin, TimerRule};
use selvedge_engine::verdict::Exit;
use selvedge_spec::Code;
use selvedge_spec::names::nearest;
use std::fmt::Write as _;

/// The conditions under which a rule applies, and the way to switch it off.
fn remarks(rule: Builtin) -> &'static str {
    match rule {
        Builtin::EventsRebuildRows => {
            "
It applies to entities with a view, if the declaration has events. Each change of what the views show must emit an
event, and the event must contain every written value, so that consumers can rebuild the rows from the events alone.

If events only notify, write `#[allow(events_rebuild_rows, reason = \"...\")]` before the event, the command, the
outcome or the context.
"
        }
        Builtin::EveryOutcomeReached | Builtin::EveryCellReached => {
            "
If the bound is too narrow for an outcome, widen it. If the static analysis demands an outcome that no reachable world
needs, write `#[allow(every_outcome_reached, reason = \"...\")]` before it. That covers the outcome's cells too.
"
        }
        _ => "",
    }
}

/// Prints the page of an error code, a built-in rule or a term. Without a name, it lists all.
pub(super) fn explain(name: &str) -> Result<Exit, CommandError> {
    if name.is_empty() {
        let mut list = String::new();
        for code in Code::ALL {
            let kind = if code.is_allowable() { "lint" } else { "error" };
            let _ = writeln!(list, "{:<26} {kind}", code.name());
        }
        for rule in Builtin::ALL {
            let _ = writeln!(list, "{:<26} built-in rule", rule.name());
        }
        for rule in TimerRule::ALL {
            let _ = writeln!(list, "{:<26} built-in rule", rule.name());
        }
        for (names, _) in TERMS {
            let _ = writeln!(list, "{:<26} word of reports", names[0]);
        }
        output::print(&list)?;
        return Ok(Exit::Holds);
    }

    if let Some((term, definition)) = define(name) {
        output::print(&format!("{term}\n\n{definition}\n"))?;
        return Ok(Exit::Holds);
    }
    if let Some(rule) = Builtin::ALL.iter().find(|rule| rule.name() == name) {
        output::print(&format!("{name}\n\nA built-in rule of the checker. {}\n{}", rule.says(), remarks(*rule)))?;
        return Ok(Exit::Holds);
    }
    if let Some(rule) = TimerRule::ALL.iter().find(|rule| rule.name() == name) {
        output::print(&format!("{name}\n\nA built-in rule for declarations with timers. {}\n", rule.says()))?;
        return Ok(Exit::Holds);
    }

    let Some(code) = Code::named(name) else {
        let rules = Builtin::ALL.iter().map(|rule| rule.name()).chain(TimerRule::ALL.iter().map(|rule| rule.name()));
        let near = nearest(
            name,
            Code::ALL.iter().map(|code| code.name()).chain(rules).chain(TERMS.iter().map(|(names, _)| names[0])),
        );
        let help = near.map_or("`selvedge explain` lists them".to_owned(), |near| format!("did you mean `{near}`?"));
        return Err(CommandError::usage(format!("no code is called `{name}`: {help}")));
    };

    let allow = if code.is_allowable() {
        format!("\nTo accept it, write `#[allow({code}, reason = \"...\")]` before the declared item.\n")
    } else {
        String::new()
    };
    output::print(&format!("{code}\n\n{}\n{allow}", code.page()))?;
    Ok(Exit::Holds)
}
