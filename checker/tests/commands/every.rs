//! Every command has a transcript. The list of commands comes from the command line itself.

use crate::commands::support::{Ran, SELVEDGE, Scratch, TESTS, golden, run, run_in, run_with, transcribed};
use lsp_server::Message;
use selvedge_checker::__private::cli;
use selvedge_systems::EXAMPLES;
use selvedge_tests::Running;
use serde_json::{Value, json};
use std::fs;
use std::io::{BufRead, BufReader};
use std::os::unix::process::ExitStatusExt;
use std::process::Stdio;

/// The number of lines of a long output that a transcript keeps at the beginning and at the end.
const KEPT: (usize, usize) = (60, 6);

/// Every valid beginning of a command line: each command alone, and with each of its fixed first arguments.
fn commands() -> Vec<String> {
    let mut program = cli::command(&EXAMPLES);
    program.build();
    program
        .get_subcommands()
        .flat_map(|command| {
            let words = command.get_positionals().next().map(clap::Arg::get_possible_values).unwrap_or_default();
            let name = command.get_name();
            let with: Vec<_> = words.iter().map(|word| format!("{name} {}", word.get_name())).collect();
            if with.is_empty() { vec![name.to_owned()] } else { with }
        })
        .collect()
}

/// The transcripts by name.
fn transcripts() -> Vec<(String, String)> {
    let files = fs::read_dir(format!("{TESTS}/commands/golden")).expect("the transcripts are there");
    let file = files.map(|file| file.expect("a file").path());
    file.map(|path| {
        let name = path.file_name().and_then(|name| name.to_str()).expect("UTF-8").to_owned();
        (name, fs::read_to_string(path).expect("a transcript"))
    })
    .collect()
}

/// The runs in a transcript: command line and exit code.
fn runs(transcript: &str) -> Vec<(&str, &str)> {
    let runs = transcript.split("$ selvedge").skip(1);
    runs.map(|run| (run.lines().next().unwrap_or_default(), run.trim_end().lines().last().unwrap_or_default()))
        .collect()
}

#[test]
fn every_command_has_a_transcript() {
    let (commands, transcripts) = (commands(), transcripts());
    assert!(commands.len() >= 25, "{commands:?}");
    let runs: Vec<_> = transcripts.iter().flat_map(|(_, text)| runs(text)).collect();
    for command in commands {
        let is_told = |(typed, exit): &(&str, &str)| {
            let rest = typed.trim_start().strip_prefix(&command);
            // A server exits only when it is interrupted.
            rest.is_some_and(|rest| rest.is_empty() || rest.starts_with(' ')) && ["[0]", "[130]"].contains(exit)
        };
        assert!(runs.iter().any(is_told), "no transcript shows a success of `selvedge {command}`");
    }
}

/// Without a known command, every argument is a target. A mistyped command is one too, and its error suggests the
/// nearest command.
#[test]
fn a_mistyped_command_is_answered_with_the_nearest() {
    for command in cli::command(&EXAMPLES).get_subcommands() {
        let name = command.get_name();
        let mistyped = format!("{name}{}", &name[name.len() - 1..]);
        let Ran { exit, out, err } = run(&[&mistyped, "loom_agent"]);
        assert_eq!((exit, out.as_str()), (2, ""), "{mistyped}");
        assert!(err.contains(&format!("did you mean the command `{name}`?")), "{err}");
    }
}

/// Every committed transcript belongs to a run of a test, so none describes an earlier version of the program.
#[test]
fn every_transcript_belongs_to_a_run() {
    let sources = fs::read_dir(format!("{TESTS}/commands")).expect("the tests are there").map(|file| {
        let path = file.expect("a file").path();
        if path.extension().is_some_and(|end| end == "rs") {
            fs::read_to_string(path).expect("a source")
        } else {
            String::new()
        }
    });
    let sources: String = sources.collect();
    for (name, text) in transcripts() {
        assert!(sources.contains(&format!("\"{name}\"")), "no test names {name}");
        assert!(!runs(&text).is_empty(), "{name} has no run");
    }
}

/// Shortens an output as transcripts do.
fn cut(text: &str) -> String {
    let lines: Vec<&str> = text.lines().collect();
    let (first, last) = KEPT;
    if lines.len() <= first + last + 1 {
        return text.to_owned();
    }
    let (begin, rest) = lines.split_at(first);
    let (between, end) = rest.split_at(rest.len() - last);
    [begin, &[&format!("[... {} lines]", between.len())], end].concat().join("\n") + "\n"
}

fn ran(arguments: &[&str]) -> String {
    let Ran { exit, out, err } = run(arguments);
    transcribed(arguments, exit, &cut(&out), &err)
}

#[test]
fn the_transcript_of_printed_texts_is_current() {
    let door = "engine/door.life";
    let runs: [&[&str]; 24] = [
        &["help"],
        &["check", door],
        &["lint", door],
        &["lint"],
        &["doc", door],
        &["graph", door],
        &["graph", "--format", "dot", door],
        &["mutants", door, "--quiet"],
        &["explain", "outcome_shadowed"],
        &["explain", "outcome_shadwed"],
        &["explore", "dor"],
        &["export", "rust", "corpus/right/counter.life"],
        &["export", "promela", door],
        &["export", "murphi", door],
        &["export", "tla", door],
        &["export", "vectors", door],
        &["export", "json", door],
        &["export", "schema", door],
        &["export", "openapi", "loom_agent"],
        &["export", "crd", "loom_agent"],
        &["export", "crd", door],
        &["export", "promla", door],
        &["man"],
        &["completions", "bash"],
    ];
    let shells = ["elvish", "fish", "powershell", "zsh"].map(|shell| ran(&["completions", shell]));
    golden("printed.txt", &(runs.map(ran).concat() + &shells.concat()));
}

/// A check that finds a violation writes a report. Its path is replayed on the faulty declaration and on the corrected
/// one.
#[test]
fn the_transcript_of_a_replay_is_current() {
    let scratch = Scratch::new("replay");
    let door = fs::read_to_string(format!("{TESTS}/engine/door.life")).expect("the door");
    scratch.file("mended.life", &door);
    scratch.file("door.life", door.replace("// More rules come here.", "never open: some door in Door: door in Open;"));
    let runs: [&[&str]; 5] = [
        &["check", "door.life", "--report", "json=report.json"],
        &["replay", "report.json"],
        &["replay", "report.json", "--rule", "open", "--against", "mended.life"],
        &["replay", "report.json", "--rule", "opn"],
        &["replay", "none.json"],
    ];
    let transcribed = runs.map(|arguments| {
        let Ran { exit, out, err } = run_in(scratch.directory(), arguments);
        transcribed(arguments, exit, &cut(&out), &err)
    });
    golden("replay.txt", &transcribed.concat());
}

/// The explorer serves until it is interrupted.
#[test]
fn the_transcript_of_the_explorer_is_current() {
    let arguments = ["explore", "engine/door.life", "--port", "0"];
    // Processes of a background shell ignore interrupts, and so do their children.
    let mut command = selvedge_tests::command("env");
    command.args(["--default-signal=INT", SELVEDGE]).args(arguments).current_dir(TESTS);
    let mut explorer = Running::start(command.stdout(Stdio::piped()));
    let mut line = String::new();
    BufReader::new(explorer.stdout.take().expect("a pipe")).read_line(&mut line).expect("UTF-8");
    selvedge_tests::send_signal(&explorer, "INT");
    let status = explorer.wait().expect("it ends");
    let exit = status.code().unwrap_or_else(|| 128 + status.signal().expect("a signal"));
    let (before, behind) = line.split_once("127.0.0.1:").expect("an address");
    let behind = behind.trim_start_matches(|c: char| c.is_ascii_digit());
    golden("explore.txt", &transcribed(&arguments, exit, &format!("{before}127.0.0.1:PORT{behind}"), ""));
}

/// The messages between an editor and the server: a text with an error, a request, and the corrected text.
#[test]
fn the_transcript_of_the_language_server_is_current() {
    let text = "context a {\n    enum A { B }\n    record Pair { a: AA }\n}\n";
    let opened = json!({ "uri": "file:///a.life", "languageId": "selvedge", "version": 1, "text": text });
    let changed = json!([{ "text": text.replace("AA", "A") }]);
    let document = json!({ "uri": "file:///a.life", "version": 2 });
    let said = [
        json!({ "id": 1, "method": "initialize", "params": { "capabilities": {} } }),
        json!({ "method": "initialized", "params": {} }),
        json!({ "method": "textDocument/didOpen", "params": { "textDocument": opened } }),
        json!({ "method": "textDocument/didChange", "params": { "textDocument": document, "contentChanges": changed } }),
        json!({ "id": 2, "method": "textDocument/hover", "params":
            { "textDocument": { "uri": "file:///a.life" }, "position": { "line": 2, "character": 21 } } }),
        json!({ "id": 3, "method": "shutdown" }),
        json!({ "method": "exit" }),
    ];
    let Ran { exit, out, err } = run_with(&["lsp"], &said.iter().map(framed).collect::<String>());
    let mut heard = out.as_bytes();
    let answers = std::iter::from_fn(|| Message::read(&mut heard).expect("the protocol"));
    let answers = answers.map(|message| format!("{}\n", serde_json::to_string(&message).expect("JSON")));
    let transcribed = transcribed(&["lsp"], exit, &answers.collect::<String>(), &err);
    golden("lsp.txt", &transcribed);
}

/// A message with the protocol's header.
fn framed(message: &Value) -> String {
    let mut message = message.clone();
    message["jsonrpc"] = "2.0".into();
    let text = message.to_string();
    format!("Content-Length: {}\r\n\r\n{text}", text.len())
}
