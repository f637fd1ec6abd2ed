//! Breaks long lines between words.

use anstream::adapter::strip_str;
use selvedge_report::report::wrap_words;

/// The additional indentation of the lines that continue a broken one.
const HANGING_INDENT: usize = 2;

/// The start of the line with the advice of a diagnostic.
const HELP: &str = "= help: ";

/// Breaks every line of a text without colours.
pub(super) fn report(text: &str, width: usize) -> String {
    let wrapped = |line: &str| wrap_words(line, width, indentation(line) + HANGING_INDENT) + "\n";
    text.lines().map(wrapped).collect()
}

/// Breaks the messages and the help of diagnostics. Their other lines show source text, whose columns matter.
pub(super) fn diagnostics(text: &str, width: usize) -> String {
    let mut lines = Vec::new();
    for line in text.lines() {
        match continuation_indent(line) {
            Some(indent) => lines.push(wrap_words(line, width, indent)),
            None => lines.push(line.to_owned()),
        }
    }
    lines.join("\n")
}

/// The indentation with which a line of a diagnostic continues; `None` if it is no prose.
fn continuation_indent(line: &str) -> Option<usize> {
    let plain = strip_str(line).to_string();
    let words = plain.trim_start();
    let indent = indentation(&plain);

    if words.starts_with("error") {
        Some(indent + HANGING_INDENT)
    } else if words.starts_with(HELP) {
        Some(indent + HELP.len())
    } else {
        None
    }
}

fn indentation(line: &str) -> usize {
    line.len() - line.trim_start().len()
}
