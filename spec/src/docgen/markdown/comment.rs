//! Documentation comments as Markdown that shows them as they are written.
//!
//! Paragraphs, list items, code spans and closed code blocks keep their meaning. All other markup is escaped, so a
//! comment hides none of its own text, and cannot affect the rest of the page.

use super::table::code;
use std::fmt::Write as _;

enum Block<'a> {
    /// A paragraph, or a list item. `marker` is empty, or has the form `  - ` or `1. `.
    Text {
        marker: String,
        lines: Vec<&'a str>,
    },
    Code {
        language: &'a str,
        lines: &'a [&'a str],
    },
}

/// Formats a comment for a place of its own on the page.
pub(super) fn blocks(comment: &str) -> String {
    render(comment, |language, lines| {
        let longest = lines.iter().flat_map(|line| line.split(|c| c != '`')).map(str::len).max().unwrap_or(0);
        let fence = "`".repeat(longest.max(2) + 1);
        format!("{fence}{language}\n{}\n{fence}", lines.join("\n"))
    })
}

/// Formats a comment for a cell or a list item, where a code block becomes a code span.
pub(super) fn inline(comment: &str) -> String {
    render(comment, |_, lines| code(&lines.join(" ")))
}

/// Escapes all markup in a text that is part of a line.
pub(super) fn plain(text: &str) -> String {
    let mut out = String::new();
    for (at, c) in text.char_indices() {
        let is_inside_word =
            || text[..at].ends_with(char::is_alphanumeric) && text[at + 1..].starts_with(char::is_alphanumeric);
        if "\\`*[]<>|#~$&".contains(c) || (c == '_' && !is_inside_word()) {
            out.push('\\');
        }
        out.push(if c.is_control() { ' ' } else { c });
    }
    out
}

fn render(comment: &str, format_code: impl Fn(&str, &[&str]) -> String) -> String {
    let comment = comment.replace("\r\n", "\n");
    let lines: Vec<&str> = comment.split(['\n', '\r']).collect();

    let mut out = String::new();
    let mut follows_item = false;
    for block in parse(&lines) {
        let is_item = matches!(&block, Block::Text { marker, .. } if !marker.is_empty());
        if !out.is_empty() {
            out.push_str(if is_item && follows_item { "\n" } else { "\n\n" });
        }
        match block {
            Block::Code { language, lines } => out.push_str(&format_code(language, lines)),
            Block::Text { marker, lines } => {
                let text = with_code_spans(&lines.join(" "));
                let guard = if text.starts_with(['-', '+']) { "\\" } else { "" };
                let _ = write!(out, "{marker}{guard}{text}");
            }
        }
        follows_item = is_item;
    }
    out
}

fn parse<'a>(mut lines: &'a [&'a str]) -> Vec<Block<'a>> {
    let mut blocks = Vec::new();
    let mut can_continue = false;
    while let [line, rest @ ..] = lines {
        lines = rest;
        let text = line.trim();
        if let Some((language, length)) = code_block(text, rest) {
            blocks.push(Block::Code { language, lines: &rest[..length] });
            lines = &rest[length + 1..];
            can_continue = false;
            continue;
        }

        let previous = if let Some(Block::Text { marker, .. }) = blocks.last() { marker.len() } else { 0 };
        if let Some((marker, text)) = list_item(text, can_continue && previous == 0) {
            // An item that is indented by more than the text of its predecessor would be a code block.
            let indent = " ".repeat(previous.min(line.len() - line.trim_start().len()));
            blocks.push(Block::Text { marker: format!("{indent}{marker} "), lines: vec![text] });
        } else if !text.is_empty() {
            match blocks.last_mut() {
                Some(Block::Text { lines, .. }) if can_continue => lines.push(text),
                _ => blocks.push(Block::Text { marker: String::new(), lines: vec![text] }),
            }
        }
        can_continue = !text.is_empty();
    }
    blocks
}

/// The language and the number of lines of the code block that a line opens, if a later line closes it.
fn code_block<'a>(line: &'a str, later: &[&str]) -> Option<(&'a str, usize)> {
    let language = line.trim_start_matches('`');
    let fence = &line[..line.len() - language.len()];
    let is_word = language.trim().chars().all(|c| c.is_alphanumeric() || "_-+,".contains(c));
    if fence.len() < 3 || !is_word {
        return None;
    }
    Some((language.trim(), later.iter().position(|line| line.trim() == fence)?))
}

/// The marker and the text of a list item. Within a paragraph, no other number than 1 begins a list.
fn list_item(line: &str, is_in_paragraph: bool) -> Option<(&str, &str)> {
    let (marker, text) = line.split_once(' ')?;
    let number = marker.strip_suffix(['.', ')']).filter(|digits| digits.bytes().all(|it| it.is_ascii_digit()));
    let is_numbered = number.is_some_and(|digits| digits == "1" || (!digits.is_empty() && !is_in_paragraph));
    (is_numbered || ["-", "*", "+"].contains(&marker)).then_some((marker, text.trim_start()))
}

/// Escapes a text except for its code spans.
fn with_code_spans(text: &str) -> String {
    let mut out = String::new();
    let mut rest = text;
    while let Some((start, fence)) = backticks(rest).next() {
        let inside = &rest[start + fence..];
        let end = backticks(inside).find(|(_, length)| *length == fence).map(|(end, _)| end);
        if let Some(end) = end.filter(|end| !inside[..*end].trim().is_empty()) {
            out.extend([plain(&rest[..start]), code(&inside[..end])]);
            rest = &inside[end + fence..];
        } else {
            out.push_str(&plain(&rest[..start + fence]));
            rest = inside;
        }
    }
    out + &plain(rest)
}

/// The start and the length of each run of backticks.
fn backticks(text: &str) -> impl Iterator<Item = (usize, usize)> + use<'_> {
    let starts = text.match_indices('`').map(|(at, _)| at).filter(|at| !text[..*at].ends_with('`'));
    starts.map(|at| (at, text[at..].bytes().take_while(|byte| *byte == b'`').count()))
}
