//! `selvedge-reconcile`: runs the containers that a file describes.
//!
//! Each round reads the file again, lists the containers, and carries out the policy's plan; a change of the file
//! starts a round early. The agent can be killed at any time: the next round, of this agent or another one, continues
//! from the containers that exist.

mod lock;
mod options;
mod report;
mod signals;
mod source;
mod status;

use crate::docker::{DockerEngine, Labels};
use crate::trace::Traced;
use crate::{Agent, DesiredState, Engine, Memory};
use clap::Parser;
use lock::Lock;
use options::Options;
use report::Reporter;
use signals::{Request, Signals};
use source::Source;
use status::Status;
use std::error::Error;
use std::fs::OpenOptions;
use std::io::{self, Write};
use std::path::Path;
use std::process::ExitCode;
use std::time::{Duration, Instant};
use tracing::{error, info, warn};

/// The interval at which the agent checks the file between two rounds.
const WATCH: Duration = Duration::from_millis(500);

/// The longest time that a round waits for an image or for a container to stop. The next round continues to wait.
const PATIENCE: Duration = Duration::from_secs(3);

/// The engine, with a trace of its calls.
type TracedEngine = Traced<DockerEngine, Box<dyn Write>>;

/// Runs the program with the arguments of this process.
#[must_use]
pub fn main() -> ExitCode {
    let options = Options::parse();
    options.log();
    match run(&options) {
        Ok(true) => ExitCode::SUCCESS,
        Ok(false) => ExitCode::FAILURE,
        Err(error) => {
            error!(error = %error, "ended");
            ExitCode::FAILURE
        }
    }
}

/// Returns true if the round completed everything.
fn run(options: &Options) -> Result<bool, Box<dyn Error>> {
    let engine = DockerEngine::new(&options.socket, Labels::new(&options.prefix))?
        .in_network(options.network.clone())
        .with_logins(options.logins());
    let mut source = Source::new(&options.desired, options.policy, options.host());
    if options.dry_run {
        return show_plan(options, &source.read()?, engine);
    }
    let mut reporter = Reporter::new(options, Status::new(options.poll));
    let mut agent = Agent::new(options.policy);
    if options.once {
        let desired = source.read()?;
        let _lock = Lock::take(&options.socket, &options.prefix)?;
        let mut engine = traced(options, engine)?;
        return Ok(
            is_meant_for(options, &desired, &mut engine) && round(&desired, &mut agent, &mut engine, &mut reporter)
        );
    }
    let _lock = Lock::take(&options.socket, &options.prefix)?;
    let mut engine = traced(options, engine.with_patience(PATIENCE))?;
    let signals = Signals::listen()?;
    if let Some(address) = options.listen {
        let served = reporter.status.serve(address).map_err(|error| format!("--listen {address}: {error}"))?;
        info!(address = %served, "serving /healthz and /metrics");
    }
    info!(desired = %options.desired.display(), policy = options.policy.name(), cost = options.policy.cost(), "started");
    let mut is_meant = false;
    loop {
        if let Some(desired) = source.latest().cloned() {
            is_meant = is_meant || is_meant_for(options, &desired, &mut engine);
            if is_meant {
                source.keep_to(&desired.host);
                round(&desired, &mut agent, &mut engine, &mut reporter);
            } else {
                reporter.status.fail("no round was possible: see the log".to_owned());
            }
        }
        if let Some(failure) = source.failed() {
            reporter.status.fail(failure.to_owned());
        }
        if let Some(error) = engine.failed() {
            warn!(%error, "the trace has a gap");
        }
        if is_ended_before_next(options, &source, &signals, &mut engine) {
            info!("stopped");
            return Ok(true);
        }
    }
}

fn traced(options: &Options, engine: DockerEngine) -> Result<TracedEngine, String> {
    let open = |path: &Path| {
        let file = OpenOptions::new().create(true).append(true).open(path);
        file.map_err(|error| format!("--trace {}: {error}", path.display()))
    };
    let trace: Box<dyn Write> = match &options.trace {
        Some(path) => Box::new(open(path)?),
        None => Box::new(io::sink()),
    };
    Ok(Traced::new(engine, trace, options.policy))
}

/// Returns true if the file is for this host. Without `--host`, the labels of the existing containers decide.
fn is_meant_for(options: &Options, desired: &DesiredState, engine: &mut TracedEngine) -> bool {
    if options.host.is_none() {
        let hosts = match engine.engine().hosts() {
            Ok(hosts) => hosts,
            Err(error) => {
                error!("the containers cannot be listed: {error}");
                return false;
            }
        };
        if let Some(other) = hosts.first().filter(|_| !hosts.contains(&desired.host)) {
            let host = &desired.host;
            error!(
                "the file is for the host `{host}`, but the containers here were made for `{other}`: nothing is changed; if the \
                    host was renamed, use --host {host}"
            );
            return false;
        }
    }
    engine.engine().works_for(&desired.host);
    true
}

/// Executes one round. Returns true if it completed everything.
fn round(desired: &DesiredState, agent: &mut Agent, engine: &mut TracedEngine, reporter: &mut Reporter<'_>) -> bool {
    engine.wants(desired);
    let round = agent.converge_after(desired, engine, |plan| reporter.planned(plan));
    let warnings = engine.engine().warnings();
    reporter.ended(desired, agent, &round, &warnings)
}

/// Waits until the next round is due: the interval is over, the file has changed, a long operation has ended, or a
/// signal asks for a round. Returns true if a signal asks the agent to stop.
fn is_ended_before_next(options: &Options, source: &Source, signals: &Signals, engine: &mut TracedEngine) -> bool {
    let due = Instant::now() + options.interval();
    loop {
        let left = due.saturating_duration_since(Instant::now());
        match signals.within(left.min(WATCH)) {
            Some(Request::End) => return true,
            Some(Request::Reload) => {
                info!("asked to read the file again");
                return false;
            }
            None if left <= WATCH || source.has_changed() || engine.engine().has_news() => return false,
            None => {}
        }
    }
}

/// Prints the plan of a round without carrying it out.
fn show_plan(options: &Options, desired: &DesiredState, mut engine: DockerEngine) -> Result<bool, Box<dyn Error>> {
    let (plan, _) = options.policy.plan(desired, &engine.list()?, &Memory::default());
    write!(io::stdout(), "{plan}")?;
    Ok(true)
}
