//! The short form in the analysis: its facts, its one check, and its words in messages.

use super::scope::GlobalScope;
use crate::ast::{ConstDecl, FromStates, LiteralDecl, MachineDecl, Operand, SealDecl};
use crate::code::Code;
use crate::diagnostics::Diagnostic;
use crate::ir::{Entity, FieldId, IntegerConstant, Machine, Name, Seal, Slot, Sources, System};
use crate::ir::{ErrorId, EventId};
use std::collections::BTreeSet;

/// Resolves the names of fields in the parts that only a machine has.
pub(super) fn resolve(
    decl: &MachineDecl,
    constants: &[ConstDecl],
    system: &System,
    scope: &GlobalScope<'_>,
) -> Machine {
    let entity = &system.entities[0];
    let failure = |(event, error): &(String, String)| {
        let event = system.events.iter().position(|it| it.name.text == *event)?;
        Some((EventId(event), ErrorId(system.errors.iter().position(|it| it.name.text == *error)?)))
    };
    let ids = (0..entity.fields.len()).map(FieldId);
    let state_fields = ids.clone().filter(|id| decl.owners(entity.field(*id).name.as_str()).is_some()).collect();
    let owners = |id: FieldId| {
        let field = decl.state_fields.iter().find(|it| it.name == entity.field(id).name.text)?;
        Some((id, entity.state_ids().filter(|state| field.owners.contains(&entity.state(*state).name.text)).collect()))
    };
    Machine {
        declares_key: decl.declares_key,
        state_fields,
        owners: ids.filter_map(owners).collect(),
        standalone: decl.standalone,
        constants: constants.iter().filter_map(integer_constant).collect(),
        wording: decl.wording.clone(),
        seal: decl.seal.as_ref().map(|decl| seal(decl, entity)),
        calls: scope.rust_calls.take(),
        failures: decl.failures.iter().filter_map(failure).collect(),
    }
}

fn integer_constant(decl: &ConstDecl) -> Option<IntegerConstant> {
    let Operand::Literal(_, LiteralDecl::Int(value)) = decl.value else { return None };
    let ty = decl.integer_type.clone()?;
    Some(IntegerConstant { name: decl.name.clone(), docs: decl.attributes.docs.clone(), ty, value })
}

fn seal(decl: &SealDecl, entity: &Entity) -> Seal {
    let fields = entity.fields.iter().enumerate().map(|(index, field)| (Slot::Field(FieldId(index)), field));
    let columns = fields.chain([(Slot::Key, &entity.key)]);
    let public = columns.filter(|(_, field)| decl.public_fields.contains(&field.name.text));
    Seal { has_wire_form: decl.has_wire_form, public_fields: public.map(|(slot, _)| slot).collect() }
}

/// Resolves the states before the arrow of a transition. The analysis of its guard reports the unknown ones.
pub(super) fn sources(decl: &FromStates, entity: &Entity) -> Sources {
    let FromStates::Named(names) = decl else { return Sources::Any };
    let is_named = |declared: &Name| names.iter().any(|name| name.text == declared.text);

    let mut states: BTreeSet<_> = entity.state_ids().filter(|id| is_named(&entity.state(*id).name)).collect();
    for group in entity.groups.iter().filter(|group| is_named(&group.name)) {
        states.extend(&group.states);
    }
    Sources::Named(states)
}

/// Reports transitions that read other rows. A typed row cannot reach them.
pub(super) fn check(system: &System, scope: &GlobalScope<'_>) {
    for command in &system.commands {
        for outcome in &command.outcomes {
            if outcome.relates_rows() {
                let problem = Diagnostic::new(Code::BadEffect, outcome.name.at, "a machine cannot read other machines");
                scope.report(problem.help("declare a `context` with an entity and commands"));
            }
        }
    }
}

impl GlobalScope<'_> {
    pub(super) fn is_machine(&self) -> bool {
        self.machine.is_some()
    }

    /// Returns "transition" in a machine, whose author writes neither outcomes nor moves.
    pub(super) fn noun(&self, in_context: &'static str) -> &'static str {
        if self.is_machine() { "transition" } else { in_context }
    }

    /// Returns true if an item is marked `pub`. `marked` selects the names of its kind.
    pub(super) fn is_public(&self, name: &Name, marked: fn(&SealDecl) -> &[String]) -> bool {
        let seal = self.machine.as_ref().and_then(|machine| machine.seal.as_ref());
        seal.is_some_and(|seal| marked(seal).contains(&name.text))
    }

    /// Returns the states that have a field, if it is one that is never absent there.
    pub(super) fn owners(&self, field: &str) -> Option<&[String]> {
        self.machine.as_ref()?.owners(field)
    }
}
