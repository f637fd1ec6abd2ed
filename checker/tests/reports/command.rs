//! The options `--format` and `--report` of the command.

use crate::commands::support::{SELVEDGE, run, run_in, selvedge};
use selvedge_tests::{Ran, Scratch};

const FORMATS: [&str; 7] = ["text", "json", "junit", "sarif", "github", "markdown", "html"];

#[test]
fn a_report_can_be_written_in_every_format_at_once() {
    let scratch = Scratch::new("every_format");
    let reports: Vec<String> = FORMATS.iter().map(|format| format!("--report={format}=report.{format}")).collect();
    let arguments: Vec<&str> =
        ["loom_agent", "--bound", "s"].into_iter().chain(reports.iter().map(String::as_str)).collect();
    let ran = run_in(scratch.directory(), &arguments);
    assert_eq!(ran.exit, 0, "{}", ran.err);
    for format in FORMATS {
        let file = scratch.read(&format!("report.{format}"));
        assert!(file.contains("loom.resource"), "{format}");
    }
    let written = scratch.read("report.text");
    assert_eq!(ran.out, written, "stdout is text as well");
}

#[test]
fn an_unknown_format_is_a_fault_of_the_command_line() {
    let scratch = Scratch::new("unknown_format");
    let ran = run_in(scratch.directory(), &["--report", "htlm=a.html"]);
    assert_eq!(ran.exit, 2);
    let message = ran.err;
    assert!(message.contains("did you mean `html`?"), "{message}");
    assert!(message.contains(&FORMATS.join(", ")), "{message}");
    assert_eq!(run_in(scratch.directory(), &["--report", "html"]).exit, 2);
    assert_eq!(run_in(scratch.directory(), &["--report", "html="]).exit, 2);
}

#[test]
fn help_lists_every_format() {
    let ran = run(&["check", "--help"]);
    let message = ran.out;
    for format in FORMATS {
        assert!(message.contains(format), "{format} in {message}");
    }
    assert!(message.contains("GITHUB_STEP_SUMMARY"), "{message}");
    let main = run(&["--help"]);
    assert!(main.out.contains("Exit codes: 0 holds"));
}

#[test]
fn the_summary_of_a_job_is_added_to() {
    let scratch = Scratch::new("summary");
    let summary = scratch.file("summary.md", "before\n");
    let run = |format: &str| {
        let mut command = selvedge(scratch.directory(), &["loom_agent", "--bound", "s", "--format", format]);
        let ran = Ran::of(command.env("GITHUB_STEP_SUMMARY", &summary));
        assert_eq!(ran.exit, 0, "{}", ran.err);
        scratch.read("summary.md")
    };
    assert_eq!(run("text"), "before\n", "only the format `github` adds to it");
    let added = run("github");
    assert!(added.starts_with("before\n## Selvedge: ✅ holds\n"), "{added}");
}

#[test]
fn the_summary_of_a_job_is_added_to_no_declaration_or_report() {
    let scratch = Scratch::new("summary-in-use");
    scratch.file("desk.life", include_str!("desk.life"));
    for summary in ["desk.life", "report.json"] {
        let mut command =
            selvedge(scratch.directory(), &["desk.life", "--format", "github", "--report", "json=report.json"]);
        let ran = Ran::of(command.env("GITHUB_STEP_SUMMARY", summary));
        assert!(ran.exit == 2 && ran.err.contains("`GITHUB_STEP_SUMMARY`"), "{}", ran.err);
    }
    assert_eq!(scratch.read("desk.life"), include_str!("desk.life"));
}

#[test]
fn the_page_has_its_date_and_the_revision_of_the_declaration() {
    let scratch = Scratch::new("stamp");
    let run = |program: &str, arguments: &str| {
        let mut command = selvedge_tests::command(program);
        command.args(arguments.split(' ')).current_dir(scratch.directory()).env("SOURCE_DATE_EPOCH", "86460");
        let command = command.env_remove("GIT_DIR").env_remove("GIT_INDEX_FILE").env("GIT_CONFIG_GLOBAL", "/dev/null");
        Ran::of(command).out
    };
    let write = |more: &str| scratch.file("desk.life", [include_str!("desk.life"), more].concat());
    write("");
    for arguments in ["init", "add desk.life", "-c user.name=a -c user.email=a@example.org commit -m desk"] {
        run("git", arguments);
    }
    let stamp = format!("1970-01-02 00:01 UTC · revision {}", run("git", "rev-parse --short HEAD").trim());
    let page = || run(SELVEDGE, "check desk.life --format html");
    assert!(page().contains(&format!("{stamp} · ")));
    write("// more");
    assert!(page().contains(&format!("{stamp} with a changed declaration")));
}

#[test]
#[ignore = "slow: takes several seconds"]
fn an_undecided_rule_is_reported_once_in_each_format_for_ci() {
    let dial = "machine Dial { a: Int = 0; b: Int = 0; states initial final On;
        turn(to: Int): On when input.to > 0 && input.to < 1000000 => set { a = input.to, b = input.to + 1 };
        BOUND always below: self.a <= self.b; }";
    let scratch = Scratch::new("undecided");

    for bound in ["", "bound one { to: {1}; }"] {
        scratch.file("dial.life", dial.replace("BOUND", bound));
        for (format, mark) in
            [("github", "Incomplete rules: below"), ("sarif", "Incomplete rules: below"), ("junit", "<error ")]
        {
            let ran =
                run_in(scratch.directory(), &["check", "dial.life", "--solver", "./no-solver", "--format", format]);
            assert_eq!((ran.exit, ran.out.matches(mark).count()), (4, 1), "{}", ran.out);
        }
    }
}

#[test]
fn the_paths_of_a_machine_have_the_words_of_its_author() {
    let scratch = Scratch::new("written_names");
    scratch.file(
        "kettle.life",
        "machine Kettle { is_full: Bool = false; states initial final Cold;
            top_up: Cold => set { is_full = true };
            bound one { Kettle: 1; }
            never full within one: self.is_full; }",
    );

    for format in ["text", "junit", "sarif", "github", "markdown"] {
        let ran = run_in(scratch.directory(), &["check", "kettle.life", "--bound", "one", "--format", format]);
        assert_eq!(ran.exit, 1, "{}", ran.text());
        let has_long_form = ran.out.contains("TopUp(") || ran.out.contains("TopUp stays");
        assert!(ran.out.contains("top_up") && !has_long_form, "{}", ran.out);
    }
}
