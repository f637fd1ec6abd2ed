//! Starts the search again until an attempt runs to its end.
//!
//! An attempt has to know two things in advance: the identities of all rows that can exist, and whether it uses
//! symmetry reduction. If it learns better, it ends with an error:
//!
//! | error | handled by | which |
//! |---|---|---|
//! | [`Unfit::Symmetry`] | [`search_all`] | starts again with another use of symmetry reduction |
//! | [`Unfit::NewIdentities`] | [`with_all_identities`] | starts again with the keys that a command has computed |
//! | [`Unfit::System`] | [`with_all_identities`] | gives up |

use crate::search::related_rows::batch::BatchBuffers;
use crate::search::related_rows::identities::RowKey;
use crate::search::related_rows::symmetry::{SymmetryMode, SymmetryResult};
use crate::search::related_rows::unfit::Unfit;
use crate::search::related_rows::{RelatedRows, WantedResult};
use crate::task::Task;
use selvedge_spec::ir::{Command, Effect, EntityId, Lookup, RelatedChange, Root, Step, Target};
use std::collections::BTreeSet;

/// The largest number of times that a search begins, to learn the keys that commands compute. Each beginning analyses
/// the declaration anew, and a counter that names rows would bring only one key each time.
const MAX_ATTEMPTS: usize = 64;

/// An attempt that has visited all worlds, or has met a limit.
pub(super) struct FinishedSearch<'a> {
    pub(super) search: RelatedRows<'a>,
    pub(super) symmetry: SymmetryResult,
}

/// Visits all worlds, beginning in this mode. Returns `None` if the system does not fit this search.
pub(super) fn search_all(task: &Task, purpose: WantedResult, mut mode: SymmetryMode) -> Option<FinishedSearch<'_>> {
    with_all_identities(task, |keys| {
        loop {
            match attempt(task, keys, purpose, &mut mode) {
                Err(Unfit::Symmetry(next_mode)) => mode = next_mode,
                result => return result,
            }
        }
    })
}

/// Repeats a search until it knows all identities. Returns `None` if the system does not fit this search.
pub(super) fn with_all_identities<T>(
    task: &Task,
    mut search: impl FnMut(&BTreeSet<RowKey>) -> Result<T, Unfit>,
) -> Option<T> {
    // This search stores no pending updates of views in its worlds. And it looks steps up in a cache, which cannot tell
    // which inputs a sender may have copied from the row.
    let has_lagging_views = task.subject.lags();
    if has_lagging_views || task.system.commands.iter().any(copies_inputs_from_row) {
        return None;
    }

    let mut keys = named_rows(task);
    for _ in 0..MAX_ATTEMPTS {
        match search(&keys) {
            Ok(found) => return Some(found),
            Err(Unfit::NewIdentities(more)) => keys.extend(more),
            // Only `search_all` uses symmetry reduction, and it handles that error itself.
            Err(Unfit::System | Unfit::Symmetry(_)) => break,
        }
    }
    None
}

fn copies_inputs_from_row(command: &Command) -> bool {
    !command.reads.is_empty()
}

/// Visits all worlds, level by level. After a limit, it still evaluates the rules in those that it has found.
///
/// If it decides an undecided `mode`, the decision also holds for later attempts.
fn attempt<'a>(
    task: &'a Task,
    keys: &BTreeSet<RowKey>,
    purpose: WantedResult,
    mode: &mut SymmetryMode,
) -> Result<FinishedSearch<'a>, Unfit> {
    // The options may ask for the reduction from the start, with 0 worlds found.
    if matches!(mode, SymmetryMode::Undecided) {
        *mode = SymmetryMode::for_size(task, 0);
    }

    let mut search = RelatedRows::new_in_mode(task, keys, purpose, mode)?;
    while search.visit_next_batch()? {
        let goes_on = search.stop.is_none() && !search.must_fail_fast();
        // Once the worlds are many, it pays to start again with the reduction.
        if goes_on && matches!(mode, SymmetryMode::Undecided) {
            *mode = SymmetryMode::for_size(task, search.worlds.len());
            if matches!(mode, SymmetryMode::On { .. }) {
                return Err(Unfit::Symmetry(mode.clone()));
            }
        }
    }

    let symmetry = search.finish_symmetry(mode)?;
    // Free the memory that only further batches would need.
    search.buffers = BatchBuffers::default();
    Ok(FinishedSearch { search, symmetry })
}

/// Returns the rows that the commands of a task name in their inputs and may create.
fn named_rows(task: &Task) -> BTreeSet<RowKey> {
    let mut keys = BTreeSet::new();
    for (id, input) in &*task.commands {
        let command = task.system.command(*id);
        let related = command.outcomes.iter().flat_map(|outcome| &outcome.also).filter_map(created_by_input);
        for (entity, index) in std::iter::once((command.entity, command.key_input)).chain(related) {
            keys.extend(input.0[index].clone().map(|key| (entity, key)));
        }
    }
    keys
}

/// Returns the entity and the index of the input, if a change creates a row whose key is a whole input.
fn created_by_input(change: &RelatedChange) -> Option<(EntityId, usize)> {
    let Target::One(Lookup { entity, key }) = &change.target else { return None };
    let (Root::Input, [Step::Input(index)]) = (&key.root, key.steps.as_slice()) else { return None };
    let creates = matches!(change.effect, Effect::Create(_));
    if creates { Some((*entity, *index)) } else { None }
}
