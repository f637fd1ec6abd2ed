//! Writes the initial inputs of the fuzzer: the committed declarations, collected for each run.
//!
//! The fuzz target itself writes them before it starts. A separate program would not link, because instrumented code
//! calls libFuzzer.

#[path = "../../tests/language/format/declarations.rs"]
mod declarations;

use std::collections::BTreeSet;
use std::ffi::OsStr;
use std::path::Path;
use std::{env, fs, io};

/// The environment variable that names the folder for initial inputs.
pub(crate) const WANTED: &str = "SELVEDGE_SEEDS";

/// Writes every committed declaration, and a dictionary, if the environment variable names a folder.
///
/// # Panics
/// If a file cannot be written.
pub fn write_declarations() {
    let Some(folder) = env::var_os(WANTED) else { return };
    let texts: Vec<String> = declarations::declarations().into_iter().map(|(_, text)| text).collect();
    let seeds = texts.iter().map(String::as_bytes);
    write(&folder, seeds, &dictionary(&texts)).expect("seeds can be written");
}

/// Writes initial inputs and their dictionary into a folder.
pub(crate) fn write<'t>(folder: &OsStr, texts: impl Iterator<Item = &'t [u8]>, words: &str) -> io::Result<()> {
    let folder = Path::new(folder);
    fs::write(folder.with_extension("dict"), words)?;
    fs::create_dir_all(folder)?;
    texts.enumerate().try_for_each(|(number, text)| fs::write(folder.join(format!("seed{number:04}")), text))
}

/// The words of all texts and the punctuation of the language, in libFuzzer's format.
pub(crate) fn dictionary(texts: &[String]) -> String {
    let words = texts.iter().flat_map(|text| text.split(|c: char| !c.is_alphanumeric() && c != '_'));
    let signs = ["->", "..=", "=>", "==", "!=", "<=", ">=", "&&", "||", "r#", "#[allow(", "reason = "];
    let words: BTreeSet<&str> =
        words.filter(|word| word.is_ascii() && (2..30).contains(&word.len())).chain(signs).collect();
    words.iter().map(|word| format!("\"{word}\"\n")).collect()
}
