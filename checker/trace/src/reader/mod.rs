//! Reads a log to its end, hands its lines to the searches, and collects their findings.
//!
//! A *search* follows the runs of the system that could have written the lines. To *settle* a line is to finish its
//! explanation and report its findings. With `--reordered N`, that waits for N further lines.
//!
//! This file has the state of the reader and its bookkeeping. The loop is `read_all`, in `input`. For each record:
//!
//! 1. `take_record` makes a line of it, which may be held back for sorting.
//! 2. `take_in_order` gets the line in its turn, and calls `count_line` and `note_hidden_steps`. It may hold the line
//!    in a *tie*: a run of lines with one instant, which may have happened in any order.
//! 3. `add_to_searches` hands on the line or its tie, and then calls `count_row`.
//! 4. `settle` reports the findings.
//!
//! | module | job |
//! |---|---|
//! | `setups` | decides which searches the log needs |
//! | `input` | gets the records, the oldest first |
//! | `decode` | makes a line of each |
//! | `sorting` | holds all lines back for `--sort` |
//! | `sequence` | hands the lines to the searches |
//! | `doubts` | withdraws an accusation that a misreading of the log would explain |
//! | `finish` | does what needs the whole log |

mod decode;
mod doubts;
mod finish;
mod input;
mod sequence;
mod setups;
mod sorting;

use crate::advice::Sample;
use crate::findings::Traced;
use crate::findings::counter::Counter;
use crate::findings::coverage::LogCoverage;
use crate::follow::LogFinding;
use crate::follow::chronology::Chronology;
use crate::follow::messages::{Messages, has_own_event};
use crate::follow::search::Search;
use crate::follow::standing::Doubt;
use crate::follow::timeline::Timeline;
use crate::follow::track::TraceSetup;
use crate::line::{ClaimedBefore, LogLine, LogRecord, RowId};
use crate::options::TraceOptions;
use crate::read::csv::Header;
use crate::read::envelope::LineReader;
use crate::read::mapping::Mapping;
use crate::read::reading::Reading;
use selvedge_engine::progress::Watch;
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
    let tools = Tools::new(system);
    // `for_tied_rows` is present if rows are related. With it, the search orders a tie row by row if it is too large.
    let Setups { main, for_rules, for_tied_rows } = tools.setups(options);
    let search = Search::new(&main, for_tied_rows.as_ref());

    // If the lines of one row can say something about another, all lines must be in one order of time.
    let timeline = Timeline::new(system, options, mapping.tolerance.unwrap_or(0));
    let are_rows_related =
        search.relates_rows() || timeline.relates_rows() || system.commands.iter().any(has_own_event);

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
        messages: Messages::new(system, options.is_complete() && !options.midway),
        coverage: LogCoverage::default(),
        counter: Counter::new(system, keeps_findings),
        absences: VecDeque::new(),
        tie: Vec::new(),
        sorting: Sorting::default(),
        traced: Traced::default(),
    };

    reader.read_all(log, watch, notify)?;
    Ok(finish::conclude(reader, reading))
}

/// A row that a line has left absent.
struct Absence {
    line: u64,
    row: RowId,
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
    coverage: LogCoverage,
    counter: Counter<'a>,
    /// The rows that are forgotten as soon as the findings of their lines are counted.
    absences: VecDeque<Absence>,
    traced: Traced,
}

impl LogReader<'_> {
    /// Adds a valid line to the totals, and checks that its timestamp does not go back.
    fn count_line(&mut self, line: &LogLine) {
        self.traced.read += 1;
        self.coverage.changes +=
            u64::from(matches!(line.before, Some(ClaimedBefore::State(_) | ClaimedBefore::Row(_))));
        let problem = self.chronology.add(line);
        self.search.findings.extend(problem.map(|problem| LogFinding::unchecked(line.number, problem)));

        if let LogRecord::Command(exchange) = &line.record {
            self.coverage.commands += 1;
            self.coverage.error_replies +=
                u64::from(exchange.reply.as_ref().is_some_and(|reply| reply.error.is_some()));
            self.coverage.without_reply += u64::from(exchange.reply.is_none() && !exchange.is_uncertain);
        }
    }

    /// Notes whether a valid line hides steps. A row either confirms the commands above it, or stands for steps that
    /// have no line. Such steps may have sent or received any message, so messages are not followed from then on.
    fn note_hidden_steps(&mut self, line: &LogLine) {
        if matches!(line.record, LogRecord::Command(_)) {
            return;
        }

        self.coverage.has_steps_without_command |= self.setup.max_steps(line.number) > 0;
        if self.coverage.has_steps_without_command {
            self.messages.lose_track(line.number);
        }
    }

    /// Counts the row of a line, if it exists. An absent row is queued to be forgotten instead, so that memory does not
    /// grow with deleted rows. That has to wait until the findings of its line are counted.
    fn count_row(&mut self, line: &LogLine) {
        let Some((entity, key)) = line.record.row(self.setup.system) else { return };
        let is_absent = match &line.record {
            LogRecord::Row(seen) => seen.row.is_none(),
            // Only the search knows what a command has left. With `--reordered`, it has not explained the line yet.
            _ => {
                self.setup.options.reordered == 0
                    && self.search.certain().is_some_and(|rows| rows.is_absent(entity, key))
            }
        };

        if is_absent {
            self.absences.push_back(Absence { line: line.number, row: (entity, key.clone()) });
        } else {
            self.counter.count_row((entity, key.clone()));
        }
    }

    /// Settles the lines up to this number, and reports all findings so far. Lines wait only with `--reordered`;
    /// without it, the number only says which absent rows can be forgotten.
    fn settle(&mut self, last: u64, notify: &mut dyn FnMut(&LogFinding)) {
        self.search.settle(last);
        self.settle_for_rules(last);
        self.report_findings(notify);
        self.forget_absent_rows(last);
    }

    fn settle_for_rules(&mut self, last: u64) {
        let Some(search) = &mut self.for_rules else { return };
        search.settle(last);

        // The main search reports on the lines. Here it only matters that a line was not decided, which leaves the
        // rules over several rows in doubt.
        let judge = self.setup.judge;
        for finding in search.findings.drain(..) {
            let LogFinding::Unchecked(line, _) = finding else { continue };
            judge.relating().for_each(|rule| judge.standings.mark_doubted(rule.id, line, Doubt::TooManyOrders));
        }
    }

    /// Passes the new findings about lines and rules to `notify`, and adds them to the result.
    fn report_findings(&mut self, notify: &mut dyn FnMut(&LogFinding)) {
        let judge = self.setup.judge;
        for mut finding in std::mem::take(&mut self.search.findings).into_iter().chain(judge.standings.take_news()) {
            if let LogFinding::Unexplained(line, deviation) = &finding
                && let Some(doubt) = self.doubt_about(deviation)
            {
                finding = LogFinding::unchecked(*line, format!("not decided: {doubt}"));
            }
            notify(&finding);
            self.counter.add(&finding);
            self.traced.add(finding);
        }
    }

    /// Frees the memory of the rows that the lines up to this number have left absent.
    fn forget_absent_rows(&mut self, last: u64) {
        while let Some(Absence { row, .. }) = self.absences.pop_front_if(|absence| absence.line <= last) {
            self.counter.forget(&row);

            // Lines wait in a tie if the log is an export, which may be unsorted: the deletion of a row at 10:05 may be
            // followed by its line of 10:00. To notice that, the row's last instant is kept for good.
            let may_be_unsorted = !self.tie.is_empty();
            if !may_be_unsorted {
                self.chronology.forget(row);
            }
        }
    }
}
