//! Search for inputs with which an outcome of a command answers.
//!
//! Most guards only compare. So for an input it is enough to try the constants that it is compared
//! with, the values of the row, and neighbours of each; where numbers are computed, also their sums and differences.
//! For `input.amount > 100`, the candidates include 99, 100 and 101. This is a heuristic: a missing candidate can leave
//! an outcome without an input.
//!
//! A *path* is a list of [`Step`]s that selects a part of the input or the row, such as `input.address.zip`.

mod candidates;

pub(crate) use candidates::CandidateValues;

use selvedge_spec::internal::values;
use selvedge_spec::interpret::{Input, Value};
use selvedge_spec::ir::{Command, Expr, FieldId, Outcome, Path, Root, Slot, Step, System, Type, TypeKind, ValueExpr};
use std::collections::BTreeSet;

/// The greatest number of inputs to try for one outcome.
const MAX_INPUTS: usize = 100_000;

/// The number of the sample for the empty path, from which those of all other paths are derived.
const ROOT_SAMPLE: i64 = 3;

/// The search for the inputs of one command. It knows the paths and constants that guards read.
///
/// A *guard* here is also a number that an outcome computes, and a condition from [`Self::with_condition`].
#[derive(Clone, Debug)]
pub(crate) struct InputSearch<'a> {
    system: &'a System,
    command: &'a Command,
    /// The paths that guards read in the input.
    input_paths: Vec<Vec<Step>>,
    /// The paths that guards read in the row.
    row_paths: Vec<Vec<Step>>,
    /// True if inputs that no guard reads get distinct values, so that a test shows where each is written.
    uses_samples: bool,
    /// The constants in the guards.
    pub(crate) constants: CandidateValues,
    /// True if the command computes numbers.
    computes: bool,
}

impl<'a> InputSearch<'a> {
    pub(crate) fn new(system: &'a System, command: &'a Command) -> Self {
        let mut search = Self {
            system,
            command,
            input_paths: Vec::new(),
            row_paths: Vec::new(),
            uses_samples: false,
            constants: CandidateValues::default(),
            computes: false,
        };
        for guard in command.outcomes.iter().filter_map(|outcome| outcome.guard.as_ref()) {
            search.add_reads(guard);
        }
        for value in command.outcomes.iter().flat_map(Outcome::sources) {
            search.add_reads_of_value(value);
        }
        search
    }

    /// Gives distinct values to the inputs that no guard reads. Optional ones are also tried as absent.
    pub(crate) fn with_samples(self) -> Self {
        Self { uses_samples: true, ..self }
    }

    /// Adds the reads of a further condition on the row, such as the filter of a view.
    pub(crate) fn with_condition(mut self, condition: &Expr) -> Self {
        self.add_reads(condition);
        self
    }

    /// Counts an input as read if it is written to one of these fields, which a condition reads later.
    pub(crate) fn with_writes_to(mut self, fields: &BTreeSet<FieldId>) -> Self {
        let sets = self.command.outcomes.iter().flat_map(|outcome| &outcome.sets);
        sets.filter(|set| fields.contains(&set.field))
            .for_each(|set| add_input_paths(&set.value, &mut self.input_paths));
        self
    }

    /// The fields of the row that guards read.
    pub(crate) fn row_fields(&self) -> impl Iterator<Item = FieldId> + '_ {
        self.row_paths.iter().filter_map(|path| match path.first() {
            Some(Step::Slot(Slot::Field(id))) => Some(*id),
            _ => None,
        })
    }

    /// The paths that guards read in the input.
    pub(crate) fn input_paths(&self) -> impl Iterator<Item = &[Step]> {
        self.input_paths.iter().map(Vec::as_slice)
    }

    /// The paths that guards read in the row.
    pub(crate) fn row_paths(&self) -> impl Iterator<Item = &[Step]> {
        self.row_paths.iter().map(Vec::as_slice)
    }

    /// Adds what a written value reads to compute a number or to edit a list. A value that is only copied adds nothing.
    fn add_reads_of_value(&mut self, value: &ValueExpr) {
        match value {
            ValueExpr::Number(number) => self.add_reads(number),
            ValueExpr::Record(_, fields) => fields.iter().for_each(|field| self.add_reads_of_value(field)),
            ValueExpr::List(_, edits) => edits.iter().for_each(|(_, element)| match element {
                ValueExpr::Path(path) => self.add_path(path),
                other => self.add_reads_of_value(other),
            }),
            ValueExpr::Path(_) | ValueExpr::Literal(_) | ValueExpr::Absent => {}
        }
    }

    /// Adds the paths and the constants of a condition or a number.
    fn add_reads(&mut self, condition: &Expr) {
        match condition {
            Expr::Literal(literal) => self.constants.add(&Value::from(literal)),
            Expr::Path(path) | Expr::Is(path, _) => self.add_path(path),
            Expr::Compare(_, left, right) | Expr::Implies(left, right) => {
                self.add_reads(left);
                self.add_reads(right);
            }
            Expr::Arithmetic(_, left, right) => {
                self.computes = true;
                self.add_reads(left);
                self.add_reads(right);
            }
            Expr::Convert(_, inner) | Expr::Not(inner) | Expr::Quantified { body: inner, .. } => self.add_reads(inner),
            Expr::All(parts) | Expr::Any(parts) => parts.iter().for_each(|part| self.add_reads(part)),
            Expr::Elements(elements) => {
                elements.paths().for_each(|path| self.add_path(path));
                self.add_reads(&elements.condition);
            }
            Expr::Count(rows) | Expr::Sum(_, rows) | Expr::Unique(_, rows) => self.add_reads(&rows.condition),
            Expr::In(Root::Other(lookup), _) | Expr::Exists(Root::Other(lookup), _) => self.add_path(&lookup.key),
            Expr::Record(_, fields) => fields.iter().flatten().for_each(|field| self.add_reads(field)),
            Expr::Time(time) => time.operands().for_each(|operand| self.add_reads(operand)),
            Expr::In(..) | Expr::Exists(..) | Expr::Gone => {}
        }
    }

    /// Adds a path into the input or the addressed row. For a path into a row that is looked up, it adds the key.
    fn add_path(&mut self, path: &Path) {
        match &path.root {
            Root::Input => self.input_paths.push(path.steps.clone()),
            Root::Row => self.row_paths.push(path.steps.clone()),
            Root::Other(lookup) => self.add_path(&lookup.key),
            Root::Key(_, key) => self.add_reads(key),
            _ => {}
        }
    }

    /// Every input for the row of this key, with each candidate for a value that guards read. `None` if there are too many.
    pub(crate) fn inputs(&self, key: &Value, candidates: &CandidateValues) -> Option<Vec<Input>> {
        let combined = self.computes.then(|| candidates.with_sums());
        let candidates = combined.as_ref().unwrap_or(candidates);
        let values = self.command.inputs.iter().enumerate().map(|(index, field)| {
            if index == self.command.key_input {
                return Some(vec![Some(key.clone())]);
            }
            self.values(&field.ty, field.optional, &[Step::Input(index)], candidates)
        });
        let inputs = product(values.collect::<Option<Vec<_>>>()?)?;
        Some(inputs.into_iter().map(Input).collect())
    }

    /// The values to try at a path of the input, where an inner `None` is an absent value. `None` if there are too many.
    fn values(
        &self,
        ty: &Type,
        optional: bool,
        prefix: &[Step],
        candidates: &CandidateValues,
    ) -> Option<Vec<Option<Value>>> {
        let is_read = self.input_paths.iter().any(|path| path.starts_with(prefix));
        let values = match self.record_fields(ty) {
            // No guard depends on this value, so one is enough.
            _ if !is_read && self.uses_samples => vec![sample(self.system, ty, prefix)],
            // The absent value, which is added below, will do.
            _ if !is_read && optional => Vec::new(),
            _ if !is_read => vec![values::simplest(self.system, ty)],
            Some(fields) => {
                let inner = fields.iter().enumerate().map(|(index, field)| {
                    self.values(&field.ty, field.optional, &[prefix, &[Step::Field(index)]].concat(), candidates)
                });
                let records = product(inner.collect::<Option<Vec<_>>>()?)?;
                records.into_iter().map(|fields| Value::Record(fields.into())).collect()
            }
            None => candidates.values(self.system, ty),
        };
        Some(values.into_iter().map(Some).chain(optional.then_some(None)).collect())
    }

    fn record_fields(&self, ty: &Type) -> Option<&'a [selvedge_spec::ir::Field]> {
        match ty {
            Type::Named(id) => match &self.system.type_def(*id).kind {
                TypeKind::Record(fields) => Some(fields),
                TypeKind::Newtype(base, _) => self.record_fields(base),
                _ => None,
            },
            Type::Ref(entity) => self.record_fields(self.system.identity(*entity)),
            _ => None,
        }
    }
}

/// A value of a type that differs from the samples at other paths.
pub(crate) fn sample(system: &System, ty: &Type, prefix: &[Step]) -> Value {
    let mut number = ROOT_SAMPLE;
    for step in prefix {
        if let Step::Input(index) | Step::Field(index) = step {
            number = values::number_of_part(number, *index);
        }
    }
    values::sample(system, ty, number)
}

/// Adds the paths of the inputs from which a value is made.
fn add_input_paths(source: &ValueExpr, paths: &mut Vec<Vec<Step>>) {
    match source {
        ValueExpr::Path(Path { root: Root::Input, steps }) if !paths.contains(steps) => paths.push(steps.clone()),
        ValueExpr::Record(..) | ValueExpr::List(..) => {
            source.parts().into_iter().for_each(|part| add_input_paths(part, paths));
        }
        ValueExpr::Number(number) => number.visit_paths(&mut |path| {
            if path.root == Root::Input && !paths.contains(&path.steps) {
                paths.push(path.steps.clone());
            }
        }),
        ValueExpr::Path(_) | ValueExpr::Literal(_) | ValueExpr::Absent => {}
    }
}

/// The cartesian product of the lists; `None` if it is too large.
fn product(lists: Vec<Vec<Option<Value>>>) -> Option<Vec<Vec<Option<Value>>>> {
    let count = lists.iter().try_fold(1, |count: usize, list| count.checked_mul(list.len()))?;
    if count > MAX_INPUTS {
        return None;
    }
    let mut combinations = vec![Vec::with_capacity(lists.len())];
    for list in lists {
        if let [value] = &list[..] {
            // Most inputs have a single value, which multiplies nothing.
            combinations.iter_mut().for_each(|combination| combination.push(value.clone()));
            continue;
        }
        combinations = combinations
            .iter()
            .flat_map(|combination| list.iter().map(|value| [&combination[..], std::slice::from_ref(value)].concat()))
            .collect();
    }
    Some(combinations)
}
