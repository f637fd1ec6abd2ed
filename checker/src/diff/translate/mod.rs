//! Writes the conditions of either declaration in normal form, with the ids of the old one.
//!
//! The *source* is the declaration that a condition comes from, which may be the old one itself.
//!
//! Each item becomes its [namesake](crate::pairing). Names of types and the order of declarations play no part. The
//! result describes what the source does with rows and inputs that the old declaration can encode.
//!
//! This file has the scope, and translates names, constants and keys. `places` translates paths, and `conditions` whole
//! expressions.
//!
//! Two types can agree to two degrees ([`Likeness`]). The enums `{ Low, High }` and `{ High, Low }` have one *meaning*,
//! because JSON has the names of variants. They differ in *layout*, because `Low` has another index. The use of a path
//! decides how much its translation demands:
//!
//! | use of the path | method | demands |
//! |---|---|---|
//! | a test for presence | `path` | nothing of its type |
//! | its value is read | `read_value` | the same meaning in the source as in the old declaration |
//! | its value is compared with another place, or written to one | `read_value_as` | also the layout of that place |

mod conditions;
mod places;

use super::Versions;
use super::type_likeness::{Likeness, are_alike};
use crate::pairing::{Named, entity_in};
use selvedge_spec::ir::{
    Command, EntityId, Expr, Literal, Lookup, Path, PathRoots, Root, StateId, System, Type, TypeKind,
};

/// The reason why something has no translation.
pub(super) enum Gap {
    /// It is an optional input that clients choose and the old declaration lacks, so old clients leave it absent.
    NotSent,
    /// The old declaration lacks it, or has it in another form. The text names it.
    Unknown(String),
}

impl Gap {
    pub(super) fn cause(&self) -> String {
        let thing = if let Self::Unknown(thing) = self { thing } else { "an input" };
        format!("the new declaration uses {thing}, which the old one lacks or declares differently")
    }
}

/// A type in the old declaration, and the type at the same place in the source.
#[derive(Clone, Copy)]
pub(super) struct Types<'a> {
    pub(super) old: &'a Type,
    pub(super) source: &'a Type,
}

#[derive(Clone, Copy)]
struct CommandVersions<'a> {
    old: &'a Command,
    source: &'a Command,
}

/// A translated path.
pub(super) struct TranslatedPath<'a> {
    pub(super) path: Path,
    pub(super) types: Types<'a>,
    /// True if the old declaration lets the value at its end be absent.
    pub(super) optional: bool,
}

/// The translation from `source`, which is one of the two versions, with the names that are in scope.
#[derive(Clone)]
pub(super) struct Translator<'a> {
    pub(super) versions: Versions<'a>,
    pub(super) source: &'a System,
    /// The source's entities of the rows.
    roots: PathRoots,
    /// The command whose inputs are in scope.
    command: Option<CommandVersions<'a>>,
    /// The types of each element that a condition over a list binds, the outermost first.
    elements: Vec<Types<'a>>,
}

impl<'a> Translator<'a> {
    pub(super) fn new(versions: Versions<'a>, source: &'a System) -> Self {
        Self { versions, source, roots: PathRoots::new(None, None), command: None, elements: Vec::new() }
    }

    /// Brings a row of an entity of the source into scope, as `self`.
    pub(super) fn on(self, entity: EntityId) -> Self {
        Self { roots: PathRoots { entity, ..self.roots }, ..self }
    }

    /// Brings the input of a command into scope. Both declarations must address the same row with it.
    pub(super) fn in_command(self, command: &'a Command) -> Result<Self, Gap> {
        let entity = self.entity(command.entity)?;
        let key = |command: &'a Command| &command.inputs[command.key_input];
        let namesake = command.namesake_in(&self.versions.old.commands);
        let on_same_row = namesake.filter(|old| old.entity == entity && key(old).wire == key(command).wire);
        let old = on_same_row.ok_or_else(|| Gap::Unknown(format!("the row that `{}` addresses", command.name)))?;
        Ok(Self { command: Some(CommandVersions { old, source: command }), ..self })
    }

    /// Brings the row of a further quantifier into scope.
    pub(super) fn bind(&self, entity: EntityId) -> Self {
        Self { roots: self.roots.bind(entity), ..self.clone() }
    }

    /// Translates the id of an entity of the source.
    pub(super) fn entity(&self, id: EntityId) -> Result<EntityId, Gap> {
        let entity = self.source.entity(id);
        entity_in(self.versions.old, entity).ok_or_else(|| Gap::Unknown(format!("the entity `{}`", entity.name)))
    }

    pub(super) fn state(&self, entity: EntityId, id: StateId) -> Result<StateId, Gap> {
        let state = self.source.entity(entity).state(id);
        let index = state.position_in(&self.versions.old.entity(self.entity(entity)?).states);
        index.map(StateId).ok_or_else(|| Gap::Unknown(format!("the state `{}`", state.wire)))
    }

    pub(super) fn item_types(&self, list: Types<'a>) -> Result<Types<'a>, Gap> {
        match (self.versions.old.underlying_type(list.old), self.source.underlying_type(list.source)) {
            (Type::List(old), Type::List(source)) | (Type::Set(old), Type::Set(source)) => Ok(Types { old, source }),
            _ => Err(self.other_type(list.source)),
        }
    }

    /// Translates a constant that stands for a value of an old type.
    pub(super) fn literal(&self, literal: &Literal, old: &Type) -> Result<Literal, Gap> {
        let Literal::Variant(id, index) = literal.base() else { return Ok(literal.base().clone()) };
        let system = self.versions.old;
        if let (Type::Named(old_id), Some(TypeKind::Enum(old_variants)), TypeKind::Enum(variants)) =
            (system.underlying_type(old), system.underlying_kind(old), &self.source.type_def(*id).kind)
            && let Some(index) = variants[*index].position_in(old_variants)
        {
            return Ok(Literal::Variant(*old_id, index));
        }
        Err(self.other_type(&Type::Named(*id)))
    }

    /// Translates a root, and returns the source's entity of its row.
    fn root(&self, root: &Root) -> Result<(Root, EntityId), Gap> {
        Ok(match root {
            Root::Input | Root::Element(_) | Root::Row | Root::Before | Root::After | Root::Basis | Root::Bound(_) => {
                (root.clone(), self.roots.entity_of(root))
            }
            Root::Other(lookup) => (Root::Other(Box::new(self.lookup(lookup)?)), lookup.entity),
            Root::Key(entity, key) => {
                let old = self.entity(*entity)?;
                (Root::Key(old, Box::new(self.key(key, self.versions.old.identity(old))?)), *entity)
            }
        })
    }

    /// Translates a constant, computed or built key, or a field of one, that stands for a value of an old type.
    fn key(&self, key: &Expr, old: &Type) -> Result<Expr, Gap> {
        let system = self.versions.old;
        Ok(match key {
            Expr::Literal(literal) => Expr::Literal(self.literal(literal, old)?),
            Expr::Path(path) => Expr::Path(self.read_value_as(path, old)?.path),
            Expr::Record(id, values) => {
                let source = Type::Named(*id);
                let (Type::Named(old_id), Some(TypeKind::Record(fields))) =
                    (system.underlying_type(old), system.underlying_kind(old))
                else {
                    return Err(self.other_type(&source));
                };
                if !are_alike((system, old), (self.source, &source), Likeness::Layout) {
                    return Err(self.other_type(&source));
                }

                let each = fields.iter().zip(values);
                let values = each.map(|(field, value)| value.as_ref().map(|it| self.key(it, &field.ty)).transpose());
                Expr::Record(*old_id, values.collect::<Result<_, _>>()?)
            }
            number => self.operand(number)?,
        })
    }

    pub(super) fn lookup(&self, Lookup { entity, key }: &Lookup) -> Result<Lookup, Gap> {
        let entity = self.entity(*entity)?;
        Ok(Lookup { entity, key: self.read_value_as(key, self.versions.old.identity(entity))?.path })
    }

    /// Translates a path whose value is compared with, or written to, a place of an old type.
    pub(super) fn read_value_as(&self, path: &Path, old: &Type) -> Result<TranslatedPath<'a>, Gap> {
        let translated = self.read_value(path)?;
        let system = self.versions.old;
        let is_alike = are_alike((system, translated.types.old), (system, old), Likeness::Layout);
        if is_alike { Ok(translated) } else { Err(self.other_type(translated.types.source)) }
    }

    /// Translates a path whose value is read.
    fn read_value(&self, path: &Path) -> Result<TranslatedPath<'a>, Gap> {
        let translated = self.path(path)?;
        self.require(translated.types, Likeness::Meaning)?;
        Ok(translated)
    }

    /// Fails unless the two types agree to this degree.
    pub(super) fn require(&self, types: Types<'_>, likeness: Likeness) -> Result<(), Gap> {
        let is_alike = are_alike((self.versions.old, types.old), (self.source, types.source), likeness);
        if is_alike { Ok(()) } else { Err(self.other_type(types.source)) }
    }

    /// The gap for a type of the source that differs from the old type at its place.
    pub(super) fn other_type(&self, ty: &Type) -> Gap {
        Gap::Unknown(format!("the type `{}`", selvedge_spec::print::Printer::new(self.source).ty(ty)))
    }
}
