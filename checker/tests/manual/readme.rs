//! Tests the README's length, its picture, and the claims about its example.

use crate::commands::support::{Scratch, run, run_in};
use crate::manual::page::{Page, root};
use std::fs;

/// The README has to stay short; details belong to `docs/`.
#[test]
fn the_readme_is_short() {
    let readme = Page::read("README.md");
    assert!(readme.text.lines().count() <= 120, "{} lines", readme.text.lines().count());
    let words = readme.text.split_whitespace().count();
    assert!(words <= 950, "{words} words");

    for command in ["cargo run --release", "cargo test --workspace"] {
        assert!(readme.text.lines().any(|line| line.starts_with(command)), "`{command}` is missing");
    }
}

#[test]
fn the_picture_is_current() {
    let drawn = run(&["graph", "loom_agent", "--format", "svg"]);
    assert_eq!(drawn.exit, 0, "{}", drawn.err);
    selvedge_tests::assert_expected(root().join("docs/loom_agent.svg"), &drawn.out);
}

#[test]
fn the_example_is_formatted_and_its_fix_is_proved() {
    let readme = Page::read("README.md");
    let example = readme.blocks().into_iter().find(|block| block.language == "selvedge").expect("an example").text;
    let scratch = Scratch::new("readme-example");
    let file = scratch.directory().join("order.life");

    fs::write(&file, example).expect("the folder is ours");
    let formatted = run_in(scratch.directory(), &["fmt", "--check", "order.life"]);
    assert_eq!(formatted.exit, 0, "{}{}", formatted.out, formatted.err);

    let fix = "refund: Paid -> Placed";
    assert!(readme.text.contains(fix), "the README proposes another fix");
    fs::write(&file, example.replace("refund: Paid -> Paid", fix)).expect("the folder is ours");
    let checked = run_in(scratch.directory(), &["check", "order.life"]);
    assert!(checked.exit == 0 && checked.out.contains("any number of rows"), "{}{}", checked.out, checked.err);
}
