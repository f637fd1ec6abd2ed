//! Computes the deadlines of timers, and the instants from which their delays run.
//!
//! A timer is a command with a `due` clause, which gives its *deadline*. A bound may assume a `delay`: the longest time
//! for which the timer stays due before it fires. The instant from which that time counts is stored like a field, and
//! is called *due since*. For example, a step at 12:00 sets the deadline 11:00. With a delay of 5s the timer is due
//! since 12:00, and fires by 12:00:05.

use super::SymbolicStep;
use super::effects::TouchedRows;
use crate::zones::cases::NoValue;
use crate::zones::input::DelayedTimer;
use crate::zones::linear::LinearSum;
use crate::zones::symbolic::{Clamping, Surroundings};
use crate::zones::zone::NOW;
use selvedge_spec::interpret::{Scope, Value, World, is_owed};
use selvedge_spec::ir::{Command, Expr, OutcomeId, Time};

impl SymbolicStep<'_, '_> {
    /// Returns the instant at which a command is due for a row; `None` if it has no timer. A `due` clause cannot
    /// read the clock, so a skew does not matter here.
    fn due(&mut self, command: &Command, key: &Value, rows: &World) -> Result<Option<LinearSum>, NoValue> {
        let Some((due, row)) = command.due.as_ref().zip(rows.row(command.entity, key)) else { return Ok(None) };
        let at = Surroundings::new(Scope::row(&self.input.task.system, rows, command.entity, row), rows);
        if !self.symbolic.holds(&due.condition, &at)? {
            return Ok(None);
        }
        self.symbolic.number(&due.instant, &at).map(Some)
    }

    /// Returns a message for the user if a row that the step has touched now has a timer which the bound never sends.
    /// All runs after such a step would lack that timer.
    pub(super) fn unsent_timer(&mut self, after: &World, touched: &TouchedRows) -> Result<Option<String>, NoValue> {
        let input = self.input;
        let at = Surroundings::world(&input.task.system, after);
        // If the `until` of the bound holds, and no command is sent after it, the run ends here and misses no timer.
        if let Some(end) = &input.rules.end_of_runs
            && input.rules.sent_after_end.is_none()
            && self.symbolic.holds(end, &at)?
        {
            return Ok(None);
        }

        for (entity, key) in touched.iter() {
            for timer in input.unsent_timers(*entity, key) {
                if self.due(input.task.system.command(timer), key, after)?.is_some() {
                    return Ok(Some(input.lacks_timer(timer, key)));
                }
            }
        }
        Ok(None)
    }

    /// Returns true if the step neither ends nor postpones the `due` of a timer, which violates a built-in rule.
    pub(super) fn is_due_no_later(&mut self, command: &Command, key: &Value, after: &World) -> Result<bool, NoValue> {
        let Some(due_after) = self.due(command, key, after)? else { return Ok(false) };
        let Some(due_before) = self.due(command, key, &self.from.rows)? else { return Ok(false) };
        self.symbolic.case.is_at_most(&due_after, &due_before)
    }

    /// Returns true if a timer that is due and answers with this outcome is then due no later. It reads no guard.
    pub(super) fn stays_due(mut self, outcome: OutcomeId) -> Result<bool, NoValue> {
        let (id, _) = self.input.task.commands[self.command_index];
        let command = self.input.command(self.command_index);
        let key = self.addressed_key()?;
        let rows = &self.from.rows;
        let at_sender = self.surroundings_of_sender(rows.row(command.entity, key));

        let clock = self.symbolic.number(&Expr::Time(Time::Now), &at_sender)?;
        let Some(due) = self.due(command, key, rows)? else { return Ok(false) };
        if !self.symbolic.case.is_at_most(&due, &clock)? {
            return Ok(false);
        }

        // A `due` clause reads only its own row, so only the first change matters: that of the addressed row.
        let mut after = rows.clone();
        if let Some(addressed) = command.outcome(outcome).changes(command.entity).next() {
            self.change_row(addressed, key, &at_sender, &mut after, &mut Clamping::new(id, self.drifts))?;
        }
        self.is_due_no_later(command, key, &after)
    }

    /// Returns the instant since which a timer with a delay is due after the step, as [`crate::step::clock`] defines
    /// it; `None` if the timer is not set. `since_before` is the start of a delay that may go on from before the step.
    pub(super) fn due_since(
        &mut self,
        timer: &DelayedTimer<'_>,
        after: &World,
        since_before: Option<LinearSum>,
    ) -> Result<Option<LinearSum>, NoValue> {
        let command = self.input.task.system.command(timer.command);
        if command.inbox.is_none() {
            return self.deadline_due_since(command, timer.key, after, since_before);
        }

        // A message has no deadline: its delay runs from the moment at which it can be delivered.
        let (id, values) = &self.input.task.commands[timer.index];
        if !is_owed(&self.input.task.system, after, *id, values) {
            return Ok(None);
        }
        Ok(Some(since_before.unwrap_or_else(|| LinearSum::variable(NOW))))
    }

    /// Returns the instant since which a timer with a deadline is due. The first line that applies gives it:
    ///
    /// | the deadline after the step | due since |
    /// |---|---|
    /// | does not exist | `None` |
    /// | is unchanged, and `since_before` exists | `since_before` |
    /// | lies in the future | the deadline |
    /// | has come, and so has `since_before` | `since_before`, because a running delay goes on |
    /// | has come | `now`, even if the deadline is long past |
    fn deadline_due_since(
        &mut self,
        command: &Command,
        key: &Value,
        after: &World,
        since_before: Option<LinearSum>,
    ) -> Result<Option<LinearSum>, NoValue> {
        let Some(deadline) = self.due(command, key, after)? else { return Ok(None) };
        if since_before.is_some() && self.due(command, key, &self.from.rows)?.as_ref() == Some(&deadline) {
            return Ok(since_before);
        }

        let now = LinearSum::variable(NOW);
        if !self.symbolic.case.is_at_most(&deadline, &now)? {
            return Ok(Some(deadline));
        }
        match since_before {
            Some(since) if self.symbolic.case.is_at_most(&since, &now)? => Ok(Some(since)),
            _ => Ok(Some(now)),
        }
    }
}
