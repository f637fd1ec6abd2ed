//! Takes the premises and conclusions of clauses from the weakest precondition of a claim, where no template has them.
//!
//! An *atom* is a part of a condition without `&&`, `||`, `!` or `implies` at the top. A [space](ClauseSpace) lists
//! atoms over a few rows, and the observed worlds then tell which of them imply which, and in which states. An atom that
//! cannot be carried through the step is left out, since the result is only a guess.
//!
//! Take the claim `all lot in Lot: Standard[lot.standard].error <= lot.tolerance`, and a command on a lot with
//! `when Inspection[input.by].lot == input.id => set { standard = Inspection[input.by].standard }`. The atom of the claim
//! passes through four stages. `s0`, `s1` and `s2` are *shared rows*: free variables that the atoms of the claim and of
//! the step have in common. Here `s0` is the `lot` of the claim, `s1` is `Lot[input.id]`, and `s2` is
//! `Inspection[input.by]`.
//!
//! | stage | the atom |
//! |---|---|
//! | `SharedRows::atoms` removes the quantifier | `Standard[s0.standard].error <= s0.tolerance` |
//! | `RowChange::undo_in` takes `s0` to be the changed lot, and undoes the assignment | `Standard[Inspection[input.by].standard].error <= Lot[input.id].tolerance` |
//! | `StepAtoms::spaces` removes the inputs | `Standard[s2.standard].error <= s1.tolerance`, with the guard `s2.lot == s1.id` |
//! | `SharedRows::space` binds a lot `a` and an inspection `b` | `Standard[b.standard].error <= a.tolerance`, with `b.lot == a.id` |
//!
//! | module | job |
//! |---|---|
//! | `shared_rows` | the first and the last stage |
//! | `row_change` | the second stage |
//! | `step_atoms` | the guards and the changes of an outcome, and the third stage |

mod row_change;
mod shared_rows;
mod step_atoms;

use super::clauses::ClauseSpace;
use super::substitution::{renamed, roots_in};
use super::terms::compare;
use selvedge_spec::ir::{Command, Comparison, Expr, OutcomeId, Root, StepBody};
use shared_rows::{Polarity, SharedRows, rows_of};
use std::collections::BTreeSet;
use step_atoms::StepAtoms;

/// Lists the spaces for a condition on worlds and a step: that of its own atoms, and those for each row that may change.
pub fn spaces_for_worlds(condition: &Expr, command: &Command, outcome: OutcomeId) -> Vec<ClauseSpace> {
    let mut rows = SharedRows::default();
    let claim = rows.atoms(condition, Polarity::Positive);
    let mut spaces = Vec::from_iter(rows.space(&claim, &rows_of(&claim)));

    let step = StepAtoms::new(&mut rows, command, outcome);
    // Any row that the claim reads may be one that the step changes. Each such pair is a case of its own.
    for changed_row in claim.iter().flat_map(roots_in).collect::<BTreeSet<_>>() {
        for change in step.changes().iter().filter(|change| rows.entity_of(&changed_row) == Some(change.entity)) {
            let mut precondition = change.undo_in(&claim, &changed_row);
            // A row that the claim looks up is the changed one only if their keys are equal.
            if let Root::Other(lookup) = &changed_row {
                let [looked_up_key, changed_key] = [&lookup.key, &change.key].map(|key| Expr::Path(key.clone()));
                precondition.push(compare(Comparison::Eq, &looked_up_key, &changed_key));
            }
            spaces.extend(step.spaces(&rows, &precondition));
        }
    }
    spaces
}

/// Lists the spaces for a step and a rule about steps, whose condition must have the truth value `value`.
///
/// Such a rule reads the changed row twice. With `set { used = self.used + 1 }`, undoing the change turns
/// `after.used > before.limit` into `self.used + 1 > before.limit`. The row `before` needs only another name, which gives
/// `self.used + 1 > Lot[input.id].limit`.
pub fn spaces_for_steps(rule: &StepBody, value: bool, command: &Command, outcome: OutcomeId) -> Vec<ClauseSpace> {
    let mut rows = SharedRows::default();
    let polarity = if value { Polarity::Positive } else { Polarity::Negative };
    let claim = rows.atoms(&rule.condition, polarity);
    let step = StepAtoms::new(&mut rows, command, outcome);

    let mut spaces = Vec::new();
    for change in step.changes().iter().filter(|change| change.entity == rule.entity) {
        let undone = change.undo_in(&claim, &Root::After);
        let precondition: Vec<_> = undone.iter().map(|atom| renamed(atom, &Root::Before, &change.row)).collect();
        spaces.extend(step.spaces(&rows, &precondition));
    }
    spaces
}
