//! The command `selvedge` as users and scripts run it: subcommands, formats, options and exit codes.

use super::support::{DOOR, LOOM_AGENT};
use crate::commands::support;
use selvedge_tests::{Ran, Scratch, need};
use serde_json::Value;
use std::io::Read;
use std::process::{Command, Stdio};
use std::sync::LazyLock;

/// The command in the folder of this crate.
pub(crate) fn selvedge(arguments: &[&str]) -> Command {
    support::selvedge(env!("CARGO_MANIFEST_DIR").as_ref(), arguments)
}

#[track_caller]
pub(crate) fn run(arguments: &[&str]) -> Ran {
    Ran::of(&mut selvedge(arguments))
}

/// Asserts that a run fails with this exit code, an empty stdout, and these words on stderr.
#[track_caller]
pub(crate) fn assert_refused(arguments: &[&str], exit: i32, words: &[&str]) {
    let Ran { exit: found, out, err } = run(arguments);
    assert_eq!(found, exit, "{arguments:?}: {err}");
    assert_eq!(out, "", "{arguments:?}: stdout is empty on errors");
    for word in words {
        assert!(err.contains(word), "{arguments:?}: `{word}` is missing in: {err}");
    }
}

/// One check of every system, as text and as JSON.
pub(crate) static WHOLE_CHECK: LazyLock<(Ran, String)> = LazyLock::new(|| {
    let scratch = Scratch::new("whole");
    let report = scratch.file("report.json", String::new());
    let ran = run(&["--quiet", "--solver=absent", "--report", &format!("json={report}")]);
    (ran, std::fs::read_to_string(report).expect("the report was written"))
});

#[test]
fn without_arguments_every_system_is_checked() {
    let (Ran { exit, out, err }, _) = &*WHOLE_CHECK;
    assert_eq!((*exit, err.as_str()), (0, ""));
    assert!(out.contains(" · 47,898 worlds · engine stateright, on the generated code\n"), "{out}");
    assert!(out.lines().count() <= 54, "it fits two screens: {out}");
    for system in [
        "== LoomAgent ==\nloom.resource, bounds s, t, late, times",
        "\n== Reconcile ==\nreconcile.container, bounds s, late",
        "\nreconcile, policy published, bounds small, replicas",
        "\nreconcile, policy steady, bounds small, replicas",
        "\n== WorkerDeployment ==\ntakoform.worker_deployment, bounds ci, canary",
    ] {
        assert!(out.contains(&format!("{system}: holds (none left out)\n")), "{system}: {out}");
    }
    assert!(out.contains("\nIn all: holds\n"), "{out}");
    assert!(out.contains("\n  proved for every value and any number of rows: only_growing, "), "{out}");
    assert!(out.contains("\n  only within these bounds, for lack of Z3 (`apt install z3`): checked\n"), "{out}");
    let alone = run(&["loom_agent", "--bound", "s", "-v"]).out;
    assert!(alone.contains("outcomes 28/28 · moves 9/9 · states 6/6 · cells 67/67"), "{alone}");
    assert_eq!(run(&["check", "loom_agent", "--bound", "s", "-v"]).out, alone);
}

#[test]
#[ignore = "slow: proves the rules of each example"]
fn each_example_passes_with_a_plain_headline() {
    need!(Z3);
    for name in ["loom_agent", "container", "reconcile", "worker_deployment"] {
        let Ran { exit, out, .. } = run(&["check", name, "--quiet"]);
        assert!(exit == 0 && out.lines().next().is_some_and(|line| line.ends_with(": holds")), "{out}");
    }
}

#[test]
fn nothing_is_said_to_hold_of_a_system_unless_all_its_bounds_are_complete() {
    let Ran { exit, out, .. } = run(&["--quiet", "--solver=absent", "--max-worlds=300"]);
    assert!(exit == 4 && out.starts_with("== LoomAgent ==\nloom.resource, bound s: holds"), "{out}");
    assert!(out.contains("    incomplete loom.resource, bound late"), "{out}");
    assert!(WHOLE_CHECK.0.out.contains("the view is current") && !out.contains("the view is current"), "{out}");
}

#[test]
fn stateright_decides_every_declared_rule_of_loom_agent() {
    let report: Value = serde_json::from_str(&WHOLE_CHECK.1).expect("one object");
    let systems = report["systems"].as_array().expect("the systems").iter();
    let checks = systems.filter(|system| system["name"] == "loom.resource" && system["engine"] == "stateright");
    let rules: Vec<&Value> = checks.flat_map(|check| check["rules"].as_array().expect("the rules")).collect();

    let declaration = super::support::loom_agent(LOOM_AGENT);
    for name in declaration.lowered.rules.iter().map(|rule| rule.name.as_str()).chain(["others_untouched"]) {
        assert!(rules.iter().any(|rule| rule["name"] == name && rule["verdict"] == "holds"), "{name}");
    }
}

#[test]
#[ignore = "slow: takes several seconds"]
fn a_hazard_is_replayed_however_many_bounds_show_it() {
    let scratch = Scratch::new("bounds");
    let report = scratch.file("report.json", &WHOLE_CHECK.1);
    for hazard in ["job_of_a_server", "crossed_generation"] {
        let Ran { exit, out, err } = run(&["replay", &report, "--rule", hazard]);
        assert!(exit == 0 && out.contains(hazard), "{out}{err}");
    }
}

#[test]
fn options_choose_the_engine_also_without_a_target() {
    for (option, engine) in [("--engine=exact", "exact"), ("--engine=walk", "walk"), ("--no-symmetry", "exact")] {
        let ran = run(&[option, "--solver=absent", "--max-depth=1", "--format=json"]);
        let report: Value = serde_json::from_str(&ran.out).expect("one object");
        assert_eq!(report["systems"][0]["engine"], engine, "{option}");
    }
}

#[test]
fn every_command_answers() {
    let expected: [(&[&str], &str); 10] = [
        (&["lint"], "29 types, 6 commands with 28 outcomes"),
        (&["lint", "loom_agent", "loom_agent"], "no errors"),
        (&["doc", "loom_agent"], "LoomAgent"),
        (&["graph", "loom_agent"], "stateDiagram"),
        (&["graph", "loom_agent", "--format", "dot", "--each"], "digraph"),
        (&["graph", "loom_agent", "--format", "svg", "--entity", "LoomAgent"], "<svg"),
        (&["explain"], "outcome_shadowed"),
        (&["explain", "outcome_shadowed"], "outcome_shadowed"),
        (&["--help"], "Usage: selvedge"),
        (&["--version"], "selvedge "),
    ];
    for (arguments, words) in expected {
        let Ran { exit, out, err } = run(arguments);
        assert_eq!((exit, err.as_str()), (0, ""), "{arguments:?}");
        assert!(out.contains(words), "{arguments:?}: {out}");
    }
}

/// The fields of the JSON report that programs use, with known numbers.
#[test]
#[ignore = "slow: takes several seconds"]
fn json_keeps_its_promises() {
    let report: Value = serde_json::from_str(&WHOLE_CHECK.1).expect("one object");
    assert_eq!((&report["schema_version"], &report["verdict"]), (&Value::from(1), &Value::from("holds")));
    assert_eq!(report["systems"].as_array().map(Vec::len), Some(12), "`check` is what is done without a command");
    let system = &report["systems"][0];
    let numbers = ["commands", "worlds", "steps", "depth", "cells"].map(|key| system[key].as_u64());
    assert_eq!(numbers, [25, 227, 5_675, 5, 67].map(Some));
    let words = ["name", "bound", "engine", "verdict"].map(|key| system[key].as_str());
    assert_eq!(words, ["loom.resource", "s", "stateright", "holds"].map(Some));
    for (key, count) in [("outcomes", 28), ("moves", 9), ("states", 6)] {
        let part = ["declared", "reached"].map(|part| system[key][part].as_u64());
        assert_eq!(part, [Some(count); 2], "{key}");
    }
    assert!(system["worlds_per_second"].as_f64().is_some_and(|rate| rate > 0.0));
    assert!(system["peak_bytes"].is_u64());
    let rules = system["rules"].as_array().expect("the rules");
    assert!(rules.iter().all(|rule| rule["name"].is_string() && rule["kind"].is_string()));
    assert!(rules.iter().all(|rule| rule["verdict"] == "holds" && rule["worlds_exercised"].as_u64() > Some(0)));
    assert!(rules.iter().all(|rule| rule.get("path").is_some() == (rule["kind"] == "hazard")));
    let findings = system["findings"].as_array().expect("the findings");
    let steps: Vec<usize> = findings.iter().map(|finding| finding["path"].as_array().map_or(0, Vec::len)).collect();
    assert_eq!(steps, [3, 3, 4, 4, 3, 3, 4, 4]);
    assert!(findings.iter().all(|finding| finding["kind"] == "hazard" && finding["name"].is_string()));
    assert_eq!(findings[0]["path"][2]["move"], "degrade");

    let late = report["systems"].as_array().into_iter().flatten().find(|it| it["bound"] == "late").expect("the bound");
    assert_eq!(late["engine"], "stateright");
    assert_eq!(["worlds", "steps", "depth"].map(|key| late[key].as_u64()), [45_347, 726_210, 12].map(Some));
}

#[test]
fn exit_codes_match_the_verdict() {
    need!(Z3);
    let scratch = Scratch::new("exits");
    let with = |name: &str, rule: &str| scratch.file(name, DOOR.replace("// More rules come here.", rule));
    let broken = with("broken.life", "never r: some door in Door: door in Open;");
    let vacuous =
        with("vacuous.life", "always r: all door in Door: door.width > 2 && door.width < 3 implies door in Open;");
    let fine = with("fine.life", "");
    let invalid = scratch.file("invalid.life", DOOR.replace("key number: Int;", "key number: Int"));
    let expected: [(&[&str], i32); 9] = [
        (&[&fine], 0),
        (&[&broken], 1),
        (&[&vacuous], 5),
        (&[&fine, "--max-depth", "3"], 4),
        (&[&broken, "--max-depth", "3"], 1),
        (&[&fine, &vacuous, &broken], 1),
        (&[&fine, &vacuous], 5),
        (&[&fine, "--max-worlds", "0"], 4),
        (&[&fine, "--timeout", "0"], 4),
    ];
    for engine in ["exact", "walk", "stateright"] {
        for (arguments, exit) in expected {
            let arguments = [arguments, &["--engine", engine]].concat();
            let Ran { exit: found, out, err } = run(&arguments);
            assert_eq!((found, err.as_str()), (exit, ""), "{arguments:?}: {out}");
        }
    }
    assert_refused(&["check", &invalid], 3, &["invalid.life"]);
    assert_refused(&["check", &fine, "--bound", "three"], 2, &["no bound `three`"]);
}

/// A check of a file finds the same numbers, and says that it checked no generated code.
#[test]
fn a_file_is_checked_by_the_interpreter_alone() {
    let scratch = Scratch::new("alone");
    let start = LOOM_AGENT.find("/// The LoomAgent custom resource").expect("the declaration begins");
    let end = LOOM_AGENT.rfind("\n}\n").expect("the macro ends");
    let life = scratch.file("loom_agent.life", &LOOM_AGENT[start..end]);
    let rust = scratch.file("loom_agent.rs", LOOM_AGENT);
    for file in [&life, &rust] {
        let Ran { exit, out, err } = run(&["check", file, "--bound", "s", "-v"]);
        assert_eq!((exit, err.as_str()), (0, ""));
        assert!(out.contains("the interpreter alone: no generated code was checked"), "{out}");
        assert!(out.contains("227 worlds · 5,675 steps · depth 5 · complete"), "{out}");
    }
}

/// A violation in the initial world needs no path.
#[test]
fn a_violation_in_the_initial_world_is_reported() {
    let scratch = Scratch::new("first");
    let path =
        scratch.file("first.life", DOOR.replace("// More rules", "always hung: some d in Door: d in {Shut}; //"));
    let Ran { exit, out, .. } = run(&["check", &path, "--bound", "one"]);
    assert_eq!(exit, 1, "{out}");
    assert!(out.contains("always hung") && out.contains("In the initial world, before any command."), "{out}");
}

/// An existing file takes precedence over a misspelled subcommand.
#[test]
fn a_file_can_have_the_name_of_a_subcommand() {
    let scratch = Scratch::new("called");
    scratch.file("chek", DOOR);
    let Ran { exit, err, .. } = support::run_in(scratch.directory(), &["chek"]);
    assert_eq!(exit, 0, "{err}");
}

#[test]
fn names_that_are_unknown_are_answered_with_the_nearest() {
    assert_refused(&["check", "loom_agnet"], 2, &["no system is called `loom_agnet`", "did you mean `loom_agent`?"]);
    assert_refused(&["lint", "nothing_like_it"], 2, &["systems: loom_agent", "./nothing_like_it.life"]);
    assert_refused(
        &["check", "reconcile", "--bound", "smal"],
        2,
        &["no bound `smal`", "did you mean `small`?", "stale, joint, full"],
    );
    assert_refused(&["check", "reconcile", "--policy", "sed"], 2, &["published", "steady"]);
    assert_refused(&["check", "--bound", "x"], 2, &["no bound `x`", "declared: s, m, t"]);
    assert_refused(&["explain", "outcome_shadowd"], 2, &["did you mean `outcome_shadowed`?"]);
    assert_refused(&["graph", "loom_agent", "--entity", "Agent"], 2, &["no entity is called `Agent`", "LoomAgent"]);
    let roll = concat!(env!("CARGO_MANIFEST_DIR"), "/tests/engine/roll.life");
    assert_refused(
        &["graph", roll],
        2,
        &["there are several entities", "`--entity` is one of Version, Context, Operation"],
    );
    assert_refused(&["doc", "loom"], 2, &["no system is called `loom`"]);
}

#[test]
fn options_that_make_no_sense_are_refused() {
    let refused: [(&[&str], &str); 15] = [
        (&["check", "--nonsense"], "--nonsense"),
        (&["check", "--format", "xml"], "xml"),
        (&["check", "--engine", "steam"], "steam"),
        (&["check", "--max-depth", "-1"], "-1"),
        (&["check", "--max-depth", "deep"], "deep"),
        (&["check", "--threads", "0"], "--threads"),
        (&["check", "--timeout", "1.5"], "1.5"),
        (&["check", "--bound"], "--bound"),
        (&["check", "--bound", "s", "--bound", "t"], "--bound"),
        (&["--bound", "s", "check"], "must follow the word `check`"),
        (&["--color", "sometimes"], "sometimes"),
        (&["doc"], "<TARGET>"),
        (&["graph", "loom_agent", "--format", "png"], "png"),
        (&["check", "--symmetry", "--max-depth", "3"], "--max-depth"),
        (&["check", "--engine", "walk", "--symmetry"], "needs the exact engine"),
    ];
    for (arguments, word) in refused {
        assert_refused(arguments, 2, &[word]);
    }
}

#[test]
fn a_policy_without_effect_gets_a_warning() {
    let output = selvedge(&["check", "container", "--bound", "s", "--policy", "steady"]).output().expect("it runs");
    assert!(output.status.success());
    assert!(String::from_utf8_lossy(&output.stderr).contains("`--policy` has no effect"));
}

#[test]
fn colours_are_for_terminals() {
    let coloured = |arguments: &[&str], no_color: Option<&str>| {
        let mut command = selvedge(arguments);
        no_color.map(|value| command.env("NO_COLOR", value));
        Ran::of(&mut command).out.contains('\u{1b}')
    };
    let check = ["check", "loom_agent", "--bound", "s"];
    let coloured = |more: &[&str], no_color| coloured(&[more, &check].concat(), no_color);
    assert!(!coloured(&[], None), "a pipe takes no colours");
    assert!(!coloured(&["--color", "auto"], Some("1")));
    assert!(!coloured(&["--color", "never"], None));
    assert!(coloured(&["--color", "always"], None));
    assert!(coloured(&["--color", "always"], Some("1")), "options take precedence over the environment");
    let json = run(&["check", "loom_agent", "--bound", "s", "--color", "always", "--format", "json"]);
    assert!(!json.out.contains('\u{1b}'), "JSON has no colours");
}

/// No line is wider than requested, except for a single long word.
#[test]
fn narrow_columns_are_kept() {
    let scratch = Scratch::new("narrow");
    let broken = DOOR.replace("// More rules come here.", "never r: some door in Door: door in Bricked;");
    let broken = scratch.file("broken.life", &broken);
    for arguments in [&["check", "--verbose", "loom_agent", "container", "--bound", "s"][..], &["check", &broken]] {
        let ran = Ran::of(selvedge(arguments).env("COLUMNS", "40"));
        for line in ran.out.lines().filter(|line| line.chars().count() > 40) {
            assert!(!line.trim().contains(' '), "this line could be broken: {line}");
        }
    }
}

/// A reader may close the pipe early without an error.
#[test]
fn a_closed_pipe_ends_quietly() {
    let mut child = selvedge(&["check", "loom_agent", "--bound", "s", "--format", "json", "--quiet"])
        .stdout(Stdio::piped())
        .stderr(Stdio::piped())
        .spawn()
        .expect("the command runs");
    drop(child.stdout.take());
    let mut err = String::new();
    child.stderr.take().expect("a pipe").read_to_string(&mut err).expect("UTF-8");
    assert_eq!((child.wait().expect("it ends").code(), err.as_str()), (Some(0), ""));
}
