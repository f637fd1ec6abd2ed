//! Reads a log to its end, hands its lines to the searches, and collects their findings.

use super::claims::{Claims, Coverage};
use super::csv::Header;
use super::envelope::{self, LineReader};
use super::explain::Explainer;
use super::index::IndexPlans;
use super::judge::Judge;
use super::line::{LogLine, LogRecord};
use super::messages::Messages;
use super::records::{self, LONGEST, RecordEnd};
use super::search::Search;
use super::standing::Doubt;
use super::symbolic::Window;
use super::timeline::Timeline;
use super::track::{Searched, TraceSetup};
use super::{LineDefaults, LogFinding, TraceOptions, Traced};
use selvedge_engine::progress::Watch;
use selvedge_spec::ir::System;
use std::io::{self, BufRead};
use std::rc::Rc;

/// Like [`trace`](super::trace), and calls `notify` with each finding as soon as it is certain. After an interruption of
/// `watch`, no further line is checked, and the result says so.
pub(crate) fn trace_live(
    system: &System,
    log: &mut dyn BufRead,
    (options, defaults): (TraceOptions, LineDefaults<'_>),
    watch: &Watch,
    notify: &mut dyn FnMut(&LogFinding),
) -> io::Result<Traced> {
    let claims = Claims::new(system, options);
    let no_plans = IndexPlans::default();
    let mut plans = IndexPlans::default();
    let explainer = Explainer::new(system, &mut plans);
    let guard_indexes = 0..plans.len();
    let judge = Judge::new(system, &mut plans);
    let setup =
        |plans, searched| TraceSetup::new((&explainer, &judge), (plans, guard_indexes.clone()), options, searched);
    let is_split = options.reordered > 0 && !explainer.relates.contains(&true);
    let main = if is_split { setup(&no_plans, Searched::EachRow) } else { setup(&plans, Searched::Everything) };
    let for_rules = (is_split && judge.relating().next().is_some()).then(|| setup(&plans, Searched::ForRules));
    let mut reader = LogReader {
        setup: &main,
        search: Search::new(&main),
        for_rules: for_rules.as_ref().map(Search::new),
        lines: LineReader::new(system, defaults),
        header: None,
        latest: None,
        timeline: Timeline::new(system, options.is_complete()),
        messages: Messages::new(system, options.is_complete() && !options.midway),
        coverage: Coverage::default(),
        traced: Traced::default(),
    };
    let mut last = 0;
    let read = records::read(log, &mut |bytes, end| {
        if watch.is_interrupted() {
            return;
        }
        last += 1;
        if end == RecordEnd::TooLong || !bytes.trim_ascii().is_empty() {
            reader.record(last, bytes, end);
        }
        reader.settle(last.saturating_sub(options.reordered), notify);
    });
    // An interruption cuts compressed data, which is no fault of the log.
    if watch.is_interrupted() {
        // The lines that wait may depend on lines that were not read.
        reader.coverage.interrupted_after = Some(last.saturating_sub(options.reordered));
    } else {
        read?;
        reader.finish(last, notify);
    }
    let LogReader { traced, coverage, lines, timeline, messages, .. } = reader;
    let checklist = claims.conclude(&traced, &coverage, &judge.standings, &timeline, &messages);
    let skipped_world_rules = judge.rules.iter().any(|rule| judge.standings.get(rule.id).was_skipped);
    let has_overdue_message = !messages.overdue.is_empty();
    Ok(Traced { has_overdue_message, skipped_world_rules, checklist, passed_over: lines.passed_over, ..traced })
}

/// The state of a check.
struct LogReader<'a> {
    setup: &'a TraceSetup<'a>,
    search: Search<'a>,
    /// The search for the rules over several rows, if the other one takes each row alone.
    for_rules: Option<Search<'a>>,
    lines: LineReader<'a>,
    header: Option<Header>,
    latest: Option<jiff::Timestamp>,
    timeline: Timeline<'a>,
    messages: Messages<'a>,
    coverage: Coverage,
    traced: Traced,
}

impl LogReader<'_> {
    fn record(&mut self, number: u64, bytes: &[u8], end: RecordEnd) {
        let system = self.setup.system;
        if end == RecordEnd::Header {
            self.header = Header::of(bytes);
            return;
        }
        self.traced.lines += 1;
        let problem = match (end, self.read(number, bytes)) {
            (RecordEnd::TooLong, _) => format!("it is longer than {LONGEST} bytes"),
            (_, Ok(Some(mut line))) => {
                self.count(&line);
                if !self.timeline.place(&mut line) {
                    let problem = "it has no `at`, and the declaration reads `now`".to_owned();
                    self.search.findings.push(LogFinding::Unchecked(number, problem));
                }
                return self.add(line);
            }
            (_, Ok(None)) => {
                self.traced.ordinary += 1;
                self.coverage.first_ordinary.get_or_insert(number);
                return;
            }
            (RecordEnd::Whole | RecordEnd::Header, Err(problem)) => problem,
            (RecordEnd::Cut, Err(problem)) => format!("the log ends in the middle of a line: {problem}"),
        };
        self.search.findings.push(LogFinding::Unchecked(number, problem));
        let record = LogRecord::Unreadable(envelope::row_of(system, bytes));
        self.add(LogLine { number, record, at: None, window: Window::default(), waited_until: None });
    }

    fn read(&mut self, number: u64, bytes: &[u8]) -> Result<Option<LogLine>, String> {
        let text =
            str::from_utf8(bytes).map_err(|error| format!("it is not UTF-8 after {} bytes", error.valid_up_to()))?;
        let Some(header) = &self.header else { return self.lines.read(number, text) };
        let object = header.object(self.lines.system, self.lines.defaults.entity, text)?;
        let line = self.lines.read(number, &object)?;
        line.map(Some).ok_or_else(|| "the header has no column for the key of a row".to_owned())
    }

    fn count(&mut self, line: &LogLine) {
        self.traced.read += 1;
        self.check_timestamp(line);
        if let LogRecord::Command(exchange) = &line.record {
            self.coverage.commands += 1;
            self.coverage.without_reply += u64::from(exchange.reply.is_none() && !exchange.is_uncertain);
        } else {
            self.coverage.has_steps_without_command |= self.setup.most_steps(line.number) > 0;
            if self.coverage.has_steps_without_command {
                self.messages.lose_track(line.number);
            }
        }
    }

    fn add(&mut self, line: LogLine) {
        let line = Rc::new(line);
        let mut overdue = self.timeline.before(&line, self.search.certain());
        overdue.extend(self.messages.before(&line));
        self.search.add(&line);
        overdue.extend(self.messages.after(&line, self.search.certain()));
        overdue.extend(self.timeline.after(&line, self.search.certain()));
        self.search.findings.extend(overdue.into_iter().map(LogFinding::Overdue));
        self.search.findings.extend(self.messages.take_misdelivery().map(LogFinding::Misdelivered));
        self.for_rules.iter_mut().for_each(|search| search.add(&line));
    }

    /// Explains the waiting lines up to this number, and reports the findings.
    fn settle(&mut self, last: u64, notify: &mut dyn FnMut(&LogFinding)) {
        let judge = self.setup.judge;
        self.search.settle(last);
        if let Some(search) = &mut self.for_rules {
            search.settle(last);
            // The other search judges the lines. But an order in which a line does not fit proves nothing about rules.
            for finding in search.findings.drain(..) {
                let LogFinding::Unchecked(line, _) = finding else { continue };
                judge.relating().for_each(|rule| judge.standings.doubt(rule.id, line, Doubt::TooManyOrders));
            }
        }
        for finding in self.search.findings.drain(..).chain(judge.standings.take_news()) {
            notify(&finding);
            self.traced.add(finding);
        }
    }

    fn finish(&mut self, last: u64, notify: &mut dyn FnMut(&LogFinding)) {
        self.settle(last, notify);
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

    /// Reports a timestamp that is earlier than one before it.
    fn check_timestamp(&mut self, line: &LogLine) {
        let Some(at) = line.at.filter(|_| self.setup.options.reordered == 0) else { return };
        match self.latest {
            Some(latest) if at < latest => {
                let problem = format!(
                    "its timestamp {at} is earlier than {latest}, that of a previous line; `--reordered` allows that"
                );
                self.search.findings.push(LogFinding::Unchecked(line.number, problem));
            }
            _ => self.latest = Some(at),
        }
    }
}
