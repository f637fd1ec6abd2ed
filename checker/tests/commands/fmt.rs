//! `selvedge fmt`.

use crate::commands::support::{Ran, Scratch, golden, run, run_in, run_with, transcribed};
use selvedge_systems::EXAMPLES;
use selvedge_systems::example::Example;

const UGLY: &str = "context a{enum  A{B,C} // why\nrecord R{a:A}}\n";
const SET: &str = "context a {\n    enum A { B, C } // why\n    record R { a: A }\n}\n";

#[test]
fn files_are_set_and_checked() {
    let scratch = Scratch::new("fmt");
    let (life, rust) =
        (scratch.file("a.life", UGLY), scratch.file("a.rs", format!("fn  a(){{}}\nlifecycle!{{{UGLY}}}\n")));
    scratch.file("fine.life", SET);
    let run = |arguments: &[&str]| run_in(scratch.directory(), arguments);
    let check = run(&["fmt", "--check", "fine.life", "a.life", "a.rs"]);
    assert_eq!((check.exit, check.err.as_str()), (1, ""));
    assert_eq!(
        check.out,
        "a.life:1: not formatted: run `selvedge fmt a.life`\na.rs:2: not formatted: run `selvedge fmt a.rs`\n"
    );
    assert_eq!(std::fs::read_to_string(&life).expect("a file"), UGLY, "--check changes nothing");
    let set = run(&["fmt", "fine.life", "a.life", "a.rs"]);
    assert_eq!((set.exit, set.out.as_str(), set.err.as_str()), (0, "a.life: formatted\na.rs: formatted\n", ""));
    assert_eq!(std::fs::read_to_string(&life).expect("a file"), SET);
    let rust = std::fs::read_to_string(&rust).expect("a file");
    assert!(rust.starts_with("fn  a(){}\nlifecycle!{\n    context a {\n"), "{rust}");
    let again = run(&["fmt", "--check", "fine.life", "a.life", "a.rs"]);
    assert_eq!((again.exit, again.out.as_str(), again.err.as_str()), (0, "", ""));
}

#[test]
fn stdin_is_set_to_stdout() {
    let set = run_with(&["fmt", "-"], UGLY);
    assert_eq!((set.exit, set.out.as_str(), set.err.as_str()), (0, SET, ""));
    assert_eq!(run_with(&["fmt", "--check", "-"], UGLY).exit, 1);
    assert_eq!(run_with(&["fmt", "--check", "-"], SET).exit, 0);
}

/// A file that cannot be formatted stays unchanged, and the other files are formatted.
#[test]
fn unformattable_files_are_reported() {
    let scratch = Scratch::new("unset");
    let broken = "context a { entity E { key k Int; } }";
    for (name, text) in
        [("broken.life", broken.as_bytes()), ("latin.life", b"context \xe9 {}"), ("ugly.life", UGLY.as_bytes())]
    {
        scratch.file(name, text);
    }
    let run = run_in(scratch.directory(), &["fmt", "broken.life", "ugly.life"]);
    assert_eq!((run.exit, run.out.as_str()), (3, "ugly.life: formatted\n"));
    assert!(run.err.contains("error[syntax]") && run.err.contains("broken.life:1:"), "{}", run.err);
    assert_eq!(scratch.read("broken.life"), broken);
    let run = run_in(scratch.directory(), &["fmt", "latin.life", "missing.life", "broken.life"]);
    assert_eq!((run.exit, run.out.as_str()), (2, ""));
    assert!(run.err.contains("not UTF-8") && run.err.contains("missing.life"), "{}", run.err);
    assert_eq!(run_in(scratch.directory(), &["fmt"]).exit, 2);
}

/// The example systems are formatted.
#[test]
fn the_systems_are_in_the_style() {
    for Example { system, .. } in &EXAMPLES {
        let path = format!("../{}", system.path());
        let run = run_in(std::path::Path::new(env!("CARGO_MANIFEST_DIR")), &["fmt", "--check", &path]);
        assert_eq!((run.exit, run.out.as_str(), run.err.as_str()), (0, "", ""), "run `selvedge fmt {}`", system.path());
    }
}

#[test]
fn the_transcript_is_this() {
    let runs: [&[&str]; 3] =
        [&["fmt", "--check", "engine/door.life", "reports/desk.life"], &["fmt"], &["fmt", "none.life"]];
    let runs = runs.map(|arguments| {
        let Ran { exit, out, err } = run(arguments);
        transcribed(arguments, exit, &out, &err)
    });
    let set = run_with(&["fmt", "-"], UGLY);
    golden("fmt.txt", &(runs.concat() + &transcribed(&["fmt", "-"], set.exit, &set.out, &set.err)));
}

#[test]
fn a_file_keeps_its_mode_and_its_owner() {
    use std::os::unix::fs::{MetadataExt, PermissionsExt, chown};
    let scratch = Scratch::new("mode");
    for mode in [0o600, 0o444, 0o755] {
        let name = format!("{mode:o}.life");
        let path = scratch.file(&name, UGLY);
        // Only root can give the file away. For others it stays their own.
        let _ = chown(&path, Some(12_345), Some(54_321));
        std::fs::set_permissions(&path, PermissionsExt::from_mode(mode)).expect("the file is ours");
        let properties = || std::fs::metadata(&path).map(|own| (own.mode(), own.uid(), own.gid())).expect("a file");
        let before = properties();
        assert_eq!(run_in(scratch.directory(), &["fmt", &name]).exit, 0);
        assert_eq!((scratch.read(&name).as_str(), properties()), (SET, before));
    }
}

#[test]
fn formatting_hides_no_slip() {
    for items in ["record R { a: Int, /// In cents.\n b: Int }", "bound b { n: {1,000}; }"] {
        let ran = run_with(&["fmt", "-"], &format!("context a {{ {items} }}"));
        assert_eq!((ran.exit, ran.out.as_str()), (3, ""), "{items}");
    }
}

#[test]
fn long_outcomes_are_broken() {
    let longest = |text: &str| text.lines().filter(|line| line.contains("=>")).map(str::len).max();
    let one_line_each = include_str!("../corpus/right/rentals.life");
    assert!(longest(one_line_each) > Some(140));
    assert_eq!(run_with(&["fmt", "--check", "-"], one_line_each).exit, 1);

    let formatted = run_with(&["fmt", "-"], one_line_each).out;
    assert!(longest(&formatted).is_some_and(|length| length <= 140), "{formatted}");
    assert_eq!(run_with(&["fmt", "--check", "-"], &formatted).exit, 0);
}
