//! Runs the command, and compares its output with transcripts. `SELVEDGE_BLESS=1` updates them.

pub(crate) use selvedge_tests::{Ran, Scratch};
use std::path::Path;
use std::process::Command;

/// The built command.
pub(crate) const SELVEDGE: &str = env!("CARGO_BIN_EXE_selvedge");

/// The directory with the tests of this crate.
pub(crate) const TESTS: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/tests");

/// The root of the workspace.
pub(crate) const ROOT: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/..");

/// The command in a directory, without environment variables that influence its output.
pub(crate) fn selvedge(directory: &Path, arguments: &[&str]) -> Command {
    let mut command = selvedge_tests::command(SELVEDGE);
    command.args(arguments).current_dir(directory);
    command
}

/// Runs the command in the directory with the tests.
#[track_caller]
pub(crate) fn run(arguments: &[&str]) -> Ran {
    run_in(Path::new(TESTS), arguments)
}

/// Runs the command in the root of the workspace.
#[track_caller]
pub(crate) fn run_in_root(arguments: &[&str]) -> Ran {
    run_in(Path::new(ROOT), arguments)
}

#[track_caller]
pub(crate) fn run_in(directory: &Path, arguments: &[&str]) -> Ran {
    let mut command = selvedge(directory, arguments);
    // Their lines of progress depend on the load of the machine.
    if matches!(arguments, ["diff" | "migrate", _, _, ..]) && !arguments.contains(&"--") {
        command.arg("--quiet");
    }
    Ran::of(&mut command)
}

/// Runs the command with this text on stdin.
#[track_caller]
pub(crate) fn run_with(arguments: &[&str], stdin: &str) -> Ran {
    Ran::with_stdin(&mut selvedge(Path::new(TESTS), arguments), stdin)
}

/// Compares runs of the command with the transcript of this name.
#[track_caller]
pub(crate) fn transcript(name: &str, runs: &[&[&str]]) {
    transcript_in(Path::new(TESTS), name, runs);
}

/// The same for runs in another directory.
#[track_caller]
pub(crate) fn transcript_in(directory: &Path, name: &str, runs: &[&[&str]]) {
    let mut found = String::new();
    for arguments in runs {
        let Ran { exit, out, err } = run_in(directory, arguments);
        found.push_str(&transcribed(arguments, exit, &out, &err));
    }
    golden(name, &found);
}

/// A run in the format of transcripts.
pub(crate) fn transcribed(arguments: &[&str], exit: i32, out: &str, err: &str) -> String {
    let err: String = err.lines().map(|line| format!("! {line}\n")).collect();
    format!("$ selvedge {}\n{out}{err}[{exit}]\n\n", arguments.join(" "))
}

/// Compares a text with the committed one of this name.
#[track_caller]
pub(crate) fn golden(name: &str, found: &str) {
    selvedge_tests::assert_expected(Path::new(TESTS).join("commands/golden").join(name), found);
}
