//! The programs of Versions, and the check whether they can be started.

use rustix::fs::{Access, access};
use std::fs;
use std::io;
use std::os::unix::fs::MetadataExt;
use std::path::{Path, PathBuf};

/// The program of a Version.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Program {
    /// The program with its arguments.
    pub command: Vec<String>,
    /// The handlers that the Version declares and exports, such as `fetch`. It gets no other work. `None` if they are
    /// unknown.
    pub handlers: Option<Vec<String>>,
    /// True if the output starts with headers, as CGI defines (RFC 3875).
    pub cgi: bool,
}

impl From<Vec<String>> for Program {
    /// A program without further settings.
    fn from(command: Vec<String>) -> Self {
        Self { command, ..Self::default() }
    }
}

/// The state of a file when a start failed. After a change of the file, the program is tried again.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) struct FileState {
    device: u64,
    inode: u64,
    changed: (i64, i64),
}

impl Program {
    /// Finds the executable file.
    pub(super) fn file(&self) -> io::Result<FileState> {
        let name = self.command.first().map_or("", String::as_str);
        let named = |error: io::Error| io::Error::new(error.kind(), format!("{name}: {error}"));
        let path = found(name).map_err(named)?;
        let file = fs::metadata(&path).map_err(named)?;
        if !file.is_file() {
            return Err(named(io::Error::new(io::ErrorKind::PermissionDenied, "it is no file")));
        }
        access(&path, Access::EXEC_OK).map_err(|error| named(error.into()))?;
        Ok(FileState { device: file.dev(), inode: file.ino(), changed: (file.ctime(), file.ctime_nsec()) })
    }
}

/// Searches for a program like `execvp`.
fn found(name: &str) -> io::Result<PathBuf> {
    let missing = || io::Error::new(io::ErrorKind::NotFound, "there is no such program");
    if name.contains('/') {
        return if Path::new(name).exists() { Ok(name.into()) } else { Err(missing()) };
    }
    let path = std::env::var_os("PATH").unwrap_or_default();
    std::env::split_paths(&path).map(|directory| directory.join(name)).find(|path| path.is_file()).ok_or_else(missing)
}

/// Returns true if the program caused a failed start, and not a lack of resources.
pub(super) fn is_its_fault(error: &io::Error) -> bool {
    use rustix::io::Errno;
    let faults = [Errno::NOENT, Errno::ACCESS, Errno::NOEXEC, Errno::NOTDIR, Errno::ISDIR, Errno::LOOP, Errno::PERM];
    error.raw_os_error().is_some_and(|code| faults.iter().any(|fault| fault.raw_os_error() == code))
}
