//! Guesses which lines are about the declared rows, in a log that has lines about other things too.
//!
//! Leaving out a line may hide a fault, so it takes a column that says what each line is about. The *subjects* of that
//! column are its values in the lines that have a key, and a declared state or command. Exactly one subject must name
//! the entity or its state. Another subject is a *rival* if its lines may be about the same rows. In a log of `Order`:
//!
//! | column | subjects | result |
//! |---|---|---|
//! | `table` | `orders`, `users` | `--where table=orders` |
//! | `table` | `orders`, `rush_orders` | a question about the rival `rush_orders` |
//! | `type` | `OrderEvent`, `Audit` | a question about the rival `Audit` |

use super::column::{LinePair, LogColumn, words};
use super::hints::Hints;
use super::layout::Layout;
use super::log::Log;
use super::names::STATE_NAMES;
use super::watch;
use crate::read::quoting::for_shell;
use crate::read::spelling::is_same_name;
use selvedge_spec::ir::Entity;
use std::collections::BTreeSet;

/// Words in the name of a column that says which part of a database a line is about.
const PARTS: [&str; 6] = ["field", "attribute", "column", "property", "table", "model"];
/// Words in the name of a column that only says what kind of line it is.
const KINDS: [&str; 4] = ["type", "kind", "event", "topic"];

/// The lines that are about the declared rows.
pub(super) struct RelatedLines {
    /// The argument of `--where` that selects them.
    pub(super) condition: String,
    /// One entry for each line of the sample.
    pub(super) is_selected: Vec<bool>,
}

/// The way in which the values of a column classify a line.
#[derive(Clone, Copy)]
enum Classifier {
    /// They name a part of a database, as `table` does. Another part is a rival only if its name suggests it.
    Part,
    /// They name a kind of line, as `type` does. Every other subject is a rival.
    Kind,
}

impl Classifier {
    fn of(column: &LogColumn) -> Option<Self> {
        if column.has_word(&PARTS) {
            Some(Self::Part)
        } else if column.has_word(&KINDS) {
            Some(Self::Kind)
        } else {
            None
        }
    }

    fn is_rival(self, subject: &str, entity_name: &str) -> bool {
        match self {
            Self::Part => mentions_entity_or_state(subject, entity_name),
            Self::Kind => true,
        }
    }
}

/// The subject that names the entity or its state, with its column and its first rival.
struct Subject<'a> {
    column: &'a LogColumn,
    value: &'a str,
    rival: Option<&'a str>,
}

/// Finds a condition that leaves out only lines about something else. If there is a rival, it asks the user instead.
///
/// `names` is the column with the states or the commands, and `is_declared` says which of its values are declared.
pub(super) fn guess_related_lines(
    log: &Log,
    entity: &Entity,
    names: &LogColumn,
    is_declared: &dyn Fn(&str) -> bool,
    layout: &Layout,
    hints: &mut Hints,
) -> Option<RelatedLines> {
    if !may_need_condition(log, names) {
        return None;
    }
    if log.is_kubernetes_watch() {
        return events_with_state(log, names, &layout.pairs);
    }

    let Subject { column, value, rival } = find_subject(entity, names, is_declared, layout)?;
    if let Some(rival) = rival {
        let [likely, possible] =
            [value, rival].map(|value| for_shell(&format!("{}={value}", column.name).replace(char::is_control, " ")));
        hints.ask(format!(
            "add `--where {likely}`, and also `--where {possible}` if those lines are about the same rows"
        ));
        return None;
    }

    let is_selected = column.lines().map(|line| column.at(line) == Some(value)).collect();
    Some(RelatedLines { condition: format!("{}={value}", column.name), is_selected })
}

/// Returns true if the user has given no `--where`, and the check may have refused or misread unrelated lines.
fn may_need_condition(log: &Log, names: &LogColumn) -> bool {
    // Even if all lines parse, some may be those of another table with the same states. That is suspected only if the
    // log is uniform like a table, in that no line lacks a value in this column.
    let lines_with_value = names.count(|_| true);
    let is_uniform = lines_with_value == log.lines().len();
    log.reading.mapping.conditions.is_empty() && (!log.all_lines_parse || is_uniform)
}

/// Finds the first column in which exactly one subject names the entity or its state.
fn find_subject<'a>(
    entity: &Entity,
    names: &LogColumn,
    is_declared: &dyn Fn(&str) -> bool,
    layout: &Layout<'a>,
) -> Option<Subject<'a>> {
    let entity_name = words(entity.name.as_str()).concat();
    let has_key = |line| layout.key.columns().iter().all(|part| part.at(line).is_some());

    layout.unassigned.iter().filter(|column| column.counts.len() > 1).find_map(|column| {
        let classifier = Classifier::of(column)?;
        let with_row = names.lines().filter(|line| names.at(*line).is_some_and(is_declared) && has_key(*line));
        let subjects: BTreeSet<_> = with_row.filter_map(|line| column.at(line)).collect();

        let fitting: Vec<_> =
            subjects.iter().copied().filter(|subject| names_entity_or_state(subject, &entity_name)).collect();
        let [value] = fitting[..] else { return None };
        let rival = subjects.into_iter().find(|other| *other != value && classifier.is_rival(other, &entity_name));
        Some(Subject { column, value, rival })
    })
}

/// Selects the Kubernetes events that have a state. A resource has none until its controller has seen it.
/// A resource that loses its state again is at fault, and then nothing may be left out.
fn events_with_state(log: &Log, state: &LogColumn, pairs: &[LinePair]) -> Option<RelatedLines> {
    if watch::loses_state(log, state, pairs) {
        return None;
    }
    let is_selected = state.lines().map(|line| state.at(line).is_some()).collect();
    Some(RelatedLines { condition: state.name.clone(), is_selected })
}

/// Returns true for `status`, `orders` and `OrderEvent`, given `order`. `OrderPaid` does not count: with one type for
/// each state, the other types are about the row too.
fn names_entity_or_state(subject: &str, entity_name: &str) -> bool {
    if STATE_NAMES.iter().any(|name| is_same_name(name, subject)) {
        return true;
    }
    let joined = words(subject).concat();
    let suffix = joined.strip_prefix(entity_name);
    matches!(suffix.map(|suffix| suffix.trim_end_matches("event")), Some("" | "s" | "es"))
}

/// Returns true for `RushOrder` and `payment_status`, given `order`.
fn mentions_entity_or_state(subject: &str, entity_name: &str) -> bool {
    let words = words(subject);
    words.concat().contains(entity_name) || words.iter().any(|word| STATE_NAMES.contains(&word.as_str()))
}
