//! Changes the inputs of a step until its guard holds, each as little as possible (Korel's alternating variable method).
//!
//! Take `amount <= 500 && amount <= self.credit` with a credit of 120, and a policy that prefers the greatest `u32`. The first
//! comparison fails, so the amount drops to 500. Then the second fails, and it drops to 120. The same steps make an input echo
//! a sequence number or the head of a queue, and let the clock advance until a timer is due.

use super::program::{RowTransition, TimedRow};
use super::terms::{
    MAX_NESTING, RowComparison, RowCondition, RowNumber, RowScope, StepParameter, ValueSource, as_number,
};
use selvedge_spec::internal::CLOCK_END;
use selvedge_spec::interpret::{Input, Value};
use selvedge_spec::ir::Comparison;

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
    pub(super) work: &'r mut usize,
}

/// The reason why a guard is false.
enum GuardFailure<'r> {
    /// A comparison with a parameter is false for these elements of the enclosing lists.
    Comparison(&'r RowComparison, [Option<Value>; MAX_NESTING]),
    /// No input can help.
    OfRow,
}

impl<'r> GuardRepair<'r> {
    /// Returns the instant at which the guard holds for the changed inputs; `None` if none were found.
    pub(super) fn run(mut self) -> Option<i64> {
        for attempt in 0..CHANGES_PER_INPUT * self.input.0.len() {
            *self.work += 1;
            let (comparison, elements) = match self.check(&self.transition.guard, &self.scope(&Default::default())) {
                Ok(()) => return Some(self.now),
                Err(GuardFailure::OfRow) => return None,
                Err(GuardFailure::Comparison(comparison, elements)) => (comparison, elements),
            };

            // Each attempt begins with the next parameter, so that two comparisons do not keep moving the same one.
            let count = comparison.parameters.len();
            let mut parameters =
                comparison.parameters.iter().cycle().skip((self.chosen(count) + attempt) % count).take(count);
            parameters.find_map(|parameter| self.adjust(*parameter, comparison, &elements))?;
        }
        None
    }

    fn scope<'s>(&'s self, elements: &'s [Option<Value>; MAX_NESTING]) -> RowScope<'s> {
        let elements = elements.each_ref().map(Option::as_ref);
        RowScope { elements, ..RowScope::new(&self.before.row.fields, &self.input.0, self.now) }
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
                Err(GuardFailure::Comparison(comparison, scope.elements.map(Option::<&Value>::cloned)))
            }
            RowCondition::Any(parts) => {
                let (earlier, later) = parts.split_at(self.chosen(parts.len()));
                let mut failures = later.iter().chain(earlier).filter_map(|part| self.check(part, scope).err());
                Err(failures.find(|it| matches!(it, GuardFailure::Comparison(..))).unwrap_or(GuardFailure::OfRow))
            }
            RowCondition::SomeElement(test) => {
                let mut elements = scope.for_elements(test);
                let inner = elements.nth(self.chosen(elements.len())).ok_or(GuardFailure::OfRow)?;
                self.check(&test.condition, &inner)
            }
        }
    }

    /// Moves a parameter to where a false comparison should hold. Returns `None`, and changes nothing, if it finds no such value.
    fn adjust(
        &mut self,
        parameter: StepParameter,
        comparison: &RowComparison,
        elements: &[Option<Value>; MAX_NESTING],
    ) -> Option<()> {
        let (start, range) = match parameter {
            StepParameter::Now => (self.now.into(), (self.before.now.into(), CLOCK_END.into())),
            StepParameter::Input(input) => match self.transition.ranges[input] {
                Some(range) => (self.input.0[input].as_ref().map(as_number)?, (range.low, range.high)),
                None => return self.copy_other_side(input, comparison, elements),
            },
        };

        let solution = solve(comparison.order, start, range, &mut |number| {
            *self.work += 1;
            self.set(parameter, number);
            self.scope(elements).difference(comparison)
        });
        self.set(parameter, solution.unwrap_or(start));
        solution.map(drop)
    }

    fn set(&mut self, parameter: StepParameter, number: i128) {
        match parameter {
            StepParameter::Now => self.now = number.try_into().unwrap_or(CLOCK_END),
            StepParameter::Input(input) => {
                self.input.0[input] = self.transition.ranges[input].map(|it| it.nearest(number));
            }
        }
    }

    /// Makes an input that is no number, such as a name, equal to the value with which it is compared.
    fn copy_other_side(
        &mut self,
        input: usize,
        comparison: &RowComparison,
        elements: &[Option<Value>; MAX_NESTING],
    ) -> Option<()> {
        let RowComparison {
            order: Comparison::Eq, left: RowNumber::Value(left), right: RowNumber::Value(right), ..
        } = comparison
        else {
            return None;
        };
        if input == self.transition.command.key_input {
            return None;
        }
        let other = if *left == ValueSource::Input(input) { right } else { left };
        self.input.0[input] = Some(self.scope(elements).value(other)?.clone());
        Some(())
    }
}

/// Guesses the number nearest to `start`, but not `start` itself, for which `function(number) <order> 0` holds. For
/// `amount <= 500`, the function is `amount - 500`, and the result for a larger start is 500.
///
/// One step of Newton's method is exact for a linear function. Where the function is flat, as a quotient or a saturated
/// sum is, bisection takes its place.
fn solve(
    order: Comparison,
    start: i128,
    (low, high): (i128, i128),
    function: &mut dyn FnMut(i128) -> i128,
) -> Option<i128> {
    let step = if start < high { 1 } else { -1 };
    // The result of the function at which the comparison just holds.
    let sought = match order {
        Comparison::Ne => return (low < high).then_some(if start < high { start + 1 } else { low }),
        Comparison::Lt => -1,
        Comparison::Gt => 1,
        Comparison::Eq | Comparison::Le | Comparison::Ge => 0,
    };

    let excess = function(start).checked_sub(sought)?;
    let slope = function(start + step).checked_sub(sought + excess)?.checked_mul(step)?;
    if slope != 0 {
        let distance = i128::try_from(excess.unsigned_abs().div_ceil(slope.unsigned_abs())).ok()?;
        let number = start.saturating_sub(distance * excess.signum() * slope.signum()).clamp(low, high);
        return (number != start).then_some(number);
    }

    let mut has_crossed = |number: i128| function(number).cmp(&sought) != excess.cmp(&0);
    let mut beyond = [low, high].into_iter().find(|end| has_crossed(*end))?;
    let mut before = start;
    while before.abs_diff(beyond) > 1 {
        let middle = before.midpoint(beyond);
        if has_crossed(middle) { beyond = middle } else { before = middle }
    }
    Some(beyond)
}
