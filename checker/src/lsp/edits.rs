//! The edits that the server offers besides renaming: quick fixes, and formatting.

use super::document::Document;
use super::protocol::{Range, TextEdit};
use selvedge_spec::format;
use serde_json::{Value, json};

/// A quick fix for each diagnostic that touches the range and has one.
pub(super) fn quick_fixes(document: &Document, uri: &str, range: Range) -> Vec<Value> {
    let mut actions = Vec::new();
    for (analysis, problem) in document.problems().filter(|(_, problem)| !problem.fix.is_empty()) {
        let diagnostic = document.published(analysis, problem, uri);
        if diagnostic.range.end < range.start || range.end < diagnostic.range.start {
            continue;
        }

        let edits = problem.fix.iter().map(|edit| replacement(document, edit.bytes(&analysis.spans), edit.text()));
        actions.push(json!({
            "title": problem.help.as_ref().unwrap_or(&problem.message),
            "kind": "quickfix",
            "diagnostics": [diagnostic],
            "edit": { "changes": { uri: edits.collect::<Vec<_>>() } },
        }));
    }
    actions
}

/// The edit that formats a `.life` file as `selvedge fmt` does. There is none if it is formatted, or has a syntax error.
/// A Rust file gets none either: an editor may apply those of rustfmt at the same time.
pub(super) fn formatting(document: &Document) -> Option<TextEdit> {
    let text = document.text.as_str();
    if document.is_rust {
        return None;
    }
    let formatted = format::file(text, document.is_rust).ok().filter(|formatted| formatted != text)?;
    Some(replacement(document, 0..text.len(), &formatted))
}

fn replacement(document: &Document, bytes: std::ops::Range<usize>, text: &str) -> TextEdit {
    let range = Range { start: document.text.position_of(bytes.start), end: document.text.position_of(bytes.end) };
    TextEdit { range, new_text: text.to_owned() }
}
