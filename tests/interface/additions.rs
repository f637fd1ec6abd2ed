//! A public name stays for ever, so a new one must be for users. All others belong in a hidden module `internal`.

use crate::CRATES;
use crate::released::{record_release, released_lines};
use std::collections::BTreeSet;
use std::fs;
use std::path::Path;

/// The crates that users depend on. Only these may gain a public name.
const USERS_CRATES: [&str; 5] = ["selvedge", "selvedge_engine", "selvedge_http", "selvedge_log", "selvedge_sql"];

#[test]
fn a_new_public_name_is_for_users() {
    let released: BTreeSet<String> = released_lines("names.txt").into_iter().collect();
    let mut current = BTreeSet::new();
    for (krate, interface) in &*CRATES {
        current.extend(interface.names.iter().map(|name| format!("{krate}\t{name}")));
    }

    let root = Path::new(concat!(env!("CARGO_MANIFEST_DIR"), "/.."));
    let manual = text_of(&root.join("README.md"), "md") + &text_of(&root.join("docs"), "md");
    let shown = manual + &text_of(&root.join("examples"), "rs");
    let added: Vec<&str> = current.difference(&released).map(String::as_str).collect();
    let mut faults: Vec<String> = added.iter().filter_map(|line| objection(line, &shown)).collect();
    faults.extend(released.difference(&current).map(|line| format!("released, but gone: {line}")));
    assert!(faults.is_empty(), "{}", faults.join("\n"));

    record_release("names.txt", &added);
}

/// The reason to refuse a new name, given the text of the manual and the examples. A line has the crate and the name.
fn objection(line: &str, shown: &str) -> Option<String> {
    let (krate, name) = line.split_once('\t').expect("two columns");
    if !USERS_CRATES.contains(&krate) {
        return Some(format!("`{krate}` gains `{name}`, but users do not depend on it: move that to `internal`"));
    }

    // The field of a tuple has a number, which says nothing. Its owner's name then counts.
    let own_name = words(name).rfind(|word| word.parse::<u8>().is_err()).expect("a name");
    if words(shown).any(|word| word == own_name) {
        return None;
    }
    Some(format!("`{krate}` gains `{name}`: use it in the manual or an example, or move it to `internal`"))
}

fn words(text: &str) -> impl DoubleEndedIterator<Item = &str> {
    text.split(|character: char| !character.is_alphanumeric() && character != '_').filter(|word| !word.is_empty())
}

/// The text of all files with this extension at or below a path, without build outputs.
fn text_of(path: &Path, extension: &str) -> String {
    if path.is_dir() && !path.ends_with("target") && !path.ends_with("node_modules") {
        let entries = fs::read_dir(path).expect("the folder is there");
        entries.map(|entry| text_of(&entry.expect("it can be read").path(), extension)).collect()
    } else if path.extension().is_some_and(|found| found == extension) {
        fs::read_to_string(path).expect("it is text") + "\n"
    } else {
        String::new()
    }
}

#[test]
fn a_name_needs_both_its_crate_and_its_use() {
    let shown = "Call `Door::open_wide()`, and match on `Side::In(depth)`.";
    for accepted in ["selvedge\tDoor::open_wide", "selvedge_sql\tcrate::parts::Door", "selvedge_http\tSide::In.0"] {
        assert_eq!(objection(accepted, shown), None);
    }
    for refused in ["selvedge_spec\tDoor::open_wide", "selvedge\tDoor::open", "selvedge\tSide::Out.0"] {
        assert!(objection(refused, shown).is_some(), "{refused}");
    }
}
