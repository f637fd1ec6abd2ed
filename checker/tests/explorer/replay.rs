//! `selvedge replay`: a reproducible path, an outdated file, and a test written from a path.

use crate::commands::support::run_in_root;
use crate::explorer::support::{Explorer, noted_desk};
use selvedge_tests::{Scratch, assert_expected};
use std::path::Path;

const PROMOTED: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/tests/explorer/promoted.rs");

fn report(scratch: &Scratch, name: &str) -> String {
    scratch.file(name, run_in_root(&["check", "loom_agent", "--bound", "s", "--format", "json"]).out)
}

fn ends(arguments: &[&str], code: i32, words: &str) {
    let ran = run_in_root(arguments);
    assert_eq!(ran.exit, code, "{arguments:?}: {}", ran.text());
    assert!(ran.text().contains(words), "{words:?} is not in {}", ran.text());
}

#[test]
fn every_reported_hazard_is_found_again() {
    let scratch = Scratch::new("explorer");
    let report = report(&scratch, "again.json");
    let json: serde_json::Value =
        serde_json::from_str(&std::fs::read_to_string(&report).expect("it is there")).expect("JSON");
    let findings = json["systems"][0]["findings"].as_array().expect("findings");
    assert!(!findings.is_empty());
    for finding in findings {
        let name = finding["name"].as_str().expect("a name");
        ends(&["replay", &report, "--rule", name], 0, "The results of all steps are as saved");
    }
}

#[test]
#[ignore = "slow: explores large systems"]
fn a_path_with_commands_in_flight_is_replayed_and_promoted() {
    let scratch = Scratch::new("explorer");
    let ran = run_in_root(&["check", "loom_agent", "--bound", "late", "--format", "json"]);
    let json = ran.out;
    let report = scratch.file("late.json", &json);
    let written = scratch.path("crossed_generation.rs");
    let promote = ["--promote", &written];
    ends(&[&["replay", &report, "--rule", "crossed_generation"], &promote[..]].concat(), 0, "failed: delivered late, ");
    let test = std::fs::read_to_string(&written).expect("it was written");
    assert!(!test.contains("under way"), "a command in flight has no outcome: {test}");
    let never_issued = scratch.file("never-issued.json", json.replace("\"late\": \"issued\",", ""));
    let replay = ["replay", &never_issued, "--rule", "crossed_generation"];
    ends(&replay, 1, "is not in flight there");
}

/// The mend may change a step of the saved run, or only let a fair command go on after it.
#[test]
fn a_replayed_hang_describes_the_design_that_ran() {
    let faulty = "machine Task {
        is_woken: Bool = false;
        states initial Running, Pending, final Done;
        pause: Running -> Pending => set { is_woken = false };
        wake: Pending => set { is_woken = true };
        poll: Pending -> Done when self.is_woken;
        eventually resumes under fair poll: self in Pending leads to self in Done;
    }";
    let scratch = Scratch::new("explorer");
    let declaration = scratch.file("faulty.life", faulty);
    let saved = run_in_root(&["check", &declaration, "--format", "json", "--solver", "./no-solver"]).out;
    let report = scratch.file("hang.json", saved);
    let stuck = "From here on nothing changes.\nThe goal is not met, because `self in Done` is false: `self.state` is \
                 Pending.\n`poll` is disabled, because `self.is_woken` is false.";
    ends(&["replay", &report], 0, stuck);

    for (old, new, exit) in [("set { is_woken = false }", "set { is_woken = true }", 1), (" when self.is_woken", "", 0)]
    {
        let mended = scratch.file("mended.life", faulty.replace(old, new));
        let replay = ["replay", &report, "--against", &mended];
        ends(&replay, exit, "`poll` is enabled.");
        assert!(!run_in_root(&replay).text().contains("nothing changes"), "{new}");
    }
}

/// An infinite run is replayed, and its last step has to lead back to the start of the cycle.
#[test]
fn an_infinite_run_is_replayed() {
    let scratch = Scratch::new("explorer");
    let rule = "eventually opened under fair OpenDesk, fair ShutDesk: all d in Desk: d in Shut leads to d.note is none && d in Shut;";
    let rests = "eventually rests: all d in Desk: d in Open leads to d in Shut;";
    let declaration =
        scratch.file("runs.life", noted_desk().replace("bound one", &format!("{rule} {rests} bound one")));
    let ran = run_in_root(&["check", &declaration, "--bound", "one", "--format", "json"]);
    assert_eq!(ran.exit, 1, "{}", ran.text());
    let json = ran.out;
    let report = scratch.file("runs.json", &json);
    let replay = ["replay", &report, "--rule", "opened"];
    ends(&replay, 0, "Steps 3 to 4 repeat forever.");
    ends(&["replay", &report, "--rule", "rests"], 0, "From here on nothing changes.");
    for (way, words) in [("1", "differs from the world after 1 step."), ("9", "differs from the world after 9 steps.")]
    {
        let open = scratch.file("open.json", json.replace("\"loop_from\": 2", &format!("\"loop_from\": {way}")));
        let replay = ["replay", &open, "--rule", "opened"];
        ends(&replay, 1, words);
        assert!(!run_in_root(&replay).text().contains("repeat forever"), "it is no cycle");
    }
}

#[test]
fn a_path_with_messages_and_time_is_replayed_only_if_they_are_emitted() {
    let scratch = Scratch::new("messages");
    let text = r#"#[allow(events_rebuild_rows, reason = "the events only notify")]
        context club.dues {
            entity Member { key id: Int; joined: Timestamp; paid: Int; states initial final In; }
            event Billed { id: Int, fee: Int }
            command Join(id: Int) on Member[id] {
                joined when absent => create, set { joined = now, paid = 0 }, emit Billed { fee = 5 };
                known otherwise => keep;
            }
            command Book(id: Int, fee: Int) on Member[id] from Collected {
                booked when present && self.paid < 2 && now > self.joined + 1d => set { paid = self.paid + 1 };
                ignored when absent || present => keep;
            }
            outside bank {
                entity Debit { key id: Int; states initial final Made; }
                event Collected { id: Int, fee: Int }
                command Collect(id: Int, fee: Int) on Debit[id] from Billed {
                    made when absent => create, emit Collected;
                    known otherwise => keep;
                }
            }
            bound one { Member: 1; Debit: 1; }
            never twice: some m in Member: m.paid == 2;
        }"#;
    let checked = run_in_root(&["check", &scratch.file("dues.life", text), "--format", "json"]);
    assert_eq!(checked.exit, 1, "{}", checked.text());

    let report = scratch.file("dues.json", checked.out);
    let replay = ["replay", &report, "--rule", "twice"];
    for words in ["from Collected, again", "violates twice", "The results of all steps are as saved"] {
        ends(&replay, 0, words);
    }

    let dearer = scratch.file("dearer.life", text.replace("fee = 5", "fee = 6"));
    let against = [&replay[..], &["--against", &dearer]].concat();
    ends(&against, 1, "delivers an event `Billed` that no step before it has emitted");
}

/// The agent makes its decisions again on the path to each of its defects.
#[test]
fn a_path_of_the_agent_in_its_loop_is_replayed() {
    let scratch = Scratch::new("explorer");
    let ran = run_in_root(&["check", "reconcile", "--format", "json"]);
    let json = ran.out;
    let report = scratch.file("loop.json", &json);
    let read: serde_json::Value = serde_json::from_str(&json).expect("JSON");
    let findings = read["systems"][0]["findings"].as_array().expect("findings");
    assert_eq!(findings.len(), 2);
    for finding in findings {
        let name = finding["name"].as_str().expect("a name");
        ends(&["replay", &report, "--rule", name], 0, "The results of all steps are as saved");
    }
    let replay = ["replay", &report, "--rule", "removes_the_only_healthy"];
    ends(&replay, 0, "replayed on the controller in its loop");
    ends(&[&replay[..], &["--against", "container"]].concat(), 2, "omit `--against`");
    ends(&[&replay[..], &["--promote", "roll.rs"]].concat(), 2, "without `--promote`");
    // The agent behaves differently under the other policy.
    let other = scratch.file("other-policy.json", json.replace("\"policy\": \"seed\"", "\"policy\": \"steady\""));
    let other = ["replay", &other, "--rule", "removes_the_only_healthy"];
    ends(&other, 1, "step 6 of 6 is the first with another result");
    let gone = scratch.file("gone-bound.json", json.replace("\"bound\": \"small\"", "\"bound\": \"smal\""));
    ends(&["replay", &gone, "--rule", "wedged"], 2, "did you mean `small`?");
    let lost = scratch.file("lost-step.json", json.replace("\"Look\": {}", "\"Issue\": {}"));
    ends(&["replay", &lost, "--rule", "wedged"], 1, "step 1 cannot come next there");
}

#[test]
fn the_path_to_a_broken_rule_breaks_it_again() {
    let scratch = Scratch::new("explorer");
    let declaration = scratch.file("noted.life", noted_desk());
    let ran = run_in_root(&["check", &declaration, "--bound", "one", "--format", "json"]);
    assert_eq!(ran.exit, 1);
    let report = scratch.file("noted.json", ran.out);
    let replay = ["replay", &report, "--rule", "noted"];
    ends(&replay, 0, "violates noted");
    ends(&replay, 0, "replayed on the interpreter alone");
    // An event that lacks a field of the view violates a built-in rule.
    let lossy = include_str!("../reports/desk.life")
        .replace("DeskShut { name: DeskName, note: String }", "DeskShut { name: DeskName }");
    let lossy = scratch.file("lossy.life", &lossy);
    let ran = run_in_root(&["check", &lossy, "--bound", "one", "--format", "json"]);
    let report = scratch.file("lossy.json", ran.out);
    let replay = ["replay", &report, "--rule", "events_rebuild_rows"];
    ends(&replay, 0, "violates events_rebuild_rows: `DeskShut` does not carry");
}

#[test]
fn a_path_saved_by_the_explorer_is_replayed() {
    let scratch = Scratch::new("explorer");
    let explorer = Explorer::start(&[]);
    let saved = explorer.get(&format!("{}0.3.15", explorer.first().replace("/w/", "/saved/")));
    assert!(saved.headers["content-disposition"].starts_with("attachment"), "{:?}", saved.headers);
    let path = scratch.file("saved.json", &saved.body);
    ends(&["replay", &path], 0, "The results of all steps are as saved (3)");
}

#[test]
fn an_outdated_file_is_compared_step_by_step() {
    let scratch = Scratch::new("explorer");
    let report = report(&scratch, "stale.json");
    let source = include_str!("../../../model/src/loom_agent.rs");
    let changed = source.replace("when input.exit_code == 0", "when input.exit_code == 1");
    assert_ne!(source, changed);
    let changed = scratch.file("changed.rs", &changed);
    let against = ["replay", &report, "--rule", "job_of_a_server", "--against", &changed];
    ends(&against, 1, "differs: the saved outcome is `running`, the current one is `refused`");
    ends(&against, 1, "The file is stale: step 2 of 3 is the first with another result.");
    let renamed = scratch.file("renamed.rs", source.replace("ObserveRun", "ObserveEnd"));
    let against = ["replay", &report, "--rule", "job_of_a_server", "--against", &renamed];
    ends(&against, 1, "the declaration cannot decode the command of step 3");
}

#[test]
fn a_file_with_other_changes_is_outdated() {
    let scratch = Scratch::new("explorer");
    let report = report(&scratch, "edited.json");
    let text = std::fs::read_to_string(&report).expect("it is there");
    let edited = scratch.file("edited.json", text.replace("{\\\"exitCode\\\":0,\\\"message\\\":\\\"m\\\"}", "{}"));
    ends(&["replay", &edited, "--rule", "job_of_a_server"], 1, "the changed fields differ");
}

#[test]
fn an_impossible_replay_is_a_clear_error() {
    let scratch = Scratch::new("explorer");
    let report = report(&scratch, "plain.json");
    let not_json = scratch.file("not.json", "{");
    let other = scratch.file("other.json", "{\"schema_version\": 1}");
    let newer = scratch.file("newer.json", "{\"schema_version\": 2, \"systems\": []}");
    ends(&["replay", "no/such.json"], 2, "cannot read `no/such.json`");
    ends(&["replay", &not_json], 2, "it is not JSON");
    ends(&["replay", &other], 2, "neither a report");
    ends(&["replay", &newer], 2, "schema version 2");
    ends(&["replay", &report], 2, "`--rule` is one of: ");
    ends(&["replay", &report, "--rule", "job_of_a_serve"], 2, "did you mean `job_of_a_server`?");
    ends(&["replay", &report, "--rule", "only_growing"], 2, "has no path");
}

/// `SELVEDGE_BLESS=1` updates the committed test. That test runs like any other.
#[test]
fn a_path_becomes_a_test() {
    let scratch = Scratch::new("explorer");
    let report = report(&scratch, "promote.json");
    let written = scratch.path("job_of_a_server.rs");
    let promote = ["replay", &report, "--rule", "job_of_a_server", "--promote", &written];
    ends(&promote, 0, "Wrote the test ");
    let test = std::fs::read_to_string(&written).expect("it was written");
    assert_expected(PROMOTED, &test);
    ends(&promote, 2, "already exists");
    assert_eq!(test, std::fs::read_to_string(&written).expect("it is still there"));
}

#[test]
fn no_test_is_written_for_an_impossible_or_different_path() {
    let scratch = Scratch::new("explorer");
    let report = report(&scratch, "undriven.json");
    let written = scratch.path("undriven.rs");
    let promote = ["replay", &report, "--rule", "job_of_a_server", "--promote", &written, "--against"];
    ends(&[&promote[..], &["model/src/loom_agent.rs"]].concat(), 2, "no code generated from this declaration");
    let changed = include_str!("../../../model/src/loom_agent.rs")
        .replace("when input.exit_code == 0", "when input.exit_code == 1");
    let changed = scratch.file("undriven_declaration.rs", &changed);
    ends(&[&promote[..], &[&changed]].concat(), 1, "no test is written");
    ends(&["replay", &report, "--rule", "job_of_a_server", "--promote", "Job.rs"], 2, "snake case");
    ends(&["replay", &report, "--rule", "job_of_a_server", "--promote", "jOb.rs"], 2, "snake case");
    assert!(!Path::new(&written).exists());
}

#[test]
fn both_stored_paths_of_worker_deployment_are_found() {
    let scratch = Scratch::new("explorer");
    for path in ["model/src/worker_deployment.rs", "daemons/host/src/worker_deployment.rs"] {
        let saved = serde_json::json!({ "schema_version": 1, "declaration": path, "steps": [] });
        ends(&["replay", &scratch.file("saved.json", saved.to_string())], 0, "are as saved (0)");
    }
}
