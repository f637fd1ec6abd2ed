//! Source texts: `.life` files, and Rust files that contain `lifecycle! { ... }`.

mod single_quotes;
mod slips;
mod unclosed;

pub(crate) use single_quotes::SINGLE_QUOTED;

use crate::ir::SpanId;
use crate::spans::Spans;
use proc_macro2::{Delimiter, Group, Spacing, TokenStream, TokenTree};
use std::fmt;
use std::ops::Range;

/// Limit for nested brackets, negations and type arguments. It keeps the recursion within the stack.
pub(crate) const MAX_NESTING: usize = 128;

/// An error that prevents a text from being split into tokens.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct LexError {
    /// The byte offset of the error.
    pub offset: usize,
    /// A description of the error.
    pub message: String,
}

impl LexError {
    fn at(text: &str, offset: usize) -> Self {
        let offset = text.floor_char_boundary(offset);
        if let Some(slip) = slips::cause(text, offset) {
            return slip;
        }
        let is_open = text[offset..].starts_with(['(', '[', '{']);
        let offset = if is_open { unclosed::forgotten(text).unwrap_or(offset) } else { offset };
        let message = match &text[offset..] {
            rest if rest.starts_with(['(', '[', '{']) => "this bracket is never closed".to_owned(),
            rest if rest.starts_with([')', ']', '}']) => "this bracket closes none that is open here".to_owned(),
            rest if rest.starts_with("/*") => "this comment is never closed".to_owned(),
            rest if rest.starts_with('\'') => "a text has double quotes: write `\"...\"`".to_owned(),
            rest if rest.trim_start_matches(['b', 'c', 'r', '#']).starts_with(['"', '\'']) => {
                "this string is never closed, or contains an invalid escape".to_owned()
            }
            rest => match rest.chars().next() {
                Some(character) => format!("`{}` means nothing here", character.escape_debug()),
                None => "the text ends too early".to_owned(),
            },
        };
        Self { offset, message }
    }

    /// The range of the character at which the error occurs.
    pub(crate) fn range(&self, text: &str) -> Range<usize> {
        let start = text.floor_char_boundary(self.offset);
        let length = text[start..].chars().next().map_or(0, char::len_utf8);
        start..start + length
    }
}

impl fmt::Display for LexError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.message)
    }
}

impl std::error::Error for LexError {}

/// Splits a `.life` file into tokens.
///
/// # Errors
/// Returns an error if the text does not consist of Rust tokens, for example because of an unclosed bracket or quote.
pub fn tokens(text: &str) -> Result<TokenStream, LexError> {
    text.parse::<TokenStream>().map_err(|error| LexError::at(text, error.span().byte_range().start))
}

/// Returns the declarations in a Rust file: the tokens inside each `lifecycle! { ... }`.
///
/// # Errors
/// Returns an error if the text does not consist of Rust tokens.
pub fn lifecycles(text: &str) -> Result<Vec<TokenStream>, LexError> {
    Ok(blocks(text)?.iter().map(Group::stream).collect())
}

/// Returns the declarations in a file that a person wrote: a Rust file, or else a `.life` file.
///
/// # Errors
/// Returns an error if the text does not consist of Rust tokens, or if a declaration has a typing slip that changes its
/// meaning, such as `1,000` for one number.
pub fn declarations(text: &str, is_rust: bool) -> Result<Vec<TokenStream>, LexError> {
    if !is_rust {
        let tokens = tokens(text).or_else(|error| single_quotes::tokens(text).ok_or(error))?;
        return slips::check(text, 0..text.len()).map(|()| vec![tokens]);
    }
    let checked = |block: &Group| slips::check(text, block.span().byte_range()).map(|()| block.stream());
    blocks(text)?.iter().map(checked).collect()
}

/// Returns the path of each `lifecycle!(file = "...")` in a Rust file. It is relative to the root of the crate.
#[must_use]
pub fn included_files(text: &str) -> Vec<String> {
    let path = |call: &Group| match &call.stream().into_iter().collect::<Vec<_>>()[..] {
        [TokenTree::Ident(file), TokenTree::Punct(_), TokenTree::Literal(name), ..] if file == "file" => {
            if let syn::Lit::Str(name) = syn::Lit::new(name.clone()) {
                Some(name.value())
            } else {
                None
            }
        }
        _ => None,
    };
    calls(text).unwrap_or_default().iter().filter_map(path).collect()
}

/// Like [`lifecycles`], but with the braces.
pub(crate) fn blocks(text: &str) -> Result<Vec<Group>, LexError> {
    Ok(calls(text)?.into_iter().filter(|call| call.delimiter() == Delimiter::Brace).collect())
}

/// The bracket of each call of `lifecycle!`.
fn calls(text: &str) -> Result<Vec<Group>, LexError> {
    let mut found = Vec::new();
    let mut open = vec![tokens(text)?.into_iter().peekable()];
    while let Some(top) = open.last_mut() {
        match top.next() {
            None => {
                open.pop();
            }
            Some(TokenTree::Ident(ident)) if ident == "lifecycle" => {
                let is_call = matches!(top.peek(), Some(TokenTree::Punct(punct)) if punct.as_char() == '!' && punct.spacing() == Spacing::Alone);
                if is_call {
                    top.next();
                    if let Some(TokenTree::Group(body)) = top.peek() {
                        found.push(body.clone());
                        top.next();
                    }
                }
            }
            Some(TokenTree::Group(group)) => open.push(group.stream().into_iter().peekable()),
            Some(_) => {}
        }
    }
    Ok(found)
}

/// Returns the length of the comment or string with which a text starts, without the end of a comment's line. 0 if it
/// starts with neither.
#[must_use]
pub fn opaque_length(text: &str) -> usize {
    // Callers ask at every character, and this crate is not optimised.
    if !matches!(text.as_bytes(), [b'/' | b'r' | b'"', ..]) {
        return 0;
    }

    if text.starts_with("//") {
        return text.find('\n').unwrap_or(text.len());
    }
    if text.starts_with("/*") {
        return block_comment_length(text);
    }
    if let Some(raw) = text.strip_prefix('r')
        && let Some(inside) = raw.trim_start_matches('#').strip_prefix('"')
    {
        let end = format!("\"{}", &raw[..raw.len() - inside.len() - 1]);
        return inside.find(&end).map_or(text.len(), |at| text.len() - inside.len() + at + end.len());
    }
    let Some(inside) = text.strip_prefix('"') else { return 0 };
    let mut is_escaped = false;
    let end = inside.find(|character| {
        let is_end = character == '"' && !is_escaped;
        is_escaped = character == '\\' && !is_escaped;
        is_end
    });
    end.map_or(text.len(), |end| end + 2)
}

/// Block comments can be nested.
fn block_comment_length(text: &str) -> usize {
    let mut depth = 0;
    let mut at = 0;
    while let Some(pair) = text.as_bytes().get(at..at + 2) {
        let change = i32::from(pair == b"/*") - i32::from(pair == b"*/");
        depth += change;
        at += if change == 0 { 1 } else { 2 };
        if depth == 0 {
            return at;
        }
    }
    text.len()
}

/// Returns the byte range of a location in its source text.
#[must_use]
pub fn byte_range(spans: &Spans, at: SpanId) -> Range<usize> {
    spans.span(at).byte_range()
}
