//! The report as workflow commands of GitHub Actions.

use crate::reports::examples;
use selvedge_render::github;
use selvedge_report::report::Report;

fn commands(report: Report) -> Vec<String> {
    github(&[report]).lines().map(str::to_owned).collect()
}

/// Splits a line into level, properties and message.
fn parts(line: &str) -> (&str, Vec<&str>, &str) {
    let rest = line.strip_prefix("::").unwrap_or_else(|| panic!("no command: {line}"));
    let (command, message) = rest.split_once("::").expect("a message");
    let (level, properties) = command.split_once(' ').expect("properties");
    (level, properties.split(',').collect(), message)
}

#[test]
fn a_violation_is_an_error_at_the_deciding_line() {
    let lines = commands(examples::violated());
    assert!(lines[0].starts_with("office.desk, bound two: violated"), "{}", lines[0]);
    let line = lines.iter().find(|line| line.contains("never shut_desk")).expect("the rule is reported");
    let (level, properties, message) = parts(line);
    assert_eq!(level, "error");
    assert_eq!(properties[0], "file=checker/tests/a desk.life");
    assert!(properties[1].strip_prefix("line=").is_some_and(|line| line.parse::<u32>().is_ok()), "{properties:?}");
    assert_eq!(properties[2], "title=never shut_desk violated (office.desk%2C bound two)");
    let end = r#"%0AShortest path: OpenDesk opened → ShutDesk shut%0AFor `Desk["a"]`, `state in Shut` is true."#;
    assert!(message.ends_with(end), "{message}");
}

/// GitHub shows ten annotations of a level, so the tenth names those that remain.
#[test]
fn nothing_is_dropped_without_a_word() {
    let one = examples::violated();
    let titles = |reports: usize| {
        let reports: Vec<Report> =
            (0..reports).map(|number| Report { system: format!("desk{number}"), ..one.clone() }).collect();
        let text = github(&reports);
        let errors = text.lines().filter(|line| line.starts_with("::error"));
        errors.map(str::to_owned).collect::<Vec<_>>()
    };
    let each = titles(1).len();
    assert!((1..10).contains(&each), "{each}");
    let many = titles(12);
    assert_eq!(many.len(), 10);
    let remaining = 12 * each - 9;
    assert!(many[9].contains(&format!("title={remaining} more::")), "{}", many[9]);
    assert_eq!(many[9].matches("%0A").count() + 1, remaining);
    assert!(many[9].contains("desk11"), "{}", many[9]);
}

#[test]
fn no_text_adds_a_command() {
    for report in examples::all().into_iter().chain([examples::hostile()]) {
        for line in &commands(report)[1..] {
            let (level, properties, _) = parts(line);
            assert!(["error", "warning", "notice"].contains(&level), "{line}");
            assert_eq!(properties.len(), 3, "{line}");
        }
    }
}

#[test]
fn undecided_rules_share_one_warning() {
    let lines = commands(examples::incomplete());
    let warnings: Vec<_> = lines[1..].iter().filter(|line| parts(line).0 == "warning").collect();
    let [warning] = warnings[..] else { panic!("{warnings:?}") };
    assert!(warning.contains("the depth limit was reached"), "{warning}");
    assert!(warning.contains("one_outcome") && warning.contains("all_shut"), "{warning}");
}

#[test]
fn limits_hold_for_equal_titles_and_long_texts() {
    let mut report = examples::violated();
    report.rules.iter_mut().for_each(|rule| rule.says = "😀a".repeat(3_000));
    let text = github(&vec![report; 12]);
    let messages = text.lines().filter_map(|line| line.strip_prefix("::error")?.split_once("::"));
    let lengths: Vec<usize> = messages.map(|(_, message)| message.encode_utf16().count()).collect();
    assert!(lengths.len() == 10 && lengths.iter().all(|length| *length <= 4_096), "{lengths:?}");
}
