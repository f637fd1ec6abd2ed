//! `selvedge trace` with recorded logs. Each faulty log has a corrected twin.

use crate::commands::support::{Ran, Scratch, TESTS, run, run_with, transcript};
use serde_json::Value as Json;
use std::fs;

/// Logs with the number of a line that no run explains; their twins are valid.
const LOGS: [(&str, u64); 22] = [
    ("active_run_is_recorded", 3),
    ("checked_twice", 3),
    ("completed_from_pending", 2),
    ("created_twice", 2),
    ("degraded_though_available", 3),
    ("delete_and_create", 3),
    ("deleted_twice", 3),
    ("deployment_of_a_pending_agent", 2),
    ("error_tells_otherwise", 2),
    ("event_tells_otherwise", 2),
    ("failed_after_completed", 4),
    ("generation_goes_back", 2),
    ("late_observation", 4),
    ("lost_update", 4),
    ("refused_with_exit_code_0", 2),
    ("respecified_keeps_its_check", 3),
    ("row_that_no_command_left", 4),
    ("run_ends_twice", 4),
    ("running_with_exit_code_1", 2),
    ("seen_after_its_deletion", 3),
    ("stale_generation", 2),
    ("variant_changes", 3),
];

fn log(name: &str) -> String {
    fs::read_to_string(format!("{TESTS}/traces/{name}.jsonl")).expect("a log")
}

fn traced(arguments: &[&str], log: &str) -> (i32, Json) {
    let Ran { exit, out, err } =
        run_with(&[&["trace", "loom_agent", "-", "--format", "json"], arguments].concat(), log);
    assert_eq!(err, "");
    (exit, serde_json::from_str(&out).expect("one object"))
}

#[test]
fn every_bad_log_is_refused_at_its_line_and_its_twin_is_explained() {
    for (name, line) in LOGS {
        let (exit, report) = traced(&[], &log(&format!("{name}.bad")));
        assert_eq!(
            (exit, &report["verdict"], &report["unexplained"]["line"]),
            (1, &"violated".into(), &line.into()),
            "{name}"
        );
        assert!(!report["unexplained"]["instead"].as_array().expect("a list").is_empty(), "{name}");
        let (exit, report) = traced(&[], &log(&format!("{name}.good")));
        assert_eq!((exit, &report["verdict"], report.get("unexplained")), (0, &"holds".into(), None), "{name}");
    }
    let files = fs::read_dir(format!("{TESTS}/traces")).expect("a directory");
    let logs = files.filter(|file| file.as_ref().expect("a file").path().extension().is_some_and(|end| end == "jsonl"));
    assert_eq!(logs.count(), 2 * LOGS.len() + 1, "every log is listed here, and the watch");
}

#[test]
fn the_transcript_is_this() {
    let logs: Vec<String> = LOGS.iter().map(|(name, _)| format!("traces/{name}.bad.jsonl")).collect();
    let mut runs: Vec<Vec<&str>> = logs.iter().map(|log| vec!["trace", "loom_agent", log]).collect();
    runs.push(vec!["trace", "loom_agent", "traces/lost_update.good.jsonl"]);
    runs.push(vec!["trace", "loom_agent", "traces/lost_update.bad.jsonl", "--format", "json"]);
    runs.push(vec!["trace", "loom_agent", "traces/missing.jsonl"]);
    runs.push(vec!["trace", "engine/door.life", "traces/lost_update.good.jsonl"]);
    transcript("trace.txt", &runs.iter().map(Vec::as_slice).collect::<Vec<_>>());
}

/// If a watch missed a deletion and a creation, the log needs two steps between two lines. A check without an effect is
/// no step.
#[test]
fn coalesced_updates_are_explained_by_several_steps() {
    let bad = log("delete_and_create.bad");
    assert_eq!(traced(&["--coalesced", "2"], &bad).0, 0);
    assert_eq!(traced(&["--coalesced", "1"], &bad).0, 1);
    let skipped = log("completed_from_pending.bad");
    assert_eq!(traced(&["--coalesced", "2"], &skipped).0, 0);
    // To return to an earlier generation, a row has to be deleted, created and checked.
    let far = [log("respecified_keeps_its_check.good"), log("running_with_exit_code_1.good")].concat();
    assert_eq!(traced(&["--coalesced", "1"], &far).1["unexplained"]["line"], 4);
    assert_eq!(traced(&["--coalesced", "3"], &far).0, 0);
    // No number of steps explains a row that is unreachable.
    assert_eq!(traced(&["--coalesced", "3"], &log("running_with_exit_code_1.bad")).0, 1);
}

#[test]
fn gaps_are_believed_as_far_as_a_run_could_leave_such_a_row() {
    let (exit, report) = traced(&["--gaps"], &log("lost_update.bad"));
    assert_eq!((exit, &report["gaps"]), (0, &1.into()));
    let Ran { out, .. } = run_with(&["trace", "loom_agent", "-", "--gaps"], &log("lost_update.bad"));
    assert!(out.contains(": every line is explained\n") && out.ends_with("\n  4 lines, 4 valid, 1 gap\n"), "{out}");
    let (exit, report) = traced(&["--gaps"], &log("running_with_exit_code_1.bad"));
    assert_eq!((exit, &report["unexplained"]["line"]), (1, &2.into()));
    assert_eq!(traced(&["--gaps"], &log("stale_generation.bad")).1["gaps"], 1);
}

/// After a gap, the reply tells what its row is. Other rows stay known.
#[test]
fn a_gap_is_in_the_knowledge_of_one_row() {
    let stale = log("stale_generation.bad");
    let of = |name: &str, line: usize| stale.lines().nth(line).expect("a line").replace("\"a\"", name) + "\n";
    let seen = "{\"row\": {\"name\": \"a\", \"observedGeneration\": 2, \"state\": \"Pending\"}}\n";
    let both = [of("\"a\"", 0), of("\"b\"", 0), of("\"a\"", 1), of("\"b\"", 1)].concat();
    let (exit, report) = traced(&["--gaps"], &both);
    assert_eq!((exit, &report["gaps"]), (0, &2.into()));
    let (exit, report) = traced(&["--gaps"], &(both + seen + &of("\"a\"", 1)));
    assert_eq!((exit, &report["gaps"]), (0, &4.into()));
}

/// An outcome explains a row only if it produces exactly that row. In this log, the fields `mark` and `page` are
/// exchanged.
#[test]
fn a_change_is_explained_by_an_outcome_with_that_result() {
    let scratch = Scratch::new("left");
    let book = scratch.file(
        "book.life",
        "context shelf.book {
            entity Book { key id: Int; page: Int; mark: Int?; states initial Open, final Closed; move close: Open -> Closed; }
            command Take(id: Int, page: Int) on Book[id] {
                taken when absent => create, set { page };
                there otherwise => keep;
            }
            error NoBook { id: Int }
            command Close(id: Int) on Book[id] {
                unknown when absent => reject NoBook;
                marked when in Open => move close, set { mark = self.page };
                stays otherwise => keep;
            }
        }",
    );
    let marked = |mark: u32| {
        let rows = ["\"state\": \"Open\"", &format!("\"mark\": {mark}, \"state\": \"Closed\"")]
            .map(|more| format!("{{\"row\": {{\"id\": 1, \"page\": 3, {more}}}}}\n"));
        run_with(&["trace", &book, "-"], &rows.concat()).exit
    };
    assert_eq!((marked(3), marked(2)), (0, 1));
}

#[test]
fn a_log_may_begin_in_the_middle() {
    let good = log("failed_after_completed.good");
    let rest: String = good.lines().skip(2).map(|line| format!("{line}\n")).collect();
    assert_eq!(traced(&[], &rest).1["unexplained"]["line"], 1);
    assert_eq!(traced(&["--midway"], &rest).0, 0);
    let (exit, report) = traced(&["--midway"], &log("running_with_exit_code_1.bad").replace("Pending", "Completed"));
    assert_eq!((exit, &report["unexplained"]["line"]), (1, &1.into()), "no run leaves a Completed without a check");
    assert!(
        report["unexplained"]["found"].as_str().is_some_and(|words| words.starts_with("no run produces such a row: "))
    );
    // Replies show what the row was.
    let commands: Vec<String> = log("late_observation.bad").lines().map(|line| format!("{line}\n")).collect();
    assert_eq!(traced(&["--midway"], &commands[3]).0, 0);
    assert_eq!(traced(&["--midway"], &commands[1..3].concat()).0, 0);
    assert_eq!(traced(&["--midway"], &commands[2..].concat()).1["unexplained"]["line"], 2);
}

#[test]
fn lines_may_stand_too_early() {
    let good = log("failed_after_completed.good");
    let mut lines: Vec<&str> = good.lines().collect();
    lines.swap(1, 2);
    let swapped = lines.join("\n") + "\n";
    assert_eq!(traced(&[], &swapped).1["unexplained"]["line"], 2);
    assert_eq!(traced(&["--reordered", "1"], &swapped).0, 0);
    // Lines about another identity separate the two.
    let other: Vec<String> = good.lines().take(3).map(|line| line.replace("\"a\"", "\"b\"")).collect();
    let far: Vec<&str> =
        [lines[0], lines[1]].into_iter().chain(other.iter().map(String::as_str)).chain([lines[2]]).collect();
    let far = far.join("\n") + "\n";
    assert_eq!(traced(&["--reordered", "3"], &far).1["unexplained"]["line"], 2);
    assert_eq!(traced(&["--reordered", "4"], &far).0, 0);
}

/// Unreadable lines are reported with their number and the expected form. The other lines are still checked.
#[test]
fn unreadable_lines_are_reported_and_skipped() {
    let good = log("lost_update.good");
    let problem = |text: &str| {
        let (exit, report) = traced(&[], text);
        let unreadable = report["unreadable"].as_array().expect("a list").clone();
        assert_eq!((exit, &report["verdict"], unreadable.len()), (4, &"incomplete".into(), 1), "{text}\n{report}");
        (unreadable[0]["line"].as_u64().expect("a line"), unreadable[0]["problem"].as_str().expect("words").to_owned())
    };
    let with = |line: &str| good.replacen('\n', &format!("\n{line}\n"), 1);
    let cases = [
        (with("{Pending"), 2, "it is not JSON"),
        (with(r#"{"deleted": "a", "uid": 1}"#), 2, "it is not a line of a log"),
        (with(r#"{"row": null}"#), 2, "it does not contain exactly one record"),
        (with(r#"{"rows": [{"state": "Pending"}]}"#), 2, "it seems to have a record"),
        (with(r#"{"row": {"name": "a", "state": "Paid"}}"#), 2, "it is not a row of LoomAgent"),
        (with(r#"{"row": {"number": 1}}"#), 2, "name: missing key (unknown key `number`)"),
        (with(r#"{"entity": "Door", "row": {}}"#), 2, "no entity is called `Door`: there is LoomAgent"),
        (with(r#"{"deleted": 7}"#), 2, "it is not an identity of LoomAgent"),
        (with(r#"{"command": {"RecordChek": {}}}"#), 2, "did you mean `RecordCheck`?"),
        (
            with(
                r#"{"command": {"DeleteLoomAgent": {"name": "z"}}, "reply": {"command": "RecordCheck", "outcome": "unknown"}}"#,
            ),
            2,
            "the command is `DeleteLoomAgent`, and the reply belongs to `RecordCheck`",
        ),
        (with(&format!(r#"{{"deleted": "{}"}}"#, "x".repeat(1 << 20))), 2, "longer than 1048576 bytes"),
        (good[..good.len() - 20].to_owned(), 4, "the log ends in the middle of a line"),
    ];
    for (text, line, words) in cases {
        let (found, problem) = problem(&text);
        assert_eq!(found, line, "{problem}");
        assert!(problem.contains(words), "`{words}` is missing in: {problem}");
    }
    // A line that is too long counts as one line, whatever follows it.
    let long = format!("{}\n{{x\n", "x".repeat((1 << 20) + 7));
    let (_, report) = traced(&[], &long.repeat(2));
    let places: Vec<_> = report["unreadable"].as_array().expect("a list").iter().map(|it| &it["line"]).collect();
    assert_eq!((report["lines"].as_u64(), places), (Some(4), vec![&1.into(), &2.into(), &3.into(), &4.into()]));
    let Ran { out, .. } = run_with(&["trace", "loom_agent", "-"], &with("{x"));
    assert!(out.contains(": incomplete: some lines could not be checked, and the others are explained\n"), "{out}");
    // A contradiction decides the exit code even if other lines are unreadable.
    assert_eq!(traced(&[], &format!("{{x\n{}", log("lost_update.bad"))).1["unexplained"]["line"], 5);
}

#[test]
fn a_clock_does_not_go_back() {
    let at = |text: &str, times: [&str; 2]| -> String {
        let lines = text.lines().zip(times);
        lines.map(|(line, time)| line.replacen('{', &format!("{{\"at\": \"{time}\", "), 1) + "\n").collect()
    };
    let good = log("running_with_exit_code_1.good");
    assert_eq!(traced(&[], &at(&good, ["2026-01-01T00:00:00Z", "2026-01-01T00:00:00Z"])).0, 0);
    let back = at(&good, ["2026-01-01T00:00:00Z", "2025-12-31T23:59:59Z"]);
    let (exit, report) = traced(&[], &back);
    assert_eq!((exit, &report["unreadable"][0]["line"]), (4, &2.into()));
    assert!(report["unreadable"][0]["problem"].as_str().is_some_and(|words| words.contains("is earlier than")));
    assert_eq!(traced(&["--reordered", "1"], &back).0, 0);
    let no_time = at(&good, ["2026-01-01T00:00:00Z", "yesterday"]);
    assert_eq!(traced(&[], &no_time).0, 4);
}

#[test]
fn the_log_of_another_system_is_recognised() {
    let Ran { exit, out, .. } = run(&["trace", "engine/door.life", "traces/lost_update.good.jsonl"]);
    assert_eq!(exit, 2);
    assert!(out.contains("is it the log of another system?"), "{out}");
    assert_eq!(traced(&[], "").0, 5, "an empty log shows nothing");
    let Ran { out, .. } = run_with(&["trace", "loom_agent", "-"], "");
    assert!(out.contains(": the log is empty\n"), "{out}");
    assert_eq!(traced(&[], "\n\n").0, 5);
}

/// An input that no row stores may have had any value, including values that no guard mentions.
#[test]
fn an_input_that_is_not_kept_may_have_been_any() {
    let door = fs::read_to_string(format!("{TESTS}/engine/door.life")).expect("the door");
    let scratch = Scratch::new("trace-not-kept");
    let path = |name: &str, guard: &str| {
        let door = door
            .replace("command TakeOut(number: Int)", "command TakeOut(number: Int, force: Int)")
            .replace("taken_out otherwise   => delete,", &format!("taken_out when {guard} => delete,"))
            .replace("emit DoorGone;", "emit DoorGone;\n        stuck otherwise => keep;")
            .replace("who: {\"ann\", \"ben\"};", "who: {\"ann\", \"ben\"}; force: {0, 5};");
        scratch.file(name, door)
    };
    let log = "{\"row\": {\"number\": 1, \"state\": \"Shut\", \"width\": 1}}\n{\"deleted\": 1}\n";
    let verdict = |path: &str| run_with(&["trace", path, "-"], log);
    let some = verdict(&path("some.life", "input.force > 3 && input.force < 7"));
    assert_eq!((some.exit, some.err.as_str()), (0, ""), "{}", some.out);
    let none = verdict(&path("none.life", "input.force > 3 && input.force < 7 && self.width == 2"));
    assert_eq!((none.exit, none.err.as_str()), (1, ""), "{}", none.out);
}

/// The report on the nearest outcome shows its result for each field: absent if it clears the field, the old value if
/// it does not write it.
#[test]
fn the_nearest_outcome_is_shown_with_its_result() {
    let log = "{\"row\": {\"number\": 1, \"state\": \"Shut\", \"width\": 1}}
        {\"row\": {\"number\": 1, \"state\": \"Open\", \"width\": 1, \"opened_by\": \"ann\"}}
        {\"row\": {\"number\": 1, \"state\": \"Shut\", \"width\": 2, \"opened_by\": \"ann\"}}\n";
    let Ran { out, .. } = run_with(&["trace", "engine/door.life", "-"], log);
    let nearest =
        "Push.shut: it leaves `width` 1, but the log has 2; it leaves `opened_by` absent, but the log has \"ann\"";
    assert!(out.contains(nearest), "{out}");
}

/// One fault is reported once. After an unexplained row, the check continues with that row; after an unexplained
/// command, its row is unknown.
#[test]
fn the_check_continues_after_an_unexplained_row() {
    let skipped = log("completed_from_pending.bad");
    let again = skipped.lines().last().expect("a row");
    let (_, report) = traced(&[], &format!("{skipped}{again}\n"));
    assert_eq!((&report["unexplained"]["line"], &report["further"]), (&2.into(), &0.into()));
    let (_, report) = traced(&[], &format!("{skipped}{}", skipped.replace("\"a\"", "\"b\"")));
    assert_eq!(report["further"], 1, "another row");
    assert_eq!(report["further_unexplained"][0]["row"], "\"b\"");
    let Ran { out, .. } =
        run_with(&["trace", "loom_agent", "-"], &format!("{skipped}{}", skipped.replace("\"a\"", "\"b\"")));
    assert!(out.ends_with(", 2 unexplained\n") && out.contains("2 of 2 rows deviate, in 2 lines, of 1 kind"), "{out}");
    let refused = log("refused_with_exit_code_0.good");
    let refused = refused.lines().last().expect("a row");
    let (_, report) = traced(&[], &format!("{}{refused}\n", log("checked_twice.bad")));
    assert_eq!((&report["unexplained"]["line"], &report["further"]), (&3.into(), &0.into()));
}

#[test]
fn only_the_first_unreadable_lines_are_listed() {
    let good = log("lost_update.good");
    let (exit, report) = traced(&[], &format!("{good}{}", "{x\n".repeat(23)));
    let listed = report["unreadable"].as_array().expect("a list");
    assert_eq!((exit, listed.len(), &report["further_unreadable"]), (4, 20, &3.into()));
    let Ran { out, .. } = run_with(&["trace", "loom_agent", "-"], &format!("{good}{}", "{x\n".repeat(21)));
    assert!(out.contains("    and 20 lines like it"), "{out}");
}
