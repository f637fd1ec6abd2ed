//! Checks of traces: they accept real traces and reject impossible ones.

use crate::in_memory::InMemory;
use crate::support::{container, desired, healthy, legacy, revised, sick, stale};
use selvedge_reconcile::trace::{Traced, check};
use selvedge_reconcile::{Agent, ContainerState, DesiredState, Policy};
use std::io::{self, Write};

/// The trace of an agent that first converges to two replicas of `a` and then to another version, and the desired
/// states.
fn trace(policy: Policy) -> (String, [DesiredState; 2]) {
    let states = [desired(&[("a", 2)]), revised(&desired(&[("a", 2)]))];
    let engine = InMemory::with(&[legacy("old", "a"), sick("sick", "a", 1), healthy("extra", "x", 0)]);
    let mut out = Vec::new();
    let mut traced = Traced::new(engine, &mut out, policy);
    let mut agent = Agent::new(policy);
    for state in [&states[0], &states[0], &states[0], &states[1], &states[1], &states[1]] {
        traced.wants(state);
        agent.converge(state, &mut traced).result.expect("nothing is planted");
    }
    assert!(traced.failed().is_none());
    (String::from_utf8(out).expect("it is UTF-8"), states)
}

#[test]
fn the_trace_of_an_agent_is_accepted() {
    for policy in Policy::ALL {
        let (text, states) = trace(policy);
        let checked = check(&text, &states).unwrap_or_else(|error| panic!("{error}\n{text}"));
        assert_eq!((checked.rounds, checked.broken_off, checked.last_plan.is_empty()), (6, 0, true));
        policy.check_goal(&states[1], &checked.end).unwrap();
        assert!(!text.contains("blob"), "{text}");
    }
}

/// An incomplete trace is accepted, because an agent can end at any time.
#[test]
fn a_trace_with_a_crash_is_accepted() {
    for policy in Policy::ALL {
        let (text, states) = trace(policy);
        let lines: Vec<_> = text.lines().collect();
        for end in 0..=lines.len() {
            let begun = lines[..end].join("\n");
            check(&begun, &states).unwrap_or_else(|error| panic!("{error}\n{begun}"));
            // The next agent starts again.
            let next = format!("{begun}\n{}", lines[0]);
            check(next.trim_start(), &states).unwrap_or_else(|error| panic!("{error}\n{next}"));
        }
    }
}

/// Each of these changes makes a valid trace impossible.
#[test]
fn impossible_traces_are_rejected() {
    let (text, states) = trace(Policy::Published);
    let told = |text: &str| check(text, &states).expect_err(text).to_string();
    let without = |part: &str| text.lines().filter(|line| !line.contains(part)).collect::<Vec<_>>().join("\n");
    let changes = [
        // A planned call that is missing, repeated, or made for another container.
        (without("\"restart\""), "line 7 of the trace: `restart a/1 (sick)` was planned and not done"),
        (without("\"agent\""), "line 2 of the trace: no agent has started"),
        (without("\"listed\""), "line 3 of the trace: nothing more was planned"),
        (
            text.replacen("\"call\":\"stop\"", "\"call\":\"drain\"", 1),
            "line 4 of the trace: `stop a/0 (old)` was to be done, and not this",
        ),
        (
            text.replacen("\"container\":\"extra\"", "\"container\":\"sick\"", 1),
            "line 5 of the trace: `stop x/0 (extra)` was to be done, and not this",
        ),
        (
            text.replacen("\"replica\":0,\"workload\":\"a\"}}", "\"replica\":1,\"workload\":\"a\"}}", 1),
            "line 6 of the trace: `start a/0` was to be done, and not this",
        ),
        (
            text.replacen("\"desired\":\"v1\"", "\"desired\":\"v9\"", 1),
            "line 3 of the trace: this version was never desired",
        ),
        (
            text.replacen("\"state\":\"running\"", "\"state\":\"asleep\"", 1),
            "line 3 of the trace: at `listed.containers[0].state`: unknown name \"asleep\", expected one of `pending`, `building`, `starting`, `running`, `stopped`, `crashed`, `unknown`",
        ),
        (text.replace("\"published\"", "\"steady\""), "line 4 of the trace: "),
    ];
    for (changed, expected) in changes {
        let error = told(&changed);
        assert!(error.starts_with(expected), "{error}\nnot {expected}\n{changed}");
    }
    let doubled = text.lines().skip(2).flat_map(|line| [line; 2]);
    let twice = text.lines().take(2).chain(doubled).collect::<Vec<_>>().join("\n");
    assert!(check(&twice, &states).is_err());
}

#[test]
fn failures_are_recorded_and_accepted() {
    let state = desired(&[("a", 1), ("b", 1)]);
    let mut out = Vec::new();
    let engine = InMemory {
        // The replacement of the first container fails, so its slot gets no new one; so does the restart of the second.
        failing: [0, 1].into(),
        ..InMemory::with(&[stale("1", "a", 0), container("2", "b", 0, ContainerState::Crashed)])
    };
    let mut traced = Traced::new(engine, &mut out, Policy::Published);
    traced.wants(&state);
    let round = Agent::new(Policy::Published).converge(&state, &mut traced);
    assert!(round.result.is_err());
    let text = String::from_utf8(out).expect("it is UTF-8");
    assert_eq!(text.matches("\"error\":\"planted\"").count(), 2, "{text}");
    assert_eq!(check(&text, &[state]).map(|checked| checked.calls), Ok(2));
}

#[test]
fn unavailable_images_are_recorded_and_accepted() {
    let state = desired(&[("a", 1)]);
    let mut out = Vec::new();
    let mut traced = Traced::new(InMemory { without_images: true, ..InMemory::default() }, &mut out, Policy::Published);
    traced.wants(&state);
    let _ = Agent::new(Policy::Published).converge(&state, &mut traced);
    drop(traced);
    let mut traced = Traced::new(InMemory { unreachable: true, ..InMemory::default() }, &mut out, Policy::Published);
    let _ = Agent::new(Policy::Published).converge(&state, &mut traced);
    let text = String::from_utf8(out).expect("it is UTF-8");
    let lines: Vec<_> = text.lines().collect();
    assert_eq!(lines[3], r#"{"called":{"call":"create","error":"no such image","replica":0,"workload":"a"}}"#);
    assert_eq!(lines[5], r#"{"unlisted":{"error":"no such socket"}}"#);
    assert_eq!(check(&text, &[state]).map(|checked| (checked.rounds, checked.calls)), Ok((1, 1)));
}

/// If the trace cannot be written, the agent continues its work and reports that.
#[test]
fn an_unwritable_trace_is_reported() {
    struct Full;
    impl Write for Full {
        fn write(&mut self, _: &[u8]) -> io::Result<usize> {
            Err(io::ErrorKind::StorageFull.into())
        }
        fn flush(&mut self) -> io::Result<()> {
            Ok(())
        }
    }
    let state = desired(&[("a", 1)]);
    let mut traced = Traced::new(InMemory::default(), Full, Policy::Published);
    assert!(Agent::new(Policy::Published).converge(&state, &mut traced).result.is_ok());
    assert_eq!(traced.failed().map(|error| error.kind()), Some(io::ErrorKind::StorageFull));
    assert!(traced.failed().is_none());
}
