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
use selvedge_engine::support::fast_map::Map;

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
        let first = World { rows: idle.rows, wanted: idle.wanted, memory: idle.memory, ..World::default() };
        self.try_schedules(first)?;
        let (mut acts, mut seen, mut world) = (Vec::new(), Vec::new(), first);
        loop {
            match self.schedule_results.0.get(&world).copied() {
                Some(ScheduleResult::Diverges(act)) if !seen.contains(&world) => {
                    seen.push(world);
                    acts.push(act);
                    world = self.execute_undisturbed(&world, act)?.unwrap_or(world);
                }
                // The schedule has closed its cycle, or has ended.
                Some(ScheduleResult::Diverges(_) | ScheduleResult::Stuck) => return Ok(Some(acts)),
                Some(ScheduleResult::Goal | ScheduleResult::Open) | None => return Ok(None),
            }
        }
    }

    /// Caches the result of this world, and of the worlds visited on the way. Stops at the first diverging schedule.
    fn try_schedules(&mut self, first: World) -> Result<(), String> {
        let mut stack = Vec::new();
        self.begin(first, &mut stack);
        while let Some(top) = stack.last_mut() {
            let world = top.world;
            let Some(act) = top.untried.pop() else {
                if top.taken.is_none() && !self.is_goal(&world.idle())? {
                    self.mark_diverging(&stack);
                    return Ok(());
                }
                self.schedule_results.0.insert(world, ScheduleResult::Goal);
                stack.pop();
                continue;
            };
            let Some(after) = self.execute_undisturbed(&world, act)? else { continue };
            top.taken = Some(act);
            match self.schedule_results.0.get(&after) {
                Some(ScheduleResult::Goal) => {}
                Some(ScheduleResult::Open | ScheduleResult::Stuck | ScheduleResult::Diverges(_)) => {
                    self.mark_diverging(&stack);
                    return Ok(());
                }
                None => self.begin(after, &mut stack),
            }
        }
        Ok(())
    }

    /// Puts this world on the search stack, unless its result is known.
    fn begin(&mut self, world: World, stack: &mut Vec<OpenWorld>) {
        if self.schedule_results.0.contains_key(&world) {
            return;
        }
        let carried_on =
            self.others.iter().filter(|other| other.carries_on).map(|other| LoopStep::Happens(other.command));
        let is_between_rounds = world.position.is_none();
        let own = if is_between_rounds { LoopStep::List } else { LoopStep::Issues };
        self.schedule_results.0.insert(world, ScheduleResult::Open);
        stack.push(OpenWorld { world, untried: carried_on.chain([own]).collect(), taken: None });
    }

    /// Marks every world on the search stack as diverging.
    fn mark_diverging(&mut self, stack: &[OpenWorld]) {
        for OpenWorld { world, taken, .. } in stack {
            self.schedule_results.0.insert(*world, taken.map_or(ScheduleResult::Stuck, ScheduleResult::Diverges));
        }
    }

    /// Executes an act without faults and stale listings; `None` if nothing changes.
    fn execute_undisturbed(&mut self, world: &World, act: LoopStep) -> Result<Option<World>, String> {
        if let LoopStep::Happens(command) = act
            && !self.is_sure(&world.rows, command)
        {
            return Ok(None);
        }
        let after = self.execute(world, act)?.map(|after| World {
            faults: 0,
            previous_listing: None,
            planned_on: None,
            ..after
        });
        Ok(after.filter(|after| after != world))
    }
}
