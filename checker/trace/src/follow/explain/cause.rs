//! The possible causes of a change of a row, and what an observed row says about the input of each.
//!
//! A command changes the row that it *addresses*, and those that its `also` clauses select. For example, an outcome
//! that cancels a show and, with `also each`, its bookings is two causes: one for shows and one for bookings.

use crate::follow::knowledge::Knowledge;
use crate::follow::symbolic::{Term, UnknownParts, Variables};
use selvedge_spec::interpret::{Row, Value};
use selvedge_spec::ir::{
    Change, Command, CommandId, Effect, Expr, Outcome, OutcomeId, Path, RelatedChange, Root, Step, System, Target,
    ValueExpr,
};

/// An outcome with one of its changes.
pub(crate) struct ChangeCause<'a> {
    pub(crate) command: &'a Command,
    pub(crate) command_id: CommandId,
    pub(crate) outcome_id: OutcomeId,
    pub(crate) change: Change<'a>,
    /// The clause that makes the change; `None` for the addressed row.
    pub(crate) via_also: Option<&'a RelatedChange>,
    /// True if the command reads or edits a list. Terms cannot express that for an input which the log does not show.
    has_lists: bool,
}

impl<'a> ChangeCause<'a> {
    pub(crate) fn outcome(&self) -> &'a Outcome {
        self.command.outcome(self.outcome_id)
    }

    /// Says how the solver must treat a `Term::Unknown` in a condition on this cause. Without `rows`, the other rows
    /// are unknown.
    ///
    /// Usually such a term stands for something that the log does not show, so the condition may hold. But if all rows
    /// are known and the command has no list, terms can express the whole step. Then it comes from a failed evaluation,
    /// and does not show that the condition can hold.
    pub(crate) fn unknown_parts(&self, rows: Option<&Knowledge>) -> UnknownParts {
        let is_determined = !self.has_lists && rows.is_some_and(Knowledge::knows_all);
        if is_determined { UnknownParts::ProveNothing } else { UnknownParts::MayHold }
    }

    /// An input for the row of this key. Inputs that the change copies to `after` have its values; the others are
    /// variables.
    pub(crate) fn input(&self, variables: &mut Variables, key: Term, after: Option<&Row>) -> Vec<Term> {
        let fields = &self.command.inputs;
        let mut input = vec![Term::Unknown; fields.len()];
        if let Some(after) = after {
            for set in self.change.sets {
                infer_inputs(&mut input, &set.value, after.fields[set.field.0].as_ref());
            }
        }
        input[self.command.key_input] = key;

        for (term, field) in input.iter_mut().zip(fields) {
            let needs_variable = match term {
                Term::Unknown => true,
                // A required input is present, even if the row lacks its copy.
                Term::Absent => !field.optional,
                _ => false,
            };
            if needs_variable {
                *term = variables.field(field);
            }
        }
        input
    }

    /// The fields that the change does not set and that have another value in `after` than it leaves.
    pub(crate) fn unexplained_fields(&self, before: Option<&Row>, after: Option<&Row>) -> impl Iterator<Item = usize> {
        let fields = after.map_or(&[][..], |after| &after.fields);
        (0..fields.len()).filter(move |&index| {
            let is_set = self.change.sets.iter().any(|set| set.field.0 == index);
            if is_set {
                return false;
            }
            fields[index].as_ref() != self.unset_value(before, index)
        })
    }

    /// Returns true if each field that the change does not set has the value in `after` that the change leaves.
    pub(crate) fn explains_unset_fields(&self, before: Option<&Row>, after: Option<&Row>) -> bool {
        self.unexplained_fields(before, after).next().is_none()
    }

    /// The value that the change leaves in a field which it does not set.
    pub(crate) fn unset_value<'r>(&self, before: Option<&'r Row>, index: usize) -> Option<&'r Value> {
        let before = before?;
        let is_cleared = self.change.clears.iter().any(|field| field.0 == index);
        if is_cleared { None } else { before.fields[index].as_ref() }
    }
}

/// The causes of each entity, in the order of the declaration.
pub(super) fn causes_by_entity(system: &System) -> Vec<Vec<ChangeCause<'_>>> {
    let mut causes: Vec<Vec<ChangeCause>> = system.entities.iter().map(|_| Vec::new()).collect();
    for (command_id, command) in (0..).map(CommandId).zip(&system.commands) {
        let has_lists = command.outcomes.iter().any(has_lists);
        for (outcome_id, outcome) in command.outcome_ids().zip(&command.outcomes) {
            // `changes` lists the addressed row first, and then each `also`.
            let clauses = std::iter::once(None).chain(outcome.also.iter().map(Some));
            for (change, via_also) in outcome.changes(command.entity).zip(clauses) {
                if !matches!(change.effect, Effect::Keep | Effect::Reject { .. }) {
                    let cause = ChangeCause { command, command_id, outcome_id, change, via_also, has_lists };
                    causes[change.entity.0].push(cause);
                }
            }
        }
    }
    causes
}

/// The change of the row that a command addresses.
pub(crate) fn own_change<'a>(command: &Command, outcome: &'a Outcome) -> Change<'a> {
    Change { entity: command.entity, effect: &outcome.effect, sets: &outcome.sets, clears: &outcome.clears }
}

/// Returns true if a guard, a written value or the condition of an `also each` reads or edits a list.
fn has_lists(outcome: &Outcome) -> bool {
    fn is_edit(value: &ValueExpr) -> bool {
        match value {
            ValueExpr::List(..) | ValueExpr::Retained(_) => true,
            ValueExpr::Record(..) | ValueExpr::If(_) => value.parts().into_iter().any(is_edit),
            ValueExpr::Number(number) => reads_list(number),
            ValueExpr::Literal(_) | ValueExpr::Path(_) | ValueExpr::Absent => false,
        }
    }
    fn reads_list(expr: &Expr) -> bool {
        expr.contains(|part| matches!(part, Expr::Elements(_)))
    }

    fn selects_by_list(also: &RelatedChange) -> bool {
        matches!(&also.target, Target::Each { condition, .. } if reads_list(condition))
    }

    outcome.guard.as_ref().is_some_and(reads_list)
        || outcome.sources().any(is_edit)
        || outcome.also.iter().any(selects_by_list)
}

/// Gives the inputs from which a value is copied their part of that value.
fn infer_inputs(input: &mut [Term], source: &ValueExpr, value: Option<&Value>) {
    match (source, value) {
        (ValueExpr::Path(Path { root: Root::Input, steps }), _) => {
            if let [Step::Input(index)] = steps[..] {
                input[index] = value.map_or(Term::Absent, Term::from);
            }
        }
        (ValueExpr::Record(_, sources), Some(Value::Record(fields))) => {
            for (source, field) in sources.iter().zip(fields.iter()) {
                infer_inputs(input, source, field.as_ref());
            }
        }
        _ => {}
    }
}
