//! Flow-sensitive facts: conclusions from the conditions that were evaluated before.

use super::premises::{Premises, RelationCache};
use crate::ir::{Aggregate, Comparison, Expr, Literal, Path, Root, StateId, Step};
use selvedge_core::ir::Binder;
use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

/// The facts that hold when a condition or an effect is evaluated.
#[derive(Clone, Debug, Default)]
pub(in crate::analysis) struct Narrowing {
    rows: BTreeMap<Root, RowNarrowing>,
    some: BTreeSet<Path>,
    /// Pairs of values that are known to differ.
    differ: Vec<(Path, Path)>,
    /// Values that are known to be constants.
    constants: Vec<(Path, Literal)>,
    /// Values that are known to differ from constants.
    excluded: Vec<(Path, Literal)>,
    /// True in a rule over every step, where `before` and `after` may be absent.
    pub(in crate::analysis) step_may_lack_row: bool,
    in_doubt: bool,
    premises: Premises,
}

/// The facts about one row.
#[derive(Clone, Debug, Default)]
struct RowNarrowing {
    /// True if the row exists, false if it does not, `None` if unknown.
    is_there: Option<bool>,
    /// The possible states of the row. `None` if unknown.
    only: Option<BTreeSet<StateId>>,
    /// States in which the row is not. Each outcome adds states for the outcomes after it, so the set is shared until
    /// it changes.
    never: Arc<BTreeSet<StateId>>,
}

impl Narrowing {
    /// The facts of a view filter: the row exists.
    pub(in crate::analysis) fn present() -> Self {
        let mut known = Self::default();
        known.row(&Root::Row).is_there = Some(true);
        known
    }

    /// Moves all facts into the scope of a new variable.
    pub(super) fn enter(&mut self, binder: Binder) {
        let moved = |mut root: Root| {
            binder.shift_root(&mut root);
            root
        };
        self.rows = std::mem::take(&mut self.rows).into_iter().map(|(root, row)| (moved(root), row)).collect();
        let some = std::mem::take(&mut self.some).into_iter();
        self.some = some.map(|path| Path { root: moved(path.root), steps: path.steps }).collect();
        let compared = self.constants.iter_mut().chain(&mut self.excluded).map(|(path, _)| path);
        for path in self.differ.iter_mut().flat_map(|(left, right)| [left, right]).chain(compared) {
            binder.shift_root(&mut path.root);
        }
        self.premises.enter(binder);
    }

    /// Disables errors about missing facts. Call it for a condition that could not be resolved, because it may have
    /// established them.
    pub(in crate::analysis) fn doubt(&mut self) {
        self.in_doubt = true;
    }

    pub(in crate::analysis) fn is_in_doubt(&self) -> bool {
        self.in_doubt
    }

    /// Returns true if the row is known to exist.
    pub(in crate::analysis) fn is_present(&self, root: &Root) -> bool {
        let is_given = matches!(root, Root::Bound(_) | Root::Basis)
            || matches!(root, Root::Before | Root::After) && !self.step_may_lack_row;
        let is_there = |known: &Self| known.rows.get(root).is_some_and(|row| row.is_there == Some(true));
        is_given || self.in_doubt || self.implies(is_there)
    }

    /// Returns true if the row is known not to exist.
    pub(in crate::analysis) fn is_absent(&self, root: &Root) -> bool {
        let is_missing = |known: &Self| known.rows.get(root).is_some_and(|row| row.is_there == Some(false));
        self.in_doubt || self.implies(is_missing)
    }

    /// Returns true if the fact is known, or follows from several conditions together. The latter is computed only on
    /// demand, because most facts are known from one condition.
    fn implies(&self, fact: impl Fn(&Self) -> bool) -> bool {
        fact(self) || fact(&self.with_conclusions())
    }

    fn with_conclusions(&self) -> Self {
        let mut all = self.clone();
        self.premises.conclusions().into_iter().for_each(|(condition, value)| all.add(condition, value));
        all
    }

    /// Returns the possible states of the row, out of `count`.
    pub(in crate::analysis) fn states(&self, root: &Root, count: usize) -> BTreeSet<StateId> {
        let all = || (0..count).map(StateId).collect();
        let known = self.with_conclusions();
        let Some(row) = known.rows.get(root) else { return all() };
        let only = row.only.clone().unwrap_or_else(all);
        only.difference(&row.never).copied().collect()
    }

    /// Returns true if two values are known to differ.
    pub(in crate::analysis) fn differ(&self, left: &Path, right: &Path) -> bool {
        if left.built_key().or(right.built_key()).is_some() {
            return self.built_keys_differ(left, right);
        }
        let constants = self.constant(left).zip(self.constant(right));
        let excludes = |path: &Path, other: &Path| {
            self.constant(other)
                .is_some_and(|constant| self.excluded.iter().any(|(a, b)| a == path && b.compare(constant).is_eq()))
        };
        // Constants are compared by value: `1` and `K(1)` are the same key.
        constants.is_some_and(|(left, right)| left.compare(right).is_ne())
            || excludes(left, right)
            || excludes(right, left)
            || self.differ.iter().any(|(a, b)| (a, b) == (left, right) || (b, a) == (left, right))
    }

    /// Returns true if two keys are known to differ in some field. At least one of them is built.
    fn built_keys_differ(&self, left: &Path, right: &Path) -> bool {
        let value = |path: &Path| match &path.root {
            Root::Key(_, key) => (**key).clone(),
            _ => Expr::Path(path.clone()),
        };
        let mut equal = Vec::new();
        !pair_fields(value(left), value(right), &mut equal) || self.premises.refute(&equal)
    }

    /// The constant that a value is known to be.
    fn constant<'p>(&'p self, path: &'p Path) -> Option<&'p Literal> {
        match &path.root {
            Root::Key(_, key) => {
                if let Expr::Literal(literal) = &**key {
                    Some(literal)
                } else {
                    None
                }
            }
            _ => self.constants.iter().find(|(known, _)| known == path).map(|(_, literal)| literal),
        }
    }

    pub(in crate::analysis) fn is_some(&self, path: &Path) -> bool {
        self.in_doubt || self.implies(|known| known.some.contains(path))
    }

    /// Returns true if a number that is at least `low` is known to be positive.
    pub(super) fn is_positive(&self, number: &Expr, low: i128) -> bool {
        self.in_doubt || low > 0 || self.premises.least(number, low) > 0
    }

    /// Raises the lower limit `low` of a number by what is known.
    pub(super) fn least(&self, number: &Expr, low: i128) -> i128 {
        if self.in_doubt {
            low.max(0)
        } else {
            self.premises.least(number, low).max(self.premises.least_difference(number, low))
        }
    }

    /// Lists the conditions so far, each with its value.
    pub(super) fn premises(&self) -> impl Iterator<Item = (&Expr, bool)> {
        self.premises.all()
    }

    /// Lists the conditions whose value follows from several of those together.
    pub(super) fn conclusions(&self) -> Vec<(&Expr, bool)> {
        self.premises.conclusions()
    }

    pub(super) fn relations(&self) -> &RelationCache {
        &self.premises.relations
    }

    fn row(&mut self, root: &Root) -> &mut RowNarrowing {
        self.rows.entry(root.clone()).or_default()
    }

    /// Adds the conclusions from a condition that evaluates to `truth`. `None` is a condition that could not be
    /// resolved.
    pub(in crate::analysis) fn learn(&mut self, condition: Option<&Expr>, truth: bool) {
        match condition {
            Some(condition) => {
                self.add(condition, truth);
                self.premises.add(condition, truth);
            }
            None => self.doubt(),
        }
    }

    fn add(&mut self, condition: &Expr, truth: bool) {
        if let Some(records) = condition.as_record_comparison()
            && (records.comparison == Comparison::Ne) == truth
        {
            self.differ.push((records.left, records.right));
        }

        match (condition, truth) {
            (Expr::Is(path, some), _) if *some == truth => {
                self.some.insert(path.clone());
            }
            (Expr::Exists(root, exists), _) => self.row(root).is_there = Some(*exists == truth),
            (Expr::In(root, states), true) => {
                let row = self.row(root);
                row.is_there = Some(true);
                row.only = Some(row.only.take().map_or_else(|| states.clone(), |only| &only & states));
            }
            (Expr::In(root, states), false) => Arc::make_mut(&mut self.row(root).never).extend(states),
            (Expr::Compare(comparison, left, right), _) => {
                let differs = if truth { Comparison::Ne } else { Comparison::Eq };
                if let (Expr::Path(path), Expr::Literal(literal)) | (Expr::Literal(literal), Expr::Path(path)) =
                    (&**left, &**right)
                {
                    if *comparison == differs.negated() {
                        self.constants.push((path.clone(), literal.clone()));
                    } else if *comparison == differs {
                        self.excluded.push((path.clone(), literal.clone()));
                    }
                }
                if let (Expr::Path(left), Expr::Path(right)) = (&**left, &**right)
                    && *comparison == differs
                    && !self.differ(left, right)
                {
                    self.differ.push((left.clone(), right.clone()));
                }
            }
            (Expr::Not(inner), _) => self.add(inner, !truth),
            (Expr::All(parts), true) | (Expr::Any(parts), false) => {
                for part in parts {
                    self.add(part, truth);
                }
            }
            (Expr::Implies(premise, conclusion), false) => {
                self.add(premise, true);
                self.add(conclusion, false);
            }
            _ => {}
        }
    }
}

/// Collects the pairs of values that are equal if two keys are. Returns false if their constants or absent fields tell
/// the keys apart.
fn pair_fields(left: Expr, right: Expr, equal: &mut Vec<[Expr; 2]>) -> bool {
    match (left, right) {
        (Expr::Literal(left), Expr::Literal(right)) => left.compare(&right).is_eq(),
        (Expr::Record(_, left), Expr::Record(_, right)) => left.into_iter().zip(right).all(|fields| match fields {
            (Some(left), Some(right)) => pair_fields(left, right, equal),
            (left, right) => left.is_none() && right.is_none(),
        }),
        (Expr::Path(path), Expr::Record(_, fields)) | (Expr::Record(_, fields), Expr::Path(path)) => {
            fields.into_iter().enumerate().all(|(index, field)| {
                let stored = Expr::Path(path.extended(&[Step::Field(index)]));
                field.is_none_or(|field| pair_fields(stored, field, equal))
            })
        }
        (left, right) => {
            // The keys can come from two scopes, in which the variable of a count or a sum has different depths.
            let binds_row = |value: &Expr| value.contains(Aggregate::is_number);
            if !binds_row(&left) && !binds_row(&right) {
                equal.push([left, right]);
            }
            true
        }
    }
}
