//! The goals of runs and of the solver: the coverage, examples and counterexamples that the searches have not found.
//!
//! A *cell* is an outcome of a command in one state of its row. An *example* is a path to a cell, to the premise of a
//! rule, or to the condition of a `reach` or `hazard`. A rule is *open* while it has neither a proof nor a
//! counterexample. Goals only direct the effort: leaving one out cannot make a rule pass.

use super::Evidence;
use crate::limits::Stop;
use crate::rules::row_liveness::RowLiveness;
use crate::rules::{Builtin, Kind, RuleId};
use crate::state_graph::Cell;
use selvedge_spec::internal::searched_condition;
use selvedge_spec::ir::RuleKind;
use selvedge_spec::ir::{CommandId, Effect, EntityId, MoveId, OutcomeId};
use std::collections::BTreeSet;

/// Something that a path can reach.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum PathGoal {
    /// An outcome answers, in any state.
    Outcome(CommandId, OutcomeId),
    Cell(Cell),
    /// An `also` takes a move.
    Move(EntityId, MoveId),
    /// The premise of the declared rule with this index holds.
    Premise(usize),
    /// The declared rule with this index is broken, or has the example that it asks for.
    Decision(usize),
}

impl PathGoal {
    pub(crate) fn is_about_rule(self) -> bool {
        matches!(self, Self::Premise(_) | Self::Decision(_))
    }
}

impl<'a> Evidence<'a> {
    /// Returns true if a path from outside the searches may decide a rule. A search that tries every value and enough
    /// rows finds the shortest path, so a rule of such a search waits for it, even if a limit has ended it.
    pub(crate) fn accepts_path(&self, rule: RuleId) -> bool {
        let evidence = &self.rules[rule.0];
        // After declared bounds, a limit of worlds was meant for those. A lack of memory would end the runs too.
        let is_for_bounds = |stop: &String| self.adds_to_bounds && stop.starts_with(Stop::Worlds.reason());
        let is_stopped = evidence.stop.as_ref().is_some_and(|stop| !is_for_bounds(stop));
        let waits_for_search = is_stopped && evidence.obstacles.is_empty();
        !self.ignores(rule) && !self.has_path(rule) && !waits_for_search
    }

    fn needs_path(&self, rule: RuleId) -> bool {
        self.accepts_path(rule) && !self.rules[rule.0].is_proof()
    }

    /// Returns true if runs and the solver need not seek examples, because a declared bound supplies them.
    fn leaves_examples_to_bound(&self) -> bool {
        if self.adds_to_bounds {
            // The bounds have been searched. Examples are still sought if the bounds have missed some, or while a rule
            // is open, because the worlds on the way to them help to decide it.
            return !self.bounds_lack_examples && !self.has_open_rule();
        }
        // The bound has the user's own values. But with time or messages (no `has_searches`), its search can take far
        // longer than the runs and the solver.
        self.setting.bound.is_some() && self.has_searches
    }

    /// Returns true if some path could still add to the report.
    pub(crate) fn lacks_path(&self) -> bool {
        self.has_open_rule() || !self.rule_goals().is_empty() || !self.coverage_goals().is_empty()
    }

    pub(crate) fn path_goals(&self) -> Vec<PathGoal> {
        [self.rule_goals(), self.coverage_goals()].concat()
    }

    /// Lists what the coverage lacks.
    pub(crate) fn coverage_goals(&self) -> Vec<PathGoal> {
        let system = self.setting.system;
        let mut goals = Vec::new();
        let is_wanted = self.seeks_coverage || self.has_open_rule();
        // All rules about coverage share the goals of `every_outcome_reached`.
        if !is_wanted || self.leaves_examples_to_bound() || !self.needs_path(Builtin::EveryOutcomeReached.into()) {
            return goals;
        }

        let demands = &self.setting.demands;
        for (index, command) in system.commands.iter().enumerate() {
            let id = CommandId(index);
            let entity = system.entity(command.entity);
            let mut with_cells = BTreeSet::new();
            for place in entity.state_ids().map(Some).chain([None]) {
                for outcome in command.answers.at(place) {
                    let cell = (id, place, *outcome);
                    if !self.found.cells.contains(&cell) && demands.requires_cell(cell) {
                        goals.push(PathGoal::Cell(cell));
                        with_cells.insert(*outcome);
                    }
                }
            }

            // Some outcomes have to answer in no particular state, such as a transition from `any`.
            let others = command.outcome_ids().filter(|outcome| !with_cells.contains(outcome));
            let missed = others.filter(|it| !self.is_reached((id, *it)) && demands.requires_outcome(id, *it));
            goals.extend(missed.map(|outcome| PathGoal::Outcome(id, outcome)));

            for also in command.outcomes.iter().flat_map(|outcome| &outcome.also) {
                if let Effect::Move(taken) = also.effect
                    && !self.found.moves.contains(&(also.entity().0, taken))
                    && demands.requires_move(also.entity(), taken)
                    && !goals.contains(&PathGoal::Move(also.entity(), taken))
                {
                    goals.push(PathGoal::Move(also.entity(), taken));
                }
            }
        }

        goals
    }

    /// Lists the paths that declared rules lack: a counterexample of each open rule, and without a bound also the
    /// examples for `reach` and `hazard`, and for the premises of rules that induction or a rank may prove.
    pub(crate) fn rule_goals(&self) -> Vec<PathGoal> {
        let mut goals = Vec::new();
        for (index, rule) in self.setting.system.rules.iter().enumerate() {
            let id = RuleId::declared(index);
            let is_example = Kind::from(rule.kind).is_search();
            if searched_condition(rule).is_none() {
                continue;
            }
            let is_left_to_bound = || is_example && self.leaves_examples_to_bound();
            if self.needs_path(id) && !is_left_to_bound() {
                goals.push(PathGoal::Decision(index));
            } else if self.rules[id.0].is_inductive
                && self.found.rulings[id.0].exercised == 0
                && !self.leaves_examples_to_bound()
            {
                goals.push(PathGoal::Premise(index));
            }
        }
        if !self.leaves_examples_to_bound() {
            goals.extend(self.liveness_without_premise().iter().map(|rule| PathGoal::Premise(rule.index)));
        }
        goals
    }

    pub(crate) fn is_reached(&self, step: (CommandId, OutcomeId)) -> bool {
        self.found.cells.iter().any(|&(command, _, outcome)| (command, outcome) == step)
    }

    /// Returns true for a liveness rule that is neither proved nor refuted.
    pub(crate) fn is_open_liveness(&self, index: usize) -> bool {
        let rule = &self.setting.system.rules[index];
        let id = RuleId::declared(index);
        let is_proved = self.rules[id.0].rank.is_some() && self.found.rulings[id.0].exercised > 0;
        rule.kind == RuleKind::Eventually && rule.within.is_empty() && self.accepts_path(id) && !is_proved
    }

    /// Lists the open liveness rules that are about one row.
    pub(crate) fn open_row_liveness(&self) -> Vec<RowLiveness<'a>> {
        let open = (0..self.setting.system.rules.len()).filter(|index| self.is_open_liveness(*index));
        open.filter_map(|index| RowLiveness::of(self.setting.system, index)).collect()
    }

    pub(crate) fn has_open_liveness(&self) -> bool {
        (0..self.setting.system.rules.len()).any(|index| self.is_open_liveness(index))
    }
}
