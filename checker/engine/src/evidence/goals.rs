//! The goals of runs and of the solver: the coverage, examples and counterexamples that no path has reached yet.
//!
//! A *cell* is an outcome of a command in one state of its row. An *example* is a path to a cell, to the premise of a
//! rule, or to the condition of a `reach` or `hazard`. A rule is *open* while it has neither a proof nor a
//! counterexample. Goals only direct the effort: leaving one out cannot make a rule pass.
//!
//! Take `always paid: all o in Order: o is Shipped implies o.is_charged`. While the rule is open, its goal is a
//! counterexample. Once induction has proved it, its goal is a shipped order, which shows that it is not vacuous.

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

/// The part that the declared bounds play in finding examples.
enum ExamplesFromBounds {
    /// The bounds have been searched before this check. They have reached every example, or a violation has made the
    /// missing ones irrelevant.
    AllFound,
    /// The bounds have been searched before this check, and have missed some example.
    SomeMissed,
    /// A bound is searched at the end of this check, as with `--unbounded`. It has the user's own values.
    FoundLater,
    /// No bound is declared, or this check consists of runs and the solver alone. The latter is the case with time or
    /// messages, where the search of a bound can take far longer than they do.
    NotExpected,
}

impl<'a> Evidence<'a> {
    /// Returns true if a path from a run, from the solver or from a derived bound may decide a rule.
    pub(crate) fn accepts_path(&self, rule: RuleId) -> bool {
        !self.ignores(rule) && !self.has_path(rule) && !self.waits_for_exhaustive_search(rule)
    }

    /// Returns true if a limit has ended a search that would have decided a rule with its shortest path. The rule then
    /// stays incomplete, and does not get a longer path from another method.
    fn waits_for_exhaustive_search(&self, rule: RuleId) -> bool {
        let evidence = &self.rules[rule.0];
        let Some(stop_reason) = &evidence.stop else { return false };

        // An obstacle is a reason why the search would be no proof even without the limit.
        let is_exhaustive = evidence.obstacles.is_empty();
        // If declared bounds have been searched before, the user's limit of worlds was meant for those.
        let is_limit_of_bounds = self.adds_to_bounds && stop_reason.starts_with(Stop::Worlds.reason());
        is_exhaustive && !is_limit_of_bounds
    }

    fn needs_path(&self, rule: RuleId) -> bool {
        self.accepts_path(rule) && !self.rules[rule.0].is_proof()
    }

    fn examples_from_bounds(&self) -> ExamplesFromBounds {
        if self.adds_to_bounds {
            if self.bounds_lack_paths { ExamplesFromBounds::SomeMissed } else { ExamplesFromBounds::AllFound }
        } else if self.setting.bound.is_some() && self.has_searches {
            ExamplesFromBounds::FoundLater
        } else {
            ExamplesFromBounds::NotExpected
        }
    }

    /// Returns true if runs and the solver are to seek examples, and not only counterexamples.
    fn seeks_examples(&self) -> bool {
        match self.examples_from_bounds() {
            // The worlds on the way to the examples help to decide an open rule.
            ExamplesFromBounds::AllFound => self.has_open_rule(),
            ExamplesFromBounds::FoundLater => false,
            ExamplesFromBounds::SomeMissed | ExamplesFromBounds::NotExpected => true,
        }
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
        if !is_wanted || !self.seeks_examples() || !self.needs_path(Builtin::EveryOutcomeReached.into()) {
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

    /// Lists the paths that the declared rules lack.
    pub(crate) fn rule_goals(&self) -> Vec<PathGoal> {
        let seeks_examples = self.seeks_examples();
        let mut goals = Vec::new();
        for (index, rule) in self.setting.system.rules.iter().enumerate() {
            if searched_condition(rule).is_none() {
                continue;
            }

            let id = RuleId::declared(index);
            let is_decided_by_example = Kind::from(rule.kind).is_search();
            if (seeks_examples || !is_decided_by_example) && self.needs_path(id) {
                goals.push(PathGoal::Decision(index));
            } else if seeks_examples && self.is_proved_without_premise(id) {
                goals.push(PathGoal::Premise(index));
            }
        }

        if seeks_examples {
            goals.extend(self.liveness_without_premise().iter().map(|rule| PathGoal::Premise(rule.index)));
        }
        goals
    }

    /// Returns true if induction has proved a rule, but no path has reached its premise, so that it may be vacuous.
    fn is_proved_without_premise(&self, rule: RuleId) -> bool {
        self.rules[rule.0].is_inductive && self.found.rulings[rule.0].exercised == 0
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
