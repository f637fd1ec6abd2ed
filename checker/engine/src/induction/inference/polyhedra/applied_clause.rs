//! Applies one Horn clause to a polyhedron of rows, and splits the step into cases that are linear.
//!
//! The numbers of a row are the variables of the polyhedron, and its flags belong to its cell.
//!
//! Take the head `fill = min(fill + 8, 64), state = Open` for `fill` in 0..=64, with a partition of `fill` at 56:
//!
//! 1. The numbers give two cases: the new `fill` is `fill + 8` for `fill <= 56`, and 64 for `fill >= 57`.
//! 2. The flags split neither case, and put both into a cell of `Open`.
//! 3. The partition splits the first case in three, since its new `fill` can be below, at or above 56.

use super::affine::Affine;
use super::cone::Generators;
use super::evaluation::Valuation;
use super::failure::Failure;
use super::generators::Interval;
use super::partition::Partition;
use super::polyhedron::Polyhedron;
use super::precision::AnalysisPrecision;
use selvedge_smt::guesses::horn::{HornClause, Number, RowTuple};
use std::collections::BTreeSet;

/// The work that is charged for splitting a case, for each variable of the row.
const SPLIT_WORK_PER_VARIABLE: usize = 4;

/// A class of rows that the analysis keeps apart from all others, such as "in `Open` with `fill < 56`".
#[derive(Clone, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub(super) struct RowCell {
    /// The value of each flag of the precision.
    pub(super) flags: Vec<i64>,
    /// An interval of each of its partitions.
    pub(super) intervals: Vec<Interval>,
}

/// Some rows and inputs for which the row after a step is linear in them.
#[derive(Clone)]
pub(super) struct StepCase<'w> {
    /// The rows before the step, and the inputs.
    before: Polyhedron<'w>,
    /// The new value of each variable of the row, as a sum over `before`. It is 0 for all but the followed numbers.
    pub(super) after: Vec<Affine>,
    /// The cell after the step. It is empty until the case is split by flags and partitions.
    pub(super) cell: RowCell,
}

/// A clause together with the rows and inputs to which it is applied.
pub(super) struct AppliedClause<'w> {
    clause: &'w HornClause,
    /// The rows, with a further variable for each input that matters.
    start: Polyhedron<'w>,
    /// The value of each variable of the clause, as a sum over `start`.
    valuation: Valuation,
}

impl<'w> AppliedClause<'w> {
    /// Applies a clause to some `rows`, over which `row` gives the variables of the row their values. Of the inputs,
    /// only the listed ones are followed.
    pub(super) fn new(
        clause: &'w HornClause,
        inputs: &BTreeSet<usize>,
        row: &Valuation,
        rows: &Polyhedron<'w>,
    ) -> Self {
        let mut valuation = row.clone();
        valuation.0.resize(clause.variable_count, None);
        let mut start = rows.clone();
        for input in inputs {
            valuation.0[*input] = Some(start.add_variable());
        }
        Self { clause, start, valuation }
    }

    /// Lists polyhedra that together contain all rows and inputs for which the body is true.
    fn where_body_holds(&self) -> Vec<Polyhedron<'w>> {
        self.valuation.assume(&self.start, &self.clause.body, true)
    }

    /// Returns true if no row satisfies both the body and all that is `known`: its ranges and its proved invariants.
    pub(super) fn is_impossible(&self) -> bool {
        let enabled = self.where_body_holds();
        enabled.iter().all(|case| self.valuation.assume_all(case, &self.clause.known, true).is_empty())
    }

    /// Lists the cases in which the body holds, split so that each followed number has a linear new value.
    ///
    /// A clause without a head states the goal of the proof. It is no step, and so has no cases.
    pub(super) fn linear_cases(
        &self,
        tuple: &RowTuple<'_>,
        precision: &AnalysisPrecision,
    ) -> Result<Vec<StepCase<'w>>, Failure> {
        let Some(head) = &self.clause.head else { return Ok(Vec::new()) };
        let zeros = vec![Affine::constant(0); tuple.variables.len()];
        let enabled = self.where_body_holds().into_iter();
        let mut cases =
            enabled.map(|before| StepCase { before, after: zeros.clone(), cell: RowCell::default() }).collect();

        for number in precision.numbers.iter().copied() {
            // A number of an unsigned type stays at least 0. For the sum of a list, that limits a removed element.
            let least = if tuple.variables[number].range.0 >= 0 { 0 } else { i64::MIN };
            cases = self.split_each(cases, |case| case.by_number(&self.valuation, number, &head[number], least))?;
        }
        Ok(cases)
    }

    /// Lists the linear cases, split further so that each leads to one cell.
    pub(super) fn cases_by_cell(
        &self,
        tuple: &RowTuple<'_>,
        precision: &AnalysisPrecision,
    ) -> Result<Vec<StepCase<'w>>, Failure> {
        let Some(head) = &self.clause.head else { return Ok(Vec::new()) };
        let mut cases = self.linear_cases(tuple, precision)?;
        for flag in precision.flags.iter().copied() {
            let last = tuple.variables[flag].range.1.try_into().map_err(|_| Failure::Overflow)?;
            cases = self.split_each(cases, |case| case.by_flag(&self.valuation, &head[flag], last))?;
        }
        for partition in &precision.partitions {
            cases = self.split_each(cases, |case| case.by_partition(partition))?;
        }
        Ok(cases)
    }

    /// Replaces each case by its parts, as long as the work lasts.
    fn split_each(
        &self,
        cases: Vec<StepCase<'w>>,
        parts_of: impl Fn(&StepCase<'w>) -> Vec<StepCase<'w>>,
    ) -> Result<Vec<StepCase<'w>>, Failure> {
        let work = self.start.work;
        let mut parts = Vec::new();
        for case in cases {
            work.add(SPLIT_WORK_PER_VARIABLE * case.after.len());
            if work.is_used_up() {
                return Err(Failure::OutOfWork);
            }
            parts.extend(parts_of(&case));
        }
        Ok(parts)
    }
}

impl StepCase<'_> {
    /// Returns the rows after the step; `None` after an overflow.
    pub(super) fn rows_after(&self) -> Option<Generators> {
        self.before.generators().image(&self.after, self.before.work)
    }

    /// Splits the case so that the new value of a variable is linear in each part, and at least `least`.
    fn by_number(&self, valuation: &Valuation, variable: usize, new_value: &Number, least: i64) -> Vec<Self> {
        let mut parts = Vec::new();
        for (case, sum) in valuation.evaluate(&self.before, new_value) {
            let Some(before) = case.within(&sum, (least, i64::MAX)) else { continue };
            let mut part = Self { before, ..self.clone() };
            part.after[variable] = sum;
            parts.push(part);
        }
        parts
    }

    /// Splits the case by the new value of a flag, from 0 to `last`, and appends that value to the cell.
    fn by_flag(&self, valuation: &Valuation, new_value: &Number, last: i64) -> Vec<Self> {
        let mut parts = Vec::new();
        for (case, sum) in valuation.evaluate(&self.before, new_value) {
            for value in 0..=last {
                let Some(before) = case.within(&sum, (value, value)) else { continue };
                let mut part = Self { before, ..self.clone() };
                part.cell.flags.push(value);
                parts.push(part);
            }
        }
        parts
    }

    /// Splits the case by the intervals of a partition, and appends the interval to the cell.
    fn by_partition(&self, partition: &Partition) -> Vec<Self> {
        let mut case = self.before.clone();
        // A sum that overflows can have any value.
        let sum = partition.sum.substituted(&self.after).unwrap_or_else(|| case.add_variable());
        let (least, greatest) = case.range(&sum);
        let mut parts = Vec::new();
        for interval in partition.intervals().into_iter().filter(|(low, high)| *low <= greatest && least <= *high) {
            let Some(before) = case.within(&sum, interval) else { continue };
            let mut part = Self { before, ..self.clone() };
            part.cell.intervals.push(interval);
            parts.push(part);
        }
        parts
    }
}
