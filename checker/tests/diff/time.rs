//! Changes of deadlines, timers and the assumptions about them.

use super::{compare, parse};
use selvedge_engine::verdict::Exit;
use selvedge_tests::systems::plans::SOURCE;

#[test]
fn a_changed_instant_is_shown_with_a_timed_path() {
    let with_rule =
        "bound b { Plan: 1; Job: 1; Timestamp: {now}; periods: {0}; pause: {10s}; mode: {0}; Renew.delay: 1min; }
        never late within b: some p in Plan: p in Active && now > months(p.anchor, p.periods) + 1h;
        view Late";
    let source = SOURCE.replace("view Late", with_rule);
    let old = parse(&source).unwrap();
    let mut wrong = Vec::new();
    for (find, replace, exit, words) in [
        ("GRACE = 7d", "GRACE = 168h", Exit::Holds, ""),
        ("due self.at + self.pause", "due self.pause + self.at", Exit::Holds, ""),
        ("GRACE = 7d", "GRACE = 6d", Exit::Violated, "leaves the row with other content"),
        ("now < self.lapses", "now <= self.lapses", Exit::Holds, "accepts what was rejected"),
        ("now < self.lapses", "now + 1ms < self.lapses", Exit::Violated, "path_at"),
        ("due self.lapses", "due self.lapses + 1ms", Exit::Violated, r#"was "lapsed" and is now "not_due""#),
        ("next(self.at, 5min)", "self.at + 5min", Exit::Violated, "`Tick` in Cycling"),
        ("self.at >= 1h", "self.at > 1h", Exit::Violated, "has another filter"),
        ("Renew.delay: 1min", "Renew.delay: 1s", Exit::Violated, "fewer or smaller bounds"),
    ] {
        let compared = compare(&old, &parse(&source.replace(find, replace)).unwrap(), false, 20_000);
        let text = selvedge_checker::diff::text(&compared, "old", "new");
        if compared.exit() != exit || !text.contains(words) {
            wrong.push(format!("{replace}: {text}"));
        }
    }
    assert!(wrong.is_empty(), "{}", wrong.join("\n"));
}
