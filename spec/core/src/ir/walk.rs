//! Walks over expressions. Only [`Expr::for_each_child`] and [`Expr::map_children`] know where the children of an
//! expression are, so a walk that is built on them skips nothing, also after the language has grown.

#![deny(clippy::wildcard_enum_match_arm)]

use super::{Elements, EntityId, Expr, ListQuery, Lookup, Path, Root, Rows};

/// The use that an expression makes of one of its children.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct ChildRole {
    /// True for a condition. False for a value: an operand, or the key of a row.
    pub is_condition: bool,
    /// The entity of the row that the parent binds for this child, as the innermost [`Root::Bound`].
    pub bound: Option<EntityId>,
}

const CONDITION: ChildRole = ChildRole { is_condition: true, bound: None };
const VALUE: ChildRole = ChildRole { is_condition: false, bound: None };

impl ChildRole {
    fn binding(self, entity: EntityId) -> Self {
        Self { bound: Some(entity), ..self }
    }
}

impl Expr {
    /// Calls `visit` for each direct child, in the order of the source. The key in `Node[self.node + 1]` is a child too.
    pub fn for_each_child<'a>(&'a self, mut visit: impl FnMut(&'a Self, ChildRole)) {
        self.visit_children(&mut visit);
    }

    /// This is not generic, because it has dozens of callers and would be compiled for each.
    fn visit_children<'a>(&'a self, visit: &mut dyn FnMut(&'a Self, ChildRole)) {
        let mut children = |children: &[Option<&'a Self>], role| {
            children.iter().flatten().for_each(|child| visit(child, role));
        };

        match self {
            Self::Literal(_) | Self::Gone | Self::Position(_) => {}
            Self::Path(Path { root, .. })
            | Self::Is(Path { root, .. }, _)
            | Self::In(root, _)
            | Self::Exists(root, _) => children(&[root.computed_key()], VALUE),
            Self::Compare(_, left, right) | Self::Arithmetic(_, left, right) => {
                children(&[Some(left), Some(right)], VALUE);
            }
            Self::Convert(_, number) => children(&[Some(number)], VALUE),
            Self::Time(time) => time.operands().for_each(|operand| children(&[Some(operand)], VALUE)),
            Self::Record(_, fields) => fields.iter().for_each(|field| children(&[field.as_ref()], VALUE)),
            Self::Not(inner) => children(&[Some(inner)], CONDITION),
            Self::All(parts) | Self::Any(parts) => parts.iter().for_each(|part| children(&[Some(part)], CONDITION)),
            Self::Implies(premise, conclusion) => children(&[Some(premise), Some(conclusion)], CONDITION),
            Self::Quantified { entity, body, .. } => children(&[Some(body)], CONDITION.binding(*entity)),
            Self::Count(rows) => children(&[Some(&rows.condition)], CONDITION.binding(rows.entity)),
            Self::Sum(path, rows) | Self::Unique(path, rows) => {
                children(&[path.root.computed_key()], VALUE.binding(rows.entity));
                children(&[Some(&rows.condition)], CONDITION.binding(rows.entity));
            }
            Self::Elements(elements) => {
                let summand = elements.summand().and_then(|path| path.root.computed_key());
                children(&[summand, elements.list.root.computed_key()], VALUE);
                children(&[Some(&elements.condition)], CONDITION);
            }
        }
    }

    /// Returns a copy in which `map` has replaced each child that [`Expr::for_each_child`] visits, in the same order.
    #[must_use]
    pub fn map_children(&self, mut map: impl FnMut(&Self, ChildRole) -> Self) -> Self {
        self.replace_children(&mut |child, role| Box::new(map(child, role)))
    }

    fn replace_children(&self, map: &mut Map<'_>) -> Self {
        match self {
            Self::Literal(_) | Self::Gone | Self::Position(_) => self.clone(),
            Self::Path(path) => Self::Path(path.map_key(VALUE, map)),
            Self::Is(path, some) => Self::Is(path.map_key(VALUE, map), *some),
            Self::In(root, states) => Self::In(root.map_key(VALUE, map), states.clone()),
            Self::Exists(root, exists) => Self::Exists(root.map_key(VALUE, map), *exists),
            Self::Compare(comparison, left, right) => Self::Compare(*comparison, map(left, VALUE), map(right, VALUE)),
            Self::Arithmetic(operation, left, right) => {
                Self::Arithmetic(*operation, map(left, VALUE), map(right, VALUE))
            }
            Self::Convert(ty, number) => Self::Convert(*ty, map(number, VALUE)),
            Self::Time(time) => Self::Time(time.map_operands(|operand| *map(operand, VALUE))),
            Self::Record(id, fields) => {
                Self::Record(*id, fields.iter().map(|field| field.as_ref().map(|field| *map(field, VALUE))).collect())
            }
            Self::Not(inner) => Self::Not(map(inner, CONDITION)),
            Self::All(parts) => Self::All(parts.map(|part| *map(part, CONDITION))),
            Self::Any(parts) => Self::Any(parts.map(|part| *map(part, CONDITION))),
            Self::Implies(premise, conclusion) => Self::Implies(map(premise, CONDITION), map(conclusion, CONDITION)),
            Self::Quantified { all, entity, body } => {
                Self::Quantified { all: *all, entity: *entity, body: map(body, CONDITION.binding(*entity)) }
            }
            Self::Count(rows) => Self::Count(rows.map_condition(map)),
            Self::Sum(path, rows) => Self::Sum(path.map_key(VALUE.binding(rows.entity), map), rows.map_condition(map)),
            Self::Unique(path, rows) => {
                Self::Unique(path.map_key(VALUE.binding(rows.entity), map), rows.map_condition(map))
            }
            Self::Elements(elements) => {
                let query = match &elements.query {
                    ListQuery::Sum(path) => ListQuery::Sum(path.map_key(VALUE, map)),
                    query @ (ListQuery::All | ListQuery::Some | ListQuery::First | ListQuery::Count) => query.clone(),
                };
                let list = elements.list.map_key(VALUE, map);
                Elements { query, list, condition: *map(&elements.condition, CONDITION) }.into()
            }
        }
    }

    /// Calls `visit` for the expression and all of its parts, outer parts first.
    pub fn visit(&self, visit: &mut impl FnMut(&Self)) {
        visit(self);
        self.for_each_child(|child, _| child.visit(visit));
    }

    /// Returns true if the expression or one of its parts passes the test.
    #[must_use]
    pub fn contains(&self, test: impl Fn(&Self) -> bool) -> bool {
        let mut found = false;
        self.visit(&mut |part| found = found || test(part));
        found
    }

    /// Calls `visit` for every path, including the keys of other rows.
    pub fn visit_paths(&self, visit: &mut impl FnMut(&Path)) {
        self.visit(&mut |part| match part {
            Self::Path(path) | Self::Is(path, _) | Self::Sum(path, _) | Self::Unique(path, _) => path.visit(visit),
            Self::In(root, _) | Self::Exists(root, _) => root.visit_key(visit),
            Self::Elements(elements) => elements.paths().for_each(|path| path.visit(visit)),
            Self::Literal(_)
            | Self::Gone
            | Self::Compare(..)
            | Self::Arithmetic(..)
            | Self::Convert(..)
            | Self::Time(_)
            | Self::Record(..)
            | Self::Not(_)
            | Self::All(_)
            | Self::Any(_)
            | Self::Implies(..)
            | Self::Quantified { .. }
            | Self::Position(_)
            | Self::Count(_) => {}
        });
    }
}

/// The function that replaces a child.
type Map<'f> = dyn FnMut(&Expr, ChildRole) -> Box<Expr> + 'f;

impl Root {
    /// Returns the constant or computed key at the end of a chain of lookups, such as the `1` in `Room[Desk[1].room]`.
    #[must_use]
    pub fn computed_key(&self) -> Option<&Expr> {
        match self {
            Self::Key(_, key) => Some(key),
            Self::Other(lookup) => lookup.key.root.computed_key(),
            Self::Input | Self::Row | Self::Before | Self::After | Self::Basis | Self::Bound(_) | Self::Element(_) => {
                None
            }
        }
    }

    fn map_key(&self, role: ChildRole, map: &mut Map<'_>) -> Self {
        match self {
            Self::Key(entity, key) => Self::Key(*entity, map(key, role)),
            Self::Other(lookup) => {
                Self::Other(Box::new(Lookup { entity: lookup.entity, key: lookup.key.map_key(role, map) }))
            }
            Self::Input | Self::Row | Self::Before | Self::After | Self::Basis | Self::Bound(_) | Self::Element(_) => {
                self.clone()
            }
        }
    }

    /// Calls `visit` for the paths in a chain of lookups. Those in a computed key belong to a child.
    fn visit_key(&self, visit: &mut impl FnMut(&Path)) {
        if let Self::Other(lookup) = self {
            lookup.key.visit(visit);
        }
    }
}

impl Path {
    fn map_key(&self, role: ChildRole, map: &mut Map<'_>) -> Self {
        Self { root: self.root.map_key(role, map), steps: self.steps.clone() }
    }

    fn visit(&self, visit: &mut impl FnMut(&Self)) {
        visit(self);
        self.root.visit_key(visit);
    }
}

impl Rows {
    fn map_condition(&self, map: &mut Map<'_>) -> Self {
        Self { entity: self.entity, condition: map(&self.condition, CONDITION.binding(self.entity)) }
    }
}
