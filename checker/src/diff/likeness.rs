//! Proves that a command of one declaration can stand in for its namesake in another, for `migrate` and `mutants`.
//!
//! For example, a `Pay` that now also rejects amounts above 100 is `Stricter`: each step that it accepts is a step of
//! the original. The proofs are those of `diff` with the roles swapped: `versions.old` is the *changed* declaration,
//! and `versions.new` the original.

use super::logic::any;
use super::outcomes::Differences;
use super::proof::{ConditionProver, ProofResult, ScopedCondition};
use super::{DiffDeadline, Versions};
use crate::pairing::Named;
use selvedge_engine::Options;
use selvedge_spec::ir::{Command, Expr, System};
use std::time::Instant;

/// What is proved about a changed command, for every world and input that its declaration can encode.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum CommandLikeness {
    /// Nothing.
    Unknown,
    /// It rejects, or has the result of the original.
    Stricter,
    /// It has the result of the original.
    Equal,
}

/// Compares each command of `changed` with that of the same name in `original`. Fields that only one of them stores do
/// not count.
pub(crate) fn command_likenesses(original: &System, changed: &System, options: &Options) -> Vec<CommandLikeness> {
    // The proofs range over what their old version can encode, and here that must be all steps of the changed one.
    let versions = Versions { old: changed, new: original };
    let mut prover = ConditionProver::new(versions, DiffDeadline { options, started: Instant::now() });

    changed.commands.iter().map(|command| likeness(&mut prover, versions, command)).collect()
}

/// Compares a command of `versions.old`, the changed declaration, with its namesake.
fn likeness(prover: &mut ConditionProver<'_>, versions: Versions<'_>, command: &Command) -> CommandLikeness {
    let namesake = command.namesake_in(&versions.new.commands);
    let Some(Ok(differences)) = namesake.map(|original| Differences::new(versions, command, original)) else {
        return CommandLikeness::Unknown;
    };

    // `breaks` and `accepts` together cover every step with different results. `changes_success` covers those of them
    // in which `versions.old`, the changed command, does not reject. Without such a step, it differs only by rejecting.
    if never_holds(prover, command, any([differences.breaks, differences.accepts])) {
        CommandLikeness::Equal
    } else if never_holds(prover, command, differences.changes_success) {
        CommandLikeness::Stricter
    } else {
        CommandLikeness::Unknown
    }
}

fn never_holds(prover: &mut ConditionProver<'_>, command: &Command, condition: Expr) -> bool {
    matches!(prover.answer(&ScopedCondition::about_command(command, condition)), ProofResult::Never(_))
}
