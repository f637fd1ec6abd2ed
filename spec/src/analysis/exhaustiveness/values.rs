//! Samples of a variable: enough values for every possible order relative to the values with which it is compared.

use crate::ir::{IntRange, IntSet, Known, Limit, Literal, System, Type, TypeKind};
use selvedge_core::sort::sort;
use selvedge_instant::Instant;

/// The values that the samples must distinguish.
pub(super) struct Boundaries<'m> {
    /// The constants of the comparison group, sorted and without duplicates.
    pub(super) constants: Vec<&'m Literal>,
    /// The ends of the known ranges in the comparison group.
    pub(super) ends: Vec<i128>,
    /// The number of variables in the comparison group.
    pub(super) size: usize,
    /// True if the samples must realise every order of the variables, and not only every equality.
    pub(super) is_ordered: bool,
}

/// Combines the range of a type with `known`.
pub(super) fn possible(system: &System, ty: &Type, known: Known) -> Known {
    match ty {
        Type::Named(id) => match &system.type_def(*id).kind {
            TypeKind::Newtype(_, Limit::Range(IntRange { low, high }) | Limit::Duration(IntRange { low, high })) => {
                Known::Int(IntSet { ranges: vec![(*low, *high)] })
            }
            TypeKind::Newtype(base, Limit::None | Limit::Length(_)) => possible(system, base, known),
            _ => known,
        },
        Type::Ref(entity) => possible(system, system.identity(*entity), known),
        _ => known,
    }
}

/// The ends of a known range, without those that it shares with `Int`.
pub(super) fn ends(known: &Known) -> impl Iterator<Item = i128> {
    let ranges = if let Known::Int(set) = known { &set.ranges[..] } else { &[] };
    let ends = ranges.iter().flat_map(|(low, high)| [(*low, IntRange::INT.low), (*high, IntRange::INT.high)]);
    ends.filter(|(end, of_type)| end != of_type).map(|(end, _)| end)
}

/// The samples of a type that `known` permits. `None` if guards cannot distinguish its values.
pub(super) fn samples(system: &System, ty: &Type, boundaries: &Boundaries<'_>, known: &Known) -> Option<Vec<Literal>> {
    Some(match ty {
        Type::Bool => [false, true].into_iter().filter(|value| allows(known, *value)).map(Literal::Bool).collect(),
        Type::Int => integers(boundaries, known),
        Type::String => texts(boundaries),
        Type::Timestamp => instants(boundaries),
        Type::Named(id) => match &system.type_def(*id).kind {
            TypeKind::Enum(variants) => (0..variants.len())
                .filter(|index| !matches!(known, Known::Enum(set) if !set.contains(index)))
                .map(|index| Literal::Variant(*id, index))
                .collect(),
            TypeKind::Newtype(base, _) => {
                // Lists and JSON in a newtype can be tested for equality, and for that strings can stand for them.
                let values = samples(system, base, boundaries, known).unwrap_or_else(|| texts(boundaries));
                values.into_iter().map(|value| Literal::Newtype(*id, Box::new(value))).collect()
            }
            TypeKind::Record(_) | TypeKind::External(_) => return None,
        },
        Type::Ref(entity) => return samples(system, system.identity(*entity), boundaries, known),
        Type::Json | Type::List(_) | Type::Set(_) => return None,
    })
}

fn allows(known: &Known, value: bool) -> bool {
    !matches!(known, Known::Bool(only) if *only != value)
}

/// The samples of an integer that are possible.
fn integers(boundaries: &Boundaries<'_>, known: &Known) -> Vec<Literal> {
    let is_possible = |number: &i128| {
        if let Known::Int(set) = known { set.contains(*number) } else { IntRange::INT.contains(*number) }
    };
    all_integers(boundaries).into_iter().filter(is_possible).map(Literal::Int).collect()
}

/// The samples beyond 64 bits, which only a computed number can have. There are some if a boundary is close to an end
/// of `Int`; otherwise smaller numbers are in the same order.
pub(super) fn wide_integers(boundaries: &Boundaries<'_>) -> Vec<i128> {
    all_integers(boundaries).into_iter().filter(|number| i64::try_from(*number).is_err()).collect()
}

/// Each constant, each end, and values between them.
fn all_integers(boundaries: &Boundaries<'_>) -> Vec<i128> {
    let constant = |literal: &&Literal| if let Literal::Int(value) = literal { Some(*value) } else { None };
    let constants: Vec<i128> = boundaries.constants.iter().filter_map(constant).collect();
    if boundaries.is_ordered || !boundaries.ends.is_empty() {
        samples_around(constants.into_iter().chain(boundaries.ends.iter().copied()).collect(), boundaries.size)
    } else {
        let fresh = (0..).filter(|number| !constants.contains(number)).take(boundaries.size);
        fresh.chain(constants.iter().copied()).collect()
    }
}

/// Each constant, and strings that differ from all constants.
fn texts(boundaries: &Boundaries<'_>) -> Vec<Literal> {
    let letters = ('a'..='z').map(String::from);
    let generated = letters.chain((1u64..).map(|number| format!("text {number}"))).map(Literal::Text);
    let fresh = generated.filter(|text| boundaries.constants.binary_search(&text).is_err());
    boundaries.constants.iter().copied().cloned().chain(fresh.take(boundaries.size)).collect()
}

fn instants(boundaries: &Boundaries<'_>) -> Vec<Literal> {
    let parse = |literal: &&Literal| match literal {
        Literal::Timestamp(text) => Instant::read(text).map(Instant::nanoseconds),
        _ => None,
    };
    let nanoseconds = samples_around(boundaries.constants.iter().filter_map(parse).collect(), boundaries.size);
    let instants = nanoseconds.into_iter().filter_map(Instant::from_nanoseconds);
    instants.map(|instant| Literal::Timestamp(instant.to_string())).collect()
}

/// Each boundary with `size` integers on both sides, ascending and without duplicates. Without a boundary, 0 is used.
fn samples_around(mut boundaries: Vec<i128>, size: usize) -> Vec<i128> {
    if boundaries.is_empty() {
        boundaries.push(0);
    }
    sort(&mut boundaries);
    let near = size as i128;
    let mut all: Vec<i128> = Vec::new();
    for mark in boundaries {
        let first = all.last().map_or(mark - near, |last| (mark - near).max(last + 1));
        all.extend(first..=mark + near);
    }
    all
}
