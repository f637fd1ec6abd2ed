//! The transitions of a machine.

use super::attributes::attributes;
use super::cursor::Cursor;
use super::{Parsed, Parser, command, condition, entity, types};
use crate::ast::{AssignDecl, Attributes, ConditionDecl, EffectDecl, EntityDecl, FieldDecl, FromStates, PathDecl};
use crate::code::Code;
use crate::diagnostics::{Edit, Problem};
use crate::ir::Name;
use crate::name_map::NameSet;
use proc_macro2::Delimiter;

/// The methods of every machine that a transition could be named after.
const METHODS: [&str; 4] = ["new", "new_with", "state", "into_any"];

pub(super) struct Transition {
    pub(super) attributes: Attributes,
    pub(super) name: Name,
    pub(super) inputs: Vec<FieldDecl>,
    /// The inputs that are stored, or whose names occur in the guard or the effects.
    used_inputs: Vec<String>,
    pub(super) from: FromStates,
    /// `None` if the state stays.
    pub(super) to: Option<Name>,
    pub(super) guard: Option<ConditionDecl>,
    pub(super) effects: Vec<EffectDecl>,
}

/// `name(inputs): From -> To when guard => effects`
pub(super) fn transition(cursor: &mut Cursor<'_>, machine: &EntityDecl) -> Parsed<Transition> {
    let attributes = attributes(cursor)?;
    let name = transition_name(cursor)?;

    let mut inputs = Vec::new();
    let mut stored = Vec::new();
    if let Some(group) = cursor.take_group(Delimiter::Parenthesis) {
        for mut piece in Cursor::inside(cursor.parser(), &group).split(',') {
            inputs.push(input(&mut piece, machine, &mut stored)?);
            piece.finish()?;
        }
    }

    cursor.punct(":")?;
    let mut words = NameSet::default();
    Cursor::over_tokens(cursor.parser(), cursor.rest().to_vec(), cursor.end.clone()).collect_words(&mut words);
    let is_used = |name: &Name| words.contains(&name.text) || stored.iter().any(|it| it.field.text == name.text);
    let used_inputs = inputs.iter().filter(|input| is_used(&input.name)).map(|input| input.name.text.clone()).collect();

    let from = entity::from(cursor)?;
    let to = cursor.take_punct("->").map(|_| cursor.name("the state the transition ends in")).transpose()?;
    let when = cursor.take_word("when").or_else(|| cursor.take_foreign_word(&["if", "where"], "when"));
    let guard = when.map(|_| condition::condition(cursor)).transpose()?;
    let effects = writes(cursor, &name, stored)?;
    Ok(Transition { attributes, name, inputs, used_inputs, from, to, guard, effects })
}

/// Reports `tune(channel: u8)` if there is a field `channel` and no transition `tune` uses the input: its author expects
/// it to be stored.
pub(super) fn refuse_dropped_inputs(transitions: &[Transition], machine: &EntityDecl, parser: &Parser<'_>) {
    for transition in transitions {
        for FieldDecl { name, .. } in &transition.inputs {
            let mut namesakes = transitions.iter().filter(|other| other.name.text == transition.name.text);
            let is_field = machine.fields.iter().any(|field| field.name.text == name.text);
            if is_field && !namesakes.any(|other| other.used_inputs.contains(&name.text)) {
                let problem = Problem::new(Code::Syntax, name.at, format!("the input `{name}` is never used"));
                parser.sink.add(problem.help("remove its type to store it in the field, or give it another name"));
            }
        }
    }
}

fn transition_name(cursor: &mut Cursor<'_>) -> Parsed<Name> {
    let mut name = cursor.name("a transition")?;
    if name.text == "move" && cursor.peek_any_word().is_some() {
        let keyword = std::mem::replace(&mut name, cursor.name("a transition")?);
        let edit = Edit::replace(keyword.at, name.at, name.as_str());
        cursor.parser().correct(keyword.at, "a transition has no keyword", &format!("{name}: ..."), vec![edit]);
    }

    if METHODS.contains(&name.as_str()) || !name.text.starts_with(char::is_alphabetic) {
        let problem = Problem::new(Code::ReservedName, name.at, format!("no transition can be called `{name}`"));
        let help = "choose a name that begins with a letter and is not a method of every machine";
        return Err(problem.help(help).into());
    }
    Ok(name)
}

/// `name: Type`, or the name of a field in which the input is stored.
fn input(cursor: &mut Cursor<'_>, machine: &EntityDecl, stored: &mut Vec<AssignDecl>) -> Parsed<FieldDecl> {
    if cursor.peek_second().is_some() {
        return types::field(cursor);
    }

    let name = cursor.name("an input")?;
    stored.push(AssignDecl { field: name.clone(), value: None });
    if let Some(field) = machine.fields.iter().find(|field| field.name.text == name.text) {
        return Ok(input_for(field, name));
    }
    if cursor.parser().skipped_words.borrow().contains(&name.text) {
        // The field had an error. A skipped word as the type leaves the input out without a second one.
        let ty = crate::ast::TypeRef::Named(name.clone());
        return Ok(FieldDecl { attributes: Attributes::default(), name, ty, optional: false, wire: None });
    }

    let problem = Problem::new(Code::UnknownName, name.at, format!("no field is called `{name}`"));
    Err(problem.help(format!("declare the field, or write `{name}: Type` for an input that is not stored")).into())
}

/// A required input with the type of a field.
pub(super) fn input_for(field: &FieldDecl, name: Name) -> FieldDecl {
    let attributes = Attributes { docs: field.attributes.docs.clone(), allows: Vec::new() };
    FieldDecl { attributes, name, ty: field.ty.clone(), optional: false, wire: field.wire.clone() }
}

/// `=> set { ... }, clear { ... }`, if it is next. `values` are set too.
fn writes(cursor: &mut Cursor<'_>, transition: &Name, mut values: Vec<AssignDecl>) -> Parsed<Vec<EffectDecl>> {
    let row = PathDecl { key: None, names: vec![Name { text: "self".to_owned(), at: transition.at }] };
    let pieces = if cursor.take_punct("=>").is_some() { cursor.split(',') } else { Vec::new() };

    let mut effects = Vec::new();
    for mut piece in pieces {
        if !piece.peek_word("set") && !piece.peek_word("clear") {
            let help = "the next state follows `->`; other effects need a `context` with commands";
            return Err(piece.expected("`set` or `clear`").help(help).into());
        }
        match command::effect(&mut piece, &row)? {
            EffectDecl::Set(_, more) => values.extend(more),
            clear => effects.push(clear),
        }
        piece.finish()?;
    }

    if !values.is_empty() {
        effects.insert(0, EffectDecl::Set(transition.at, values));
    }
    Ok(effects)
}
