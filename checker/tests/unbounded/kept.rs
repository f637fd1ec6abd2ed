//! Proof files: they save work, and nothing in them is trusted.

use crate::commands::support::{Ran, Scratch, run_in, run_in_root};
use crate::random::parsed;
use crate::unbounded::random::{ARRANGEMENTS, without_bound};
use crate::unbounded::support::{declared, expanded, invariants, is_proved, shown, with_rules};
use selvedge_engine::__private::rules::Kind;
use selvedge_engine::__private::unbounded::{Induction, prove_by_induction};
use selvedge_engine::declaration::Declaration;
use selvedge_engine::{CheckPlan, Options};
use selvedge_report::declaration::with_proof_text;
use selvedge_report::report::Report;
use selvedge_spec::ir::{RuleBody, RuleKind};
use selvedge_spec::print::Printer;
use selvedge_tests::generator::{Construct, Generator};
use selvedge_tests::{need, scaled};
use std::cell::RefCell;
use std::collections::BTreeSet;

/// `odd` needs a lemma about messages, and `sent` an invariant that inference finds.
const POST: &str = "context post {
    newtype N(Int in 0..=1000);
    entity Order { key id: Int; states initial final Sent; }
    event Packed internal { id: Int, socks: N }
    command Send(id: Int, pairs: N) on Order[id] { sent when absent => create, emit Packed { socks = input.pairs.rem_euclid(50) * 2 }; again otherwise => keep; }
    outside carrier {
        entity Parcel { key id: Int; socks: N; states initial final Here; }
        command Take(id: Int, socks: N) on Parcel[id] from Packed { taken when absent => create, set { socks = min(input.socks + 4, 1000) }; again otherwise => keep; }
    }
    never odd: some p in Parcel: p.socks == 7;
    always sent: all p in Parcel: Order[p.id] is some;
}";

const LEMMA: &str = "// Socks come in pairs.\nalways even: all m in emitted Packed:\n    m.socks % 2 == 0; // both";

/// Checks a declaration with a proof file, and returns that file as it is afterwards.
fn keep(declaration: &str, proofs: &str, options: &[&str]) -> (Ran, String) {
    let scratch = Scratch::new("kept");
    scratch.file("a.life", declaration);
    scratch.file("a.proof", proofs);
    let ran = run_in(scratch.directory(), &[&["check", "-q", "a.life", "--keep-proofs"], options].concat());
    (ran, std::fs::read_to_string(scratch.directory().join("a.proof")).expect("the file stays"))
}

#[test]
fn a_file_keeps_lemmas_and_survives_damage_and_checks_that_prove_less() {
    need!(Z3);
    let (ran, written) = keep(POST, LEMMA, &[]);
    assert_eq!(ran.exit, 0, "{}{}", ran.out, ran.err);
    assert!(
        [LEMMA, "\ninferred: all a in emitted Packed", "\n    Take {"].iter().all(|it| written.contains(it)),
        "{written}"
    );
    assert_eq!(keep(POST, &format!("\u{feff}{}", written.replace('\n', "\r\n")), &[]).1, written);

    let (ran, mended) =
        keep(POST, &format!("<<<<<<< ours\ninferred: all a in Box: true;\n=======\n{written}>>>>>>> theirs\n"), &[]);
    assert!(
        ran.exit == 0 && ran.out.contains("a.proof:1 is left out") && ran.out.contains("a.proof:2 is left out"),
        "{}",
        ran.out
    );
    assert_eq!(mended, written);

    for options in [["--solver", "./no-solver"], ["--rule", "odd"]] {
        assert_eq!(keep(POST, &written, &options).1, written, "{options:?}");
    }

    let (ran, after_fault) = keep(&POST.replace("* 2", "* 3"), &written, &[]);
    assert!(ran.exit == 1 && ran.out.contains("the lemma `even` is false"), "{}", ran.out);
    assert_eq!(after_fault, written);
}

fn check_and_keep(declaration: &Declaration, options: &Options) -> (Report, String) {
    let text = RefCell::new(String::new());
    let keeper = |new: &str| new.clone_into(&mut text.borrow_mut());
    let report =
        CheckPlan::new().keeping_proofs(&keeper).check_interpreted(declaration, options).expect("it can be checked");
    (report, text.into_inner())
}

#[test]
fn no_text_breaks_a_check_or_loses_a_lemma() {
    let pieces = [
        "\n",
        "\n",
        "\n    ",
        "always a:",
        "never b",
        "inferred:",
        "path:",
        "wait ",
        "from ",
        "C0 ",
        "{\"id\":1}",
        "=======",
        ";",
        "//",
        "/*",
        "\"",
        "é",
        "-1",
        "9",
        " all x in E:",
        " x.id > 0",
        " in emitted ",
        "(",
        " 1h",
    ];
    let declaration = declared(&expanded("make()"));
    let mut random = fastrand::Rng::with_seed(1);
    for _ in 0..300 {
        let mut noise = || (0..random.usize(..20)).map(|_| pieces[random.usize(..pieces.len())]).collect::<String>();
        let text = format!("{}\n{LEMMA}\n{}\npath: // mine\nwait for mine\n======= mine", noise(), noise());
        let (_, written) = check_and_keep(&with_proof_text(declaration.clone(), &text), &Options::default());
        assert!(written.contains(LEMMA) && written.matches("mine").count() == 3, "{text}\nbecame\n{written}");
    }
}

fn proved(report: &Report) -> BTreeSet<String> {
    let safety = report.rules.iter().filter(|rule| matches!(rule.kind, Kind::Always | Kind::Never));
    safety.filter(|rule| is_proved(report, &rule.name)).map(|rule| rule.name.clone()).collect()
}

#[test]
#[ignore = "slow: needs Z3"]
fn invariants_lose_no_proof_and_false_entries_give_none() {
    need!(Z3);
    let mut options = Options::default();
    options.limits.worlds = Some(ARRANGEMENTS);
    options.unbounded.enabled = true;

    let mut stale = String::new();
    let mut counts = [0; 3];
    let declarations = Generator::all().with(Construct::Totals).declarations();
    for drawn in declarations.take(scaled(40) / 10).map(|drawn| without_bound(&drawn)) {
        let declaration = parsed(&drawn);
        let (report, _) = check_and_keep(&declaration, &options);

        let kept: String = invariants(&report)
            .iter()
            .filter_map(|rule| rule.split_once(':'))
            .map(|it| format!("inferred:{}\n", it.1))
            .collect();
        let helped =
            [with_proof_text(declaration.clone(), &kept), declared(&with_rules(&drawn.text, invariants(&report)))];
        for declaration in if kept.is_empty() { &[][..] } else { &helped } {
            let (again, _) = check_and_keep(declaration, &options);
            assert!(
                proved(&again).is_superset(&proved(&report)) && !shown(&again).contains(".proof:"),
                "{drawn}\n{kept}{}",
                shown(&again)
            );
        }

        // The file claims each rule, that no row exists, and what was true of another declaration.
        let system = &*declaration.system;
        stale.extend(system.entities.iter().map(|entity| format!("inferred: all a in {}: false;\n", entity.name)));
        for rule in system.rules.iter().filter(|rule| matches!(rule.body, RuleBody::World(_))) {
            let sign = if rule.kind == RuleKind::Always { "" } else { "!" };
            stale += &format!("inferred: {sign}({});\n", Printer::new(system).rule(&rule.body));
        }
        let results = prove_by_induction(&with_proof_text(declaration.clone(), &stale), &options).expect("Z3 answers");
        for (rule, result) in system.rules.iter().zip(results) {
            if report.rules.iter().any(|it| it.name == rule.name.text && it.path.is_some()) {
                assert_ne!(result, Induction::Proved, "{}\n{drawn}\n{stale}", rule.name);
                counts[2] += usize::from(matches!(rule.kind, RuleKind::Always | RuleKind::Never));
            }
        }

        counts[0] += proved(&report).len();
        counts[1] += invariants(&report).len();
        stale = kept;
    }

    println!("proofs, invariants and false rules: {counts:?}");
    assert!(!counts.contains(&0), "{counts:?}");
}

#[test]
#[ignore = "slow: needs Z3"]
fn the_billing_example_passes_with_its_proof_file() {
    need!(Z3);
    let ran = run_in_root(&["check", "-q", "examples/billing/billing.life"]);
    assert!(ran.exit == 0 && !ran.out.contains("billing.proof"), "{}", ran.out);
}
