//! The designs in `examples/time`: each holds, and fails with the fault that its first lines describe.

use super::{edited, example, parsed, report};
use crate::unbounded::support::{checked, rule, shown};
use selvedge_engine::Options;
use selvedge_engine::declaration::Declaration;
use selvedge_report::verdict::Verdict;

/// An example, a part of it, the faulty form of that part, and the rule or the lint that finds the fault.
pub(super) const FAULTS: [[&str; 4]; 14] = [
    ["hold", "PAGE = 30min", "PAGE = 24h", "lost"],
    ["sweep", "now - 1h", "now + 1h", "too_early"],
    ["visibility", "TIMEOUT = 10s", "TIMEOUT = 20s", "twice"],
    ["lease", "renewed + Lease[1].term", "renewed + self.term", "two_leaders"],
    ["restart", "due self.deadline when in Running", "due self.deadline when in Running && self.remembered", "ends"],
    ["attempts", "timed = self.attempt", "timed = 0", "ends"],
    ["grace", "{ validated_at = now }", "{ validated_at = now, ends = now + GRACE }", "too_long"],
    ["pause", "deadline = now + self.left", "left = self.left", "keeps_its_time"],
    ["cycle", "next(self.at, 5min)", "self.at + 5min", "burst"],
    ["backoff", "min(self.pause * 2, 1h)", "self.pause * 2", "out_of_range"],
    ["month", "periods = self.periods + 1", "anchor = months(self.anchor, 1)", "month_drift"],
    ["skew", "LOCKED = 10s", "LOCKED = 2s", "twice"],
    ["keys", "FIRST_PAUSE = 30min", "FIRST_PAUSE = 2h", "once"],
    ["trial-view", "in Running && now < self.ends", "in Running", "free_ride"],
];

#[test]
fn each_mended_design_holds() {
    for [name, ..] in FAULTS {
        let text = example(name);
        let report = report(&text);
        assert!(report.verdict == Verdict::Holds && text.lines().count() <= 60, "{name}: {}", shown(&report));
    }
}

#[test]
fn the_example_lifecycles_with_time_hold() {
    for name in ["payment", "subscription"] {
        let text = example(&format!("../lifecycles/{name}"));
        let report = report(&text);
        assert!(report.verdict == Verdict::Holds && text.lines().count() <= 60, "{name}: {}", shown(&report));
    }
}

#[test]
fn each_faulty_design_is_violated_or_refused() {
    for [name, mended, faulty, finder] in FAULTS {
        match Declaration::parse("faulty.life", &edited(&example(name), mended, faulty), false) {
            Ok(declaration) => {
                let report = checked(&declaration, &Options::default());
                assert_eq!(rule(&report, finder).verdict, Verdict::Violated, "{name}: {}", shown(&report));
            }
            Err(refused) => {
                let code = refused.message.split(']').next().unwrap_or_default();
                assert!(code.contains(finder), "{name}: {}", refused.message);
            }
        }
    }
}

#[test]
fn fischers_protocol_holds_exactly_if_the_wait_is_as_long_as_the_write() {
    let text = example("fischer");
    let right = report(&text);
    assert_eq!(rule(&right, "both").verdict, Verdict::Holds, "{}", shown(&right));
    assert_eq!(right.verdict, Verdict::Holds, "{}", shown(&right));
    let wrong = report(&edited(&text, "WAIT = 10ms", "WAIT = 9ms"));
    let path = rule(&wrong, "both").path.as_ref().expect("a counterexample");
    assert_eq!(path.iter().filter(|step| step.passes_ms.is_none()).count(), 6, "{}", shown(&wrong));
}

/// The model checker `TChecker` stores as many zones. More would mean that widening or inclusion has become weaker.
#[test]
fn fischers_protocol_for_six_processes_has_few_zones() {
    let text = edited(&edited(&example("fischer"), "Process: 8", "Process: 6"), " within three", "");
    let report = checked(&parsed(&text), &Options { bound: Some("eight".to_owned()), ..Options::default() });
    assert!(report.verdict == Verdict::Holds && report.worlds <= 2_378, "{}", shown(&report));
}

#[test]
fn reading_the_clock_relates_no_rows() {
    let zones = |rows: &str| report(&edited(&example("grace"), "Licence: 1", rows)).worlds;
    assert_eq!(zones("Licence: 20"), 20 * zones("Licence: 1"));
}
