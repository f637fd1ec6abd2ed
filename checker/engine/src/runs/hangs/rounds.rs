//! Repeats a *round* of commands on one row, to find a *hang*: a fair run in which the row waits forever for its goal.
//!
//! The rounds follow a *stem*, a run after which the row waits. They have found a cycle once the row's *cone* repeats:
//! its state, and the fields that decide whether it keeps waiting. If the cycle neglects a fair command, it *owes* that
//! command, which joins the round. So an empty round grows into one of fair commands.
//!
//! If the row neither stops waiting nor repeats, it may be in a *trap*: a set of waiting rows that no fair command and
//! no timer leaves. Only the solver can tell. Giving up is always safe, since it only loses a counterexample.

use super::cone::Cone;
use super::cycle::{Cycle, CycleFairness};
use super::walk::RowWalk;
use super::{HangEffort, HangSearch};
use crate::evidence::{Hang, HangEnd};
use crate::simulation::{Run, RunStep};
use crate::state_graph::Cell;
use selvedge_spec::internal::places::number;
use selvedge_spec::interpret::Row;
use selvedge_spec::ir::{FieldId, StateId};
use std::collections::{BTreeMap, BTreeSet};

/// The maximum number of rounds. That is enough for a `u8` to wrap around twice.
const MAX_ROUNDS: usize = 600;

/// The maximum number of rounds with a wait.
const MAX_TIMED_ROUNDS: usize = 40;

/// A larger constant is not taken for a duration. In milliseconds, this is about 50 days.
const MAX_DURATION: i64 = 1 << 32;

/// The maximum number of commands that join a round.
const MAX_OWED: usize = 8;

/// The maximum number of runs with the same cells in their last steps that the solver tests for a trap.
const MAX_TRAP_TRIES: usize = 4;

/// The maximum number of runs that the solver tests for a trap.
const MAX_TRAPS: usize = 16;

/// The part of a walk after its stem.
struct Tail<'a> {
    walk: RowWalk<'a>,
    /// The row at the end of the stem, and after each later step.
    rows: Vec<Row>,
    /// The command, state and outcome of each step after the stem; `None` for a wait.
    cells: Vec<Option<Cell>>,
}

impl Tail<'_> {
    /// Returns the number of steps of the walk before the row with an index.
    fn steps_before(&self, index: usize) -> usize {
        self.walk.steps.len() - self.cells.len() + index
    }

    fn cycle_from(&self, start: usize) -> Cycle<'_> {
        Cycle { rows: &self.rows[start..], cells: &self.cells[start..] }
    }
}

/// Why the repetition of a round has ended.
enum RoundsEnd {
    StopsWaiting,
    /// The last row has the same cone as the one with the index `start`.
    Cycle {
        start: usize,
        cone: Cone,
    },
    /// The rounds are used up, or the clock has an influence.
    Open,
}

impl<'a> HangSearch<'_, '_, 'a> {
    /// Seeks a hang that repeats `round`, and the commands that fairness adds, after a stem. The cone has at least
    /// `fields`.
    pub(super) fn hang_after(
        &mut self,
        stem: &RowWalk<'a>,
        mut round: Vec<RunStep>,
        fields: &BTreeSet<FieldId>,
    ) -> Option<Hang> {
        let has_only_fair_commands = round.is_empty();
        let mut tail = Tail { walk: stem.clone(), rows: vec![stem.row()?.clone()], cells: Vec::new() };

        for _ in 0..MAX_OWED {
            let (start, cone) = match self.repeat(&mut tail, &round, fields) {
                RoundsEnd::StopsWaiting => return None,
                RoundsEnd::Cycle { start, cone } => (start, cone),
                RoundsEnd::Open => break,
            };
            match self.fairness_of(tail.cycle_from(start), &cone) {
                CycleFairness::Fair => return Some(self.hang_with_cycle(&tail, start, &round, cone)),
                CycleFairness::Owes(step) if !round.contains(&step) => round.push(step),
                CycleFairness::Owes(_) | CycleFairness::Unknown => break,
            }
        }

        // No fair cycle was found, but the row may be in a trap. That is a claim about the fair commands and the timers
        // alone, and only a full search pays for it.
        if !has_only_fair_commands || self.solver.is_none() || self.effort != HangEffort::Full {
            return None;
        }
        if self.runs.setting.uses_time {
            self.let_time_pass(&mut tail)?;
        }
        self.hang_with_trap(&tail)
    }

    /// Takes a step. Returns `None` if the row no longer waits.
    fn take_in_tail(&mut self, tail: &mut Tail<'a>, step: &RunStep) -> Option<()> {
        if self.take(&mut tail.walk, step) {
            if !tail.walk.waits {
                return None;
            }
            tail.rows.push(tail.walk.row()?.clone());
            tail.cells.push(tail.walk.last_cell);
        }
        Some(())
    }

    /// Appends rounds to the tail until the cone of the row at the start of a round repeats.
    fn repeat(&mut self, tail: &mut Tail<'a>, round: &[RunStep], fields: &BTreeSet<FieldId>) -> RoundsEnd {
        let mut states = BTreeSet::new();
        let mut cone = None;
        // The index in `tail.rows` at which a round last began with each value of the cone.
        let mut seen = BTreeMap::new();
        let mut has_repeated = false;

        let mut round_start = tail.cells.len();
        for _ in 0..MAX_ROUNDS {
            let known_states = states.len();
            states.extend(tail.rows[round_start..].iter().map(|row| row.state));
            // A new state can bring further guards into play, and so further fields into the cone.
            if states.len() > known_states {
                cone = self.cone(round, &states, fields.clone());
                seen.clear();
            }
            let Some(current) = &cone else { break };

            round_start = tail.cells.len();
            let row = &tail.rows[round_start];
            if let Some(start) = seen.insert(current.part_of(row), round_start) {
                // Only the cone need repeat, but a cycle of the whole row is preferred. A field outside the cone often
                // has its final value after one cycle, so the first repetition gets another try.
                if has_repeated || tail.rows[start] == *row {
                    return cone.map_or(RoundsEnd::Open, |cone| RoundsEnd::Cycle { start, cone });
                }
                has_repeated = true;
                seen.retain(|_, index| *index == round_start);
            }
            if round.iter().try_for_each(|step| self.take_in_tail(tail, step)).is_none() {
                return RoundsEnd::StopsWaiting;
            }
        }
        RoundsEnd::Open
    }

    fn cone(&self, round: &[RunStep], states: &BTreeSet<StateId>, fields: BTreeSet<FieldId>) -> Option<Cone> {
        let mut commands = self.rule.fair_commands();
        commands
            .extend(round.iter().filter_map(|step| if let RunStep::Command(id, _) = step { Some(*id) } else { None }));
        Cone::new(self.rule, &commands, states, fields)
    }

    /// Repeats the timers and the fair commands, each round after the next deadline or the longest duration. Returns
    /// `None` if the row no longer waits.
    fn let_time_pass(&mut self, tail: &mut Tail<'a>) -> Option<()> {
        let round: Vec<_> =
            self.values.of_fair.iter().map(|(id, listed)| RunStep::Command(*id, listed.inputs[0].clone())).collect();
        let constants = self.inputs.constants.iter().filter_map(number).filter_map(|it| i64::try_from(it).ok());
        let longest = constants.filter(|constant| *constant < MAX_DURATION).max().unwrap_or(0).max(1);

        for _ in 0..MAX_TIMED_ROUNDS {
            let end = &tail.walk.end;
            let wait = end.timers().map(|(_, due)| due - end.now).min().unwrap_or(longest);
            self.take_in_tail(tail, &RunStep::Wait(wait))?;
            round.iter().try_for_each(|step| self.take_in_tail(tail, step))?;
        }
        Some(())
    }

    /// Builds the hang whose cycle begins at the row `start`. It is exact if the cycle also closes, and is fair, with
    /// all fields.
    fn hang_with_cycle(&mut self, tail: &Tail<'a>, start: usize, round: &[RunStep], cone: Cone) -> Hang {
        let cycle = tail.cycle_from(start);
        let states = cycle.rows.iter().map(|row| row.state).collect();
        let whole = self.cone(round, &states, (0..cycle.rows[0].fields.len()).map(FieldId).collect());
        let is_exact = cycle.rows.first() == cycle.rows.last()
            && whole.is_some_and(|whole| matches!(self.fairness_of(cycle, &whole), CycleFairness::Fair));

        let mut run = self.stem_to(tail, start);
        let stem = run.steps.len();
        run.steps.extend_from_slice(&tail.walk.steps[tail.steps_before(start)..]);
        Hang { run, stem, end: if is_exact { HangEnd::Cycle } else { HangEnd::CycleApartFrom(cone.ignored) } }
    }

    /// Asks the solver whether the rows of a tail lie in a trap, unless it has been asked too often.
    fn hang_with_trap(&mut self, tail: &Tail<'a>) -> Option<Hang> {
        let last_cells = tail.cells.iter().rev().take(MAX_OWED).flatten().copied().collect();
        let is_worn_out = self.trap_tries.values().sum::<usize>() >= MAX_TRAPS;
        let tries = self.trap_tries.entry(last_cells).or_default();
        if is_worn_out || *tries >= MAX_TRAP_TRIES {
            return None;
        }
        *tries += 1;

        // The first rows may be on their way into the trap, and have other values.
        let starts = BTreeSet::from([0, tail.cells.len() / 2]);
        let solver = self.solver.as_mut()?;
        let (start, states) = starts.into_iter().find_map(|start| Some((start, solver.trap(&tail.rows[start..])?)))?;

        let run = self.stem_to(tail, start);
        Some(Hang { stem: run.steps.len(), run, end: HangEnd::Trap(states) })
    }

    /// Returns a short run after which the row waits, and equals `tail.rows[index]`.
    fn stem_to(&mut self, tail: &Tail<'a>, index: usize) -> Run {
        let run = Run { first: 0, steps: tail.walk.steps[..tail.steps_before(index)].to_vec() };
        let run = run.shortened(|shorter| {
            let walk = self.walk(&shorter.steps);
            walk.waits && walk.row() == Some(&tail.rows[index])
        });
        Run { first: 0, steps: self.walk(&run.steps).steps }
    }
}
