//! Repeats a *round* of commands on one row, to find a *hang*: a fair run in which the row waits forever for its goal.
//!
//! Take `j in Queued leads to j in Done`, with the fair command `Poll`, which only counts its calls:
//!
//! 1. The *stem* is a run after which the row waits, here one that creates the job. The *tail* records the row from
//!    there on.
//! 2. The empty round is a cycle at once, but an unfair one: it *owes* `Poll`, which therefore joins the round.
//! 3. After the round `Poll`, only the counter differs. The row's *cone* repeats: its state, and the fields that decide
//!    whether it keeps waiting. That is a cycle too, and it is fair, so it is a hang.
//!
//! If the row neither stops waiting nor repeats, it may be in a *trap*: a set of waiting rows that no fair command and
//! no timer leaves. Only the solver can tell. Giving up is always safe, since it only loses a counterexample.

use super::cone::Cone;
use super::cycle::HangFairness;
use super::cycle_finder::CycleFinder;
use super::tail::{Tail, WaitEnded};
use super::walk::RowWalk;
use super::{HangEffort, HangSearch};
use crate::evidence::{Hang, HangEnd};
use crate::simulation::RunStep;
use selvedge_spec::ir::{FieldId, StateId};
use std::collections::BTreeSet;

/// The maximum number of rounds. That is enough for a `u8` to wrap around twice.
const MAX_ROUNDS: usize = 600;

/// The maximum number of commands that join a round.
const MAX_OWED: usize = 8;

/// The fields that have to repeat in a cycle.
#[derive(Clone, Copy)]
pub(super) enum RepeatedFields {
    /// Those that decide whether the row keeps waiting.
    Influential,
    /// All of them, since a step that changes any field can satisfy fairness.
    All,
}

/// The reason for which the repetition of a round has ended.
enum RoundsEnd {
    StopsWaiting,
    /// The last row of the tail has the same cone as the one with the index `start`.
    Cycle {
        start: usize,
        cone: Cone,
    },
    /// The clock has an influence on the cone, so an equal row need not behave equally again.
    DependsOnClock,
    OutOfRounds,
}

impl<'a> HangSearch<'_, '_, 'a> {
    /// Seeks a hang that repeats only the commands that fairness asks for after a stem.
    pub(super) fn hang_with_fair_commands(&mut self, stem: &RowWalk<'a>) -> Option<Hang> {
        self.hang_after(stem, Vec::new(), RepeatedFields::Influential)
    }

    /// Seeks a hang that repeats `round`, and the commands that fairness adds, after a stem.
    pub(super) fn hang_after(
        &mut self,
        stem: &RowWalk<'a>,
        mut round: Vec<RunStep>,
        fields: RepeatedFields,
    ) -> Option<Hang> {
        let has_only_fair_commands = round.is_empty();
        let mut tail = Tail::after(stem)?;

        for _ in 0..MAX_OWED {
            let (start, cone) = match self.repeat(&mut tail, &round, fields) {
                RoundsEnd::StopsWaiting => return None,
                RoundsEnd::Cycle { start, cone } => (start, cone),
                RoundsEnd::DependsOnClock | RoundsEnd::OutOfRounds => break,
            };
            match self.fairness_of(tail.cycle_from(start), &cone) {
                HangFairness::Fair => return Some(self.hang_with_cycle(&tail, start, &round, cone)),
                HangFairness::Owes(step) if !round.contains(&step) => round.push(step),
                HangFairness::Owes(_) | HangFairness::Unknown => break,
            }
        }

        // No fair cycle was found, but the row may be in a trap. That is a claim about the fair commands and the timers
        // alone, and only a full search pays for it.
        if !has_only_fair_commands || self.solver.is_none() || self.effort != HangEffort::Full {
            return None;
        }
        self.seek_trap(tail)
    }

    /// Appends rounds to the tail until the cone of the row at the start of a round repeats.
    fn repeat(&mut self, tail: &mut Tail<'a>, round: &[RunStep], fields: RepeatedFields) -> RoundsEnd {
        let mut states = BTreeSet::from([tail.rows[tail.last_index()].state]);
        let Some(cone) = self.cone(round, &states, fields) else { return RoundsEnd::DependsOnClock };
        let mut finder = CycleFinder::new(cone);

        for _ in 0..MAX_ROUNDS {
            let round_start = tail.last_index();
            if let Some(start) = finder.begin_round(&tail.rows, round_start) {
                return RoundsEnd::Cycle { start, cone: finder.into_cone() };
            }
            if let Err(WaitEnded) = self.take_in_tail(tail, round) {
                return RoundsEnd::StopsWaiting;
            }

            // A new state can bring further guards into play, and so further fields into the cone.
            let known_states = states.len();
            states.extend(tail.rows[round_start..].iter().map(|row| row.state));
            if states.len() > known_states {
                let Some(cone) = self.cone(round, &states, fields) else { return RoundsEnd::DependsOnClock };
                finder.replace_cone(cone);
            }
        }
        RoundsEnd::OutOfRounds
    }

    /// Returns the cone of a row that gets a round and the fair commands in some states; `None` if the clock has an
    /// influence.
    fn cone(&self, round: &[RunStep], states: &BTreeSet<StateId>, fields: RepeatedFields) -> Option<Cone> {
        let mut commands = self.rule.fair_commands();
        commands.extend(round.iter().filter_map(RunStep::command));

        let further_fields = match fields {
            RepeatedFields::Influential => BTreeSet::new(),
            RepeatedFields::All => (0..self.rule.system.entity(self.rule.entity).fields.len()).map(FieldId).collect(),
        };
        Cone::new(self.rule, &commands, states, further_fields)
    }

    /// Builds the hang whose cycle begins at the row `start`. It is exact if the cycle also closes, and is fair, with
    /// all fields.
    fn hang_with_cycle(&mut self, tail: &Tail<'a>, start: usize, round: &[RunStep], cone: Cone) -> Hang {
        let cycle = tail.cycle_from(start);
        let states = cycle.rows.iter().map(|row| row.state).collect();
        let whole = self.cone(round, &states, RepeatedFields::All);
        let is_exact = cycle.rows.first() == cycle.rows.last()
            && whole.is_some_and(|whole| matches!(self.fairness_of(cycle, &whole), HangFairness::Fair));

        let mut run = self.stem_to(tail, start);
        let stem = run.steps.len();
        run.steps.extend_from_slice(&tail.walk.steps[tail.steps_before(start)..]);
        Hang { run, stem, end: if is_exact { HangEnd::Cycle } else { HangEnd::CycleApartFrom(cone.ignored) } }
    }
}
