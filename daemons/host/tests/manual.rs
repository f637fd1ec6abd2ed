//! Runs the commands of the manual in their order, and compares their output with the page.

use crate::http::place::Place;
use crate::support::own_address;
use selvedge_tests::need;
use std::fs;
use std::process::Command;

const MANUAL: &str = include_str!("../host.md");

/// Between the answers of two blocks.
const MARK: &str = "----- next -----";

/// The commands of the manual, each block with the answer that stands right behind it.
fn blocks() -> Vec<(&'static str, &'static str)> {
    let parts = MANUAL.split("```sh\n").skip(1).map(|rest| rest.split_once("```\n").expect("the end of a block"));
    let answered = parts.map(|(commands, rest)| {
        let answer = ["```json\n", "```text\n"].iter().find_map(|begin| rest.strip_prefix(begin));
        (commands, answer.map_or("", |answer| answer.split("```").next().unwrap_or_default()))
    });
    answered.collect()
}

/// A text with `TIME` in the place of each time.
fn timeless(text: &str) -> String {
    let mut words = text.split('"').map(|word| if word.parse::<jiff::Timestamp>().is_ok() { "TIME" } else { word });
    let first = words.next().unwrap_or_default().to_owned();
    words.fold(first, |text, word| text + "\"" + word)
}

#[test]
fn the_commands_of_the_manual_answer_what_it_says() {
    need!(Curl, Python);
    let directory = Place::new("");
    let address = own_address(7340);
    let blocks = blocks();
    assert!(blocks.len() >= 9);
    let commands: Vec<&str> = blocks.iter().map(|(commands, _)| *commands).collect();
    let script = commands.join(&format!("echo; echo '{MARK}'\n")).replace("127.0.0.1:7340", &address);
    let script = script.replace("127.0.0.1:8080", &own_address(8080));
    let script = script.replace("--store ", &format!("--listen {address} --store "));
    // Job numbers are those of a shell that somebody types into; whatever is left running ends with the script.
    fs::write(directory.path("script"), format!("set -eum\ntrap 'kill $(jobs -p) 2>/dev/null || :' EXIT\n{script}"))
        .unwrap();
    let programs = directory.path("bin");
    fs::create_dir(&programs).unwrap();
    std::os::unix::fs::symlink(env!("CARGO_BIN_EXE_selvedge-host"), programs.join("selvedge-host")).unwrap();
    let path = format!("{}:{}", programs.display(), std::env::var("PATH").unwrap());
    // A server that is left running would keep a pipe open.
    let log = fs::File::create(directory.path("log")).unwrap();
    let output = Command::new("bash")
        .arg("script")
        .current_dir(directory.path(""))
        .env("PATH", path)
        .stderr(log)
        .output()
        .unwrap();
    let said = String::from_utf8(output.stdout).unwrap();
    let log = directory.log();
    let said = said.lines().filter(|line| !line.starts_with("listening on ")).collect::<Vec<_>>().join("\n");
    let answers: Vec<&str> = said.split(MARK).collect();
    assert_eq!(answers.len(), blocks.len(), "{said}\n{log}");
    for ((commands, expected), answer) in blocks.into_iter().zip(answers) {
        assert_eq!(timeless(answer.trim()), expected.trim(), "{commands}\n{log}");
    }
}

#[test]
fn the_manual_shows_every_option() {
    for option in [
        "--store",
        "--token-file",
        "--workers",
        "--check",
        "--backup",
        "--allow-remote",
        "--log-format",
        "--log-level",
        "--traffic",
        "--trusted-proxy",
    ] {
        assert!(MANUAL.contains(option), "{option}");
    }
}
