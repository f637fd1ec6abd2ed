//! Encodes the records in a list, if they are *flat*: each field is one value that is always present.
//!
//! Think of all records as numbered. One function gives a field of the record with a number, and another the number of the record
//! with some fields. So `remove(self.jobs, input.job)` removes the very element that `input.job in self.jobs` has found. The solver
//! can choose any two functions that are inverse, and the real ones are among them.
//!
//! A script with finitely many rows does without this, since its elements are read back by their numbers alone.

use super::element_exprs::part_of;
use super::formula::TermScope;
use super::script::SmtScript;
use selvedge_spec::internal::places::{PlaceId, ValueSort, sort_of};
use selvedge_spec::ir::{Elements, Expr, Field, Path, Root, Step, Type, TypeKind, ValueExpr};

/// The two functions. The record of the type with the index 3 and the fields `a` and `b` is
/// `(with_field (with_field 3 a) b)`.
pub(super) const RECORD_FUNCTIONS: &str =
    "(declare-fun field_of (Int Int) Int)\n(declare-fun with_field (Int Int) Int)\n";

pub(super) struct FlatRecord<'a> {
    type_index: usize,
    pub(super) fields: &'a [Field],
}

impl FlatRecord<'_> {
    fn with_fields(&self, values: &[String]) -> String {
        values.iter().fold(self.type_index.to_string(), |first, next| format!("(with_field {first} {next})"))
    }

    /// States that an element of a list is the only record with its fields.
    pub(super) fn is_determined(&self, element: &str) -> String {
        let values: Vec<_> = (0..self.fields.len()).map(|index| field_of(element, index)).collect();
        format!("(= {element} {})", self.with_fields(&values))
    }
}

pub(super) fn field_of(element: &str, index: usize) -> String {
    format!("(field_of {element} {index})")
}

impl<'a> SmtScript<'a> {
    /// Returns the record of the elements at a place, if the script encodes its fields.
    pub(super) fn flat_record(&self, place: PlaceId) -> Option<FlatRecord<'a>> {
        let system = self.places.system;
        let ty = self.places.element_type(place)?;
        let (Type::Named(id), Some(TypeKind::Record(fields))) =
            (system.underlying_type(ty), system.underlying_kind(ty))
        else {
            return None;
        };
        let is_scalar = |ty: &Type| {
            matches!(sort_of(system, ty).0, ValueSort::Bool | ValueSort::Enum | ValueSort::Int)
                || *system.underlying_type(ty) == Type::String
        };
        let is_flat = fields.iter().all(|field| !field.optional && is_scalar(&field.ty));
        (is_flat && self.has_lists && !self.is_finite).then_some(FlatRecord { type_index: id.0, fields })
    }

    /// Returns that record for the list of a condition, if the condition reads only the values of its fields.
    pub(super) fn flat_record_of(&self, elements: &Elements, scope: &TermScope) -> Option<FlatRecord<'a>> {
        let is_element = |path: &Path| matches!(path.root, Root::Element(_));
        let record_of = |list: &Path| {
            if is_element(list) { None } else { self.flat_record(self.places.of_path(list, &scope.roots)?) }
        };
        if elements.condition.relates_rows() {
            return None;
        }

        let reads_more = elements.condition.contains(|part| match part {
            Expr::Path(path) => is_element(path) && path.steps.len() > 2,
            Expr::Is(path, _) => is_element(path),
            Expr::Elements(inner) => inner.is_number() || record_of(&inner.list).is_none(),
            _ => false,
        });
        if reads_more { None } else { record_of(&elements.list) }
    }

    /// Returns the number of a record that an edit names.
    pub(super) fn record_number(&mut self, place: PlaceId, value: &ValueExpr, scope: &TermScope) -> Option<String> {
        let record = self.flat_record(place)?;
        if self.has_bound_variable() {
            return None;
        }

        let parts: Option<Vec<_>> =
            (0..record.fields.len()).map(|index| part_of(value, &[Step::Field(index)])).collect();
        let values: Vec<_> = parts?.iter().map(|part| self.operand(part, scope)).collect();
        let number = record.with_fields(&values);
        for (index, value) in values.iter().enumerate() {
            self.assert(&format!("(= {} {value})", field_of(&number, index)));
        }
        Some(number)
    }
}
