//! An outcome needs no path if a rule forbids what it leads to. One that is merely unreachable does.

use super::{planned, without_solver};
use crate::commands::support::run_in;
use crate::unbounded::support::{declared, shown};
use selvedge_report::report::Demands;
use selvedge_report::verdict::Verdict;
use selvedge_tests::Scratch;

/// Both counts are always equal, so `slip` never applies. The static analysis cannot tell.
fn counter(guard: &str, effect: &str, rule: &str) -> String {
    format!(
        "machine Counter {{
            newtype Count(Int in 0..=2);
            newtype Debt(Int in -9..=9);
            own: Count = 0;
            theirs: Count = 0;
            warnings: u32 = 0;
            debt: Debt = 0;
            is_sound: Bool = true;
            states initial final On;
            count: On when self.own < 2 && self.theirs < 2 => set {{ own += 1, theirs += 1 }};
            slip(n: u8): On when self.own != self.theirs {guard} => set {{ {effect} }};
            {rule}
        }}"
    )
}

const WARNS: &str = "warnings = self.warnings.saturating_add(1)";
const QUIET: &str = "always quiet: self.warnings == 0;";

fn forbidden(text: &str) -> Vec<String> {
    Demands::forbidden_outcomes(&declared(text).system)
}

#[test]
fn types_guards_and_the_rule_itself_can_show_that_an_outcome_breaks_it() {
    for (guard, effect, rule) in [
        ("", WARNS, QUIET),
        ("", WARNS, "never warns: self.warnings > 0;"),
        ("", "warnings = self.warnings.wrapping_add(1)", QUIET),
        ("&& n > 0", "warnings = n as u32", QUIET),
        ("&& self.debt < 9", "debt += 1", "always even: self.debt == 0;"),
        ("&& self.warnings >= 3", WARNS, "always few: self.warnings <= 3;"),
        ("&& self.is_sound", "is_sound = !self.is_sound", "always sound: self.is_sound;"),
        ("", r#"complaint = "slipped""#, "complaint: String?; never complains: self.complaint is some;"),
    ] {
        assert_eq!(forbidden(&counter(guard, effect, rule)), ["Slip.stays"], "{guard} => {effect}; {rule}");
    }
}

#[test]
fn an_outcome_that_may_keep_the_rules_is_not_forbidden() {
    for (guard, effect, rule) in [
        ("", WARNS, "always few: self.warnings <= 3;"),
        ("", "warnings = n as u32", QUIET),
        ("&& self.warnings > 0", "is_sound = false", QUIET),
        ("&& self.debt < 9", "debt += 1", "always small: self.debt <= 0;"),
        ("", WARNS, "always quiet: self.is_sound || self.warnings == 0;"),
        ("", WARNS, "always quiet within b: self.warnings == 0; bound b { Counter: 1; }"),
    ] {
        assert_eq!(forbidden(&counter(guard, effect, rule)), [""; 0], "{guard} => {effect}; {rule}");
    }
}

#[test]
fn a_rule_can_forbid_the_change_of_another_row() {
    let text = "context shop {
        entity Log { key id: Int; faults: u8; states initial final Kept; }
        entity Sale { key id: Int; states initial final Made; }
        command Start(id: Int) on Log[id] { started when absent => create, set { faults = 0 }; no otherwise => keep; }
        command Sell(id: Int, log: ref Log) on Sale[id] {
            sold when absent => create;
            twice when Log[input.log] is some && Log[input.log].faults < 9
                => keep, also Log[input.log] { set { faults = Log[input.log].faults + 1 } };
            no otherwise => keep;
        }
        always clean: all l in Log: l.faults == 0;
    }";
    assert_eq!(forbidden(text), ["Sell.twice"]);
}

#[test]
fn the_mended_design_passes_and_neither_the_faulty_nor_the_dead_one_does() {
    let bound = "bound b { Counter: 1; n: {1}; }";
    let mended = counter("&& self.warnings < 3", WARNS, &format!("{QUIET} {bound}"));
    let faulty = mended.replace("own += 1, theirs += 1", "own += 1");
    let dead = counter("", "is_sound = false", &format!("{QUIET} {bound}"));

    let mut options = without_solver();
    options.bound = Some("b".to_owned());
    for (text, verdict) in [(mended, Verdict::Holds), (faulty, Verdict::Violated), (dead, Verdict::Vacuous)] {
        let report = planned(&text, &options);
        assert_eq!(report.verdict, verdict, "{text}\n{}", shown(&report));
    }
}

#[test]
fn a_forbidden_cell_needs_no_vector() {
    let scratch = Scratch::new("forbidden-vector");
    for (rule, exit) in [(QUIET, 0), ("", 4)] {
        scratch.file("a.life", counter("", WARNS, rule));
        let ran = run_in(scratch.directory(), &["export", "vectors", "a.life"]);
        assert_eq!(ran.exit, exit, "{}", ran.err);
    }
}
