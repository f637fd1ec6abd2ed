//! The edits that may make many steps of a run needless at once. They are guesses, which the caller tests.
//!
//! | run | edit | what remains |
//! |---|---|---|
//! | `start(900)`, 900 times `tick` | a lower number | `start(1)`, `tick` |
//! | 100 times `add(1)`, where 10 is the most | a higher number in all steps | 10 times `add(10)` |
//! | `add(3)`, `add(4)`, `take(7)` | their sum, in place of the later steps | `add(7)`, `take(7)` |
//! | 50 times `read`, `receive`, `cancel` | only the last `read` | 50 times `receive`, `read` |

use crate::simulation::numbers::{constants_of, number_inputs, set_number};
use crate::simulation::{Run, RunStep};
use selvedge_spec::interpret::{Input, Value};
use selvedge_spec::ir::{CommandId, System};
use selvedge_spec::places::sort_of;
use selvedge_spec::sort::sort_by_key;
use std::collections::BTreeSet;
use std::rc::Rc;

/// The most different inputs of one command and row whose numbers are changed.
const MAX_CHANGED_INPUTS: usize = 8;

/// The indices of some steps of a run, in ascending order.
type StepIndices = Rc<[usize]>;

/// A change of several steps of one command.
#[derive(Default)]
pub(super) struct Edit {
    dropped: StepIndices,
    /// The steps in which the input with the index `field` becomes `number`.
    changed: StepIndices,
    field: usize,
    number: i128,
}

impl Edit {
    pub(super) fn apply(&self, system: &System, run: &Run) -> Run {
        let mut steps = run.steps.clone();
        for index in self.changed.iter() {
            if let RunStep::Command(id, input) = &mut steps[*index] {
                set_number(system, system.command(*id), input, self.field, self.number);
            }
        }
        let kept = steps.into_iter().enumerate().filter(|(index, _)| self.dropped.binary_search(index).is_err());
        Run { first: run.first, steps: kept.map(|(_, step)| step).collect() }
    }
}

/// Lists the edits of a run: first those that drop steps, and then those that change a number.
pub(super) fn edits_of<'r>(system: &'r System, run: &'r Run) -> impl Iterator<Item = Edit> + 'r {
    let all_calls = calls_in(system, run);
    let drops: Vec<_> = all_calls.iter().flat_map(Calls::drops).collect();

    let numbers = boundary_numbers(system);
    drops.into_iter().chain(all_calls.into_iter().flat_map(move |calls| calls.changes(system, &numbers)))
}

/// Lists 0, 1, each constant with its successor, and two numbers that stand for the ends of any range.
fn boundary_numbers(system: &System) -> Vec<i128> {
    let mut numbers = vec![0, 1, i64::MIN.into(), i64::MAX.into()];
    for constant in constants_of(system) {
        if let Value::Int(number) = constant {
            numbers.extend([number, number + 1]);
        }
    }
    numbers
}

/// The steps of a run that send one command to one row, each with its index. There is at least one.
struct Calls<'r> {
    command: CommandId,
    key: Option<&'r Value>,
    steps: Vec<(usize, &'r Input)>,
}

fn calls_in<'r>(system: &System, run: &'r Run) -> Vec<Calls<'r>> {
    let mut all: Vec<Calls<'r>> = Vec::new();
    for (index, step) in run.steps.iter().enumerate() {
        let RunStep::Command(command, input) = step else { continue };
        let key = input.0[system.command(*command).key_input].as_ref();
        match all.iter_mut().rfind(|calls| calls.command == *command && calls.key == key) {
            Some(calls) => calls.steps.push((index, input)),
            None => all.push(Calls { command: *command, key, steps: vec![(index, input)] }),
        }
    }
    all
}

impl Calls<'_> {
    /// Lists the edits that keep none of several steps, only the first, or only the last.
    fn drops(&self) -> Vec<Edit> {
        let all = &self.steps[..];
        let [_, .., _] = all else { return Vec::new() };
        let dropped = [all, &all[1..], &all[..all.len() - 1]];
        dropped.into_iter().map(|steps| Edit { dropped: indices(steps.iter()), ..Edit::default() }).collect()
    }

    /// Lists the edits that change a number, from each step on in which an input occurs for the first time.
    fn changes(&self, system: &System, numbers: &[i128]) -> Vec<Edit> {
        let mut seen = BTreeSet::new();
        let first_uses = (0..self.steps.len()).filter(|position| seen.insert(self.steps[*position].1));

        let mut edits = Vec::new();
        for position in first_uses.take(MAX_CHANGED_INPUTS) {
            let steps = &self.steps[position..];
            let choices = choices_of_steps(steps);
            for (field, number) in self.other_numbers(system, steps, numbers) {
                let chosen = choices.iter().cloned();
                edits.extend(chosen.map(|(changed, dropped)| Edit { dropped, changed, field, number }));
            }
        }
        edits
    }

    /// Lists the new values for each number in the first of some steps: `numbers`, and its sum over these steps. Those
    /// near 0 come first, because they are the easiest to read.
    fn other_numbers(&self, system: &System, steps: &[(usize, &Input)], numbers: &[i128]) -> Vec<(usize, i128)> {
        let command = system.command(self.command);
        let mut all = Vec::new();
        for (field, _) in number_inputs(command, steps[0].1) {
            let of_steps = steps.iter().flat_map(|(_, input)| number_inputs(command, input));
            let sum = of_steps.filter(|(other, _)| *other == field).map(|(_, number)| number).sum();

            let (_, (low, high)) = sort_of(system, &command.inputs[field].ty);
            let mut values: Vec<_> = numbers.iter().chain([&sum]).map(|number| low.max(high.min(*number))).collect();
            sort_by_key(&mut values, |number| (number.unsigned_abs(), *number));
            values.dedup();
            all.extend(values.into_iter().map(|number| (field, number)));
        }
        all
    }
}

/// Lists the steps to change, each time with those to drop: the first, those that equal it, all, or the first in place
/// of the others.
fn choices_of_steps(steps: &[(usize, &Input)]) -> Vec<(StepIndices, StepIndices)> {
    let first = indices(steps[..1].iter());
    let equal = indices(steps.iter().filter(|(_, input)| *input == steps[0].1));
    let mut choices = vec![
        (Rc::clone(&first), StepIndices::default()),
        (equal, StepIndices::default()),
        (indices(steps.iter()), StepIndices::default()),
        (first, indices(steps[1..].iter())),
    ];
    choices.dedup();
    choices
}

fn indices<'s>(steps: impl Iterator<Item = &'s (usize, &'s Input)>) -> StepIndices {
    steps.map(|(index, _)| *index).collect()
}
