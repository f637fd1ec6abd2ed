//! Chooses the one column that is likeliest to be the key.
//!
//! The *known* column is the one that the reader takes for the key by its name. It may only number the lines. Then each
//! line seems to be a new row, which hides faults, so a column whose values repeat is preferred.
//!
//! For an entity `Order` with the key `id`:
//!
//! | columns | values repeat in | choice | the user |
//! |---|---|---|---|
//! | `id,order_id,state` | `id` | `id` | |
//! | `id,order_id,state` | only `order_id` | `order_id` | is warned that `id` seems wrong |
//! | `id,order.id,state` | not `id` | `order.id` | is warned that `id` seems wrong |
//! | `id,ref,state` | only `ref` | `id` | is asked to choose between `ref` and `id` |

use super::column::LogColumn;
use super::field_column::within;
use super::hints::{Hints, column_option};
use super::layout::Unassigned;
use super::log::Log;
use super::names::{EARLIER, STATE_NAMES};
use crate::read::spelling::{is_field, is_same_name};
use crate::read::table;
use selvedge_spec::ir::{Entity, Field};

/// The usual names of a key, the likeliest first.
const KEY_NAMES: [&str; 7] = ["caseid", "case", "case:concept:name", "recordid", "objectid", "entityid", "id"];
/// Words in the names of other columns that may be a key.
const KEY_WORDS: [&str; 9] = ["id", "key", "case", "pk", "no", "number", "ref", "reference", "uuid"];

/// Chooses between the known column and the unassigned ones within the object at `path`, such as `row.`.
pub(super) fn choose<'a>(
    log: &Log,
    entity: &Entity,
    key: &Field,
    path: &str,
    known: Option<&'a LogColumn>,
    unassigned: &Unassigned<'a>,
    hints: &mut Hints,
) -> Option<&'a LogColumn> {
    if known.is_some() && table::column(key).is_some() {
        return known;
    }

    // A column such as `previous_id` has a value from before a change.
    let others: Vec<_> =
        unassigned.iter().filter(|column| column.name.starts_with(path) && !column.has_word(&EARLIER)).collect();
    let option_for = |column| column_option(key.name.as_str(), within(path, column));
    let doubt = |known, other| {
        let name = |column: &LogColumn| column.name.escape_debug().to_string();
        format!(
            "if `{}` is the key, add {}; if `{}` is, {}",
            name(other),
            option_for(other),
            name(known),
            option_for(known)
        )
    };

    // In a history table, a column such as `order_id` is the key. With the wrong one, lines may not fit.
    let named_after_entity = others.iter().find(|column| column.is_called(&format!("{}{}", entity.name, key.name)));
    if let Some((known, other)) = known.zip(named_after_entity.copied())
        && known.differs_from(other)
        && !log.coverage.deviating_rows.is_empty()
    {
        hints.doubt_unexplained_lines(doubt(known, other));
    }
    // A column that repeats does not number the lines.
    if known.is_some_and(LogColumn::repeats) {
        return known;
    }

    // The `id` of an object that is named after the entity is likelier than any other.
    if let Some(nested) = nested_key(entity, key, &others) {
        known.inspect(|known| hints.doubt(doubt(known, nested)));
        return Some(nested);
    }

    let column = match (known, best_named(entity, key, &others)) {
        (Some(known), Some(other)) if other.repeats() => {
            hints.doubt(doubt(known, other));
            other
        }
        // Neither repeats. The log needs options anyway, and a plain `id` is the weakest name for a key.
        (Some(known), Some(other)) if known.is_called("id") && !log.all_lines_parse => other,
        (known, other) => known.or(other)?,
    };
    let rivals = rivals_of(log, column, others, path);
    if !rivals.is_empty() {
        hints.ask_which_column(key.name.as_str(), &[rivals, vec![column]].concat());
    }
    Some(column)
}

/// Among the columns with a usual name for a key, prefers one that repeats, and then the likeliest name.
fn best_named<'a>(entity: &Entity, key: &Field, columns: &[&'a LogColumn]) -> Option<&'a LogColumn> {
    let ranked = columns.iter().filter_map(|column| Some((key_rank(entity, key, column)?, *column)));
    ranked.min_by_key(|(rank, column)| (!column.repeats(), *rank)).map(|(_, column)| column)
}

/// The position of a column's name among those for a key. In a history, `order_id` is likelier than `id`.
pub(super) fn key_rank(entity: &Entity, key: &Field, column: &LogColumn) -> Option<usize> {
    let from_entity = [format!("{}{}", entity.name, key.name), format!("{}id", entity.name), entity.name.text.clone()];
    from_entity
        .iter()
        .map(String::as_str)
        .chain(KEY_NAMES)
        .chain([key.name.as_str(), &key.wire])
        .position(|name| column.is_called(name))
}

/// The columns among `others` that may be the key instead of `chosen`. The `id` of a nested object with a state comes
/// first, even if it does not repeat.
fn rivals_of<'a>(log: &Log, chosen: &LogColumn, others: Vec<&'a LogColumn>, path: &str) -> Vec<&'a LogColumn> {
    // An `id` that never repeats may number the lines. The `id` of a nested object may be that of an actor.
    let is_weak = chosen.is_called("id") && (!chosen.repeats() || chosen.path() != path);
    if !is_weak {
        return Vec::new();
    }

    let is_id_of_nested_row =
        |column: &&LogColumn| column.is_called("id") && column.path() != path && has_state_at(log, column.path());
    let not_chosen = others.into_iter().filter(|column| column.name != chosen.name);
    let (mut rivals, rest): (Vec<_>, Vec<_>) = not_chosen.partition(is_id_of_nested_row);
    rivals.extend(rest.into_iter().filter(|column| may_be_key(column)));
    rivals
}

fn has_state_at(log: &Log, path: &str) -> bool {
    log.columns.iter().any(|column| column.path() == path && column.has_word(&STATE_NAMES))
}

/// Finds the key in the outermost object that is named after the entity, such as `payload.issue.id`.
fn nested_key<'c>(entity: &Entity, key: &Field, columns: &[&'c LogColumn]) -> Option<&'c LogColumn> {
    let nested = columns.iter().copied().filter(|column| is_in_object(column, entity.name.as_str()));
    let keys = nested.filter(|column| is_field(column.own_name(), key) || column.is_called("id"));
    keys.min_by_key(|column| (column.path().len(), !is_field(column.own_name(), key)))
}

/// Returns true if the innermost object around a column has this name.
fn is_in_object(column: &LogColumn, name: &str) -> bool {
    column.name.rsplit('.').nth(1).is_some_and(|object| is_same_name(object, name))
}

pub(super) fn may_be_key(column: &LogColumn) -> bool {
    column.repeats() && column.has_word(&KEY_WORDS)
}
