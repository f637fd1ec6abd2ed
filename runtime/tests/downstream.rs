//! Downstream crates, checked by the real Cargo: each edition, without `std`, with shadowed names and all lints; and
//! declarations in files, whose errors are reported with the lines of the file.

use std::path::Path;
use std::process::Command;
use std::{env, fs};

#[test]
#[ignore = "slow: compiles other crates"]
fn expansions_compile_in_every_edition() {
    let (success, stderr) = clippy(&["--workspace"]);
    assert!(success, "\n{stderr}");
}

#[test]
#[ignore = "slow: compiles other crates"]
fn errors_in_a_file_are_reported_with_its_lines() {
    let (success, stderr) = clippy(&["--package", "by-file", "--features", "wrong"]);
    assert!(!success, "a wrong declaration compiles");
    // The file has a tab there, which the compiler prints as four blanks.
    let unknown = "error: no type is called `Bol` [unknown_name]
       help: did you mean `Bool`?
        --> wrong.life:5:23
         |
       5 |     record Knock { löud: Bol, id: Id }
         |                          ^^^
";
    let twice = "error: a second type `Knock` [duplicate_name]
       note: the first one is in line 5
        --> wrong.life:7:12
         |
       7 |     record Knock { soft: Bool }
         |            ^^^^^
";
    assert!(stderr.contains(unknown) && stderr.contains(twice), "\n{stderr}");
    let others = stderr.matches("error: ").count() - 2;
    assert_eq!(others, 1, "only that the crate could not be compiled may follow\n{stderr}");
}

#[test]
#[ignore = "slow: compiles other crates"]
fn a_file_of_no_tokens_is_drawn() {
    let (_, stderr) = clippy(&["--package", "by-file", "--features", "brackets"]);
    let drawn = "
       2 |     record Knock { loud: Bool )
";
    assert!(stderr.contains("--> brackets.life:2:") && stderr.contains(drawn), "\n{stderr}");
}

/// Runs clippy on the crates in `tests/downstream`. Returns its success and its output.
fn clippy(arguments: &[&str]) -> (bool, String) {
    let output = cargo("clippy").args(arguments).output().expect("cargo runs");
    (output.status.success(), String::from_utf8_lossy(&output.stderr).into_owned())
}

/// Returns the source of one of these crates after the expansion of all macros.
pub(crate) fn expansion(package: &str) -> String {
    // Printing it is an unstable option, which `cargo expand` enables in the same way.
    let arguments = ["--package", package, "--profile=check", "--", "-Zunpretty=expanded"];
    let mut cargo = cargo("rustc");
    let output = cargo.args(arguments).env("RUSTC_BOOTSTRAP", package).output().expect("cargo runs");
    assert!(output.status.success(), "{}", String::from_utf8_lossy(&output.stderr));
    String::from_utf8_lossy(&output.stdout).into_owned()
}

pub(crate) fn cargo(subcommand: &str) -> Command {
    let root = Path::new(env!("CARGO_MANIFEST_DIR"));
    let folder = root.join("tests/downstream");
    // The versions that this workspace has, so that nothing is downloaded.
    fs::copy(root.join("../Cargo.lock"), folder.join("Cargo.lock")).expect("the workspace has a lock file");
    let mut cargo = Command::new(env::var_os("CARGO").unwrap_or_else(|| "cargo".into()));
    cargo
        .args([subcommand, "--offline", "--quiet", "--color=never"])
        .current_dir(&folder)
        .env("CARGO_TARGET_DIR", Path::new(env!("CARGO_TARGET_TMPDIR")).join("downstream"))
        .env_remove("RUSTFLAGS");
    cargo
}
