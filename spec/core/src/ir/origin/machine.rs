//! The short form `machine`.

use crate::ir::{CommandId, ExemptPart, OutcomeId, System};

/// The documentation of the key that a machine gets if it declares none.
pub const ADDED_KEY_DOCS: &str = "The number that tells machines apart in a store. `new` gives each the number 0.";

/// Returns true if the declaration has the short form. Its first command then ends with `refused`.
#[must_use]
pub fn is_machine(system: &System) -> bool {
    is_implicit_refusal(system, CommandId(0), OutcomeId(1))
}

/// Returns true for the outcome `refused` of a machine.
#[must_use]
pub fn is_implicit_refusal(system: &System, command: CommandId, outcome: OutcomeId) -> bool {
    system.exemptions.iter().any(|it| it.part == ExemptPart::Outcome(command, outcome) && it.reason.is_empty())
}

/// Returns true for a machine that declares no key. Only the wording of reports and the reading of logs may depend on that.
#[must_use]
pub fn has_added_key(system: &System) -> bool {
    is_machine(system) && system.entities[0].key.docs == ADDED_KEY_DOCS
}
