//! Output: results go to stdout or a file, messages and progress to stderr.

use super::{Colour, wrap};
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

fn asked_width() -> Option<usize> {
    std::env::var("COLUMNS").ok()?.parse().ok()
}

impl Output {
    pub(super) fn new(choice: Colour) -> Self {
        let no_colour = std::env::var_os("NO_COLOR").is_some_and(|value| !value.is_empty())
            || std::env::var_os("TERM").is_some_and(|name| name == "dumb");
        let wanted = |is_terminal: bool| match choice {
            Colour::Always => true,
            Colour::Never => false,
            Colour::Auto => is_terminal && !no_colour,
        };

        let terminal = terminal_size::terminal_size().map(|(width, _)| usize::from(width.0));
        Self {
            colour: wanted(io::stdout().is_terminal()),
            stderr_colour: wanted(io::stderr().is_terminal()),
            width: asked_width().or(terminal).unwrap_or(USUAL_WIDTH),
        }
    }

    /// Breaks long lines between words if stdout is a terminal. In a pipe they stay whole, for scripts.
    pub(super) fn wrapped(&self, text: String) -> String {
        if io::stdout().is_terminal() { wrap::report(&text, self.width) } else { text }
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

/// Prints a message to stderr. Its prose is broken at the width of the terminal, or at `COLUMNS`. In a pipe its lines
/// stay whole otherwise, for scripts.
pub(super) fn complain(text: &str) {
    let terminal = terminal_size::terminal_size_of(io::stderr()).map(|(width, _)| usize::from(width.0));
    let text = asked_width().or(terminal).map_or_else(|| text.to_owned(), |width| wrap::diagnostics(text, width));
    let _ = writeln!(io::stderr().lock(), "{text}");
}

/// Writes a result to a file atomically. A pipe or a device is written to and not replaced; a symbolic link is
/// followed. A file that exists keeps its mode and its owner. [`super::destination`] decides which files may be written.
pub(super) fn write(path: &Path, text: &str) -> Result<(), CommandError> {
    let refuse = |error: io::Error| CommandError::usage(format!("cannot write `{}`: {error}", path.display()));
    // This follows symbolic links. It fails if the file, or the target of a link, does not exist yet.
    let file = fs::canonicalize(path).unwrap_or_else(|_| path.to_owned());
    // Neither of these has an old text that a failure could damage.
    let is_dangling_link = file.is_symlink();
    let is_special = file.exists() && !file.is_file();
    if is_dangling_link || is_special {
        return fs::write(&file, text).map_err(refuse);
    }

    replace(&file, text).map_err(refuse)
}

/// Writes a text to a temporary file in the same folder, and renames that.
fn replace(file: &Path, text: &str) -> io::Result<()> {
    let folder = file.parent().unwrap_or(file);
    // `tempfile_in` would create a file that only its owner can read.
    let mut new = tempfile::Builder::new().suffix(".partial").make_in(folder, |path| File::create_new(path))?;

    let would_lose_owner = fs::metadata(file).is_ok_and(|old| copy_mode_and_owner(new.as_file(), &old).is_err());
    if would_lose_owner {
        // Only root can change the owner of a file. Writing in place keeps the owner, but is not atomic.
        let written_in_place = fs::write(file, text);
        if written_in_place.is_ok() {
            return Ok(());
        }
    }

    new.as_file_mut().write_all(text.as_bytes())?;
    new.persist(file)?;
    Ok(())
}

/// Gives a new file the mode and the owner of an old one. It is still empty, so no secret is readable meanwhile.
fn copy_mode_and_owner(new: &File, old: &Metadata) -> io::Result<()> {
    new.set_permissions(old.permissions())?;
    #[cfg(unix)]
    {
        use std::os::unix::fs::{MetadataExt, fchown};
        fchown(new, Some(old.uid()), Some(old.gid()))?;
    }
    Ok(())
}
