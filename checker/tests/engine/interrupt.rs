//! Ctrl-C and progress, tested with real signals on a long check.

use super::cli::selvedge;
use super::support::ENGINES;
use crate::commands::support::SELVEDGE;
use selvedge_tests::{OptionalProgram, Scratch, need, send_signal};
use serde_json::Value;
use std::io::{BufRead, BufReader, Read};
use std::process::{Child, Command, Stdio};

/// A bound that no engine completes before the interrupt.
const LONG: &[&str] = &["check", "loom_agent", "--bound", "xl", "--progress-every", "1"];

/// Starts a check and waits for its first progress line. Returns the rest of its stderr too.
fn under_way(arguments: &[&str]) -> (Child, String, BufReader<std::process::ChildStderr>) {
    let mut command = selvedge(&[LONG, arguments].concat());
    let mut child = command.stdout(Stdio::piped()).stderr(Stdio::piped()).spawn().expect("the command runs");
    let mut err = BufReader::new(child.stderr.take().expect("a pipe"));
    let mut line = String::new();
    err.read_line(&mut line).expect("a line of progress");
    (child, line, err)
}

/// Reads the remaining output as text.
fn rest(mut from: impl Read) -> String {
    let mut text = String::new();
    from.read_to_string(&mut text).expect("UTF-8");
    text
}

#[test]
fn an_interrupted_check_reports_its_partial_result() {
    for engine in ENGINES {
        let scratch = Scratch::new(&format!("interrupt-{}", engine.word()));
        let (json, junit) = (scratch.path("report.json"), scratch.path("report.xml"));
        let reports = [format!("--report=json={json}"), format!("--report=junit={junit}")];
        let (mut child, line, err) = under_way(&["--engine", engine.word(), &reports[0], &reports[1]]);
        assert!(line.starts_with("loom.resource: ") && line.contains(" worlds, "), "{line}");
        assert!(line.contains("/s · frontier ") && line.contains(" · depth ") && line.contains(" MiB"), "{line}");
        send_signal(&child, "INT");
        let out = rest(child.stdout.take().expect("a pipe"));
        assert_eq!(child.wait().expect("it ends").code(), Some(130), "{out}");
        assert!(out.contains("bound xl: incomplete") && out.contains("interrupted"), "{out}");
        assert!(!rest(err).contains("panicked"));
        let text = std::fs::read_to_string(&json).expect("the report is written");
        let report: Value = serde_json::from_str(&text).expect("the report is whole");
        let system = &report["systems"][0];
        assert_eq!(
            (&system["verdict"], &system["incomplete"]),
            (&"incomplete".into(), &"interrupted".into()),
            "{text}"
        );
        assert!(system["worlds"].as_u64() > Some(0), "{text}");
        assert!(std::fs::read_to_string(&junit).expect("the report is written").contains("</testsuites>"));
    }
}

/// The test reads only the start of the report from its pipe, so the command cannot end by itself.
#[test]
fn a_second_interrupt_ends_at_once() {
    let scratch = Scratch::new("interrupt-twice");
    let pipe = scratch.path("pipe");
    assert!(Command::new("mkfifo").arg(&pipe).status().expect("`mkfifo` runs").success());
    let (mut child, _, _err) = under_way(&["--engine", "walk", &format!("--report=html={pipe}")]);
    send_signal(&child, "INT");
    let mut report = std::fs::File::open(&pipe).expect("the report is begun");
    report.read_exact(&mut [0]).expect("its first byte");
    send_signal(&child, "INT");
    assert_eq!(child.wait().expect("it ends").code(), Some(130));
    assert!(!rest(report).contains("</html>"), "the report was cut off");
    assert!(rest(child.stdout.take().expect("a pipe")).contains("bound xl: incomplete"), "the verdict comes first");
}

#[test]
fn quiet_prints_no_progress() {
    let mut command = selvedge(&[LONG, &["--quiet", "--timeout", "3", "--engine", "walk"]].concat());
    let output = command.output().expect("the command runs");
    assert_eq!((output.status.code(), String::from_utf8_lossy(&output.stderr).as_ref()), (Some(4), ""));
}

/// `script` runs the command on a terminal of its own, and copies the terminal's content to stdout.
#[test]
fn a_terminal_gets_one_line_that_lives() {
    need!(Script);
    let scratch = Scratch::new("terminal");
    let (drawn, result) = (scratch.path("drawn"), scratch.path("result"));
    let check = format!("'{SELVEDGE}' check loom_agent --bound xl --engine walk --timeout 2 >'{result}'");
    let mut script = OptionalProgram::Script.command();
    script.args(["--quiet", "--return", "--command", &check, &drawn]).env("TERM", "xterm");
    let output = script.output().expect("`script` of the package bsdutils runs");
    assert_eq!(output.status.code(), Some(4), "{}", String::from_utf8_lossy(&output.stdout));
    let drawn = String::from_utf8_lossy(&std::fs::read(&drawn).expect("what was drawn")).into_owned();
    assert!(drawn.matches("world by world: ").count() > 1, "the line is drawn anew: {drawn}");
    assert!(drawn.contains("\u{1b}["), "the line is drawn in place: {drawn}");
    let result = std::fs::read_to_string(&result).expect("stdout");
    assert!(result.contains("bound xl: incomplete") && !result.contains("world by world"), "{result}");
}
