//! A deadline beyond the end of the clock does not pass.

use super::options;
use crate::plan::{planned, without_solver};
use crate::unbounded::support::{declared, is_proved, pairs, rule, shown};
use selvedge_engine::__private::check::check_with_clocks_last;
use selvedge_engine::Options;
use selvedge_report::verdict::Verdict;
use selvedge_tests::need;

/// Keys that expire by a timer. `ISSUE` stands for the first outcomes of the command that creates them.
const KEYS: &str = "context keys {
    entity Key { key id: Int; until: Timestamp; is_lasting: Bool; states initial Active, final Expired; move expire: Active -> Expired; }
    command Issue(id: Int, is_lasting: Bool, until: Timestamp) on Key[id] {
        ISSUE
        made when absent => create, set { until = now + 1h, is_lasting = false };
        again otherwise => keep;
    }
    command Expire(id: Int) on Key[id] due self.until when in Active { expired otherwise => move expire; }
    eventually ends: all k in Key: k in Active leads to k in Expired;
}";

/// Returns the keys, of which some expire at another instant.
fn keys_until(instant: &str) -> String {
    let outcome =
        format!("lasting when absent && input.is_lasting => create, set {{ until = {instant}, is_lasting }};");
    KEYS.replace("ISSUE", &outcome)
}

const NEVER: &str = r#""9999-12-30T00:00:00Z""#;

/// The first of each pair has deadlines that pass, and the second has one that need not.
const MACHINES: &str = r#"# a guard compares the time with a stored constant
machine Lease { until: Timestamp; states initial Idle, Held, final Done;
    take: Idle -> Held => set { until = "«3999¦4001»-01-01T00:00:00Z" };
    expire: Held -> Done when now >= self.until;
    eventually ends under fair Expire: self in Held leads to self in Done; }
# a guard has the constant itself
machine Lease { states initial Held, final Done;
    expire: Held -> Done when now >= "«2100¦9999»-01-01T00:00:00Z";
    eventually ends under fair Expire: self in Done; }
# an input is the time to wait
machine Lease { since: Timestamp = now; wait: «u32¦Int» = 0; states initial Idle, Held, final Done;
    take(wait): Idle -> Held => set { since = now };
    expire: Held -> Done when now >= self.since + (self.wait * 1s).div_euclid(10);
    eventually ends under fair Expire: self in Held leads to self in Done; }
# the deadline comes through another field
machine Lease { planned: Timestamp; until: Timestamp = now; states initial Idle, Planned, Held, final Done;
    plan(at: Timestamp): Idle -> Planned« when at <= now + 30d¦» => set { planned = at };
    take: Planned -> Held => set { until = self.planned };
    expire: Held -> Done when now >= self.until;
    eventually ends under fair Expire: self in Held leads to self in Done; }
# a first row has the deadline
machine Lease { until: Timestamp = now + 1h; states initial Held, final Done;
    expire: Held -> Done when now >= self.until;
    bound stored { Lease: 1; start { each Lease in Held { until = "«2100¦9999»-01-01T00:00:00Z" } } }
    eventually ends under fair Expire: self in Done; }
"#;

#[test]
fn no_rank_waits_for_a_deadline_that_may_lie_beyond_the_clock() {
    need!(Z3);
    let by_input = keys_until("input.until");
    let limited_input = by_input.replace("&& input.is_lasting", "&& input.is_lasting && input.until <= now + 365d");
    let excepted = keys_until(NEVER).replace("k in Active leads", "(k in Active && !k.is_lasting) leads");
    let timers = [
        [keys_until(r#""2100-01-01T00:00:00Z""#), keys_until(NEVER)],
        [keys_until("now + 36500d"), keys_until("now + 1000000d")],
        [limited_input, by_input],
        [excepted, keys_until(NEVER)],
    ];

    for [near, far] in timers.into_iter().chain(pairs(MACHINES).map(|(_, pair)| pair)) {
        let report = planned(&near, &options());
        assert!(is_proved(&report, "ends"), "{near}\n{}", shown(&report));
        let report = planned(&far, &options());
        assert!(!is_proved(&report, "ends"), "{far}\n{}", shown(&report));
    }
}

#[test]
fn the_report_says_that_a_deadline_may_not_pass() {
    need!(Z3);
    let report = planned(&keys_until("input.until"), &options());
    assert!(shown(&report).contains("a deadline of `Expire` may lie after the year 4000"), "{}", shown(&report));

    let report = planned(&keys_until(NEVER), &options());
    assert!(rule(&report, "ends").detail.contains("a deadline after the year 4000"), "{}", shown(&report));
}

#[test]
fn within_a_bound_a_deadline_beyond_the_clock_does_not_pass() {
    let options = Options { bound: Some("one".to_owned()), ..without_solver() };
    let verdicts = |text: &str, until: &str| {
        let text = text.replace("eventually", &format!("bound one {{ Key: 1; until: {{{until}}}; }} eventually"));
        let declaration = declared(&text);
        let clocks_last =
            check_with_clocks_last(&declaration, &declaration.lowered, &options).expect("it has the bound");
        [planned(&text, &options), clocks_last].map(|report| rule(&report, "ends").verdict)
    };

    let soon = r#""2100-01-01T00:00:00Z""#;
    let excepted = keys_until(NEVER).replace("k in Active leads", "(k in Active && !k.is_lasting) leads");
    for (text, until) in [(keys_until(soon), soon), (keys_until("input.until"), soon), (excepted, soon)] {
        assert_eq!(verdicts(&text, until), [Verdict::Holds; 2], "{text}");
    }
    for (text, until) in [(keys_until(NEVER), soon), (keys_until("input.until"), NEVER)] {
        assert!(!verdicts(&text, until).contains(&Verdict::Holds), "{until}: {text}");
    }
}

#[test]
fn an_instant_that_is_only_stored_costs_no_proof() {
    need!(Z3);
    for (field, guard) in [("", ""), ("until: Timestamp = now + 1h;", "when now >= self.until")] {
        let text = format!(
            "machine Lease {{ {field} tries: Int = 0; noted: Option<Timestamp>; states initial Held, final Done;
                note(noted, tries): Held; end: Held -> Done {guard};
                eventually ends under fair End: self in Held leads to self in Done; }}"
        );
        let report = planned(&text, &options());
        assert!(is_proved(&report, "ends"), "{}", shown(&report));
    }
}
