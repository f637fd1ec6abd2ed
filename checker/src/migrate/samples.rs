//! A few values of each type, for bounds that nobody has declared.
//!
//! The constants of both versions are preferred, since guards and rules change their results there. This file fills up with
//! small numbers, early days and short lists; other strings and values come from `values::nth`.

use jiff::{SignedDuration, Timestamp};
use selvedge_spec::interpret::Value;
use selvedge_spec::ir::{Field, Literal, System, Type, TypeKind, constants_in, range, rule_conditions};
use selvedge_spec::storage::record_fields;
use selvedge_spec::values::{nth, text};
use std::sync::Arc;

/// The maximum number of strings or instants that follow the constants. It only limits the size of a bound.
const MAX_FILLERS: u8 = 4;

const MILLIS_PER_DAY: i64 = 86_400_000;

/// Values to try, the most promising first.
#[derive(Default)]
pub(super) struct SampleValues {
    numbers: Vec<i128>,
    texts: Vec<Arc<str>>,
    instants: Vec<Timestamp>,
}

impl SampleValues {
    /// Collects the constants of guards and rules. `numbers` come before all others.
    pub(super) fn new(versions: [&System; 2], numbers: &[i128]) -> Self {
        let mut samples = Self { numbers: [numbers, &[1, 2]].concat(), ..Self::default() };
        if versions.iter().any(|system| system.reads_clock()) {
            let start = versions[0].clock_start.min(versions[1].clock_start);
            // The instants that fill up are days of 1970, which would all lie in the past.
            samples.add(Value::instant((start - MILLIS_PER_DAY).into()));
            samples.add(Value::instant((start + MILLIS_PER_DAY).into()));
        }

        let rules = versions.iter().flat_map(|system| &system.rules).flat_map(rule_conditions);
        let outcomes = versions.iter().flat_map(|system| &system.commands).flat_map(|command| &command.outcomes);
        let conditions: Vec<_> = outcomes.filter_map(|outcome| outcome.guard.as_ref()).chain(rules).collect();
        constants_in(&conditions, &[]).iter().for_each(|constant| samples.add(Value::from(constant)));
        samples
    }

    fn add(&mut self, value: Value) {
        match value {
            // A guard such as `amount > 5` has different results for 5 and 6.
            Value::Int(number) => self.numbers.extend([number, number.saturating_add(1)]),
            Value::Text(text) => self.texts.push(text),
            Value::Timestamp(instant) => self.instants.push(instant),
            _ => {}
        }
    }

    /// Returns at most `count` different values of a type, or all of an enum, and at least one.
    pub(super) fn of(&self, system: &System, ty: &Type, count: usize) -> Vec<Value> {
        let values: Vec<Value> = match (system.underlying_type(ty), system.underlying_kind(ty)) {
            (_, Some(TypeKind::Enum(variants))) => return (0..variants.len()).map(Value::Variant).collect(),
            (_, Some(TypeKind::Record(fields))) => {
                let of_fields: Vec<_> = fields.iter().map(|field| self.of(system, &field.ty, count)).collect();
                (0..count).map(|index| nth_record(fields, &of_fields, index)).collect()
            }
            (Type::Bool, _) => vec![Value::Bool(false), Value::Bool(true)],
            (Type::Int, _) => {
                let range = range(system, ty);
                let first = 1.clamp(range.low, range.high);
                let near = [0, 1, 2, 3, -1, -2, -3].map(|offset| first.saturating_add(offset));
                self.numbers.iter().chain(&near).filter(|it| range.contains(**it)).map(|it| Value::Int(*it)).collect()
            }
            // Two other strings follow the constants, so that values can be equal or different without being special.
            (Type::String, _) => {
                let constants = self.texts.iter().take(count.saturating_sub(2)).map(|it| text(system, ty, it));
                constants.chain((0..count.min(MAX_FILLERS.into())).map(|index| nth(system, ty, index))).collect()
            }
            (Type::Timestamp, _) => {
                let days =
                    (0..i64::from(MAX_FILLERS)).map(|day| Timestamp::UNIX_EPOCH + SignedDuration::from_hours(24 * day));
                self.instants.iter().copied().chain(days).map(Value::Timestamp).collect()
            }
            (Type::List(item) | Type::Set(item), _) => self.lists_of(system, item, count),
            _ => (0..count).map(|index| nth(system, ty, index)).collect(),
        };
        let mut distinct = Vec::new();
        for value in values {
            if distinct.len() < count && !distinct.contains(&value) {
                distinct.push(value);
            }
        }
        distinct
    }

    /// Returns the empty list and, if `count` allows a second value, a list of one element.
    fn lists_of(&self, system: &System, item: &Type, count: usize) -> Vec<Value> {
        let mut lists = vec![Value::List([].into())];
        if count > 1 {
            lists.push(Value::List([self.first_of(system, item)].into()));
        }
        lists
    }

    /// Returns the first sample of a type. All lists in it are empty, so this ends for a record that contains itself.
    fn first_of(&self, system: &System, ty: &Type) -> Value {
        self.of(system, ty, 1).swap_remove(0)
    }
}

/// The record in which each field has its sample at this index. The second record lacks all optional fields.
fn nth_record(fields: &[Field], of_fields: &[Vec<Value>], index: usize) -> Value {
    let values = fields.iter().zip(of_fields).map(|(field, samples)| {
        if field.optional && index == 1 { None } else { Some(samples[index % samples.len()].clone()) }
    });
    Value::Record(values.collect())
}

/// The constant for a value of a type.
pub(super) fn literal(system: &System, ty: &Type, value: &Value) -> Literal {
    match (value, system.underlying_type(ty)) {
        (Value::Bool(value), _) => Literal::Bool(*value),
        (Value::Int(number), _) => Literal::Int(*number),
        (Value::Text(text), _) => Literal::Text(text.to_string()),
        (Value::Timestamp(instant), _) => Literal::Timestamp(instant.to_string()),
        (Value::Json(text), _) => Literal::Json(text.to_string()),
        (Value::Variant(index), Type::Named(id)) => Literal::Variant(*id, *index),
        (Value::Record(values), Type::Named(id)) => {
            let each = record_fields(system, ty).iter().zip(values.iter());
            Literal::Record(*id, each.map(|(it, value)| Some(literal(system, &it.ty, value.as_ref()?))).collect())
        }
        (Value::List(items), Type::List(item) | Type::Set(item)) => {
            Literal::List(items.iter().map(|value| literal(system, item, value)).collect())
        }
        _ => unreachable!("a value has its type"),
    }
}
