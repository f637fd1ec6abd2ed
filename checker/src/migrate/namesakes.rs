//! Rules over the steps of one command. In an online migration, clients send that command to the old code too, so the
//! rule also judges its *namesake*: the old command of the same name.

use super::union::{CodeVersion, Union};
use selvedge_spec::ir::{Command, CommandId, Expr, Field, OutcomeId, Root, Rule, RuleBody, Step};

/// The steps of an old command that a rule of the new version judges.
pub(super) struct Namesake {
    /// The command in the union.
    pub(super) command: CommandId,
    /// The outcomes, as the old version numbers them.
    pub(super) outcomes: Vec<OutcomeId>,
}

/// Returns the old steps to which a rule of the new version applies as it is written, if there are any.
///
/// # Errors
/// With the reason, if the rule applies to old steps and cannot be evaluated on them.
pub(super) fn namesake(union: &Union<'_>, rule: &Rule) -> Result<Option<Namesake>, String> {
    let RuleBody::Step(step) = &rule.body else { return Ok(None) };
    if union.offline {
        return Ok(None);
    }
    let Some(new) = step.command.map(|id| union.new.command(id)) else { return Ok(None) };
    let Some(command) = union.namesake_of(new, CodeVersion::Old).map(CommandId) else { return Ok(None) };
    let old = union.system.command(command);
    let is_judged = |id: &OutcomeId| step.outcome.is_none_or(|named| new.outcome(named).wire == old.outcome(*id).wire);
    let outcomes: Vec<_> = old.outcome_ids().filter(is_judged).collect();

    if can_evaluate(&step.condition, old, new) || outcomes.is_empty() {
        Ok(Some(Namesake { command, outcomes }))
    } else {
        Err(format!("the old `{}` has another entity or other inputs than the rule reads; pass `--offline`", new.name))
    }
}

/// Returns true if a condition about a new command finds the same entity in an old one, and each input that it reads at
/// the same position.
fn can_evaluate(condition: &Expr, old: &Command, new: &Command) -> bool {
    let mut fits = old.entity == new.entity;
    condition.visit_paths(&mut |path| {
        if let (Root::Input, Step::Input(index)) = (&path.root, path.steps[0]) {
            fits &= old.inputs.get(index).is_some_and(|input| is_same_input(input, &new.inputs[index]));
        }
    });
    fits
}

fn is_same_input(old: &Field, new: &Field) -> bool {
    old.wire == new.wire && old.ty == new.ty && old.optional == new.optional
}
