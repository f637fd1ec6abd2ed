//! Takes one row to a missing outcome by *enforced hill climbing* (Hoffmann and Nebel), where no round of commands repeats exactly.
//!
//! A lexer refuses the 101st level of indentation, and each level needs one more space than the last. The *distance* of a row is
//! the amount by which it misses the guards of that outcome, here `100 - depth`. A breadth-first search finds the nearest row with
//! a smaller distance: `newline`, `space` until the column reaches the level, `space`, `token`. The climb goes on from that row,
//! and tries the same *moves* before it searches again.
//!
//! This only guesses: `take` executes a path that reaches an outcome.

use super::GuidedSearch;
use super::acceleration::{accelerate, reads_only_row};
use super::leaps::Leap;
use super::pool::Path;
use crate::evidence::PathGoal;
use crate::simulation::{RunStep, Simulation};
use selvedge_spec::interpret::{Input, Row, Scope};
use selvedge_spec::ir::{CommandId, Comparison, EntityId, Expr, OutcomeId, StateId, System};
use std::cmp::Ordering;
use std::collections::{BTreeSet, VecDeque};

/// The maximum number of rows whose successors one breadth-first search lists.
const MAX_EXPANSIONS: usize = 80;

/// The number of inputs with which it tries a command.
const DRAWS: usize = 6;

/// The maximum number of steps of a round that is repeated by a leap.
const MAX_ROUND_STEPS: u128 = 100;

/// An outcome that no path has reached.
struct Summit<'a> {
    system: &'a System,
    goal: PathGoal,
    command: CommandId,
    outcome: OutcomeId,
}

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
        if !self.needs_one_row || self.runs.setting.options.limits.depth.is_some() {
            return;
        }

        let end = self.work + work;
        let system = self.runs.setting.system;
        for summit in self.runs.evidence.coverage_goals().into_iter().filter_map(|goal| Summit::of(system, goal)) {
            // The nearest row may have used up something else on its way, so a second climb begins at the foot.
            let starts = self.pool.paths().filter(|path| summit.distance(&path.end).is_some());
            let nearest = starts.clone().min_by_key(|path| summit.distance(&path.end)).cloned();
            let earliest = starts.min_by_key(|path| path.unfolded_length()).cloned();
            for start in nearest.into_iter().chain(earliest) {
                self.climb(&summit, Path::clone(&start), end);
            }
        }
    }

    fn climb(&mut self, summit: &Summit<'_>, path: Path<'a>, end: usize) {
        let mut last = Ascent { path, moves: Vec::new() };
        while self.observer.seeks(summit.goal) && self.may_work_until(end) {
            let again = self.ascend_again(summit, &last);
            let Some(mut next) = again.or_else(|| self.search_ascent(summit, &last.path)) else { return };

            let length = next.path.unfolded_length() - last.path.unfolded_length();
            if length <= MAX_ROUND_STEPS
                && let round = self.unfolded(&next.path, length as usize).steps
                && let Some(higher) = self.after_next_limit(&next.path, &round)
                && summit.is_nearer(&higher, &next.path)
            {
                next.path = higher;
            }
            last = next;
        }
    }

    /// Makes the moves of an ascent once more. Returns `None` unless they bring the row nearer again.
    fn ascend_again(&mut self, summit: &Summit<'_>, last: &Ascent<'a>) -> Option<Ascent<'a>> {
        let path = last.moves.iter().try_fold(last.path.clone(), |path, next| self.after_move(&path, next))?;
        if summit.is_nearer(&path, &last.path) { Some(Ascent { path, moves: last.moves.clone() }) } else { None }
    }

    /// Seeks the fewest moves that bring a row nearer. At the distance 0 there are none, but the search tries the outcome's command.
    fn search_ascent(&mut self, summit: &Summit<'_>, start: &Path<'a>) -> Option<Ascent<'a>> {
        let mut waiting = VecDeque::from([Ascent { path: start.clone(), moves: Vec::new() }]);
        let mut seen = BTreeSet::new();
        for _ in 0..MAX_EXPANSIONS {
            let earlier = waiting.pop_front()?;
            for next in self.moves_after(&earlier.path, summit.entity()) {
                let Some(path) = self.after_move(&earlier.path, &next) else { continue };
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
    fn after_move(&mut self, path: &Path<'a>, next: &ClimbMove) -> Option<Path<'a>> {
        match next {
            ClimbMove::Once(step) => {
                let mut longer = path.clone();
                self.take_alike(&mut longer, step.clone())?.has_effect.then_some(longer)
            }
            ClimbMove::ToNextLimit(step) => self.after_next_limit(path, std::slice::from_ref(step)),
        }
    }

    fn after_next_limit(&mut self, path: &Path<'a>, round: &[RunStep]) -> Option<Path<'a>> {
        let system = self.runs.setting.system;
        let alike = accelerate(system, &path.end, round, u64::MAX)?;
        // Limits are found by bisection.
        self.work += round.len() * (1 + alike.count.ilog2() as usize);
        let rounds = alike.turning_points(system).into_iter().min().unwrap_or(alike.count);
        Some(self.path_after(Leap::new(path, round.to_vec(), &alike, rounds)))
    }
}

impl<'a> Summit<'a> {
    fn of(system: &'a System, goal: PathGoal) -> Option<Self> {
        let (PathGoal::Outcome(command, outcome) | PathGoal::Cell((command, _, outcome))) = goal else { return None };
        Some(Self { system, goal, command, outcome })
    }

    fn entity(&self) -> EntityId {
        self.system.command(self.command).entity
    }

    fn is_nearer(&self, path: &Path<'_>, other: &Path<'_>) -> bool {
        self.distance(&path.end).is_some_and(|distance| Some(distance) < self.distance(&other.end))
    }

    /// Returns the amount by which the row misses the outcome; `None` if the outcome is not sought in the row's state.
    fn distance(&self, end: &Simulation<'_>) -> Option<u128> {
        let row = end.world.rows(self.entity()).next()?;
        let command = self.system.command(self.command);
        let possible = command.answers.at(Some(row.state));
        let is_other_state = matches!(self.goal, PathGoal::Cell((_, state, _)) if state != Some(row.state));
        if is_other_state || !possible.contains(&self.outcome) {
            return None;
        }

        // The first guard that holds decides, so the earlier ones have to be false.
        let scope = self.scope(end, row);
        let mut total = 0_u128;
        for id in possible.iter().filter(|id| **id <= self.outcome) {
            if let Some(guard) = &command.outcome(*id).guard {
                total = total.saturating_add(branch_distance(guard, *id == self.outcome, &scope));
            }
        }
        Some(total)
    }

    /// Returns all that guards can tell about the row. The search expands only one row for each such view, because counters
    /// make nearly all rows differ.
    fn view_of_guards(&self, end: &Simulation<'_>) -> Option<(StateId, Vec<Option<Ordering>>)> {
        let row = end.world.rows(self.entity()).next()?;
        let scope = self.scope(end, row);
        let mut orders = Vec::new();
        for (_, command) in self.system.commands_on(self.entity()) {
            for guard in command.outcomes.iter().filter_map(|outcome| outcome.guard.as_ref()) {
                add_orders(guard, &scope, &mut orders);
            }
        }
        Some((row.state, orders))
    }

    /// Returns the scope for conditions that read no input.
    fn scope<'s>(&'s self, end: &'s Simulation<'_>, row: &'s Row) -> Scope<'s> {
        static NO_INPUT: Input = Input(Vec::new());
        Scope::guard(self.system, &end.world, self.system.command(self.command), &NO_INPUT, Some(row)).at(end.now)
    }
}

/// Returns the amount by which a condition misses a value (Korel's *branch distance*). A client can choose the inputs and
/// the time, so a part that reads these misses nothing.
fn branch_distance(condition: &Expr, value: bool, scope: &Scope<'_>) -> u128 {
    match condition {
        Expr::Not(inner) => branch_distance(inner, !value, scope),
        Expr::All(parts) | Expr::Any(parts) => {
            let distances = parts.iter().map(|part| branch_distance(part, value, scope));
            let needs_all = matches!(condition, Expr::All(_)) == value;
            if needs_all { distances.fold(0, u128::saturating_add) } else { distances.min().unwrap_or(1) }
        }
        _ if !reads_only_row(condition) || condition.reads_clock() || scope.holds(condition).ok() == Some(value) => 0,
        Expr::Compare(order, left, right) if let (Ok(left), Ok(right)) = (scope.exact(left), scope.exact(right)) => {
            let sought: Comparison = if value { *order } else { order.negated() };
            left.abs_diff(right).saturating_add(u128::from(!sought.holds(Ordering::Equal)))
        }
        // The row has to stay in its state, so a guard cannot be changed that way.
        Expr::In(..) | Expr::Exists(..) => u128::MAX,
        _ => 1,
    }
}

/// Adds the order of the sides of each comparison that reads only the row. Any other such atom is compared with `true`.
fn add_orders(condition: &Expr, scope: &Scope<'_>, orders: &mut Vec<Option<Ordering>>) {
    match condition {
        Expr::Not(_) | Expr::All(_) | Expr::Any(_) | Expr::Implies(..) => {
            condition.for_each_child(|part, _| add_orders(part, scope, orders));
        }
        _ if !reads_only_row(condition) => {}
        Expr::Compare(_, left, right) if let (Ok(left), Ok(right)) = (scope.exact(left), scope.exact(right)) => {
            orders.push(Some(left.cmp(&right)));
        }
        _ => orders.push(scope.holds(condition).ok().map(|value| value.cmp(&true))),
    }
}
