//! The codes that the released list lacks. Tools print them, and programs get a released one.

use super::support::{Scratch, run, run_in};
use selvedge_spec::internal::ProblemCode;
use selvedge_spec::{Code, declare, source};
use std::collections::BTreeSet;

const READS_BASIS: &str = "context lamps {
    entity Lamp { key id: Int; states initial final Lit; }
    command Light(id: Int) on Lamp[id] { lit when absent => create; stays otherwise => keep; }
    always r: every step of Lamp: basis in Lit;
}";

#[test]
fn each_code_has_a_name_of_its_own_and_is_explained() {
    let names: BTreeSet<_> = ProblemCode::all().map(ProblemCode::name).collect();
    assert_eq!(names.len(), ProblemCode::all().count());

    let listed = run(&["explain"]).out;
    for code in ProblemCode::all().skip(Code::ALL.len()) {
        assert!(listed.contains(code.name()), "{listed}");
        assert!(run(&["explain", code.name()]).out.contains(code.page()), "{code}");
    }
}

#[test]
fn a_command_prints_the_added_code_and_a_program_gets_the_released_one() {
    let scratch = Scratch::new("added-codes");
    scratch.file("lamps.life", READS_BASIS);
    let lint = run_in(scratch.directory(), &["lint", "lamps.life"]);
    assert!(lint.exit == 3 && lint.err.contains("error[no_basis]"), "{}", lint.err);
    let sarif = run_in(scratch.directory(), &["check", "lamps.life", "--format", "sarif"]).out;
    assert!(sarif.contains("declaration/no_basis") && sarif.contains(ProblemCode::NoBasis.page()), "{sarif}");

    let diagnostics = declare(source::tokens(READS_BASIS).unwrap()).diagnostics;
    assert_eq!(diagnostics.iter().map(|it| it.code).collect::<Vec<_>>(), [Code::Syntax]);
}
