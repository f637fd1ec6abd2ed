//! The syntax tree of a declaration. Names are not resolved and nothing is checked.

mod binding;
mod bound;
mod compound;
mod condition;
mod effect;
mod machine;
mod pattern;
mod rule;
mod table;
mod walk;

pub(crate) use binding::{LetDecl, LetUse};
pub(crate) use bound::{BoundDecl, BoundEntry, ConstantDecl, DomainDecl, FirstRowDecl, StartDecl};
pub(crate) use compound::{
    BitOperator, Compound, CompoundForm, Constructor, ElementQuery, FunctionDecl, ParameterDecl, QueryResult,
    RustCallDecl, Selector, ValueType, Variable, nth_field,
};
pub(crate) use condition::{
    Aggregate, AggregateDecl, ArithmeticDecl, Calendar, CalendarDecl, ConditionDecl, LimitedDecl, LiteralDecl, Operand,
    Overflow, PathDecl, Quantifier, RecordDecl,
};
pub(crate) use effect::{AlsoDecl, AssignDecl, EffectDecl, TargetDecl, ValueDecl};
pub(crate) use machine::{MachineDecl, SealDecl, StateFieldDecl};
pub(crate) use pattern::Pattern;
pub(crate) use rule::{FairDecl, RuleBodyDecl, RuleDecl, RunDecl, StepDecl};
pub(crate) use table::{ColumnDecl, ColumnTypeDecl, SpellingDecl, TableDecl};
pub(crate) use walk::Extent;

use crate::ir::{Boundary, Name, Role, RustType, SpanId, TypeOrigin};
use std::cell::Cell;
use std::fmt;
use std::ops::Range;

/// `context name @ "version" { items }`.
#[derive(Debug)]
pub(crate) struct Context {
    pub(crate) attributes: Attributes,
    pub(crate) name: Name,
    pub(crate) version: Option<String>,
    pub(crate) wire: Vec<WireSetting>,
    pub(crate) constants: Vec<ConstDecl>,
    pub(crate) functions: Vec<FunctionDecl>,
    /// Each use of a constant or a `let`, with the location of its declaration. The parser has replaced it by the value.
    pub(crate) constant_uses: Vec<(Name, SpanId)>,
    pub(crate) let_uses: Vec<LetUse>,
    pub(crate) actors: Vec<ActorDecl>,
    pub(crate) supplied: Vec<SuppliedDecl>,
    pub(crate) types: Vec<TypeDecl>,
    pub(crate) entities: Vec<EntityDecl>,
    pub(crate) tables: Vec<TableDecl>,
    pub(crate) errors: Vec<PayloadDecl>,
    pub(crate) events: Vec<PayloadDecl>,
    pub(crate) commands: Vec<CommandDecl>,
    pub(crate) views: Vec<ViewDecl>,
    pub(crate) bounds: Vec<BoundDecl>,
    pub(crate) rules: Vec<RuleDecl>,
    pub(crate) outside: Option<OutsideItems>,
    /// Present if the declaration has the short form.
    pub(crate) machine: Option<MachineDecl>,
}

/// The items of all `outside` blocks. They follow those of the service in each list, and are parsed after them.
#[derive(Debug)]
pub(crate) struct OutsideItems {
    pub(crate) boundary: Boundary,
    /// All locations from this one on are outside.
    pub(crate) start: SpanId,
    /// The locations of the service's items, without rules and bounds.
    pub(crate) service: Vec<Range<SpanId>>,
}

impl Context {
    /// The number of types that the service declares.
    pub(crate) fn service_types(&self) -> usize {
        self.outside.as_ref().map_or(self.types.len(), |outside| outside.boundary.types)
    }
}

/// The documentation and the attributes before a declared item.
#[derive(Clone, Debug, Default)]
pub(crate) struct Attributes {
    pub(crate) docs: String,
    pub(crate) allows: Vec<Allow>,
    /// The paths in `#[derive(...)]`, each once.
    pub(crate) derives: Vec<Name>,
}

/// One `#[allow(code, reason = "...")]`.
#[derive(Clone, Debug)]
pub(crate) struct Allow {
    pub(crate) code: Name,
    pub(crate) reason: Option<String>,
    /// True if the attribute has suppressed a lint.
    pub(crate) used: Cell<bool>,
}

/// One setting of the wire block: `record fields: camelCase`.
#[derive(Debug)]
pub(crate) struct WireSetting {
    /// The words before the colon.
    pub(crate) subject: Vec<Name>,
    pub(crate) style: Name,
}

/// `const NAME = value;`.
#[derive(Debug)]
pub(crate) struct ConstDecl {
    pub(crate) attributes: Attributes,
    pub(crate) name: Name,
    /// Its type, or that of its elements, if it is written and is an integer type of Rust.
    pub(crate) integer_type: Option<Name>,
    pub(crate) value: Operand,
}

/// `actor name;`
#[derive(Debug)]
pub(crate) struct ActorDecl {
    pub(crate) attributes: Attributes,
    pub(crate) name: Name,
}

/// `name: Type?` or `name: Type as "wireName"`.
#[derive(Clone, Debug)]
pub(crate) struct FieldDecl {
    pub(crate) attributes: Attributes,
    pub(crate) name: Name,
    pub(crate) ty: TypeRef,
    pub(crate) optional: bool,
    pub(crate) wire: Option<String>,
}

impl FieldDecl {
    /// Writes the type, with its `?`.
    pub(crate) fn type_text(&self) -> String {
        format!("{}{}", self.ty, if self.optional { "?" } else { "" })
    }
}

/// A reference to a type.
#[derive(Clone, Debug)]
pub(crate) enum TypeRef {
    Named(Name),
    List(Box<TypeRef>),
    Set(Box<TypeRef>),
    /// `ref Entity`
    Ref(Name),
}

impl TypeRef {
    /// The name inside all lists and sets.
    pub(crate) fn innermost(&self) -> &Name {
        match self {
            Self::Named(name) | Self::Ref(name) => name,
            Self::List(element) | Self::Set(element) => element.innermost(),
        }
    }
}

impl fmt::Display for TypeRef {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Named(name) => write!(f, "{name}"),
            Self::List(element) => write!(f, "List<{element}>"),
            Self::Set(element) => write!(f, "Set<{element}>"),
            Self::Ref(entity) => write!(f, "ref {entity}"),
        }
    }
}

/// A declared type.
#[derive(Debug)]
pub(crate) struct TypeDecl {
    pub(crate) attributes: Attributes,
    pub(crate) name: Name,
    pub(crate) kind: TypeDeclKind,
    /// The Rust type, if the parser has translated one to `kind`.
    pub(crate) rust: Option<RustType>,
    /// True if the parser has declared it for a Rust integer, such as `u8`.
    pub(crate) is_rust_integer: bool,
    pub(crate) origin: TypeOrigin,
}

impl TypeDecl {
    /// Creates a type that its author has declared as it is.
    pub(crate) fn new(attributes: Attributes, name: Name, kind: TypeDeclKind) -> Self {
        Self { attributes, name, kind, rust: None, is_rust_integer: false, origin: TypeOrigin::Declared }
    }
}

#[derive(Debug)]
pub(crate) enum TypeDeclKind {
    /// The base type, with the range of an `Int`.
    Newtype(TypeRef, Option<RangeDecl>),
    /// The variants with their documentation. The flag is true if all of them could be parsed.
    Enum(Vec<(Name, String)>, bool),
    Record(Vec<FieldDecl>),
    External(String),
}

/// `1..=3` or `1s..=1h`.
#[derive(Clone, Copy, Debug)]
pub(crate) struct RangeDecl {
    pub(crate) at: SpanId,
    pub(crate) low: i128,
    pub(crate) high: i128,
    /// True if both ends are durations, in milliseconds.
    pub(crate) is_duration: bool,
}

/// An event or an error.
#[derive(Debug)]
pub(crate) struct PayloadDecl {
    pub(crate) attributes: Attributes,
    pub(crate) name: Name,
    pub(crate) is_internal: bool,
    pub(crate) is_unordered: bool,
    pub(crate) fields: Vec<FieldDecl>,
}

#[derive(Debug)]
pub(crate) struct EntityDecl {
    pub(crate) attributes: Attributes,
    pub(crate) name: Name,
    pub(crate) key: Option<FieldDecl>,
    pub(crate) fields: Vec<FieldDecl>,
    pub(crate) states: Vec<StateDecl>,
    pub(crate) groups: Vec<GroupDecl>,
    pub(crate) moves: Vec<MoveDecl>,
    pub(crate) resettable: Option<ClaimDecl>,
    /// True if all members could be parsed. Other nodes have the same field.
    pub(crate) whole: bool,
}

/// A keyword that makes a claim, such as `resettable`, with the bounds after its `within`.
#[derive(Debug)]
pub(crate) struct ClaimDecl {
    pub(crate) at: SpanId,
    pub(crate) within: Vec<Name>,
}

#[derive(Debug)]
pub(crate) struct StateDecl {
    pub(crate) attributes: Attributes,
    pub(crate) name: Name,
    pub(crate) is_initial: bool,
    pub(crate) is_final: bool,
    pub(crate) wire: Option<Name>,
}

/// `group Active: {Trial, Paid}`
#[derive(Debug)]
pub(crate) struct GroupDecl {
    pub(crate) attributes: Attributes,
    pub(crate) name: Name,
    pub(crate) members: Vec<Name>,
}

#[derive(Debug)]
pub(crate) struct MoveDecl {
    pub(crate) attributes: Attributes,
    pub(crate) name: Name,
    pub(crate) from: FromStates,
    pub(crate) to: Name,
}

/// The states from which a move starts.
#[derive(Clone, Debug)]
pub(crate) enum FromStates {
    Any,
    Named(Vec<Name>),
}

#[derive(Debug)]
pub(crate) struct CommandDecl {
    pub(crate) attributes: Attributes,
    pub(crate) name: Name,
    /// The name of the transitions, in a machine. In a context it equals `name`.
    pub(crate) written: Name,
    pub(crate) inputs: Vec<FieldDecl>,
    pub(crate) entity: Name,
    pub(crate) key: KeyDecl,
    /// The actors that issue the command. Without any, every actor does.
    pub(crate) actors: Vec<Name>,
    pub(crate) due: Option<DueDecl>,
    /// The event after `from`.
    pub(crate) from: Option<Name>,
    /// The inputs after `reads`.
    pub(crate) reads: Vec<Name>,
    pub(crate) lets: Vec<LetDecl>,
    pub(crate) outcomes: Vec<OutcomeDecl>,
    pub(crate) whole: bool,
}

/// The key in the brackets after `on`.
#[derive(Debug)]
pub(crate) enum KeyDecl {
    Input(Name),
    Built(RecordDecl),
}

/// `due instant when condition`
#[derive(Debug)]
pub(crate) struct DueDecl {
    pub(crate) at: SpanId,
    pub(crate) instant: Operand,
    pub(crate) condition: Option<ConditionDecl>,
}

#[derive(Debug)]
pub(crate) struct OutcomeDecl {
    pub(crate) attributes: Attributes,
    pub(crate) name: Name,
    /// `None` is `otherwise`.
    pub(crate) guard: Option<ConditionDecl>,
    pub(crate) guard_at: SpanId,
    pub(crate) effects: Vec<EffectDecl>,
    /// `=> impossible`. The parser has also made a rejection of it.
    pub(crate) impossible: Option<ClaimDecl>,
    pub(crate) role: Role,
    /// The states before the arrow of a transition.
    pub(crate) sources: Option<FromStates>,
    /// True if all effects could be parsed.
    pub(crate) whole: bool,
}

/// `supplied name: Type isolates;`
#[derive(Debug)]
pub(crate) struct SuppliedDecl {
    pub(crate) field: FieldDecl,
    pub(crate) isolates: bool,
}

/// A column after `order by`.
#[derive(Debug)]
pub(crate) struct SortDecl {
    /// The names between the dots. Never empty.
    pub(crate) names: Vec<Name>,
    pub(crate) is_descending: bool,
}

#[derive(Debug)]
pub(crate) struct ViewDecl {
    pub(crate) attributes: Attributes,
    pub(crate) name: Name,
    pub(crate) parameters: Vec<FieldDecl>,
    pub(crate) entity: Name,
    pub(crate) actors: Vec<Name>,
    pub(crate) filter: Option<ConditionDecl>,
    /// Empty for `order none`.
    pub(crate) order: Vec<SortDecl>,
    /// `None` is `show all`.
    pub(crate) show: Option<Vec<Name>>,
    pub(crate) freshness: Option<Name>,
    pub(crate) whole: bool,
}
