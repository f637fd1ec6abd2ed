//! Collects what the guards of a command read, which decides the inputs that are worth trying.

use super::CandidateValues;
use selvedge_spec::interpret::Value;
use selvedge_spec::ir::{Command, Expr, Outcome, Read, Root, Step, ValueExpr, constants_in, operands};

/// The paths and constants in the guards of a command, and in the numbers that its outcomes compute.
#[derive(Clone, Debug, Default)]
pub(super) struct GuardReads {
    pub(super) input_paths: Vec<Vec<Step>>,
    /// The paths into the addressed row.
    pub(super) row_paths: Vec<Vec<Step>>,
    literals: Vec<Value>,
    /// True if the command computes numbers.
    pub(super) computes: bool,
}

impl GuardReads {
    pub(super) fn of(command: &Command) -> Self {
        let mut reads = Self::default();
        for guard in command.outcomes.iter().filter_map(|outcome| outcome.guard.as_ref()) {
            reads.add_expr(guard);
        }
        for value in command.outcomes.iter().flat_map(Outcome::sources) {
            reads.add_computation(value);
        }
        reads
    }

    pub(super) fn constants(&self) -> CandidateValues {
        let mut constants = CandidateValues::default();
        self.literals.iter().for_each(|literal| constants.add(literal));
        constants
    }

    /// Adds what a written value reads to compute a number or to edit a list. A value that is only copied adds nothing.
    fn add_computation(&mut self, value: &ValueExpr) {
        match value {
            ValueExpr::Number(number) => self.add_expr(number),
            ValueExpr::Record(_, fields) => fields.iter().for_each(|field| self.add_computation(field)),
            ValueExpr::List(base, edits) => {
                self.add_computation(base);
                for (_, element) in edits {
                    match element {
                        ValueExpr::Path(path) => self.add_expr(&Expr::Path(path.clone())),
                        other => self.add_computation(other),
                    }
                }
            }
            ValueExpr::If(_) | ValueExpr::Retained(_) => {
                value.parts().into_iter().for_each(|part| self.add_computation(part));
            }
            ValueExpr::Path(_) | ValueExpr::Literal(_) | ValueExpr::Absent => {}
        }
    }

    /// Adds the paths and the constants of a condition or a number.
    pub(super) fn add_expr(&mut self, expr: &Expr) {
        self.literals.extend(constants_in(&[expr], &[]).iter().map(Value::from));
        self.computes |= expr.contains(|part| matches!(part, Expr::Arithmetic(..)));
        for read in expr.reads() {
            match read {
                Read::Input(_, path) => self.input_paths.push(path.steps.clone()),
                Read::Slot(_, path) if path.root == Root::Row => self.row_paths.push(path.steps.clone()),
                _ => {}
            }
        }
    }

    /// Adds the paths of all inputs from which a value is made, also those that it only copies.
    pub(super) fn add_inputs_of(&mut self, value: &ValueExpr) {
        for read in operands(value).iter().flat_map(Expr::reads) {
            if let Read::Input(_, path) = read
                && !self.input_paths.contains(&path.steps)
            {
                self.input_paths.push(path.steps.clone());
            }
        }
    }
}
