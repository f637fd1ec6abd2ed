//! The engine `exact`: explores each row alone, then enumerates the product of these state spaces.
//!
//! For example, three doors with 7 worlds each give 7³ = 343 combinations, but only 3 × 7 worlds are explored. A rule
//! about one door is decided there. Only a rule that relates doors is evaluated in each combination. A world of one row
//! is a *local world*, and an *orbit* is a set of combinations that differ only by swapped keys.
//!
//! This works if commands, views and rules over steps use only their own row, and the only first world is empty: each
//! row then starts absent and moves by itself, so the worlds are exactly the combinations. Otherwise the engine uses
//! the search for [related rows](crate::search::related_rows), or breadth-first search if the system does not fit that
//! one either. A system in which a command has `reads` always gets the latter.

mod cross_row_rule;
mod isolation;
pub mod product;
mod result;
mod row_state_space;
mod symmetry;

pub(crate) use cross_row_rule::is_decided_by_single_rows;

use crate::explored::{Explored, Method};
use crate::limits::{Limits, Stop};
use crate::liveness;
use crate::rules::compiled::CompiledRules;
use crate::search::{BreadthFirst, related_rows};
use crate::task::Task;
use cross_row_rule::{CombinationRank, CrossRowRule};
use product::{Component, Product, SweepLimits, SweepResult};
use row_state_space::{RowStateSpace, explore_rows};
use selvedge_spec::interpret::World;
use selvedge_spec::print::Printer;
use std::sync::Arc;
use symmetry::{Orbits, SymmetricRow, distinguishes_keys};

/// The engine `exact`.
#[derive(Clone, Copy, Debug, Default)]
pub struct Exact;

/// The number of combinations beyond which they are only counted, unless a rule that relates rows needs each of them.
const MAX_ENUMERATED: u128 = 1 << 29;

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
            // Each row has stopped at its own violation, so at different depths. Paths are the shortest only if all
            // stop at the same depth. So search again, to the depth of the nearest violation.
            let limits = Limits { depth: Some(length), fail_fast: false, ..task.limits };
            let mut explored = Self::search(&Task { limits, ..task.clone() })?;
            explored.stop = explored.stop.map(|stop| if stop == Stop::Depth { Stop::Violation } else { stop });
            return Ok(explored);
        }

        let cross_row_rules = CrossRowRule::collect(&task.system, &rules.premises);
        let components: Vec<Component> =
            rows.iter().map(|row| Component { successors: row.successors.clone() }).collect();
        let product = Product::new(&components);
        ProductSearch { task, rows: &rows, rules: &rules, product: &product, cross_row_rules: &cross_row_rules }
            .explore()
    }
}

/// Returns the length of the shortest path to a violation at which the search of a row has stopped.
fn shortest_violation(rules: &CompiledRules, rows: &[RowStateSpace]) -> Option<u32> {
    let stopped = rows.iter().filter(|row| row.stop == Some(Stop::Violation)).map(|row| &row.graph);
    let lengths = stopped.flat_map(|graph| {
        rules.violations(graph).map(|(_, witness)| graph.depth_of(witness.world) + u32::from(witness.act.is_some()))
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
        let mut stop = self.rows.iter().find_map(|row| row.stop);
        let expected_levels = self.count_levels();
        let (swept, method) = match self.orbits() {
            Some(orbits) => self.enumerate_orbits(&orbits),
            None => self.enumerate_combinations(&expected_levels),
        };
        stop = stop.or(swept.stop);
        if stop.is_none() && swept.levels != expected_levels {
            return Err("the number of enumerated combinations differs from the computed one".to_owned());
        }

        let graphs: Vec<_> = self.rows.iter().map(|row| &row.graph as &dyn liveness::WorldGraph).collect();
        let mut liveness = liveness::check(self.task, &graphs)?;
        stop = stop.or(liveness.stop);
        if self.exceeds_64_bits() {
            // The combinations that exercise a rule are counted as all minus the others. If both numbers saturate, that
            // gives 0, and the rule would look vacuous. The count in each row alone is a lower bound.
            for graph in graphs {
                for (rule, alone) in liveness::check(self.task, &[graph])?.rulings {
                    liveness.rulings.entry(rule).and_modify(|all| all.exercised = all.exercised.max(alone.exercised));
                }
            }
        }
        Ok(self.result(&swept, stop, method, &liveness))
    }

    /// Computes the number of combinations at each depth. The depth of a combination is the sum of its local worlds'
    /// depths, so this is the convolution of the rows' level sizes.
    fn count_levels(&self) -> Vec<u64> {
        let mut levels: Vec<u64> = vec![1];
        for row in self.rows {
            let mut row_levels: Vec<u64> = Vec::new();
            for depth in row.depths() {
                let depth = depth as usize;
                row_levels.resize(row_levels.len().max(depth + 1), 0);
                row_levels[depth] += 1;
            }
            let mut sums = vec![0u64; levels.len() + row_levels.len() - 1];
            for (left, count) in levels.iter().enumerate() {
                for (right, more) in row_levels.iter().enumerate() {
                    sums[left + right] = sums[left + right].saturating_add(count.saturating_mul(*more));
                }
            }
            levels = sums;
        }
        levels
    }

    /// Enumerates all combinations if they fit into memory and are few, or if a rule or a limit needs each of them.
    /// Otherwise returns the computed numbers.
    fn enumerate_combinations(&self, expected_levels: &[u64]) -> (SweepResult, Method) {
        let fits = !self.exceeds_64_bits() && self.product.bytes() <= u128::from(self.task.limits.max_bytes());
        let is_needed = !self.cross_row_rules.is_empty() || self.has_size_limit();
        if fits && (is_needed || self.product.size() <= MAX_ENUMERATED) {
            // If views lag, all rows were explored together, and the product has a single factor.
            let method = if self.task.subject.lags() { Method::OneByOne } else { Method::Exhaustion(self.sizes()) };
            let result = self.product.sweep_until(
                self.task.threads,
                &self.limits(),
                &|| self.must_fail_fast(),
                &|depth, number, local_worlds| {
                    self.evaluate_rules(CombinationRank { depth, number }, 1, local_worlds);
                },
            );
            return (result, method);
        }
        // Counting is a complete check unless something needs each combination: the rows have decided all other rules.
        let stop = is_needed.then_some(Stop::Memory);
        let result = SweepResult { levels: expected_levels.to_vec(), expanded: sum(expected_levels), stop };
        (result, Method::Decomposition(self.sizes()))
    }

    /// Returns true if a rule that relates rows is violated, and the task asks to stop then.
    fn must_fail_fast(&self) -> bool {
        self.task.limits.fail_fast && self.cross_row_rules.iter().any(|rule| rule.is_violated(self.rules))
    }

    /// Returns the orbits of the combinations if the search wants symmetry reduction, and it is possible and useful.
    ///
    /// Only the rules that relate rows are evaluated in combinations. So a swap of two rows changes no result if their
    /// state spaces are equal except for the key, and none of these rules tells keys apart. Besides, orbits have
    /// numbers of 64 bits, and do not come in the order of their depth, which a limit of depth or of worlds needs.
    fn orbits(&self) -> Option<Orbits> {
        let is_possible = !self.has_size_limit() && !self.exceeds_64_bits() && self.symmetry_obstacles().is_empty();
        if !self.wants_symmetry() || !is_possible {
            return None;
        }
        let previous = std::iter::once(None).chain(self.rows.iter().map(Some));
        let rows = self.rows.iter().zip(previous).map(|(row, previous)| SymmetricRow {
            depths: row.depths(),
            is_like_previous: previous.is_some_and(|previous| previous.equals_except_key(row)),
        });
        Some(Orbits::new(rows.collect())).filter(Orbits::are_fewer)
    }

    fn wants_symmetry(&self) -> bool {
        // Unless a rule relates rows, no combination is evaluated, so only the option makes the reduction worthwhile.
        self.task.wants_symmetry(if self.cross_row_rules.is_empty() { 0 } else { self.product.size() })
    }

    /// Names the rules that exclude symmetry reduction, if the search wants it.
    fn symmetry_obstacles(&self) -> Vec<String> {
        if !self.wants_symmetry() {
            return Vec::new();
        }

        let rules = self.cross_row_rules.iter();
        let rules = rules.filter(|rule| distinguishes_keys(rule.body, &[]) || distinguishes_keys(rule.premise, &[]));
        let printer = Printer::new(&self.task.system);
        rules.map(|rule| format!("`{}` may tell keys apart", printer.expr(rule.body))).collect()
    }

    /// Enumerates one representative of each orbit.
    fn enumerate_orbits(&self, orbits: &Orbits) -> (SweepResult, Method) {
        let counts = orbits.visit_all(self.task.threads, &self.limits(), &|orbit| {
            let rank = CombinationRank { depth: orbit.depth, number: orbit.number };
            self.evaluate_rules(rank, orbit.size, orbit.local_worlds);
        });
        let result = SweepResult { expanded: sum(&counts.levels), levels: counts.levels, stop: counts.stop };
        (result, Method::Symmetry { sizes: self.sizes(), orbits: counts.orbits })
    }

    /// Evaluates the rules that relate rows in one combination, which represents `count` equivalent ones.
    fn evaluate_rules(&self, rank: CombinationRank, count: u64, local_worlds: &[u32]) {
        if self.cross_row_rules.is_empty() {
            return;
        }
        // If a row cannot be read, its own search has already recorded that as a fault.
        let Some(world) = self.combined_rows(local_worlds) else { return };
        for rule in self.cross_row_rules {
            rule.evaluate(&self.task.system, rank, count, &world);
        }
    }

    /// Returns the rows of a combination; `None` if some cannot be read.
    fn combined_rows(&self, local_worlds: &[u32]) -> Option<World> {
        let rows = self.rows.iter().zip(local_worlds).map(|(row, local_world)| row.graph.rows(*local_world));
        let rows: Vec<Arc<World>> = rows.collect::<Option<_>>()?;
        Some(World::merge(&self.task.system, rows.iter().map(|rows| &**rows)))
    }

    /// Returns the sizes of the rows' state spaces.
    fn sizes(&self) -> Vec<usize> {
        self.rows.iter().map(RowStateSpace::len).collect()
    }

    /// Returns true if the number of combinations needs more than 64 bits.
    fn exceeds_64_bits(&self) -> bool {
        self.product.size() > u128::from(u64::MAX)
    }

    fn has_size_limit(&self) -> bool {
        self.task.limits.depth.is_some() || self.task.limits.worlds.is_some()
    }

    fn limits(&self) -> SweepLimits {
        let limits = self.task.limits;
        SweepLimits {
            depth: limits.depth,
            worlds: limits.worlds.map(|worlds| worlds as u64),
            until: limits.time.and_then(|time| self.task.started.checked_add(time)),
            watch: Arc::clone(&self.task.watch),
        }
    }
}

/// Adds the sizes of all levels.
fn sum(levels: &[u64]) -> u64 {
    levels.iter().fold(0, |sum, level| sum.saturating_add(*level))
}
