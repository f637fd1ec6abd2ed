//! Encodes values as ordinals: 0 is absent, and the values of one type are numbered from 1 in their order.

use super::identifiers::Identifiers;
use super::symbolic::{Symbolic, Term};
use super::{Unexportable, lists, literals};
use crate::analysis::{Range, stored_numbers};
use crate::ir::{Bound, IntRange, Lengths, Literal, System, Type, TypeId, TypeKind};
use std::collections::BTreeMap;
use std::ops::RangeInclusive;

/// A set of values that can be compared with each other. Newtypes are resolved, because the analysis has checked them.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Sort {
    /// `false`, `true`.
    Bool,
    /// Integers.
    Int,
    /// Strings.
    Text,
    /// Instants.
    Instant,
    /// The variants of an enum.
    Enum(TypeId),
}

/// A named constant.
#[derive(Clone, Debug)]
pub struct Constant {
    /// The identifier.
    pub name: String,
    /// The ordinal, from 1.
    pub code: usize,
    /// The value as declared.
    pub meaning: String,
    /// The integer, if the value is one.
    pub integer: Option<i128>,
}

impl Constant {
    pub(super) fn term(&self) -> Term {
        Term::Constant(self.name.clone(), self.code)
    }
}

/// The constants of every sort.
#[derive(Debug)]
pub(super) struct Constants<'a> {
    system: &'a System,
    literals: BTreeMap<Sort, Vec<Literal>>,
    named: BTreeMap<Sort, Vec<Constant>>,
    /// True if commands compute numbers. The integers have no gaps then.
    computed: bool,
    /// The length of the longest list.
    pub(super) longest_list: usize,
}

/// The largest number of integers in a system that computes numbers.
const MAX_INTEGERS: i128 = 10_000;

impl<'a> Constants<'a> {
    pub(super) fn new(system: &'a System, bound: &Bound, names: &mut Identifiers) -> Result<Self, Unexportable> {
        let mut literals: BTreeMap<Sort, Vec<Literal>> = BTreeMap::new();
        literals::visit(system, bound, &mut |literal| literals.entry(sort(literal)).or_default().push(literal.clone()));
        let computed = computed_integers(system, bound, literals.get(&Sort::Int).map_or(&[][..], Vec::as_slice))?;
        literals.entry(Sort::Int).or_default().extend(computed.clone().into_iter().flatten().map(Literal::Int));
        let mut by_sort = BTreeMap::new();
        for (sort, found) in &mut literals {
            complete(system, *sort, found);
            found.sort_by(Literal::compare);
            found.dedup_by(|a, b| a.compare(b).is_eq());
            let name = |(index, literal): (usize, &Literal)| constant(system, *sort, index + 1, literal, names);
            by_sort.insert(*sort, found.iter().enumerate().map(name).collect());
        }
        let constants = Self { system, literals, named: by_sort, computed: computed.is_some(), longest_list: 0 };
        let integers = constants.integers().map(Range::only).fold(Range::only(0), Range::and);
        Ok(Self { longest_list: lists::capacity(system, bound, integers)?, ..constants })
    }

    /// The smallest integer.
    pub(super) fn first_integer(&self) -> Option<i128> {
        self.integers().next()
    }

    /// Returns true if every integer between the smallest and the largest is a constant.
    pub(super) fn has_no_gaps(&self) -> bool {
        self.computed
    }

    /// The sort of a type's values. `None` if they are not scalars.
    pub(super) fn sort_of(&self, ty: &Type) -> Option<Sort> {
        match ty {
            Type::Bool => Some(Sort::Bool),
            Type::Int => Some(Sort::Int),
            Type::String => Some(Sort::Text),
            Type::Timestamp => Some(Sort::Instant),
            Type::Json | Type::List(_) | Type::Set(_) => None,
            Type::Ref(entity) => self.sort_of(self.system.identity(*entity)),
            Type::Named(id) => match &self.system.type_def(*id).kind {
                TypeKind::Newtype(inner, _) => self.sort_of(inner),
                TypeKind::Enum(_) => Some(Sort::Enum(*id)),
                TypeKind::Record(_) | TypeKind::External(_) => None,
            },
        }
    }

    /// The number of values of a sort.
    pub(super) fn count(&self, sort: Sort) -> usize {
        self.named.get(&sort).map_or(0, Vec::len)
    }

    /// The constant of a literal.
    ///
    /// # Panics
    /// Panics if the literal does not occur in the bounded system.
    pub(super) fn get(&self, literal: &Literal) -> &Constant {
        let literal = literal.base();
        let sort = sort(literal);
        let position = self.literals[&sort].iter().position(|known| known.compare(literal).is_eq());
        &self.named[&sort][position.expect("every literal of the system was visited")]
    }

    /// A constant with its parts. `None` if it contains JSON, or a list of anything but single values.
    pub(super) fn value(&self, literal: Option<&Literal>) -> Option<Symbolic> {
        let parts: Option<_> = match literal.map(Literal::base) {
            None => return Some(Symbolic::Nothing),
            Some(Literal::Record(_, fields)) => fields.iter().map(|field| self.value(field.as_ref())).collect(),
            Some(Literal::List(items)) => {
                items.iter().map(|item| self.value(Some(item)).filter(|it| matches!(it, Symbolic::Single(_)))).collect()
            }
            Some(Literal::Json(_)) => None,
            Some(scalar) => return Some(Symbolic::Single(self.get(scalar).term())),
        };
        Some(Symbolic::Record(Term::There, parts?))
    }

    /// All integers.
    pub(super) fn integers(&self) -> impl Iterator<Item = i128> {
        self.named.get(&Sort::Int).into_iter().flatten().filter_map(|constant| constant.integer)
    }

    /// All texts, each with its number of characters.
    pub(super) fn texts(&self) -> impl Iterator<Item = (&Literal, i128)> {
        self.literals.get(&Sort::Text).into_iter().flatten().filter_map(|literal| match literal {
            Literal::Text(text) => Some((literal, IntRange::length_of(text))),
            _ => None,
        })
    }

    /// All constants, grouped by sort.
    pub(super) fn into_all(self) -> Vec<Constant> {
        self.named.into_values().flatten().collect()
    }
}

/// All integers from the smallest to the largest that can occur. `None` if no command computes a number.
fn computed_integers(
    system: &System,
    bound: &Bound,
    constants: &[Literal],
) -> Result<Option<RangeInclusive<i128>>, Unexportable> {
    let integer = |literal: &Literal| if let Literal::Int(value) = literal { Some(Range::only(*value)) } else { None };
    let constants = constants.iter().filter_map(integer).reduce(Range::and).unwrap_or(Range::only(0));
    let Some(all) = stored_numbers(system, bound, constants, MAX_INTEGERS) else { return Ok(None) };

    if all.high.saturating_sub(all.low) < MAX_INTEGERS {
        return Ok(Some(all.low..=all.high));
    }
    let words = format!(
        "the commands compute more than {MAX_INTEGERS} different integers within the bound: limit them by \
                 guards, or give the bound numbers that are closer together"
    );
    Err(Unexportable::new(system.name.text.clone(), words))
}

fn sort(literal: &Literal) -> Sort {
    match literal {
        Literal::Bool(_) => Sort::Bool,
        Literal::Int(_) => Sort::Int,
        Literal::Text(_) => Sort::Text,
        Literal::Timestamp(_) => Sort::Instant,
        Literal::Variant(id, _) => Sort::Enum(*id),
        Literal::Newtype(_, inner) => sort(inner),
        Literal::Record(..) | Literal::List(_) | Literal::Json(_) => unreachable!("only their scalars are visited"),
    }
}

/// Adds the values of enums and Booleans that do not occur in the system.
fn complete(system: &System, sort: Sort, found: &mut Vec<Literal>) {
    match sort {
        Sort::Bool => found.extend([false, true].map(Literal::Bool)),
        Sort::Enum(id) => {
            if let TypeKind::Enum(variants) = &system.type_def(id).kind {
                found.extend((0..variants.len()).map(|index| Literal::Variant(id, index)));
            }
        }
        Sort::Int | Sort::Text | Sort::Instant => {}
    }
}

fn constant(system: &System, sort: Sort, code: usize, literal: &Literal, names: &mut Identifiers) -> Constant {
    let meaning = crate::print::Printer::new(system).literal(literal);
    let name = match sort {
        Sort::Bool => format!("Bool_{meaning}"),
        Sort::Int => format!("Int_{meaning}"),
        Sort::Text => format!("Text_{code}"),
        Sort::Instant => format!("Instant_{code}"),
        Sort::Enum(id) => format!("{}_{meaning}", system.type_def(id).name),
    };
    let integer = if let Literal::Int(value) = literal { Some(*value) } else { None };
    Constant { name: names.give(&name), code, meaning, integer }
}
