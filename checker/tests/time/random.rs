//! Random timed declarations get the verdicts of a brute force.

use super::brute_force::BruteForce;
use super::paths::replay_all;
use crate::random::parsed;
use crate::random::programs::{checking, programs};
use crate::unbounded::support::{checked, rule, shown};
use selvedge_engine::__private::limits::Limits;
use selvedge_engine::__private::state_graph::Cell;
use selvedge_engine::__private::unbounded::{Induction, prove_by_induction};
use selvedge_engine::Options;
use selvedge_report::report::{CellStatus, Report};
use selvedge_report::verdict::Verdict;
use selvedge_spec::ir::{Due, RuleKind};
use selvedge_tests::generator::{Construct, Drawn, Generator, Outline};
use selvedge_tests::{need, scaled};
use std::collections::{BTreeMap, BTreeSet};

/// Declarations with more zones have too many worlds for ticks.
const MAX_ZONES: usize = 100;

fn generator() -> Generator {
    Generator::all()
        .with(Construct::Time)
        .without(Construct::CommandsInFlight, "ticks have none; `in_flight` compares with the walk")
        .without(Construct::Resettable, "zones do not decide it")
        .without(Construct::Reads, "ticks have none; `in_flight` compares with the walk")
        .without(Construct::AdvancedLiveness, "the brute force decides only `leads to` under weak fairness")
        .without(Construct::Calendar, "ticks shorten long gaps, which `months` and `next` would notice")
        .without_both(Construct::PastDates, Construct::FirstRows, "ticks cannot age a first row by years")
}

/// Most of them have what is hardest for zones: timers, their delays, and liveness.
fn declarations() -> impl Iterator<Item = Drawn> {
    use Construct::{EveryStep, Liveness, Skew, TimerDelays, Timers};

    generator().declarations_with_each(&[
        &[],
        &[Timers, Liveness],
        &[TimerDelays, EveryStep],
        &[TimerDelays, Skew, Liveness],
    ])
}

#[test]
fn zones_agree_with_ticks_of_one_millisecond() {
    let count = scaled(32);
    let options = Options { limits: Limits { worlds: Some(MAX_ZONES), ..Limits::default() }, ..Options::default() };
    let mut tally: BTreeMap<&str, usize> = BTreeMap::new();

    for drawn in declarations().take(count * 4) {
        let declaration = parsed(&drawn);
        let report = checked(&declaration, &options);
        let ticks = if report.incomplete.is_none() { BruteForce::explore(&declaration.lowered) } else { None };
        let Some(ticks) = ticks else {
            let cause = if report.incomplete.is_none() { "too many ticks" } else { "too many zones" };
            *tally.entry(cause).or_default() += 1;
            continue;
        };

        compare(&drawn, &report, &ticks, &mut tally);
        *tally.entry("paths").or_default() += replay_all(&report);
        *tally.entry("with messages").or_default() += usize::from(drawn.has(Construct::Messages));
        *tally.entry("compared").or_default() += 1;
        if tally["compared"] == count {
            break;
        }
    }

    println!("timed: {tally:?}");
    assert!(tally["compared"] == count && tally["with messages"] > 0, "{tally:?}");
    assert!(tally["holds"] > count && tally["violated"] > count, "{tally:?}");
    assert!(tally.get("incomplete").is_none_or(|open| *open <= count / 20), "{tally:?}");
}

fn compare(drawn: &Drawn, report: &Report, ticks: &BruteForce<'_>, tally: &mut BTreeMap<&str, usize>) {
    let system = &report.declaration.lowered;
    let context = || format!("{drawn}\n{}", shown(report));

    for (index, declared) in system.rules.iter().enumerate() {
        let Some(expected) = ticks.verdict(index) else { continue };
        let verdict = rule(report, declared.name.as_str()).verdict;
        *tally.entry(verdict.word()).or_default() += 1;

        // A cycle of zones need not be one with equal rounds.
        let is_excused = verdict == Verdict::Incomplete && declared.kind == RuleKind::Eventually;
        assert!(verdict == expected || is_excused, "{} is {expected:?}: {}", declared.name, context());
    }

    let reached = report.cells.iter().filter(|cell| cell.seen == CellStatus::Reached);
    let cells: BTreeSet<_> = reached.map(|cell| (cell.command, cell.place, cell.outcome)).collect();
    // No rule requires that a timer is sent early, so zones may end before they find a real run in which it is.
    let is_early = |(id, _, outcome): &Cell| system.command(*id).due.is_some() && *outcome == Due::NOT_DUE;
    let differing: Vec<_> = ticks.cells.symmetric_difference(&cells).filter(|cell| !is_early(cell)).collect();
    assert!(differing.is_empty(), "{differing:?}: {}", context());

    let is_stuck = report.rules.iter().any(|it| it.name == "timers_advance" && it.verdict == Verdict::Violated);
    assert_eq!(ticks.has_stuck_timer, is_stuck, "{}", context());
}

/// Adds rules that limit one difference ever more strictly, so that one of them is often just true, and the next just
/// false.
fn add_limits(outline: &mut Outline, seed: u64) {
    let mut random = fastrand::Rng::with_seed(seed);
    let state = ["S0", "S1"][random.usize(..2)];
    let has_two = outline.entity("Lamp").fields.iter().any(|field| field.name == "until");
    let other = if has_two { "x.until" } else { "now" };
    let [left, right] = [["x.at", "now"], ["x.at", "now"], ["x.at", other], [other, "x.at"]][random.usize(..4)];

    let limit = |ms| format!("always limit{ms}: all x in Lamp: x in {state} implies {left} < {right} + {ms}ms;");
    outline.rules.extend((0..=4).map(limit));
}

/// A check runs zones first, and so never asks the induction about a rule that they break. This test does.
#[test]
#[ignore = "slow: needs Z3"]
fn induction_proves_no_rule_that_ticks_break() {
    need!(Z3);
    let mut left = scaled(6);
    let mut tally: BTreeMap<&str, usize> = BTreeMap::new();

    for drawn in declarations() {
        let drawn = drawn.edited(|outline| add_limits(outline, drawn.seed)).expect("the limits are valid");
        // A proof assumes no delay, so it must also hold in the runs in which timers are late.
        let late = drawn.edited(|outline| outline.bounds[0].entries.retain(|(name, _)| !name.ends_with("delay")));
        let late = parsed(&late.expect("a delay is optional"));
        let Some(ticks) = BruteForce::explore(&late.lowered) else { continue };

        let proofs = prove_by_induction(&parsed(&drawn), &Options::default()).expect("Z3 answers");
        for (index, rule) in late.lowered.rules.iter().enumerate() {
            if matches!(rule.kind, RuleKind::Always | RuleKind::Never) {
                let result = match (proofs[index] == Induction::Proved, ticks.verdict(index) == Some(Verdict::Violated))
                {
                    (true, true) => panic!("{} is false: {drawn}", rule.name),
                    (true, false) => "proved",
                    (false, true) => "broken",
                    (false, false) => "neither",
                };
                *tally.entry(result).or_default() += 1;
            }
        }

        left -= 1;
        if left == 0 {
            break;
        }
    }

    println!("timed proofs: {tally:?}");
    assert!(tally.contains_key("proved") && tally.contains_key("broken"), "{tally:?}");
}

#[test]
#[ignore = "slow: compiles other crates"]
fn timed_paths_replay_on_generated_code() {
    let programs = programs("timed", |batch| checking(batch, MAX_ZONES));
    let with_calendar = Generator::all().with(Construct::Calendar).with(Construct::AnswersWithoutRow).declarations();
    let mut others = declarations();
    let in_turns = with_calendar.flat_map(|drawn| others.by_ref().take(4).chain([drawn]).collect::<Vec<_>>());

    let count = scaled(10);
    let paths = programs.run(in_turns, count);
    println!("replayed: {paths} paths");
    assert!(paths >= count);
}
