//! Turns "some input lets this outcome change the row" into conditions without an input.
//!
//! The inputs are replaced one after the other, and each combination of witnesses is a *case*. For `when input.w <=
//! self.max && input.h <= input.w => set { width = input.w }`, one case develops as follows, apart from the tests that
//! each witness is within the type of its input:
//!
//! | witness | the outcome answers | the row changes |
//! |---|---|---|
//! | | `input.w <= self.max && input.h <= input.w` | `self.width != input.w` |
//! | `w = self.max` | `self.max <= self.max && input.h <= self.max` | `self.width != self.max` |
//! | `h = 1` | `self.max <= self.max && 1 <= self.max` | `self.width != self.max` |
//!
//! The result is trusted, so a condition must never be true unless the command is enabled. `all([])` is true, and
//! `any([])` is false.

use super::Sight;
use super::changes::changes_of;
use super::inputs::{reads_input, with_first_element, with_input, with_input_in_keys};
use super::witnesses::CommandInput;
use crate::guesses::terms::{compare, int};
use selvedge_spec::ir::build::{all, any, not};
use selvedge_spec::ir::{Aggregate, Arithmetic, Command, Comparison, Elements, Expr, OutcomeId, Path, System, Time};
use std::collections::BTreeSet;

/// The maximum number of cases for one outcome.
const MAX_CASES: usize = 128;

/// An outcome in which witnesses have replaced some inputs.
struct WitnessCase {
    /// The condition that the witnesses are legal inputs, and that the outcome answers them.
    answers: Expr,
    /// Conditions of which each implies that a row changes.
    changes: Vec<Expr>,
}

impl WitnessCase {
    /// Applies the replacement of an input, which is valid under a precondition.
    fn replaced(&self, precondition: Expr, replace: impl Fn(&Expr) -> Expr) -> Self {
        Self {
            answers: all([precondition, replace(&self.answers)]),
            changes: self.changes.iter().map(replace).collect(),
        }
    }

    /// Returns the case as a condition on the row; `None` if its guards still read an input. A change that still reads
    /// one is left out, which only makes the condition stronger.
    fn into_condition(self) -> Option<Expr> {
        if self.answers.reads_input() {
            return None;
        }
        Some(all([self.answers, any(self.changes.into_iter().filter(|change| !change.reads_input()))]))
    }
}

/// Lists conditions on the row, each of which says that an outcome answers one input and changes the row.
///
/// An input enables the command if it has these four properties, so a true condition has to establish each:
///
/// 1. It addresses this row. The only witness for the key is the key of the row.
/// 2. Its values have their types. `admits` tests the range of an integer. Any other witness is a variant or a Boolean,
///    an element of a list of that type, or a text with which the outcome compares the input.
/// 3. The outcome answers it. That is `guards_of`, in which every input must be replaced. The guards may read only
///    the rows in sight, and the clock only so that their result stops changing once the row's deadlines have passed.
/// 4. A row changes. One of the conditions of `changes_of` holds, with the same witnesses.
///
/// A value without a witness is read by neither the guards nor the remaining changes, so any will do.
pub(super) fn witnessed(system: &System, command: &Command, id: OutcomeId, sight: Sight) -> Vec<Expr> {
    let guards = guards_of(command, id);
    let changes = changes_of(system, command, id, sight);
    if changes.is_empty() || !sight.covers(&guards) || guards.contains(is_unsupported_use_of_clock) {
        return Vec::new();
    }

    let guards_and_changes = all([guards.clone(), any(changes.clone())]);
    let mut cases = vec![WitnessCase { answers: guards.clone(), changes }];
    for index in (0..command.inputs.len()).filter(|index| reads_input(&guards_and_changes, *index)) {
        // The witnesses come from the original outcome, so they are the same for all cases.
        let input = CommandInput { system, command, index };
        let values = input.witnesses(&guards, &guards_and_changes);
        let lists = input.searched_lists(&guards);

        let mut replaced = replace_by_first_elements(&cases, index, lists);
        replaced.extend(replace_by_values(&cases, input, &values));
        replaced.truncate(MAX_CASES);
        // If nothing can replace the input, the cases stay. They are still useful if only some of their changes read it.
        if !replaced.is_empty() {
            cases = replaced;
        }
    }
    cases.into_iter().filter_map(WitnessCase::into_condition).collect()
}

/// Returns the condition that an outcome answers: its guard is true, and the guards above it are false.
fn guards_of(command: &Command, id: OutcomeId) -> Expr {
    let above = command.outcomes[..id.0].iter().filter_map(|above| above.guard.clone()).map(not);
    all(above.chain(command.outcome(id).guard.clone()))
}

/// Replaces the input at `index` by the first element of each list, in each case. Drops the results whose guards still
/// read the input.
fn replace_by_first_elements(cases: &[WitnessCase], index: usize, lists: BTreeSet<Path>) -> Vec<WitnessCase> {
    let mut replaced = Vec::new();
    for list in lists {
        let has_element = compare(Comparison::Gt, &Elements::length(list.clone()).into(), &int(0));
        for case in cases {
            replaced.push(case.replaced(has_element.clone(), |part| with_first_element(part, index, &list)));
        }
    }
    replaced.retain(|case| !reads_input(&case.answers, index));
    replaced
}

/// Replaces an input by each value, in each case. Uses as many values as fit into [`MAX_CASES`], but at least two.
fn replace_by_values(cases: &[WitnessCase], input: CommandInput<'_>, values: &[Expr]) -> Vec<WitnessCase> {
    let mut replaced = Vec::new();
    for value in values.iter().take((MAX_CASES / cases.len()).max(2)) {
        for case in cases {
            let replace = |part: &Expr| with_input_in_keys(&with_input(part, input.index, value), input.index, value);
            replaced.push(case.replaced(input.admits(value), replace));
        }
    }
    replaced
}

/// Returns true for a part of a guard that reads `now` in a way that proofs cannot use. They evaluate a guard at a time
/// after all its deadlines, which must be values of the row, and need the guard to keep that result.
fn is_unsupported_use_of_clock(part: &Expr) -> bool {
    // `(now - self.start) % 1d < 8h` changes its result for ever. Products, quotients and months are refused with it.
    let may_be_periodic = matches!(
        part,
        Expr::Arithmetic(Arithmetic::Mul | Arithmetic::Div | Arithmetic::Rem, ..)
            | Expr::Time(Time::Months(..) | Time::Next(..))
    );
    // The deadlines of `some t in self.slots: t <= now` are elements of a list, and not values of the row.
    let has_deadline_from_list = matches!(part, Expr::Compare(..) | Expr::Elements(_)) && part.reads_elements();
    // Nor is a deadline that another row has.
    let has_deadline_of_other_row =
        (matches!(part, Expr::Compare(..)) && part.relates_rows()) || Aggregate::of(part).is_some();
    (may_be_periodic || has_deadline_from_list || has_deadline_of_other_row) && part.reads_clock()
}
