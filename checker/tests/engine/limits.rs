//! Every limit ends in a report, also where a single world, rule or question to Z3 is too large.

use super::cli::{run, selvedge};
use crate::commands::support::SELVEDGE;
use crate::unbounded::support::expanded;
use selvedge_tests::{Ran, Scratch};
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

#[test]
fn a_solver_that_never_answers_ends_with_the_time_limit() {
    let scratch = Scratch::new("silent-solver");
    let solver = scratch.file("solver", "#!/bin/sh\necho sat; echo 'end of answer'; while read -r line; do :; done\n");
    std::fs::set_permissions(&solver, std::fs::Permissions::from_mode(0o755)).expect("it can run");
    let file =
        scratch.file("sum.life", expanded("fields a: Int;\nmake() => set { a = 1 }\nalways r: count(x in E) != 50;"));
    let system = system(&run(&["check", &file, "--solver", &solver, "--timeout", "2", "--format", "json"]).out);
    assert_eq!(system["notes"][0], "Induction proved nothing: the time limit was reached.", "{system}");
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
