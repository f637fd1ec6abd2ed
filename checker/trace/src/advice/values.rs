//! Guesses what to do about values that are not declared: read them as a declared name, or leave their lines out.
//! Either would hide a state that the system should not have, so each needs a reason besides the value.
//!
//! For example, in a log of `Order`, `ORDER_CANCELLED` has the same stem as the state `Canceled`, so the log gets
//! `--value Canceled=ORDER_CANCELLED`. If a column `table` has `orders` and `users`, it gets `--where table=orders`.

use super::sample::{LogColumn, words};
use super::{Guess, RelatedLines, STATE_NAMES};
use crate::read::spelling::{for_shell, is_same_name, quoted_value};
use selvedge_core::internal::sort_by_key;
use selvedge_spec::ir::Entity;
use std::cmp::Reverse;
use std::collections::BTreeSet;

/// Words in the name of a column that says which part of a database a line is about.
const PARTS: [&str; 6] = ["field", "attribute", "column", "property", "table", "model"];
/// Words in the name of a column that only says what kind of line it is.
const KINDS: [&str; 4] = ["type", "kind", "event", "topic"];

/// The greatest number of undeclared values that a note lists.
const MAX_LISTED: usize = 10;

impl Guess<'_> {
    /// Looks at the values of the column with the states or the commands, whose declared names are `names`. Proposes
    /// `--value`, sets `selection` if the log has unrelated lines, and lists the values that remain undeclared.
    pub(super) fn guess_values(
        &mut self,
        entity: &Entity,
        column: &LogColumn,
        names: &[&str],
        is_known: &dyn Fn(&str) -> bool,
    ) {
        let mut undeclared = Vec::new();
        for (value, count) in &column.counts {
            if self.is_readable || is_known(value) {
                continue;
            }
            let value_stem = stem(entity, value);
            let similar: Vec<_> =
                names.iter().filter(|name| !value_stem.is_empty() && stem(entity, name) == value_stem).collect();
            match similar[..] {
                [name] => self.propose("--value", &format!("{name}={value}")),
                _ => undeclared.push((value, count)),
            }
        }

        // Even a readable log can have unrelated lines, such as those of another table with the same states.
        let is_in_every_line = column.count(|_| true) == column.lines().len();
        if self.reading.mapping.conditions.is_empty() && (!self.is_readable || is_in_every_line) {
            self.selection = self.guess_related_lines(entity, column, is_known);
        }
        if undeclared.is_empty() {
            return;
        }

        sort_by_key(&mut undeclared, |(_, count)| Reverse(**count));
        let shown =
            undeclared.iter().take(MAX_LISTED).map(|(value, count)| format!("{} ({count})", quoted_value(value)));
        let name = column.name.escape_debug();
        self.notes.push(format!(
            "undeclared values of `{name}` in the first lines: {}; `--value NAME=TEXT` reads one as a declared name, and `--where {}` leaves it out",
            shown.collect::<Vec<_>>().join(", "),
            for_shell(&format!("{name}!=TEXT"))
        ));
    }

    /// Finds a condition that leaves out only lines about something else. Returns it with the lines that it selects.
    ///
    /// It looks for a column such as `table` or `type`. Its *subjects* are its values in the lines that have a row, and
    /// exactly one of them must name the entity or its state. If the lines of another subject may be about the same
    /// rows, it asks the user and returns `None`.
    fn guess_related_lines(
        &mut self,
        entity: &Entity,
        state: &LogColumn,
        is_known: &dyn Fn(&str) -> bool,
    ) -> Option<RelatedLines> {
        if self.is_watch() {
            return self.lines_with_status(state);
        }

        let entity_name = words(entity.name.as_str()).concat();
        for column in self.unassigned.iter().filter(|column| column.counts.len() > 1) {
            let names_part = column.has_word(&PARTS);
            if !names_part && !column.has_word(&KINDS) {
                continue;
            }
            let with_row = state.lines().filter(|line| state.at(*line).is_some_and(is_known) && self.has_key_at(*line));
            let subjects: BTreeSet<_> = with_row.filter_map(|line| column.at(line)).collect();

            let fitting: Vec<_> =
                subjects.iter().copied().filter(|subject| names_entity_or_state(subject, &entity_name)).collect();
            let [subject] = fitting[..] else { continue };

            // Lines of another `type` with a declared state may be about the same rows. Those of another `table` may be
            // so only if its name suggests it.
            let mut rivals = subjects.into_iter().filter(|rival| *rival != subject);
            if let Some(rival) = rivals.find(|rival| !names_part || mentions_entity_or_state(rival, &entity_name)) {
                let [likely, possible] = [subject, rival]
                    .map(|value| for_shell(&format!("{}={value}", column.name).replace(char::is_control, " ")));
                self.questions.push(format!(
                    "add `--where {likely}`, and also `--where {possible}` if those lines are about the same rows"
                ));
                return None;
            }

            let is_selected = column.lines().map(|line| column.at(line) == Some(subject)).collect();
            return Some(RelatedLines { condition: format!("{}={subject}", column.name), is_selected });
        }
        None
    }

    /// Selects the Kubernetes events that have a status. A resource has none until its controller has seen it.
    /// A resource that loses its status again is at fault, and then nothing may be left out.
    fn lines_with_status(&self, state: &LogColumn) -> Option<RelatedLines> {
        let kind = self.find("type")?;
        let loses_status = self.steps().iter().any(|step| {
            state.at(step.older).is_some() && state.at(step.newer).is_none() && kind.at(step.newer) != Some("ADDED")
        });
        if loses_status {
            return None;
        }
        let is_selected = state.lines().map(|line| state.at(line).is_some()).collect();
        Some(RelatedLines { condition: state.name.clone(), is_selected })
    }

    fn has_key_at(&self, line: usize) -> bool {
        self.key.iter().all(|key| key.at(line).is_some())
    }
}

/// A name without the words that say whose it is, and in one spelling of English: `ORDER_CANCELLED` is `canceled`.
/// Stems must be equal, because a name that is only similar can mean the opposite, as `unpaid` does.
fn stem(entity: &Entity, name: &str) -> String {
    let entity_words = words(entity.name.as_str());
    let rest =
        words(name).into_iter().filter(|word| !entity_words.contains(word) && !STATE_NAMES.contains(&word.as_str()));
    rest.collect::<String>().replace("elled", "eled").replace("elling", "eling").replace("iz", "is")
}

/// Returns true for `status`, `orders` and `OrderEvent`, given `order`. `OrderPaid` does not count: with one type for
/// each state, the other types are about the row too.
fn names_entity_or_state(subject: &str, entity_name: &str) -> bool {
    if STATE_NAMES.iter().any(|name| is_same_name(name, subject)) {
        return true;
    }
    let joined = words(subject).concat();
    matches!(joined.trim_end_matches("event").strip_prefix(entity_name), Some("" | "s" | "es"))
}

/// Returns true for `RushOrder` and `payment_status`, given `order`.
fn mentions_entity_or_state(subject: &str, entity_name: &str) -> bool {
    let words = words(subject);
    words.concat().contains(entity_name) || words.iter().any(|word| STATE_NAMES.contains(&word.as_str()))
}
