//! The short form for one machine. It is translated to a context:
//!
//! | in `machine Radio` | in the context `radio` |
//! |---|---|
//! | fields, states and groups | the entity `Radio`, with the key `instance: Int` unless it has one |
//! | required fields and initial values | the command `New` |
//! | the transitions `send_end` | the command `SendEnd`, with an outcome and a move for each |
//! | everything else that can be sent | the outcome `refused`, with the error `RadioRefused` |

use super::cursor::{Cursor, without_raw};
use super::recovery::is_punct;
use super::rule::has_leads_to;
use super::rust_types::named_type;
use super::token::with_self_as;
use super::transition::{Transition, input_for, refuse_dropped_inputs, transition};
use super::{Parsed, Parser, command, entity, items, outside};
use crate::ast::{
    AssignDecl, Attributes, CommandDecl, ConditionDecl, Context, EffectDecl, EntityDecl, FieldDecl, FromStates,
    KeyDecl, MoveDecl, OutcomeDecl, PayloadDecl,
};
use crate::code::Code;
use crate::diagnostics::Problem;
use crate::extras::ShortForm;
use crate::ir::{Name, SpanId};
use crate::name_map::NameSet;
use crate::spelling::{pascal, snake};
use proc_macro2::{Delimiter, Ident, Punct, Spacing, TokenTree};

/// The items that only a context has.
const CONTEXT_ONLY: [&str; 7] = ["actor", "supplied", "entity", "error", "event", "command", "outside"];

/// The outcome that answers where no transition applies.
const REFUSED: &str = "refused";

/// The parts between the braces of `machine Name { ... }`.
pub(super) fn machine(cursor: &mut Cursor<'_>, context: &mut Context) {
    let parser = cursor.parser();
    let attributes = Attributes { docs: context.attributes.docs.clone(), allows: Vec::new() };
    let mut entity = entity::without_members(context.name.clone(), attributes);
    context.name.text = snake(&entity.name.text);

    let Parts { mut items, members, transitions } = split_parts(cursor);
    let initial = members.iter().find_map(|member| initial_state(member.rest()));
    let mut rules_from_creation = Vec::new();
    for item in &mut items {
        quantify_self(item, &entity.name, initial, &mut rules_from_creation);
    }
    outside::all_items(cursor, items, context);

    let before = parser.problems();
    let mut initial_values = Vec::new();
    for mut piece in members {
        let parsed = part(&mut piece, &mut entity, &mut initial_values).and_then(|()| piece.finish());
        parser.recover(&piece, parsed);
    }
    keep_one_initial_state(&mut entity, parser);
    refuse_states_as_types(&mut entity, parser);
    let transitions = parser.parse_each(transitions, |piece| transition(piece, &entity));
    refuse_dropped_inputs(&transitions, &entity, parser);
    parser.declare_integers(context);
    entity.whole = parser.problems() == before;

    let mut machine = ShortForm { declares_key: entity.key.is_some(), transitions: Vec::new(), rules_from_creation };
    let key = entity.key.take().unwrap_or_else(|| added_key(&entity, &transitions, cursor.location()));
    context.commands.push(constructor(&entity, &key, initial_values));
    for transition in transitions {
        if let Err(problem) = add_transition(transition, &key, &mut entity, &mut machine, &mut context.commands) {
            parser.sink.add(*problem);
        }
    }
    add_refusals(&entity.name, cursor.location(), context);

    entity.key = Some(key);
    context.entities.push(entity);
    context.extras.machine = Some(machine);
}

/// The parts of a machine, in the order in which they are parsed.
#[derive(Default)]
struct Parts<'a> {
    items: Vec<Cursor<'a>>,
    members: Vec<Cursor<'a>>,
    transitions: Vec<Cursor<'a>>,
}

fn split_parts<'a>(cursor: &mut Cursor<'a>) -> Parts<'a> {
    let mut parts = Parts::default();
    while !cursor.is_empty() {
        let Some(keyword) = item_keyword(after_attributes(cursor.rest())) else {
            let piece = cursor.take_until(';');
            if is_transition(after_attributes(piece.rest())) {
                parts.transitions.push(piece);
            } else {
                parts.members.push(piece);
            }
            continue;
        };

        let Some(item) = cursor.next_item() else { break };
        if CONTEXT_ONLY.contains(&keyword) {
            let problem = Problem::new(Code::Syntax, item.location(), format!("a machine has no `{keyword}`"));
            let problem = problem.help("declare a `context` with an entity and commands");
            cursor.parser().recover::<()>(&item, Err(problem.into()));
            continue;
        }
        parts.items.push(item);
    }
    parts
}

fn after_attributes(mut tokens: &[TokenTree]) -> &[TokenTree] {
    while let [hash, TokenTree::Group(_), rest @ ..] = tokens
        && is_punct(hash, '#')
    {
        tokens = rest;
    }
    tokens
}

/// The keyword of the item that begins here. Before `:` or `(`, each keyword is a name.
fn item_keyword(tokens: &[TokenTree]) -> Option<&'static str> {
    let [TokenTree::Ident(word), next, ..] = tokens else { return None };
    if is_punct(next, ':') || is_parenthesis(next) {
        return None;
    }
    items::ALL.into_iter().find(|keyword| word == keyword)
}

fn is_parenthesis(token: &TokenTree) -> bool {
    matches!(token, TokenTree::Group(group) if group.delimiter() == Delimiter::Parenthesis)
}

/// Returns true for a part with inputs, an arrow, a guard or several states. A field has none of them.
fn is_transition(tokens: &[TokenTree]) -> bool {
    let [_, second, rest @ ..] = tokens else { return false };
    let has_arrow = rest.windows(2).any(|it| (is_punct(&it[0], '-') || is_punct(&it[0], '=')) && is_punct(&it[1], '>'));
    let has_guard = matches!(rest.get(1), Some(TokenTree::Ident(word)) if word == "when");
    let has_states = is_punct(second, ':')
        && match rest {
            [TokenTree::Ident(word)] => word == "any",
            [TokenTree::Group(states)] => states.delimiter() == Delimiter::Brace,
            _ => false,
        };
    is_parenthesis(second) || has_arrow || has_guard || has_states
}

/// The name after `initial` in the member `states`. Rules need it, and are parsed before the members.
fn initial_state(member: &[TokenTree]) -> Option<&Ident> {
    let words: Vec<&Ident> = member.iter().filter_map(as_word).collect();
    let (first, states) = words.split_first()?;
    if *first != "states" {
        return None;
    }
    states.iter().skip_while(|word| **word != "initial").find(|word| **word != "initial" && **word != "final").copied()
}

fn as_word(token: &TokenTree) -> Option<&Ident> {
    if let TokenTree::Ident(word) = token { Some(word) } else { None }
}

/// Rewrites a rule about `self` to one about all machines, or about some: `always name: all it in Radio: ...`.
fn quantify_self(rule: &mut Cursor<'_>, machine: &Name, initial: Option<&Ident>, from_creation: &mut Vec<String>) {
    let keyword = item_keyword(after_attributes(rule.rest()));
    let quantifier = match keyword {
        Some("always" | "eventually") => "all",
        Some("never" | "reach" | "hazard") => "some",
        _ => return,
    };

    let mut words = NameSet::default();
    rule.collect_words(&mut words);
    let Some(colon) = rule.rest().iter().position(|token| is_punct(token, ':')) else { return };
    let (head, body) = rule.rest().split_at(colon + 1);
    if !words.contains("self") || matches!(body, [TokenTree::Ident(word), ..] if word == "step" || word == "every") {
        return;
    }

    let mut row = "it".to_owned();
    while words.contains(&row) {
        row.push('_');
    }
    let token = |word: &str| TokenTree::from(Ident::new(word, head[colon].span()));
    let mut tokens = head.to_vec();
    tokens.extend([quantifier, &row, "in", &machine.text].map(token));
    tokens.push(Punct::new(':', Spacing::Alone).into());

    // "All machines are done" is true before the first exists. The author means each one, from its start on.
    let is_plain_goal = keyword == Some("eventually") && !contains_leads_to(body) && !ends_with_forever(body);
    if is_plain_goal && let Some(initial) = initial {
        tokens.extend([token(&row), token("in"), initial.clone().into(), token("leads"), token("to")]);
        from_creation.extend(after_attributes(head).get(1).map(|name| without_raw(&name.to_string()).to_owned()));
    }
    tokens.extend(with_self_as(&row, body.iter().cloned().collect()));
    rule.replace_rest(tokens);
}

/// Returns true if some tokens, or a group among them, have the words `leads to`. A field can be called `leads` too.
fn contains_leads_to(tokens: &[TokenTree]) -> bool {
    let in_group =
        |token: &TokenTree| matches!(token, TokenTree::Group(it) if contains_leads_to(&Vec::from_iter(it.stream())));
    has_leads_to(tokens) || tokens.iter().any(in_group)
}

fn ends_with_forever(tokens: &[TokenTree]) -> bool {
    matches!(tokens, [.., before, TokenTree::Ident(last)] if last == "forever" && !is_punct(before, '.'))
}

/// A member of an entity, or `field: Type = value`.
fn part(cursor: &mut Cursor<'_>, entity: &mut EntityDecl, initial_values: &mut Vec<AssignDecl>) -> Parsed<()> {
    let is_field = after_attributes(cursor.rest()).get(1).is_some_and(|second| is_punct(second, ':'));
    if !is_field || !cursor.rest().iter().any(|token| is_punct(token, '=')) {
        return entity::member(cursor, entity);
    }

    let mut declared = cursor.take_until('=');
    let field = super::types::field(&mut declared)?;
    declared.finish()?;
    initial_values.push(AssignDecl { field: field.name.clone(), value: Some(command::value(cursor)?) });
    entity.fields.push(field);
    Ok(())
}

fn keep_one_initial_state(entity: &mut EntityDecl, parser: &Parser<'_>) {
    for state in entity.states.iter_mut().filter(|state| state.is_initial).skip(1) {
        let problem = Problem::new(Code::Syntax, state.name.at, "a machine has one initial state");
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
            let problem = Problem::new(Code::Syntax, field.name.at, format!("`{ty}` is a state, and no type"));
            parser.sink.add(problem.help(format!("for a transition that stays there, write `{}(): {ty}`", field.name)));
        }
        !is_state
    });
}

fn name(text: impl Into<String>, at: SpanId) -> Name {
    Name { text: text.into(), at }
}

fn added_key(entity: &EntityDecl, transitions: &[Transition], at: SpanId) -> FieldDecl {
    let fields = || entity.fields.iter().chain(transitions.iter().flat_map(|transition| &transition.inputs));
    let text = numbered("instance", &|text| fields().any(|field| field.name.text == text));

    let docs = "The number that tells machines apart in a store. `new` gives each the number 0.".to_owned();
    let attributes = Attributes { docs, allows: Vec::new() };
    FieldDecl { attributes, name: name(text, at), ty: named_type("Int", at), optional: false, wire: None }
}

/// A command that has only the key as its input, and no outcome.
fn empty_command(name: Name, entity: &EntityDecl, key: &FieldDecl) -> CommandDecl {
    CommandDecl {
        attributes: Attributes::default(),
        name,
        inputs: vec![input_for(key, key.name.clone())],
        entity: entity.name.clone(),
        key: KeyDecl::Input(key.name.clone()),
        actor: None,
        due: None,
        from: None,
        reads: Vec::new(),
        lets: Vec::new(),
        outcomes: Vec::new(),
        whole: entity.whole,
    }
}

fn outcome(name: Name, guard: Option<ConditionDecl>, effects: Vec<EffectDecl>) -> OutcomeDecl {
    OutcomeDecl {
        attributes: Attributes::default(),
        guard_at: name.at,
        name,
        guard,
        effects,
        is_impossible: false,
        is_implicit: false,
        whole: true,
    }
}

/// The command `New`, which takes each required field that has no initial value.
fn constructor(entity: &EntityDecl, key: &FieldDecl, mut values: Vec<AssignDecl>) -> CommandDecl {
    let at = entity.name.at;
    let mut command = empty_command(name("New", at), entity, key);
    for field in &entity.fields {
        if !field.optional && !values.iter().any(|value| value.field.text == field.name.text) {
            command.inputs.push(input_for(field, field.name.clone()));
            values.push(AssignDecl { field: field.name.clone(), value: None });
        }
    }

    let mut effects = vec![EffectDecl::Create(at, None)];
    if !values.is_empty() {
        effects.push(EffectDecl::Set(at, values));
    }
    command.outcomes.push(outcome(name("created", at), Some(ConditionDecl::Exists(at, false)), effects));
    command
}

/// Adds a transition as an outcome to the command of its name.
fn add_transition(
    transition: Transition,
    key: &FieldDecl,
    entity: &mut EntityDecl,
    machine: &mut ShortForm,
    commands: &mut Vec<CommandDecl>,
) -> Parsed<()> {
    let Transition { attributes, name: written, inputs, from, to, guard, mut effects, .. } = transition;
    let at = written.at;

    // One enum has the outcomes of all commands, each under the joined names.
    let joined = |command: &str, outcome: &str| pascal(command) + &pascal(outcome);
    let target = to.as_ref().map_or_else(|| "stays".to_owned(), |state| snake(&state.text));
    let outcome_name = numbered(&target, &|text| {
        let own = joined(&written.text, text);
        let mut others = commands.iter().filter(|other| own.starts_with(other.name.as_str()));
        text == REFUSED
            || others.any(|other| other.outcomes.iter().any(|it| joined(&other.name.text, &it.name.text) == own))
    });

    let known = machine.transitions.iter().position(|known| *known == written.text);
    let command = if let Some(index) = known {
        check_same_inputs(&written, &inputs, &commands[index + 1])?;
        &mut commands[index + 1]
    } else {
        let mut command = empty_command(name(pascal(&written.text), at), entity, key);
        command.attributes.docs.clone_from(&attributes.docs);
        command.inputs.extend(inputs);
        machine.transitions.push(written.text.clone());
        commands.push_mut(command)
    };

    let in_state = match &from {
        FromStates::Any => ConditionDecl::Exists(at, true),
        FromStates::Named(states) => ConditionDecl::In(None, at, states.clone()),
    };
    let guard = match guard {
        Some(guard) => ConditionDecl::All(vec![in_state, guard]),
        None => in_state,
    };

    if let Some(to) = to {
        let move_name = name(numbered(&written.text, &|text| entity.moves.iter().any(|it| it.name.text == text)), at);
        effects.insert(0, EffectDecl::Move(at, move_name.clone()));
        entity.moves.push(MoveDecl { attributes: Attributes::default(), name: move_name, from, to });
    } else if effects.is_empty() {
        effects.push(EffectDecl::Keep(at));
    }
    command.outcomes.push(OutcomeDecl { attributes, ..outcome(name(outcome_name, at), Some(guard), effects) });
    Ok(())
}

fn check_same_inputs(name: &Name, inputs: &[FieldDecl], first: &CommandDecl) -> Parsed<()> {
    let describe = |input: &FieldDecl| format!("{}: {}{}", input.name, input.ty, if input.optional { "?" } else { "" });
    let expected: Vec<_> = first.inputs[1..].iter().map(describe).collect();
    if inputs.iter().map(describe).collect::<Vec<_>>() == expected {
        return Ok(());
    }

    let problem = Problem::new(Code::TypeMismatch, name.at, format!("two transitions `{name}` have different inputs"));
    Err(problem.related(first.name.at, "the first one").help(format!("write `{name}({})`", expected.join(", "))).into())
}

/// The first of `text`, `text_2`, `text_3`, ... that is not taken.
fn numbered(text: &str, is_taken: &dyn Fn(&str) -> bool) -> String {
    let mut candidate = text.to_owned();
    let mut number = 1;
    while is_taken(&candidate) {
        number += 1;
        candidate = format!("{text}_{number}");
    }
    candidate
}

/// Ends each command with a rejection.
fn add_refusals(machine: &Name, at: SpanId, context: &mut Context) {
    let error = name(format!("{machine}Refused"), at);
    for command in &mut context.commands {
        let reject = EffectDecl::Reject(at, error.clone(), Vec::new());
        let refusal = outcome(name(REFUSED, command.name.at), None, vec![reject]);
        command.outcomes.push(OutcomeDecl { is_implicit: true, ..refusal });
    }

    let attributes = Attributes::default();
    context.errors.push(PayloadDecl {
        attributes,
        name: error,
        is_internal: false,
        is_unordered: false,
        fields: Vec::new(),
    });
}
