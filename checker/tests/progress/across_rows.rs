//! Progress that depends on other rows: each condition of its proof, and designs that need it.

use super::{options, ranks_and_hangs};
use crate::plan::laws::with_kept_proofs;
use crate::plan::planned;
use crate::unbounded::support::{certificate, confirm, declared, is_proved, pairs, rule, shown};
use selvedge_engine::{CheckPlan, Options};
use selvedge_report::declaration::with_proof_text;
use selvedge_report::verdict::Verdict;
use selvedge_tests::need;

const PAIRS: &str = include_str!("across_rows.txt");

/// Puts some items into a declaration of jobs that wait at gates. A line `admit when GUARD` limits the new jobs.
fn with_gates(items: &str) -> String {
    let guard = items.lines().find_map(|line| line.strip_prefix("admit when ")).unwrap_or("Gate[input.gate] is some");
    let items: Vec<_> = items.lines().filter(|line| !line.starts_with("admit when ")).collect();
    let items = items.join("\n");
    let (done, redo) =
        if items.contains("move redo") { ("Done", "move redo: Done -> Waiting;") } else { ("final Done", "") };
    format!(
        "context gates {{
        newtype Small(Int in 0..=2);
        entity Gate {{ key id: Int; left: Small; states initial Shut, Open; move lift: Shut -> Open; move shut: Open -> Shut; }}
        entity Job {{ key id: Int; gate: ref Gate; states initial Waiting, {done}; move end: Waiting -> Done; {redo} }}
        command Build(id: Int) on Gate[id] {{ ok when absent => create, set {{ left = 2 }}; no otherwise => keep; }}
        command Admit(id: Int, gate: ref Gate) on Job[id] {{ ok when absent && {guard} => create, set {{ gate }}; no otherwise => keep; }}
        {items}\n}}"
    )
}

/// Returns the verdict of the search with two gates, three jobs and one row of any other entity.
fn verdict_in_bound(text: &str) -> Verdict {
    let others = ["Motor", "Alarm", "Clock"].into_iter().filter(|name| text.contains(&format!("entity {name}")));
    let others: Vec<_> = others.map(|name| format!("{name}: 1;")).collect();
    let rows =
        if others.is_empty() && !text.contains("from Knocked") { "Gate: 2; Job: 3;" } else { "Gate: 1; Job: 1;" };

    let items = text.strip_suffix('}').expect("a declaration ends so");
    let bounded = format!("{items} bound small {{ {rows} {} }} }}", others.join(" "));
    rule(&planned(&bounded, &Options { bound: Some("small".to_owned()), ..options() }), "ends").verdict
}

fn right_design(title: &str) -> String {
    let (_, [right, _]) = pairs(PAIRS).find(|(it, _)| *it == title).expect("the pair exists");
    with_gates(&right)
}

#[test]
fn each_condition_of_a_proof_across_rows_decides_a_pair() {
    need!(Z3);
    let plan = ranks_and_hangs(CheckPlan::new());
    let mut wrong = Vec::new();
    for (title, both) in pairs(PAIRS) {
        let [right, faulty] = both.map(|items| with_gates(&items));
        for (text, is_true) in [(&right, true), (&faulty, false)] {
            let report = plan.check_interpreted(&declared(text), &options()).expect("it can be checked");
            if is_proved(&report, "ends") != is_true {
                wrong.push(format!("{title}: the rule is {is_true}\n{}", shown(&report)));
            }
        }
        if verdict_in_bound(&faulty) != Verdict::Violated {
            wrong.push(format!("{title}: the faulty design has no hang"));
        }
    }
    assert!(wrong.is_empty(), "{}", wrong.join("\n"));
}

#[test]
fn the_report_names_what_a_proof_needs_and_z3_confirms_it() {
    need!(Z3);
    let mut options = options();
    options.unbounded.certificate = true;
    for (title, words) in [
        ("no command raises a measure of the helper", "`left of Gate`"),
        ("no new row enters a counted set", "`count(Job"),
        ("a lemma is proved before it excludes a dead end", "the progress of other rows of `Job`"),
        ("a proved rule counts only under its own fairness", "it needs the rule `opens`"),
    ] {
        let report = planned(&right_design(title), &options);
        assert!(shown(&report).contains(words), "{}", shown(&report));
        assert!(certificate(&report).contains("of the rank for ends"));
        confirm(certificate(&report)).expect("Z3 agrees");
    }
}

#[test]
fn a_proof_across_rows_is_kept_and_proved_again() {
    need!(Z3);
    for title in ["no new row enters a counted set", "a lemma is proved before it excludes a dead end"] {
        let text = right_design(title);
        let (_, file) = with_kept_proofs(&text, &options());
        assert!(file.contains("rank ends: state"), "{file}");

        let declaration = with_proof_text(declared(&text), &file);
        let again = CheckPlan::new().check_interpreted(&declaration, &options()).expect("it can be checked");
        assert!(is_proved(&again, "ends") && !shown(&again).contains("--keep-proofs"), "{file}\n{}", shown(&again));
    }
}
