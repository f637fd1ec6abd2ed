//! The goals of runs and of the solver: the coverage, examples and counterexamples that no path has reached yet.
//!
//! A *cell* is an outcome of a command in one state of its row. An *example* is a path to a cell, to the premise of a
//! rule, or to the condition of a `reach` or `hazard`. A rule is *open* while it has neither a proof nor a
//! counterexample. Goals only direct the effort: leaving one out cannot make a rule pass.
//!
//! | the rule | its evidence | its goal |
//! |---|---|---|
//! | `always`, `never` | neither a proof nor a path | a counterexample |
//! | `reach`, `hazard` | neither a proof nor a path | an example of its condition |
//! | any of these | a proof by induction, and no path to its premise | an example of its premise |
//! | liveness of one row | undecided, and no path to its premise | an example of its premise |
//! | about coverage | | an example of each cell, outcome and move that is missing |
//!
//! Examples are goals only while [`Evidence::seeks_examples`] is true, because a declared bound may supply them.
//!
//! Take `always paid: all o in Order: o is Shipped implies o.is_charged`. While the rule is open, its goal is a
//! counterexample. Once induction has proved it, its goal is a shipped order, which shows that it is not vacuous.

use super::Evidence;
use crate::limits::Stop;
use crate::rules::row_liveness::RowLiveness;
use crate::rules::{Builtin, Kind, RuleId, RuleRef};
use crate::state_graph::Cell;
use selvedge_spec::ir::{CommandId, Effect, EntityId, MoveId, OutcomeId, Rule, RuleKind};
use selvedge_spec::proof_scope::searched_condition;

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

/// The result of searching the declared bounds before this check.
#[derive(Clone, Copy, PartialEq)]
pub(super) enum EarlierBounds {
    /// No bound has been searched, or this check does not build on that search.
    NotSearched,
    /// The bounds have reached every example, or a violation has made the missing ones irrelevant.
    FoundAllExamples,
    /// The bounds have missed some example.
    MissedExamples,
}

impl<'a> Evidence<'a> {
    /// Returns true if this check only adds to an earlier search of the declared bounds.
    pub(crate) fn adds_to_bounds(&self) -> bool {
        self.earlier_bounds != EarlierBounds::NotSearched
    }

    /// Returns true if a path from a run, from the solver or from a derived bound may decide a rule.
    pub(crate) fn accepts_path(&self, rule: RuleId) -> bool {
        !self.ignores(rule) && !self.has_path(rule) && !self.waits_for_exhaustive_search(rule)
    }

    /// Returns true if a path for a rule is of no interest. The built-in rules cost nothing, so they always get theirs.
    pub(crate) fn ignores(&self, rule: RuleId) -> bool {
        self.rules[rule.0].is_skipped && matches!(rule.rule(), RuleRef::Declared(_))
    }

    /// Returns true if a limit has ended a search that would have decided a rule with its shortest path. The rule then
    /// stays incomplete, and does not get a longer path from another method.
    fn waits_for_exhaustive_search(&self, rule: RuleId) -> bool {
        let evidence = &self.rules[rule.0];
        let Some(stop_reason) = &evidence.stop else { return false };

        // The reason begins with the text of the limit, and may go on to say why the search was so large.
        let has_reached_limit_of_worlds = stop_reason.starts_with(Stop::Worlds.reason());
        if has_reached_limit_of_worlds && self.adds_to_bounds() {
            // The user meant that limit for the declared bounds, so it does not keep other methods from the rule.
            return false;
        }

        // An obstacle is a reason why the search would be no proof even without the limit.
        evidence.obstacles.is_empty()
    }

    /// Returns true if a rule has no proof, and a path may decide it.
    fn awaits_decision(&self, rule: RuleId) -> bool {
        self.accepts_path(rule) && !self.rules[rule.0].is_proof()
    }

    /// Returns true if runs and the solver are to seek examples, and not only counterexamples.
    fn seeks_examples(&self) -> bool {
        match self.earlier_bounds {
            // The worlds on the way to the examples help to decide an open rule.
            EarlierBounds::FoundAllExamples => self.has_open_rule(),
            EarlierBounds::MissedExamples | EarlierBounds::NotSearched => true,
        }
    }

    /// Returns true if some path could still add to the report: a rule is open, or there is a goal.
    pub(crate) fn lacks_path(&self) -> bool {
        self.has_open_rule() || !self.rule_goals().is_empty() || !self.coverage_goals().is_empty()
    }

    pub(crate) fn path_goals(&self) -> Vec<PathGoal> {
        [self.rule_goals(), self.coverage_goals()].concat()
    }

    /// Lists what the coverage lacks.
    pub(crate) fn coverage_goals(&self) -> Vec<PathGoal> {
        // Even if the caller has selected no rule about coverage, the worlds on the way help to decide an open rule.
        let is_wanted = self.is_coverage_selected || self.has_open_rule();
        // All rules about coverage share the goals of `every_outcome_reached`.
        if !is_wanted || !self.seeks_examples() || !self.awaits_decision(Builtin::EveryOutcomeReached.into()) {
            return Vec::new();
        }

        let mut goals = Vec::new();
        for command in (0..self.setting.declared_system.commands.len()).map(CommandId) {
            let cells = self.missing_cells(command);
            goals.extend(cells.iter().copied().map(PathGoal::Cell));

            // Some outcomes have to answer in no particular state, such as a transition from `any`.
            for outcome in self.missing_outcomes(command) {
                if cells.iter().all(|(_, _, of_cell)| *of_cell != outcome) {
                    goals.push(PathGoal::Outcome(command, outcome));
                }
            }

            for goal in self.missing_moves_of_other_rows(command) {
                if !goals.contains(&goal) {
                    goals.push(goal);
                }
            }
        }
        goals
    }

    fn missing_cells(&self, id: CommandId) -> Vec<Cell> {
        let command = self.setting.declared_system.command(id);
        let states_or_absent = self.setting.declared_system.entity(command.entity).state_ids().map(Some).chain([None]);

        let mut cells = Vec::new();
        for state in states_or_absent {
            cells.extend(command.answers.at(state).iter().map(|outcome| (id, state, *outcome)));
        }
        cells.retain(|cell| !self.found.cells.contains(cell) && self.setting.demands.requires_cell(*cell));
        cells
    }

    fn missing_outcomes(&self, id: CommandId) -> Vec<OutcomeId> {
        let outcomes = self.setting.declared_system.command(id).outcome_ids();
        outcomes.filter(|it| !self.is_reached((id, *it)) && self.setting.demands.requires_outcome(id, *it)).collect()
    }

    /// Lists the moves that an `also` of a command takes, and that no path has.
    fn missing_moves_of_other_rows(&self, id: CommandId) -> Vec<PathGoal> {
        let mut goals = Vec::new();
        for also in self.setting.declared_system.command(id).outcomes.iter().flat_map(|outcome| &outcome.also) {
            if let Effect::Move(taken) = also.effect
                && !self.found.moves.contains(&(also.entity().0, taken))
                && self.setting.demands.requires_move(also.entity(), taken)
            {
                goals.push(PathGoal::Move(also.entity(), taken));
            }
        }
        goals
    }

    /// Lists the paths that the declared rules lack.
    pub(crate) fn rule_goals(&self) -> Vec<PathGoal> {
        let seeks_examples = self.seeks_examples();
        let rules = self.setting.declared_system.rules.iter().enumerate();
        let mut goals: Vec<_> = rules.filter_map(|(index, rule)| self.goal_of(index, rule, seeks_examples)).collect();
        if seeks_examples {
            // These are the open liveness rules of one row whose premise no run has reached.
            goals.extend(self.liveness_without_premise().iter().map(|rule| PathGoal::Premise(rule.index)));
        }
        goals
    }

    /// Returns the goal of the declared rule at `index`, by the first three rows of the table at the top of this file.
    fn goal_of(&self, index: usize, rule: &Rule, seeks_examples: bool) -> Option<PathGoal> {
        // No path can be aimed at liveness, at coverage or at a rule with `within`, so these get no goal here.
        searched_condition(rule)?;

        let id = RuleId::declared(index);
        let is_decided_by_example = Kind::from(rule.kind).is_search();
        if is_decided_by_example && !seeks_examples {
            None
        } else if self.awaits_decision(id) {
            Some(PathGoal::Decision(index))
        } else if seeks_examples && self.is_proved_without_premise(id) {
            Some(PathGoal::Premise(index))
        } else {
            None
        }
    }

    /// Returns true if induction has proved a rule, but no path has reached its premise, so that it may be vacuous.
    fn is_proved_without_premise(&self, rule: RuleId) -> bool {
        self.rules[rule.0].is_inductive && self.found.rule_results[rule.0].exercised == 0
    }

    pub(crate) fn is_reached(&self, step: (CommandId, OutcomeId)) -> bool {
        self.found.cells.iter().any(|&(command, _, outcome)| (command, outcome) == step)
    }

    /// Returns true for a liveness rule that is neither proved nor refuted.
    pub(crate) fn is_open_liveness(&self, index: usize) -> bool {
        let rule = &self.setting.declared_system.rules[index];
        let id = RuleId::declared(index);
        // A proof counts only once a path has reached the premise.
        let evidence = &self.rules[id.0];
        let is_proved =
            (evidence.rank.is_some() || evidence.is_exhausted) && self.found.rule_results[id.0].exercised > 0;
        rule.kind == RuleKind::Eventually && rule.within.is_empty() && self.accepts_path(id) && !is_proved
    }

    /// Returns true if an entity is `resettable` without `within`, and that is neither proved nor refuted.
    pub(crate) fn has_open_reset(&self) -> bool {
        let evidence = &self.rules[Builtin::RowsComeBack.index()];
        self.setting.declared_system.is_resettable_without_bound() && !evidence.is_skipped && !evidence.is_exhausted
    }

    /// Lists the open rules of the form `all x in E: P leads to Q`.
    pub(crate) fn open_leads_to(&self) -> Vec<RowLiveness<'a>> {
        let open = (0..self.setting.declared_system.rules.len()).filter(|index| self.is_open_liveness(*index));
        open.filter_map(|index| RowLiveness::of_leads_to(self.setting.declared_system, index)).collect()
    }

    /// Lists those of them whose conditions read only the row.
    pub(crate) fn open_row_liveness(&self) -> Vec<RowLiveness<'a>> {
        self.open_leads_to().into_iter().filter(|rule| !rule.reads_other_rows()).collect()
    }

    pub(crate) fn has_open_liveness(&self) -> bool {
        (0..self.setting.declared_system.rules.len()).any(|index| self.is_open_liveness(index))
    }
}
