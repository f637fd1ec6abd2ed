//! Errors in the agent's environment end no containers.

use crate::docker::agent::Scenario;
use selvedge_reconcile::Policy;
use std::fs::File;
use std::os::unix::fs::symlink;
use std::os::unix::net::UnixListener;
use std::process::{Command, Output};

fn said(output: &Output) -> String {
    String::from_utf8_lossy(&output.stderr).into_owned()
}

#[test]
#[ignore = "slow: needs Docker"]
fn an_unreachable_socket_is_reported_and_retried() {
    let Some(mut scenario) = Scenario::new("socket", Policy::Steady) else { return };
    scenario.want("app:1", 1);
    let late = std::env::temp_dir().join(format!("selvedge-late-{}.sock", std::process::id()));
    let _ = std::fs::remove_file(&late);
    let mut command = scenario.command();
    command.arg("--socket").arg(&late);
    let output = scenario.command().arg("--once").arg("--socket").arg(&late).output().expect("the agent runs");
    assert_eq!(output.status.code(), Some(1));
    let words = format!("the containers cannot be listed: {}: ", late.display());
    assert!(said(&output).contains(&words), "{}", said(&output));
    let agent = scenario.spawn(command);
    scenario.wait_for_log(&words, 2);
    symlink(scenario.socket(), &late).expect("a link can be made");
    scenario.end(agent);
    std::fs::remove_file(&late).expect("the link is there");
}

#[test]
#[ignore = "slow: needs Docker"]
fn a_truncated_file_stops_no_container() {
    let Some(mut scenario) = Scenario::new("half", Policy::Steady) else { return };
    scenario.want("app:1", 1);
    let agent = scenario.start();
    let before = scenario.wait_for_goal();
    let whole = std::fs::read_to_string(scenario.file("desired.json")).expect("it can be read");
    let unread = "the previous desired state stays in force";
    for bad in [&whole[..whole.len() / 2], "", &whole.replace("\"replicas\":1", "\"replicas\":-1")] {
        // One of the two messages may be about the previous content.
        let reported = scenario.log().matches(unread).count() + 2;
        scenario.write(bad);
        scenario.wait_for_log(unread, reported);
        assert_eq!(scenario.containers(), before);
    }
    assert!(scenario.log().contains("desired.json: at `workloads[0].replicas`: -1 replicas: to run none, say 0"));
    // Without an earlier desired state, the agent has nothing to continue with.
    let output = scenario.run("--once");
    assert_eq!(output.status.code(), Some(1));
    assert!(said(&output).contains("desired.json: at `workloads[0].replicas`"), "{}", said(&output));
    assert_eq!(scenario.containers(), before);
    scenario.write(&whole);
    scenario.end(agent);
}

#[test]
#[ignore = "slow: needs Docker"]
fn a_new_agent_without_a_valid_file_restarts_containers_unless_the_file_is_for_another_host() {
    let Some(mut scenario) = Scenario::new("reboot", Policy::Published) else { return };
    scenario.want("db:1", 1);
    assert!(scenario.run("--once").status.success());
    let id = scenario.containers().remove(0).id;
    scenario.raw().stop(id.as_str());

    let mut command = scenario.command();
    command.args(["--host", "elsewhere"]);
    let agent = scenario.spawn(command);
    scenario.wait_for_log("no desired state is in force: nothing is changed", 3);
    agent.terminate();
    assert_eq!(scenario.raw().running_since(id.as_str()), None);

    std::fs::remove_file(scenario.file("desired.json")).expect("it exists");
    let agent = scenario.start();
    scenario.wait("restarted", |containers| containers[0].id == id && containers[0].runs());
    agent.terminate();
    assert!(!scenario.log().contains("stays in force"), "{}", scenario.log());
    scenario.clean();
}

#[test]
fn a_log_that_cannot_be_written_does_not_change_the_exit_code() {
    let folder = tempfile::tempdir().expect("a folder can be made");
    for format in ["text", "json"] {
        let mut command = Command::new(env!("CARGO_BIN_EXE_selvedge-reconcile"));
        command.args(["--once", "--desired", "missing", "--socket", "missing", "--log-format", format]);
        command.current_dir(folder.path()).stderr(File::options().write(true).open("/dev/full").expect("Linux has it"));
        assert_eq!(command.status().expect("the agent runs").code(), Some(1));
    }
}

/// If the engine never answers, the round does not end. A second signal stops the agent at once.
#[test]
#[ignore = "slow: needs Docker"]
fn a_second_signal_ends_the_agent_during_the_round() {
    let Some(mut scenario) = Scenario::new("twice", Policy::Steady) else { return };
    scenario.want("app:1", 1);
    let silent = std::env::temp_dir().join(format!("selvedge-silent-{}.sock", std::process::id()));
    let _ = std::fs::remove_file(&silent);
    let listener = UnixListener::bind(&silent).expect("a socket can be made");
    let mut command = scenario.command();
    command.arg("--socket").arg(&silent);
    let agent = scenario.spawn(command);
    let _connection = listener.accept().expect("the agent asks the engine");
    assert_eq!(agent.insist().code(), Some(130));
    std::fs::remove_file(&silent).expect("the socket is there");
    scenario.clean();
}

#[test]
#[ignore = "slow: needs Docker"]
fn a_dry_run_prints_the_plan_and_does_nothing() {
    let Some(mut scenario) = Scenario::new("dry", Policy::Published) else { return };
    scenario.want("app:1", 2);
    let output = scenario.run("--dry-run");
    assert!(output.status.success(), "{}", said(&output));
    assert_eq!(String::from_utf8_lossy(&output.stdout), "start web/0\nstart web/1\n");
    assert!(scenario.containers().is_empty());
    let output = scenario.run("--once");
    assert!(output.status.success(), "{}", said(&output));
    assert_eq!(scenario.containers().len(), 2);
    assert_eq!(scenario.checked().calls, 2);
    scenario.clean();
}

#[test]
#[ignore = "slow: needs Docker"]
fn wrong_options_are_named_and_start_nothing() {
    let Some(mut scenario) = Scenario::new("options", Policy::Steady) else { return };
    scenario.want("app:1", 1);
    for (option, value, words) in [
        ("--trace", "missing/trace", "--trace missing/trace: No such file"),
        ("--poll", "0", "expected at least 0.1 seconds"),
        ("--prefix", "a b", "expected a letter or digit"),
        ("--prefix", "", "expected a letter or digit"),
    ] {
        let output = scenario.command().args(["--once", option, value]).output().expect("the agent runs");
        assert!(!output.status.success() && said(&output).contains(words), "{}", said(&output));
    }
    assert!(scenario.containers().is_empty());
    scenario.clean();
}

#[test]
#[ignore = "slow: needs Docker"]
fn each_failed_step_has_one_line_with_its_image() {
    let Some(mut scenario) = Scenario::new("lines", Policy::Steady) else { return };
    // The engine refuses capital letters before it asks a registry.
    scenario.want("localhost:1/NONE:1", 2);
    let log = said(&scenario.run("--once"));
    let errors: Vec<_> = log.lines().filter(|line| line.contains("ERROR")).collect();
    assert!(errors.len() == 2 && errors.iter().all(|line| line.contains("image `localhost:1/NONE:1`")), "{log}");
    scenario.clean();
}

#[test]
#[ignore = "slow: needs Docker"]
fn a_warning_of_the_engine_is_logged() {
    let Some(mut scenario) = Scenario::new("warning", Policy::Steady) else { return };
    scenario.want_with("app:needs", 1, &serde_json::json!({ "publishPort": 18083, "publishAddress": "127.0.0.1" }));
    let log = said(&scenario.command().args(["--once", "--network", "host"]).output().expect("the agent runs"));
    assert!(log.contains("the engine warns: web/0: Published ports are discarded"), "{log}");
    scenario.clean();
}
