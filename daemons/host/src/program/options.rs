//! The command line.

use super::Workers;
use crate::http::ROOT;
use clap::{Parser, ValueEnum};
use selvedge_model::worker_deployment::Uid;
use std::io;
use std::net::{IpAddr, SocketAddr, ToSocketAddrs};
use std::path::{Path, PathBuf};
use std::time::Duration;
use tracing::Level;

/// Hosts Deployments of Workers: weighted rollout of their Versions, over HTTP.
#[derive(Debug, Parser)]
#[command(name = "selvedge-host", bin_name = "selvedge-host", version, args_override_self = true, after_help = after())]
pub(crate) struct Options {
    /// Address to listen on; port 0 selects a free one
    #[arg(long, value_name = "ADDRESS:PORT", default_value = "127.0.0.1:7340", value_parser = address)]
    pub(crate) listen: SocketAddr,
    /// Give all requests to this address to one Worker, without a token; can be repeated
    #[arg(long, value_name = "WORKER=ADDRESS:PORT", value_parser = traffic)]
    pub(crate) traffic: Vec<(Uid, SocketAddr)>,
    /// Believe the forwarding headers of the proxy with this address; can be repeated
    #[arg(long, value_name = "IP")]
    pub(crate) trusted_proxy: Vec<IpAddr>,
    /// Allow addresses that other machines can reach; tokens and data are then sent unencrypted
    #[arg(long)]
    allow_remote: bool,
    /// The file that stores the host's state; created if it does not exist. FILE.events, next to it, stores the events
    /// sent to running Versions
    #[arg(long, value_name = "FILE")]
    pub(crate) store: PathBuf,
    /// The clients and the digests of their tokens, in JSON; only the owner may have access to this file
    #[arg(long, value_name = "FILE", required_unless_present = "backup")]
    token_file: Option<PathBuf>,
    /// The Workers and the programs of their Versions, in JSON
    #[arg(long, value_name = "FILE", required_unless_present = "backup")]
    workers: Option<PathBuf>,
    /// Copy the store to FILE and exit; a host may run at the same time
    #[arg(long, value_name = "FILE")]
    pub(crate) backup: Option<PathBuf>,
    /// Check the files against the store and the programs, print their errors, and exit
    #[arg(long = "check")]
    pub(crate) check_files: bool,
    /// Seconds to wait for open responses before the host exits
    #[arg(long, value_name = "SECONDS", default_value = "10")]
    grace: u16,
    /// Format of the logs on stderr
    #[arg(long, value_name = "FORMAT", default_value = "text")]
    log_format: LogFormat,
    /// The lowest level to log
    #[arg(long, value_name = "LEVEL", default_value = "info")]
    log_level: Level,
}

#[derive(Clone, Copy, Debug, ValueEnum)]
enum LogFormat {
    Text,
    Json,
}

/// The help on the files and the API.
fn after() -> String {
    format!(
        r#"The token file:
  {{"principals": [{{"name": "ann", "tokenSha256": "DIGEST", "spaces": ["main"]}}]}}
  A token is random, and has at least 16 characters. `printf %s "$TOKEN" | sha256sum` prints its digest.

The file with Workers:
  {{"workers": [{{"uid": "w", "space": "main", "versions": [
    {{"uid": "v1", "form": "https://edge.forms.takoform.com/forms/WorkerVersion/0.6.0/",
     "provides": ["fetch"], "program": ["/usr/bin/cat"]}}]}}]}}
  A program reads its event from standard input and writes its answer to standard output.
  With "server": {{}}, it is a web server that listens on 127.0.0.1:$PORT.
  With "passEnv": ["NAME"], it gets that variable of the host's environment.

After SIGHUP, the host reads both files again, for example to add Versions. SIGTERM and SIGINT stop
the host. Running programs continue, and the next host with the same store takes them over.

The API; its root serves a description in OpenAPI format:
  {ROOT}/resources   Deployments: GET, POST, and /UID: GET, PUT, DELETE
  {ROOT}/operations/ID
  {ROOT}/forms
  /work/WORKER/http       an HTTP request of any method, path and query
  /work/WORKER/KIND       KIND one of http, scheduled, queue, actor-event, workflow
  /healthz, /metrics"#
    )
}

/// Parses an address, or resolves a host name.
fn address(text: &str) -> Result<SocketAddr, String> {
    let found = text.to_socket_addrs().map_err(|error| format!("{error}: expected ADDRESS:PORT"))?;
    found.into_iter().next().ok_or_else(|| "the host name has no address".to_owned())
}

fn traffic(text: &str) -> Result<(Uid, SocketAddr), String> {
    let (worker, rest) = text.split_once('=').ok_or("expected WORKER=ADDRESS:PORT")?;
    Ok((Uid::new(worker), address(rest)?))
}

impl Options {
    /// Rejects an address that other machines can reach, unless `--allow-remote` is set.
    pub(crate) fn check(&self) -> Result<(), String> {
        let mut addresses = self.traffic.iter().map(|(_, address)| address).chain([&self.listen]);
        let Some(open) = addresses.find(|it| !it.ip().is_loopback() && !self.allow_remote) else { return Ok(()) };
        Err(format!("{open} can be reached from other machines, unencrypted: add --allow-remote to permit it"))
    }

    /// Rejects a listener for an unknown Worker.
    pub(crate) fn check_traffic(&self, workers: &Workers) -> Result<(), String> {
        let unknown = self.traffic.iter().find(|(uid, _)| workers.0.iter().all(|worker| worker.uid != *uid));
        let Some((uid, _)) = unknown else { return Ok(()) };
        Err(format!(
            "{}: --traffic needs the Worker `{uid}`: add it, or start without that option",
            self.workers().display()
        ))
    }

    /// The token file; empty if no file has to be read.
    pub(crate) fn token_file(&self) -> &Path {
        self.token_file.as_deref().unwrap_or(Path::new(""))
    }

    /// The file with Workers; empty if no file has to be read.
    pub(crate) fn workers(&self) -> &Path {
        self.workers.as_deref().unwrap_or(Path::new(""))
    }

    /// The time to wait for open responses before the host exits.
    pub(crate) fn grace(&self) -> Duration {
        Duration::from_secs(self.grace.into())
    }

    /// Initialises the logs.
    pub(crate) fn log(&self) {
        let log = tracing_subscriber::fmt().with_writer(io::stderr).with_max_level(self.log_level).with_target(false);
        // Otherwise a line that cannot be written is reported with `eprintln!`, which then panics.
        let log = log.log_internal_errors(false);
        match self.log_format {
            LogFormat::Text => log.with_ansi(false).init(),
            LogFormat::Json => log.json().flatten_event(true).init(),
        }
    }
}
