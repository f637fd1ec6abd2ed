//! Reads the file with the desired state.

use crate::{DesiredState, HostId};
use std::error::Error;
use std::os::unix::fs::MetadataExt;
use std::path::{Path, PathBuf};
use std::time::SystemTime;
use std::{fmt, fs};
use tracing::{error, info};

/// The file, and its last valid content.
pub(crate) struct Source {
    path: PathBuf,
    /// The host that the file must name.
    host: Option<HostId>,
    last: Option<DesiredState>,
    /// Identifies the version of the file that was read.
    stamp: Option<Stamp>,
    /// The reason why the current content is not used.
    failed: Option<SourceError>,
    /// True if the last change affected only `version`.
    is_idle_change: bool,
}

/// Distinguishes a file from the one that it replaces: modification time, length and inode.
type Stamp = (SystemTime, u64, u64);

impl Source {
    pub(crate) fn new(path: &Path, host: Option<HostId>) -> Self {
        Self { path: path.to_owned(), host, last: None, stamp: None, failed: None, is_idle_change: false }
    }

    /// From now on, rejects files for another host.
    pub(crate) fn keep_to(&mut self, host: &HostId) {
        self.host.get_or_insert_with(|| host.clone());
    }

    /// Reads the file.
    pub(crate) fn read(&self) -> Result<DesiredState, SourceError> {
        let fail = |cause| SourceError { path: self.path.clone(), cause, is_for_another_host: false };
        let bytes = fs::read(&self.path).map_err(|error| fail(error.into()))?;
        let desired = DesiredState::from_bytes(&bytes).map_err(|error| fail(error.into()))?;
        match &self.host {
            Some(host) if *host != desired.host => {
                let cause = format!(
                    "it is for the host `{}`, but this agent runs for `{host}`: restart the agent to change its host",
                    desired.host
                );
                Err(SourceError { is_for_another_host: true, ..fail(cause.into()) })
            }
            _ => Ok(desired),
        }
    }

    /// Returns the current content, or the last valid one if the file cannot be read. So a file that is incomplete or
    /// missing for a moment stops no container.
    pub(crate) fn latest(&mut self) -> Option<&DesiredState> {
        // Taken before the file is read, so that a write during the reading counts as a change.
        self.stamp = self.stamp();
        match self.read() {
            Ok(desired) => {
                self.failed = None;
                if self.last.as_ref() != Some(&desired) {
                    info!(version = %desired.version, workloads = desired.workloads.len(), "desired");
                    self.is_idle_change = self.last.as_ref().is_some_and(|last| last.workloads == desired.workloads);
                    self.last = Some(desired);
                }
                if self.is_idle_change {
                    info!(
                        "only the file's `version` has changed, which replaces no container: change a `revision` for that"
                    );
                }
            }
            Err(error) => {
                if self.last.is_some() {
                    error!(%error, "the previous desired state stays in force");
                } else if error.is_for_another_host {
                    error!(%error, "no desired state is in force: nothing is changed");
                } else {
                    error!(%error, "no desired state is in force: the existing containers are only kept running");
                }
                self.failed = Some(error);
            }
        }
        self.last.as_ref()
    }

    /// The reason why the current content is not used.
    pub(crate) fn failed(&self) -> Option<&SourceError> {
        self.failed.as_ref()
    }

    /// Returns true if the current content is valid, and names another host than the agent's.
    pub(crate) fn is_for_another_host(&self) -> bool {
        self.failed.as_ref().is_some_and(|error| error.is_for_another_host)
    }

    /// Returns true if the file has changed since it was last read.
    pub(crate) fn has_changed(&self) -> bool {
        self.stamp() != self.stamp
    }

    fn stamp(&self) -> Option<Stamp> {
        let file = fs::metadata(&self.path).ok()?;
        Some((file.modified().ok()?, file.len(), file.ino()))
    }
}

/// The reason why there is no desired state.
#[derive(Debug)]
pub(crate) struct SourceError {
    path: PathBuf,
    cause: Box<dyn Error>,
    is_for_another_host: bool,
}

impl fmt::Display for SourceError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}: {}", self.path.display(), self.cause)
    }
}

impl Error for SourceError {}
