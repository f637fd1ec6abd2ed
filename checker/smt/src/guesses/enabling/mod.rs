//! Conditions under which a fair command is certainly enabled for a row.
//!
//! Take `complete(n): when input.n > 0 && input.n <= self.open => set { open = self.open - input.n }`. It is enabled if
//! *some* input changes the row. A *witness* is an expression over the row that is tried as the value of an input. With
//! the witness `n = 1`, it follows from `1 <= self.open && self.open != self.open - 1`.
//!
//! Unlike guessed invariants, these conditions are trusted by the proofs of liveness. They may be false although the
//! command is enabled, which only costs proofs, so an outcome or an assignment that they cannot express is left out.
//!
//! | module | job |
//! |---|---|
//! | `cases` | the conditions for one outcome, one for each combination of witnesses |
//! | `changes` | the conditions under which an outcome changes a row |
//! | `witnesses` | the values to try for an input |
//! | `inputs` | finds and replaces an input in an expression |

mod cases;
mod changes;
mod inputs;
mod witnesses;

use crate::guesses::substitution::renamed;
use crate::guesses::terms::{ROW, compare, int};
use cases::witnessed;
use selvedge_spec::ir::build::{all, any, not};
use selvedge_spec::ir::{Binder, CLOCK_END, Command, Comparison, EntityId, Expr, Fairness, Path, Root, System, Time};
use std::collections::BTreeSet;

/// The rows that a condition may read. A proof can use it only if it sees every step that changes one of them.
#[derive(Clone, Copy, PartialEq)]
pub enum Sight {
    OwnRow,
    AllRows,
}

impl Sight {
    fn covers(self, condition: &Expr) -> bool {
        self == Self::AllRows || !condition.relates_rows()
    }
}

/// A condition on a row under which a command is enabled, once its deadlines have passed.
pub struct Enabling {
    /// A condition that reads the row as its first variable. Its `now` stands for an instant later than every deadline.
    pub condition: Expr,
    /// The values that the condition compares with `now`. Time is sure to pass them only if no step changes them.
    pub deadlines: BTreeSet<Path>,
    /// The condition that the command is enabled only after the end of the clock; `None` if time does not matter.
    pub too_late: Option<Expr>,
}

impl Enabling {
    /// Returns the condition that some command of an assumption of fairness is enabled for a row of an entity.
    pub fn of_assumption(system: &System, fair: &Fairness, entity: EntityId, sight: Sight) -> Self {
        let mut cases = Vec::new();
        for (id, named) in fair.commands() {
            let command = system.command(id);
            // A witness counts only if the sender is free to choose it. With `from`, an event supplies the inputs, and
            // with `reads`, the sender copies some from the row.
            if command.entity == entity && command.from.is_none() && command.reads.is_empty() {
                let outcomes = command.outcome_ids().filter(|outcome| named.is_none_or(|named| named == *outcome));
                cases.extend(outcomes.flat_map(|outcome| witnessed(system, command, outcome, sight)));
            }
        }

        let condition = on_first_variable(&any(cases));
        let mut deadlines = BTreeSet::new();
        condition.visit(&mut |part| {
            if matches!(part, Expr::Compare(..)) && part.reads_clock() {
                part.visit_paths(&mut |path| _ = deadlines.insert(path.clone()));
            }
        });

        let too_late = if condition.reads_clock() {
            Some(all([condition.clone(), not(at_end_of_clock(&condition))]))
        } else {
            None
        };
        Self { condition, deadlines, too_late }
    }

    /// Returns the condition under which a timer will be due; `None` for another command.
    ///
    /// A timer is due once its condition holds and its instant has passed. Time is sure to bring that about if both
    /// keep their values. So the result is also `None` unless the row alone decides both, and the instant reads only
    /// values that `deadlines` can list, which excludes the elements of a list.
    pub fn of_timer(command: &Command) -> Option<Self> {
        let due = command.due.as_ref()?;
        let is_of_row = |part: &Expr| !part.relates_rows() && !part.reads_clock() && !part.reads_input();
        if !is_of_row(&due.condition) || !is_of_row(&due.instant) || due.instant.reads_elements() {
            return None;
        }

        let mut deadlines = BTreeSet::new();
        due.instant.visit_paths(&mut |path| _ = deadlines.insert(path.clone()));
        let too_late = all([due.condition.clone(), compare(Comparison::Gt, &due.instant, &int(CLOCK_END))]);
        Some(Self { condition: on_first_variable(&due.condition), deadlines, too_late: Some(too_late) })
    }
}

/// Turns a condition on `self` into one on the first variable, as in `all x in E: ...`.
fn on_first_variable(condition: &Expr) -> Expr {
    renamed(&Binder::Row(0).expr(condition), &Root::Row, &ROW)
}

/// Replaces `now` by the last instant of the clock.
fn at_end_of_clock(expr: &Expr) -> Expr {
    if *expr == Expr::Time(Time::Now) { int(CLOCK_END) } else { expr.map_children(|child, _| at_end_of_clock(child)) }
}
