//! Lets the search go on from worlds that lie very many equal rounds away.
//!
//! Say that a session renews its cipher after 1,048,576 packets. No run is that long. Each round is one `Send`. A leap
//! [computes](crate::runs::acceleration) the row after all these rounds, and new paths begin there. Their steps are
//! executed from that row, and count for coverage. A counterexample counts only once it is *unfolded*: all the skipped
//! rounds are written out, and executed too.
//!
//! Here a path is closer if it brings a comparison nearer to an answer that it has not had yet. In one *turn*, the
//! search leaps from each of its closest paths, and then goes on as usual for a while.

use super::GuidedSearch;
use super::pool::{Gain, Path, PathBeginning};
use crate::ledger::Origin;
use crate::runs::MAX_COUNTEREXAMPLE_STEPS;
use crate::runs::acceleration::{AlikeRounds, accelerate};
use crate::simulation::{Run, RunStep, Simulation};
use selvedge_spec::ir::CommandId;
use std::collections::BTreeSet;

/// The fewest steps that a leap skips. The search walks a shorter distance step by step.
const MIN_STEPS: u128 = 200;

/// The maximum number of steps of a round that is simply the end of a path, with no period detected.
const MAX_ROUND_STEPS: usize = 8;

/// The maximum number of steps of a round of an outer loop.
const MAX_OUTER_ROUND_STEPS: usize = 5_000;

/// The maximum number of times that the search leaps from all its closest paths.
const MAX_TURNS: usize = 6;

/// The work of the search after each turn.
const WORK_PER_TURN: usize = 3_000;

/// Many equal rounds after a run.
pub(super) struct Leap<'a> {
    /// The path from whose end it starts.
    before: Path<'a>,
    /// The steps that are repeated `rounds` times.
    round: Vec<RunStep>,
    rounds: u64,
    end: Simulation<'a>,
}

impl<'a> Leap<'a> {
    fn new(before: &Path<'a>, round: Vec<RunStep>, alike: &AlikeRounds<'_, 'a>, rounds: u64) -> Self {
        Self { before: before.clone(), round, rounds, end: alike.after(rounds) }
    }

    /// Returns the number of steps that it skips.
    fn length(&self) -> u128 {
        u128::from(self.rounds) * self.round.len() as u128
    }
}

impl<'a> GuidedSearch<'_, '_, 'a> {
    /// Returns the path without steps that begins in a first world, or after a leap.
    pub(super) fn empty_path(&self, beginning: PathBeginning) -> Path<'a> {
        match beginning {
            PathBeginning::FirstWorld(first) => Path::empty(beginning, self.runs.setting.simulation(first), 0),
            PathBeginning::AfterLeap(index) => {
                let leap = &self.leaps[index];
                Path::empty(beginning, leap.end.clone(), leap.before.unfolded_length() + leap.length())
            }
        }
    }

    /// Leaps and searches in turn, while that brings a goal closer, such as an outcome that no path has reached.
    ///
    /// This comes after the usual search. The pool keeps only the closest paths, so one with a leap, which may be too
    /// long to unfold, would displace one that advances more slowly but can be executed.
    pub(super) fn go_on_by_leaps(&mut self) {
        // A leap could pass the user's limit on the depth.
        if self.runs.setting.options.limits.depth.is_some() {
            return;
        }

        for _ in 0..MAX_TURNS {
            let mut is_closer = false;
            for path in self.pool.paths_to_leap_from(self.observer.seeks_decision()) {
                if self.has_goals()
                    && self.runs.evidence.stop().is_none()
                    && let Some(leap) = self.longest_leap_from(&path)
                {
                    is_closer |= self.take_leap(leap).is_new_or_closer();
                }
            }
            if !is_closer {
                return;
            }
            self.budget.set_remaining(WORK_PER_TURN);
            self.run();
        }
    }

    /// Returns the leap that skips the most steps after a path, if that is worth a leap.
    fn longest_leap_from(&self, path: &Path<'a>) -> Option<Leap<'a>> {
        let mut leaps = Vec::new();
        for round in self.possible_rounds(path) {
            if let Some(alike) = accelerate(self.runs.setting.declared_system, &path.end, &round, u64::MAX) {
                // The leap stops one round early, since the rules see a world only after a step that changes it.
                leaps.push(Leap::new(path, round, &alike, alike.count - 1));
            }
        }
        // `max_by_key` takes the last maximum. After `rev`, that is the leap with the shorter round.
        let longest = leaps.into_iter().rev().max_by_key(Leap::length);
        longest.filter(|leap| leap.length() >= MIN_STEPS)
    }

    /// Begins a path at the end of a leap, and takes it step by step across the limit that ends the equal rounds, such
    /// as the 1,048,576 packets. Returns the best gain of a step.
    fn take_leap(&mut self, leap: Leap<'a>) -> Gain {
        // Three rounds follow: the last equal one, one that may only meet the limit, and one that passes it.
        let steps = [&leap.round[..]; 3].concat();
        let mut after = self.path_after(leap);

        let mut gain = Gain::Nothing;
        for step in steps {
            if let Some(taken) = self.take_and_offer(&mut after, step) {
                gain = gain.max(taken.gain);
            }
        }
        gain
    }

    /// Begins a path at the end of a leap.
    fn path_after(&mut self, leap: Leap<'a>) -> Path<'a> {
        self.leaps.push(leap);
        self.empty_path(PathBeginning::AfterLeap(self.leaps.len() - 1))
    }

    /// Guesses the rounds that could be repeated after a path: some of its ends, and copies of its last step.
    fn possible_rounds(&self, path: &Path<'a>) -> Vec<Vec<RunStep>> {
        let steps = self.unfolded(path, 2 * MAX_OUTER_ROUND_STEPS).steps;
        let Some(last) = steps.last() else { return Vec::new() };

        let mut lengths: Vec<usize> = (1..=MAX_ROUND_STEPS.min(steps.len())).collect();
        // One period of the last step may be the body of an outer loop, such as `drain, fill, fill, fill`.
        let outer = last_period(&steps, |step| step == last).filter(is_length_of_outer_round);
        lengths.extend(outer);
        // Another loop may enclose that one.
        let outermost = self.longest_period_of_a_command(&steps);
        if outermost != outer {
            lengths.extend(outermost);
        }

        let mut rounds: Vec<_> = lengths.into_iter().map(|length| steps[steps.len() - length..].to_vec()).collect();
        rounds.extend(self.round_of_one_command(path, last));
        rounds
    }

    fn longest_period_of_a_command(&self, steps: &[RunStep]) -> Option<usize> {
        let commands = (0..self.runs.setting.declared_system.commands.len()).map(CommandId);
        let periods = commands.filter_map(|id| last_period(steps, |step| step.command() == Some(id)));
        periods.filter(is_length_of_outer_round).max()
    }

    /// Returns as many copies of a step as its outcomes need to repeat, if its command has an outcome left to reach. A
    /// single `clock` can drive nested loops.
    fn round_of_one_command(&self, path: &Path<'a>, step: &RunStep) -> Option<Vec<RunStep>> {
        if !matches!(step, RunStep::Command(id, _) if self.observer.seeks_outcome_of(*id)) {
            return None;
        }

        // Repeat the step, and note the *cell* of each answer: its command, the state of the row, and the outcome.
        let mut simulation = path.end.clone();
        let mut cells = Vec::new();
        while cells.len() < MAX_OUTER_ROUND_STEPS
            && let Some(taken) = simulation.take(step)
            && taken.has_effect
            && let Some(cell) = taken.cells.first()
        {
            cells.push(*cell);
        }

        let periods = BTreeSet::from_iter(&cells).into_iter().filter_map(|cell| last_period(&cells, |it| it == cell));
        Some(vec![step.clone(); periods.max()?])
    }

    /// Executes the steps after the last leap of a run. If they decide a rule, it executes the whole run, or notes that this
    /// is too long.
    pub(super) fn execute_after_leap(&mut self, path: &Path<'a>) {
        let after_leap = self.empty_path(path.beginning).end;
        // This adds to the coverage, but records no path. Only `follow` below does, with the whole run.
        let decided = self.runs.evidence.follow_after(&after_leap, &self.pool.listed(path).steps);

        let length = path.unfolded_length();
        if length <= MAX_COUNTEREXAMPLE_STEPS as u128 && !decided.is_empty() {
            self.runs.evidence.follow(self.unfolded(path, usize::MAX), Origin::Run);
        } else {
            self.runs.evidence.note_overlong_run(&decided, length);
        }
    }

    /// Returns the last steps of a path, at most `count`, with the rounds of its leaps.
    fn unfolded<'p>(&'p self, mut path: &'p Path<'a>, count: usize) -> Run {
        let mut backwards = Vec::new();
        let first_world = loop {
            backwards.extend(self.pool.last_steps(path, count - backwards.len()).into_iter().rev());
            let leap = match path.beginning {
                PathBeginning::FirstWorld(index) => break index,
                PathBeginning::AfterLeap(index) => &self.leaps[index],
            };
            let skipped = (0..leap.rounds).flat_map(|_| leap.round.iter().rev());
            backwards.extend(skipped.take(count - backwards.len()).cloned());
            path = &leap.before;
        };
        backwards.reverse();
        Run { first: first_world, steps: backwards }
    }
}

fn is_length_of_outer_round(length: &usize) -> bool {
    (MAX_ROUND_STEPS + 1..=MAX_OUTER_ROUND_STEPS).contains(length)
}

/// Returns the *period* of some kind of step: the distance between the starts of its last two blocks. For `a` in
/// `a a b a a`, it is 3.
fn last_period<T>(steps: &[T], is_of_kind: impl Fn(&T) -> bool) -> Option<usize> {
    let starts_block = |index: &usize| is_of_kind(&steps[*index]) && (*index == 0 || !is_of_kind(&steps[index - 1]));
    let mut starts = (0..steps.len()).rev().filter(starts_block);
    let last = starts.next()?;
    let second_last = starts.next()?;
    Some(last - second_last)
}
