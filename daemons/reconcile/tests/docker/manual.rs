//! Tests the agent's manual: its files are valid, its commands run, and its tables are complete.

use crate::docker::agent::Scenario;
use selvedge_reconcile::{DesiredState, Policy};
use std::fs;
use std::os::unix::fs::PermissionsExt;
use std::process::Command;

const MANUAL: &str = include_str!("../../reconcile.md");
const UNIT: &str = include_str!("../../selvedge-reconcile.service");

/// The code blocks in this language.
fn blocks(language: &str) -> Vec<&'static str> {
    let begins = format!("```{language}\n");
    MANUAL.split(begins.as_str()).skip(1).filter_map(|rest| rest.split("```").next()).collect()
}

#[test]
fn each_file_of_the_manual_is_a_desired_state() {
    let files = blocks("json");
    assert_eq!(files.len(), 2);
    for file in files {
        DesiredState::from_json(file).unwrap_or_else(|error| panic!("{error}\n{file}"));
    }
}

#[test]
fn the_manual_names_every_option_and_field() {
    let help = Command::new(env!("CARGO_BIN_EXE_selvedge-reconcile")).arg("--help").output().expect("it runs").stdout;
    let help = String::from_utf8(help).expect("it is UTF-8");
    let options = help.split_whitespace().filter(|word| word.starts_with("--") && word.len() > 2);
    for option in options.filter(|option| !["--help", "--version"].contains(option)) {
        assert!(MANUAL.contains(&format!("| `{option}")), "{option} is not in the manual");
    }
    // The agent's error message lists the known fields.
    let workload = r#"{"host":"h","version":"1","workloads":[{"id":"a","image":"a","replicas":1,"?":1}]}"#;
    let message = DesiredState::from_json(workload).unwrap_err().to_string();
    let known: Vec<&str> = message.split('`').skip(3).step_by(2).collect();
    assert!(known.len() >= 15, "{message}");
    for field in known {
        assert!(MANUAL.contains(&format!("`{field}`")), "{field} is not in the manual");
    }
}

#[test]
fn the_default_policy_keeps_a_workload_available() {
    let help = Command::new(env!("CARGO_BIN_EXE_selvedge-reconcile")).arg("--help").output().expect("it runs").stdout;
    assert!(String::from_utf8_lossy(&help).contains("[default: steady]"));
}

/// Runs the commands of the manual with the engine and the image of the tests.
#[test]
#[ignore = "slow: needs Docker"]
fn the_commands_of_the_manual_run() {
    let Some(mut scenario) = Scenario::new("manual", Policy::Published) else { return };
    let folder = scenario.file("bin");
    fs::create_dir_all(&folder).unwrap();
    let program = folder.join("selvedge-reconcile");
    let wrapper = format!(
        "#!/bin/sh\nexec {} \"$@\" --socket {} --prefix {} --network none\n",
        env!("CARGO_BIN_EXE_selvedge-reconcile"),
        scenario.socket().display(),
        scenario.label("").trim_end_matches('.'),
    );
    fs::write(&program, wrapper).unwrap();
    fs::set_permissions(&program, fs::Permissions::from_mode(0o755)).unwrap();
    scenario.write(&blocks("json")[0].replace("nginx:1.27", "app:1"));
    let commands: Vec<&str> = blocks("sh").into_iter().flat_map(str::lines).collect();
    let (build, commands): (Vec<&str>, Vec<&str>) = commands.into_iter().partition(|line| line.starts_with("cargo "));
    assert_eq!((build.len(), commands.len()), (1, 2));
    let path = format!("{}:{}", folder.display(), std::env::var("PATH").unwrap_or_default());
    for (command, printed) in commands.iter().zip(["start web/0\nstart web/1\n", ""]) {
        let mut shell = Command::new("sh");
        let output = shell.args(["-ec", command]).current_dir(scenario.file("")).env("PATH", &path).output().unwrap();
        assert!(output.status.success(), "{command}: {}", String::from_utf8_lossy(&output.stderr));
        assert_eq!(String::from_utf8_lossy(&output.stdout), printed, "{command}");
    }
    assert_eq!(scenario.containers().len(), 2);
    scenario.clean();
}

/// The systemd unit starts the agent with valid options.
#[test]
fn the_unit_starts_the_agent() {
    let command = UNIT.lines().find_map(|line| line.strip_prefix("ExecStart=")).expect("it starts something");
    let arguments = command.split(' ').skip(1);
    let output =
        Command::new(env!("CARGO_BIN_EXE_selvedge-reconcile")).args(arguments).arg("--dry-run").output().unwrap();
    let message = String::from_utf8_lossy(&output.stderr);
    assert!(message.contains("/etc/selvedge/desired.json: No such file or directory"), "{message}");
}
