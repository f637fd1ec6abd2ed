//! Guesses how a log of rows marks a deletion. Without the mark, such a line looks like a row that has not changed.

use super::Guess;
use super::sample::Column;
use crate::read::spelling::{for_shell, is_same_name};
use selvedge_spec::ir::Entity;

/// Words in the names of columns for the kind of a change, and their texts for a deletion.
const OPERATIONS: [&str; 5] = ["op", "operation", "type", "action", "event"];
const DELETIONS: [&str; 5] = ["delete", "deleted", "destroy", "remove", "removed"];

/// The usual sets of values of such a column. The first of each marks a deletion.
const CONVENTIONS: [&[&str]; 5] = [
    &["DELETE", "INSERT", "UPDATE"],
    &["delete", "insert", "update"],
    &["D", "I", "C", "R", "U", "T"],
    &["d", "i", "c", "r", "u", "t"],
    &["-", "+", "~"],
];

/// The columns of Hibernate Envers and of Debezium's flat events, with their marks.
const KNOWN_COLUMNS: [(&str, &str); 2] = [("revtype", "2"), ("__deleted", "true")];

impl Guess<'_> {
    pub(super) fn deletions(&mut self, entity: &Entity, state: &Column) {
        if !self.reading.mapping.deletions.is_empty() {
            return;
        }
        if self.is_watch() {
            return self.propose("--deletion", "type=DELETED");
        }

        let steps = self.steps();
        for column in self.unassigned.clone() {
            let conventional = conventional_mark(column);
            let is_word =
                |value: &&str| DELETIONS.iter().any(|it| is_same_name(it, value)) && column.has_word(&OPERATIONS);
            let Some(mark) = conventional.or_else(|| column.values().find(is_word)) else { continue };

            // Outside a convention, a line that changes the state is a step, whatever it is called.
            let moves = |&&[older, newer]: &&[usize; 2]| {
                column.at(newer) == Some(mark) && state.at(newer).is_some() && state.at(newer) != state.at(older)
            };
            let moving = if conventional.is_some() { 0 } else { steps.iter().filter(moves).count() };
            let marked = column.count(|value| value == mark);
            let always_moves = moving > 0 && moving == marked;
            if self.reading.state(entity, mark).is_some() || always_moves {
                continue;
            }

            let argument = |mark: &str| format!("{}={mark}", column.name.replace(char::is_control, " "));
            if marked > 0 {
                let [yes, no] = [mark, "never"].map(|mark| for_shell(&argument(mark)));
                self.doubt.get_or_insert(format!(
                    "some lines may be deletions: add `--deletion {yes}`, or else `--deletion {no}`"
                ));
            }
            if moving == 0 {
                self.propose("--deletion", &argument(mark));
            }
            return;
        }
    }
}

/// Returns the mark of the convention that a column follows, even if the first lines have no deletion.
fn conventional_mark(column: &Column) -> Option<&'static str> {
    if let Some((_, mark)) = KNOWN_COLUMNS.iter().find(|(name, _)| column.own_name().eq_ignore_ascii_case(name)) {
        return Some(mark);
    }

    let fits = |values: &&[&str]| column.values().all(|value| values.contains(&value));
    let is_operation = column.has_word(&OPERATIONS) && !column.counts.is_empty();
    if is_operation { CONVENTIONS.into_iter().find(fits).map(|values| values[0]) } else { None }
}
