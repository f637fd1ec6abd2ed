//! Decides whether the lines of a log are rows or commands.
//!
//! It compares the column that has a declared state in the most lines with the one that has a declared command in the
//! most lines. For example, if `status` has a state in 90 lines and `action` has a command in 40, the log has rows.

use super::column::LogColumn;
use super::log::Log;
use super::names::STATE_NAMES;
use crate::read::reading::Reading;
use crate::read::results::is_result_key;
use crate::read::table;
use selvedge_spec::ir::Entity;

/// The usual names of a column with the command, the likeliest first.
const COMMAND_NAMES: [&str; 4] = ["command", "activity", "concept:name", "action"];

/// The kind of record in the lines of a log.
pub(super) enum LogKind<'a> {
    /// Each line shows a row of this entity.
    Rows { entity: &'a Entity, likeliest_state: &'a LogColumn },
    /// Each line names a command. A column may have states too, but in fewer lines.
    Commands { command: &'a LogColumn, likeliest_state: Option<&'a LogColumn> },
    /// The log has replies, or both rows and commands, and the check has read all its lines. It needs no advice.
    FineAsItIs,
    /// No column seems to have states or commands.
    Unknown,
}

impl<'a> LogKind<'a> {
    pub(super) fn of(log: &Log<'a>) -> Self {
        // A state in a log with replies is that of an event or an error, and does not make it a log of rows.
        if log.all_lines_parse && log.columns.iter().any(is_within_command_or_reply) {
            return Self::FineAsItIs;
        }

        let commands = best_column(log, "command", &COMMAND_NAMES, |value| log.reading.command(value).is_some());
        match (commands, best_state_column(log)) {
            (None, None) => Self::Unknown,
            (Some((command, _)), None) => Self::Commands { command, likeliest_state: None },
            // Commands prevail. If there are states too and the check could read every line, the log is a valid mixture.
            (Some((command, with_command)), Some(((state, with_state), _))) if with_command > with_state => {
                let is_mixture = log.all_lines_parse && with_state > 0;
                if is_mixture { Self::FineAsItIs } else { Self::Commands { command, likeliest_state: Some(state) } }
            }
            (_, Some(((likeliest_state, _), entity))) => Self::Rows { entity, likeliest_state },
        }
    }
}

/// A column, with the number of lines in which its value is a declared state, or a declared command.
type Fitting<'a> = (&'a LogColumn, usize);

/// The column that has the states of one entity in the most lines, with that entity.
fn best_state_column<'a>(log: &Log<'a>) -> Option<(Fitting<'a>, &'a Entity)> {
    let reading @ Reading { system, mapping, .. } = log.reading;
    let entities =
        system.entities.iter().filter(|entity| mapping.entity.as_ref().is_none_or(|name| entity.name.text == *name));

    // `max_by_key` takes the last of equals, so `rev` prefers the first.
    let candidates = entities.rev().filter_map(|entity| {
        let names = [table::state_column(entity).as_slice(), &STATE_NAMES].concat();
        Some((best_column(log, "state", &names, |value| reading.state(entity, value).is_some())?, entity))
    });
    candidates.max_by_key(|((_, lines), _)| *lines)
}

/// The column that the user has named, or else the one with the most fitting lines, or else one with a usual name.
///
/// `role` is `state` or `command`, as in `--column state=status`. With `--column state=`, the user says there is none.
fn best_column<'a>(
    log: &Log<'a>,
    role: &str,
    usual_names: &[&str],
    fits: impl Fn(&str) -> bool,
) -> Option<Fitting<'a>> {
    if log.reading.mapping.denies_column(role) {
        return None;
    }

    // The likeliest name has the highest rank.
    let rank = |column: &LogColumn| usual_names.iter().rev().position(|usual| column.is_called(usual));
    // The result of a machine's command is the name of a state too.
    let is_result = |column: &LogColumn| {
        let is_named = log.named_by_user("reply").iter().any(|reply| reply.name == column.name);
        let has_commands = |other: &LogColumn| other.mostly(|text| log.reading.command(text).is_some());
        (is_named || is_result_key(log.reading, &column.name)) && log.columns.iter().any(has_commands)
    };
    let best = log
        .columns
        .iter()
        .rev()
        .filter(|column| !is_result(column))
        .max_by_key(|column| (column.count(&fits), rank(column)));
    let plausible = best.filter(|column| column.count(&fits) > 0 || rank(column).is_some());
    // Of several columns, as in `--column state=a+b`, the last one counts.
    let column = log.named_by_user(role).pop().or(plausible)?;
    Some((column, column.count(&fits)))
}

/// Returns true for a column such as `command.id` or `reply.error.state`.
fn is_within_command_or_reply(column: &LogColumn) -> bool {
    column.name.split('.').rev().skip(1).any(|key| ["command", "reply"].contains(&key))
}
