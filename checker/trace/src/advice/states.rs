//! Guesses where a log of rows has the state after a change and before it.
//!
//! These are the two *sides* of a change. Reading the earlier side as the state would hide the last change of each
//! row. So a column with states is compared with its *rivals*: the other columns that may have states, and that differ
//! from it in some line. A *watch* is a stream of events from Kubernetes.
//!
//! The names `old_status` and `new_status` tell the sides apart. In this log only the values do: `a` repeats what `b` was
//! in the previous line of the row, so it gets `--column state=b --before a`.
//!
//! ```text
//! id,a,b
//! 1,Open,Paid
//! 1,Paid,Shipped
//! ```

use super::sample::{LinePair, LogColumn, words};
use super::{Guess, STATE_NAMES, column_option};
use crate::read::envelope::WRAPPERS;
use crate::read::reading::Reading;
use crate::read::spelling::{is_field, is_same_name};
use crate::read::table;
use selvedge_spec::ir::{Entity, StateId};

/// Words in the names of columns for the two sides of a change.
pub(super) const EARLIER: [&str; 9] =
    ["old", "from", "before", "previous", "prev", "prior", "former", "oldvalue", "oldstatus"];
const LATER: [&str; 6] = ["new", "to", "after", "next", "newvalue", "newstatus"];

/// The columns with the two sides of a change.
struct StateColumns<'a> {
    before: Option<&'a LogColumn>,
    after: &'a LogColumn,
}

/// The column that is presumed to have the state, until it has been compared with its rivals.
#[derive(Clone, Copy)]
struct StateCandidate<'a> {
    column: &'a LogColumn,
    /// True if the reader takes it for the state with the options given so far.
    is_read_already: bool,
}

impl<'a> Guess<'a> {
    /// Proposes the options for a log of rows. `fallback` is taken for the state unless a better column is found.
    pub(super) fn guess_log_of_rows(&mut self, entity: &Entity, fallback: &'a LogColumn) {
        let reading = self.reading;
        self.guess_entity(entity);

        let StateColumns { before, after: state } = self.guess_sides(entity, fallback);
        if let Some(before) = before {
            self.take(before);
        }
        let row_path = self.guess_row_columns(entity, state);
        self.guess_order();
        if let Some(before) = before
            && reading.mapping.before.is_none()
        {
            self.propose_before(entity, before, state, row_path);
        }
        self.guess_deletions(entity, state);

        let names: Vec<_> = entity.states.iter().map(|declared| declared.name.as_str()).collect();
        self.guess_values(entity, state, &names, &|value| reading.state(entity, value).is_some());

        if self.is_watch() {
            self.guess_steps_hidden_by_watch(entity, state);
        }
    }

    /// Proposes `--entity` if nothing else tells the entities apart. If a column does, no field is taken for the key.
    fn guess_entity(&mut self, entity: &Entity) {
        let Reading { system, mapping, .. } = self.reading;
        let has_entity_column =
            mapping.column("entity").is_some() || self.all.iter().any(|column| column.is_called("entity"));
        let has_entity = mapping.entity.is_some() || has_entity_column;
        if system.entities.len() > 1 && !has_entity {
            self.propose("--entity", entity.name.as_str());
        }

        // In a log of several entities, a column such as `order` may be a field that refers to a row, and so is no key.
        if has_entity_column {
            let fields = system.entities.iter().flat_map(|entity| &entity.fields);
            self.unassigned.retain(|column| !fields.clone().any(|field| is_field(column.own_name(), field)));
        }
    }

    /// Proposes `--before`, and raises a doubt if that column contradicts the earlier lines.
    fn propose_before(&mut self, entity: &Entity, before: &LogColumn, after: &LogColumn, row_path: &str) {
        // With `old.status` and `new.status`, the object `old` is the whole earlier row.
        let is_in_row = !row_path.is_empty() && !before.path().is_empty() && after.is_called(before.own_name());
        self.propose("--before", if is_in_row { before.path().trim_end_matches('.') } else { &before.name });

        if self.has_broken_chain(entity, before, after) && self.reading.mapping.column("state").is_none() {
            let option = column_option("state", after.own_name());
            let name = before.name.escape_debug();
            self.doubt.get_or_insert(format!(
                "`{name}` contradicts an earlier line; if it is not the state before a change, add {option}"
            ));
        }
    }

    /// Returns true if a change begins in another state than the previous line of its row has left.
    fn has_broken_chain(&self, entity: &Entity, before: &LogColumn, after: &LogColumn) -> bool {
        self.steps().into_iter().any(|step| {
            let left = self.state_at(entity, after, step.older);
            let claimed = self.state_at(entity, before, step.newer);
            left.zip(claimed).is_some_and(|(left, claimed)| left != claimed)
        })
    }

    fn state_at(&self, entity: &Entity, column: &LogColumn, line: usize) -> Option<StateId> {
        self.reading.state(entity, column.at(line)?).map(StateId)
    }

    fn is_state(&self, entity: &Entity, value: &str) -> bool {
        self.reading.state(entity, value).is_some()
    }

    /// Looks for the steps that a watch cannot show.
    fn guess_steps_hidden_by_watch(&mut self, entity: &Entity, state: &LogColumn) {
        // A controller that takes up a new spec records that and its result in one write.
        if self.given.coalesced.is_none() && self.changes_generation_with_state(entity, state) {
            self.propose("--coalesced", "2");
            self.notes.push(
                "one event changes both `observedGeneration` and the state: if that is one step, say `--coalesced 1`"
                    .to_owned(),
            );
        }

        if !self.given.midway && self.begins_midway(entity, state) {
            self.notes
                .push("a watch begins with the resources that exist: if there were any, add `--midway`".to_owned());
        }
    }

    /// Returns true if one of the `ADDED` events with which a watch begins has a state that is not initial.
    fn begins_midway(&self, entity: &Entity, state: &LogColumn) -> bool {
        let Some(kind) = self.find("type") else { return false };
        let added = kind.lines().take_while(|line| kind.at(*line) == Some("ADDED"));
        added.filter_map(|line| self.state_at(entity, state, line)).any(|id| !entity.is_initial(id))
    }

    /// Returns true if one event of a watch changes both the state and a declared `observedGeneration`.
    fn changes_generation_with_state(&self, entity: &Entity, state: &LogColumn) -> bool {
        let Some(generation) = self.find("object.status.observedGeneration") else { return false };
        let Some(kind) = self.find("type") else { return false };

        let is_declared = entity.fields.iter().any(|field| is_field(generation.own_name(), field));
        let mut modifications = self.steps().into_iter().filter(|step| kind.at(step.newer) == Some("MODIFIED"));
        is_declared && modifications.any(|step| generation.changes_in(step) && state.changes_in(step))
    }

    /// Decides which columns have the two sides, and tells the user what is uncertain.
    fn guess_sides(&mut self, entity: &Entity, fallback: &'a LogColumn) -> StateColumns<'a> {
        let candidate = self.state_candidate(entity, fallback);
        let chosen = candidate.column;
        let rivals = self.rivals_of(entity, candidate);
        let only_chosen = StateColumns { before: None, after: chosen };

        let Some([before, after]) = rivals.iter().find_map(|rival| self.in_order(entity, chosen, rival)) else {
            if !candidate.is_read_already {
                self.ask_about_state(chosen, &rivals);
            }
            return only_chosen;
        };

        let reads_earlier_side = candidate.is_read_already && chosen.name == before.name;
        if reads_earlier_side {
            let words = format!(
                "`{}` seems to be the state before a change, and `{}` that after it",
                before.name.escape_debug(),
                after.name.escape_debug()
            );
            let mapping = self.reading.mapping;
            let is_users_choice = mapping.column("state").or(mapping.column("row")).is_some();
            if is_users_choice {
                self.notes.push(words);
                return only_chosen;
            }
            self.doubt = Some(format!("{words}; if not, add {}", column_option("state", before.own_name())));
        }
        StateColumns { before: Some(before), after }
    }

    /// Returns the column that the reader takes for the state, or else `fallback`.
    fn state_candidate(&self, entity: &Entity, fallback: &'a LogColumn) -> StateCandidate<'a> {
        let by_default =
            || self.columns_of_states(entity).into_iter().find(|column| self.is_read_as_state(entity, column));
        let read = self.named("state").pop().or_else(by_default);
        StateCandidate { column: read.unwrap_or(fallback), is_read_already: read.is_some() }
    }

    /// Lists the columns, other than the key and the fields, whose values are mostly states.
    fn columns_of_states(&self, entity: &Entity) -> Vec<&'a LogColumn> {
        let undeclared = self.all.iter().filter(|column| !is_key_or_field(entity, column));
        undeclared.filter(|column| column.mostly(|value| self.is_state(entity, value))).collect()
    }

    fn rivals_of(&self, entity: &Entity, candidate: StateCandidate<'a>) -> Vec<&'a LogColumn> {
        let chosen = candidate.column;
        let mut rivals = self.columns_of_states(entity);
        rivals.retain(|rival| chosen.differs_from(rival));
        if !rivals.is_empty() {
            return rivals;
        }

        // In a faulty log, the later side may have mostly undeclared states. So weaker evidence has to do for a rival.
        let is_obscure = !candidate.is_read_already && has_obscure_name(chosen);
        let has_some_state = |column: &LogColumn| column.count(|value| self.is_state(entity, value)) > 0;
        self.all
            .iter()
            .filter(|rival| !is_key_or_field(entity, rival) && chosen.differs_from(rival) && !rival.counts.is_empty())
            .filter(|rival| is_counterpart(chosen, rival) || (is_obscure && has_some_state(rival)))
            .collect()
    }

    /// Asks for the column of the state, if `chosen` has rivals or may be the earlier side.
    fn ask_about_state(&mut self, chosen: &LogColumn, rivals: &[&LogColumn]) {
        let is_constant = chosen.counts.len() == 1;
        if !rivals.is_empty() {
            self.ask("state", &[&[chosen], rivals].concat());
        } else if chosen.has_word(&EARLIER) || (has_obscure_name(chosen) && is_constant) {
            self.questions.push(format!(
                "`{}` may be the state before a change: name that after it with `--column state=COLUMN`",
                chosen.name.escape_debug()
            ));
        }
    }

    /// Returns true if the reader takes a column for the state without a further option.
    fn is_read_as_state(&self, entity: &Entity, column: &LogColumn) -> bool {
        self.is_row_path(column.path()) && is_state_name(entity, column)
    }

    /// Sorts two columns into the earlier and the later one: by their names, or else because each change of a row begins
    /// where the last one has ended.
    fn in_order(&self, entity: &Entity, chosen: &'a LogColumn, rival: &'a LogColumn) -> Option<[&'a LogColumn; 2]> {
        let orders = [[chosen, rival], [rival, chosen]];
        if tense(chosen) != tense(rival) {
            return orders.into_iter().find(|[before, after]| tense(before) < tense(after));
        }

        // Steps need the key and the direction. They are guessed on a copy, whose proposals are dropped.
        let mut trial = self.clone();
        trial.guess_row_columns(entity, chosen);
        trial.guess_order();
        let steps = trial.steps();
        // Most steps must support this order, and few the opposite one.
        orders.into_iter().find(|[before, after]| {
            chained_steps(&steps, before, after) * 2 > steps.len()
                && chained_steps(&steps, after, before) * 2 < steps.len()
        })
    }

    /// Returns true if the reader looks for a row in the object at this path.
    fn is_row_path(&self, path: &str) -> bool {
        match self.reading.mapping.column("row").filter(|row| !row.is_empty()) {
            Some(row) => is_same_name(row, path.trim_end_matches('.')),
            None => path.split_terminator('.').all(|key| key == "row" || WRAPPERS.contains(&key)),
        }
    }

    /// Proposes the columns of a row. Returns the path of its object.
    fn guess_row_columns(&mut self, entity: &Entity, state: &'a LogColumn) -> &'a str {
        // The object around the state is taken for the row if it has a key too. Otherwise the whole line is the row,
        // and `--column` names the state by its path.
        let mut path = state.path();
        if !self.is_row_path(path) {
            let has_key = self
                .all
                .iter()
                .any(|column| column.path() == path && Self::key_rank(entity, &entity.key, column).is_some());
            let names_state_by_path = self.reading.mapping.column("state").is_some_and(|name| name.contains('.'));
            if (has_key || self.is_watch()) && !names_state_by_path {
                self.propose_column("row", path.trim_end_matches('.'));
            } else {
                path = "";
            }
        }

        let is_found_by_reader = is_state_name(entity, state) && state.path() == path;
        if !is_found_by_reader {
            self.propose_column("state", &state.name[path.len()..]);
        }
        self.take(state);
        self.guess_fields(entity, &entity.key, &entity.fields.iter().collect::<Vec<_>>(), path);
        path
    }
}

/// Returns true if the name of a column suggests neither a state nor the later side.
fn has_obscure_name(column: &LogColumn) -> bool {
    !column.has_word(&STATE_NAMES) && !column.has_word(&LATER)
}

fn is_state_name(entity: &Entity, column: &LogColumn) -> bool {
    column.is_called("state") || table::state_column(entity).is_some_and(|stored| column.is_called(stored))
}

/// Returns true if two names differ only in the side of a change, as `old_value` and `new_value` do.
fn is_counterpart(chosen: &LogColumn, rival: &LogColumn) -> bool {
    words_without_tense(chosen).eq(words_without_tense(rival))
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

/// Counts the steps in which `before` has the value that `after` had in the older line.
fn chained_steps(steps: &[LinePair], before: &LogColumn, after: &LogColumn) -> usize {
    steps.iter().filter(|step| after.at(step.older).is_some() && after.at(step.older) == before.at(step.newer)).count()
}

fn is_key_or_field(entity: &Entity, column: &LogColumn) -> bool {
    entity.fields.iter().chain([&entity.key]).any(|field| is_field(column.own_name(), field))
}
