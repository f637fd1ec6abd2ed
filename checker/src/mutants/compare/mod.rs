//! Checks whether a mutant is equivalent to the system within a bound.
//!
//! If rows, views and replies are equal after every sequence of commands, no rule can distinguish the two systems,
//! because rules read nothing else.
//!
//! Most faults have no state of their own, so up to its first difference such a mutant has the worlds of the system. If
//! these worlds have been explored in advance, `known_worlds` compares the mutant in them. In every other case a search
//! executes each command on pairs of worlds, one of the *sound* (unchanged) system and one of the mutant.
//!
//! Both go breadth first. If a mutant drops the event of `Ship`, and the shortest path to that is `Place`, `Pay`,
//! `Ship`, the result is a difference at depth 3.

mod known_worlds;

use super::bounds::SurveyBound;
use super::subject::{MutantWorld, MutatedSystem};
use selvedge_engine::__private::progress::Watch;
use selvedge_engine::__private::search::StepAt;
use selvedge_engine::__private::state_graph::WorldId;
use selvedge_engine::__private::subject::Subject;
use selvedge_engine::__private::support::fast_map::Set;
use selvedge_spec::interpret::{World, can_be_sent};

/// The result of a comparison.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) enum ComparisonResult {
    /// Equal in all reachable pairs of worlds.
    Equal { pairs: usize },
    /// The first difference shows after `depth` steps.
    Differs { depth: u32, places: DifferingPlaces },
    /// Equal so far, but there are too many pairs to compare, or more messages than the bound holds, or an interruption
    /// came.
    Unfinished,
}

/// All places in [`SurveyBound::reachable`] at which the first difference shows. Empty after a search over pairs.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(super) struct DifferingPlaces {
    /// The worlds with other views.
    pub(super) worlds: Vec<WorldId>,
    /// The steps with other replies or changes.
    pub(super) steps: Vec<StepAt>,
}

impl DifferingPlaces {
    fn is_empty(&self) -> bool {
        self.worlds.is_empty() && self.steps.is_empty()
    }
}

/// Compares a mutant with the system, with at most this many steps.
pub(super) fn compare(
    within: &SurveyBound,
    mutant: &MutatedSystem,
    max_steps: usize,
    watch: &Watch,
) -> ComparisonResult {
    match within.reachable.as_ref().zip(mutant.suspects()) {
        Some((reachable, suspects)) => known_worlds::compare(within, reachable, mutant, &suspects, max_steps, watch),
        None => compare_pairs(within, mutant, max_steps, watch),
    }
}

/// Searches the product of both systems.
fn compare_pairs(within: &SurveyBound, mutant: &MutatedSystem, max_steps: usize, watch: &Watch) -> ComparisonResult {
    let systems = SystemPair { sound: MutatedSystem::sound(within), mutant };
    let differs = |depth| ComparisonResult::Differs { depth, places: DifferingPlaces::default() };
    let mut level: Vec<_> = within.first_worlds().into_iter().map(WorldPair::with_rows).collect();
    if !level.iter().all(|pair| systems.are_observed_equal(pair)) {
        return differs(0);
    }

    let mut depth = 0;
    let mut seen: Set<_> = level.iter().cloned().collect();
    while !level.is_empty() {
        depth += 1;
        if seen.len().saturating_mul(within.commands.len()) > max_steps {
            return ComparisonResult::Unfinished;
        }

        let mut next = Vec::new();
        for pair in &level {
            if watch.is_interrupted() {
                return ComparisonResult::Unfinished;
            }
            for (command, (id, input)) in within.commands.iter().enumerate() {
                if !can_be_sent(within.system.command(*id), &pair.sound.rows, input) {
                    continue;
                }

                let Some(after) = systems.step(pair, command) else { return differs(depth) };
                if after == *pair || seen.contains(&after) {
                    continue;
                }
                if !systems.are_observed_equal(&after) {
                    return differs(depth);
                }

                seen.insert(after.clone());
                next.push(after);
            }
        }
        level = next;
    }

    if seen.iter().any(|pair| within.has_lost_message(&pair.sound.rows)) {
        return ComparisonResult::Unfinished;
    }
    ComparisonResult::Equal { pairs: seen.len() }
}

/// The worlds of the unchanged system and of the mutant after the same commands.
#[derive(Clone, PartialEq, Eq, Hash)]
struct WorldPair {
    sound: MutantWorld,
    mutant: MutantWorld,
}

impl WorldPair {
    fn with_rows(rows: World) -> Self {
        let world = MutantWorld::new(rows);
        Self { sound: world.clone(), mutant: world }
    }
}

/// The unchanged system and a mutant, which execute in lock-step.
struct SystemPair<'a> {
    sound: MutatedSystem,
    mutant: &'a MutatedSystem,
}

impl SystemPair<'_> {
    /// The worlds after a command; `None` if the replies differ, or one is missing.
    fn step(&self, pair: &WorldPair, command: usize) -> Option<WorldPair> {
        let (sound, expected) = self.sound.step(&pair.sound, command).ok()?;
        let (mutant, reply) = self.mutant.step(&pair.mutant, command).ok()?;
        if expected == reply { Some(WorldPair { sound, mutant }) } else { None }
    }

    fn step_differs(&self, pair: &WorldPair, command: usize) -> bool {
        self.step(pair, command).is_none_or(|after| after.sound != after.mutant)
    }

    fn are_observed_equal(&self, pair: &WorldPair) -> bool {
        match (self.sound.observe(&pair.sound), self.mutant.observe(&pair.mutant)) {
            (Ok(expected), Ok(observed)) => expected == observed,
            _ => false,
        }
    }
}
