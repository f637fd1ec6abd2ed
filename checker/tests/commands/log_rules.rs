//! `selvedge trace` never passes what it has not examined, and accuses nobody of what it could not read.

use super::log_cases::assert_exit;
use super::support::{Scratch, run_in, selvedge};
use serde_json::{Value, json};
use std::io::{self, BufRead, BufReader, Write};
use std::process::Stdio;

const HOTEL: &str = "context min.hotel {
    newtype Guests(Int in 0..=9);
    entity Room { key room: Int; beds: Guests; states initial final Ready; }
    entity Stay { key stay: Int; room: ref Room; code: Int; guests: Guests; left_at: Timestamp?; states initial final Here; }
    command Build(room: Int, beds: Guests) on Room[room] { built when absent => create, set { beds }; razed otherwise => delete; }
    command Arrive(stay: Int, room: ref Room, code: Int, guests: Guests) on Stay[stay] {
        arrived when absent => create, set { room, code, guests }; left otherwise => delete;
    }
    command Leave(stay: Int, left_at: Timestamp) on Stay[stay] {
        unknown when absent => keep; noted when self.left_at is none => set { left_at }; stays otherwise => keep;
    }
    RULE;
}";

const UNIQUE: &str = "always wanted: unique(s.code for s in Stay)";
const FITS: &str = "always wanted: all r in Room: sum(s.guests for s in Stay: s.room == r.room) <= r.beds";

fn hotel(rule: &str) -> String {
    HOTEL.replace("RULE", rule)
}

/// The same, with a step that changes two rows.
fn hotel_with_also(rule: &str, change: &str) -> String {
    let also = format!("also each r in Room: r.room == input.room {{ {change} }}; left");
    hotel(rule).replace("; left otherwise", &format!(", {also} otherwise"))
}

fn room(key: usize, beds: usize) -> String {
    json!({ "entity": "Room", "row": { "room": key, "beds": beds, "state": "Ready" } }).to_string()
}

fn stay(key: usize, room: usize, code: usize) -> String {
    json!({ "entity": "Stay", "row": { "stay": key, "room": room, "code": code, "guests": 1, "state": "Here" } })
        .to_string()
}

fn gone(entity: &str, key: usize) -> String {
    json!({ "entity": entity, "deleted": key }).to_string()
}

/// The finding for the rule `wanted` in the JSON report.
#[track_caller]
fn finding(declaration: &str, lines: &[&str], options: &[&str], exit: i32) -> String {
    let report = assert_exit(declaration, lines, &[options, &["--format", "json"]].concat(), exit);
    let report: Value = serde_json::from_str(&report).expect("one object");
    assert_eq!(report["checklist"][1]["subject"], "rule `wanted`");
    report["checklist"][1]["finding"].as_str().expect("a finding").to_owned()
}

/// With 8,000 rows, each of these rules would run out of its budget if it read all rows at each line.
#[test]
fn rules_over_several_rows_are_evaluated_at_every_line_of_a_long_log() {
    let rules = [
        UNIQUE,
        "always pairs: all a in Stay: all b in Stay: a.stay == b.stay || a.code != b.code",
        "always fits: all r in Room: sum(s.guests for s in Stay: s.room == r.room) <= r.beds",
        "never homeless: some s in Stay: Room[s.room] is none",
    ];
    let rows: Vec<_> = (1..=4_000).flat_map(|key| [room(key, 1), stay(key, key, key)]).collect();
    let faults = [stay(0, 7, 9), gone("Stay", 0), gone("Room", 3), room(3, 1)];
    let out = assert_exit(&hotel(&rules.join(";")), &[&rows.join("\n"), &faults.join("\n")], &[], 1);
    for (line, rule) in [(8_001, "wanted"), (8_001, "pairs"), (8_001, "fits"), (8_003, "homeless")] {
        assert!(out.contains(&format!("line {line} breaks the rule `{rule}`")), "{out}");
    }
    assert!(!out.contains("not e"), "{out}");
}

#[test]
fn a_rule_that_reads_too_many_rows_is_named_and_evaluated_on_the_last_rows() {
    let declaration = hotel("always wanted: all a in Stay: some b in Stay: b.code < a.code || a.code == 1");
    let rows = (1..=500).map(|key| stay(key, 1, key)).collect::<Vec<_>>().join("\n");
    let out = assert_exit(&declaration, &[&rows], &[], 4);
    assert!(out.contains(": incomplete: every line is explained; of 2 checks, 1 incomplete\n"), "{out}");
    assert!(out.contains("incomplete: rule `wanted`: line "), "{out}");
    assert_eq!(finding(&declaration, &[&rows, &stay(501, 1, 0)], &[], 1), "refuted");
}

#[test]
fn no_option_hides_a_rule_that_the_rows_break() {
    let declaration = hotel(UNIQUE);
    let twice = [&*stay(1, 1, 5), &stay(2, 1, 5)];
    let once = [&*stay(1, 1, 5), &stay(2, 1, 6)];
    for (options, exit, kept) in [
        (&[][..], 1, "established"),
        (&["--reordered", "2"], 1, "established"),
        (&["--midway"], 1, "left_out"),
        (&["--midway", "--reordered", "1"], 1, "left_out"),
        (&["--gaps"], 4, "left_out"),
        (&["--coalesced", "2"], 4, "left_out"),
    ] {
        assert_eq!(finding(&declaration, &twice, options, exit), if exit == 1 { "refuted" } else { "not_examined" });
        assert_eq!(finding(&declaration, &once, options, 0), kept);
    }
    let out = assert_exit(&declaration, &once, &["--gaps"], 0);
    assert!(out.contains("every line is explained\n  left out: rule `wanted`: "), "{out}");
}

#[test]
fn reordered_lines_pass_only_in_an_order_that_keeps_the_rules() {
    let declaration = hotel(UNIQUE);
    let early = [&*stay(1, 1, 5), &stay(2, 1, 5), &gone("Stay", 1)];
    assert_exit(&declaration, &early, &[], 1);
    assert_exit(&declaration, &early, &["--reordered", "1"], 0);
    let many = (10..300).map(|key| stay(key, 1, key)).collect::<Vec<_>>().join("\n");
    assert_exit(&declaration, &[&many], &["--reordered", "1"], 0);
    assert_exit(&declaration, &[&many, early[0], early[1]], &["--reordered", "1"], 1);
    assert_exit(&declaration, &[&many, early[0], early[1], early[2]], &["--reordered", "1"], 4);
    let either =
        hotel("never one: Room[1] is some && Room[2] is none; never other: Room[2] is some && Room[1] is none");
    assert_exit(&either, &[&room(1, 1), &room(2, 1)], &["--reordered", "1"], 4);
}

#[test]
fn rows_that_are_first_seen_midway_are_judged_although_a_step_changes_several() {
    let unrelated = hotel_with_also(UNIQUE, "set { beds = input.guests }");
    let twice = [&*room(1, 1), &stay(1, 1, 5), &stay(2, 1, 5)];
    assert_eq!(finding(&unrelated, &twice, &["--midway"], 1), "refuted");
    assert_exit(&unrelated, &[twice[0], twice[1], twice[2], &gone("Stay", 2)], &["--midway"], 1);
    // The line of the room may still come, and give it more beds.
    assert_eq!(finding(&hotel_with_also(FITS, "set { beds = 9 }"), &twice, &["--midway"], 4), "not_examined");
    assert_exit(
        &hotel_with_also(FITS, "set { beds = 9 }"),
        &[twice[0], twice[1], twice[2], &room(1, 9)],
        &["--midway"],
        0,
    );
    // Unknown rows cannot lower a sum of numbers that are never negative.
    assert_eq!(finding(&hotel(FITS), &twice, &["--midway"], 1), "refuted");
}

#[test]
fn a_key_in_another_spelling_is_read_or_reported() {
    let declaration = hotel("never wanted: some s in Stay: s.left_at is some");
    let first = stay(1, 1, 1);
    let with = |members: &str| first.replace("\"code\"", &format!("{members},\"code\""));
    let at = |key: &str| format!(r#""{key}":"2026-03-04T10:00:00Z""#);
    for key in ["leftAt", "LEFT_AT", "left-at", "Left At"] {
        let out = assert_exit(&declaration, &[&first, &with(&at(key))], &[], 1);
        assert!(out.contains(&format!("`{key}` read as `left_at`")), "{out}");
    }
    for members in [at("lfet_at"), at("leftAtt"), format!("{},\"left_at\":null", at("leftAt"))] {
        assert!(assert_exit(&declaration, &[&first, &with(&members)], &[], 4).contains("`left_at`"));
    }
    assert_exit(&declaration, &[&with(&format!("{},\"left_at\":null", at("lift_at")))], &[], 0);
    let wide: Vec<_> = (0..25).map(|column| format!("\"z{column}\":0")).collect();
    assert!(assert_exit(&declaration, &[&with(&wide.join(","))], &[], 0).contains(" and 5 more"));
}

#[test]
fn a_reply_under_another_key_is_read_or_reported() {
    let declaration = hotel(UNIQUE);
    let command = r#"{"command":{"Build":{"room":1,"beds":2}}}"#;
    let with =
        |key: &str| command.replace("}}}", &format!(r#"}}}},"{key}":{{"command":"Build","outcome":"razed"}}}}"#));
    assert_exit(&declaration, &[&with("Reply")], &[], 1);
    assert!(assert_exit(&declaration, &[&with("answer")], &[], 1).contains("`answer` read as `reply`"));
    assert_exit(&declaration, &[command, &with("answer").replace("razed", "fine")], &[], 4);
    assert!(assert_exit(&declaration, &[command], &[], 0).contains("left out: the replies: no command has a `reply`"));
}

#[test]
fn an_unreadable_line_accuses_nobody() {
    let declaration = hotel(UNIQUE);
    let build = |room: u8, outcome: &str| {
        json!({ "command": { "Build": { "room": room, "beds": 2 } }, "reply": { "command": "Build", "outcome": outcome } })
            .to_string()
    };
    let bad_value = build(1, "built").replace("\"beds\":2", "\"beds\":\"two\"");
    for unreadable in [&bad_value, &format!("\0\0{}", &build(1, "built")[20..]), &build(1, "built")[..30]] {
        for options in [&[][..], &["--reordered", "1"]] {
            let out = assert_exit(&declaration, &[&build(2, "built"), unreadable, &build(1, "razed")], options, 4);
            assert!(out.lines().nth(1).is_some_and(|line| line.starts_with("  line 2: ")), "{out}");
        }
    }
    // Other rows stay known, and so does this one after its next line.
    assert_exit(&declaration, &[&bad_value, &build(2, "razed")], &[], 1);
    assert_exit(&declaration, &[&bad_value, &build(1, "razed"), &build(1, "razed")], &[], 1);
    assert_exit(&declaration, &[&stay(1, 1, 5), &gone("Stay", 1)[..25], &stay(2, 1, 5)], &[], 4);
}

/// The pipe stays open, so only the signal ends the check.
#[test]
fn a_signal_ends_the_check_with_a_partial_report() -> io::Result<()> {
    let scratch = Scratch::new("trace-signal");
    scratch.file("hotel.life", hotel(&format!("{UNIQUE};\n/// A room.\n hazard built: some r in Room: r.beds == 1")));
    for signal in ["INT", "TERM"] {
        let mut command = selvedge(scratch.directory(), &["trace", "hotel.life", "-", "--follow", "--format", "json"]);
        let mut child = command.stdin(Stdio::piped()).stdout(Stdio::piped()).stderr(Stdio::piped()).spawn()?;
        let mut log = child.stdin.take().expect("a pipe");
        writeln!(log, "{}", room(1, 1))?;
        let mut findings = BufReader::new(child.stderr.take().expect("a pipe")).lines();
        assert_eq!(findings.next().transpose()?.as_deref(), Some("line 1 meets the hazard `built`"));
        selvedge_tests::send_signal(&child, signal);
        let ended = child.wait_with_output()?;
        let report: Value = serde_json::from_slice(&ended.stdout)?;
        assert_eq!((ended.status.code(), &report["verdict"]), (Some(130), &json!("incomplete")));
        assert_eq!(report["checklist"][1]["cause"], "interrupted after line 1");
    }
    Ok(())
}

/// The log is longer than all buffers, so the reading has begun when the writing ends.
#[test]
fn a_signal_names_no_line_as_checked_while_all_are_held_back() -> io::Result<()> {
    let scratch = Scratch::new("trace-signal-held");
    scratch.file("hotel.life", hotel(UNIQUE));
    for option in ["--sort", "--newest-first"] {
        let mut command = selvedge(scratch.directory(), &["trace", "hotel.life", "-", option]);
        let mut child = command.stdin(Stdio::piped()).stdout(Stdio::piped()).spawn()?;
        let mut log = child.stdin.take().expect("a pipe");
        write!(log, "{}", (room(1, 1) + "\n").repeat(20_000))?;
        selvedge_tests::send_signal(&child, "TERM");

        let ended = child.wait_with_output()?;
        let out = String::from_utf8_lossy(&ended.stdout);
        assert_eq!(ended.status.code(), Some(130), "{option}: {out}");
        assert!(out.contains("interrupted before all lines were checked"), "{option}: {out}");
    }
    Ok(())
}

/// The log is longer than all buffers, so the check has begun when the writing ends. Its last line is cut.
#[test]
fn a_signal_ends_the_check_of_an_agent_with_a_partial_report() -> io::Result<()> {
    let scratch = Scratch::new("trace-agent-signal");
    let life = include_str!("../../../tests/stored/samples/format-2/reconcile-trace.jsonl");
    let mut command = selvedge(scratch.directory(), &["trace", "reconcile", "-", "--format", "json"]);
    let mut child = command.stdin(Stdio::piped()).stdout(Stdio::piped()).spawn()?;
    let mut log = child.stdin.take().expect("a pipe");
    write!(log, "{}{}", life.repeat(100), &life[..9])?;
    selvedge_tests::send_signal(&child, "TERM");
    let ended = child.wait_with_output()?;
    let report: Value = serde_json::from_slice(&ended.stdout)?;
    assert_eq!((ended.status.code(), &report["verdict"]), (Some(130), &json!("incomplete")));
    assert!(report["rounds"].as_u64() > Some(0) && report["interrupted"] == true, "{report}");
    Ok(())
}

/// The options come from `--help`, so a new one is tested too.
#[test]
fn the_check_of_an_agent_refuses_the_options_of_other_logs() {
    let scratch = Scratch::new("trace-agent-options");
    scratch.file("log", include_str!("../../../tests/stored/samples/format-2/reconcile-trace.jsonl"));
    let trace = |options: &[&str]| run_in(scratch.directory(), &[&["trace", "reconcile", "log"], options].concat());
    let plain = trace(&[]);
    assert_eq!(plain.err, "");

    let help = trace(&["--help"]).out;
    let mut tested = 0;
    for line in help.lines().map(str::trim).filter(|line| line.starts_with("--")) {
        let (option, placeholder) = line.split_once(' ').unwrap_or((line, ""));
        let value: &[&str] = match (option, placeholder) {
            ("--color" | "--format" | "--report", _) => continue,
            (_, "") => &[],
            ("--ties", _) => &["ordered"],
            ("--date-order", _) => &["dmy"],
            (_, "<PATTERN>") => &["%F"],
            (_, "<ZONE>") => &["UTC"],
            (_, "<DURATION>") => &["1s"],
            (_, "<STEPS>" | "<LINES>") => &["1"],
            _ => &["a=b"],
        };
        let ran = trace(&[&[option], value].concat());
        assert!(ran.exit == 2 && ran.err.contains("takes no option but `--format`"), "{option}: {}", ran.err);
        tested += 1;
    }
    assert!(tested >= 17, "{help}");
}

/// A stay cannot begin with `left_at`, so only a row that existed before the log can have it in its first line.
#[test]
fn a_deleted_row_stays_absent_under_every_option() {
    let declaration = hotel(UNIQUE);
    let left = stay(1, 1, 5).replace(r#""guests""#, r#""left_at":"2026-01-01T00:00:00Z","guests""#);
    let others = [room(1, 1), room(2, 1), room(3, 1)];
    let deleted = gone("Stay", 1);
    let lines = [&*deleted, &others[0], &others[1], &others[2], &left];
    for options in [&["--midway"][..], &["--midway", "--reordered", "1"], &["--midway", "--reordered", "2"]] {
        assert_exit(&declaration, &lines, options, 1);
        assert_exit(&declaration, &lines[1..], options, 0);
    }
}
