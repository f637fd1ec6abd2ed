//! Checks whether a mutant is equivalent to the system within a bound.
//!
//! The search executes every command on pairs of worlds, one of each system, starting from the initial ones. If rows,
//! views and replies are equal in every reachable pair, no rule can distinguish the two systems, because rules read
//! nothing else.

use super::subject::{MutantWorld, MutatedSystem};
use selvedge_engine::progress::Watch;
use selvedge_engine::subject::Subject;
use selvedge_engine::support::fast_map::Set;

/// The result of a comparison.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum ComparisonResult {
    /// Equal in all reachable pairs of worlds; there are this many.
    Equal(usize),
    /// The first difference shows after this many steps.
    Differs(u32),
    /// Equal so far, but there are too many pairs to compare, or an interruption came.
    TooMany,
}

/// Compares both systems with at most this many steps.
pub(super) fn compare(
    sound: &MutatedSystem,
    mutant: &MutatedSystem,
    commands: usize,
    most: usize,
    watch: &Watch,
) -> ComparisonResult {
    let first = (sound.first(), mutant.first());
    if !are_observed_equal(sound, mutant, &first) {
        return ComparisonResult::Differs(0);
    }
    let mut seen = Set::from_iter([first.clone()]);
    let (mut level, mut depth) = (vec![first], 0);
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
            for command in 0..commands {
                let Some(after) = step(sound, mutant, pair, command) else { return ComparisonResult::Differs(depth) };
                if after != *pair && !seen.contains(&after) {
                    if !are_observed_equal(sound, mutant, &after) {
                        return ComparisonResult::Differs(depth);
                    }
                    seen.insert(after.clone());
                    next.push(after);
                }
            }
        }
        level = next;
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
