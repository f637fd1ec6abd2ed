//! The search for systems whose rows are related: their commands read or change rows that they do not address.
//!
//! It is a breadth-first search that finds the same worlds in the same order as [`BreadthFirst`](super::BreadthFirst).
//! But a world is a string of bits, and the search looks its steps up instead of executing them.
//!
//! An *identity* is an entity with a key, whether such a row exists or not. Its *content* is the row, if it exists, and
//! the commands in flight to it. A world assigns a content to each identity. A *query* is a command of the bound or a
//! rule, and its *key* is the data on which its answer depends.
//!
//! For example, take a command `Book(1)` that reads and changes only `Booking[1]` and `Seat[1]`. Its key has the
//! contents of these two. The search executes it in the first world in which the booking is absent and the seat is
//! free, and notes which bits flip. In every other world with these two contents, the step is a lookup and an XOR.
//!
//! | module | job |
//! |---|---|
//! | `identities`, `bits`, `worlds`, `parents` | number contents, pack worlds, and keep the visited ones |
//! | `keys`, `probes`, `ground` | derive terms over contents from the declaration |
//! | `terms`, `simplify`, `projections`, `diagram` | evaluate such terms with decision diagrams |
//! | `cache`, `answers`, `execute` | find the answers in a world, and compute those that are missing |
//! | `batch`, `expand`, `new_worlds` | visit many worlds at once, on all threads |
//! | `symmetry` | visit only one of the worlds that differ by swapped keys; then the order is another |
//! | `nearest` | search only for the nearest world with some property |
//! | `reachable` | keep the worlds, to compare changed declarations in them |
//! | `examples` | keep the executed steps, to repeat them with clocks |
//! | `graph`, `result` | provide paths, the graph for liveness checking, and the result |
//!
//! Terms only decide which worlds share an answer; each answer comes from the interpreter and the code under check. The
//! cache assumes that this code reads no more than the declaration says, and `answers` tests that. If the test fails,
//! or the system does not fit for another reason, the engine searches without a cache.
//!
//! An attempt to search can end early at any depth of calls, so the reason travels as an error:
//!
//! | error | handled by | which |
//! |---|---|---|
//! | [`Unfit::Symmetry`] | [`search_all`] | starts again with another use of symmetry reduction |
//! | [`Unfit::NewIdentities`] | [`with_all_identities`] | starts again with the keys that a command has computed |
//! | [`Unfit::System`] | [`with_all_identities`] | gives up |

mod answers;
mod batch;
mod bits;
mod cache;
mod diagram;
mod examples;
mod execute;
mod expand;
mod graph;
mod ground;
mod identities;
mod keys;
mod nearest;
mod new_worlds;
mod parents;
mod probes;
mod projections;
mod reachable;
mod result;
mod simplify;
mod symmetry;
mod terms;
mod worlds;

pub(crate) use examples::{ExampleSearch, ExampleWorld, Examples};
pub use nearest::SearchResult;
pub(crate) use nearest::{Goal, nearest};
pub use reachable::{ReachableRows, StepAt};
pub(crate) use symmetry::{RowSorter, have_same_symmetries};

use crate::explored::Explored;
use crate::limits::Stop;
use crate::progress::Stage;
use crate::state_graph::WorldId;
use crate::task::Task;
use batch::BatchBuffers;
use cache::AnswerCache;
use execute::Executor;
use expand::TallySums;
use graph::PackedEdge;
use identities::{Identities, Packed, RowKey, Unfit, named_rows};
use std::collections::BTreeSet;
use std::ops::Range;
use symmetry::{Reduction, SymmetryMode};
use worlds::VisitedWorlds;

/// The largest number of steps in a batch. The search checks its time and its memory between batches.
const MAX_BATCH_STEPS: usize = 1 << 20;

/// The largest number of worlds. Their numbers have 32 bits, and one batch can find millions.
const MAX_WORLDS: WorldId = WorldId::MAX / 2;

/// The largest number of times that a search begins, to learn the keys that commands compute. Each beginning derives all
/// terms anew, and a counter that names rows would bring only one key each time.
const MAX_ATTEMPTS: usize = 64;

/// The first batch has this many worlds. Early batches are small, because most of their answers are missing, and each
/// world with a missing answer is looked up twice.
const FIRST_BATCH: usize = 4;

/// The number of visited worlds for which a later batch gets one more world.
const VISITED_PER_BATCH_WORLD: usize = 8;

/// A world counts as at least this many steps of a batch, because it takes time and memory of its own.
const MIN_STEPS_PER_WORLD: usize = 64;

/// The result that a search is for. It decides what the search keeps besides its worlds.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Purpose {
    /// The worlds, and paths to them. No liveness rule is checked, so the search keeps no edges.
    Worlds,
    /// A ruling on each rule.
    Rulings,
    /// The rulings, and the [`Examples`].
    Examples,
}

/// Explores a system with related rows. Returns `None` if it does not fit this search.
pub(super) fn explore(task: &Task) -> Option<Result<Explored, String>> {
    let mut mode = SymmetryMode::Undecided;
    search_all(task, Purpose::Rulings, &mut mode).map(|mut search| search.result(mode))
}

/// Visits all worlds. Returns `None` if the system does not fit this search.
///
/// The search starts again whenever it asks for another use of symmetry reduction, and leaves the last one in `mode`.
fn search_all<'a>(task: &'a Task, purpose: Purpose, mode: &mut SymmetryMode) -> Option<RelatedRows<'a>> {
    with_all_identities(task, |keys| {
        loop {
            match RelatedRows::search_once(task, keys, purpose, mode) {
                Err(Unfit::Symmetry(next_mode)) => *mode = next_mode,
                result => return result,
            }
        }
    })
}

/// Repeats a search until it knows all identities. Returns `None` if the system does not fit this search.
fn with_all_identities<T>(task: &Task, mut search: impl FnMut(&BTreeSet<RowKey>) -> Result<T, Unfit>) -> Option<T> {
    // A packed world has no pending updates of views, and the cache cannot tell which inputs a `reads` allows.
    if task.subject.lags() || task.system.commands.iter().any(|command| !command.reads.is_empty()) {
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

/// A search in progress. Its worlds have consecutive numbers, in three parts:
///
/// ```text
/// 0 ...... level.start ...... level.end ...... worlds.len()
///  visited        the rest of       the next level,
///                 this level        as far as it is found
/// ```
///
/// Other modules add methods: `batch` has `visit`, `graph` has `unpacked`, and `symmetry::search` has `new_in_mode`,
/// `fill_class` and `find_real_paths`.
struct RelatedRows<'a> {
    task: &'a Task,
    cache: AnswerCache<'a>,
    worlds: VisitedWorlds,
    /// The number of worlds from which the search has taken all steps. It equals `level.start` until `stop` is set.
    expanded: WorldId,
    /// The steps to other worlds, if a rule needs them.
    edges: Vec<PackedEdge>,
    /// For each expanded world, the end of its steps in `edges`.
    edge_ends: Vec<usize>,
    keeps_edges: bool,
    /// The worlds at the current depth that are yet to be visited.
    level: Range<WorldId>,
    depth: u32,
    counts: TallySums,
    buffers: BatchBuffers,
    /// With symmetry reduction, `worlds` has only representatives.
    reduction: Option<Reduction<'a>>,
    /// The limit that `visit_next_batch` has met. Once it is set, batches take no steps, and only evaluate rules.
    stop: Option<Stop>,
}

impl<'a> RelatedRows<'a> {
    /// Creates a search that has found the first worlds.
    fn new(task: &'a Task, keys: &BTreeSet<RowKey>, purpose: Purpose) -> Result<Self, Unfit> {
        let examples = if purpose == Purpose::Examples { Some(Examples::default()) } else { None };
        let mut executor = Executor::new(task, Identities::new(keys)?, examples);
        let mut worlds = VisitedWorlds::new();
        for world in task.first_states() {
            let known = executor.identities.content_count();
            let rows = task.subject.observe(&world.store).map_err(|_| Unfit::System)?.rows;
            worlds.insert_first(executor.pack(&rows, &world)?.words());
            // The step that produces a content checks its facts and its views. No step has produced those of a first
            // world.
            if executor.identities.content_count() > known {
                executor.check_world(world.store)?;
            }
        }
        worlds.widen(executor.identities.width());
        let keeps_edges = purpose != Purpose::Worlds && executor.rules.needs_edges;
        let cache = AnswerCache::new(executor)?;
        task.watch.begin(Stage::Levels, None);
        task.watch.found(worlds.len().into(), 0);
        Ok(Self {
            task,
            cache,
            level: 0..worlds.len(),
            worlds,
            expanded: 0,
            edges: Vec::new(),
            edge_ends: Vec::new(),
            keeps_edges,
            depth: 0,
            counts: TallySums::default(),
            buffers: BatchBuffers::default(),
            reduction: None,
            stop: None,
        })
    }

    /// Visits all worlds, level by level. After a limit, it still evaluates the rules in those that it has found.
    ///
    /// Fails with [`Unfit::Symmetry`] as soon as the search should use symmetry reduction in another way.
    fn search_once(
        task: &'a Task,
        keys: &BTreeSet<RowKey>,
        purpose: Purpose,
        mode: &mut SymmetryMode,
    ) -> Result<Self, Unfit> {
        // The options may ask for the reduction from the start.
        mode.decide(task, 0);
        let mut search = Self::new_in_mode(task, keys, purpose, mode)?;
        while search.visit_next_batch()? {
            let goes_on = search.stop.is_none() && !search.must_fail_fast();
            if goes_on && mode.decide(task, search.worlds.len()) {
                // The search has become large, so it starts again with the reduction.
                return Err(Unfit::Symmetry(mode.clone()));
            }
        }
        search.find_real_paths()?;
        search.buffers = BatchBuffers::default();
        Ok(search)
    }

    fn executor(&self) -> &Executor<'a> {
        &self.cache.answers.executor
    }

    fn executor_mut(&mut self) -> &mut Executor<'a> {
        &mut self.cache.answers.executor
    }

    /// Visits some more worlds. Returns false if there are none.
    fn visit_next_batch(&mut self) -> Result<bool, Unfit> {
        let task = self.task;
        let found_before = self.worlds.len();
        let expanded_before = self.expanded;
        let has_visited_all = self.level.start == found_before;
        if has_visited_all {
            return Ok(false);
        }
        if self.level.is_empty() {
            // The worlds that the finished level has found form the next one.
            self.level.end = found_before;
            self.depth += 1;
        }

        if self.stop.is_none() {
            self.stop = self.reason_to_stop();
        }
        self.cache.split_large_groups(found_before);
        self.reduction.iter_mut().for_each(Reduction::trim);

        let batch = self.level.start..self.level.start + terms::narrow(self.batch_size());
        self.level.start = batch.end;
        // This appends new successors to `worlds`. Unless `stop` is set, it also moves `expanded` to the batch's end.
        self.visit(batch)?;
        task.watch.found((self.worlds.len() - found_before).into(), self.depth + 1);
        task.watch.expanded((self.expanded - expanded_before).into());
        Ok(true)
    }

    /// Returns the first that applies of: an interruption or the time limit, the limit of memory, that of depth or of
    /// worlds, and a violation.
    fn reason_to_stop(&self) -> Option<Stop> {
        self.task
            .over()
            .or_else(|| self.is_full().then_some(Stop::Memory))
            .or_else(|| self.task.limits.reached(self.depth, self.worlds.len().into()))
            .or_else(|| self.must_fail_fast().then_some(Stop::Violation))
    }

    /// Returns the number of worlds of the next batch. `stop` must be up to date.
    fn batch_size(&self) -> usize {
        let task = self.task;
        let growing = FIRST_BATCH + self.level.start as usize / VISITED_PER_BATCH_WORLD;
        let mut size = growing.min(MAX_BATCH_STEPS / task.commands.len().max(MIN_STEPS_PER_WORLD));
        if let (Some(limit), None) = (task.limits.worlds, self.stop) {
            // The limit applies before each world, so only the last world of a batch may reach it. Without a stop,
            // there are fewer worlds than the limit, so the difference is positive.
            size = size.min((limit - self.worlds.len() as usize) / self.max_successors());
        }
        size.clamp(1, self.level.len())
    }

    /// Returns a positive upper bound on the number of steps from one world. Each command can be executed or issued,
    /// and each command in flight can be executed.
    fn max_successors(&self) -> usize {
        let identities = self.cache.identities();
        // For each entity, `late` has the number of commands that may be in flight to one row.
        let in_flight = identities.all().map(|row| self.task.late[identities.entity(row).0]);
        in_flight.fold(2 * self.task.commands.len() + 1, usize::saturating_add)
    }

    /// Returns true if a rule is violated and the task asks to stop then.
    fn must_fail_fast(&self) -> bool {
        let Executor { rules, findings, .. } = self.executor();
        self.task.limits.fail_fast && findings.keys().any(|key| rules.is_violation(key.rule, key.is_error))
    }

    fn is_full(&self) -> bool {
        let edges = 2 * (size_of_val(&*self.edges) + size_of_val(&*self.edge_ends));
        let bytes =
            self.worlds.bytes() + self.cache.bytes() + edges + self.reduction.as_ref().map_or(0, Reduction::bytes);
        bytes as u64 > self.task.limits.max_bytes() || self.worlds.len() > MAX_WORLDS
    }

    /// Adds everything to the cache that threads need to expand these worlds.
    fn fill(&mut self, ids: impl Iterator<Item = WorldId>) -> Result<(), Unfit> {
        let mut world = self.cache.identities().unpack(&[]);
        for id in ids {
            self.cache.identities().unpack_into(self.worlds.get(id), &mut world);
            if self.reduction.is_some() {
                self.fill_class(id, &world)?;
            } else {
                self.cache.fill(id, &world, self.stop.is_none())?;
            }
        }
        Ok(())
    }

    /// Returns the target and the transition of each step from a world to another.
    fn successors(&mut self, id: WorldId) -> Result<Vec<(Packed, u32)>, Unfit> {
        self.cache.successors(id, &self.unpacked(id))
    }
}
