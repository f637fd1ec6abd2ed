//! Decides whether a search uses symmetry reduction.
//!
//! By default a search starts without the reduction, and starts again once it is large. So small checks keep the paths
//! of the plain search.

use super::renamings::Renamings;
use crate::state_graph::WorldId;
use crate::task::Task;
use selvedge_spec::ir::RuleBody;

/// The minimum number of renamings for which a search uses the reduction by itself. A class costs as much time as about
/// ten worlds, and most classes have fewer worlds than there are renamings.
const MIN_RENAMINGS: u64 = 100;

/// The use of symmetry reduction in one attempt to search.
#[derive(Clone, Debug)]
pub(in crate::search::related_rows) enum SymmetryMode {
    /// The search has not been large enough to ask.
    Undecided,
    /// The reduction is used, after the largest set of interchangeable values was halved `splits` times to save work.
    On { splits: usize },
    /// It is not used, for these reasons.
    Off(Vec<String>),
}

impl SymmetryMode {
    /// Returns the mode for an undecided search that has found this many worlds. It is `Undecided` while they are few.
    pub(in crate::search::related_rows) fn for_size(task: &Task, found: WorldId) -> Self {
        if !task.wants_symmetry(found.into()) {
            return Self::Undecided;
        }
        match check_reduction(task) {
            Ok(()) => Self::On { splits: 0 },
            Err(reasons) => Self::Off(reasons),
        }
    }
}

/// Checks that the reduction is sound and worthwhile for a task. The error lists the reasons against it.
fn check_reduction(task: &Task) -> Result<(), Vec<String>> {
    if let Some(reason) = need_for_all_worlds(task) {
        return Err(vec![reason]);
    }

    // An obstacle says why the keys of an entity are not all interchangeable. Other renamings may remain.
    let (count, mut obstacles) = match Renamings::new(task) {
        Ok(renamings) => (renamings.count(), renamings.obstacles),
        Err(reason) => return Err(vec![reason]),
    };
    let has_only_identity = count == 1;
    if has_only_identity {
        if obstacles.is_empty() {
            obstacles.push("the bound has no keys to swap".to_owned());
        }
        return Err(obstacles);
    }

    let is_requested = task.symmetry;
    if count < MIN_RENAMINGS && !is_requested {
        obstacles.push(format!("`--symmetry` would visit at most {count} times fewer worlds, and each takes longer"));
        return Err(obstacles);
    }
    Ok(())
}

/// Names the part of a task that is about the real worlds, and not about their classes.
///
/// A rule about one world or one step has the same value throughout a class. That leaves the rules that follow one row
/// over several steps, which are liveness rules and `resettable`, and the limits that refer to the plain search.
fn need_for_all_worlds(task: &Task) -> Option<String> {
    // Fairness and obligations belong to single rows. A cycle through classes does not show which row has moved, so it
    // can look fair although no run is, and the other way round.
    let mut rules = task.system.rules.iter().filter(|rule| rule.is_decided_within(task.bound));
    if let Some(rule) = rules.find(|rule| matches!(rule.body, RuleBody::Run(_))) {
        return Some(format!(
            "the liveness rule `{}` is checked without it, on all worlds (`within` can restrict it to a smaller bound)",
            rule.name
        ));
    }
    if let Some(entity) = task.system.entities.iter().find(|entity| entity.is_resettable_within(task.bound)) {
        return Some(format!("`resettable` in `{}` is checked without it, on all worlds", entity.name));
    }
    let has_limit = task.limits.depth.is_some() || task.limits.worlds.is_some();
    if has_limit { Some("the depth or the number of worlds is limited".to_owned()) } else { None }
}
