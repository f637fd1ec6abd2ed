//! The terminal shows the answer first, and the words and options of the command can be looked up.

use crate::commands::support::{SELVEDGE, Scratch, TESTS, run, run_in, selvedge};
use selvedge_tests::{OptionalProgram, need};

const DOOR: &str = include_str!("../engine/door.life");

fn checked(name: &str, rules: &str, options: &[&str]) -> String {
    let scratch = Scratch::new(name);
    scratch.file("door.life", DOOR.replace("// More rules come here.", rules));
    run_in(scratch.directory(), &[&["check", "door.life"], options].concat()).out
}

#[test]
fn rules_that_do_not_hold_come_first_and_built_in_ones_get_one_line() {
    let rules = "always fine: count(door in Door) < 9; always idle: all d in Door: d.width == 3 implies d in Open;
        never shown: some door in Door: door in Open;
        always elsewhere within one: count(door in Door) < 9;";
    let out = checked("first", rules, &["--bound", "two"]);
    let line =
        |words: &str| out.lines().position(|line| line.contains(words)).unwrap_or_else(|| panic!("{words}: {out}"));
    let order = [
        "violated   never shown  ",
        "vacuous    always idle  ",
        "holds      always fine  ",
        "elsewhere",
        "Built-in rules: ",
    ];
    let lines = order.map(line);
    assert!(lines[0] < 7 && lines.is_sorted(), "{out}");
    assert!(!out.contains("one_outcome") && !out.contains("method: "), "{out}");
    let verbose = checked("first-verbose", rules, &["--bound", "two", "-v"]);
    assert!(verbose.contains("method: "), "{verbose}");
    let built_in = verbose.split_once("  Built-in rules\n").expect("their section").1;
    let holding = built_in.lines().filter(|line| line.starts_with("    holds      ")).count();
    assert!(out.contains(&format!("Built-in rules: {holding} hold")) && !built_in.contains("elsewhere"), "{verbose}");
}

#[test]
fn built_in_rules_that_are_open_are_never_counted_as_holding() {
    need!(Z3);
    let out = checked("open", "", &["--max-depth", "1"]);
    let line = out.lines().find(|line| line.contains("Built-in rules: ")).expect("their line");
    assert!(line.contains(" incomplete") && out.lines().take(4).any(|line| line.contains("incomplete: ")), "{out}");
}

#[test]
fn a_cell_that_is_never_reached_names_the_attribute_that_allows_it() {
    let scratch = Scratch::new("cell");
    let check = |attribute: &str| {
        let text = format!(
            "context a {{ entity Job {{ key id: Int; states initial New, final Done; move end: New -> Done; }}
             command Run(id: Int, hard: Bool) on Job[id] {{ made when absent => create;
                 {attribute} idle when in Done || input.hard => keep; ended otherwise => move end; }}
             bound b {{ Job: 1; hard: {{false}}; }} }}"
        );
        scratch.file("a.life", text);
        run_in(scratch.directory(), &["check", "a.life", "--bound", "b"])
    };
    let remedy = "#[allow(every_outcome_reached,";
    let vacuous = check("");
    assert!(vacuous.exit == 5 && vacuous.out.contains(remedy), "{}", vacuous.out);
    assert!(check("#[allow(every_cell_reached, reason = \"r\")]").err.contains(remedy));
    assert!(run(&["explain", "every_cell_reached"]).out.contains(remedy));
    assert_eq!(check("#[allow(every_outcome_reached, reason = \"r\")]").exit, 0);
}

#[test]
fn the_help_fits_one_screen_and_has_an_example() {
    let help = selvedge(TESTS.as_ref(), &["--help"]).env("COLUMNS", "80").output().expect("it runs").stdout;
    let help = String::from_utf8(help).expect("UTF-8");
    assert!(help.lines().count() <= 32 && help.lines().all(|line| line.len() <= 80), "{help}");
    let example = help.split_once("Example:\n").and_then(|(_, rest)| rest.lines().next()).expect("an example");
    let scratch = Scratch::new("help-example");
    for command in example.split("&&") {
        let arguments: Vec<&str> = command.split_whitespace().skip(1).collect();
        assert_eq!(run_in(scratch.directory(), &arguments).exit, 0, "{command}");
    }
}

/// The words come from the lines of a report that have no names of the declaration.
#[test]
fn explain_knows_the_words_of_a_report() {
    let out = checked("words", "never shown: some door in Door: door in Open;", &["-v"]);
    let figures = out.lines().filter(|line| line.contains(" · "));
    let words = figures.flat_map(|line| line.split([' ', ':'])).filter(|word| word.starts_with(char::is_alphabetic));
    let words: Vec<&str> = words.collect();
    assert!(words.len() >= 9, "{out}");
    let others = ["violated", "Built-in rules", "lock-step", "nothing to check", "left out", "identities", "Hazards"];
    for word in words.into_iter().chain(others).chain(["reads", "outside", "from", "due"]) {
        let ran = run(&[&["explain"][..], &word.split(' ').collect::<Vec<_>>()].concat());
        assert!(ran.exit == 0 && ran.out.lines().count() >= 3, "{word}: {}", ran.err);
    }
    assert!(run(&["explain", "wolrd"]).err.contains("did you mean `world`?"));
}

#[test]
fn the_report_on_a_log_is_wrapped_only_on_a_terminal() {
    need!(Python);
    let arguments = ["trace", "loom_agent", "traces/checked_twice.bad.jsonl"];
    let mut command = OptionalProgram::Python.command();
    command.args(["-c", "import pty, sys; pty.spawn(sys.argv[1:])", SELVEDGE]).args(arguments);
    let output = command.current_dir(TESTS).env("COLUMNS", "50").output();
    let shown = String::from_utf8(output.expect("Python runs").stdout).expect("UTF-8");
    let piped = run(&arguments).out;
    assert!(
        shown.lines().all(|line| line.chars().count() <= 50) && piped.lines().any(|line| line.len() > 50),
        "{shown}"
    );
    assert!(shown.split_whitespace().eq(piped.split_whitespace()), "{shown}");
}
