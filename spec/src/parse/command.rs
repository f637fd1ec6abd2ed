//! Commands, their outcomes and effects.

mod foreign;

use super::attributes::attributes;
use super::cursor::Cursor;
use super::recovery::is_punct;
use super::{
    Parsed, bindings, condition, control, entity, impossible, methods, operand, types, unknown_word, unsupported,
};
use crate::ast::{
    AlsoDecl, AssignDecl, Attributes, CommandDecl, CompoundForm, ConditionDecl, DueDecl, EffectDecl, KeyDecl, Operand,
    OutcomeDecl, PathDecl, Selector, TargetDecl, ValueDecl,
};
use crate::code::Code;
use crate::diagnostics::Diagnostic;
use crate::ir::{ListEdit, Name, Role, SpanId};
use proc_macro2::{Delimiter, TokenTree};

pub(super) const EFFECTS: [&str; 9] = ["create", "move", "keep", "delete", "set", "clear", "emit", "reject", "also"];

/// `command Name(inputs) on Entity[key] by actor due instant when condition { outcomes }`
pub(super) fn command(cursor: &mut Cursor<'_>, attributes: Attributes) -> Parsed<CommandDecl> {
    let before = cursor.parser().problems();
    let name = cursor.name("a command")?;
    let inputs = types::fields(cursor, Delimiter::Parenthesis)?;
    cursor.parser().begin_part(cursor.rest(), &inputs);

    cursor.word("on")?;
    let entity = cursor.name("the entity it addresses")?;
    let key = cursor.group(Delimiter::Bracket, "`[` and the input that names the row")?;
    let mut inside = Cursor::inside(cursor.parser(), &key);
    let key = if inside.peek_record()
        && let Operand::Record(record) = operand::operand(&mut inside)?
    {
        KeyDecl::Built(*record)
    } else {
        KeyDecl::Input(inside.name("the input that names the row")?)
    };
    inside.end_of_key()?;

    let actors = by(cursor, "the actor that issues it")?;
    cursor.ends_with_block = true;
    let due = due(cursor)?;
    let from = trigger(cursor)?;
    let reads = reads(cursor)?;

    let body = cursor.group(Delimiter::Brace, "`{` and the outcomes")?;
    let parser = cursor.parser();
    let mut lets = Vec::new();
    let mut outcomes = Vec::new();
    for mut piece in Cursor::inside(parser, &body).split(';') {
        let parsed = self::attributes(&mut piece).and_then(|attributes| {
            if bindings::starts_let(&piece) {
                lets.push(parser.locals.scoped(|| bindings::let_(&mut piece, attributes, &inputs))?);
            } else {
                outcomes.push(parser.locals.scoped(|| outcome(&mut piece, attributes))?);
            }
            Ok(())
        });
        parser.recover(&piece, parsed);
    }

    let whole = parser.problems() == before;
    bindings::end_command(parser, whole);
    let written = name.clone();
    Ok(CommandDecl { attributes, name, written, inputs, entity, key, actors, due, from, reads, lets, outcomes, whole })
}

/// `by actor, actor`, if it is next.
pub(super) fn by(cursor: &mut Cursor<'_>, what: &str) -> Parsed<Vec<Name>> {
    if cursor.take_word("by").is_none() {
        return Ok(Vec::new());
    }
    let mut actors = vec![cursor.name(what)?];
    while cursor.take_punct(",").is_some() {
        actors.push(cursor.name("another actor")?);
    }

    let Some(at) = ["||", "|"].into_iter().find_map(|separator| cursor.take_punct(separator)) else {
        return Ok(actors);
    };
    Err(Diagnostic::new(Code::Syntax, at, "commas separate the actors after `by`").help("write `,`").into())
}

/// `due instant` or `due instant when condition`, if it is next.
fn due(cursor: &mut Cursor<'_>) -> Parsed<Option<DueDecl>> {
    let Some(at) = cursor.take_word("due") else { return Ok(None) };
    let instant = operand::operand(cursor)?;
    let parser = cursor.parser();
    let condition =
        cursor.take_word("when").map(|_| parser.locals.scoped(|| condition::condition(cursor))).transpose()?;
    Ok(Some(DueDecl { at, instant, condition }))
}

/// `from Event`, if it is next.
fn trigger(cursor: &mut Cursor<'_>) -> Parsed<Option<Name>> {
    cursor.take_word("from").map(|_| cursor.name("the event that sends it")).transpose()
}

/// `reads input, input`, if it is next.
fn reads(cursor: &mut Cursor<'_>) -> Parsed<Vec<Name>> {
    let mut inputs = Vec::new();
    let mut has_more = cursor.take_word("reads").is_some();
    while has_more {
        inputs.push(cursor.name("an input that is copied from the row")?);
        has_more = cursor.take_punct(",").is_some();
    }
    Ok(inputs)
}

/// `name when guard => effects` or `name otherwise => effects`
fn outcome(cursor: &mut Cursor<'_>, attributes: Attributes) -> Parsed<OutcomeDecl> {
    let name = cursor.name("an outcome")?;
    let parser = cursor.parser();
    let (guard, guard_at) = match guard(cursor) {
        Ok(guard) => guard,
        // The effects have errors of their own.
        Err(problem) if cursor.skip_past_arrow() => {
            parser.sink.add(*problem);
            (Some(ConditionDecl::Skipped), name.at)
        }
        Err(problem) => return Err(problem),
    };

    if let Some(claim) = impossible::take(cursor)? {
        let effects = vec![impossible::rejection(claim.at)];
        return Ok(OutcomeDecl {
            attributes,
            name,
            guard,
            guard_at,
            effects,
            impossible: Some(claim),
            role: Role::Impossible,
            sources: None,
            whole: true,
        });
    }

    let before = parser.problems();
    let row = PathDecl::own_row(name.at);
    let effects = parser.parse_each(cursor.split(','), |piece| effect(piece, &row));
    let whole = parser.problems() == before;
    Ok(OutcomeDecl {
        attributes,
        name,
        guard,
        guard_at,
        effects,
        impossible: None,
        role: Role::Declared,
        sources: None,
        whole,
    })
}

/// `when condition =>` or `otherwise =>`. Returns the condition and its location.
fn guard(cursor: &mut Cursor<'_>) -> Parsed<(Option<ConditionDecl>, SpanId)> {
    let otherwise = cursor.take_word("otherwise").or_else(|| cursor.take_foreign_word(&["else"], "otherwise"));
    let guard = if let Some(at) = otherwise {
        (None, at)
    } else if take_when(cursor) {
        let at = cursor.location();
        (Some(condition::condition(cursor)?), at)
    } else {
        return Err(cursor.expected("`when` and a guard, or `otherwise`").into());
    };

    if cursor.take_foreign_punct("->", "=>").is_none() {
        cursor.punct("=>")?;
    }
    Ok(guard)
}

/// Consumes the `when` or the `if` before a guard.
pub(super) fn take_when(cursor: &mut Cursor<'_>) -> bool {
    cursor
        .take_word("when")
        .or_else(|| cursor.take_word("if"))
        .or_else(|| cursor.take_foreign_word(&["where"], "when"))
        .is_some()
}

/// One effect. `row` is how a value reads the row that the effect changes.
pub(super) fn effect(cursor: &mut Cursor<'_>, row: &PathDecl) -> Parsed<EffectDecl> {
    if let Some(update) = foreign::update(cursor)? {
        return Ok(update);
    }
    let word = foreign::effect_word(cursor).map_or_else(|| cursor.any_name("an effect"), Ok)?;
    let at = word.at;
    Ok(match word.text.as_str() {
        "create" => {
            EffectDecl::Create(at, cursor.take_word("in").map(|_| cursor.name("an initial state")).transpose()?)
        }
        "keep" => EffectDecl::Keep(at),
        "delete" => EffectDecl::Delete(at),
        "move" => EffectDecl::Move(at, cursor.name("a declared move")?),
        "set" => EffectDecl::Set(at, values(cursor, Some(row))?),
        "clear" => {
            let body = cursor.group(Delimiter::Brace, "`{` and the fields to clear")?;
            EffectDecl::Clear(at, entity::names(&mut Cursor::inside(cursor.parser(), &body), "a field"))
        }
        "emit" => EffectDecl::Emit(at, cursor.name("a declared event")?, optional_values(cursor)?),
        "also" => EffectDecl::Also(at, cursor.parser().locals.scoped(|| also(cursor))?),
        "reject" => EffectDecl::Reject(at, cursor.name("a declared error")?, optional_values(cursor)?),
        "impossible" => return Err(impossible::misplaced(at).into()),
        _ => {
            let message = format!("`{word}` is not an effect");
            return Err(
                unknown_word(&word.text, at, message, "effects", &[&EFFECTS[..], &["impossible"]].concat()).into()
            );
        }
    })
}

/// `Entity[key] { effects }`, `Entity[key] when condition { effects }` or `each row in Entity: condition { effects }`
fn also(cursor: &mut Cursor<'_>) -> Parsed<AlsoDecl> {
    cursor.ends_with_block = true;
    let (entity, target) = if cursor.take_word("each").is_some() {
        let (row, entity, condition) = condition::rows(cursor)?;
        (condition::entity_only(&entity)?, TargetDecl::Each(row, condition))
    } else {
        let (entity, key) = other_row(cursor)?;
        if take_when(cursor) {
            (entity, TargetDecl::OneIf(key, condition::condition(cursor)?))
        } else {
            (entity, TargetDecl::One(key))
        }
    };
    let body = cursor.group(Delimiter::Brace, "`{` and what becomes of the row")?;
    let parser = cursor.parser();
    let row = changed_row(&entity, &target);
    let effects = parser.parse_each(Cursor::inside(parser, &body).split(','), |piece| effect(piece, &row));
    Ok(AlsoDecl { entity, target, effects })
}

/// `Entity[key]`, or its name from a `let`
fn other_row(cursor: &mut Cursor<'_>) -> Parsed<(Name, Operand)> {
    if let Some(row) = bindings::take_row(cursor)? {
        return Ok(row);
    }
    let entity = cursor.name("the entity of another row, or `each`")?;
    let key = cursor.group(Delimiter::Bracket, "`[` and what names the row")?;
    Ok((entity, operand::row_key(cursor, &key)?))
}

/// The path by which values read the row that an `also` changes.
fn changed_row(entity: &Name, target: &TargetDecl) -> PathDecl {
    match target {
        TargetDecl::One(key) | TargetDecl::OneIf(key, _) => {
            PathDecl { key: Some(Box::new(key.clone())), ..PathDecl::of(vec![entity.clone()]) }
        }
        TargetDecl::Each(row, _) => PathDecl::of(vec![row.clone()]),
    }
}

fn optional_values(cursor: &mut Cursor<'_>) -> Parsed<Vec<AssignDecl>> {
    if let Some(mut inside) = foreign::values_in_parentheses(cursor) {
        return values(&mut inside, None);
    }
    if cursor.peek_group(Delimiter::Brace) { values(cursor, None) } else { Ok(Vec::new()) }
}

/// `{ a = value, b }`. `row` is the row whose fields these are, after `set`.
pub(super) fn values(cursor: &mut Cursor<'_>, row: Option<&PathDecl>) -> Parsed<Vec<AssignDecl>> {
    let body = cursor.group(Delimiter::Brace, "`{` and the fields")?;
    let parser = cursor.parser();
    Ok(parser.parse_each(Cursor::inside(parser, &body).split_fields(), |piece| {
        unsupported::refuse_record_update(piece)?;
        let is_own_row = row.is_some_and(|row| row.names[0].text == "self");
        if is_own_row && piece.is_followed_by('.') && piece.take_word("self").is_some() {
            piece.punct(".")?;
        }
        let field = piece.name("a field")?;
        let value = match row {
            Some(row) if let Some(value) = change(piece, Operand::Path(row.clone().field(&field)))? => {
                Some(value.into())
            }
            _ if piece.take_assignment().is_some() => Some(value(piece)?),
            _ => bindings::expand_operand(parser, &field)?.map(ValueDecl::from),
        };
        Ok(AssignDecl { field, value })
    }))
}

/// `+= 1`, `[i] = a` or `.push(a)` after a field, if such a change is next. Returns the new value.
fn change(cursor: &mut Cursor<'_>, old: Operand) -> Parsed<Option<Operand>> {
    if cursor.peek_method() {
        return methods::calls(cursor, old).map(Some);
    }
    let at = cursor.location();
    let Some(brackets) = cursor.take_group(Delimiter::Bracket) else {
        return operand::compound_assignment(cursor, &old);
    };
    let index = methods::index(cursor, &brackets)?;
    let old_element = old.clone().part(at, Selector::Index(index.clone()));
    let element = match cursor.parser().nested(cursor, |cursor| change(cursor, old_element))? {
        Some(element) => element,
        None => cursor.punct("=").and_then(|at| Ok(value(cursor)?.into_operand(at)))?,
    };
    Ok(Some(CompoundForm::Replaced { array: old, index, element }.at(at)))
}

/// `{ a, b = input.c }`, `none`, a condition or an operand
pub(super) fn value(cursor: &mut Cursor<'_>) -> Parsed<ValueDecl> {
    let at = cursor.location();
    if !cursor.peek_local() && cursor.take_word("none").is_some() {
        return Ok(ValueDecl::None(at));
    }
    let is_variant = cursor.peek_any_word().is_some_and(|word| cursor.parser().is_variant_with_data(&word));
    let is_named_record = cursor.peek_record() && !is_variant && cursor.rest().len() == 2;
    if is_named_record || (cursor.peek_group(Delimiter::Brace) && !control::is_block_next(cursor)) {
        super::unsupported::refuse_expression(cursor)?;
        let name = if cursor.peek_record() { Some(cursor.name("a record")?) } else { None };
        return Ok(ValueDecl::Record(at, name, cursor.parser().nested(cursor, |cursor| values(cursor, None))?));
    }

    // A word of conditions that stands alone is a variant.
    if cursor.rest().len() == 1 && !cursor.peek_group(Delimiter::Parenthesis) {
        return Ok(operand::operand(cursor)?.into());
    }
    Ok(control::expression(cursor)?.into())
}

/// `[a, b]`, `[a; 4]`, `vec![a]`, `Vec::new()` or `append(list, a)`, if one is next
pub(super) fn take_collection(cursor: &mut Cursor<'_>) -> Parsed<Option<ValueDecl>> {
    let at = cursor.location();
    let is_new =
        |(ty, function): (String, String)| ["Vec", "VecDeque", "BTreeSet"].contains(&&*ty) && function == "new";
    if cursor.peek_qualified().is_some_and(is_new) {
        cursor.skip_qualified();
        cursor.take_group(Delimiter::Parenthesis);
        return Ok(Some(ValueDecl::List(at, Vec::new())));
    }
    if cursor.peek_word("vec") && cursor.is_followed_by('!') {
        cursor.next();
        cursor.next();
    }
    if let Some(group) = cursor.take_group(Delimiter::Bracket) {
        return operand::in_parentheses(cursor, &group, elements).map(|items| Some(ValueDecl::List(at, items)));
    }

    let Some(edit) = edit(cursor) else { return Ok(None) };
    let group = cursor.group(Delimiter::Parenthesis, "`(`")?;
    operand::in_parentheses(cursor, &group, |inside| {
        let mut first = inside.take_until(',');
        let list = value(&mut first)?;
        first.finish()?;
        let mut second = inside.take_until(',');
        let element = value(&mut second)?;
        second.end("`)`")?;
        Ok(Some(ValueDecl::Edit(at, edit, Box::new(list), Box::new(element))))
    })
}

/// `a, b` or `a; 4`
fn elements(cursor: &mut Cursor<'_>) -> Parsed<Vec<ValueDecl>> {
    if !cursor.rest().iter().any(|token| is_punct(token, ';')) {
        return Ok(cursor.parser().parse_each(cursor.split(','), value));
    }
    let at = cursor.location();
    let mut first = cursor.take_until(';');
    let element = value(&mut first)?.into_operand(at);
    first.finish()?;
    let copies =
        (0..types::array_length(cursor)?).map(|_| cursor.parser().locals.copy(&element, at).map(ValueDecl::from));
    copies.collect()
}

/// `append`, `insert` or `remove` before several arguments. Before one, the word is a declared type.
fn edit(cursor: &mut Cursor<'_>) -> Option<ListEdit> {
    let Some(TokenTree::Group(arguments)) = cursor.peek_second() else { return None };
    if cursor.parser().functions.borrow().contains(&cursor.peek_any_word()?) {
        return None;
    }
    arguments.stream().into_iter().find(|token| matches!(token, TokenTree::Punct(it) if it.as_char() == ','))?;
    [ListEdit::Append, ListEdit::Insert, ListEdit::Remove]
        .into_iter()
        .find(|edit| cursor.take_word(edit.name()).is_some())
}
