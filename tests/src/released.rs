//! The command lines of a release.

use std::process::Command;

const OPTIONS: &str = concat!(
    include_str!("../../released/30538c1/options.txt"),
    include_str!("../../released/e58821b2/options.txt"),
    include_str!("../../released/e0a9e2f9/options.txt"),
    include_str!("../../released/0.1.2/options.txt")
);

/// Asserts that the program at this path accepts every subcommand and option that was released under its name.
///
/// # Panics
/// If it does not.
pub fn assert_takes_released_options(name: &str, path: &str) {
    let lines = OPTIONS.lines().filter_map(|line| line.split_once(':'));
    let lines: Vec<_> = lines.filter(|(command, _)| command.split(' ').next() == Some(name)).collect();
    assert!(!lines.is_empty(), "no program `{name}` was released");
    for (command, options) in lines {
        // `--help` ends the program before it does anything. A missing value is fine; an unknown option is not.
        let is_known = |option: &str| {
            let output = Command::new(path).args(command.split(' ').skip(1)).args([option, "--help"]).output();
            let error = String::from_utf8(output.expect("the program runs").stderr).expect("it prints UTF-8");
            !error.contains(&format!("unexpected argument '{option}'")) && !error.contains("unrecognized subcommand")
        };
        assert!(!is_known("--never-released"), "the test cannot see that `{command}` refuses an option");
        for option in options.split_whitespace() {
            assert!(is_known(option), "`{command}` no longer takes {option}");
        }
    }
}
