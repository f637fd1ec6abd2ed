//! Logs of random runs of random declarations. Each is explained, however it was kept; with a planted fault, it gets
//! the answer of a brute-force search. `SELVEDGE_LOGS` sets the number of logs.

mod brute_force;
mod rules;
mod run;

use super::draw::Draw;
use super::sound;
use brute_force::BruteForce;
use run::{Kept, Line, Run};
use selvedge_checker::declaration::Declaration;
use selvedge_checker::logs::{TraceOptions, Traced, trace};
use selvedge_spec::ir::System;
use selvedge_tests::asked_or;
use std::collections::BTreeSet;

/// The number of runs of each declaration.
const RUNS: usize = 3;

/// The number of logs of each test.
fn wanted() -> usize {
    asked_or("SELVEDGE_LOGS", 1_000)
}

fn traced(system: &System, lines: &[Line], options: TraceOptions) -> (Traced, String) {
    let log: String = lines.iter().map(|line| format!("{}\n", line.json(system))).collect();
    (trace(system, log.as_bytes(), options).expect("the log can be read"), log)
}

#[derive(Debug, Default)]
struct Counts {
    right: usize,
    right_undecided: usize,
    rules_found: usize,
    planted: usize,
    unexplainable: usize,
    planted_undecided: usize,
}

#[test]
fn right_logs_are_explained_and_wrong_ones_refused() {
    let wanted = wanted();
    let mut counts = Counts::default();
    for seed in 0..u64::MAX {
        let Some((text, declaration)) = sound(seed, if seed % 4 == 0 { Draw::independent } else { Draw::related })
        else {
            continue;
        };
        let (system, random) = (&*declaration.system, &mut fastrand::Rng::with_seed(seed));
        let mut brute_force = BruteForce::new(system);
        for _ in 0..RUNS {
            let run = Run::draw(system, random, 10);
            for (of_rows, kept) in Kept::ALL {
                let (mut lines, options) = run.log(system, random, of_rows, kept);
                if lines.is_empty() {
                    continue;
                }
                let context =
                    |(found, log): &(Traced, String)| format!("seed {seed}, {options:?}\n{found:?}\n{log}{text}");
                let right = traced(system, &lines, options);
                assert!(right.0.unexplained.is_none() && right.0.read == right.0.lines, "{}", context(&right));
                let broken: BTreeSet<&String> = right.0.broken.iter().map(|broken| &broken.rule).collect();
                assert!(
                    broken.iter().all(|rule| run.broken.contains_key(*rule)),
                    "{:?} {}",
                    run.broken,
                    context(&right)
                );
                if !of_rows && kept == Kept::Whole {
                    let found = right.0.broken.iter().map(|broken| (broken.rule.clone(), broken.line));
                    assert!(run.broken == found.collect(), "{:?} {}", run.broken, context(&right));
                }
                counts.right += 1;
                counts.right_undecided += usize::from(!right.0.unreadable.is_empty());
                counts.rules_found += broken.len();

                run::plant_fault(system, random, &mut lines);
                let Some(is_explainable) = brute_force.explains_keeping(&lines, options, &[]) else { continue };
                let planted = traced(system, &lines, options);
                let is_refused = planted.0.unexplained.is_some();
                let is_undecided = !is_refused && !planted.0.unreadable.is_empty();
                assert!(is_undecided || is_refused != is_explainable, "planted: {}", context(&planted));
                counts.planted += 1;
                counts.unexplainable += usize::from(!is_explainable);
                counts.planted_undecided += usize::from(is_undecided);
            }
        }
        if counts.right >= wanted {
            break;
        }
    }
    println!("{counts:?}");
    assert!(counts.right_undecided * 1_000 <= wanted && counts.planted_undecided * 20 <= counts.unexplainable);
    assert!(counts.unexplainable * 10 > wanted && counts.rules_found * 10 > wanted);
}

/// These have what random declarations lack: records, strings, instants, events, and changes of a row by its key.
#[test]
fn logs_of_written_declarations_are_explained() {
    for (name, text) in [
        ("loom_agent.rs", selvedge_model::loom_agent::SOURCE),
        ("container.rs", selvedge_model::container::SOURCE),
        ("worker_deployment.rs", selvedge_model::worker_deployment::SOURCE),
        ("review.life", include_str!("../../../../examples/lifecycles/review.life")),
        ("printer.life", include_str!("../../../../examples/lifecycles/printer.life")),
        ("hall.life", include_str!("../../engine/hall.life")),
        ("roll.life", include_str!("../../engine/roll.life")),
        ("two_phase.life", include_str!("../../engine/two_phase.life")),
    ] {
        let system = Declaration::parse(name, text, false).unwrap_or_else(|_| panic!("{name} is valid")).system;
        for seed in 0..6 {
            let random = &mut fastrand::Rng::with_seed(seed);
            let run = Run::draw(&system, random, 40);
            for (of_rows, kept) in Kept::ALL {
                let (lines, options) = run.log(&system, random, of_rows, kept);
                let (found, log) = traced(&system, &lines, options);
                let holds = found.unexplained.is_none()
                    && found.unreadable.is_empty()
                    && found.broken.iter().all(|rule| rule.is_hazard);
                assert!(holds, "{name}, seed {seed}, {options:?}\n{found:?}\n{log}");
            }
        }
    }
}

#[test]
fn logs_with_lists_and_several_events_are_explained() {
    assert_explained(Draw::listed);
}

#[test]
fn logs_with_records_as_keys_are_explained() {
    assert_explained(Draw::keyed);
}

fn assert_explained(draw: fn(&mut Draw) -> String) {
    for (seed, (text, declaration)) in
        (0..).filter_map(|seed| Some((seed, sound(seed, draw)?))).take(super::count() / 5)
    {
        let (system, random) = (&*declaration.system, &mut fastrand::Rng::with_seed(seed));
        let run = Run::draw(system, random, 10);
        for (of_rows, kept) in Kept::ALL {
            let (lines, options) = run.log(system, random, of_rows, kept);
            if !lines.is_empty() {
                let (found, log) = traced(system, &lines, options);
                let is_true = found.broken.iter().all(|broken| run.broken.contains_key(&broken.rule));
                assert!(found.unexplained.is_none() && is_true, "seed {seed}, {options:?}\n{found:?}\n{log}{text}");
            }
        }
    }
}
