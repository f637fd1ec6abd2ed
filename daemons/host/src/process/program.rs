//! The programs of Versions, and the check whether they can be started.

use rustix::fs::{Access, access};
use std::ffi::OsStr;
use std::fs::{self, File};
use std::io::{self, Read};
use std::os::unix::ffi::OsStrExt;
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
pub(crate) struct FileState {
    device: u64,
    inode: u64,
    changed: (i64, i64),
}

impl Program {
    /// Finds the executable file, and checks that its interpreter exists.
    pub(crate) fn file(&self) -> io::Result<FileState> {
        let name = self.command.first().map_or("", String::as_str);
        let file = found(name).and_then(|path| executable(&path, DEEPEST)).map_err(|error| about(name, &error))?;
        Ok(FileState { device: file.dev(), inode: file.ino(), changed: (file.ctime(), file.ctime_nsec()) })
    }
}

/// The number of interpreters that Linux follows from a script.
const DEEPEST: u8 = 5;

/// The number of bytes in which Linux looks for the interpreter of a script.
const HEAD: u64 = 256;

fn executable(path: &Path, depth: u8) -> io::Result<fs::Metadata> {
    let file = fs::metadata(path)?;
    if !file.is_file() {
        return Err(io::Error::new(io::ErrorKind::PermissionDenied, "it is no file"));
    }
    access(path, Access::EXEC_OK)?;
    let mut head = Vec::new();
    // A compiled program need not be readable.
    let is_read = File::open(path).and_then(|file| file.take(HEAD).read_to_end(&mut head)).is_ok();
    if let Some(line) = head.strip_prefix(b"#!") {
        let depth = depth.checked_sub(1).ok_or_else(|| io::Error::other("its interpreters are nested too deeply"))?;
        interpreter(line, depth)?;
    } else if is_read && !head.contains(&0) {
        return Err(io::Error::other("it is a text without `#!` and an interpreter in its first line"));
    }
    Ok(file)
}

/// Checks the interpreter in the first line of a script, and the program that `env` would run.
fn interpreter(line: &[u8], depth: u8) -> io::Result<()> {
    let line = line.split(|byte| *byte == b'\n').next().unwrap_or_default();
    let mut words = line.split(|byte| b" \t".contains(byte)).filter(|word| !word.is_empty()).map(OsStr::from_bytes);
    let path = Path::new(words.next().unwrap_or_default());
    // The quotes show a carriage return, which Linux takes as part of the name.
    let named = |name: &str, error| about(&format!("its interpreter {name:?}"), &error);
    executable(path, depth).map_err(|error| named(&path.to_string_lossy(), error))?;
    let is_plain = |name: &&str| path.ends_with("env") && !name.starts_with('-') && !name.contains('=');
    if let Some(name) = words.next().and_then(OsStr::to_str).filter(is_plain) {
        found(name).and_then(|path| executable(&path, depth)).map_err(|error| named(name, error))?;
    }
    Ok(())
}

fn about(subject: &str, error: &io::Error) -> io::Error {
    io::Error::new(error.kind(), format!("{subject}: {error}"))
}

/// Searches for a program like `execvp`.
fn found(name: &str) -> io::Result<PathBuf> {
    let hint = if name.contains(' ') { "; write each argument as an item of its own" } else { "" };
    let missing = || io::Error::new(io::ErrorKind::NotFound, format!("there is no such program{hint}"));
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
