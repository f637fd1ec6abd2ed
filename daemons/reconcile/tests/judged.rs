//! Checks traces of agents of every release against the rules.

use crate::in_memory::InMemory;
use crate::support::{desired, healthy, legacy, sick};
use selvedge_reconcile::trace::{Traced, judge};
use selvedge_reconcile::{Agent, Policy, Rule, Volume};
use std::fmt::Write;

/// A trace of release 0068c49, which contains no format version.
const FORMAT_1: &str = include_str!("../../../tests/stored/samples/0068c49/reconcile-trace.jsonl");

/// Traces of six agents: an unavailable image, a paused container, a published port, a crash and a volume.
const FORMAT_2: &str = include_str!("../../../tests/stored/samples/format-2/reconcile-trace.jsonl");

#[test]
fn a_trace_of_the_first_release_is_read() {
    let judged = judge(FORMAT_1.as_bytes(), &[]).unwrap();
    assert_eq!((judged.agents, judged.rounds, judged.calls, judged.undecided), (1, 24, 0, 24));
    assert!(judged.broken.is_empty() && judged.end.len() == 1);
    let seed = FORMAT_1.replace("\"steady\"", "\"seed\"");
    assert_eq!(judge(seed.as_bytes(), &[]).unwrap(), judged);
}

#[test]
fn a_trace_of_format_2_is_read_whole() {
    let judged = judge(FORMAT_2.as_bytes(), &[]).unwrap();
    assert_eq!((judged.agents, judged.rounds, judged.calls, judged.failed), (6, 21, 14, 2));
    assert_eq!((judged.undecided, judged.broken), (0, Vec::new()));
}

#[test]
fn a_trace_with_volumes_of_images_is_read_whole() {
    let trace = include_str!("../../../tests/stored/samples/e58821b2/reconcile-trace.jsonl");
    let judged = judge(trace.as_bytes(), &[]).unwrap();
    assert_eq!((judged.agents, judged.rounds, judged.calls, judged.failed), (2, 13, 10, 0));
    assert_eq!((judged.undecided, judged.broken), (0, Vec::new()));
    assert_eq!(judged.end.iter().filter(|it| it.has_image_volumes).count(), 3);
}

#[test]
fn recorded_rounds_satisfy_the_rules() {
    for policy in Policy::ALL {
        let mut state = desired(&[("a", 2)]);
        let mut out = Vec::new();
        let engine = InMemory::with(&[legacy("old", "a"), sick("sick", "a", 1), healthy("extra", "x", 0)]);
        let mut traced = Traced::new(engine, &mut out, policy);
        let mut agent = Agent::new(policy);
        for round in 0..12 {
            if round == 6 {
                state.workloads[0].volumes = vec![Volume { name: "data".into(), target: "/data".into() }];
                state.version = "v2".into();
            }
            traced.wants(&state);
            agent.converge(&state, &mut traced).result.unwrap();
        }
        let judged = judge(&*out, &[]).unwrap();
        assert_eq!((judged.rounds, judged.undecided, judged.broken), (12, 0, Vec::new()), "{policy:?}");
        policy.check_goal(&state, &judged.end).unwrap();
    }
}

/// A trace in which the agent replaces all healthy replicas of `db` at once.
#[test]
fn a_violation_is_reported_with_its_line() {
    let container = |replica| {
        format!(
            r#"{{"id":"{replica}","workload":"db","egg":"db","state":"running","healthy":true,"restartCount":0,"replica":{replica},"legacy":false}}"#
        )
    };
    let log = format!(
        r#"{{"agent":{{"policy":"steady","format":2}}}}
{{"desired":{{"version":"1","workloads":[{{"id":"db","image":"db:2","replicas":2,"volumes":["data"]}}]}}}}
{{"listed":{{"desired":"1","containers":[{},{}]}}}}
{{"called":{{"call":"drain","container":"0"}}}}
{{"called":{{"call":"drain","container":"1"}}}}
"#,
        container(0),
        container(1)
    );
    let judged = judge(log.as_bytes(), &[]).unwrap();
    let [(line, broken)] = &judged.broken[..] else { panic!("{judged:#?}") };
    assert_eq!((*line, broken.rule), (3, Rule::KeepsServing));
    // In a trace without desired states, the check needs them from its caller.
    let old = log.lines().filter(|line| !line.contains("workloads")).fold(String::new(), |mut old, line| {
        let _ = writeln!(old, "{line}");
        old
    });
    assert!(judge(old.as_bytes(), &[]).unwrap().broken.is_empty());
    let mut known = desired(&[("db", 2)]);
    (known.version, known.workloads[0].volumes) =
        ("1".into(), vec![Volume { name: "data".into(), target: "/".into() }]);
    assert_eq!(judge(old.as_bytes(), &[known]).unwrap().broken.len(), 1);
}

/// A trace of an agent that gave up after ten restarts.
#[test]
fn a_container_left_down_is_reported() {
    let listed = r#"{"listed":{"desired":"1","containers":[{"id":"c","workload":"a","egg":"a","state":"crashed","healthy":false,"restartCount":0,"replica":0,"legacy":false}]}}"#;
    let log = |rounds| format!("{{\"agent\":{{\"policy\":\"steady\"}}}}\n{}", format!("{listed}\n").repeat(rounds));
    assert!(judge(log(30).as_bytes(), &[]).unwrap().broken.is_empty());
    let judged = judge(log(100).as_bytes(), &[]).unwrap();
    assert_eq!(
        judged.broken.iter().map(|(line, broken)| (*line, broken.rule)).collect::<Vec<_>>(),
        [(32, Rule::Repairs)]
    );
}

#[test]
fn the_format_of_a_later_release_is_rejected() {
    let told = judge(&b"{\"agent\":{\"policy\":\"steady\",\"format\":3}}"[..], &[]).unwrap_err().to_string();
    let words = "line 1 of the trace: at `agent.format`: 3 is newer than 2, the newest that this release reads: read it with a \
                 later one";
    assert_eq!(told, words);
}
