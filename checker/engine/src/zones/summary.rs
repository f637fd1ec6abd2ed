//! The result of a check with zones.

use super::ZoneCheck;
use super::branch::Observation;
use crate::limits::Stop;
use crate::report::{coverage, is_merged, is_overflow};
use crate::rules::{RuleId, RuleRef, TimerRule};
use crate::search::{Explored, Method};
use crate::state_graph::Cell;
use selvedge_spec::ir::{MoveId, StateId};
use std::collections::{BTreeMap, BTreeSet};

/// The details of [`Method::Zones`], with everything that the method did not decide.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct ZoneSummary {
    /// The number of rows that were explored one at a time; at most 1 if all were explored together.
    pub separate_rows: usize,
    /// The reason why some steps were not explored, if any were not. No rule is then proved.
    pub declined: Option<String>,
    /// The rules that are neither proved nor refuted, each with the reason.
    pub open: BTreeMap<RuleId, String>,
    /// The reason why an outcome, a move or a state that was not reached may be reachable, if one may be.
    pub open_coverage: Option<String>,
}

impl ZoneSummary {
    /// Lists the reasons for everything that is not decided, each once.
    #[must_use]
    pub fn reasons(&self) -> Vec<&str> {
        let mut seen = BTreeSet::new();
        let all = self.declined.iter().chain(self.open.values()).chain(&self.open_coverage);
        all.map(String::as_str).filter(|reason| seen.insert(*reason)).collect()
    }
}

/// The cells, moves and states that real runs have reached.
#[derive(Default)]
struct ReachedItems {
    cells: BTreeSet<Cell>,
    moves: BTreeSet<(usize, MoveId)>,
    states: BTreeSet<(usize, StateId)>,
}

impl ZoneCheck<'_> {
    fn reached(&self) -> ReachedItems {
        let mut reached = ReachedItems::default();
        for observation in &self.confirmed.observations {
            match *observation {
                Observation::Cell(cell) => reached.cells.insert(cell),
                Observation::Move(entity, taken) => reached.moves.insert((entity, taken)),
                Observation::State(entity, state) => reached.states.insert((entity, state)),
                Observation::Decides(_) | Observation::Fails(_) | Observation::Exercises(_) => false,
            };
        }
        reached
    }

    /// Returns true if real runs have reached everything that the rules about coverage ask for.
    pub(super) fn is_covered(&self) -> bool {
        let ReachedItems { cells, moves, states } = self.reached();
        let all = coverage(&self.task.system, &cells, &moves, &states);
        [all.outcomes, all.moves, all.states, all.cells].iter().all(|share| share.missing.is_empty())
    }

    /// Returns the result. A rule stays open if zones showed something about it that no real run did.
    pub(super) fn finish(mut self) -> Explored {
        let system = &self.task.system;
        let is_covered = self.is_covered();
        let ReachedItems { cells, moves, states } = self.reached();
        let real = &self.confirmed.observations;
        let is_beyond_bound = |entity, state| is_overflow(system, entity, state) || is_merged(system, entity, state);
        for (observation, reason) in self.doubts.into_iter().filter(|(observation, _)| !real.contains(observation)) {
            match observation.rule() {
                // Unless zones exclude that a message is lost, they prove nothing.
                None if matches!(observation, Observation::State(entity, state) if is_beyond_bound(entity, state)) => {
                    self.summary.declined.get_or_insert(reason);
                }
                Some(rule) => drop(self.summary.open.entry(rule).or_insert(reason)),
                None if is_covered => {}
                None => drop(self.summary.open_coverage.get_or_insert(reason)),
            }
        }
        let mut rulings = self.confirmed.rulings;
        for (rule, ruling) in (0..).map(RuleId).zip(&mut rulings) {
            let declared = match rule.rule() {
                RuleRef::Declared(index) if TimerRule::of(system, rule).is_none() => Some(&system.rules[index]),
                RuleRef::Declared(_) | RuleRef::Builtin(_) => None,
            };
            let is_search = declared.is_some_and(|rule| crate::rules::Kind::from(rule.kind).is_search());
            if ruling.meaningless.is_some() || (ruling.decided.is_some() && !is_search) {
                self.summary.open.remove(&rule);
            }
            // Only a real run exercises a declared rule. An open built-in rule must not count as one without instances.
            let is_real = real.contains(&Observation::Exercises(rule));
            let is_listed = declared.is_none() && (ruling.decided.is_some() || self.summary.open.contains_key(&rule));
            let zones = if is_real || declared.is_none() { self.exercised[rule.0].min(self.zones) } else { 0 };
            ruling.exercised = zones.max(u64::from(is_real || is_listed));
        }
        Explored {
            worlds: self.zones,
            steps: self.steps.into(),
            depth: self.depth,
            cells,
            moves,
            states,
            event_faults: self.confirmed.event_faults,
            rulings,
            stop: self.stop.or_else(|| (!self.summary.reasons().is_empty()).then_some(Stop::Undecided)),
            method: Method::Zones(Box::new(self.summary)),
            contents: Vec::new(),
            symmetry_obstacles: Vec::new(),
            sliced: None,
        }
    }
}
