//! Output: results go to stdout or a file, messages and progress to stderr.

use clap::ValueEnum;
use selvedge_engine::declaration::CommandError;
use std::fs::{self, File, Metadata};
use std::io::{self, ErrorKind, IsTerminal, Write};
use std::path::Path;

/// The output format of commands that produce no check report.
#[derive(Clone, Copy, Debug, PartialEq, Eq, ValueEnum)]
pub(super) enum OutputFormat {
    /// Text for people
    Text,
    /// One JSON object
    Json,
}

/// The properties of stdout and stderr.
#[derive(Clone, Copy, Debug)]
pub(super) struct Output {
    /// True if stdout is coloured.
    pub(super) colour: bool,
    /// True if stderr is coloured.
    pub(super) stderr_colour: bool,
    /// The width of stdout in columns.
    pub(super) width: usize,
}

/// The width without a terminal, which fits CI logs and printed pages.
const USUAL_WIDTH: usize = 100;

impl Output {
    pub(super) fn new(always: bool, never: bool) -> Self {
        let no_colour = std::env::var_os("NO_COLOR").is_some_and(|value| !value.is_empty())
            || std::env::var_os("TERM").is_some_and(|name| name == "dumb");
        let wanted = |is_terminal: bool| always || (!never && !no_colour && is_terminal);
        let columns = std::env::var("COLUMNS").ok().and_then(|columns| columns.parse().ok());
        let terminal = terminal_size::terminal_size().map(|(width, _)| usize::from(width.0));
        Self {
            colour: wanted(io::stdout().is_terminal()),
            stderr_colour: wanted(io::stderr().is_terminal()),
            width: columns.or(terminal).unwrap_or(USUAL_WIDTH),
        }
    }

    /// Breaks long lines between words if stdout is a terminal. In a pipe they stay whole, for scripts.
    pub(super) fn wrapped(&self, text: String) -> String {
        if !io::stdout().is_terminal() {
            return text;
        }
        let mut out = String::new();
        for line in text.lines() {
            let words = line.trim_start();
            let indent = line.len() - words.len();
            let mut used = indent;
            out.push_str(&line[..indent]);
            for (index, word) in words.split(' ').enumerate() {
                let length = word.chars().count();
                if index > 0 && used + 1 + length > self.width {
                    used = indent + 2;
                    out.extend(["\n", &" ".repeat(used)]);
                } else if index > 0 {
                    used += 1;
                    out.push(' ');
                }
                used += length;
                out.push_str(word);
            }
            out.push('\n');
        }
        out
    }
}

/// Prints a result. A closed pipe is not an error: its reader has read enough.
pub(super) fn print(text: &str) -> Result<(), CommandError> {
    let mut stdout = io::stdout().lock();
    match stdout.write_all(text.as_bytes()).and_then(|()| stdout.flush()) {
        Err(error) if error.kind() != ErrorKind::BrokenPipe => {
            Err(CommandError::usage(format!("cannot write to stdout: {error}")))
        }
        _ => Ok(()),
    }
}

/// Prints a message to stderr.
pub(super) fn complain(text: &str) {
    let _ = writeln!(io::stderr().lock(), "{text}");
}

/// Writes a result to a file atomically. A pipe or a device is written to and not replaced; a symbolic link is
/// followed. A file that exists keeps its mode and its owner.
pub(super) fn write(path: &Path, text: &str) -> Result<(), CommandError> {
    let refuse = |error: io::Error| CommandError::usage(format!("cannot write `{}`: {error}", path.display()));
    let file = fs::canonicalize(path).unwrap_or_else(|_| path.to_owned());
    if file.exists() && !file.is_file() {
        return fs::write(&file, text).map_err(refuse);
    }
    let mut partial = file.clone().into_os_string();
    partial.push(format!(".{}.partial", std::process::id()));
    let replace = || {
        let mut new = File::create(&partial)?;
        // Only root can give a file away. For others, the owner stays only if the file itself is written.
        if fs::metadata(&file).is_ok_and(|old| imitate(&new, &old).is_err()) && fs::write(&file, text).is_ok() {
            return fs::remove_file(&partial);
        }
        new.write_all(text.as_bytes())?;
        fs::rename(&partial, &file)
    };
    replace().map_err(|error| {
        let _ = fs::remove_file(&partial);
        refuse(error)
    })
}

/// Gives a new file the mode and the owner of an old one. It is still empty, so no secret is readable meanwhile.
fn imitate(new: &File, old: &Metadata) -> io::Result<()> {
    new.set_permissions(old.permissions())?;
    #[cfg(unix)]
    {
        use std::os::unix::fs::{MetadataExt, fchown};
        fchown(new, Some(old.uid()), Some(old.gid()))?;
    }
    Ok(())
}

/// Prints a result, or writes it to the given file.
pub(super) fn print_or_write(path: Option<&Path>, text: &str) -> Result<(), CommandError> {
    match path {
        None => print(text),
        Some(path) => write(path, text),
    }
}
