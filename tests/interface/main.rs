//! The public items of the published crates. A released item stays for ever, and a new one must be for users. What only
//! our own crates need belongs in a hidden module `internal`, which these tests leave out.

mod additions;
mod items;
mod released;
mod signatures;

use items::Interface;
use selvedge_tests::{Scratch, assert_expected};
use serde_json::Value;
use std::collections::BTreeMap;
use std::path::Path;
use std::process::Command;
use std::sync::LazyLock;

/// The published libraries, by name.
static CRATES: LazyLock<BTreeMap<String, Interface>> = LazyLock::new(|| {
    let mut cargo = Command::new(env!("CARGO"));
    let output = cargo.args(["metadata", "--no-deps", "--format-version", "1"]).output().expect("cargo runs");
    let metadata: Value = serde_json::from_slice(&output.stdout).expect("it prints JSON");
    let packages = metadata["packages"].as_array().expect("packages").iter();
    // All of `selvedge-smt` is internal.
    let published = packages.filter(|package| package["publish"].is_null() && package["name"] != "selvedge-smt");
    let targets = published.flat_map(|package| package["targets"].as_array().expect("targets"));
    let libraries: Vec<&Value> =
        targets.filter(|target| target["kind"][0] == "lib" || target["kind"][0] == "proc-macro").collect();
    assert!(libraries.len() > 15, "all of them are looked at");

    let read = |library: &Value| {
        let name = library["name"].as_str().expect("a name");
        (name.to_owned(), Interface::read(Path::new(library["src_path"].as_str().expect("a path"))))
    };
    libraries.into_iter().map(read).collect()
});

/// The lists in this folder show each new name in the difference of its commit.
#[test]
fn the_public_items_are_the_listed_ones() {
    for (name, interface) in &*CRATES {
        let list: String = interface.names.iter().map(|item| format!("{item}\n")).collect();
        assert_expected(format!("{}/interface/{name}.txt", env!("CARGO_MANIFEST_DIR")), &list);
    }
}

#[test]
fn every_kind_of_item_is_listed_unless_it_is_private_or_internal() {
    let scratch = Scratch::new("interface");
    let parts = "
        pub struct Door { pub width: u8, secret: u8 }
        impl Door { #[doc(hidden)] pub fn open() {} pub(crate) fn oil() {} pub const WIDE: u8 = 2; }
        pub struct Tool(pub u8);
        #[macro_export] macro_rules! door { () => {} }";
    scratch.file("parts.rs", parts);
    let root = "
        mod parts;
        mod old { pub type Gate = u8; }
        pub use {old::*, parts::Door as Entry};
        pub mod shown { pub enum Side { In { depth: u8 } } pub trait Lock { fn turn(); } pub fn knock() {} fn wait() {} }
        pub mod internal { pub use crate::parts::Tool; pub struct Key(pub u8); pub fn pick() {} }";

    let found = Interface::read(scratch.file("lib.rs", root).as_ref()).names;
    let expected = "Door.width Door::WIDE Door::open Lock::turn Side::In Side::In.depth crate::Entry crate::Gate \
        crate::door! crate::shown crate::shown::Lock crate::shown::Side crate::shown::knock crate::{old::*}";
    assert_eq!(Vec::from_iter(found).join(" "), expected);
}
