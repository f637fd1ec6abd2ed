//! Faults seeded into the declaration, each with the rule that detects it and the length of the path.

use crate::engine::support::check_narrowly;
use selvedge_engine::__private::limits::Limits;
use selvedge_engine::Options;
use selvedge_engine::declaration::Declaration;
use selvedge_model::worker_deployment::SOURCE;
use selvedge_report::report::{Report, RuleReport};
use selvedge_report::verdict::Verdict;
use std::collections::BTreeSet;

/// Changes of the declaration, the violated rule, and the length of the path.
struct Fault {
    changes: &'static [(&'static str, &'static str)],
    rule: &'static str,
    steps: u32,
}

const FAULTS: &[Fault] = &[
    // WD-15: a Deployment that waits for its dependencies does not count.
    Fault {
        changes: &[
            (
                "another when some d in Deployment: d.worker == input.worker && !(d in Gone)",
                "another when some d in Deployment: d.worker == input.worker && d in {Active, Changing, Closing}",
            ),
            (r#"ProposeShare.deployment: {"a"}"#, r#"ProposeShare.deployment: {"a", "b"}"#),
        ],
        rule: "one_active",
        steps: 6,
    },
    // WD-16: a Deployment of another Form does not count.
    Fault {
        changes: &[
            (
                "another when some d in Deployment: d.worker == input.worker && !(d in Gone)",
                "another when some d in Deployment: d.worker == input.worker && d.form == input.form && !(d in Gone)",
            ),
            (r#"ProposeShare.deployment: {"a"}"#, r#"ProposeShare.deployment: {"a", "b"}"#),
            ("DeploymentForm: {V0_5}", "DeploymentForm: {V0_4, V0_5}"),
        ],
        rule: "one_active",
        steps: 6,
    },
    // WD-26, WD-28: a new attachment is not compared with accepted allocations that are not in force yet.
    Fault {
        changes: &[(
            "lacking when some s in Share: s.worker == input.worker && (all p in Provision: p.version != s.version || p.need != input.need)",
            "lacking when some s in Share: s in Weighted && s.worker == input.worker && (all p in Provision: p.version != s.version || p.need != input.need)",
        )],
        rule: "conforming",
        steps: 5,
    },
    // WD-27: an attachment that is only accepted does not count.
    Fault {
        changes: &[(
            "lacking when some m in Demand: m in {Accepted, InForce} &&",
            "lacking when some m in Demand: m in InForce &&",
        )],
        rule: "conforming",
        steps: 4,
    },
    // WD-48: the replaced allocation remains with the new one.
    Fault {
        changes: &[("also each old in Share: old.deployment == self.deployment && old in Weighted { delete },", "")],
        rule: "whole",
        steps: 13,
    },
    // WD-48: the replaced allocation is deleted without a new one.
    Fault {
        changes: &[(
            "also each old in Share: old.deployment == self.deployment && old in Weighted { delete }, also each s in Share: s.operation == input.operation && s in Proposed { move weigh }",
            "also each old in Share: old.deployment == self.deployment && old in Weighted { delete }",
        )],
        rule: "whole",
        steps: 13,
    },
    // WD-06: the sum of the weights is not checked.
    Fault {
        changes: &[(
            "s.operation == input.operation && s.deployment == input.deployment && s.worker == input.worker) != 10000 || (some s in Share: s.operation == input.operation && (s.deployment != input.deployment || s.worker != input.worker)) => reject InvalidSpec { uid = input.deployment }; accepted otherwise => create",
            "s.operation == input.operation && s.deployment == input.deployment && s.worker == input.worker) == 1 || (some s in Share: s.operation == input.operation && (s.deployment != input.deployment || s.worker != input.worker)) => reject InvalidSpec { uid = input.deployment }; accepted otherwise => create",
        )],
        rule: "whole",
        steps: 5,
    },
    // WD-20: a Version without weight gets the event.
    Fault {
        changes: &[(
            "unweighted when all s in Share: !(s in Weighted) || s.deployment != self.deployment || s.version != input.version => keep;",
            "",
        )],
        rule: "routed_by_weight",
        steps: 12,
    },
    // WD-50: a proposed allocation gets work.
    Fault {
        changes: &[(
            "unweighted when all s in Share: !(s in Weighted) || s.deployment",
            "unweighted when all s in Share: s.deployment",
        )],
        rule: "routed_by_weight",
        steps: 13,
    },
    // WD-36: a Version that lost a dependency gets work.
    Fault {
        changes: &[("unready when !(Version[input.version] in Ready) => move turn_away;", "")],
        rule: "routed_to_ready",
        steps: 11,
    },
    // WD-56: a closing Deployment accepts new work.
    Fault {
        changes: &[(
            "closed when !(Deployment[self.deployment] in {Active, Changing})",
            "closed when !(Deployment[self.deployment] in {Active, Changing, Closing})",
        )],
        rule: "routed_to_ready",
        steps: 11,
    },
    // WD-23: an allocation comes into force although a Version is not ready.
    Fault {
        changes: &[(
            "unready when !(Deployment[self.deployment] in Closing) &&",
            "unready when Deployment[self.deployment] in Changing &&",
        )],
        rule: "ready_when_activated",
        steps: 7,
    },
    // WD-23: the same for an allocation that replaces another one.
    Fault {
        changes: &[(
            "unready when !(Deployment[self.deployment] in Closing) &&",
            "unready when Deployment[self.deployment] in Waiting &&",
        )],
        rule: "ready_when_switched",
        steps: 14,
    },
    // WD-54: a context that was asked to stop counts as ended.
    Fault {
        changes: &[(
            "in_use when some c in Context: c in {Live, Cancelled} &&",
            "in_use when some c in Context: c in Live &&",
        )],
        rule: "deleted_in_use",
        steps: 19,
    },
    // WD-14: a Version with weight is deleted.
    Fault {
        changes: &[(
            "weighted when some s in Share: s.version == input.version",
            "weighted when some s in Share: s in Proposed && s.version == input.version",
        )],
        rule: "weighted_stays",
        steps: 9,
    },
    // WD-58: a context that was asked to stop counts as ended when the Deployment is deleted.
    Fault {
        changes: &[(
            "unretired when some c in Context: c in {Live, Cancelled} &&",
            "unretired when some c in Context: c in Live &&",
        )],
        rule: "deleted_early",
        steps: 14,
    },
    // HA-04: a failed Operation does not report its effect.
    Fault {
        changes: &[(
            "failed when Deployment[self.deployment] in Waiting => move fail, set { effect = input.left },",
            "failed when Deployment[self.deployment] in Waiting => move fail,",
        )],
        rule: "unknown_terminal",
        steps: 7,
    },
    // HA-04, WD-65: a failure counts without proof.
    Fault {
        changes: &[("unproved when input.left == Unknown || input.left == Complete => keep;", "")],
        rule: "unknown_terminal",
        steps: 6,
    },
    // HA-04: a successful Operation does not report its whole effect.
    Fault {
        changes: &[(
            "activated when Deployment[self.deployment] in Waiting => move succeed, set { effect = Complete },",
            "activated when Deployment[self.deployment] in Waiting => move succeed,",
        )],
        rule: "success_is_complete",
        steps: 8,
    },
    // HA-04: the Host asks for input while the effect of an Operation is unknown.
    Fault {
        changes: &[("asked when in {Queued, Running} && self.effect == Nothing", "asked when in {Queued, Running}")],
        rule: "certain_while_waiting",
        steps: 7,
    },
    // HA-05: a request with another expected generation is accepted.
    Fault {
        changes: &[(
            "stale when count(o in Operation: o.deployment == input.deployment) != input.expected => reject GenerationConflict; accepted otherwise => move close",
            "accepted otherwise => move close",
        )],
        rule: "one_operation_a_generation",
        steps: 11,
    },
    // HA-07: a Deployment is deleted during a change.
    Fault {
        changes: &[
            (
                "busy when in {Waiting, Changing, Closing} => reject ResourceBusy { uid = input.deployment }; stale when count(o in Operation: o.deployment == input.deployment) != input.expected => reject GenerationConflict; accepted otherwise => move close",
                "busy when in {Waiting, Closing} => reject ResourceBusy { uid = input.deployment }; stale when count(o in Operation: o.deployment == input.deployment) != input.expected => reject GenerationConflict; accepted otherwise => move close",
            ),
            ("move close: {Active, Failed} -> Closing", "move close: {Active, Changing, Failed} -> Closing"),
        ],
        rule: "one_mutation",
        steps: 11,
    },
    // WD-65: a lost reply counts as proof that the Operation had no effect.
    Fault {
        changes: &[(
            "lost when in Running && self.effect == Unknown => move lose_reply;",
            "lost when in Running && self.effect == Unknown => move lose_reply, set { effect = Nothing };",
        )],
        rule: "lost_proves_nothing",
        steps: 7,
    },
    // WD-21: a context changes its Version.
    Fault {
        changes: &[
            ("stays when !(in Offered) => keep; closed", "stays when !(in {Offered, Live}) => keep; closed"),
            ("move begin: Offered -> Live", "move begin: {Offered, Live} -> Live"),
            ("move turn_away: Offered -> TurnedAway", "move turn_away: {Offered, Live} -> TurnedAway"),
            (r#"AcceptContext.version: {"a"}"#, r#"AcceptContext.version: {"a", "b"}"#),
        ],
        rule: "pinned",
        steps: 18,
    },
    // WD-61: the same fault, detected after the deletion.
    Fault {
        changes: &[(
            "unretired when some c in Context: c in {Live, Cancelled} &&",
            "unretired when some c in Context: c in Live &&",
        )],
        rule: "runs_after_deletion",
        steps: 14,
    },
    // HA-04: an Operation fails with its whole effect.
    Fault {
        changes: &[
            ("input.left == Unknown || input.left == Complete", "input.left == Unknown"),
            ("FailOperation.left: {Partial, Unknown}", "FailOperation.left: {Partial, Complete}"),
        ],
        rule: "complete_is_success",
        steps: 6,
    },
    // HA-16: a restart loses the expected generation.
    Fault {
        changes: &[(
            "lost when in Running && self.effect == Unknown => move lose_reply;",
            "lost when in Running && self.effect == Unknown => move lose_reply, set { expected = 7 };",
        )],
        rule: "key_is_kept",
        steps: 7,
    },
];

/// The declaration without its larger bounds, and with these changes. Each changed part must occur exactly once; line
/// breaks and repeated spaces do not matter.
fn changed(changes: &[(&str, &str)]) -> String {
    let text = on_lines(SOURCE);
    let is_larger = |line: &str| line.starts_with("bound wide") || line.starts_with("bound canary");
    let mut text = text.lines().filter(|line| !is_larger(line)).collect::<Vec<_>>().join("\n");
    for (from, to) in changes {
        assert_eq!(text.matches(from).count(), 1, "`{from}` is to be there once");
        text = text.replace(from, to);
    }
    text
}

/// Splits a text into one line for each comment and one for the code between two comments.
fn on_lines(text: &str) -> String {
    let mut lines: Vec<String> = vec![String::new()];
    for line in text.lines().map(str::trim) {
        let is_comment = line.starts_with("//");
        if is_comment {
            lines.extend([line.to_owned(), String::new()]);
        } else {
            let words = line.split(' ').filter(|word| !word.is_empty());
            let last = lines.last_mut().expect("there is a line");
            words.for_each(|word| *last += &format!("{}{word}", if last.is_empty() { "" } else { " " }));
        }
    }
    lines.join("\n")
}

fn interpreted(text: &str, depth: u32) -> Report {
    let declaration = Declaration::parse("faulty.rs", text, false);
    let declaration = declaration.unwrap_or_else(|refused| panic!("{}", refused.message));
    let limits = Limits { depth: Some(depth), ..Limits::default() };
    let report = check_narrowly(&declaration, &Options { limits, ..Options::default() });
    report.unwrap_or_else(|refused| panic!("{}", refused.message))
}

#[track_caller]
fn assert_found(Fault { changes, rule, steps }: &Fault) {
    let report = interpreted(&changed(changes), *steps);
    let broken = |rule: &&RuleReport| rule.verdict == Verdict::Violated && rule.path.is_some();
    let broken: Vec<(&str, usize)> = report
        .rules
        .iter()
        .filter(broken)
        .map(|rule| (rule.name.as_str(), rule.path.as_deref().map_or(0, <[_]>::len)))
        .collect();
    assert!(broken.contains(&(*rule, *steps as usize)), "{changes:?}: {broken:?}");
}

#[test]
fn each_fault_is_found_by_its_rule() {
    FAULTS.iter().for_each(assert_found);
}

#[test]
fn a_fault_that_needs_a_split_is_found_in_a_creation_and_in_an_update() {
    let text = SOURCE.replace(
        "(some s in Share: s.operation == input.operation && !(Version[s.version] in Ready))",
        "!(some s in Share: s.operation == input.operation && Version[s.version] in Ready)",
    );
    let declaration = Declaration::parse("faulty.rs", &text, false).expect("it is sound");
    let limits = Limits { depth: Some(15), ..Limits::default() };
    let options = Options { bound: Some("canary".to_owned()), limits, ..Options::default() };

    let report = check_narrowly(&declaration, &options).expect("the bound exists");
    for name in ["ready_when_activated", "ready_when_switched"] {
        assert!(report.rules.iter().any(|rule| rule.name == name && rule.verdict == Verdict::Violated), "{name}");
    }
}

/// Without a seeded fault, the check finds no violation within the same depth.
#[test]
fn without_a_fault_nothing_is_found() {
    let furthest = FAULTS.iter().map(|fault| fault.steps).max().expect("there are faults");
    let report = interpreted(&changed(&[]), furthest);
    let broken = |rule: &&RuleReport| rule.verdict == Verdict::Violated && rule.path.is_some();
    assert_eq!(report.rules.iter().filter(broken).map(|rule| &rule.name).collect::<Vec<_>>(), [&""; 0]);
}

/// Every declared rule, except searches, has a fault that violates it.
#[test]
fn no_rule_is_forgotten() {
    let declaration = Declaration::parse("worker_deployment.rs", SOURCE, false).expect("it is sound");
    let rules = declaration.lowered.rules.iter().map(|rule| rule.name.as_str());
    let is_claim = |name: &&str| *name != "broken_in_force" && !name.starts_with("every_");
    let rules: BTreeSet<&str> = rules.filter(is_claim).collect();
    let broken: BTreeSet<&str> = FAULTS.iter().map(|fault| fault.rule).collect();
    assert_eq!(rules, broken);
}
