//! Bounds.

use super::cursor::Cursor;
use super::literal::{Quantity, integer, quantity};
use super::{Parsed, condition, operand, types};
use crate::ast::{
    Attributes, BoundDecl, BoundEntry, ConstantDecl, DomainDecl, FirstRowDecl, Operand, RuleBodyDecl, RuleDecl,
    StartDecl,
};
use crate::ir::{Name, Rule, RuleKind, RuleOrigin, SpanId};
use proc_macro2::{Delimiter, TokenTree};

/// `bound name { subject: domain; without Command; until condition; start { rows } ... }`
pub(super) fn bound(cursor: &mut Cursor<'_>, attributes: Attributes, rules: &mut Vec<RuleDecl>) -> Parsed<BoundDecl> {
    let before = cursor.parser().problems();
    let name = cursor.name("a bound")?;
    let body = cursor.group(Delimiter::Brace, "`{` and the domains")?;
    let parser = cursor.parser();
    let (blocks, domains) = Cursor::inside(parser, &body).split_blocks("start", ';');
    let starts = parser.parse_each(blocks, start);

    // An input can be called `without` or `until`, too.
    let (lists, domains): (Vec<_>, Vec<_>) = domains.into_iter().partition(|piece: &Cursor<'_>| {
        piece.peek_word("without") && !matches!(piece.peek_second(), Some(TokenTree::Punct(_)))
    });
    let without = parser.parse_each(lists, without).concat();

    let (ends, domains) = domains.into_iter().partition(|piece: &Cursor<'_>| {
        let is_entry = matches!(piece.peek_second(), Some(TokenTree::Punct(it)) if matches!(it.as_char(), ':' | '.'));
        piece.peek_word("until") && !is_entry
    });
    rules.extend(parser.parse_each(ends, |piece| until(piece, &name)));

    let entries = parser.parse_each(domains, |piece| {
        let mut subject = vec![piece.name("an entity, input or type")?];
        if piece.take_punct(".").is_some() {
            subject.push(piece.name("an input")?);
        }
        piece.punct(":")?;
        Ok(BoundEntry { subject, domain: domain(piece)? })
    });
    let whole = parser.problems() == before;
    Ok(BoundDecl { attributes, name, entries, starts, without, whole })
}

/// `until condition`. It becomes a `reach` rule, so that a check also shows that some run gets there.
fn until(cursor: &mut Cursor<'_>, bound: &Name) -> Parsed<RuleDecl> {
    let name = Name { text: Rule::until_name(bound), at: cursor.word("until")? };
    let body = RuleBodyDecl::World(condition::condition(cursor)?);
    let attributes =
        Attributes { docs: "Some run has to reach the `until` of the bound.".to_owned(), ..Attributes::default() };
    Ok(RuleDecl {
        attributes,
        name,
        origin: RuleOrigin::Until,
        kind: RuleKind::Reach,
        within: vec![bound.clone()],
        body,
    })
}

/// `without Hire, Leave`
fn without(cursor: &mut Cursor<'_>) -> Parsed<Vec<Name>> {
    cursor.word("without")?;
    let mut commands = vec![cursor.command_name()?];
    while cursor.take_punct(",").is_some() {
        commands.push(cursor.command_name()?);
    }
    Ok(commands)
}

/// `2`, `10min`, `1..=3`, `{none, 0, 1}` or `up to 2 of {"a", "b"}`
fn domain(cursor: &mut Cursor<'_>) -> Parsed<DomainDecl> {
    let at = cursor.location();
    if cursor.take_word("up").is_some() {
        cursor.word("to")?;
        let Some((_, most)) = integer(cursor)? else {
            return Err(cursor.expected("the greatest number of elements").into());
        };
        cursor.word("of")?;
        let elements = cursor.parser().nested(cursor, domain)?;
        return Ok(DomainDecl::Lists(at, most, Box::new(elements)));
    }
    if let Some(group) = cursor.take_group(Delimiter::Brace) {
        let parser = cursor.parser();
        let pieces = Cursor::inside(parser, &group).split(',');
        return Ok(DomainDecl::Set(at, parser.parse_each(pieces, element)));
    }
    let Some(low) = quantity(cursor)? else {
        return Err(cursor.expected("a number, a range `1..=3`, a set `{...}` or `up to`").into());
    };
    if cursor.is_empty() {
        return Ok(if low.is_duration {
            DomainDecl::Duration(at, low.value)
        } else {
            DomainDecl::Count(at, low.value)
        });
    }
    types::range_from(cursor, low).map(DomainDecl::Range)
}

/// `none` or a constant
fn element(cursor: &mut Cursor<'_>) -> Parsed<(SpanId, Option<ConstantDecl>)> {
    let at = cursor.location();
    if cursor.take_word("none").is_some() {
        return Ok((at, None));
    }
    Ok((at, Some(constant(cursor)?)))
}

/// `"a"`, `OrderKey { tenant = "a", number = 1 }` or `["a", "b"]`
fn constant(cursor: &mut Cursor<'_>) -> Parsed<ConstantDecl> {
    let (parser, at) = (cursor.parser(), cursor.location());
    if let Some(group) = cursor.take_group(Delimiter::Bracket) {
        let items = Cursor::inside(parser, &group).split(',');
        let item = |piece: &mut Cursor<'_>| Ok((piece.location(), parser.nested(piece, constant)?));
        return Ok(ConstantDecl::List(at, parser.parse_each(items, item)));
    }
    if super::rust_types::is_only_json(cursor) {
        return Ok(ConstantDecl::Json(at, super::rust_types::json(cursor)?));
    }

    let is_record =
        matches!(cursor.peek_second(), Some(TokenTree::Group(group)) if group.delimiter() == Delimiter::Brace);
    if !is_record {
        return Ok(operand::operand(cursor)?.into());
    }
    let name = cursor.name("a record")?;
    let body = cursor.group(Delimiter::Brace, "`{` and the fields")?;
    let fields = parser.parse_each(Cursor::inside(parser, &body).split(','), |piece| {
        let field = piece.name("a field")?;
        if piece.take_assignment().is_none() {
            return Err(piece.expected("`=`").into());
        }
        let value = if piece.take_word("none").is_some() { None } else { Some(parser.nested(piece, constant)?) };
        Ok((field, value))
    });
    Ok(ConstantDecl::Record(name, fields))
}

/// `start { Entity[key] in State { field = value }; ... }`
fn start(cursor: &mut Cursor<'_>) -> Parsed<StartDecl> {
    let at = cursor.word("start")?;
    let body = cursor.group(Delimiter::Brace, "`{` and the first rows")?;
    let parser = cursor.parser();
    Ok(StartDecl { at, rows: parser.parse_each(Cursor::inside(parser, &body).split(';'), first_row) })
}

/// `Entity[key] in State { field = value }` or `each Entity in {A, B}`
fn first_row(cursor: &mut Cursor<'_>) -> Parsed<FirstRowDecl> {
    let is_each = cursor.take_word("each").is_some();
    let entity = cursor.name("an entity")?;
    let key = if is_each { None } else { Some(key(cursor)?) };
    cursor.word("in")?;
    let states = condition::states(cursor)?;
    let fields = match cursor.take_group(Delimiter::Brace) {
        Some(group) => {
            let parser = cursor.parser();
            parser.parse_each(Cursor::inside(parser, &group).split(','), first_value)
        }
        None => Vec::new(),
    };
    Ok(FirstRowDecl { entity, key, states, fields })
}

/// `[1]`
fn key(cursor: &mut Cursor<'_>) -> Parsed<(SpanId, ConstantDecl)> {
    let bracket = cursor.group(Delimiter::Bracket, "the key of the row, `[...]`, or `each` before the entity")?;
    let mut inside = Cursor::inside(cursor.parser(), &bracket);
    let key = (inside.location(), constant(&mut inside)?);
    inside.end("`]`")?;
    Ok(key)
}

/// `field = 1`, `field = 1..=3`, `field = {none, 1}` or `field = up to 2 of {1, 2}`
fn first_value(cursor: &mut Cursor<'_>) -> Parsed<(Name, DomainDecl)> {
    let field = cursor.name("a field")?;
    cursor.punct("=")?;
    let at = cursor.location();
    if cursor.peek_group(Delimiter::Brace) || cursor.peek_word("up") {
        return Ok((field, domain(cursor)?));
    }
    let values = match element(cursor)? {
        (_, Some(ConstantDecl::Operand(Operand::Literal(_, ref first))))
            if let Some(low) = Quantity::of(at, first).filter(|_| !cursor.is_empty()) =>
        {
            DomainDecl::Range(types::range_from(cursor, low)?)
        }
        value => DomainDecl::Set(at, vec![value]),
    };
    Ok((field, values))
}
