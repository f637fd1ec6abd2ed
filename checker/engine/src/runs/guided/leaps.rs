//! Lets the search go on from worlds that lie very many equal rounds away.
//!
//! Say that a session renews its cipher after 1,048,576 packets. No run is that long. A *round* is one pass through a
//! loop of steps, here one `Send`. The search *leaps*: it [computes](crate::runs::acceleration) the row after all these
//! rounds, and begins new paths there. Their steps are executed from that row, and count for coverage. A counterexample
//! counts only once it is *unfolded*: all the skipped rounds are written out, and executed too.
//!
//! A path is *closer* if it brings a comparison nearer to an answer that it has not had yet. In one *turn*, the search
//! leaps from each of its closest paths, and then goes on as usual for a while.

use super::GuidedSearch;
use super::pool::{Gain, Path, PathBeginning};
use crate::runs::acceleration::{AlikeRounds, accelerate};
use crate::runs::{FOUND_BY_RUN, MAX_COUNTEREXAMPLE_STEPS};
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

    /// Leaps and searches in turn, while that brings a goal closer. This comes last, because a path with a leap would
    /// take the place of a slower one that can be executed.
    pub(super) fn go_on_by_leaps(&mut self) {
        // A leap could pass the user's limit on the depth.
        if self.runs.setting.options.limits.depth.is_some() {
            return;
        }

        for _ in 0..MAX_TURNS {
            let mut is_closer = false;
            for path in self.pool.paths_to_leap_from(self.observer.seeks_decision()) {
                is_closer |= self.observer.has_goals() && self.runs.evidence.stop().is_none() && self.leap_from(&path);
            }
            if !is_closer {
                return;
            }
            self.max_work = self.work + WORK_PER_TURN;
            self.run();
        }
    }

    /// Takes the longest leap from a path, and then the next round step by step. Returns true if that brings something closer.
    fn leap_from(&mut self, path: &Path<'a>) -> bool {
        let mut leaps = Vec::new();
        for round in self.possible_rounds(path) {
            if let Some(alike) = accelerate(self.runs.setting.system, &path.end, &round, u64::MAX) {
                // The leap stops one round early, since the rules see a world only after a step that changes it.
                leaps.push(Leap::new(path, round, &alike, alike.count - 1));
            }
        }
        // `max_by_key` takes the last maximum. After `rev`, that is the leap with the shorter round.
        let longest = leaps.into_iter().rev().max_by_key(Leap::length);
        let Some(leap) = longest.filter(|leap| leap.length() >= MIN_STEPS) else { return false };

        // Three rounds follow: the last equal one, one that may only meet the limit, and one that passes it.
        let steps = [&leap.round[..]; 3].concat();
        let mut after = self.path_after(leap);

        let mut gain = Gain::Nothing;
        for step in steps {
            gain = gain.max(self.take_exactly(&mut after, step).map_or(Gain::Nothing, |taken| taken.gain));
        }
        gain >= Gain::Closer
    }

    /// Begins a path at the end of a leap.
    fn path_after(&mut self, leap: Leap<'a>) -> Path<'a> {
        self.leaps.push(leap);
        self.empty_path(PathBeginning::AfterLeap(self.leaps.len() - 1))
    }

    /// Guesses the rounds that could be repeated after a path. The *period* of a step is the distance at which it has
    /// last come back after other steps. The guesses are:
    ///
    /// - its last few steps;
    /// - one period of its last step, which may be the body of an outer loop, such as `drain, fill, fill, fill`;
    /// - the longest period of any command, for a loop around that one;
    /// - copies of its last step, for a whole period of its outcomes.
    fn possible_rounds(&self, path: &Path<'a>) -> Vec<Vec<RunStep>> {
        let steps = self.unfolded(path, 2 * MAX_OUTER_ROUND_STEPS).steps;
        let is_outer = |period: &usize| (MAX_ROUND_STEPS + 1..=MAX_OUTER_ROUND_STEPS).contains(period);
        let outer = steps.last().and_then(|last| last_period(&steps, |step| step == last)).filter(is_outer);

        let commands = (0..self.runs.setting.system.commands.len()).map(CommandId);
        let periods = commands
            .filter_map(|id| last_period(&steps, |step| matches!(step, RunStep::Command(own, _) if *own == id)));
        let outermost = periods.filter(is_outer).max().filter(|period| Some(*period) != outer);

        let lengths = (1..=MAX_ROUND_STEPS.min(steps.len())).chain(outer).chain(outermost);
        let ends = lengths.map(|length| steps[steps.len() - length..].to_vec());
        ends.chain(steps.last().and_then(|last| self.round_of_one_command(path, last))).collect()
    }

    /// Returns as many copies of a step as its outcomes need to repeat, if its command has an outcome left to reach. A
    /// single `clock` can drive nested loops.
    fn round_of_one_command(&self, path: &Path<'a>, step: &RunStep) -> Option<Vec<RunStep>> {
        if !matches!(step, RunStep::Command(id, _) if self.observer.seeks_outcome_of(*id)) {
            return None;
        }

        let mut simulation = path.end.clone();
        let repeats =
            std::iter::from_fn(|| simulation.take(step).filter(|taken| taken.has_effect)?.cells.first().copied());
        let cells: Vec<_> = repeats.take(MAX_OUTER_ROUND_STEPS).collect();
        let periods = BTreeSet::from_iter(&cells).into_iter().filter_map(|cell| last_period(&cells, |it| it == cell));
        Some(vec![step.clone(); periods.max()?])
    }

    /// Executes the steps after the last leap of a run. If they decide a rule, it executes the whole run, or notes that this
    /// is too long.
    pub(super) fn execute_after_leap(&mut self, path: &Path<'a>) {
        let decided =
            self.runs.evidence.follow_after(&self.empty_path(path.beginning).end, &self.pool.listed(path).steps);
        let length = path.unfolded_length();
        if length <= MAX_COUNTEREXAMPLE_STEPS as u128 && !decided.is_empty() {
            return self.runs.evidence.follow(self.unfolded(path, usize::MAX), FOUND_BY_RUN);
        }

        self.runs.evidence.note_overlong_run(&decided, length);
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

/// Returns the distance between the starts of the last two blocks of some kind of step. For `a` in `a a b a a`, it is
/// 3.
fn last_period<T>(steps: &[T], is_of_kind: impl Fn(&T) -> bool) -> Option<usize> {
    let begins = |index: &usize| is_of_kind(&steps[*index]) && (*index == 0 || !is_of_kind(&steps[index - 1]));
    let mut beginnings = (0..steps.len()).rev().filter(begins);
    Some(beginnings.next()? - beginnings.next()?)
}
