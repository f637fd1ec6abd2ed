//! Encodes the passing of time, and the clocks that commands read. All times here are milliseconds.
//!
//! | time | term |
//! |---|---|
//! | the true time of a step | the unknown [`NOW`] |
//! | the true time of a later step of a path | a further unknown, [`SmtScript::time_of_step`] |
//! | the time that a command reads | the true time, or an unknown near it if the clock of its actor may be wrong |
//!
//! A condition finds the one that its `now` means in [`TermScope::clock`].
//!
//! A command leaves the true time as it is, and a step of its own lets time pass ([`SmtScript::wait`]). Nothing says that
//! a timer has to fire, so a proof holds for every `delay`.

use super::formula::{Moment, TermScope};
use super::instants::within_timestamps;
use super::script::{RowFunction, SmtScript};
use super::{and, between};
use selvedge_spec::ir::{CLOCK_END, Command, Due, OutcomeId, System};

/// The true time of the step.
pub const NOW: &str = "now";

impl SmtScript<'_> {
    /// Declares the true time, and asserts that it is between the start and the end of the clock, which no run leaves.
    pub(crate) fn declare_clock(&mut self) {
        self.text += &format!("(declare-const {NOW} Int)\n");
        self.assert(&between(NOW, (self.places.system.clock_start.into(), CLOCK_END.into())));
    }

    /// Returns the term for the time that a command reads. Its error is the greatest that any bound allows its actor.
    ///
    /// If there can be an error, this declares an unknown, and keeps it in [`SmtScript::clock_reading`]. That is for
    /// showing a counterexample of a single step, whose script has only one command.
    pub(super) fn declare_clock_reading(&mut self, command: &Command) -> String {
        let skew = greatest_skew(self.places.system, command);
        if !self.has_clock || skew <= 0 {
            return NOW.to_owned();
        }

        let reading = self.constant();
        self.assert_within_skew(&reading, skew);
        self.clock_reading.clone_from(&reading);
        reading
    }

    /// Asserts that a reading differs from the true time by at most `skew`. No bound lets its clock be further off.
    fn assert_within_skew(&mut self, reading: &str, skew: i64) {
        self.assert(&between(&format!("(- {reading} {NOW})"), ((-skew).into(), skew.into())));
    }

    /// Asserts what holds of two true times in every run: time never goes back, and stops at the end of the clock.
    fn assert_time_passes(&mut self, earlier: &str, later: &str) {
        self.assert(&format!("(<= {earlier} {later} {CLOCK_END})"));
    }

    /// Lets time pass. Returns the scope of the same rows at the later instant.
    pub fn wait(&mut self) -> TermScope {
        let clock = self.constant();
        self.assert_time_passes(NOW, &clock);
        TermScope { clock, ..TermScope::world(Moment::Before) }
    }

    /// Returns the term for the true time after this number of steps of a path.
    pub fn time_of_step(steps: usize) -> String {
        if steps == 0 { NOW.to_owned() } else { format!("|{NOW} {steps}|") }
    }

    /// Lets any time pass after the current step of a path. Returns the term for the later time, which is declared only
    /// if the script encodes time.
    pub(crate) fn wait_after_step(&mut self) -> String {
        let earlier = Self::time_of_step(self.position.step());
        let later = Self::time_of_step(self.position.step() + 1);
        if self.has_clock {
            self.text += &format!("(declare-const {later} Int)\n");
            self.assert_time_passes(&earlier, &later);
        }
        later
    }

    /// States that a timer is stuck: after its step the row still exists, satisfies the `when` of the timer, and is due
    /// no later than before. Returns `None` if the command is no timer, or answers `not_due`.
    pub fn stays_due(&mut self, outcome: OutcomeId, before: &TermScope) -> Option<String> {
        let command = self.places.system.command(before.roots.command);
        let due = command.due.as_ref()?;
        if outcome == Due::NOT_DUE {
            return None;
        }

        let after = &TermScope { moment: Moment::After, ..before.clone() };
        let exists = self.read(command.entity, RowFunction::Exists, &before.key, Moment::After);
        let when_is_true = self.condition(&due.condition, true, after);
        let new_deadline = within_timestamps(&self.operand(&due.instant, after));
        let old_deadline = within_timestamps(&self.operand(&due.instant, before));
        Some(and(&[exists, when_is_true, format!("(<= {new_deadline} {old_deadline})")]))
    }
}

/// Returns the greatest error that some bound allows the clock of a command's actor. Without an actor, there is none.
fn greatest_skew(system: &System, command: &Command) -> i64 {
    system.bounds.iter().map(|bound| bound.skew_of(&command.by)).max().unwrap_or(0)
}
