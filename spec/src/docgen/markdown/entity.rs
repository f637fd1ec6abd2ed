//! Entities: lifecycle, missing transitions, fields, and facts in each state.

use super::comment::{inline, plain};
use super::table::{Table, code, codes};
use super::{differing, outcomes_where, paragraph};
use crate::docgen::Diagram;
use crate::docgen::diagram::AnyState;
use crate::ir::{Change, Effect, Entity, EntityId, MoveId, StateId, System, initial_names};
use crate::print::{Printer, presence};
use std::collections::BTreeSet;
use std::fmt::Write as _;

pub(super) fn write(out: &mut String, system: &System, id: EntityId) {
    let entity = system.entity(id);
    let _ = writeln!(out, "## Entity {}\n", code(entity.name.as_str()));
    paragraph(out, &entity.docs);
    birth_and_death(out, system, id);
    let _ = writeln!(out, "### Lifecycle\n");
    let _ = writeln!(out, "```mermaid\n{}```\n", Diagram::new(system, id, AnyState::Once).mermaid());
    states(out, system, id);
    moves(out, system, id);
    no_moves(out, entity);
    fields(out, system, id);
    facts(out, system, id);
}

fn birth_and_death(out: &mut String, system: &System, id: EntityId) {
    let entity = system.entity(id);

    let key = code(&Printer::new(system).field(&entity.key));
    let _ = writeln!(out, "- Identified by {key}.");

    let changes = system.changes().filter(|change| change.entity == id);
    for state in changes.filter_map(|change| change.effect.created_state()).collect::<BTreeSet<_>>() {
        let created = changing(system, id, |change| change.effect.created_state() == Some(state));
        let _ = writeln!(out, "- Created in {} by {created}.", code(entity.state(state).name.as_str()));
    }
    let deleted = changing(system, id, |change| matches!(change.effect, Effect::Delete));
    if deleted.is_empty() {
        out.push_str("- Never deleted.\n");
    } else {
        let _ = writeln!(out, "- Deleted by {deleted}.");
    }

    for group in &entity.groups {
        let states = codes(group.states.iter().map(|id| entity.state(*id).name.as_str()));
        let _ = writeln!(out, "- The group {} stands for {states}.", code(group.name.as_str()));
    }
    let renamed = entity.states.iter().filter(|state| state.wire != state.name.text);
    for state in renamed {
        let _ = writeln!(out, "- The state {} is {} on the wire.", code(state.name.as_str()), code(&state.wire));
    }
    if entity.table.is_some() {
        let _ = writeln!(out, "- Stored in the table {}.", code(&crate::storage::table_name(entity)));
    }
    if entity.is_resettable() {
        let _ = writeln!(out, "- Can come back to {} from every state that is not final.", initial_names(entity,));
    }

    out.push('\n');
}

fn states(out: &mut String, system: &System, id: EntityId) {
    let entity = system.entity(id);
    let mut table = Table::new(["State", "", "Meaning", "Entered by", "Left by", "Legal commands"]);
    for state in entity.state_ids() {
        let declared = entity.state(state);
        let mark = match (entity.is_initial(state), declared.is_final) {
            (true, true) => "initial, final",
            (true, false) => "initial",
            (false, true) => "final",
            (false, false) => "",
        };
        let entered = entity.moves.iter().filter(|mv| mv.to == state && mv.from.iter().any(|from| *from != state));
        let left = entity.moves.iter().filter(|mv| mv.to != state && mv.from.contains(&state));
        let legal = system.commands_on(id).filter(|(command, _)| system.is_legal(*command, state));
        table.row([
            code(declared.name.as_str()),
            mark.to_owned(),
            inline(&declared.docs),
            codes(entered.map(|mv| &mv.wire)),
            codes(left.map(|mv| &mv.wire)),
            codes(legal.map(|(_, command)| command.name.as_str())),
        ]);
    }
    let _ = writeln!(out, "### States\n");
    table.write(out);
}

fn moves(out: &mut String, system: &System, id: EntityId) {
    let entity = system.entity(id);
    let mut table = Table::new(["Move", "From", "To", "Taken by", "Meaning"]);
    for (index, mv) in entity.moves.iter().enumerate() {
        let is_taken = |change: &Change<'_>| matches!(change.effect, Effect::Move(id) if *id == MoveId(index));
        let takers = changing(system, id, is_taken);
        let from = if mv.from.len() == entity.states.len() && mv.from.len() > 2 {
            "every state".to_owned()
        } else {
            codes(mv.from.iter().map(|state| entity.state(*state).name.as_str()))
        };
        table.row([code(&mv.wire), from, code(entity.state(mv.to).name.as_str()), takers, inline(&mv.docs)]);
    }
    if !entity.moves.is_empty() {
        let _ = writeln!(out, "### Moves\n");
        table.write(out);
    }
}

/// Writes the transitions that do not exist, which a diagram cannot show.
fn no_moves(out: &mut String, entity: &Entity) {
    let mut states: Vec<StateId> = entity.state_ids().collect();
    states.sort_by_key(|state| entity.state(*state).name.as_str());
    let name = |state: StateId| entity.state(state).name.as_str();
    let pairs = states.iter().flat_map(|from| states.iter().map(move |to| (*from, *to)));
    let (same, other): (Vec<_>, Vec<_>) =
        pairs.filter(|(from, to)| !entity.may_become(*from, *to)).partition(|(from, to)| from == to);
    if !other.is_empty() {
        out.push_str("### What may not happen\n\nNo move leads from the one to the other:\n\n");
        for (from, to) in &other {
            let _ = writeln!(out, "- {} may not become {}", plain(name(*from)), plain(name(*to)));
        }
        out.push('\n');
    }
    if !same.is_empty() {
        let names = codes(same.iter().map(|(state, _)| name(*state)));
        let _ = writeln!(out, "No move leads from a state back to itself for {names}.\n");
    }
}

fn fields(out: &mut String, system: &System, id: EntityId) {
    let entity = system.entity(id);
    let printer = Printer::new(system);
    let mut table = Table::new(["Field", "Type", "On the wire", "Set by", "Cleared by", "Meaning"]);
    let key = &entity.key;
    let [name, ty, wire] =
        [code(key.name.as_str()), code(&printer.field_type(key)), differing(key.name.as_str(), &key.wire)];
    table.row([name, ty, wire, "the identity".to_owned(), String::new(), inline(&key.docs)]);
    for (index, field) in entity.fields.iter().enumerate() {
        let set = |change: &Change<'_>| change.sets.iter().any(|assignment| assignment.field.0 == index);
        let clear = |change: &Change<'_>| change.clears.iter().any(|cleared| cleared.0 == index);
        let set = changing(system, id, set);
        table.row([
            code(field.name.as_str()),
            code(&printer.field_type(field)),
            differing(field.name.as_str(), &field.wire),
            if set.is_empty() { "nothing".to_owned() } else { set },
            changing(system, id, clear),
            inline(&field.docs),
        ]);
    }
    let _ = writeln!(out, "### Fields\n");
    table.write(out);
}

/// Formats the outcomes that change rows of an entity in a given way, including outcomes of commands on other
/// entities.
fn changing(system: &System, id: EntityId, way: impl Fn(&Change<'_>) -> bool) -> String {
    outcomes_where(system, |command, outcome| {
        outcome.changes(command.entity).any(|change| change.entity == id && way(&change))
    })
}

/// Writes the facts about each field in each state.
fn facts(out: &mut String, system: &System, id: EntityId) {
    let entity = system.entity(id);
    if entity.fields.is_empty() {
        return;
    }
    let printer = Printer::new(system).on(id);
    let states = entity.state_ids().map(|state| code(entity.state(state).name.as_str()));
    let mut table = Table::new(std::iter::once("Field".to_owned()).chain(states));
    for (index, field) in entity.fields.iter().enumerate() {
        let cells = entity.facts.iter().map(|facts| match facts {
            None => "no row comes here".to_owned(),
            Some(facts) => {
                let fact = &facts.fields[index];
                let known = printer.known_of(field, fact).into_iter().map(|known| code(&known));
                std::iter::once(presence(fact).to_owned()).chain(known).collect::<Vec<_>>().join(", ")
            }
        });
        table.row(std::iter::once(code(field.name.as_str())).chain(cells));
    }
    let _ = writeln!(out, "### What is certain in each state\n");
    let _ = writeln!(out, "Derived from the outcomes; the checker confirms it in every world.\n");
    table.write(out);
}
