//! Mistakes with instants, durations and timers.

use super::{diagnosed, edited};
use selvedge_spec::Code;
use selvedge_tests::systems::plans::SOURCE;

/// A part of the declaration, its replacement, and the code of the one error.
pub(super) const EDITS: &[(&str, &str, Code)] = &[
    ("lapses = now + GRACE", "lapses = now + 7", Code::TypeMismatch),
    ("lapses = now + GRACE", "lapses = now + now", Code::TypeMismatch),
    ("lapses = now + GRACE", "lapses = GRACE", Code::TypeMismatch),
    ("now - self.at >= 1h", "now >= 1h", Code::TypeMismatch),
    ("min(self.pause * 2, 1h)", "self.pause * 2", Code::OutOfRange),
    ("next(self.at, 5min)", "next(self.at, self.left)", Code::TypeMismatch),
    ("due self.at + self.pause", "due now + self.pause", Code::BadTimer),
    ("due self.at + self.pause", "due self.pause", Code::TypeMismatch),
    ("Spin(name: String)", "Spin(name: String, by_hand: Bool)", Code::BadTimer),
    ("next(self.at, 5min)", "months(self.at, 1)", Code::MonthDrift),
];

#[test]
fn one_mistake_with_time_gives_one_message() {
    let text = format!("selvedge::lifecycle! {{ {SOURCE} }}");
    assert!(diagnosed(&text).is_empty());
    let mut wrong = Vec::new();
    for &(find, replace, code) in EDITS {
        let found = diagnosed(&edited(&text, find, replace));
        if found.iter().map(|it| it.code).ne([code]) {
            wrong.push(format!("{replace}: {:?}", found.iter().map(|it| (it.code, &it.message)).collect::<Vec<_>>()));
        }
    }
    assert!(wrong.is_empty(), "{}", wrong.join("\n"));
}

#[test]
fn the_words_of_time_remain_names() {
    let text = "selvedge::lifecycle! { context a {
        newtype Duration(String);
        entity Job { key due: Int; now: Duration; next: Int; months: Int; states initial final Open; }
        command Start(due: Int, now: Duration, next: Int) on Job[due] {
            not_due when absent => create, set { now = input.now, next = input.next, months = input.next };
            due     otherwise   => keep;
        }
    } }";
    assert_eq!(diagnosed(text).iter().map(|it| &it.message).collect::<Vec<_>>(), [""; 0]);
}
