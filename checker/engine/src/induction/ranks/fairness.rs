//! The arguments by fairness and by a proved rule.
//!
//! A proved `P leads to G` is like a strongly fair command that `P` enables, and that counts as executed wherever `G`
//! holds. So both arguments are one here.

use super::formulas::{ProofRow, RowFormulas};
use super::questions::{Abort, RowQuestions};
use super::suffix::Remainder;
use crate::rules::row_liveness::{RowLiveness, covers};
use selvedge_smt::encoding::{and, or};
use selvedge_smt::guesses::enabling::{Enabling, Sight};
use selvedge_spec::ir::build::is_pending;
use selvedge_spec::ir::{CommandId, Due, Expr, Root};
use std::collections::BTreeSet;

/// The part of the declaration that gives an assumption.
#[derive(Clone, Copy)]
pub(super) enum Source {
    /// A timer, the receiver of a message, or the first command of an assumption of fairness.
    Command(CommandId),
    /// The proved rule with this index.
    Rule(usize),
}

/// An assumption of fairness about a row. A timer and a pending message are weak ones.
pub(super) struct Assumption {
    row: ProofRow,
    pub(super) source: Source,
    /// True if a command has to be executed when it is enabled again and again, and not only when it stays enabled.
    is_strong: bool,
    /// States that the step satisfies the assumption.
    executes: String,
    /// A condition on the row that enables a command once time has passed its *deadlines*, which are stored values.
    /// Time is sure to pass them only if no step changes them.
    pub(super) enabling: Enabling,
}

impl Assumption {
    /// Lists the assumptions that a rule makes about a row. Leaving one out only admits more runs.
    pub(super) fn of_fairness(rule: RowLiveness<'_>, row: ProofRow, formulas: &RowFormulas<'_>) -> Vec<Self> {
        let system = rule.system;
        let step = formulas.step_on(row);
        let on_row = |is_answered| and(&[is_answered, step.is_addressed.clone(), step.has_effect.clone()]);

        let mut all = Vec::new();
        for fair in rule.fair {
            let mut commands = fair.commands().map(|(id, _)| id);
            let Some(first) = commands.find(|id| system.command(*id).entity == row.entity) else { continue };
            let is_answered = step.is_answered_by(|command, outcome| covers(fair, command, outcome));
            let executes = match (fair.any_row, formulas.sight()) {
                (false, _) => on_row(is_answered),
                (true, Sight::AllRows) => is_answered,
                // A step that is out of sight can satisfy it.
                (true, Sight::OwnRow) => continue,
            };

            let enabling = Enabling::of_assumption(system, fair, row.entity, formulas.sight());
            // With a deadline, a strong assumption counts as weak, which only admits more runs.
            let is_strong = fair.strong && enabling.deadlines.is_empty();
            all.push(Self { row, source: Source::Command(first), is_strong, executes, enabling });
        }

        for (timer, command) in system.commands_on(row.entity) {
            if let Some(enabling) = Enabling::of_timer(command) {
                let executes = on_row(step.is_answered_by(|id, outcome| id == timer && outcome != Due::NOT_DUE));
                all.push(Self { row, source: Source::Command(timer), is_strong: false, executes, enabling });
            }
        }

        // While a flag is set, a message is owed. The step that accepts it changes the row of the flag.
        if let Some(receiver) = formulas.system().entity(row.entity).pending_for {
            let executes = and(&[step.is_answered_by(|id, _| id == receiver), step.has_effect.clone()]);
            let enabling =
                Enabling { condition: is_pending(Root::Bound(0)), deadlines: BTreeSet::new(), too_late: None };
            all.push(Self { row, source: Source::Command(receiver), is_strong: false, executes, enabling });
        }
        all
    }

    /// Returns what a proved rule says of a row. All rows must be in sight, so that each world has a step from it.
    pub(super) fn of_proved_rule(proved: RowLiveness<'_>, row: ProofRow, formulas: &mut RowFormulas<'_>) -> Self {
        let executes = formulas.holds(proved.goal, row.before());
        let enabling = Enabling { condition: proved.premise.clone(), deadlines: BTreeSet::new(), too_late: None };
        Self { row, source: Source::Rule(proved.index), is_strong: true, executes, enabling }
    }

    /// Returns true if the commands are disabled in a later suffix. `early` is the formula under which the deadlines of
    /// the row are judged.
    pub(super) fn ends_up_disabled(
        &self,
        questions: &mut RowQuestions<'_>,
        remainder: &Remainder,
        early: &str,
    ) -> Result<bool, Abort> {
        if questions.is_possible(&[remainder.step.clone(), self.executes.clone()])? {
            return Ok(false);
        }

        // The commands are never executed, so strong fairness has them disabled for good. Weak fairness has them
        // disabled only again and again, which comes to the same if no step takes them from enabled to disabled.
        if !self.is_strong {
            let is_interrupted = self.is_interrupted(&mut questions.formulas);
            if questions.is_possible(&[remainder.step.clone(), is_interrupted])? {
                return Ok(false);
            }
        }
        self.has_passing_deadlines(questions, remainder, early)
    }

    /// States that the step disables the commands, or changes one of their deadlines.
    fn is_interrupted(&self, formulas: &mut RowFormulas<'_>) -> String {
        let mut cases = vec![formulas.fails(&self.enabling.condition, self.row.after())];
        for deadline in &self.enabling.deadlines {
            cases.push(formulas.compared("distinct", &Expr::Path(deadline.clone()), self.row));
        }
        and(&[formulas.holds(&self.enabling.condition, self.row.before()), or(&cases)])
    }

    /// Returns true if no world of the remainder enables the commands only after the end of the clock.
    fn has_passing_deadlines(
        &self,
        questions: &mut RowQuestions<'_>,
        remainder: &Remainder,
        early: &str,
    ) -> Result<bool, Abort> {
        let Some(too_late) = &self.enabling.too_late else { return Ok(true) };
        let too_late = questions.formulas.holds(too_late, self.row.before());
        let may_be_late = questions.is_possible(&[remainder.world.clone(), early.to_owned(), too_late])?;
        if may_be_late && let Source::Command(command) = self.source {
            questions.too_late.insert(command);
        }
        Ok(!may_be_late)
    }
}
