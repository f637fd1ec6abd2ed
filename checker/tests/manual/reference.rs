//! The reference lists commands, options, built-in rules and terms as the program itself defines them.

use crate::commands::support::SELVEDGE;
use crate::manual::page::{Page, root};
use clap::{Arg, Command};
use selvedge_checker::__private::cli;
use selvedge_engine::__private::rules::Builtin;
use selvedge_systems::EXAMPLES;
use std::fmt::Write as _;

/// The marks around the generated part.
const MARKS: [&str; 2] = ["<!-- commands: SELVEDGE_BLESS=1 renews them -->\n", "<!-- /commands -->"];

#[test]
fn every_command_is_listed() {
    let page = Page::read("docs/reference/cli.md");
    let (before, rest) = page.text.split_once(MARKS[0]).expect("the page marks where the commands begin");
    let (listed, after) = rest.split_once(MARKS[1]).expect("the page marks where the commands end");
    let current = reference();
    if selvedge_tests::is_blessing() {
        page.write(&[before, MARKS[0], &current, MARKS[1], after].concat());
    } else {
        let changed = listed.lines().zip(current.lines()).find(|(listed, current)| listed != current);
        assert!(listed == current, "run this test with SELVEDGE_BLESS=1 and read the difference: {changed:#?}");
    }
}

/// `docs/reference/rules.md` lists the built-in rules as the program describes them.
#[test]
fn every_builtin_rule_is_listed() {
    let page = Page::read("docs/reference/rules.md");
    let (_, section) = page.text.split_once("## Built-in rules\n").expect("the page has a section for them");
    let rows: Vec<&str> = section.lines().filter(|line| line.starts_with("| `")).collect();
    let rule = |rule: &Builtin| format!("| `{}` | {} |", rule.name(), rule.says());
    assert_eq!(rows, Builtin::ALL.iter().map(rule).collect::<Vec<_>>());
}

#[test]
fn the_glossary_is_that_of_the_program() {
    let explain = |term: Option<&str>| {
        let output = selvedge_tests::command(SELVEDGE).arg("explain").args(term).output().expect("the program runs");
        String::from_utf8(output.stdout).expect("UTF-8")
    };
    let list = explain(None);
    let mut terms: Vec<_> =
        list.lines().filter_map(|line| line.strip_suffix("word of reports")).map(str::trim).collect();
    terms.sort_unstable();

    let mut page = format!(
        "# Glossary\n\nThis page defines the terms of reports. `selvedge explain` prints the same definitions:\n\n\
         ```console\n$ selvedge explain by example\n{}```\n\n",
        explain(Some("by example"))
    );
    for term in terms {
        let text = explain(Some(term));
        let (_, definition) = text.split_once("\n\n").expect("a title and a definition");
        let _ = write!(page, "- **{term}**: {definition}");
    }
    selvedge_tests::assert_expected(root().join("docs/reference/glossary.md"), &page);
}

#[test]
fn every_page_begins_with_an_example() {
    for page in Page::manual().iter().filter(|page| page.name.starts_with("docs/reference/")) {
        let (introduction, _) = page.text.split_once("\n```").unwrap_or((&page.text, ""));
        assert!(introduction.lines().count() <= 8 && !introduction.contains("\n## "), "{}", page.name);
    }
}

fn reference() -> String {
    let mut program = cli::command(&EXAMPLES);
    program.build();
    let mut text = String::new();
    for command in program.get_subcommands().filter(|command| command.get_name() != "help") {
        section(&mut text, command);
    }
    text
}

fn section(text: &mut String, command: &Command) {
    let about = command.get_about().map(ToString::to_string).unwrap_or_default();
    let _ = writeln!(text, "\n## `{}`\n\n{about}.\n", command.get_name());
    let usage = command.clone().render_usage().to_string();
    let _ = writeln!(text, "```sh usage\n{}\n```", usage.trim_start_matches("Usage: "));
    let own =
        command.get_arguments().filter(|arg| !arg.is_global_set() && !arg.is_hide_set() && arg.get_id() != "help");
    let rows: Vec<String> = own.map(row).collect();
    if !rows.is_empty() {
        let _ = writeln!(text, "\n| argument | meaning |\n| --- | --- |\n{}", rows.join("\n"));
    }
}

fn row(arg: &Arg) -> String {
    let takes_value = arg.get_action().takes_values();
    let value = arg.get_value_names().and_then(|names| names.first()).map(ToString::to_string).unwrap_or_default();
    let value = value.replace('|', "\\|");
    let long = arg.get_long().map(|long| format!("--{long}"));
    let name = match (long, arg.get_short()) {
        (None, _) => format!("`{value}`"),
        (Some(long), short) => {
            let short = short.map(|short| format!("`-{short}`, ")).unwrap_or_default();
            if takes_value { format!("{short}`{long} {value}`") } else { format!("{short}`{long}`") }
        }
    };
    let help = arg.get_help().map(ToString::to_string).unwrap_or_default();
    format!("| {name} | {}{} |", help.replace('|', "\\|"), values(arg, takes_value))
}

/// The possible values of an argument if they are few, and its default.
fn values(arg: &Arg, takes_value: bool) -> String {
    let known = arg.get_possible_values();
    let known: Vec<String> = known
        .iter()
        .filter(|value| takes_value && !value.is_hide_set() && !arg.is_hide_possible_values_set())
        .map(|value| {
            let help = match value.get_help() {
                // The page of each command describes its formats.
                Some(help) if arg.get_long() != Some("format") => format!(" ({help})"),
                _ => String::new(),
            };
            format!("`{}`{help}", value.get_name())
        })
        .collect();
    let known = if known.is_empty() { String::new() } else { format!(": {}", known.join(", ")) };
    let default = arg.get_default_values().first().filter(|_| takes_value);
    let default = default.map(|value| format!(". Default: `{}`", value.to_string_lossy())).unwrap_or_default();
    known + &default
}
