//! Guesses where a log of rows has the state after a change and before it.
//!
//! These are the two *sides* of a change. Reading the earlier side as the state would hide the last change of each
//! row. So a column with states is compared with its *rivals*: the other columns that may have states, and that differ
//! from it in some line. A *watch* is a stream of events from Kubernetes.

use super::sample::{Column, words};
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

impl<'a> Guess<'a> {
    /// Proposes the options for a log of rows. `best` is some column with states.
    pub(super) fn rows(&mut self, entity: &Entity, best: &'a Column) {
        let reading @ Reading { system, mapping, .. } = self.reading;
        let has_entity_column = mapping.column("entity").is_some() || self.all.iter().any(|it| it.is_called("entity"));
        let has_entity = mapping.entity.is_some() || has_entity_column;
        if system.entities.len() > 1 && !has_entity {
            self.propose("--entity", entity.name.as_str());
        }

        // Among the rows of several entities, `order` is the reference of another one, and no better key.
        if has_entity_column {
            let fields = || system.entities.iter().flat_map(|other| &other.fields);
            self.unassigned.retain(|column| !fields().any(|field| is_field(column.own_name(), field)));
        }

        let (before, state) = self.sides(entity, best);
        let path = self.place_row(entity, state);
        self.order();
        if let Some(before) = before
            && mapping.before.is_none()
        {
            let is_row = !path.is_empty() && !before.path().is_empty() && state.is_called(before.own_name());
            self.propose("--before", if is_row { before.path().trim_end_matches('.') } else { &before.name });

            let state_at = |column: &Column, line| reading.state(entity, column.at(line)?);
            let is_broken = |[older, newer]: [usize; 2]| {
                state_at(state, older).zip(state_at(before, newer)).is_some_and(|(left, claimed)| left != claimed)
            };
            if self.steps().into_iter().any(is_broken) && mapping.column("state").is_none() {
                let option = column_option("state", state.own_name());
                let name = before.name.escape_debug();
                self.doubt.get_or_insert(format!(
                    "`{name}` contradicts an earlier line; if it is not the state before a change, add {option}"
                ));
            }
        }
        self.deletions(entity, state);

        let states: Vec<_> = entity.states.iter().map(|state| state.name.as_str()).collect();
        self.values(entity, state, &states, &|value| reading.state(entity, value).is_some());

        if self.is_watch() {
            self.watch(entity, state);
        }
    }

    /// Looks for the steps that a watch cannot show.
    fn watch(&mut self, entity: &Entity, state: &Column) {
        // A controller that takes up a new spec records that and its result in one write.
        if self.given.coalesced.is_none() && self.changes_generation_with_state(entity, state) {
            self.propose("--coalesced", "2");
            self.notes.push(
                "one event changes both `observedGeneration` and the state: if that is one step, say `--coalesced 1`"
                    .to_owned(),
            );
        }

        let is_advanced = |line| {
            state
                .at(line)
                .and_then(|it| self.reading.state(entity, it))
                .is_some_and(|it| !entity.is_initial(StateId(it)))
        };
        if !self.given.midway
            && let Some(kind) = self.find("type")
            && kind.lines().take_while(|line| kind.at(*line) == Some("ADDED")).any(is_advanced)
        {
            self.notes
                .push("a watch begins with the resources that exist: if there were any, add `--midway`".to_owned());
        }
    }

    /// Returns true if one event of a watch changes both the state and a declared `observedGeneration`.
    fn changes_generation_with_state(&self, entity: &Entity, state: &Column) -> bool {
        let Some(generation) = self.find("object.status.observedGeneration") else { return false };
        let Some(kind) = self.find("type") else { return false };

        let is_declared = entity.fields.iter().any(|field| is_field(generation.own_name(), field));
        let changes_both = |[older, newer]: [usize; 2]| {
            generation.at(older) != generation.at(newer)
                && state.at(older) != state.at(newer)
                && kind.at(newer) == Some("MODIFIED")
        };
        is_declared && self.steps().into_iter().any(changes_both)
    }

    /// The columns with the state before a change, if there is one, and after it.
    fn sides(&mut self, entity: &Entity, best: &'a Column) -> (Option<&'a Column>, &'a Column) {
        let reading @ Reading { mapping, .. } = self.reading;
        let is_field =
            |column: &Column| entity.fields.iter().chain([&entity.key]).any(|it| is_field(column.own_name(), it));
        let has_states =
            |column: &&Column| column.mostly(|value| reading.state(entity, value).is_some()) && !is_field(column);
        let mut rivals: Vec<_> = self.all.iter().filter(has_states).collect();

        let is_named = mapping.column("state").or(mapping.column("row")).is_some();
        let is_read = |column: &&Column| self.is_row_path(column.path()) && is_state_name(entity, column);
        // The column that the reader takes for the state already.
        let read = self.named("state").pop().or_else(|| rivals.iter().copied().find(is_read));
        let own = read.unwrap_or(best);
        let differs = |other: &Column| own.lines().any(|line| other.at(line) != own.at(line));
        rivals.retain(|other| differs(other));

        // The later column has few declared states in the very logs that are faulty.
        let is_obscure = read.is_none() && !own.has_word(&STATE_NAMES) && !own.has_word(&LATER);
        if rivals.is_empty() {
            let has_state = |other: &Column| other.count(|value| reading.state(entity, value).is_some()) > 0;
            let others = self.all.iter().filter(|other| differs(other) && !other.counts.is_empty() && !is_field(other));
            rivals.extend(others.filter(|other| is_counterpart(own, other) || (is_obscure && has_state(other))));
        }

        let Some([before, after]) = rivals.iter().find_map(|other| self.in_order(entity, own, other)) else {
            let has_earlier_name = read.is_none() && own.has_word(&EARLIER);
            let is_constant = own.counts.len() == 1;
            if read.is_none() && !rivals.is_empty() {
                self.ask("state", &[&[own], &rivals[..]].concat());
            } else if has_earlier_name || (is_obscure && is_constant) {
                self.questions.push(format!(
                    "`{}` may be the state before a change: name that after it with `--column state=COLUMN`",
                    own.name.escape_debug()
                ));
            }
            return (None, own);
        };

        if read.is_some_and(|it| it.name == before.name) {
            let words = format!(
                "`{}` seems to be the state before a change, and `{}` that after it",
                before.name.escape_debug(),
                after.name.escape_debug()
            );
            if is_named {
                self.notes.push(words);
                return (None, own);
            }
            self.doubt = Some(format!("{words}; if not, add {}", column_option("state", before.own_name())));
        }
        self.take(before);
        (Some(before), after)
    }

    /// Sorts two columns into the earlier and the later one: by their names, or else because each change of a row begins
    /// where the last one has ended.
    fn in_order(&self, entity: &Entity, one: &'a Column, other: &'a Column) -> Option<[&'a Column; 2]> {
        let orders = [[one, other], [other, one]];
        // 1 for a later name, -1 for an earlier one, 0 for neither or both.
        let tense = |column: &Column| i8::from(column.has_word(&LATER)) - i8::from(column.has_word(&EARLIER));
        if tense(one) != tense(other) {
            return orders.into_iter().find(|[before, after]| tense(before) < tense(after));
        }

        // Steps need the key and the direction. They are guessed on a copy, whose proposals are dropped.
        let mut trial = self.clone();
        trial.place_row(entity, one);
        trial.order();
        let steps = trial.steps();
        let links = |before: &Column, after: &Column| {
            steps
                .iter()
                .filter(|[older, newer]| after.at(*older).is_some() && after.at(*older) == before.at(*newer))
                .count()
        };
        orders
            .into_iter()
            .find(|[before, after]| links(before, after) * 2 > steps.len() && links(after, before) * 2 < steps.len())
    }

    /// Returns true if the reader looks for a row in the object at this path.
    fn is_row_path(&self, path: &str) -> bool {
        match self.reading.mapping.column("row").filter(|row| !row.is_empty()) {
            Some(row) => is_same_name(row, path.trim_end_matches('.')),
            None => path.split_terminator('.').all(|key| key == "row" || WRAPPERS.contains(&key)),
        }
    }

    /// Proposes the columns of a row. Returns the path of its object.
    fn place_row(&mut self, entity: &Entity, state: &'a Column) -> &'a str {
        // Within the object of the row, a column has its own name. Else it has its path in the line.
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
        self.fields(entity, &entity.key, &entity.fields.iter().collect::<Vec<_>>(), path);
        path
    }
}

fn is_state_name(entity: &Entity, column: &Column) -> bool {
    column.is_called("state") || table::state_column(entity).is_some_and(|own| column.is_called(own))
}

/// Returns true if two names differ only in the side of a change, as `old_value` and `new_value` do.
fn is_counterpart(one: &Column, other: &Column) -> bool {
    let stem = |column: &Column| {
        words(&column.name).into_iter().filter(|word| !EARLIER.contains(&&**word) && !LATER.contains(&&**word))
    };
    stem(one).eq(stem(other))
}
