//! Encodes time.
//!
//! The true time is a constant of the script. A command leaves it as it is, and a step of its own lets time pass
//! ([`SmtScript::wait`]). Nothing says that a timer has to fire, so a proof holds for every `delay`.
//!
//! A stored `Timestamp` is a number of nanoseconds, and a computed instant one of milliseconds, as in the interpreter.

use super::formula::{Moment, TermScope};
use super::script::{RowFunction, SmtScript};
use super::{and, between, clamped};
use selvedge_spec::internal::{CLOCK_END, timestamps_of_max};
use selvedge_spec::interpret::Value;
use selvedge_spec::ir::{Command, Due, OutcomeId, Time};

/// The true time of the step.
pub const NOW: &str = "now";

/// The nanoseconds of a millisecond.
const MILLISECOND: i64 = 1_000_000;

/// The milliseconds of the shortest and of the longest month.
const MONTH: [i64; 2] = [28 * 86_400_000, 31 * 86_400_000];

/// The encoding of `months` in a script.
#[derive(Clone, Copy, PartialEq)]
pub(crate) enum Months {
    Undeclared,
    /// A function with laws that the calendar obeys.
    Declared,
    /// Each has 31 days, after which a timer is due in the calendar too. Such a script proves nothing.
    Longest,
}

impl SmtScript<'_> {
    pub(crate) fn declare_clock(&mut self) {
        self.text += &format!("(declare-const {NOW} Int)\n");
        self.clock = Some(NOW.to_owned());
        self.assert(&between(NOW, (self.places.system.clock_start.into(), CLOCK_END.into())));
    }

    /// Returns the term for the time that a command reads. Its error is the greatest that any bound allows its actor.
    pub(crate) fn clock_of(&mut self, command: &Command) -> String {
        if self.clock.is_none() {
            return NOW.to_owned();
        }

        let skews = self.places.system.bounds.iter().filter_map(|bound| bound.skew.get(command.actor?.0));
        let Some(&skew @ 1..) = skews.max() else { return NOW.to_owned() };
        let clock = self.constant();
        self.assert(&between(&format!("(- {clock} {NOW})"), ((-skew).into(), skew.into())));
        self.clock.insert(clock).clone()
    }

    /// Lets time pass. Returns the scope of the same rows at the later instant.
    pub fn wait(&mut self) -> TermScope {
        let clock = self.constant();
        self.assert(&format!("(<= {NOW} {clock} {CLOCK_END})"));
        TermScope { clock, ..TermScope::world(Moment::Before) }
    }

    /// Returns the term for the true time after this number of steps of a path.
    pub fn time_of_step(steps: usize) -> String {
        if steps == 0 { NOW.to_owned() } else { format!("|{NOW} {steps}|") }
    }

    /// Lets any time pass after the current step of a path. Returns the term for the later time.
    pub(crate) fn wait_after_step(&mut self) -> String {
        let earlier = Self::time_of_step(self.position.step());
        let later = Self::time_of_step(self.position.step() + 1);
        if self.clock.is_some() {
            self.text += &format!("(declare-const {later} Int)\n");
            self.assert(&format!("(<= {earlier} {later} {CLOCK_END})"));
        }
        later
    }

    /// States that a timer is due no later after its step than before; `None` if the step is not that of a timer.
    pub fn stays_due(&mut self, outcome: OutcomeId, before: &TermScope) -> Option<String> {
        let command = self.places.system.command(before.roots.command);
        let due = command.due.as_ref()?;
        if outcome == Due::NOT_DUE {
            return None;
        }

        let after = &TermScope { moment: Moment::After, ..before.clone() };
        Some(and(&[
            self.read(command.entity, RowFunction::Exists, &before.key, Moment::After),
            self.condition(&due.condition, true, after),
            format!(
                "(<= {} {})",
                within_timestamps(&self.operand(&due.instant, after)),
                within_timestamps(&self.operand(&due.instant, before))
            ),
        ]))
    }

    pub fn instant(&mut self, time: &Time, scope: &TermScope) -> String {
        let now = &scope.clock;
        match time {
            Time::Now => now.clone(),
            // Division rounds down, so this rounds up.
            Time::Millis(stored) => {
                within_timestamps(&format!("(- (div (- {}) {MILLISECOND}))", self.operand(stored, scope)))
            }
            Time::Instant(millis) => {
                let mut stored = format!("(* {MILLISECOND} {})", within_timestamps(&self.operand(millis, scope)));
                // A stored `max` is at least each `Timestamp` among its operands, also where rounding up has no room.
                for operand in timestamps_of_max(millis) {
                    stored = format!("(let ((a {stored}) (b {})) (ite (< a b) b a))", self.operand(operand, scope));
                }
                stored
            }
            Time::Months(anchor, count) => {
                let anchor = within_timestamps(&self.operand(anchor, scope));
                let count = self.operand(count, scope);
                within_timestamps(&self.add_months(&anchor, &count))
            }
            Time::Next(anchor, period) => {
                let anchor = within_timestamps(&self.operand(anchor, scope));
                let period = self.operand(period, scope);
                // The first of `a`, `a + b`, ... that is later than `now`.
                let next = format!("(ite (< {now} a) a (+ (- {now} (mod (- {now} a) b)) b))");
                within_timestamps(&format!("(let ((a {anchor}) (b {period})) {next})"))
            }
        }
    }

    /// Encodes a calendar without ends as any function in which each month adds 28 to 31 days. The real one is such a
    /// function, also where it shortens a day to fit the month: from 31 January, it adds 28 or 29 days and then 31.
    fn add_months(&mut self, anchor: &str, count: &str) -> String {
        let [short, long] = MONTH;
        self.approximated.get_or_insert("the exact lengths of `months`");
        if self.months == Months::Longest {
            return format!("(+ {anchor} (* {long} {count}))");
        }

        if std::mem::replace(&mut self.months, Months::Declared) == Months::Undeclared {
            let added = |count: &str, time: &str| {
                format!("(=> (>= {count} 0) (<= (* {short} {count}) {time} (* {long} {count})))")
            };
            let single = and(&[added("n", "(- (months a n) a)"), added("(- n)", "(- a (months a n))")]);
            let pair = added("(- m n)", "(- (months a m) (months a n))");

            self.text += "(declare-fun months (Int Int) Int)\n";
            if !self.is_finite {
                self.assert(&format!("(forall ((a Int) (n Int)) (! {single} :pattern ((months a n))))"));
                self.assert(&format!(
                    "(forall ((a Int) (n Int) (m Int)) (! {pair} :pattern ((months a n) (months a m))))"
                ));
            }
        }
        format!("(months {anchor} {count})")
    }
}

/// Returns the nearest instant within the range of `Timestamp`.
fn within_timestamps(millis: &str) -> String {
    let end = |beyond| Value::instant(beyond).millis().expect("an instant has milliseconds").into();
    clamped(millis, (end(i128::MIN), end(i128::MAX)))
}
