//! Documentation and attributes.

use super::Parsed;
use super::cursor::Cursor;
use super::rust_types::rust_path;
use crate::ast::{Allow, Attributes, SealDecl};
use crate::code::Code;
use crate::diagnostics::Diagnostic;
use crate::ir::{Name, SpanId, Standalone};
use proc_macro2::Delimiter;
use std::cell::Cell;

/// The attributes that only change the generated Rust. Whoever can use one takes it out.
#[derive(Default)]
pub(super) struct RustAttributes {
    pub(super) sealed: Option<(SpanId, SealDecl)>,
    pub(super) standalone: Option<(SpanId, Standalone)>,
    pub(super) derives: Vec<Name>,
}

impl RustAttributes {
    /// Moves the derives to the attributes of an item, each once.
    pub(super) fn move_derives_to(&mut self, item: &mut Attributes) {
        for path in std::mem::take(&mut self.derives) {
            if item.derives.iter().all(|known| known.text != path.text) {
                item.derives.push(path);
            }
        }
    }

    /// Reports the attributes that are left.
    pub(super) fn refuse(self, cursor: &Cursor<'_>) {
        let sealed = self.sealed.map(|(at, _)| (at, "only a machine can be sealed"));
        for (at, message) in
            sealed.into_iter().chain(self.standalone.map(|(at, _)| (at, "only a machine can stand alone")))
        {
            let problem = Diagnostic::new(Code::Syntax, at, message);
            cursor.parser().sink.add(problem.help("put the attribute before `machine`, or remove it"));
        }
        if let Some(path) = self.derives.first() {
            let problem = Diagnostic::new(Code::Syntax, path.at, "`derive` is not allowed here");
            let help = "put it before an enum, record, event, error, command, entity, machine, or newtype without a \
                range; for other types, implement the trait by hand";
            cursor.parser().sink.add(problem.help(help));
        }
    }
}

/// `/// documentation` and `#[allow(code, reason = "...")]`.
pub(super) fn attributes(cursor: &mut Cursor<'_>) -> Parsed<Attributes> {
    let (attributes, rust) = with_rust(cursor)?;
    rust.refuse(cursor);
    Ok(attributes)
}

/// The same, `#[sealed]`, `#[standalone]` and `#[derive(Trait, ...)]`.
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
        } else if cursor.parser().sink.ignores_lints() && inside.take_word("no_bare_moves").is_some() {
            // The old version of a migration may have it, and nobody can edit that. It has no effect.
        } else if let Some(at) = inside.take_word("sealed") {
            rust.sealed = Some((at, seal(&mut inside)?));
        } else if let Some(at) = inside.take_word("standalone") {
            rust.standalone = Some((at, standalone(&mut inside)?));
        } else if inside.take_word("derive").is_some() {
            let list = inside.group(Delimiter::Parenthesis, "`(` and the traits")?;
            for mut piece in Cursor::inside(cursor.parser(), &list).split(',') {
                rust.derives.push(rust_path(&mut piece)?);
                piece.finish()?;
            }
        } else if inside.peek_word("cfg") || inside.peek_word("cfg_attr") {
            return Err(super::unsupported::configuration(inside.location()).into());
        } else {
            return Err(inside.expected("`allow`, `derive`, `sealed`, `standalone` or documentation").into());
        }
        inside.end("`]`")?;
    }
    Ok((attributes, rust))
}

/// Nothing or `(serde)`, after `sealed`
fn seal(cursor: &mut Cursor<'_>) -> Parsed<SealDecl> {
    Ok(SealDecl { has_wire_form: take_option(cursor, "serde")?, ..SealDecl::default() })
}

/// Nothing or `(untyped)`, after `standalone`
fn standalone(cursor: &mut Cursor<'_>) -> Parsed<Standalone> {
    Ok(if take_option(cursor, "untyped")? { Standalone::Untyped } else { Standalone::Typed })
}

/// Consumes a word in parentheses. Returns false if no parentheses are next.
fn take_option(cursor: &mut Cursor<'_>, word: &str) -> Parsed<bool> {
    let Some(options) = cursor.take_group(Delimiter::Parenthesis) else { return Ok(false) };
    let mut inside = Cursor::inside(cursor.parser(), &options);
    inside.word(word)?;
    inside.end("`)`").map(|()| true)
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
