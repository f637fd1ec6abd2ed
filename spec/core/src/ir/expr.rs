//! Conditions of guards, view filters and rules.

use super::{Arithmetic, Chain, Elements, EntityId, Slot, StateId, Time, Type, TypeId};
use std::collections::BTreeSet;

/// A condition, or an operand of one.
#[derive(Clone, Debug, PartialEq, Eq, Hash, PartialOrd, Ord)]
pub enum Expr {
    /// A constant.
    Literal(Literal),
    /// A value of a row or of the input. It is always present when it is evaluated.
    Path(Path),
    /// `a == b`, `a < b`, ...
    Compare(Comparison, Box<Expr>, Box<Expr>),
    /// `path is some` (true) or `path is none` (false).
    Is(Path, bool),
    /// `row in {A, B}`.
    In(Root, BTreeSet<StateId>),
    /// `present` and `Worker[input.worker] is some` (true), or `absent` and `... is none` (false).
    Exists(Root, bool),
    /// `basis is gone`: the row has been deleted since the command was issued, even if a new row has the same key.
    Gone,
    /// `!a`.
    Not(Box<Expr>),
    /// `a && b && ...`. An empty chain is true.
    All(Chain),
    /// `a || b || ...`. An empty chain is false.
    Any(Chain),
    /// `premise implies conclusion`.
    Implies(Box<Expr>, Box<Expr>),
    /// `all x in Entity: body` (true) or `some x in Entity: body` (false).
    Quantified {
        /// True for `all`, false for `some`.
        all: bool,
        /// The entity of the rows.
        entity: EntityId,
        /// The body. It reads the row as [`Root::Bound`] of the current depth.
        body: Box<Expr>,
    },
    /// `count(x in Entity: condition)`: the number of rows.
    Count(Rows),
    /// `sum(x.field for x in Entity: condition)`: the sum of their values. A sum beyond 64 bits is the nearest 64-bit
    /// integer.
    Sum(Path, Rows),
    /// `unique(x.field for x in Entity: condition)`: no two of these rows have the same value.
    Unique(Path, Rows),
    /// `a + b`, `min(a, b)`, ...: computed exactly, with 128 bits. A divisor is a positive constant, or has the form
    /// `max(divisor, 1)`.
    Arithmetic(Arithmetic, Box<Expr>, Box<Expr>),
    /// `Money(a)`, or `Int(a)` without a type: a number as a value of another type. The number stays the same.
    Convert(Option<TypeId>, Box<Expr>),
    /// `all x in list: condition`, `value in list`, `len(list)`, ...
    Elements(Box<Elements>),
    /// The index of the element that an enclosing [`Elements`] binds, by its depth. In a set, the smallest element is the first.
    Position(usize),
    /// `now`, `months(a, n)`, a `Timestamp` in a computation, ...
    Time(Time),
    /// `PersonId { tenant = input.tenant, name = input.user }`, with its fields in declared order; `None` is absent. It
    /// occurs only as the key in a [`Root::Key`]. Each field is a constant, a path, a number of at most 64 bits, or such
    /// a record.
    Record(TypeId, Vec<Option<Expr>>),
}

/// The rows of an entity that satisfy a condition.
#[derive(Clone, Debug, PartialEq, Eq, Hash, PartialOrd, Ord)]
pub struct Rows {
    /// The entity.
    pub entity: EntityId,
    /// The condition. Like the path next to it, it reads the row as [`Root::Bound`] of the current depth.
    pub condition: Box<Expr>,
}

/// A comparison operator.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, PartialOrd, Ord)]
pub enum Comparison {
    /// `==`
    Eq,
    /// `!=`
    Ne,
    /// `<`
    Lt,
    /// `<=`
    Le,
    /// `>`
    Gt,
    /// `>=`
    Ge,
}

impl Comparison {
    /// The operator as written.
    #[must_use]
    pub fn symbol(self) -> &'static str {
        match self {
            Self::Eq => "==",
            Self::Ne => "!=",
            Self::Lt => "<",
            Self::Le => "<=",
            Self::Gt => ">",
            Self::Ge => ">=",
        }
    }

    /// The comparison that holds exactly when this one does not.
    #[must_use]
    pub fn negated(self) -> Self {
        match self {
            Self::Eq => Self::Ne,
            Self::Ne => Self::Eq,
            Self::Lt => Self::Ge,
            Self::Le => Self::Gt,
            Self::Gt => Self::Le,
            Self::Ge => Self::Lt,
        }
    }

    /// The comparison with its two sides exchanged.
    #[must_use]
    pub fn mirrored(self) -> Self {
        match self {
            Self::Lt => Self::Gt,
            Self::Le => Self::Ge,
            Self::Gt => Self::Lt,
            Self::Ge => Self::Le,
            same => same,
        }
    }

    /// Returns true if the comparison holds for operands with this order.
    #[must_use]
    pub fn holds(self, order: std::cmp::Ordering) -> bool {
        match self {
            Self::Eq => order.is_eq(),
            Self::Ne => order.is_ne(),
            Self::Lt => order.is_lt(),
            Self::Le => order.is_le(),
            Self::Gt => order.is_gt(),
            Self::Ge => order.is_ge(),
        }
    }
}

/// A constant in the declaration.
#[derive(Clone, Debug, PartialEq, Eq, Hash, PartialOrd, Ord)]
pub enum Literal {
    /// `true` or `false`.
    Bool(bool),
    /// An integer. Only a `u64` and a `usize` exceed the range of `Int`.
    Int(i128),
    /// A string.
    Text(String),
    /// An instant, in canonical RFC 3339.
    Timestamp(String),
    /// A variant of an enum, by index.
    Variant(TypeId, usize),
    /// A constant of a newtype.
    Newtype(TypeId, Box<Literal>),
    /// A record, with one constant for each field; `None` is absent. Only bounds contain records and JSON values.
    Record(TypeId, Vec<Option<Literal>>),
    /// A list, or a set in ascending order. Outside bounds it is empty.
    List(Vec<Literal>),
    /// A JSON value, as canonical text: without white space, and with the keys of every object sorted.
    Json(String),
}

/// The start of a path.
#[derive(Clone, Debug, PartialEq, Eq, Hash, PartialOrd, Ord)]
pub enum Root {
    /// The command's input.
    Input,
    /// The addressed row (`self`).
    Row,
    /// The row before the step, in a rule over steps.
    Before,
    /// The row after the step, in a rule over steps.
    After,
    /// The row as a view showed it when the command was issued, in a rule over steps.
    Basis,
    /// The row bound by the quantifier at this depth. The outermost quantifier has depth 0.
    Bound(usize),
    /// The row with a given key: `Worker[input.worker]`.
    Other(Box<Lookup>),
    /// No row, but the key of one of this entity: a constant as in `Room[1]`, a computed number as in
    /// `Node[self.node + 1]`, or an [`Expr::Record`]. The path has a single step, [`Slot::Key`].
    Key(EntityId, Box<Expr>),
    /// No row, but the element that an enclosing [`Elements`] binds. The outermost one has depth 0. The path starts
    /// with [`Step::Element`].
    Element(usize),
}

/// A reference to a row by its key. The row need not exist.
#[derive(Clone, Debug, PartialEq, Eq, Hash, PartialOrd, Ord)]
pub struct Lookup {
    /// The entity of the row.
    pub entity: EntityId,
    /// The key. It is always present when it is evaluated.
    pub key: Path,
}

/// A path to a value.
#[derive(Clone, Debug, PartialEq, Eq, Hash, PartialOrd, Ord)]
pub struct Path {
    /// The start.
    pub root: Root,
    /// The steps from the start to the value. Never empty.
    pub steps: Vec<Step>,
}

/// One step of a path.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, PartialOrd, Ord)]
pub enum Step {
    /// A column of a row.
    Slot(Slot),
    /// An input of the command, by index.
    Input(usize),
    /// A field of a record, by index.
    Field(usize),
    /// The bound element itself.
    Element,
}

impl Literal {
    /// Returns the constant without the newtypes around it.
    #[must_use]
    pub fn base(&self) -> &Self {
        let mut constant = self;
        while let Self::Newtype(_, inner) = constant {
            constant = inner;
        }
        constant
    }

    /// The type of the constant. Strings, integers and Booleans have base types. An empty list counts as one of `Json`.
    #[must_use]
    pub fn ty(&self) -> Type {
        match self {
            Self::Bool(_) => Type::Bool,
            Self::Int(_) => Type::Int,
            Self::Text(_) => Type::String,
            Self::Timestamp(_) => Type::Timestamp,
            Self::Variant(id, _) | Self::Newtype(id, _) | Self::Record(id, _) => Type::Named(*id),
            Self::List(items) => Type::List(Box::new(items.first().map_or(Type::Json, Self::ty))),
            Self::Json(_) => Type::Json,
        }
    }
}
