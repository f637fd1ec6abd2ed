//! The command line.

use crate::docker::DockerEngine;
use crate::{HostId, Policy};
use clap::builder::{PossibleValue, PossibleValuesParser, TypedValueParser};
use clap::{Parser, ValueEnum};
use std::net::SocketAddr;
use std::path::PathBuf;
use std::time::Duration;
use std::{env, io};
use tracing::Level;

/// The help on the file with the desired state.
const FILE: &str = r#"The file:
  {
    "host": "web-1",                  // the host that runs the workloads
    "version": "42",                  // any text; appears in logs
    "workloads": [
      { "id": "web", "image": "nginx:1.27", "replicas": 2 },
      { "id": "db", "image": "postgres:17", "replicas": 1, "stopTimeout": 60,
        "env": ["POSTGRES_PASSWORD", "TZ=UTC"],
        "volumes": [{ "name": "data", "target": "/var/lib/postgresql/data" }] }
    ]
  }
daemons/reconcile/reconcile.md describes every field."#;

/// Runs the containers that a file describes.
#[derive(Debug, Parser)]
#[command(name = "selvedge-reconcile", bin_name = "selvedge-reconcile", version, args_override_self = true, after_help = FILE)]
pub(crate) struct Options {
    /// The file with the desired state, in JSON; a change starts a round
    #[arg(long, value_name = "FILE")]
    pub(crate) desired: PathBuf,
    /// The socket of the Docker Engine
    #[arg(long, value_name = "PATH", default_value = "/var/run/docker.sock")]
    pub(crate) socket: PathBuf,
    /// The prefix of the labels on managed containers; one agent can run for each prefix
    #[arg(long, default_value = "dev.selvedge", value_parser = prefix)]
    pub(crate) prefix: String,
    /// The policy for replacing containers
    #[arg(long, default_value = Policy::default().name(), value_parser = policies())]
    pub(crate) policy: Policy,
    /// Do nothing unless the file is for this host [default: the host in the labels of existing containers]
    #[arg(long, value_name = "NAME")]
    pub(crate) host: Option<String>,
    /// The network of the containers; `none` for none
    #[arg(long)]
    pub(crate) network: Option<String>,
    /// The file with the registry logins of `docker login` [default: the Docker command's file]
    #[arg(long, value_name = "FILE")]
    registry_config: Option<PathBuf>,
    /// Seconds between two rounds; up to 30 % are added at random
    #[arg(long, value_name = "SECONDS", default_value = "10", value_parser = seconds)]
    pub(crate) poll: Duration,
    /// Converge once and exit: with 0 if every container is as desired, otherwise with 1
    #[arg(long)]
    pub(crate) once: bool,
    /// Print the plan of a round, one step a line, and exit
    #[arg(long, conflicts_with = "once")]
    pub(crate) dry_run: bool,
    /// Append each listing and each call to this file, as lines of JSON for `selvedge trace reconcile`
    #[arg(long, value_name = "FILE")]
    pub(crate) trace: Option<PathBuf>,
    /// Serve /healthz and /metrics on this loopback address, such as 127.0.0.1:7341
    #[arg(long, value_name = "ADDRESS", value_parser = loopback)]
    pub(crate) listen: Option<SocketAddr>,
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

impl Options {
    /// The time until the next round. It is random, so that several agents do not run in step.
    pub(crate) fn interval(&self) -> Duration {
        self.poll.mul_f64(1.0 + 0.3 * fastrand::f64())
    }

    /// The file with the logins to registries.
    pub(crate) fn logins(&self) -> Option<PathBuf> {
        let folder = || match env::var_os("DOCKER_CONFIG") {
            Some(folder) => Some(PathBuf::from(folder)),
            None => Some(PathBuf::from(env::var_os("HOME")?).join(".docker")),
        };
        self.registry_config.clone().or_else(|| Some(folder()?.join("config.json")))
    }

    /// Returns true if containers have names in their network. The engine's default networks have none.
    pub(crate) fn has_names(&self) -> bool {
        self.network.as_deref().is_some_and(DockerEngine::has_names)
    }

    /// The host given on the command line.
    pub(crate) fn host(&self) -> Option<HostId> {
        self.host.as_deref().map(HostId::from)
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

fn policies() -> impl TypedValueParser<Value = Policy> {
    let value = |policy: Policy| PossibleValue::new(policy.name()).help(policy.cost());
    PossibleValuesParser::new(Policy::ALL.map(value)).map(|name| Policy::named(&name).unwrap_or_default())
}

/// Parses a prefix, which the engine has to accept at the start of a container's name.
fn prefix(text: &str) -> Result<String, String> {
    let is_allowed = |c: char| c.is_ascii_alphanumeric() || matches!(c, '_' | '.' | '-');
    if text.starts_with(|first: char| first.is_ascii_alphanumeric()) && text.chars().all(is_allowed) {
        Ok(text.to_owned())
    } else {
        Err("names of containers start with the prefix: expected a letter or digit, then letters, digits, `_`, `.` or `-`"
            .to_owned())
    }
}

fn seconds(text: &str) -> Result<Duration, String> {
    let seconds: f64 = text.parse().map_err(|_| "expected a number of seconds".to_owned())?;
    if seconds < 0.1 {
        return Err("expected at least 0.1 seconds".to_owned());
    }
    Duration::try_from_secs_f64(seconds).map_err(|error| error.to_string())
}

fn loopback(text: &str) -> Result<SocketAddr, String> {
    let address: SocketAddr =
        text.replace("localhost", "127.0.0.1").parse().map_err(|_| "expected an address and a port".to_owned())?;
    if address.ip().is_loopback() {
        Ok(address)
    } else {
        Err("other machines could read it: use 127.0.0.1 or [::1], with a proxy for remote access".to_owned())
    }
}
