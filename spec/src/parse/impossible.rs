//! `=> impossible`: a rejection with an error that needs no declaration. The analysis adds the rule against it.

use super::cursor::Cursor;
use super::{Parsed, rule};
use crate::ast::{Attributes, ClaimDecl, Context, EffectDecl, PayloadDecl};
use crate::code::Code;
use crate::diagnostics::Diagnostic;
use crate::ir::{Name, SpanId};
use proc_macro2::TokenTree;

const ERROR: &str = "Impossible";

/// `impossible` or `impossible within b`, if it is the only effect.
pub(super) fn take(cursor: &mut Cursor<'_>) -> Parsed<Option<ClaimDecl>> {
    if cursor.peek_second().is_some_and(|second| !matches!(second, TokenTree::Ident(word) if word == "within")) {
        return Ok(None);
    }
    let Some(at) = cursor.take_word("impossible") else { return Ok(None) };
    let within = rule::within(cursor)?;
    cursor.finish()?;
    Ok(Some(ClaimDecl { at, within }))
}

/// The effect of an impossible outcome that answers all the same.
pub(super) fn rejection(at: SpanId) -> EffectDecl {
    EffectDecl::Reject(at, Name { text: ERROR.to_owned(), at }, Vec::new())
}

/// The error for the word in any other place.
pub(super) fn misplaced(at: SpanId) -> Diagnostic {
    Diagnostic::new(Code::BadEffect, at, "`impossible` must be alone after `=>`")
        .help("write `name when ... => impossible;`: such an outcome changes nothing")
}

/// Declares the error, if an outcome so far needs it and the author has not.
pub(super) fn declare_error(context: &mut Context) {
    let mut outcomes = context.commands.iter().flat_map(|command| &command.outcomes);
    let Some(outcome) = outcomes.find(|outcome| outcome.impossible.is_some()) else { return };
    if context.errors.iter().any(|error| error.name.text == ERROR) {
        return;
    }

    let docs = "The command met a case that is declared as impossible, and changed nothing.".to_owned();
    context.errors.push(PayloadDecl {
        attributes: Attributes { docs, ..Attributes::default() },
        name: Name { text: ERROR.to_owned(), at: outcome.effects[0].location() },
        is_internal: false,
        is_unordered: false,
        fields: Vec::new(),
    });
}
