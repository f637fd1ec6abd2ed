//! Search for inputs with which an outcome of a command answers.
//!
//! Most guards only compare. So for an input it is enough to try the constants that it is compared
//! with, the values of the row, and neighbours of each; where numbers are computed, also their sums and differences.
//! For `input.amount > 100`, the candidates include 99, 100 and 101. This is a heuristic: a missing candidate can leave
//! an outcome without an input.
//!
//! A *path* is a list of [`Step`]s that selects a part of the input or the row, such as `input.address.zip`.

mod candidates;
mod reads;

pub(crate) use candidates::CandidateValues;

use reads::GuardReads;
use selvedge_spec::interpret::{Input, Value};
use selvedge_spec::ir::{Command, Expr, Field, FieldId, Slot, Step, System, Type, TypeKind};
use selvedge_spec::values;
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
    reads: GuardReads,
    /// True if inputs that no guard reads get distinct values, so that a test shows where each is written.
    uses_samples: bool,
    /// The constants in the guards.
    pub(crate) constants: CandidateValues,
}

/// The values to try for one input, or for one field of a record. `None` is an absent value.
type ValueChoices = Vec<Option<Value>>;

/// A product of choices has more than [`MAX_INPUTS`] combinations.
struct TooManyInputs;

impl<'a> InputSearch<'a> {
    pub(crate) fn new(system: &'a System, command: &'a Command) -> Self {
        let reads = GuardReads::of(command);
        Self { system, command, constants: reads.constants(), reads, uses_samples: false }
    }

    /// Gives distinct values to the inputs that no guard reads. Optional ones are also tried as absent.
    pub(crate) fn with_samples(self) -> Self {
        Self { uses_samples: true, ..self }
    }

    /// Adds the reads of a further condition on the row, such as the filter of a view.
    pub(crate) fn with_condition(mut self, condition: &Expr) -> Self {
        self.reads.add_expr(condition);
        Self { constants: self.reads.constants(), ..self }
    }

    /// Counts an input as read if it is written to one of these fields, which a condition reads later.
    pub(crate) fn with_writes_to(mut self, fields: &BTreeSet<FieldId>) -> Self {
        let sets = self.command.outcomes.iter().flat_map(|outcome| &outcome.sets);
        for set in sets.filter(|set| fields.contains(&set.field)) {
            self.reads.add_inputs_of(&set.value);
        }
        self
    }

    /// The fields of the row that guards read.
    pub(crate) fn row_fields(&self) -> impl Iterator<Item = FieldId> + '_ {
        self.reads.row_paths.iter().filter_map(|path| match path.first() {
            Some(Step::Slot(Slot::Field(id))) => Some(*id),
            _ => None,
        })
    }

    /// The paths that guards read in the input.
    pub(crate) fn input_paths(&self) -> impl Iterator<Item = &[Step]> {
        self.reads.input_paths.iter().map(Vec::as_slice)
    }

    /// The paths that guards read in the row.
    pub(crate) fn row_paths(&self) -> impl Iterator<Item = &[Step]> {
        self.reads.row_paths.iter().map(Vec::as_slice)
    }

    /// Every input for the row of this key, with each candidate for a value that guards read. `None` if there are too many.
    pub(crate) fn inputs(&self, key: &Value, candidates: &CandidateValues) -> Option<Vec<Input>> {
        let with_sums = if self.reads.computes { Some(candidates.with_sums()) } else { None };
        let candidates = with_sums.as_ref().unwrap_or(candidates);

        let mut choices = Vec::new();
        for (index, field) in self.command.inputs.iter().enumerate() {
            if index == self.command.key_input {
                choices.push(vec![Some(key.clone())]);
            } else {
                choices.push(self.choices(field, &[Step::Input(index)], candidates).ok()?);
            }
        }
        Some(product(choices).ok()?.into_iter().map(Input).collect())
    }

    /// The values to try for the field at a path of the input.
    fn choices(
        &self,
        field: &Field,
        path: &[Step],
        candidates: &CandidateValues,
    ) -> Result<ValueChoices, TooManyInputs> {
        let is_read = self.reads.input_paths.iter().any(|read| read.starts_with(path));
        let present = if !is_read {
            Vec::from_iter(self.unread_value(field, path))
        } else if let Some(fields) = self.record_fields(&field.ty) {
            self.records(fields, path, candidates)?
        } else {
            candidates.values(self.system, &field.ty)
        };

        let mut choices: ValueChoices = present.into_iter().map(Some).collect();
        if field.optional {
            choices.push(None);
        }
        Ok(choices)
    }

    /// The one value that suffices for a field which no guard reads; `None` if its absence will do.
    fn unread_value(&self, field: &Field, path: &[Step]) -> Option<Value> {
        if self.uses_samples {
            Some(sample(self.system, &field.ty, path))
        } else if field.optional {
            None
        } else {
            Some(values::simplest(self.system, &field.ty))
        }
    }

    /// The records at a path of the input, with every combination of the choices for their fields.
    fn records(
        &self,
        fields: &[Field],
        path: &[Step],
        candidates: &CandidateValues,
    ) -> Result<Vec<Value>, TooManyInputs> {
        let mut choices = Vec::new();
        for (index, field) in fields.iter().enumerate() {
            choices.push(self.choices(field, &[path, &[Step::Field(index)]].concat(), candidates)?);
        }
        Ok(product(choices)?.into_iter().map(|fields| Value::Record(fields.into())).collect())
    }

    fn record_fields(&self, ty: &Type) -> Option<&'a [Field]> {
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

/// Every combination of one value from each list.
fn product(lists: Vec<ValueChoices>) -> Result<Vec<Vec<Option<Value>>>, TooManyInputs> {
    let count = lists.iter().try_fold(1, |count: usize, list| count.checked_mul(list.len()));
    if count.is_none_or(|count| count > MAX_INPUTS) {
        return Err(TooManyInputs);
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
    Ok(combinations)
}
