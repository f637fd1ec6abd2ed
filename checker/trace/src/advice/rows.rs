//! Makes the guesses for a log whose lines show rows, each with its key, its state and perhaps its fields.
//!
//! The guesses build on each other. The column of the state shows which object of a line is the row. That object has
//! the key, which gives the pairs of consecutive lines of each row, and these are the evidence for all the rest.

use super::column::LogColumn;
use super::hints::Hints;
use super::layout::Unassigned;
use super::log::Log;
use super::states::{self, StateColumns};
use super::{deletions, order, related, row_object, values, watch};
use crate::read::spelling::is_field;
use selvedge_spec::ir::Entity;

/// Proposes the options for a log of rows.
pub(super) fn guess_log_of_rows<'a>(log: &Log<'a>, entity: &Entity, likeliest_state: &'a LogColumn, hints: &mut Hints) {
    let reading = log.reading;
    // These are the columns without a meaning so far. A guess removes those that it explains.
    let mut unassigned = Unassigned::all_of(log);
    if has_entity_column(log) {
        // In a log of several entities, a column such as `order` may be a field that refers to a row, and so is no key.
        let fields = reading.system.entities.iter().flat_map(|entity| &entity.fields);
        unassigned.remove_if(|column| fields.clone().any(|field| is_field(column.own_name(), field)));
    } else if reading.system.entities.len() > 1 && reading.mapping.entity.is_none() {
        hints.propose("--entity", entity.name.as_str());
    }

    let StateColumns { before, after: state } =
        states::guess_state_columns(log, entity, likeliest_state, &unassigned, hints);
    if let Some(before) = before {
        unassigned.remove(before);
    }
    // `layout` has the key and the pairs of consecutive lines. `row_path` is the prefix of the columns of the row.
    let (row_path, layout) = row_object::guess_row(log, entity, state, unassigned, hints);
    let layout = order::guess_order(log, layout, hints);

    if let Some(before) = before
        && reading.mapping.before.is_none()
    {
        hints.propose("--before", before_argument(before, state, row_path));
        hints.note(format!("if `{}` is not the state before a change, add `--before=`", before.name.escape_debug()));
    }
    deletions::guess_deletions(log, entity, state, &layout, hints);

    let names: Vec<_> = entity.states.iter().map(|declared| declared.name.as_str()).collect();
    let is_declared = |value: &str| reading.state(entity, value).is_some();
    values::guess_values(log, entity, state, &names, &is_declared, hints);
    if log.is_kubernetes_watch() {
        watch::guess_hidden_steps(log, entity, state, &layout.pairs, hints);
    }
    related::doubt_unrelated_lines(log, entity, &layout, hints);
}

/// Returns true if a column says which entity a line is about.
fn has_entity_column(log: &Log) -> bool {
    log.reading.mapping.column("entity").is_some() || log.columns.iter().any(|column| column.is_called("entity"))
}

/// The argument of `--before`, which is the column with the earlier state or the object with the whole earlier row.
/// With `old.status` and `new.status`, and the row at the path `new.`, it is `old`.
fn before_argument<'c>(before: &'c LogColumn, after: &LogColumn, row_path: &str) -> &'c str {
    let is_in_earlier_row = !row_path.is_empty() && !before.path().is_empty() && after.is_called(before.own_name());
    if is_in_earlier_row { before.path().trim_end_matches('.') } else { &before.name }
}
