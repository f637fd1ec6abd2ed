//! Decides whether two types agree, which may be of different declarations.
//!
//! The enums `{ Low, High }` and `{ High, Low }` agree in meaning, because JSON has the names of variants. They do not
//! agree in layout, because `Low` has another index.

use crate::pairing::Named;
use selvedge_spec::ir::{Field, System, Type, TypeKind};

/// The degree to which two types agree. Ranges of integers never matter: they do not change what a value means.
#[derive(Clone, Copy, PartialEq)]
pub(super) enum Likeness {
    /// JSON of the first type means the same as a value of the second. It is not so for a string and an instant, or for
    /// a list and a set.
    Meaning,
    /// Variants and fields are also the same and in the same order, so values have the same indices and sort alike.
    Layout,
}

/// Returns true if two types, each with its declaration, agree to this degree.
pub(super) fn are_alike(first: (&System, &Type), second: (&System, &Type), likeness: Likeness) -> bool {
    are_alike_within(&[], first, second, likeness)
}

/// `outer` are the pairs of types around these two. A record can contain itself, and adds no difference there.
fn are_alike_within(
    outer: &[[&Type; 2]],
    (first_system, first): (&System, &Type),
    (second_system, second): (&System, &Type),
    likeness: Likeness,
) -> bool {
    let is_identical = std::ptr::eq(first_system, second_system) && first == second;
    if is_identical || outer.contains(&[first, second]) {
        return true;
    }

    let entered = [outer, &[[first, second]]].concat();
    let are_parts_alike = |first_part: &Type, second_part: &Type| {
        are_alike_within(&entered, (first_system, first_part), (second_system, second_part), likeness)
    };
    match (first_system.underlying_kind(first), second_system.underlying_kind(second)) {
        _ if first_system.is_composite(first) != second_system.is_composite(second) => false,
        _ if first_system.array(first).map(|(_, length)| length)
            != second_system.array(second).map(|(_, length)| length) =>
        {
            false
        }
        // A variant is sent by its name, so one that both enums have means the same in both.
        (Some(TypeKind::Enum(first_variants)), Some(TypeKind::Enum(second_variants))) => {
            let [first_names, second_names] = [first_variants, second_variants]
                .map(|variants| variants.iter().map(|(name, _)| &name.text).collect::<Vec<_>>());
            likeness == Likeness::Meaning || first_names == second_names
        }
        (Some(TypeKind::Record(first_fields)), Some(TypeKind::Record(second_fields))) => {
            let has_counterpart = |field: &Field| {
                field.namesake_in(second_fields).is_some_and(|other| are_parts_alike(&field.ty, &other.ty))
            };
            (likeness == Likeness::Meaning || have_same_layout(first_fields, second_fields))
                && first_fields.iter().all(has_counterpart)
        }
        // To a declaration, a value of an external type is just JSON.
        (Some(TypeKind::External(_)), Some(TypeKind::External(_))) => true,
        (Some(TypeKind::External(_)), None) => *second_system.underlying_type(second) == Type::Json,
        (None, Some(TypeKind::External(_))) => *first_system.underlying_type(first) == Type::Json,
        // Both are built-in types, perhaps within newtypes.
        (None, None) => match (first_system.underlying_type(first), second_system.underlying_type(second)) {
            (Type::List(first_item), Type::List(second_item)) | (Type::Set(first_item), Type::Set(second_item)) => {
                are_parts_alike(first_item, second_item)
            }
            (first_base, second_base) => first_base == second_base,
        },
        _ => false,
    }
}

/// Returns true if two records have the same wire names in the same order, and the same ones are optional.
fn have_same_layout(first: &[Field], second: &[Field]) -> bool {
    first.len() == second.len()
        && first.iter().zip(second).all(|(field, other)| field.wire == other.wire && field.optional == other.optional)
}
