//! Laws that tie `migrate`, `diff` and `trace` to `check`, to the macro, and to histories with a known answer.
//!
//! `SELVEDGE_PROGRAM` names another build of the command, such as a release.

mod clients;
mod edits;
mod histories;
mod migrations;

use crate::commands::support::SELVEDGE;
use selvedge_tests::{Ran, Scratch, command, first_seed, scaled};
use serde_json::Value;
use std::ops::Range;

fn seeds(usual: u64) -> Range<u64> {
    let first = first_seed();
    first..first + scaled(usual)
}

fn run(scratch: &Scratch, arguments: &[&str]) -> Ran {
    let program = std::env::var_os("SELVEDGE_PROGRAM").unwrap_or_else(|| SELVEDGE.into());
    Ran::of(command(program).args(arguments).current_dir(scratch.directory()))
}

/// Checks a log with the options that `trace` proposes, until it proposes none. Returns the exit code, and a transcript.
pub(crate) fn follow_proposals(declaration: &str, log: &str, given: &[&str]) -> (i32, String) {
    let scratch = Scratch::new("proposals");
    let file = if declaration.contains("lifecycle!") { "system.rs" } else { "system.life" };
    scratch.file(file, declaration);
    scratch.file("log", log);

    let mut arguments: Vec<String> = ["trace", file, "log"].iter().chain(given).map(|it| (*it).to_owned()).collect();
    for _ in 0..4 {
        let ran = run(&scratch, &arguments.iter().map(String::as_str).collect::<Vec<_>>());
        let Some(options) = ran.out.lines().find_map(|line| line.strip_prefix("  these options probably fit: ")) else {
            return (ran.exit, format!("{log}\n$ {}\n{}", arguments.join(" "), ran.text()));
        };
        assert_ne!(ran.exit, 0, "a log passes although it has a proposal:\n{log}\n{}", ran.out);
        assert!(!options.contains("--where"), "a proposal leaves out lines:\n{log}\n{}", ran.out);
        arguments.extend(options.split(' ').map(|word| word.trim_matches('\'').to_owned()));
    }
    panic!("the proposals do not end: {arguments:?}\n{log}");
}

fn json(ran: &Ran) -> Value {
    serde_json::from_str(&ran.out).unwrap_or_else(|_| panic!("{}", ran.text()))
}
