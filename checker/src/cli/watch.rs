//! `selvedge check --watch`.

use super::output::{self, Output};
use super::target::Targets;
use super::{CheckArgs, check};
use selvedge_engine::declaration::{CommandError, Declaration};
use selvedge_engine::report::internal::proof_path;
use selvedge_engine::verdict::Exit;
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
        // The targets are read first, so a change of what they include is not missed.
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

/// The file with the declaration of a target, which a Rust file may include, and the proof file of a valid one.
fn sources_of(target: &str) -> Vec<PathBuf> {
    match Declaration::examine(target, false) {
        Ok(declaration) => vec![PathBuf::from(&declaration.path), proof_path(&declaration)],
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
