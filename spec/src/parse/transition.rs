//! The transitions of a machine.

use super::attributes::attributes;
use super::cursor::Cursor;
use super::recovery::is_punct;
use super::token::words_in;
use super::{Parsed, Parser, borrowed, command, condition, entity, operand, types};
use crate::ast::{
    AssignDecl, Attributes, ConditionDecl, Context, DueDecl, EffectDecl, EntityDecl, FieldDecl, FromStates, PathDecl,
};
use crate::code::Code;
use crate::diagnostics::{Diagnostic, Edit};
use crate::ir::Name;
use proc_macro2::{Delimiter, TokenTree};

/// The name of the function that creates a machine.
pub(super) const CONSTRUCTOR: &str = "new";

/// The methods of every machine that a transition could be named after.
const METHODS: [&str; 4] = ["new", "new_with", "state", "into_any"];

pub(super) struct Transition {
    pub(super) attributes: Attributes,
    pub(super) name: Name,
    pub(super) inputs: Vec<FieldDecl>,
    /// The inputs for the results of Rust functions.
    pub(super) results: Vec<FieldDecl>,
    /// The inputs that are stored, or whose names occur in the guard or the effects.
    used_inputs: Vec<String>,
    pub(super) from: FromStates,
    /// `None` if the state stays.
    pub(super) to: Option<Name>,
    /// Its condition only says that the instant exists.
    pub(super) due: Option<DueDecl>,
    /// Includes the test of the state.
    pub(super) guard: ConditionDecl,
    pub(super) effects: Vec<EffectDecl>,
}

/// `name(inputs): From -> To { values } due instant when guard => effects`
pub(super) fn transition(cursor: &mut Cursor<'_>, machine: &EntityDecl) -> Parsed<Transition> {
    let (transition, results) = cursor.parser().rust_calls.collecting(|| without_results(cursor, machine));
    let mut transition = transition?;
    let sets = transition
        .effects
        .iter()
        .filter_map(|effect| if let EffectDecl::Set(_, sets) = effect { Some(sets) } else { None });
    let sets: Vec<_> = sets.flatten().collect();
    transition.results =
        results.into_iter().map(|result| result.into_input(&sets, &machine.fields)).collect::<Parsed<_>>()?;
    match (&transition.due, transition.results.first()) {
        (Some(_), Some(result)) => Err(super::misplaced_call(result.name.at).into()),
        _ => Ok(transition),
    }
}

fn without_results(cursor: &mut Cursor<'_>, machine: &EntityDecl) -> Parsed<Transition> {
    let parser = cursor.parser();
    let problems = parser.problems();
    let attributes = attributes(cursor)?;
    let is_constructor = cursor.peek_word(CONSTRUCTOR)
        && !cursor.is_followed_by(':')
        && cursor.rest().get(2).is_none_or(|next| !is_punct(next, ':'));
    let name = if is_constructor { cursor.name("`new`")? } else { transition_name(cursor)? };
    let (inputs, mut sets) = inputs(cursor, machine)?;
    if !is_constructor {
        cursor.punct(":")?;
    }

    parser.begin_part(cursor.rest(), &inputs);
    let is_used = |name: &String| {
        parser.vocabulary.borrow().words.contains(name) || sets.iter().any(|set| set.field.text == *name)
    };
    let used_inputs = inputs.iter().map(|input| input.name.text.clone()).filter(is_used).collect();
    parser.vocabulary.borrow_mut().inherit_words(&name);

    if is_constructor {
        return constructor(cursor, Transition::constructor(attributes, name, inputs, used_inputs), sets);
    }
    let from = entity::from(cursor)?;
    let to = cursor.take_punct("->").map(|_| cursor.name("the state the transition ends in")).transpose()?;
    let fields = if to.is_some() { cursor.take_group(Delimiter::Brace) } else { None };
    let due = deadline(cursor, machine)?;

    let mut tests = vec![parser.in_states(None, name.at, from.clone())];
    if command::take_when(cursor) {
        tests.push(condition::condition(cursor)?);
    }

    // These values can read what the guard binds.
    if let Some(fields) = fields {
        let mut braces = Cursor::over_tokens(parser, vec![fields.into()], cursor.end.clone());
        sets.extend(command::values(&mut braces, Some(&PathDecl::own_row(name.at)))?);
    }

    let guard = ConditionDecl::all(tests);
    let effects = written_effects(cursor, &name)?;
    let mut transition =
        Transition { attributes, name, inputs, results: Vec::new(), used_inputs, from, to, due, guard, effects };
    // After an error, a value that seems to be missing may be the one that was skipped.
    if parser.problems() == problems {
        transition.complete_effects(sets, parser)?;
    } else {
        transition.effects.retain(|effect| !matches!(effect, EffectDecl::Set(_, values) if values.is_empty()));
    }
    Ok(transition)
}

/// `when guard => effects`, after `new(inputs)`
fn constructor(cursor: &mut Cursor<'_>, mut new: Transition, mut sets: Vec<AssignDecl>) -> Parsed<Transition> {
    if command::take_when(cursor) {
        new.guard = ConditionDecl::all(vec![new.guard, condition::condition(cursor)?]);
    }
    for effect in written_effects(cursor, &new.name)? {
        match effect {
            EffectDecl::Set(_, more) => sets.extend(more),
            EffectDecl::Reject(..) => new.effects.push(effect),
            _ => {
                return Err(Diagnostic::new(Code::BadEffect, effect.location(), "`new` only sets fields, or rejects")
                    .help("move this to a transition")
                    .into());
            }
        }
    }
    if new.effects.is_empty() {
        new.effects.push(EffectDecl::Set(new.name.at, sets));
    }
    Ok(new)
}

/// `(inputs)`, if they are next. Also returns the assignments that store some of them.
fn inputs(cursor: &mut Cursor<'_>, machine: &EntityDecl) -> Parsed<(Vec<FieldDecl>, Vec<AssignDecl>)> {
    let mut inputs = Vec::new();
    let mut stored = Vec::new();
    if let Some(group) = cursor.take_group(Delimiter::Parenthesis) {
        for mut piece in Cursor::inside(cursor.parser(), &group).split(',') {
            let input = input(&mut piece, machine, &mut stored)?;
            cursor.parser().bindings.check_free(&input.name)?;
            piece.finish()?;
            inputs.push(input);
        }
    }
    Ok((inputs, stored))
}

/// `due instant`, if it is next. There is no deadline while an optional field in it is absent.
fn deadline(cursor: &mut Cursor<'_>, machine: &EntityDecl) -> Parsed<Option<DueDecl>> {
    let Some(at) = cursor.take_word("due") else { return Ok(None) };
    let mut tokens = cursor.rest().to_vec();
    let instant = operand::operand(cursor)?;
    tokens.truncate(tokens.len() - cursor.rest().len());

    let read = own_fields_in(&cursor.parser().bindings.with_definitions(&tokens));
    let optional = machine.fields.iter().filter(|field| field.optional && read.contains(&field.name.text));
    let tests: Vec<_> =
        optional.map(|field| ConditionDecl::Is(PathDecl::own_row(at).field(&field.name), true)).collect();
    let condition = if tests.is_empty() { None } else { Some(ConditionDecl::all(tests)) };
    Ok(Some(DueDecl { at, instant, condition }))
}

/// Lists the names that follow `self.`.
fn own_fields_in(tokens: &[TokenTree]) -> Vec<String> {
    words_in(tokens).windows(2).filter(|pair| pair[0] == "self").map(|pair| pair[1].clone()).collect()
}

/// Reports an `emit` or a `reject` that leaves a field out. In a context, such a field gets the stored value from before
/// the step, which surprises next to a `set` of it.
pub(super) fn refuse_unwritten_fields(transitions: &[Transition], context: &Context, parser: &Parser<'_>) {
    for effect in transitions.iter().flat_map(|transition| &transition.effects) {
        let (declared, name, written) = match effect {
            EffectDecl::Emit(_, name, written) => (&context.events, name, written),
            EffectDecl::Reject(_, name, written) => (&context.errors, name, written),
            _ => continue,
        };
        let Some(payload) = declared.iter().find(|payload| payload.name.text == name.text) else { continue };
        let is_written = |field: &&FieldDecl| {
            let is_skipped = parser.skipped_words.borrow().contains(&field.name.text);
            is_skipped || written.iter().any(|it| it.field.text == field.name.text)
        };

        // With enough values, one of them has a wrong name, which the analysis reports.
        if written.len() < payload.fields.len()
            && let Some(FieldDecl { name: field, .. }) = payload.fields.iter().find(|field| !is_written(field))
        {
            let problem = Diagnostic::new(Code::MissingPayload, name.at, format!("`{name}` lacks its field `{field}`"));
            parser.sink.add(problem.help(format!("write `{name} {{ {field}: ... }}`")));
        }
    }
}

/// Reports `tune(channel: u8)` if there is a field `channel` and no transition `tune` uses the input: its author expects
/// it to be stored.
pub(super) fn refuse_dropped_inputs(transitions: &[Transition], machine: &EntityDecl, parser: &Parser<'_>) {
    for transition in transitions {
        for FieldDecl { name, .. } in &transition.inputs {
            let mut namesakes = transitions.iter().filter(|other| other.name.text == transition.name.text);
            let is_field = machine.fields.iter().any(|field| field.name.text == name.text);
            if is_field && !namesakes.any(|other| other.used_inputs.contains(&name.text)) {
                let problem = Diagnostic::new(Code::Syntax, name.at, format!("the input `{name}` is never used"));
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
        let problem = Diagnostic::new(Code::ReservedName, name.at, format!("no transition can be called `{name}`"));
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

    let problem = Diagnostic::new(Code::UnknownName, name.at, format!("no field is called `{name}`"));
    Err(problem.help(format!("declare the field, or write `{name}: Type` for an input that is not stored")).into())
}

/// A required input with the type of a field.
pub(super) fn input_for(field: &FieldDecl, name: Name) -> FieldDecl {
    let attributes = Attributes { docs: field.attributes.docs.clone(), ..Attributes::default() };
    FieldDecl { attributes, name, ty: field.ty.clone(), optional: false, wire: field.wire.clone() }
}

/// `=> set { ... }, clear { ... }, emit Event` or `=> reject Error`, if it is next.
fn written_effects(cursor: &mut Cursor<'_>, transition: &Name) -> Parsed<Vec<EffectDecl>> {
    let pieces = if cursor.take_punct("=>").is_some() { cursor.split(',') } else { Vec::new() };
    let mut effects = Vec::new();
    for mut piece in pieces {
        if !["set", "clear", "emit", "reject"].iter().any(|word| piece.peek_word(word)) {
            let help = "the next state follows `->`, and a field changes by `set { field = value }`";
            return Err(piece.expected("`set`, `clear`, `emit` or `reject`").help(help).into());
        }
        let effect = effects.push_mut(command::effect(&mut piece, &PathDecl::own_row(transition.at))?);
        if let EffectDecl::Emit(_, _, values) = effect {
            values.iter_mut().for_each(|value| borrowed::complete_value(value, piece.parser()));
        }
        piece.finish()?;
    }
    Ok(effects)
}

impl Transition {
    /// `new`, without a guard and without effects.
    fn constructor(attributes: Attributes, name: Name, inputs: Vec<FieldDecl>, used_inputs: Vec<String>) -> Self {
        let guard = ConditionDecl::Exists(name.at, false);
        Self {
            attributes,
            name,
            inputs,
            results: Vec::new(),
            used_inputs,
            from: FromStates::Any,
            to: None,
            due: None,
            guard,
            effects: Vec::new(),
        }
    }

    /// Returns true if its only effect is `reject`.
    pub(super) fn only_rejects(&self) -> bool {
        self.to.is_none() && matches!(self.effects[..], [EffectDecl::Reject(..)])
    }

    /// Adds `sets` and the changes to the fields of states, unless the transition only rejects.
    fn complete_effects(&mut self, mut sets: Vec<AssignDecl>, parser: &Parser<'_>) -> Parsed<()> {
        if let Some(reject) = self.effects.iter().find(|effect| matches!(effect, EffectDecl::Reject(..))) {
            self.check_rejection(reject)?;
        }
        if self.only_rejects() {
            return Ok(());
        }

        let mut clears = Vec::new();
        for effect in std::mem::take(&mut self.effects) {
            match effect {
                EffectDecl::Set(_, more) => sets.extend(more),
                EffectDecl::Clear(_, more) => clears.extend(more),
                emit => self.effects.push(emit),
            }
        }
        parser.state_data.borrow().complete(&self.from, self.to.as_ref(), &mut sets, &mut clears)?;

        if !sets.is_empty() {
            self.effects.push(EffectDecl::Set(self.name.at, sets));
        }
        if !clears.is_empty() {
            self.effects.push(EffectDecl::Clear(self.name.at, clears));
        }
        Ok(())
    }

    fn check_rejection(&self, reject: &EffectDecl) -> Parsed<()> {
        let (message, help) = if self.due.is_some() {
            ("a timer has no caller that could get an error", "go to another state, and `emit` an event")
        } else if self
            .effects
            .iter()
            .filter(|effect| matches!(effect, EffectDecl::Emit(..) | EffectDecl::Reject(..)))
            .count()
            > 1
        {
            ("a transition that rejects returns only its error", "put the data into the error")
        } else {
            return Ok(());
        };
        Err(Diagnostic::new(Code::BadEffect, reject.location(), message).help(help).into())
    }
}
