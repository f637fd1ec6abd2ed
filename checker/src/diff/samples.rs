//! Sample values that stand for all values of a type, as far as a decoder can tell them apart.
//!
//! The samples of the numbers from 1 to 100 are 1 and 100. A decoder that accepts both accepts all between them. A
//! needless sample is harmless; a missing one could hide a breaking change.

use crate::inputs::sample;
use selvedge_spec::interpret::Value;
use selvedge_spec::ir::{Field, IntRange, Lengths, Limit, RustType, Step, System, Type, TypeId, TypeKind};
use selvedge_spec::values::nth;
use serde_json::json;
use std::collections::BTreeSet;

/// Sample values of a type. `limits` are the ranges of lengths that the texts of the decoding version may have.
///
/// If the decoder of any type refuses some value of this one, it refuses one of the samples:
///
/// - Decoders accept intervals of integers, so both ends decide.
/// - The sample string is neither an instant nor the name of a variant.
/// - A decoder accepts texts of any length, or those within one of `limits`. So the lengths just outside these decide.
/// - Only the decoder of any JSON accepts a fraction.
/// - Records and lists are decoded part by part, so it is enough to vary one part at a time.
/// - A record that contains itself is varied only at the top. [`meaning_mismatch`](super::meaning_mismatch) makes sure
///   that the decoder of the inner one is that of the outer one.
///
/// The samples of a Rust type do not stand for all its values, which only that type knows. So `meaning_mismatch`
/// objects unless the written and the read type are known to accept each other's values.
pub(super) fn samples(system: &System, limits: &[IntRange], ty: &Type, optional: bool) -> Vec<Value> {
    Sampler { system, limits, entered: Vec::new() }.of_type(ty, optional)
}

struct Sampler<'a> {
    system: &'a System,
    limits: &'a [IntRange],
    /// The records around the present part.
    entered: Vec<TypeId>,
}

impl Sampler<'_> {
    fn of_type(&mut self, ty: &Type, optional: bool) -> Vec<Value> {
        let Self { system, limits, .. } = *self;
        match ty {
            _ if let Some(rust) = RustType::of(system, ty) => {
                let examples = (0..rust.examples.len()).map(|index| nth(system, ty, index));
                examples.chain(rust.extreme_json().map(|json| Value::Json(json.into()))).collect()
            }
            _ if *system.underlying_type(ty) == Type::String => {
                let allowed = system.text_length(ty).unwrap_or(IntRange::ANY_LENGTH);
                // For the limit 3..=10, these are texts of 11 and of 2 characters, or the nearest lengths that are
                // allowed.
                let lengths = limits.iter().flat_map(|limit| allowed.probes_of(*limit));
                let texts: BTreeSet<_> = lengths.map(|length| Value::text(&length.fitted(""))).collect();
                std::iter::once(sample(system, ty, &[])).chain(texts).collect()
            }
            // The decoder may read an instant as a text of limited length, and that text is longest with nanoseconds.
            Type::Timestamp if !limits.is_empty() => {
                vec![sample(system, ty, &[]), Value::Timestamp(jiff::Timestamp::constant(0, 1))]
            }
            Type::Bool | Type::String | Type::Timestamp => vec![sample(system, ty, &[])],
            Type::Int => vec![sample(system, ty, &[]), Value::Int(i64::MIN.into()), Value::Int(i64::MAX.into())],
            Type::Json => {
                // An optional field cannot be `null`.
                let null = if optional { None } else { Some(Value::json(&json!(null))) };
                [sample(system, ty, &[]), Value::json(&json!(0.5))].into_iter().chain(null).collect()
            }
            Type::Named(id) => match &system.type_def(*id).kind {
                TypeKind::Newtype(_, Limit::Range(range) | Limit::Duration(range)) => {
                    vec![Value::Int(range.low), Value::Int(range.high)]
                }
                TypeKind::Newtype(base, Limit::None | Limit::Length(_)) => self.of_type(base, optional),
                TypeKind::Enum(variants) => (0..variants.len()).map(Value::Variant).collect(),
                TypeKind::External(_) => self.of_type(&Type::Json, optional),
                TypeKind::Record(fields) => self.of_record(*id, fields),
            },
            Type::Ref(entity) => self.of_type(system.identity(*entity), optional),
            Type::Set(item) => self.of_type(item, false).into_iter().map(|item| Value::List([item].into())).collect(),
            Type::List(item) => {
                let items = self.of_type(item, false);
                // A list with an item twice, which the decoder of a set refuses.
                let twice = items.first().map(|item| Value::List([item.clone(), item.clone()].into()));
                items.into_iter().map(|item| Value::List([item].into())).chain(twice).collect()
            }
        }
    }

    /// Returns a record with all its fields, and then those that differ from it in one field.
    fn of_record(&mut self, id: TypeId, fields: &[Field]) -> Vec<Value> {
        let mut whole = Vec::new();
        for (index, field) in fields.iter().enumerate() {
            whole.push(Some(sample(self.system, &field.ty, &[Step::Field(index)])));
        }
        let mut records = vec![Value::Record(whole.clone().into())];
        if self.entered.contains(&id) {
            return records;
        }

        self.entered.push(id);
        for (index, field) in fields.iter().enumerate() {
            let present = self.of_type(&field.ty, field.optional).into_iter().map(Some);
            for value in present.chain(field.optional.then_some(None)) {
                let mut varied = whole.clone();
                varied[index] = value;
                records.push(Value::Record(varied.into()));
            }
        }
        self.entered.pop();
        records
    }
}
