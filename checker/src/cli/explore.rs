//! `selvedge explore`.

use super::ExploreArgs;
use super::output;
use super::sources::SourceSnapshot;
use super::target::{CliTarget, Targets};
use crate::explorer::{Checks, Server, Site, WebSession};
use crate::sync::{mpsc, thread};
use selvedge_engine::__private::limits::Limits;
use selvedge_engine::__private::progress::Watch;
use selvedge_engine::CheckPlan;
use selvedge_engine::Options;
use selvedge_engine::declaration::CommandError;
use selvedge_report::verdict::Exit;
use std::sync::Arc;
use std::time::Duration;

/// The limits of each check that finds violations for the pages.
const LIMITS: Limits =
    Limits { depth: None, worlds: None, time: Some(Duration::from_secs(20)), bytes: Some(512 << 20), fail_fast: false };

/// The steps for the check of a derived bound. Its worlds multiply with each field, and the plain check looks further.
const DERIVED_STEPS: usize = 300_000;

/// The time for which the first page waits for these checks.
const PATIENCE: Duration = Duration::from_secs(2);

/// Serves the explorer for one system until the process ends. A file is read again whenever it has changed.
pub(super) fn explore(args: &ExploreArgs, targets: Targets<'_>) -> Result<Exit, CommandError> {
    let files: Vec<_> = args.target.iter().filter(|name| targets.compiled(name).is_none()).cloned().collect();
    let mut sources = SourceSnapshot::take(&files);
    let first = Version::read(args, targets)?;
    let server = Server::listen(args.port)?;
    first.check();
    let system = &first.written.declaration.system.name;
    output::print(&format!("{system} is at {} (Ctrl-C stops the explorer)\n", server.address()))?;

    let mut version = Ok(first);
    let current_site = || {
        if !sources.is_current() {
            sources = SourceSnapshot::take(&files);
            version = Version::read(args, Targets { colour: false, ..targets }).inspect(Version::check);
        }
        match &version {
            Ok(version) => Site::Session(Arc::clone(&version.session)),
            Err(error) => Site::Error(error.message.clone()),
        }
    };
    match server.run(current_site)? {}
}

/// One version of the explored declaration. Its checks end when it is dropped.
struct Version {
    written: CliTarget,
    /// The same with a derived bound, if it declares none.
    bounded: CliTarget,
    session: Arc<WebSession>,
    watch: Arc<Watch>,
}

impl Version {
    fn read(args: &ExploreArgs, targets: Targets<'_>) -> Result<Self, CommandError> {
        let written = targets.find_or_first(args.target.as_deref())?;
        let mut bounded = written.clone();
        bounded.derive_missing_bound(args.bound.as_deref());

        let mut session =
            WebSession::new(bounded.declaration.clone(), args.bound.as_deref(), |input| bounded.start_session(input))?;
        session.is_bound_derived = written.declaration.system.bounds.is_empty();
        // The check of a controller has steps that the explorer does not offer.
        if !written.is_loop() {
            session.checks = Some(Checks::default());
        }
        Ok(Self { written, bounded, session: Arc::new(session), watch: Arc::default() })
    }

    /// Starts the checks, which hand their reports to the session. Returns when they end, but after [`PATIENCE`] at the
    /// latest.
    fn check(&self) {
        let written = self.written.clone();
        let bounded = self.bounded.clone();
        let session = Arc::clone(&self.session);
        let plain = Options { limits: LIMITS, threads: Some(1), watch: Arc::clone(&self.watch), ..Default::default() };
        let mut in_bound = Options { bound: Some(session.bound.clone()), ..plain.clone() };
        if session.is_bound_derived {
            in_bound.limits.worlds = Some(DERIVED_STEPS / session.input.commands.len().max(1));
        }

        let (end, ended) = mpsc::channel::<()>();
        thread::spawn(move || {
            if let Some(checks) = &session.checks {
                checks.in_bound.get_or_init(|| bounded.check(&in_bound, CheckPlan::new()));
                checks.plain.get_or_init(|| written.check(&plain, CheckPlan::new()));
            }
            drop(end);
        });
        let _ = ended.recv_timeout(PATIENCE);
    }
}

impl Drop for Version {
    fn drop(&mut self) {
        self.watch.interrupt();
    }
}
