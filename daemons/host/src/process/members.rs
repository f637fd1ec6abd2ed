//! Finds the processes of contexts in `/proc`.

use rustix::process::Pid;
use std::collections::BTreeMap;
use std::fs;
use std::io;
use std::os::unix::ffi::OsStrExt;
use std::path::{Path, PathBuf};

/// The environment variable with the file of the event, which is also the standard input.
pub(super) const EVENT: &str = "SELVEDGE_EVENT";

/// Finds all processes that have an event in one of these directories as standard input or in their environment, by
/// event.
pub(super) fn of_events(directories: &[PathBuf]) -> io::Result<BTreeMap<PathBuf, Vec<Pid>>> {
    let mut members = BTreeMap::<PathBuf, Vec<Pid>>::new();
    for process in fs::read_dir("/proc")? {
        let process = process?;
        let Some(pid) = process.file_name().to_str().and_then(|name| Pid::from_raw(name.parse().ok()?)) else {
            continue;
        };
        let is_event =
            |event: &PathBuf| event.parent().is_some_and(|parent| directories.iter().any(|own| own == parent));
        let read = fs::read_link(process.path().join("fd/0")).ok().map(without_mark).filter(is_event);
        let named =
            named_event(&environment(&process.path())).filter(is_event).filter(|event| Some(event) != read.as_ref());
        for event in read.into_iter().chain(named) {
            members.entry(event).or_default().push(pid);
        }
    }
    Ok(members)
}

/// Removes the mark that the kernel appends to the name of a deleted file.
fn without_mark(link: PathBuf) -> PathBuf {
    let bytes = link.as_os_str().as_bytes();
    match bytes.strip_suffix(b" (deleted)") {
        Some(name) => PathBuf::from(std::ffi::OsStr::from_bytes(name)),
        None => link,
    }
}

fn named_event(environment: &[u8]) -> Option<PathBuf> {
    let mut variables = environment.split(|byte| *byte == 0);
    let event = variables.find_map(|variable| variable.strip_prefix(EVENT.as_bytes())?.strip_prefix(b"="))?;
    Some(PathBuf::from(std::ffi::OsStr::from_bytes(event)))
}

/// The initial environment of a process. After its first thread has ended, only the directories of the other threads
/// contain it.
fn environment(process: &Path) -> Vec<u8> {
    let read = |thread: &Path| fs::read(thread.join("environ")).ok().filter(|environment| !environment.is_empty());
    let others = || fs::read_dir(process.join("task")).ok()?.flatten().find_map(|thread| read(&thread.path()));
    read(process).or_else(others).unwrap_or_default()
}
