//! Candidate values for inputs, collected from constants and rows.
//!
//! The guard `input.amount > 100` gives the candidate 100. Its neighbours 99 and 101 lie on both sides of the limit.

use jiff::{SignedDuration, Timestamp};
use selvedge_spec::internal::values::{simplest, text};
use selvedge_spec::interpret::{Row, Value};
use selvedge_spec::ir::{System, Type, TypeKind};
use std::collections::BTreeSet;
use std::sync::Arc;

/// All longer lists count as one case, so that a search ends although a command can always append.
const LONGEST_LIST: usize = 12;

/// Numbers, instants and strings. For other types every value is a candidate, or a single default.
#[derive(Clone, Debug, Default)]
pub(crate) struct CandidateValues {
    numbers: BTreeSet<i64>,
    instants: BTreeSet<Timestamp>,
    texts: BTreeSet<Arc<str>>,
}

impl CandidateValues {
    /// Adds a value and its parts.
    pub(crate) fn add(&mut self, value: &Value) {
        match value {
            Value::Int(number) => {
                self.numbers.insert(*number);
            }
            Value::Timestamp(instant) => {
                self.instants.insert(*instant);
            }
            Value::Text(text) => {
                self.texts.insert(Arc::clone(text));
            }
            Value::Record(fields) => fields.iter().flatten().for_each(|field| self.add(field)),
            Value::List(items) => items.iter().for_each(|item| self.add(item)),
            _ => {}
        }
    }

    /// Adds the values of a row.
    pub(crate) fn add_row(&mut self, row: &Row) {
        self.add(&row.key);
        row.fields.iter().flatten().for_each(|field| self.add(field));
    }

    /// Adds the values of another set.
    pub(crate) fn add_all(&mut self, other: &Self) {
        self.numbers.extend(&other.numbers);
        self.instants.extend(&other.instants);
        self.texts.extend(other.texts.iter().cloned());
    }

    /// The same set, with this many neighbours on each side of every value. Zero and the start of 1970 get neighbours
    /// too, so there are always some. Texts have no neighbours; they get texts that equal no candidate instead.
    #[must_use]
    pub(crate) fn with_neighbours(&self, count: u32) -> Self {
        let mut wider = self.clone();
        for near in 1..=i64::from(count) {
            for number in self.numbers.iter().chain(&[0]) {
                wider.numbers.extend([number.checked_sub(near), number.checked_add(near)].into_iter().flatten());
            }
            let nanosecond = SignedDuration::from_nanos(near);
            for instant in self.instants.iter().chain(&[Timestamp::UNIX_EPOCH]) {
                let (before, after) = (instant.checked_sub(nanosecond), instant.checked_add(nanosecond));
                wider.instants.extend([before, after].into_iter().flatten());
            }
            let other = (near..).map(|number| format!("other {number}").into());
            wider.texts.extend(other.filter(|text| !self.texts.contains(text)).take(1));
        }
        wider
    }

    /// The same set, with the sum and the difference of every two numbers. A large set is left as it is.
    #[must_use]
    pub(crate) fn with_sums(&self) -> Self {
        const MAX_NUMBERS: usize = 50;
        let mut wider = self.clone();
        if self.numbers.len() <= MAX_NUMBERS {
            let pairs = self.numbers.iter().flat_map(|one| self.numbers.iter().map(move |other| (one, other)));
            let both = pairs.flat_map(|(one, other)| [one.checked_add(*other), one.checked_sub(*other)]);
            wider.numbers.extend(both.flatten());
        }
        wider
    }

    /// The position of a value relative to the candidates: equal to one, next to one, or in a gap between two. No
    /// comparison with a candidate distinguishes values at the same position.
    ///
    /// Callers use the result only as a key. With the candidates 5 and 100, the numbers 20 and 30 get the same key.
    pub(crate) fn relative_position(&self, value: &Value) -> Vec<i64> {
        match value {
            Value::Bool(value) => vec![i64::from(*value)],
            Value::Variant(index) => vec![number(*index)],
            Value::Int(value) => {
                let is_candidate_at = |by: i64| value.checked_add(by).is_some_and(|near| self.numbers.contains(&near));
                let candidates_below = self.numbers.range(..value).count();
                std::iter::once(number(candidates_below))
                    .chain([-1, 0, 1].map(is_candidate_at).map(i64::from))
                    .collect()
            }
            Value::Timestamp(value) => {
                vec![number(self.instants.range(..value).count()), i64::from(self.instants.contains(value))]
            }
            // All texts that are no candidates share the position -1.
            Value::Text(text) => vec![self.texts.iter().position(|other| other == text).map_or(-1, number)],
            Value::Record(fields) => fields.iter().flat_map(|field| self.optional_position(field.as_ref())).collect(),
            Value::List(items) => vec![number(items.len().min(LONGEST_LIST))],
            Value::Json(_) => Vec::new(),
        }
    }

    /// The position of an optional value. An absent one has a position of its own.
    pub(crate) fn optional_position(&self, value: Option<&Value>) -> Vec<i64> {
        value.map_or_else(|| vec![i64::MIN], |value| self.relative_position(value))
    }

    /// The candidates of a type, or all values of a Boolean or an enum. The result is never empty: a type without
    /// candidates gets its simplest value.
    pub(crate) fn values(&self, system: &System, ty: &Type) -> Vec<Value> {
        let values: Vec<Value> = match ty {
            Type::Bool => vec![Value::Bool(false), Value::Bool(true)],
            Type::Int => self.numbers.iter().map(|number| Value::Int(*number)).collect(),
            Type::Timestamp => self.instants.iter().map(|instant| Value::Timestamp(*instant)).collect(),
            Type::String => self.texts.iter().map(|text| Value::Text(Arc::clone(text))).collect(),
            Type::List(item) | Type::Set(item) => {
                let items = self.values(system, item);
                // Each prefix of the candidates, and each further candidate alone.
                let prefixes = (0..=items.len().min(LONGEST_LIST)).map(|length| &items[..length]);
                prefixes.chain(items[1..].chunks(1)).map(|items| Value::List(items.into())).collect()
            }
            Type::Ref(entity) => return self.values(system, system.identity(*entity)),
            Type::Named(id) => match &system.type_def(*id).kind {
                TypeKind::Newtype(_, Some(range)) => {
                    let admitted = self.numbers.iter().filter(|number| range.contains(**number));
                    admitted.map(|number| Value::Int(*number)).collect()
                }
                TypeKind::Newtype(_, None) if *system.underlying_type(ty) == Type::String => {
                    self.texts.iter().map(|candidate| text(system, ty, candidate)).collect()
                }
                TypeKind::Newtype(base, None) => self.values(system, base),
                TypeKind::Enum(variants) => (0..variants.len()).map(Value::Variant).collect(),
                _ => Vec::new(),
            },
            Type::Json => Vec::new(),
        };
        if values.is_empty() { vec![simplest(system, ty)] } else { values }
    }
}

fn number(index: usize) -> i64 {
    i64::try_from(index).unwrap_or(i64::MAX)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn neighbours_stand_on_both_sides_and_texts_are_new() {
        let mut candidates = CandidateValues::default();
        for value in [Value::Int(5), Value::Int(i64::MAX), Value::text("other 1")] {
            candidates.add(&value);
        }
        let wider = candidates.with_neighbours(1);
        assert_eq!(wider.numbers, [-1, 1, 4, 5, 6, i64::MAX - 1, i64::MAX].into());
        assert_eq!(wider.texts.len(), 2);
        assert_eq!(wider.instants.len(), 2);
    }
}
