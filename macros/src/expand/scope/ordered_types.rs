//! The generated types that implement `Ord`.

use selvedge_spec::ir::{System, Type, TypeId, TypeKind};
use std::collections::BTreeSet;

/// Collects the indices of the types that implement `Ord`: newtypes and enums whose contents do, and every type inside a
/// key.
pub(super) fn ordered_types(system: &System) -> BTreeSet<usize> {
    let mut ordered = BTreeSet::new();
    for (index, def) in system.types.iter().enumerate() {
        if matches!(def.kind, TypeKind::Enum(_) | TypeKind::Newtype(..))
            && can_order(system, &Type::Named(TypeId(index)))
        {
            add_ordered(system, &Type::Named(TypeId(index)), &mut ordered);
        }
    }
    for entity in &system.entities {
        add_ordered(system, &entity.key.ty, &mut ordered);
    }
    ordered
}

fn can_order(system: &System, ty: &Type) -> bool {
    match ty {
        Type::Bool | Type::Int | Type::String | Type::Timestamp => true,
        Type::Json => false,
        Type::List(item) | Type::Set(item) => can_order(system, item),
        Type::Ref(entity) => can_order(system, system.identity(*entity)),
        Type::Named(id) => match &system.type_def(*id).kind {
            TypeKind::Enum(_) => true,
            TypeKind::Newtype(base, _) => can_order(system, base),
            // A record may contain itself in a list. Keys need ordered records, and a key cannot contain itself.
            TypeKind::Record(_) | TypeKind::External(_) => false,
        },
    }
}

fn add_ordered(system: &System, ty: &Type, ordered: &mut BTreeSet<usize>) {
    match ty {
        Type::List(item) | Type::Set(item) => add_ordered(system, item, ordered),
        Type::Named(id) if ordered.insert(id.0) => match &system.type_def(*id).kind {
            TypeKind::Newtype(base, _) => add_ordered(system, base, ordered),
            TypeKind::Record(fields) => fields.iter().for_each(|field| add_ordered(system, &field.ty, ordered)),
            TypeKind::Enum(_) | TypeKind::External(_) => {}
        },
        _ => {}
    }
}
