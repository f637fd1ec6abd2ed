//! Adds the results of a search of arrangements to the evidence.
//!
//! After each step the search replaces the world by its representative, whose values are evenly spaced. So its paths
//! need not be real: it can raise a bid forever between the constants 0 and 100. Therefore new coverage counts only if
//! [`ConcretePath`] finds integers for its path, and a rule is decided only by a replay with real values.
//!
//! A rule is *exercised* where its premise holds.
//!
//! An `index` is that of an arrangement in [`ArrangementSearch::reached`]. A search has only some of the rules, so a
//! rule has two ids: `in_search` for a graph, and `in_check` for the evidence.

use super::concrete::ConcretePath;
use super::plan::PlannedRule;
use super::search::{ArrangementSearch, ReachedBy, SearchBreak, SearchStop};
use crate::ledger::Origin;
use crate::rules::{RuleId, RuleRef};
use crate::state_graph::{Delivery, StateGraph};
use selvedge_spec::ir::CommandId;
use selvedge_spec::places::FlatValues;

/// The way to an arrangement.
struct SearchedPath<'a> {
    first_world: usize,
    path: ConcretePath<'a>,
    /// The number of commands that were executed before the command in flight was issued, if there is one.
    issued_after: Option<usize>,
}

/// The thing that breaks a rule, or is the example that the rule seeks.
#[derive(Clone, Copy)]
enum Decider<'a> {
    /// The arrangement itself.
    World,
    /// A step from the arrangement.
    Step { command: &'a (CommandId, FlatValues), was_in_flight: bool },
}

impl<'s> ArrangementSearch<'s, '_> {
    /// Records the coverage and the decided rules in a `graph`, which has the steps of all `inputs` from one arrangement.
    pub(super) fn record(
        &mut self,
        index: usize,
        graph: &StateGraph,
        inputs: &[(CommandId, FlatValues)],
        rules: &[PlannedRule],
    ) -> Result<(), SearchBreak> {
        if self.has_new_coverage(graph) || self.exercises_new_rule(graph, rules) {
            self.ensure_path_is_real(index)?;
            self.add_coverage(graph);
        }
        rules.iter().try_for_each(|rule| self.record_rule(index, graph, inputs, *rule))
    }

    fn has_new_coverage(&self, graph: &StateGraph) -> bool {
        let found = &self.evidence.ledger.attempt().reached;
        !graph.cells.is_subset(&found.cells)
            || !graph.moves.is_subset(&found.moves)
            || !graph.states.is_subset(&found.states)
            || (self.plan.builtin && !graph.event_faults.is_subset(&self.evidence.ledger.event_faults))
    }

    fn add_coverage(&mut self, graph: &StateGraph) {
        let found = &mut self.evidence.ledger.attempt_mut().reached;
        found.cells.extend(&graph.cells);
        found.moves.extend(&graph.moves);
        found.states.extend(&graph.states);
        // Faults of events concern a built-in rule, and not every search decides those.
        if self.plan.builtin {
            self.evidence.ledger.event_faults.extend(graph.event_faults.iter().cloned());
        }
    }

    fn exercises_new_rule(&self, graph: &StateGraph, rules: &[PlannedRule]) -> bool {
        rules.iter().any(|rule| {
            let is_exercised = graph.record(rule.in_search).exercised > 0;
            let was_exercised = self.evidence.ledger[rule.in_check].exercised > 0;
            is_exercised && !was_exercised
        })
    }

    /// Records that a graph exercises a rule. If it also decides the rule by a shorter path, replays that path.
    fn record_rule(
        &mut self,
        index: usize,
        graph: &StateGraph,
        inputs: &[(CommandId, FlatValues)],
        rule: PlannedRule,
    ) -> Result<(), SearchBreak> {
        let record = graph.record(rule.in_search);
        self.evidence.ledger[rule.in_check].exercised += record.exercised.min(1);

        // A world or a step in which the rule cannot be evaluated counts as a violation, and goes first.
        let Some(witness) = record.unevaluable.or(record.decided) else { return Ok(()) };
        let depth = self.reached[index].depth as usize;
        // The graph starts at the arrangement, so the path to the witness is empty or has a single step.
        let (decider, length) = match graph.path(witness).pop() {
            None => (Decider::World, depth),
            Some((_, action)) => {
                let command = &inputs[action.command as usize];
                let was_in_flight = matches!(action.way, Delivery::Late(_));
                (Decider::Step { command, was_in_flight }, depth + 1)
            }
        };

        if !self.has_path_within(rule.in_check, length) {
            self.replay(index, decider, rule.in_check)?;
        }
        Ok(())
    }

    /// Replays the path to an arrangement with real values, followed by the deciding step if there is one.
    fn replay(&mut self, index: usize, decider: Decider<'_>, rule: RuleId) -> Result<(), SearchBreak> {
        let SearchedPath { first_world, mut path, issued_after } = self.path_to(index)?;
        let mut deciding_step = Vec::new();
        if let Decider::Step { command: (command, input), .. } = decider {
            path.push(*command, input);
            let for_interpreter = self.classes.nested(*command, input);
            deciding_step.push(for_interpreter);
        }

        let uses_flight = matches!(decider, Decider::Step { was_in_flight: true, .. });
        let issued_after = if uses_flight { issued_after } else { None };
        let first = &self.evidence.setting.first[first_world];
        if self.evidence.replay(rule, first, &path.finish(), issued_after, Origin::Arrangements) {
            return Ok(());
        }

        // Faulty code can depend on the very numbers of the representative. So for a built-in rule, try
        // again from the rows of the representative, with only the deciding step.
        let world = self.classes.world(&self.reached[index].rows);
        if matches!(rule.rule(), RuleRef::Builtin(_))
            && self.evidence.replay(rule, &world, &deciding_step, None, Origin::Arrangements)
        {
            return Ok(());
        }
        Err(SearchStop::ReplayFailed.into())
    }

    fn ensure_path_is_real(&self, index: usize) -> Result<(), SearchBreak> {
        self.path_to(index).map(drop)
    }

    /// Returns the path to an arrangement, unless there are too few integers for it between two constants.
    fn path_to(&self, index: usize) -> Result<SearchedPath<'s>, SearchBreak> {
        let mut backwards = Vec::new();
        let mut current = &self.reached[index];
        let first_world = loop {
            match current.reached_by {
                ReachedBy::Start { first_world } => break first_world,
                ReachedBy::Command { parent, .. } | ReachedBy::Issue { parent } => {
                    backwards.push(current);
                    current = &self.reached[parent];
                }
            }
        };

        let mut path = ConcretePath::new(self.classes);
        let mut issued_after = None;
        for arrangement in backwards.into_iter().rev() {
            match &arrangement.reached_by {
                ReachedBy::Command { command: (command, input), .. } => path.push(*command, input),
                // The depth counts the steps from the start, of which the last is the issue itself.
                ReachedBy::Issue { .. } => issued_after = Some(arrangement.depth as usize - 1),
                ReachedBy::Start { .. } => unreachable!("the loop above has ended at the start"),
            }
            // The next command has the values of the representative, so the path must follow the replacement.
            path.rename(&arrangement.renamed);
        }
        path.check_room().map_err(SearchBreak::Narrow)?;
        Ok(SearchedPath { first_world, path, issued_after })
    }
}
