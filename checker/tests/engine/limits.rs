//! Every limit ends in a report, also where a single world, rule or question to Z3 is too large.

use super::cli::{run, selvedge};
use crate::commands::support::SELVEDGE;
use crate::unbounded::support::expanded;
use selvedge_tests::OptionalProgram::Z3;
use selvedge_tests::{Ran, Scratch, need};
use serde_json::Value;
use std::io::{BufRead, BufReader};
use std::os::unix::fs::PermissionsExt;
use std::process::Stdio;

/// Returns a declaration in which each world has sixteen more rows, without an end.
fn chain() -> String {
    let rows = || (0..16).map(|index| format!("F{index}"));
    let entities = rows().map(|row| format!("entity {row} {{ key id: Int; states initial final T; }}"));
    let free = rows().map(|row| format!("{row}[self.n] is none"));
    let created = rows().map(|row| format!("also {row}[self.n] {{ create }}"));
    expanded(&format!(
        "{}\nfields n: Int;\nmake() => set {{ n = 0 }}
        step() when self.n < 1000000000 && {} => set {{ n = self.n + 1 }}, {}\nbound b {{ E: 1; {} }}",
        entities.collect::<Vec<_>>().join("\n"),
        free.collect::<Vec<_>>().join(" && "),
        created.collect::<Vec<_>>().join(", "),
        rows().map(|row| format!("{row}: 1;")).collect::<Vec<_>>().join(" "),
    ))
}

fn system(json: &str) -> Value {
    serde_json::from_str::<Value>(json).unwrap_or_else(|error| panic!("{error}: {json}"))["systems"][0].take()
}

fn assert_ends_for(system: &Value, reason: &str) {
    assert_eq!(system["verdict"], "incomplete");
    assert!(system["incomplete"].as_str().is_some_and(|text| text.contains(reason)), "{}", system["incomplete"]);
}

#[test]
fn the_memory_limit_holds_for_worlds_that_gain_rows() {
    let scratch = Scratch::new("gaining-rows");
    let file = scratch.file("chain.life", chain());
    for engine in ["exact", "walk"] {
        let system = system(&run(&["check", &file, "--engine", engine, "--memory", "3", "--format", "json"]).out);
        assert_ends_for(&system, "memory");
        assert!(system["worlds"].as_u64() > Some(10) && system["peak_bytes"].as_u64() < Some(128 << 20), "{system}");
    }
}

#[test]
fn the_address_limit_of_the_process_is_a_memory_limit() {
    let scratch = Scratch::new("address-limit");
    let fields = (0..3000)
        .map(|index| format!("#[allow(field_never_written, reason = \"size\")] f{index}: Int?; "))
        .collect::<Vec<_>>()
        .concat();
    let short = format!(
        "fields n: Int; {fields}\nmake() => set {{ n = 0 }}\nstep() when self.n < 1000000 => set {{ n = self.n + 1 }}\nbound b {{ E: 1; }}"
    );
    let file = scratch.file("wide.life", expanded(&short));
    let mut shell = selvedge_tests::command("sh");
    shell.args(["-c", r#"ulimit -v 400000 && exec "$0" check "$1" --format json"#, SELVEDGE, &file]);
    let ran = Ran::of(&mut shell);
    assert_eq!(ran.exit, 4, "{}", ran.err);
    assert_ends_for(&system(&ran.out), "memory");
}

#[test]
#[ignore = "slow: takes several seconds"]
fn a_rule_that_takes_for_ever_in_one_world_ends_with_the_time_limit() {
    let scratch = Scratch::new("nested");
    let nested = (0..28).map(|depth| format!("all x{depth} in E: ")).collect::<Vec<_>>().concat();
    let short = format!("make()\nbound b {{ E: 3; }}\nalways r: {nested}x0.id > 0;");
    let file = scratch.file("nested.life", expanded(&short));
    let junit = scratch.path("report.xml");
    let ran =
        run(&["check", &file, &file, "--timeout", "1", "--format", "json", "--report", &format!("junit={junit}")]);
    assert_eq!(ran.exit, 4);
    assert_ends_for(&system(&ran.out), "the time limit");
    assert_eq!(std::fs::read_to_string(junit).expect("it is written").matches("<testsuite ").count(), 2);
}

/// Checks a rule that needs a solver, with a script in its place. Returns the report.
fn with_scripted_solver(script: &str, fields: usize, options: &[&str]) -> Value {
    let scratch = Scratch::new("scripted-solver");
    let solver = scratch.file("solver", format!("#!/bin/sh\n{script}\n"));
    std::fs::set_permissions(&solver, std::fs::Permissions::from_mode(0o755)).expect("it can run");

    let names: Vec<_> = (0..fields).map(|index| format!("a_field_with_a_long_name_{index}")).collect();
    let declared: String = names.iter().map(|name| format!("{name}: Int; ")).collect();
    let sets: String = names.iter().map(|name| format!("{name} = 1, ")).collect();
    let short =
        format!("fields {declared}\nmake() => set {{ {sets} }}\nalways r: count(x in E) - count(y in E) != 50;");
    let file = scratch.file("sum.life", expanded(&short));
    system(&run(&[&["check", &file, "--solver", &solver, "--format", "json"], options].concat()).out)
}

/// The answer to the first question, by which the checker recognises Z3.
const GREETING: &str = "echo '(:name \"Z3\")'; echo 'end of answer'";

#[test]
fn a_solver_that_never_answers_ends_with_the_time_limit() {
    // The second reads nothing, and its question does not fit into a pipe.
    for (silence, fields) in [("while read -r line; do :; done", 1), ("exec sleep 600", 300)] {
        let system = with_scripted_solver(&format!("{GREETING}; {silence}"), fields, &["--timeout", "2"]);
        assert_eq!(system["notes"][0], "Induction proved nothing: the time limit was reached.", "{system}");
    }
}

#[test]
#[ignore = "slow: waits for the time limit of a question"]
fn a_new_solver_goes_on_after_a_question_that_takes_too_long() {
    need!(Z3);
    let first = format!("if mkdir \"$0.ran\" 2>/dev/null; then {GREETING}; exec sleep 600; fi");
    let system = with_scripted_solver(&format!("{first}; exec '{}' \"$@\"", Z3.path().display()), 1, &[]);
    assert_eq!(system["verdict"], "holds", "{system}");
    assert_eq!(system["notes"][0], "Z3 reached its time limit of 30 seconds for one question.", "{system}");
}

#[test]
fn a_time_limit_beyond_the_clock_is_none() {
    assert_eq!(run(&["check", "container", "--timeout", &u64::MAX.to_string()]).exit, 0);
}

/// Sends a signal after the first line of progress. Returns the exit code and the output.
fn signalled(signal: &str, arguments: &[&str]) -> (Option<i32>, String) {
    let mut command = selvedge(&[arguments, &["--progress-every", "1"]].concat());
    let mut child = command.stdout(Stdio::piped()).stderr(Stdio::piped()).spawn().expect("the command runs");
    let mut progress = BufReader::new(child.stderr.take().expect("a pipe"));
    progress.read_line(&mut String::new()).expect("a line of progress");
    selvedge_tests::send_signal(&child, signal);
    let output = child.wait_with_output().expect("it ends");
    (output.status.code(), String::from_utf8_lossy(&output.stdout).into_owned())
}

#[test]
fn sigterm_ends_a_check_with_its_results() {
    let (exit, out) =
        signalled("TERM", &["check", "loom_agent", "--bound", "xl", "--engine", "walk", "--format", "json"]);
    assert_eq!(exit, Some(130));
    assert_ends_for(&system(&out), "interrupted");
    assert!(system(&out)["worlds"].as_u64() > Some(0));
}

#[test]
fn interrupted_mutants_are_undecided() {
    let scratch = Scratch::new("interrupted-mutants");
    let steps = (0..150).map(|index| format!("step() when self.n == {} => set {{ n = {} }}", index % 9, index % 9 + 1));
    let steps = steps.collect::<Vec<_>>().join("\n");
    let short = format!("fields n: Int;\nmake() => set {{ n = 0 }}\n{steps}\nbound b {{ E: 1; }}");
    let file = scratch.file("many.life", expanded(&short));
    let (exit, out) = signalled("INT", &["mutants", &file, "--threads", "1"]);
    assert_eq!(exit, Some(130), "{out}");
    assert!(out.contains(" undecided, ") && out.ends_with("; interrupted\n"), "{out}");
}
