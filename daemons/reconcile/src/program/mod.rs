//! `selvedge-reconcile`: runs the containers that a file describes.
//!
//! Each round reads the file again, lists the containers, and carries out the policy's plan; a change of the file
//! starts a round early. The agent can be killed at any time: the next round, of this agent or another one, continues
//! from the containers that exist.

mod lock;
mod metrics;
mod options;
mod report;
mod signals;
mod source;
mod status;

use crate::docker::{DockerEngine, DockerError, Labels};
use crate::trace::Traced;
use crate::{Action, Agent, DesiredState, Memory, Round};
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

/// The time between two rounds while `--once` waits for a container.
const SOON: Duration = Duration::from_millis(700);

/// The longest time that a round waits for an image or for a container to stop. The next round continues to wait.
const PATIENCE: Duration = Duration::from_secs(3);

/// The engine, with a trace of its calls.
type TracedEngine = Traced<DockerEngine, Box<dyn Write>>;

/// Runs the program with the arguments of this process.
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

/// Returns true if the agent did what it was asked for.
fn run(options: &Options) -> Result<bool, Box<dyn Error>> {
    let engine = DockerEngine::new(&options.socket, Labels::new(&options.prefix))?
        .in_network(options.network.clone())
        .with_logins(options.logins());
    let mut source = Source::new(&options.desired, options.host());
    if options.dry_run {
        return show_plan(options, &source.read()?, engine);
    }
    let reporter = Reporter::new(options, Status::new(options.poll));
    let mut agent = Agent::new(options.policy);
    if options.once {
        let desired = source.read()?;
        let _lock = Lock::take(&options.socket, &options.prefix)?;
        let mut engine = traced(options, engine)?;
        return Ok(
            is_meant_for(options, &desired, engine.engine()) && converge(&desired, &mut agent, &mut engine, &reporter)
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
        let mut has_rolled = false;
        if let Some(desired) = source.latest().cloned() {
            is_meant = is_meant || is_meant_for(options, &desired, engine.engine());
            if is_meant {
                source.keep_to(&desired.host);
                let round = round(&desired, &mut agent, &mut engine, &reporter);
                has_rolled = round.done().any(|step| step.action == Action::Roll);
            } else {
                reporter.status.fail("no round was possible: see the log".to_owned());
            }
        } else if !source.is_for_another_host() {
            keep_running(engine.engine());
        }
        if let Some(failure) = source.failed() {
            reporter.status.fail(failure.to_string());
        }
        if let Some(error) = engine.failed() {
            warn!(%error, "the trace has a gap");
        }
        // A slot whose container was rolled may be empty until the next round.
        let interval = if has_rolled { Duration::ZERO } else { options.interval() };
        if is_ended_before_next(interval, &source, &signals, &mut engine) {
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
fn is_meant_for(options: &Options, desired: &DesiredState, engine: &mut DockerEngine) -> bool {
    if options.host.is_none() {
        let hosts = match engine.hosts() {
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
    engine.works_for(&desired.host);
    true
}

/// Executes rounds until they get no further. Returns true if the last one observed the desired state.
fn converge(desired: &DesiredState, agent: &mut Agent, engine: &mut TracedEngine, reporter: &Reporter<'_>) -> bool {
    loop {
        let round = round(desired, agent, engine, reporter);
        if agent.has_converged(desired, &round) {
            return true;
        }
        if !agent.is_busy(desired, &round) {
            return false;
        }
        if round.done().all(|step| !step.action.ends()) {
            std::thread::sleep(SOON);
        }
    }
}

/// Executes one round, and reports it.
fn round(
    desired: &DesiredState,
    agent: &mut Agent,
    engine: &mut TracedEngine,
    reporter: &Reporter<'_>,
) -> Round<DockerError> {
    engine.wants(desired);
    let round = agent.converge_after(desired, engine, |plan| reporter.planned(plan));
    reporter.ended(desired, agent, &round, &engine.engine().warnings());
    round
}

/// Executes a round of an agent that has not read a valid file yet. Otherwise a mistake in the file would leave every
/// workload down after a reboot.
fn keep_running(engine: &mut DockerEngine) {
    let repairs = match engine.keep_running() {
        Ok(repairs) => repairs,
        Err(error) => return error!("the containers cannot be listed: {error}"),
    };

    engine.warnings().iter().for_each(|warning| warn!("{warning}"));
    for ((workload, replica), result) in repairs {
        match result {
            Ok(()) => info!(%workload, replica, "restarted"),
            Err(error) if error.is_in_progress() => info!(%workload, replica, "{error}"),
            Err(error) => error!(%workload, replica, %error, "not restarted"),
        }
    }
}

/// Waits until the next round is due: the interval is over, the file has changed, a long operation has ended, or a
/// signal asks for a round. Returns true if a signal asks the agent to stop.
fn is_ended_before_next(interval: Duration, source: &Source, signals: &Signals, engine: &mut TracedEngine) -> bool {
    let due = Instant::now() + interval;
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
    if !is_meant_for(options, desired, &mut engine) {
        return Ok(false);
    }
    let (plan, _) = options.policy.plan(desired, &engine.preview(desired)?, &Memory::default());
    write!(io::stdout(), "{plan}")?;
    Ok(true)
}
