//! Formatter for declarations.
//!
//! ```text
//! text -> nodes (tokens with comments) -> statements -> lines
//! ```
//!
//! The formatter changes white space only. Comments and documentation keep their positions. It keeps one empty line
//! between two elements and removes further ones. A list with a comma after its last element gets one line for each
//! element.

mod inline;
mod layout;
mod node;
mod outcome;
mod statement;

use crate::code::Code;
use crate::ir::PointerWidth;
use crate::parse::parse;
use crate::source::{self, LexError};
use crate::{Analysis, Diagnostic, Sink, Spans, declare};
use node::{SyntaxKind, SyntaxNode, nodes};
use proc_macro2::TokenStream;
use statement::Ends;
use std::ops::Range;

/// The reason why a text cannot be formatted.
#[derive(Debug)]
pub enum FormatError {
    /// The text does not consist of tokens.
    Lex(LexError),
    /// A declaration in the text has syntax errors. The diagnostics contain no others.
    Syntax(Box<Analysis>),
    /// Formatting would change more than white space. This is a bug in the formatter.
    Changed,
}

/// Formats a file with [`rust`] or with [`life`].
///
/// # Errors
/// As those functions.
pub fn file(text: &str, is_rust: bool) -> Result<String, FormatError> {
    if is_rust { rust(text) } else { life(text) }
}

/// Formats a `.life` file.
///
/// # Errors
/// Returns an error if the text cannot be parsed.
pub fn life(text: &str) -> Result<String, FormatError> {
    let (mark, bare) = text.strip_prefix('\u{feff}').map_or(("", text), |bare| ("\u{feff}", bare));
    let tokens = source::tokens(bare).map_err(FormatError::Lex)?;
    check_syntax(&tokens)?;
    let set = with_line_endings_of(text, &layout::block(&nodes(bare, &tokens, 0..bare.len()), 0, Ends::Items));
    let again = source::tokens(&set).map_err(|_| FormatError::Changed)?;
    check_unchanged(&nodes(bare, &tokens, 0..bare.len()), &nodes(&set, &again, 0..set.len()))?;
    Ok(format!("{mark}{set}"))
}

/// Formats each `lifecycle! { ... }` in a Rust file and leaves everything else unchanged.
///
/// # Errors
/// Returns an error if the file does not consist of Rust tokens, or if a declaration cannot be parsed.
pub fn rust(text: &str) -> Result<String, FormatError> {
    let (mark, bare) = text.strip_prefix('\u{feff}').map_or(("", text), |bare| ("\u{feff}", bare));
    let mut set = bare.to_owned();
    for group in source::blocks(bare).map_err(FormatError::Lex)?.iter().rev() {
        check_syntax(&group.stream())?;
        let inside = group.span_open().byte_range().end..group.span_close().byte_range().start;
        let inner = nodes(bare, &group.stream(), inside.clone());
        let indent = indent(bare, &inside);
        let lines = layout::block(&inner, indent + 4, Ends::Items);
        set.replace_range(inside, &with_line_endings_of(text, &format!("\n{lines}{}", " ".repeat(indent))));
    }
    let (before, after) = (source::tokens(bare).map_err(FormatError::Lex)?, source::tokens(&set));
    let after = after.map_err(|_| FormatError::Changed)?;
    check_unchanged(&nodes(bare, &before, 0..bare.len()), &nodes(&set, &after, 0..set.len()))?;
    Ok(format!("{mark}{set}"))
}

/// Returns an error if the declaration has syntax errors. Other errors do not prevent formatting.
fn check_syntax(tokens: &TokenStream) -> Result<(), FormatError> {
    let is_syntax_error = |problem: &Diagnostic| matches!(problem.code, Code::Syntax | Code::NestingTooDeep);
    // Parsing suffices for a correct text, and the analysis takes much longer.
    let sink = Sink::default();
    parse(tokens.clone(), PointerWidth::Wide, &Spans::default(), &sink);
    if !sink.into_diagnostics().iter().any(is_syntax_error) {
        return Ok(());
    }
    let mut declared = declare(tokens.clone());
    declared.diagnostics.retain(is_syntax_error);
    Err(FormatError::Syntax(Box::new(declared)))
}

/// The indentation of the line on which a bracket opens, in spaces.
fn indent(text: &str, inside: &Range<usize>) -> usize {
    let line = text[..inside.start].rsplit('\n').next().unwrap_or_default();
    line.len() - line.trim_start_matches(' ').len()
}

/// Converts the line endings of `set` to those of `text`.
fn with_line_endings_of(text: &str, set: &str) -> String {
    let first = text.find('\n').unwrap_or_default();
    if text[..first].ends_with('\r') { set.replace("\r\n", "\n").replace('\n', "\r\n") } else { set.to_owned() }
}

/// Returns an error if more than white space has changed.
fn check_unchanged(before: &[SyntaxNode], after: &[SyntaxNode]) -> Result<(), FormatError> {
    if significant_text(before) == significant_text(after) { Ok(()) } else { Err(FormatError::Changed) }
}

/// Returns all tokens and comments without the white space between them.
fn significant_text(nodes: &[SyntaxNode]) -> Vec<String> {
    let mut tokens = Vec::new();
    let mut comments = Vec::new();
    collect_text(nodes, &mut tokens, &mut comments);
    tokens.append(&mut comments);
    tokens
}

fn collect_text(nodes: &[SyntaxNode], tokens: &mut Vec<String>, comments: &mut Vec<String>) {
    for node in nodes {
        match &node.kind {
            SyntaxKind::Comment(text) => comments.push(text.replace("\r\n", "\n")),
            SyntaxKind::Word(text)
            | SyntaxKind::Literal(text)
            | SyntaxKind::Operator(text)
            | SyntaxKind::Docs(text) => {
                tokens.push(text.replace("\r\n", "\n"));
            }
            SyntaxKind::Attribute(inner) => {
                tokens.push("#[".to_owned());
                collect_text(inner, tokens, comments);
                tokens.push("]".to_owned());
            }
            SyntaxKind::Group(open, inner, close) => {
                tokens.push((*open).to_owned());
                collect_text(inner, tokens, comments);
                tokens.push((*close).to_owned());
            }
        }
    }
}
