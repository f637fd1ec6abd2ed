//! The script of a release, in a repository whose long runs only write a figure.

use crate::read;
use selvedge_tests::{Ran, Scratch, command};
use std::fs::{Permissions, create_dir_all, remove_dir_all, set_permissions};
use std::os::unix::fs::PermissionsExt;

const PAGE: &str = "benches/RESULTS.md";

/// The second run ends with the command in `END`, after it has written its figure.
const LONG_RUNS: &str = r#"#!/usr/bin/env bash
[[ $1 != --list ]] || { printf 'first\nsecond\n' && exit "${LIST_EXIT:-0}"; }
echo "$3" | tee --append benches/RESULTS.md >>runs.md
[[ $3 == first ]] || eval "$END"
"#;

fn repository() -> Scratch {
    let scratch = Scratch::new("release");
    for folder in [".ci", "benches"] {
        create_dir_all(scratch.path(folder)).expect("the folder can be made");
    }
    for (name, text) in [
        (".ci/release", read(".ci/release").as_str()),
        (".ci/steps.sh", &read(".ci/steps.sh")),
        ("benches/figures.sh", &read("benches/figures.sh")),
        ("benches/long.sh", LONG_RUNS),
        (".gitignore", "target"),
        (PAGE, ""),
    ] {
        set_permissions(scratch.file(name, text), Permissions::from_mode(0o755)).expect("the file is there");
    }
    assert_eq!(Ran::of(command("git").arg("init").current_dir(scratch.directory())).exit, 0);
    scratch
}

fn release(scratch: &Scratch, arguments: &[&str], end: &str) -> Ran {
    let mut script = command("bash");
    Ran::of(script.arg(scratch.path(".ci/release")).args(arguments).env("END", end).env_remove("CARGO_TARGET_DIR"))
}

#[test]
fn a_step_that_does_not_pass_is_named_and_records_nothing_and_the_next_run_goes_on_with_it() {
    for end in ["false", "no-such-tool", "kill -KILL $$"] {
        let scratch = repository();
        let failed = release(&scratch, &["long"], end);
        assert!(failed.exit != 0 && failed.err.contains("the step `long/second`"), "{}", failed.text());
        assert_eq!(scratch.read(PAGE), "first\n");

        // Another machine has only the files of the repository.
        remove_dir_all(scratch.path("target")).expect("the folder is there");
        assert_eq!(release(&scratch, &["long"], "true").exit, 0);
        assert_eq!(scratch.read(PAGE), "first\nsecond\n");
    }
}

#[test]
fn a_step_that_fails_when_it_is_repeated_no_longer_counts_as_passed() {
    let scratch = repository();
    assert_eq!(release(&scratch, &["long/second"], "true").exit, 0);
    assert_ne!(release(&scratch, &["--again", "long/second"], "false").exit, 0);
    assert_ne!(release(&scratch, &["long/second"], "false").exit, 0);
}

#[test]
fn a_step_runs_again_on_request_at_another_size_and_after_a_change() {
    let scratch = repository();
    for (arguments, runs) in [
        (&["--short", "long/first"][..], 1),
        (&["long/first"], 2),
        (&["long/first"], 2),
        (&["--again", "long/first"], 3),
    ] {
        assert_eq!(release(&scratch, arguments, "").exit, 0);
        assert_eq!(scratch.read("runs.md").lines().count(), runs, "{arguments:?}");
    }

    for (file, runs) in [("NOTES.md", 3), ("benches/other.sh", 3), ("new.rs", 4), ("new.life", 5)] {
        scratch.file(file, "");
        assert_eq!(release(&scratch, &["long/first"], "").exit, 0);
        assert_eq!(scratch.read("runs.md").lines().count(), runs, "{file}");
    }
    assert_eq!(release(&scratch, &["long/third"], "").exit, 2);
}

#[test]
fn a_short_run_changes_no_figure() {
    let scratch = repository();
    assert_eq!(release(&scratch, &["--short", "long"], "true").exit, 0);
    assert_eq!(scratch.read(PAGE), "");
}

#[test]
fn no_step_runs_if_their_list_is_incomplete() {
    let scratch = repository();
    let mut script = command("bash");
    let ran = Ran::of(script.arg(scratch.path(".ci/release")).arg("long/first").env("LIST_EXIT", "1"));
    assert!(ran.exit != 0 && scratch.read(PAGE).is_empty(), "{}", ran.text());
}
