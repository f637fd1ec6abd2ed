//! The short form for one machine. It is translated to a context:
//!
//! | in `machine Radio` | in the context `radio` |
//! |---|---|
//! | fields, states and groups | the entity `Radio`, with the key `instance: Int` unless it has one |
//! | the fields of states | optional fields, which transitions set and clear ([`state_data`]) |
//! | required fields and initial values | the command `New` |
//! | the transitions `send_end` | the command `SendEnd`, with an outcome for each ([`commands`]) |
//! | a `reject` that changes the machine | an event, such as `FailedWithBadSize` ([`failures`]) |
//! | everything else that can be sent | the outcome `refused`, with the error `RadioRefused` |

mod commands;
mod failures;
mod parts;
mod rules;
pub(super) mod state_data;
pub(super) mod vocabulary;
mod wording;

use super::attributes::attributes;
use super::cursor::Cursor;
use super::recovery::is_punct;
use super::transition::{refuse_dropped_inputs, refuse_unwritten_fields, transition};
use super::{Parsed, Parser, bindings, borrowed, command, entity, outside, types};
use crate::ast::{AssignDecl, Attributes, Context, EntityDecl, FieldDecl, LetDecl, MachineDecl, SealDecl, ValueDecl};
use crate::code::Code;
use crate::diagnostics::Diagnostic;
use crate::ir::Wording;
use crate::spelling::snake;
use parts::{Parts, after_attributes};
use proc_macro2::Delimiter;

pub(super) use commands::numbered;

/// The parts between the braces of `machine Name { ... }`.
pub(super) fn machine(cursor: &mut Cursor<'_>, context: &mut Context, seal: Option<SealDecl>) {
    let parser = cursor.parser();

    parser.vocabulary.borrow_mut().is_machine = true;
    let docs = context.attributes.docs.clone();
    let derives = std::mem::take(&mut context.attributes.derives);
    let mut entity = entity::without_members(context.name.clone(), Attributes { docs, allows: Vec::new(), derives });
    context.name.text = snake(&entity.name.text);

    let name_of_self = rules::name_of_self(cursor.rest());
    let bytes = wording::byte_literals(cursor.rest());
    let Parts { items, members, lets, transitions, checks, mut seal } = Parts::split(cursor, seal);
    let before_items = parser.problems();
    outside::all_items(cursor, items, context);

    let before = parser.problems();
    let initial_values = all_members(members, &mut entity, &mut seal, parser);
    let definitions = lets.iter().map(wording::written).collect();
    borrowed::expect_inputs_of(&transitions, parser);
    parser.rust_calls.collecting(|| parser.parse_each(lets, definition));
    let parsed = parser.parse_each(transitions, |piece| {
        let text = wording::written(piece);
        parser.locals.scoped(|| transition(piece, &entity)).map(|it| ((it.name.at, text), it))
    });
    let (texts, mut transitions): (_, Vec<_>) = parsed.into_iter().unzip();
    let rules = checks.iter().filter(|check| !check.has_keyword("bound")).map(wording::written).collect();
    refuse_dropped_inputs(&transitions, &entity, parser);
    refuse_unwritten_fields(&transitions, context, parser);
    parser.declare_integers(context);
    // An item without its semicolon may have swallowed the states.
    entity.whole = parser.problems() == if entity.states.is_empty() { before_items } else { before };

    let failures = failures::replace_by_events(&mut transitions, context);
    let declares_key = entity.key.is_some();
    let transitions = commands::translate(transitions, initial_values, &mut entity, context, cursor);
    parser.vocabulary.borrow_mut().transitions = transitions.iter().map(String::as_str).collect();
    let rules_from_creation = rules::all_checks(checks, &name_of_self, &entity, context);
    bindings::end_command(parser, parser.problems() == before);

    context.entities.push(entity);
    context.machine = Some(MachineDecl {
        declares_key,
        state_fields: parser.state_data.borrow().declared_fields(),
        standalone: parser.standalone.get(),
        wording: Wording { transitions: texts, definitions, rules, bytes },
        seal,
        rules_from_creation,
        name_of_self,
        failures,
    });
}

/// Adds the fields, states and groups to the entity. Returns the initial values.
fn all_members(
    members: Vec<Cursor<'_>>,
    entity: &mut EntityDecl,
    seal: &mut Option<SealDecl>,
    parser: &Parser<'_>,
) -> Vec<AssignDecl> {
    let mut initial_values = Vec::new();
    for mut piece in members {
        let parsed = part(&mut piece, entity, &mut initial_values, seal).and_then(|()| piece.finish());
        parser.recover(&piece, parsed);
    }
    keep_one_initial_state(entity, parser);
    refuse_states_as_types(entity, parser);

    parser.vocabulary.borrow_mut().add_states(entity);
    parser.state_data.borrow_mut().add_groups(entity);
    initial_values
}

/// A member of an entity, `field: Type = value`, or states with their fields.
fn part(
    cursor: &mut Cursor<'_>,
    entity: &mut EntityDecl,
    initial_values: &mut Vec<AssignDecl>,
    seal: &mut Option<SealDecl>,
) -> Parsed<()> {
    if after_attributes(cursor.rest()).get(1).is_some_and(|second| is_punct(second, ':')) {
        let (field, value) = variable(cursor)?;
        if value.is_some() {
            initial_values.push(AssignDecl { field: field.name.clone(), value });
        }
        entity.fields.push(field);
        return Ok(());
    }
    if !cursor.has_keyword("states") {
        return entity::member(cursor, entity);
    }

    attributes(cursor)?;
    cursor.word("states")?;
    for mut piece in cursor.split(',') {
        let parsed = state_with_fields(&mut piece, entity, seal).and_then(|()| piece.finish());
        cursor.parser().recover(&piece, parsed);
    }
    Ok(())
}

/// `let name = value`
fn definition(cursor: &mut Cursor<'_>) -> Parsed<LetDecl> {
    let docs = attributes(cursor)?;
    cursor.parser().locals.scoped(|| bindings::let_(cursor, docs, &[]))
}

/// `field: Type` or `field: Type = value`
fn variable(cursor: &mut Cursor<'_>) -> Parsed<(FieldDecl, Option<ValueDecl>)> {
    if !cursor.rest().iter().any(|token| is_punct(token, '=')) {
        return Ok((types::field(cursor)?, None));
    }

    let mut declared = cursor.take_until('=');
    let field = types::field(&mut declared)?;
    declared.finish()?;
    Ok((field, Some(command::value(cursor)?)))
}

/// `initial Idle` or `Body { len: u16, bytes: List<u8> = [] }`
fn state_with_fields(cursor: &mut Cursor<'_>, entity: &mut EntityDecl, seal: &mut Option<SealDecl>) -> Parsed<()> {
    let parser = cursor.parser();
    let state = entity::state(cursor)?;
    let name = state.name.clone();
    entity.states.push(state);
    if cursor.peek_group(Delimiter::Parenthesis) {
        let problem = Diagnostic::new(Code::Syntax, cursor.location(), "the fields of a state have names");
        return Err(problem.help(format!("write them in braces, as in `{name} {{ value: u8 }}`")).into());
    }

    let Some(body) = cursor.take_group(Delimiter::Brace) else { return Ok(()) };
    for mut piece in Cursor::inside(parser, &body).split_fields() {
        let marked = parts::take_pub(&mut piece, seal.as_mut());
        let (field, value) = variable(&mut piece)?;
        piece.finish()?;
        if let Some(seal) = marked {
            seal.public_fields.push(field.name.text.clone());
        }
        parser.state_data.borrow_mut().declare(&name, field, value, entity)?;
    }
    Ok(())
}

fn keep_one_initial_state(entity: &mut EntityDecl, parser: &Parser<'_>) {
    for state in entity.states.iter_mut().filter(|state| state.is_initial).skip(1) {
        let problem = Diagnostic::new(Code::Syntax, state.name.at, "a machine has one initial state");
        parser.sink.add(problem.help("remove this `initial`, and add a transition to the state"));
        state.is_initial = false;
    }
}

/// Reports `ping: Idle;`, which looks like a field but is meant as a transition.
fn refuse_states_as_types(entity: &mut EntityDecl, parser: &Parser<'_>) {
    entity.fields.retain(|field| {
        let ty = field.ty.to_string();
        let is_state =
            entity.states.iter().any(|state| state.name.text == ty) && !parser.type_names.borrow().contains(&ty);
        if is_state {
            let problem = Diagnostic::new(Code::Syntax, field.name.at, format!("`{ty}` is a state, and no type"));
            parser.sink.add(problem.help(format!("for a transition that stays there, write `{}(): {ty}`", field.name)));
        }
        !is_state
    });
}
