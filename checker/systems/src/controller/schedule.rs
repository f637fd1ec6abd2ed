//! Convergence of a world after faults stop, on every schedule: rounds of the controller and the unfinished work of
//! other actors interleave in any order, also between two commands of a plan. Listings are always fresh here, because a
//! stale one counts as a fault.

use super::Controller;
use super::explore::Explorer;
use super::world::{IdleState, LoopStep, World};
use selvedge_engine::support::fast_map::Map;

/// The result of all schedules from a world.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum ScheduleResult {
    /// The search has not finished this world.
    Open,
    /// Every schedule ends at the goal.
    Goal,
    /// Some schedule ends elsewhere or never. It continues with this act; `None` where it has ended.
    Diverges(Option<LoopStep>),
}

/// Cached results.
#[derive(Default)]
pub(super) struct ScheduleResults(Map<World, ScheduleResult>);

/// A world whose acts the search tries one by one.
struct OpenWorld {
    world: World,
    left: Vec<LoopStep>,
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
        while let Some(ScheduleResult::Diverges(next)) = self.fates.0.get(&world).copied() {
            match next.filter(|_| !seen.contains(&world)) {
                None => return Ok(Some(acts)),
                Some(act) => {
                    seen.push(world);
                    acts.push(act);
                    world = self.resting(&world, act)?.unwrap_or(world);
                }
            }
        }
        Ok(None)
    }

    /// Computes the results of this world and of all worlds reachable from it.
    fn try_schedules(&mut self, first: World) -> Result<(), String> {
        let mut trying = Vec::new();
        self.begin(first, &mut trying);
        while let Some(top) = trying.last_mut() {
            let world = top.world;
            let Some(act) = top.left.pop() else {
                if top.taken.is_none() && !self.is_goal(&world.idle())? {
                    self.mark_diverging(&trying);
                    return Ok(());
                }
                self.fates.0.insert(world, ScheduleResult::Goal);
                trying.pop();
                continue;
            };
            let Some(after) = self.resting(&world, act)? else { continue };
            top.taken = Some(act);
            match self.fates.0.get(&after) {
                Some(ScheduleResult::Goal) => {}
                Some(ScheduleResult::Open | ScheduleResult::Diverges(_)) => {
                    self.mark_diverging(&trying);
                    return Ok(());
                }
                None => self.begin(after, &mut trying),
            }
        }
        Ok(())
    }

    /// Puts this world on the search stack, unless its result is known.
    fn begin(&mut self, world: World, trying: &mut Vec<OpenWorld>) {
        if self.fates.0.contains_key(&world) {
            return;
        }
        let carried_on =
            self.others.iter().filter(|other| other.carries_on).map(|other| LoopStep::Happens(other.command));
        let own = if world.position.is_none() { LoopStep::List } else { LoopStep::Issues };
        self.fates.0.insert(world, ScheduleResult::Open);
        trying.push(OpenWorld { world, left: carried_on.chain([own]).collect(), taken: None });
    }

    /// Marks every world on the search stack as diverging.
    fn mark_diverging(&mut self, trying: &[OpenWorld]) {
        for OpenWorld { world, taken, .. } in trying {
            self.fates.0.insert(*world, ScheduleResult::Diverges(*taken));
        }
    }

    /// Executes an act without faults and stale listings; `None` if nothing changes.
    fn resting(&mut self, world: &World, act: LoopStep) -> Result<Option<World>, String> {
        if let LoopStep::Happens(command) = act
            && !self.is_sure(&world.rows, command)
        {
            return Ok(None);
        }
        let after = self.execute(world, act)?.map(|after| World { faults: 0, last: None, on: None, ..after });
        Ok(after.filter(|after| after != world))
    }
}
