//! The imports from a new crate's own library. Their order and their width depend on its name, and rustfmt must agree with
//! both. It may not be installed where the crate is created.

/// The settings with which the templates are formatted.
pub(super) const RUSTFMT: &str = "max_width = 120\nuse_small_heuristics = \"Max\"\n";

/// The widest `use` of a list that rustfmt leaves on one line with these settings.
const MAX_WIDTH: usize = 118;

/// Lets a file import from `library` instead of `placeholder`. These imports, each of which has one line, become the first
/// group, because rustfmt sorts only within a group.
pub(super) fn renamed(text: &str, placeholder: &str, library: &str) -> String {
    let Some(start) = text.find("\nuse ") else { return text.to_owned() };
    let (header, body) = text.split_at(start + 1);
    let prefix = format!("use {placeholder}::");

    let mut library_imports = String::new();
    let mut rest = String::new();
    for line in body.split_inclusive('\n') {
        match line.strip_prefix(&prefix) {
            Some(items) => library_imports.push_str(&import(library, items.trim_end())),
            None => rest.push_str(line),
        }
    }
    if library_imports.is_empty() {
        text.to_owned()
    } else {
        format!("{header}{library_imports}\n{}", rest.trim_start())
    }
}

fn import(library: &str, items: &str) -> String {
    let line = format!("use {library}::{items}");
    match line.strip_suffix("};").and_then(|open| open.split_once('{')) {
        Some((path, list)) if line.len() > MAX_WIDTH => format!("{path}{{\n    {list},\n}};\n"),
        _ => format!("{line}\n"),
    }
}
