//! The inputs with which a command is tried in the search for a row that waits forever.
//!
//! An [`Input`] has a value for each *field* in `Command::inputs`. A field of a small type gets all its values, and one
//! of a large type its boundary values. If no input of a complete list changes a row, the search takes the command to
//! be disabled. So `is_complete` must be false whenever a value that matters is left out.

use crate::rules::row_liveness::RowLiveness;
use selvedge_spec::interpret::{Input, Value};
use selvedge_spec::ir::{Command, CommandId, Expr, Root, Slot, Step, System, operands};
use selvedge_spec::places::{ValueSort, number, sort_of};
use selvedge_spec::sort::sort_by_key;
use selvedge_spec::values::nth;
use std::cmp::Reverse;
use std::collections::{BTreeMap, BTreeSet};

/// The maximum number of inputs of a command that are listed.
const MAX_INPUTS: usize = 512;

pub(super) struct Values {
    /// The boundary values, by ascending magnitude.
    numbers: Vec<i128>,
    /// The inputs of each fair command and timer.
    pub(super) of_fair_and_timers: BTreeMap<CommandId, ListedInputs>,
}

/// Some inputs of a command. Their key is arbitrary.
pub(super) struct ListedInputs {
    pub(super) inputs: Vec<Input>,
    /// True if every input that is not listed has the same effect on a row as some listed one.
    pub(super) is_complete: bool,
}

#[derive(Clone, Copy, PartialEq)]
pub(super) enum InputOrder {
    /// Small numbers come first.
    AsListed,
    LargestFirst,
}

impl InputOrder {
    pub(super) fn reversed(self) -> Self {
        match self {
            Self::AsListed => Self::LargestFirst,
            Self::LargestFirst => Self::AsListed,
        }
    }
}

impl ListedInputs {
    pub(super) fn in_order(&self, order: InputOrder) -> Vec<&Input> {
        let mut inputs: Vec<_> = self.inputs.iter().collect();
        if order == InputOrder::LargestFirst {
            sort_by_key(&mut inputs, |input| Reverse(*input));
        }
        inputs
    }

    /// Combines each listed input with each value of one more field, and keeps the first [`MAX_INPUTS`] results.
    fn extended_by(self, field: &FieldValues) -> Self {
        let mut inputs = Vec::new();
        for Input(earlier) in &self.inputs {
            for value in &field.values {
                inputs.push(Input(earlier.iter().chain([value]).cloned().collect()));
            }
        }

        let is_complete = self.is_complete && field.is_complete && inputs.len() <= MAX_INPUTS;
        inputs.truncate(MAX_INPUTS);
        Self { inputs, is_complete }
    }
}

/// Some values for one field of a command's input.
struct FieldValues {
    values: Vec<Option<Value>>,
    /// True if no value that matters is left out.
    is_complete: bool,
}

impl Values {
    /// Lists the inputs for a rule. The boundary values are these numbers, each with its two neighbours: 1, each
    /// integer constant times 1, 2 and 3, and both ends of the type of each integer that the row stores.
    pub(super) fn new(rule: RowLiveness<'_>, constants: &[Value]) -> Self {
        let system = rule.system;
        let constants = constants.iter().filter(|it| matches!(it, Value::Int(_))).filter_map(number);
        let mut centres: BTreeSet<_> = constants.flat_map(|constant| [constant, 2 * constant, 3 * constant]).collect();
        centres.insert(1);
        for field in &system.entity(rule.entity).fields {
            if let (ValueSort::Int, (low, high)) = sort_of(system, &field.ty) {
                centres.extend([low, high]);
            }
        }

        let mut numbers: Vec<_> = centres.iter().flat_map(|centre| [centre - 1, *centre, centre + 1]).collect();
        numbers.sort_by_key(|number| number.unsigned_abs());

        let mut values = Self { numbers, of_fair_and_timers: BTreeMap::new() };
        for id in rule.timers().chain(rule.fair_commands()) {
            values.of_fair_and_timers.insert(id, values.list_inputs(system, system.command(id)));
        }
        values
    }

    /// Lists the boundary values for the field of an input with this index; none unless it is an integer.
    pub(super) fn numbers_for(&self, system: &System, command: &Command, index: usize) -> Vec<i128> {
        let (ValueSort::Int, (low, high)) = sort_of(system, &command.inputs[index].ty) else { return Vec::new() };
        let mut seen = BTreeSet::new();
        let all = self.numbers.iter().copied().chain([high, high - 1, low]);
        all.filter(|number| (low..=high).contains(number) && seen.insert(*number)).collect()
    }

    /// Lists combinations of values for the fields of a command's input.
    fn list_inputs(&self, system: &System, command: &Command) -> ListedInputs {
        let mut listed = ListedInputs { inputs: vec![Input(Vec::new())], is_complete: true };
        for index in 0..command.inputs.len() {
            let room = MAX_INPUTS / listed.inputs.len();
            listed = listed.extended_by(&self.field_values(system, command, index, room));
        }
        listed
    }

    /// Lists about `room` values for the field with this index. One that cannot affect the row gets a single value.
    fn field_values(&self, system: &System, command: &Command, index: usize, room: usize) -> FieldValues {
        let declared = &command.inputs[index];
        let matters = affects_row(command, index);
        let (sort, (low, high)) = sort_of(system, &declared.ty);
        let sample = |position| nth(system, &declared.ty, position);
        let all_fit = matches!(sort, ValueSort::Bool | ValueSort::Enum | ValueSort::Int) && high - low < room as i128;

        let mut field = if index == command.key_input || !matters {
            FieldValues { values: vec![Some(sample(0))], is_complete: true }
        } else if all_fit {
            FieldValues { values: (low..=high).map(|number| Some(sort.value(number))).collect(), is_complete: true }
        } else {
            let boundaries = self.numbers_for(system, command, index).into_iter().map(|number| sort.value(number));
            let samples = (0..2).map(sample);
            FieldValues { values: boundaries.chain(samples).take(room.max(2)).map(Some).collect(), is_complete: false }
        };
        if declared.optional && matters {
            field.values.push(None);
        }
        field
    }
}

/// Lists the guards of a command, and the operands of its assignments.
fn deciding_expressions(command: &Command) -> impl Iterator<Item = Expr> {
    command.outcomes.iter().flat_map(|outcome| {
        let stored = outcome.sets.iter().flat_map(|set| operands(&set.value));
        stored.chain(outcome.guard.clone())
    })
}

/// Returns true if a guard or an assignment reads the field of the input with this index.
fn affects_row(command: &Command, index: usize) -> bool {
    deciding_expressions(command).any(|expr| input_fields_in(&expr).contains(&index))
}

/// Returns true if the key of a row can influence what a command does to it.
pub(super) fn reads_key(command: &Command) -> bool {
    let mut reads_stored_key = false;
    for expr in deciding_expressions(command) {
        expr.visit_paths(&mut |path| reads_stored_key |= path.steps.first() == Some(&Step::Slot(Slot::Key)));
    }
    reads_stored_key || affects_row(command, command.key_input)
}

/// Lists the fields of the input that an expression reads, by their indices.
fn input_fields_in(expr: &Expr) -> BTreeSet<usize> {
    let mut inputs = BTreeSet::new();
    expr.visit_paths(&mut |path| {
        if let (Root::Input, Some(Step::Input(index))) = (&path.root, path.steps.first()) {
            inputs.insert(*index);
        }
    });
    inputs
}
