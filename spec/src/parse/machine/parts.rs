//! Splits a machine into its parts, which can come in any order.

use crate::ast::SealDecl;
use crate::code::Code;
use crate::diagnostics::Diagnostic;
use crate::parse::cursor::{Cursor, without_raw};
use crate::parse::items;
use crate::parse::outside::CHECKS;
use crate::parse::recovery::is_punct;
use proc_macro2::{Delimiter, TokenTree};

/// The items that only a context has.
const CONTEXT_ONLY: [&str; 5] = ["actor", "supplied", "entity", "command", "outside"];

/// The items of Rust that have no production. A `struct` is a `record`, and each of the others has an error.
const RUST_ONLY: [&str; 6] = ["struct", "impl", "trait", "use", "mod", "static"];

/// The items that declare a type.
const TYPES: [&str; 6] = ["newtype", "enum", "record", "struct", "external", "type"];

/// The parts of a machine, in the order in which they are parsed.
#[derive(Default)]
pub(super) struct Parts<'a> {
    pub(super) items: Vec<Cursor<'a>>,
    pub(super) members: Vec<Cursor<'a>>,
    pub(super) lets: Vec<Cursor<'a>>,
    pub(super) transitions: Vec<Cursor<'a>>,
    /// The rules and the bounds.
    pub(super) checks: Vec<Cursor<'a>>,
    /// Has the names of the parts from which a `pub` was taken.
    pub(super) seal: Option<SealDecl>,
}

impl<'a> Parts<'a> {
    pub(super) fn split(cursor: &mut Cursor<'a>, mut seal: Option<SealDecl>) -> Self {
        let mut parts = Self::default();
        while !cursor.is_empty() {
            if let Some(seal) = take_pub(cursor, seal.as_mut()) {
                if take_constructor(cursor) {
                    seal.public_transitions.push("new".to_owned());
                    continue;
                }
                note_public(cursor, seal);
            }
            parts.add_next(cursor);
        }
        Self { seal, ..parts }
    }

    fn add_next(&mut self, cursor: &mut Cursor<'a>) {
        let Some(keyword) = item_keyword(after_attributes(cursor.rest())) else {
            let piece = cursor.take_until(';');
            match after_attributes(piece.rest()) {
                [TokenTree::Ident(word), TokenTree::Ident(_), ..] if word == "let" => self.lets.push(piece),
                tokens if is_transition(tokens) => self.transitions.push(piece),
                _ => self.members.push(piece),
            }
            return;
        };

        let Some(item) = cursor.next_item() else { return };
        if CONTEXT_ONLY.contains(&keyword) {
            let problem = Diagnostic::new(Code::Syntax, item.location(), format!("a machine has no `{keyword}`"));
            let problem = problem.help("declare a `context` with an entity and commands");
            cursor.parser().recover::<()>(&item, Err(problem.into()));
        } else if CHECKS.contains(&keyword) {
            self.checks.push(item);
        } else {
            self.items.push(item);
        }
    }
}

/// Removes a `pub` from behind the attributes of the next part. Returns the seal if there was one.
pub(super) fn take_pub<'s>(cursor: &mut Cursor<'_>, seal: Option<&'s mut SealDecl>) -> Option<&'s mut SealDecl> {
    let part @ [TokenTree::Ident(word), TokenTree::Ident(_), ..] = after_attributes(cursor.rest()) else { return None };
    if word != "pub" {
        return None;
    }

    if seal.is_none() {
        let parser = cursor.parser();
        let problem = Diagnostic::new(Code::Syntax, parser.spans.add(word.span()), "all of this machine is public");
        parser.sink.add(problem.help("remove `pub`, or put `#[sealed]` before `machine`"));
    }
    cursor.remove(cursor.rest().len() - part.len());
    seal
}

/// Consumes the `new;` of `pub new;`.
fn take_constructor(cursor: &mut Cursor<'_>) -> bool {
    let part = after_attributes(cursor.rest());
    let is_next = matches!(part, [TokenTree::Ident(word), end, ..] if word == "new" && is_punct(end, ';'));
    if is_next {
        cursor.take_until(';');
    }
    is_next
}

/// Adds the name of the next part to the public ones.
fn note_public(cursor: &Cursor<'_>, seal: &mut SealDecl) {
    let part = after_attributes(cursor.rest()).split(|token| is_punct(token, ';')).next().unwrap_or_default();
    let (names, name) = match part {
        [_, name, ..] if item_keyword(part).is_some_and(|word| TYPES.contains(&word)) => (&mut seal.public_types, name),
        [_, name, ..] if item_keyword(part) == Some("event") => (&mut seal.public_events, name),
        [_, name, ..] if item_keyword(part) == Some("error") => (&mut seal.public_errors, name),
        [name, ..] if is_transition(part) => (&mut seal.public_transitions, name),
        [name, colon, ..] if is_punct(colon, ':') => (&mut seal.public_fields, name),
        [TokenTree::Ident(word), name, ..] if word == "key" => (&mut seal.public_fields, name),
        _ => {
            let problem = Diagnostic::new(Code::Syntax, cursor.location(), "this cannot be `pub`");
            let help = "remove `pub`: it goes before a transition, a field, a type, an event, an error, or `new;`";
            return cursor.parser().sink.add(problem.help(help));
        }
    };
    names.push(without_raw(&name.to_string()).to_owned());
}

pub(super) fn after_attributes(mut tokens: &[TokenTree]) -> &[TokenTree] {
    while let [hash, TokenTree::Group(_), rest @ ..] = tokens
        && is_punct(hash, '#')
    {
        tokens = rest;
    }
    tokens
}

/// The keyword of the item that begins here. Before `:` or `(`, each keyword is a name.
pub(super) fn item_keyword(tokens: &[TokenTree]) -> Option<&'static str> {
    let [TokenTree::Ident(word), next, ..] = tokens else { return None };
    if is_punct(next, ':') || is_parenthesis(next) {
        return None;
    }
    items::ALL.into_iter().chain(RUST_ONLY).find(|keyword| word == keyword)
}

fn is_parenthesis(token: &TokenTree) -> bool {
    matches!(token, TokenTree::Group(group) if group.delimiter() == Delimiter::Parenthesis)
}

/// Returns true for a part with inputs, an arrow, a guard, a timer or several states. A field has none of them.
fn is_transition(tokens: &[TokenTree]) -> bool {
    let [_, second, rest @ ..] = tokens else { return false };
    let has_arrow = rest.windows(2).any(|it| (is_punct(&it[0], '-') || is_punct(&it[0], '=')) && is_punct(&it[1], '>'));
    let has_sources = match rest {
        [TokenTree::Ident(word)] => word == "any" || word == "_",
        [TokenTree::Group(states)] => states.delimiter() == Delimiter::Brace,
        [_, TokenTree::Ident(word), ..] => word == "when" || word == "if" || word == "due",
        [_, bar, ..] => is_punct(bar, '|'),
        _ => false,
    };
    is_parenthesis(second) || has_arrow || (is_punct(second, ':') && has_sources)
}
