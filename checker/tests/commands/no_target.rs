//! Commands without a target outside the repository that declares the example systems.

use crate::commands::support::{Ran, Scratch, run, run_in};

#[test]
fn a_command_without_a_target_asks_for_a_file() {
    let scratch = Scratch::new("no-target");
    for arguments in [&[][..], &["check"], &["lint"], &["explore"], &["conform", "--", "true"]] {
        let Ran { exit, out, err } = run_in(scratch.directory(), arguments);
        assert_eq!((exit, out.as_str()), (2, ""), "{arguments:?}: {err}");
        assert!(err.starts_with("error: name a file that contains a declaration, such as `orders.life`"), "{err}");
        assert!(err.contains("`selvedge init my-crate`") && err.contains("loom_agent"), "{err}");
    }
}

#[test]
fn the_message_names_a_declaration_that_is_there() {
    let scratch = Scratch::new("no-target-named");
    scratch.file("desk.life", "");
    assert!(run_in(scratch.directory(), &[]).err.contains("such as `desk.life`"));
}

/// Example systems can be named in every directory. Inside the repository they are also the default target.
#[test]
fn examples_are_checked_where_they_are_declared_or_named() {
    let scratch = Scratch::new("no-target-example");
    assert_eq!(run_in(scratch.directory(), &["lint", "loom_agent"]).exit, 0);
    let Ran { exit, out, .. } = run(&["lint"]);
    assert_eq!((exit, out.lines().count()), (0, 4), "{out}");
}
