//! `selvedge check --watch`.

use super::output::{self, Output};
use super::sources::SourceSnapshot;
use super::target::Targets;
use super::{CheckArgs, check};
use selvedge_engine::declaration::CommandError;
use selvedge_report::verdict::Exit;
use std::time::Duration;

/// The time between two looks at the files.
const PAUSE: Duration = Duration::from_millis(200);

/// Checks the files, and again whenever one of them changes, until the process ends.
pub(super) fn watch(args: &CheckArgs, targets: Targets<'_>, output: &Output) -> Result<Exit, CommandError> {
    if args.targets.is_empty() || args.targets.iter().any(|target| targets.compiled(target).is_some()) {
        let message = "`--watch` needs a file: a compiled system does not change while the command runs";
        return Err(CommandError::usage(message));
    }
    loop {
        let sources = SourceSnapshot::take(&args.targets);
        match check::check(args, targets, output) {
            Ok(Exit::Interrupted) => return Ok(Exit::Interrupted),
            Ok(_) => {}
            Err(error) => output::complain(&error.message),
        }
        output::complain(&format!("watching {}", args.targets.join(", ")));
        while sources.is_current() {
            std::thread::sleep(PAUSE);
        }
    }
}
