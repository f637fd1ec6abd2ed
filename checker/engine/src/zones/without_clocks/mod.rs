//! Checks a large system with time by a search without clocks, and leaves only the rest to zones.
//!
//! A large system has very many zones. The [system without clocks](WithoutClocks) fits the faster
//! `search::related_rows`. It lets a free choice decide what time would, and stores a constant, a *stand-in*, in place
//! of each value that depends on time. It has every real run, so what it does not show is impossible.
//!
//! For example, without clocks a hold may expire at any moment. If no seat is sold twice even then, that rule is
//! proved. If one is, but only on a path where a hold of an hour expires before an older one of a minute, there may be
//! no real run for that path. The rule then goes to zones.
//!
//! The result of the search without clocks is an *outline*: the *possible* observations, which include those of all
//! real runs. Each counts only once a real run has shown it too. A rule is *settled* when that has happened for
//! everything possible about it, so that zones could change neither its verdict nor its path.
//!
//! The search runs in *rounds*, each of which ends at the first violation. That violation may not be real, so the next
//! round has the rule *left out*: it goes to zones, unless a real run decides it. A rule that reads the clock is left
//! out from the start.
//!
//! | module | job |
//! |---|---|
//! | `task` | prepares the search |
//! | `rounds` | divides the rules between it and zones |
//! | `outline` | runs it, and keeps what is possible |
//! | `settled` | decides which rules need no zones |
//! | `result` | combines its result with that of zones |
//! | `paths`, `routes` | find real instants for its paths |
//! | `steps`, `stand_ins` | repeat its steps with clocks, for the built-in rules |

mod outline;
mod paths;
mod result;
mod rounds;
mod routes;
mod settled;
mod stand_ins;
mod steps;
mod task;

use super::control::WorkLimit;
use super::input::ModelInput;
use super::{ZoneCheck, ZoneProgress};
use crate::explored::Explored;
use crate::limits::Stop;
use outline::UntimedOutline;
use selvedge_spec::WithoutClocks;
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
    check: ZoneCheck<'_>,
    input: &ModelInput<'_>,
    first: &[World],
    untimed: &WithoutClocks,
    work: usize,
) -> Result<Explored, String> {
    let mut turns = Turns { check, input, first, work };
    let winner = turns.take_turns(untimed)?;
    Ok(match winner {
        Winner::Zones => turns.check.finish(),
        Winner::ZonesWithSettledRules(outline) => outline.add_to_result_of_zones(turns.check),
        Winner::WithoutClocks(outline) => outline.into_result(turns.check),
    })
}

/// A check whose two searches take turns.
struct Turns<'a, 'c> {
    /// The results of the last turn of zones, and the real runs of all turns.
    check: ZoneCheck<'c>,
    input: &'a ModelInput<'a>,
    first: &'a [World],
    /// The work that zones get in their next turn.
    work: usize,
}

impl Turns<'_, '_> {
    /// Gives each search a turn, and a second one if the search without clocks needs more memory.
    fn take_turns(&mut self, untimed: &WithoutClocks) -> Result<Winner, String> {
        let all_bytes = self.input.task.limits.max_bytes();
        let mut outline = None;
        for bytes in [all_bytes / FIRST_MEMORY_DIVISOR, all_bytes] {
            if self.search_zones()? == ZoneProgress::Ended {
                return Ok(Winner::Zones);
            }

            outline = UntimedOutline::search(&mut self.check, self.input, self.first, untimed, bytes)?;
            let needs_more_memory = outline.as_ref().is_some_and(|it| it.explored.stop == Some(Stop::Memory));
            if !needs_more_memory {
                break;
            }
        }

        let Some(outline) = outline else {
            // The search without clocks has declined this system, for example because all its rules depend on time.
            self.search_zones_to_the_end()?;
            return Ok(Winner::Zones);
        };
        match outline.explored.stop {
            None => self.after_complete_outline(outline),
            Some(stop) => self.after_stopped_outline(outline, stop),
        }
    }

    /// Lets zones seek real runs for what a complete outline leaves possible. They may find them long before they end.
    fn after_complete_outline(&mut self, outline: UntimedOutline) -> Result<Winner, String> {
        while !outline.settles_all(&self.check) {
            if self.search_zones()? == ZoneProgress::Ended {
                break;
            }
        }

        // This is a test of the checker itself: the outline must have foreseen what the real runs have shown.
        outline.verify(&self.check, self.input)?;
        if outline.settles_all(&self.check) {
            Ok(Winner::WithoutClocks(outline))
        } else {
            Ok(Winner::ZonesWithSettledRules(outline))
        }
    }

    /// Chooses the search that has got further. An outline that has stopped may lack real runs, so it settles nothing.
    fn after_stopped_outline(&mut self, outline: UntimedOutline, stop: Stop) -> Result<Winner, String> {
        // Zones may fit into the memory that was too small for the outline.
        if stop == Stop::Memory {
            self.search_zones_to_the_end()?;
            if matches!(self.check.stop, None | Some(Stop::Violation)) {
                return Ok(Winner::Zones);
            }
        }

        if self.check.zones > outline.explored.worlds {
            // Zones have not ended either. The report names the limit that has stopped the outline.
            self.check.stop = Some(stop);
            Ok(Winner::Zones)
        } else {
            Ok(Winner::WithoutClocks(outline))
        }
    }

    /// Gives zones a turn, and more work for the next.
    fn search_zones(&mut self) -> Result<ZoneProgress, String> {
        let limit = WorkLimit::new(self.work);
        self.work = self.work.max(1).saturating_mul(GROWTH);
        self.check.search(self.input, self.first, limit)
    }

    fn search_zones_to_the_end(&mut self) -> Result<(), String> {
        self.check.search(self.input, self.first, WorkLimit::none()).map(drop)
    }
}
