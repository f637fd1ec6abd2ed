//! Known sizes of the agent's loop, the shortest path to each defect, and the number of rounds until convergence.

use super::{checked, declaration, rule};
use selvedge_engine::Options;
use selvedge_report::report::Report;
use selvedge_report::verdict::Verdict;
use selvedge_systems::controller::reconcile::{Planner, Policy, reconcile_loop};

#[track_caller]
fn assert_size(policy: Policy, bound: &str, sizes: (usize, u128, u32)) -> Report {
    let report = checked(Planner::of(policy.model()), policy, bound);
    assert_eq!(report.verdict, Verdict::Holds, "{:#?}", report.rules);
    assert_eq!(report.incomplete, None);
    assert_eq!((report.worlds, report.steps, report.depth), sizes, "{policy:?}, bound {bound}");
    // The claimed number of rounds is exact, not only an upper limit.
    let rounds = reconcile_loop(Planner::of(policy.model()), policy, bound).rounds;
    assert_eq!(rule(&report, "within_rounds").detail, format!("rounds needed: {rounds}"), "{policy:?}, bound {bound}");
    report
}

/// Each hazard of the published policy: the length of the shortest path, and the outcome of its last step.
const DANGERS: [(&str, usize, &str); 2] =
    [("wedged", 5, "paused"), ("removes_the_only_healthy", 6, "plans roll w/0 (a), start w/0")];

#[test]
fn the_published_rules_have_known_dangers() {
    let report = assert_size(Policy::Published, "small", (4_275, 47_455, 20));
    let found = report.findings.iter().map(|finding| {
        let last = finding.path.last().map_or("", |step| step.outcome.as_str());
        (finding.name.as_str(), finding.path.len(), last)
    });
    assert_eq!(found.collect::<Vec<_>>(), DANGERS);
}

#[test]
fn steady_has_none_of_them() {
    let report = assert_size(Policy::Steady, "small", (17_430, 188_330, 22));
    assert!(report.findings.is_empty());
    for name in ["wedged", "removes_the_only_healthy", "repairs_without_bound", "touches_the_paused"] {
        assert!(rule(&report, name).worlds_exercised > 0, "{name}");
    }
}

/// Exclusive resources: a port of the host, a volume and a name.
#[test]
fn exclusive_resources_are_handed_over() {
    assert_size(Policy::Published, "exclusive", (25_368, 307_758, 20));
    assert!(assert_size(Policy::Steady, "exclusive", (3_312, 42_666, 15)).findings.is_empty());
}

/// Two replicas with a volume. The published policy stops both at once, and stops the last healthy container.
#[test]
fn a_workload_with_several_replicas_stays_available_under_steady() {
    let report = assert_size(Policy::Published, "replicas", (30_603, 251_703, 29));
    let found: Vec<_> = report.findings.iter().map(|finding| (finding.name.as_str(), finding.path.len())).collect();
    assert_eq!(found, [("wedged", 6), ("scales_in_the_last", 7), ("takes_down_two_at_once", 9)]);
    let healthy = report.findings[2].path.iter().filter(|step| step.command.contains("BecomeHealthy"));
    assert_eq!(healthy.count(), 2, "both replicas serve before the update");
    assert!(assert_size(Policy::Steady, "replicas", (18_255, 156_618, 24)).findings.is_empty());
}

/// A container may crash any number of times in a row, so an outage can last longer than any number of restarts.
#[test]
fn the_agent_recovers_after_an_outage_of_any_length() {
    assert_size(Policy::Published, "outage", (666, 1_991, 231));
    assert!(assert_size(Policy::Steady, "outage", (668, 1_995, 231)).findings.is_empty());
}

/// With a claim of one round fewer, the rule is violated, and the path shows where.
#[test]
fn one_round_fewer_is_too_few() {
    let mut it = reconcile_loop(Planner::of(Policy::Steady.model()), Policy::Steady, "small");
    assert_eq!(it.rounds, 5);
    it.rounds -= 1;
    let report = it.check(&declaration(), &Options::default()).unwrap_or_else(|refused| panic!("{}", refused.message));
    let broken = rule(&report, "within_rounds");
    assert_eq!(broken.verdict, Verdict::Violated);
    let looks = broken.path.as_deref().unwrap_or_default().iter().filter(|step| step.command == "Look()").count();
    assert!(looks > it.rounds.into(), "{looks} rounds are on the path");
}

/// Two workloads at once. They share the rounds, the desired state of the host and the one fault, so there are far
/// fewer worlds than pairs of their worlds.
#[test]
fn two_workloads_at_once_are_known() {
    assert_size(Policy::Published, "joint", (7_548, 55_461, 22));
    assert_size(Policy::Steady, "joint", (23_475, 172_317, 26));
}

/// The larger bounds, which take minutes without optimisation. The largest bound runs in parallel with the others.
#[cfg_attr(feature = "test-large-bounds", test)]
#[cfg_attr(not(feature = "test-large-bounds"), allow(dead_code, reason = "it needs an optimised build"))]
fn larger_bounds_are_known() {
    assert_size(Policy::Published, "stale", (42_964, 363_628, 28));
    assert_size(Policy::Steady, "stale", (228_776, 1_815_812, 33));
    assert_size(Policy::Published, "full", (228_160, 2_630_745, 31));
}

#[cfg_attr(feature = "test-large-bounds", test)]
#[cfg_attr(not(feature = "test-large-bounds"), allow(dead_code, reason = "it needs an optimised build"))]
fn the_largest_bound_is_known() {
    assert_size(Policy::Steady, "full", (2_893_100, 32_884_425, 51));
}
