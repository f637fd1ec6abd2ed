//! Ordinary designs, most of them with a faulty twin: the plain check must pass those in `right` and fail those in `faulty`.
//!
//! `benches/scoreboard.sh` checks all of them, and measures the cost.

mod left_out;

use crate::commands::support::run_in;
use crate::plan::laws::{assert_laws_of_options, assert_nothing_lost, with_kept_proofs};
use crate::plan::planned;
use crate::unbounded::support::{declared, is_proved, shown};
use left_out::{SLOW_FAULTY, SLOW_RIGHT, UNDECIDED_FAULTY, UNDECIDED_RIGHT};
use selvedge_engine::check::{CheckPlan, Options};
use selvedge_engine::declaration::Declaration;
use selvedge_engine::internal::{proof_file_problems, without_methods};
use selvedge_engine::report::internal::with_proof_text;
use selvedge_engine::report::{Report, RuleReport};
use selvedge_engine::rules::Kind;
use selvedge_engine::verdict::Verdict;
use selvedge_tests::{first_seed, need, scaled};
use std::path::{Path, PathBuf};
use std::time::Duration;

fn corpus() -> PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR")).join("tests/corpus")
}

/// Checks the first of every `stride` designs of a folder.
fn assert_exit(folder: &str, left_out: &[&str], stride: usize, expected: i32) {
    let names = designs_in(folder, left_out);
    assert!(names.len() >= 30, "there are only {} designs", names.len());
    for name in names.iter().step_by(stride) {
        let file = format!("{name}.life");
        let ran = run_in(&corpus().join(folder), &["check", "-q", "--threads", "1", "--fail-fast", &file]);
        assert_eq!(ran.exit, expected, "{file}: {}{}", ran.out, ran.err);
    }
}

fn assert_verdicts(stride: usize) {
    assert_exit("right", &[UNDECIDED_RIGHT, SLOW_RIGHT].concat(), stride, 0);
    assert_exit("faulty", &[UNDECIDED_FAULTY, SLOW_FAULTY].concat(), stride, 1);
}

#[test]
fn a_quarter_of_the_designs_get_their_verdicts() {
    need!(Z3);
    assert_verdicts(4);
}

#[test]
#[ignore = "slow: checks over a hundred designs"]
fn right_designs_pass_and_faulty_ones_fail() {
    need!(Z3);
    assert_verdicts(1);
}

#[test]
#[ignore = "slow: takes several seconds"]
fn faults_that_need_several_things_at_once_are_found() {
    need!(Z3);
    let others =
        ["arrangements", "derived bound", "ranks and hangs", "search within a bound", "inference"].map(String::from);
    let plan = without_methods(CheckPlan::new(), &others).expect("the methods exist");
    for (name, rule) in [
        ("write_back", "dirty_is_cached"),
        ("recruiting", "within_headcount"),
        ("pharmacy", "within_authorised"),
        ("coil_winder", "exact_turns"),
        ("dmx_fixture", "inside_universe"),
        ("custom_domains", "serves_verified_domains"),
        ("telescope_time", "within_award"),
        ("cpu_bandwidth", "overrun_at_most_two_slices"),
        ("file_readahead", "buffer_suffices"),
    ] {
        let text = std::fs::read_to_string(corpus().join(format!("faulty/{name}.life"))).expect("it is there");
        let report = plan.only_rules(&[rule.to_owned()]).check_interpreted(&declared(&text), &Options::default());
        let report = report.expect("it can be checked");
        assert_eq!(report.verdict, Verdict::Violated, "{}", shown(&report));
    }
}

/// Their limits lie behind rounds that grow, behind nested loops that read the clock, and behind the settings of an early row.
#[test]
#[ignore = "slow: takes several seconds"]
fn far_outcomes_are_reached_without_a_solver() {
    let others = ["arrangements", "induction", "paths from Z3"].map(String::from);
    let rules = ["every_outcome_reached".to_owned()];
    let plan = without_methods(CheckPlan::new(), &others).expect("the methods exist").only_rules(&rules);
    for name in ["indent_lexer", "smt_tape_feeder", "daycare_ratios"] {
        let text = std::fs::read_to_string(corpus().join(format!("right/{name}.life"))).expect("it is there");
        let report = plan.check_interpreted(&declared(&text), &Options::default()).expect("it can be checked");
        assert_eq!(report.verdict, Verdict::Holds, "{}", shown(&report));
    }
}

/// Its last retry needs four rounds with the provider, in each of which a message creates the row of the next command.
#[test]
#[ignore = "slow: takes several seconds"]
fn the_billing_example_passes_without_its_proof_file() {
    need!(Z3);
    let report = planned(include_str!("../../../examples/billing/billing.life"), &Options::default());
    assert_eq!(report.verdict, Verdict::Holds, "{}", shown(&report));
}

/// The induction asks hundreds of questions about this service, and the guided search breaks its rule far sooner.
#[test]
#[ignore = "slow: takes several seconds"]
fn a_long_induction_that_fails_lets_the_runs_go_first_unless_time_is_limited() {
    need!(Z3);
    let declaration = declared(&decided_text("faulty", "rentals", &[]).expect("it is there"));
    let others = ["inference", "paths from Z3", "derived bound", "search within a bound"].map(String::from);
    let plan = without_methods(CheckPlan::new(), &others).expect("the methods exist");
    for (time, has_proofs) in [(None, false), (Some(Duration::from_hours(1)), true)] {
        let mut options = Options::default();
        options.limits.fail_fast = true;
        options.limits.time = time;
        let report = plan.check_interpreted(&declaration, &options).expect("it can be checked");
        assert_eq!(report.verdict, Verdict::Violated, "{}", shown(&report));
        let is_proved = |rule: &RuleReport| rule.kind == Kind::Always && is_proved(&report, &rule.name);
        assert_eq!(report.rules.iter().any(is_proved), has_proofs, "{}", shown(&report));
    }
}

/// A question that Z3 gives up on can make a true fact look false. `lz4_block` has dozens of them.
#[test]
#[ignore = "slow: takes several seconds"]
fn a_rank_is_found_although_many_questions_are_hard() {
    need!(Z3);
    for name in ["h2_credit", "lz4_block", "raft_catch_up"] {
        let ran = run_in(&corpus().join("right"), &["check", "-q", "--threads", "1", &format!("{name}.life")]);
        assert!(ran.exit == 0 && !ran.out.contains("not proved"), "{}", ran.text());
    }
}

/// Lists the names of the designs in a folder, in alphabetical order.
fn designs_in(folder: &str, left_out: &[&str]) -> Vec<String> {
    let files = std::fs::read_dir(corpus().join(folder)).expect("the folder is there");
    let stems =
        files.map(|entry| entry.expect("it can be read").path().file_stem().expect("a name").display().to_string());
    let mut names: Vec<_> = stems.filter(|name| !left_out.contains(&name.as_str())).collect();
    names.sort();
    names
}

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

/// Returns the text of a design; `None` if the folder lacks it, or the check leaves it undecided.
fn decided_text(folder: &str, name: &str, undecided: &[&str]) -> Option<String> {
    let text = std::fs::read_to_string(corpus().join(format!("{folder}/{name}.life"))).ok();
    if undecided.contains(&name) { None } else { text }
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
        if let Some(wider) = widened(&text).map(|wider| planned(&wider, &options)) {
            assert_ne!(wider.verdict, Verdict::Incomplete, "with wider types: {}", shown(&wider));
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
    assert_laws_of_options(plain, proof_file, options);

    // An empty bound need not have an end.
    let mut limited = options.clone();
    limited.limits.worlds = Some(2_000);
    assert_nothing_lost("a bound", plain, &planned(&with_empty_bound(text), &limited));

    if let Some(reversed) = with_reversed_bounds(text).map(|reversed| planned(&reversed, options)) {
        assert_eq!(reversed.verdict, plain.verdict, "with reversed bounds: {}", shown(&reversed));
    }
}

#[test]
fn polyhedral_invariants_can_be_kept() {
    need!(Z3);
    assert_invariants_can_be_kept(&["darts_leg", "blackjack_dealer"]);
}

#[test]
#[ignore = "slow: takes several seconds"]
fn the_invariants_of_each_kind_of_cell_and_variable_can_be_kept() {
    need!(Z3);
    assert_invariants_can_be_kept(&[
        "annual_leave",
        "btree_slotted_page",
        "bump_arena",
        "certificate_authority",
        "debugger_breakpoints",
        "external_merge_sort",
        "flatbed_knitter",
        "gauge_calibration",
        "handle_free_list",
        "hotel_door_keys",
        "hpack_table",
        "iceberg_order",
        "idempotent_producer",
        "lsm_write_stall",
        "nine_darts",
        "pipetting_robot",
        "press_die",
        "sha256_padding",
        "store_buffer",
        "virtqueue",
        "xray_tube_heat",
    ]);
}

#[test]
#[ignore = "slow: takes several seconds"]
fn the_extremes_of_runs_prove_rules_and_can_be_kept() {
    need!(Z3);
    assert_invariants_can_be_kept(&[
        "boxcar_filter",
        "cricket_innings",
        "ntp_poll_client",
        "snooker_frame",
        "stapler_finisher",
    ]);
}

/// They need a third variable, a product over two outcomes, a remainder under a flag, and a count that limits a sum.
#[test]
#[ignore = "slow: takes several seconds"]
fn invariants_that_join_several_commands_can_be_kept() {
    need!(Z3);
    assert_invariants_can_be_kept(&["calf_feeder", "rowing_intervals", "loop_pedal", "water_arrears"]);
}

#[test]
#[ignore = "slow: needs several rounds of inference"]
fn nonlinear_invariants_are_valid_rules_for_durations_and_for_wide_numbers() {
    need!(Z3);
    let aligned = "machine Playlist { newtype Length(Duration in 0s..=1h); clips: Vec<Length> = []; played: Int = 0;
        states initial final On;
        add(frames: u8): On when self.clips.len() < 100 => set { clips = append(self.clips, Length(frames * 4ms)) };
        play(clip: Length): On when self.played < 1000000 && self.clips.contains(clip)
            => set { clips = remove(self.clips, clip), played += Int(clip) };
        always whole_frames: self.played % 4 == 0; }";
    let product = "machine Pump { dose: Int; total: Int = 0; count: Int = 0; states initial final On;
        let is_sane = self.dose > 0 && self.dose < 1000 && self.total > -1000000 && self.total < 100000000;
        give: On when self.count < 1000 && is_sane => set { total += self.dose * 3, count += 1 };
        undo: On when self.count > 0 && is_sane => set { total -= self.dose * 3, count -= 1 };
        always undone: self.count == 0 implies self.total == 0; }";

    for text in [aligned, product, &product.replace("count: Int", "count: u32")] {
        let (_, proof_file) = with_kept_proofs(text, &Options::default());
        assert_eq!(proof_file_problems(&with_proof_text(declared(text), &proof_file)), [""; 0], "{proof_file}");
    }
}

/// Asserts that some right designs pass with their proof file alone.
fn assert_invariants_can_be_kept(designs: &[&str]) {
    let options = Options { threads: Some(1), ..Options::default() };
    let without_inference = ["inference".to_owned()];
    let plan = without_methods(CheckPlan::new(), &without_inference).expect("the method exists");
    for name in designs {
        let text = &std::fs::read_to_string(corpus().join(format!("right/{name}.life"))).expect("it is there");
        let (_, proof_file) = with_kept_proofs(text, &options);
        let report = plan.check_interpreted(&with_proof_text(declared(text), &proof_file), &options);
        let report = report.expect("it can be checked");
        assert!(
            report.verdict == Verdict::Holds && !shown(&report).contains(".proof:"),
            "{proof_file}\n{}",
            shown(&report)
        );
    }
}
