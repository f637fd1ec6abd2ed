//! Written fields: `set` and `clear`.

use super::effects::{SortedEffects, bad_effect};
use crate::analysis::conditions::LocalScope;
use crate::analysis::value_exprs::{TargetField, ValueResolver};
use crate::code::Code;
use crate::diagnostics::Diagnostic;
use crate::ir::{Assignment, EntityId, FieldId, Name, Type};
use crate::name_map::{NameMap, NameSet};

/// Reports a field that a created row needs and the outcome does not set.
pub(super) fn all_set(outcome: &Name, entity: EntityId, effects_by_kind: &SortedEffects<'_>, local: &LocalScope<'_>) {
    let entity = local.system.entity(entity);
    let set: NameSet = effects_by_kind.sets.iter().map(|assign| assign.field.as_str()).collect();
    let unset = entity.fields.iter().find(|field| !field.optional && !set.contains(field.name.as_str()));
    if let Some(field) = unset {
        let message = format!("the outcome `{outcome}` creates a row without its `{}`", field.name);
        let problem = Diagnostic::new(Code::FieldUnset, outcome.at, message);
        local.scope.report(problem.help(format!("add `set {{ {} = ... }}`", field.name)));
    }
}

/// Resolves the assignments. Returns `None` after reporting an error.
pub(super) fn sets(
    id: EntityId,
    effects_by_kind: &SortedEffects<'_>,
    sources: &ValueResolver<'_, '_>,
) -> Option<Vec<Assignment>> {
    let local = sources.local;
    let entity = local.system.entity(id);
    local.scope.check_distinct("field", &mut effects_by_kind.sets.iter().map(|assign| &assign.field));
    let assignments: Vec<Option<Assignment>> = effects_by_kind
        .sets
        .iter()
        .map(|assign| {
            let field = entity_field(&assign.field, id, local)?;
            let mut target = TargetField::from(entity.field(field));
            target.optional &= local.scope.owners(target.name).is_none();
            let value = sources.assigned(assign, &target)?;
            Some(Assignment { field, value, at: assign.field.at })
        })
        .collect();
    assignments.into_iter().collect()
}

/// Resolves the cleared fields, without those that are not optional.
pub(super) fn clears(id: EntityId, effects_by_kind: &SortedEffects<'_>, local: &LocalScope<'_>) -> Vec<FieldId> {
    let entity = local.system.entity(id);
    let mut written: NameMap<&Name> =
        effects_by_kind.sets.iter().map(|assign| (assign.field.as_str(), &assign.field)).collect();
    let mut cleared = Vec::new();
    for name in &effects_by_kind.clears {
        let Some(field) = entity_field(name, id, local) else { continue };
        if let Some(first) = written.insert(name.as_str(), name) {
            let message = format!("`{name}` is written twice");
            let problem = Diagnostic::new(Code::DuplicateName, name.at, message);
            local.scope.report(problem.related(first.at, "the first time"));
        } else if entity.field(field).optional {
            cleared.push(field);
        } else {
            let message = format!("`{name}` is never absent, so it cannot be cleared");
            let help = match entity.field(field).ty {
                Type::List(_) | Type::Set(_) => format!("to empty it, write `set {{ {name} = [] }}`"),
                _ => "set it instead".to_owned(),
            };
            local.scope.report(Diagnostic::new(Code::TypeMismatch, name.at, message).help(help));
        }
    }
    cleared
}

fn entity_field(name: &Name, id: EntityId, local: &LocalScope<'_>) -> Option<FieldId> {
    let entity = local.system.entity(id);
    let found = local.members.entity(id).fields.get(&name.text).copied();
    if found.is_none() {
        if entity.key.name.text == name.text {
            let message = format!("`{name}` is the key, and an identity never changes");
            bad_effect(local.scope, name.at, message, "leave it out");
        } else {
            local.scope.report_unknown("field", name, &mut entity.fields.iter().map(|field| field.name.as_str()));
        }
    }
    found.inspect(|id| local.scope.add_reference(name, entity.field(*id).name.at))
}
