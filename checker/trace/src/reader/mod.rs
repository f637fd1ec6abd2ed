//! Reads a log to its end, hands its lines to the searches, and collects their findings.
//!
//! A line passes through three modules: `input` puts the oldest first, `decode` reads it, and `sequence` hands it to
//! the searches. Then `settle` explains the lines that can no longer be too early, and `finish` does what needs the
//! whole log.

mod decode;
mod doubts;
mod input;
mod sequence;

use crate::advice::{Sample, advise};
use crate::findings::Traced;
use crate::findings::claims::{Claims, LogCoverage};
use crate::findings::summary::Counter;
use crate::follow::LogFinding;
use crate::follow::chronology::Chronology;
use crate::follow::explain::Explainer;
use crate::follow::index::IndexPlans;
use crate::follow::judge::Judge;
use crate::follow::messages::{Messages, has_own_event};
use crate::follow::search::Search;
use crate::follow::standing::Doubt;
use crate::follow::timeline::Timeline;
use crate::follow::track::{SearchPurpose, TraceSetup};
use crate::line::{ClaimedBefore, LogLine, LogRecord, RowId, RowScope};
use crate::options::TraceOptions;
use crate::read::csv::Header;
use crate::read::envelope::LineReader;
use crate::read::mapping::Mapping;
use crate::read::reading::Reading;
use selvedge_engine::progress::Watch;
use selvedge_spec::ir::System;
use std::collections::{BTreeSet, VecDeque};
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
    let claims = Claims::new(system, options);
    let no_plans = IndexPlans::default();
    let mut plans = IndexPlans::default();
    let explainer = Explainer::new(system, &mut plans);
    let guard_indexes = 0..plans.len();
    let judge = Judge::new(system, &mut plans);

    // If no command relates rows, the lines of each row are ordered alone. Rules over several rows then need a
    // second search.
    let setup = |plans, purpose| TraceSetup::new(&explainer, &judge, plans, guard_indexes.clone(), options, purpose);
    let is_split = options.reordered > 0 && !explainer.relates_rows();
    let main =
        if is_split { setup(&no_plans, SearchPurpose::EachRow) } else { setup(&plans, SearchPurpose::Everything) };
    let for_rules =
        if is_split && judge.relating().next().is_some() { Some(setup(&plans, SearchPurpose::ForRules)) } else { None };
    // If rows are related, the lines of a tie are also tried row by row, as if no row knew of the others.
    let row_setup = TraceSetup::new(&explainer, &judge, &no_plans, 0..0, options, SearchPurpose::EachRow);
    let reads_other_rows = explainer.relates_rows() || judge.relating().next().is_some();

    let timeline = Timeline::new(system, options.is_complete(), mapping.tolerance.unwrap_or(0));
    let are_rows_related = reads_other_rows || timeline.relates_rows() || system.commands.iter().any(has_own_event);
    let reading = Reading::new(system, mapping);
    let mut reader = LogReader {
        setup: &main,
        search: Search::new(&main, reads_other_rows.then_some(&row_setup)),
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
        unsorted: Vec::new(),
        unplaced: BTreeSet::new(),
        traced: Traced::default(),
    };

    reader.read_all(log, watch, notify)?;
    Ok(conclude(reader, claims, reading))
}

/// Makes the result after the last line: the totals, the advice, and then the checklist, which depends on both.
fn conclude(mut reader: LogReader, claims: Claims, reading: Reading) -> Traced {
    let Reading { system, mapping, .. } = reading;
    let judge = reader.setup.judge;
    let options = reader.setup.options;
    reader.complete_coverage();
    let LogReader { mut traced, coverage, search, mut lines, header, sample, timeline, messages, counter, .. } = reader;
    let (last_rows, moves) = search.totals();
    traced.summary = counter.finish(&last_rows, &moves);
    if traced.read > 0 {
        header.iter().flat_map(Header::unread_columns).for_each(|column| lines.passed_over.note_key(column));
    }
    traced.summary.notes = lines.selection.idle_conditions();
    traced.summary.notes.extend(coverage.notes(system));
    // A service writes the wire format. The columns of any other source may have been misread.
    let may_need_options = header.is_some()
        || (traced.read > 0 && lines.is_export())
        || lines.style.has_bare_rows()
        || lines.style.is_keyless()
        || !mapping.columns.is_empty();
    if may_need_options || traced.is_of_another_system() || !traced.unreadable.is_empty() {
        advise(&sample, reading, options, &coverage, &mut traced);
    }

    let checklist = claims.conclude(&traced, &coverage, &judge.standings, &timeline, &messages);
    let skipped_world_rules = judge.rules.iter().any(|rule| judge.standings.get(rule.id).was_skipped);
    let has_overdue_message = !messages.overdue.is_empty();
    Traced { has_overdue_message, skipped_world_rules, checklist, passed_over: lines.passed_over, ..traced }
}

/// A row that a line has left absent.
struct Absence {
    line: u64,
    row: RowId,
}

/// The state of a check.
struct LogReader<'a> {
    setup: &'a TraceSetup<'a>,
    search: Search<'a>,
    /// The search for the rules over several rows, if the other one takes each row alone.
    for_rules: Option<Search<'a>>,
    mapping: &'a Mapping,
    lines: LineReader<'a>,
    header: Option<Header<'a>>,
    sample: Sample,
    chronology: Chronology<'a>,
    timeline: Timeline<'a>,
    messages: Messages<'a>,
    coverage: LogCoverage,
    counter: Counter<'a>,
    /// The rows that are forgotten as soon as the findings of their lines are counted.
    absences: VecDeque<Absence>,
    /// The last lines, if they have one instant and may have happened in any order.
    tie: Vec<LogLine>,
    /// The lines that wait for `--sort`.
    unsorted: Vec<LogLine>,
    /// The rows with a line that `--sort` cannot place.
    unplaced: BTreeSet<RowScope>,
    traced: Traced,
}

impl LogReader<'_> {
    /// Adds a valid line to the totals, and checks that its timestamp does not go back.
    fn count_line(&mut self, line: &LogLine) {
        self.traced.read += 1;
        self.coverage.changes +=
            u64::from(matches!(line.before, Some(ClaimedBefore::State(_) | ClaimedBefore::Row(_))));
        let problem = self.chronology.add(line);
        self.search.findings.extend(problem.map(|problem| LogFinding::Unchecked(line.number, problem)));

        if let LogRecord::Command(exchange) = &line.record {
            self.coverage.commands += 1;
            self.coverage.error_replies +=
                u64::from(exchange.reply.as_ref().is_some_and(|reply| reply.error.is_some()));
            self.coverage.without_reply += u64::from(exchange.reply.is_none() && !exchange.is_uncertain);
        } else {
            self.coverage.has_steps_without_command |= self.setup.max_steps(line.number) > 0;
            if self.coverage.has_steps_without_command {
                self.messages.lose_track(line.number);
            }
        }
    }

    /// Adds the facts that are known only after the last line.
    fn complete_coverage(&mut self) {
        let coverage = &mut self.coverage;
        coverage.unselected = self.lines.selection.excluded;
        coverage.assumptions = self.search.assumptions();
        coverage.lacks_creations = self.setup.lacks_creations.get();
        coverage.is_keyless = self.lines.style.is_keyless();
        coverage.has_exported_lines = self.lines.is_export();
        coverage.deviating_keys = self.counter.deviating_keys();

        let unsorted = self.counter.deviating_rows().filter(|row| self.chronology.is_unsorted(row)).count();
        coverage.needs_sorting = self.chronology.goes_back || unsorted > 0;
        coverage.deviates_only_unsorted = unsorted > 0 && unsorted == coverage.deviating_keys.len();
    }

    /// Counts the row of a line, or notes that the line has left it absent.
    fn count_row(&mut self, line: &LogLine) {
        let Some((entity, key)) = line.record.row(self.setup.system) else { return };
        let is_absent = match &line.record {
            LogRecord::Row(seen) => seen.row.is_none(),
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

    /// Explains the waiting lines up to this number, and reports the findings.
    fn settle(&mut self, last: u64, notify: &mut dyn FnMut(&LogFinding)) {
        let judge = self.setup.judge;
        self.search.settle(last);
        if let Some(search) = &mut self.for_rules {
            search.settle(last);
            // The main search reports on the lines. Here it only matters that a line was not decided, which leaves the
            // rules over several rows in doubt.
            for finding in search.findings.drain(..) {
                let LogFinding::Unchecked(line, _) = finding else { continue };
                judge.relating().for_each(|rule| judge.standings.mark_doubted(rule.id, line, Doubt::TooManyOrders));
            }
        }
        for mut finding in std::mem::take(&mut self.search.findings).into_iter().chain(judge.standings.take_news()) {
            if let LogFinding::Unexplained(line, deviation) = &finding
                && let Some(doubt) = self.doubt_about(deviation)
            {
                finding = LogFinding::Unchecked(*line, format!("not decided: {doubt}"));
            }
            notify(&finding);
            self.counter.add(&finding);
            self.traced.add(finding);
        }

        while let Some(Absence { row, .. }) = self.absences.pop_front_if(|absence| absence.line <= last) {
            self.counter.forget(&row);
            // In an export, an older line of the row may still follow.
            if self.tie.is_empty() {
                self.chronology.forget(row);
            }
        }
    }

    /// Settles all lines, reports the options that no line has used, and evaluates the rules on the last rows.
    fn finish(&mut self, last: u64, notify: &mut dyn FnMut(&LogFinding)) {
        self.settle(last, notify);
        if self.traced.read > 0 {
            let mut missing = self.mapping.missing_columns();
            if let Some(column) = &self.mapping.before
                && !self.lines.has_before
            {
                missing.push(format!("no line has a state or a row in the column `{column}`: correct `--before`"));
            }
            self.search.findings.extend(missing.into_iter().map(|words| LogFinding::Unchecked(last, words)));
        }

        self.setup.judge.grant_last_budget();
        // The last rows are those at the latest instant, whichever line was tried last.
        if self.setup.options.reordered > 0 {
            self.setup.judge.window.set(self.timeline.until_latest());
        }
        self.coverage.ends_within_step = self.setup.options.reordered == 0 && self.search.is_within_step();
        if let Some(instant) = self.timeline.last_true_instant() {
            self.search.judge_idle_rows(instant);
        }
        self.search.finish();
        if let Some(search) = &mut self.for_rules {
            search.finish();
            if search.is_cut() {
                search.judge_last_rows(&self.search, last);
            }
        }
        self.settle(last, notify);
    }
}
