//! Translates transitions to commands. Those with one name are the outcomes of one command:
//!
//! ```text
//! ack(n: u8): Sent -> Idle when n == 1;       command Ack(instance: Int, n: u8) on Link[instance] {
//! ack(n: u8): Sent => reject BadAck;              idle    when in Sent && input.n == 1 => move ack;
//!                                                 bad_ack when in Sent                 => reject BadAck;
//!                                                 refused otherwise                    => reject LinkRefused;
//!                                             }
//! ```
//!
//! A command with `due` is due only where one of its transitions applies, so it needs no `refused`.

use crate::ast::{
    AssignDecl, Attributes, CommandDecl, ConditionDecl, Context, DueDecl, EffectDecl, EntityDecl, FieldDecl, KeyDecl,
    MoveDecl, OutcomeDecl, PayloadDecl,
};
use crate::code::Code;
use crate::diagnostics::Diagnostic;
use crate::ir::{Name, Role, SpanId};
use crate::parse::cursor::Cursor;
use crate::parse::rust_types::named_type;
use crate::parse::transition::CONSTRUCTOR;
use crate::parse::transition::{Transition, input_for};
use crate::parse::{Parsed, Parser};
use crate::spelling::{pascal, snake};

/// The outcome that answers where no transition applies.
const REFUSED: &str = "refused";

/// The documentation of the key that a machine gets if it declares none.
const ADDED_KEY_DOCS: &str = "The number that tells machines apart in a store. `new` gives each the number 0.";

/// Adds the commands to the context, and the key and the moves to the entity. Returns the names of the transitions.
pub(super) fn translate(
    transitions: Vec<Transition>,
    initial_values: Vec<AssignDecl>,
    entity: &mut EntityDecl,
    context: &mut Context,
    end: &Cursor<'_>,
) -> Vec<String> {
    let parser = end.parser();
    let key = entity.key.take().unwrap_or_else(|| added_key(entity, &transitions, end.location()));
    let (written, transitions): (Vec<_>, Vec<_>) = transitions.into_iter().partition(|it| it.name.text == CONSTRUCTOR);
    context.commands.push(constructor(entity, &key, written, initial_values, parser));
    let mut names = Vec::new();
    let mut results = Vec::new();
    for mut transition in transitions {
        results.push((transition.name.text.clone(), std::mem::take(&mut transition.results)));
        if let Err(problem) = add_transition(transition, &key, entity, &mut names, &mut context.commands) {
            parser.sink.add(*problem);
        }
    }
    for (name, results) in results {
        let command = context.commands.iter_mut().find(|command| command.written.text == name);
        add_results(command.expect("the first transition of a name adds its command"), results);
    }

    context.commands.iter_mut().for_each(restrict_timer);
    add_refusals(&entity.name, end.location(), context);

    entity.key = Some(key);
    names
}

fn name(text: impl Into<String>, at: SpanId) -> Name {
    Name { text: text.into(), at }
}

fn added_key(entity: &EntityDecl, transitions: &[Transition], at: SpanId) -> FieldDecl {
    let fields = || entity.fields.iter().chain(transitions.iter().flat_map(|transition| &transition.inputs));
    let text = numbered("instance", &|text| fields().any(|field| field.name.text == text));

    let attributes = Attributes { docs: ADDED_KEY_DOCS.to_owned(), ..Attributes::default() };
    FieldDecl { attributes, name: name(text, at), ty: named_type("Int", at), optional: false, wire: None }
}

/// A command that has only the key as its input, and no outcome.
fn empty_command(written: Name, entity: &EntityDecl, key: &FieldDecl) -> CommandDecl {
    CommandDecl {
        attributes: Attributes::default(),
        name: name(pascal(&written.text), written.at),
        written,
        inputs: vec![input_for(key, key.name.clone())],
        entity: entity.name.clone(),
        key: KeyDecl::Input(key.name.clone()),
        actors: Vec::new(),
        due: None,
        from: None,
        reads: Vec::new(),
        lets: Vec::new(),
        outcomes: Vec::new(),
        whole: entity.whole && entity.states.iter().any(|state| state.is_initial),
    }
}

fn outcome(name: Name, guard: Option<ConditionDecl>, effects: Vec<EffectDecl>) -> OutcomeDecl {
    OutcomeDecl {
        attributes: Attributes::default(),
        guard_at: name.at,
        name,
        guard,
        effects,
        impossible: None,
        role: Role::Declared,
        sources: None,
        whole: true,
    }
}

/// Adds the inputs for the results of Rust functions that a command does not have yet.
fn add_results(command: &mut CommandDecl, results: Vec<FieldDecl>) {
    for result in results {
        if command
            .inputs
            .iter()
            .all(|input| input.name.text != result.name.text || input.attributes.docs != result.attributes.docs)
        {
            command.inputs.push(result);
        }
    }
}

/// The command `New`. It takes the inputs of the `written` lines, and then each required field that has no value.
fn constructor(
    entity: &EntityDecl,
    key: &FieldDecl,
    written: Vec<Transition>,
    initial_values: Vec<AssignDecl>,
    parser: &Parser<'_>,
) -> CommandDecl {
    let at = entity.name.at;
    let mut command = empty_command(name(CONSTRUCTOR, at), entity, key);
    command.inputs.extend(written.first().into_iter().flat_map(|first| first.inputs.clone()));
    let mut created: Option<OutcomeDecl> = None;
    let mut values = Vec::new();
    let mut results = Vec::new();
    for new in written {
        if let Err(problem) = check_same_inputs(&new.name, &new.inputs, &command) {
            parser.sink.add(*problem);
        }
        let outcome_name = name(outcome_name(&new, std::slice::from_ref(&command)), new.name.at);
        let only_rejects = new.only_rejects();
        let Transition { attributes, guard, effects, .. } = new;
        results.extend(new.results);
        if only_rejects {
            command.outcomes.push(OutcomeDecl { attributes, ..outcome(outcome_name, Some(guard), effects) });
        } else if created.is_some() {
            let problem = Diagnostic::new(Code::DuplicateName, new.name.at, "only one `new` creates the machine");
            parser.sink.add(problem.help("join their guards with `||`, and choose among the values with `if`"));
        } else {
            // The outcome that creates comes first, so it excludes the rejections above it.
            let guard = after_all(&command.outcomes, guard);
            command.attributes.docs.clone_from(&attributes.docs);
            created =
                Some(OutcomeDecl { attributes, ..outcome(name("created", new.name.at), Some(guard), Vec::new()) });
            values.extend(
                effects
                    .into_iter()
                    .flat_map(|effect| if let EffectDecl::Set(_, sets) = effect { sets } else { Vec::new() }),
            );
        }
    }

    let mut created = created.unwrap_or_else(|| {
        outcome(name("created", at), Some(after_all(&command.outcomes, ConditionDecl::Exists(at, false))), Vec::new())
    });
    let values = with_remaining_fields(values, initial_values, entity, &mut command, parser);
    created.effects.push(EffectDecl::Create(at, None));
    if !values.is_empty() {
        created.effects.push(EffectDecl::Set(at, values));
    }
    command.outcomes.insert(0, created);
    add_results(&mut command, results);
    command
}

/// Returns the condition that none of some outcomes answers, and that a guard holds.
fn after_all(outcomes: &[OutcomeDecl], guard: ConditionDecl) -> ConditionDecl {
    let above = outcomes.iter().filter_map(|it| it.guard.clone()).map(|it| ConditionDecl::Not(Box::new(it)));
    ConditionDecl::all(above.chain([guard]).collect())
}

/// Adds the initial values of the fields that `new` does not set. A required field without one becomes an input.
fn with_remaining_fields(
    mut values: Vec<AssignDecl>,
    mut initial_values: Vec<AssignDecl>,
    entity: &EntityDecl,
    command: &mut CommandDecl,
    parser: &Parser<'_>,
) -> Vec<AssignDecl> {
    let is_set = |values: &[AssignDecl], field: &Name| values.iter().any(|value| value.field.text == field.text);
    initial_values.retain(|value| !is_set(&values, &value.field));
    values.append(&mut initial_values);
    let initial = entity.states.iter().find(|state| state.is_initial);
    for field in &entity.fields {
        let assignment = match (is_set(&values, &field.name), field.optional) {
            (true, _) => None,
            (false, true) => {
                initial.and_then(|state| parser.state_data.borrow().initial_assignment(&state.name, &field.name))
            }
            (false, false) => Some(AssignDecl { field: field.name.clone(), value: None }),
        };
        if let Some(AssignDecl { value: None, .. }) = assignment
            && command.inputs.iter().all(|input| input.name.text != field.name.text)
        {
            command.inputs.push(input_for(field, field.name.clone()));
        }
        values.extend(assignment);
    }
    values
}

/// Adds a transition as an outcome to the command of its name. `names` has that of each command after `New`.
fn add_transition(
    transition: Transition,
    key: &FieldDecl,
    entity: &mut EntityDecl,
    names: &mut Vec<String>,
    commands: &mut Vec<CommandDecl>,
) -> Parsed<()> {
    let outcome_name = outcome_name(&transition, commands);
    let Transition { attributes, name: written, inputs, from, to, due, guard, mut effects, .. } = transition;
    let at = written.at;

    let command = if let Some(index) = names.iter().position(|known| *known == written.text) {
        let first = &mut commands[index + 1];
        check_same_inputs(&written, &inputs, first)?;
        check_same_deadline(&written, due.as_ref(), first)?;
        first
    } else {
        let mut command = CommandDecl { due, ..empty_command(written.clone(), entity, key) };
        command.attributes.docs.clone_from(&attributes.docs);
        command.inputs.extend(inputs);
        names.push(written.text.clone());
        commands.push_mut(command)
    };

    let sources = Some(from.clone());
    if let Some(to) = to {
        let move_name = name(numbered(&written.text, &|text| entity.moves.iter().any(|it| it.name.text == text)), at);
        effects.insert(0, EffectDecl::Move(at, move_name.clone()));
        entity.moves.push(MoveDecl { attributes: Attributes::default(), name: move_name, from, to });
    } else if effects.iter().all(|effect| matches!(effect, EffectDecl::Emit(..))) {
        effects.insert(0, EffectDecl::Keep(at));
    }
    command.outcomes.push(OutcomeDecl { attributes, sources, ..outcome(name(outcome_name, at), Some(guard), effects) });
    Ok(())
}

/// Names an outcome after its target or its error.
fn outcome_name(transition: &Transition, commands: &[CommandDecl]) -> String {
    let wanted = match (&transition.to, &transition.effects[..]) {
        (Some(name), _) | (_, [EffectDecl::Reject(_, name, _)]) => snake(&name.text),
        _ => "stays".to_owned(),
    };
    let added = if transition.due.is_some() { "not_due" } else { REFUSED };

    // One enum has the outcomes of all commands, each under the joined names.
    let joined = |command: &str, outcome: &str| pascal(command) + &pascal(outcome);
    numbered(&wanted, &|text| {
        let own = joined(&transition.name.text, text);
        let mut others = commands.iter().filter(|other| own.starts_with(other.name.as_str()));
        text == added
            || others.any(|other| other.outcomes.iter().any(|it| joined(&other.name.text, &it.name.text) == own))
    })
}

fn check_same_inputs(name: &Name, inputs: &[FieldDecl], first: &CommandDecl) -> Parsed<()> {
    let describe = |input: &FieldDecl| format!("{}: {}", input.name, input.type_text());
    let expected: Vec<_> = first.inputs[1..].iter().map(describe).collect();
    if inputs.iter().map(describe).collect::<Vec<_>>() == expected {
        return Ok(());
    }

    let problem =
        Diagnostic::new(Code::TypeMismatch, name.at, format!("two transitions `{name}` have different inputs"));
    Err(problem.related(first.name.at, "the first one").help(format!("write `{name}({})`", expected.join(", "))).into())
}

fn check_same_deadline(name: &Name, due: Option<&DueDecl>, first: &CommandDecl) -> Parsed<()> {
    let [own, expected] = [due, first.due.as_ref()].map(|due| due.map(|due| due.instant.to_string()));
    if own == expected {
        return Ok(());
    }

    let remedy = expected.map_or("remove `due`".to_owned(), |instant| format!("write `due {instant}`"));
    let problem =
        Diagnostic::new(Code::BadTimer, name.at, format!("two transitions `{name}` have different deadlines"));
    Err(problem.related(first.name.at, "the first one").help(format!("{remedy}, or choose another name")).into())
}

/// Lets a timer run only while one of its transitions applies.
fn restrict_timer(command: &mut CommandDecl) {
    let Some(due) = &mut command.due else { return };
    let applies = ConditionDecl::any(command.outcomes.iter().filter_map(|outcome| outcome.guard.clone()).collect());
    due.condition = Some(ConditionDecl::all(due.condition.take().into_iter().chain([applies]).collect()));
}

/// The first of `text`, `text_2`, `text_3`, ... that is not taken.
pub(in crate::parse) fn numbered(text: &str, is_taken: &dyn Fn(&str) -> bool) -> String {
    let mut candidate = text.to_owned();
    let mut number = 1;
    while is_taken(&candidate) {
        number += 1;
        candidate = format!("{text}_{number}");
    }
    candidate
}

/// Ends each command but the timers with a rejection, whose error comes after the declared ones.
fn add_refusals(machine: &Name, at: SpanId, context: &mut Context) {
    let mut error = name(format!("{machine}Refused"), at);
    while context.errors.iter().any(|declared| declared.name.text == error.text) {
        error.text.push('_');
    }
    for command in context.commands.iter_mut().filter(|command| command.due.is_none()) {
        let reject = EffectDecl::Reject(at, error.clone(), Vec::new());
        let refusal = outcome(name(REFUSED, command.name.at), None, vec![reject]);
        command.outcomes.push(OutcomeDecl { role: Role::Refused, ..refusal });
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
