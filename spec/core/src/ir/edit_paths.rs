//! Edits of expressions in place.

#![deny(clippy::wildcard_enum_match_arm)]

use super::{Binder, Effect, Expr, ListQuery, Outcome, Path, Root, Target, ValueExpr};

/// A function that edits a path. The paths in the keys of its root have been edited before.
pub(super) type EditPath<'f> = dyn FnMut(&mut Path) + 'f;

impl Root {
    fn edit_paths(&mut self, edit: &mut EditPath<'_>) {
        match self {
            Self::Other(lookup) => lookup.key.edit_paths(edit),
            Self::Key(_, key) => key.edit_paths(edit),
            Self::Input | Self::Row | Self::Before | Self::After | Self::Basis | Self::Bound(_) | Self::Element(_) => {}
        }
    }
}

impl Path {
    fn edit_paths(&mut self, edit: &mut EditPath<'_>) {
        self.root.edit_paths(edit);
        edit(self);
    }
}

impl Expr {
    pub(super) fn edit_paths(&mut self, edit: &mut EditPath<'_>) {
        match self {
            Self::Literal(_) | Self::Gone | Self::Position(_) => {}
            Self::Path(path) | Self::Is(path, _) => path.edit_paths(edit),
            Self::In(root, _) | Self::Exists(root, _) => root.edit_paths(edit),
            Self::Sum(path, rows) | Self::Unique(path, rows) => {
                path.edit_paths(edit);
                rows.condition.edit_paths(edit);
            }
            Self::Elements(elements) => {
                if let ListQuery::Sum(path) = &mut elements.query {
                    path.edit_paths(edit);
                }
                elements.list.edit_paths(edit);
                elements.condition.edit_paths(edit);
            }
            // These have no paths of their own.
            Self::Compare(..)
            | Self::Implies(..)
            | Self::Arithmetic(..)
            | Self::Not(_)
            | Self::Quantified { .. }
            | Self::Convert(..)
            | Self::All(_)
            | Self::Any(_)
            | Self::Time(_)
            | Self::Record(..)
            | Self::Count(_) => {
                *self = self.map_children(|child, _| {
                    let mut child = child.clone();
                    child.edit_paths(edit);
                    child
                });
            }
        }
    }
}

impl ValueExpr {
    fn edit_leaves(&mut self, edit: &mut dyn FnMut(&mut Self)) {
        match self {
            Self::Record(_, fields) => fields.iter_mut().for_each(|field| field.edit_leaves(edit)),
            Self::List(list, edits) => {
                list.edit_leaves(edit);
                edits.iter_mut().for_each(|(_, element)| element.edit_leaves(edit));
            }
            Self::Retained(retained) => retained.parts.iter_mut().for_each(|part| part.edit_leaves(edit)),
            Self::If(choice) => {
                for part in [&mut choice.test, &mut choice.then, &mut choice.otherwise] {
                    part.edit_leaves(edit);
                }
            }
            Self::Literal(_) | Self::Path(_) | Self::Number(_) | Self::Absent => edit(self),
        }
    }

    fn edit_paths(&mut self, edit: &mut EditPath<'_>) {
        self.edit_leaves(&mut |leaf| match leaf {
            Self::Path(path) => path.edit_paths(edit),
            Self::Number(number) => number.edit_paths(edit),
            Self::Literal(_) | Self::Record(..) | Self::Absent | Self::List(..) | Self::If(_) | Self::Retained(_) => {}
        });
    }

    /// Returns the value that means the same inside the scope of one more row, which has this depth.
    pub(super) fn inside(&self, depth: usize) -> Self {
        let mut inner = self.clone();
        inner.edit_leaves(&mut |leaf| match leaf {
            Self::Path(path) => Binder::Row(depth).shift_root(&mut path.root),
            Self::Number(number) => **number = Binder::Row(depth).expr(number),
            Self::Literal(_) | Self::Record(..) | Self::Absent | Self::List(..) | Self::If(_) | Self::Retained(_) => {}
        });
        inner
    }
}

impl Outcome {
    pub(super) fn edit_paths(&mut self, edit: &mut EditPath<'_>) {
        let mut values: Vec<&mut ValueExpr> = self.sets.iter_mut().map(|set| &mut set.value).collect();
        values.extend(self.emits.iter_mut().flat_map(|emission| &mut emission.payload));
        if let Effect::Reject { payload, .. } = &mut self.effect {
            values.extend(payload);
        }
        for also in &mut self.also {
            match &mut also.target {
                Target::One(lookup) => lookup.key.edit_paths(edit),
                Target::Each { condition, .. } => condition.edit_paths(edit),
            }
            values.extend(also.sets.iter_mut().map(|set| &mut set.value));
            values.extend(also.emits.iter_mut().flat_map(|emission| &mut emission.payload));
        }
        values.into_iter().for_each(|value| value.edit_paths(edit));
        self.guard.iter_mut().for_each(|guard| guard.edit_paths(edit));
    }
}
