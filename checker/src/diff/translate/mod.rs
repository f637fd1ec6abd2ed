//! Writes the conditions of either declaration in normal form, with the ids of the old one.
//!
//! Entities and variants are matched by their names, and states and fields by their names on the wire. Names of types and
//! the order of declarations play no part. The result describes what the source does with rows and inputs that the old
//! declaration can encode.
//!
//! If the new declaration adds the state `Held`, and an optional input `coupon` that clients choose:
//!
//! ```text
//! in {Open, Held}         becomes   in Open, because no old row is held
//! input.coupon is some    becomes   false, because no old client sends it
//! ```
//!
//! A condition that reads a new stored field has no translation, and gives a [`Gap`].

mod places;

use super::Versions;
use super::logic::{FALSE, all, any, compare, compute, constant, has_value, not, some_row};
use super::type_likeness::{Likeness, are_alike};
use selvedge_spec::internal::PathRoots;
use selvedge_spec::ir::{
    Command, Comparison, Elements, EntityId, Expr, ListQuery, Literal, Lookup, Path, Root, Rows, StateId, System, Type,
    TypeKind,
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
    /// The command in the old declaration and in the source.
    command: Option<(&'a Command, &'a Command)>,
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
        let namesake = self.versions.old.commands.iter().find(|old| old.name.text == command.name.text);
        let on_same_row = namesake.filter(|old| old.entity == entity && key(old).wire == key(command).wire);
        let old = on_same_row.ok_or_else(|| Gap::Unknown(format!("the row that `{}` addresses", command.name)))?;
        Ok(Self { command: Some((old, command)), ..self })
    }

    /// Brings the row of a further quantifier into scope.
    pub(super) fn bind(&self, entity: EntityId) -> Self {
        Self { roots: self.roots.bind(entity), ..self.clone() }
    }

    /// Translates the id of an entity of the source.
    pub(super) fn entity(&self, id: EntityId) -> Result<EntityId, Gap> {
        let name = &self.source.entity(id).name;
        super::observe::entity_named(self.versions.old, name.as_str())
            .ok_or_else(|| Gap::Unknown(format!("the entity `{name}`")))
    }

    pub(super) fn state(&self, entity: EntityId, id: StateId) -> Result<StateId, Gap> {
        let name = &self.source.entity(entity).state(id).wire;
        let states = &self.versions.old.entity(self.entity(entity)?).states;
        let index = states.iter().position(|state| state.wire == *name);
        index.map(StateId).ok_or_else(|| Gap::Unknown(format!("the state `{name}`")))
    }

    pub(super) fn condition(&self, condition: &Expr) -> Result<Expr, Gap> {
        let each = |parts: &[Expr]| parts.iter().map(|part| self.condition(part)).collect::<Result<Vec<_>, _>>();
        Ok(match condition {
            Expr::Not(inner) => not(self.condition(inner)?),
            Expr::All(parts) => all(each(parts)?),
            Expr::Any(parts) => any(each(parts)?),
            Expr::Implies(premise, conclusion) => any([not(self.condition(premise)?), self.condition(conclusion)?]),
            Expr::Is(path, some) => match self.path(path) {
                Ok(TranslatedPath { path, optional: true, .. }) => has_value(Expr::Is(path, true), *some),
                Ok(_) => constant(*some),
                Err(Gap::NotSent) => constant(!some),
                Err(gap) => return Err(gap),
            },
            atom => match self.operand(atom) {
                // A test for presence keeps the atom from being evaluated, so any constant will do.
                Err(Gap::NotSent) => FALSE,
                translated => translated?,
            },
        })
    }

    /// Translates an atom or a number.
    pub(super) fn operand(&self, operand: &Expr) -> Result<Expr, Gap> {
        Ok(match operand {
            Expr::Literal(literal) => Expr::Literal(base(literal).clone()),
            Expr::Path(path) => Expr::Path(self.value_at(path)?.path),
            Expr::Convert(_, inner) => self.operand(inner)?,
            Expr::Arithmetic(operator, left, right) => compute(*operator, self.operand(left)?, self.operand(right)?),
            Expr::Compare(comparison, left, right) => self.comparison(*comparison, left, right)?,
            Expr::In(root, states) => {
                let (root, entity) = self.root(root)?;
                // No row that the old declaration encodes is in a state that it lacks.
                Expr::In(root, states.iter().filter_map(|state| self.state(entity, *state).ok()).collect())
            }
            Expr::Exists(root, exists) => has_value(Expr::Exists(self.root(root)?.0, true), *exists),
            Expr::Gone => Expr::Gone,
            // A record occurs only as a key, and `Self::key` translates that, because it knows the old type.
            Expr::Record(id, _) => return Err(self.other_type(&Type::Named(*id))),
            Expr::Time(time) => {
                // `map_operands` cannot fail, so a gap is set aside. `FALSE` fills its place, and is never returned.
                let mut gap = None;
                let time = time.map_operands(|part| {
                    self.operand(part).unwrap_or_else(|found| {
                        gap = Some(found);
                        FALSE
                    })
                });
                gap.map_or(Ok(Expr::Time(time)), Err)?
            }
            Expr::Quantified { all, entity, body } => {
                // The normal form has only `some`: `all x: p` is `!(some x: !p)`.
                let body = has_value(self.bind(*entity).condition(body)?, !all);
                has_value(some_row(self.entity(*entity)?, body), !all)
            }
            Expr::Count(rows) => Expr::Count(self.rows(rows)?),
            Expr::Sum(path, rows) => Expr::Sum(self.bind(rows.entity).value_at(path)?.path, self.rows(rows)?),
            Expr::Unique(path, rows) => Expr::Unique(self.bind(rows.entity).value_at(path)?.path, self.rows(rows)?),
            Expr::Elements(elements) => self.over_elements(elements)?,
            Expr::Not(_) | Expr::All(_) | Expr::Any(_) | Expr::Implies(..) | Expr::Is(..) => self.condition(operand)?,
        })
    }

    fn rows(&self, Rows { entity, condition }: &Rows) -> Result<Rows, Gap> {
        Ok(Rows { entity: self.entity(*entity)?, condition: Box::new(self.bind(*entity).condition(condition)?) })
    }

    fn comparison(&self, comparison: Comparison, left: &Expr, right: &Expr) -> Result<Expr, Gap> {
        Ok(match (left, right) {
            (Expr::Literal(_), Expr::Path(_)) => self.comparison(comparison.mirrored(), right, left)?,
            (Expr::Path(path), Expr::Literal(literal)) => {
                let translated = self.value_at(path)?;
                match self.literal(literal, translated.types.old) {
                    Ok(literal) => compare(comparison, Expr::Path(translated.path), Expr::Literal(literal)),
                    // No old value equals a variant that the old enum lacks.
                    Err(_) => constant(comparison == Comparison::Ne),
                }
            }
            (Expr::Path(left), Expr::Path(right)) => {
                let left = self.value_at(left)?;
                let right = self.value_for(right, left.types.old)?;
                compare(comparison, Expr::Path(left.path), Expr::Path(right.path))
            }
            _ => compare(comparison, self.operand(left)?, self.operand(right)?),
        })
    }

    fn over_elements(&self, Elements { query, list, condition }: &Elements) -> Result<Expr, Gap> {
        let list = self.value_at(list)?;
        // The length of a text is written as a count of its elements, but a text has no type of items.
        if [self.versions.old.underlying_type(list.types.old), self.source.underlying_type(list.types.source)]
            == [&Type::String; 2]
        {
            return Ok(Elements::length(list.path).into());
        }

        let item = self.item_types(list.types)?;
        let mut inner = self.clone();
        inner.elements.push(item);
        let condition = inner.condition(condition)?;
        let over = |query, condition| Expr::from(Elements { query, list: list.path.clone(), condition });
        Ok(match query {
            ListQuery::All => not(over(ListQuery::Some, not(condition))),
            ListQuery::Sum(summand) => over(ListQuery::Sum(inner.value_at(summand)?.path), condition),
            ListQuery::First => {
                // The first element of a set depends on the order of variants.
                self.require(item, Likeness::Layout)?;
                over(ListQuery::First, condition)
            }
            ListQuery::Some | ListQuery::Count => over(query.clone(), condition),
        })
    }

    pub(super) fn item_types(&self, list: Types<'a>) -> Result<Types<'a>, Gap> {
        match (self.versions.old.underlying_type(list.old), self.source.underlying_type(list.source)) {
            (Type::List(old), Type::List(source)) | (Type::Set(old), Type::Set(source)) => Ok(Types { old, source }),
            _ => Err(self.other_type(list.source)),
        }
    }

    /// Translates a constant that stands for a value of an old type.
    pub(super) fn literal(&self, literal: &Literal, old: &Type) -> Result<Literal, Gap> {
        let Literal::Variant(id, index) = base(literal) else { return Ok(base(literal).clone()) };
        let system = self.versions.old;
        if let (Type::Named(old_id), Some(TypeKind::Enum(old_variants)), TypeKind::Enum(variants)) =
            (system.underlying_type(old), system.underlying_kind(old), &self.source.type_def(*id).kind)
            && let Some(index) = old_variants.iter().position(|(name, _)| name.text == variants[*index].0.text)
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
            Expr::Path(path) => Expr::Path(self.value_for(path, old)?.path),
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
        Ok(Lookup { entity, key: self.value_for(key, self.versions.old.identity(entity))?.path })
    }

    /// Translates a path whose value is compared with, or written to, a place of an old type.
    pub(super) fn value_for(&self, path: &Path, old: &Type) -> Result<TranslatedPath<'a>, Gap> {
        let translated = self.value_at(path)?;
        let system = self.versions.old;
        let is_alike = are_alike((system, translated.types.old), (system, old), Likeness::Layout);
        if is_alike { Ok(translated) } else { Err(self.other_type(translated.types.source)) }
    }

    /// Translates a path whose value is read.
    fn value_at(&self, path: &Path) -> Result<TranslatedPath<'a>, Gap> {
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

/// Unwraps the constant of a newtype.
fn base(literal: &Literal) -> &Literal {
    if let Literal::Newtype(_, inner) = literal { base(inner) } else { literal }
}
