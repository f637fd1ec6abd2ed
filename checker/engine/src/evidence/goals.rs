//! The goals of runs and of the solver. They only direct the effort: leaving one out cannot make a rule pass.
//!
//! | the rule | its entry has | its goal |
//! |---|---|---|
//! | `always`, `never` | neither a proof nor a path | a counterexample |
//! | `reach`, `hazard` | neither a proof nor a path | an example |
//! | `always`, `never` | a proof by induction, and no path to its premise | that premise |
//! | `P leads to Q` | no path of this attempt to its premise, while it is open | that premise |
//! | `P leads to Q` | no proof after the ranks | a dead end |
//! | about coverage | | each cell, outcome and move that is missing |
//!
//! Take `always paid: all o in Order: o in Shipped implies o.is_charged`. While the rule is open, its goal is a
//! counterexample. Once induction has proved it, its goal is a shipped order, which shows that it is not vacuous.

use super::Evidence;
use crate::ledger::Asks;
use crate::report::{Demands, Reached};
use crate::rules::row_liveness::RowLiveness;
use crate::rules::{Builtin, Kind, RuleId};
use crate::state_graph::Cell;
use crate::waiting::{DeadEnd, PremiseTime};
use selvedge_spec::ir::{CommandId, Effect, EntityId, MoveId, OutcomeId, Rule};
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
    /// The liveness rule with this index is in a dead end.
    DeadEnd(usize, PremiseTime),
}

impl PathGoal {
    pub(crate) fn is_about_rule(self) -> bool {
        matches!(self, Self::Premise(_)) || self.decides_rule()
    }

    pub(crate) fn decides_rule(self) -> bool {
        matches!(self, Self::Decision(_) | Self::DeadEnd(..))
    }
}

/// The goals of an attempt, as its ledger stands.
#[derive(Clone, Copy)]
pub(crate) struct Goals<'e, 'a> {
    evidence: &'e Evidence<'a>,
    /// The worlds on the way to any goal help to decide an open safety rule. So while there is one, the attempt seeks
    /// its own path to each item, even if a declared bound has one, and whichever rules are selected.
    has_open_safety: bool,
}

impl<'e, 'a> Goals<'e, 'a> {
    pub(super) fn new(evidence: &'e Evidence<'a>) -> Self {
        Self { evidence, has_open_safety: evidence.open().has_safety() }
    }

    /// Returns true if some path could still add to the ledger.
    pub(crate) fn exist(self) -> bool {
        self.has_open_safety || !self.of_rules().is_empty() || !self.of_coverage().is_empty()
    }

    pub(crate) fn all(self) -> Vec<PathGoal> {
        [self.of_rules(), self.of_coverage()].concat()
    }

    /// Returns true if examples, premises and coverage are sought, and not only counterexamples.
    fn seeks_examples(self) -> bool {
        self.has_open_safety || !self.evidence.follows_violation
    }

    /// Lists what the coverage lacks.
    pub(crate) fn of_coverage(self) -> Vec<PathGoal> {
        // A `reach` can ask for coverage too. All rules about coverage share the proof of `every_outcome_reached`.
        let mut selected = self.evidence.ledger.entries().iter().filter(|entry| entry.is_selected);
        let is_wanted = self.has_open_safety || selected.any(|it| it.asks.is_coverage() || it.rule.kind == Kind::Reach);
        if !is_wanted
            || !self.seeks_examples()
            || !self.evidence.open().is_undecided(Builtin::EveryOutcomeReached.into())
        {
            return Vec::new();
        }

        let mut goals = Vec::new();
        for command in (0..self.evidence.setting.declared_system.commands.len()).map(CommandId) {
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

    fn demands(self) -> &'e Demands {
        self.evidence.ledger.demands()
    }

    /// Returns true if the coverage that counts has an item.
    fn has_reached(self, has_item: impl Fn(&Reached) -> bool) -> bool {
        let ledger = &*self.evidence.ledger;
        if self.has_open_safety { has_item(&ledger.attempt().reached) } else { ledger.all_reached().any(has_item) }
    }

    fn missing_cells(self, id: CommandId) -> Vec<Cell> {
        let setting = self.evidence.setting;
        let command = setting.declared_system.command(id);
        let states_or_absent = setting.declared_system.entity(command.entity).state_ids().map(Some).chain([None]);

        let mut cells = Vec::new();
        for state in states_or_absent {
            cells.extend(command.answers.at(state).iter().map(|outcome| (id, state, *outcome)));
        }
        cells.retain(|cell| !self.has_reached(|it| it.cells.contains(cell)) && self.demands().requires_cell(*cell));
        cells
    }

    fn missing_outcomes(self, id: CommandId) -> Vec<OutcomeId> {
        let setting = self.evidence.setting;
        let is_missing = |outcome: &OutcomeId| {
            !self.has_reached(|it| it.has_outcome(id, *outcome)) && self.demands().requires_outcome(id, *outcome)
        };
        setting.declared_system.command(id).outcome_ids().filter(is_missing).collect()
    }

    /// Lists the moves that an `also` of a command takes, and that no path has.
    fn missing_moves_of_other_rows(self, id: CommandId) -> Vec<PathGoal> {
        let setting = self.evidence.setting;
        let mut goals = Vec::new();
        for also in setting.declared_system.command(id).outcomes.iter().flat_map(|outcome| &outcome.also) {
            if let Effect::Move(taken) = also.effect
                && !self.has_reached(|it| it.moves.contains(&(also.entity().0, taken)))
                && self.demands().requires_move(also.entity(), taken)
            {
                goals.push(PathGoal::Move(also.entity(), taken));
            }
        }
        goals
    }

    /// Lists the paths that the declared rules lack.
    pub(crate) fn of_rules(self) -> Vec<PathGoal> {
        let rules = self.evidence.setting.declared_system.rules.iter().enumerate();
        let mut goals: Vec<_> = rules.filter_map(|(index, rule)| self.of_rule(index, rule)).collect();
        if self.seeks_examples() {
            goals.extend(self.liveness_without_premise().iter().map(|rule| PathGoal::Premise(rule.index)));
        }
        for dead_end in self.dead_ends() {
            goals.extend(dead_end.premise_times().into_iter().map(|time| PathGoal::DeadEnd(dead_end.rule.index, time)));
        }
        goals
    }

    /// Lists the dead ends of the open rules.
    pub(super) fn dead_ends(self) -> impl Iterator<Item = &'e DeadEnd<'a>> {
        self.evidence.dead_ends.iter().filter(move |dead_end| self.evidence.open().is_liveness(dead_end.rule.index))
    }

    pub(crate) fn has_dead_end(self) -> bool {
        self.evidence.stop().is_none() && self.of_rules().iter().any(|goal| matches!(goal, PathGoal::DeadEnd(..)))
    }

    /// Returns the goal of the declared rule at `index`, by the first three rows of the table at the top of this file.
    fn of_rule(self, index: usize, rule: &Rule) -> Option<PathGoal> {
        // No path can be aimed at liveness, at coverage or at a rule with `within`, so these get no goal here.
        searched_condition(rule)?;

        let ledger = &*self.evidence.ledger;
        let entry = &ledger[RuleId::declared(index)];
        if self.evidence.open().is_undecided(entry.id) {
            return (entry.asks != Asks::Example || self.seeks_examples()).then_some(PathGoal::Decision(index));
        }

        let may_be_vacuous =
            ledger.proof(entry.id).is_some_and(|proof| !proof.is_exhaustive()) && !entry.is_exercised();
        (may_be_vacuous && entry.is_selected && self.seeks_examples()).then_some(PathGoal::Premise(index))
    }

    /// Lists the open liveness rules whose premise no run of this attempt has reached.
    pub(super) fn liveness_without_premise(self) -> Vec<RowLiveness<'a>> {
        let mut rules = self.evidence.open().leads_to();
        rules.retain(|rule| !self.evidence.runs_to_premises.contains_key(&rule.index));
        rules
    }
}
