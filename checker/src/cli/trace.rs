//! `selvedge trace`.

use super::destination::UsedFiles;
use super::interruptible::{Interruptible, WholeLines};
use super::output::{self, Output};
use super::target::{CliTarget, Targets};
use clap::{Args, ValueEnum};
use selvedge_engine::__private::progress::Watch;
use selvedge_engine::declaration::CommandError;
use selvedge_report::verdict::Exit;
use selvedge_systems::example::ControllerChecks;
use selvedge_trace::logs::{self, TraceOptions};
use selvedge_trace::{Follower, Mapping, Ties, TraceRequest, csv, html, trace_stream};
use signal_hook::consts::{SIGINT, SIGTERM};
use signal_hook::flag::{register, register_conditional_default};
use std::fs::{self, File};
use std::io::{self, BufReader, Read};
use std::path::PathBuf;
use std::sync::Arc;

#[derive(Debug, Args)]
pub(super) struct TraceArgs {
    /// A system by name, or a file that contains a declaration
    target: String,
    /// The log: lines with JSON objects or logfmt, one JSON array, or CSV, also compressed with gzip; `-` reads stdin
    log: String,
    #[command(flatten)]
    mapping: Mapping,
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

impl TraceArgs {
    fn options(&self) -> TraceOptions {
        TraceOptions { coalesced: self.coalesced, gaps: self.gaps, midway: self.midway, reordered: self.reordered }
    }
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

/// Checks a log against a declaration.
pub(super) fn trace(args: &TraceArgs, targets: Targets<'_>, output: &Output) -> Result<Exit, CommandError> {
    let target = targets.find(&args.target)?;
    let unreadable = |error| unreadable_log(args, &error);
    if let Some(controller) = target.controller() {
        return trace_controller(args, controller);
    }

    let declaration = target.declaration.service();
    let system = &declaration.system;
    let files = report_files(args, &target)?;

    let mut mapping = args.mapping.clone().resolved(system).map_err(CommandError::usage)?;
    if args.follow {
        // A live log is written in order, and its findings must not wait for the next line.
        mapping.ties.get_or_insert(Ties::Ordered);
    }
    let mut formats = files.iter().map(|(format, _)| *format).chain([args.format]);
    let keeps_findings = formats.any(|format| matches!(format, TraceFormat::Json | TraceFormat::Csv));
    let request = TraceRequest { options: args.options(), mapping: &mapping, keeps_findings };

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

/// Checks the log of a controller, which has rules and a report of its own.
fn trace_controller(args: &TraceArgs, controller: ControllerChecks) -> Result<Exit, CommandError> {
    if args.follow || args.mapping != Mapping::default() || args.options() != TraceOptions::default() {
        return Err(CommandError::usage(
            "the trace of a controller takes no option but `--format`: leave the others out",
        ));
    }
    if !matches!(args.format, TraceFormat::Text | TraceFormat::Json) || !args.report.is_empty() {
        return Err(CommandError::usage("the trace of a controller has only `--format text` and `--format json`"));
    }

    let (log, watch) = open_watched(args).map_err(|error| unreadable_log(args, &error))?;
    let traced = (controller.trace)(&mut BufReader::new(WholeLines::new(log, &watch)), &args.log, &watch)?;
    output::print(if args.format == TraceFormat::Json { &traced.json } else { &traced.text })?;
    Ok(if watch.is_interrupted() { Exit::Interrupted } else { traced.verdict.exit() })
}

fn unreadable_log(args: &TraceArgs, error: &io::Error) -> CommandError {
    CommandError::usage(format!("cannot read `{}`: {error}", args.log))
}

/// Claims the files of `--report`.
fn report_files(args: &TraceArgs, target: &CliTarget) -> Result<Vec<(TraceFormat, PathBuf)>, CommandError> {
    let inputs = target.files().into_iter().chain([PathBuf::from(&args.log)]).collect();
    let mut used = UsedFiles::new(inputs).with_stdout();
    args.report.iter().map(|report| used.claim_report(report, TraceFormat::named)).collect()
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
