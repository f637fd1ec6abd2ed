//! Breadth-first search by stateright's model checker, as a reference for our own searches.
//!
//! Only the order of the search is stateright's. [`Lockstep`] evaluates the rules, because stateright reports success
//! where a limit ended its search or nothing was checked, and the last counterexample instead of the first. It runs on
//! one thread, so that it finds the nearest worlds first.

use crate::explored::{Explored, Method};
use crate::progress::Stage;
use crate::state_graph::{Action, SystemState};
use crate::step::Lockstep;
use crate::task::Task;
use stateright::{Checker, Model, Property};
use std::sync::Arc;

/// The engine `stateright`.
#[derive(Clone, Copy, Debug, Default)]
pub(crate) struct Stateright;

/// Presents a [`Lockstep`] as a model of stateright.
struct Adapter {
    lockstep: Arc<Lockstep>,
    first: Vec<SystemState>,
    /// The indices of all commands.
    commands: Vec<usize>,
}

impl Model for Adapter {
    type State = SystemState;
    type Action = Action;

    fn init_states(&self) -> Vec<Self::State> {
        self.first.iter().for_each(|world| self.lockstep.start_at(world));
        self.first.clone()
    }

    fn actions(&self, world: &Self::State, actions: &mut Vec<Action>) {
        if self.lockstep.may_expand(world) {
            actions.extend(self.lockstep.actions(world, &self.commands));
        }
    }

    fn next_state(&self, world: &Self::State, action: Action) -> Option<Self::State> {
        self.lockstep.step(world, action)
    }

    fn properties(&self) -> Vec<Property<Self>> {
        // stateright ends its search as soon as it has decided every property, so one must stay undecided.
        vec![Property::always("the search goes on", |_, _| true)]
    }
}

impl Stateright {
    /// Searches a system without time.
    pub(crate) fn search(task: &Task) -> Result<Explored, String> {
        task.watch.begin(Stage::Worlds, None);
        let lockstep = Arc::new(Lockstep::new(task));
        let adapter = Adapter {
            lockstep: Arc::clone(&lockstep),
            first: task.first_states().collect(),
            commands: (0..task.commands.len()).collect(),
        };
        let checker = adapter.checker().threads(1).spawn_bfs().join();
        let (graph, stop) = lockstep.finish();
        let theirs = checker.unique_state_count();
        let ours = graph.worlds();
        if theirs != ours {
            // stateright compares worlds by a 64-bit hash, the state graph by equality.
            let message = "two worlds share a fingerprint";
            return Err(format!("stateright counts {theirs} worlds and there are {ours}: {message}"));
        }
        Explored::from_graph(task, &graph, stop, Method::WorldByWorld)
    }
}
