//! `selvedge explore`.

use super::ExploreArgs;
use super::output;
use super::target::{CliTarget, Targets};
use crate::explorer::{Server, WebSession};
use crate::sync::{mpsc, thread};
use selvedge_engine::__private::limits::Limits;
use selvedge_engine::CheckPlan;
use selvedge_engine::Options;
use selvedge_engine::declaration::CommandError;
use selvedge_report::verdict::Exit;
use std::sync::Arc;
use std::time::Duration;

/// The limits of the check that finds violations for the pages.
const LIMITS: Limits =
    Limits { depth: None, worlds: None, time: Some(Duration::from_secs(20)), bytes: Some(512 << 20), fail_fast: false };

/// The time for which the first page waits for that check.
const PATIENCE: Duration = Duration::from_secs(2);

/// Serves the explorer for one system until the process ends.
pub(super) fn explore(args: &ExploreArgs, targets: Targets<'_>) -> Result<Exit, CommandError> {
    let mut target = targets.find_or_first(args.target.as_deref())?;
    target.derive_missing_bound(args.bound.as_deref());
    let declaration = target.declaration.clone();
    let system = declaration.system.name.text.clone();
    let session = WebSession::new(declaration, args.bound.as_deref(), |input| target.start_session(input))?;
    let server = Server::listen(args.port)?;
    let session = Arc::new(session);

    // The check of a controller has steps that the explorer does not offer.
    if !target.is_loop() {
        let bound = target.declaration.bound(args.bound.as_deref())?.1.name.text.clone();
        check_in_background(target, bound, Arc::clone(&session));
    }

    output::print(&format!("{system} is at {} (Ctrl-C stops the explorer)\n", server.address()))?;
    match server.run(&session)? {}
}

/// Starts a check that hands its report to the session. Returns when it ends, but after [`PATIENCE`] at the latest.
fn check_in_background(target: CliTarget, bound: String, session: Arc<WebSession>) {
    let options = Options { bound: Some(bound), limits: LIMITS, threads: Some(1), ..Default::default() };
    let (end, ended) = mpsc::channel::<()>();
    thread::spawn(move || {
        if let Ok(report) = target.check(&options, CheckPlan::new()) {
            session.set_report(report);
        }
        drop(end);
    });

    let _ = ended.recv_timeout(PATIENCE);
}
