//! `selvedge trace`.

use super::interruptible::{Interruptible, WholeLines};
use super::output::{self, Output, OutputFormat};
use super::target::Targets;
use crate::controller::reconcile;
use crate::logs::{self, Follower, LineDefaults, TraceOptions};
use clap::Args;
use selvedge_engine::declaration::CommandError;
use selvedge_engine::progress::Watch;
use selvedge_engine::verdict::Exit;
use signal_hook::consts::{SIGINT, SIGTERM};
use signal_hook::flag::{register, register_conditional_default};
use std::fs::{self, File};
use std::io::{self, BufReader, Read};
use std::sync::Arc;

#[derive(Debug, Args)]
pub(super) struct TraceArgs {
    /// A system by name, or a file that contains a declaration
    target: String,
    /// The log: lines with JSON objects, one JSON array, or CSV, also compressed with gzip; `-` reads stdin
    log: String,
    /// Entity of the rows whose line names none
    #[arg(long, value_name = "NAME")]
    entity: Option<String>,
    /// Time zone of instants that have none: `UTC`, an offset such as `+01:00`, or a name such as `Europe/Berlin`
    #[arg(long, value_name = "ZONE", value_parser = logs::time_zone, allow_hyphen_values = true)]
    time_zone: Option<jiff::tz::TimeZone>,
    /// Greatest number of steps between two observed rows [default: 1, or 0 in a log that contains commands]
    #[arg(long, value_name = "STEPS")]
    coalesced: Option<u32>,
    /// Accept missing lines: a row needs no explanation if it satisfies the facts of its state
    #[arg(long)]
    gaps: bool,
    /// Accept a log that starts in the middle: the first observation of each row needs no explanation
    #[arg(long)]
    midway: bool,
    /// Accept lines that were logged this many lines too early
    #[arg(long, value_name = "LINES", default_value_t = 0)]
    reordered: u64,
    /// Wait for further lines, across rotations, and print each finding to stderr at once; Ctrl-C prints the report
    #[arg(long)]
    follow: bool,
    /// Output format
    #[arg(long, value_enum, default_value_t = OutputFormat::Text)]
    format: OutputFormat,
}

/// The size of the buffer for a log.
const BUFFER: usize = 1 << 16;

/// Checks a log against a declaration.
pub(super) fn trace(args: &TraceArgs, targets: Targets<'_>, output: &Output) -> Result<Exit, CommandError> {
    let target = targets.find(&args.target)?;
    let cannot = |error: io::Error| CommandError::usage(format!("cannot read `{}`: {error}", args.log));
    if args.follow && target.is_loop() {
        return Err(CommandError::usage(
            "`--follow` does not apply to the trace of a controller: leave it out".to_owned(),
        ));
    }
    if target.is_loop() {
        let (log, watch) = open_watched(args).map_err(cannot)?;
        let traced = reconcile::trace(BufReader::new(WholeLines::new(log, &watch)), &[])?;
        let traced = traced.interrupted(watch.is_interrupted());
        let render = match args.format {
            OutputFormat::Text => reconcile::AgentTrace::text,
            OutputFormat::Json => reconcile::AgentTrace::json,
        };
        output::print(&render(&traced, &args.log))?;
        return Ok(if watch.is_interrupted() { Exit::Interrupted } else { traced.verdict().exit() });
    }
    let declaration = target.declaration.service();
    let entities = || declaration.system.entities.iter().map(|entity| entity.name.as_str());
    if let Some(name) = args.entity.as_deref().filter(|name| entities().all(|own| own != *name)) {
        let known = entities().collect::<Vec<_>>().join(", ");
        return Err(CommandError::usage(format!("no entity is called `{name}`: `--entity` takes one of {known}")));
    }
    let options =
        TraceOptions { coalesced: args.coalesced, gaps: args.gaps, midway: args.midway, reordered: args.reordered };
    let (log, watch) = open_watched(args).map_err(cannot)?;
    let mut log = BufReader::with_capacity(BUFFER, log);
    let mut notify = |finding: &_| {
        if args.follow {
            logs::finding(finding).lines().for_each(output::complain);
        }
    };
    let defaults = LineDefaults { entity: args.entity.as_deref(), zone: args.time_zone.as_ref() };
    let traced =
        logs::trace_live(&declaration.system, &mut log, (options, defaults), &watch, &mut notify).map_err(cannot)?;
    let name = &declaration.system.name.text;
    output::print(&match args.format {
        OutputFormat::Text => output.wrapped(logs::text(&traced, name, &args.log)),
        OutputFormat::Json => logs::json(&traced, name, &args.log),
    })?;
    Ok(match traced.checklist.exit() {
        _ if watch.is_interrupted() => Exit::Interrupted,
        _ if traced.is_of_another_system() => Exit::Usage,
        exit => exit,
    })
}

fn open(log: &str) -> io::Result<Box<dyn Read + Send>> {
    Ok(if log == "-" { Box::new(io::stdin()) } else { Box::new(File::open(log)?) })
}

/// Opens the log. The watch is interrupted if a signal ends the reading before the end of the log.
fn open_watched(args: &TraceArgs) -> io::Result<(Box<dyn Read>, Arc<Watch>)> {
    // Opening a named pipe waits for its writer, and a signal has to end that.
    let log = open(&args.log)?;
    let interrupted = Arc::default();
    // A second Ctrl-C ends the process at once. A second SIGTERM does not, because `timeout` sends two.
    register_conditional_default(SIGINT, Arc::clone(&interrupted))?;
    for signal in [SIGINT, SIGTERM] {
        register(signal, Arc::clone(&interrupted))?;
    }
    let watch = Watch::until(interrupted);
    // A pipe waits for its writer anyway.
    if args.follow && args.log != "-" && fs::metadata(&args.log)?.is_file() {
        // The signal is the regular end here: the follower first reads all that is written.
        let follower = Follower { path: args.log.clone().into(), file: File::open(&args.log)?, watch };
        return Ok((Box::new(follower), Arc::default()));
    }
    let watch = Arc::new(watch);
    Ok((Box::new(Interruptible::new(log, Arc::clone(&watch), !args.follow)?), watch))
}
