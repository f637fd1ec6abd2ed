//! A rule passes only with a proof or with `within`, and the report has the edit that states what was shown.

use super::laws::{options, refuted};
use super::{planned, without_solver};
use crate::unbounded::support::{is_proved, shown};
use selvedge_engine::__private::rules::Kind;
use selvedge_engine::Options;
use selvedge_report::checklist::Finding;
use selvedge_report::report::{Report, RuleReport};
use selvedge_report::verdict::Verdict::{Holds, Incomplete, Violated};
use selvedge_tests::generator::{Drawn, Generator, Outline};
use selvedge_tests::{need, scaled};

/// Applies the edits at the end of a text report, as its reader would; `None` if it has none.
pub(crate) fn pasted(text: &str, report: &str) -> Option<String> {
    let (_, edits) = report.split_once("  Next: ")?.1.split_once(":\n")?;
    let mut lines: Vec<_> = text.lines().map(str::to_owned).collect();
    let mut bounds = String::new();
    for edit in edits.lines().map_while(|line| line.strip_prefix("    ")) {
        if edit.starts_with("bound ") {
            bounds += &format!("{edit}\n");
            continue;
        }
        let (place, new) = edit.split_once("  ").expect("an edit has a place");
        let number: usize = place.rsplit_once(':').and_then(|(_, line)| line.parse().ok()).expect("it has a line");
        let (old, _) = new.split_once(" within ").expect("it adds a `within`");
        let line = lines[number - 1..].iter_mut().find(|line| line.contains(old)).expect("the words are there");
        *line = line.replacen(old, new, 1);
    }

    let text = lines.join("\n");
    let (body, end) = text.rsplit_once('}').expect("a declaration ends with a brace");
    Some(format!("{body}{bounds}}}{end}"))
}

/// Asserts that a check passes after the edits that its report proposes. Returns false if it proposes none.
#[track_caller]
pub(crate) fn assert_passes_after_edits(report: &Report, options: &Options) -> bool {
    let Some(edited) = pasted(&report.declaration.text, &shown(report)) else { return false };
    let again = planned(&edited, options);
    assert_eq!(again.verdict, Holds, "{edited}\n{}\n{}", shown(report), shown(&again));
    true
}

/// Declarations with a false claim that no method refutes, each with a bound in which the claim holds.
const FALSE: [(&str, &str); 5] = [
    (
        "context hall {
            entity Guest { key id: Int; states initial final Inside; }
            command Enter(id: Int) on Guest[id] { came when absent && count(g in Guest) <= 5000 => create; no otherwise => keep; }
            always fire_code: count(g in Guest) <= 5000;
            BOUND
        }",
        "bound small { Guest: 3; }",
    ),
    (
        "context hall {
            entity Guest { key id: Int; states initial final Inside; }
            command Enter(id: Int) on Guest[id] {
                full when count(g in Guest) > 5000 => impossible;
                came when absent => create;
                no otherwise => keep;
            }
            BOUND
        }",
        "bound one { Guest: 1; } bound three { Guest: 3; }",
    ),
    (
        "context hall {
            entity Guest { key id: Int; states initial Inside, final Gone; move leave: Inside -> Gone; }
            command Enter(id: Int) on Guest[id] { came when absent => create; no otherwise => keep; }
            command Leave(id: Int) on Guest[id] { left when in Inside && count(g in Guest) <= 5000 => move leave; no otherwise => keep; }
            eventually leaves under fair Leave: all g in Guest: g in Inside leads to g in Gone;
            BOUND
        }",
        "bound small { Guest: 2; }",
    ),
    (
        "machine Printer {
            size: u32?;
            states initial Idle, Busy;
            start(size): Idle -> Busy;
            finish: Busy -> Idle when self.size is some && self.size % 70001 * 3 != 210000 => clear { size };
            resettable;
            BOUND
        }",
        "bound small { Printer: 1; size: {1, 2}; }",
    ),
    (
        "context school {
            entity Course { key id: Int; seats: Int; states initial final Open; }
            command Ask(id: Int) on Course[id] { asked when present => keep; unknown when absent => keep; }
            always has_seats: all c in Course: c.seats > 0;
            bound given { Course: 1; start { each Course in Open { seats = 2 } } }
        }",
        "",
    ),
];

fn false_claims() -> impl Iterator<Item = String> {
    FALSE.into_iter().flat_map(|(text, bound)| [text.replace("BOUND", bound), text.replace("BOUND", "")])
}

#[test]
#[ignore = "slow: takes several seconds"]
fn without_a_solver_no_bound_lets_a_claim_pass() {
    let mut skipping = without_solver();
    skipping.unbounded.enabled = true;
    for text in false_claims() {
        for options in [&without_solver(), &skipping] {
            let report = planned(&text, options);
            assert_eq!(report.verdict, Incomplete, "{}", shown(&report));
        }
    }
}

#[test]
fn each_kind_of_claim_gets_an_edit_after_which_it_passes() {
    need!(Z3);
    for text in false_claims() {
        let report = planned(&text, &Options::default());
        assert!(assert_passes_after_edits(&report, &Options::default()), "{}", shown(&report));
    }
}

#[test]
#[ignore = "slow: seeks the run for several seconds"]
fn a_rule_that_a_very_long_run_breaks_gets_no_such_edit() {
    let text = "machine Link {
        sent: u32 = 0;
        states initial final Up;
        send(n: u8): Up when n == 1 => set { sent = self.sent.saturating_add(n as u32) };
        always rekeyed_in_time: self.sent < 2_147_483_648;
        bound small { Link: 1; n: {0}; }
    }";
    let report = planned(text, &without_solver());
    assert!(report.verdict == Incomplete && shown(&report).contains("too long to be executed"), "{}", shown(&report));
    assert_eq!(pasted(text, &shown(&report)), None);
}

#[test]
fn a_visit_of_one_row_proves_progress_only_if_it_has_every_run() {
    let lamp = "machine Lamp {
        states initial Off, On, Hot;
        press(is_long: bool): Off -> On when is_long;
        heat: On -> Hot;
        cool(INPUT): Hot -> Off GUARD;
        resettable;
        eventually cools under fair cool FAIR: self in Hot leads to self in Off;
    }";
    for (input, guard, fair, has_proofs) in [
        ("is_forced: bool", "when is_forced", "", [true, true]),
        ("code: u32", "when code % 10007 * 3 != 30012", "", [false, false]),
        ("", "when self.instance.rem_euclid(10007) * 3 != 30012", "", [false, false]),
        ("is_forced: bool", "when is_forced", "on any row", [true, false]),
    ] {
        let text = lamp.replace("INPUT", input).replace("GUARD", guard).replace("FAIR", fair);
        let report = planned(&text, &without_solver());
        assert_eq!(["rows_come_back", "cools"].map(|name| is_proved(&report, name)), has_proofs, "{}", shown(&report));
    }
}

#[test]
fn each_entity_is_resettable_within_its_own_bounds() {
    let entity = |name: &str, claim: &str| {
        format!(
            "entity {name} {{ key id: Int; size: Int; states initial Idle, Busy; move go: Idle -> Busy; move end: Busy -> Idle; {claim}; }}
            command Use{name}(id: Int, size: Int) on {name}[id] {{
                made when absent => create, set {{ size }};
                began when in Idle => move go;
                ended when self.size < 9 => move end;
                stuck otherwise => keep;
            }}"
        )
    };
    let bounds = "bound low { size: {1}; } bound high { UseA.size: {1}; UseB.size: {9}; }";
    for (first, second, verdict) in [
        ("resettable within low, high", "resettable within low", Holds),
        ("resettable within low", "resettable within high", Violated),
        ("resettable within low", "resettable", Violated),
        // Neither bound has the size with which an `A` is stuck, but a derived one has.
        ("resettable", "resettable within low", Violated),
    ] {
        let text = format!("context shop {{ {} {} {bounds} }}", entity("A", first), entity("B", second));
        let report = planned(&text, &without_solver());
        assert_eq!(report.verdict, verdict, "{first}, {second}: {}", shown(&report));
    }
}

/// Keeps the rules that hold or only lack a proof, so that many declarations pass or get an edit.
fn with_passing_rules(drawn: &Drawn, report: &Report) -> Option<Drawn> {
    let is_unmet = |rule: &String| {
        let mut unmet = report.rules.iter().filter(|it| it.verdict != Holds && !lacks_only_proof(report, it));
        unmet.any(|it| rule.contains(&format!(" {}:", it.name)) || rule.contains(&format!(" {} ", it.name)))
    };
    drawn.edited(|outline| outline.rules.retain(|rule| !is_unmet(rule)))
}

fn lacks_only_proof(report: &Report, rule: &RuleReport) -> bool {
    let needs_proof =
        matches!(rule.kind, Kind::Always | Kind::Never | Kind::Eventually) || rule.name == "rows_come_back";
    needs_proof && rule.verdict == Incomplete && rule.detail.is_empty() && !report.is_proved(&rule.name)
}

/// Leaves one row of each entity in the bound, so that it hides more.
fn shrink(outline: &mut Outline) {
    outline.bounds[0].rows.iter_mut().for_each(|(_, rows)| *rows = 1);
}

/// Asserts that each remark in the headline of a check that passes comes from words of the declaration.
fn assert_headline_is_explained(report: &Report) {
    for entry in report.checklist().entries() {
        let is_explained = match &entry.finding {
            Finding::Established { .. } => true,
            Finding::LeftOut { cause } => cause.starts_with("allowed: ") || cause == "it would break a rule",
            _ => false,
        };
        assert!(is_explained, "{entry:?}\n{}", shown(report));
    }

    let text = shown(report);
    let (_, remark) = text.lines().next().and_then(|line| line.split_once(": holds")).expect("a headline");
    assert!(
        remark.is_empty() || remark.trim_start_matches([' ', '(']).trim_start_matches(char::is_numeric) == " left out)",
        "{text}"
    );
}

/// Checks random declarations with a shrunk bound. Whatever holds there must hold in the whole bound too.
fn assert_laws_of_passing(count: usize, options: &Options) {
    let mut compared = 0;
    let mut passed = 0;
    let mut edited = 0;
    for drawn in Generator::all().declarations().take(scaled(count)) {
        let Some(small) = drawn.edited(shrink) else { continue };
        let report = planned(&small.text, options);
        let larger = planned(&drawn.text, &Options { bound: Some("drawn".to_owned()), ..options.clone() });

        // A rule that holds would pass on its own. With first rows, a larger bound is another system.
        if drawn.outline.bounds[0].starts.is_empty() {
            let claims = small.system.rules.iter().filter(|rule| rule.within.is_empty()).map(|rule| rule.name.as_str());
            for name in claims.chain(["rows_come_back", "timers_advance"]) {
                let holds = report.rules.iter().any(|rule| rule.name == name && rule.verdict == Holds);
                assert!(!holds || !refuted(&larger).contains(name), "{name}: {drawn}\n{}", shown(&report));
                compared += usize::from(holds);
            }
        }

        let Some(passing) = with_passing_rules(&small, &report) else { continue };
        let report = planned(&passing.text, options);
        if report.verdict == Holds {
            assert_headline_is_explained(&report);
            passed += 1;
        } else if report.rules.iter().all(|rule| rule.verdict == Holds || lacks_only_proof(&report, rule)) {
            edited += usize::from(assert_passes_after_edits(&report, options));
        }
    }
    println!(
        "{compared} rules that hold were compared with a larger bound; {passed} checks passed, {edited} after an edit"
    );
    assert!(compared > 0 && passed > 0);
}

#[test]
#[ignore = "slow: checks each declaration three times"]
fn no_larger_bound_refutes_what_passes_without_a_solver() {
    assert_laws_of_passing(8, &Options { unbounded: without_solver().unbounded, ..options() });
}

#[test]
#[ignore = "slow: checks each declaration three times"]
fn no_larger_bound_refutes_what_passes_with_z3() {
    need!(Z3);
    assert_laws_of_passing(8, &options());
}
