//! `selvedge diff`: each kind of change, with its witness and its exit code.

use crate::commands::support::{Ran, Scratch, TESTS, run, run_in, transcript};
use selvedge_tests::need;
use serde_json::Value as Json;
use std::fs;
use std::process::Command;

/// Compares the door declaration with a copy in which one part was changed. The part must occur exactly once.
fn changes(from: &str, to: &str) -> (i32, Vec<Json>) {
    let door = fs::read_to_string(format!("{TESTS}/engine/door.life")).expect("the door");
    assert_eq!(door.matches(from).count(), 1, "`{from}`");
    let scratch = Scratch::new("diff");
    scratch.file("old.life", &door);
    scratch.file("new.life", door.replace(from, to));
    let Ran { exit, out, err } = run_in(scratch.directory(), &["diff", "old.life", "new.life", "--format", "json"]);
    assert_eq!(err, "", "{from} -> {to}");
    let report: Json = serde_json::from_str(&out).expect("one object");
    (exit, report["changes"].as_array().expect("a list").clone())
}

#[track_caller]
fn assert_change(from: &str, to: &str, breaking: bool, concern: &str, what: &str) -> Option<String> {
    let (exit, changes) = changes(from, to);
    let found = changes.iter().find(|change| change["what"].as_str().is_some_and(|words| words.contains(what)));
    let found = found.unwrap_or_else(|| panic!("`{what}` is missing in {changes:#?}"));
    assert_eq!((&found["breaking"], &found["concern"]), (&breaking.into(), &concern.into()), "{found}");
    assert_eq!(exit == 1, changes.iter().any(|change| change["breaking"] == true), "{changes:#?}");
    found["witness"].as_str().map(str::to_owned)
}

#[test]
fn equal_declarations_have_no_differences() {
    let Ran { exit, out, .. } = run(&["diff", "engine/door.life", "engine/door.life"]);
    assert_eq!((exit, out.as_str()), (0, "engine/door.life -> engine/door.life: no change for clients\n"));
    // Comments, white space and bounds are irrelevant to clients.
    assert_eq!(
        changes("bound one { Door: 1; width: {1, 2};", "bound one { Door: 1; width: {1};  /* less */"),
        (0, vec![])
    );
}

#[test]
fn only_an_old_version_may_have_a_removed_attribute() {
    let machine = "machine Lamp { states initial Off, final On; press: Off -> On; }";
    let scratch = Scratch::new("removed_attribute");
    scratch.file("old.life", format!("#[no_bare_moves] {machine}"));
    scratch.file("new.life", machine);

    assert_eq!(run_in(scratch.directory(), &["diff", "old.life", "new.life"]).exit, 0);
    let refused = run_in(scratch.directory(), &["lint", "old.life"]);
    assert!(
        refused.exit == 3 && refused.text().contains("`allow`, `derive`, `sealed`, `standalone` or"),
        "{}",
        refused.text()
    );
}

#[test]
fn wire_changes_are_reported_with_an_example() {
    need!(Z3);
    let hang = "command Hang(number: Int, width: Int)";
    let witness = assert_change(
        hang,
        "command Hang(number: Int, width: Int, who: String)",
        true,
        "wire",
        "the input of `Hang` lacks `who`",
    );
    assert_eq!(witness.as_deref(), Some("{}"));
    assert_change(
        hang,
        "command Hang(number: Int, width: Int, who: String?)",
        false,
        "wire",
        "the input of `Hang` may omit `who`",
    );
    let witness = assert_change(
        "width: Int;\n        opened_by",
        "width: Int as \"wide\";\n        opened_by",
        true,
        "wire",
        "a stored row of `Door` contains `width`, which its reader does not know",
    );
    assert!(witness.is_some_and(|witness| witness.starts_with("{\"width\":")));
    assert_change(
        "event DoorShut { number: Int }",
        "event DoorShut { number: Int, width: Int }",
        true,
        "wire",
        "the event `DoorShut` contains `width`, which its reader does not know",
    );
    let witness = assert_change(
        "already_bricked when",
        "was_bricked when",
        true,
        "wire",
        "`BrickUp` has the new outcome `was-bricked`",
    );
    assert_eq!(witness.as_deref(), Some(r#"{"command":"BrickUp","outcome":"was-bricked"}"#));
    // A renamed outcome is also a change of behaviour.
    assert_change("already_bricked when", "was_bricked when", true, "behaviour", "`BrickUp` in Bricked");
    assert_change(
        "command TakeOut(number: Int)",
        "command Remove(number: Int)",
        true,
        "wire",
        "the command `TakeOut` is removed",
    );
}

#[test]
fn changed_behaviour_is_reported_with_a_step() {
    need!(Z3);
    let witness = assert_change(
        "bricked when elsewhere => reject",
        "bricked when elsewhere || self.width == 7 => reject",
        true,
        "behaviour",
        "`Push` in Shut",
    );
    let witness: Json = serde_json::from_str(&witness.expect("a step")).expect("an object");
    assert_eq!((&witness["row"]["state"], &witness["row"]["width"]), (&"Shut".into(), &7.into()), "at the boundary");
    assert_eq!((&witness["old"]["outcome"], &witness["new"]["outcome"]), (&"opened".into(), &"bricked".into()));
}

/// An outcome that rejects from now on breaks clients. So does one that accepts from now on under the same name,
/// because it no longer reports an error.
#[test]
fn added_and_removed_rejections_break_clients() {
    need!(Z3);
    let door = fs::read_to_string(format!("{TESTS}/engine/door.life")).expect("the door");
    let (keeps, rejects) =
        ("already_bricked when in Bricked => keep;", "already_bricked when in Bricked => reject DoorIsBricked;");
    assert_eq!(door.matches(keeps).count(), 1);
    let scratch = Scratch::new("diff-rejects");
    scratch.file("keeps.life", &door);
    scratch.file("rejects.life", door.replace(keeps, rejects));
    for (old, new) in [("keeps.life", "rejects.life"), ("rejects.life", "keeps.life")] {
        let Ran { exit, out, .. } = run_in(scratch.directory(), &["diff", old, new]);
        assert_eq!(exit, 1, "{out}");
        assert!(out.contains("breaking    behaviour  `BrickUp` in Bricked"), "{out}");
    }
}

/// A guard that reads other rows, before and after one more state was admitted.
const OPENED: [&str; 2] = [
    "opened  when absent && Version[input.version] in {Active}",
    "opened  when absent && Version[input.version] in {Active, Retired}",
];

/// If rows are related, the example shows all rows.
#[test]
fn commands_on_related_rows_are_compared() {
    need!(Z3);
    let roll = fs::read_to_string(format!("{TESTS}/engine/roll.life")).expect("the rollout");
    assert_eq!(roll.matches(OPENED[0]).count(), 1);
    let scratch = Scratch::new("diff-related");
    scratch.file("old.life", &roll);
    scratch.file("new.life", roll.replace(OPENED[0], OPENED[1]));
    let Ran { exit, out, .. } = run_in(scratch.directory(), &["diff", "old.life", "new.life"]);
    assert_eq!(exit, 0, "{out}");
    assert!(out.contains("`Open` where absent: the outcome was \"refused\" and is now \"opened\""), "{out}");
    assert!(out.contains(r#"{"entity":"Version","row":{"state":"Retired","#), "{out}");

    // If a step changes another row differently, the example shows that row separately.
    scratch.file("new.life", roll.replace("{ move retire, clear { weight } }", "{ move retire }"));
    let Ran { exit, out, .. } = run_in(scratch.directory(), &["diff", "old.life", "new.life"]);
    assert_eq!(exit, 1, "{out}");
    assert!(out.contains("`Switch` in Fresh: \"switched\" changes other rows differently"), "{out}");
    let witness: Json =
        serde_json::from_str(out.lines().rfind(|line| line.ends_with('}')).expect("an example")).expect("an object");
    for (side, has_weight) in [("old", false), ("new", true)] {
        let mut others = witness[side].as_array().expect("the changed rows").iter();
        let retired = others.find(|other| other["row"]["state"] == "Retired").expect("a retired version");
        assert_eq!(retired["row"].get("weight").is_some(), has_weight, "{out}");
    }
}

/// The options reach the comparison, and a command without a proof or an example is undecided in both formats.
#[test]
fn undecided_differences_are_reported() {
    let roll = fs::read_to_string(format!("{TESTS}/engine/roll.life")).expect("the rollout");
    let scratch = Scratch::new("diff-undecided");
    scratch.file("old.life", &roll);
    scratch.file("new.life", roll.replace("c in Live && c.version", "!(c in Cancelled) && c in Live && c.version"));
    let run = |options: &[&str]| run_in(scratch.directory(), &[&["diff", "old.life", "new.life"], options].concat());
    let Ran { exit, out, .. } = run(&["--solver", "missing", "--max-worlds", "50"]);
    assert_eq!(exit, 4, "{out}");
    assert!(out.contains("incomplete (no change found)"), "{out}");
    let line =
        "incomplete  behaviour  the behaviour of `Switch`: no example was found in 50 worlds; cannot run `missing`";
    assert!(out.contains(line), "{out}");
    let Ran { exit, out, .. } = run(&["--timeout", "0", "--format", "json"]);
    let report: Json = serde_json::from_str(&out).expect("one object");
    assert_eq!((exit, &report["undecided"]), (4, &["the behaviour of `Switch`: the time limit was reached"].into()));
}

/// A signal ends a search that would not end otherwise, and the report has what was found until then.
#[test]
fn a_signal_ends_in_a_partial_answer() {
    let door = fs::read_to_string(format!("{TESTS}/engine/door.life")).expect("the door");
    let scratch = Scratch::new("diff-signal");
    scratch.file("old.life", &door);
    scratch.file(
        "new.life",
        door.replace("self.width >= 1", "self.width + 1 >= 2").replace("eventual", "read_your_writes"),
    );
    for signal in ["INT", "TERM"] {
        // `selvedge` starts its solver after it has begun to listen for signals.
        let solver = scratch.file(signal, format!("#!/bin/sh\nkill -{signal} $PPID\n"));
        assert!(Command::new("chmod").arg("+x").arg(&solver).status().expect("chmod runs").success());
        let (solver, endless) = (format!("./{signal}"), u64::MAX.to_string());
        let arguments = ["diff", "old.life", "new.life", "--solver", &solver, "--max-worlds", &endless];
        let Ran { exit, out, .. } = run_in(scratch.directory(), &arguments);
        assert_eq!(exit, 130, "{out}");
        assert!(out.contains("is now current") && out.contains("the rows of the view `Walls`: interrupted"), "{out}");
    }
}

#[test]
fn promises_are_compared() {
    need!(Z3);
    assert_change(
        "fresh read_your_writes;",
        "fresh eventual;",
        true,
        "promise",
        "the view `Doors` is eventually consistent",
    );
    assert_change(
        "fresh eventual;",
        "fresh read_your_writes;",
        false,
        "promise",
        "the view `Walls` is now current as soon",
    );
    assert_change("show { number, width };", "show { number };", true, "promise", "no longer shows `width`");
    assert_change("self.width >= 1 &&", "self.width >= 2 &&", true, "promise", "the view `Walls` has another filter");
    assert_change(
        "// More rules come here.",
        "never r: some door in Door: door.number == 77;",
        false,
        "promise",
        "the rule `r` is new",
    );
    assert_change(
        "never unbricked: step of Door: before in Bricked && after in {Shut, Open};",
        "",
        true,
        "promise",
        "the rule `unbricked` is removed",
    );
    let says = "the rule `open_doors_know_who` has changed";
    let implies = ["implies door.opened_by is some", "implies door.opened_by is none"];
    assert_change(implies[0], implies[1], true, "promise", says);
}

#[test]
fn revisions_of_git_are_read() {
    let scratch = Scratch::new("git");
    let git = |arguments: &[&str]| {
        let command = Command::new("git")
            .args(["-c", "user.name=t", "-c", "user.email=t@example.com", "-c", "commit.gpgsign=false"])
            .args(arguments)
            .current_dir(scratch.directory())
            .output()
            .expect("git runs");
        assert!(command.status.success(), "{}", String::from_utf8_lossy(&command.stderr));
    };
    let door = fs::read_to_string(format!("{TESTS}/engine/door.life")).expect("the door");
    scratch.file("door.life", &door);
    git(&["init", "--quiet"]);
    git(&["add", "."]);
    git(&["commit", "--quiet", "--message", "one"]);
    scratch.file("door.life", door.replace("command TakeOut", "command Remove"));
    let run = |old: &str| run_in(scratch.directory(), &["diff", old, "door.life"]);
    let Ran { exit, out, err } = run("HEAD:door.life");
    assert_eq!((exit, err.as_str()), (1, ""));
    assert!(out.contains("breaking    wire       the command `TakeOut` is removed"), "{out}");
    for (name, words) in [
        ("HEAD:none.life", "git has no `HEAD:none.life`"),
        ("nothing:door.life", "git has no"),
        ("--help:x", "not a git revision"),
    ] {
        // Arguments that start with a dash follow `--`.
        let Ran { exit, out, err } = run_in(scratch.directory(), &["diff", "--", name, "door.life"]);
        assert_eq!((exit, out.as_str()), (2, ""), "{err}");
        assert!(err.contains(words), "`{words}` is missing in {err}");
    }

    scratch.file("door.proof", b"// caf\xe9");
    git(&["add", "door.proof"]);
    git(&["commit", "--quiet", "--message", "two"]);
    let Ran { err, .. } = run("HEAD:door.life");
    assert!(err.contains("`HEAD:door.proof` is not UTF-8"), "{err}");

    scratch.file("broken.life", "context a {");
    assert_eq!(run_in(scratch.directory(), &["diff", "HEAD:door.life", "broken.life"]).exit, 3);
    // An existing file is read as a file, and a single letter before the colon is a drive, not a git revision.
    git(&["tag", "v"]);
    scratch.file("HEAD:door.life", fs::read(scratch.directory().join("door.life")).expect("the door"));
    assert_eq!(run("HEAD:door.life").exit, 0);
    let Ran { exit, err, .. } = run("v:door.life");
    assert!(exit == 2 && !err.contains("git"), "{err}");
}

#[test]
fn the_transcript_is_this() {
    need!(Z3);
    transcript(
        "diff.txt",
        &[
            &["diff", "engine/door.life", "commands/changed_door.life"],
            &["diff", "engine/door.life", "engine/door.life"],
            &["diff", "engine/door.life"],
            &["diff", "none.life", "engine/door.life"],
        ],
    );
}

#[test]
fn a_within_of_resettable_or_impossible_is_a_promise() {
    let lamps = "context lamps {
        entity Lamp { key id: Int; states initial Off, On; move on: Off -> On; move off: On -> Off; resettable; }
        command Push(id: Int) on Lamp[id] {
            added when absent => create;
            crowded when count(l in Lamp) > 9 => impossible;
            lit when in Off => move on;
            dark otherwise => move off;
        }
        bound one { Lamp: 1; }
        bound two { Lamp: 2; }
    }";
    let scratch = Scratch::new("diff-within");
    for (word, subject) in [("resettable", "`resettable` of `Lamp`"), ("impossible", "the rule `Push.crowded`")] {
        let widest_first =
            ["", " within two", " within one"].map(|within| lamps.replace(word, &format!("{word}{within}")));
        for pair in widest_first.windows(2) {
            scratch.file("wide.life", &pair[0]);
            scratch.file("narrow.life", &pair[1]);
            for (old, new, exit, words) in
                [("wide.life", "narrow.life", 1, "fewer"), ("narrow.life", "wide.life", 0, "more")]
            {
                let ran = run_in(scratch.directory(), &["diff", old, new, "--solver", "absent"]);
                assert!(
                    ran.exit == exit && ran.out.contains(&format!("{subject} is checked within {words}")),
                    "{}",
                    ran.text()
                );
            }
        }
    }
}
