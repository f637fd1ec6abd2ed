//! `selvedge-host`: serves Deployments on this machine over HTTP.
//!
//! The host stores each accepted command in one file before it answers. Versions run as child processes, which outlive
//! the host. The host can be killed at any time: the next one with the same file continues from the stored state.
//! `daemons/host/host.md` is the manual.

mod apply;
mod check;
mod files;
mod options;
mod store;
mod workers;

pub use apply::Occasion;
pub use workers::Workers;

use crate::http::{self, HostThread, PATIENCE, ROOT, Served, Tokens, listen, router};
use crate::server::raise_file_limit;
use crate::{InPlace, Redb, Unwritten};
use clap::Parser;
use files::at_workers;
use options::Options;
use std::error::Error;
use std::io::{self, Write};
use std::process::ExitCode;
use std::thread::{self, JoinHandle};
use tokio::net::TcpListener;
use tokio::runtime::Runtime;
use tokio::signal::unix::{SignalKind, signal};
use tokio::sync::watch;
use tokio::task::{JoinError, JoinSet};
use tracing::{error, info, warn};

/// Runs the program with the arguments of this process.
pub fn main() -> ExitCode {
    let options = Options::parse();
    options.log();
    match run(&options) {
        Ok(()) => ExitCode::SUCCESS,
        Err(error) => {
            error!(error = %error, "ended");
            ExitCode::FAILURE
        }
    }
}

fn run(options: &Options) -> Result<(), Box<dyn Error>> {
    if let Some(copy) = &options.backup {
        return Redb::copy(&options.store, copy)
            .map_err(|error| format!("{}: {error}", options.store.display()).into());
    }
    options.check()?;
    if options.check_files {
        return Ok(check::check(options)?);
    }
    let tokens = files::tokens(options)?;
    let workers = files::workers(options)?;
    // Otherwise its programs, which have the same user, could read its environment and its memory in `/proc`.
    #[cfg(target_os = "linux")]
    rustix::process::set_dumpable_behavior(rustix::process::DumpableBehavior::NotDumpable)?;
    raise_file_limit();
    let runtime = Runtime::new()?;
    let bind = |address| runtime.block_on(async { listen(address) }).map_err(|error| format!("{address}: {error}"));
    let listener = bind(options.listen)?;
    let traffic = options.traffic.iter().map(|(_, address)| bind(*address)).collect::<Result<_, _>>()?;

    // The file comes first: an unfinished rollout must not be settled before it is known which Versions are servers.
    let (host, processes) = store::open(options)?;
    let mut thread = HostThread::new(host, processes, Box::new(InPlace));
    workers.serve(&mut thread, Occasion::Start).map_err(|refusal| at_workers(options, &refusal.detail))?;
    let (served, thread) = thread.spawn();

    let result = runtime.block_on(serve(options, listener, traffic, served, tokens, thread));
    // Dropping the open responses would count as a disconnect of their clients, and stop their programs.
    std::mem::forget(runtime);
    result
}

/// Serves until the host is asked to stop, or a fault prevents it from continuing.
async fn serve(
    options: &Options,
    listener: TcpListener,
    traffic: Vec<TcpListener>,
    served: Served,
    tokens: Tokens,
    thread: HostEnd,
) -> Result<(), Box<dyn Error>> {
    let (mut terminate, mut interrupt) = (signal(SignalKind::terminate())?, signal(SignalKind::interrupt())?);
    let mut hang_up = signal(SignalKind::hangup())?;
    let stop = watch::Sender::new(());
    let stopped = || {
        let mut stop = stop.subscribe();
        async move { drop(stop.changed().await) }
    };

    let mut listeners = JoinSet::new();
    let trusted = &options.trusted_proxy;
    for ((worker, _), listener) in options.traffic.iter().zip(traffic) {
        let address = listener.local_addr()?;
        info!(%worker, %address, "listening for traffic");
        listeners.spawn(http::serve_traffic(listener, served.clone(), worker.clone(), trusted.clone(), stopped()));
    }
    // The output may go to the disk of the log, and a host also has to start while that is full.
    let _ = writeln!(io::stdout(), "listening on http://{}{ROOT}", listener.local_addr()?);
    let router = router(served.clone(), tokens.clone());
    listeners.spawn(http::serve_api(listener, router, PATIENCE, trusted.clone(), stopped()));

    let mut thread = tokio::task::spawn_blocking(|| thread.join());
    loop {
        tokio::select! {
            ended = &mut thread => return why(ended),
            _ = hang_up.recv() => reload(options, &served, &tokens).await,
            _ = terminate.recv() => break,
            _ = interrupt.recv() => break,
        }
    }
    info!("stopping after the open requests are answered");
    drop((stop, served));
    if tokio::time::timeout(options.grace(), listeners.join_all()).await.is_err() {
        warn!(seconds = options.grace().as_secs(), "some responses took longer and were dropped");
    }
    Ok(())
}

/// Reads the files again. A file with an error changes nothing, and does not hold up the other one: a token has to be
/// revocable whatever the state of the Workers is.
async fn reload(options: &Options, served: &Served, tokens: &Tokens) {
    let replaced = files::tokens(options).map(|others| tokens.replace(&others));
    let applied = match files::workers(options) {
        Ok(workers) => served
            .ask(move |thread| workers.serve(thread, Occasion::Reload))
            .await
            .map_err(|it| at_workers(options, &it.detail)),
        Err(error) => Err(error),
    };
    let errors: Vec<String> = [replaced, applied].into_iter().filter_map(Result::err).collect();
    served.metrics().reloaded(errors.is_empty());
    if errors.is_empty() {
        info!("the files were read again");
    }
    for error in errors {
        error!(error, "the files were read again; nothing changed of what this one says");
    }
}

/// The thread that owns the host's state. Its result is the reason why it ended.
type HostEnd = JoinHandle<Result<(), Unwritten>>;

fn why(ended: Result<thread::Result<Result<(), Unwritten>>, JoinError>) -> Result<(), Box<dyn Error>> {
    match ended {
        Ok(Ok(ended)) => Ok(ended?),
        Ok(Err(_)) | Err(_) => Err("internal error of the host: see above".into()),
    }
}
