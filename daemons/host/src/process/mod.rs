//! Runs Versions as child processes, and detects reliably that all their processes have ended (WD-52, WD-58).
//!
//! A context is a process group whose standard input is a locked file with its event. The context has ended if all of
//! these are true: its first process has ended; no process holds the lock, which the kernel releases with the last
//! process that inherited it; the process group is empty; and no process of this machine has the event in its
//! environment or writes to its output, even if it closed its input and left the group. The kernel may list a process for a moment after it has
//! released its memory.
//!
//! Only the first condition needs information that is not in the [`directory`] of the events. So the host can be
//! killed at any time, and the next one finds the contexts. The store contains the directories of the events, so they
//! are found even after the store has moved.

pub(crate) mod directory;
pub(crate) mod fingerprints;
mod members;
mod output;
mod program;
mod server_log;
mod servers;

use super::runtime::{NotStarted, Presence, Runtime};
use members::{EVENT, Group};
pub(crate) use output::Client;
pub use output::{Output, Process};
pub use program::Program;
use program::{FileState, is_its_fault};
use rustix::io::Errno;
use rustix::process::{Pid, Signal, getpgid, kill_process, kill_process_group, test_kill_process_group};
use selvedge_model::worker_deployment::Uid;
pub(crate) use server_log::ServerLog;
use servers::ServerStart;
use std::collections::BTreeMap;
use std::fs::{DirBuilder, File, TryLockError};
use std::io::{self, Seek, Write};
use std::os::fd::OwnedFd;
use std::os::unix::fs::{DirBuilderExt, OpenOptionsExt};
use std::os::unix::process::CommandExt;
use std::path::{Path, PathBuf};
use std::process::{Command, Stdio};
use std::time::{Duration, Instant};
use tokio::sync::watch;

/// The minimum time between two scans of all processes, unless somebody waits for the end of a context.
const LOOK: Duration = Duration::from_millis(250);

/// Executes each Version as a program with arguments.
///
/// The end of a context is detected with `/proc`. Without it, as on all systems except Linux, the end is never known.
#[derive(Debug)]
pub struct Processes {
    /// The directory of new events, then those of earlier hosts with the same store.
    directories: Vec<PathBuf>,
    /// The locks of the directories, held while this host runs.
    locks: Vec<File>,
    programs: BTreeMap<Uid, Program>,
    /// The Versions that could not be started, each with the state of its program file and the error.
    failed: BTreeMap<Uid, (FileState, String)>,
    children: BTreeMap<Uid, Running>,
    /// The time of the last scan of all processes.
    pub(crate) looked: Option<Instant>,
    /// The readiness of the servers with weight, which says more than a look at their files.
    pub(crate) readiness: BTreeMap<Uid, Result<(), String>>,
}

#[derive(Debug)]
struct Running {
    group: Pid,
    process: Process,
    output: Option<Output>,
    /// Becomes true once the streams are closed.
    closed: watch::Sender<bool>,
}

impl Processes {
    /// Stores the events of running contexts in a directory, which is created if necessary. Only its owner can read
    /// them.
    ///
    /// # Errors
    /// If the directory cannot be created.
    pub fn new(directory: &Path, programs: BTreeMap<Uid, Vec<String>>) -> io::Result<Self> {
        DirBuilder::new().recursive(true).mode(0o700).create(directory)?;
        Ok(Self {
            directories: vec![directory.canonicalize()?],
            locks: Vec::new(),
            programs: programs.into_iter().map(|(version, program)| (version, program.into())).collect(),
            failed: BTreeMap::new(),
            children: BTreeMap::new(),
            looked: None,
            readiness: BTreeMap::new(),
        })
    }

    /// Also tracks the contexts of an earlier host with the same store, whose events are in another directory. Returns
    /// `false` if a running host uses that directory: this store is then a copy, and the contexts belong to the other
    /// host.
    ///
    /// # Errors
    /// If the directory can be read, but not locked.
    pub fn adopt(&mut self, directory: &Path) -> io::Result<bool> {
        if let Ok(lock) = File::open(directory) {
            match lock.try_lock() {
                Ok(()) => self.locks.push(lock),
                Err(TryLockError::WouldBlock) => return Ok(false),
                Err(TryLockError::Error(error)) => return Err(error),
            }
        }
        if self.directories.iter().all(|known| known != directory) {
            self.directories.push(directory.to_owned());
        }
        Ok(true)
    }

    /// The directories that may contain events. The first one receives new events.
    #[must_use]
    pub fn directories(&self) -> &[PathBuf] {
        &self.directories
    }

    /// From now on, starts these programs. Running contexts are not affected. A program that could not be started is
    /// tried again only if it or its file has changed.
    pub fn replace_programs(&mut self, programs: BTreeMap<Uid, Program>) {
        self.failed.retain(|version, _| {
            programs.get(version).is_none_or(|new| self.programs.get(version).is_none_or(|old| old == new))
        });
        self.programs = programs;
    }

    /// The program of a Version.
    #[must_use]
    pub fn program(&self, version: &Uid) -> Option<&Program> {
        self.programs.get(version)
    }

    /// Takes the standard output of a context. Only the first call returns it.
    pub fn output(&mut self, context: &Uid) -> Option<Output> {
        self.children.get_mut(context)?.output.take()
    }

    /// The number of started contexts that are not known to have ended.
    #[must_use]
    pub fn count(&self) -> usize {
        self.children.len()
    }

    /// Starts a context with additional environment variables.
    ///
    /// # Errors
    /// If the program cannot be started.
    pub fn start_in(
        &mut self,
        context: &Uid,
        version: &Uid,
        event: &[u8],
        environment: &[(String, String)],
    ) -> Result<(), NotStarted> {
        let started = self.spawn(context, version, event, environment, None);
        started.map(drop).map_err(|error| NotStarted(error.to_string()))
    }

    /// Starts a context.
    fn spawn(
        &mut self,
        context: &Uid,
        version: &Uid,
        event: &[u8],
        more: &[(String, String)],
        server: Option<&ServerStart>,
    ) -> io::Result<Process> {
        let known = self.programs.get(version);
        let Some((known, [program, arguments @ ..])) = known.map(|known| (known, known.command.as_slice())) else {
            return Err(io::Error::new(io::ErrorKind::NotFound, "it has no program"));
        };
        let path = self.event(context);
        let mut file = File::options().read(true).write(true).create_new(true).mode(0o600).open(&path)?;
        file.try_lock()?;
        file.write_all(event).and_then(|()| file.rewind())?;

        let mut errors = Stdio::inherit();
        let (written, read) = if let Some(ServerStart { log, .. }) = server {
            errors = log.try_clone()?.into();
            (Stdio::from(log.try_clone()?), None)
        } else if let Ok((written, read)) = directory::create_pipe(&path, directory::OUTPUT) {
            (Stdio::from(written), Some(OwnedFd::from(read).into()))
        } else {
            // Some file systems have no named pipes. A program then ends if it writes while no host runs.
            (Stdio::piped(), None)
        };
        let port = server.map(|server| server.port);
        let with_port = |it: &String| port.map_or_else(|| it.clone(), |port| it.replace("{port}", &port.to_string()));

        let spawned = Command::new(program)
            .args(arguments.iter().map(with_port))
            .env_clear()
            .envs(known.inherited_variables())
            .envs(more.iter().map(|(name, value)| (name, value)))
            .env("SELVEDGE_CONTEXT", context.as_str())
            .env("SELVEDGE_VERSION", version.as_str())
            .env(EVENT, &path)
            .stdin(Stdio::from(file))
            .stdout(written)
            .stderr(errors)
            .process_group(0)
            .spawn();
        let mut child = match spawned {
            Ok(child) => child,
            Err(error) => {
                let reason = format!("{program}: {error}");
                if let (true, Ok(file)) = (is_its_fault(&error), known.file()) {
                    self.failed.insert(version.clone(), (file, reason.clone()));
                }
                return Err(io::Error::new(error.kind(), reason));
            }
        };
        let group = Pid::from_child(&child);
        // The program already runs. Without this file, a later host finds it by its other marks.
        let _ = directory::write_origin(&path, version, Group::of(group));
        let stream = read.or(child.stdout.take());
        let closed = watch::Sender::new(false);
        let process = Process::new(child);
        let output = stream.map(|stream| Output {
            stream,
            closed: closed.subscribe(),
            process: process.clone(),
            cgi: known.cgi,
        });
        self.children.insert(context.clone(), Running { group, process: process.clone(), output, closed });
        Ok(process)
    }

    /// The file with the event of a context. It is locked while any process has it as standard input.
    fn event(&self, context: &Uid) -> PathBuf {
        directory::event(&self.directories[0], context)
    }

    /// The possible paths of that file, in the directories of all hosts of this store.
    fn events(&self, context: &Uid) -> impl Iterator<Item = PathBuf> {
        self.directories.iter().map(move |directory| directory::event(directory, context))
    }

    /// Scans all processes for those of these contexts.
    fn members(&self, contexts: &[Uid]) -> io::Result<BTreeMap<PathBuf, Vec<Pid>>> {
        let inherited = contexts.iter().filter(|context| !self.children.contains_key(context));
        members::of_events(&self.directories, &inherited.flat_map(|context| self.events(context)).collect::<Vec<_>>())
    }

    /// Returns true if a process holds the event of a context, or remains in its process group.
    fn is_held(&self, context: &Uid, group: Option<Pid>) -> io::Result<bool> {
        for event in self.events(context) {
            match File::open(event).map(|event| event.try_lock()) {
                Ok(Err(TryLockError::WouldBlock)) => return Ok(true),
                Ok(Err(TryLockError::Error(error))) => return Err(error),
                Err(error) if error.kind() != io::ErrorKind::NotFound => return Err(error),
                // No process holds the event; or the host stored the context and ended before it started it.
                Ok(Ok(())) | Err(_) => {}
            }
        }
        Ok(group.is_some_and(|group| test_kill_process_group(group) != Err(Errno::SRCH)))
    }

    /// Determines the state without a scan of all processes; `None` if a scan is necessary to confirm the end.
    fn seen(&self, context: &Uid) -> Option<Presence> {
        let group = match self.children.get(context).map(|running| (running.group, running.process.ended())) {
            Some((_, Ok(None))) => return Some(Presence::Running),
            Some((_, Err(_))) => return Some(Presence::Unknown),
            Some((group, Ok(Some(_)))) => Some(group),
            None if self.has_leader(context) == Some(true) => return Some(Presence::Running),
            None => None,
        };
        match self.is_held(context, group) {
            Ok(true) => Some(Presence::Running),
            Ok(false) => None,
            Err(_) => Some(Presence::Unknown),
        }
    }

    /// Scans all processes for contexts that seem to have ended, and removes the files of those that really have.
    fn look(&mut self, contexts: &[Uid], seen: Vec<Option<Presence>>) -> Vec<Presence> {
        if seen.iter().all(Option::is_some) {
            return seen.into_iter().flatten().collect();
        }
        self.looked = Some(Instant::now());
        // The scan comes last, because a process without the lock cannot start another one that the scan would miss.
        let Ok(members) = self.members(contexts) else {
            return seen.into_iter().map(|seen| seen.unwrap_or(Presence::Unknown)).collect();
        };
        let presence = |(context, seen): (&Uid, Option<Presence>)| {
            if let Some(seen) = seen {
                return seen;
            }
            if self.events(context).any(|event| members.contains_key(&event)) {
                return Presence::Running;
            }
            self.children.remove(context);
            self.events(context).for_each(|event| directory::remove(&event));
            Presence::Gone
        };
        contexts.iter().zip(seen).map(presence).collect()
    }

    /// Sends a signal to all remaining processes of these contexts, with one scan. A failure proves nothing, because the
    /// state is checked later.
    fn signal(&self, contexts: &[Uid], signal: Signal) {
        if contexts.is_empty() {
            return;
        }
        let mut members = self.members(contexts).unwrap_or_default();
        for context in contexts {
            let group = self.children.get(context).map(|running| running.group);
            if let Some(group) = group {
                let _ = kill_process_group(group, signal);
            }
            // Only the scan finds processes that have left their group, and those of an earlier host.
            for process in self.events(context).filter_map(|event| members.remove(&event)).flatten() {
                if group.is_none() || getpgid(Some(process)).ok() != group {
                    let _ = kill_process(process, signal);
                }
            }
        }
    }
}

impl Runtime for Processes {
    fn start(&mut self, context: &Uid, version: &Uid, event: &[u8]) -> Result<(), NotStarted> {
        self.start_in(context, version, event, &[])
    }

    fn cancel(&mut self, context: &Uid) {
        self.cancel_all(std::slice::from_ref(context));
    }

    fn kill(&mut self, context: &Uid) {
        self.kill_all(std::slice::from_ref(context));
    }

    fn cancel_all(&mut self, contexts: &[Uid]) {
        for context in contexts {
            if let Some(running) = self.children.get_mut(context) {
                running.output = None;
                running.closed.send_replace(true);
            }
        }
        self.signal(contexts, Signal::TERM);
    }

    fn kill_all(&mut self, contexts: &[Uid]) {
        self.signal(contexts, Signal::KILL);
    }

    /// Also discards the output of a context that has no client any more. The client of an earlier host has not left:
    /// the host has, so its context runs to its end.
    fn is_abandoned(&mut self, context: &Uid) -> bool {
        let process = self.children.get(context).map(|running| &running.process);
        let client = process.map(Process::client);
        let has_written =
            client != Some(Client::Waiting) && self.events(context).any(|event| directory::discard_output(&event));
        if let (Some(process), true) = (process, has_written) {
            process.set_client(Client::Left);
        }
        process.is_some_and(|process| process.client() == Client::Left)
    }

    fn ask(&mut self, context: &Uid) -> Presence {
        let seen = self.seen(context);
        self.look(std::slice::from_ref(context), vec![seen])[0]
    }

    fn ask_all(&mut self, contexts: &[Uid]) -> Vec<Presence> {
        let seen: Vec<_> = contexts.iter().map(|context| self.seen(context)).collect();
        let mut finished = contexts.iter().zip(&seen).filter(|(_, seen)| seen.is_none()).map(|(context, _)| context);
        let is_awaited = |context: &Uid| self.children.get(context).is_none_or(|running| *running.closed.borrow());
        if self.looked.is_some_and(|looked| looked.elapsed() < LOOK) && !finished.any(is_awaited) {
            // The next scan covers all contexts that end meanwhile.
            return seen.into_iter().map(|seen| seen.unwrap_or(Presence::Unknown)).collect();
        }
        self.look(contexts, seen)
    }

    fn check(&mut self, version: &Uid) -> Result<(), NotStarted> {
        if let Some(readiness) = self.readiness.get(version) {
            return readiness.clone().map_err(NotStarted);
        }
        let Some(program) = self.programs.get(version) else { return Err(NotStarted("it has no program".into())) };
        let file = program.file().map_err(|error| NotStarted(error.to_string()))?;
        match self.failed.get(version) {
            Some((tried, reason)) if *tried == file => Err(NotStarted(reason.clone())),
            _ => Ok(()),
        }
    }
}
