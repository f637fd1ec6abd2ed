//! The engine `exact`: explores each row alone, then enumerates the product of these state spaces.
//!
//! For example, three doors with 7 worlds each give 7³ = 343 worlds, but only 3 × 7 are explored. A rule about one door
//! is decided there. Only a rule that relates doors, such as "no two doors are open", is evaluated in all 343.
//!
//! A world of one row is a *local world*. The local worlds of a row and the steps between them are a *component* of the
//! product. A *combination* has one local world of each row, and so is a world of the system. Its number is a
//! mixed-radix number with these local worlds as its digits: with components of 3 and 5 local worlds, the combination
//! (2, 1) has the number 2 + 1 × 3 = 5. An *orbit* is a set of combinations that differ only by swapped keys.
//!
//! This works if commands, views and rules over steps use only their own row, and the only first world is empty: each
//! row then starts absent and moves by itself, so the worlds are exactly the combinations. Otherwise the engine uses
//! the search for [related rows](crate::search::related_rows), or breadth-first search if the system does not fit that
//! one either. A system in which a command has `reads` always gets the latter.

mod cross_row_rule;
mod enumeration;
mod isolation;
mod key_uses;
pub(crate) mod product;
mod result;
mod row_state_space;
mod symmetry;

pub(crate) use cross_row_rule::is_decided_by_single_rows;

use crate::explored::Explored;
use crate::limits::{Limits, Stop};
use crate::liveness::{self, LivenessResult};
use crate::rules::compiled::CompiledRules;
use crate::search::{BreadthFirst, related_rows};
use crate::task::Task;
use cross_row_rule::CrossRowRule;
use enumeration::Enumeration;
use product::{Component, Product};
use row_state_space::{RowStateSpace, explore_rows};

/// The engine `exact`.
#[derive(Clone, Copy, Debug, Default)]
pub(crate) struct Exact;

impl Exact {
    /// Searches a system without time, whose runs have no end.
    pub(crate) fn search(task: &Task) -> Result<Explored, String> {
        // The inputs of a command with `reads` depend on the world. Only breadth-first search asks each world for them.
        if task.system.commands.iter().any(|command| !command.reads.is_empty()) {
            return BreadthFirst::search(task);
        }
        if task.system.relates_rows() || !task.starts_without_rows() {
            return related_rows::explore(task).unwrap_or_else(|| BreadthFirst::search(task));
        }

        let rules = CompiledRules::compile(&task.system, task.bound);
        let rows = explore_rows(task)?;
        if let Some(length) = shortest_violation(&rules, &rows) {
            return Self::search_to_violation(task, length);
        }

        let cross_row_rules = CrossRowRule::collect(&task.system, &rules.premises);
        let components: Vec<Component> =
            rows.iter().map(|row| Component { successors: row.successors.clone() }).collect();
        let product = Product::new(&components);
        ProductSearch { task, rows: &rows, rules: &rules, product: &product, cross_row_rules: &cross_row_rules }
            .explore()
    }

    /// Searches again, to the depth of the nearest violation. Each row has stopped at its own violation, so at
    /// different depths, but paths are the shortest only if all stop at the same depth.
    fn search_to_violation(task: &Task, depth: u32) -> Result<Explored, String> {
        let limits = Limits { depth: Some(depth), fail_fast: false, ..task.limits };
        let mut explored = Self::search(&Task { limits, ..task.clone() })?;
        if explored.stop == Some(Stop::Depth) {
            explored.stop = Some(Stop::Violation);
        }
        Ok(explored)
    }
}

/// Returns the length of the shortest path to a violation at which the search of a row has stopped.
fn shortest_violation(rules: &CompiledRules, rows: &[RowStateSpace]) -> Option<u32> {
    let stopped = rows.iter().filter(|row| row.stop == Some(Stop::Violation)).map(|row| &row.graph);
    let lengths = stopped.flat_map(|graph| {
        rules.violations(graph).map(|(_, witness)| graph.depth_of(witness.world) + u32::from(witness.action.is_some()))
    });
    lengths.min()
}

/// The search of the product of all rows' state spaces.
struct ProductSearch<'a> {
    task: &'a Task,
    rows: &'a [RowStateSpace],
    rules: &'a CompiledRules,
    product: &'a Product,
    cross_row_rules: &'a [CrossRowRule<'a>],
}

impl ProductSearch<'_> {
    fn explore(&self) -> Result<Explored, String> {
        let expected_levels = count_levels(self.rows);
        let Enumeration { swept, method } = self.enumerate(&expected_levels);
        let stop = self.rows.iter().find_map(|row| row.stop).or(swept.stop);
        if stop.is_none() && swept.levels != expected_levels {
            return Err("the number of enumerated combinations differs from the computed one".to_owned());
        }

        let liveness = self.check_liveness()?;
        Ok(self.result(&swept, stop.or(liveness.stop), method, &liveness))
    }

    fn check_liveness(&self) -> Result<LivenessResult, String> {
        let graphs: Vec<_> = self.rows.iter().map(|row| &row.graph as &dyn liveness::WorldGraph).collect();
        let mut liveness = liveness::check(self.task, &graphs)?;
        if self.exceeds_64_bits() {
            // The combinations that exercise a rule are counted as all minus the others. If both numbers saturate, that
            // gives 0, and the rule would look vacuous. The count in each row alone is a lower bound.
            for graph in graphs {
                for (rule, alone) in liveness::check(self.task, &[graph])?.rule_results {
                    liveness
                        .rule_results
                        .entry(rule)
                        .and_modify(|all| all.exercised = all.exercised.max(alone.exercised));
                }
            }
        }
        Ok(liveness)
    }

    /// Returns true if the number of combinations needs more than 64 bits.
    fn exceeds_64_bits(&self) -> bool {
        self.product.size() > u128::from(u64::MAX)
    }
}

/// Computes the number of combinations at each depth. The depth of a combination is the sum of its local worlds'
/// depths.
///
/// For example, two rows with 1 world at the depth 0 and 2 at the depth 1 give `[1, 4, 4]`.
fn count_levels(rows: &[RowStateSpace]) -> Vec<u64> {
    rows.iter().fold(vec![1], |levels, row| convolution(&levels, &row.level_sizes()))
}

fn convolution(left: &[u64], right: &[u64]) -> Vec<u64> {
    let mut sums = vec![0u64; left.len() + right.len() - 1];
    for (left_depth, left_count) in left.iter().enumerate() {
        for (right_depth, right_count) in right.iter().enumerate() {
            let sum = &mut sums[left_depth + right_depth];
            *sum = sum.saturating_add(left_count.saturating_mul(*right_count));
        }
    }
    sums
}
