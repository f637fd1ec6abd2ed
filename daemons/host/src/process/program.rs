//! The programs of Versions, and the check whether they can be started.

use rustix::fs::{Access, access};
use rustix::process::{Resource, getrlimit};
use std::ffi::{CStr, OsStr, OsString};
use std::fs::{self, File};
use std::io::{self, Read};
use std::os::unix::ffi::OsStrExt;
use std::os::unix::fs::{FileExt, MetadataExt};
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
    /// The variables of the host's environment that it gets, apart from those that every program gets.
    pub pass_env: Vec<String>,
}

/// The variables of the host's environment that every program gets.
const COMMON_VARIABLES: [&str; 6] = ["HOME", "LANG", "LC_ALL", "PATH", "TMPDIR", "TZ"];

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
    /// The most bytes that Linux accepts in one argument, or in one variable with its name and `=`.
    pub(crate) const LONGEST_STRING: usize = 128 * 1024 - 1;

    /// The part of the host's environment that the program gets.
    pub(super) fn inherited_variables(&self) -> impl Iterator<Item = (&str, OsString)> {
        let names = COMMON_VARIABLES.into_iter().chain(self.pass_env.iter().map(String::as_str));
        names.filter_map(|name| Some((name, std::env::var_os(name)?)))
    }

    pub(super) fn path(&self) -> io::Result<PathBuf> {
        found(self.command.first().map_or("", String::as_str))
    }

    /// Finds the executable file, and checks that its interpreter exists and that Linux accepts its arguments.
    pub(crate) fn file(&self) -> io::Result<FileState> {
        let name = self.command.first().map_or("", String::as_str);
        arguments(&self.command).map_err(|error| about(name, &error))?;
        let file = found(name).and_then(|path| executable(&path, DEEPEST)).map_err(|error| about(name, &error))?;
        Ok(FileState { device: file.dev(), inode: file.ino(), changed: (file.ctime(), file.ctime_nsec()) })
    }
}

/// The number of interpreters that Linux follows from a script.
const DEEPEST: u8 = 5;

/// The number of bytes in which Linux looks for the interpreter of a script.
const HEAD: u64 = 256;

/// Checks the limits of `execve(2)` on each argument, and on all of them together.
fn arguments(command: &[String]) -> io::Result<()> {
    let longest = Program::LONGEST_STRING;
    if let Some(index) = command.iter().position(|it| it.len() > longest || it.contains('\0')) {
        return Err(io::Error::other(format!(
            "`program[{index}]` has more than {longest} bytes or a NUL character: pass it in a file"
        )));
    }
    let stack = getrlimit(Resource::Stack).current.unwrap_or(u64::MAX);
    let most = (stack / 4).clamp(128 * 1024, 6 * 1024 * 1024);
    // Each argument also needs a NUL and a pointer.
    let size: usize = command.iter().map(|it| it.len() + 1 + size_of::<usize>()).sum();
    if size as u64 > most {
        return Err(io::Error::other(format!("its arguments need more than {most} bytes: pass them in a file")));
    }
    Ok(())
}

/// The dynamic loader that a 64-bit ELF program for this processor names, as `elf(5)` describes it.
fn loader(path: &Path) -> Option<PathBuf> {
    const PT_INTERP: u64 = 3;
    let file = File::open(path).ok()?;
    let number = |offset: u64, length: usize| {
        let mut bytes = [0; 8];
        file.read_exact_at(&mut bytes[..length], offset).ok().map(|()| u64::from_le_bytes(bytes))
    };
    // An emulator runs the programs of other processors, and has its own place for their loaders.
    let is_native = matches!((std::env::consts::ARCH, number(18, 2)?), ("x86_64", 62) | ("aarch64", 183));
    if !is_native || number(0, 6)?.to_le_bytes() != *b"\x7fELF\x02\x01\0\0" {
        return None;
    }
    let (table, size, count) = (number(32, 8)?, number(54, 2)?, number(56, 2)?);
    let mut headers = (0..count).map_while(|index| table.checked_add(index * size));
    let header = headers.find(|header| number(*header, 4) == Some(PT_INTERP))?;
    let mut name = [0; 4096];
    let length = file.read_at(&mut name, number(header + 8, 8)?).ok()?;
    Some(OsStr::from_bytes(CStr::from_bytes_until_nul(&name[..length]).ok()?.to_bytes()).into())
}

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
    } else if let Some(loader) = loader(path) {
        access(&loader, Access::EXEC_OK)
            .map_err(|error| about(&format!("its loader {}", loader.display()), &error.into()))?;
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
