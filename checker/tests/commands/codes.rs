//! The codes of errors and lints, as the command prints them.

use super::support::{Scratch, run, run_in};
use selvedge_spec::Code;
use std::collections::BTreeSet;

const READS_BASIS: &str = "context lamps {
    entity Lamp { key id: Int; states initial final Lit; }
    command Light(id: Int) on Lamp[id] { lit when absent => create; stays otherwise => keep; }
    always r: every step of Lamp: basis in Lit;
}";

#[test]
fn each_code_has_a_name_of_its_own_and_is_explained() {
    let names: BTreeSet<_> = Code::ALL.iter().copied().map(Code::name).collect();
    assert_eq!(names.len(), Code::ALL.iter().copied().count());

    let listed = run(&["explain"]).out;
    for code in Code::ALL.iter().copied() {
        assert!(listed.contains(code.name()), "{listed}");
        let words = |text: &str| text.split_whitespace().collect::<Vec<_>>().join(" ");
        assert!(words(&run(&["explain", code.name()]).out).contains(&words(code.page())), "{code}");
    }
}

#[test]
fn lint_and_sarif_name_the_code() {
    let scratch = Scratch::new("codes");
    scratch.file("lamps.life", READS_BASIS);
    let lint = run_in(scratch.directory(), &["lint", "lamps.life"]);
    assert!(lint.exit == 3 && lint.err.contains("error[no_basis]"), "{}", lint.err);
    let sarif = run_in(scratch.directory(), &["check", "lamps.life", "--format", "sarif"]).out;
    assert!(sarif.contains("declaration/no_basis") && sarif.contains(Code::NoBasis.page()), "{sarif}");
}
