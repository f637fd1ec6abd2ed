//! Checks the generated code: in a test, and with the command of this crate.

use selvedge_checker::system;
use std::process::{Command, Output};

#[test]
fn the_code_does_what_is_declared() {
    system!("orders", selvedge_example_order::Orders, "src/lib.rs").assert_matches_declaration();
}

#[test]
fn every_interleaving_satisfies_the_rules() {
    system!("orders", selvedge_example_order::Orders, "src/lib.rs").assert_all_hold();
}

/// Runs the command of this crate in the root of the workspace, as a repository's CI does. `cargo test` builds the
/// command.
fn check(arguments: &[&str]) -> Output {
    let tests = std::env::current_exe().expect("a test has a path");
    let program = tests.ancestors().map(|folder| folder.join("examples/check")).find(|program| program.exists());
    let program = program.expect("`cargo build --example check` comes first where one test alone is built");
    let root = concat!(env!("CARGO_MANIFEST_DIR"), "/../..");
    Command::new(program).args(arguments).current_dir(root).output().expect("it runs")
}

#[test]
fn the_command_checks_only_the_orders() {
    let Output { status, stdout, stderr } = check(&["check", "--verbose"]);
    let message = String::from_utf8_lossy(&stdout);
    assert!(status.success(), "{message}{}", String::from_utf8_lossy(&stderr));
    assert!(message.starts_with("example.orders, bound small: holds\n"), "{message}");
    assert!(message.contains("the generated code, the interpreter in lock-step"), "{message}");
    let json = String::from_utf8(check(&["check", "--format", "json"]).stdout).expect("JSON is UTF-8");
    assert!(
        json.contains(r#""examples/order/src/lib.rs""#),
        "annotations name files from the repository's root: {json}"
    );
    let refused = check(&["check", "loom_agent"]);
    assert_eq!(refused.status.code(), Some(2));
    let message = String::from_utf8_lossy(&refused.stderr);
    assert!(message.contains("no system is called `loom_agent`") && message.contains("systems: orders\n"), "{message}");
}

#[test]
fn the_rules_hold_for_every_value_and_any_number_of_orders() {
    system!("orders", selvedge_example_order::Orders, "src/lib.rs").assert_holds("unbounded");
}
