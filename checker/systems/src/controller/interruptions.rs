//! Seeks an interruption of a round that changes the state in which the loop comes to rest.
//!
//! In a *round*, the controller lists the rows, makes a plan and issues its commands. Each command can fail, and before
//! each the controller can crash. For the plan "stop `a`, start `b`", this tries each of these beginnings, and lets the
//! loop settle without further faults:
//!
//! - the controller crashes before the stop, or before the start, whether the stop has failed or not,
//! - the round ends, after neither, one or both of the commands have failed.

use super::Controller;
use super::convergence::Convergence;
use super::explore::Explorer;
use super::world::{Codes, EMPTY_MEMORY, IdleState, LoopStep, Position};

/// The interruptions of a round that [`Explorer::another_end`] considers.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Interruptions {
    All,
    /// Only those that leave a world from which the controller promises the same end as without the interruption
    /// (`Permits::same_end_from`).
    WithSameEndPromised,
}

/// A round in which some commands have been issued or have failed.
struct PartialRound {
    rows: Codes,
    /// The next command; `None` at the end of the plan.
    next: Option<Position>,
    acts: Vec<LoopStep>,
}

impl PartialRound {
    fn acts_with(&self, last: LoopStep) -> Vec<LoopStep> {
        self.acts.iter().copied().chain([last]).collect()
    }
}

impl<C: Controller> Explorer<'_, C> {
    /// Finds the acts of a round with a crash or failed commands, after which the loop ends differently from `undisturbed`.
    pub(super) fn another_end(
        &mut self,
        idle: IdleState,
        undisturbed: &Convergence,
        considered: Interruptions,
    ) -> Result<Option<Vec<LoopStep>>, String> {
        let decided = self.decide(idle)?;
        let begun = PartialRound { rows: idle.rows, next: self.plans.first(decided.plan), acts: vec![LoopStep::List] };

        let mut open = vec![begun];
        while let Some(round) = open.pop() {
            let rows = round.rows;
            let Some(position) = round.next else {
                let finished = IdleState { rows, memory: decided.memory, ..idle };
                if self.ends_differently(finished, undisturbed, considered)? {
                    return Ok(Some(round.acts));
                }
                continue;
            };

            let crashed = IdleState { rows, memory: EMPTY_MEMORY, ..idle };
            if self.ends_differently(crashed, undisturbed, considered)? {
                return Ok(Some(round.acts_with(LoopStep::Crash)));
            }

            let issued = self.issue(&rows, position)?;
            open.push(PartialRound { rows: issued.rows, next: issued.next, acts: round.acts_with(LoopStep::Issues) });
            // A step of the plan can have several commands. One that fails skips the rest of its step.
            open.push(PartialRound {
                rows,
                next: self.plans.next_step(position),
                acts: round.acts_with(LoopStep::Fails),
            });
        }
        Ok(None)
    }

    /// Lets the loop settle after an interruption, and returns true if it then has another end than `undisturbed`.
    fn ends_differently(
        &mut self,
        interrupted: IdleState,
        undisturbed: &Convergence,
        considered: Interruptions,
    ) -> Result<bool, String> {
        let converged = self.settle(interrupted)?;
        // `kinds` has the contents of the listed rows, so ends that differ only in their keys are the same.
        if converged.end == undisturbed.end && converged.kinds == undisturbed.kinds {
            return Ok(false);
        }

        match considered {
            Interruptions::All => Ok(true),
            Interruptions::WithSameEndPromised => {
                let listed = self.rows.listed_store(&interrupted.rows)?;
                Ok((self.config.permits.same_end_from)(self.config.desired_state(interrupted.wanted), &listed))
            }
        }
    }
}
