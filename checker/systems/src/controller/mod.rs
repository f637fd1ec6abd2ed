//! Checks a controller's closed loop under faults. A controller is code that reads a view of the system and issues
//! commands.
//!
//! ```text
//! declaration with actors + controller -> rows (cached transitions of each row) -> explore (every interleaving)
//!   -> convergence, schedule (final states after faults stop) -> judge, common_rules (rules) -> report
//! ```
//!
//! A controller has to be pure: the same desired state, view and memory give the same decision. A decision is a list of
//! steps, each a list of commands, which are executed one by one on the *generated* store. Between any two commands the
//! environment can change rows, and the controller can crash and lose its memory. A command can also fail: the controller
//! then skips the rest of its step and continues with the next one.
//!
//! ```
//! use selvedge_engine::Options;
//! use selvedge_systems::controller::{Bound, Controller, Decision, Loop, Permits, Step};
//! use selvedge_engine::declaration::Declaration;
//! use selvedge_report::verdict::Verdict;
//! use selvedge_model::container::*;
//!
//! /// Keeps one container called "c" running.
//! struct Keeper;
//!
//! impl Controller for Keeper {
//!     type Store = Containers;
//!     type Wanted = ();
//!     type Memory = ();
//!
//!     fn observe(&self, (): &(), listed: &Containers, (): &()) -> Decision<Self> {
//!         let id = ContainerId::new("c");
//!         let start = Command::StartContainer(StartContainer { id: id.clone(), built: true });
//!         let create = Command::CreateContainer(CreateContainer {
//!             id: id.clone(),
//!             workload: WorkloadId::new("w"),
//!             replica: 0,
//!             image: ImageRef::new("i"),
//!             version: Version::new("1"),
//!         });
//!         let steps = match listed.view().next() {
//!             None => vec![Step::new("start", [create, start])],
//!             Some(row) if row.healthy || row.state == ContainerState::Starting => Vec::new(),
//!             Some(_) => vec![Step::new("restart", [Command::RestartContainer(RestartContainer { id })]).on("c")],
//!         };
//!         Decision { steps, memory: (), breaks: None }
//!     }
//! }
//!
//! let declaration = Declaration::parse("container.rs", SOURCE, false).expect("it is sound");
//! let id = || ContainerId::new("c");
//! let kept = Loop {
//!     controller: Keeper,
//!     agent: "agent",
//!     carries_on: &["engine"],
//!     first: Vec::new(),
//!     others: vec![
//!         Command::Crash(Crash { id: id() }),
//!         Command::RemoveByHand(RemoveByHand { id: id() }),
//!         Command::BecomeHealthy(BecomeHealthy { id: id() }),
//!     ],
//!     wanted: vec![("one container".to_owned(), ())],
//!     parts: None,
//!     goal: |_: &(), listed: &Containers| listed.view().any(|row| row.healthy),
//!     rounds: 1,
//!     permits: Permits::NONE,
//!     claims: Vec::new(),
//!     bound: Bound { name: "one", says: "One container.", faults: None, stale: false },
//! };
//! let report = kept.check(&declaration, &Options::default()).unwrap_or_else(|refused| panic!("{}", refused.message));
//! let verdict = |name| report.rules.iter().find(|rule| rule.name == name).map(|rule| rule.verdict);
//! assert_eq!(verdict("eventually_stable"), Some(Verdict::Holds));
//! // This controller does not count restarts, so it restarts a crashing container forever.
//! assert_eq!(verdict("repairs_without_bound"), Some(Verdict::Violated));
//! ```

mod acts;
mod begins;
mod common_rules;
mod convergence;
mod explore;
mod identity;
mod interruptions;
mod judge;
mod parts;
mod plans;
mod projection;
pub mod reconcile;
mod render;
mod replay;
mod report;
mod resources;
mod rows;
mod rules;
mod schedule;
mod validation;
mod world;

pub use parts::{AllMet, Met, Parts, Tried};
pub use rules::{Claim, ClaimedFrom, Moment, Permits, Seen};

use selvedge::Store;
use std::fmt::Debug;
use std::hash::Hash;

/// Pure code that reads rows and decides which commands to issue.
pub trait Controller: Sized {
    /// The generated store on which its commands are executed.
    type Store: Store;
    /// The desired state.
    type Wanted: Debug;
    /// The state that the controller keeps between rounds and loses in a crash. It is part of the world.
    type Memory: Clone + Default + Eq + Hash + Debug;

    /// Decides one round. `listed` holds only the rows that the system's first view shows.
    fn observe(&self, wanted: &Self::Wanted, listed: &Self::Store, memory: &Self::Memory) -> Decision<Self>;

    /// Returns whether the other actor certainly issues this command once faults stop. The controller is not expected
    /// to wait for a command that may never come. `row` is a store with only the command's row.
    fn is_sure(&self, row: &Self::Store, command: &CommandOf<Self>) -> bool {
        let _ = (row, command);
        true
    }

    /// The exclusive resources that a row holds, such as a port of the host. A command fails if it would make a second
    /// row hold one of them. `row` is a store with only that row, or empty.
    fn holds(&self, row: &Self::Store) -> Vec<String> {
        let _ = row;
        Vec::new()
    }
}

/// A command of a controller.
pub type CommandOf<C> = <<C as Controller>::Store as Store>::Command;

/// A controller's decision in one round.
#[derive(Clone, Debug)]
pub struct Decision<C: Controller> {
    /// The steps, in the order of their execution.
    pub steps: Vec<Step<CommandOf<C>>>,
    /// The controller's memory from now on.
    pub memory: C::Memory,
    /// A description of the first of the controller's own rules that this decision breaks.
    pub breaks: Option<String>,
}

/// One step of a plan. Each command needs the success of the one before it.
#[derive(Clone, Debug)]
pub struct Step<K> {
    /// A description of the step, such as `roll w/0 (a)`.
    pub says: String,
    /// The identity of the listed row that the step addresses, as text; `None` if the step makes a new row.
    pub row: Option<String>,
    /// True if the step ends that row.
    pub ends: bool,
    /// The commands, in order.
    pub commands: Vec<K>,
}

impl<K> Step<K> {
    /// A step that addresses no listed row.
    #[must_use]
    pub fn new(says: impl Into<String>, commands: impl Into<Vec<K>>) -> Self {
        Self { says: says.into(), row: None, ends: false, commands: commands.into() }
    }

    /// The same step for this row.
    #[must_use]
    pub fn on(self, row: impl Into<String>) -> Self {
        Self { row: Some(row.into()), ..self }
    }

    /// The same step, marked as ending its row.
    #[must_use]
    pub fn ending(self) -> Self {
        Self { ends: true, ..self }
    }
}

/// The limits of a check.
#[derive(Clone, Debug)]
pub struct Bound {
    /// The name.
    pub name: &'static str,
    /// A description for reports.
    pub says: &'static str,
    /// The maximum number of faults on a path: changes by the environment and failing commands. `None` allows any number.
    pub faults: Option<u8>,
    /// Allows a round to work on the listing of the previous round.
    pub stale: bool,
}

/// A controller, its environment, and the rules to check.
pub struct Loop<C: Controller> {
    /// The controller.
    pub controller: C,
    /// The actor of the declaration that issues the controller's commands.
    pub agent: &'static str,
    /// The actors that finish unfinished work after faults stop.
    pub carries_on: &'static [&'static str],
    /// Commands executed before the first round.
    pub first: Vec<CommandOf<C>>,
    /// Commands that the other actors may issue at any time.
    pub others: Vec<CommandOf<C>>,
    /// The desired states, each with its name. The first one is the initial one; any other may replace it at any time.
    /// With several parts, the states are grouped by part, and each part has the same number of them.
    pub wanted: Vec<(String, C::Wanted)>,
    /// The independent parts to explore one by one; `None` explores the loop as a whole.
    pub parts: Option<Parts<C>>,
    /// Returns whether the listed rows satisfy the desired state.
    pub goal: fn(&C::Wanted, &C::Store) -> bool,
    /// The maximum number of rounds before the goal holds after faults stop, if unfinished work ends between two rounds.
    pub rounds: u16,
    /// The hazards that are permitted, and the worlds in which the rules still apply.
    pub permits: Permits<C>,
    /// Claims in addition to the rules for every loop.
    pub claims: Vec<Claim<C>>,
    /// The limits of the check.
    pub bound: Bound,
}
