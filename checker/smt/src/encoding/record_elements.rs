//! Encodes the records in a list, if they are *flat*: each field is one value that is always present.
//!
//! An element of a list is one integer, so each record is represented by an integer, its identifier. Two uninterpreted
//! functions relate it to the fields. For a type with the index 3 and two fields:
//!
//! - `(with_field (with_field 3 a) b)` is the identifier of the record with the fields `a` and `b`.
//! - `(field_of r 0)` and `(field_of r 1)` are the fields of the record with the identifier `r`.
//!
//! Two axioms make them inverse. Each is instantiated only for the records that the script mentions:
//!
//! 1. For a record `r` that is made from `a` and `b`: `(field_of r 0) = a` and `(field_of r 1) = b`.
//! 2. For an element `e` that is found in a list: `e = (with_field (with_field 3 (field_of e 0)) (field_of e 1))`.
//!
//! So `remove(self.jobs, input.job)` removes the very element that `input.job in self.jobs` has found. The solver can
//! choose any such functions, and the real ones are among them. A finite script does without this, since its elements
//! are read back by their identifiers alone.

use super::element_exprs::part_of;
use super::formula::TermScope;
use super::text::SmtText;
use super::translator::Translator;
use super::world::Worlds;
use selvedge_spec::ir::{Elements, Expr, Field, Path, Root, Step, Type, TypeKind, ValueExpr};
use selvedge_spec::places::{PlaceId, ValueSort, sort_of};

/// The declarations of the two functions.
pub(super) const RECORD_FUNCTIONS: &str =
    "(declare-fun field_of (Int Int) Int)\n(declare-fun with_field (Int Int) Int)\n";

pub(super) struct FlatRecord<'a> {
    type_index: usize,
    pub(super) fields: &'a [Field],
}

impl<'a> FlatRecord<'a> {
    /// Returns the type of the elements of the list at a place, if they are flat records and the script encodes their fields.
    pub(super) fn in_list(worlds: &Worlds<'a>, place: PlaceId) -> Option<Self> {
        let places = worlds.signature.places;
        let system = places.system;
        let ty = places.element_type(place)?;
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
        let encodes_fields = worlds.signature.has_lists && !worlds.domain.is_finite;
        if is_flat && encodes_fields { Some(Self { type_index: id.0, fields }) } else { None }
    }

    /// Returns that type for the list of a condition on elements, if the condition can be encoded with `field_of`.
    pub(super) fn in_condition(worlds: &Worlds<'a>, elements: &Elements, scope: &TermScope) -> Option<Self> {
        if elements.condition.relates_rows()
            || elements.condition.contains(|part| Self::needs_more_than_fields(worlds, part, scope))
        {
            return None;
        }
        Self::at_path(worlds, &elements.list, scope)
    }

    /// Returns true if the values of the fields of flat records do not suffice to encode a part of a condition.
    fn needs_more_than_fields(worlds: &Worlds<'a>, part: &Expr, scope: &TermScope) -> bool {
        match part {
            // `e.size` has the steps `[Element, Field]`. A third step leads inside a field, which is only one integer.
            Expr::Path(path) => starts_at_element(path) && path.steps.len() > 2,
            // No function tells whether a field of an element is present.
            Expr::Is(path, _) => starts_at_element(path),
            // A nested count or sum is an unknown constant, which cannot depend on the element. A nested condition on
            // a list needs this same encoding.
            Expr::Elements(inner) => inner.is_number() || Self::at_path(worlds, &inner.list, scope).is_none(),
            _ => false,
        }
    }

    fn at_path(worlds: &Worlds<'a>, list: &Path, scope: &TermScope) -> Option<Self> {
        // A list inside an element has no place.
        if starts_at_element(list) {
            None
        } else {
            Self::in_list(worlds, worlds.signature.places.of_path(list, &scope.roots)?)
        }
    }

    fn with_fields(&self, values: &[String]) -> String {
        values.iter().fold(self.type_index.to_string(), |first, next| format!("(with_field {first} {next})"))
    }

    /// Returns the second axiom for an element of a list: it is the only record with its fields.
    pub(super) fn is_determined(&self, element: &str) -> String {
        let values: Vec<_> = (0..self.fields.len()).map(|index| field_of(element, index)).collect();
        format!("(= {element} {})", self.with_fields(&values))
    }
}

pub(super) fn field_of(element: &str, index: usize) -> String {
    format!("(field_of {element} {index})")
}

/// Returns the identifier of a record that an edit adds to the list at a place, or removes from it. This asserts the
/// first axiom for it.
pub(super) fn record_id(
    translator: &mut Translator<'_, '_>,
    place: PlaceId,
    value: &ValueExpr,
    scope: &TermScope,
) -> Option<String> {
    let record = FlatRecord::in_list(translator.worlds, place)?;
    // The fields could depend on the variable, which an assertion of its own cannot mention.
    if translator.has_bound_variable() {
        return None;
    }

    let parts: Option<Vec<_>> = (0..record.fields.len()).map(|index| part_of(value, &[Step::Field(index)])).collect();
    let values: Vec<_> = parts?.iter().map(|part| translator.operand(part, scope)).collect();
    let id = record.with_fields(&values);
    assert_fields_of_record(translator.text, &id, &values);
    Some(id)
}

/// Asserts the first axiom: a record has the fields from which it is made. That excludes no real world, because
/// records with different fields can always get different identifiers.
fn assert_fields_of_record(text: &mut SmtText, id: &str, values: &[String]) {
    for (index, value) in values.iter().enumerate() {
        text.assert(&format!("(= {} {value})", field_of(id, index)));
    }
}

fn starts_at_element(path: &Path) -> bool {
    matches!(path.root, Root::Element(_))
}
