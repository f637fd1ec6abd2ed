//! Example values and rows, and the comparison of two types.

use super::rust_values::doubtful_reader;
use crate::condition::ColumnPath;
use crate::solver::Model;
use crate::table::{Table, variants};
use selvedge_spec::interpret::wire::encode_value;
use selvedge_spec::ir::Variant;
use selvedge_spec::ir::{Field, IntRange, Lengths, System, Type, TypeKind, stored_range};
use selvedge_spec::storage::record_fields;
use selvedge_spec::values::legible;
use serde_json::Number;
use serde_json::{Value, json};

/// The row in a state that has the values of a model, and simple values elsewhere.
pub(super) fn row(table: &Table<'_>, state: &str, model: &Model) -> Value {
    let fields = table.fields().filter_map(|field| member(table, &table.place(field), field, model));
    let wire = table.entity.states.iter().find(|it| it.name.text == state).map_or(state, |it| &it.wire);
    let mut row: Value = fields.chain([("state".to_owned(), wire.into())]).collect();
    row.sort_all_objects();
    row
}

fn member(table: &Table<'_>, place: &ColumnPath, field: &Field, model: &Model) -> Option<(String, Value)> {
    if field.optional && model.present.get(place) != Some(&true) {
        return None;
    }
    let value = match (model.values.get(place), record_fields(table.system, &field.ty)) {
        (Some(value), _) => value.clone(),
        _ if table.system.is_composite(&field.ty) => simple(table.system, &field.ty),
        (None, []) => simple(table.system, &field.ty),
        (None, fields) => fields.iter().filter_map(|it| member(table, &table.inner(place, it), it, model)).collect(),
    };
    Some((field.wire.clone(), value))
}

/// A value of a type.
pub(super) fn simple(system: &System, ty: &Type) -> Value {
    encode_value(system, ty, &legible(system, ty))
}

fn lengths(system: &System, ty: &Type) -> IntRange {
    system.text_length(ty).unwrap_or(IntRange::ANY_LENGTH)
}

/// A value of the old type that the new type refuses, if there is one.
pub(super) fn misfit(systems: [&System; 2], old: &Type, new: &Type) -> Option<Value> {
    Misfits { systems, entered: Vec::new() }.of_type(old, new)
}

/// An object with the old fields that the new fields refuse, if there is one.
pub(super) fn misfit_fields(systems: [&System; 2], old: &[Field], new: &[Field]) -> Option<Value> {
    Misfits { systems, entered: Vec::new() }.of_fields(old, new)
}

struct Misfits<'a> {
    systems: [&'a System; 2],
    /// The records that have been compared. A record can contain itself through a list.
    entered: Vec<[&'a Type; 2]>,
}

impl<'a> Misfits<'a> {
    fn of_type(&mut self, old: &'a Type, new: &'a Type) -> Option<Value> {
        let [from, to] = self.systems;
        if doubtful_reader((from, old), (to, new)).is_some() {
            return Some(simple(from, old));
        }

        let refused =
            |texts: Vec<String>| texts.into_iter().find(|text| !lengths(to, new).admits(text)).map(Value::from);
        match (from.underlying_type(old), from.underlying_kind(old), to.underlying_type(new), to.underlying_kind(new)) {
            (.., Type::Json, _)
            | (.., Some(TypeKind::External(_)))
            | (Type::Timestamp, _, Type::Timestamp, _)
            | (Type::Bool, _, Type::Bool, _) => None,
            (_, Some(TypeKind::Enum(_)), Type::String, _) => refused(variants(from, old)),
            (Type::Timestamp, _, Type::String, _) => {
                refused(["", ".000000001"].map(|fraction| format!("1970-01-01T00:00:00{fraction}Z")).into())
            }
            (Type::String, _, Type::String, _) => {
                refused(lengths(from, old).probes_of(lengths(to, new)).map(|length| length.fitted("a")).into())
            }
            (Type::Int, _, Type::Int, _) => {
                let (old, new) = (stored_range(from, old), stored_range(to, new));
                // Both ranges are intervals, so every old value fits if the two ends do.
                [old.low, old.high]
                    .into_iter()
                    .find(|limit| !new.contains(*limit))
                    .and_then(Number::from_i128)
                    .map(Value::from)
            }
            // A list may have an item twice, and a set may not.
            (Type::List(old), _, Type::Set(_), _) => Some(json!([simple(from, old), simple(from, old)])),
            (Type::List(old) | Type::Set(old), _, Type::List(new) | Type::Set(new), _) => {
                self.of_type(old, new).map(|item| json!([item]))
            }
            (_, Some(TypeKind::Enum(_)), _, Some(TypeKind::Enum(_))) => {
                variants(from, old).into_iter().find(|name| !variants(to, new).contains(name)).map(Value::from)
            }
            _ if from.is_composite(old) || to.is_composite(new) => self.of_composite(old, new),
            (_, Some(TypeKind::Record(old_fields)), _, Some(TypeKind::Record(new_fields))) => {
                if self.entered.contains(&[old, new]) {
                    return None;
                }
                self.entered.push([old, new]);
                self.of_fields(old_fields, new_fields)
            }
            _ => Some(simple(from, old)),
        }
    }

    /// Compares two types of which one at least is an array or an enum with data.
    fn of_composite(&mut self, old: &'a Type, new: &'a Type) -> Option<Value> {
        let [from, to] = self.systems;
        if let Some((old_item, length)) = from.array(old) {
            let new_item = match (to.underlying_type(new), to.array(new)) {
                (Type::List(item), _) => item,
                (_, Some((item, new_length))) if new_length == length => item,
                _ => return Some(simple(from, old)),
            };
            return self.of_type(old_item, new_item).map(|item| vec![item; length].into());
        }

        let Some(new_variants) = to.variants(new) else { return Some(simple(from, old)) };
        let counterpart = |name: &str| new_variants.iter().find(|variant| variant.name.text == name);
        if let Some(TypeKind::Enum(_)) = from.underlying_kind(old) {
            return variants(from, old)
                .into_iter()
                .find(|name| counterpart(name).is_none_or(|it| !it.fields.is_empty()))
                .map(Value::from);
        }
        let Some(old_variants) = from.variants(old) else { return Some(simple(from, old)) };
        if self.entered.contains(&[old, new]) {
            return None;
        }
        self.entered.push([old, new]);
        old_variants.iter().find_map(|variant| self.of_variant([old, new], variant, counterpart(variant.name.as_str())))
    }

    fn of_variant(
        &mut self,
        [old, new]: [&'a Type; 2],
        variant: &Variant,
        counterpart: Option<&Variant>,
    ) -> Option<Value> {
        let [from, to] = self.systems;
        let name = variant.name.as_str();
        if variant.fields.is_empty() {
            return if counterpart.is_some_and(|it| it.fields.is_empty()) { None } else { Some(name.into()) };
        }
        let old_fields = &record_fields(from, old)[variant.indices.clone()];
        let new_fields = counterpart
            .filter(|it| !it.fields.is_empty() && it.only_field().is_some() == variant.only_field().is_some())
            .map(|it| &record_fields(to, new)[it.indices.clone()]);
        let record = match new_fields {
            Some(new_fields) => self.of_fields(old_fields, new_fields)?,
            None => old_fields
                .iter()
                .filter(|field| !field.optional)
                .map(|field| (field.wire.clone(), simple(from, &field.ty)))
                .collect(),
        };
        let own = old_fields
            .iter()
            .zip(&variant.fields)
            .filter_map(|(field, own)| Some((own.wire.clone(), record.get(&field.wire)?.clone())));
        let data = if variant.only_field().is_some() { record[&old_fields[0].wire].clone() } else { own.collect() };
        Some(json!({ name: data }))
    }

    fn of_fields(&mut self, old: &'a [Field], new: &'a [Field]) -> Option<Value> {
        let from = self.systems[0];
        let required = old.iter().filter(|field| !field.optional);
        let mut record: Value = required.map(|field| (field.wire.clone(), simple(from, &field.ty))).collect();
        if new.iter().any(|field| !field.optional && record.get(&field.wire).is_none()) {
            return Some(record);
        }

        let (name, value) = old.iter().find_map(|old| match new.iter().find(|new| new.wire == old.wire) {
            Some(new) => Some((&old.wire, self.of_type(&old.ty, &new.ty)?)),
            None => Some((&old.wire, simple(from, &old.ty))),
        })?;
        record[name] = value;
        Some(record)
    }
}
