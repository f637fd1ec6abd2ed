//! Encodes the passing of time, and the clocks that commands read. All times here are milliseconds.
//!
//! | time | term |
//! |---|---|
//! | the true time of a step | the unknown [`NOW`] |
//! | the true time of a later step of a path | a further unknown, [`time_of_step`] |
//! | the time that a command reads | the true time, or an unknown near it if the clock of its actor may be wrong |
//!
//! A condition finds the one that its `now` means in [`TermScope::clock`].
//!
//! A command leaves the true time as it is, and a step of its own lets time pass (`wait`). Nothing says that a timer
//! has to fire, so a proof holds for every `delay`.

use super::between;
use super::formula::{Moment, TermScope};
use super::signature::Signature;
use super::text::SmtText;
use super::world::Worlds;
use selvedge_spec::ir::{CLOCK_END, Command, System};

/// The true time of the step.
pub const NOW: &str = "now";

/// Declares the true time, and asserts that it is between the start and the end of the clock, which no run leaves.
pub(super) fn declare_clock(text: &mut SmtText, system: &System) {
    *text += &format!("(declare-const {NOW} Int)\n");
    text.assert(&between(NOW, (system.clock_start.into(), CLOCK_END.into())));
}

/// Returns the term for the time that a command reads. Its error is the greatest that any bound allows its actor. If
/// there can be an error, this declares an unknown.
pub(super) fn declare_clock_reading(text: &mut SmtText, signature: Signature<'_>, command: &Command) -> String {
    let skew = greatest_skew(signature.places.system, command);
    if !signature.has_clock || skew <= 0 {
        return NOW.to_owned();
    }

    let reading = text.constant();
    text.assert(&between(&format!("(- {reading} {NOW})"), ((-skew).into(), skew.into())));
    reading
}

/// Asserts what holds of two true times in every run: time never goes back, and stops at the end of the clock.
fn assert_time_passes(text: &mut SmtText, earlier: &str, later: &str) {
    text.assert(&format!("(<= {earlier} {later} {CLOCK_END})"));
}

/// Lets time pass. Returns the scope of the same rows at the later instant.
pub(super) fn wait(text: &mut SmtText) -> TermScope {
    let clock = text.constant();
    assert_time_passes(text, NOW, &clock);
    TermScope { clock, ..TermScope::world(Moment::Before) }
}

/// Returns the term for the true time after this number of steps of a path.
pub fn time_of_step(steps: usize) -> String {
    if steps == 0 { NOW.to_owned() } else { format!("|{NOW} {steps}|") }
}

/// Lets any time pass after the current step of a path. Returns the term for the later time, which is declared only
/// if the script encodes time.
pub(super) fn wait_after_step(text: &mut SmtText, worlds: &Worlds<'_>) -> String {
    let earlier = time_of_step(worlds.position.step());
    let later = time_of_step(worlds.position.step() + 1);
    if worlds.signature.has_clock {
        *text += &format!("(declare-const {later} Int)\n");
        assert_time_passes(text, &earlier, &later);
    }
    later
}

/// Returns the greatest error that some bound allows the clock of a command's actor. Without an actor, there is none.
fn greatest_skew(system: &System, command: &Command) -> i64 {
    system.bounds.iter().map(|bound| bound.skew_of(&command.by)).max().unwrap_or(0)
}
