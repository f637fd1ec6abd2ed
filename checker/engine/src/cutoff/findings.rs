//! Adds the results of a search of arrangements to the evidence.
//!
//! An *arrangement* stands for all worlds whose values are in the same order: the world with the price 3 and the limit
//! 5 has the same arrangement as that with 10 and 99.
//!
//! After each step the search replaces the world by a *representative*, whose values are in the same order but evenly
//! spaced. So its paths need not be real: it can raise a bid forever between the constants 0 and 100. Therefore new
//! coverage counts only if [`ConcretePath`] finds integers for its path, and a rule is decided only by a replay with
//! real values.
//!
//! A graph has a record for each rule. Its `decided` is a world or a step that breaks the rule, or is the example that
//! the rule seeks. Its `meaningless` is one in which the rule cannot be evaluated, which counts as a violation and goes
//! first. A rule is *exercised* where its premise holds.
//!
//! An `index` is that of an arrangement in [`ArrangementSearch::reached`].

use super::concrete::ConcretePath;
use super::plan::PlannedRule;
use super::search::{ArrangementSearch, ReachedBy, SearchBreak, SearchStop};
use crate::rules::{RuleId, RuleRef};
use crate::state_graph::{Delivery, StateGraph};
use selvedge_spec::internal::places::FlatValues;
use selvedge_spec::ir::CommandId;

/// The way to an arrangement.
struct SearchedPath<'a> {
    first_world: usize,
    path: ConcretePath<'a>,
    /// The number of commands that were executed before the command in flight was issued, if there is one.
    issued_after: Option<usize>,
}

/// A step from an arrangement that decides a rule.
#[derive(Clone, Copy)]
struct DecidingCommand<'a> {
    command: &'a (CommandId, FlatValues),
    was_in_flight: bool,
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
        if self.shows_more(graph, rules) {
            // Only the error matters here: a path without integers must not add to what was found.
            self.path_to(index)?;
            let found = &mut self.evidence.found;
            found.cells.extend(&graph.cells);
            found.moves.extend(&graph.moves);
            found.states.extend(&graph.states);
            // Faults of events concern a built-in rule, and not every search decides those.
            if self.plan.builtin {
                found.event_faults.extend(graph.event_faults.iter().cloned());
            }
        }

        // The search has only some of the rules, so a rule has one id in its graph and another in the evidence.
        for &PlannedRule { in_search, in_check: rule } in rules {
            let record = graph.record(in_search);
            self.evidence.found.rulings[rule.0].exercised += record.exercised.min(1);
            let Some(witness) = record.meaningless.or(record.decided) else { continue };
            let last = graph.path(witness).pop().map(|(_, action)| DecidingCommand {
                command: &inputs[action.command as usize],
                was_in_flight: matches!(action.way, Delivery::Late(_)),
            });
            let length = self.reached[index].depth as usize + usize::from(last.is_some());
            if length < self.evidence.path_length(rule) {
                self.replay(index, last, rule)?;
            }
        }
        Ok(())
    }

    /// Returns true if a graph has coverage or faults that the evidence lacks, or is the first to exercise a rule.
    fn shows_more(&self, graph: &StateGraph, rules: &[PlannedRule]) -> bool {
        let found = &self.evidence.found;
        !graph.cells.is_subset(&found.cells)
            || !graph.moves.is_subset(&found.moves)
            || !graph.states.is_subset(&found.states)
            || (self.plan.builtin && !graph.event_faults.is_subset(&found.event_faults))
            || rules
                .iter()
                .any(|rule| graph.record(rule.in_search).exercised > 0 && found.rulings[rule.in_check.0].exercised == 0)
    }

    /// Replays the path to an arrangement with real values. `last` is `None` if the arrangement itself decides the rule.
    fn replay(&mut self, index: usize, last: Option<DecidingCommand<'_>>, rule: RuleId) -> Result<(), SearchBreak> {
        let SearchedPath { first_world, mut path, issued_after } = self.path_to(index)?;
        let mut only_last = Vec::new();
        if let Some(DecidingCommand { command: (command, input), .. }) = last {
            path.push(*command, input);
            only_last.push(self.classes.nested(*command, input));
        }

        let issued_after = if last.is_some_and(|last| last.was_in_flight) { issued_after } else { None };
        let first = &self.evidence.setting.first[first_world];
        if self.evidence.replay(rule, first, &path.finish(), issued_after) {
            return Ok(());
        }

        // Faulty code can depend on the very numbers of the representative. The path then starts with its rows.
        let world = self.classes.world(&self.reached[index].rows);
        if matches!(rule.rule(), RuleRef::Builtin(_)) && self.evidence.replay(rule, &world, &only_last, None) {
            return Ok(());
        }
        Err(SearchStop::Failed("a path of the search could not be replayed".to_owned()).into())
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
                ReachedBy::Issue { .. } => issued_after = Some(arrangement.depth as usize - 1),
                ReachedBy::Start { .. } => unreachable!("the loop above has ended at the start"),
            }
            path.rename(&arrangement.renamed);
        }
        path.check_room().map_err(SearchBreak::Narrow)?;
        Ok(SearchedPath { first_world, path, issued_after })
    }
}
