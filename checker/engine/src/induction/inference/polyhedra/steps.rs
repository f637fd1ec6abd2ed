//! Computes the rows to which the Horn clauses of an entity lead from given rows.
//!
//! A clause is named by its index.
//!
//! A set of rows is given in two parts. Its cell fixes the followed flags, and a polyhedron limits the followed
//! numbers. For example, the cell "in `Open`" with the polyhedron `0 <= fill <= 8` leads by `fill += 8` to the same
//! cell with `8 <= fill <= 16`.

use super::affine::Affine;
use super::applied_clause::{AppliedClause, RowCell};
use super::clauses::{changing_by_resets, factors_of, is_goal, related_inputs};
use super::cone::Generators;
use super::evaluation::Valuation;
use super::failure::Failure;
use super::polyhedron::Polyhedron;
use super::precision::AnalysisPrecision;
use super::work::Work;
use selvedge_smt::guesses::horn::{Formula, HornClause, RowTuple};
use std::collections::{BTreeMap, BTreeSet};

/// Some rows of one cell, to which a clause leads.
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

/// The clauses at one precision.
pub(super) struct Steps<'a> {
    pub(super) tuple: &'a RowTuple<'a>,
    pub(super) clauses: &'a [HornClause],
    pub(super) precision: AnalysisPrecision,
    pub(super) work: &'a Work,
    /// The clauses that change a followed variable, by their number of resets such as `count = 0`. The analysis applies
    /// those with fewer resets first, because they are the inner loops.
    pub(super) changing: BTreeMap<usize, Vec<usize>>,
    /// The constants with which the clauses compute. An invariant is likely to have these as factors.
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
        let inputs = clauses.iter().map(|clause| related_inputs(clause, &followed, tuple.variables.len())).collect();
        let changing = changing_by_resets(clauses, &precision);
        Self { tuple, clauses, precision, work, changing, factors: factors_of(clauses), inputs }
    }

    /// Returns the polyhedron in which the followed numbers have any value.
    pub(super) fn whole(&self) -> Polyhedron<'a> {
        Polyhedron::whole(&self.precision.numbers, self.work)
    }

    /// Lists the rows that are created.
    pub(super) fn first_rows(&self) -> Result<Vec<StepImage>, Failure> {
        let creating: Vec<_> = (0..self.clauses.len()).filter(|clause| !self.clauses[*clause].has_row).collect();
        let no_row = Valuation(Vec::new());
        self.images(&creating, &no_row, &Polyhedron::whole(&[], self.work))
    }

    /// Lists the rows to which some clauses lead from some rows of a cell.
    pub(super) fn successors(
        &self,
        clauses: &[usize],
        cell: &RowCell,
        rows: &Polyhedron<'a>,
    ) -> Result<Vec<StepImage>, Failure> {
        self.images(clauses, &self.row_in(cell), rows)
    }

    fn images(&self, clauses: &[usize], row: &Valuation, rows: &Polyhedron<'a>) -> Result<Vec<StepImage>, Failure> {
        // Most clauses are for other states. The flags alone show that, without any work on the polyhedron.
        let only_flags = row.only_constants();
        let is_ruled_out = |clause: &HornClause| only_flags.assume(rows, &clause.body, true).is_empty();

        let mut images = Vec::new();
        for clause in clauses.iter().copied() {
            if is_goal(&self.clauses[clause]) || is_ruled_out(&self.clauses[clause]) {
                continue;
            }
            for case in self.apply(clause, row, rows).cases_by_cell(self.tuple, &self.precision)? {
                let rows_after = case.rows_after().ok_or(Failure::Overflow)?;
                images.push(StepImage { clause, cell: case.cell, rows: rows_after });
            }
        }
        Ok(images)
    }

    /// Lists the cases of a step from any row, whatever its flags are.
    pub(super) fn postconditions(&self) -> Result<Vec<Postcondition>, Failure> {
        let row = self.row_with_any_flags();
        // Only a remainder is limited to its range. The ranges of other numbers would only add vertices.
        let mut rows = self.whole();
        for number in self.precision.numbers.iter().copied() {
            if let Some(divisor) = self.tuple.variables[number].divisor() {
                rows = rows.within(&Affine::variable(number), (0, divisor - 1)).ok_or(Failure::NoRows)?;
            }
        }

        let mut postconditions = Vec::new();
        for clause in self.changing.values().flatten() {
            for case in self.apply(*clause, &row, &rows).linear_cases(self.tuple, &self.precision)? {
                // Postconditions are only hints, so the analysis can do without one that overflows.
                if let Some(rows_after) = case.rows_after() {
                    postconditions.push(Postcondition { after: case.after, rows: rows_after });
                }
            }
        }
        Ok(postconditions)
    }

    /// Returns true if some rows of a cell are sure to satisfy the goal.
    pub(super) fn are_safe(&self, cell: &RowCell, rows: &Polyhedron<'a>) -> bool {
        let row = self.row_in(cell);
        let mut violations = (0..self.clauses.len()).filter(|clause| is_goal(&self.clauses[*clause]));
        violations.all(|clause| self.apply(clause, &row, rows).is_impossible())
    }

    /// Narrows some rows of a cell by the known facts. Returns `None` if no row is left.
    pub(super) fn with_known_facts(&self, cell: &RowCell, mut rows: Polyhedron<'a>) -> Option<Polyhedron<'a>> {
        let row = self.row_in(cell);
        for fact in self.known_facts() {
            match &row.assume(&rows, fact, true)[..] {
                [] => return None,
                [convex] if convex.has_variables_of(&rows) => rows = convex.clone(),
                // The result has to be one polyhedron over the same variables, so this fact is not used.
                _ => {}
            }
        }
        Some(rows)
    }

    /// Returns the ranges and the proved invariants of a row, which are the same in all clauses with a row.
    fn known_facts(&self) -> &[Formula] {
        self.clauses.iter().find(|clause| clause.has_row).map_or(&[], |clause| &clause.known)
    }

    fn apply(&self, clause: usize, row: &Valuation, rows: &Polyhedron<'a>) -> AppliedClause<'a> {
        AppliedClause::new(&self.clauses[clause], &self.inputs[clause], row, rows)
    }

    /// Returns the values of a row in which each followed number is the variable of the polyhedron with the same index.
    fn row_with_any_flags(&self) -> Valuation {
        let mut values = vec![None; self.tuple.variables.len()];
        for number in &self.precision.numbers {
            values[*number] = Some(Affine::variable(*number));
        }
        Valuation(values)
    }

    /// Returns the values of a row of a cell, in which each followed flag is a constant.
    fn row_in(&self, cell: &RowCell) -> Valuation {
        let Valuation(mut values) = self.row_with_any_flags();
        for (flag, value) in self.precision.flags.iter().zip(&cell.flags) {
            values[*flag] = Some(Affine::constant(*value));
        }
        Valuation(values)
    }
}
