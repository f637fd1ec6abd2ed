//! Domains of records, derived from those of their fields.

use super::{BoundResolver, MAX_GENERATED, Values, with_absence};
use crate::ir::Variant;
use crate::ir::{Field, Literal, Name, Type, TypeDef, TypeId, TypeKind, values_in};
use std::collections::BTreeSet;

/// A larger domain is certainly a mistake: the number of worlds would explode.
const MAX_RECORDS: usize = 10_000;

/// The most values of an array that are all of its combinations.
const MAX_ARRAYS: usize = 256;

/// The most fields of a record whose values are derived, with those of inner records. Nesting can double them at each level.
const MAX_FIELDS: usize = 10_000;

impl BoundResolver<'_> {
    /// The record with this name.
    pub(super) fn record(&self, name: &str) -> Option<(TypeId, &TypeDef)> {
        let index = self.system.types.iter().position(|def| def.name.text == name)?;
        let def = &self.system.types[index];
        matches!(def.kind, TypeKind::Record(_)).then_some((TypeId(index), def))
    }

    /// Returns true if the record has this field, and reports an error otherwise.
    pub(super) fn record_field(&self, record: &Name, field: &Name) -> bool {
        let Some((id, def)) = self.record(&record.text) else { return false };
        let TypeKind::Record(fields) = &def.kind else { return false };
        self.local.scope.add_reference(record, def.name.at);
        let Some(index) = self.local.members.record_field(id, &field.text) else {
            self.local.scope.report_unknown("field", field, &mut fields.iter().map(|field| field.name.as_str()));
            return false;
        };
        self.local.scope.add_reference(field, fields[index].name.at);
        true
    }

    /// All combinations of the values of a record's fields. `None` if the type is no record, or a field has no values.
    pub(super) fn records(&self, ty: &Type, keys: &[Vec<Literal>]) -> Option<Vec<Literal>> {
        self.records_with(ty, keys, &|_| None)
    }

    /// The same, with values from `derive` for the fields that have none.
    pub(super) fn records_with(
        &self,
        ty: &Type,
        keys: &[Vec<Literal>],
        derive: &dyn Fn(&Field) -> Option<Vec<Literal>>,
    ) -> Option<Vec<Literal>> {
        let Type::Named(id) = ty else { return None };
        let def = self.system.type_def(*id);
        let TypeKind::Record(fields) = &def.kind else { return None };
        if !self.check_size(*id) {
            return Some(Vec::new());
        }
        let values =
            |field| self.field_values(&def.name, field, keys).or_else(|| Some(with_absence(field, derive(field)?)));
        let domains: Vec<Values> = fields.iter().map(values).collect::<Option<_>>()?;
        if let Some(variants) = self.system.variants(ty) {
            return Some(self.variant_values(*id, &variants, &domains));
        }
        if self.system.array(ty).is_some_and(|(_, length)| length > 1)
            && domains[0].len().checked_pow(u32::try_from(domains.len()).ok()?).is_none_or(|count| count > MAX_ARRAYS)
        {
            return Some(nearly_uniform(*id, &domains[0], domains.len()));
        }
        let count = domains.iter().fold(1, |product: usize, values| product.saturating_mul(values.len()));
        let values = values_in(count as u128, &domains);
        if count > MAX_RECORDS || values > MAX_GENERATED {
            if self.local.scope.is_first_report(format!("{}: {}", self.decl.name, def.name)) {
                let message =
                    format!("the fields of `{}` have {count} combinations, with {values} values in all", def.name);
                self.report(self.decl.name.at, message, &format!("list those that matter: `{}: {{...}};`", def.name));
            }
            return Some(Vec::new());
        }
        Some(combinations(&domains).into_iter().map(|fields| Literal::Record(*id, fields)).collect())
    }

    /// Each variant with the combinations of its own fields.
    fn variant_values(&self, id: TypeId, variants: &[Variant], domains: &[Values]) -> Vec<Literal> {
        let Literal::Record(_, simplest) = self.system.simplest_constant(&Type::Named(id)) else { return Vec::new() };
        let mut values = Vec::new();
        for tag in &domains[0] {
            let Some(Literal::Variant(_, index)) = tag else { continue };
            let Variant { name, indices, .. } = &variants[*index];
            let count =
                domains[indices.clone()].iter().fold(1, |product: usize, values| product.saturating_mul(values.len()));
            if count > MAX_RECORDS {
                let help = format!("list those that matter: `{}: {{...}};`", self.system.type_def(id).name);
                self.report(self.decl.name.at, format!("the fields of `{name}` have {count} combinations"), &help);
                return Vec::new();
            }
            for data in combinations(&domains[indices.clone()]) {
                let mut fields = simplest.clone();
                fields[0].clone_from(tag);
                fields.splice(indices.clone(), data);
                values.push(Literal::Record(id, fields));
            }
        }
        values
    }

    /// Returns false after reporting a record with too many fields.
    fn check_size(&self, id: TypeId) -> bool {
        let mut open = vec![id];
        let mut count = 0;
        while let Some(inner) = open.pop().filter(|_| count <= MAX_FIELDS) {
            let TypeKind::Record(fields) = &self.system.type_def(inner).kind else { continue };
            count += fields.len();
            open.extend(fields.iter().filter_map(|field| if let Type::Named(id) = field.ty { Some(id) } else { None }));
        }

        let name = &self.system.type_def(id).name;
        if count > MAX_FIELDS && self.local.scope.is_first_report(format!("{}: {name}", self.decl.name)) {
            let message = format!("`{name}` has more than {MAX_FIELDS} fields, with those of its inner records");
            self.report(self.decl.name.at, message, "nest fewer records in it");
        }
        count <= MAX_FIELDS
    }

    /// The key with this index, of a record in which some field has no values. The keys go through the combinations of
    /// the fields that have values, and then count up one field that has none. The others, such as the tenant, are the
    /// same in all keys.
    pub(super) fn nth_record(&self, index: i128, id: TypeId, fields: &[Field]) -> Option<Literal> {
        if !self.check_size(id) {
            return None;
        }
        let name = &self.system.type_def(id).name;
        let no_keys = vec![Vec::new(); self.system.entities.len()];
        let domains: Vec<_> = fields.iter().map(|field| self.field_values(name, field, &no_keys)).collect();
        let unlisted = (0..fields.len()).filter(|at| domains[*at].is_none());
        let counted = unlisted.max_by_key(|at| !self.system.is_tenant(&fields[*at].ty))?;

        let mut rest = usize::try_from(index).ok()?;
        let mut values = Vec::new();
        for domain in &domains {
            let Some(domain) = domain else {
                values.push(None);
                continue;
            };
            values.push(domain.get(rest.checked_rem(domain.len())?)?.clone());
            rest /= domain.len();
        }

        for (at, field) in fields.iter().enumerate().filter(|(at, _)| domains[*at].is_none()) {
            let index = if at == counted { i128::try_from(rest).ok()? } else { 0 };
            values[at] = Some(self.nth_key(index, &field.ty)?);
        }
        Some(Literal::Record(id, values))
    }

    /// The values of a record's field: of the entry for this field, for its name, or for its type; without an entry, all
    /// values of a small type.
    fn field_values(&self, record: &Name, field: &Field, keys: &[Vec<Literal>]) -> Option<Values> {
        let own = self.entry(&format!("{record}.{}", field.name)).or_else(|| self.entry(&field.name.text));
        own.map(|entry| self.values(entry, field)).or_else(|| self.values_of_type(field, keys))
    }

    /// The fields of all records that the inputs of commands contain.
    pub(super) fn fields_of_inputs(&self) -> Vec<&Field> {
        let mut types: Vec<&Type> =
            self.system.commands.iter().flat_map(|command| &command.inputs).map(|input| &input.ty).collect();
        let (mut known, mut found) = (BTreeSet::new(), Vec::new());
        while let Some(ty) = types.pop() {
            match ty {
                Type::List(element) | Type::Set(element) => types.push(element),
                Type::Named(id) if known.insert(id.0) => {
                    if let TypeKind::Record(fields) = &self.system.type_def(*id).kind {
                        types.extend(fields.iter().map(|field| &field.ty));
                        found.extend(fields);
                    }
                }
                _ => {}
            }
        }
        found
    }
}

fn combinations(domains: &[Values]) -> Vec<Vec<Option<Literal>>> {
    let with = |record: &Vec<Option<Literal>>, value: &Option<Literal>| {
        [record.as_slice(), std::slice::from_ref(value)].concat()
    };
    domains.iter().fold(vec![Vec::new()], |records, values| {
        records.iter().flat_map(|record| values.iter().map(move |value| with(record, value))).collect()
    })
}

/// The arrays whose elements are all equal, and those in which only the first or the last differs from the first value.
fn nearly_uniform(id: TypeId, values: &Values, length: usize) -> Vec<Literal> {
    let mut arrays: Vec<_> = values.iter().map(|value| vec![value.clone(); length]).collect();
    for (value, index) in values.iter().skip(1).flat_map(|value| [(value, 0), (value, length - 1)]) {
        let mut array = arrays[0].clone();
        array[index].clone_from(value);
        arrays.push(array);
    }
    arrays.into_iter().map(|elements| Literal::Record(id, elements)).collect()
}
