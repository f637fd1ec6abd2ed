//! Runs Versions as child processes, and detects reliably that all their processes have ended (WD-52, WD-58).
//!
//! A context is a process group whose standard input is a locked file with its event. The context has ended if all of
//! these are true: its first process has ended; no process holds the lock, which the kernel releases with the last
//! process that inherited it; the process group is empty; and no process of this machine has the event in its
//! environment, even if it closed its input and left the group. The kernel may list a process for a moment after it has
//! released its memory.
//!
//! Only the first and the third condition need information of the host that started the context. So the host can be
//! killed at any time, and the next one finds the contexts. The store contains the directories of the events, so they
//! are found even after the store has moved.

mod members;
mod program;

use super::runtime::{NotStarted, Presence, Runtime};
use crate::worker_deployment::Uid;
use members::EVENT;
pub use program::Program;
use program::{FileState, is_its_fault};
use rustix::io::Errno;
use rustix::process::{Pid, Signal, getpgid, kill_process, kill_process_group, test_kill_process_group};
use std::collections::BTreeMap;
use std::fs::{self, DirBuilder, File, TryLockError};
use std::io::{self, Seek, Write};
use std::os::unix::fs::{DirBuilderExt, OpenOptionsExt};
use std::os::unix::process::CommandExt;
use std::path::{Path, PathBuf};
use std::process::{Child, ChildStdout, Command, ExitStatus, Stdio};
use std::sync::{Arc, Mutex, PoisonError};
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
    looked: Option<Instant>,
}

#[derive(Debug)]
struct Running {
    group: Pid,
    process: Process,
    output: Option<Output>,
    /// Becomes true once the streams are closed.
    closed: watch::Sender<bool>,
}

/// The first process of a context.
#[derive(Clone, Debug)]
pub struct Process(Arc<Mutex<Child>>);

impl Process {
    /// Returns the exit status; `None` while the process runs.
    ///
    /// # Errors
    /// If the kernel does not report it.
    pub fn ended(&self) -> io::Result<Option<ExitStatus>> {
        self.0.lock().unwrap_or_else(PoisonError::into_inner).try_wait()
    }
}

/// The output of a context.
#[derive(Debug)]
pub struct Output {
    /// Its standard output.
    pub stream: ChildStdout,
    /// Becomes true once the context was asked to stop. From then on, its output is discarded (WD-57).
    pub closed: watch::Receiver<bool>,
    /// The first process, whose exit status decides whether the context failed.
    pub process: Process,
    /// True if the output starts with headers, as CGI defines.
    pub cgi: bool,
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

    /// From now on, starts these programs. Running contexts are not affected, and programs that could not be started
    /// are tried again.
    pub fn replace_programs(&mut self, programs: BTreeMap<Uid, Program>) {
        self.programs = programs;
        self.failed.clear();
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
        let started = self.spawn(context, version, event, environment);
        started.map_err(|error| NotStarted(error.to_string()))
    }

    fn spawn(&mut self, context: &Uid, version: &Uid, event: &[u8], more: &[(String, String)]) -> io::Result<()> {
        let known = self.programs.get(version);
        let Some((known, [program, arguments @ ..])) = known.map(|known| (known, known.command.as_slice())) else {
            return Err(io::Error::new(io::ErrorKind::NotFound, "it has no program"));
        };
        let path = self.event(context);
        let mut file = File::options().read(true).write(true).create_new(true).mode(0o600).open(&path)?;
        file.try_lock()?;
        file.write_all(event).and_then(|()| file.rewind())?;
        let spawned = Command::new(program)
            .args(arguments)
            .envs(more.iter().map(|(name, value)| (name, value)))
            .env("SELVEDGE_CONTEXT", context.as_str())
            .env("SELVEDGE_VERSION", version.as_str())
            .env(EVENT, &path)
            .stdin(Stdio::from(file))
            .stdout(Stdio::piped())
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
        let (group, stream, closed) = (Pid::from_child(&child), child.stdout.take(), watch::Sender::new(false));
        let process = Process(Arc::new(Mutex::new(child)));
        let output = stream.map(|stream| Output {
            stream,
            closed: closed.subscribe(),
            process: process.clone(),
            cgi: known.cgi,
        });
        self.children.insert(context.clone(), Running { group, process, output, closed });
        Ok(())
    }

    /// The file with the event of a context. It is locked while any process has it as standard input.
    fn event(&self, context: &Uid) -> PathBuf {
        self.directories[0].join(format!("{context}.event"))
    }

    /// The possible paths of that file, in the directories of all hosts of this store.
    fn events(&self, context: &Uid) -> impl Iterator<Item = PathBuf> {
        self.directories.iter().map(move |directory| directory.join(format!("{context}.event")))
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
        let Ok(members) = members::of_events(&self.directories) else {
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
            for event in self.events(context).collect::<Vec<_>>() {
                // The file only shows that the context was started, so an error does not matter.
                let _ = fs::remove_file(event);
            }
            Presence::Gone
        };
        contexts.iter().zip(seen).map(presence).collect()
    }

    /// Sends a signal to all remaining processes of a context. A failure proves nothing, because the state is checked
    /// later.
    fn signal(&mut self, context: &Uid, signal: Signal) {
        let group = self.children.get(context).map(|running| running.group);
        if let Some(group) = group {
            let _ = kill_process_group(group, signal);
        }
        let mut members = members::of_events(&self.directories).unwrap_or_default();
        let members = self.events(context).filter_map(|event| members.remove(&event)).flatten().collect::<Vec<_>>();
        for process in members {
            // The group of a context of an earlier host is unknown. Processes that have left their group are found only
            // in this way.
            if group.is_none() || getpgid(Some(process)).ok() != group {
                let _ = kill_process(process, signal);
            }
        }
    }
}

impl Runtime for Processes {
    fn start(&mut self, context: &Uid, version: &Uid, event: &[u8]) -> Result<(), NotStarted> {
        self.start_in(context, version, event, &[])
    }

    fn cancel(&mut self, context: &Uid) {
        if let Some(running) = self.children.get_mut(context) {
            running.output = None;
            running.closed.send_replace(true);
        }
        self.signal(context, Signal::TERM);
    }

    fn kill(&mut self, context: &Uid) {
        self.signal(context, Signal::KILL);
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
        let Some(program) = self.programs.get(version) else { return Err(NotStarted("it has no program".into())) };
        let file = program.file().map_err(|error| NotStarted(error.to_string()))?;
        match self.failed.get(version) {
            Some((tried, reason)) if *tried == file => Err(NotStarted(reason.clone())),
            _ => Ok(()),
        }
    }
}
