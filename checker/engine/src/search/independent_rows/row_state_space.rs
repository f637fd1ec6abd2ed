//! The state space of one row, explored while no other row exists.
//!
//! This search applies to systems whose commands read and write only the row that they address. Then a row behaves the
//! same whatever other rows exist, and one state space for each row describes the whole system.
//!
//! The declaration guarantees that for the interpreter. For the generated code it is checked: each row's steps are
//! repeated while a row of another identity exists, and must have the same results and leave that row unchanged (see
//! [`isolation`]).
//!
//! Soundness: this repeats the steps with one other row at a time, and in a large state space only with a sample of its
//! worlds. A fault that needs two other rows at once is missed; `--engine walk` finds it.
//!
//! [`isolation`]: crate::search::independent_rows::isolation

use crate::limits::Stop;
use crate::memory::bytes_in_use;
use crate::progress::Stage;
use crate::rules::compiled::CompiledRules;
use crate::search::bfs::{BreadthFirst, VisitedStates};
use crate::search::independent_rows::isolation::{RepeatedSearch, check_isolation};
use crate::state_graph::{StateGraph, SystemState, WorldId};
use crate::step::Lockstep;
use crate::support::sync::thread;
use crate::task::Task;
use selvedge_spec::interpret::{Value, World};
use selvedge_spec::ir::EntityId;
use std::collections::BTreeMap;
use std::sync::Arc;

/// The state space of one row, explored while no other row exists.
pub(super) struct RowStateSpace {
    pub(super) graph: StateGraph,
    /// The worlds, by their index in `graph`.
    pub(super) worlds: Vec<Arc<SystemState>>,
    /// For each world, the distinct worlds after one step, without itself.
    pub(super) successors: Vec<Vec<WorldId>>,
    /// The indices of the commands that address the row.
    pub(super) commands: Vec<usize>,
    /// The searches that had to be repeated while another row existed.
    pub(super) repeated_searches: Vec<RepeatedSearch>,
    /// The reason why the state space is incomplete, if it is.
    pub(super) stop: Option<Stop>,
}

impl RowStateSpace {
    /// Returns the number of worlds.
    pub(super) fn len(&self) -> usize {
        self.successors.len()
    }

    /// Returns the depth of each world.
    pub(super) fn depths(&self) -> Vec<u32> {
        self.graph.ids().map(|id| self.graph.depth_of(id)).collect()
    }

    /// Counts the worlds at each depth.
    pub(super) fn level_sizes(&self) -> Vec<u64> {
        let mut sizes = Vec::new();
        for depth in self.depths() {
            let depth = depth as usize;
            sizes.resize(sizes.len().max(depth + 1), 0);
            sizes[depth] += 1;
        }
        sizes
    }

    /// Returns true if two state spaces are equal except for the row's key.
    pub(super) fn equals_except_key(&self, other: &Self) -> bool {
        self.successors == other.successors
            && self.graph.ids().all(|id| match (self.graph.rows(id), other.graph.rows(id)) {
                (Some(left), Some(right)) => are_equal_except_keys(&left, &right),
                _ => false,
            })
    }

    /// Counts the worlds in which the row does not exist.
    pub(super) fn count_without_row(&self) -> u64 {
        let is_empty = |id: &WorldId| self.graph.rows(*id).is_some_and(|rows| rows.all_rows().next().is_none());
        self.graph.ids().filter(is_empty).count() as u64
    }
}

fn are_equal_except_keys(left: &World, right: &World) -> bool {
    let left = left.all_rows().map(|(entity, row)| (entity, row.state, &row.fields));
    let right = right.all_rows().map(|(entity, row)| (entity, row.state, &row.fields));
    left.eq(right)
}

/// Explores the state space of each row of the bound, several at a time.
pub(super) fn explore_rows(task: &Task) -> Result<Vec<RowStateSpace>, String> {
    let groups = commands_by_row(task);
    task.watch.begin(Stage::Identities, None);
    let bytes_before = bytes_in_use();
    let mut spaces = in_parallel(task.threads, &groups, |commands| {
        // All rows share the memory limit. Each gets what the others have left, or an equal part if the use of memory
        // cannot be measured, in which case `bytes_in_use` is 0.
        let mut task = task.clone();
        task.limits.bytes = Some(match bytes_in_use() {
            0 => task.limits.max_bytes() / groups.len() as u64,
            in_use => task.limits.max_bytes().saturating_sub(in_use.saturating_sub(bytes_before)),
        });
        Ok(explore_row(&task, commands.clone()))
    })?;

    // The check of isolation would repeat an incomplete search, which needs its memory a second time.
    let has_stopped = spaces.iter().any(|space| matches!(space.stop, Some(Stop::Memory | Stop::Violation)));
    if spaces.len() > 1 && !has_stopped {
        check_isolation_of_all(task, &mut spaces)?;
    }
    Ok(spaces)
}

/// Checks each row together with the next one, and the last with the first. Adds the repeated searches to the rows.
fn check_isolation_of_all(task: &Task, spaces: &mut [RowStateSpace]) -> Result<(), String> {
    let indices: Vec<usize> = (0..spaces.len()).collect();
    task.watch.begin(Stage::Independence, None);
    let repeated = in_parallel(task.threads, &indices, |index| {
        check_isolation(task, &spaces[*index], &spaces[(index + 1) % spaces.len()])
    })?;

    for (space, searches) in spaces.iter_mut().zip(repeated) {
        for search in searches {
            space.stop = space.stop.or(search.stop);
            space.repeated_searches.push(search);
        }
    }
    Ok(())
}

/// Groups the commands of the bound by the row that they address.
///
/// If views lag, all commands form one group: the pending updates of a view can depend on the order of commands to
/// different rows, so rows are not independent.
fn commands_by_row(task: &Task) -> Vec<Vec<usize>> {
    if task.subject.lags() {
        return vec![(0..task.commands.len()).collect()];
    }
    let mut groups: BTreeMap<(EntityId, Option<&Value>), Vec<usize>> = BTreeMap::new();
    for (index, (id, input)) in task.commands.iter().enumerate() {
        let command = task.system.command(*id);
        groups.entry((command.entity, input.0[command.key_input].as_ref())).or_default().push(index);
    }
    // Without commands there is still the initial world to explore.
    if groups.is_empty() { vec![Vec::new()] } else { groups.into_values().collect() }
}

/// Applies `work` to each item on several threads, and keeps the order of the results.
fn in_parallel<I: Sync, T: Send>(
    threads: usize,
    items: &[I],
    work: impl Fn(&I) -> Result<T, String> + Sync,
) -> Result<Vec<T>, String> {
    if threads <= 1 {
        return items.iter().map(work).collect();
    }
    let mut results = Vec::new();
    for chunk in items.chunks(threads) {
        let done: Vec<Result<T, String>> = thread::scope(|scope| {
            let running: Vec<_> = chunk.iter().map(|item| scope.spawn(|| work(item))).collect();
            running
                .into_iter()
                .map(|handle| handle.join().unwrap_or_else(|_| Err("a thread panicked".to_owned())))
                .collect()
        });
        results.extend(done);
    }
    results.into_iter().collect()
}

/// Explores the state space of the row that these commands address.
fn explore_row(task: &Task, commands: Vec<usize>) -> RowStateSpace {
    let lockstep = Lockstep::with_rules(task, Arc::new(CompiledRules::compile(&task.system, task.bound)));
    let VisitedStates { worlds, successors } = BreadthFirst::from(&lockstep, task.first_states(), &commands);
    let (graph, stop) = lockstep.finish();
    RowStateSpace { graph, worlds, successors, commands, repeated_searches: Vec::new(), stop }
}

#[cfg(test)]
mod tests {
    use crate::search::independent_rows::row_state_space::*;
    use selvedge_tests::schedules::on_all;

    #[test]
    fn results_keep_their_order_and_the_first_error_is_returned() {
        on_all(|| {
            assert_eq!(in_parallel(2, &[1, 2, 3], |item| Ok(item * 2)), Ok(vec![2, 4, 6]));
            let odd = |item: &i32| if item % 2 == 0 { Ok(*item) } else { Err(format!("{item} is odd")) };
            assert_eq!(in_parallel(3, &[4, 3, 1], odd), Err("3 is odd".to_owned()));
        });
    }
}
