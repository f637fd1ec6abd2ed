//! Flattens rows: every scalar of a nested record becomes a column.

use super::constants::Constants;
use super::identifiers::Identifiers;
use super::lists::MAX_ELEMENTS;
use crate::ir::{Field, System, Type, TypeKind};
use std::collections::BTreeSet;

/// The columns of a field.
#[derive(Clone, Debug)]
pub(super) enum Shape {
    /// A scalar. Its column is 0 if it is absent.
    Single {
        /// The column.
        column: usize,
    },
    /// A record or a list: its presence, if it is optional, and its fields or elements.
    Record {
        /// The column that is 1 if the record is present. `None` if it always is.
        mark: Option<usize>,
        /// The fields.
        fields: Vec<Shape>,
    },
    /// No value within the bound: the field is always absent and has no column.
    Nothing,
}

/// A column of a flat row, or an input.
#[derive(Clone, Debug)]
pub struct Column {
    /// The identifier.
    pub name: String,
    /// The largest value. The smallest is 0, which means absent.
    pub most: usize,
    /// The declared field, such as `check.exit_code`.
    pub meaning: String,
}

/// Assigns columns to fields.
pub(super) struct Layout<'a, 'n> {
    pub(super) system: &'a System,
    pub(super) constants: &'a Constants<'a>,
    pub(super) names: &'n mut Identifiers,
    /// The columns so far.
    pub(super) columns: Vec<Column>,
    /// The declared paths of fields that get no column.
    pub(super) empty: &'a BTreeSet<String>,
}

impl Layout<'_, '_> {
    /// Assigns columns to a field.
    pub(super) fn field(&mut self, field: &Field) -> Shape {
        self.shape(&field.name.text, &field.ty, field.optional)
    }

    fn shape(&mut self, path: &str, ty: &Type, optional: bool) -> Shape {
        if self.empty.contains(path) {
            return Shape::Nothing;
        }
        if let Some(sort) = self.constants.sort_of(ty) {
            let most = self.constants.count(sort);
            return Shape::Single { column: self.column(path, most) };
        }
        if let list @ (Type::List(item) | Type::Set(item)) = self.system.underlying_type(ty) {
            let length = |sort| {
                if matches!(list, Type::Set(_)) { self.constants.count(sort) } else { self.constants.longest_list }
            };
            let Some(length @ 0..=MAX_ELEMENTS) = self.constants.sort_of(item).map(length) else {
                return Shape::Nothing;
            };
            let mark = optional.then(|| self.column(path, 1));
            let elements = (0..length).map(|index| self.shape(&format!("{path}.{index}"), item, true));
            return Shape::Record { mark, fields: elements.collect() };
        }
        let system = self.system;
        let Some(TypeKind::Record(fields)) = system.underlying_kind(ty) else { return Shape::Nothing };
        let mark = optional.then(|| self.column(path, 1));
        let mut field = |field: &Field| self.shape(&format!("{path}.{}", field.name), &field.ty, field.optional);
        Shape::Record { mark, fields: fields.iter().map(&mut field).collect() }
    }

    fn column(&mut self, path: &str, most: usize) -> usize {
        let name = self.names.give_declared(&path.replace('.', "_"));
        self.columns.push(Column { name, most, meaning: path.to_owned() });
        self.columns.len() - 1
    }
}
