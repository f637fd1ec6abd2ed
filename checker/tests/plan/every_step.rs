//! Rules over steps at creations, deletions and answers without a row.

use super::{planned, with_items, without_solver};
use crate::commands::support::{Scratch, run_in};
use crate::unbounded::support::{rule, shown};
use selvedge_engine::__private::check::EngineChoice;
use selvedge_engine::Options;
use selvedge_engine::declaration::Declaration;
use selvedge_report::verdict::Verdict::{self, Holds, Violated};
use selvedge_tests::need;

const YARD: &str = r#"context yard @ "1" {
    entity Crate { key id: Int; size: Int; states initial Open, final Shut; move shut: Open -> Shut; }
    error Refused {}
    command Fill(id: Int, size: Int) on Crate[id] {
        large when input.size > 8 => reject Refused;
        made when absent => create, set { size };
        refilled otherwise => set { size = 1 };
    }
    command Close(id: Int) on Crate[id] {
        missing when absent => reject Refused;
        closed when in Open => move shut;
        removed otherwise => delete;
    }
    ITEMS
}"#;

/// Creates and deletes crates by `also`.
const RELATED: &str = "entity Stack { key id: Int; states initial final Here; }
    command Pile(id: Int) on Stack[id] {
        made when absent && Crate[input.id] is none => create, also Crate[input.id] { create, set { size = 20 } };
        burnt when present => delete, also each c in Crate: c in Open { delete };
        kept otherwise => reject Refused;
    }";

const TIMER: &str = "entity Bell { key id: Int; at: Timestamp; states initial final Set; }
    command Wind(id: Int) on Bell[id] { made when absent => create, set { at = now + 1h }; kept otherwise => keep; }
    command Ring(id: Int) on Bell[id] due self.at { rang otherwise => delete; }";

const BOUND: &str = "bound small { Crate: 2; size: {1, 8, 9}; }";

/// Each rule with its verdict, and with that after `RELATED`.
const RULES: [(&str, Verdict, Verdict); 15] = [
    ("always r0: every step of Crate by Fill.made: after.size <= 8;", Holds, Holds),
    ("always r1: every step of Crate by Fill.made: after.size < 8;", Violated, Violated),
    ("always r2: every step of Crate: before is none && after is some implies after.size <= 8;", Holds, Violated),
    ("never r3: every step of Crate: after is none && before in Open;", Holds, Violated),
    ("never r4: every step of Crate by Close.removed: before.size == 8;", Violated, Violated),
    ("always r5: every step of Crate by Close.missing: all c in Crate: c.id != input.id;", Holds, Holds),
    ("always r6: every step of Crate by Close.missing: all c in Crate: c in Open;", Violated, Violated),
    ("always r7: every step of Crate by Fill.large: after is some;", Violated, Violated),
    ("reach r8: every step of Crate: before in Shut && after is none;", Holds, Holds),
    // Without `every`, a rule applies wherever the sides that it reads exist.
    ("always r9: step of Crate: after.size <= 8;", Holds, Violated),
    ("always r10: step of Crate by Fill.made: after.size < 8;", Violated, Violated),
    ("never r11: step of Crate by Close.removed: before.size == 8;", Violated, Violated),
    ("always r12: step of Crate by Close.removed: before in Shut;", Holds, Holds),
    ("always r13: step of Crate by Close.missing: all c in Crate: c in Open;", Violated, Violated),
    ("never r14: step of Crate: before in Shut && after in Open;", Holds, Holds),
];

fn assert_verdicts(options: &Options, bound: &str) {
    let rules = RULES.map(|it| it.0).join("\n");
    for (related, timer) in [("", ""), (RELATED, ""), ("", TIMER), (RELATED, TIMER)] {
        let report = planned(&with_items(YARD, &[related, timer, bound, &rules]), options);
        for (index, (text, alone, with_also)) in RULES.into_iter().enumerate() {
            let expected = if related.is_empty() { alone } else { with_also };
            assert_eq!(rule(&report, &format!("r{index}")).verdict, expected, "{text}\n{}", shown(&report));
        }
    }
}

#[test]
fn each_search_of_a_bound_covers_absent_rows() {
    for engine in [EngineChoice::Exact, EngineChoice::Walk] {
        assert_verdicts(&Options { engine, bound: Some("small".to_owned()), ..without_solver() }, BOUND);
    }
}

#[test]
fn cutoffs_and_induction_cover_absent_rows() {
    need!(Z3);
    assert_verdicts(&Options::default(), "");
}

#[test]
fn the_other_commands_cover_absent_rows() {
    let scratch = Scratch::new("every-step");
    let exit = |line: &str| run_in(scratch.directory(), &line.split(' ').collect::<Vec<_>>()).exit;
    let with_rule = |rule: &str| with_items(YARD, &[BOUND, rule]);

    scratch.file("old.life", with_rule(RULES[2].0));
    scratch.file("new.life", with_rule(RULES[2].0).replace("> 8", "> 9").replace(r#"@ "1""#, r#"@ "2""#));
    assert_eq!(exit("migrate old.life new.life"), 1);

    for (size, expected) in [(8, 0), (9, 1)] {
        scratch.file("log.csv", format!("id,state,size\n1,Open,{size}\n1,Open,{size}\n1,Shut,{size}\n"));
        assert_eq!(exit("trace new.life log.csv"), expected);
    }

    for (rule, remedy) in [
        ("always r: every step of Crate: after.size > 0;", "put `after is some implies`"),
        ("always r: every step of Crate by Fill.made: before.size > 0;", "put `before is some implies`"),
        ("always r: every step of Crate: basis in Open;", "remove `every`"),
        ("always r: step of Crate: after is some;", "write `every step of`"),
    ] {
        scratch.file("bad.life", with_rule(rule));
        let ran = run_in(scratch.directory(), &["check", "bad.life"]);
        assert!(ran.exit == 3 && ran.err.contains(remedy), "{}", ran.err);
    }
}

#[test]
fn a_rule_that_a_deletion_can_escape_must_say_what_it_means() {
    for (rule, alone, with_also) in [
        ("always r: step of Crate: before in Shut implies after in Shut;", true, true),
        ("always r: step of Crate: before in Open implies after.size <= 20;", false, true),
        ("never r: step of Crate: after.size > before.size;", true, true),
        ("never r: step of Crate: before in Shut && !(after in Shut);", true, true),
        ("always r: step of Crate by Close: after in Shut;", true, true),
        ("always r: step of Crate: basis.size == after.size;", true, true),
        ("always r: step of Crate by Fill: after.size <= before.size;", false, false),
        ("never r: step of Crate: before in Shut && after in Open;", false, false),
        ("always r: step of Crate: after.size <= 20;", false, false),
        ("reach r: step of Crate: before.size != after.size;", false, false),
    ] {
        for (related, is_refused) in [("", alone), (RELATED, with_also)] {
            let problem = |rule: &str| Declaration::parse("a.life", &with_items(YARD, &[related, rule]), false).err();
            let allowed = format!("#[allow(skipped_deletion, reason = \"meant\")] {rule}");
            let has_lint = problem(rule).is_some_and(|error| error.message.contains("error[skipped_deletion]"));
            assert_eq!((has_lint, problem(&allowed).is_none()), (is_refused, is_refused), "{rule} {related}");
        }
    }
}

#[test]
fn a_rule_that_a_creation_can_escape_must_say_what_it_means() {
    for (rule, is_refused) in [
        ("always r: step of Crate: after in Open implies before in Open;", true),
        ("never r: step of Crate: after in Open && !(before in {Open, Shut});", true),
        ("always r: step of Crate by Fill: after.size > before.size implies input.size > 1;", true),
        ("always r: step of Crate by Fill.refilled: after.size > before.size implies input.size > 1;", false),
        ("always r: step of Crate: after in Shut implies before in Open;", false),
        ("always r: step of Crate: after.size <= before.size;", false),
        ("always r: step of Crate by Fill: after.size <= 8;", false),
    ] {
        let has_lint = |rule: &str| {
            let problem = Declaration::parse("a.life", &with_items(YARD, &[rule]), false).err();
            problem.is_some_and(|error| error.message.contains("error[skipped_creation]"))
        };
        assert_eq!(has_lint(rule), is_refused, "{rule}");
        assert!(!has_lint(&format!("#[allow(skipped_creation, reason = \"meant\")] {rule}")), "{rule}");
    }
}
