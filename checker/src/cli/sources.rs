//! Notices when the files of some targets change.

use selvedge_engine::declaration::Declaration;
use selvedge_report::declaration::{Lints, proof_path};
use std::path::PathBuf;

/// The contents that the files of some targets had at one time.
pub(super) struct SourceSnapshot(Vec<FileSnapshot>);

impl SourceSnapshot {
    pub(super) fn take(targets: &[String]) -> Self {
        // A target is read before `sources_of` looks at it. If it is edited in between to include another file, its
        // snapshot is out of date.
        let mut files: Vec<_> = targets.iter().map(PathBuf::from).map(FileSnapshot::take).collect();
        files.extend(targets.iter().flat_map(|target| sources_of(target)).map(FileSnapshot::take));
        Self(files)
    }

    pub(super) fn is_current(&self) -> bool {
        self.0.iter().all(|file| std::fs::read(&file.path).ok() == file.content)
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
}
