//! Goes through the combinations of the rows' state spaces, and evaluates the rules that relate rows in each.
//!
//! The first of these methods that applies is used:
//!
//! | method | visits | applies if |
//! |---|---|---|
//! | `Symmetry` | one combination of each orbit | the search wants symmetry reduction, and some rows can be swapped |
//! | `Exhaustion` | each combination | they fit into memory, and are few or are all needed |
//! | `Decomposition` | none: it only counts them | neither of the others does |

use super::ProductSearch;
use super::cross_row_rule::CombinationRank;
use super::key_uses::distinguishes_keys;
use super::product::{SweepLimits, SweepResult};
use super::row_state_space::RowStateSpace;
use super::symmetry::{Orbits, SymmetricRow};
use crate::explored::Method;
use crate::limits::Stop;
use selvedge_spec::interpret::World;
use selvedge_spec::print::Printer;
use std::sync::Arc;

/// The number of combinations beyond which they are only counted, unless a rule that relates rows needs each of them.
const MAX_ENUMERATED: u128 = 1 << 29;

/// The numbers of combinations, and the method that has found them.
pub(super) struct Enumeration {
    pub(super) swept: SweepResult,
    pub(super) method: Method,
}

impl ProductSearch<'_> {
    /// Enumerates the combinations. `expected_levels` has their computed number at each depth.
    pub(super) fn enumerate(&self, expected_levels: &[u64]) -> Enumeration {
        if let Some(orbits) = self.orbits() {
            return self.enumerate_orbits(&orbits);
        }

        let fits = !self.exceeds_64_bits() && self.product.bytes() <= u128::from(self.task.limits.max_bytes());
        let needs_each = !self.cross_row_rules.is_empty() || self.has_size_limit();
        if fits && (needs_each || self.product.size() <= MAX_ENUMERATED) {
            return self.enumerate_combinations();
        }

        // Counting is a complete check unless something needs each combination: the rows have decided all other rules.
        let stop = if needs_each { Some(Stop::Memory) } else { None };
        let swept = SweepResult { levels: expected_levels.to_vec(), expanded: sum(expected_levels), stop };
        Enumeration { swept, method: Method::Decomposition(self.sizes()) }
    }

    fn enumerate_combinations(&self) -> Enumeration {
        // If a view may lag behind the rows, all rows were explored together, and the product has a single factor.
        let method = if self.task.subject.lags() { Method::WorldByWorld } else { Method::Exhaustion(self.sizes()) };
        let visit = |depth, number, local_worlds: &[u32]| {
            self.evaluate_rules(CombinationRank { depth, number }, 1, local_worlds);
        };
        let swept = self.product.sweep(self.task.threads, &self.limits(), &|| self.must_fail_fast(), &visit);
        Enumeration { swept, method }
    }

    /// Enumerates one representative of each orbit.
    fn enumerate_orbits(&self, orbits: &Orbits) -> Enumeration {
        let counts = orbits.visit_all(self.task.threads, &self.limits(), &|orbit| {
            let rank = CombinationRank { depth: orbit.depth, number: orbit.number };
            self.evaluate_rules(rank, orbit.size, orbit.local_worlds);
        });
        let swept = SweepResult { expanded: sum(&counts.levels), levels: counts.levels, stop: counts.stop };
        Enumeration { swept, method: Method::Symmetry { sizes: self.sizes(), orbits: counts.orbits } }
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
        let orbits = Orbits::new(rows.collect());
        if orbits.are_fewer() { Some(orbits) } else { None }
    }

    fn wants_symmetry(&self) -> bool {
        // A task wants the reduction if an option asks for it, and by default if there is much to evaluate.
        let combinations_to_evaluate = if self.cross_row_rules.is_empty() { 0 } else { self.product.size() };
        self.task.wants_symmetry(combinations_to_evaluate)
    }

    /// Names the rules that exclude symmetry reduction, if the search wants it.
    pub(super) fn symmetry_obstacles(&self) -> Vec<String> {
        if !self.wants_symmetry() {
            return Vec::new();
        }

        let rules = self.cross_row_rules.iter();
        let rules = rules.filter(|rule| distinguishes_keys(rule.body) || distinguishes_keys(rule.premise));
        let printer = Printer::new(&self.task.system);
        rules.map(|rule| format!("`{}` may tell keys apart", printer.expr(rule.body))).collect()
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
pub(super) fn sum(levels: &[u64]) -> u64 {
    levels.iter().fold(0, |sum, level| sum.saturating_add(*level))
}
