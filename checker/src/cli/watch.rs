//! `selvedge check --watch`.

use super::output::{self, Output};
use super::target::Targets;
use super::{CheckArgs, check};
use selvedge_engine::declaration::{CommandError, Declaration};
use selvedge_report::declaration::{Lints, proof_path};
use selvedge_report::verdict::Exit;
use std::path::PathBuf;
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
        // A target is read before `sources_of` looks at it. If it is edited in between to include another file, its
        // snapshot is out of date, and the check runs again.
        let mut snapshots: Vec<_> = args.targets.iter().map(PathBuf::from).map(FileSnapshot::take).collect();
        snapshots.extend(args.targets.iter().flat_map(|target| sources_of(target)).map(FileSnapshot::take));

        match check::check(args, targets, output) {
            Ok(Exit::Interrupted) => return Ok(Exit::Interrupted),
            Ok(_) => {}
            Err(error) => output::complain(&error.message),
        }
        output::complain(&format!("watching {}", args.targets.join(", ")));
        while snapshots.iter().all(FileSnapshot::is_current) {
            std::thread::sleep(PAUSE);
        }
    }
}

/// Lists the file with the declaration of a target, and its proof file if the declaration is valid. The first is not
/// the target itself if that is a Rust file with `lifecycle!(file = "...")`.
fn sources_of(target: &str) -> Vec<PathBuf> {
    let colour = false;
    match Declaration::examine(target, colour, Lints::Refuse) {
        Ok(declaration) => vec![PathBuf::from(&declaration.path), proof_path(&declaration)],
        // The first error names the file.
        Err(refused) => refused.errors.into_iter().take(1).map(|error| error.path.into()).collect(),
    }
}

struct FileSnapshot {
    path: PathBuf,
    /// `None` if the file cannot be read, for example while an editor replaces it.
    content: Option<Vec<u8>>,
}

impl FileSnapshot {
    fn take(path: PathBuf) -> Self {
        Self { content: std::fs::read(&path).ok(), path }
    }

    fn is_current(&self) -> bool {
        std::fs::read(&self.path).ok() == self.content
    }
}
