//! A search that remembers where it has executed steps, so that they can be repeated with clocks.
//!
//! A large system with time is first searched without its clocks (`zones::without_clocks`). That search executes a
//! command in few worlds, and takes all its other steps from a cache. It keeps these worlds, and some *examples* for
//! each observation: if it reaches the state `Paid`, a run with real instants is then sought along the path to such a
//! world.

use super::identities::Packed;
use super::symmetry::SymmetryMode;
use super::{RelatedRows, WantedResult};
use crate::explored::Explored;
use crate::rules::{RuleId, RuleRef};
use crate::search::Observation;
use crate::search::related_rows::attempts::{FinishedSearch, search_all};
use crate::search::related_rows::layout::Unpacked;
use crate::state_graph::{PathStep, StateGraph};
use crate::task::Task;
use selvedge_spec::interpret::{Value, World};
use selvedge_spec::ir::EntityId;
use std::collections::BTreeMap;
use std::sync::Arc;

/// The maximum number of worlds that are kept for one observation.
const MAX_EXAMPLES: usize = 8;

/// A world of the search.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) struct ExampleWorld(Packed);

/// The worlds in which a search has done more than look up its cache.
#[derive(Default)]
pub(crate) struct Examples {
    /// The indices of the commands that were executed in each world. The list is empty if only the views were read.
    pub(crate) executed: BTreeMap<ExampleWorld, Vec<usize>>,
    /// The first worlds that cover an item or exercise a declared rule, themselves or by a step.
    pub(crate) observed: BTreeMap<Observation, Vec<ExampleWorld>>,
}

impl Examples {
    /// Notes that a command was executed in a world.
    pub(super) fn note_command(&mut self, world: &Unpacked, command: usize) {
        self.executed.entry(ExampleWorld(world.packed())).or_default().push(command);
    }

    /// Notes that the views of a world were read.
    pub(super) fn note_views(&mut self, world: &Unpacked) {
        self.executed.entry(ExampleWorld(world.packed())).or_default();
    }

    pub(super) fn observe(&mut self, world: &Unpacked, observation: Observation) {
        let known = self.observed.entry(observation).or_default();
        if known.len() < MAX_EXAMPLES && known.last().is_none_or(|last| last.0 != world.packed()) {
            known.push(ExampleWorld(world.packed()));
        }
    }

    /// Notes what the steps from a world show.
    pub(super) fn observe_steps(&mut self, world: &Unpacked, steps: &StateGraph) {
        let declared = (0..steps.rules()).map(RuleId).filter(|rule| matches!(rule.rule(), RuleRef::Declared(_)));
        let exercised = declared.filter(|rule| steps.record(*rule).exercised > 0).map(Observation::Exercises);
        Observation::coverage_of(steps).chain(exercised).for_each(|observation| self.observe(world, observation));
    }
}

/// The visited worlds of a search that has ended.
pub(crate) struct ExampleSearch<'a>(RelatedRows<'a>);

impl<'a> ExampleSearch<'a> {
    /// Explores a system. Returns `None` if it does not fit this search.
    ///
    /// # Errors
    /// If the search contradicts itself.
    pub(crate) fn run(task: &'a Task) -> Result<Option<(Self, Explored, Examples)>, String> {
        let finished = search_all(task, WantedResult::Examples, SymmetryMode::Undecided);
        let Some(FinishedSearch { mut search, symmetry }) = finished else { return Ok(None) };

        let explored = search.result(symmetry)?;
        let examples = search.executor_mut().examples.take().unwrap_or_default();
        Ok(Some((Self(search), explored, examples)))
    }

    pub(crate) fn rows(&self, world: &ExampleWorld) -> World {
        let identities = self.0.cache.identities();
        identities.rows(&self.0.task.system, &identities.unpack(world.0.words()))
    }

    /// Iterates over the keys that have a row in some world.
    pub(crate) fn keys(&self) -> impl Iterator<Item = &(EntityId, Value)> {
        let identities = self.0.cache.identities();
        // The count includes the absence of the row, which every key has.
        let used = identities.all().filter(|identity| identities.contents_of(*identity) > 1);
        used.map(|identity| identities.key(identity))
    }

    /// Returns the first rows and the steps of a shortest path to a world, or to one that differs by swapped keys.
    pub(crate) fn path_to(&mut self, world: &ExampleWorld) -> Option<(Arc<World>, Vec<PathStep>)> {
        let search = &mut self.0;
        let path = if search.reduction.is_some() {
            search.real_path_to_class(&world.0)?
        } else {
            search.shortest_path(search.worlds.find(world.0.words())?)?
        };

        let first = path.first().map_or_else(|| Arc::new(self.rows(world)), |step| Arc::clone(&step.before));
        Some((first, path))
    }
}
