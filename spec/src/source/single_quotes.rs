//! Texts in single quotes, as in SQL and TypeScript. They are no tokens of Rust, so they would hide every other error.

use super::MAX_NESTING;
use super::opaque_length;
use proc_macro2::{Group, Literal, TokenStream, TokenTree};

/// The suffix that marks a string which was written in single quotes. The parser reports it.
pub(crate) const SINGLE_QUOTED: &str = "_in_single_quotes";

/// Splits a text into tokens, with a marked string for each text in single quotes. `None` if that is not what keeps it
/// from consisting of tokens.
pub(super) fn tokens(text: &str) -> Option<TokenStream> {
    // Only quotes are replaced, so every token keeps its location.
    let mut copy = String::with_capacity(text.len());
    let mut rest = text;
    while let Some(first) = rest.chars().next() {
        let length = if let Some(content) = quoted(rest) {
            copy.extend(["\"", content, "\""]);
            content.len() + 2
        } else {
            let length = opaque_length(rest).max(first.len_utf8());
            copy.push_str(&rest[..length]);
            length
        };
        rest = &rest[length..];
    }
    marked(copy.parse().ok()?, text, 0)
}

/// The content of the text in single quotes with which `rest` starts, if it means the same in double quotes.
fn quoted(rest: &str) -> Option<&str> {
    let inside = rest.strip_prefix('\'')?;
    let end = inside.find(['\'', '"', '\\', '\n'])?;
    inside[end..].starts_with('\'').then(|| &inside[..end])
}

/// Marks each string that starts with a single quote in the original text.
fn marked(tokens: TokenStream, original: &str, depth: usize) -> Option<TokenStream> {
    if depth > MAX_NESTING {
        return None;
    }
    let mark = |token: TokenTree| {
        let span = token.span();
        let mut token: TokenTree = match token {
            TokenTree::Group(group) => {
                Group::new(group.delimiter(), marked(group.stream(), original, depth + 1)?).into()
            }
            TokenTree::Literal(string) if quoted(original.get(span.byte_range())?).is_some() => {
                format!("{string}{SINGLE_QUOTED}").parse::<Literal>().ok()?.into()
            }
            other => other,
        };
        token.set_span(span);
        Some(token)
    };
    tokens.into_iter().map(mark).collect()
}
