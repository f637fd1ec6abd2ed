//! The result of a search, in the same form for each engine.
//!
//! An *identity* is an entity with a key, such as `Order[1]`, whether that row exists or not.

use crate::limits::Stop;
use crate::liveness;
use crate::rules::{Builtin, RuleId, RuleResult};
use crate::state_graph::{Cell, StateGraph, Witness};
use crate::task::Task;
use selvedge_spec::ir::{EntityId, MoveId, StateId};
use std::collections::{BTreeMap, BTreeSet};

/// The result of a search.
#[derive(Clone, Debug)]
pub(crate) struct Explored {
    /// The number of distinct worlds, including the initial one.
    pub worlds: u64,
    /// The number of steps executed, including those that changed nothing.
    pub steps: u128,
    /// The length of the longest shortest path.
    pub depth: u32,
    /// The cells covered.
    pub cells: BTreeSet<Cell>,
    /// The moves executed, as index of the entity and move.
    pub moves: BTreeSet<(usize, MoveId)>,
    /// The states in which a row was found, as index of the entity and state.
    pub states: BTreeSet<(usize, StateId)>,
    /// Everything that violates the rule `events_rebuild_rows`, in words.
    pub event_faults: BTreeSet<String>,
    /// The result for each rule, by [`RuleId`].
    pub rule_results: Vec<RuleResult>,
    /// The reason why the search is incomplete, if it is.
    pub stop: Option<Stop>,
    /// The method of the search.
    pub method: Method,
    /// For each identity, its entity and the number of different contents that it had. The report shows them if memory
    /// or time runs out.
    pub contents: Vec<(EntityId, usize)>,
    /// What kept symmetry reduction from swapping all keys, or any, in words. Empty if the search did not try.
    pub symmetry_obstacles: Vec<String>,
}

/// The method by which a search covered all worlds. The report names it with its assumption.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum Method {
    /// Built each world and executed each command in it. Assumes nothing.
    WorldByWorld,
    /// Explored each row alone and enumerated the product of these state spaces, whose sizes are given. Assumes that
    /// rows are independent.
    Exhaustion(Vec<usize>),
    /// Did the same with symmetry reduction: if combinations differ only by swapped identities, only one of them was
    /// enumerated.
    Symmetry {
        /// The sizes of the rows' state spaces.
        sizes: Vec<usize>,
        /// The number of representatives (orbits of the permutations).
        orbits: u64,
    },
    /// Explored each row alone and computed the size of the product without enumerating it. Assumes that rows are
    /// independent.
    Decomposition(Vec<usize>),
    /// Searched world by world, but executed each command only once for each combination of the data that it reads;
    /// this is the number of executions. Assumes that commands read only the data that the declaration names.
    Joined(usize),
    /// Did the same with symmetry reduction: visited one representative of each class of worlds that differ only by
    /// swapped keys or values. Also assumes that the code under check treats these alike.
    Classes {
        /// The number of executions.
        executed: usize,
        /// The number of classes.
        classes: u64,
    },
    /// Searched over zones, each of which stands for many instants. Assumes what the bound says about time.
    Zones(Box<ZoneSummary>),
    /// Searched each group of related entities alone. Assumes that commands read only the data that the declaration names.
    Groups {
        /// The number of worlds of each group, and the method of its search.
        searches: Vec<(u64, Method)>,
        /// What zones have left undecided in any group.
        zones: Box<ZoneSummary>,
    },
}

/// The details of [`Method::Zones`], with everything that the method did not decide.
///
/// A large system is also searched *without clocks*: that search ignores instants, so it has every real run and some
/// more. It can *settle* a rule, which then needs no zones.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct ZoneSummary {
    /// The number of rows that were explored one at a time; at most 1 if all were explored together.
    pub separate_rows: usize,
    /// The reason why some steps were not explored, if any were not. No rule is then proved.
    pub declined: Option<String>,
    /// The rules that are neither proved nor refuted, each with the reason.
    pub open: BTreeMap<RuleId, String>,
    /// Those of them for which zones allow a deciding run.
    pub suspected: BTreeSet<RuleId>,
    /// The reason why an outcome, a move or a state that was not reached may be reachable, if one may be.
    pub open_coverage: Option<String>,
    /// The method of a search without clocks, if the counts are those of that search.
    pub method_without_clocks: Option<Method>,
    /// The number of worlds without clocks, if that search was complete but left something to zones.
    pub worlds_without_clocks: Option<u64>,
    /// The rules that the search without clocks has settled; in `Method::Groups`, those that the search of their own
    /// group has decided. Their verdicts stand even if the whole search is incomplete.
    pub settled: BTreeSet<RuleId>,
    /// True if zones have used symmetry reduction.
    pub has_symmetry: bool,
}

impl ZoneSummary {
    /// Lists the reasons for everything that is not decided, each once.
    #[must_use]
    pub(crate) fn reasons(&self) -> Vec<&str> {
        let mut seen = BTreeSet::new();
        let all = self.declined.iter().chain(self.open.values()).chain(&self.open_coverage);
        all.map(String::as_str).filter(|reason| seen.insert(*reason)).collect()
    }
}

impl Method {
    /// Returns the details of the search with clocks, if there was one.
    pub(crate) fn zones(&self) -> Option<&ZoneSummary> {
        if let Self::Zones(zones) | Self::Groups { zones, .. } = self { Some(zones) } else { None }
    }

    /// Returns the number of representatives that symmetry reduction has explored, if it was used.
    pub(crate) fn orbits(&self) -> Option<u64> {
        match *self.of_counts() {
            Self::Symmetry { orbits, .. } | Self::Classes { classes: orbits, .. } => Some(orbits),
            _ => None,
        }
    }

    /// Returns the method of the search whose worlds a report counts.
    pub(crate) fn of_counts(&self) -> &Self {
        if let Self::Zones(zones) = self { zones.method_without_clocks.as_ref().unwrap_or(self) } else { self }
    }
}

impl Explored {
    /// The result of a search that has not begun.
    pub(crate) fn nothing(rules: usize) -> Self {
        Self {
            worlds: 0,
            steps: 0,
            depth: 0,
            cells: BTreeSet::new(),
            moves: BTreeSet::new(),
            states: BTreeSet::new(),
            event_faults: BTreeSet::new(),
            rule_results: vec![RuleResult::default(); rules],
            stop: None,
            method: Method::WorldByWorld,
            contents: Vec::new(),
            symmetry_obstacles: Vec::new(),
        }
    }

    /// Derives the result from a state graph that contains all worlds, and checks the liveness rules on it.
    ///
    /// # Errors
    /// If the liveness check finds an invalid counterexample.
    pub(crate) fn from_graph(
        task: &Task,
        graph: &StateGraph,
        stop: Option<Stop>,
        method: Method,
    ) -> Result<Self, String> {
        let mut liveness_result = liveness::check(task, &[graph])?;
        let mut rule_result = |rule| {
            if rule == Builtin::RowsComeBack.into() {
                return liveness::check_resettable(task, graph);
            }
            if let Some(rule_result) = liveness_result.rule_results.remove(&rule) {
                return rule_result;
            }

            let record = graph.record(rule);
            let path = |witness: Option<Witness>| witness.map(|witness| graph.path_steps(witness));
            // `unevaluable` is a place at which the rule cannot be evaluated. A report prefers the path to it.
            let shown = record.unevaluable.or(record.decided);
            RuleResult {
                exercised: record.exercised,
                first: shown.and_then(|witness| graph.rows(graph.first_of(witness.world))),
                decided: path(record.decided),
                unevaluable: path(record.unevaluable),
                detail: record.detail.clone(),
                again: None,
            }
        };
        let rule_results = (0..graph.rules()).map(RuleId).map(&mut rule_result).collect();

        Ok(Self {
            worlds: graph.worlds() as u64,
            steps: u128::from(graph.steps),
            depth: graph.depth(),
            cells: graph.cells.clone(),
            moves: graph.moves.clone(),
            states: graph.states.clone(),
            event_faults: graph.event_faults.clone(),
            rule_results,
            stop: stop.or(liveness_result.stop),
            method,
            contents: if matches!(stop, Some(Stop::Memory | Stop::Time)) { graph.contents() } else { Vec::new() },
            symmetry_obstacles: Vec::new(),
        })
    }
}
