//! Every environment variable of the project is described in the manual.

use crate::manual::page::{Page, files, root};
use std::collections::BTreeSet;
use std::fs;

const PREFIX: &str = "SELVEDGE_";

fn variables(text: &str) -> BTreeSet<String> {
    let names = text.split(PREFIX).skip(1);
    let names = names.map(|rest| rest.chars().take_while(|c| c.is_ascii_uppercase() || *c == '_').collect::<String>());
    names.filter(|name| !name.is_empty()).map(|name| format!("{PREFIX}{name}")).collect()
}

#[test]
fn every_variable_is_described() {
    let described: BTreeSet<_> = Page::manual().iter().flat_map(|page| variables(&page.text)).collect();
    let sources = ["rs", "sh"].iter().flat_map(|extension| files(extension));
    let used = sources.flat_map(|name| variables(&fs::read_to_string(root().join(name)).expect("UTF-8")));
    let missing: BTreeSet<_> = used.filter(|name| !described.contains(name)).collect();
    assert!(missing.is_empty(), "no page describes {missing:?}");
}
