//! Checks commands that the manual shows and that a test cannot run: the started program knows all their subcommands
//! and options.

use crate::manual::page;
use selvedge_checker::__private::cli;
use selvedge_systems::EXAMPLES;
use std::process::Command;
use std::sync::LazyLock;

/// The names of the workspace's packages and of their binaries, tests and benchmarks.
static NAMES: LazyLock<Vec<String>> = LazyLock::new(|| {
    let output = Command::new(env!("CARGO"))
        .args(["metadata", "--no-deps", "--offline", "--format-version", "1"])
        .current_dir(page::root())
        .output()
        .expect("cargo runs");
    let metadata: serde_json::Value = serde_json::from_slice(&output.stdout).expect("one object");
    let name = |value: &serde_json::Value| value["name"].as_str().expect("a name").to_owned();
    let packages = metadata["packages"].as_array().expect("packages");
    let targets = packages.iter().flat_map(|package| package["targets"].as_array().expect("targets"));
    packages.iter().chain(targets).map(name).collect()
});

/// Finds every command in a shell script or a workflow, and rejects unknown words.
pub(crate) fn parse(text: &str) -> Result<(), String> {
    let lines = text.replace("\\\n", " ");
    let lines = lines.lines().map(|line| line.split(" # ").next().unwrap_or_default().trim_start_matches("- "));
    for line in lines.filter(|line| !line.trim_start().starts_with('#')) {
        for command in line.split([';', '|', '&', '(', ')']) {
            let words =
                command.split_whitespace().skip_while(|word| word.contains('=') || word.ends_with(':') || *word == "-");
            let words: Vec<&str> = words.take_while(|word| !word.starts_with(['>', '<'])).collect();
            one(&words).map_err(|message| format!("`{}`: {message}", command.trim()))?;
        }
    }
    Ok(())
}

fn one(words: &[&str]) -> Result<(), String> {
    match words {
        ["selvedge", ..] => selvedge(words),
        ["cargo", ..] => {
            let split = words.iter().position(|word| *word == "--").unwrap_or(words.len());
            let (cargo, behind) = (&words[..split], words.get(split + 1..).unwrap_or_default());
            for option in cargo.windows(2) {
                let takes_name = ["-p", "--package", "--test", "--bench", "--bin", "--example"].contains(&option[0]);
                if takes_name && !NAMES.iter().any(|name| name == option[1].trim_matches(['\'', '"'])) {
                    return Err(format!("the workspace has no `{}`", option[1]));
                }
            }
            let is_ours = cargo.contains(&"run")
                && !cargo.iter().any(|word| word.starts_with("-p") || *word == "--bin" || *word == "--manifest-path");
            if is_ours { selvedge(&[&["selvedge"], behind].concat()) } else { Ok(()) }
        }
        [script, ..] if ["benches/", "fuzz/", ".ci/"].iter().any(|folder| script.starts_with(folder)) => {
            page::root().join(script).exists().then_some(()).ok_or_else(|| "there is no such file".to_owned())
        }
        _ => Ok(()),
    }
}

fn selvedge(words: &[&str]) -> Result<(), String> {
    let words = words.iter().map(|word| word.trim_matches(['\'', '"']));
    cli::command(&EXAMPLES).try_get_matches_from(words).map(drop).or_else(|error| match error.kind() {
        clap::error::ErrorKind::DisplayHelp | clap::error::ErrorKind::DisplayVersion => Ok(()),
        _ => Err(error.to_string()),
    })
}

#[test]
fn a_wrong_word_is_found() {
    for text in [
        "selvedge check --bond s",
        "cargo test -p nothing",
        "cargo run --release -- lnt x y --z",
        "benches/none.sh",
        "- run: selvedge lont --x",
    ] {
        assert!(parse(text).is_err(), "{text}");
    }
    let text = "cd x && A=1 cargo run --release -- lint a.life # and so on\nselvedge check a.life \\\n  --bound s > out\n- run: selvedge lint\n";
    assert_eq!(parse(text), Ok(()));
}
