//! Replaces the rows and the values that an expression reads.
//!
//! A *path* such as `self.address.city` starts at a *root*, here `self`. A root can contain a path: the root of
//! `Room[self.room].beds` is `Room[self.room]`, whose key has the root `self`.
//!
//! Substituting `input.to` for `self.address` turns `self.address.city` into `input.to.city`. Substituting
//! `input.n + 1` for `self.room` works in `self.room > 0`, but fails in `Room[self.room]`, whose key must stay a path.

use super::terms::try_map_children;
use selvedge_spec::ir::{Expr, ListQuery, Path, Root};

/// Lets a function edit each root, those in the keys of other roots first.
pub(super) fn with_roots(expr: &Expr, edit: &mut dyn FnMut(&mut Root)) -> Expr {
    let mut result = expr.map_children(|child, _| with_roots(child, edit));
    match &mut result {
        Expr::In(root, _) | Expr::Exists(root, _) => edit_root(root, edit),
        other => own_paths(other).into_iter().for_each(|path| edit_root(&mut path.root, edit)),
    }
    result
}

fn edit_root(root: &mut Root, edit: &mut dyn FnMut(&mut Root)) {
    if let Root::Other(lookup) = root {
        edit_root(&mut lookup.key.root, edit);
    }
    edit(root);
}

/// Replaces one root by another.
pub(super) fn renamed(expr: &Expr, old: &Root, new: &Root) -> Expr {
    with_roots(expr, &mut |root| {
        if root == old {
            *root = new.clone();
        }
    })
}

/// Lists the roots of an expression, with repeats.
pub(super) fn roots_in(expr: &Expr) -> Vec<Root> {
    let mut roots = Vec::new();
    with_roots(expr, &mut |root| roots.push(root.clone()));
    roots
}

/// The replacement of some paths by values.
#[derive(Default)]
pub(super) struct Substitution {
    /// An earlier entry takes precedence.
    entries: Vec<Replacement>,
}

/// The replacement of a path, which also applies to the paths that continue it.
struct Replacement {
    path: Path,
    /// `None` for a value that no expression has.
    value: Option<Expr>,
}

impl Substitution {
    /// Adds the replacement of a path by a value, unless it has one.
    pub(super) fn insert(&mut self, path: Path, value: Expr) {
        self.entries.push(Replacement { path, value: Some(value) });
    }

    /// Adds a path whose value has no expression, so that [`Self::apply`] fails for all that reads it.
    pub(super) fn insert_unknown(&mut self, path: Path) {
        self.entries.push(Replacement { path, value: None });
    }

    pub(super) fn replaces(&self, path: &Path) -> bool {
        self.entry_for(path).is_some()
    }

    fn entry_for(&self, path: &Path) -> Option<&Replacement> {
        self.entries.iter().find(|entry| entry.path.root == path.root && path.steps.starts_with(&entry.path.steps))
    }

    /// Replaces all paths at once. Returns `None` if a value is unknown, or is computed where only a path can stand.
    pub(super) fn apply(&self, expr: &Expr) -> Option<Expr> {
        if let Expr::Path(path) = expr
            && let Some(entry) = self.entry_for(path)
        {
            return entry.value_of(path);
        }

        let mut result = try_map_children(expr, &|child| self.apply(child))?;
        if let Expr::In(root, _) | Expr::Exists(root, _) = &mut result {
            *root = self.apply_to_root(root)?;
        }
        for path in own_paths(&mut result) {
            *path = self.apply_to_path(path)?;
        }
        Some(result)
    }

    /// Replaces a path that has to stay a path.
    fn apply_to_path(&self, path: &Path) -> Option<Path> {
        let Some(entry) = self.entry_for(path) else {
            return Some(Path { root: self.apply_to_root(&path.root)?, steps: path.steps.clone() });
        };
        if let Expr::Path(replaced) = entry.value_of(path)? { Some(replaced) } else { None }
    }

    fn apply_to_root(&self, root: &Root) -> Option<Root> {
        let mut root = root.clone();
        if let Root::Other(lookup) = &mut root {
            lookup.key = self.apply_to_path(&lookup.key)?;
        }
        Some(root)
    }
}

impl Replacement {
    /// Returns the value for the replaced path, or for one that continues it into a record.
    fn value_of(&self, path: &Path) -> Option<Expr> {
        let further_steps = &path.steps[self.path.steps.len()..];
        match self.value.as_ref()? {
            value if further_steps.is_empty() => Some(value.clone()),
            Expr::Path(record) => Some(Expr::Path(record.extended(further_steps))),
            _ => None,
        }
    }
}

/// Lists the paths that an expression has besides its children.
fn own_paths(expr: &mut Expr) -> Vec<&mut Path> {
    match expr {
        Expr::Path(path) | Expr::Is(path, _) | Expr::Sum(path, _) | Expr::Unique(path, _) => vec![path],
        Expr::Elements(elements) => match &mut elements.query {
            ListQuery::Sum(summand) => vec![&mut elements.list, summand],
            ListQuery::All | ListQuery::Some | ListQuery::First | ListQuery::Count => vec![&mut elements.list],
        },
        _ => Vec::new(),
    }
}
