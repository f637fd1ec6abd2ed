//! The exemptions from coverage that the author has not written.

use crate::ir::{CommandId, Due, ExemptPart, Exemption, OutcomeId, System};

/// The written form from which an exemption comes.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ExemptionOrigin {
    /// `#[allow]` or `=> impossible`.
    Declared,
    /// None. The outcome is one that we have added: `not_due` of a timer, or `refused` of a machine.
    Implicit,
}

impl ExemptionOrigin {
    /// Returns the origin of an exemption.
    #[must_use]
    pub fn of(system: &System, exemption: &Exemption) -> Self {
        match exemption.part {
            ExemptPart::Outcome(command, Due::NOT_DUE) if system.command(command).due.is_some() => Self::Implicit,
            ExemptPart::Outcome(..) if exemption.reason.is_empty() => Self::Implicit,
            ExemptPart::Outcome(..) | ExemptPart::Event(_) | ExemptPart::System => Self::Declared,
        }
    }
}

/// Exempts the outcome `refused` of a machine from coverage.
#[must_use]
pub fn implicit_refusal(command: CommandId, outcome: OutcomeId) -> Exemption {
    Exemption { rule: "every_outcome_reached", part: ExemptPart::Outcome(command, outcome), reason: String::new() }
}
