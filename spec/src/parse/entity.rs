//! Entities: key, fields, states and moves.

use super::attributes::attributes;
use super::cursor::Cursor;
use super::{Parsed, condition, table, types};
use crate::ast::{Attributes, ClaimDecl, EntityDecl, FromStates, GroupDecl, MoveDecl, StateDecl};
use crate::code::Code;
use crate::diagnostics::{Diagnostic, Edit};
use crate::foreign_words;
use crate::ir::Name;
use crate::spelling::nearest;
use proc_macro2::{Delimiter, TokenTree};

/// `entity Name { key k: T; field: T?; states ...; move ...; resettable; }`
pub(super) fn entity(cursor: &mut Cursor<'_>, attributes: Attributes) -> Parsed<EntityDecl> {
    let before = cursor.parser().problems();
    let name = cursor.name("an entity")?;
    let body = cursor.group(Delimiter::Brace, "`{` and the entity's members")?;
    let mut entity = without_members(name, attributes);
    let parser = cursor.parser();
    for mut piece in Cursor::inside(parser, &body).split(';') {
        let parsed = member(&mut piece, &mut entity).and_then(|()| piece.finish());
        parser.recover(&piece, parsed);
    }
    entity.whole = parser.problems() == before;
    Ok(entity)
}

pub(super) fn without_members(name: Name, attributes: Attributes) -> EntityDecl {
    EntityDecl {
        attributes,
        name,
        key: None,
        fields: Vec::new(),
        states: Vec::new(),
        groups: Vec::new(),
        moves: Vec::new(),
        resettable: None,
        whole: true,
    }
}

pub(super) fn member(cursor: &mut Cursor<'_>, entity: &mut EntityDecl) -> Parsed<()> {
    let attributes = attributes(cursor)?;
    // Before a colon, each keyword is the name of a field.
    if cursor.peek_word("key") && !cursor.is_followed_by(':') {
        let at = cursor.word("key")?;
        let mut key = types::field(cursor)?;
        key.attributes = attributes;
        if let Some(first) = &entity.key {
            let problem = Diagnostic::new(Code::DuplicateName, at, "an entity has one key")
                .help("a key of several values is a record: `record Id { a: Int, b: Int }` and `key id: Id;`");
            return Err(problem.related(first.name.at, "the first one").into());
        }
        entity.key = Some(key);
    } else if cursor.peek_word("states") && !cursor.is_followed_by(':') {
        cursor.word("states")?;
        let parser = cursor.parser();
        entity.states.extend(parser.parse_each(cursor.split(','), state));
    } else if cursor.peek_word("group") && !cursor.is_followed_by(':') {
        cursor.word("group")?;
        let name = cursor.name("a group of states")?;
        cursor.punct(":")?;
        entity.groups.push(GroupDecl { attributes, name, members: condition::states(cursor)? });
    } else if cursor.peek_word("move") && !cursor.is_followed_by(':') {
        cursor.word("move")?;
        entity.moves.push(move_(cursor, attributes)?);
    } else if cursor.peek_word("resettable") && !cursor.is_followed_by(':') {
        let at = cursor.word("resettable")?;
        if let Some(first) = entity.resettable.replace(ClaimDecl { at, within: super::rule::within(cursor)? }) {
            let problem = Diagnostic::new(Code::DuplicateName, at, "a second `resettable` of one entity");
            return Err(problem.related(first.at, "the first one").into());
        }
    } else if ["timer", "timeout", "after"].iter().any(|word| cursor.peek_word(word)) && !cursor.is_followed_by(':') {
        let problem = Diagnostic::new(Code::Syntax, cursor.location(), "an entity declares no timers");
        return Err(problem.help(foreign_words::TIMER).into());
    } else {
        let near =
            cursor.peek_any_word().and_then(|word| nearest(&word, ["key", "states", "group", "move", "resettable"]));
        let is_field = cursor.is_followed_by(':');
        // Without a colon, the word may be a misspelled keyword.
        let mut field = types::field(cursor).map_err(|problem| match near {
            Some(near) if !is_field => problem.maybe_help(Some(format!("or did you mean `{near}`?"))).into(),
            _ => problem,
        })?;
        field.attributes = attributes;
        entity.fields.push(field);
    }
    Ok(())
}

/// `initial Pending`, `Running as "running"`, `final Gone`
pub(super) fn state(cursor: &mut Cursor<'_>) -> Parsed<StateDecl> {
    let attributes = attributes(cursor)?;
    let mut first = cursor.name("a state")?;
    let (mut is_initial, mut is_final) = (false, false);
    while !cursor.is_empty() && !starts_wire_name(cursor) && matches!(first.text.as_str(), "initial" | "final") {
        is_initial |= first.text == "initial";
        is_final |= first.text == "final";
        first = cursor.name("a state")?;
    }
    let wire = table::alias(cursor, "a wire name in quotes")?;
    Ok(StateDecl { attributes, name: first, is_initial, is_final, wire })
}

/// Returns true before `as "name"`. Without a text, `as` is the name of a state.
fn starts_wire_name(cursor: &Cursor<'_>) -> bool {
    cursor.peek_word("as") && matches!(cursor.peek_second(), Some(TokenTree::Literal(_)))
}

/// `name: A -> B`, `name: {A, B} -> C`, `name: any -> C`
fn move_(cursor: &mut Cursor<'_>, attributes: Attributes) -> Parsed<MoveDecl> {
    let name = cursor.name("a move")?;
    cursor.punct(":")?;
    let from = from(cursor)?;
    if cursor.take_foreign_punct("=>", "->").is_none() {
        cursor.punct("->")?;
    }
    let to = cursor.name("the state the move ends in")?;
    Ok(MoveDecl { attributes, name, from, to })
}

/// `A`, `{A, B}` or `any`
pub(super) fn from(cursor: &mut Cursor<'_>) -> Parsed<FromStates> {
    if let Some(group) = cursor.take_group(Delimiter::Brace) {
        return Ok(FromStates::Named(names(&mut Cursor::inside(cursor.parser(), &group), "a state")));
    }
    let any = cursor.take_word("any").or_else(|| cursor.take_word("_"));
    if any.or_else(|| cursor.take_foreign_punct("*", "any")).is_some() {
        return Ok(FromStates::Any);
    }

    let mut states = vec![cursor.name("the state the move starts from, `{A, B}` or `any`")?];
    let has_commas = cursor.peek_comma();
    while cursor.take_punct("|").or_else(|| cursor.take_punct(",")).is_some() {
        states.push(cursor.name("a state")?);
    }
    if has_commas && let [first, .., last] = &states[..] {
        let right = format!("{{{}}}", states.iter().map(Name::as_str).collect::<Vec<_>>().join(", "));
        let edit = Edit::replace(first.at, last.at, &right);
        cursor.parser().correct(first.at, "several states need braces", &right, vec![edit]);
    }
    Ok(FromStates::Named(states))
}

/// A list of names.
pub(super) fn names(cursor: &mut Cursor<'_>, what: &str) -> Vec<Name> {
    let parser = cursor.parser();
    parser.parse_each(cursor.split(','), |piece| piece.name(what))
}
