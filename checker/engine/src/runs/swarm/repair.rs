//! Changes the inputs of a step until its guard holds, each as little as possible (Korel's alternating variable method).
//!
//! Take `amount <= 500 && amount <= self.credit` with a credit of 120, and a policy that prefers the greatest `u32`. The first
//! comparison fails, so the amount drops to 500. Then the second fails, and it drops to 120. The same steps make an input echo
//! a sequence number or the head of a queue, and let the clock advance until a timer is due.

use super::program::RowTransition;
use super::solving::solve;
use super::terms::{
    MAX_NESTING, RowComparison, RowCondition, RowNumber, RowScope, StepParameter, ValueSource, as_number,
};
use super::timed_row::TimedRow;
use selvedge_spec::interpret::{Input, Value};
use selvedge_spec::ir::{CLOCK_END, Comparison};

/// The changes that are tried for each input.
const CHANGES_PER_INPUT: usize = 3;

/// The inputs and the instant of a step that is being prepared.
pub(super) struct GuardRepair<'r> {
    pub(super) transition: &'r RowTransition<'r>,
    pub(super) before: &'r TimedRow,
    pub(super) input: &'r mut Input,
    pub(super) now: i64,
    /// Selects among the alternatives of an `||`, the elements of a list, and the parameters of a comparison. Negative
    /// numbers count from the end.
    pub(super) choice: i32,
    /// The effort of the run, to which each test of the guard and each trial of a value adds 1.
    pub(super) work: &'r mut usize,
}

/// A comparison that is false, but has a *parameter*: an input or the instant, which the repair can change.
struct FalseComparison<'r> {
    comparison: &'r RowComparison,
    /// The elements of the enclosing lists for which it is false.
    elements: [Option<Value>; MAX_NESTING],
}

/// The reason why a guard is false.
enum GuardFailure<'r> {
    Comparison(FalseComparison<'r>),
    /// No input can help.
    OfRow,
}

impl<'r> GuardRepair<'r> {
    /// Changes `input` until the guard holds, and returns the instant at which it does; `None` if it gives up.
    pub(super) fn run(mut self) -> Option<i64> {
        for attempt in 0..CHANGES_PER_INPUT * self.input.0.len() {
            *self.work += 1;
            let failed = match self.check(&self.transition.guard, &self.scope()) {
                Ok(()) => return Some(self.now),
                Err(GuardFailure::OfRow) => return None,
                Err(GuardFailure::Comparison(failed)) => failed,
            };

            // Each attempt begins with the next parameter, so that two comparisons do not keep moving the same one.
            let parameters = &failed.comparison.parameters;
            let first = (self.chosen(parameters.len()) + attempt) % parameters.len();
            let has_adjusted = rotated(parameters, first).any(|parameter| self.adjust(*parameter, &failed));
            if !has_adjusted {
                return None;
            }
        }
        None
    }

    fn scope(&self) -> RowScope<'_> {
        RowScope::new(&self.before.row.fields, &self.input.0, self.now)
    }

    fn scope_of<'s>(&'s self, failed: &'s FalseComparison<'_>) -> RowScope<'s> {
        RowScope { elements: failed.elements.each_ref().map(Option::as_ref), ..self.scope() }
    }

    /// Returns the index that `choice` selects among `count` alternatives; 0 if there are none.
    fn chosen(&self, count: usize) -> usize {
        i32::try_from(count).map_or(0, |count| self.choice.rem_euclid(count.max(1)).unsigned_abs() as usize)
    }

    /// Tests a condition. If it is false, seeks a comparison in it that another input or instant could make true.
    fn check(&self, condition: &'r RowCondition, scope: &RowScope<'_>) -> Result<(), GuardFailure<'r>> {
        match condition {
            RowCondition::All(parts) => parts.iter().try_for_each(|part| self.check(part, scope)),
            RowCondition::AllElements(test) => {
                scope.for_elements(test).try_for_each(|inner| self.check(&test.condition, &inner))
            }
            _ if scope.holds(condition) => Ok(()),
            RowCondition::Compare(comparison) if comparison.parameters.is_empty() => Err(GuardFailure::OfRow),
            RowCondition::Compare(comparison) => {
                let elements = scope.elements.map(Option::<&Value>::cloned);
                Err(GuardFailure::Comparison(FalseComparison { comparison, elements }))
            }
            RowCondition::Any(parts) => {
                for part in rotated(parts, self.chosen(parts.len())) {
                    if let Err(repairable @ GuardFailure::Comparison(_)) = self.check(part, scope) {
                        return Err(repairable);
                    }
                }
                Err(GuardFailure::OfRow)
            }
            RowCondition::SomeElement(test) => {
                let mut elements = scope.for_elements(test);
                let inner = elements.nth(self.chosen(elements.len())).ok_or(GuardFailure::OfRow)?;
                self.check(&test.condition, &inner)
            }
        }
    }

    /// Moves a parameter to where a false comparison should hold. Returns false, and changes nothing, if it finds no
    /// such value.
    fn adjust(&mut self, parameter: StepParameter, failed: &FalseComparison<'_>) -> bool {
        let (start, range) = match parameter {
            StepParameter::Now => (self.now.into(), self.before.now.into()..=CLOCK_END.into()),
            StepParameter::Input(input) => {
                // Only an integer, a flag or an enum has a range, and the key never has one.
                let Some(range) = self.transition.ranges[input] else { return self.copy_other_side(input, failed) };
                let Some(value) = &self.input.0[input] else { return false };
                (as_number(value), range.low..=range.high)
            }
        };

        let solution = solve(failed.comparison.order, start, range, &mut |number| {
            *self.work += 1;
            self.set(parameter, number);
            self.scope_of(failed).difference(failed.comparison)
        });
        // The search has left its last trial in the parameter.
        self.set(parameter, solution.unwrap_or(start));
        solution.is_some()
    }

    fn set(&mut self, parameter: StepParameter, number: i128) {
        match parameter {
            StepParameter::Now => self.now = number.try_into().unwrap_or(CLOCK_END),
            StepParameter::Input(input) => {
                self.input.0[input] = self.transition.ranges[input].map(|it| it.nearest(number));
            }
        }
    }

    /// Makes an input that is no number, such as a name, equal to the value with which it is compared. Returns false if
    /// that is not possible.
    fn copy_other_side(&mut self, input: usize, failed: &FalseComparison<'_>) -> bool {
        let RowComparison { order, left, right, .. } = failed.comparison;
        let (RowNumber::Value(left), RowNumber::Value(right)) = (left, right) else { return false };
        if *order != Comparison::Eq || input == self.transition.command.key_input {
            return false;
        }

        let other = if *left == ValueSource::Input(input) { right } else { left };
        let Some(value) = self.scope_of(failed).value(other).cloned() else { return false };
        self.input.0[input] = Some(value);
        true
    }
}

/// Iterates over all items, from the index `first` on and then from the start.
fn rotated<T>(items: &[T], first: usize) -> impl Iterator<Item = &T> {
    let (earlier, later) = items.split_at(first);
    later.iter().chain(earlier)
}
