//! Checks whether a mutant is equivalent to the system within a bound.
//!
//! If rows, views and replies are equal after every sequence of commands, no rule can distinguish the two systems,
//! because rules read nothing else.
//!
//! Most faults have no state of their own. Up to its first difference, such a mutant has the worlds of the system, which
//! are explored once for all mutants if rows are related. Otherwise a search executes every command on pairs of worlds,
//! one of each system.

use super::bounds::BoundedSystem;
use super::subject::{MutantWorld, MutatedSystem, Suspects};
use selvedge_engine::progress::Watch;
use selvedge_engine::search::{ReachableRows, StepAt};
use selvedge_engine::state_graph::WorldId;
use selvedge_engine::subject::Subject;
use selvedge_engine::support::fast_map::Set;
use selvedge_spec::interpret::can_be_sent;
use std::collections::BTreeSet;

/// The result of a comparison.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) enum ComparisonResult {
    /// Equal in all reachable pairs of worlds; there are this many.
    Equal(usize),
    /// The first difference shows after this many steps.
    Differs(u32, DifferingPlaces),
    /// Equal so far, but there are too many pairs to compare, or more messages than the bound holds, or an interruption came.
    TooMany,
}

/// All places in [`BoundedSystem::reachable`] at which the first difference shows. Empty after a search over pairs.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(super) struct DifferingPlaces {
    /// The worlds with other views.
    pub(super) worlds: Vec<WorldId>,
    /// The steps with other replies or changes.
    pub(super) steps: Vec<StepAt>,
}

/// Compares a mutant with the system, with at most this many steps.
pub(super) fn compare(within: &BoundedSystem, mutant: &MutatedSystem, most: usize, watch: &Watch) -> ComparisonResult {
    match within.reachable.as_ref().zip(mutant.suspects()) {
        Some((reachable, suspects)) => compare_in_worlds(within, reachable, (mutant, &suspects), most, watch),
        None => compare_pairs(within, mutant, most, watch),
    }
}

fn compare_in_worlds(
    within: &BoundedSystem,
    reachable: &ReachableRows,
    (mutant, suspects): (&MutatedSystem, &Suspects<'_>),
    mut most: usize,
    watch: &Watch,
) -> ComparisonResult {
    let sound = &MutatedSystem::sound(within);
    let pair = |id| {
        let world = MutatedSystem::world(reachable.rows(id));
        (world.clone(), world)
    };
    let differs = |pair: &_, command| step(sound, mutant, pair, command).is_none_or(|(left, right)| left != right);

    let (deciding, suspected) = match suspects {
        Suspects::Declared(system) => (Some(reachable.deciding_steps(system)), None),
        Suspects::Command(command) => (None, Some(*command)),
    };
    let mut deciding = deciding.into_iter().flatten().peekable();
    let suspected = (0..within.commands.len()).filter(|index| Some(within.commands[*index].0) == suspected);
    let suspected: BTreeSet<usize> = suspected.collect();
    let has_other_views = !mutant.has_views_of(sound);

    let (mut found, mut depth) = (DifferingPlaces::default(), 0);
    for level in reachable.levels() {
        let worlds = || level.clone().take_while(|_| !watch.is_interrupted());
        if has_other_views {
            found.worlds.extend(worlds().filter(|id| !are_observed_equal(sound, mutant, &pair(*id))));
        }
        // Steps that differ were found in the level before and lead to this one, so `depth` fits them too.
        if found != DifferingPlaces::default() {
            break;
        }

        // No earlier level has a difference, so a command that differs in this one does so in a deciding step.
        let mut commands = suspected.clone();
        while let Some((id, command)) = deciding.next_if(|(id, _)| *id < level.end && !watch.is_interrupted()) {
            if !commands.contains(&command) && differs(&pair(id), command) {
                commands.insert(command);
            }
        }

        let Some(left) = most.checked_sub(level.len() * suspected.len()) else { return ComparisonResult::TooMany };
        for id in worlds().take_while(|_| !commands.is_empty()) {
            let pair = pair(id);
            found
                .steps
                .extend(commands.iter().filter(|command| differs(&pair, **command)).map(|command| (id, *command)));
        }
        (most, depth) = (left, depth + 1);
    }

    if watch.is_interrupted() {
        ComparisonResult::TooMany
    } else if found != DifferingPlaces::default() {
        ComparisonResult::Differs(depth, found)
    } else if reachable.is_complete() {
        ComparisonResult::Equal(reachable.levels().iter().map(ExactSizeIterator::len).sum())
    } else {
        ComparisonResult::TooMany
    }
}

fn compare_pairs(within: &BoundedSystem, mutant: &MutatedSystem, most: usize, watch: &Watch) -> ComparisonResult {
    let (sound, commands) = (&MutatedSystem::sound(within), within.commands.len());
    let differs = |depth| ComparisonResult::Differs(depth, DifferingPlaces::default());
    let first = within.first_worlds().into_iter().map(MutatedSystem::world);
    let (mut level, mut depth) = (first.map(|world| (world.clone(), world)).collect::<Vec<_>>(), 0);
    if !level.iter().all(|pair| are_observed_equal(sound, mutant, pair)) {
        return differs(0);
    }
    let mut seen: Set<_> = level.iter().cloned().collect();
    while !level.is_empty() {
        depth += 1;
        if seen.len().saturating_mul(commands) > most {
            return ComparisonResult::TooMany;
        }
        let mut next = Vec::new();
        for pair in &level {
            if watch.is_interrupted() {
                return ComparisonResult::TooMany;
            }
            for (command, (id, input)) in within.commands.iter().enumerate() {
                if !can_be_sent(within.system.command(*id), &pair.0.rows, input) {
                    continue;
                }
                let Some(after) = step(sound, mutant, pair, command) else { return differs(depth) };
                if after != *pair && !seen.contains(&after) {
                    if !are_observed_equal(sound, mutant, &after) {
                        return differs(depth);
                    }
                    seen.insert(after.clone());
                    next.push(after);
                }
            }
        }
        level = next;
    }

    if seen.iter().any(|(world, _)| within.has_lost_message(&world.rows)) {
        return ComparisonResult::TooMany;
    }
    ComparisonResult::Equal(seen.len())
}

/// The pair of worlds after a command; `None` if the replies differ.
fn step(
    sound: &MutatedSystem,
    mutant: &MutatedSystem,
    pair: &(MutantWorld, MutantWorld),
    command: usize,
) -> Option<(MutantWorld, MutantWorld)> {
    let (left, reply) = sound.step(&pair.0, command).ok()?;
    let (right, other) = mutant.step(&pair.1, command).ok()?;
    (reply == other).then_some((left, right))
}

fn are_observed_equal(sound: &MutatedSystem, mutant: &MutatedSystem, pair: &(MutantWorld, MutantWorld)) -> bool {
    match (sound.observe(&pair.0), mutant.observe(&pair.1)) {
        (Ok(left), Ok(right)) => left == right,
        _ => false,
    }
}
