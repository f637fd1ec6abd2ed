//! Nothing that a user adds to a design loses a result: no bound, proof file or wider integer.

use super::left_out::{SLOW_FAULTY, SLOW_RIGHT, UNDECIDED_FAULTY, UNDECIDED_RIGHT};
use super::{decided_text, designs_in};
use crate::plan::laws::{assert_nothing_lost, refuted, with_kept_proofs};
use crate::plan::planned;
use crate::unbounded::support::{declared, shown};
use selvedge_engine::__private::check::PlanProgress;
use selvedge_engine::declaration::Declaration;
use selvedge_engine::{CheckPlan, Options};
use selvedge_report::declaration::with_proof_text;
use selvedge_report::report::Report;
use selvedge_report::verdict::Verdict;
use selvedge_tests::{first_seed, need, scaled};

/// The designs whose rule is false with wider types, since their counter saturates at a constant. The path has 2^32 steps.
const FALSE_WHEN_WIDER: &[&str] = &["raid_resync"];

/// Lists the names under which some design is decided, the quick ones first.
fn decided_designs() -> Vec<String> {
    let mut names = [designs_in("right", UNDECIDED_RIGHT), designs_in("faulty", UNDECIDED_FAULTY)].concat();
    names.sort_by_key(|name| {
        (SLOW_RIGHT.contains(&name.as_str()) || SLOW_FAULTY.contains(&name.as_str()), name.clone())
    });
    names.dedup();
    names
}

/// Reverses the order of the bounds, each of which has a line. Returns `None` if there are fewer than two.
fn with_reversed_bounds(text: &str) -> Option<String> {
    let is_bound = |line: &str| line.trim_start().starts_with("bound ");
    let mut bounds: Vec<_> = text.lines().filter(|line| is_bound(line)).collect();
    if bounds.len() < 2 {
        return None;
    }
    let lines: Option<Vec<_>> =
        text.lines().map(|line| if is_bound(line) { bounds.pop() } else { Some(line) }).collect();
    Some(lines?.join("\n"))
}

/// Adds a bound whose values the analysis derives.
fn with_empty_bound(text: &str) -> String {
    let (body, _) = text.rsplit_once('}').expect("a declaration ends with a brace");
    format!("{body} bound added {{}} }}")
}

/// Gives each Rust integer, and each range that ends in a zero, more values. Returns `None` if that is not valid.
fn widened(text: &str) -> Option<String> {
    let mut wider = text.replace("u32", "i64").replace("u16", "u32").replace("u8", "u16");
    for line in text.lines().filter(|line| line.contains("newtype") && line.contains("Int in")) {
        wider = wider.replace(line, &line.replace("0);", "000);"));
    }
    if wider == text { None } else { Declaration::parse("wider.life", &wider, false).ok().and(Some(wider)) }
}

/// `SELVEDGE_DESIGN` names a single design, so that `benches/long.sh corpus` can use all processors and go on after a break.
#[test]
#[ignore = "slow: checks each pair nine times"]
fn nothing_that_is_added_to_a_design_loses_a_result() {
    need!(Z3);
    let designs = decided_designs();
    if let Ok(name) = std::env::var("SELVEDGE_DESIGN") {
        assert!(designs.contains(&name) || UNDECIDED_RIGHT.contains(&name.as_str()), "no design is called `{name}`");
        return assert_laws_of_design(&name);
    }

    let first = usize::try_from(first_seed()).expect("the seed is small");
    designs.iter().cycle().skip(first).take(scaled(3).min(designs.len())).for_each(|name| assert_laws_of_design(name));
}

/// With signed numbers, the invariant of its first rule has five cases, and the second rule needs none of them.
#[test]
#[ignore = "slow: takes several seconds"]
fn the_invariant_of_one_rule_costs_no_other_its_proof() {
    need!(Z3);
    assert_decided(&wider_design("cpu_bandwidth"));
}

/// Every run that completes an interval has the shortest one, of 100 metres.
#[test]
#[ignore = "slow: takes several seconds"]
fn a_product_is_guessed_although_the_runs_count_with_only_one_amount() {
    need!(Z3);
    assert_decided(&wider_design("rowing_intervals"));
}

/// Few runs get as far as an approval, and in all of them the approved leave happens to be the earliest.
#[test]
#[ignore = "slow: takes several seconds"]
fn an_accident_of_the_worlds_after_a_rare_outcome_hides_no_invariant() {
    need!(Z3);
    assert_decided(&wider_design("annual_leave"));
}

fn wider_design(name: &str) -> String {
    widened(&decided_text("right", name, &[]).expect("it is there")).expect("it has narrow types")
}

/// A wider type may let a path break a rule, so the verdict need not be *holds*.
fn assert_decided(wider: &str) {
    let report = planned(wider, &Options { threads: Some(1), ..Options::default() });
    assert_ne!(report.verdict, Verdict::Incomplete, "with wider types: {}", shown(&report));
}

fn assert_laws_of_design(name: &str) {
    println!("{name}");
    let options = Options { threads: Some(1), ..Options::default() };

    // The twin gets the proofs of the right design, as after a faulty edit.
    let mut proof_file = String::new();
    if let Some(text) = decided_text("right", name, UNDECIDED_RIGHT) {
        let plain;
        (plain, proof_file) = with_kept_proofs(&text, &options);
        assert_eq!(plain.verdict, Verdict::Holds, "{}", shown(&plain));
        assert_laws_of_text(&plain, &proof_file, &options);
        if !FALSE_WHEN_WIDER.contains(&name)
            && let Some(wider) = widened(&text)
        {
            assert_decided(&wider);
        }
    }
    if let Some(text) = decided_text("faulty", name, UNDECIDED_FAULTY) {
        let plain = planned(&text, &options);
        assert_eq!(plain.verdict, Verdict::Violated, "{}", shown(&plain));
        assert_laws_of_text(&plain, &proof_file, &options);
    }
}

fn assert_laws_of_text(plain: &Report, proof_file: &str, options: &Options) {
    let text = &plain.declaration.text;
    if !proof_file.is_empty() {
        assert_same_results("a proof file", plain, &with_proof_text(declared(text), proof_file), options.clone());
    }

    // An empty bound need not have an end.
    let mut limited = options.clone();
    limited.limits.worlds = Some(2_000);
    assert_same_results("a bound", plain, &declared(&with_empty_bound(text)), limited);

    if let Some(reversed) = with_reversed_bounds(text).map(|reversed| planned(&reversed, options)) {
        assert_eq!(reversed.verdict, plain.verdict, "with reversed bounds: {}", shown(&reversed));
    }
}

/// Asserts that a check with something added has the results of the plain one.
///
/// The check of a faulty design ends once it has all violations, because the inference then spends a minute on rules that
/// have lost their lemmas. The random declarations of `plan::laws` are checked to their end.
fn assert_same_results(added: &str, plain: &Report, declaration: &Declaration, options: Options) {
    let options = Options { watch: Options::default().watch, ..options };
    let violations = refuted(plain);
    let observer = |progress: &PlanProgress<'_>| {
        if !violations.is_empty() && progress.report.is_some_and(|report| violations.is_subset(&refuted(report))) {
            options.watch.interrupt();
        }
    };
    let report = CheckPlan::new().observed_by(&observer).check_interpreted(declaration, &options);
    assert_nothing_lost(added, plain, &report.expect("it can be checked"));
}
