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
use super::world::{Codes, CommandNumber, IdleState, LoopStep, MAX_ROWS};
use selvedge_engine::__private::support::fast_map::Map;

/// The number of commands beyond which pending work is taken not to terminate.
const MAX_PENDING_COMMANDS: usize = 1_000;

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

/// The commands by which the other actors finish what they have begun, and the rows after them.
struct FinishedWork {
    commands: Vec<CommandNumber>,
    rows: Codes,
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
        let mut on_the_way: Vec<IdleState> = Vec::new();
        let mut current = self.after_pending_work(idle)?;
        let mut converged = loop {
            if let Some(known) = self.convergences.converged.get(&current) {
                break *known;
            }
            if let Some(first_of_cycle) = on_the_way.iter().position(|earlier| *earlier == current) {
                break self.record_end(End::Never, &current, on_the_way.drain(first_of_cycle..));
            }

            let next = self.after_round(current)?;
            if next == current {
                let end = if self.is_goal(&current)? { End::Goal } else { End::Wedged };
                break self.record_end(end, &current, [current]);
            }

            on_the_way.push(current);
            current = self.after_pending_work(next)?;
        };

        // Each world on the way has the same end, one round later than the next.
        for earlier in on_the_way.into_iter().rev() {
            converged.rounds = converged.rounds.saturating_add(1);
            self.convergences.converged.insert(earlier, converged);
        }
        Ok(converged)
    }

    /// Caches and returns the result of the worlds that the schedule never leaves: `last` alone, or a cycle through it.
    fn record_end(&mut self, end: End, last: &IdleState, worlds: impl IntoIterator<Item = IdleState>) -> Convergence {
        let converged = Convergence { end, rounds: 0, kinds: self.rows.kinds(&last.rows) };
        for world in worlds {
            self.convergences.converged.insert(world, converged);
        }
        converged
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
        Ok(IdleState { rows: self.finish_pending_work(idle.rows)?.rows, ..idle })
    }

    /// Tries the commands that continue begun work in turn, until none changes a row and is certain to come.
    fn finish_pending_work(&mut self, rows: Codes) -> Result<FinishedWork, String> {
        let candidates: Vec<_> = self.continuing_commands().collect();
        let mut work = FinishedWork { commands: Vec::new(), rows };
        loop {
            let done_before = work.commands.len();
            for &command in &candidates {
                let after = self.rows.after(&work.rows, command)?;
                if after != work.rows && self.is_sure(&work.rows, command) {
                    work.rows = after;
                    work.commands.push(command);
                }
            }

            if work.commands.len() == done_before {
                return Ok(work);
            }
            if work.commands.len() > MAX_PENDING_COMMANDS {
                return Err("the other actors never finish their work".to_owned());
            }
        }
    }

    /// The world after an undisturbed round.
    pub(super) fn after_round(&mut self, idle: IdleState) -> Result<IdleState, String> {
        let (after, _) = self.undisturbed_round(idle)?;
        Ok(after)
    }

    /// The acts of an undisturbed round.
    pub(super) fn acts_of_round(&mut self, idle: IdleState) -> Result<Vec<LoopStep>, String> {
        let (_, issued_commands) = self.undisturbed_round(idle)?;
        let mut acts = vec![LoopStep::List];
        acts.extend(std::iter::repeat_n(LoopStep::Issues, issued_commands));
        Ok(acts)
    }

    /// Executes a round. Returns the world after it, and the number of commands that the controller has issued.
    fn undisturbed_round(&mut self, idle: IdleState) -> Result<(IdleState, usize), String> {
        let decided = self.decide(idle)?;
        let mut rows = idle.rows;
        let mut issued_commands = 0;
        let mut next = self.plans.first(decided.plan);
        while let Some(position) = next {
            let issued = self.issue(&rows, position)?;
            rows = issued.rows;
            next = issued.next;
            issued_commands += 1;
        }
        Ok((IdleState { rows, memory: decided.memory, ..idle }, issued_commands))
    }

    /// The acts of this schedule, until nothing changes or a world repeats.
    pub(super) fn acts_until_settled(&mut self, mut idle: IdleState) -> Result<Vec<LoopStep>, String> {
        let mut acts = Vec::new();
        let mut seen = Vec::new();
        loop {
            let work = self.finish_pending_work(idle.rows)?;
            acts.extend(work.commands.into_iter().map(LoopStep::Happens));
            idle.rows = work.rows;

            let next = self.after_round(idle)?;
            if next == idle || seen.contains(&idle) {
                return Ok(acts);
            }
            seen.push(idle);
            acts.extend(self.acts_of_round(idle)?);
            idle = next;
        }
    }
}
