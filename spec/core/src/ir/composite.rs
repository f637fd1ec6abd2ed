//! Arrays and enums with data. Both are records in a checked declaration, so proofs and searches need no case for them.

use super::Lengths;
use super::{Field, Limit, Literal, Name, System, Type, TypeKind};
use super::{TypeDef, TypeId};
use std::ops::Range;

/// The written form from which a type comes. Proofs and searches see only the record or the enum.
#[derive(Clone, Debug)]
pub enum TypeOrigin {
    /// The form of its kind.
    Declared,
    /// `[T; N]`: a record with a field for each index.
    Array,
    /// An enum with data: a record whose first field tells the variant, and whose others are those of all variants. The fields of
    /// the other variants have the [simplest](System::simplest_constant) values of their types, and nothing reads them.
    Enum(Vec<VariantData>),
    /// The enum in the first field of such a record.
    Tag,
    /// A borrowed input: a record of its `content`, which can only be copied, and its `len`.
    Borrowed(Slice),
    /// A part of such an input: a record of its `content`, the `start` and the `len` of the part, and the length `after` it.
    Part(Slice),
    /// A Rust type whose values a standalone machine owns. They can only be moved.
    Owned,
    /// A type parameter of such a machine, whose values are like those.
    Parameter,
}

/// A borrowed type.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Slice {
    /// `&[u8]`
    Bytes,
    /// `&str`
    Text,
}

impl TypeOrigin {
    /// The name of the field that tells the variant.
    pub const TAG: &'static str = "variant";
    /// The suffix that makes the name of the type of that field from the name of the enum.
    pub const TAG_SUFFIX: &'static str = "Variant";
}

impl System {
    /// Returns the origin of a declared type.
    #[must_use]
    pub fn origin(&self, ty: &Type) -> Option<&TypeOrigin> {
        if let Type::Named(id) = ty { Some(&self.type_def(*id).origin) } else { None }
    }

    /// Returns true for a type whose values can only be moved.
    #[must_use]
    pub fn is_owned(&self, ty: &Type) -> bool {
        matches!(self.origin(ty), Some(TypeOrigin::Owned | TypeOrigin::Parameter))
    }

    /// Returns the Rust type of a borrowed input, or of a part of one.
    #[must_use]
    pub fn slice(&self, ty: &Type) -> Option<Slice> {
        if let Some(TypeOrigin::Borrowed(slice) | TypeOrigin::Part(slice)) = self.origin(ty) {
            Some(*slice)
        } else {
            None
        }
    }

    /// Returns the value with the least content: zero, empty, or absent wherever the type allows that.
    #[must_use]
    pub fn simplest_constant(&self, ty: &Type) -> Literal {
        self.simplest_within(ty, self.types.len())
    }

    /// Does the same with at most some `levels` of records, so that it ends for a type that wrongly contains itself.
    fn simplest_within(&self, ty: &Type, levels: usize) -> Literal {
        let id = match ty {
            Type::Bool => return Literal::Bool(false),
            Type::Int => return Literal::Int(0),
            Type::String => return Literal::Text(String::new()),
            Type::Timestamp => return Literal::Timestamp("1970-01-01T00:00:00Z".to_owned()),
            Type::Json => return Literal::Json("null".to_owned()),
            Type::List(_) | Type::Set(_) => return Literal::List(Vec::new()),
            Type::Ref(entity) => return self.simplest_within(self.identity(*entity), levels),
            Type::Named(id) => *id,
        };
        let def = self.type_def(id);
        let newtype = |inner| Literal::Newtype(id, Box::new(inner));
        match (&def.kind, &def.rust) {
            (TypeKind::Enum(_), _) => Literal::Variant(id, 0),
            (TypeKind::External(_), rust) => {
                Literal::Json(rust.as_ref().map_or("null", |rust| &rust.examples[0]).to_owned())
            }
            (TypeKind::Newtype(..), Some(rust)) => newtype(Literal::Text(rust.fitted_text(""))),
            (TypeKind::Newtype(_, Limit::Length(length)), _) => newtype(Literal::Text(length.fitted(""))),
            (TypeKind::Newtype(_, Limit::Range(range) | Limit::Duration(range)), _) => {
                newtype(Literal::Int(range.nearest(0)))
            }
            (TypeKind::Newtype(base, Limit::None), _) => newtype(self.simplest_within(base, levels)),
            (TypeKind::Record(fields), _) => {
                let value = |field: &Field| {
                    if field.optional || levels == 0 { None } else { Some(self.simplest_within(&field.ty, levels - 1)) }
                };
                Literal::Record(id, fields.iter().map(value).collect())
            }
        }
    }
}

/// The fields of a variant.
#[derive(Clone, Debug)]
pub struct VariantData {
    /// The index of the first in the record.
    pub first: usize,
    /// Their names, which are `0`, `1` and so on in parentheses.
    pub names: Vec<Name>,
}

impl VariantData {
    /// Returns the name that a field of a variant has in the record.
    #[must_use]
    pub fn field_name(variant: &Name, field: &Name) -> Name {
        Name { text: format!("{variant}.{field}"), at: field.at }
    }

    /// Their indices in the record.
    #[must_use]
    pub fn indices(&self) -> Range<usize> {
        self.first..self.first + self.names.len()
    }

    /// Returns true if they are written in parentheses.
    #[must_use]
    pub fn is_tuple(&self) -> bool {
        self.names.first().is_some_and(|name| name.text == "0")
    }
}

/// A variant of an enum with data, as its author wrote it.
#[derive(Clone, Debug)]
pub struct Variant {
    /// The name.
    pub name: Name,
    /// The documentation comment.
    pub docs: String,
    /// The fields, with their own names.
    pub fields: Vec<Field>,
    /// Their indices in the record.
    pub indices: Range<usize>,
}

impl Variant {
    /// Returns true if the fields are written in parentheses.
    #[must_use]
    pub fn is_tuple(&self) -> bool {
        self.fields.first().is_some_and(|field| field.name.text == "0")
    }

    /// The field of `Crc(u32)`, which is all of its data on the wire. An optional one is not, since `null` is no value.
    #[must_use]
    pub fn only_field(&self) -> Option<&Field> {
        match &self.fields[..] {
            [field] if self.is_tuple() && !field.optional => Some(field),
            _ => None,
        }
    }

    /// Formats it with a text for each field.
    #[must_use]
    pub fn written(&self, parts: &[String]) -> String {
        let named =
            || self.fields.iter().zip(parts).map(|(field, part)| format!("{}: {part}", field.name)).collect::<Vec<_>>();
        match parts {
            [] => self.name.text.clone(),
            _ if self.is_tuple() => format!("{}({})", self.name, parts.join(", ")),
            _ => format!("{} {{ {} }}", self.name, named().join(", ")),
        }
    }
}

impl System {
    /// Lists the types that have a declaration of their own, unlike arrays and the tags of enums with data.
    pub fn named_types(&self) -> impl Iterator<Item = (Type, &TypeDef)> {
        let all = self.types.iter().enumerate().map(|(index, def)| (Type::Named(TypeId(index)), def));
        all.filter(|(_, def)| !matches!(def.origin, TypeOrigin::Array | TypeOrigin::Tag))
    }

    /// Returns true for an array and for an enum with data.
    #[must_use]
    pub fn is_composite(&self, ty: &Type) -> bool {
        matches!(self.origin(ty), Some(TypeOrigin::Array | TypeOrigin::Enum(_)))
    }

    /// Returns the first array or enum with data that a value of a type can contain, or that it is.
    #[must_use]
    pub fn composite_within<'a>(&'a self, ty: &'a Type) -> Option<&'a Name> {
        self.contained_types(ty).into_iter().find_map(|ty| match ty {
            Type::Named(id) if self.is_composite(ty) => Some(&self.type_def(*id).name),
            _ => None,
        })
    }

    /// Returns the type of the elements of an array, and their number.
    #[must_use]
    pub fn array(&self, ty: &Type) -> Option<(&Type, usize)> {
        let (Type::Named(id), Some(TypeOrigin::Array)) = (ty, self.origin(ty)) else { return None };
        let TypeKind::Record(fields) = &self.type_def(*id).kind else { return None };
        Some((&fields.first()?.ty, fields.len()))
    }

    /// Returns the variants of an enum with data.
    #[must_use]
    pub fn variants(&self, ty: &Type) -> Option<Vec<Variant>> {
        let (Some(TypeOrigin::Enum(data)), Some(TypeKind::Record(fields))) =
            (self.origin(ty), self.underlying_kind(ty))
        else {
            return None;
        };
        let Some(TypeKind::Enum(tags)) = self.underlying_kind(&fields.first()?.ty) else { return None };
        let variant = |(index, (name, docs)): (usize, &(Name, String))| {
            // In the union of two versions, the variants that only the old one has come last. They have no data.
            let (indices, names) = data.get(index).map_or((0..0, &[][..]), |own| (own.indices(), &own.names));
            let own = fields.get(indices.clone())?.iter().zip(names).map(|(field, name)| {
                let wire = field.wire.split_once('.').map_or(field.wire.as_str(), |(_, own)| own).to_owned();
                Field { name: name.clone(), wire, ..field.clone() }
            });
            Some(Variant { name: name.clone(), docs: docs.clone(), fields: own.collect(), indices })
        };
        tags.iter().enumerate().map(variant).collect()
    }
}
