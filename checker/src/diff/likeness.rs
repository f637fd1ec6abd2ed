//! Proves that a command of one declaration can stand in for its namesake in another, for `migrate` and `mutants`.

use super::logic::any;
use super::outcomes::Differences;
use super::proof::{ProofResult, Prover, Question};
use super::{Deadline, Versions};
use selvedge_engine::check::Options;
use selvedge_spec::ir::{Command, System};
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
    let mut prover = Prover::new(versions, Deadline { options, started: Instant::now() });

    let likeness = |command: &Command| {
        let namesake = original.commands.iter().find(|it| it.name.text == command.name.text);
        let Some(Ok(differences)) = namesake.map(|it| Differences::new(versions, command, it)) else {
            return CommandLikeness::Unknown;
        };

        let mut is_never =
            |condition| matches!(prover.answer(&Question::about_command(command, condition)), ProofResult::Never(_));
        if is_never(any([differences.breaks, differences.accepts])) {
            CommandLikeness::Equal
        } else if is_never(differences.changes_success) {
            CommandLikeness::Stricter
        } else {
            CommandLikeness::Unknown
        }
    };
    changed.commands.iter().map(likeness).collect()
}
