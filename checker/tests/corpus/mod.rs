//! Ordinary designs, most of them with a faulty twin: the plain check must pass those in `right` and fail those in `faulty`.
//!
//! `benches/scoreboard.sh` checks all of them, and measures the cost.

mod laws;
mod left_out;

use crate::commands::support::run_in;
use crate::plan::laws::with_kept_proofs;
use crate::plan::within::assert_passes_after_edits;
use crate::plan::{planned, without_solver};
use crate::unbounded::support::{declared, is_proved, shown};
use left_out::{SLOW_FAULTY, SLOW_RIGHT, UNDECIDED_FAULTY, UNDECIDED_RIGHT};
use selvedge_engine::__private::check::without_methods;
use selvedge_engine::__private::comparison::{Comparison, compare};
use selvedge_engine::__private::rules::Kind;
use selvedge_engine::__private::unbounded::{interpreter, proof_file_problems};
use selvedge_engine::{CheckPlan, Options};
use selvedge_report::declaration::with_proof_text;
use selvedge_report::report::RuleReport;
use selvedge_report::verdict::Verdict;
use selvedge_tests::need;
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
    let others = ["arrangements", "derived bounds", "ranks", "hangs", "inference"].map(String::from);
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
    let others = ["arrangements", "induction", "paths"].map(String::from);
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
    let others = ["inference", "paths", "derived bounds"].map(String::from);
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
        assert!(ran.exit == 0, "{}", ran.text());
    }
}

#[test]
#[ignore = "slow: tries every method on each design"]
fn a_right_design_without_a_proof_passes_with_the_proposed_edit_or_options() {
    need!(Z3);
    let options = Options { threads: Some(1), ..Options::default() };
    let with_edits = ["boot_image_loader", "ring_election", "shareholder_meetings", "vm_quota"];
    for name in UNDECIDED_RIGHT {
        let report = planned(&decided_text("right", name, &[]).expect("it is there"), &options);
        let advice = shown(&report);
        let is_edited = assert_passes_after_edits(&report, &options);
        assert_eq!(is_edited, with_edits.contains(name), "{name}:\n{advice}");
        if is_edited {
            continue;
        }
        if *name == "gif_lzw_codes" {
            // Only the author can tell whether an unreached transition is meant.
            assert!(advice.contains("#[allow(every_outcome_reached"), "{advice}");
            continue;
        }
        let rules = proposed_rules(&advice);
        assert!(!rules.is_empty(), "no way to pass is proposed for {name}:\n{advice}");
        let again = CheckPlan::new().only_rules(&rules).check_interpreted(&report.declaration, &options);
        assert_eq!(again.expect("the rules exist").verdict, Verdict::Holds, "{name}:\n{advice}");
    }
}

/// Lists the rules that a text report proposes to select with `--rule`.
fn proposed_rules(report: &str) -> Vec<String> {
    let Some((_, advice)) = report.split_once("Or check only what was shown, with") else { return Vec::new() };
    let options = advice.split('`').nth(1).expect("the options are quoted");
    options.split_whitespace().filter(|word| *word != "--rule").map(str::to_owned).collect()
}

/// Returns the text of a design; `None` if the folder lacks it, or the check leaves it undecided.
fn decided_text(folder: &str, name: &str, undecided: &[&str]) -> Option<String> {
    let text = std::fs::read_to_string(corpus().join(format!("{folder}/{name}.life"))).ok();
    if undecided.contains(&name) { None } else { text }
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
#[ignore = "slow: takes several seconds"]
fn invariants_about_pending_messages_can_be_kept() {
    need!(Z3);
    assert_invariants_can_be_kept(&["capture"]);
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
        always whole_frames: self.played.rem_euclid(4) == 0; }";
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

#[test]
#[ignore = "slow: compares over a hundred designs"]
fn without_z3_the_comparison_of_code_executes_every_outcome_of_the_right_designs() {
    for name in designs_in("right", &[]) {
        let text = std::fs::read_to_string(corpus().join(format!("right/{name}.life"))).expect("a design");
        let compared = compare(&declared(&text), &without_solver(), &interpreter).expect("it is not too large");
        assert!(matches!(compared, Comparison::Matches { .. }), "{name}: {compared:?}");
    }
}
