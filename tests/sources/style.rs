//! Two rules of style: one binding a line, and `if` for control flow instead of `then` or `filter`.
//!
//! `style.txt` counts the exceptions in each file. Blessing only lowers the counts. The search reads formatted text,
//! which is much faster than parsing all sources.

use crate::{files, read, root};
use selvedge_tests::assert_expected;
use std::collections::BTreeMap;
use std::path::Path;

const EXCEPTIONS: &str = "tests/sources/style.txt";

/// The number of the line of each place that breaks a rule.
fn violations(text: &str) -> Vec<usize> {
    let mut found = Vec::new();
    let mut rest = text;
    for (index, line) in text.split_inclusive('\n').enumerate() {
        if !line.trim_start().starts_with("//") {
            let conditions = [".then(||", ".then(move ||", ".filter(|_|"].map(|call| line.matches(call).count());
            let is_packed = line.trim_start().starts_with("let (") && binds_a_tuple(rest);
            found.extend(std::iter::repeat_n(index + 1, conditions.iter().sum::<usize>() + usize::from(is_packed)));
        }
        rest = &rest[line.len()..];
    }
    found
}

/// Returns true if the value of the `let` with which a text begins is a tuple, and it has no `else`.
fn binds_a_tuple(text: &str) -> bool {
    let value = text.split_once(" =").and_then(|(_, value)| value.trim_start().strip_prefix('('));
    let Some(value) = value else { return false };

    let mut depth = 0;
    for (index, character) in value.char_indices() {
        match character {
            '(' => depth += 1,
            ')' if depth == 0 => return value[index..].starts_with(");"),
            ')' => depth -= 1,
            _ => {}
        }
    }
    false
}

/// Leaves out released programs, generated code, and the samples in this file.
fn is_checked(file: &str) -> bool {
    let is_exempt = file.contains(".expanded.") || file == "tests/sources/style.rs";
    Path::new(file).extension().is_some_and(|extension| extension == "rs") && !is_exempt
}

#[test]
fn no_file_gains_an_exception() {
    let listed = read(EXCEPTIONS);
    let listed: BTreeMap<&str, &str> = listed.lines().filter_map(|line| line.split_once(' ')).collect();

    let mut counts = String::new();
    let mut faults = String::new();
    for file in files().iter().filter(|file| is_checked(file)) {
        let lines = violations(&read(file));
        let allowed = listed.get(file.as_str()).map_or(0, |count| count.parse().expect("a number"));
        if lines.len() > allowed {
            faults += &format!("\n{file}: lines {lines:?}, of which {allowed} are allowed");
        }
        if !lines.is_empty() {
            counts += &format!("{file} {}\n", lines.len());
        }
    }

    assert!(faults.is_empty(), "write one binding a line, and `if` instead of `then` or `filter`:{faults}");
    assert_expected(root().join(EXCEPTIONS), &counts);
}

#[test]
fn only_packed_bindings_and_hidden_conditions_count() {
    let refused = "let (a, b) = (f(x), y);
        let (a, b): (u8, u8) =
            (x, y);
        let row = is_new.then(|| make()).filter(|_| is_wanted);";
    assert_eq!(violations(refused), [1, 2, 4, 4]);

    let accepted = "let (a, b) = pair();
        let (a, b) = (0..2).map(f).unzip();
        let (Some(a), Some(b)) = (x, y) else { return };
        // not is_new.then(|| make())
        let order = one.then(other);
        let rows = rows.filter(|row| row.is_new);";
    assert!(violations(accepted).is_empty());
}
