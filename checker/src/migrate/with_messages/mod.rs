//! Judges the rules that need messages or outside systems, in the [mixed system](super::mixed).
//!
//! For example, "each charge at the provider has an order" must survive a migration, although an old command may have
//! sent the message that leads to a charge. Such a rule of the new version is a *claim*. The provider is an *outside*
//! system: the declaration describes its rows, but the database does not have them.
//!
//! The mixed system runs the commands of both versions at once. Not all its runs are real, so a violation there only
//! leaves a claim *open*, which means without a finding. The *step* is the SQL that converts the stored rows.
//!
//! A *premise* is an assumption about the stored data. Each invariant of a proof becomes one: the step tests it if it
//! can, and one about messages or outside rows is only printed.

mod proof;
mod search;

use super::claim::RuleClaim;
use super::engine::MigrationEngine;
use super::evidence::{ClaimEvidence, Conclusion};
use super::union::Union;

/// The methods that work on the mixed system. Each adds to `premises` what its findings assume of the stored data.
pub(super) struct MessageJudge<'j> {
    pub(super) engine: &'j MigrationEngine<'j>,
    /// The union of both versions with their outside items.
    pub(super) with_outside: &'j Union<'j>,
}

fn established_with_messages(evidence: ClaimEvidence) -> Conclusion {
    Conclusion::Established(evidence.with_messages())
}

fn give_up(claim: &mut RuleClaim<'_>, reason: &str) {
    claim.failures.mixed = Some(format!("its messages are not followed across this migration: {reason}"));
}
