//! Lists what the check of a log has to establish, and records a finding for each entry.
//!
//! An entry is *left out* if such a log cannot show it, and *not examined* if something kept the check from deciding it.
//! For example, an `eventually` rule is left out. After an interruption, a rule that no line broke is not examined.
//!
//! The order of the cases in each `match` matters. A refutation stands even if the log was not read to its end, so it
//! comes first. An entry is established last, and only through [`WholeLog`].

use super::Traced;
use super::evidence::WholeLog;
use super::rule_gaps::RuleGap;
use crate::follow::judge::RuleSubject;
use crate::follow::knowledge::has_first_rows;
use crate::follow::messages::{Messages, has_own_event};
use crate::follow::standing::{Standing, Standings};
use crate::follow::timeline::{Timeline, Tolerance};
use crate::follow::track::assumptions::Assumptions;
use crate::options::TraceOptions;
use crate::read::flaw::Cause;
use selvedge_engine::checklist::{Checklist, EntryId, Finding};
use selvedge_engine::support::numbers::{grouped, plural};
use selvedge_spec::ir::{CommandId, Rule, RuleKind, System};

/// The facts about a log that limit what it can show.
#[derive(Default)]
#[expect(clippy::struct_excessive_bools, reason = "they are independent facts about a log")]
pub(crate) struct LogCoverage {
    pub(crate) commands: u64,
    /// The number of commands that lack a reply, without those of unknown effect.
    pub(crate) without_reply: u64,
    /// The number of commands whose reply is a rejection.
    pub(crate) error_replies: u64,
    /// The reported explanation's assumptions beyond the log: that commands without a reply were `rejected`, that lines
    /// with one instant were `reordered`, or that a machine was new at its first command.
    pub(crate) assumptions: Assumptions,
    /// True if lines without a key were read as those of one machine.
    pub(crate) is_keyless: bool,
    /// True unless the lines have the form in which a service writes them.
    pub(crate) has_exported_lines: bool,
    /// The keys of the rows that are unexplained or break a rule.
    pub(crate) deviating_keys: Vec<String>,
    /// True if sorting the lines may change some finding.
    pub(crate) needs_sorting: bool,
    /// True if sorting may change the findings of every row that deviates.
    pub(crate) deviates_only_unsorted: bool,
    /// The number of lines that `--where` has not selected.
    pub(crate) unselected: u64,
    /// True if a `row` or `deleted` line may stand for a step.
    pub(crate) has_steps_without_command: bool,
    /// True if the last step lacks the lines of some rows that it changed.
    pub(crate) ends_within_step: bool,
    /// The number of the first line that has no record.
    pub(crate) first_ordinary: Option<u64>,
    /// The number of lines with a state before their change.
    pub(crate) changes: u64,
    /// True if `--before` gives an initial state to a row that no line has created.
    pub(crate) lacks_creations: bool,
    /// The reason why the log was not read to its end.
    pub(crate) stop: Option<String>,
}

impl LogCoverage {
    /// Says in which ways the log was not taken literally.
    pub(crate) fn notes(&self, system: &System) -> Vec<String> {
        let mut notes = Vec::new();
        if self.is_keyless {
            let key = &system.entities[0].key.name;
            notes.push(format!(
                "the log has no key, so it is read as one machine: if it has several, add `--column {key}=COLUMN`"
            ));
        }
        if let Some(first) = self.assumptions.reordered.first {
            let places = plural(self.assumptions.reordered.count, "place");
            notes.push(format!(
                "lines with equal instants were reordered in {places}, first at line {first}: if the log has their true order, add `--ties ordered`"
            ));
        }
        notes
    }
}

/// The entries of the checklist. The first is about the lines.
pub(crate) struct Claims<'a> {
    system: &'a System,
    options: TraceOptions,
    list: Checklist,
    lines_entry: EntryId,
    /// The rules with their positions in the declaration.
    rules: Vec<(usize, EntryId)>,
}

impl<'a> Claims<'a> {
    pub(crate) fn new(system: &'a System, options: TraceOptions) -> Self {
        let mut list = Checklist::default();
        let lines_entry = list.add("the lines");

        let rules = system.rules.iter().enumerate().filter(|(_, rule)| is_demand(rule));
        let rules = rules.map(|(id, rule)| (id, list.add(format!("rule `{}`", rule.name)))).collect();
        for rule in system.outside_rules().filter(|rule| is_demand(rule)) {
            let entry = list.add(format!("rule `{}`", rule.name));
            list.record(entry, left_out("a log of the service shows nothing outside it"));
        }
        Self { system, options, list, lines_entry, rules }
    }

    /// Records a finding for each entry. It also adds the entries for delays, messages, and what the log leaves out.
    pub(crate) fn conclude(
        mut self,
        traced: &Traced,
        coverage: &LogCoverage,
        standings: &Standings,
        timeline: &Timeline,
        messages: &Messages,
    ) -> Checklist {
        let whole = WholeLog::of(traced, coverage);
        self.list.record(self.lines_entry, finding_for_lines(traced, coverage, &whole));
        for (id, entry) in std::mem::take(&mut self.rules) {
            let rule = &self.system.rules[id];
            let finding = match (RuleSubject::of(rule), standings.get(id), &whole) {
                (None, ..) if rule.kind == RuleKind::Eventually => {
                    left_out("a log ends, so it cannot break `eventually`")
                }
                (None, ..) => left_out("a log does not show `basis`"),
                (_, Standing { broken: Some(line), .. }, _) => Finding::Refuted { example: format!("line {line}") },
                (_, Standing { doubt: Some((line, doubt)), .. }, _) => {
                    Finding::NotExamined { cause: doubt.words(line) }
                }
                (.., Err(finding)) => finding.clone(),
                (Some(subject), standing, Ok(log)) => self.finding_for_rule(*log, subject, standing, traced, coverage),
            };
            self.list.record(entry, finding);
        }

        self.add_delays(&whole, traced, coverage, timeline, messages);
        if self.system.commands.iter().any(has_own_event) {
            let finding = match (&messages.misdelivery, &whole) {
                (Some(words), _) => Finding::Refuted { example: words.clone() },
                (_, Err(finding)) => finding.clone(),
                (_, Ok(log)) => self.finding_for_order(*log, coverage, messages),
            };
            let entry = self.list.add("the order of the messages");
            self.list.record(entry, finding);
        }

        self.add_left_out(traced, coverage);
        self.list
    }

    /// Adds an entry for each timer, and for each message that has a delay.
    fn add_delays(
        &mut self,
        whole: &Result<WholeLog, Finding>,
        traced: &Traced,
        coverage: &LogCoverage,
        timeline: &Timeline,
        messages: &Messages,
    ) {
        for (index, command) in self.system.commands.iter().enumerate() {
            let id = CommandId(index);
            // Most messages have no delay, and then there is nothing to claim.
            if command.due.is_none() && Tolerance::of(self.system, id).is_none() {
                continue;
            }
            let finding = match (timeline.overdue.get(&id).or(messages.overdue.get(&id)), whole) {
                (Some(words), _) => Finding::Refuted { example: words.clone() },
                (_, Err(finding)) => finding.clone(),
                (_, Ok(log)) => self.finding_for_delay(*log, id, traced, coverage, timeline, messages),
            };
            let entry = self.list.add(format!("the delay of `{}`", command.name));
            self.list.record(entry, finding);
        }
    }

    /// Adds an entry for each part of a run that the log does not show.
    fn add_left_out(&mut self, traced: &Traced, coverage: &LogCoverage) {
        if coverage.without_reply > 0 {
            let mut cause = if coverage.without_reply == coverage.commands {
                "no command has a `reply`".to_owned()
            } else {
                format!(
                    "{} of {} have no `reply`",
                    grouped(coverage.without_reply),
                    plural(coverage.commands, "command")
                )
            };
            if let Some(first) = coverage.assumptions.rejected.first {
                let count = grouped(coverage.assumptions.rejected.count);
                cause += &format!(
                    "; the declaration rejects {count}, first in line {first}: if all took place, add `--succeeded`"
                );
            }
            let entry = self.list.add("the replies");
            self.list.record(entry, Finding::LeftOut { cause });
        }
        if coverage.lacks_creations || coverage.assumptions.has_started_machine {
            let entry = self.list.add("the creations");
            self.list.record(entry, left_out("the first line of a row begins in an initial state"));
        }
        if coverage.ends_within_step {
            let entry = self.list.add("the last step");
            self.list.record(entry, left_out("it changes further rows, and the log ends before their lines"));
        }
        if let Some(first) = coverage.first_ordinary {
            let lines = plural(traced.ordinary, "line");
            let mut cause = format!("no record was found in {lines}, the first of which is line {first}");
            if coverage.unselected > 0 {
                cause += &format!("; `--where` excludes {} of them", grouped(coverage.unselected));
            }
            let entry = self.list.add("the other lines");
            self.list.record(entry, Finding::LeftOut { cause });
        }
    }

    /// The finding for the messages of the outbox, if no delivery was found out of turn.
    fn finding_for_order(&self, log: WholeLog, coverage: &LogCoverage, messages: &Messages) -> Finding {
        if !self.options.is_complete() || self.options.midway {
            return left_out("the log may lack steps, or have them in another order");
        }
        if coverage.has_steps_without_command {
            return left_out("`row` lines show no messages");
        }

        match messages.gap_in_order() {
            Some(cause) => Finding::LeftOut { cause },
            None => log.establishes("each delivery comes once, in the order of its row"),
        }
    }

    /// The finding for a command none of whose timers or messages was found overdue.
    ///
    /// That establishes its delay only if an overdue one would have been found. So there must be a delay, each step
    /// must have a readable line with its command, and the check must know since when each timer or message waits.
    fn finding_for_delay(
        &self,
        log: WholeLog,
        id: CommandId,
        traced: &Traced,
        coverage: &LogCoverage,
        timeline: &Timeline,
        messages: &Messages,
    ) -> Finding {
        if Tolerance::of(self.system, id).is_none() {
            return left_out("no bound states a `delay`");
        }
        if !self.options.is_complete() {
            return left_out("the log may lack steps, or have them in another order");
        }
        if !traced.unreadable.is_empty() {
            return Finding::NotExamined { cause: "some lines could not be checked".to_owned() };
        }

        let command = self.system.command(id);
        let has_row_lines = coverage.commands < traced.read;
        let outcomes = self.system.commands.iter().flat_map(|command| &command.outcomes);
        let is_changed_by_also = outcomes.flat_map(|outcome| &outcome.also).any(|also| also.entity() == command.entity);
        // A timer starts from a known row, at a line that addresses it. It may be missed if an `also` sets it, if its
        // row is older than the log, or if a line has left its row unknown, which `timeline.unknown` records.
        let has_unknown_rows =
            self.options.midway || timeline.unknown.is_some() || has_first_rows(self.system, command.entity);
        // A command with `from` is sent by a message. Any other is a timer.
        let cause_to_leave_out = match &command.from {
            Some(from) if from.event.is_none() => Some("a log does not show when another system emits an event".into()),
            Some(_) if self.options.midway => Some("messages from before the log may hold others back".into()),
            Some(_) if has_row_lines => Some("`row` lines show no messages".into()),
            Some(_) => messages.gap(id),
            None if has_row_lines => Some("`row` lines show only the timers that are still overdue at them".into()),
            None if is_changed_by_also || has_unknown_rows => {
                Some("evaluated only for known rows that a line addresses".into())
            }
            None => None,
        };
        match cause_to_leave_out {
            Some(cause) => Finding::LeftOut { cause },
            None => log.establishes("until the last line"),
        }
    }

    /// The finding for a rule that no line breaks.
    fn finding_for_rule(
        &self,
        log: WholeLog,
        subject: RuleSubject,
        standing: Standing,
        traced: &Traced,
        coverage: &LogCoverage,
    ) -> Finding {
        if let Some(gap) =
            RuleGap::of(self.system, &self.options, subject, standing, coverage.has_steps_without_command)
        {
            return gap.finding();
        }

        let explained = if traced.unexplained.is_none() && traced.unreadable.is_empty() { "" } else { "explained " };
        let parts = if matches!(subject, RuleSubject::Step(_)) { "steps" } else { "rows" };
        let is_reordered = self.options.reordered > 0 || coverage.assumptions.reordered.count > 0;
        let order = if is_reordered { ", in an order that explains them" } else { "" };
        log.establishes(&format!("for the {parts} that the {explained}lines show{order}"))
    }
}

/// The finding for the entry about the lines.
fn finding_for_lines(traced: &Traced, coverage: &LogCoverage, whole: &Result<WholeLog, Finding>) -> Finding {
    if let Some((line, _)) = &traced.unexplained {
        return Finding::Refuted { example: format!("line {line} is unexplained") };
    }

    match whole {
        Err(finding @ Finding::NotExamined { .. }) => finding.clone(),
        // Any other error of `whole` calls the log vacuous. The next three cases say more exactly what is wrong.
        _ if traced.lines == 0 => Finding::Vacuous { cause: "the log is empty".to_owned() },
        _ if traced.read == 0 => Finding::NotExamined { cause: why_no_line_is_valid(traced, coverage) },
        _ if !traced.unreadable.is_empty() => {
            Finding::NotExamined { cause: "some lines could not be checked, and the others are explained".to_owned() }
        }
        Err(finding) => finding.clone(),
        Ok(log) if traced.summary.rows == traced.read && coverage.changes == 0 => {
            log.establishes("every line is explained, but no row has two steps")
        }
        Ok(log) => log.establishes("every line is explained"),
    }
}

fn why_no_line_is_valid(traced: &Traced, coverage: &LogCoverage) -> String {
    let advice = traced.summary.advice.as_ref();
    let Some((_, problem)) = traced.unreadable.first() else {
        if coverage.unselected > 0 {
            return "`--where` selects no line with a record".to_owned();
        }
        let format = advice.map(|advice| advice.format).unwrap_or_default();
        return format!("no line has a record: {}", format.remedy());
    };

    if advice.is_some_and(|advice| !advice.options.is_empty()) {
        return "no line is valid with these options".to_owned();
    }
    match &traced.summary.first_cause {
        Some(Cause::AmbiguousDate) => "no line is valid without `--date-order`".to_owned(),
        Some(Cause::MissingField(field)) => format!(
            "no line is valid without `{field}`: add `--column {field}=COLUMN`, or check a copy of the declaration that lacks it"
        ),
        Some(Cause::Mismatch) => "no line is valid: is it the log of another system?".to_owned(),
        Some(Cause::Other) | None => format!("no line is valid: {problem}"),
    }
}

fn left_out(cause: &str) -> Finding {
    Finding::LeftOut { cause: cause.to_owned() }
}

/// Returns false for `reach` and `hazard`, which demand nothing of a run.
fn is_demand(rule: &Rule) -> bool {
    !matches!(rule.kind, RuleKind::Reach | RuleKind::Hazard)
}
