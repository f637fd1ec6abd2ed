//! Encodes computations with time.
//!
//! As in the interpreter, a stored `Timestamp` is a number of nanoseconds, and a computed instant one of milliseconds. A
//! result beyond the range of `Timestamp` becomes the nearest end of that range.

use super::formula::TermScope;
use super::signature::Months;
use super::text::SmtText;
use super::translator::Translator;
use super::world::Worlds;
use super::{and, clamped};
use selvedge_spec::interpret::Value;
use selvedge_spec::ir::{Expr, Time, timestamps_of_max};

/// The nanoseconds of a millisecond.
const MILLISECOND: i64 = 1_000_000;

/// The milliseconds of the shortest and of the longest month.
const MONTH: [i64; 2] = [28 * 86_400_000, 31 * 86_400_000];

pub(super) fn instant(translator: &mut Translator<'_, '_>, time: &Time, scope: &TermScope) -> String {
    let now = &scope.clock;
    match time {
        Time::Now => now.clone(),
        Time::Millis(timestamp) => timestamp_to_millis(translator, timestamp, scope),
        Time::Instant(millis) => millis_to_timestamp(translator, millis, scope),
        Time::Months(anchor, count) => {
            let anchor = within_timestamps(&translator.operand(anchor, scope));
            let count = translator.operand(count, scope);
            translator.gaps.approximated.get_or_insert("the exact lengths of `months`");
            within_timestamps(&add_months(translator.text, translator.worlds, &anchor, &count))
        }
        Time::Next(anchor, period) => {
            let anchor = within_timestamps(&translator.operand(anchor, scope));
            let period = translator.operand(period, scope);
            // The first of `a`, `a + b`, ... that is later than `now`.
            let next = format!("(ite (< {now} a) a (+ (- {now} (mod (- {now} a) b)) b))");
            within_timestamps(&format!("(let ((a {anchor}) (b {period})) {next})"))
        }
    }
}

/// Converts nanoseconds to milliseconds, and rounds up: 1,200,000 becomes 2.
fn timestamp_to_millis(translator: &mut Translator<'_, '_>, timestamp: &Expr, scope: &TermScope) -> String {
    // Division rounds down, so dividing the negated number rounds up.
    within_timestamps(&format!("(- (div (- {}) {MILLISECOND}))", translator.operand(timestamp, scope)))
}

/// Converts milliseconds to nanoseconds.
///
/// If the milliseconds are `max(t, ...)` for a `Timestamp` `t`, the result must be at least `t`. Rounding up ensures
/// that, except in the last millisecond of the range. If the range ended at 9.9 ms, then `t` = 9.5 ms would be rounded
/// to 10 and limited to 9. So the result is raised to each such `t`.
fn millis_to_timestamp(translator: &mut Translator<'_, '_>, millis: &Expr, scope: &TermScope) -> String {
    let mut stored = format!("(* {MILLISECOND} {})", within_timestamps(&translator.operand(millis, scope)));
    for operand in timestamps_of_max(millis) {
        stored = format!("(let ((a {stored}) (b {})) (ite (< a b) b a))", translator.operand(operand, scope));
    }
    stored
}

/// Returns the instant that is `count` months after `anchor`, in a calendar without ends.
fn add_months(text: &mut SmtText, worlds: &Worlds<'_>, anchor: &str, count: &str) -> String {
    let [_, long] = MONTH;
    match worlds.signature.months {
        Months::Longest => format!("(+ {anchor} (* {long} {count}))"),
        Months::Uninterpreted => {
            let is_new = text.include("(declare-fun months (Int Int) Int)\n");
            // A finite script has no quantifiers. Without the axioms, it only admits more calendars.
            if is_new && !worlds.domain.is_finite {
                assert_lengths_of_months(text);
            }
            format!("(months {anchor} {count})")
        }
    }
}

/// Asserts that each month adds 28 to 31 days. That is true of the real calendar, also where it shortens a day to fit
/// the month: from 31 January, it adds 28 or 29 days and then 31.
///
/// The variables are an anchor `a` and two numbers of months, `n` and `m`. The axioms contain no other term to capture.
fn assert_lengths_of_months(text: &mut SmtText) {
    let [short, long] = MONTH;
    let added =
        |count: &str, time: &str| format!("(=> (>= {count} 0) (<= (* {short} {count}) {time} (* {long} {count})))");
    let single = and(&[added("n", "(- (months a n) a)"), added("(- n)", "(- a (months a n))")]);
    let pair = added("(- m n)", "(- (months a m) (months a n))");
    text.assert(&format!("(forall ((a Int) (n Int)) (! {single} :pattern ((months a n))))"));
    text.assert(&format!("(forall ((a Int) (n Int) (m Int)) (! {pair} :pattern ((months a n) (months a m))))"));
}

/// Returns the nearest instant within the range of `Timestamp`.
pub(super) fn within_timestamps(millis: &str) -> String {
    let end = |beyond| Value::instant(beyond).millis().expect("an instant has milliseconds").into();
    clamped(millis, (end(i128::MIN), end(i128::MAX)))
}
