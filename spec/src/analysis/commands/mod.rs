//! Commands: inputs, and outcomes with their guards and effects.

mod due;
mod effects;
mod key;
mod related_changes;
mod sender;
mod writes;

use super::conditions::LocalScope;
use super::machine;
use super::members::{Inputs, Members};
use super::scope::GlobalScope;
use super::types::fields;
use super::value_exprs::ValueResolver;
use super::wire_names::{WireStyles, check_distinct_wire_names};
use crate::ast::{CommandDecl, Context, EffectDecl, OutcomeDecl};
use crate::ir::CommandId;
use crate::ir::{Answers, Command, EntityId, Name, Outcome, StateId, System};
use std::collections::BTreeSet;

/// The commands that could be resolved. The flag is true if a command is complete.
pub(super) fn commands(
    context: &Context,
    scope: &GlobalScope<'_>,
    styles: &WireStyles,
    system: &System,
    members: &Members,
) -> Vec<(Command, bool)> {
    scope.check_distinct("command", &mut context.commands.iter().map(|decl| &decl.name));
    let mut commands = Vec::new();
    for decl in &context.commands {
        let before = scope.problems();
        let command = command(CommandId(commands.len()), decl, context, scope, styles, system, members);
        let outcomes = command.as_ref().map(|command| command.outcomes.len());
        let declared = decl.outcomes.len() + usize::from(decl.due.is_some());
        let sound = decl.whole && scope.problems() == before && outcomes == Some(declared);
        if !sound {
            touched(decl).for_each(|entity| scope.mark_incomplete(entity));
        }
        if command.is_none() {
            decl.inputs.iter().map(|input| &input.name).chain([&decl.name]).for_each(|name| scope.poison(name));
        }
        commands.extend(command.map(|command| (command, sound)));
    }
    commands
}

/// The entities whose rows a command can change.
fn touched(decl: &CommandDecl) -> impl Iterator<Item = &Name> {
    let effects = decl.outcomes.iter().flat_map(|outcome| &outcome.effects);
    let others = effects.filter_map(|effect| match effect {
        EffectDecl::Also(_, also) => Some(&also.entity),
        _ => None,
    });
    std::iter::once(&decl.entity).chain(others)
}

fn command(
    id: CommandId,
    decl: &CommandDecl,
    context: &Context,
    scope: &GlobalScope<'_>,
    styles: &WireStyles,
    system: &System,
    members: &Members,
) -> Option<Command> {
    let inputs = fields(&decl.inputs, scope, styles.command_inputs);
    let entity = scope.entity(&decl.entity)?;
    let key = key::KeyResolver { decl, entity, world: LocalScope::world(system, scope, members) };
    let key::KeyedInputs { inputs, key_input, key_parts } = key.resolve(inputs, styles.command_inputs)?;
    let by = scope.actors(&decl.actors);

    let elsewhere = elsewhere(decl, system, members, entity);
    let named = Inputs::new(&inputs).with_key_parts(key_input, &key_parts);
    let mut local = LocalScope::world(system, scope, members);
    (local.inputs, local.row, local.elsewhere) = (Some(&named), Some(entity), Some(&elsewhere));
    local.key_input = Some(key_input);
    local.command = Some(id);
    if !decl.whole {
        local.known.doubt();
    }

    decl.lets.iter().for_each(|binding| local.check_let(binding));

    let due = decl.due.as_ref().and_then(|due| due::due(decl, due, &local));
    let not_due = due.as_ref().map(|due| due::not_due(due, styles));
    if decl.due.is_some() {
        local.known.learn(not_due.as_ref().and_then(|outcome| outcome.guard.as_ref()), false);
    }

    let declared = decl.outcomes.iter().map(|outcome| &outcome.name);
    scope.check_distinct("outcome", &mut not_due.iter().map(|outcome| &outcome.name).chain(declared));
    let whole = decl.whole && context.entities[entity.0].whole;
    let declared = decl.outcomes.iter().filter_map(|outcome| self::outcome(outcome, &mut local, styles, whole));
    let outcomes: Vec<Outcome> = not_due.into_iter().chain(declared).collect();
    check_distinct_wire_names(outcomes.iter().map(|outcome| (&outcome.name, outcome.wire.as_str())), "outcomes", scope);

    let answers = Answers { absent: Vec::new(), states: vec![Vec::new(); system.entity(entity).states.len()] };
    let sender = sender::SenderResolver { decl, inputs: &inputs, system, scope };

    let reads = sender.reads(system.entity(entity));

    let mut command = Command {
        name: decl.name.clone(),
        docs: decl.attributes.docs.clone(),
        written: decl.written.clone(),
        derives: decl.attributes.derives.clone(),
        is_public: scope.is_public(&decl.written, |seal| &seal.public_transitions),
        inputs,
        entity,
        key_input,
        key_parts,
        by,
        due,
        from: None,
        reads,
        inbox: None,
        outcomes,
        answers,
    };
    command.from = sender::SenderResolver { decl, inputs: &command.declared_inputs(), system, scope }.trigger();
    Some(command)
}

/// The states from which no move of this command starts.
fn elsewhere(decl: &CommandDecl, system: &System, members: &Members, entity: EntityId) -> BTreeSet<StateId> {
    let taken: BTreeSet<usize> = decl
        .outcomes
        .iter()
        .filter(|outcome| !EffectDecl::any_creates(&outcome.effects))
        .flat_map(|outcome| &outcome.effects)
        .filter_map(|effect| match effect {
            EffectDecl::Move(_, name) => members.entity(entity).moves.get(&name.text).map(|id| id.0),
            _ => None,
        })
        .collect();
    let entity = system.entity(entity);
    let mut starts: BTreeSet<StateId> = BTreeSet::new();
    for id in taken {
        // Stop early: with many moves from `any`, the first ones cover all states.
        if starts.len() == entity.states.len() {
            break;
        }
        starts.extend(&entity.moves[id].from);
    }
    entity.state_ids().filter(|state| !starts.contains(state)).collect()
}

/// Resolves an outcome. Its guard is analysed under the assumption that the guards before it are false, which `local`
/// accumulates.
fn outcome(decl: &OutcomeDecl, local: &mut LocalScope<'_>, styles: &WireStyles, whole: bool) -> Option<Outcome> {
    let mut here = local.clone();
    let Some(guard) = &decl.guard else { return unguarded(decl, &here, styles, whole) };
    let condition = here.condition(guard);
    here.known.learn(condition.as_ref(), true);
    let outcome = unguarded(decl, &here, styles, whole);
    // Dropping `here` avoids a copy of the shared set of excluded states.
    drop(here);
    local.known.learn(condition.as_ref(), false);
    Some(Outcome { guard: Some(condition?), ..outcome? })
}

/// Resolves an outcome without its guard.
fn unguarded(decl: &OutcomeDecl, here: &LocalScope<'_>, styles: &WireStyles, whole: bool) -> Option<Outcome> {
    // The effect of an outcome that could not be parsed is unknown.
    if !decl.whole {
        return None;
    }
    let entity = here.row?;
    let effects_by_kind = effects::sort_effects(&decl.effects, here.scope)?;
    let creates = matches!(effects_by_kind.main, Some(EffectDecl::Create(..)));
    let sources = ValueResolver { local: here, creates, whole, related: None };
    let sets = writes::sets(entity, &effects_by_kind, &sources);
    let clears = writes::clears(entity, &effects_by_kind, here);
    let effect = effects::effect(decl, &effects_by_kind, &sources);
    if creates && sets.is_some() {
        writes::all_set(&decl.name, entity, &effects_by_kind, here);
    }
    let also = related_changes::related_changes(decl, &effects_by_kind, &sources);
    let emits = effects::emissions(&effects_by_kind, &sources)?;
    Some(Outcome {
        name: decl.name.clone(),
        docs: decl.attributes.docs.clone(),
        wire: styles.outcomes.spell(&decl.name.text),
        role: decl.role,
        written_sources: decl.sources.as_ref().map(|from| machine::sources(from, here.system.entity(entity))),
        guard: None,
        guard_at: decl.guard_at,
        effect: effect?,
        sets: sets?,
        clears,
        also: also?,
        emits,
    })
}
