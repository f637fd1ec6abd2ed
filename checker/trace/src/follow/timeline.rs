//! Gives each line its *window*, the instants at which its step may have read the clock, and finds overdue timers.
//! For each line, the reader calls `place`, then `before` with the old rows, and then `after` with the new rows.
//!
//! A timestamp is inexact in three ways. The clock of an actor may be wrong by its *skew*. A line may be written after
//! its step, by up to its *lag*. A date without a time stands for a whole day, whose length is the *span* of the line
//! and counts as a part of its lag.
//!
//! All instants are milliseconds. The *limit* of a timer is the last instant at which the bounds allow it to fire.
//! Clocks can be wrong, so a timer is overdue only if its limit is before the earliest true instant of a line.
//!
//! For example, a timer is due at 10:00, with a `delay` of one minute and a `skew` of 5 seconds. Its limit is 10:01:05.
//! A command of the same actor with the timestamp 10:01:08 may have run at 10:01:03, so it proves nothing. One with
//! 10:01:11 shows that the timer is overdue.

use super::knowledge::Knowledge;
use crate::line::{LogLine, LogRecord, Window};
use selvedge_instant::Instant;
use selvedge_instant::millis::clamped;
use selvedge_spec::interpret::{self, Value, wire};
use selvedge_spec::ir::{Command, CommandId, EntityId, Rule, System};
use selvedge_spec::print::duration;
use std::collections::{BTreeMap, BTreeSet};

/// The timer of a command for the row with a key.
type RowTimer = (CommandId, Value);

struct TimerDeadline {
    due: i64,
    limit: i64,
}

/// The instant of a line. A command reads the clock of its actor, which the actor's `skew` allows to be wrong.
#[derive(Clone, Copy, Default)]
pub(crate) struct LineInstant {
    pub(crate) shown: i64,
    /// The limits of the true instant.
    pub(crate) earliest: i64,
    pub(crate) latest: i64,
}

impl LineInstant {
    pub(crate) fn of(system: &System, line: &LogLine) -> Option<Self> {
        let shown = millis(line)?;
        let skew = match &line.record {
            LogRecord::Command(exchange) => greatest_skew(system, exchange.command),
            LogRecord::Row(_) | LogRecord::Unreadable(_) => 0,
        };
        Some(Self { shown, earliest: shown - skew - line.lag, latest: shown + skew })
    }
}

/// The time by which the bounds allow a timer or a message to be late.
#[derive(Clone, Copy)]
pub(crate) struct Tolerance {
    delay: i64,
    skew: i64,
}

impl Tolerance {
    /// The greatest delay and skew of all bounds; `None` if none states a delay.
    pub(crate) fn of(system: &System, command: CommandId) -> Option<Self> {
        let delay = system.bounds.iter().filter_map(|bound| *bound.delay.get(command.0)?).max()?;
        Some(Self { delay, skew: greatest_skew(system, command) })
    }

    /// The last instant for a command that is due from this one on.
    pub(crate) fn limit(self, since: i64) -> i64 {
        since + self.delay + self.skew
    }

    pub(crate) fn words(self) -> String {
        let skew = if self.skew == 0 { String::new() } else { format!(" plus a skew of {}", duration(self.skew)) };
        format!("the bounds assume at most {}{skew}", duration(self.delay))
    }
}

pub(crate) struct Timeline<'a> {
    system: &'a System,
    /// True if a command or a rule reads `now`.
    reads_clock: bool,
    /// The greatest instant that a line has shown.
    greatest_shown: Option<i64>,
    /// The greatest error of a timestamp: the skew of any actor, and the lag of a line.
    clock_error: i64,
    /// The longest day of a line that has only a date. It is a part of `clock_error`.
    longest_span: i64,
    /// For each row that exists, the instant of its last line. For a date, that is the start of the day.
    last_seen: BTreeMap<(EntityId, Value), i64>,
    /// The commands whose delay is watched, each with the time by which it may be late.
    watched: BTreeMap<CommandId, Tolerance>,
    timers: BTreeMap<RowTimer, TimerDeadline>,
    /// The same timers by their limits, until `before` has found the limit passed.
    by_limit: BTreeSet<(i64, RowTimer)>,
    /// The first overdue timer of each command, in words.
    pub(crate) overdue: BTreeMap<CommandId, String>,
    /// The first line after which the timers of a row were not known.
    pub(crate) unknown: Option<u64>,
}

impl<'a> Timeline<'a> {
    /// Delays are watched only if `is_complete`, which says that the log has all steps in their order.
    pub(crate) fn new(system: &'a System, is_complete: bool, lag: i64) -> Self {
        let commands =
            (0..system.commands.len()).map(CommandId).filter(|id| is_complete && system.command(*id).due.is_some());
        Self {
            system,
            reads_clock: system.commands.iter().any(Command::reads_clock) || system.rules.iter().any(Rule::uses_time),
            greatest_shown: None,
            clock_error: system.bounds.iter().flat_map(|bound| &bound.skew).copied().max().unwrap_or(0) + lag,
            longest_span: 0,
            last_seen: BTreeMap::new(),
            watched: commands.filter_map(|id| Some((id, Tolerance::of(system, id)?))).collect(),
            timers: BTreeMap::new(),
            by_limit: BTreeSet::new(),
            overdue: BTreeMap::new(),
            unknown: None,
        }
    }

    /// Returns true if the line of one row can show that the timer of another is overdue.
    pub(crate) fn relates_rows(&self) -> bool {
        !self.watched.is_empty()
    }

    /// Sets the `window` and `waited_until` of a line. Returns false if it needs an instant and has none.
    pub(crate) fn place(&mut self, line: &mut LogLine) -> bool {
        if !self.reads_clock {
            return true;
        }
        let Some(now) = millis(line) else { return false };
        if line.span > self.longest_span {
            self.clock_error += line.span - self.longest_span;
            self.longest_span = line.span;
        }

        if matches!(&line.record, LogRecord::Command(exchange) if !exchange.is_uncertain) {
            let earliest = LineInstant::of(self.system, line).map(|instant| instant.earliest);
            line.waited_until = earliest.filter(|earliest| self.is_after_all_steps(*earliest));
        }

        self.greatest_shown = self.greatest_shown.max(Some(now));
        line.window = self.next_window(line, now);
        true
    }

    /// Returns the window of a line with the instant `now`, and remembers that instant for the next line of its row.
    fn next_window(&mut self, line: &LogLine, now: i64) -> Window {
        match &line.record {
            // A command of unknown effect may have been executed at any later instant.
            LogRecord::Command(exchange) if exchange.is_uncertain => {
                Window { first: now - line.lag, ..Window::default() }
            }
            LogRecord::Row(seen) => {
                let row = (seen.entity, seen.key.clone());
                let previous = if seen.row.is_some() {
                    self.last_seen.insert(row, now - line.span)
                } else {
                    self.last_seen.remove(&row)
                };
                // The steps came after those of the row's previous line, which may have lagged too. `previous` allows
                // for the span already, so only the rest of the lag is subtracted.
                let first = match previous {
                    Some(previous) if previous <= now => previous - (line.lag - line.span),
                    _ => Window::default().first,
                };
                Window { first, last: now }
            }
            _ => Window { first: now - line.lag, last: now },
        }
    }

    /// Returns true if the steps of all lines so far came before this instant of the next line. With clocks that are
    /// wrong, a step may have been later than its line says.
    fn is_after_all_steps(&self, instant: i64) -> bool {
        self.clock_error == 0 || self.greatest_shown.is_some_and(|latest| latest + self.clock_error <= instant)
    }

    /// The instant of the latest line, if no clock can be wrong.
    pub(crate) fn last_true_instant(&self) -> Option<i64> {
        if self.clock_error == 0 { self.greatest_shown } else { None }
    }

    /// All instants up to that of the latest line.
    pub(crate) fn until_latest(&self) -> Window {
        self.greatest_shown.map_or_else(Window::default, |last| Window { last, ..Window::default() })
    }

    /// Finds the timers that have not fired in time before a command. Only a log of commands shows every step, so
    /// only there does the lack of a line prove that a timer has not fired.
    pub(crate) fn before(&mut self, line: &LogLine, rows: Option<&Knowledge>) -> Vec<String> {
        let mut found = Vec::new();
        let LogRecord::Command(_) = line.record else { return found };
        let Some(now) = LineInstant::of(self.system, line) else { return found };

        while self.by_limit.first().is_some_and(|(limit, _)| *limit < now.earliest) {
            let Some((_, timer)) = self.by_limit.pop_first() else { break };
            // An `also` may have changed the row.
            self.update(&timer, line.number, now, rows);
            found.extend(self.report_if_overdue(&timer, line.number, now));
        }
        found
    }

    /// Updates the timers of a line's row, and describes those that are overdue. A row that is only observed may have
    /// changed long before its next line, so its timer is overdue only if a line shows that it is still pending.
    pub(crate) fn after(&mut self, line: &LogLine, rows: Option<&Knowledge>) -> Vec<String> {
        let mut found = Vec::new();
        let Some(now) = LineInstant::of(self.system, line) else { return found };
        let Some((entity, key)) = line.record.row(self.system) else { return found };

        let commands = self.watched.keys().filter(|id| self.system.command(**id).entity == entity);
        let timers: Vec<RowTimer> = commands.map(|id| (*id, key.clone())).collect();
        for timer in &timers {
            let (command, _) = timer;
            // A timer that is due again after its own step starts anew.
            if matches!(&line.record, LogRecord::Command(exchange) if exchange.command == *command) {
                self.remove(timer);
            }
            self.update(timer, line.number, now, rows);
            found.extend(self.report_if_overdue(timer, line.number, now));
        }
        found
    }

    fn remove(&mut self, timer: &RowTimer) {
        if let Some(TimerDeadline { limit, .. }) = self.timers.remove(timer) {
            self.by_limit.remove(&(limit, timer.clone()));
        }
    }

    /// Computes a timer from its row. If a line sets a timer that is due already, its delay counts from that line.
    fn update(&mut self, timer: &RowTimer, line: u64, now: LineInstant, rows: Option<&Knowledge>) {
        let (command, key) = timer;
        let entity = self.system.command(*command).entity;
        let rows = rows.filter(|rows| rows.knows_row(entity, key));
        if rows.is_none() {
            self.unknown.get_or_insert(line);
        }
        let row = rows.and_then(|rows| rows.world.row(entity, key));
        let due = row.and_then(|row| interpret::due_at(self.system, *command, row).ok()?);
        if due != self.timers.get(timer).map(|deadline| deadline.due) {
            self.remove(timer);
            let Some(due) = due else { return };
            let limit = self.watched[command].limit(due.max(now.latest));
            self.timers.insert(timer.clone(), TimerDeadline { due, limit });
            self.by_limit.insert((limit, timer.clone()));
        }
    }

    /// Describes a timer that is overdue, if it is the first of its command.
    fn report_if_overdue(&mut self, timer: &RowTimer, line: u64, now: LineInstant) -> Option<String> {
        let (id, key) = timer;
        let TimerDeadline { due, limit } = self.timers.get(timer)?;
        let is_in_time = now.earliest <= *limit;
        if is_in_time || self.overdue.contains_key(id) {
            return None;
        }

        let command = self.system.command(*id);
        let entity = self.system.entity(command.entity);
        let words = format!(
            "at line {line} `{}` is overdue for {} {}: it has been due for {}, since {}, and {}",
            command.name,
            entity.name,
            wire::encode_value(self.system, &entity.key.ty, key),
            duration(now.earliest - due),
            instant(*due),
            self.watched[id].words(),
        );
        self.overdue.insert(*id, words.clone());
        Some(words)
    }
}

/// The greatest skew that a bound states for the actor of a command.
fn greatest_skew(system: &System, command: CommandId) -> i64 {
    let Some(actor) = system.command(command).actor else { return 0 };
    system.bounds.iter().map(|bound| bound.skew[actor.0]).max().unwrap_or(0)
}

/// The instant of a line, rounded down as a clock is.
fn millis(line: &LogLine) -> Option<i64> {
    line.at.map(|at| clamped(at.as_nanosecond().div_euclid(1_000_000)))
}

pub(crate) fn instant(millis: i64) -> String {
    Instant::from_millis(millis.into()).to_string()
}
