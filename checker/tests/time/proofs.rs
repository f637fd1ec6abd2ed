//! Proofs beyond the bound for declarations with time.

use super::{edited, example, parsed};
use crate::unbounded::support::{
    certificate, checked, confirm, declared, expanded, invariants, is_proved, pairs, rule, shown, unbounded, with_rules,
};
use selvedge_engine::__private::unbounded::{Induction, prove_by_induction};
use selvedge_report::verdict::Verdict;
use selvedge_tests::need;

/// The rule `r` of the first declaration of each pair is false, and that of the second is proved.
const PAIRS: &str = r#"
# time passes between commands
fields at: Timestamp;
make() => set { at = now }
always r: all x in E: «now < x.at + 9000d¦now >= x.at»;
# a stored instant is rounded up
fields at: Timestamp;
make(at: Timestamp) when input.at > "2028-01-01T00:00:00Z" => set { at }
always r: all x in E: x.at - «2ms¦1ms» >= "2028-01-01T00:00:00Z";
# an instant stays at the end of its range
fields at: Timestamp;
make() => set { at = now }
step() => set { at = self.at + 30d }
always r: step of E: after.at «==¦<=» before.at + 30d || after.at == before.at;
# a stored `max` is at least its operands, also in the last millisecond
fields at: Timestamp;
make(at: Timestamp) => set { at }
step(at: Timestamp) => set { at = max(now, max(«self.at + 1ms¦self.at», input.at)) }
always r: step of E: before.at <= after.at;
# the next instant of a cycle
fields at: Timestamp;
make() => set { at = now }
step() when now >= self.at => set { at = next(self.at, 5min) }
always r: all x in E: x.at «<¦<=» now + 5min;
# months have different lengths
fields at: Timestamp; ends: Timestamp;
make() => set { at = now, ends = now }
step() when now >= months(self.at, 1) => set { ends = now }
always r: all x in E: x.ends == x.at || x.ends >= «x.at + 30d¦months(x.at, 1)»;
"#;

fn is_inductive(text: &str, name: &str) -> bool {
    let declaration = declared(text);
    let index = declaration.lowered.rules.iter().position(|rule| rule.name.text == name).expect("the rule");
    prove_by_induction(&declaration, &unbounded()).expect("Z3 answers")[index] == Induction::Proved
}

#[test]
fn the_induction_computes_with_time_as_the_interpreter_does() {
    need!(Z3);
    for (title, sides) in pairs(PAIRS).skip(1) {
        let text = |side: &String| with_rules(&expanded(side), &["bound b { E: 1; }".to_owned()]);
        let text =
            |side| text(side).replace("E: 1;", if side.contains("make(at") { "E: 1; at: {now};" } else { "E: 1;" });
        assert_eq!(sides.each_ref().map(|side| is_inductive(&text(side), "r")), [false, true], "{title}");
    }
}

const BADGES: &str = "context site.badges {
    actor gate;
    entity Badge { key id: Int; issued: Timestamp; ends: Timestamp; states initial Valid, final Void; move void: Valid -> Void; }
    command Issue(id: Int) on Badge[id] { made when absent => create, set { issued = now, ends = now + 8h }; known otherwise => keep; }
    command Void(id: Int) on Badge[id] by gate due self.ends when in Valid { voided otherwise => move void; }
    bound one { Badge: 1; Void.delay: 1min; gate.skew: 1s; }
    never early: some b in Badge: b in Void && now + 1s < b.issued + 8h;
}";

#[test]
fn a_rule_with_time_is_proved_with_an_inferred_invariant_and_a_certificate() {
    need!(Z3);
    let report = checked(&parsed(BADGES), &unbounded());
    assert!(report.verdict == Verdict::Holds && is_proved(&report, "early"), "{}", shown(&report));
    assert!(shown(&report).contains("1 of 1 declared safety rules are proved"), "{}", shown(&report));
    assert!(certificate(&report).contains("waiting breaks early"));
    confirm(certificate(&report)).expect("Z3 confirms it");
    assert!(!invariants(&report).is_empty());
    declared(&with_rules(BADGES, invariants(&report)));
}

#[test]
fn no_proof_assumes_a_delay_or_overlooks_a_skew() {
    need!(Z3);
    let other_bound = edited(BADGES, "never", "bound wide { Badge: 1; gate.skew: 1001ms; } never");
    let punctual = edited(BADGES, "b in Void && now + 1s < b.issued + 8h", "b in Valid && now > b.ends + 2min");
    for (text, words) in [(other_bound, "ahead"), (punctual, "however late the timers are")] {
        let report = checked(&parsed(&text), &unbounded());
        assert!(report.verdict == Verdict::Incomplete && shown(&report).contains(words), "{}", shown(&report));
    }
}

#[test]
fn zones_find_the_paths_that_need_a_skew() {
    need!(Z3);
    let report = crate::plan::planned(
        &edited(&example("skew"), "LOCKED = 10s", "LOCKED = 2s"),
        &selvedge_engine::Options::default(),
    );
    assert!(report.verdict == Verdict::Violated && rule(&report, "twice").path.is_some(), "{}", shown(&report));
    let in_flight = edited(BADGES, "Badge: 1;", "Badge: 1; Badge.late: 1;");
    let in_flight = edited(&in_flight, "b in Void && now + 1s < b.issued + 8h", "b in Valid && now > b.ends + 2min");
    assert_ne!(checked(&parsed(&in_flight), &unbounded()).verdict, Verdict::Holds);
}
