//! Follows the time of a log, and finds overdue timers.
//!
//! `windows` says when the steps of a line may have read the clock. `instants` says how far a timestamp may be from
//! the truth, for example by the *skew* of an actor's clock.
//!
//! All instants are milliseconds. The *limit* of a timer is the last instant at which the bounds allow it to fire.
//! Clocks can be wrong, so a timer is overdue only if its limit is before the earliest true instant of a line.
//!
//! For example, a timer is due at 10:00, with a `delay` of one minute and a `skew` of 5 seconds. Its limit is 10:01:05.
//! A command of the same actor with the timestamp 10:01:08 may have run at 10:01:03, so it proves nothing. One with
//! 10:01:11 shows that the timer is overdue.

mod deadlines;
mod instants;
mod windows;

pub(crate) use instants::{LineInstant, Tolerance, instant};
pub(crate) use windows::MissingInstant;

use super::knowledge::Knowledge;
use crate::line::{LogLine, LogRecord};
use crate::options::TraceOptions;
use deadlines::{Deadline, Deadlines, RowTimer};
use selvedge_spec::interpret::{self, wire};
use selvedge_spec::ir::{CommandId, System};
use selvedge_spec::print::duration;
use std::collections::BTreeMap;
use windows::Windows;

/// The clock of a log, and the timers that are pending.
pub(crate) struct Timeline<'a> {
    system: &'a System,
    pub(crate) windows: Windows<'a>,
    /// The commands whose delay is watched, each with the time by which it may be late.
    watched: BTreeMap<CommandId, Tolerance>,
    deadlines: Deadlines,
    /// The first overdue timer of each command, in words.
    pub(crate) overdue: BTreeMap<CommandId, String>,
    /// The first line after which the timers of a row were not known.
    pub(crate) unknown: Option<u64>,
}

impl<'a> Timeline<'a> {
    /// Watches each timer for which a bound states a delay, but only if the log has all steps in their order.
    /// `tolerance` is the time by which a timestamp may be later than its step.
    pub(crate) fn new(system: &'a System, options: TraceOptions, tolerance: i64) -> Self {
        let is_complete = options.is_complete();
        let commands =
            (0..system.commands.len()).map(CommandId).filter(|id| is_complete && system.command(*id).due.is_some());
        Self {
            system,
            windows: Windows::new(system, tolerance, options.reordered > 0),
            watched: commands.filter_map(|id| Some((id, Tolerance::of(system, id)?))).collect(),
            deadlines: Deadlines::default(),
            overdue: BTreeMap::new(),
            unknown: None,
        }
    }

    /// Returns true if the line of one row can show that the timer of another is overdue.
    pub(crate) fn relates_rows(&self) -> bool {
        !self.watched.is_empty()
    }

    /// Finds the timers that have not fired in time before a command. Only a log of commands shows every step, so
    /// only there does the lack of a line prove that a timer has not fired.
    ///
    /// A log may fit several runs, and `old_rows` is `None` unless all of these agree on the rows before the line.
    pub(crate) fn take_overdue_before(&mut self, line: &LogLine, old_rows: Option<&Knowledge>) -> Vec<String> {
        let mut found = Vec::new();
        let LogRecord::Command(_) = line.record else { return found };
        let Some(now) = LineInstant::of(self.system, line) else { return found };

        while let Some(timer) = self.deadlines.next_expired(now.earliest) {
            // An `also` may have changed the row.
            self.update(&timer, line.number, now, old_rows);
            found.extend(self.report_if_overdue(&timer, line.number, now));
        }
        found
    }

    /// Updates the timers of a line's row, and describes those that are overdue. A row that is only observed may have
    /// changed long before its next line, so its timer is overdue only if a line shows that it is still pending.
    ///
    /// `new_rows` is `None` unless all runs that fit the log agree on the rows after the line.
    pub(crate) fn add_line(&mut self, line: &LogLine, new_rows: Option<&Knowledge>) -> Vec<String> {
        let mut found = Vec::new();
        let Some(now) = LineInstant::of(self.system, line) else { return found };
        let Some((entity, key)) = line.record.row(self.system) else { return found };

        let commands = self.watched.keys().filter(|id| self.system.command(**id).entity == entity);
        let timers: Vec<RowTimer> = commands.map(|id| RowTimer { command: *id, key: key.clone() }).collect();
        for timer in &timers {
            // A timer that is due again after its own step starts anew.
            if matches!(&line.record, LogRecord::Command(exchange) if exchange.command == timer.command) {
                self.deadlines.remove(timer);
            }
            self.update(timer, line.number, now, new_rows);
            found.extend(self.report_if_overdue(timer, line.number, now));
        }
        found
    }

    /// Computes a timer from its row.
    fn update(&mut self, timer: &RowTimer, line: u64, now: LineInstant, rows: Option<&Knowledge>) {
        let RowTimer { command, key } = timer;
        let entity = self.system.command(*command).entity;
        let rows = rows.filter(|rows| rows.knows_row(entity, key));
        if rows.is_none() {
            self.unknown.get_or_insert(line);
        }

        // The timer is dropped if its row is unknown or absent, has no such timer, or lacks a value that it reads.
        let row = rows.and_then(|rows| rows.world.row(entity, key));
        let due = row.and_then(|row| interpret::due_at(self.system, *command, row).ok()?);
        let Some(due) = due else { return self.deadlines.remove(timer) };

        let is_unchanged = self.deadlines.get(timer).is_some_and(|deadline| deadline.due == due);
        if !is_unchanged {
            // If a line sets a timer that is due already, its delay counts from that line.
            let delay_start = due.max(now.latest);
            let limit = self.watched[command].limit(delay_start);
            self.deadlines.set(timer, Deadline { due, limit });
        }
    }

    /// Describes a timer that is overdue, if it is the first of its command.
    fn report_if_overdue(&mut self, timer: &RowTimer, line: u64, now: LineInstant) -> Option<String> {
        let RowTimer { command: id, key } = timer;
        let Deadline { due, limit } = self.deadlines.get(timer)?;
        let is_in_time = now.earliest <= limit;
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
            instant(due),
            self.watched[id].words(),
        );
        self.overdue.insert(*id, words.clone());
        Some(words)
    }
}
