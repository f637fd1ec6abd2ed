//! Convergence of a world after faults stop, on one schedule: the other actors finish what they have begun, then the
//! controller does a round, and so on, until nothing changes. On this schedule the check counts rounds and compares
//! final states. Module `schedule` checks all schedules.
//!
//! In a *round*, the controller lists the rows, makes a plan and issues its commands. *Pending work* is what other
//! actors have begun, such as a container that is starting. An *act* is a [`LoopStep`]; lists of acts become the paths
//! of the report.
//!
//! An `IdleState` is a world between two rounds. It has the `rows`, each as the number of its content (`Codes`), the
//! number of the desired state (`wanted`), and what the controller remembers from earlier rounds (`memory`). The
//! controller sees only the *listed* rows, those that the first view shows. The *goal* is a condition on them and the
//! desired state, which the controller has to bring about.

use super::Controller;
use super::explore::Explorer;
use super::world::{Codes, EMPTY_MEMORY, IdleState, LoopStep, MAX_ROWS, Position, World};
use selvedge_engine::support::fast_map::Map;

/// The result of running a world until nothing changes.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum End {
    /// Nothing changes any more, and the goal holds.
    Goal,
    /// Nothing changes any more, and the goal does not hold.
    Wedged,
    /// The worlds repeat in a cycle.
    Never,
}

/// The final state of a world after faults stop.
#[derive(Clone, Copy, Debug)]
pub(super) struct Convergence {
    pub(super) end: End,
    /// The number of rounds until then.
    pub(super) rounds: u16,
    /// The contents of the listed rows at the end, without their keys, sorted. Two ends are compared by these.
    pub(super) kinds: [u16; MAX_ROWS],
}

/// The interruptions of a round that [`Explorer::another_end`] considers.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Interruptions {
    All,
    /// Only those that leave a world from which the controller promises the same end as without the interruption
    /// (`Permits::same_end_from`).
    WithSameEndPromised,
}

/// Cached results.
#[derive(Default)]
pub(super) struct Convergences {
    converged: Map<IdleState, Convergence>,
    /// For listed rows and a desired state: whether the goal holds.
    goals: Map<(Codes, u8), bool>,
}

impl<C: Controller> Explorer<'_, C> {
    /// Runs the world to its end on this schedule.
    ///
    /// # Errors
    /// If the generated code deviates from the declaration.
    pub(super) fn settle(&mut self, idle: IdleState) -> Result<Convergence, String> {
        let mut open: Vec<IdleState> = Vec::new();
        let mut idle = self.after_pending_work(idle)?;
        let mut converged = loop {
            if let Some(converged) = self.convergences.converged.get(&idle) {
                break *converged;
            }

            let kinds = self.rows.kinds(&idle.rows);
            // If the schedule has returned to an earlier world, no world of that cycle ever settles.
            if let Some(before) = open.iter().position(|earlier| *earlier == idle) {
                let never = Convergence { end: End::Never, rounds: 0, kinds };
                for idle in open.drain(before..) {
                    self.convergences.converged.insert(idle, never);
                }
                break never;
            }

            let next = self.after_round(idle)?;
            if next == idle {
                let end = if self.is_goal(&idle)? { End::Goal } else { End::Wedged };
                let converged = Convergence { end, rounds: 0, kinds };
                self.convergences.converged.insert(idle, converged);
                break converged;
            }

            open.push(idle);
            idle = self.after_pending_work(next)?;
        };

        // Each world on the way has the same end, one round later than the next.
        for idle in open.into_iter().rev() {
            converged.rounds = converged.rounds.saturating_add(1);
            self.convergences.converged.insert(idle, converged);
        }
        Ok(converged)
    }

    /// Returns whether the listed rows satisfy the goal.
    pub(super) fn is_goal(&mut self, idle: &IdleState) -> Result<bool, String> {
        let listed = self.rows.listed(&idle.rows);
        if let Some(is_goal) = self.convergences.goals.get(&(listed, idle.wanted)) {
            return Ok(*is_goal);
        }
        let is_goal = (self.config.goal)(self.config.desired_state(idle.wanted), &self.rows.store(&listed)?);
        self.convergences.goals.insert((listed, idle.wanted), is_goal);
        Ok(is_goal)
    }

    /// The world after the other actors have finished what they had begun.
    pub(super) fn after_pending_work(&mut self, idle: IdleState) -> Result<IdleState, String> {
        let acts = self.pending_work(&idle.rows)?;
        let mut rows = idle.rows;
        for command in acts {
            rows = self.rows.step(&rows, command)?.0;
        }
        Ok(IdleState { rows, ..idle })
    }

    /// The commands by which the other actors finish their work, in order. A command counts if it continues begun work
    /// (`carries_on`), changes a row, and is certain to be issued once faults stop (`is_sure`).
    pub(super) fn pending_work(&mut self, rows: &Codes) -> Result<Vec<u16>, String> {
        /// A loop with more commands than this does not terminate.
        const MAX_COMMANDS: usize = 1_000;
        let (mut rows, mut done) = (*rows, Vec::new());
        let progress: Vec<u16> =
            self.others.iter().filter(|other| other.carries_on).map(|other| other.command).collect();
        loop {
            let before = done.len();
            for command in &progress {
                let (after, _) = self.rows.step(&rows, *command)?;
                if after != rows && self.is_sure(&rows, *command) {
                    rows = after;
                    done.push(*command);
                }
            }
            if done.len() == before {
                return Ok(done);
            }
            if done.len() > MAX_COMMANDS {
                return Err("the other actors never finish their work".to_owned());
            }
        }
    }

    /// The world after an undisturbed round.
    pub(super) fn after_round(&mut self, idle: IdleState) -> Result<IdleState, String> {
        let listed = self.rows.listed(&idle.rows);
        let decided = self.plans.decide(self.config, &mut self.rows, listed, idle.wanted, idle.memory)?;
        let mut position = self.plans.first(decided.plan);
        let mut rows = idle.rows;
        while let Some(at) = position {
            let (after, accepted) = self.issue(&rows, self.plans.command(at))?;
            rows = after;
            position = self.plans.next(at, accepted);
        }
        Ok(IdleState { rows, memory: decided.memory, ..idle })
    }

    /// The acts of an undisturbed round.
    pub(super) fn acts_of_round(&mut self, idle: IdleState) -> Result<Vec<LoopStep>, String> {
        let listed = self.rows.listed(&idle.rows);
        let decided = self.plans.decide(self.config, &mut self.rows, listed, idle.wanted, idle.memory)?;
        let mut world = World { rows: idle.rows, wanted: idle.wanted, ..World::default() };
        world.position = self.plans.first(decided.plan);
        let mut acts = vec![LoopStep::List];
        while world.position.is_some() {
            acts.push(LoopStep::Issues);
            world = self.execute(&world, LoopStep::Issues)?.ok_or("a command that is issued leads somewhere")?;
        }
        Ok(acts)
    }

    /// The acts of this schedule, until nothing changes or a world repeats.
    pub(super) fn acts_until_settled(&mut self, idle: IdleState) -> Result<Vec<LoopStep>, String> {
        let (mut idle, mut acts, mut seen) = (idle, Vec::new(), Vec::new());
        loop {
            let progress = self.pending_work(&idle.rows)?;
            acts.extend(progress.into_iter().map(LoopStep::Happens));
            idle = self.after_pending_work(idle)?;
            let next = self.after_round(idle)?;
            if next == idle || seen.contains(&idle) {
                return Ok(acts);
            }
            seen.push(idle);
            acts.extend(self.acts_of_round(idle)?);
            idle = next;
        }
    }

    /// Finds a crash or failed commands after which the repeated round ends differently from `undisturbed`.
    pub(super) fn another_end(
        &mut self,
        idle: IdleState,
        undisturbed: &Convergence,
        considered: Interruptions,
    ) -> Result<Option<Vec<LoopStep>>, String> {
        let listed = self.rows.listed(&idle.rows);
        let decided = self.plans.decide(self.config, &mut self.rows, listed, idle.wanted, idle.memory)?;
        let after = IdleState { memory: decided.memory, ..idle };
        let mut open: Vec<(Codes, Option<Position>, Vec<LoopStep>)> =
            vec![(idle.rows, self.plans.first(decided.plan), vec![LoopStep::List])];
        while let Some((rows, position, acts)) = open.pop() {
            let Some(at) = position else {
                if self.ends_differently(IdleState { rows, ..after }, undisturbed, considered)? {
                    return Ok(Some(acts));
                }
                continue;
            };
            let with = |act| acts.iter().copied().chain([act]).collect::<Vec<LoopStep>>();
            if self.ends_differently(IdleState { rows, memory: EMPTY_MEMORY, ..idle }, undisturbed, considered)? {
                return Ok(Some(with(LoopStep::Crash)));
            }
            let (issued, accepted) = self.issue(&rows, self.plans.command(at))?;
            open.push((issued, self.plans.next(at, accepted), with(LoopStep::Issues)));
            open.push((rows, self.plans.next(at, false), with(LoopStep::Fails)));
        }
        Ok(None)
    }

    fn ends_differently(
        &mut self,
        idle: IdleState,
        undisturbed: &Convergence,
        considered: Interruptions,
    ) -> Result<bool, String> {
        let converged = self.settle(idle)?;
        let is_apart = converged.end != undisturbed.end || converged.kinds != undisturbed.kinds;
        Ok(is_apart && (considered == Interruptions::All || self.is_claimed(&idle)?))
    }

    /// Returns whether a round that is interrupted in this world has to end like an undisturbed one.
    fn is_claimed(&mut self, idle: &IdleState) -> Result<bool, String> {
        let listed = self.rows.store(&self.rows.listed(&idle.rows))?;
        Ok((self.config.permits.same_end_from)(self.config.desired_state(idle.wanted), &listed))
    }
}
