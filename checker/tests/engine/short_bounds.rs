//! Bounds that derive their values, leave out commands, and share their coverage.

use super::support::{changed, declared, ended, interpreted};
use selvedge_engine::declaration::Declaration;
use selvedge_engine::{CheckPlan, Options};
use selvedge_report::report::Report;
use selvedge_report::verdict::Verdict;
use selvedge_tests::generator::{Drawn, Generator};

const LOANS: &str = r#"context library.loans {
    newtype Days(Int in 1..=60);
    newtype Number(Int);
    entity Loan {
        key id: Number; reader: String; days: Days;
        states initial Lent, final Back, final Lost;
        move back: Lent -> Back;
        move lose: Lent -> Lost;
    }
    entity Fine { key id: Number; states initial final Owed; }
    event Missed { id: Number }
    command Lend(id: Number, reader: String, days: Days) on Loan[id] {
        lent when absent && input.reader != "" => create, set { reader, days };
        no when absent || present => keep;
    }
    command Bring(id: Number, who: String) on Loan[id] {
        back when in Lent && self.reader == input.who => move back;
        no when absent || present => keep;
    }
    command Lose(id: Number) on Loan[id] {
        lost when in Lent && self.days > 30 => move lose, emit Missed;
        no when absent || present => keep;
    }
    command Charge(id: Number) on Fine[id] from Missed { owed when absent => create; again otherwise => keep; }
    bound honest { Loan: 2; without Lose; }
    bound careless { Loan: 1; }
    always only_lost: all f in Fine: Loan[f.id] in Lost;
}"#;

fn check(text: &str) -> Report {
    interpreted(&declared(text), &Options::default())
}

#[test]
fn the_report_lists_what_the_bound_derives_and_leaves_out() {
    let report = check(LOANS);
    let derived = r#"`Fine: {1, 2}; days: {30, 31}; reader: {"a", "b", ""}; who: {"a", "b", ""};`"#;
    let assumed = report.assumptions().join("; ");

    assert!(assumed.contains("nobody sends Lose") && assumed.ends_with(derived), "{assumed}");
    assert_eq!(report.checklist().gaps().as_deref(), Some("1 left out"));
}

#[test]
fn derived_values_follow_named_values_rules_and_ranges() {
    for (old, new, entry) in [
        ("Loan: 2;", r#"reader: {"ann"};"#, r#"who: {"ann", "a", ""};"#),
        ("Loan[f.id] in Lost", "Loan[f.id] in Lost && Loan[f.id].days < 45", "days: {30, 31, 44, 45};"),
        ("self.days > 30", "self.days == 60", "days: {59, 60};"),
        (r#"input.reader != """#, "len(input.reader) > 2", r#"reader: {"a", "b", "..", "..."};"#),
        ("self.days > 30", "3 > len(self.reader)", r#"who: {"a", "b", "", "...", ".."};"#),
        ("1..=60", "29..=31", "days: {29, 30, 31};"),
        ("&& self.days > 30", "", "days: {1};"),
    ] {
        let derived = declared(&changed(LOANS, old, new)).system.bounds[0].derived.join(" ");
        assert!(derived.contains(entry), "{new}: {derived}");
    }
}

#[test]
fn derived_entries_can_be_pasted_into_any_bound() {
    for drawn in Generator::all().declarations().take(100) {
        let mut outline = drawn.outline.clone();
        outline.bounds[0].entries.clear();
        if outline.bounds[0].starts.is_empty() {
            outline.bounds[0].rows.truncate(1);
        }

        let text = Drawn::of(drawn.seed, outline).expect("a bound needs no entries").text;
        let short = declared(&text).lowered.bounds[0].clone();
        let pasted = text.replace("bound drawn {", &format!("bound drawn {{ {}", short.derived.join(" ")));
        let long = declared(&pasted).lowered.bounds[0].clone();
        assert!(short.inputs.iter().flatten().all(|values| !values.is_empty()), "{text}");
        assert_eq!((short.keys, short.inputs, Vec::new()), (long.keys, long.inputs, long.derived), "{pasted}");
    }
}

#[test]
fn bounds_pass_together_only_if_they_reach_everything_without_a_violation() {
    let report = check(LOANS);
    assert_eq!(report.verdict, Verdict::Holds, "{:?}", report.coverage);
    assert!(report.method.ends_with("coverage includes the bound `careless`"), "{}", report.method);

    let apart = check(&changed(LOANS, "Loan: 1;", "without Bring;"));
    assert_eq!(ended(&apart, Verdict::Vacuous), ["every_cell_reached"]);
    assert_eq!(apart.coverage.cells.missing, ["Bring.no in Lost", "Lose.no in Back"]);

    let report = check(&changed(LOANS, "Loan: 1;", "days: {30};"));
    assert_eq!((report.verdict, &report.coverage.moves.missing[..]), (Verdict::Vacuous, &["lose".to_owned()][..]));
    assert!(ended(&report, Verdict::Vacuous).contains(&"only_lost"));
}

#[test]
fn a_later_bound_does_not_hide_a_violation() {
    let text = changed(LOANS, "Loan[f.id] in Lost", "Loan[f.id] in Lost && Loan[f.id].days < 45");
    let text = changed(&text, "always only_lost", "bound short { days: {30, 31}; } always only_lost");
    let mut without_solver = Options::default();
    without_solver.unbounded.solver = Some("./no-solver".into());
    let report = CheckPlan::new().check_interpreted(&declared(&text), &without_solver).expect("it can be checked");
    let bound_of_path = report.scope("only_lost").and_then(|scope| scope.bound.as_deref());
    assert_eq!((report.verdict, bound_of_path), (Verdict::Violated, Some("careless")));

    let chosen = interpreted(&declared(&text), &Options { bound: Some("honest".to_owned()), ..Options::default() });
    assert_eq!(chosen.verdict, Verdict::Vacuous);
    assert!(chosen.method.ends_with("a rule is violated in it"), "{}", chosen.method);
}

#[test]
fn only_a_command_that_nothing_relies_on_can_be_left_out() {
    let fair = "eventually ends under fair Lose: all l in Loan: l in Lent leads to l in Lost; always only_lost";
    for (old, new, message) in [
        ("without Lose", "without Loose", "did you mean `Lose`"),
        ("without Lose", "without Lose, Lose", "a second `without` `Lose`"),
        ("without Lose", "without", "expected a command"),
        ("without Lose", "without Charge", "`Missed` sends `Charge`, so a bound cannot leave it out"),
        ("always only_lost", fair, "the rule `ends` assumes that `Lose` is sent"),
    ] {
        let refused = Declaration::parse("test.life", &changed(LOANS, old, new), false).expect_err(new);
        assert!(refused.message.contains(message), "{}", refused.message);
    }

    declared(&changed(&LOANS.replace("who", "without"), "Loan: 2;", r#"without: {"a"};"#));
}

#[test]
fn messages_give_the_same_world_in_whatever_order_they_were_sent() {
    let report = check(&changed(LOANS, "Loan: 2; without Lose;", r#"Loan: 3; reader: {"a"}; days: {31};"#));
    // Each loan is absent, lent, back, lost with its message, or lost with its fine.
    assert_eq!(report.worlds, 5 * 5 * 5);
}

#[test]
#[ignore = "slow: needs SPIN and rumur"]
fn exports_leave_out_the_same_commands() {
    let text = changed(LOANS, "without Lose;", "without Bring;");
    crate::witnesses::small::agree(&text, check(&text).worlds);
}
