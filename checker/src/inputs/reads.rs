//! Collects what the guards of a command read, which decides the inputs that are worth trying.

use super::CandidateValues;
use selvedge_spec::interpret::Value;
use selvedge_spec::ir::{Command, Expr, Outcome, Path, Root, Step, ValueExpr};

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
            ValueExpr::List(_, edits) => edits.iter().for_each(|(_, element)| match element {
                ValueExpr::Path(path) => self.add_path(path),
                other => self.add_computation(other),
            }),
            ValueExpr::Path(_) | ValueExpr::Literal(_) | ValueExpr::Absent => {}
        }
    }

    /// Adds the paths and the constants of a condition or a number.
    pub(super) fn add_expr(&mut self, condition: &Expr) {
        match condition {
            Expr::Literal(literal) => self.literals.push(Value::from(literal)),
            Expr::Path(path) | Expr::Is(path, _) => self.add_path(path),
            Expr::Compare(_, left, right) | Expr::Implies(left, right) => {
                self.add_expr(left);
                self.add_expr(right);
            }
            Expr::Arithmetic(_, left, right) => {
                self.computes = true;
                self.add_expr(left);
                self.add_expr(right);
            }
            Expr::Convert(_, inner) | Expr::Not(inner) | Expr::Quantified { body: inner, .. } => self.add_expr(inner),
            Expr::All(parts) | Expr::Any(parts) => parts.iter().for_each(|part| self.add_expr(part)),
            Expr::Elements(elements) => {
                elements.paths().for_each(|path| self.add_path(path));
                self.add_expr(&elements.condition);
            }
            Expr::Count(rows) | Expr::Sum(_, rows) | Expr::Unique(_, rows) => self.add_expr(&rows.condition),
            Expr::In(Root::Other(lookup), _) | Expr::Exists(Root::Other(lookup), _) => self.add_path(&lookup.key),
            Expr::Record(_, fields) => fields.iter().flatten().for_each(|field| self.add_expr(field)),
            Expr::Time(time) => time.operands().for_each(|operand| self.add_expr(operand)),
            Expr::In(..) | Expr::Exists(..) | Expr::Gone => {}
        }
    }

    /// Adds a path into the input or the addressed row. For a path into a row that is looked up, it adds the key.
    fn add_path(&mut self, path: &Path) {
        match &path.root {
            Root::Input => self.input_paths.push(path.steps.clone()),
            Root::Row => self.row_paths.push(path.steps.clone()),
            Root::Other(lookup) => self.add_path(&lookup.key),
            Root::Key(_, key) => self.add_expr(key),
            _ => {}
        }
    }

    /// Adds the paths of all inputs from which a value is made, also those that it only copies.
    pub(super) fn add_inputs_of(&mut self, value: &ValueExpr) {
        match value {
            ValueExpr::Path(path) => self.add_if_new_input(path),
            ValueExpr::Record(..) | ValueExpr::List(..) => {
                value.parts().into_iter().for_each(|part| self.add_inputs_of(part));
            }
            ValueExpr::Number(number) => number.visit_paths(&mut |path| self.add_if_new_input(path)),
            ValueExpr::Literal(_) | ValueExpr::Absent => {}
        }
    }

    fn add_if_new_input(&mut self, path: &Path) {
        if path.root == Root::Input && !self.input_paths.contains(&path.steps) {
            self.input_paths.push(path.steps.clone());
        }
    }
}
