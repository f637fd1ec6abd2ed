//! The search for systems whose rows are related: their commands read or change rows that they do not address.
//!
//! It is a breadth-first search that finds the same worlds in the same order as [`BreadthFirst`](super::BreadthFirst).
//! But a world is a string of bits, and the search looks its steps up instead of executing them.
//!
//! # An example
//!
//! Take a command `Book(1)` that reads and changes only `Booking[1]` and `Seat[1]`. The search executes it in the first
//! world in which the booking is absent and the seat is free, and notes which bits flip. In every other world that
//! agrees in these two rows, the step is a lookup and an XOR.
//!
//! # Worlds
//!
//! An *identity* is an entity with a key, such as `Seat[1]`, whether its row exists or not. Its *content* in a world is
//! its row, if there is one, and the commands in flight to it. Contents are numbered, and a *packed* world has the
//! number for each identity as bits, in a few words.
//!
//! # Answers
//!
//! A *query* is a command of the bound, a rule or a view's filter, and has an *answer* in each world. That of a command
//! has its step as a *transition*: the bits that it flips. The world after the step is its *target*.
//!
//! A *term* is an expression over contents, without inputs and quantifiers. It is evaluated one identity at a time, and
//! what remains of it once some contents are known is a *residual*. The *key* of a query, or cache key, is the term
//! that decides its answer according to the declaration. For `Book(1)`, it has the contents of the booking and the
//! seat. For the guard `Shelf[1].stock > 0`, it has only whether that holds, so the stocks 1 and 2 share an answer.
//!
//! Terms only decide which worlds share an answer; each answer comes from the interpreter and the code under check. The
//! cache assumes that this code reads no more than the declaration says, and `answers` tests that. For example, it
//! executes the code again for each new value of a *probe*: further data that faulty code might read, such as the stock
//! itself. If the test fails, or the system does not fit for another reason, the engine searches without a cache.
//!
//! # Threads
//!
//! A *batch* is some consecutive worlds of one level, which all threads expand together. A *chunk* is the part of a
//! batch that one thread expands. A *shard* is a part of the hash table of visited worlds.
//!
//! # Modules
//!
//! | module | job |
//! |---|---|
//! | `attempts`, `unfit`, `levels` | start the search, again if it has to, and advance it within its limits |
//! | `identities`, `content_set`, `layout`, `bits` | number contents, and pack worlds |
//! | `worlds`, `shard`, `parents`, `edges` | keep the visited worlds, and the steps between them |
//! | `keys`, `probes`, `ground`, `writes` | derive terms over contents from the declaration |
//! | `terms`, `simplify`, `residual`, `projections`, `diagram` | evaluate such terms with decision diagrams |
//! | `cache`, `answers`, `execute` | find the answers in a world, and compute those that are missing |
//! | `transitions`, `tally`, `findings` | the parts of an answer |
//! | `batch`, `threads`, `expand`, `chunk`, `new_worlds`, `numbering` | visit many worlds at once, on all threads |
//! | `symmetry` | visit only one of the worlds that differ by swapped keys; then the order is another |
//! | `nearest` | search only for the nearest world with some property |
//! | `reachable` | keep the worlds, to compare changed declarations in them |
//! | `examples` | keep the executed steps, to repeat them with clocks |
//! | `graph`, `result` | provide paths, the graph for liveness checking, and the result |

mod answers;
mod attempts;
mod batch;
mod bits;
mod cache;
mod chunk;
mod content_set;
mod diagram;
mod edges;
mod examples;
mod execute;
mod expand;
mod findings;
mod graph;
mod ground;
mod identities;
mod keys;
mod layout;
mod levels;
mod nearest;
mod new_worlds;
mod numbering;
mod parents;
mod probes;
mod projections;
mod reachable;
mod residual;
mod result;
mod shard;
mod simplify;
mod symmetry;
mod tally;
mod terms;
mod threads;
mod transitions;
mod unfit;
mod worlds;
mod writes;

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
use attempts::{FinishedSearch, search_all};
use batch::BatchBuffers;
use cache::AnswerCache;
use edges::EdgeLists;
use execute::Executor;
use identities::{Identities, RowKey};
use std::collections::BTreeSet;
use std::ops::Range;
use symmetry::{Reduction, SymmetryMode};
use tally::TallySums;
use unfit::Unfit;
use worlds::VisitedWorlds;

/// The result that a search is for. It decides what the search keeps besides its worlds.
#[derive(Clone, Copy, PartialEq, Eq)]
enum WantedResult {
    /// The worlds, and paths to them. No liveness rule is checked, so the search keeps no edges.
    Worlds,
    /// A result on each rule.
    RuleResults,
    /// The results, and the [`Examples`].
    Examples,
}

/// Explores a system with related rows. Returns `None` if it does not fit this search.
pub(super) fn explore(task: &Task) -> Option<Result<Explored, String>> {
    let FinishedSearch { mut search, symmetry } = search_all(task, WantedResult::RuleResults, SymmetryMode::Undecided)?;
    Some(search.result(symmetry))
}

/// A search in progress. `attempts` starts it, `levels` advances it, and `result` ends it.
struct RelatedRows<'a> {
    task: &'a Task,
    cache: AnswerCache<'a>,
    worlds: VisitedWorlds,
    /// The number of worlds from which the search has taken all steps. It equals `level.start` until `stop` is set.
    expanded: WorldId,
    /// The steps to other worlds, if a rule needs them.
    edges: Option<EdgeLists>,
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
    /// Creates a search that has found the first worlds. `row_keys` become its identities.
    fn new(task: &'a Task, row_keys: &BTreeSet<RowKey>, purpose: WantedResult) -> Result<Self, Unfit> {
        let examples = if purpose == WantedResult::Examples { Some(Examples::default()) } else { None };
        let mut executor = Executor::new(task, Identities::new(row_keys)?, examples);
        let worlds = first_worlds(&mut executor)?;
        let keeps_edges = purpose != WantedResult::Worlds && executor.rules.needs_edges;
        let cache = AnswerCache::new(executor)?;

        task.watch.begin(Stage::Levels, None);
        task.watch.found(worlds.len().into(), 0);
        Ok(Self {
            task,
            cache,
            level: 0..worlds.len(),
            worlds,
            expanded: 0,
            edges: if keeps_edges { Some(EdgeLists::default()) } else { None },
            depth: 0,
            counts: TallySums::default(),
            buffers: BatchBuffers::default(),
            reduction: None,
            stop: None,
        })
    }

    fn executor(&self) -> &Executor<'a> {
        self.cache.executor()
    }

    fn executor_mut(&mut self) -> &mut Executor<'a> {
        self.cache.executor_mut()
    }
}

/// Packs and checks the worlds in which the bound starts.
fn first_worlds(executor: &mut Executor<'_>) -> Result<VisitedWorlds, Unfit> {
    let task = executor.task;
    let mut worlds = VisitedWorlds::new();
    for world in task.first_states() {
        let contents_before = executor.identities.content_count();
        let rows = task.subject.observe(&world.store).map_err(|_| Unfit::System)?.rows;
        worlds.insert_first(executor.pack(&rows, &world)?.words());

        // The facts and the views of a new content are checked by the step that produces it, but here there is no step.
        if executor.identities.content_count() > contents_before {
            executor.check_world(world.store)?;
        }
    }
    worlds.widen(executor.identities.width());
    Ok(worlds)
}
