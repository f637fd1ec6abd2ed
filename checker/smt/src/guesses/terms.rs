//! The values of a row as expressions, and short constructors for the expressions that guesses are built from.

use selvedge_spec::ir::build;
use selvedge_spec::ir::{
    Comparison, Elements, Entity, EntityId, Expr, Field, FieldId, ListQuery, Literal, Lookup, Path, Root, Slot, Step,
    System, Time, Type, TypeKind,
};
use selvedge_spec::places::{ValueSort, sort_of};

/// The row about which a guess speaks: the `a` of `all a in Room: ...`.
pub(crate) const ROW: Root = Root::Bound(0);

/// The row that a count, a sum or a quantifier binds directly inside a guess: the `b` of
/// `all a in Room: count(b in Booking: b.room == a.id) <= a.beds`.
pub(crate) const INNER_ROW: Root = Root::Bound(1);

/// A value that conditions can compare.
#[derive(Clone, PartialEq)]
pub(crate) struct RowValue {
    pub expr: Expr,
    /// The type; `None` for a count, which can be compared with every number.
    pub ty: Option<Type>,
    pub sort: ValueSort,
    pub range: (i128, i128),
    /// True for a key or a reference, with which nothing computes.
    pub(crate) is_identity: bool,
}

impl RowValue {
    pub(crate) fn count(expr: Expr) -> Self {
        Self { expr, ty: None, sort: ValueSort::Int, range: (0, i64::MAX.into()), is_identity: false }
    }

    pub(crate) fn is_count(&self) -> bool {
        self.ty.is_none()
    }

    pub(crate) fn is_number(&self) -> bool {
        self.sort == ValueSort::Int && !self.is_identity
    }

    /// Returns true for an `Int` or a Rust integer. Its type says how wide it is, and not what it measures.
    pub(crate) fn is_plain_integer(&self, system: &System) -> bool {
        match &self.ty {
            Some(Type::Named(id)) => self.is_number() && system.type_def(*id).is_rust_integer,
            Some(Type::Int) => self.is_number(),
            _ => false,
        }
    }

    pub(crate) fn path(&self) -> Option<&Path> {
        if let Expr::Path(path) = &self.expr { Some(path) } else { None }
    }

    /// Lists the comparisons that the language allows between two terms, the strongest first.
    pub(crate) fn comparisons(&self, other: &Self, system: &System) -> &'static [Comparison] {
        if self.expr == other.expr {
            return &[];
        }
        let (Some(own_type), Some(other_type)) = (&self.ty, &other.ty) else {
            // One of them is a count.
            return if self.is_number() && other.is_number() { &COMPARISONS } else { &[] };
        };
        if !system.are_interchangeable(own_type, other_type) {
            return &[];
        }

        let is_reference = matches!(own_type, Type::Ref(_)) || matches!(other_type, Type::Ref(_));
        let has_order = matches!(self.sort, ValueSort::Int | ValueSort::Instant) && !is_reference;
        if has_order { &COMPARISONS } else { &EQUALITIES }
    }
}

pub(crate) const COMPARISONS: [Comparison; 6] =
    [Comparison::Eq, Comparison::Ne, Comparison::Le, Comparison::Ge, Comparison::Lt, Comparison::Gt];

pub(crate) const EQUALITIES: [Comparison; 2] = [Comparison::Eq, Comparison::Ne];

/// The comparisons that do not test for equality.
pub(crate) const ORDERS: [Comparison; 4] = [Comparison::Le, Comparison::Ge, Comparison::Lt, Comparison::Gt];

pub(crate) fn compare(comparison: Comparison, left: &Expr, right: &Expr) -> Expr {
    Expr::Compare(comparison, left.clone().into(), right.clone().into())
}

pub(crate) fn int(number: impl Into<i128>) -> Expr {
    Expr::Literal(Literal::Int(number.into()))
}

/// Returns a `Timestamp` as an instant with which a condition can compute.
pub(crate) fn millis(timestamp: Expr) -> Expr {
    Expr::Time(Time::Millis(timestamp.into()))
}

pub fn not(condition: Expr) -> Expr {
    if let Expr::Not(inner) = condition { *inner } else { Expr::Not(condition.into()) }
}

pub fn conjunction(mut parts: Vec<Expr>) -> Expr {
    if parts.len() == 1 { parts.remove(0) } else { build::all(parts) }
}

pub(crate) fn lookup(entity: EntityId, key: &Path) -> Root {
    Root::Other(Lookup { entity, key: key.clone() }.into())
}

pub(crate) fn column(root: Root, slot: Slot) -> Path {
    Path { root, steps: vec![Step::Slot(slot)] }
}

pub fn is_aggregate(expr: &Expr) -> bool {
    matches!(expr, Expr::Count(_) | Expr::Sum(..))
}

/// Lists the key and the fields of a row, and the fields of the records among them.
pub(crate) fn fields_of<'s>(system: &'s System, entity: EntityId, root: &Root) -> Vec<(Path, &'s Field)> {
    let declared = system.entity(entity);
    let mut all = Vec::new();
    // The key of a log of messages has no meaning.
    if !system.is_hidden(entity) || declared.pending_for.is_some() {
        all.push((column(root.clone(), Slot::Key), &declared.key));
    }
    let fields = declared.fields.iter().enumerate();
    all.extend(fields.map(|(index, field)| (column(root.clone(), Slot::Field(FieldId(index))), field)));

    // The list is also the queue of a breadth-first walk, so a record comes before its fields.
    let mut next = 0;
    while let Some((path, field)) = all.get(next).cloned() {
        if let Some(TypeKind::Record(fields)) = system.underlying_kind(&field.ty) {
            for (index, field) in fields.iter().enumerate() {
                let steps = [path.steps.as_slice(), &[Step::Field(index)]].concat();
                all.push((Path { root: root.clone(), steps }, field));
            }
        }
        next += 1;
    }
    all
}

/// Lists the values of a row that conditions can compare, and with `has_lists` also the lengths of its lists.
pub(crate) fn terms_of(system: &System, entity: EntityId, root: &Root, has_lists: bool) -> Vec<RowValue> {
    let fields = fields_of(system, entity, root);
    let record_keys: Vec<Path> =
        fields.iter().filter(|(_, field)| is_record_key(system, &field.ty)).map(|(path, _)| path.clone()).collect();

    let mut terms = Vec::new();
    for (path, field) in fields {
        let (sort, range) = sort_of(system, &field.ty);
        let is_in_key = record_keys.iter().any(|key| path != *key && path.steps.starts_with(&key.steps));
        let ty = system.underlying_type(&field.ty);
        let is_list = matches!(ty, Type::List(_) | Type::Set(_));
        let is_comparable = match sort {
            ValueSort::Bool | ValueSort::Enum | ValueSort::Int | ValueSort::Instant => true,
            // A key is compared as a whole. Guesses about each of its strings would be many, and mostly say the same.
            ValueSort::Record => record_keys.contains(&path),
            ValueSort::Unordered => *ty == Type::String && !is_in_key,
        };

        if is_comparable {
            let is_identity =
                sort == ValueSort::Record || matches!(field.ty, Type::Ref(_)) || path.steps[0] == Step::Slot(Slot::Key);
            terms.push(RowValue { expr: Expr::Path(path), ty: Some(field.ty.clone()), sort, range, is_identity });
        } else if is_list && has_lists && !is_in_key {
            terms.push(RowValue::count(Elements::length(path).into()));
        }
    }
    terms
}

/// Returns true for a record that can be the key of some entity, such as `SeatId { show, number }`.
fn is_record_key(system: &System, ty: &Type) -> bool {
    let (sort, _) = sort_of(system, ty);
    let has_such_key = |entity: &Entity| system.are_interchangeable(&entity.key.ty, ty);
    sort == ValueSort::Record && system.entities.iter().any(has_such_key)
}

/// Lists the values of a row that conditions can compare, without the lengths of its lists.
pub(crate) fn scalars_of(system: &System, entity: EntityId, root: &Root) -> Vec<RowValue> {
    terms_of(system, entity, root, false)
}

/// Lists the conditions that divide rows into kinds: the value of each Boolean and enum, and the presence of each
/// optional field. The conditions of one list exclude each other.
pub(crate) fn flags_of(system: &System, entity: EntityId, root: &Root) -> Vec<Vec<Expr>> {
    let mut flags = Vec::new();
    for (path, field) in fields_of(system, entity, root) {
        let value = Expr::Path(path.clone());
        let equals = |literal| compare(Comparison::Eq, &value, &Expr::Literal(literal));
        if field.optional {
            flags.push(vec![Expr::Is(path.clone(), true), Expr::Is(path, false)]);
        }
        match (system.underlying_type(&field.ty), system.underlying_kind(&field.ty)) {
            (Type::Bool, _) if field.ty == Type::Bool => flags.push(vec![value.clone(), not(value)]),
            // A newtype of `Bool` is compared with the literals.
            (Type::Bool, _) => flags.push(vec![equals(Literal::Bool(true)), equals(Literal::Bool(false))]),
            (Type::Named(id), Some(TypeKind::Enum(variants))) => {
                flags.push((0..variants.len()).map(|index| equals(Literal::Variant(*id, index))).collect());
            }
            _ => {}
        }
    }
    flags
}

/// A condition on the elements of a list, which reads each as [`element`].
pub fn over(query: ListQuery, list: &Path, condition: Expr) -> Expr {
    Elements { query, list: list.clone(), condition }.into()
}

/// Returns the element that an enclosing condition on a list binds. The outermost one has depth 0.
pub fn element(depth: usize) -> Path {
    Path { root: Root::Element(depth), steps: vec![Step::Element] }
}

/// Returns the list and the value of `value in list`, or of `first x in list: x == value`.
pub(crate) fn sought_element(condition: &Expr) -> Option<(&Path, &Expr)> {
    let Expr::Elements(elements) = condition else { return None };
    let Elements { query: ListQuery::Some | ListQuery::First, list, condition } = &**elements else { return None };
    let Expr::Compare(Comparison::Eq, left, right) = condition else { return None };

    let each = Expr::Path(element(0));
    if **left == each {
        Some((list, right))
    } else if **right == each {
        Some((list, left))
    } else {
        None
    }
}

/// Replaces each child of an expression; `None` if there is no replacement for one of them.
pub(crate) fn try_map_children(expr: &Expr, replace: &dyn Fn(&Expr) -> Option<Expr>) -> Option<Expr> {
    let mut is_complete = true;
    let result = expr.map_children(|child, _| {
        replace(child).unwrap_or_else(|| {
            is_complete = false;
            child.clone()
        })
    });
    if is_complete { Some(result) } else { None }
}

/// Returns the same path from another row.
pub(crate) fn moved(path: &Path, root: Root) -> Path {
    Path { root, steps: path.steps.clone() }
}

pub(crate) fn add_new<T: PartialEq>(list: &mut Vec<T>, item: T) {
    if !list.contains(&item) {
        list.push(item);
    }
}
