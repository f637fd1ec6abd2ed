//! Guesses how a log of rows marks a deletion. Without the mark, such a line looks like a row that has not changed.
//!
//! For example, a column `op` with the values `I` and `U` follows a convention, so the log gets `--deletion op=D`.
//!
//! A proposal alone leaves the verdict as it is. If some line has the mark, a *doubt* also keeps the check from
//! establishing anything until the user has decided.

use super::Guess;
use super::sample::{LinePair, LogColumn};
use crate::read::spelling::{for_shell, is_same_name};
use selvedge_spec::ir::Entity;

/// Words in the name of a column that has the kind of a change.
const OPERATIONS: [&str; 5] = ["op", "operation", "type", "action", "event"];
/// Values of such a column that mean a deletion.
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
    /// Proposes `--deletion` for the first column that has a plausible mark.
    pub(super) fn guess_deletions(&mut self, entity: &Entity, state: &LogColumn) {
        if !self.reading.mapping.deletions.is_empty() {
            return;
        }
        // The events of Kubernetes have a fixed mark.
        if self.is_watch() {
            return self.propose("--deletion", "type=DELETED");
        }

        let steps = self.steps();
        for column in self.unassigned.clone() {
            let conventional = conventional_mark(column);
            let Some(mark) = conventional.or_else(|| word_for_deletion(column)) else { continue };

            // Outside a convention, a line that changes the state is a step, whatever it is called.
            let marked_moves = if conventional.is_some() {
                0
            } else {
                steps
                    .iter()
                    .filter(|step| column.at(step.newer) == Some(mark) && enters_another_state(state, **step))
                    .count()
            };
            let marked = column.count(|value| value == mark);
            // A mark that is a state, or always comes with a change of state, names a step and not a deletion.
            let always_moves = marked_moves > 0 && marked_moves == marked;
            if self.reading.state(entity, mark).is_some() || always_moves {
                continue;
            }

            if marked > 0 {
                // Any `--deletion` settles the doubt, so a value that no line has says that there are no deletions.
                let [yes, no] = [mark, "never"].map(|mark| for_shell(&deletion_argument(column, mark)));
                self.doubt.get_or_insert(format!(
                    "some lines may be deletions: add `--deletion {yes}`, or else `--deletion {no}`"
                ));
            }
            if marked_moves == 0 {
                self.propose("--deletion", &deletion_argument(column, mark));
            }
            return;
        }
    }
}

/// Returns the mark of the convention that a column follows, even if the first lines have no deletion.
fn conventional_mark(column: &LogColumn) -> Option<&'static str> {
    if let Some((_, mark)) = KNOWN_COLUMNS.iter().find(|(name, _)| column.own_name().eq_ignore_ascii_case(name)) {
        return Some(mark);
    }

    if !column.has_word(&OPERATIONS) || column.counts.is_empty() {
        return None;
    }
    let convention = CONVENTIONS.into_iter().find(|marks| column.values().all(|value| marks.contains(&value)))?;
    Some(convention[0])
}

/// Finds a value such as `removed` in a column such as `action`.
fn word_for_deletion(column: &LogColumn) -> Option<&str> {
    column.values().find(|value| DELETIONS.iter().any(|word| is_same_name(word, value)) && column.has_word(&OPERATIONS))
}

fn enters_another_state(state: &LogColumn, step: LinePair) -> bool {
    state.at(step.newer).is_some() && state.changes_in(step)
}

fn deletion_argument(column: &LogColumn, mark: &str) -> String {
    format!("{}={mark}", column.name.replace(char::is_control, " "))
}
