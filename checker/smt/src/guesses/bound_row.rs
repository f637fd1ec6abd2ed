//! The row of a quantifier, and the tests that a condition needs before it may read values through that row.
//!
//! A condition may read an optional field or another row only after *presence tests*. For example,
//! `Room[a.room].size > 0` needs `a.room is some` if that field is optional, and then `Room[a.room] is some`.
//!
//! Each test belongs to the quantifier whose variable it reads. Take
//! `all a in Node: all b in Node: a.x < Node[b.next + 1].x`, where `next` and `x` are optional:
//!
//! | row | its presence tests |
//! |---|---|
//! | `a` | `a.x is some` |
//! | `b` | `b.next is some`, `Node[b.next + 1] is some`, `Node[b.next + 1].x is some` |

use super::terms::{add_new, conjunction};
use selvedge_spec::ir::{EntityId, Expr, Path, Root, Rows, Slot, StateId, Step, System, TypeKind};
use std::collections::BTreeSet;

/// The way in which an expression uses the end of a path.
#[derive(Clone, Copy, PartialEq)]
enum PathUse {
    /// It reads the value, which must be present.
    Value,
    /// It only asks `is some` or `is none`.
    Presence,
}

/// The row that a quantifier binds. `depth` is the number of enclosing quantifiers.
#[derive(Clone, Copy)]
pub struct BoundRow<'s> {
    pub system: &'s System,
    pub entity: EntityId,
    pub depth: usize,
}

impl BoundRow<'_> {
    pub fn root(self) -> Root {
        Root::Bound(self.depth)
    }

    /// Lists the conjuncts that select a row: it is in one of the `states`, and satisfies the `conditions`. Each
    /// condition follows its presence tests. The presence tests of `read`, which the caller will evaluate for the row,
    /// come last.
    pub fn selection(self, states: &BTreeSet<StateId>, conditions: &[&Expr], read: Option<&Expr>) -> Vec<Expr> {
        let mut parts = Vec::new();
        if states.len() < self.system.entity(self.entity).states.len() {
            parts.push(Expr::In(self.root(), states.clone()));
        }
        for condition in conditions {
            self.require(condition, &mut parts);
            add_new(&mut parts, (*condition).clone());
        }
        read.into_iter().for_each(|read| self.require(read, &mut parts));
        parts
    }

    /// Returns the [selection](Self::selection) as the rows of a count, a sum or a `unique`.
    pub fn rows(self, states: &BTreeSet<StateId>, conditions: &[&Expr], read: Option<&Expr>) -> Rows {
        Rows { entity: self.entity, condition: conjunction(self.selection(states, conditions, read)).into() }
    }

    /// Adds the presence tests for everything that an expression reads through this row.
    pub(crate) fn require(self, expr: &Expr, tests: &mut Vec<Expr>) {
        expr.visit(&mut |part| match part {
            Expr::Path(path) | Expr::Sum(path, _) | Expr::Unique(path, _) => {
                self.require_path(path, PathUse::Value, tests);
            }
            Expr::Is(path, _) => self.require_path(path, PathUse::Presence, tests),
            Expr::In(Root::Other(lookup), _) | Expr::Exists(Root::Other(lookup), _) => {
                self.require_path(&lookup.key, PathUse::Value, tests);
            }
            Expr::Elements(elements) => self.require_path(&elements.list, PathUse::Value, tests),
            _ => {}
        });
    }

    /// Adds the presence tests for a path, in the order of evaluation: for the key of the row at its root, for that
    /// row, and for its fields.
    fn require_path(self, path: &Path, usage: PathUse, tests: &mut Vec<Expr>) {
        match &path.root {
            // A computed key, such as the `b.next + 1` in `Node[b.next + 1]`, is no row. Only its operands can be absent.
            Root::Key(_, key) => self.require(key, tests),
            Root::Other(lookup) => {
                self.require_path(&lookup.key, PathUse::Value, tests);
                if self.determines_key(&lookup.key) {
                    add_new(tests, Expr::Exists(path.root.clone(), true));
                    self.require_fields(lookup.entity, path, usage, tests);
                }
            }
            root if *root == self.root() => self.require_fields(self.entity, path, usage, tests),
            _ => {}
        }
    }

    /// Returns true if the key of a lookup reads no other variable than this row. That includes a constant key.
    fn determines_key(self, key: &Path) -> bool {
        match &key.root {
            Root::Other(lookup) => self.determines_key(&lookup.key),
            Root::Key(_, computed) => self.is_only_variable_in(computed),
            variable => *variable == self.root(),
        }
    }

    fn is_only_variable_in(self, expr: &Expr) -> bool {
        let mut is_only = true;
        // `visit_paths` also visits the key of each lookup, so it reaches the variable in `Room[a.room].size` as `a.room`.
        expr.visit_paths(&mut |path| {
            let begins_at_variable = !matches!(path.root, Root::Other(_) | Root::Key(..));
            is_only &= !begins_at_variable || path.root == self.root();
        });
        is_only
    }

    /// Adds a presence test for each optional field along a path from a row of an entity.
    fn require_fields(self, entity: EntityId, path: &Path, usage: PathUse, tests: &mut Vec<Expr>) {
        let entity = self.system.entity(entity);
        // A step to the key or the state leaves `field` at the key, which is never absent and so needs no test.
        let mut field = &entity.key;
        for (position, step) in path.steps.iter().enumerate() {
            field = match (step, self.system.underlying_kind(&field.ty)) {
                (Step::Slot(Slot::Field(id)), _) => entity.field(*id),
                (Step::Field(index), Some(TypeKind::Record(fields))) => &fields[*index],
                _ => field,
            };
            let is_last = position + 1 == path.steps.len();
            if field.optional && (usage == PathUse::Value || !is_last) {
                let prefix = Path { root: path.root.clone(), steps: path.steps[..=position].to_vec() };
                add_new(tests, Expr::Is(prefix, true));
            }
        }
    }
}
