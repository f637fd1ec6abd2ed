//! Finds the row or the value that a path names in a scope, and names the path in errors.

use super::Scope;
use crate::interpret::{EvalError, Input, Row, Value};
use crate::ir::{EntityId, Lookup, Path, Root, Slot, Step, Type, TypeKind};
use std::borrow::Cow;

impl<'a> Scope<'a> {
    /// Reads a path whose value must be present.
    pub(in crate::interpret) fn present(&self, path: &Path) -> Result<Cow<'a, Value>, EvalError> {
        match self.stored(path) {
            Some(value) => Ok(Cow::Borrowed(value)),
            None => self.find(path)?.ok_or_else(|| self.absent(&path.root, &path.steps)),
        }
    }

    /// A shortcut for the usual paths: an input, or a field of a row in scope. After `None`, [`Self::find`] must decide.
    #[inline(always)]
    #[expect(clippy::inline_always, reason = "a call costs more than its body")]
    pub(super) fn stored(&self, path: &Path) -> Option<&'a Value> {
        match (&path.root, &path.steps[..]) {
            (Root::Input, [Step::Input(index)]) => self.input?.1.0[*index].as_ref(),
            (Root::Row, [Step::Slot(Slot::Field(id))]) => self.row?.fields[id.0].as_ref(),
            (Root::Bound(depth), [Step::Slot(Slot::Field(id))]) => self.bound.get(*depth)?.1.fields[id.0].as_ref(),
            _ => None,
        }
    }

    /// Reads a path. The last value can be absent; the values before it must be present.
    ///
    /// # Errors
    /// Returns an error if a row or a record on the way is absent.
    pub fn find(&self, path: &Path) -> Result<Option<Cow<'a, Value>>, EvalError> {
        let mut value = match (&path.root, path.steps.first()) {
            (Root::Input, Some(Step::Input(index))) => self.input()?.0[*index].as_ref().map(Cow::Borrowed),
            (Root::Element(depth), _) => self.elements.get(*depth).map(|(_, element)| Cow::Borrowed(*element)),
            (Root::Key(_, key), _) => self.key(key)?.map(Cow::Owned),
            (root, Some(Step::Slot(slot))) => self.existing_row(root)?.slot(*slot),
            _ => return Err(EvalError::new("a path that leads nowhere")),
        };
        for (index, step) in path.steps.iter().enumerate().skip(1) {
            value = match (value, step) {
                (Some(Cow::Borrowed(Value::Record(fields))), Step::Field(index)) => {
                    fields[*index].as_ref().map(Cow::Borrowed)
                }
                (None, _) => return Err(self.absent(&path.root, &path.steps[..index])),
                _ => {
                    return Err(EvalError::new(format!(
                        "`{}` reads a field of no record",
                        self.describe(&path.root, &path.steps)
                    )));
                }
            };
        }
        Ok(value)
    }

    fn input(&self) -> Result<&'a Input, EvalError> {
        self.input.map(|(_, input)| input).ok_or_else(|| EvalError::new("`input` is read outside a command"))
    }

    /// The row at which a path starts. It must exist.
    fn existing_row(&self, root: &Root) -> Result<&'a Row, EvalError> {
        let missing = || EvalError::new(format!("`{}` is read, and there is no such row", self.describe_root(root)));
        let (_, row) = self.row_at(root)?.ok_or_else(missing)?;
        Ok(row)
    }

    /// The row at which a path starts, and its entity.
    ///
    /// # Errors
    /// Returns an error if the key of another row is absent.
    pub(super) fn row_at(&self, root: &Root) -> Result<Option<(EntityId, &'a Row)>, EvalError> {
        Ok(match root {
            Root::Input | Root::Key(..) | Root::Element(_) => None,
            Root::Row => self.entity.zip(self.row),
            Root::Before => self.entity.zip(self.before),
            Root::After => self.entity.zip(self.after),
            Root::Basis => self.entity.zip(self.basis),
            Root::Bound(depth) => self.bound.get(*depth).copied(),
            Root::Other(lookup) => {
                let key = match (&lookup.key.root, self.find(&lookup.key)?) {
                    (_, Some(key)) => key,
                    (Root::Key(..), None) => return Ok(None),
                    _ => return Err(self.absent(&lookup.key.root, &lookup.key.steps)),
                };
                Some(lookup.entity).zip(self.world.row(lookup.entity, &key))
            }
        })
    }

    /// The key of another row.
    ///
    /// # Errors
    /// Returns an error if the key is absent.
    pub(in crate::interpret) fn lookup_key(&self, lookup: &Lookup) -> Result<Cow<'a, Value>, EvalError> {
        self.present(&lookup.key)
    }

    fn absent(&self, root: &Root, steps: &[Step]) -> EvalError {
        EvalError::new(format!("`{}` is absent", self.describe(root, steps)))
    }

    /// Formats a path for an error message.
    fn describe(&self, root: &Root, steps: &[Step]) -> String {
        let mut words = self.describe_root(root);
        let mut ty = None;
        for step in steps {
            let (name, next) = self.describe_step(root, *step, ty.as_ref());
            words = format!("{words}.{name}");
            ty = next;
        }
        words
    }

    fn describe_step(&self, root: &Root, step: Step, ty: Option<&Type>) -> (String, Option<Type>) {
        let field = match (step, ty.map(|ty| self.system.underlying_type(ty))) {
            (Step::Input(index), _) => self.input.map(|(fields, _)| &fields[index]),
            (Step::Slot(Slot::State), _) => return ("state".to_owned(), None),
            (Step::Slot(slot), _) => self.entity_at(root).map(|entity| match slot {
                Slot::Field(id) => self.system.entity(entity).field(id),
                _ => &self.system.entity(entity).key,
            }),
            (Step::Field(index), Some(Type::Named(id))) => match &self.system.type_def(*id).kind {
                TypeKind::Record(fields) => Some(&fields[index]),
                _ => None,
            },
            (Step::Field(_) | Step::Element, _) => None,
        };
        field.map_or_else(|| ("?".to_owned(), None), |field| (field.name.text.clone(), Some(field.ty.clone())))
    }

    fn entity_at(&self, root: &Root) -> Option<EntityId> {
        match root {
            Root::Input | Root::Element(_) => None,
            Root::Row | Root::Before | Root::After | Root::Basis => self.entity,
            Root::Bound(depth) => self.bound.get(*depth).map(|(entity, _)| *entity),
            Root::Other(lookup) => Some(lookup.entity),
            Root::Key(entity, _) => Some(*entity),
        }
    }

    fn describe_root(&self, root: &Root) -> String {
        match root {
            Root::Input => "input".to_owned(),
            Root::Row => "self".to_owned(),
            Root::Before => "before".to_owned(),
            Root::After => "after".to_owned(),
            Root::Basis => "basis".to_owned(),
            Root::Element(depth) => format!("element {depth}"),
            Root::Bound(depth) => format!("row {depth}"),
            Root::Key(entity, _) => format!("key of {}", self.system.entity(*entity).name),
            Root::Other(lookup) => {
                let key = self.describe(&lookup.key.root, &lookup.key.steps);
                format!("{}[{key}]", self.system.entity(lookup.entity).name)
            }
        }
    }
}
