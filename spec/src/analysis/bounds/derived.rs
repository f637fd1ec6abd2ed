//! Keys and values for the entities and inputs that a bound does not name.

use super::{BoundResolver, Values, with_absence};
use crate::ir::{Comparison, Field, IntRange, Lengths, Literal, RustType, Type, TypeKind, range};
use selvedge_instant::Instant;

/// A range with at most this many values gives all of them.
const SMALL_RANGE: u64 = 3;

/// The same for an input after `reads`. Only the row's value can be sent, so a missing one would disable the command.
const READ_RANGE: u64 = 128;

/// The most numbers or texts that an input gets. Each multiplies the worlds.
const MAX_DERIVED: usize = 8;

/// The deepest nesting of lists that gets elements. A record can contain itself through a list.
const MAX_LISTS: usize = 2;

/// The longest text that a comparison of lengths adds. The report prints it.
const LONGEST_TEXT: i128 = 1_001;

const MINUTE: i128 = 60_000;

impl<'a> BoundResolver<'a> {
    /// Notes a value that the bound has for a field, with its parts. Linked inputs get it too, so that they can match it.
    pub(super) fn note_value(&self, field: &'a Field, value: &Literal, is_in_key: bool) {
        if is_in_key {
            self.key_parts.borrow_mut().push(value.clone());
        }

        match value.base() {
            Literal::Record(id, parts) => {
                let TypeKind::Record(fields) = &self.system.type_def(*id).kind else { return };
                for (field, part) in fields.iter().zip(parts) {
                    part.iter().for_each(|part| self.note_value(field, part, is_in_key));
                }
            }
            Literal::List(items) => items.iter().for_each(|item| self.note_value(field, item, false)),
            plain => self.named_values.borrow_mut().push((field, plain.clone())),
        }
    }

    /// The keys of an entity without an entry: those of another entity with the same type of key, or else as few as its
    /// type allows.
    pub(super) fn derived_keys(&self, key: &Field, keys: &[Vec<Literal>]) -> Vec<Literal> {
        let mut others = self.system.entities.iter().zip(keys);
        match others.find(|(other, keys)| other.key.ty == key.ty && !keys.is_empty()) {
            Some((_, keys)) => keys.clone(),
            None => self.derive(&key.ty, None, keys, 0),
        }
    }

    /// The values of an input without an entry.
    pub(super) fn derived_values(&self, input: &Field, keys: &[Vec<Literal>]) -> Values {
        with_absence(input, self.derive(&input.ty, Some(input), keys, 0))
    }

    /// Derives values of a type, within so many lists. A key has no `field`: it must not depend on comparisons, which
    /// are unknown when the rest of the bound is checked against the keys.
    fn derive(&self, ty: &Type, field: Option<&Field>, keys: &[Vec<Literal>], lists: usize) -> Vec<Literal> {
        let system = self.system;
        if let Type::Named(_) = ty {
            let parts = distinct(self.key_parts.borrow().iter().filter(|part| part.ty() == *ty).cloned());
            if !parts.is_empty() {
                return parts;
            }
        }
        if let Type::Ref(entity) = ty {
            return keys[entity.0].clone();
        }

        let base = system.underlying_type(ty);
        let field = field.filter(|_| !system.is_tenant(ty));
        let values = match (base, system.underlying_kind(ty)) {
            (Type::Int | Type::Timestamp, _) => self.derive_numbers(ty, field),
            (Type::String, _) => self.derive_texts(ty, field),
            _ if let Some(rust) = RustType::of(system, ty) => {
                distinct((0..self.fewest_values(field)).map(|index| Literal::Json(rust.nth_json(index))))
            }
            (Type::Json, _) | (_, Some(TypeKind::External(_))) => {
                (1..=self.fewest_values(field)).map(|number| Literal::Json(number.to_string())).collect()
            }
            (Type::List(element) | Type::Set(element), _) => {
                let items = if lists < MAX_LISTS { self.derive(element, field, keys, lists + 1) } else { Vec::new() };
                [Vec::new()].into_iter().chain(items.into_iter().map(|item| vec![item])).map(Literal::List).collect()
            }
            (_, Some(TypeKind::Record(_))) => {
                let derive = |part: &Field| Some(self.derive(&part.ty, field.and(Some(part)), keys, lists));
                self.records_with(base, keys, &derive).unwrap_or_default()
            }
            _ => self.every_value(base, keys).unwrap_or_default(),
        };
        values.into_iter().map(|value| self.wrapped(value, ty)).collect()
    }

    /// Derives integers, durations or instants: one on each side of every comparison with a constant.
    fn derive_numbers(&self, ty: &Type, field: Option<&Field>) -> Vec<Literal> {
        let is_instant = *self.system.underlying_type(ty) == Type::Timestamp;
        let range = range(self.system, ty);
        let small = if field.is_some_and(|field| self.is_read_from_row(field)) { READ_RANGE } else { SMALL_RANGE };
        if range.high.abs_diff(range.low) < small.into() {
            return (range.low..=range.high).map(Literal::Int).collect();
        }
        let number = |value: &Literal| match value.base() {
            Literal::Int(number) if !is_instant => Some(*number),
            other => other.earliest_instant().filter(|_| is_instant).map(i128::from),
        };

        let mut numbers = self.near_constants(field, range, &number);
        numbers.extend(self.linked_values(field).iter().filter_map(number));
        let numbers = distinct(numbers.into_iter().filter(|number| range.contains(*number)));

        // 0 would hide sums and products, so the smallest positive values fill the gaps.
        let unit = if is_instant || self.system.is_duration(ty) { MINUTE } else { 1 };
        let first =
            (unit + if is_instant { self.system.clock_start.into() } else { 0 }).clamp(range.low, range.high - 1);
        let count = numbers.len().clamp(self.fewest_values(field), MAX_DERIVED);
        let mut numbers = distinct(numbers.into_iter().chain([first, first.saturating_add(unit).min(range.high)]));
        numbers.truncate(count);
        numbers.sort_unstable();

        let instant = |millis: i128| Literal::Timestamp(Instant::from_millis(millis).to_string());
        distinct(numbers.into_iter().map(|number| if is_instant { instant(number) } else { Literal::Int(number) }))
    }

    fn is_read_from_row(&self, field: &Field) -> bool {
        let mut commands = self.system.commands.iter();
        commands.any(|command| {
            command.reads.iter().any(|(input, _)| std::ptr::eq(&raw const command.inputs[*input], field))
        })
    }

    /// Lists a number on each side of every comparison of a field with a constant.
    fn near_constants(
        &self,
        field: Option<&Field>,
        range: IntRange,
        number: &dyn Fn(&Literal) -> Option<i128>,
    ) -> Vec<i128> {
        let mut numbers = Vec::new();
        for (comparison, constant) in field.iter().flat_map(|field| self.comparisons.about(field)) {
            let Some(constant) = constant.and_then(number) else { continue };
            let is_other_below = matches!(comparison, Comparison::Lt | Comparison::Ge) || constant == range.high;
            numbers.extend([constant, constant.saturating_add(if is_other_below { -1 } else { 1 })]);
        }
        numbers
    }

    /// Derives texts: each constant with which the field is compared, others, and each length that decides a comparison.
    fn derive_texts(&self, ty: &Type, field: Option<&Field>) -> Vec<Literal> {
        let length = self.system.text_length(ty).unwrap_or(IntRange::ANY_LENGTH);
        let fitted = |text: &str| match RustType::of(self.system, ty) {
            Some(rust) => rust.fitted_text(text),
            None => length.fitted(text),
        };

        let is_text = |value: &Literal| matches!(value, Literal::Text(text) if length.admits(text));
        let compared = field.iter().flat_map(|field| self.comparisons.about(field));
        let constants = distinct(compared.filter_map(|it| it.1).map(Literal::base).filter(|it| is_text(it)).cloned());

        let is_other = |value: &Literal| is_text(value) && !constants.contains(value);
        let linked = distinct(self.linked_values(field).into_iter().filter(is_other));
        let count = linked.len().clamp(self.fewest_values(field), MAX_DERIVED);
        let letters = ('a'..='z').map(|letter| Literal::Text(fitted(&letter.to_string()))).filter(is_other);

        let mut texts = distinct(linked.into_iter().chain(letters));
        texts.truncate(count);
        texts.extend(constants.into_iter().take(MAX_DERIVED));

        let integer = |value: &Literal| if let Literal::Int(number) = value.base() { Some(*number) } else { None };
        for wanted in distinct(self.near_constants(field, length, &integer).into_iter()).into_iter().take(MAX_DERIVED) {
            let exact = IntRange { low: wanted, high: wanted };
            let is_known = texts.iter().any(|it| matches!(it, Literal::Text(text) if exact.admits(text)));
            if length.contains(wanted) && wanted <= LONGEST_TEXT && !is_known {
                texts.push(Literal::Text(exact.fitted("")));
            }
        }
        texts
    }

    /// A value that is compared with another must be able to differ from it.
    fn fewest_values(&self, field: Option<&Field>) -> usize {
        1 + usize::from(field.is_some_and(|field| self.comparisons.about(field).any(|it| it.1.is_none())))
    }

    /// Lists the values that the bound names for the fields which are linked with this one.
    fn linked_values(&self, field: Option<&Field>) -> Vec<Literal> {
        let class = field.map(|field| self.comparisons.class(field.name.at));
        let named = self.named_values.borrow();
        let linked = named.iter().filter(|(other, _)| Some(self.comparisons.class(other.name.at)) == class);
        linked.map(|(_, value)| value.clone()).collect()
    }
}

/// Lists values in their order, each once.
fn distinct<T: Clone + Ord>(values: impl Iterator<Item = T>) -> Vec<T> {
    let mut seen = std::collections::BTreeSet::new();
    values.filter(|value| seen.insert(value.clone())).collect()
}
