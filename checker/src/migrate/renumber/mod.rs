//! Rewrites parts of the old version with the ids that they have in the [`Union`].
//!
//! An id is a position. If the old fields are `note, total` and the new ones are `total, tax`, the union has
//! `total, tax, old note`. So an old guard that reads field 1 must read field 0 there.
//!
//! This file rewrites types, constants and expressions, and `items` whole commands and rules.

mod items;

use super::union::{IdMap, Union};
use selvedge_spec::interpret::Value;
use selvedge_spec::ir::{
    Elements, EntityId, Expr, Field, ListQuery, Literal, Lookup, Path, PathRoots, Root, Rows, Slot, Step, Type, TypeId,
    TypeKind, ValueExpr,
};
use selvedge_spec::storage::record_fields;
use selvedge_sql_schema::RowConversion;

/// A rewriter for the expressions of one scope: it knows the rows, inputs and elements that they can read, by old ids.
#[derive(Clone)]
pub(super) struct Renumber<'a> {
    union: &'a Union<'a>,
    ids: &'a IdMap,
    roots: PathRoots,
    inputs: &'a [Field],
    /// The old type of each element that a condition over a list binds, the outermost first.
    elements: Vec<&'a Type>,
    first_bound_row: FirstBoundRow,
}

/// The way in which the result reads the outermost bound row.
#[derive(Clone, Copy, PartialEq, Eq)]
enum FirstBoundRow {
    StaysBound,
    /// As the addressed row (`self`). The other bound rows then lose one depth.
    BecomesAddressed,
}

impl<'a> Renumber<'a> {
    pub(super) fn new(union: &'a Union<'a>) -> Self {
        Self {
            union,
            ids: &union.ids,
            roots: PathRoots::new(None, None),
            inputs: &[],
            elements: Vec::new(),
            first_bound_row: FirstBoundRow::StaysBound,
        }
    }

    /// Binds another row, as a quantifier does.
    fn bind(&self, entity: EntityId) -> Self {
        Self { roots: self.roots.bind(entity), ..self.clone() }
    }

    /// The scope of an expression from `--default` or `--rename`. That reads the row which is being converted as
    /// `Root::Bound(0)`, like the row of an outermost quantifier, and so does the result.
    pub(super) fn of_conversion(union: &'a Union<'a>, conversion: &RowConversion) -> Self {
        Self::new(union).bind(conversion.old)
    }

    /// Like [`Self::of_conversion`], but the result is for a command that converts one row, and reads it as `self`.
    pub(super) fn addressing(union: &'a Union<'a>, entity: EntityId) -> Self {
        Self { first_bound_row: FirstBoundRow::BecomesAddressed, ..Self::new(union).bind(entity) }
    }

    pub(super) fn ty(&self, ty: &Type) -> Type {
        match ty {
            Type::List(item) => Type::List(self.ty(item).into()),
            Type::Set(item) => Type::Set(self.ty(item).into()),
            Type::Named(id) => Type::Named(self.ids.type_in_union(*id)),
            Type::Ref(entity) => Type::Ref(self.ids.entity_in_union(*entity)),
            base => base.clone(),
        }
    }

    /// Arranges the fields of an old record as its type in the union has them. The fields that only the new record has
    /// get `absent`.
    fn arranged<T: Clone>(&self, id: TypeId, fields: impl ExactSizeIterator<Item = T>, absent: T) -> Vec<T> {
        let count = match self.union.new.types.get(self.ids.type_in_union(id).0).map(|def| &def.kind) {
            Some(TypeKind::Record(merged)) => merged.len(),
            // A record that is not merged with a new one keeps its fields.
            _ => fields.len(),
        };
        let mut all = vec![absent; count];
        for (index, field) in fields.enumerate() {
            all[self.ids.member_in_union(id, index)] = field;
        }
        all
    }

    /// Rewrites a constant of a type. A set is sorted again, because its variants can have another order in the union.
    pub(super) fn literal_of(&self, ty: &Type, literal: &Literal) -> Literal {
        let mut renumbered = self.literal(literal);
        if let (Type::Set(_), Literal::List(items)) = (self.union.old.underlying_type(ty), &mut renumbered) {
            items.sort_by_key(|item| Value::from(item));
        }
        renumbered
    }

    fn literal(&self, literal: &Literal) -> Literal {
        match literal {
            Literal::Variant(id, index) => {
                Literal::Variant(self.ids.type_in_union(*id), self.ids.member_in_union(*id, *index))
            }
            Literal::Newtype(id, base) => Literal::Newtype(self.ids.type_in_union(*id), self.literal(base).into()),
            Literal::Record(id, fields) => {
                let ty = Type::Named(*id);
                let each = record_fields(self.union.old, &ty).iter().zip(fields);
                let fields = each.map(|(field, value)| value.as_ref().map(|it| self.literal_of(&field.ty, it)));
                Literal::Record(self.ids.type_in_union(*id), self.arranged(*id, fields, None))
            }
            Literal::List(items) => Literal::List(items.iter().map(|item| self.literal(item)).collect()),
            base => base.clone(),
        }
    }

    fn root(&self, root: &Root) -> Root {
        match root {
            Root::Other(lookup) => Root::Other(self.lookup(lookup).into()),
            Root::Key(entity, key) => Root::Key(self.ids.entity_in_union(*entity), self.expr(key).into()),
            Root::Bound(depth) => match (self.first_bound_row, *depth) {
                (FirstBoundRow::StaysBound, depth) => Root::Bound(depth),
                (FirstBoundRow::BecomesAddressed, 0) => Root::Row,
                (FirstBoundRow::BecomesAddressed, depth) => Root::Bound(depth - 1),
            },
            Root::Input | Root::Row | Root::Before | Root::After | Root::Basis | Root::Element(_) => root.clone(),
        }
    }

    fn lookup(&self, lookup: &Lookup) -> Lookup {
        Lookup { entity: self.ids.entity_in_union(lookup.entity), key: self.path(&lookup.key) }
    }

    fn path(&self, path: &Path) -> Path {
        self.path_with_type(path).0
    }

    /// Rewrites a path, and returns the old type of its value. A state has no type, so its path gets `Json`.
    fn path_with_type(&self, path: &Path) -> (Path, &'a Type) {
        let old = self.union.old;
        let entity = self.roots.entity_of(&path.root);
        let mut ty = match path.root {
            Root::Element(depth) => self.elements[depth],
            // A whole row or input has no type. The first step selects a part of it, and replaces this one.
            _ => &Type::Json,
        };
        let mut steps = path.steps.clone();
        for step in &mut steps {
            match step {
                Step::Slot(Slot::Key) => ty = old.identity(entity),
                Step::Slot(Slot::Field(id)) => {
                    ty = &old.entity(entity).field(*id).ty;
                    *id = self.ids.field_in_union(entity, *id);
                }
                Step::Input(index) => ty = &self.inputs[*index].ty,
                Step::Field(index) => {
                    // This step follows only a record, and the type of a record always has a name.
                    let Type::Named(record) = old.underlying_type(ty) else { continue };
                    ty = &record_fields(old, ty)[*index].ty;
                    *index = self.ids.member_in_union(*record, *index);
                }
                Step::Slot(Slot::State) | Step::Element => {}
            }
        }
        (Path { root: self.root(&path.root), steps }, ty)
    }

    fn rows(&self, rows: &Rows) -> Rows {
        Rows {
            entity: self.ids.entity_in_union(rows.entity),
            condition: self.bind(rows.entity).expr(&rows.condition).into(),
        }
    }

    pub(super) fn expr(&self, expr: &Expr) -> Expr {
        match expr {
            Expr::Literal(literal) => Expr::Literal(self.literal(literal)),
            Expr::Path(path) => Expr::Path(self.path(path)),
            Expr::Is(path, some) => Expr::Is(self.path(path), *some),
            Expr::In(root, states) => {
                let entity = self.roots.entity_of(root);
                Expr::In(self.root(root), states.iter().map(|state| self.ids.state_in_union(entity, *state)).collect())
            }
            Expr::Exists(root, exists) => Expr::Exists(self.root(root), *exists),
            Expr::Record(id, fields) => {
                let fields = fields.iter().map(|field| field.as_ref().map(|field| self.expr(field)));
                Expr::Record(self.ids.type_in_union(*id), self.arranged(*id, fields, None))
            }
            Expr::Quantified { all, entity, body } => Expr::Quantified {
                all: *all,
                entity: self.ids.entity_in_union(*entity),
                body: self.bind(*entity).expr(body).into(),
            },
            Expr::Count(rows) => Expr::Count(self.rows(rows)),
            Expr::Sum(path, rows) => Expr::Sum(self.bind(rows.entity).path(path), self.rows(rows)),
            Expr::Unique(path, rows) => Expr::Unique(self.bind(rows.entity).path(path), self.rows(rows)),
            Expr::Convert(id, number) => {
                Expr::Convert(id.map(|id| self.ids.type_in_union(id)), self.expr(number).into())
            }
            Expr::Elements(elements) => self.elements(elements).into(),
            // These have no ids of their own, and bind nothing.
            Expr::Position(_)
            | Expr::Gone
            | Expr::Compare(..)
            | Expr::Arithmetic(..)
            | Expr::Time(_)
            | Expr::Not(_)
            | Expr::All(_)
            | Expr::Any(_)
            | Expr::Implies(..) => expr.map_children(|child, _| self.expr(child)),
        }
    }

    fn elements(&self, elements: &Elements) -> Elements {
        let (list, ty) = self.path_with_type(&elements.list);
        let mut inner = self.clone();
        inner.elements.push(match self.union.old.underlying_type(ty) {
            Type::List(item) | Type::Set(item) => item,
            // The length of a text has the form of a count over elements, but reads none.
            text => text,
        });
        let query = elements.summand().map_or(elements.query.clone(), |path| ListQuery::Sum(inner.path(path)));
        Elements { query, list, condition: inner.expr(&elements.condition) }
    }

    fn value(&self, value: &ValueExpr) -> ValueExpr {
        match value {
            ValueExpr::Literal(literal) => ValueExpr::Literal(self.literal(literal)),
            ValueExpr::Path(path) => ValueExpr::Path(self.path(path)),
            ValueExpr::Record(id, fields) => {
                let fields = fields.iter().map(|field| self.value(field));
                ValueExpr::Record(self.ids.type_in_union(*id), self.arranged(*id, fields, ValueExpr::Absent))
            }
            ValueExpr::Number(number) => ValueExpr::Number(self.expr(number).into()),
            ValueExpr::If(choice) => ValueExpr::choice(
                self.expr(choice.condition()),
                self.value(&choice.then),
                self.value(&choice.otherwise),
            ),
            ValueExpr::Retained(retained) => {
                let Expr::Elements(kept) = self.expr(retained.count()) else { unreachable!("a count stays one") };
                ValueExpr::retained(*kept)
            }
            ValueExpr::Absent => ValueExpr::Absent,
            ValueExpr::List(list, edits) => ValueExpr::List(
                self.value(list).into(),
                edits.iter().map(|(edit, it)| (*edit, self.value(it))).collect(),
            ),
        }
    }
}
