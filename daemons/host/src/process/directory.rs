//! The files in a directory of events. They outlast the host, and are no part of a backup.
//!
//! | file | content |
//! | ---- | ------- |
//! | `CONTEXT.event` | the event: the standard input of the context |
//! | `CONTEXT.output` | a named pipe: its standard output |
//! | `CONTEXT.log` | a named pipe: the standard output and standard error of a server |
//! | `CONTEXT.origin` | its Version and its process group |
//! | `newest` | the newest UIDs that the host has issued |
//! | `probe` | exists only during a health check |

use super::members::Group;
use rustix::fs::{CWD, FileType, Mode, OFlags, fcntl_setfl, mknodat, open};
use selvedge_model::worker_deployment::Uid;
use std::collections::BTreeMap;
use std::fs::{self, File};
use std::io::{self, Read, Write};
use std::os::unix::fs::OpenOptionsExt;
use std::path::{Path, PathBuf};
use tempfile::NamedTempFile;

pub(super) const EVENT: &str = "event";
pub(super) const OUTPUT: &str = "output";
pub(super) const LOG: &str = "log";
const ORIGIN: &str = "origin";
const NEWEST: &str = "newest";
const PROBE: &str = "probe";

/// The path of a context's event. Its other files differ in the extension.
pub(super) fn event(directory: &Path, context: &Uid) -> PathBuf {
    directory.join(format!("{context}.{EVENT}"))
}

/// Creates the [`OUTPUT`] or the [`LOG`] of a context. Returns the end for the program, and the end for the host.
///
/// The program's end is open for reading too, which Linux permits. So the pipe has a reader while no host runs, and a
/// write does not end the program with SIGPIPE.
pub(super) fn create_pipe(event: &Path, extension: &str) -> io::Result<(File, File)> {
    let path = event.with_extension(extension);
    mknodat(CWD, &path, FileType::Fifo, Mode::RUSR | Mode::WUSR, 0)?;
    Ok((File::options().read(true).write(true).open(&path)?, File::open(&path)?))
}

/// Opens the host's end of a server's log.
pub(super) fn open_log(event: &Path) -> io::Result<File> {
    // A blocking call would wait for ever if the server has ended.
    let pipe = open(event.with_extension(LOG), OFlags::RDONLY | OFlags::NONBLOCK | OFlags::CLOEXEC, Mode::empty())?;
    fcntl_setfl(&pipe, OFlags::empty())?;
    Ok(pipe.into())
}

/// Discards the output of a context without a client, so that its writes do not block. Returns true if there was any.
pub(super) fn discard_output(event: &Path) -> bool {
    /// The default capacity of a pipe.
    const CAPACITY: u64 = 64 * 1024;
    let flags = OFlags::RDONLY | OFlags::NONBLOCK | OFlags::CLOEXEC;
    let Ok(pipe) = open(event.with_extension(OUTPUT), flags, Mode::empty()) else { return false };
    let mut bytes = Vec::new();
    // An empty pipe ends the reading with an error.
    let _ = File::from(pipe).take(CAPACITY).read_to_end(&mut bytes);
    !bytes.is_empty()
}

pub(super) fn write_origin(event: &Path, version: &Uid, group: Option<Group>) -> io::Result<()> {
    let group = group.map_or(String::new(), |group| group.to_string());
    write(&event.with_extension(ORIGIN), &format!("{version}\n{group}\n"))
}

/// Reads the Version and the process group of a context. Release 0068c49 stored neither.
pub(super) fn origin(event: &Path) -> (Option<Uid>, Option<Group>) {
    let text = fs::read_to_string(event.with_extension(ORIGIN)).unwrap_or_default();
    let mut lines = text.lines();
    (lines.next().map(Uid::new), lines.next().and_then(Group::parse))
}

/// Removes the files of a context, its event last. They only show that it was started, so an error does not matter.
pub(super) fn remove(event: &Path) {
    for extension in [OUTPUT, LOG, ORIGIN, EVENT] {
        let _ = fs::remove_file(event.with_extension(extension));
    }
}

/// The contexts that have files in a directory, with their Versions.
pub(crate) fn contexts(directory: &Path) -> BTreeMap<Uid, Option<Uid>> {
    let paths = fs::read_dir(directory).into_iter().flatten().flatten().map(|entry| entry.path());
    let events = paths.filter(|path| path.extension().is_some_and(|extension| extension == EVENT));
    events.filter_map(|event| Some((Uid::new(event.file_stem()?.to_str()?), origin(&event).0))).collect()
}

pub(crate) fn newest(directory: &Path) -> Vec<Uid> {
    fs::read_to_string(directory.join(NEWEST)).unwrap_or_default().split_whitespace().map(Uid::new).collect()
}

pub(crate) fn write_newest(directory: &Path, newest: &[Uid]) -> io::Result<()> {
    let mut new = NamedTempFile::new_in(directory)?;
    new.write_all(newest.iter().map(Uid::as_str).collect::<Vec<_>>().join(" ").as_bytes())?;
    new.persist(directory.join(NEWEST))?;
    Ok(())
}

/// Tries whether an event of this size can be written now.
pub(crate) fn probe(directory: &Path, bytes: usize) -> io::Result<()> {
    let path = directory.join(PROBE);
    let written = write(&path, &" ".repeat(bytes));
    let removed = fs::remove_file(path);
    written.and(removed)
}

fn write(path: &Path, text: &str) -> io::Result<()> {
    File::options().write(true).create(true).truncate(true).mode(0o600).open(path)?.write_all(text.as_bytes())
}
