//! The command `selvedge mutants`.

use crate::commands::support::run;
use selvedge_tests::Ran;

const DOOR: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/tests/engine/door.life");

fn mutants(arguments: &[&str]) -> Ran {
    run(&[&["mutants"], arguments].concat())
}

#[test]
fn the_exit_code_depends_on_survivors() {
    let exit = |arguments: &[&str]| mutants(arguments).exit;
    assert_eq!(exit(&[DOOR, "--bound", "one"]), 0);
    assert_eq!(exit(&[DOOR, "--bound", "one", "--without", "errors_as_declared"]), 1);
    assert_eq!(exit(&[DOOR, "--bound", "three"]), 2);
    assert_eq!(exit(&["no_such_system"]), 2);
}

#[test]
fn a_timeout_leaves_the_rest_undecided() {
    let ran = mutants(&["loom_agent", "--unbounded", "--timeout", "0"]);
    assert_eq!(ran.exit, 4, "{}", ran.err);
    assert!(ran.out.contains("undecided") && ran.out.contains("0 survived; interrupted"), "{}", ran.out);
    assert_eq!(mutants(&[DOOR, "--bound", "one", "--timeout", "100000"]).exit, 0);
}

#[test]
fn a_declaration_with_an_impossible_reach_is_refused() {
    let folder = selvedge_tests::Scratch::new("impossible-reach");
    let text = "machine M { on: Bool = false; states initial A, final B; go: A -> B => set { on = true };
        reach nope: self in A && self.on; }";
    let ran = mutants(&[&folder.file("m.life", text)]);
    assert!(ran.exit == 1 && ran.err.contains("violates `nope` without any fault"), "{}", ran.err);
}

#[test]
fn a_rule_that_is_not_there_is_not_disregarded() {
    let ran = mutants(&[DOOR, "--without", "error_as_declared"]);
    assert_eq!(ran.exit, 2);
    let message = ran.err;
    assert!(message.contains("did you mean `errors_as_declared`?"), "{message}");
}

#[test]
fn json_lists_every_mutant() {
    let ran = mutants(&[DOOR, "--bound", "one", "--format", "json"]);
    let report: serde_json::Value = serde_json::from_str(&ran.out).expect("it is JSON");
    let mutants = report["mutants"].as_array().expect("there is a list");
    assert_eq!(Some(mutants.len() as u64), report["counts"]["planted"].as_u64());
    let late = mutants.iter().find(|mutant| mutant["id"] == "view-late:Doors").expect("the view is late");
    assert_eq!((&late["fate"], &late["path_length"]), (&"killed".into(), &1.into()));
    assert_eq!(late["rules"][0], "read_your_writes");
}

#[test]
fn verbose_output_names_the_rule_and_the_path_length() {
    let ran = mutants(&[DOOR, "--bound", "one", "--verbose"]);
    let text = ran.out;
    assert!(text.contains("  view-late:Doors\n    after 1 step within `one`: read_your_writes\n"), "{text}");
}
