//! Derives the result for the whole system from the rows' state spaces.
//!
//! For example, if 2 of the 7 local worlds of each of two doors exercise a rule, then 7² - 5² = 24 combinations do. The
//! *sweep* enumerates the combinations, or only counts them if they are many and nothing needs each of them.
//!
//! The path `decided` of a [`RuleResult`] leads to a world that decides the rule, and its path
//! `unevaluable` to one in which the rule cannot be evaluated.

use crate::explored::{Explored, Method};
use crate::limits::Stop;
use crate::liveness::{self, LivenessResult};
use crate::rules::{Builtin, RuleId, RuleResult};
use crate::search::independent_rows::ProductSearch;
use crate::search::independent_rows::cross_row_rule::{CombinationRank, CrossRowRule};
use crate::search::independent_rows::enumeration::sum;
use crate::search::independent_rows::product::SweepResult;
use crate::search::independent_rows::row_state_space::RowStateSpace;
use crate::state_graph::{PathStep, StateGraph, Witness};
use selvedge_spec::interpret::World;
use selvedge_spec::ir::{EntityId, System};
use selvedge_spec::sort::inserted;
use std::collections::BTreeSet;
use std::sync::Arc;

/// The size of a search.
#[derive(Clone, Copy)]
struct Totals {
    worlds: u64,
    steps: u128,
    depth: u32,
}

impl Totals {
    fn at_least(self, other: Self) -> Self {
        Self {
            worlds: self.worlds.max(other.worlds),
            steps: self.steps.max(other.steps),
            depth: self.depth.max(other.depth),
        }
    }
}

impl ProductSearch<'_> {
    /// Assembles the result. `stop` is the limit that any stage has reached: the search of a row, the sweep, or the
    /// check of liveness. `swept.stop` is only that of the sweep.
    pub(super) fn result(
        &self,
        swept: &SweepResult,
        stop: Option<Stop>,
        method: Method,
        liveness: &LivenessResult,
    ) -> Explored {
        let mut totals = self.totals_of_sweep(swept);
        if stop.is_some() {
            // The sweep may have counted less than the searches of the rows have seen.
            totals = totals.at_least(self.totals_of_rows());
        }
        let Totals { worlds, steps, depth } = totals;

        let rule_count = self.rows.first().map_or(0, |row| row.graph.rules());
        Explored {
            worlds,
            steps,
            depth,
            cells: self.union(|row| &row.graph.cells),
            moves: self.union(|row| &row.graph.moves),
            states: self.union(|row| &row.graph.states),
            event_faults: self.union(|row| &row.graph.event_faults),
            rule_results: (0..rule_count).map(|rule| self.rule_result(RuleId(rule), worlds, liveness)).collect(),
            stop,
            method,
            contents: self.rows.iter().filter_map(|row| Some((self.entity_of(row)?, row.len()))).collect(),
            symmetry_obstacles: self.symmetry_obstacles(),
        }
    }

    /// Returns the entity of a row, which is that of its commands; `None` if it has no command.
    fn entity_of(&self, row: &RowStateSpace) -> Option<EntityId> {
        let (command, _) = &self.task.commands[*row.commands.first()?];
        Some(self.task.system.command(*command).entity)
    }

    fn totals_of_sweep(&self, swept: &SweepResult) -> Totals {
        // `levels` has the number of combinations at each depth, from 0 on.
        let worlds = sum(&swept.levels);
        let depth = u32::try_from(swept.levels.len() - 1).unwrap_or(u32::MAX);
        Totals { worlds, steps: self.count_steps(swept, worlds), depth }
    }

    /// Counts what the searches of the rows have seen. Each local world is also a combination, in which the other rows
    /// are in their initial worlds. All rows share the initial combination.
    fn totals_of_rows(&self) -> Totals {
        let without_initial = self.rows.iter().map(|row| row.len() as u64 - 1);
        Totals {
            worlds: without_initial.sum::<u64>() + 1,
            steps: self.rows.iter().map(|row| u128::from(row.graph.steps)).sum(),
            depth: self.rows.iter().map(|row| row.graph.depth()).max().unwrap_or(0),
        }
    }

    /// Counts the steps of the product: each step of a row is possible with each combination of the other rows. After a
    /// limit was reached, counts only the commands executed at once in each expanded world.
    fn count_steps(&self, swept: &SweepResult, worlds: u64) -> u128 {
        if swept.stop.is_some() {
            return u128::from(swept.expanded) * self.task.commands.len() as u128;
        }
        let other_combinations = |row: &RowStateSpace| u128::from(worlds) / (row.len() as u128).max(1);
        self.rows.iter().map(|row| u128::from(row.graph.steps) * other_combinations(row)).sum()
    }

    fn union<T: Ord + Clone>(&self, part: impl Fn(&RowStateSpace) -> &BTreeSet<T>) -> BTreeSet<T> {
        inserted(self.rows.iter().flat_map(|row| part(row).iter().cloned()))
    }

    /// Returns the result for a rule. Three kinds of rule have a check of their own: liveness rules, the rule about
    /// resettable entities, and those that relate rows. Any other rule is decided within a single row, so it gets the
    /// shortest path that the search of some row has found. That includes the searches that were repeated while another
    /// row existed.
    fn rule_result(&self, rule: RuleId, worlds: u64, liveness: &LivenessResult) -> RuleResult {
        if let Some(rule_result) = liveness.rule_results.get(&rule) {
            return rule_result.clone();
        }
        if rule == Builtin::RowsComeBack.into() {
            return self.resettable_result(worlds);
        }
        if let Some(cross_row) = self.cross_row_rules.iter().find(|cross_row| cross_row.rule == rule) {
            return self.cross_row_result(cross_row);
        }
        let mut rule_result = RuleResult { exercised: self.count_exercised(rule, worlds), ..RuleResult::default() };
        for row in self.rows {
            keep_nearest(&mut rule_result, &row.graph, rule, &[]);
            for search in &row.repeated_searches {
                keep_nearest(&mut rule_result, &search.graph, rule, &search.prefix);
            }
        }
        rule_result
    }

    /// Counts the combinations that exercise a rule: all except those in which no local world does.
    fn count_exercised(&self, rule: RuleId, worlds: u64) -> u64 {
        if rule == Builtin::OthersUntouched.into() {
            // Each existing row exercises this rule, because the commands to all other rows must leave it unchanged.
            let with_row = self.rows.iter().map(|row| row.len() as u64 - row.count_without_row());
            return if self.rows.len() > 1 { self.count_with_any(with_row, worlds) } else { 0 };
        }
        self.count_with_any(self.rows.iter().map(|row| row.graph.record(rule).exercised), worlds)
    }

    /// Counts the combinations in which some local world has a property, given the number of such worlds of each row.
    /// If a limit was reached or a count saturates, the result is a lower bound, and it is 0 only if all numbers are.
    fn count_with_any(&self, counts: impl Iterator<Item = u64>, worlds: u64) -> u64 {
        let mut without = 1u64;
        let mut largest_count = 0;
        for (row, count) in self.rows.iter().zip(counts) {
            without = without.saturating_mul(row.len() as u64 - count);
            largest_count = largest_count.max(count);
        }
        worlds.saturating_sub(without).max(largest_count).min(worlds)
    }

    /// Returns the result of the rule about resettable entities: the nearest violation of all rows.
    fn resettable_result(&self, worlds: u64) -> RuleResult {
        let rule_results = self.rows.iter().map(|row| liveness::check_resettable(self.task, &row.graph));
        let rule_results: Vec<RuleResult> = rule_results.collect();
        let exercised = self.count_with_any(rule_results.iter().map(|rule_result| rule_result.exercised), worlds);
        let length = |rule_result: &RuleResult| rule_result.decided.as_ref().map_or(usize::MAX, Vec::len);
        let nearest = rule_results.into_iter().min_by_key(length).unwrap_or_default();
        RuleResult { exercised, ..nearest }
    }

    fn cross_row_result(&self, rule: &CrossRowRule<'_>) -> RuleResult {
        let path = |rank: CombinationRank| self.path(&self.product.local_worlds(rank.number));
        let mut rule_result = RuleResult {
            exercised: rule.exercised_count(),
            decided: rule.nearest_decision().map(path),
            ..RuleResult::default()
        };
        if let Some((rank, error)) = rule.nearest_error() {
            rule_result.unevaluable = Some(path(rank));
            rule_result.detail = format!("the rule cannot be evaluated here: {error}");
        }
        rule_result
    }

    /// Returns a shortest path to a combination: the steps of one row after those of another.
    fn path(&self, local_worlds: &[u32]) -> Vec<PathStep> {
        let mut others = World::empty(&self.task.system);
        let mut path = Vec::new();
        for (row, local_world) in self.rows.iter().zip(local_worlds) {
            for step in row.graph.path_steps(Witness { world: *local_world, action: None }) {
                path.push(add_rows(&self.task.system, &others, &step));
            }
            if let Some(rows) = row.graph.rows(*local_world) {
                others = World::merge(&self.task.system, [&others, &*rows]);
            }
        }
        path
    }
}

/// Adds rows that a step does not change to the worlds before and after it.
fn add_rows(system: &System, others: &World, step: &PathStep) -> PathStep {
    let add = |world: &World| Arc::new(World::merge(system, [others, world]));
    PathStep { before: add(&step.before), action: step.action, after: step.after.as_ref().map(|after| add(after)) }
}

/// Replaces the findings of a result by those of a state graph where the graph's path is shorter. `prefix` leads to the
/// graph's initial world.
fn keep_nearest(rule_result: &mut RuleResult, graph: &StateGraph, rule: RuleId, prefix: &[PathStep]) {
    let record = graph.record(rule);
    let path = |witness: Option<Witness>| witness.map(|witness| [prefix, &graph.path_steps(witness)].concat());

    let decided = path(record.decided);
    let unevaluable = path(record.unevaluable);
    let has_nearer_decision = is_shorter(decided.as_deref(), rule_result.decided.as_deref());
    let has_nearer_error = is_shorter(unevaluable.as_deref(), rule_result.unevaluable.as_deref());
    // The detail describes the failed evaluation if there is one, and otherwise the decision.
    let has_error = rule_result.unevaluable.is_some() || unevaluable.is_some();
    let replaces_detail = if has_error { has_nearer_error } else { has_nearer_decision };

    if has_nearer_decision {
        rule_result.decided = decided;
    }
    if has_nearer_error {
        rule_result.unevaluable = unevaluable;
    }
    if replaces_detail {
        rule_result.detail.clone_from(&record.detail);
    }
}

/// Compares two paths, of which a missing one counts as infinitely long.
fn is_shorter(new: Option<&[PathStep]>, old: Option<&[PathStep]>) -> bool {
    new.is_some_and(|new| old.is_none_or(|old| new.len() < old.len()))
}
