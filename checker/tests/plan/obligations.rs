//! Every method adds to one verdict: no option, bound or proof file loses what another method has found.

use super::{ALARM, HOTEL, PRIVATE, planned, with_items, without_solver};
use crate::commands::support::{Scratch, run_in};
use crate::unbounded::support::{declared, is_proved, rule, shown};
use selvedge_engine::__private::check::{PlanProgress, without_methods};
use selvedge_engine::{CheckPlan, Options};
use selvedge_report::verdict::Verdict;
use selvedge_tests::need;
use std::sync::atomic::{AtomicUsize, Ordering};

/// No search of arrangements covers a list, but this one has only seven values.
const STACK: &str = "machine Stack {
    bits: List<Bool> = [];
    states initial final Ready;
    push(bit: Bool): Ready when len(self.bits) < 2 => set { bits = append(self.bits, input.bit) };
    reset(): Ready => set { bits = [] };
    always short: len(self.bits) <= 2;
    ITEMS
}";

#[test]
fn a_machine_with_few_values_is_proved_by_visiting_them() {
    let report = planned(&with_items(STACK, &[]), &without_solver());
    assert!(report.verdict == Verdict::Holds && is_proved(&report, "short"), "{}", shown(&report));
}

/// Each of these rules is false, but holds in a search of one row with a few keys and numbers.
#[test]
fn a_visit_proves_nothing_about_keys_numbers_or_rows_that_it_lacks() {
    let overfill = "=> set { bits = [true, true, true] };";
    for (name, items) in [
        ("short", format!("force(code: u32): Ready when input.code % 10007 * 3 == 30012 {overfill}")),
        ("short", format!("key id: Int; force(): Ready when self.id.rem_euclid(10007) * 3 == 30012 {overfill}")),
        ("rare", "key id: Int; never rare: len(self.bits) == 2 && self.id.rem_euclid(10007) * 3 == 30012;".to_owned()),
        ("few", "always few: count(s in Stack: len(s.bits) == 2) * 3 < 3000;".to_owned()),
    ] {
        let report = planned(&with_items(STACK, &[&items]), &without_solver());
        assert!(!is_proved(&report, name), "{items}\n{}", shown(&report));
    }
}

#[test]
fn a_limit_beyond_all_small_bounds_is_found() {
    let limited = HOTEL.replace("came when absent", "came when absent && count(g in Guest) <= 30");
    let report = planned(&with_items(&limited, &["always fits: count(g in Guest) <= 30;"]), &without_solver());
    assert_eq!(rule(&report, "fits").verdict, Verdict::Violated, "{}", shown(&report));
}

#[test]
fn a_path_beyond_the_bound_counts_for_coverage() {
    let suite = HOTEL.replace("came when absent", "suite when absent && input.room == 9 => keep; came when absent");
    let report = planned(&with_items(&suite, &["bound low { room: {1}; }"]), &without_solver());
    assert_eq!(report.verdict, Verdict::Holds, "{}", shown(&report));
}

#[test]
fn no_option_skips_a_bound_that_a_rule_names() {
    let scratch = Scratch::new("obligations");
    let rule = PRIVATE.replace("private:", "private within two:");
    scratch.file("a.life", with_items(HOTEL, &[&rule, "bound one { Guest: 1; }", "bound two { Guest: 2; }"]));
    for options in [&[][..], &["--unbounded"]] {
        let ran = run_in(scratch.directory(), &[&["check", "a.life", "--solver", "./no-solver"], options].concat());
        assert_eq!(ran.exit, 1, "{options:?}: {}", ran.out);
    }
}

/// The rule is false only far into the second bound.
const COUNTER: &str = "context counter {
    entity C { key id: Int; n: Int; states initial final On; }
    command Up(id: Int, top: Int) on C[id] {
        made when absent => create, set { n = 0 };
        up when self.n < input.top => set { n = self.n + 1 };
        full otherwise => keep;
    }
    always low within near, far: all c in C: c.n <= 400;
    bound near { C: 1; top: {3}; }
    bound far { C: 1; top: {500}; }
}";

#[test]
fn a_rule_whose_bound_is_unfinished_is_incomplete() {
    let scratch = Scratch::new("unfinished");
    scratch.file("a.life", COUNTER);
    for limit in ["--max-worlds", "--max-depth"] {
        for demand in [&[][..], &["--unbounded"]] {
            let arguments = [&["check", "a.life", "--solver", "./no-solver", limit, "50"], demand].concat();
            let ran = run_in(scratch.directory(), &arguments);
            assert!(ran.exit == 4 && ran.out.contains("`far` was not searched to its end"), "{}", ran.out);
            assert!(ran.out.contains(&format!("Next: check again without `{limit}`")), "{}", ran.out);
        }
    }
}

/// The budget of a further bound ends after about 3,000 worlds here, since each has 300 commands.
#[test]
fn a_bound_that_a_rule_names_is_searched_beyond_the_budget() {
    let wide = COUNTER.replace("top: {500}", "top: 3700..=4000").replace("<= 400", "<= LIMIT");
    assert_eq!(planned(&wide.replace("LIMIT", "4000"), &without_solver()).verdict, Verdict::Holds);
    assert_eq!(planned(&wide.replace("LIMIT", "3999"), &without_solver()).verdict, Verdict::Violated);
}

#[test]
fn after_an_interruption_in_any_method_the_next_step_is_to_let_the_check_finish() {
    need!(Z3);
    let guarded = HOTEL.replace("came when absent", "came when absent && input.room > 0");
    let declaration = declared(&with_items(&guarded, &["always paid: sum(g.room for g in Guest) >= 0;"]));

    for last_call in 0.. {
        let options = Options::default();
        let calls = AtomicUsize::new(0);
        let observer = |_: &PlanProgress<'_>| {
            if calls.fetch_add(1, Ordering::Relaxed) == last_call {
                options.watch.interrupt();
            }
        };
        let report = CheckPlan::new().observed_by(&observer).check_interpreted(&declaration, &options);
        let report = report.expect("it can be checked");
        assert!(report.verdict == Verdict::Holds || shown(&report).contains("let it finish"), "{}", shown(&report));
        if !options.watch.is_interrupted() {
            assert!(last_call > 0, "the observer was called");
            break;
        }
    }
}

/// The stand-in never answers, so the time always ends in the solver or before it.
#[cfg(unix)]
#[test]
fn after_a_timeout_in_the_solver_the_next_step_is_a_longer_one() {
    use std::os::unix::fs::PermissionsExt;
    let scratch = Scratch::new("silent-solver");
    let guarded = HOTEL.replace("came when absent", "came when absent && input.room > 0");
    scratch.file("a.life", with_items(&guarded, &["always paid: sum(g.room for g in Guest) >= 0;"]));
    let solver = scratch.file("solver", "#!/bin/sh\nwhile read -r _; do :; done\n");
    std::fs::set_permissions(&solver, std::fs::Permissions::from_mode(0o755)).expect("an executable file");

    let ran = run_in(scratch.directory(), &["check", "a.life", "--solver", "./solver", "--timeout", "2"]);
    assert!(ran.exit == 4 && ran.out.contains("Next: check again with `--timeout 20`"), "{}", ran.out);
}

#[cfg(unix)]
#[test]
fn a_link_to_a_missing_proof_file_is_named() {
    let scratch = Scratch::new("dangling-proofs");
    scratch.file("a.life", with_items(STACK, &[]));
    std::os::unix::fs::symlink("moved.proof", scratch.path("a.proof")).expect("a link");
    let ran = run_in(scratch.directory(), &["check", "a.life", "--solver", "./no-solver"]);
    assert!(ran.out.contains("cannot read `a.proof`"), "{}", ran.out);
}

#[test]
fn a_proof_must_cover_the_first_rows_of_every_bound() {
    need!(Z3);
    // No command arms a gate. From the second start, the rule breaks after more steps than any method takes.
    let text = "context gate {
        entity G { key id: Int; is_armed: Bool; n: Int; states initial final On; }
        command Up(id: Int) on G[id] {
            made when absent => create, set { is_armed = input.id < 0 && input.id * 2 > 0, n = 0 };
            #[allow(every_outcome_reached, reason = \"it may need a first row\")]
            up when self.is_armed && self.n < 90000000 => set { n = self.n + 1 };
            idle otherwise => keep;
        }
        always low: all g in G: g.n <= 5000000;
        bound empty { G: 1; }
        bound armed { G: 1; start { G[1] in On { is_armed = ARMED, n = 0 } } }
    }";
    let mut options = Options::default();
    options.unbounded.enabled = true;
    options.limits.worlds = Some(100);
    let slow = ["paths", "runs:2", "runs:4", "runs:5", "runs:6", "inference:5"].map(String::from);
    let plan = without_methods(CheckPlan::new(), &slow).expect("the methods exist");

    for is_armed in [true, false] {
        let report = plan.check_interpreted(&declared(&text.replace("ARMED", &is_armed.to_string())), &options);
        let report = report.expect("it can be checked");
        assert_eq!(report.verdict, if is_armed { Verdict::Incomplete } else { Verdict::Holds }, "{}", shown(&report));
    }
}

#[test]
fn a_proof_file_is_left_out_only_if_it_is_not_text() {
    let scratch = Scratch::new("encoded-proof");
    scratch.file("a.life", with_items(STACK, &[]));

    let latin_1 = b"// caf\xe9\n".to_vec();
    let utf_16 = "\u{feff}// a comment\n".encode_utf16().flat_map(u16::to_le_bytes).collect();
    for (bytes, is_left_out) in [(latin_1, true), (utf_16, false)] {
        scratch.file("a.proof", bytes);
        let ran = run_in(scratch.directory(), &["check", "a.life", "--solver", "./no-solver"]);
        assert_eq!((ran.exit, ran.out.contains("The proof file is left out")), (0, is_left_out), "{}", ran.text());
    }
}

#[test]
fn a_bound_that_a_rule_names_adds_its_coverage_to_the_proofs() {
    let rare = HOTEL.replace(
        "came when",
        "rare when absent && (input.room.rem_euclid(1000000007) * 123456791).rem_euclid(1000000007) == 948118255 => keep; came when",
    );
    let mut options = without_solver();
    options.unbounded.enabled = true;
    for (bound, verdict) in
        [("", Verdict::Incomplete), ("bound rare { room: {797578123}; } reach r within rare: true;", Verdict::Holds)]
    {
        let report = planned(&with_items(&rare, &["bound low { room: {1}; }", bound]), &options);
        assert_eq!(report.verdict, verdict, "{}", shown(&report));
    }
}

#[test]
fn a_repeated_stretch_of_a_path_is_printed_once() {
    let scratch = Scratch::new("folded");
    scratch.file("a.life", with_items(ALARM, &["never ends: some a in Alarm: a in Off;"]));
    let check = |options: &[&str]| {
        run_in(scratch.directory(), &[&["check", "-q", "a.life", "--solver", "./no-solver"], options].concat()).out
    };

    let brief = check(&[]);
    assert!(brief.contains("more times.") && brief.matches("Ring(id").count() <= 4, "{brief}");
    assert_eq!(check(&["--verbose"]).matches("Ring(id").count(), 31);
}

#[test]
fn a_repeated_stretch_says_if_its_inputs_vary() {
    let scratch = Scratch::new("varying");
    for (guard, varies) in [("by == 1", false), ("by == self.n % 3", true)] {
        let text = format!(
            "machine Dial {{ n: u8 = 0; states initial final On;
                turn(by: u8): On when {guard} && self.n < 40 => set {{ n += 1 }};
                always low: self.n < 30; bound one {{ Dial: 1; by: 0..=2; }} }}"
        );
        scratch.file("a.life", text);
        let out = run_in(scratch.directory(), &["check", "-q", "a.life", "--fail-fast", "--solver", "./no-solver"]).out;
        assert!(out.contains("more times") && out.contains("times, with other inputs.") == varies, "{out}");
    }
}

#[test]
fn an_outer_loop_is_folded_too_and_a_path_without_a_period_is_abridged() {
    let scratch = Scratch::new("abridged");
    let check = |next: &str| {
        let text = format!(
            "machine Clock {{ left: u16 = 30; rounds: u16 = 0; states initial final On;
                tick: On when self.left > 0 => set {{ left -= 1 }};
                wind: On when self.left == 0 && self.rounds < 100 => set {{ left = {next}, rounds += 1 }};
                always r: self.rounds < 80; bound one {{ Clock: 1; }} }}"
        );
        scratch.file("a.life", text);
        run_in(scratch.directory(), &["check", "-q", "a.life", "--fail-fast", "--solver", "./no-solver"]).out
    };

    let regular = check("30");
    assert!(regular.contains("Steps 33 to 2450: like steps 2 to 32, 78 more times."), "{regular}");
    let growing = check("self.rounds + 15");
    assert!(growing.contains("are left out") && growing.contains("rounds: 79 → 80"), "{growing}");
}

#[test]
fn a_damaged_proof_file_is_named_by_check_and_by_migrate() {
    let scratch = Scratch::new("damaged-proof");
    scratch.file("a.life", with_items(HOTEL, &[]));
    scratch.file("a.proof", "inferred: all g in Ghost: true;\n");
    let formats = ["text", "json", "junit", "sarif", "github"].map(|format| ["check", "a.life", "--format", format]);
    for arguments in formats.iter().map(|it| &it[..]).chain([&["migrate", "a.life", "a.life"][..]]) {
        let ran = run_in(scratch.directory(), &[arguments, &["--solver", "./no-solver"]].concat());
        assert!(ran.text().contains("a.proof:1 is left out"), "{}", ran.text());
    }
}

/// Each further row brings the search closer to `crowded`, and the cost of `Look` grows with the third power of their number.
#[test]
fn the_guided_search_ends_although_a_key_nests_quantifiers() {
    let text = "context hall {
        entity Seat { key id: Int; is_seen: Bool; states initial final Taken; }
        command Look(id: Int) on Seat[id] {
            let last = Seat[count(a in Seat: count(b in Seat: b.is_seen) >= 0)];
            seen when absent => create, set { is_seen = false }, also last when last is some && last.id != input.id { set { is_seen = true } };
            known otherwise => keep;
        }
        never crowded: count(s in Seat) > 5000;
    }";
    let report = planned(text, &without_solver());
    assert_eq!(report.verdict, Verdict::Incomplete, "{}", shown(&report));
}
