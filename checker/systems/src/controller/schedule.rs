//! Checks that a controller reaches its goal once faults stop, on every schedule.
//!
//! In one *round*, the controller lists the rows and makes a *plan* (`LoopStep::List`), and then sends the commands of
//! that plan one by one (`LoopStep::Issues`). A *schedule* interleaves rounds with the unfinished work of other actors
//! (`LoopStep::Happens`) in any order, also between two commands of a plan. It has no faults: the controller neither
//! crashes nor plans with an outdated listing.
//!
//! The search is depth-first, and its edges are *acts* ([`LoopStep`]). A schedule *diverges* if it ends in a world that
//! misses the controller's goal, or returns to a world on the stack. There are finitely many worlds, so every other
//! schedule ends at the goal.
//!
//! *Unfinished work* is a command of another actor that is no fault (`carries_on`), such as the end of a container's
//! start. It is taken only where it is certain to come (`is_sure`), so the loop cannot rely on a lucky recovery.

use super::Controller;
use super::explore::Explorer;
use super::world::{IdleState, LoopStep, World};
use selvedge_engine::__private::support::fast_map::Map;

/// The result of all schedules from a world.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum ScheduleResult {
    /// The world is on the search stack.
    Open,
    /// Every schedule ends at the goal.
    Goal,
    /// No act changes this world, and it misses the goal.
    Stuck,
    /// A diverging schedule continues with this act.
    Diverges(LoopStep),
}

/// Cached results.
#[derive(Default)]
pub(super) struct ScheduleResults(Map<World, ScheduleResult>);

impl ScheduleResults {
    fn get(&self, world: &World) -> Option<ScheduleResult> {
        self.0.get(world).copied()
    }

    fn set(&mut self, world: World, result: ScheduleResult) {
        self.0.insert(world, result);
    }

    /// Marks each world on the search stack as diverging, by the act that the search has taken from it.
    fn set_diverging(&mut self, stack: &[OpenWorld]) {
        for OpenWorld { world, taken, .. } in stack {
            self.set(*world, taken.map_or(ScheduleResult::Stuck, ScheduleResult::Diverges));
        }
    }
}

/// A world whose acts the search tries one by one.
struct OpenWorld {
    world: World,
    untried: Vec<LoopStep>,
    /// The last act that led to another world.
    taken: Option<LoopStep>,
}

impl<C: Controller> Explorer<'_, C> {
    /// Finds a schedule from this world that does not end at the goal, because it stops elsewhere or runs in a cycle.
    /// Rounds that change nothing are left out, because every schedule eventually executes the unfinished work.
    ///
    /// # Errors
    /// If the generated code deviates from the declaration.
    pub(super) fn diverges(&mut self, idle: IdleState) -> Result<Option<Vec<LoopStep>>, String> {
        let first = idle.world();
        self.try_schedules(first)?;
        self.cached_divergence(first)
    }

    /// Follows the cached acts from a world, until they end or close a cycle. Returns `None` if all its schedules end at
    /// the goal.
    fn cached_divergence(&mut self, mut world: World) -> Result<Option<Vec<LoopStep>>, String> {
        let mut acts = Vec::new();
        let mut seen = Vec::new();
        while !seen.contains(&world) {
            let act = match self.schedule_results.get(&world) {
                Some(ScheduleResult::Diverges(act)) => act,
                Some(ScheduleResult::Stuck) => break,
                // A finished search has a result for each world on its paths, and has left none open.
                Some(ScheduleResult::Goal | ScheduleResult::Open) | None => return Ok(None),
            };
            seen.push(world);
            acts.push(act);
            world = self.execute_undisturbed(&world, act)?.unwrap_or(world);
        }
        Ok(Some(acts))
    }

    /// Caches the result of this world, and of the worlds visited on the way. Stops at the first diverging schedule.
    fn try_schedules(&mut self, first: World) -> Result<(), String> {
        if self.schedule_results.get(&first).is_some() {
            return Ok(());
        }

        let mut stack = vec![self.open(first)];
        while let Some(top) = stack.last_mut() {
            let world = top.world;
            let Some(act) = top.untried.pop() else {
                let is_final = top.taken.is_none();
                if is_final && !self.is_goal(&world.idle())? {
                    break;
                }
                // This world is the goal, or each act has led to a world whose schedules end there.
                self.schedule_results.set(world, ScheduleResult::Goal);
                stack.pop();
                continue;
            };

            let Some(after) = self.execute_undisturbed(&world, act)? else { continue };
            top.taken = Some(act);
            match self.schedule_results.get(&after) {
                None => stack.push(self.open(after)),
                Some(ScheduleResult::Goal) => {}
                // The act closes a cycle, or joins a diverging schedule.
                Some(ScheduleResult::Open | ScheduleResult::Stuck | ScheduleResult::Diverges(_)) => break,
            }
        }

        // The stack has the schedule at which the search has stopped, and is empty if none diverges.
        self.schedule_results.set_diverging(&stack);
        Ok(())
    }

    /// Marks a new world as open, and returns its entry for the search stack.
    fn open(&mut self, world: World) -> OpenWorld {
        self.schedule_results.set(world, ScheduleResult::Open);

        let is_between_rounds = world.position.is_none();
        let own = if is_between_rounds { LoopStep::List } else { LoopStep::Issues };
        let untried = self.continuing_commands().map(LoopStep::Happens).chain([own]).collect();
        OpenWorld { world, untried, taken: None }
    }

    /// Executes an act without faults and stale listings; `None` if nothing changes.
    fn execute_undisturbed(&mut self, world: &World, act: LoopStep) -> Result<Option<World>, String> {
        if let LoopStep::Happens(command) = act
            && !self.is_sure(&world.rows, command)
        {
            return Ok(None);
        }

        let Some(after) = self.execute(world, act)? else { return Ok(None) };
        // Without what only faults and stale listings read, a round that plans nothing leaves the world as it is.
        let after = World { faults: 0, previous_listing: None, planned_on: None, ..after };
        Ok(if after == *world { None } else { Some(after) })
    }
}
