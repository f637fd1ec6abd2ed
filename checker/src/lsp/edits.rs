//! The edits that the server offers besides renaming: quick fixes, and formatting.

use super::document::Document;
use lsp_types::{CodeAction, CodeActionKind, Range, TextEdit, Uri, WorkspaceEdit};
use selvedge_spec::format;

/// A quick fix for each diagnostic that touches the range and has one.
// The protocol's type for edits is a hash map. Its key is a URI, which does not change.
#[allow(clippy::disallowed_types, clippy::mutable_key_type)]
pub(super) fn quick_fixes(document: &Document, uri: &Uri, range: Range) -> Vec<CodeAction> {
    let mut actions = Vec::new();
    for declared in document.analyses() {
        for problem in declared.diagnostics.iter().filter(|problem| !problem.fix.is_empty()) {
            let diagnostic = document.published(declared, problem, uri);
            if diagnostic.range.end < range.start || range.end < diagnostic.range.start {
                continue;
            }

            let edits = problem.fix.iter().map(|edit| replacement(document, edit.bytes(&declared.spans), edit.text()));
            let changes = [(uri.clone(), edits.collect())].into_iter().collect();
            actions.push(CodeAction {
                title: problem.help.clone().unwrap_or_else(|| problem.message.clone()),
                kind: Some(CodeActionKind::QUICKFIX),
                diagnostics: Some(vec![diagnostic]),
                edit: Some(WorkspaceEdit { changes: Some(changes), ..WorkspaceEdit::default() }),
                ..CodeAction::default()
            });
        }
    }
    actions
}

/// The edit that formats a `.life` file as `selvedge fmt` does. There is none if it is formatted, or has a syntax error.
/// A Rust file gets none either: an editor may apply those of rustfmt at the same time.
pub(super) fn formatting(document: &Document) -> Option<TextEdit> {
    let text = &document.text;
    if document.is_rust {
        return None;
    }
    let formatted = format::life(text).ok().filter(|formatted| formatted != text)?;
    Some(replacement(document, 0..text.len(), &formatted))
}

fn replacement(document: &Document, bytes: std::ops::Range<usize>, text: &str) -> TextEdit {
    let range = Range { start: document.position_of(bytes.start), end: document.position_of(bytes.end) };
    TextEdit { range, new_text: text.to_owned() }
}
