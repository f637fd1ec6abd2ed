//! The command `selvedge` and files: unreadable inputs, and outputs.

use super::cli::{assert_refused, run, selvedge};
use super::support::{DOOR, changed};
use selvedge_tests::{Ran, Scratch};
use serde_json::Value;
use std::fs;

#[test]
fn unreadable_files_are_reported() {
    let scratch = Scratch::new("unreadable");
    let latin = scratch.file("latin.life", b"context caf\xe9 {}");
    let rust = scratch.file("empty.rs", "fn main() {}");
    let twice = scratch.file("twice.rs", "lifecycle! {} lifecycle! {}");
    let here = scratch.path("");
    for command in ["check", "lint", "doc", "graph"] {
        assert_refused(&[command, &scratch.path("missing.life")], 2, &["cannot read", "missing.life"]);
        assert_refused(&[command, &here], 2, &["cannot read"]);
        assert_refused(&[command, &latin], 2, &["latin.life", "not UTF-8", "column 12"]);
        assert_refused(&[command, &rust], 2, &["contains no `lifecycle!"]);
        assert_refused(&[command, &twice], 2, &["contains 2 declarations"]);
        assert_refused(&[command, ""], 2, &["no system is called"]);
    }
}

#[test]
fn errors_of_declarations_have_a_position() {
    let scratch = Scratch::new("mistakes");
    let mistakes: [(&str, String, &[&str]); 9] = [
        ("empty.life", String::new(), &["empty.life:1:1"]),
        ("blank.life", "// nothing\n\n".to_owned(), &["error[syntax]", "blank.life:"]),
        ("bracket.life", "context a {".to_owned(), &["error[syntax]", "bracket.life:1:11"]),
        ("quote.life", "context a {\n    \"ä".to_owned(), &["error[syntax]", "quote.life:2:5"]),
        ("bytes.life", "context \u{1}".to_owned(), &["error[syntax]", "bytes.life:1:9"]),
        ("deep.life", "(".repeat(100_000) + &")".repeat(100_000), &["error[nesting_too_deep]", "deep.life:1:129"]),
        (
            "name.life",
            changed(DOOR, "=> move wall,", "=> move wal,"),
            &["error[unknown_name]", "name.life:40:", "`wall`"],
        ),
        (
            "domain.life",
            changed(DOOR, "bound one { Door: 1; width: {1, 2};", "bound one { Door: 1; width: {};"),
            &["error[bad_bound]", "domain.life:52:", "empty"],
        ),
        (
            "two.life",
            changed(&changed(DOOR, "=> move wall,", "=> move wal,"), "emit DoorGone", "emit DoorGon"),
            &["2 errors", "two.life:40:", "two.life:45:"],
        ),
    ];
    for (name, text, words) in &mistakes {
        let file = scratch.file(name, text);
        for command in ["check", "lint", "doc", "graph"] {
            assert_refused(&[command, &file], 3, words);
        }
    }
}

/// `lint` reads every target and reports every error before it selects the exit code.
#[test]
fn lint_reports_the_errors_of_all_targets() {
    let scratch = Scratch::new("lint");
    let bad = scratch.file("bad.life", "context a { entity }");
    let missing = scratch.path("missing.life");
    let Ran { exit, out, err } = run(&["lint", &bad, "loom_agent", &missing]);
    assert_eq!(exit, 2);
    assert!(err.contains("bad.life:1:") && err.contains("cannot read"), "{err}");
    assert!(out.contains("loom_agent.rs: 1 entity, 29 types"), "{out}");
}

#[test]
fn reports_are_written_whole() {
    let scratch = Scratch::new("reports");
    let (json, text) = (scratch.file("report.json", "the previous content"), scratch.path("report.txt"));
    let arguments = ["check", "loom_agent", "--bound", "s", "--color", "always"];
    let reports = ["--report", &format!("json={json}"), "--report", &format!("text={text}")];
    let Ran { exit, out, .. } = run(&[&arguments[..], &reports[..]].concat());
    assert_eq!(exit, 0);
    let report: Value = serde_json::from_str(&fs::read_to_string(&json).expect("a report")).expect("one object");
    assert_eq!(report["systems"][0]["worlds"], 227);
    let plain = fs::read_to_string(&text).expect("a report");
    assert!(plain.starts_with("loom.resource, bound s: holds (3 left out)\n") && !plain.contains('\u{1b}'), "{plain}");
    assert!(out.contains('\u{1b}'));
    assert_eq!(scratch.names(), ["report.json", "report.txt"]);
}

#[test]
fn reports_are_written_where_a_rule_is_broken() {
    let scratch = Scratch::new("broken");
    let rule = "never r: some door in Door: door in Open;";
    let door = scratch.file("door.life", DOOR.replace("// More rules come here.", rule));
    let json = scratch.path("report.json");
    assert_eq!(run(&["check", &door, "--report", &format!("json={json}")]).exit, 1);
    let report: Value = serde_json::from_str(&fs::read_to_string(&json).expect("a report")).expect("one object");
    let rules = report["systems"][0]["rules"].as_array().expect("the rules");
    let broken = rules.iter().find(|rule| rule["name"] == "r").expect("the rule");
    assert_eq!((&broken["verdict"], broken["path"].as_array().map(Vec::len)), (&Value::from("violated"), Some(2)));
}

#[test]
fn a_failed_output_leaves_no_file() {
    let scratch = Scratch::new("unwritable");
    let nowhere = scratch.path("no/such/place.json");
    assert_refused(
        &["check", "--report", &format!("json={nowhere}")],
        2,
        &["cannot write", "place.json", "no directory"],
    );
    assert_refused(&["check", "--report", &format!("json={}", scratch.path(""))], 2, &["is not a file"]);
    assert_refused(&["check", "--report", "json="], 2, &["is not a file"]);
    assert_refused(&["check", "--report", "report.json"], 2, &["does not name a file", "FORMAT=PATH"]);
    assert_refused(&["check", "--report", "yaml=report.yaml"], 2, &["no format", "text, json"]);
    assert_refused(&["doc", "loom_agent", "--output", &nowhere], 2, &["cannot write"]);
    assert_eq!(scratch.names(), [""; 0]);
}

#[test]
fn documents_are_written_where_they_are_wanted() {
    let scratch = Scratch::new("documents");
    let (page, picture) = (scratch.path("page.md"), scratch.path("picture.svg"));
    for (arguments, file) in
        [(&["doc", "loom_agent"][..], &page), (&["graph", "loom_agent", "--format", "svg"], &picture)]
    {
        let Ran { exit, out, .. } = run(&[arguments, &["--output", file]].concat());
        assert_eq!((exit, out.as_str()), (0, ""));
        assert_eq!(fs::read_to_string(file).expect("a document"), run(arguments).out);
    }
}

/// An output follows symbolic links, and never replaces a device.
#[cfg(unix)]
#[test]
fn links_are_followed_and_devices_kept() {
    use std::os::unix::fs::{FileTypeExt, symlink};
    let scratch = Scratch::new("links");
    let real = scratch.file("real.json", "");
    symlink(&real, scratch.path("link.json")).expect("a link");
    let link = format!("json={}", scratch.path("link.json"));
    assert_eq!(run(&["check", "loom_agent", "--bound", "s", "--report", &link, "--report", "json=/dev/null"]).exit, 0);
    assert!(fs::symlink_metadata(scratch.path("link.json")).expect("the link").file_type().is_symlink());
    assert!(fs::read_to_string(&real).expect("a report").starts_with('{'));
    assert!(fs::metadata("/dev/null").expect("the device").file_type().is_char_device());
}

#[cfg(unix)]
#[test]
fn a_link_to_a_missing_file_is_not_replaced() {
    let scratch = Scratch::new("dangling-links");
    for (link, target, exit) in [("new", "new.dot", 0), ("lost", "missing/lost.dot", 2), ("loop", "loop", 2)] {
        let link = scratch.path(link);
        std::os::unix::fs::symlink(target, &link).expect("a link");
        assert_eq!(run(&["graph", "loom_agent", "--output", &link]).exit, exit, "{target}");
        assert!(fs::symlink_metadata(&link).expect("the link").is_symlink(), "{target}");
    }
    assert_eq!(scratch.read("new.dot"), run(&["graph", "loom_agent"]).out);
}

/// If stdout is full, the report was not delivered, so the exit code is an error.
#[cfg(target_os = "linux")]
#[test]
fn a_full_disk_is_no_success() {
    let full = fs::OpenOptions::new().write(true).open("/dev/full").expect("the device");
    let output = selvedge(&["check", "loom_agent", "--bound", "s"]).stdout(full).output().expect("the command runs");
    assert_eq!(output.status.code(), Some(2));
    assert!(String::from_utf8_lossy(&output.stderr).contains("cannot write to stdout"));
}

/// If one output file cannot be written, stdout and the other files are still complete.
#[cfg(target_os = "linux")]
#[test]
fn a_failed_output_does_not_affect_others() {
    let scratch = Scratch::new("one-full");
    let json = format!("json={}", scratch.path("report.json"));
    let Ran { exit, out, err } =
        run(&["check", "loom_agent", "--bound", "s", "--report", "text=/dev/full", "--report", &json]);
    assert_eq!(exit, 2);
    assert!(out.starts_with("loom.resource, bound s: holds (3 left out)\n"), "{out}");
    assert!(err.contains("cannot write `/dev/full`"), "{err}");
    assert_eq!(scratch.names(), ["report.json"]);
}
