//! Logs of random runs of random declarations. Each is explained, however it was kept; with a planted fault, it gets
//! the answer of a brute-force search.
//!
//! Brute force omits `--midway`, `--gaps` and `--coalesced` with related rows or time, and logs of rows with
//! both time and `also` or with too many input values.

mod brute_force;
mod line;
mod rules;
mod run;
mod ties;

use brute_force::{BruteForce, is_about_one_row};
use fastrand::Rng;
use line::{Kept, Line, plant_fault};
use run::Run;
use selvedge_engine::declaration::Declaration;
use selvedge_report::checklist::Finding;
use selvedge_spec::ir::{CommandId, Rule, RuleBody, System};
use selvedge_tests::generator::{Construct, Drawn, Generator};
use selvedge_tests::scaled;
use selvedge_trace::logs::{TraceOptions, Traced, trace};
use std::collections::BTreeMap;

/// The number of runs of each declaration.
const RUNS: usize = 2;

/// The number of logs of each test.
fn wanted() -> usize {
    scaled(1000)
}

fn traced(system: &System, lines: &[Line], options: TraceOptions) -> (Traced, String) {
    let log: String = lines.iter().map(|line| format!("{}\n", line.json(system))).collect();
    (trace(system, log.as_bytes(), options).expect("the log can be read"), log)
}

/// A line in the wire format is decoded in one pass, and one behind a prefix by the general reader. Both must read the same.
fn assert_same_behind_prefix(system: &System, log: &str, options: TraceOptions, found: &Traced) {
    let prefixed: String = log.lines().map(|line| format!("INFO {line}\n")).collect();
    let general = trace(system, prefixed.as_bytes(), options).expect("the log can be read");

    let findings = |it: &Traced| format!("{:?}", (it.read, &it.unexplained, &it.broken, &it.unreadable, &it.checklist));
    assert_eq!(findings(&general), findings(found), "{log}");
}

#[derive(Debug, Default)]
struct Counts {
    declarations: usize,
    right: usize,
    right_undecided: usize,
    rules_found: usize,
    /// The delays of timers and messages that a log has shown to be kept, and those that it has shown to be broken.
    delays_kept: usize,
    delays_broken: usize,
    planted: usize,
    unexplainable: usize,
    planted_undecided: usize,
}

#[test]
fn right_logs_are_explained_and_wrong_ones_refused() {
    compare(&mut Generator::all().declarations());
}

/// Most declarations lack these constructs, so they get a test of their own.
#[test]
fn so_are_logs_with_time() {
    let sets: [&[Construct]; 3] =
        [&[Construct::SearchesByTime], &[Construct::TimerDelays], &[Construct::MessageDelays]];
    let counts = compare(&mut Generator::all().declarations_with_each(&sets));
    assert!(counts.delays_kept * 500 > counts.right && counts.delays_broken * 500 > counts.right);
}

fn compare(declarations: &mut dyn Iterator<Item = Drawn>) -> Counts {
    let mut counts = Counts::default();
    while counts.right < wanted() {
        let drawn = declarations.next().expect("they do not end");
        let service = &*drawn.system.service();
        let random = &mut Rng::with_seed(drawn.seed);
        let mut brute_force = BruteForce::new(service);
        counts.declarations += 1;

        for round in 0..RUNS {
            let run = Run::draw(&drawn.system, random, 10);
            for (of_rows, kept) in Kept::ALL {
                let (mut lines, options) = run.log(service, random, of_rows, kept);
                if lines.is_empty() {
                    continue;
                }

                let (found, log) = traced(service, &lines, options);
                let context = format!("{options:?}\n{:?}\n{found:?}\n{log}{drawn}", run.broken);
                assert!(found.unexplained.is_none() && found.read == found.lines, "{context}");
                assert!(found.broken.iter().all(|broken| run.breaks(&broken.rule)), "{context}");
                assert_eq!(found.misdelivery, None, "{context}");
                if !of_rows && kept == Kept::Whole && !run.has_first_rows {
                    assert_same_rules(service, &run, &found, &context);
                    assert_same_delays(service, &run, &found, &context, &mut counts);
                }
                counts.right += 1;
                counts.right_undecided += usize::from(!found.unreadable.is_empty());
                counts.rules_found += found.broken.len();

                plant_fault(service, random, &mut lines);
                let Some(is_explainable) = brute_force.explains_keeping(&lines, options, &[]) else { continue };
                let (found, log) = traced(service, &lines, options);
                if round == 0 {
                    assert_same_behind_prefix(service, &log, options, &found);
                }

                let is_refused = found.unexplained.is_some();
                let is_undecided = !is_refused && !found.unreadable.is_empty();
                assert!(is_undecided || is_refused != is_explainable, "planted: {options:?}\n{found:?}\n{log}{drawn}");
                counts.planted += 1;
                counts.unexplainable += usize::from(!is_explainable);
                // A fault that puts the timestamps out of order is reported as that, with the advice to sort the log.
                counts.planted_undecided += usize::from(is_undecided && lines.is_sorted_by_key(|line| line.at));
            }
        }
    }

    println!("{counts:?}");
    // Nearly all of those begin midway, and compute with an instant that they have not shown.
    assert!(counts.right_undecided * 50 <= counts.right && counts.planted_undecided * 20 <= counts.unexplainable);
    assert!(counts.unexplainable * 10 > counts.right && counts.rules_found * 10 > counts.right);
    counts
}

/// A whole log of commands shows each rule broken at the line at which the interpreter finds it broken.
fn assert_same_rules(system: &System, run: &Run, found: &Traced, context: &str) {
    let lines: BTreeMap<_, _> = found.broken.iter().map(|broken| (&broken.rule, broken.line)).collect();
    // A rule about each row is evaluated only for the rows of a line, while time passes for all.
    // With a skew, the instant before a line is earlier than the line says.
    let has_skew = system.bounds[0].skew.iter().any(|skew| *skew > 0);
    let is_left_out = |rule: &Rule| matches!(&rule.body, RuleBody::World(body) if body.reads_clock() && (has_skew || is_about_one_row(rule)));

    for rule in system.rules.iter().filter(|rule| !is_left_out(rule)) {
        assert_eq!(lines.get(&rule.name.text), run.broken.get(&rule.name.text), "{}: {context}", rule.name);
    }
}

/// It calls a delay broken only if the run has broken it, and kept only if the run has kept it within the skews.
fn assert_same_delays(system: &System, run: &Run, found: &Traced, context: &str, counts: &mut Counts) {
    let bound = &system.bounds[0];
    let greatest_skew = bound.skew.iter().copied().max().unwrap_or(0);

    for (index, command) in system.commands.iter().enumerate() {
        let Some(delay) = bound.delay[index] else { continue };
        let limit = delay + bound.skew_of(&command.by);
        let lateness = run.lateness.get(&CommandId(index)).copied().unwrap_or(0);
        let subject = format!("the delay of `{}`", command.name);
        let entry = found.checklist.entries().iter().find(|entry| entry.subject == subject);

        match entry.unwrap_or_else(|| panic!("{subject} is not listed: {context}")).finding {
            Finding::Refuted { .. } => {
                assert!(lateness > limit, "{subject} is kept: {context}");
                counts.delays_broken += 1;
            }
            Finding::Established { .. } => {
                assert!(lateness <= limit + 2 * greatest_skew, "{subject} is broken: {context}");
                counts.delays_kept += 1;
            }
            _ => {}
        }
    }
}

/// These are larger than random declarations, and their runs are longer.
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
            let random = &mut Rng::with_seed(seed);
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
