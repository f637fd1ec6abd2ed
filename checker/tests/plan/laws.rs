//! Laws of the plain check, on random declarations. The corpus has its own test of those that need only a text.

use super::planned;
use crate::unbounded::support::{declared, shown};
use selvedge_engine::__private::rules::Kind;
use selvedge_engine::__private::unbounded::proof_file_problems;
use selvedge_engine::{CheckPlan, Options};
use selvedge_report::declaration::with_proof_text;
use selvedge_report::report::{Extent, Report};
use selvedge_report::verdict::Verdict;
use selvedge_tests::generator::outline::{Command, Sender};
use selvedge_tests::generator::{Construct, Drawn, Generator, Outline};
use selvedge_tests::{need, scaled};
use std::cell::RefCell;
use std::collections::BTreeSet;

pub(crate) fn options() -> Options {
    let mut options = Options { threads: Some(1), ..Options::default() };
    options.limits.worlds = Some(2_000);
    options
}

pub(crate) fn refuted(report: &Report) -> BTreeSet<&str> {
    let rules = report.rules.iter().filter(|rule| rule.verdict == Verdict::Violated && rule.path.is_some());
    rules.map(|rule| rule.name.as_str()).collect()
}

fn proved(report: &Report) -> BTreeSet<&str> {
    let safety = report.rules.iter().filter(|rule| matches!(rule.kind, Kind::Always | Kind::Never));
    let names = safety.filter(|rule| rule.verdict == Verdict::Holds).map(|rule| rule.name.as_str());
    names.filter(|name| is_unbounded(report, name)).collect()
}

fn is_unbounded(report: &Report, rule: &str) -> bool {
    report.scope(rule).is_some_and(|scope| scope.extent == Extent::Unbounded)
}

/// Lists the rules about coverage that hold.
fn covered(report: &Report) -> BTreeSet<&str> {
    let holding = report.rules.iter().filter(|rule| rule.kind == Kind::Builtin && rule.verdict == Verdict::Holds);
    holding.map(|rule| rule.name.as_str()).filter(|name| name.ends_with("_reached")).collect()
}

/// Asserts that a check with something added has each violation of a plain one, and its coverage unless it has a violation.
#[track_caller]
pub(crate) fn assert_nothing_lost(added: &str, plain: &Report, other: &Report) {
    let keeps_coverage = other.verdict == Verdict::Violated || covered(plain).is_subset(&covered(other));
    let text = &plain.declaration.text;
    let is_kept = refuted(plain).is_subset(&refuted(other)) && keeps_coverage;
    assert!(is_kept, "{added} loses something: {text}\n{}\n{}", shown(plain), shown(other));
}

/// Checks a text, and returns the report with the proof file that the check writes. Each line of that must be readable.
pub(crate) fn with_kept_proofs(text: &str, options: &Options) -> (Report, String) {
    let kept = RefCell::new(String::new());
    let keeper = |text: &str| text.clone_into(&mut kept.borrow_mut());
    let report = CheckPlan::new().keeping_proofs(&keeper).check_interpreted(&declared(text), options);
    let proof_file = kept.take();
    assert_eq!(proof_file_problems(&with_proof_text(declared(text), &proof_file)), [""; 0], "{text}\n{proof_file}");
    (report.expect("it can be checked"), proof_file)
}

/// Asserts the laws for `--unbounded` and for a proof file. Returns the report of the former.
fn assert_laws_of_options(plain: &Report, proof_file: &str, options: &Options) -> Report {
    let text = &plain.declaration.text;
    if !proof_file.is_empty() {
        let report = CheckPlan::new().check_interpreted(&with_proof_text(declared(text), proof_file), options);
        assert_nothing_lost("a proof file", plain, &report.expect("it can be checked"));
    }

    let mut skipping = options.clone();
    skipping.unbounded.enabled = true;
    let unbounded = planned(text, &skipping);
    let passes_wrongly = unbounded.verdict == Verdict::Holds && plain.verdict == Verdict::Violated;
    let declared_rules = &plain.declaration.lowered.rules;
    let is_declared = |name: &&str| declared_rules.iter().any(|rule| rule.name.text == *name);
    assert!(!passes_wrongly || !refuted(plain).iter().any(is_declared), "`--unbounded` passes {text}");
    unbounded
}

/// Adds a copy of the bound with one row of each entity, before or after it.
fn add_smaller_bound(outline: &mut Outline, position: usize) {
    let mut smaller = outline.bounds[0].clone();
    "smaller".clone_into(&mut smaller.name);
    smaller.rows.iter_mut().for_each(|(_, rows)| *rows = 1);
    outline.bounds.insert(position, smaller);
}

fn reverse(outline: &mut Outline) {
    outline.entities.reverse();
    outline.events.reverse();
    outline.views.reverse();
    outline.rules.reverse();

    // The commands from one event are executed in declared order, so theirs has a meaning.
    let is_receiver = |command: &Command| matches!(command.sender, Sender::Message(_));
    let (receivers, others): (Vec<_>, Vec<_>) = outline.commands.drain(..).partition(is_receiver);
    outline.commands = receivers.into_iter().chain(others.into_iter().rev()).collect();
}

/// Lets each `reach` and each `hazard` with a condition claim only the bound.
fn restrict_examples(outline: &mut Outline) {
    for rule in outline.rules.iter_mut().filter(|rule| rule.starts_with("reach ") || rule.contains("hazard ")) {
        *rule = rule.replacen(':', " within drawn:", 1);
    }
}

/// Asserts that no method adds an example to a rule that a complete search of its bound has refuted. Returns the number
/// of such rules.
fn assert_examples_keep_to_their_bound(drawn: &Drawn) -> usize {
    let Some(restricted) = drawn.edited(restrict_examples) else { return 0 };
    let in_bound = planned(&restricted.text, &Options { bound: Some("drawn".to_owned()), ..options() });
    let missed = |report: &Report| -> Vec<String> {
        let is_restricted = |name: &str| restricted.text.contains(&format!(" {name} within drawn:"));
        let rules = report.rules.iter().filter(|rule| is_restricted(&rule.name) && rule.verdict == Verdict::Violated);
        rules.map(|rule| rule.name.clone()).collect()
    };
    let expected = missed(&in_bound);
    if expected.is_empty() {
        return 0;
    }

    let mut demanding = options();
    demanding.unbounded.enabled = true;
    for options in [options(), demanding] {
        let report = planned(&restricted.text, &options);
        assert_eq!(missed(&report), expected, "{restricted}\n{}\n{}", shown(&in_bound), shown(&report));
    }
    expected.len()
}

fn assert_laws(drawn: &Drawn, plain: &Report, proof_file: &str) {
    let require = |holds: bool, law: &str, one: &Report, other: &Report| {
        assert!(holds, "it is false that {law}: {drawn}\n{}\n{}", shown(one), shown(other));
    };

    let in_bound = planned(&drawn.text, &Options { bound: Some("drawn".to_owned()), ..options() });
    for single in [in_bound, assert_laws_of_options(plain, proof_file, &options())] {
        require(refuted(&single).is_subset(&refuted(plain)), "no method refutes more", &single, plain);
        require(proved(&single).is_disjoint(&refuted(plain)), "no proved rule is refuted", &single, plain);
    }

    let reordered = |drawn: &Drawn| planned(&drawn.edited(reverse).expect("any order is valid").text, &options());
    let other = reordered(drawn);
    require(other.verdict == plain.verdict, "the order of items does not matter", &other, plain);

    // Only the first bound has to be finished.
    if let [Some(first), Some(second)] =
        [0, 1].map(|position| drawn.edited(|outline| add_smaller_bound(outline, position)))
    {
        let [first, second] = [first, second].map(|edited| planned(&edited.text, &options()));
        let are_finished = first.incomplete.is_none() && second.incomplete.is_none();
        require(
            !are_finished || first.verdict == second.verdict,
            "the order of bounds does not matter",
            &first,
            &second,
        );
    }

    let has_delay = drawn.system.bounds[0].delay.iter().any(Option::is_some);
    if !(has_delay || drawn.has(Construct::FirstRows) || drawn.has(Construct::Skew)) {
        let without = drawn.edited(|outline| outline.bounds.clear()).expect("a bound is optional");
        let bare = planned(&without.text, &options());
        assert_nothing_lost("a bound", &bare, plain);
        require(proved(&bare).iter().all(|rule| is_unbounded(plain, rule)), "a bound loses no proof", &bare, plain);

        let other = reordered(&without);
        require(other.verdict == bare.verdict, "the order of items does not matter without a bound", &other, &bare);
    }
}

#[test]
#[ignore = "slow: checks each declaration nine times"]
fn no_method_no_bound_and_no_order_of_items_says_more_than_the_plain_check() {
    need!(Z3);
    let sets: [&[Construct]; 3] =
        [&[], &[Construct::EveryStep, Construct::Until], &[Construct::Impossible, Construct::ConditionalAlso]];
    let declarations = Generator::all().declarations_with_each(&sets);

    let mut proofs = 0;
    let mut violations = 0;
    for drawn in declarations.take(scaled(3)) {
        let (plain, proof_file) = with_kept_proofs(&drawn.text, &options());
        proofs += proved(&plain).len();
        violations += refuted(&plain).len();
        assert_laws(&drawn, &plain, &proof_file);
    }

    println!("plain checks: {proofs} proofs, {violations} violations");
    assert!(proofs > 0 && violations > 0);
}

#[test]
#[ignore = "slow: checks each declaration three times"]
fn no_method_finds_an_example_for_a_bound_that_has_none() {
    let declarations = Generator::all().declarations_with_each(&[&[]]);
    let missed: usize = declarations.take(scaled(8)).map(|drawn| assert_examples_keep_to_their_bound(&drawn)).sum();
    println!("{missed} rules have no example in their bound");
    assert!(missed > 0);
}
