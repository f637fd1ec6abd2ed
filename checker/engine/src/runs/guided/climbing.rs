//! Takes one row to a missing outcome or a violation by *enforced hill climbing* (Hoffmann and Nebel), where no round of commands repeats exactly.
//!
//! A lexer refuses the 101st level of indentation, and each level needs one more space than the last. The *distance* of a row is
//! the amount by which it misses the guards of that outcome, here `100 - depth`. A breadth-first search finds the nearest row with
//! a smaller distance: `newline`, `space` until the column reaches the level, `space`, `token`. The climb goes on from that row,
//! and tries the same *moves* before it searches again.
//!
//! This only guesses: `take` executes a path that reaches a goal.

use super::GuidedSearch;
use super::acceleration::accelerate;
use super::leaps::{Leap, MAX_UNFOLDED_STEPS};
use super::pool::Path;
use super::summits::Summit;
use crate::evidence::PathGoal;
use crate::simulation::RunStep;
use selvedge_spec::ir::EntityId;
use std::collections::{BTreeSet, VecDeque};

/// The maximum number of rows whose successors one breadth-first search lists.
const MAX_EXPANSIONS: usize = 80;

/// The number of inputs with which it tries a command.
const DRAWS: usize = 6;

/// The maximum number of steps of a round that is repeated by a leap.
const MAX_ROUND_STEPS: u128 = 100;

/// The maximum number of climbs to violations, and the number that can use up their work.
const MAX_CLIMBS: usize = 200;
const MIN_CLIMBS: usize = 8;

#[derive(Clone)]
enum ClimbMove {
    Once(RunStep),
    /// Repeats the step until a comparison in some guard has another result.
    ToNextLimit(RunStep),
}

/// A path that some moves have extended.
struct Ascent<'a> {
    path: Path<'a>,
    moves: Vec<ClimbMove>,
}

impl<'a> GuidedSearch<'_, '_, 'a> {
    /// Spends some work on climbs to the missing outcomes.
    pub(super) fn climb_to_outcomes(&mut self, work: usize) {
        let end = self.work + work;
        for summit in self.summits(self.runs.evidence.coverage_goals()) {
            // The nearest row may have used up something else on its way, so a second climb begins at the foot.
            let starts = self.pool.paths().filter(|path| summit.distance(&path.end).is_some());
            let nearest = starts.clone().min_by_key(|path| summit.distance(&path.end)).cloned();
            let earliest = starts.min_by_key(|path| path.unfolded_length()).cloned();
            for start in nearest.into_iter().chain(earliest) {
                self.climb(&summit, Path::clone(&start), end);
            }
        }
    }

    /// Spends some work on climbs to the limits of the open rules. Most end just before the limit, so each begins after
    /// another kept path.
    pub(super) fn climb_to_violations(&mut self, work: usize) {
        let end = self.work + work;
        let summits = self.summits(self.runs.evidence.rule_goals());
        for summit in summits.iter().cycle().take(MAX_CLIMBS) {
            if let Some(kept) = self.pool.choose(&mut self.inputs.random) {
                self.climb(summit, Path::clone(&kept.path), end.min(self.work + work / MIN_CLIMBS));
            }
        }
    }

    fn summits(&self, goals: Vec<PathGoal>) -> Vec<Summit<'a>> {
        if !self.needs_one_row || self.runs.setting.options.limits.depth.is_some() {
            return Vec::new();
        }
        goals.into_iter().flat_map(|goal| Summit::all(self.runs.setting.system, goal)).collect()
    }

    fn climb(&mut self, summit: &Summit<'_>, path: Path<'a>, end: usize) {
        let mut last = Ascent { path, moves: Vec::new() };
        while self.observer.seeks(summit.goal) && self.may_work_until(end) {
            let again = self.ascend_again(summit, &last);
            let Some(mut next) = again.or_else(|| self.search_ascent(summit, &last.path)) else { return };

            let length = next.path.unfolded_length() - last.path.unfolded_length();
            if length <= MAX_ROUND_STEPS
                && let round = self.unfolded(&next.path, length as usize).steps
                && let Some(higher) = self.after_next_limit(summit, &next.path, &round)
                && summit.is_nearer(&higher, &next.path)
            {
                next.path = higher;
            }
            last = next;
        }
    }

    /// Makes the moves of an ascent once more. Returns `None` unless they bring the row nearer again.
    fn ascend_again(&mut self, summit: &Summit<'_>, last: &Ascent<'a>) -> Option<Ascent<'a>> {
        let path = last.moves.iter().try_fold(last.path.clone(), |path, next| self.after_move(summit, &path, next))?;
        if summit.is_nearer(&path, &last.path) { Some(Ascent { path, moves: last.moves.clone() }) } else { None }
    }

    /// Seeks the fewest moves that bring a row nearer. At the distance 0 there are none, but the search tries the outcome's command.
    fn search_ascent(&mut self, summit: &Summit<'_>, start: &Path<'a>) -> Option<Ascent<'a>> {
        let mut waiting = VecDeque::from([Ascent { path: start.clone(), moves: Vec::new() }]);
        let mut seen = BTreeSet::new();
        for _ in 0..MAX_EXPANSIONS {
            let earlier = waiting.pop_front()?;
            for next in self.moves_after(&earlier.path, summit.entity) {
                let Some(path) = self.after_move(summit, &earlier.path, &next) else { continue };
                let later = Ascent { path, moves: [&earlier.moves[..], &[next]].concat() };
                if summit.is_nearer(&later.path, start) {
                    return Some(later);
                }
                if seen.insert(summit.view_of_guards(&later.path.end)) {
                    waiting.push_back(later);
                }
            }
        }
        None
    }

    fn moves_after(&mut self, path: &Path<'a>, entity: EntityId) -> Vec<ClimbMove> {
        let system = self.runs.setting.system;
        let state = path.end.world.rows(entity).next().map(|row| row.state);
        let mut steps = Vec::new();
        for (id, command) in system.commands_on(entity) {
            let changes_row = command.answers.at(state).iter().any(|it| command.outcome(*it).changes_rows());
            if changes_row || self.observer.seeks_outcome_of(id) {
                self.inputs.keep_to([id].into_iter());
                steps.extend((0..DRAWS).filter_map(|_| self.next_command(&path.end)));
            }
        }
        steps.dedup();
        steps.into_iter().flat_map(|step| [ClimbMove::Once(step.clone()), ClimbMove::ToNextLimit(step)]).collect()
    }

    /// Returns `None` if the move changes nothing.
    fn after_move(&mut self, summit: &Summit<'_>, path: &Path<'a>, next: &ClimbMove) -> Option<Path<'a>> {
        match next {
            ClimbMove::Once(step) => {
                let mut longer = path.clone();
                self.take_alike(&mut longer, step.clone())?.has_effect.then_some(longer)
            }
            ClimbMove::ToNextLimit(step) => self.after_next_limit(summit, path, std::slice::from_ref(step)),
        }
    }

    fn after_next_limit(&mut self, summit: &Summit<'_>, path: &Path<'a>, round: &[RunStep]) -> Option<Path<'a>> {
        let system = self.runs.setting.system;
        let alike = accelerate(system, &path.end, round, u64::MAX)?;
        // Limits are found by bisection.
        self.work += round.len() * (1 + alike.count.ilog2() as usize);
        let rounds = alike.turning_points(system).into_iter().min().unwrap_or(alike.count);
        // A counterexample has to be executed from its start.
        let length = path.unfolded_length() + u128::from(rounds) * round.len() as u128;
        if matches!(summit.goal, PathGoal::Decision(_)) && length > MAX_UNFOLDED_STEPS {
            return None;
        }
        Some(self.path_after(Leap::new(path, round.to_vec(), &alike, rounds)))
    }
}
