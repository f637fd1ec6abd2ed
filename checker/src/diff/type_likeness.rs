//! Decides whether two types agree, which may be of different declarations.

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
    let entered = [outer, &[[first, second]]].concat();
    let are_parts_alike = |first: &Type, second: &Type| {
        are_alike_within(&entered, (first_system, first), (second_system, second), likeness)
    };
    match (first_system.underlying_kind(first), second_system.underlying_kind(second)) {
        _ if outer.contains(&[first, second]) || (std::ptr::eq(first_system, second_system) && first == second) => true,
        (Some(TypeKind::Enum(first)), Some(TypeKind::Enum(second))) => {
            let names = [first, second].map(|variants| variants.iter().map(|(name, _)| &name.text).collect::<Vec<_>>());
            likeness == Likeness::Meaning || names[0] == names[1]
        }
        (Some(TypeKind::Record(first)), Some(TypeKind::Record(second))) => {
            let shapes = [first, second].map(|all| all.iter().map(|it| (&it.wire, it.optional)).collect::<Vec<_>>());
            let has_counterpart =
                |field: &Field| second.iter().any(|it| it.wire == field.wire && are_parts_alike(&field.ty, &it.ty));
            (likeness == Likeness::Meaning || shapes[0] == shapes[1]) && first.iter().all(has_counterpart)
        }
        (Some(TypeKind::External(_)), Some(TypeKind::External(_))) => true,
        (Some(TypeKind::External(_)), None) => *second_system.underlying_type(second) == Type::Json,
        (None, Some(TypeKind::External(_))) => *first_system.underlying_type(first) == Type::Json,
        (None, None) => match (first_system.underlying_type(first), second_system.underlying_type(second)) {
            (Type::List(first), Type::List(second)) | (Type::Set(first), Type::Set(second)) => {
                are_parts_alike(first, second)
            }
            (first, second) => first == second,
        },
        _ => false,
    }
}
