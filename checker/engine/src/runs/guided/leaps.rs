//! Lets the search go on from worlds that lie very many equal rounds away.
//!
//! A key is renewed after 1,048,576 packets, and no run is that long. So the search *leaps*: it
//! [computes](super::acceleration) the row after all these rounds, and begins new paths there. Their steps are executed on the
//! loaded rows, and count for coverage. A counterexample counts only once all its rounds have been executed too.

use super::GuidedSearch;
use super::acceleration::accelerate;
use super::pool::{Gain, Path};
use crate::runs::FOUND_BY_RUN;
use crate::simulation::{Run, RunStep, Simulation};

/// The fewest steps of a leap. The search takes fewer one by one.
const MIN_STEPS: u128 = 200;

/// The most steps of a round in which nothing repeats.
const MAX_ROUND_STEPS: usize = 8;

/// The most steps of a round of an outer loop.
const MAX_OUTER_ROUND_STEPS: usize = 5_000;

/// The most times that the search leaps from all its closest paths.
const MAX_TURNS: usize = 6;

/// The work of the search after each turn.
const WORK_PER_TURN: usize = 3_000;

/// The most steps of a path with leaps that is executed in full. That is enough for a `u16` to wrap around.
const MAX_UNFOLDED_STEPS: u128 = 150_000;

/// Many equal rounds after a run.
pub(super) struct Leap<'a> {
    before: Run,
    round: Vec<RunStep>,
    rounds: u64,
    end: Simulation<'a>,
}

impl Leap<'_> {
    /// Returns the number of steps that it skips.
    fn length(&self) -> u128 {
        u128::from(self.rounds) * self.round.len() as u128
    }
}

impl<'a> GuidedSearch<'_, '_, 'a> {
    /// Returns the leap at whose end the paths with an index begin; `None` for a first world.
    pub(super) fn leap_before(&self, first: usize) -> Option<&Leap<'a>> {
        self.leaps.get(first.checked_sub(self.runs.setting.first.len())?)
    }

    pub(super) fn start_of(&self, first: usize) -> Simulation<'a> {
        match self.leap_before(first) {
            Some(leap) => leap.end.clone(),
            None => self.runs.setting.simulation(first),
        }
    }

    /// Leaps and searches in turn, while that brings a goal closer. This comes last, because a path with a leap would
    /// take the place of a slower one that can be executed.
    pub(super) fn go_on_by_leaps(&mut self) {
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
        let before = self.pool.run(path);
        let mut leaps = Vec::new();
        for round in self.possible_rounds(&before) {
            if let Some((rounds, end)) = accelerate(self.runs.setting.system, &path.end, &round) {
                leaps.push(Leap { before: before.clone(), round, rounds, end });
            }
        }
        // Of two that get equally far, the last has the shorter round.
        let longest = leaps.into_iter().rev().max_by_key(Leap::length);
        let Some(leap) = longest.filter(|leap| leap.length() >= MIN_STEPS) else { return false };

        let mut after = Path::empty(self.runs.setting.first.len() + self.leaps.len(), leap.end.clone());
        // The first round may only meet a limit, and the second passes it.
        let steps = [&leap.round[..], &leap.round].concat();
        self.leaps.push(leap);

        let mut gain = Gain::Nothing;
        for step in steps {
            gain = gain.max(self.take(&mut after, step).map_or(Gain::Nothing, |taken| taken.gain));
        }
        gain >= Gain::Closer
    }

    /// Lists the short ends of a run, and then the last round of an outer loop.
    fn possible_rounds(&self, run: &Run) -> Vec<Vec<RunStep>> {
        let is_short = self.unfolded_length(run) <= MAX_UNFOLDED_STEPS;
        let steps = if is_short { self.unfolded(run).steps } else { run.steps.clone() };

        let outer = last_period(&steps).filter(|period| (MAX_ROUND_STEPS + 1..=MAX_OUTER_ROUND_STEPS).contains(period));
        let lengths = (1..=MAX_ROUND_STEPS.min(steps.len())).chain(outer);
        lengths.map(|length| steps[steps.len() - length..].to_vec()).collect()
    }

    /// Executes the steps after the last leap of a run. If they decide a rule, it executes the whole run, or notes that this
    /// is too long.
    pub(super) fn execute_after_leap(&mut self, run: &Run) {
        let decided = self.runs.evidence.follow_after(&self.start_of(run.first), &run.steps);
        let length = self.unfolded_length(run);
        if length <= MAX_UNFOLDED_STEPS && !decided.is_empty() {
            return self.runs.evidence.follow(self.unfolded(run), FOUND_BY_RUN);
        }

        for rule in decided {
            let known = &mut self.runs.evidence.rules[rule.0].overlong_run;
            *known = Some(known.map_or(length, |known| known.min(length)));
        }
    }

    fn unfolded_length(&self, run: &Run) -> u128 {
        let before = self.leap_before(run.first).map_or(0, |leap| self.unfolded_length(&leap.before) + leap.length());
        before + run.steps.len() as u128
    }

    /// Returns a run with the rounds of its leaps, from a first world on.
    fn unfolded(&self, run: &Run) -> Run {
        let Some(leap) = self.leap_before(run.first) else { return run.clone() };
        let mut whole = self.unfolded(&leap.before);
        (0..leap.rounds).for_each(|_| whole.steps.extend_from_slice(&leap.round));
        whole.steps.extend_from_slice(&run.steps);
        whole
    }
}

/// Returns the distance between the last two times that the last command began to be repeated.
fn last_period(steps: &[RunStep]) -> Option<usize> {
    let last = steps.last()?;
    let begins = |index: &usize| steps[*index] == *last && (*index == 0 || steps[index - 1] != *last);
    let mut beginnings = (0..steps.len()).rev().filter(begins);
    Some(beginnings.next()? - beginnings.next()?)
}
