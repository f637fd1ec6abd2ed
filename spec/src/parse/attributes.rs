//! Documentation and attributes.

use super::Parsed;
use super::cursor::Cursor;
use crate::ast::{Allow, Attributes};
use crate::code::Code;
use crate::diagnostics::Diagnostic;
use crate::ir::SpanId;
use proc_macro2::Delimiter;
use std::cell::Cell;

/// The attributes that only change the generated Rust. Whoever can use one takes it out.
#[derive(Default)]
pub(super) struct RustAttributes {
    pub(super) no_bare_moves: Option<SpanId>,
}

impl RustAttributes {
    /// Reports the attributes that are left.
    pub(super) fn refuse(self, cursor: &Cursor<'_>) {
        if let Some(at) = self.no_bare_moves {
            let problem = Diagnostic::new(Code::Syntax, at, "`no_bare_moves` applies to a whole declaration");
            cursor.parser().sink.report(problem.help("put it before `context`"));
        }
    }
}

/// `/// documentation` and `#[allow(code, reason = "...")]`.
pub(super) fn attributes(cursor: &mut Cursor<'_>) -> Parsed<Attributes> {
    let (attributes, rust) = with_rust(cursor)?;
    rust.refuse(cursor);
    Ok(attributes)
}

/// The same, and `#[no_bare_moves]`.
pub(super) fn with_rust(cursor: &mut Cursor<'_>) -> Parsed<(Attributes, RustAttributes)> {
    let mut attributes = Attributes::default();
    let mut rust = RustAttributes::default();
    while let Some(at) = cursor.take_punct("#") {
        if cursor.take_punct("!").is_some() {
            let problem = Diagnostic::new(Code::Syntax, at, "inner documentation is not allowed here");
            return Err(problem.help("write `///` before the thing itself").into());
        }
        let group = cursor.group(Delimiter::Bracket, "`[` of an attribute")?;
        let mut inside = Cursor::inside(cursor.parser(), &group);
        if inside.take_word("doc").is_some() {
            inside.punct("=")?;
            let line = inside.text("documentation text")?;
            push_doc_line(&mut attributes.docs, &line);
        } else if inside.take_word("allow").is_some() {
            let list = inside.group(Delimiter::Parenthesis, "`(code, reason = \"...\")`")?;
            attributes.allows.push(allow(&mut Cursor::inside(cursor.parser(), &list))?);
        } else if let Some(at) = inside.take_word("no_bare_moves") {
            rust.no_bare_moves = Some(at);
        } else {
            return Err(inside.expected("`allow` or documentation").into());
        }
        inside.end("`]`")?;
    }
    Ok((attributes, rust))
}

fn push_doc_line(docs: &mut String, line: &str) {
    if !docs.is_empty() {
        docs.push('\n');
    }
    // The formatter removes trailing white space, so it must not be part of the documentation.
    docs.push_str(line.strip_prefix(' ').unwrap_or(line).trim_end());
}

fn allow(cursor: &mut Cursor<'_>) -> Parsed<Allow> {
    let code = cursor.name("a lint")?;
    let mut reason = None;
    if cursor.take_punct(",").is_some() {
        cursor.word("reason")?;
        cursor.punct("=")?;
        reason = Some(cursor.text("the reason in quotes")?);
    }
    cursor.end("`)`")?;
    Ok(Allow { code, reason, used: Cell::new(false) })
}
