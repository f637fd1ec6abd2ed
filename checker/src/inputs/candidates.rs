//! Candidate values for inputs, collected from constants and rows.
//!
//! The guard `input.amount > 100` gives the candidate 100. Its neighbours 99 and 101 lie on both sides of the limit.

use jiff::{SignedDuration, Timestamp};
use selvedge_spec::interpret::{Row, Value};
use selvedge_spec::ir::{IntRange, Limit, System, Type, TypeKind};
use selvedge_spec::values::{simplest, text};
use std::collections::BTreeSet;
use std::sync::Arc;

/// All longer lists count as one case, so that a search ends although a command can always append.
const LONGEST_LIST: usize = 12;

/// The position that all texts share which are no candidates.
const OTHER_TEXT: i64 = -1;

/// The position of an absent value.
const ABSENT: i64 = i64::MIN;

/// Numbers, instants and strings. For other types every value is a candidate, or a single default.
#[derive(Clone, Debug, Default)]
pub(crate) struct CandidateValues {
    numbers: BTreeSet<i128>,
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
                wider
                    .numbers
                    .extend([number.checked_sub(near.into()), number.checked_add(near.into())].into_iter().flatten());
            }

            let step = SignedDuration::from_nanos(near);
            for instant in self.instants.iter().chain(&[Timestamp::UNIX_EPOCH]) {
                let before = instant.checked_sub(step);
                let after = instant.checked_add(step);
                wider.instants.extend([before, after].into_iter().flatten());
            }

            let mut made_up = (near..).map(|number| Arc::from(format!("other {number}")));
            wider.texts.extend(made_up.find(|text| !self.texts.contains(text)));
        }
        wider
    }

    /// The same set, with the sum and the difference of every two numbers. A large set is left as it is.
    #[must_use]
    pub(crate) fn with_sums(&self) -> Self {
        const MAX_NUMBERS: usize = 50;
        let mut wider = self.clone();
        if self.numbers.len() <= MAX_NUMBERS {
            for one in &self.numbers {
                for other in &self.numbers {
                    wider.numbers.extend(one.checked_add(*other));
                    wider.numbers.extend(one.checked_sub(*other));
                }
            }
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
                let is_candidate_at = |by: i128| value.checked_add(by).is_some_and(|near| self.numbers.contains(&near));
                let candidates_below = number(self.numbers.range(..value).count());
                let [follows_one, equals_one, precedes_one] = [-1, 0, 1].map(|by| i64::from(is_candidate_at(by)));
                vec![candidates_below, follows_one, equals_one, precedes_one]
            }
            Value::Timestamp(value) => {
                let candidates_before = number(self.instants.range(..value).count());
                let equals_one = i64::from(self.instants.contains(value));
                vec![candidates_before, equals_one]
            }
            Value::Text(text) => vec![self.texts.iter().position(|other| other == text).map_or(OTHER_TEXT, number)],
            Value::Record(fields) => fields.iter().flat_map(|field| self.optional_position(field.as_ref())).collect(),
            Value::List(items) => vec![number(items.len().min(LONGEST_LIST))],
            Value::Json(_) => Vec::new(),
        }
    }

    /// The position of an optional value. An absent one has a position of its own.
    pub(crate) fn optional_position(&self, value: Option<&Value>) -> Vec<i64> {
        value.map_or_else(|| vec![ABSENT], |value| self.relative_position(value))
    }

    /// The candidates of a type, or all values of a Boolean or an enum. The result is never empty: a type without
    /// candidates gets its simplest value.
    pub(crate) fn values(&self, system: &System, ty: &Type) -> Vec<Value> {
        let values: Vec<Value> = match ty {
            Type::Bool => vec![Value::Bool(false), Value::Bool(true)],
            Type::Int => self.numbers_in(IntRange::INT),
            Type::Timestamp => self.instants.iter().map(|instant| Value::Timestamp(*instant)).collect(),
            Type::String => self.texts.iter().map(|text| Value::Text(Arc::clone(text))).collect(),
            Type::List(item) | Type::Set(item) => lists_of(&self.values(system, item)),
            Type::Ref(entity) => return self.values(system, system.identity(*entity)),
            Type::Named(id) => match &system.type_def(*id).kind {
                TypeKind::Newtype(_, Limit::Range(range) | Limit::Duration(range)) => self.numbers_in(*range),
                TypeKind::Newtype(_, Limit::None | Limit::Length(_)) if *system.underlying_type(ty) == Type::String => {
                    self.texts.iter().map(|candidate| text(system, ty, candidate)).collect()
                }
                TypeKind::Newtype(base, Limit::None | Limit::Length(_)) => self.values(system, base),
                TypeKind::Enum(variants) => (0..variants.len()).map(Value::Variant).collect(),
                _ => Vec::new(),
            },
            Type::Json => Vec::new(),
        };
        if values.is_empty() { vec![simplest(system, ty)] } else { values }
    }

    fn numbers_in(&self, range: IntRange) -> Vec<Value> {
        self.numbers.iter().filter(|number| range.contains(**number)).map(|number| Value::Int(*number)).collect()
    }
}

/// Each prefix of some items, and each further item alone.
///
/// The items `a, b, c` give `[]`, `[a]`, `[a, b]`, `[a, b, c]`, `[b]`, `[c]`.
fn lists_of(items: &[Value]) -> Vec<Value> {
    let prefixes = (0..=items.len().min(LONGEST_LIST)).map(|length| &items[..length]);
    let singletons = items.iter().skip(1).map(std::slice::from_ref);
    prefixes.chain(singletons).map(|items| Value::List(items.into())).collect()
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
        for value in [Value::Int(5), Value::Int(i128::MAX), Value::text("other 1")] {
            candidates.add(&value);
        }
        let wider = candidates.with_neighbours(1);
        assert_eq!(wider.numbers, [-1, 1, 4, 5, 6, i128::MAX - 1, i128::MAX].into());
        assert_eq!(wider.texts.len(), 2);
        assert_eq!(wider.instants.len(), 2);
    }
}
