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
//!
//! To *ask* the user withdraws all proposed options. A *doubt* keeps the check from establishing anything, and an
//! *overriding* one replaces any earlier doubt in the report.

use super::column::{LinePair, LogColumn, words};
use super::hints::{Hints, column_option};
use super::layout::Unassigned;
use super::log::Log;
use super::names::{EARLIER, STATE_NAMES};
use super::{order, row_object};
use crate::read::spelling::is_field;
use selvedge_spec::ir::Entity;

/// Words in the name of a column that has a value from after a change.
const LATER: [&str; 6] = ["new", "to", "after", "next", "newvalue", "newstatus"];

/// The columns with the state before a change, if the log has that, and after it.
pub(super) struct StateColumns<'a> {
    pub(super) before: Option<&'a LogColumn>,
    pub(super) after: &'a LogColumn,
}

#[derive(Clone, Copy)]
struct Candidate<'a> {
    column: &'a LogColumn,
    /// True if the check has taken it for the state, with the options given so far.
    is_read_already: bool,
}

/// The candidate and one rival, in the order of time.
#[derive(Clone, Copy)]
struct Sides<'a> {
    before: &'a LogColumn,
    after: &'a LogColumn,
}

/// The result of comparing the candidate with its rivals.
enum Comparison<'a> {
    /// No rival is the other side, and the check has read the candidate as the state.
    OneSide,
    /// No rival is the other side, and the candidate is only a guess. These are its rivals, if it has any.
    Unconfirmed(Vec<&'a LogColumn>),
    /// There are two sides, and the check has not read the earlier one as the state.
    TwoSides(Sides<'a>),
    /// The check has read the earlier side as the state, because of its name.
    EarlierSideByDefault(Sides<'a>),
    /// The check has read the earlier side as the state, because the user has said so.
    EarlierSideByChoice(Sides<'a>),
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
    let candidate = Candidate { column: read.unwrap_or(likeliest), is_read_already: read.is_some() };
    let only_candidate = StateColumns { before: None, after: candidate.column };

    match compare(log, entity, candidate, unassigned) {
        Comparison::OneSide => only_candidate,
        Comparison::Unconfirmed(rivals) => {
            ask_about_state(candidate.column, &rivals, hints);
            only_candidate
        }
        Comparison::TwoSides(sides) => StateColumns { before: Some(sides.before), after: sides.after },
        Comparison::EarlierSideByDefault(sides) => {
            let option = column_option("state", sides.before.own_name());
            hints.overriding_doubt(format!("{}; if not, add {option}", describe(sides)));
            StateColumns { before: Some(sides.before), after: sides.after }
        }
        Comparison::EarlierSideByChoice(sides) => {
            hints.note(describe(sides));
            only_candidate
        }
    }
}

fn compare<'a>(
    log: &Log<'a>,
    entity: &Entity,
    candidate: Candidate<'a>,
    unassigned: &Unassigned<'a>,
) -> Comparison<'a> {
    let rivals = rivals_of(log, entity, candidate);
    let sides = rivals.iter().find_map(|rival| sides_of(log, entity, candidate.column, rival, unassigned));
    let Some(sides) = sides else {
        return if candidate.is_read_already { Comparison::OneSide } else { Comparison::Unconfirmed(rivals) };
    };

    let mapping = log.reading.mapping;
    let reads_earlier_side = candidate.is_read_already && candidate.column.name == sides.before.name;
    // With `--column row=...`, the user chooses the object of the row, and so the state in it.
    let is_chosen_by_user = mapping.column("state").is_some() || mapping.column("row").is_some();
    if !reads_earlier_side {
        Comparison::TwoSides(sides)
    } else if is_chosen_by_user {
        Comparison::EarlierSideByChoice(sides)
    } else {
        Comparison::EarlierSideByDefault(sides)
    }
}

fn describe(sides: Sides) -> String {
    format!(
        "`{}` seems to be the state before a change, and `{}` that after it",
        sides.before.name.escape_debug(),
        sides.after.name.escape_debug()
    )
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

fn rivals_of<'a>(log: &Log<'a>, entity: &Entity, candidate: Candidate) -> Vec<&'a LogColumn> {
    let mut rivals = columns_of_states(log, entity);
    rivals.retain(|rival| candidate.column.differs_from(rival));
    if !rivals.is_empty() {
        return rivals;
    }

    // In a faulty log, the later side may have mostly undeclared states, so weaker evidence has to do. `new_value` is a
    // rival of `old_value` by its name. And if the candidate is a guess with a name such as `a`, one state is enough.
    let is_weak_guess = !candidate.is_read_already && has_obscure_name(candidate.column);
    let has_some_state = |column: &LogColumn| column.count(|value| log.reading.state(entity, value).is_some()) > 0;
    log.columns
        .iter()
        .filter(|rival| !is_key_or_field(entity, rival))
        .filter(|rival| candidate.column.differs_from(rival) && !rival.counts.is_empty())
        .filter(|rival| is_counterpart(candidate.column, rival) || (is_weak_guess && has_some_state(rival)))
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
