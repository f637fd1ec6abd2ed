//! `selvedge conform`.

use super::output::{self, OutputFormat};
use super::target::Targets;
use crate::conform;
use clap::Args;
use selvedge_engine::declaration::CommandError;
use selvedge_report::verdict::Exit;
use std::time::Duration;

#[derive(Debug, Args)]
pub(super) struct ConformArgs {
    /// A system by name, or a file that contains a declaration [default: the first compiled system; examples only
    /// in a clone]
    #[arg(long, short, value_name = "SYSTEM")]
    system: Option<String>,
    /// Seconds to wait for each answer
    #[arg(long, value_name = "SECONDS", default_value_t = 10.0, value_parser = seconds)]
    timeout: f64,
    /// Output format
    #[arg(long, value_enum, default_value_t = OutputFormat::Text)]
    format: OutputFormat,
    /// The implementation: a program that answers each line on stdin with a line on stdout, and its arguments
    #[arg(last = true, required = true, value_name = "COMMAND")]
    command: Vec<String>,
}

fn seconds(text: &str) -> Result<f64, String> {
    let seconds: f64 = text.parse().map_err(|_| "it is not a number".to_owned())?;
    let is_in_range = (0.001..=86_400.0).contains(&seconds);
    if is_in_range { Ok(seconds) } else { Err("it must be between 0.001 and 86400".to_owned()) }
}

/// Sends every test vector of a system to an implementation, and compares the answers.
pub(super) fn conform(args: &ConformArgs, targets: Targets<'_>) -> Result<Exit, CommandError> {
    let target = targets.find_or_first(args.system.as_deref())?;
    let system = &*target.declaration.system.service();
    let timeout = Duration::from_secs_f64(args.timeout);
    let found = conform::conform(system, &conform::vectors(system), &args.command, timeout)
        .map_err(|error| CommandError::usage(format!("cannot start `{}`: {error}", args.command[0])))?;
    output::print(&match args.format {
        OutputFormat::Text => conform::text(&found, &system.name.text),
        OutputFormat::Json => conform::json(&found, &system.name.text),
    })?;
    Ok(found.verdict().exit())
}
