//! Checks a large system with time by a search without clocks, and leaves only the rest to zones.
//!
//! A *zone* limits the distances between stored instants and `now`, and a large system has very many. The
//! [system without clocks](WithoutClocks) fits the faster `search::related_rows`. It has every real run, so what it
//! does not show is impossible.
//!
//! Each finding is only *possible*, and counts once a real run has shown it too. A rule is *settled* when that has
//! happened for everything possible about it. The result of the search without clocks is an *outline*.
//!
//! For example, without clocks a hold may expire at any moment. If no seat is sold twice even then, that rule is
//! proved. If one is, but only on a path where a hold of an hour expires before an older one of a minute, there may be
//! no real run for that path. The rule then goes to zones.
//!
//! | module | job |
//! |---|---|
//! | `task` | prepares the search |
//! | `rounds` | divides the rules between it and zones |
//! | `outline` | runs it, and keeps what is possible |
//! | `settled` | decides which rules need no zones |
//! | `paths` | finds real instants for its paths |
//! | `steps`, `stand_ins` | repeat its steps with clocks, for the built-in rules |

mod outline;
mod paths;
mod rounds;
mod settled;
mod stand_ins;
mod steps;
mod task;

use super::input::ModelInput;
use super::{ZoneCheck, ZoneProgress};
use crate::explored::Explored;
use crate::limits::Stop;
use outline::UntimedOutline;
use selvedge_spec::internal::WithoutClocks;
use selvedge_spec::interpret::World;

/// The work of zones before the first search without clocks, roughly in computed cases of steps and rules. A small
/// check ends within it, and so rests on zones alone.
pub(super) const SMALL_CHECK: usize = 20_000;

/// The factor by which the work of zones grows from one turn to the next.
const GROWTH: usize = 16;

/// The first search without clocks may take the limit of memory divided by this number.
const FIRST_MEMORY_DIVISOR: u64 = 4;

/// The search whose result becomes that of the check.
enum Winner {
    /// Zones, without help from an outline.
    Zones,
    /// Zones, which have ended. The outline settles only some rules.
    ZonesWithSettledRules(UntimedOutline),
    /// The search without clocks. It has settled all rules, or got at least as far as zones before it was stopped.
    WithoutClocks(UntimedOutline),
}

/// Lets zones and the search without clocks take turns. Either can be far larger than the other: deadlines may be all
/// that keeps a counter small.
///
/// # Errors
/// If a search contradicts itself or the interpreter.
pub(super) fn explore(
    mut check: ZoneCheck<'_>,
    input: &ModelInput<'_>,
    first: &[World],
    untimed: &WithoutClocks,
    work: usize,
) -> Result<Explored, String> {
    Ok(match take_turns(&mut check, input, first, untimed, work)? {
        Winner::Zones => check.finish(),
        Winner::ZonesWithSettledRules(outline) => outline.add_to_result_of_zones(check),
        Winner::WithoutClocks(outline) => outline.into_result(check),
    })
}

/// Gives zones more work in each turn, and the search without clocks more memory.
fn take_turns(
    check: &mut ZoneCheck<'_>,
    input: &ModelInput<'_>,
    first: &[World],
    untimed: &WithoutClocks,
    mut work: usize,
) -> Result<Winner, String> {
    let bytes = input.task.limits.max_bytes();
    let mut outline = None;
    for share in [bytes / FIRST_MEMORY_DIVISOR, bytes] {
        if check.search(input, first, work, None)? == ZoneProgress::Ended {
            return Ok(Winner::Zones);
        }
        work = work.max(1) * GROWTH;

        outline = UntimedOutline::search(check, input, first, untimed, share)?;
        let needs_more_memory = outline.as_ref().is_some_and(|outline| outline.explored.stop == Some(Stop::Memory));
        if !needs_more_memory {
            break;
        }
    }

    let Some(outline) = outline else {
        // The search without clocks has declined this system, for example because all its rules depend on time.
        check.search(input, first, usize::MAX, None)?;
        return Ok(Winner::Zones);
    };

    // Zones may fit into the memory that was too small for the outline, so they get a last turn without a limit of work.
    if outline.explored.stop == Some(Stop::Memory) {
        check.search(input, first, usize::MAX, None)?;
        if matches!(check.stop, None | Some(Stop::Violation)) {
            return Ok(Winner::Zones);
        }
    }

    match outline.explored.stop {
        None => confirm_outline(check, input, first, outline, work),
        // An outline that has stopped may lack real runs, so it is not verified. The search that got further wins.
        Some(stop) if check.zones > outline.explored.worlds => {
            check.stop = Some(stop);
            Ok(Winner::Zones)
        }
        Some(_) => Ok(Winner::WithoutClocks(outline)),
    }
}

/// Lets zones seek real runs for what a complete outline leaves possible. They may find them long before they end.
fn confirm_outline(
    check: &mut ZoneCheck<'_>,
    input: &ModelInput<'_>,
    first: &[World],
    outline: UntimedOutline,
    mut work: usize,
) -> Result<Winner, String> {
    let mut progress = ZoneProgress::OutOfWork;
    while progress == ZoneProgress::OutOfWork && !outline.settles_all(check) {
        progress = check.search(input, first, work, None)?;
        work = work.saturating_mul(GROWTH);
    }

    outline.verify(check, input)?;
    Ok(if outline.settles_all(check) { Winner::WithoutClocks(outline) } else { Winner::ZonesWithSettledRules(outline) })
}
