//! Guesses which undeclared values in the column of the states or the commands are other spellings of declared names.
//! A wrong guess would hide a state that the system should not have, so a similar name is not enough.
//!
//! For example, in a log of `Order`, `ORDER_CANCELLED` has the same stem as the state `Canceled`, so the log gets
//! `--value Canceled=ORDER_CANCELLED`. `UNPAID` has another stem than `Paid`, so it is only listed in a note.

use super::column::LogColumn;
use super::hints::Hints;
use super::log::Log;
use super::names::STATE_NAMES;
use crate::read::quoting::{for_shell, quoted_value};
use crate::read::spelling::words;
use selvedge_spec::ir::Entity;
use selvedge_spec::sort::sort_by_key;
use std::cmp::Reverse;

/// The greatest number of undeclared values that a note lists.
const MAX_LISTED: usize = 10;

/// Proposes `--value` for each undeclared value that has the stem of exactly one of the declared `names`, and lists the
/// others. `is_declared` says whether the reader understands a value already.
pub(super) fn guess_values(
    log: &Log,
    entity: &Entity,
    column: &LogColumn,
    names: &[&str],
    is_declared: &dyn Fn(&str) -> bool,
    hints: &mut Hints,
) {
    // If the check could read every line, no value has been in its way.
    if log.all_lines_parse {
        return;
    }

    let mut unmatched = Vec::new();
    for (value, lines) in column.counts.iter().filter(|(value, _)| !is_declared(value)) {
        let value_stem = stem(entity, value);
        let similar: Vec<_> =
            names.iter().filter(|name| !value_stem.is_empty() && stem(entity, name) == value_stem).collect();
        match similar[..] {
            [name] => hints.propose("--value", &format!("{name}={value}")),
            _ => unmatched.push((value.as_str(), *lines)),
        }
    }

    if !unmatched.is_empty() {
        hints.note(list_undeclared(column, unmatched));
    }
}

/// Words the note on some values, each with the number of its lines. The most frequent come first.
fn list_undeclared(column: &LogColumn, mut values: Vec<(&str, usize)>) -> String {
    sort_by_key(&mut values, |(_, lines)| Reverse(*lines));
    let shown = values.iter().take(MAX_LISTED).map(|(value, lines)| format!("{} ({lines})", quoted_value(value)));
    let name = column.name.escape_debug();
    format!(
        "undeclared values of `{name}` in the first lines: {}; `--value NAME=TEXT` reads one as a declared name, and `--where {}` leaves it out",
        shown.collect::<Vec<_>>().join(", "),
        for_shell(&format!("{name}!=TEXT"))
    )
}

/// A name without the words that say whose it is, and in one spelling of English: `ORDER_CANCELLED` is `canceled`.
/// Stems must be equal, because a name that is only similar can mean the opposite, as `unpaid` does.
fn stem(entity: &Entity, name: &str) -> String {
    let entity_words = words(entity.name.as_str());
    let rest =
        words(name).into_iter().filter(|word| !entity_words.contains(word) && !STATE_NAMES.contains(&word.as_str()));
    rest.collect::<String>().replace("elled", "eled").replace("elling", "eling").replace("iz", "is")
}
