//! Guesses where a log of rows has the state after a change and before it.
//!
//! These are the two *sides* of a change. Reading the earlier side as the state would hide the last change of each
//! row. So the *candidate*, the column that is presumed to have the state, is compared with its *rivals*: the other
//! columns that may have states, and that differ from it in some line.
//!
//! The names `old_status` and `new_status` tell the sides apart. In this log only the values do: `a` repeats what `b` was
//! in the previous line of the row, so the log gets `--column state=b --before a`.
//!
//! ```text
//! id,a,b
//! 1,Open,Paid
//! 1,Paid,Shipped
//! ```

use super::column::{LinePair, LogColumn};
use super::hints::{Hints, column_option};
use super::layout::Unassigned;
use super::log::Log;
use super::names::{EARLIER, STATE_NAMES};
use super::{order, row_object};
use crate::read::spelling::{is_field, words};
use selvedge_spec::ir::Entity;

/// Words in the name of a column that has a value from after a change.
const LATER: [&str; 6] = ["new", "to", "after", "next", "newvalue", "newstatus"];

/// The columns with the state before a change, if the log has that, and after it.
pub(super) struct StateColumns<'a> {
    pub(super) before: Option<&'a LogColumn>,
    pub(super) after: &'a LogColumn,
}

/// The candidate and one rival, in the order of time.
#[derive(Clone, Copy)]
struct Sides<'a> {
    before: &'a LogColumn,
    after: &'a LogColumn,
}

/// Decides which columns have the two sides, and tells the user what is uncertain. The candidate is the column that
/// the check has read as the state, or else `likeliest`.
pub(super) fn guess_state_columns<'a>(
    log: &Log<'a>,
    entity: &Entity,
    likeliest: &'a LogColumn,
    unassigned: &Unassigned<'a>,
    hints: &mut Hints,
) -> StateColumns<'a> {
    let read = column_read_as_state(log, entity);
    let candidate = read.unwrap_or(likeliest);
    let only_candidate = StateColumns { before: None, after: candidate };

    let rivals = rivals_of(log, entity, candidate, read.is_none() && has_obscure_name(candidate));
    let sides = rivals.iter().find_map(|rival| sides_of(log, entity, candidate, rival, unassigned));
    let Some(Sides { before, after }) = sides else {
        if read.is_none() {
            ask_about_state(candidate, &rivals, hints);
        }
        return only_candidate;
    };

    if read.is_some_and(|read| read.name == before.name) {
        let [earlier, later] = [before, after].map(|column| column.name.escape_debug());
        let words = format!("`{earlier}` seems to be the state before a change, and `{later}` that after it");
        // With `--column row=...`, the user chooses the object of the row, and so the state in it.
        if ["state", "row"].iter().any(|name| log.reading.mapping.column(name).is_some()) {
            hints.note(words);
            return only_candidate;
        }
        hints.doubt(format!("{words}; if not, add {}", column_option("state", before.own_name())));
    }
    StateColumns { before: Some(before), after }
}

/// Asks for the column of the state, if the candidate has rivals or may be the earlier side.
fn ask_about_state(candidate: &LogColumn, rivals: &[&LogColumn], hints: &mut Hints) {
    // If each row changes once from the same state, the earlier side has the same value in all lines.
    let is_constant = candidate.counts.len() == 1;
    if !rivals.is_empty() {
        hints.ask_which_column("state", &[&[candidate], rivals].concat());
    } else if candidate.has_word(&EARLIER) || (has_obscure_name(candidate) && is_constant) {
        hints.ask(format!(
            "`{}` may be the state before a change: name that after it with `--column state=COLUMN`",
            candidate.name.escape_debug()
        ));
    }
}

/// Returns the column of `--column state=...`, or else one that the reader takes for the state by its name.
fn column_read_as_state<'a>(log: &Log<'a>, entity: &Entity) -> Option<&'a LogColumn> {
    log.named_by_user("state").pop().or_else(|| {
        columns_of_states(log, entity).into_iter().find(|column| row_object::is_read_as_state(log, entity, column))
    })
}

/// Lists the columns, other than the key and the fields, whose values are mostly states.
fn columns_of_states<'a>(log: &Log<'a>, entity: &Entity) -> Vec<&'a LogColumn> {
    let undeclared = log.columns.iter().filter(|column| !is_key_or_field(entity, column));
    undeclared.filter(|column| column.mostly(|value| log.reading.state(entity, value).is_some())).collect()
}

/// `is_weak_guess` is true if the check has not read the candidate, and its name is one such as `a`.
fn rivals_of<'a>(log: &Log<'a>, entity: &Entity, candidate: &LogColumn, is_weak_guess: bool) -> Vec<&'a LogColumn> {
    let mut rivals = columns_of_states(log, entity);
    rivals.retain(|rival| candidate.differs_from(rival));
    if !rivals.is_empty() {
        return rivals;
    }

    // In a faulty log, the later side may have mostly undeclared states, so weaker evidence has to do. `new_value` is a
    // rival of `old_value` by its name. Against a weak guess, one state is enough.
    let has_some_state = |column: &LogColumn| column.count(|value| log.reading.state(entity, value).is_some()) > 0;
    log.columns
        .iter()
        .filter(|rival| !is_key_or_field(entity, rival))
        .filter(|rival| candidate.differs_from(rival) && !rival.counts.is_empty())
        .filter(|rival| is_counterpart(candidate, rival) || (is_weak_guess && has_some_state(rival)))
        .collect()
}

/// Sorts two columns into the earlier and the later side: by their names, or else because each change of a row begins
/// where the last one has ended. Returns `None` if neither tells.
fn sides_of<'a>(
    log: &Log<'a>,
    entity: &Entity,
    candidate: &'a LogColumn,
    rival: &'a LogColumn,
    unassigned: &Unassigned<'a>,
) -> Option<Sides<'a>> {
    let orders = [Sides { before: candidate, after: rival }, Sides { before: rival, after: candidate }];
    if tense(candidate) != tense(rival) {
        return orders.into_iter().find(|sides| tense(sides.before) < tense(sides.after));
    }

    // Most pairs must support this order, and few the opposite one.
    let pairs = provisional_pairs(log, entity, candidate, unassigned);
    orders.into_iter().find(|Sides { before, after }| {
        chained_pairs(&pairs, before, after) * 2 > pairs.len() && chained_pairs(&pairs, after, before) * 2 < pairs.len()
    })
}

/// The pairs of consecutive lines of each row, if `state` has the state. They depend on the key and on the direction of
/// the log, which are guessed for good only after the state. So the hints of this trial are dropped.
fn provisional_pairs<'a>(
    log: &Log<'a>,
    entity: &Entity,
    state: &'a LogColumn,
    unassigned: &Unassigned<'a>,
) -> Vec<LinePair> {
    let mut dropped = Hints::new(log.reading.mapping);
    let (_, layout) = row_object::guess_row(log, entity, state, unassigned.clone(), &mut dropped);
    order::guess_order(log, layout, &mut dropped).pairs
}

/// Counts the pairs in whose newer line `before` has the value that `after` had in the older line.
fn chained_pairs(pairs: &[LinePair], before: &LogColumn, after: &LogColumn) -> usize {
    pairs.iter().filter(|pair| after.at(pair.older).is_some() && after.at(pair.older) == before.at(pair.newer)).count()
}

/// Returns true if the name of a column suggests neither a state nor the later side.
fn has_obscure_name(column: &LogColumn) -> bool {
    !column.has_word(&STATE_NAMES) && !column.has_word(&LATER)
}

/// Returns true if two names differ only in the side of a change, as `old_value` and `new_value` do.
fn is_counterpart(candidate: &LogColumn, rival: &LogColumn) -> bool {
    words_without_tense(candidate).eq(words_without_tense(rival))
}

fn words_without_tense(column: &LogColumn) -> impl Iterator<Item = String> {
    words(&column.name).into_iter().filter(|word| !EARLIER.contains(&word.as_str()) && !LATER.contains(&word.as_str()))
}

/// The side of a change that the name of a column suggests.
#[derive(PartialEq, Eq, PartialOrd, Ord)]
enum Tense {
    Earlier,
    Neutral,
    Later,
}

fn tense(column: &LogColumn) -> Tense {
    match (column.has_word(&EARLIER), column.has_word(&LATER)) {
        (true, false) => Tense::Earlier,
        (false, true) => Tense::Later,
        _ => Tense::Neutral,
    }
}

fn is_key_or_field(entity: &Entity, column: &LogColumn) -> bool {
    entity.fields.iter().chain([&entity.key]).any(|field| is_field(column.own_name(), field))
}
