//! Entities: key, fields, states and moves.

use super::scope::GlobalScope;
use super::state_names::StateNames;
use super::types::field;
use super::wire_names::{WireStyle, WireStyles, check_distinct_fields, check_distinct_wire_names};
use crate::ast::{ClaimDecl, Context, EntityDecl, FromStates, MoveDecl, StateDecl};
use crate::code::Code;
use crate::diagnostics::Diagnostic;
use crate::ir::{Entity, Field, Move, Name, State, StateId, System, Type, initial_names};
use std::collections::BTreeSet;

/// The entities, in declared order.
pub(super) fn entities(context: &Context, scope: &GlobalScope<'_>, styles: &WireStyles) -> Vec<Entity> {
    context.entities.iter().map(|decl| entity(decl, scope, styles)).collect()
}

fn entity(decl: &EntityDecl, scope: &GlobalScope<'_>, styles: &WireStyles) -> Entity {
    let states = scope.declarations("state", &mut decl.states.iter().map(|state| &state.name), StateId);
    let mut states = StateNames::new(states, &[]);
    let groups = decl.groups.iter().filter_map(|group| states.declare(group, scope)).collect();
    let moves = declared_moves(decl, &states, scope, styles.moves);
    let key = key(decl, scope, styles.entity_fields);

    let initial = initial_states(decl, scope);
    let entity = Entity {
        name: decl.name.clone(),
        docs: decl.attributes.docs.clone(),
        derives: decl.attributes.derives.clone(),
        fields: decl.fields.iter().filter_map(|decl| field(decl, scope, styles.entity_fields)).collect(),
        states: decl
            .states
            .iter()
            .map(|state| State {
                name: state.name.clone(),
                docs: state.attributes.docs.clone(),
                is_final: state.is_final,
                wire: wire_name(state, styles),
            })
            .collect(),
        groups,
        initial,
        // `rules::resettable` sets this, once the bounds are known.
        resettable: None,
        moves,
        facts: vec![None; decl.states.len()],
        key,
        table: None,
        is_hidden: false,
        pending_for: None,
    };

    scope.check_distinct("field", &mut decl.key.iter().chain(&decl.fields).map(|field| &field.name));
    reserved_columns(&entity, scope);
    way_back(decl, &entity, scope);
    check_distinct_fields(std::iter::once(&entity.key).chain(&entity.fields), scope);
    check_distinct_wire_names(entity.moves.iter().map(|mv| (&mv.name, mv.wire.as_str())), "moves", scope);
    check_distinct_wire_names(entity.states.iter().map(|state| (&state.name, state.wire.as_str())), "states", scope);
    entity
}

pub(super) fn wire_name(state: &StateDecl, styles: &WireStyles) -> String {
    state.wire.as_ref().map_or_else(|| styles.states.spell(state.name.as_str()), Name::to_string)
}

/// Reports states of a resettable entity from which no moves lead back to an initial state.
fn way_back(decl: &EntityDecl, entity: &Entity, scope: &GlobalScope<'_>) {
    let is_whole = decl.whole && entity.moves.len() == decl.moves.len();
    let Some(&ClaimDecl { at, .. }) = decl.resettable.as_ref().filter(|_| is_whole) else { return };
    let mut back: BTreeSet<_> = entity.initial.iter().copied().collect();
    let leads_back = |back: &BTreeSet<StateId>| {
        let leading = entity.moves.iter().filter(|mv| back.contains(&mv.to));
        leading.flat_map(|mv| mv.from.iter().copied()).collect::<BTreeSet<_>>()
    };
    while !leads_back(&back).is_subset(&back) {
        back.extend(leads_back(&back));
    }
    let states = entity.state_ids().zip(&entity.states);
    let stuck_states = states.filter(|(id, state)| !state.is_final && !back.contains(id));
    let stuck: Vec<String> = stuck_states.map(|(_, state)| format!("`{}`", state.name)).collect();
    if !stuck.is_empty() {
        let message = format!("no moves lead back to {} from {}", initial_names(entity,), stuck.join(", "));
        let help = "declare moves back, or that these states are `final`";
        scope.report(Diagnostic::new(Code::NoWayBack, at, message).help(help));
    }
}

/// Reports fields named `state`: a row on the wire has a column of that name.
fn reserved_columns(entity: &Entity, scope: &GlobalScope<'_>) {
    for field in std::iter::once(&entity.key).chain(&entity.fields) {
        if field.name.text == "state" || field.wire == "state" {
            let message = format!("`{}` would be the row's `state` on the wire, which holds its state", field.name);
            scope.report(Diagnostic::new(Code::ReservedName, field.name.at, message).help("choose another name"));
        }
    }
}

fn key(decl: &EntityDecl, scope: &GlobalScope<'_>, style: WireStyle) -> Field {
    match &decl.key {
        None if decl.whole => {
            let message = format!("the entity `{}` has no key", decl.name);
            let problem = Diagnostic::new(Code::Syntax, decl.name.at, message);
            scope.report(problem.help("declare what identifies a row: `key name: Type;`"));
        }
        Some(key) if key.optional => {
            let message = "an identity is never absent";
            scope.report(Diagnostic::new(Code::TypeMismatch, key.name.at, message).help("leave the `?` out"));
        }
        _ => {}
    }
    let declared = decl.key.as_ref().and_then(|key| field(key, scope, style));
    declared.unwrap_or_else(|| {
        scope.poison_entity(&decl.name);
        let name = Name { text: "key".to_owned(), at: decl.name.at };
        Field { name, ty: Type::String, optional: false, wire: "key".to_owned(), docs: String::new(), column: None }
    })
}

/// Reports keys that contain references. Two of them could refer to each other, and such a key could not be written
/// down.
pub(super) fn keys_without_references(system: &mut System, scope: &GlobalScope<'_>) {
    for index in 0..system.entities.len() {
        let entity = &system.entities[index];
        if let Some(composite) = system.composite_within(&entity.key.ty) {
            let problem = Diagnostic::new(
                Code::TypeMismatch,
                entity.key.name.at,
                format!("a key cannot contain a `{composite}`"),
            );
            scope.report(problem.help("use a record, or an enum without data"));
        }
        if !system.contained_types(&entity.key.ty).iter().any(|ty| matches!(ty, Type::Ref(_))) {
            continue;
        }
        let message = format!("the key of `{}` refers to rows", entity.name);
        let problem = Diagnostic::new(Code::RecursiveType, entity.key.name.at, message);
        scope.report(problem.help("identify a row by a value of its own, and keep the reference in a field"));
        scope.poison_entity(&entity.name);
        system.entities[index].key.ty = Type::String;
    }
}

fn initial_states(decl: &EntityDecl, scope: &GlobalScope<'_>) -> Vec<StateId> {
    let initial: Vec<_> = (0..decl.states.len()).filter(|index| decl.states[*index].is_initial).map(StateId).collect();
    if initial.is_empty() && decl.whole {
        let message = format!("no state of `{}` is `initial`", decl.name);
        let problem = Diagnostic::new(Code::Syntax, decl.name.at, message);
        scope.report(problem.help("say where a row starts: `states initial A, B;`"));
    }
    if initial.is_empty() { vec![StateId(0)] } else { initial }
}

/// The moves that could be resolved. The name of a move with an unknown state is poisoned.
fn declared_moves(decl: &EntityDecl, states: &StateNames, scope: &GlobalScope<'_>, style: WireStyle) -> Vec<Move> {
    scope.check_distinct("move", &mut decl.moves.iter().map(|mv| &mv.name));
    let mut moves = Vec::new();
    for mv in &decl.moves {
        match declared_move(mv, decl.states.len(), states, scope, style) {
            Some(declared) => moves.push(declared),
            None => scope.poison(&mv.name),
        }
    }
    moves
}

fn declared_move(
    decl: &MoveDecl,
    count: usize,
    states: &StateNames,
    scope: &GlobalScope<'_>,
    style: WireStyle,
) -> Option<Move> {
    let from = match &decl.from {
        FromStates::Any => Some((0..count).map(StateId).collect()),
        FromStates::Named(names) => states.several(names, scope),
    };
    let to = states.one(&decl.to, scope);
    Some(Move {
        name: decl.name.clone(),
        docs: decl.attributes.docs.clone(),
        wire: style.spell(&decl.name.text),
        from: from?,
        to: to?,
    })
}
