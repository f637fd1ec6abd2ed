//! Computes the rows to which the clauses lead from those of one region.
//!
//! The analysis divides the rows into *cells*, such as "in `Open` with `fill < 56`". The *region* of a cell is a set of
//! linear inequalities, such as `padding - fill <= 8`, whose left side is a *direction* and whose right side is a
//! *limit*. A *clause* is the Horn clause for an outcome, or for a violation of the *goal*, the rule to prove. The
//! *precision* says which variables are *followed*; all others can have any value. The result is only a guess, which
//! the induction has to prove.

use super::affine::Affine;
use super::cone::Generators;
use super::evaluation::Valuation;
use super::polyhedron::{Interval, Polyhedron};
use super::precision::{AnalysisPrecision, Partition};
use super::work::Work;
use selvedge_smt::guesses::horn::{Formula, HornClause, Number, RowTuple};
use selvedge_spec::ir::Arithmetic;
use std::collections::{BTreeMap, BTreeSet};

/// The rows that one region covers.
#[derive(Clone, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub(super) struct RowCell {
    /// The value of each flag of the precision.
    pub(super) flags: Vec<i64>,
    /// An interval of each of its partitions.
    pub(super) intervals: Vec<Interval>,
}

/// Some rows after a step.
pub(super) struct StepImage {
    pub(super) clause: usize,
    pub(super) cell: RowCell,
    pub(super) rows: Generators,
}

/// One case of a step from any row.
pub(super) struct Postcondition {
    /// Each followed number after the step, in terms of the row before it and the inputs.
    pub(super) after: Vec<Affine>,
    /// The rows to which the case can lead.
    pub(super) rows: Generators,
}

/// Some rows and inputs for which the row after a step is linear in them.
#[derive(Clone)]
struct StepCase<'w> {
    before: Polyhedron<'w>,
    /// The followed numbers after the step. The other variables are 0.
    after: Vec<Affine>,
    cell: RowCell,
}

/// The clauses at one precision. Each function returns `None` once the work is used up.
pub(super) struct Steps<'a> {
    pub(super) tuple: &'a RowTuple<'a>,
    pub(super) clauses: &'a [HornClause],
    pub(super) precision: AnalysisPrecision,
    pub(super) work: &'a Work,
    /// The indices of the clauses that change a followed variable, grouped by their number of *resets*. A reset is an
    /// assignment that ignores the old value, such as `count = 0`.
    pub(super) changing: BTreeMap<usize, Vec<usize>>,
    /// The factors that a facet is likely to have.
    pub(super) factors: BTreeSet<i128>,
    /// For each clause, the inputs that have to do with a followed variable.
    inputs: Vec<BTreeSet<usize>>,
}

impl<'a> Steps<'a> {
    pub(super) fn new(
        tuple: &'a RowTuple<'a>,
        clauses: &'a [HornClause],
        precision: AnalysisPrecision,
        work: &'a Work,
    ) -> Self {
        let followed = precision.variables();
        let mut changing: BTreeMap<_, Vec<_>> = BTreeMap::new();
        for (index, clause) in clauses.iter().enumerate() {
            if clause.has_row && clause.assignments().any(|(variable, _)| followed.contains(&variable)) {
                let numbers = clause.assignments().filter(|(variable, _)| precision.numbers.contains(variable));
                let resets = numbers.filter(|(variable, value)| !value.variables().contains(variable)).count();
                changing.entry(resets).or_default().push(index);
            }
        }
        let inputs = clauses.iter().map(|it| related_inputs(it, followed.clone(), tuple.variables.len())).collect();
        Self { tuple, clauses, precision, work, changing, factors: factors_of(clauses), inputs }
    }

    pub(super) fn whole(&self) -> Polyhedron<'a> {
        Polyhedron::whole(&self.precision.numbers, self.work)
    }

    /// Lists the rows that are created.
    pub(super) fn first_rows(&self) -> Option<Vec<StepImage>> {
        let creating: Vec<_> = (0..self.clauses.len()).filter(|clause| !self.clauses[*clause].has_row).collect();
        self.apply(&creating, &Valuation(Vec::new()), &Polyhedron::whole(&[], self.work))
    }

    /// Narrows some rows of a cell by the known facts, as far as these are convex. Returns `None` if no row is left.
    pub(super) fn with_known_facts(&self, cell: &RowCell, mut rows: Polyhedron<'a>) -> Option<Polyhedron<'a>> {
        let valuation = self.valuation(cell);
        for known in self.known() {
            match &valuation.assume(&rows, known, true)[..] {
                [] => return None,
                [convex] if convex.has_variables_of(&rows) => rows = convex.clone(),
                _ => {}
            }
        }
        Some(rows)
    }

    /// Returns true if some rows of a cell are sure to satisfy the goal.
    pub(super) fn are_safe(&self, cell: &RowCell, rows: &Polyhedron<'a>) -> bool {
        let row = self.valuation(cell);
        self.clauses.iter().enumerate().filter(|(_, clause)| clause.head.is_none()).all(|(index, goal)| {
            let (valuation, start) = self.with_inputs(index, &row, rows);
            let breaking = valuation.assume(&start, &goal.body, true);
            breaking.iter().all(|case| valuation.assume_all(case, &goal.known, true).is_empty())
        })
    }

    /// Returns the known facts, which are the same in all clauses with a row.
    fn known(&self) -> &[Formula] {
        self.clauses.iter().find(|clause| clause.has_row).map_or(&[], |clause| &clause.known)
    }

    /// Lists the rows to which some clauses lead from some rows of a cell.
    pub(super) fn successors(
        &self,
        clauses: &[usize],
        cell: &RowCell,
        rows: &Polyhedron<'a>,
    ) -> Option<Vec<StepImage>> {
        self.apply(clauses, &self.valuation(cell), rows)
    }

    /// Lists the cases of a step from any row, whatever its flags are.
    pub(super) fn postconditions(&self) -> Option<Vec<Postcondition>> {
        let valuation = self.valuation(&RowCell::default());
        // The ranges of other numbers would only add vertices.
        let mut rows = self.whole();
        for number in self.precision.numbers.iter().copied() {
            if let Some(divisor) = self.tuple.variables[number].divisor() {
                rows = rows.within(&Affine::variable(number), (0, divisor - 1))?;
            }
        }

        let mut images = Vec::new();
        for clause in self.changing.values().flatten() {
            let (valuation, start) = self.with_inputs(*clause, &valuation, &rows);
            let cases = self.cases(&self.clauses[*clause], &valuation, &start)?;
            images.extend(cases.iter().filter_map(|case| {
                Some(Postcondition { after: case.after.clone(), rows: case.before.image(&case.after)? })
            }));
        }
        Some(images)
    }

    fn valuation(&self, cell: &RowCell) -> Valuation {
        let mut values = vec![None; self.tuple.variables.len()];
        for (flag, value) in self.precision.flags.iter().zip(&cell.flags) {
            values[*flag] = Some(Affine::constant(*value));
        }
        for number in &self.precision.numbers {
            values[*number] = Some(Affine::variable(*number));
        }
        Valuation(values)
    }

    fn apply(&self, clauses: &[usize], row: &Valuation, rows: &Polyhedron<'a>) -> Option<Vec<StepImage>> {
        // Most clauses are for other states, which shows without any work on the polyhedron.
        let flags = Valuation(row.0.iter().map(|it| it.clone().filter(|it| it.as_constant().is_some())).collect());
        let mut successors = Vec::new();
        for index in clauses.iter().copied() {
            let clause @ HornClause { head: Some(head), .. } = &self.clauses[index] else { continue };
            if flags.assume(rows, &clause.body, true).is_empty() {
                continue;
            }

            let (valuation, start) = self.with_inputs(index, row, rows);
            let mut cases = self.cases(clause, &valuation, &start)?;
            for flag in &self.precision.flags {
                let last = self.tuple.variables[*flag].range.1.try_into().ok()?;
                cases = self.divide(cases, |case| case.by_flag(&valuation, &head[*flag], last))?;
            }
            for partition in &self.precision.partitions {
                cases = self.divide(cases, |case| case.by_partition(partition))?;
            }
            for StepCase { before, after, cell } in cases {
                successors.push(StepImage { clause: index, cell, rows: before.image(&after)? });
            }
        }
        Some(successors)
    }

    /// Adds a variable for each input of a clause that matters.
    fn with_inputs(&self, clause: usize, row: &Valuation, rows: &Polyhedron<'a>) -> (Valuation, Polyhedron<'a>) {
        let mut valuation = row.clone();
        valuation.0.resize(self.clauses[clause].variable_count, None);
        let mut start = rows.clone();
        for input in &self.inputs[clause] {
            valuation.0[*input] = Some(start.add_variable());
        }
        (valuation, start)
    }

    /// Lists the cases in which the body of a clause holds, with the numbers of its head.
    fn cases(&self, clause: &HornClause, valuation: &Valuation, start: &Polyhedron<'a>) -> Option<Vec<StepCase<'a>>> {
        let HornClause { body, head, .. } = clause;
        let zeros = vec![Affine::constant(0); self.tuple.variables.len()];
        let enabled = valuation.assume(start, body, true).into_iter();
        let mut cases =
            enabled.map(|before| StepCase { before, after: zeros.clone(), cell: RowCell::default() }).collect();
        if let Some(head) = head {
            for number in &self.precision.numbers {
                let is_natural = self.tuple.variables[*number].range.0 >= 0;
                cases = self.divide(cases, |case| case.by_number(valuation, *number, &head[*number], is_natural))?;
            }
        }
        Some(cases)
    }

    fn divide(
        &self,
        cases: Vec<StepCase<'a>>,
        parts_of: impl Fn(&StepCase<'a>) -> Vec<StepCase<'a>>,
    ) -> Option<Vec<StepCase<'a>>> {
        let mut parts = Vec::new();
        for case in cases {
            self.work.add(4 * case.after.len());
            if self.work.is_used_up() {
                return None;
            }
            parts.extend(parts_of(&case));
        }
        Some(parts)
    }
}

impl StepCase<'_> {
    /// Splits the case so that the new value of a variable is linear in each part.
    fn by_number(&self, valuation: &Valuation, variable: usize, number: &Number, is_natural: bool) -> Vec<Self> {
        let mut parts = Vec::new();
        for (before, value) in valuation.evaluate(&self.before, number) {
            // The sum of a list stays natural, which limits an element that is removed.
            let Some(before) = before.within(&value, (if is_natural { 0 } else { i64::MIN }, i64::MAX)) else {
                continue;
            };
            let mut part = Self { before, ..self.clone() };
            part.after[variable] = value;
            parts.push(part);
        }
        parts
    }

    /// Splits the case by the new value of a flag, from 0 to `last`, and appends that value to the cell.
    fn by_flag(&self, valuation: &Valuation, flag: &Number, last: i64) -> Vec<Self> {
        let mut parts = Vec::new();
        for (case, sum) in valuation.evaluate(&self.before, flag) {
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

/// Returns the inputs that a clause stores in some variables or tests together with them, also by way of other inputs.
fn related_inputs(clause: &HornClause, mut related: BTreeSet<usize>, first_input: usize) -> BTreeSet<usize> {
    if let Some(head) = &clause.head {
        related.extend(related.clone().into_iter().flat_map(|variable| head[variable].variables()));
    }

    related.extend(clause.goal_variables().range(first_input..));
    let mut groups: Vec<_> = clause.body.conjuncts().into_iter().map(Formula::variables).collect();
    while let Some(index) = groups.iter().position(|group| !group.is_disjoint(&related)) {
        related.extend(groups.swap_remove(index).range(first_input..));
    }
    related.split_off(&first_input)
}

/// Returns 1, and the constants that some clauses add, subtract or multiply by.
fn factors_of(clauses: &[HornClause]) -> BTreeSet<i128> {
    let mut factors = BTreeSet::from([1]);
    for clause in clauses {
        let numbers = clause.body.comparisons().into_iter().flatten().chain(clause.head.iter().flatten());
        for part in numbers.flat_map(Number::parts) {
            if let Number::Computed(Arithmetic::Add | Arithmetic::Sub | Arithmetic::Mul, operands) = part {
                factors.extend(operands.iter().filter_map(Number::as_constant).map(i128::abs));
            }
        }
    }
    factors
}
