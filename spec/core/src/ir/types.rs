//! Types and fields.

use super::TypeOrigin;
use super::{ColumnMapping, EntityId, Name, RustType, System, TypeId};

/// A declared type.
#[derive(Clone, Debug)]
pub struct TypeDef {
    /// The name.
    pub name: Name,
    /// The documentation comment.
    pub docs: String,
    /// The paths in `#[derive(...)]`.
    pub derives: Vec<Name>,
    /// True if it is marked `pub` in a sealed machine.
    pub is_public: bool,
    /// The Rust type after `type Name =`. `kind` is then a newtype of `String` or an external type.
    pub rust: Option<RustType>,
    /// True for a newtype that stands for the Rust integer of its name, such as `u8`.
    pub is_rust_integer: bool,
    /// The form in which it was written.
    pub origin: TypeOrigin,
    /// The kind, with its details.
    pub kind: TypeKind,
    /// The entity, if this is the enum of its states that a view takes as a parameter. The variants have their wire names.
    pub states_of: Option<EntityId>,
}

impl TypeDef {
    /// The name of the built-in type of durations.
    pub const DURATION: &'static str = "Duration";

    /// The documentation comment, followed by a sentence about the Rust type if there is one.
    #[must_use]
    pub fn description(&self) -> String {
        let Some(RustType { path, examples, .. }) = &self.rust else { return self.docs.clone() };
        let examples = examples.join("` or `");
        format!("{}\n\nThe Rust type `{path}`, with values like `{examples}`.", self.docs).trim_start().to_owned()
    }

    /// Returns true for `Duration`. It follows the declared types if the declaration uses it.
    #[must_use]
    pub fn is_built_in(&self) -> bool {
        self.is_duration() && self.name.text == Self::DURATION
    }

    /// The name that its author wrote. For the variants of an enum with data, that is the name of this enum.
    #[must_use]
    pub fn written_name(&self) -> &str {
        let name = self.name.as_str();
        if matches!(self.origin, TypeOrigin::Tag) {
            name.strip_suffix(TypeOrigin::TAG_SUFFIX).unwrap_or(name)
        } else {
            name
        }
    }

    /// Returns true for `u64` and `usize`, which can exceed an `Int`.
    #[must_use]
    pub fn is_wide_integer(&self) -> bool {
        self.is_rust_integer && matches!(self.name.as_str(), "u64" | "usize")
    }

    /// Returns true for `Duration` and its newtypes.
    #[must_use]
    pub fn is_duration(&self) -> bool {
        matches!(self.kind, TypeKind::Newtype(_, Limit::Duration(_)))
    }

    /// The least and the greatest number of characters, for a newtype of `String` that limits them.
    #[must_use]
    pub fn length(&self) -> Option<IntRange> {
        if let TypeKind::Newtype(_, Limit::Length(length)) = self.kind { Some(length) } else { None }
    }
}

/// The kind of a declared type.
#[derive(Clone, Debug)]
pub enum TypeKind {
    /// `newtype Name(Base);`: not interchangeable with its base type.
    Newtype(Type, Limit),
    /// `enum Name { A, B }`: the variants with their documentation.
    Enum(Vec<(Name, String)>),
    /// `record Name { field: Type, ... }`.
    Record(Vec<Field>),
    /// `external Name = "other.context.Name";`: a type of another context. Its values are any JSON.
    External(String),
}

/// The limit of a newtype on the values of its base type.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Limit {
    /// It has all of them.
    None,
    /// The range of a newtype of `Int`.
    Range(IntRange),
    /// The least and the greatest number of characters in a newtype of `String`.
    Length(IntRange),
    /// The range of `Duration` or of a newtype of it, in milliseconds. The base type is `Int`.
    Duration(IntRange),
}

impl Limit {
    /// The range of the integers, also if they are milliseconds.
    #[must_use]
    pub fn range(self) -> Option<IntRange> {
        match self {
            Self::Range(range) | Self::Duration(range) => Some(range),
            Self::None | Self::Length(_) => None,
        }
    }
}

/// The range of a newtype: `newtype Weight(Int in 1..=10000);`. It is never empty.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct IntRange {
    /// The smallest integer.
    pub low: i128,
    /// The largest integer.
    pub high: i128,
}

impl IntRange {
    /// The range of `Int`.
    pub const INT: Self = Self { low: i64::MIN as i128, high: i64::MAX as i128 };

    /// Returns the integer of the range that is nearest to a value.
    #[must_use]
    pub fn nearest(self, value: i128) -> i128 {
        value.clamp(self.low, self.high)
    }

    /// Returns true if the range contains an integer.
    #[must_use]
    pub fn contains(self, value: i128) -> bool {
        (self.low..=self.high).contains(&value)
    }
}

/// The range of an integer type. A type that declares none has all integers of 64 bits.
#[must_use]
pub fn range(system: &System, ty: &Type) -> IntRange {
    match ty {
        Type::Ref(entity) => range(system, system.identity(*entity)),
        Type::Named(id)
            if let TypeKind::Newtype(_, Limit::Range(range) | Limit::Duration(range)) = system.type_def(*id).kind =>
        {
            range
        }
        _ => IntRange::INT,
    }
}

/// The part of that range which a database stores: a `u64` within a `bigint`, and a `usize` that every target can read.
#[must_use]
pub fn stored_range(system: &System, ty: &Type) -> IntRange {
    match ty {
        Type::Ref(entity) => stored_range(system, system.identity(*entity)),
        Type::Named(id) if system.type_def(*id).is_wide_integer() => {
            let is_usize = system.type_def(*id).name.text == "usize";
            IntRange { low: 0, high: if is_usize { u32::MAX.into() } else { IntRange::INT.high } }
        }
        _ => range(system, ty),
    }
}

/// The type of a field, without optionality.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Type {
    /// `true` or `false`.
    Bool,
    /// A signed 64-bit integer.
    Int,
    /// Unicode text.
    String,
    /// An instant; RFC 3339 on the wire.
    Timestamp,
    /// Any JSON value, compared structurally.
    Json,
    /// An ordered list.
    List(Box<Type>),
    /// A declared type.
    Named(TypeId),
    /// `ref Entity`: the key of a row. It has the values and the wire format of the entity's key. The row need not
    /// exist.
    Ref(EntityId),
    /// A set of values that conditions can compare.
    Set(Box<Type>),
}

/// A field of a record, entity, command, event or error.
#[derive(Clone, Debug)]
pub struct Field {
    /// The declared name.
    pub name: Name,
    /// The type.
    pub ty: Type,
    /// True if the field can be absent (`T?`). An absent field is omitted on the wire, never `null`.
    pub optional: bool,
    /// The name on the wire.
    pub wire: String,
    /// The documentation comment.
    pub docs: String,
    /// The storage mapping of an entity's key or field, if its `table` item names it.
    pub column: Option<Box<ColumnMapping>>,
}

/// An event or an error.
#[derive(Clone, Debug)]
pub struct Payload {
    /// The name.
    pub name: Name,
    /// The documentation comment.
    pub docs: String,
    /// The paths in `#[derive(...)]`.
    pub derives: Vec<Name>,
    /// True if it is marked `pub` in a sealed machine.
    pub is_public: bool,
    /// The fields.
    pub fields: Vec<Field>,
    /// True for an event that a service leaves out of its responses.
    pub is_internal: bool,
    /// True for an event whose messages neither wait for others of their row nor hold them back.
    pub is_unordered: bool,
}

impl System {
    /// Lists a type, and the types of the elements and fields within it at any depth.
    #[must_use]
    pub fn contained_types<'a>(&'a self, ty: &'a Type) -> Vec<&'a Type> {
        let mut is_seen = vec![false; self.types.len()];
        let mut found = Vec::new();
        let mut open = vec![ty];
        while let Some(ty) = open.pop() {
            found.push(ty);
            match ty {
                Type::List(item) | Type::Set(item) => open.push(item),
                Type::Named(id) if !is_seen[id.0] => {
                    is_seen[id.0] = true;
                    if let TypeKind::Record(fields) = &self.type_def(*id).kind {
                        open.extend(fields.iter().map(|field| &field.ty));
                    }
                }
                _ => {}
            }
        }
        found
    }
}
