//! Logs that `selvedge-log` writes, checked afterwards and while they grow.

use crate::commands::support::{Scratch, run_with, selvedge};
use selvedge_log::Log;
use selvedge_model::loom_agent::{ApplyLoomAgent, Command, LoomAgents, ResourceName};
use selvedge_tests::Running;
use serde_json::{Value, json};
use std::io::{self, BufRead, BufReader};
use std::process::Stdio;

fn agent(name: &str, generation: u32) -> Value {
    json!({ "name": name, "observedGeneration": generation, "state": "Pending" })
}

#[track_caller]
fn assert_explained(log: &str, options: &[&str]) {
    let ran = run_with(&[&["trace", "loom_agent", "-"], options].concat(), log);
    assert_eq!(ran.exit, 0, "{}", ran.out);
}

/// The lines that the manual shows.
#[test]
fn a_service_logs_its_own_rows() -> io::Result<()> {
    let scratch = Scratch::new("own-rows");
    let (path, id) = (scratch.directory().join("orders.jsonl"), "a");
    let order = json!({ "id": id, "state": "Placed" });
    let log = Log::open(path)?; // once, at the start
    log.row("Order", id, &order)?; // after each insert or update
    log.deleted("Order", id)?; // after each delete
    let lines = [r#"{"entity":"Order","row":{"id":"a","state":"Placed"}}"#, r#"{"entity":"Order","deleted":"a"}"#, ""];
    assert_eq!(scratch.read("orders.jsonl"), lines.join("\n"));
    Ok(())
}

#[test]
fn generated_types_are_logged_after_a_line_that_was_cut() -> io::Result<()> {
    let scratch = Scratch::new("generated");
    let (log, mut store, name) = (Log::open(scratch.file("log", "{\"cut"))?, LoomAgents::new(), "a\n\"");
    let apply = |generation| Command::from(ApplyLoomAgent { name: ResourceName::new(name), generation });
    log.command(name, apply(1), store.execute(apply(1)))?;
    log.sent(name, apply(5))?;
    log.command(name, apply(2), store.execute(apply(2)))?;
    log.row("LoomAgent", name, store.get(&ResourceName::new(name)))?;
    assert_explained(scratch.read("log").strip_prefix("{\"cut\n").expect("the line is ended"), &[]);
    let error = Log::open(scratch.directory().join("no/log")).expect_err("there is no such folder");
    assert!(error.to_string().contains("no/log"), "{error}");
    Ok(())
}

#[test]
fn threads_share_a_rotating_log_of_sampled_rows() -> io::Result<()> {
    let scratch = Scratch::new("rotating");
    let all = Log::rotating(scratch.directory().join("all"), 4_000, 2)?;
    let some = Log::open(scratch.directory().join("some"))?.sampled(4);
    let write = &|thread| {
        for (generation, row) in (1..=3).flat_map(|generation| (0..100).map(move |row| (generation, row))) {
            let name = format!("{thread}-{row}");
            for log in [&all, &some] {
                log.row("LoomAgent", &name, agent(&name, generation)).expect("it is written");
            }
        }
    };
    std::thread::scope(|scope| (0..4).for_each(|thread| _ = scope.spawn(move || write(thread))));
    let files = ["all.2", "all.1", "all"].map(|name| scratch.read(name));
    assert!(files.iter().all(|file| file.len() <= 4_000) && !scratch.directory().join("all.3").exists());
    assert_explained(&files.concat(), &["--midway"]);
    let sampled = scratch.read("some");
    let [first, last] = [1, 3].map(|generation| sampled.matches(&format!("Generation\":{generation}")).count());
    assert!(first == last && (70..130).contains(&first), "{first} and {last} of 400 rows");
    assert_explained(&sampled, &[]);
    Ok(())
}

#[test]
fn a_live_log_is_followed_across_rotations() -> io::Result<()> {
    let scratch = Scratch::new("follow");
    let log = Log::rotating(scratch.directory().join("log"), 500, 50)?;
    let mut command = selvedge(scratch.directory(), &["trace", "loom_agent", "log", "--follow"]);
    let mut child = Running::start(command.stdout(Stdio::piped()).stderr(Stdio::piped()));
    let mut findings = BufReader::new(child.stderr.take().expect("a pipe")).lines().map_while(Result::ok);
    let write = |generation| log.row("LoomAgent", "a", agent("a", generation));
    [2, 1].into_iter().try_for_each(write)?;
    assert_eq!(findings.next().as_deref(), Some("line 2 is unexplained"));
    (2..100).chain([7]).try_for_each(write)?;
    selvedge_tests::send_signal(&child, "TERM");
    assert_eq!(findings.filter(|line| line.starts_with("line")).collect::<Vec<_>>(), ["line 101 is unexplained"]);
    let report = io::read_to_string(child.stdout.take().expect("a pipe"))?;
    assert!(report.ends_with("101 lines, 101 valid, 2 unexplained\n"), "{report}");
    assert_eq!(child.wait()?.code(), Some(1));
    Ok(())
}
