//! Compares the public items with `released/*/interface.txt`, which blessing does not write.

use crate::CRATES;
use crate::items::Interface;
use crate::signatures::CLOSED;
use selvedge_tests::Scratch;
use std::collections::BTreeMap;
use std::fs;
use std::path::Path;

/// The lines of a crate, each after its name.
fn lines(name: &str, interface: &Interface) -> Vec<String> {
    let paths = interface.names.iter().filter(|name| name.starts_with("crate::"));
    paths.chain(&interface.signatures).map(|line| format!("{name}\t{line}")).collect()
}

/// The lines that `others` lacks. Repetitions count, because functions of two modules can have the same line.
fn without<'a>(lines: &'a [String], others: &[String]) -> Vec<&'a str> {
    let mut counts: BTreeMap<&str, usize> = BTreeMap::new();
    for line in others {
        *counts.entry(line).or_default() += 1;
    }

    let mut rest = Vec::new();
    for line in lines {
        match counts.get_mut(line.as_str()) {
            Some(count @ 1..) => *count -= 1,
            _ => rest.push(line.as_str()),
        }
    }
    rest
}

fn faults(released: &[String], current: &[String]) -> Vec<String> {
    let gone = without(released, current).into_iter().map(|line| format!("released, but changed or gone: {line}"));
    let closed = without(current, released).into_iter().filter(|line| line.contains(&format!("\t{CLOSED}")));
    let closed = closed.map(|line| format!("not released, so it needs `#[non_exhaustive]` or a private field: {line}"));
    gone.chain(closed).collect()
}

const RELEASES: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/../released");

/// The lines of the files with this name in the folders of all releases.
pub(crate) fn released_lines(name: &str) -> Vec<String> {
    let mut released = Vec::new();
    for release in fs::read_dir(RELEASES).expect("the folder is there") {
        let file = release.expect("it can be read").path().join(name);
        if file.exists() {
            released.extend(fs::read_to_string(file).expect("it is text").lines().map(str::to_owned));
        }
    }
    released
}

/// Writes a file of the release that `SELVEDGE_RELEASE` names, if that is set.
pub(crate) fn record_release(name: &str, added: &[&str]) {
    let Some(release) = std::env::var_os("SELVEDGE_RELEASE") else { return };
    let file = Path::new(RELEASES).join(release).join(name);
    assert!(!file.exists(), "{} is already released", file.display());
    let text: String = added.iter().map(|line| format!("{line}\n")).collect();
    fs::write(file, text).expect("the release has a folder");
}

#[test]
fn released_items_stay_and_new_types_can_grow() {
    let released = released_lines("interface.txt");
    let current: Vec<String> = CRATES.iter().flat_map(|(name, interface)| lines(name, interface)).collect();
    let faults = faults(&released, &current);
    assert!(faults.is_empty(), "{}", faults.join("\n"));

    record_release("interface.txt", &without(&current, &released));
}

const SAMPLE: &str = "
    mod parts {
        pub fn knock(times: u8) {}
        pub struct Tool { pub size: u8 }
        impl Tool { pub fn hone() {} }
        pub(crate) trait Oiled {}
        impl Oiled for Door {}
    }
    pub use parts::knock;
    pub mod back { pub fn knock(count: u8) {} }
    pub mod internal { pub use crate::parts::Tool; }
    #[derive(Clone)] pub struct Options { pub depth: u8 }
    pub struct Door { pub width: u8, secret: u8 }
    impl Door { pub const fn open(self) -> bool {} pub fn shut(&self) {} }
    impl Iterator for Door { type Item = i8; }
    pub struct Frame<T>(T);
    impl<T: Send> Frame<T> { pub fn fit() {} }
    pub enum Side { In, Out }
    #[non_exhaustive] pub enum Fault { Stuck { force: u8 }, #[non_exhaustive] Bent { angle: u8 } }
    pub trait Lock { fn turn(); fn test() {} }
    codes! { Jammed = 1; }
    pub type Gate = u16;
    pub const SIDES: [Side; 2] = [];";

fn faults_of_edit(old: &str, new: &str) -> Vec<String> {
    assert_eq!(SAMPLE.matches(old).count(), 1, "{old}");
    let scratch = Scratch::new("released");
    let read = |source: &str| lines("doors", &Interface::read(scratch.file("lib.rs", source).as_ref()));
    faults(&read(SAMPLE), &read(&SAMPLE.replace(old, new)))
}

#[test]
fn breaking_changes_and_new_closed_types_are_refused() {
    for (old, new) in [
        ("times: u8", "times: u8, loud: bool"),
        ("pub use parts::knock;", ""),
        ("depth: u8", "depth: u8, pub more: u8"),
        ("depth: u8", "depth: u8, hidden: u8"),
        ("pub struct Options", "#[non_exhaustive] pub struct Options"),
        ("#[derive(Clone)]", ""),
        ("width: u8", "width: u16"),
        ("-> bool", "-> u8"),
        ("const fn", "fn"),
        ("&self", "&mut self"),
        ("pub fn shut", "pub async fn shut"),
        ("Item = i8", "Item = u8"),
        ("T: Send", "T: Send + Sync"),
        ("In, Out", "In, Out, Between"),
        ("Jammed = 1;", "Jammed = 1; Open = 2;"),
        ("force: u8", "force: u8, since: u8"),
        ("fn turn();", "fn turn(); fn pick();"),
        ("fn test() {}", "fn test();"),
        ("trait Lock", "trait Lock: Send"),
        ("Gate = u16", "Gate = u32"),
        ("Side; 2", "Side; 3"),
        ("pub type", "pub struct New { pub field: u8 } pub type"),
        ("pub type", "pub enum New { One } pub type"),
    ] {
        assert!(!faults_of_edit(old, new).is_empty(), "`{old}` became `{new}`");
    }
}

#[test]
fn compatible_changes_are_accepted() {
    for (old, new) in [
        ("times: u8", "mut often: u8,"),
        ("(self)", "(mut self)"),
        ("pub fn shut", "pub const fn shut"),
        ("size: u8", "size: u16"),
        ("hone()", "hone(angle: u8)"),
        ("impl Oiled for Door {}", ""),
        ("#[derive(Clone)]", "impl Clone for Options {} #[derive(Debug)]"),
        ("secret: u8", "pub height: u8, code: u16"),
        ("Stuck", "Lost, Stuck"),
        ("angle: u8", "angle: u8, since: u8"),
        ("fn turn();", "fn turn(); fn pick() {}"),
        ("pub type", "pub struct New(u8); #[non_exhaustive] pub enum Other { One } pub type"),
    ] {
        assert_eq!(faults_of_edit(old, new), [""; 0], "`{old}` became `{new}`");
    }
}
