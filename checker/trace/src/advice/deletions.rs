//! Guesses how a log of rows marks a deletion. Without the mark, such a line looks like a row that has not changed.
//!
//! For example, a column `op` with the values `I` and `U` follows a convention, so the log gets `--deletion op=D`.

use super::column::LogColumn;
use super::hints::{Hints, quoted_option};
use super::layout::Layout;
use super::log::Log;
use crate::read::spelling::is_same_name;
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

/// Proposes `--deletion` for the first column that has a plausible mark. `state` is the column with the state.
pub(super) fn guess_deletions(log: &Log, entity: &Entity, state: &LogColumn, layout: &Layout, hints: &mut Hints) {
    if !log.reading.mapping.deletions.is_empty() {
        return;
    }
    // The events of Kubernetes have a fixed mark.
    if log.is_kubernetes_watch() {
        return hints.propose("--deletion", "type=DELETED");
    }

    for column in layout.unassigned.iter() {
        let conventional = conventional_mark(column);
        // A mark that is a declared state, such as `Deleted`, names the step to that state.
        let mark = conventional.or_else(|| word_for_deletion(column));
        let Some(mark) = mark.filter(|mark| log.reading.state(entity, mark).is_none()) else { continue };

        // Outside a convention, a line that changes the state is a step, whatever it is called.
        let marked = layout.pairs.iter().filter(|pair| conventional.is_none() && column.at(pair.newer) == Some(mark));
        let steps = marked.filter(|pair| state.at(pair.newer).is_some() && state.changes_in(**pair)).count();
        if steps == 0 {
            hints.propose("--deletion", &format!("{}={mark}", column.name));
        } else if steps == column.count(|value| value == mark) {
            continue;
        }

        // Any `--deletion` settles the doubt, so a value that no line has says that there are no deletions.
        let [yes, no] = [mark, "never"].map(|mark| quoted_option("--deletion", &format!("{}={mark}", column.name)));
        return hints.doubt(format!("`{}` may mark deletions: add {yes}, or else {no}", column.name.escape_debug()));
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
