//! Lists what the check of a log has to establish, and records a finding for each entry.
//!
//! An entry is *left out* if such a log cannot show it, and *incomplete* if something kept the check from deciding it.
//! For example, an `eventually` rule is left out. After an interruption, a rule that no line broke is incomplete.
//!
//! The order of the cases matters. A refutation stands even if the log was not read to its end, so it
//! comes first. An entry is established last, and only through [`WholeLog`].

use super::Traced;
use super::coverage::LogCoverage;
use super::evidence::WholeLog;
use super::lines_entry::finding_for_lines;
use super::rule_gaps::rule_gap;
use crate::follow::judge::RuleSubject;
use crate::follow::knowledge::has_first_rows;
use crate::follow::messages::{Messages, has_own_event};
use crate::follow::standing::{Standing, Standings};
use crate::follow::timeline::{Timeline, Tolerance};
use crate::options::TraceOptions;
use selvedge_engine::__private::support::numbers::{grouped, plural};
use selvedge_report::checklist::{Checklist, EntryId, Finding};
use selvedge_spec::ir::{CommandId, EntityId, Rule, RuleKind, System};

/// `Ok` if the whole log was checked, so that an entry without a violation holds. Otherwise such an entry gets the
/// finding in `Err`, such as *incomplete* after an interruption.
type WholeLogOrFinding = Result<WholeLog, Finding>;

/// The checklist before the log is read. It has every rule already, so that a forgotten one cannot pass.
pub(crate) struct Claims {
    list: Checklist,
    lines_entry: EntryId,
    /// The rules with their positions in the declaration.
    rules: Vec<(usize, EntryId)>,
}

impl Claims {
    pub(crate) fn new(system: &System) -> Self {
        let mut list = Checklist::default();
        let lines_entry = list.add("the lines");

        let rules = system.rules.iter().enumerate().filter(|(_, rule)| is_demand(rule));
        let rules = rules.map(|(id, rule)| (id, list.add(format!("rule `{}`", rule.name)))).collect();
        for rule in system.outside_rules().filter(|rule| is_demand(rule)) {
            let finding = left_out("a log of the service shows nothing outside it");
            add_entry(&mut list, format!("rule `{}`", rule.name), finding);
        }
        Self { list, lines_entry, rules }
    }

    /// Records a finding for each entry. It also adds the entries for delays, messages, and what the log leaves out.
    pub(crate) fn conclude(self, log: &CheckedLog) -> Checklist {
        let Self { mut list, lines_entry, rules } = self;
        let whole = WholeLog::of(log.traced, log.coverage);
        list.record(lines_entry, finding_for_lines(log.traced, log.coverage, &whole));
        for (id, entry) in rules {
            list.record(entry, log.finding_for_rule(id, &whole));
        }

        log.add_delays(&mut list, &whole);
        log.add_order_of_messages(&mut list, &whole);
        log.add_left_out(&mut list);
        list
    }
}

/// All that the check has learnt of a log.
pub(crate) struct CheckedLog<'a> {
    pub(crate) system: &'a System,
    pub(crate) options: TraceOptions,
    pub(crate) traced: &'a Traced,
    pub(crate) coverage: &'a LogCoverage,
    pub(crate) standings: &'a Standings<'a>,
    pub(crate) timeline: &'a Timeline<'a>,
    pub(crate) messages: &'a Messages<'a>,
}

impl CheckedLog<'_> {
    fn finding_for_rule(&self, id: usize, whole: &WholeLogOrFinding) -> Finding {
        let rule = &self.system.rules[id];
        let standing = self.standings.get(id);
        // The subject is what the rule is evaluated on: each row, each step, or the world. A log cannot break a rule
        // that has none.
        let Some(subject) = RuleSubject::of(rule) else {
            let is_eventually = rule.kind == RuleKind::Eventually;
            return left_out(if is_eventually {
                "a log ends, so it cannot break `eventually`"
            } else {
                "a log does not show `basis`"
            });
        };
        if let Some(line) = standing.broken {
            return Finding::Refuted { example: format!("line {line}") };
        }
        if let Some((line, doubt)) = standing.doubt {
            return Finding::NotExamined { cause: doubt.words(line) };
        }

        match whole {
            Err(finding) => finding.clone(),
            Ok(log) => self.finding_for_unbroken_rule(*log, subject, standing),
        }
    }

    fn finding_for_unbroken_rule(&self, log: WholeLog, subject: RuleSubject, standing: Standing) -> Finding {
        let Self { system, options, traced, coverage, .. } = self;
        if let Some(finding) = rule_gap(system, options, subject, standing, coverage.has_steps_without_command) {
            return finding;
        }

        let explained = if traced.unexplained.is_none() && traced.unreadable.is_empty() { "" } else { "explained " };
        let parts = if matches!(subject, RuleSubject::Step(_)) { "steps" } else { "rows" };
        let is_reordered = options.reordered > 0 || coverage.assumptions.reordered.count > 0;
        let order = if is_reordered { ", in an order that explains them" } else { "" };
        log.establishes(&format!("for the {parts} that the {explained}lines show{order}"))
    }

    /// Adds an entry for each timer, and for each message that has a delay.
    fn add_delays(&self, list: &mut Checklist, whole: &WholeLogOrFinding) {
        for (index, command) in self.system.commands.iter().enumerate() {
            let id = CommandId(index);
            // Most messages have no delay, and then there is nothing to claim.
            if command.due.is_none() && Tolerance::of(self.system, id).is_none() {
                continue;
            }

            let finding = match (self.timeline.overdue.get(&id).or(self.messages.overdue.get(&id)), whole) {
                (Some(words), _) => Finding::Refuted { example: words.clone() },
                (None, Err(finding)) => finding.clone(),
                (None, Ok(log)) => self.finding_for_delay(*log, id),
            };
            add_entry(list, format!("the delay of `{}`", command.name), finding);
        }
    }

    /// The finding for a command none of whose timers or messages was found overdue.
    ///
    /// That establishes its delay only if an overdue one would have been found. So there must be a delay, each step
    /// must have a readable line with its command, and the check must know since when each timer or message waits.
    fn finding_for_delay(&self, log: WholeLog, id: CommandId) -> Finding {
        if Tolerance::of(self.system, id).is_none() {
            return left_out("no bound states a `delay`");
        }
        if !self.options.is_complete() {
            return left_out("the log may lack steps, or have them in another order");
        }
        if !self.traced.unreadable.is_empty() {
            return Finding::NotExamined { cause: "some lines could not be checked".to_owned() };
        }

        let command = self.system.command(id);
        let is_sent_by_message = command.from.is_some();
        let gap = if is_sent_by_message { self.gap_in_messages(id) } else { self.gap_in_timers(command.entity) };
        match gap {
            Some(cause) => Finding::LeftOut { cause },
            None => log.establishes("until the last line"),
        }
    }

    /// Says why an overdue message with this command may have been missed, if that is so.
    fn gap_in_messages(&self, id: CommandId) -> Option<String> {
        if !has_own_event(self.system.command(id)) {
            Some("a log does not show when another system emits an event".to_owned())
        } else if self.options.midway {
            Some("messages from before the log may hold others back".to_owned())
        } else if self.has_row_lines() {
            Some("`row` lines show no messages".to_owned())
        } else {
            self.messages.gap_in_delay(id)
        }
    }

    /// Says why an overdue timer of this entity may have been missed, if that is so.
    fn gap_in_timers(&self, entity: EntityId) -> Option<String> {
        if self.has_row_lines() {
            return Some("`row` lines show only the timers that are still overdue at them".to_owned());
        }

        // A timer starts from a known row, at a line that addresses it.
        let outcomes = self.system.commands.iter().flat_map(|command| &command.outcomes);
        let is_changed_by_also = outcomes.flat_map(|outcome| &outcome.also).any(|also| also.entity() == entity);
        let has_rows_older_than_log = self.options.midway || has_first_rows(self.system, entity);
        let has_met_unknown_row = self.timeline.unknown.is_some();
        if is_changed_by_also || has_rows_older_than_log || has_met_unknown_row {
            return Some("evaluated only for known rows that a line addresses".to_owned());
        }
        None
    }

    /// Returns true if some line shows a row instead of a command. `has_steps_without_command` is narrower: it ignores
    /// the lines that only confirm the commands above them.
    fn has_row_lines(&self) -> bool {
        self.coverage.commands < self.traced.read
    }

    fn add_order_of_messages(&self, list: &mut Checklist, whole: &WholeLogOrFinding) {
        if !self.system.commands.iter().any(has_own_event) {
            return;
        }

        let finding = match (&self.messages.misdelivery, whole) {
            (Some(words), _) => Finding::Refuted { example: words.clone() },
            (None, Err(finding)) => finding.clone(),
            (None, Ok(log)) => self.finding_for_order(*log),
        };
        add_entry(list, "the order of the messages", finding);
    }

    /// The finding for the messages of the outbox, if no delivery was found out of turn.
    fn finding_for_order(&self, log: WholeLog) -> Finding {
        if !self.options.is_complete() || self.options.midway {
            return left_out("the log may lack steps, or have them in another order");
        }
        // A line that only confirms a command cannot hide a delivery, so not every `row` line matters here.
        if self.coverage.has_steps_without_command {
            return left_out("`row` lines show no messages");
        }

        match self.messages.gap_in_order() {
            Some(cause) => Finding::LeftOut { cause },
            None => log.establishes("each delivery comes once, in the order of its row"),
        }
    }

    /// Adds an entry for each part of a run that the log does not show.
    fn add_left_out(&self, list: &mut Checklist) {
        let coverage = self.coverage;
        if coverage.without_reply > 0 {
            add_entry(list, "the replies", left_out(&missing_replies(coverage)));
        }
        if coverage.lacks_creations || coverage.assumptions.has_started_machine {
            add_entry(list, "the creations", left_out("the first line of a row begins in an initial state"));
        }
        if coverage.ends_within_step {
            add_entry(list, "the last step", left_out("it changes further rows, and the log ends before their lines"));
        }
        if let Some(first) = coverage.first_ordinary {
            let lines = plural(self.traced.ordinary, "line");
            let mut cause = format!("no record was found in {lines}, the first of which is line {first}");
            if coverage.unselected > 0 {
                cause += &format!("; `--where` excludes {} of them", grouped(coverage.unselected));
            }
            add_entry(list, "the other lines", Finding::LeftOut { cause });
        }
    }
}

fn missing_replies(coverage: &LogCoverage) -> String {
    if coverage.without_reply == coverage.commands {
        return "no command has a `reply`".to_owned();
    }
    format!("{} of {} have no `reply`", grouped(coverage.without_reply), plural(coverage.commands, "command"))
}

fn add_entry(list: &mut Checklist, subject: impl Into<String>, finding: Finding) {
    let entry = list.add(subject);
    list.record(entry, finding);
}

fn left_out(cause: &str) -> Finding {
    Finding::LeftOut { cause: cause.to_owned() }
}

/// Returns false for `reach` and `hazard`, which demand nothing of a run.
fn is_demand(rule: &Rule) -> bool {
    !matches!(rule.kind, RuleKind::Reach | RuleKind::Hazard)
}
