//! The guesses that only a *watch* needs, which is the stream of events with which Kubernetes reports changes.
//!
//! Each event has a `type`, such as `ADDED` or `MODIFIED`, and the whole resource in `object`. `pairs` are the pairs of
//! consecutive events of each resource, and `state` is the column with its state.

use super::column::{LinePair, LogColumn};
use super::hints::{Hints, quoted_option};
use super::log::Log;
use crate::read::spelling::is_field;
use selvedge_spec::ir::{Entity, StateId};

/// Looks for the steps that a watch cannot show.
pub(super) fn guess_hidden_steps(log: &Log, entity: &Entity, state: &LogColumn, pairs: &[LinePair], hints: &mut Hints) {
    // A controller that takes up a new spec records that and its result in one write.
    if log.given.coalesced.is_none() && changes_generation_with_state(log, entity, state, pairs) {
        hints.doubt_unexplained_lines(
            "one event changes both `observedGeneration` and the state: add `--coalesced 2` if these are two steps, or else `--coalesced 1`"
                .to_owned(),
        );
    }

    if log.reading.mapping.conditions.is_empty() && state.lines().any(|line| state.at(line).is_none()) {
        let option = quoted_option("--where", &state.name);
        hints.note(format!("some events have no state: if their controller had not seen them yet, add {option}"));
    }

    if !log.given.midway && begins_midway(log, entity, state) {
        hints.note("a watch begins with the resources that exist: if there were any, add `--midway`".to_owned());
    }
}

/// Returns true if one of the `ADDED` events with which a watch begins has a state that is not initial.
fn begins_midway(log: &Log, entity: &Entity, state: &LogColumn) -> bool {
    let Some(kind) = log.find("type") else { return false };
    let added = kind.lines().take_while(|line| kind.at(*line) == Some("ADDED"));
    added.filter_map(|line| log.reading.state(entity, state.at(line)?)).any(|index| !entity.is_initial(StateId(index)))
}

/// Returns true if one event changes both the state and a declared `observedGeneration`.
fn changes_generation_with_state(log: &Log, entity: &Entity, state: &LogColumn, pairs: &[LinePair]) -> bool {
    let Some(generation) = log.find("object.status.observedGeneration") else { return false };
    let Some(kind) = log.find("type") else { return false };

    let is_declared = entity.fields.iter().any(|field| is_field(generation.own_name(), field));
    let mut modifications = pairs.iter().filter(|pair| kind.at(pair.newer) == Some("MODIFIED"));
    is_declared && modifications.any(|pair| generation.changes_in(*pair) && state.changes_in(*pair))
}
