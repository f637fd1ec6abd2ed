//! Guesses whether a log without a key is that of one machine, or mixes the lines of several.
//!
//! A *machine* is a declaration in the short form. The reader may take all its lines without a key for those of a
//! single one, which hides faults or invents them if a column such as `door_id` tells several apart.

use super::column::LogColumn;
use super::hints::{Hints, column_option};
use super::key_column::may_be_key;
use super::layout::{RowKey, Unassigned};
use super::log::Log;
use selvedge_spec::ir::Field;

/// Decides what identifies the rows of a machine. `columns` are those that were found for its `key`.
pub(super) fn guess_key_of_machine<'a>(
    log: &Log,
    key: &Field,
    columns: Vec<&'a LogColumn>,
    unassigned: &Unassigned,
    hints: &mut Hints,
) -> RowKey<'a> {
    if let Some(first) = columns.first() {
        hint_at_several_machines(log, key, first, hints);
        RowKey::Columns(columns)
    } else if let Some(overlooked) = unassigned.iter().find(|column| may_be_key(column) && column.counts.len() > 1)
        && !log.reading.mapping.names_column_of(key)
    {
        hint_at_several_machines(log, key, overlooked, hints);
        RowKey::Unknown
    } else {
        RowKey::OneMachine
    }
}

/// Points out that a column may tell several machines apart: as a question if it is not safe to propose the column,
/// and as a doubt if the check has done without a key. If neither is so, there is no hint.
fn hint_at_several_machines(log: &Log, key: &Field, column: &LogColumn, hints: &mut Hints) {
    let name = key.name.as_str();
    let mut question = format!(
        "if `{}` tells machines apart, add {}; if the log is that of one machine, `--column {name}=`",
        column.name.escape_debug(),
        column_option(name, &column.name)
    );

    // A machine that declares no key gets one that is an integer.
    let declares_no_key = log.reading.system.has_added_key();
    let needs_key_of_text = declares_no_key && !column.mostly(|text| text.parse::<i64>().is_ok());
    let may_number_lines = declares_no_key && column.is_called("id") && !column.repeats();
    if needs_key_of_text {
        question += &format!("; a key of text needs `key {name}: String;` in the machine");
    }
    let is_settled = log.all_lines_parse && log.reading.mapping.names_column_of(key);
    if (needs_key_of_text || may_number_lines) && !is_settled {
        hints.ask(question.clone());
    }

    // The check has read all lines as those of one machine, so a mixture of several may be what is unexplained.
    if log.coverage.is_keyless {
        hints.doubt_unexplained_lines(question);
    }
}
