//! Reads a log to its end, hands its lines to the searches, and collects their findings.
//!
//! This file has the state of the reader. A record passes through the modules from `input` to `settle`, in this order.
//!
//! | module | job |
//! |---|---|
//! | `setups` | decides which searches the log needs |
//! | `input` | gets the records, the oldest first |
//! | `decode` | makes a line of each |
//! | `sorting` | holds all lines back for `--sort` |
//! | `sequence` | hands the lines to the searches, and those with one instant together |
//! | `counting` | counts the lines and their rows |
//! | `keys` | finds keys that an export has damaged |
//! | `settle` | reports the findings |
//! | `doubts` | withdraws an accusation that a misreading of the log would explain |
//! | `finish` | does what needs the whole log |

mod counting;
mod decode;
mod doubts;
mod finish;
mod input;
mod keys;
mod sequence;
mod settle;
mod setups;
mod sorting;

use crate::advice::Sample;
use crate::findings::Traced;
use crate::findings::claims::Claims;
use crate::findings::counter::Counter;
use crate::findings::coverage::LogCoverage;
use crate::follow::LogFinding;
use crate::follow::chronology::Chronology;
use crate::follow::messages::{Messages, has_own_event};
use crate::follow::search::Search;
use crate::follow::timeline::Timeline;
use crate::follow::track::TraceSetup;
use crate::line::LogLine;
use crate::options::TraceOptions;
use crate::read::csv::Header;
use crate::read::envelope::LineReader;
use crate::read::ignored_times::TimeWatch;
use crate::read::mapping::Mapping;
use crate::read::reading::Reading;
use counting::Absence;
use keys::KeySpellings;
use selvedge_engine::__private::progress::Watch;
use selvedge_spec::ir::System;
use setups::{Setups, Tools};
use sorting::Sorting;
use std::collections::VecDeque;
use std::io::{self, BufRead, BufReader, Read};

/// The user's options for a check.
#[derive(Clone, Copy)]
pub struct TraceRequest<'a> {
    /// The ways in which the log may be incomplete.
    pub options: TraceOptions,
    /// The way in which its lines are read.
    pub mapping: &'a Mapping,
    /// True if a report lists every finding. Then memory grows with their number.
    pub keeps_findings: bool,
}

/// The size of the buffer for a log.
const BUFFER: usize = 1 << 16;

/// Checks a log until it ends or `watch` is interrupted. `print` gets the lines of each finding as soon as it is certain.
///
/// # Errors
/// If the log cannot be read.
pub fn trace_stream(
    system: &System,
    log: Box<dyn Read>,
    request: TraceRequest,
    watch: &Watch,
    print: Option<fn(&str)>,
) -> io::Result<Traced> {
    trace_live(system, &mut BufReader::with_capacity(BUFFER, log), request, watch, &mut |finding| {
        if let Some(print) = print {
            crate::render::finding(finding).lines().for_each(print);
        }
    })
}

/// Like [`trace`](crate::logs::trace), and calls `notify` with each finding as soon as it is certain. After an interruption of
/// `watch`, no further line is checked, and the result says so.
pub(crate) fn trace_live(
    system: &System,
    log: &mut dyn BufRead,
    TraceRequest { options, mapping, keeps_findings }: TraceRequest,
    watch: &Watch,
    notify: &mut dyn FnMut(&LogFinding),
) -> io::Result<Traced> {
    let claims = Claims::new(system);
    let tools = Tools::new(system);
    // Lines with one instant are a *tie*, and may have happened in any order. If a tie of related rows has too many
    // orders, the search falls back on `for_tied_rows`, which tries the orders of each row alone.
    let Setups { main, for_rules, for_tied_rows } = tools.setups(options);
    let search = Search::new(&main, for_tied_rows.as_ref());

    let timeline = Timeline::new(system, options, mapping.tolerance.unwrap_or(0));
    let sends_messages = system.commands.iter().any(has_own_event);
    // If the lines of one row can say something about another, all lines must be in one order of time.
    let are_rows_related = search.relates_rows() || timeline.relates_rows() || sends_messages;

    let has_all_steps_from_start = options.is_complete() && !options.midway;
    let reading = Reading::new(system, mapping);
    let mut reader = LogReader {
        setup: &main,
        search,
        for_rules: for_rules.as_ref().map(|setup| Search::new(setup, None)),
        mapping,
        lines: LineReader::new(reading),
        header: None,
        sample: Sample::default(),
        chronology: Chronology::new(system, are_rows_related, options.reordered),
        timeline,
        messages: Messages::new(system, has_all_steps_from_start),
        ignored_times: TimeWatch::new(reading),
        keys: KeySpellings::default(),
        coverage: LogCoverage { are_rows_related, ..LogCoverage::default() },
        counter: Counter::new(system, keeps_findings),
        absences: VecDeque::new(),
        tie: Vec::new(),
        sorting: Sorting::default(),
        is_logged: vec![false; system.commands.len()],
        traced: Traced::default(),
    };

    reader.read_all(log, watch, notify)?;
    Ok(finish::conclude(reader, claims, reading))
}

/// The state of a check.
struct LogReader<'a> {
    // These read the lines.
    mapping: &'a Mapping,
    lines: LineReader<'a>,
    /// The header, if the log is CSV.
    header: Option<Header<'a>>,

    // These hold lines back, in this order, before the searches get them.
    sorting: Sorting,
    /// The last lines, if they have one instant and may have happened in any order.
    tie: Vec<LogLine>,

    // These check the lines.
    /// The setup of `search`.
    setup: &'a TraceSetup<'a>,
    /// The main search. Its `findings` also take those of the reader, until `settle` reports them.
    search: Search<'a>,
    /// The search for the rules over several rows, if the main one takes each row alone.
    for_rules: Option<Search<'a>>,
    /// It finds timestamps that go back.
    chronology: Chronology<'a>,
    /// It finds overdue timers.
    timeline: Timeline<'a>,
    /// It finds messages that are overdue or wrongly delivered.
    messages: Messages<'a>,

    // These collect the result.
    /// The records from which options are proposed.
    sample: Sample,
    ignored_times: TimeWatch<'a>,
    keys: KeySpellings,
    coverage: LogCoverage,
    counter: Counter<'a>,
    /// The rows that are forgotten as soon as the findings of their lines are counted.
    absences: VecDeque<Absence>,
    /// For each command, true if some line has it.
    is_logged: Vec<bool>,
    traced: Traced,
}
