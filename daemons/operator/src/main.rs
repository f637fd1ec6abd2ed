//! The command `selvedge-operator`.

use clap::builder::NonEmptyStringValueParser;
use clap::{Args, Parser, ValueEnum};
use kube::config::{KubeConfigOptions, Kubeconfig};
use kube::{Client, Config};
use selvedge_operator::manifests::{manifests, shared};
use selvedge_operator::{NAME, Settings};
use std::error::Error;
use std::io::{self, Write};
use std::net::SocketAddr;
use std::path::{Path, PathBuf};
use std::process::ExitCode;
use tokio::net::TcpListener;
use tokio::signal::unix::{SignalKind, signal};
use tracing::Level;
use tracing_subscriber::filter::Targets;
use tracing_subscriber::prelude::*;

#[derive(Parser)]
#[command(name = NAME, version, about)]
enum Command {
    /// Manage agents until SIGTERM or SIGINT
    Run(RunArgs),
    /// Print the operator's rights and its Deployment, for `kubectl apply`
    Manifests {
        /// The image that contains this program
        #[arg(long, value_parser = NonEmptyStringValueParser::new())]
        image: String,
        #[command(flatten)]
        settings: Settings,
    },
    /// Print the CRD, the users' rights to agents and the namespace selvedge-system; deleting them deletes every agent
    Crd,
}

#[derive(Args)]
struct RunArgs {
    #[command(flatten)]
    settings: Settings,
    /// The file that names the cluster [default: as for kubectl, or else the pod's service account]
    #[arg(long, value_name = "FILE")]
    kubeconfig: Option<PathBuf>,
    /// Serve /healthz, /readyz and /metrics at this address, such as 127.0.0.1:8080
    #[arg(long, value_name = "ADDRESS")]
    listen: Option<SocketAddr>,
    /// The format of the log on stderr
    #[arg(long, value_name = "FORMAT", default_value = "text")]
    log_format: LogFormat,
    /// The least severe level in the log: error, warn, info or debug
    #[arg(long, value_name = "LEVEL", default_value = "info")]
    log_level: Level,
}

#[derive(Clone, Copy, ValueEnum)]
enum LogFormat {
    Text,
    Json,
}

#[tokio::main(flavor = "current_thread")]
async fn main() -> ExitCode {
    let result = match Command::parse() {
        Command::Run(args) => run(args).await,
        Command::Crd => writeln!(io::stdout(), "{:#}", shared()).map_err(Into::into),
        Command::Manifests { image, settings } => {
            eprintln!("note: the CRD is not included: apply the output of `{NAME} crd` first, and keep it");
            writeln!(io::stdout(), "{:#}", manifests(&image, &settings)).map_err(Into::into)
        }
    };
    let Err(error) = result else { return ExitCode::SUCCESS };
    eprintln!("error: {error}");
    ExitCode::from(2)
}

async fn run(args: RunArgs) -> Result<(), Box<dyn Error>> {
    // The client library would log each failure a second time, and with it the content of objects.
    let log = tracing_subscriber::registry().with(Targets::new().with_target("selvedge_operator", args.log_level));
    let lines = tracing_subscriber::fmt::layer().with_writer(io::stderr).with_target(false);
    match args.log_format {
        LogFormat::Text => log.with(lines.with_ansi(false)).init(),
        LogFormat::Json => log.with(lines.json().flatten_event(true)).init(),
    }
    let (mut terminate, mut interrupt) = (signal(SignalKind::terminate())?, signal(SignalKind::interrupt())?);
    let config = config(args.kubeconfig.as_deref()).await;
    let config = config.map_err(|error| format!("no cluster is configured: {error}: pass a valid `--kubeconfig`"))?;
    let server = config.cluster_url.to_string();
    let client =
        Client::try_from(config).map_err(|error| format!("cannot use the credentials for {server}: {error}"))?;
    let mut listener = None;
    if let Some(address) = args.listen {
        let failed = |error| format!("cannot listen on {address}: {error}: pass another `--listen`");
        listener = Some(TcpListener::bind(address).await.map_err(failed)?);
    }
    let address = listener.as_ref().map(TcpListener::local_addr).transpose()?;
    tracing::info!(server, address = address.map(|address| address.to_string()), "started");
    let stop = async {
        tokio::select! { _ = terminate.recv() => {}, _ = interrupt.recv() => {} }
    };
    selvedge_operator::run(client, args.settings, listener, stop).await;
    tracing::info!("stopped");
    Ok(())
}

async fn config(file: Option<&Path>) -> Result<Config, Box<dyn Error>> {
    Ok(match file {
        Some(file) => {
            Config::from_custom_kubeconfig(Kubeconfig::read_from(file)?, &KubeConfigOptions::default()).await?
        }
        None => Config::infer().await?,
    })
}
