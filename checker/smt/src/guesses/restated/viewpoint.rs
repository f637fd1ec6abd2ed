//! Rewrites an expression of the declaration so that it reads one row, and the rows that can be reached from it.
//!
//! For a command with `set { amount = input.amount }`, the guard `input.amount <= self.limit` becomes
//! `a.amount <= a.limit`. The result is only a guess, so it need not mean the same as the original.

use crate::guesses::terms::{ROW, column, fields_of, lookup, try_map_children};
use selvedge_spec::ir::build::compute;
use selvedge_spec::ir::{
    Arithmetic, Assignment, EntityId, Expr, Field, ListQuery, Path, Root, Slot, Step, System, ValueExpr,
};

/// The number of quantifiers around a guess. `Root::Bound` numbers them from the outside, and `ROW` is `Bound(0)`.
const GUESS_DEPTH: usize = 1;

/// The row that becomes `ROW` when an expression is rewritten.
#[derive(Clone)]
pub(super) struct Viewpoint {
    entity: EntityId,
    /// The root by which the original expression reads the row; `None` if only the values in `known` are translated.
    root: Option<Root>,
    known: Vec<KnownValue>,
}

/// A value that the row has or gets.
#[derive(Clone)]
struct KnownValue {
    /// The path by which the original expression reads it: `input.amount`.
    value: Path,
    /// The field that holds it: `a.amount`.
    field: Path,
}

/// Restates a guess about a row for a row of another entity, by the fields that have the same names and types in both.
/// Returns `None` if the guess reads another field.
pub(crate) fn for_same_named_fields(system: &System, guess: &Expr, from: EntityId, to: EntityId) -> Option<Expr> {
    let targets = fields_of(system, to, &ROW);
    let mut known = Vec::new();
    for (path, field) in fields_of(system, from, &ROW) {
        let is_alike = |other: &Field| {
            other.name.text == field.name.text
                && other.optional == field.optional
                && system.are_interchangeable(&other.ty, &field.ty)
        };
        if let Some((target, _)) = targets.iter().find(|(_, other)| is_alike(other)) {
            known.push(KnownValue { value: path, field: target.clone() });
        }
    }
    // One quantifier replaces another, so the variables of inner quantifiers keep their numbers.
    Viewpoint { entity: to, root: None, known }.rewrite(guess, GUESS_DEPTH)
}

impl Viewpoint {
    /// Returns the viewpoint of a row of which only its root is known, such as the variable of a quantifier.
    pub(super) fn of_root(entity: EntityId, root: Root) -> Self {
        Self { entity, root: Some(root), known: Vec::new() }
    }

    /// Returns the viewpoint of a row that is addressed by a key, and gets some assignments.
    pub(super) fn of_addressed(entity: EntityId, root: Root, key: Path, sets: &[Assignment]) -> Self {
        let mut known = vec![KnownValue { value: key, field: column(ROW, Slot::Key) }];
        known.extend(copies_in(sets));
        // A field of the row stays itself even if it is copied. `after_copies` has the other reading.
        known.retain(|known| known.value.root != root);
        Self { entity, root: Some(root), known }
    }

    /// Returns a viewpoint of `self` that reads the copy of a field instead of the field; `None` if the outcome copies
    /// none. `self.used + self.asked <= 100` with `set { granted = self.asked }` suggests `a.used + a.granted <= 100`.
    pub(super) fn after_copies(entity: EntityId, sets: &[Assignment]) -> Option<Self> {
        let known = copies_in(sets);
        let copies_field = known.iter().any(|known| known.value.root == Root::Row);
        if copies_field { Some(Self { entity, root: Some(Root::Row), known }) } else { None }
    }

    pub(super) fn entity(&self) -> EntityId {
        self.entity
    }

    /// Rewrites an expression that stands inside `depth` quantifiers, which the one quantifier of the guess replaces.
    /// Returns `None` if it reads something that cannot be reached from this row, unless that is only a summand.
    pub(super) fn rewrite(&self, expr: &Expr, depth: usize) -> Option<Expr> {
        match expr {
            Expr::Arithmetic(operator @ (Arithmetic::Add | Arithmetic::Sub), left, right) => {
                partial_sum(*operator, self.rewrite(left, depth), self.rewrite(right, depth))
            }
            // `basis is gone` is about a command, which an invariant does not have.
            Expr::Gone => None,
            // The summand of a sum over a list is a further path, which `rewrite_own_path` does not translate.
            Expr::Elements(elements) if matches!(elements.query, ListQuery::Sum(_)) => None,
            _ => {
                let with_new_operands = try_map_children(expr, &|child| self.rewrite(child, depth))?;
                self.rewrite_own_path(with_new_operands, depth)
            }
        }
    }

    /// Rewrites the path or the root that an expression has besides its operands.
    fn rewrite_own_path(&self, mut expr: Expr, depth: usize) -> Option<Expr> {
        match &mut expr {
            Expr::Path(path) | Expr::Is(path, _) | Expr::Sum(path, _) | Expr::Unique(path, _) => {
                *path = self.rewrite_path(path, depth)?;
            }
            Expr::In(root, _) | Expr::Exists(root, _) => *root = self.rewrite_root(root, depth)?,
            Expr::Elements(elements) => elements.list = self.rewrite_path(&elements.list, depth)?,
            _ => {}
        }
        Some(expr)
    }

    fn rewrite_path(&self, path: &Path, depth: usize) -> Option<Path> {
        for KnownValue { value, field } in &self.known {
            if let Some(rest) = path.steps.strip_prefix(value.steps.as_slice())
                && path.root == value.root
            {
                return Some(Path { root: ROW, steps: [&field.steps, rest].concat() });
            }
        }
        Some(Path { root: self.rewrite_root(&path.root, depth)?, steps: path.steps.clone() })
    }

    fn rewrite_root(&self, root: &Root, depth: usize) -> Option<Root> {
        match root {
            _ if self.root.as_ref() == Some(root) => Some(ROW),
            Root::Bound(variable) => renumbered(*variable, depth).map(Root::Bound),
            Root::Other(row) => Some(lookup(row.entity, &self.rewrite_path(&row.key, depth)?)),
            // A computed key is a child of the expression, and has been rewritten as one.
            Root::Key(..) | Root::Element(_) => Some(root.clone()),
            _ => None,
        }
    }
}

/// Returns the number that a variable has in the guess; `None` if its quantifier is one of the `depth` removed ones.
///
/// In `all r in Room: all b in Booking: count(g in Guest: ...) <= b.beds`, the comparison has the depth 2. For the
/// viewpoint of `b`, the variable `g` changes from 2 to 1, and `r`, which is 0, cannot be read.
fn renumbered(variable: usize, depth: usize) -> Option<usize> {
    Some(variable.checked_sub(depth)? + GUESS_DEPTH)
}

/// Builds a sum or a difference without an operand that could not be rewritten: `self.used + input.more <= self.limit`
/// suggests `a.used <= a.limit`. A difference needs its left operand.
fn partial_sum(operator: Arithmetic, left: Option<Expr>, right: Option<Expr>) -> Option<Expr> {
    match (left, right) {
        (Some(left), Some(right)) => Some(compute(operator, left, right)),
        (Some(left), None) => Some(left),
        (None, right) if operator == Arithmetic::Add => right,
        (None, _) => None,
    }
}

/// Lists the values that some assignments copy, each with the field of `ROW` that gets it.
fn copies_in(sets: &[Assignment]) -> Vec<KnownValue> {
    let mut copies = Vec::new();
    for set in sets {
        add_copies(&set.value, column(ROW, Slot::Field(set.field)), &mut copies);
    }
    copies
}

/// Collects the values that are copied into a field, or into the fields of a record that is built there.
fn add_copies(value: &ValueExpr, field: Path, known: &mut Vec<KnownValue>) {
    match value {
        ValueExpr::Path(value) => known.push(KnownValue { value: value.clone(), field }),
        ValueExpr::Record(_, parts) => {
            for (index, part) in parts.iter().enumerate() {
                let steps = [field.steps.as_slice(), &[Step::Field(index)]].concat();
                add_copies(part, Path { root: ROW, steps }, known);
            }
        }
        ValueExpr::If(choice) => choice.branches().into_iter().for_each(|it| add_copies(it, field.clone(), known)),
        ValueExpr::Literal(_)
        | ValueExpr::Number(_)
        | ValueExpr::Retained(_)
        | ValueExpr::List(..)
        | ValueExpr::Absent => {}
    }
}
