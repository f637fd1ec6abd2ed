//! Guesses how a log of rows marks a deletion. Without the mark, such a line looks like a row that has not changed.
//!
//! For example, a column `op` with the values `I` and `U` follows a convention, so the log gets `--deletion op=D`.
//!
//! A proposal alone leaves the verdict as it is. If some line has the mark, a *doubt* also keeps the check from
//! establishing anything until the user has decided.

use super::column::{LinePair, LogColumn};
use super::hints::Hints;
use super::layout::Layout;
use super::log::Log;
use crate::read::quoting::for_shell;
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

/// A value that may mark a deletion, by the strength of the evidence.
enum Mark<'a> {
    /// The column follows a convention with this mark, but none of the first lines has it.
    Unseen(&'a str),
    /// Some lines have the mark, and nothing suggests another meaning.
    Seen(&'a str),
    /// Only some lines with the mark change the state. For example, `action=remove` takes one order from `Open` to
    /// `Canceled`, and leaves another one `Paid`.
    Ambiguous(&'a str),
}

/// Proposes `--deletion` for the first column that has a plausible mark. `state` is the column with the state.
pub(super) fn guess_deletions(log: &Log, entity: &Entity, state: &LogColumn, layout: &Layout, hints: &mut Hints) {
    if !log.reading.mapping.deletions.is_empty() {
        return;
    }
    // The events of Kubernetes have a fixed mark.
    if log.is_kubernetes_watch() {
        return hints.propose("--deletion", "type=DELETED");
    }

    let with_mark = |column| Some((column, mark_in(column, log, entity, state, &layout.pairs)?));
    let Some((column, mark)) = layout.unassigned.iter().find_map(with_mark) else { return };
    match mark {
        Mark::Unseen(mark) => hints.propose("--deletion", &deletion_argument(column, mark)),
        Mark::Seen(mark) => {
            hints.propose("--deletion", &deletion_argument(column, mark));
            hints.doubt(doubt_about(column, mark));
        }
        Mark::Ambiguous(mark) => hints.doubt(doubt_about(column, mark)),
    }
}

/// Finds the mark of a deletion in a column. `pairs` are the pairs of consecutive lines of each row.
fn mark_in<'a>(
    column: &'a LogColumn,
    log: &Log,
    entity: &Entity,
    state: &LogColumn,
    pairs: &[LinePair],
) -> Option<Mark<'a>> {
    let conventional = conventional_mark(column);
    let mark = conventional.or_else(|| word_for_deletion(column))?;
    // A mark that is a declared state, such as `Deleted`, names the step to that state.
    if log.reading.state(entity, mark).is_some() {
        return None;
    }

    let marked_lines = column.count(|value| value == mark);
    if conventional.is_some() {
        return Some(if marked_lines == 0 { Mark::Unseen(mark) } else { Mark::Seen(mark) });
    }

    // Outside a convention, a line that changes the state is a step, whatever it is called.
    let marked_pairs = pairs.iter().filter(|pair| column.at(pair.newer) == Some(mark));
    let marked_steps = marked_pairs.filter(|pair| enters_another_state(state, **pair)).count();
    if marked_steps == 0 {
        Some(Mark::Seen(mark))
    } else if marked_steps < marked_lines {
        Some(Mark::Ambiguous(mark))
    } else {
        None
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

fn enters_another_state(state: &LogColumn, pair: LinePair) -> bool {
    state.at(pair.newer).is_some() && state.changes_in(pair)
}

fn doubt_about(column: &LogColumn, mark: &str) -> String {
    // Any `--deletion` settles the doubt, so a value that no line has says that there are no deletions.
    let [yes, no] = [mark, "never"].map(|mark| for_shell(&deletion_argument(column, mark)));
    format!("some lines may be deletions: add `--deletion {yes}`, or else `--deletion {no}`")
}

fn deletion_argument(column: &LogColumn, mark: &str) -> String {
    format!("{}={mark}", column.name.replace(char::is_control, " "))
}
