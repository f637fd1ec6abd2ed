//! The options `--format` and `--report` of the command.

use std::path::{Path, PathBuf};
use std::process::{Command, Output};

const FORMATS: [&str; 7] = ["text", "json", "junit", "sarif", "github", "markdown", "html"];

/// An empty directory of this test.
fn directory(name: &str) -> PathBuf {
    let path = Path::new(env!("CARGO_TARGET_TMPDIR")).join(name);
    let _ = std::fs::remove_dir_all(&path);
    std::fs::create_dir_all(&path).expect("a directory can be made");
    path
}

fn selvedge(directory: &Path, arguments: &[&str]) -> Output {
    let mut command = Command::new(env!("CARGO_BIN_EXE_selvedge"));
    let command = command.args(arguments).current_dir(directory).env_remove("GITHUB_STEP_SUMMARY");
    command.output().expect("it runs")
}

#[test]
fn a_report_can_be_written_in_every_format_at_once() {
    let directory = directory("every_format");
    let reports: Vec<String> = FORMATS.iter().map(|format| format!("--report={format}=report.{format}")).collect();
    let arguments: Vec<&str> = std::iter::once("loom_agent").chain(reports.iter().map(String::as_str)).collect();
    let output = selvedge(&directory, &arguments);
    assert!(output.status.success(), "{}", String::from_utf8_lossy(&output.stderr));
    for format in FORMATS {
        let file = std::fs::read_to_string(directory.join(format!("report.{format}"))).expect("it is written");
        assert!(file.contains("loom.resource"), "{format}");
    }
    let written = std::fs::read_to_string(directory.join("report.text")).expect("it is written");
    assert_eq!(String::from_utf8_lossy(&output.stdout), written, "stdout is text as well");
}

#[test]
fn an_unknown_format_is_a_fault_of_the_command_line() {
    let directory = directory("unknown_format");
    let output = selvedge(&directory, &["--report", "htlm=a.html"]);
    assert_eq!(output.status.code(), Some(2));
    let message = String::from_utf8_lossy(&output.stderr).into_owned();
    assert!(message.contains("did you mean `html`?"), "{message}");
    assert!(message.contains(&FORMATS.join(", ")), "{message}");
    assert_eq!(selvedge(&directory, &["--report", "html"]).status.code(), Some(2));
    assert_eq!(selvedge(&directory, &["--report", "html="]).status.code(), Some(2));
}

#[test]
fn help_lists_every_format() {
    let output = selvedge(&directory("help"), &["check", "--help"]);
    let message = String::from_utf8_lossy(&output.stdout).into_owned();
    for format in FORMATS {
        assert!(message.contains(format), "{format} in {message}");
    }
    assert!(message.contains("GITHUB_STEP_SUMMARY"), "{message}");
    let main = selvedge(&directory("help"), &["--help"]);
    assert!(String::from_utf8_lossy(&main.stdout).contains("Exit codes: 0 holds"));
}

#[test]
fn the_summary_of_a_job_is_added_to() {
    let directory = directory("summary");
    let summary = directory.join("summary.md");
    std::fs::write(&summary, "before\n").expect("it can be written");
    let run = |format: &str| {
        let mut command = Command::new(env!("CARGO_BIN_EXE_selvedge"));
        let command = command.args(["loom_agent", "--format", format]).env("GITHUB_STEP_SUMMARY", &summary);
        let output = command.output().expect("it runs");
        assert!(output.status.success(), "{}", String::from_utf8_lossy(&output.stderr));
        std::fs::read_to_string(&summary).expect("it can be read")
    };
    assert_eq!(run("text"), "before\n", "only the format `github` adds to it");
    let added = run("github");
    assert!(added.starts_with("before\n## Selvedge: ✅ holds\n"), "{added}");
}

#[test]
fn the_page_has_its_date_and_the_revision_of_the_declaration() {
    if !selvedge_tests::is_installed("git", "git") {
        return;
    }
    let directory = directory("stamp");
    let run = |program: &str, arguments: &str| {
        let mut command = Command::new(program);
        command.args(arguments.split(' ')).current_dir(&directory).env("SOURCE_DATE_EPOCH", "86460");
        let command = command.env_remove("GIT_DIR").env_remove("GIT_INDEX_FILE").env("GIT_CONFIG_GLOBAL", "/dev/null");
        String::from_utf8(command.output().expect("it runs").stdout).expect("UTF-8")
    };
    let write = |more: &str| std::fs::write(directory.join("desk.life"), [include_str!("desk.life"), more].concat());
    write("").expect("it is written");
    for arguments in ["init", "add desk.life", "-c user.name=a -c user.email=a@example.org commit -m desk"] {
        run("git", arguments);
    }
    let stamp = format!("1970-01-02 00:01 UTC · revision {}", run("git", "rev-parse --short HEAD").trim());
    let page = || run(env!("CARGO_BIN_EXE_selvedge"), "check desk.life --format html");
    assert!(page().contains(&format!("{stamp} · ")));
    write("// more").expect("it is written");
    assert!(page().contains(&format!("{stamp} with a changed declaration")));
}
