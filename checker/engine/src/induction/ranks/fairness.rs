//! The assumptions of fairness that a proof of a liveness rule about one row may use. Formulas are SMT-LIB text.

use super::formulas::RowFormulas;
use crate::rules::row_liveness::{RowLiveness, covers};
use selvedge_smt::encoding::formula::Moment;
use selvedge_smt::encoding::row_step::RowStep;
use selvedge_smt::encoding::{and, or};
use selvedge_smt::guesses::enabling::Enabling;
use selvedge_spec::ir::{CommandId, Due, Expr};

/// An assumption of fairness about the row. A timer is a weak one.
pub(super) struct Assumption {
    /// The first of its commands.
    pub(super) command: CommandId,
    /// True if a command has to be executed when it is enabled again and again, and not only when it stays enabled.
    pub(super) is_strong: bool,
    /// States that the step is one of its commands.
    pub(super) executes: String,
    /// A condition on the row that enables a command once time has passed its *deadlines*, which are stored values.
    /// Time is sure to pass them only if no step changes them.
    pub(super) enabling: Enabling,
}

impl Assumption {
    /// Lists the assumptions of a rule. Leaving one out only admits more runs.
    pub(super) fn all(rule: RowLiveness<'_>, step: &RowStep) -> Vec<Self> {
        let system = rule.system;
        let mut all = Vec::new();
        for fair in rule.fair {
            // Steps on other rows can satisfy an assumption about any row.
            let (first, _) = fair.of[0];
            if fair.any_row || system.command(first).entity != rule.entity {
                continue;
            }
            let enabling = Enabling::of_assumption(system, fair);
            let executes = step.is_answered_by(|command, outcome| covers(fair, command, outcome));
            // With a deadline, a strong assumption counts as weak, which only admits more runs.
            let is_strong = fair.strong && enabling.deadlines.is_empty();
            all.push(Self { command: first, is_strong, executes, enabling });
        }
        for timer in rule.timers() {
            let executes = step.is_answered_by(|command, outcome| command == timer && outcome != Due::NOT_DUE);
            let enabling = Enabling::of_timer(system.command(timer));
            all.extend(enabling.map(|enabling| Self { command: timer, is_strong: false, executes, enabling }));
        }
        all
    }

    /// States that the step disables the commands, or changes one of their deadlines.
    pub(super) fn is_interrupted(&self, formulas: &mut RowFormulas<'_>) -> String {
        let mut cases = vec![formulas.fails(&self.enabling.condition, Moment::After)];
        for deadline in &self.enabling.deadlines {
            let [before, after] = formulas.before_and_after(&Expr::Path(deadline.clone()));
            cases.push(format!("(distinct {before} {after})"));
        }
        and(&[formulas.holds(&self.enabling.condition, Moment::Before), or(&cases)])
    }
}
