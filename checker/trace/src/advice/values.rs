//! Guesses what to do about values that are not declared: read them as a declared name, or leave their lines out.
//! Either would hide a state that the system should not have, so each needs a reason besides the value.

use super::sample::{Column, words};
use super::{Guess, STATE_NAMES};
use crate::read::spelling::{for_shell, is_same_name, quoted_value};
use selvedge_core::internal::sort_by_key;
use selvedge_spec::ir::Entity;
use std::cmp::Reverse;
use std::collections::BTreeSet;

/// Words in the names of columns that say which part of a database a line is about, or only what kind of line it is.
const PARTS: [&str; 6] = ["field", "attribute", "column", "property", "table", "model"];
const KINDS: [&str; 4] = ["type", "kind", "event", "topic"];

/// The greatest number of undeclared values that a note lists.
const MAX_LISTED: usize = 10;

impl Guess<'_> {
    /// Looks at the values of the column with the states or the commands, whose declared names are `names`.
    pub(super) fn values(&mut self, entity: &Entity, column: &Column, names: &[&str], is_known: &dyn Fn(&str) -> bool) {
        let mut undeclared = Vec::new();
        for (value, count) in &column.counts {
            if self.is_readable || is_known(value) {
                continue;
            }
            let own = stem(entity, value);
            let similar: Vec<_> = names.iter().filter(|name| !own.is_empty() && stem(entity, name) == own).collect();
            match similar[..] {
                [name] => self.propose("--value", &format!("{name}={value}")),
                _ => undeclared.push((value, count)),
            }
        }

        let is_in_every_line = column.count(|_| true) == column.lines().len();
        if self.reading.mapping.conditions.is_empty() && (!self.is_readable || is_in_every_line) {
            self.selection = self.related_lines(entity, column, is_known);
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
    /// exactly one of them must name the entity or its state.
    fn related_lines(
        &mut self,
        entity: &Entity,
        state: &Column,
        is_known: &dyn Fn(&str) -> bool,
    ) -> Option<(String, Vec<bool>)> {
        if self.is_watch() {
            // A resource has no status until its controller has seen it. One that loses it again is at fault.
            let kind = self.find("type")?;
            let is_lost = |&[older, newer]: &[usize; 2]| {
                state.at(older).is_some() && state.at(newer).is_none() && kind.at(newer) != Some("ADDED")
            };
            if self.steps().iter().any(is_lost) {
                return None;
            }
            let lines = state.lines().map(|line| state.at(line).is_some()).collect();
            return Some((state.name.clone(), lines));
        }

        let own = words(entity.name.as_str()).concat();
        let names_entity = |word: &str| word.strip_prefix(&own).is_some_and(|rest| ["", "s", "es"].contains(&rest));
        for column in self.unassigned.iter().filter(|column| column.counts.len() > 1) {
            let has_row = |line: &usize| {
                state.at(*line).is_some_and(is_known) && self.key.iter().all(|key| key.at(*line).is_some())
            };
            let is_part = column.has_word(&PARTS);
            if !is_part && !column.has_word(&KINDS) {
                continue;
            }
            let subjects: BTreeSet<_> = state.lines().filter(has_row).filter_map(|line| column.at(line)).collect();

            // With one type for each state, as `OrderPaid`, the other types are about the row too.
            let is_subject = |value: &&str| {
                STATE_NAMES.iter().any(|name| is_same_name(name, value))
                    || names_entity(words(value).concat().trim_end_matches("event"))
            };
            let fitting: Vec<_> = subjects.iter().copied().filter(is_subject).collect();
            let [subject] = fitting[..] else { continue };

            // Lines of `RushOrder` or `order_status` with a declared state may be about the row all the same.
            let may_be_related = |other: &&str| {
                !is_part
                    || words(other).concat().contains(&own)
                    || words(other).iter().any(|it| STATE_NAMES.contains(&&**it))
            };
            if let Some(other) = subjects.into_iter().filter(|other| *other != subject).find(may_be_related) {
                let [one, other] = [subject, other]
                    .map(|it| for_shell(&format!("{}={it}", column.name).replace(char::is_control, " ")));
                self.questions.push(format!(
                    "add `--where {one}`, and also `--where {other}` if those lines are about the same rows"
                ));
                return None;
            }

            let lines = column.lines().map(|line| column.at(line) == Some(subject)).collect();
            return Some((format!("{}={subject}", column.name), lines));
        }
        None
    }
}

/// A name without the words that say whose it is, and in one spelling of English: `ORDER_CANCELLED` is `canceled`. A
/// name that is only similar can mean the opposite.
fn stem(entity: &Entity, name: &str) -> String {
    let own = words(entity.name.as_str());
    let rest = words(name).into_iter().filter(|word| !own.contains(word) && !STATE_NAMES.contains(&word.as_str()));
    rest.collect::<String>().replace("elled", "eled").replace("elling", "eling").replace("iz", "is")
}
