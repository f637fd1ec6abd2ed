//! Repeats a *round* of commands after a stem, until the row stops waiting or repeats itself.
//!
//! If the cycle is not fair, the command that it owes joins the round. So an empty round grows into one of fair commands.
//! If the row neither stops nor repeats, it may be in a trap, which only the solver can tell.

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

/// The most rounds. That is enough for a `u8` to wrap around twice.
const MAX_ROUNDS: usize = 600;

/// The most rounds with a wait.
const MAX_TIMED_ROUNDS: usize = 40;

/// The most commands that join a round.
const MAX_OWED: usize = 8;

/// The most runs with the same last answers that the solver tests for a trap.
const MAX_TRAP_TRIES: usize = 4;

/// The most runs that it tests in all.
const MAX_TRAPS: usize = 16;

/// The part of a walk after its stem.
struct Tail<'a> {
    walk: RowWalk<'a>,
    /// The row at the end of the stem, and after each later step.
    rows: Vec<Row>,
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

/// The end of some rounds.
enum RoundsEnd {
    StopsWaiting,
    /// The last row has the same cone as the one with this index.
    Cycle(usize, Cone),
    /// The rounds are used up, or the clock has an influence.
    Open,
}

impl<'a> HangSearch<'_, '_, 'a> {
    /// Seeks a hang that repeats some commands, and those that fairness adds, after a stem in which the row waits.
    /// Its cone has at least the `fields`.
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
                RoundsEnd::Cycle(start, cone) => (start, cone),
                RoundsEnd::Open => break,
            };
            match self.fairness_of(tail.cycle_from(start), &cone) {
                CycleFairness::Fair => return Some(self.hang_with_cycle(&tail, start, &round, cone)),
                CycleFairness::Owes(step) if !round.contains(&step) => round.push(step),
                CycleFairness::Owes(_) | CycleFairness::Unknown => break,
            }
        }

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

    fn repeat(&mut self, tail: &mut Tail<'a>, round: &[RunStep], fields: &BTreeSet<FieldId>) -> RoundsEnd {
        let mut states = BTreeSet::new();
        let mut cone = None;
        let mut seen = BTreeMap::new();
        let mut has_repeated = false;

        let mut round_start = tail.cells.len();
        for _ in 0..MAX_ROUNDS {
            let known = states.len();
            states.extend(tail.rows[round_start..].iter().map(|row| row.state));
            if states.len() > known {
                cone = self.cone(round, &states, fields.clone());
                seen.clear();
            }
            let Some(current) = &cone else { break };

            round_start = tail.cells.len();
            let row = &tail.rows[round_start];
            if let Some(start) = seen.insert(current.part_of(row), round_start) {
                // A field outside the cone often has its last value after one cycle, and the next is then exact.
                if has_repeated || tail.rows[start] == *row {
                    return cone.map_or(RoundsEnd::Open, |cone| RoundsEnd::Cycle(start, cone));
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

    /// Repeats the timers and the fair commands, each round after the next deadline or the longest duration.
    fn let_time_pass(&mut self, tail: &mut Tail<'a>) -> Option<()> {
        let first = self.values.of_fair.iter().map(|(id, listed)| RunStep::Command(*id, listed.inputs[0].clone()));
        let round: Vec<_> = first.collect();
        let constants = self.inputs.constants.iter().filter_map(number).filter_map(|it| i64::try_from(it).ok());
        let longest = constants.filter(|constant| *constant < 1 << 32).max().unwrap_or(0).max(1);

        for _ in 0..MAX_TIMED_ROUNDS {
            let end = &tail.walk.end;
            let wait = end.timers().map(|(_, due)| due - end.now).min().unwrap_or(longest);
            self.take_in_tail(tail, &RunStep::Wait(wait))?;
            round.iter().try_for_each(|step| self.take_in_tail(tail, step))?;
        }
        Some(())
    }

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

    fn hang_with_trap(&mut self, tail: &Tail<'a>) -> Option<Hang> {
        let last_answers = tail.cells.iter().rev().take(MAX_OWED).flatten().copied().collect();
        let is_worn_out = self.failed_traps.values().sum::<usize>() >= MAX_TRAPS;
        let tries = self.failed_traps.entry(last_answers).or_default();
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

    /// Returns a short run after which the row waits, and is the one with an index.
    fn stem_to(&mut self, tail: &Tail<'a>, index: usize) -> Run {
        let run = Run { first: 0, steps: tail.walk.steps[..tail.steps_before(index)].to_vec() };
        let run = run.shortened(|shorter| {
            let walk = self.walk(&shorter.steps);
            walk.waits && walk.row() == Some(&tail.rows[index])
        });
        Run { first: 0, steps: self.walk(&run.steps).steps }
    }
}
