//! Faults that no declaration can express: state that should not exist, and effects on rows that the command does not
//! address.
//!
//! | operator | fault |
//! |---|---|
//! | `view-late` | the view shows the rows before the last command |
//! | `view-keeps-deleted` | the view still shows deleted rows |
//! | `deletion-remembered` | a created row keeps the fields of the deleted row with its key |
//! | `identity-skipped` | the command changes the first row instead of the addressed one |
//! | `answer-for-another` | the command changes the addressed row, and returns the reply for another |
//! | `others-written` | the outcome makes its change to every other row of the entity too |

use super::fault::InterpreterFault;
use super::{Mutant, outcomes_of};
use selvedge_spec::ir::{CommandId, Effect, EntityId, System};

/// Every fault of this family.
pub(super) fn mutants(system: &System) -> Vec<Mutant> {
    let mut mutants = Vec::new();
    for (index, view) in system.views.iter().enumerate() {
        mutants.push(Mutant::planted("view-late", view.name.as_str(), InterpreterFault::ViewLate(index)));
        if deletes(system, view.entity) {
            mutants.push(Mutant::planted(
                "view-keeps-deleted",
                view.name.as_str(),
                InterpreterFault::ViewKeepsDeleted(index),
            ));
        }
    }

    for (index, entity) in system.entities.iter().enumerate() {
        let id = EntityId(index);
        if deletes(system, id) && !entity.fields.is_empty() {
            mutants.push(Mutant::planted(
                "deletion-remembered",
                entity.name.as_str(),
                InterpreterFault::DeletionRemembered(id),
            ));
        }
    }

    for (index, command) in system.commands.iter().enumerate() {
        let id = CommandId(index);
        let name = command.name.as_str();
        mutants.push(Mutant::planted("identity-skipped", name, InterpreterFault::IdentitySkipped(id)));
        mutants.push(Mutant::planted("answer-for-another", name, InterpreterFault::AnswerForAnother(id)));
    }

    for outcome_ref in outcomes_of(system) {
        if !matches!(outcome_ref.outcome.effect, Effect::Keep | Effect::Reject { .. }) {
            mutants.push(Mutant::planted(
                "others-written",
                &outcome_ref.name(),
                InterpreterFault::OthersWritten(outcome_ref.id),
            ));
        }
    }

    mutants
}

/// Returns true if some outcome deletes its own row of the entity. These faults do not remember a row that an `also`
/// deletes.
fn deletes(system: &System, entity: EntityId) -> bool {
    outcomes_of(system)
        .any(|outcome_ref| outcome_ref.command.entity == entity && matches!(outcome_ref.outcome.effect, Effect::Delete))
}
