//! `selvedge trace`.

use super::check::report_file;
use super::interruptible::{Interruptible, WholeLines};
use super::output::{self, Output};
use super::target::Targets;
use crate::controller::reconcile;
use crate::logs::{self, TraceOptions};
use clap::{Args, ValueEnum};
use selvedge_engine::declaration::CommandError;
use selvedge_engine::progress::Watch;
use selvedge_engine::verdict::Exit;
use selvedge_trace::internal::{
    Condition, DateOrder, Follower, Mapping, Pair, Ties, TraceRequest, csv, html, time_zone, trace_stream,
};
use signal_hook::consts::{SIGINT, SIGTERM};
use signal_hook::flag::{register, register_conditional_default};
use std::cell::RefCell;
use std::fs::{self, File};
use std::io::{self, BufReader, Read};
use std::path::Path;
use std::sync::Arc;

#[derive(Debug, Args)]
#[expect(clippy::struct_excessive_bools, reason = "each is a flag of the command line")]
pub(super) struct TraceArgs {
    /// A system by name, or a file that contains a declaration
    target: String,
    /// The log: lines with JSON objects or logfmt, one JSON array, or CSV, also compressed with gzip; `-` reads stdin
    log: String,
    /// Entity of the rows whose line names none
    #[arg(long, value_name = "NAME")]
    entity: Option<String>,
    /// Read a field, an input, `state`, `command`, `at` or another key of a line from this column, such as `state=status`; repeatable
    #[arg(long, value_name = "NAME=COLUMN", value_parser = Pair::parse)]
    column: Vec<Pair>,
    /// Read this text as a state, a variant or a command, such as `Active=in_progress`; repeatable
    #[arg(long, value_name = "NAME=TEXT", value_parser = Pair::parse)]
    value: Vec<Pair>,
    /// Read only the lines with this text in a column, or with `COLUMN!=TEXT` those without it; repeatable
    #[arg(long = "where", value_name = "COLUMN=TEXT", value_parser = Condition::parse)]
    conditions: Vec<Condition>,
    /// Column with the state or the row before each change
    #[arg(long, value_name = "COLUMN")]
    before: Option<String>,
    /// Read lines with this text in a column as deletions; repeatable
    #[arg(long, value_name = "COLUMN=TEXT", value_parser = Pair::parse)]
    deletion: Vec<Pair>,
    /// Begin with the last line; keeps the log in memory
    #[arg(long, conflicts_with_all = ["follow", "reordered"])]
    newest_first: bool,
    /// Check the lines in the order of their `at`; keeps the log in memory
    #[arg(long, conflicts_with_all = ["follow", "reordered"])]
    sort: bool,
    /// Order of lines with equal instants [default: unordered in an export, ordered in the log of a service]
    #[arg(long, value_enum, value_name = "ORDER", conflicts_with = "reordered")]
    ties: Option<Ties>,
    /// Order of day and month in dates such as `01/02/2026`
    #[arg(long, value_enum, value_name = "ORDER")]
    date_order: Option<DateOrder>,
    /// Time zone of instants that have none: `UTC`, an offset such as `+01:00`, or a name such as `Europe/Berlin`
    #[arg(long, value_name = "ZONE", value_parser = time_zone, allow_hyphen_values = true)]
    time_zone: Option<jiff::tz::TimeZone>,
    /// Time by which the `at` of a line may be later than its step, such as `50ms`
    #[arg(long, value_name = "DURATION", value_parser = milliseconds)]
    tolerance: Option<i64>,
    /// Take every command without a reply as not rejected, as in a log of activities
    #[arg(long)]
    succeeded: bool,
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
    #[arg(long, value_enum, default_value_t = TraceFormat::Text)]
    format: TraceFormat,
    /// Also write a report to a file in any of these formats, such as `html=report.html`; repeatable
    #[arg(long, value_name = "FORMAT=PATH")]
    report: Vec<String>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, ValueEnum)]
enum TraceFormat {
    /// Text for people
    Text,
    /// One JSON object
    Json,
    /// One line for each finding
    Csv,
    /// A page with the lifecycles and their counts
    Html,
}

impl TraceFormat {
    fn named(name: &str) -> Result<Self, String> {
        Self::from_str(name, false)
            .map_err(|_| format!("no format is called `{name}`: there are text, json, csv and html"))
    }
}

/// Reads a duration of at most a day.
fn milliseconds(text: &str) -> Result<i64, String> {
    let millis = text.parse::<jiff::SignedDuration>().ok().and_then(|it| i64::try_from(it.as_millis()).ok());
    millis
        .filter(|millis| (0..=86_400_000).contains(millis))
        .ok_or_else(|| "write a duration up to `24h`, such as `50ms` or `2s`".to_owned())
}

/// Checks a log against a declaration.
pub(super) fn trace(args: &TraceArgs, targets: Targets<'_>, output: &Output) -> Result<Exit, CommandError> {
    let target = targets.find(&args.target)?;
    let unreadable = |error| unreadable_log(args, &error);
    if target.is_loop() {
        return trace_controller(args);
    }

    let declaration = target.declaration.service();
    let system = &declaration.system;
    let files = args.report.iter().map(|report| report_file(report, TraceFormat::named));
    let files = files.collect::<Result<Vec<_>, _>>()?;
    if let Some((_, path)) = files.iter().find(|(_, path)| is_same_file(path, &args.log)) {
        return Err(CommandError::usage(format!("`{}` is the log: write the report to another file", path.display())));
    }

    let mapping = mapping_of(args).resolved(system).map_err(CommandError::usage)?;
    let mut formats = files.iter().map(|(format, _)| *format).chain([args.format]);
    let keeps_findings = formats.any(|format| matches!(format, TraceFormat::Json | TraceFormat::Csv));
    let options =
        TraceOptions { coalesced: args.coalesced, gaps: args.gaps, midway: args.midway, reordered: args.reordered };
    let request = TraceRequest { options, mapping: &mapping, keeps_findings };

    let (log, watch) = open_watched(args).map_err(unreadable)?;
    let print_finding: Option<fn(&str)> = if args.follow { Some(output::complain) } else { None };
    let traced = trace_stream(system, log, request, &watch, print_finding).map_err(unreadable)?;

    let render = |format| match format {
        TraceFormat::Text => logs::text(&traced, system.name.as_str(), &args.log),
        TraceFormat::Json => logs::json(&traced, system.name.as_str(), &args.log),
        TraceFormat::Csv => csv(&traced),
        TraceFormat::Html => html(&traced, system, &args.log),
    };
    let report = render(args.format);
    output::print(&if args.format == TraceFormat::Text { output.wrapped(report) } else { report })?;
    for (format, path) in &files {
        output::write(path, &render(*format))?;
    }

    Ok(if watch.is_interrupted() {
        Exit::Interrupted
    } else if traced.is_of_another_system() {
        Exit::Usage
    } else {
        traced.checklist.exit()
    })
}

/// The way to read the lines of the log.
fn mapping_of(args: &TraceArgs) -> Mapping {
    Mapping {
        entity: args.entity.clone(),
        zone: args.time_zone.clone(),
        date_order: args.date_order,
        found: RefCell::default(),
        columns: args.column.clone(),
        values: args.value.clone(),
        conditions: args.conditions.clone(),
        before: args.before.clone(),
        deletions: args.deletion.clone(),
        is_newest_first: args.newest_first,
        sorts: args.sort,
        // A live log is written in order, and its findings must not wait for the next line.
        ties: if args.follow { args.ties.or(Some(Ties::Ordered)) } else { args.ties },
        has_only_successes: args.succeeded,
        tolerance: args.tolerance,
    }
}

/// Checks the log of the container agent, the example of a controller (`is_loop`). It has rules and a report of its
/// own.
fn trace_controller(args: &TraceArgs) -> Result<Exit, CommandError> {
    if args.follow {
        return Err(CommandError::usage("`--follow` does not apply to the trace of a controller: leave it out"));
    }
    let render = match (args.format, &args.report[..]) {
        (TraceFormat::Text, []) => reconcile::AgentTrace::text,
        (TraceFormat::Json, []) => reconcile::AgentTrace::json,
        _ => return Err(CommandError::usage("the trace of a controller has only `--format text` and `--format json`")),
    };
    // Releases have accepted these options here, so they are no error.
    for option in given_options_of_logs(args) {
        output::complain(&format!("warning: `{option}` has no effect on the trace of a controller: leave it out"));
    }

    let (log, watch) = open_watched(args).map_err(|error| unreadable_log(args, &error))?;
    let traced = reconcile::trace(BufReader::new(WholeLines::new(log, &watch)), &[])?;
    let traced = traced.interrupted(watch.is_interrupted());
    output::print(&render(&traced, &args.log))?;
    Ok(if watch.is_interrupted() { Exit::Interrupted } else { traced.verdict().exit() })
}

/// The given options that say how to read and follow the log of a declaration.
fn given_options_of_logs(args: &TraceArgs) -> impl Iterator<Item = &'static str> {
    let options = [
        ("--entity", args.entity.is_some()),
        ("--column", !args.column.is_empty()),
        ("--value", !args.value.is_empty()),
        ("--where", !args.conditions.is_empty()),
        ("--before", args.before.is_some()),
        ("--deletion", !args.deletion.is_empty()),
        ("--newest-first", args.newest_first),
        ("--sort", args.sort),
        ("--ties", args.ties.is_some()),
        ("--date-order", args.date_order.is_some()),
        ("--time-zone", args.time_zone.is_some()),
        ("--tolerance", args.tolerance.is_some()),
        ("--succeeded", args.succeeded),
        ("--coalesced", args.coalesced.is_some()),
        ("--gaps", args.gaps),
        ("--midway", args.midway),
        ("--reordered", args.reordered > 0),
    ];
    options.into_iter().filter(|(_, is_given)| *is_given).map(|(name, _)| name)
}

fn unreadable_log(args: &TraceArgs, error: &io::Error) -> CommandError {
    CommandError::usage(format!("cannot read `{}`: {error}", args.log))
}

fn is_same_file(report: &Path, log: &str) -> bool {
    fs::canonicalize(report).is_ok_and(|report| fs::canonicalize(log).is_ok_and(|log| log == report))
}

fn open(log: &str) -> io::Result<Box<dyn Read + Send>> {
    Ok(if log == "-" { Box::new(io::stdin()) } else { Box::new(File::open(log)?) })
}

/// Opens the log. The watch is interrupted if a signal ends the reading before the end of the log.
fn open_watched(args: &TraceArgs) -> io::Result<(Box<dyn Read>, Arc<Watch>)> {
    // Opening a named pipe waits for its writer. Signals are caught only afterwards, so that they can end this wait.
    let log = open(&args.log)?;
    let watch = catch_signals()?;

    // Only a regular file needs a follower: reading a pipe waits for its writer anyway.
    if args.follow && args.log != "-" && fs::metadata(&args.log)?.is_file() {
        // A signal is the regular end of `--follow`, so the caller gets another watch, which is never interrupted.
        let follower = Follower { path: args.log.clone().into(), file: File::open(&args.log)?, watch };
        return Ok((Box::new(follower), Arc::default()));
    }

    let watch = Arc::new(watch);
    let reports_progress = !args.follow;
    let log = Interruptible::new(log, Arc::clone(&watch), reports_progress)?;
    Ok((Box::new(log), watch))
}

/// Returns a watch that Ctrl-C and SIGTERM interrupt.
fn catch_signals() -> io::Result<Watch> {
    let interrupted = Arc::default();
    // A second Ctrl-C ends the process at once. A second SIGTERM does not, because `timeout` sends two.
    register_conditional_default(SIGINT, Arc::clone(&interrupted))?;
    for signal in [SIGINT, SIGTERM] {
        register(signal, Arc::clone(&interrupted))?;
    }
    Ok(Watch::until(interrupted))
}
