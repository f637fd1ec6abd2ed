//! Conclusions from several conditions together: if `a && b` is false and `a` is true, then `b` is false.

use crate::analysis::overflow::integer;
use crate::ir::{Arithmetic, Comparison, Expr};
use crate::linear::Linear;
use selvedge_core::ir::Binder;
use std::cell::OnceCell;
use std::collections::BTreeMap;
use std::rc::Rc;
use std::sync::Arc;

/// A condition with its value.
type Premise = Arc<(Expr, bool)>;

/// The conditions that have been evaluated so far, with their values.
#[derive(Clone, Debug, Default)]
pub(super) struct Premises {
    /// Conditions of earlier outcomes. All later outcomes share them.
    earlier: Arc<Vec<Premise>>,
    here: Vec<Premise>,
    /// Computed when it is first needed, and replaced whenever the premises change.
    pub(super) relations: Rc<RelationCache>,
}

/// The linear relations that follow from some premises; `None` if these contradict each other.
pub(super) type RelationCache = OnceCell<Option<Vec<Linear<Expr>>>>;

impl Premises {
    pub(super) fn add(&mut self, condition: &Expr, value: bool) {
        self.relations = Rc::default();
        let premise = Arc::new((condition.clone(), value));
        match Arc::get_mut(&mut self.earlier) {
            Some(earlier) if self.here.is_empty() => earlier.push(premise),
            _ => self.here.push(premise),
        }
    }

    pub(super) fn all(&self) -> impl Iterator<Item = (&Expr, bool)> {
        self.earlier.iter().chain(&self.here).map(|premise| (&premise.0, premise.1))
    }

    /// Moves all premises into the scope of a new variable.
    pub(super) fn enter(&mut self, binder: Binder) {
        let all = self.earlier.iter().chain(&self.here);
        self.here = all.map(|premise| Arc::new((binder.expr(&premise.0), premise.1))).collect();
        self.earlier = Arc::default();
        self.relations = Rc::default();
    }

    /// Returns true if some premise would have the other value if all these pairs were equal.
    pub(super) fn refute(&self, equal: &[[Expr; 2]]) -> bool {
        let known = Decided { equal, ..self.decided() };
        self.earlier.iter().chain(&self.here).any(|premise| known.value(&premise.0) == Some(!premise.1))
    }

    /// Raises the lower limit `low` of a number by its comparisons with constants.
    pub(super) fn least(&self, number: &Expr, low: i128) -> i128 {
        let mut least = low;
        let mut may_be_zero = true;
        for (condition, value) in self.decided().values {
            let Expr::Compare(comparison, left, right) = condition else { continue };
            let comparison = if value { *comparison } else { comparison.negated() };

            for (comparison, side, other) in [(comparison, left, right), (comparison.mirrored(), right, left)] {
                let Some(constant) = constant(other).filter(|_| unconverted(side) == unconverted(number)) else {
                    continue;
                };
                match comparison {
                    Comparison::Gt => least = least.max(constant + 1),
                    Comparison::Ge | Comparison::Eq => least = least.max(constant),
                    Comparison::Ne => may_be_zero &= constant != 0,
                    Comparison::Lt | Comparison::Le => {}
                }
            }
        }
        if least == 0 && !may_be_zero { 1 } else { least }
    }

    /// Raises the lower limit `low` of `a - b` by the comparisons of `a` with `b`.
    pub(super) fn least_difference(&self, number: &Expr, low: i128) -> i128 {
        let Expr::Arithmetic(Arithmetic::Sub, a, b) = number else { return low };
        let operands = [unconverted(a), unconverted(b)];
        let limits = self.decided().values.into_iter().filter_map(|(condition, value)| {
            let Expr::Compare(comparison, left, right) = condition else { return None };
            let comparison = if value { *comparison } else { comparison.negated() };
            let [left, right] = [left, right].map(|side| unconverted(side));
            let mut readings = [(comparison, [left, right]), (comparison.mirrored(), [right, left])].into_iter();
            match readings.find(|(_, sides)| *sides == operands)?.0 {
                Comparison::Gt | Comparison::Ge | Comparison::Eq => Some(0),
                Comparison::Lt | Comparison::Le | Comparison::Ne => None,
            }
        });
        limits.fold(low, i128::max)
    }

    /// Everything that follows from the premises, alone or together.
    fn decided(&self) -> Decided<'_> {
        let mut known = Decided::default();
        self.earlier.iter().chain(&self.here).for_each(|premise| known.add(&premise.0, premise.1));
        self.conclusions().into_iter().for_each(|(condition, value)| known.add(condition, value));
        known
    }

    /// Returns the conditions whose value follows from several premises, and from none alone.
    pub(super) fn conclusions(&self) -> Vec<(&Expr, bool)> {
        let mut known = Decided::default();
        self.earlier.iter().chain(&self.here).for_each(|premise| known.add(&premise.0, premise.1));
        let mut conclusions = Vec::new();
        // Each round decides at least one clause.
        loop {
            let mut clauses = std::mem::take(&mut known.clauses);
            let before = conclusions.len();
            clauses.retain(|clause| match known.last_open(clause) {
                Remaining::Satisfied => false,
                Remaining::One(condition, value) => {
                    conclusions.push((condition, value));
                    false
                }
                Remaining::Several => true,
            });
            known.clauses = clauses;
            if conclusions.len() == before {
                return conclusions;
            }
            conclusions[before..].iter().for_each(|(condition, value)| known.add(condition, *value));
        }
    }
}

fn constant(number: &Expr) -> Option<i128> {
    let Expr::Literal(literal) = number else { return None };
    integer(literal)
}

/// A conversion leaves a number as it is.
fn unconverted(number: &Expr) -> &Expr {
    if let Expr::Convert(_, inner) = number { unconverted(inner) } else { number }
}

/// Conditions of which at least one has its value.
type Clause<'e> = Vec<(&'e Expr, bool)>;

/// The part of a clause that is not decided.
enum Remaining<'e> {
    Satisfied,
    One(&'e Expr, bool),
    Several,
}

/// The values of simple conditions, and the clauses that hold.
#[derive(Default)]
struct Decided<'e> {
    values: BTreeMap<&'e Expr, bool>,
    clauses: Vec<Clause<'e>>,
    /// Pairs of values that are assumed to be equal, whatever `values` says.
    equal: &'e [[Expr; 2]],
}

impl<'e> Decided<'e> {
    fn add(&mut self, condition: &'e Expr, value: bool) {
        match (condition, value) {
            (Expr::Not(inner), _) => self.add(inner, !value),
            (Expr::All(parts), true) | (Expr::Any(parts), false) => parts.iter().for_each(|part| self.add(part, value)),
            (Expr::Implies(premise, conclusion), false) => {
                self.add(premise, true);
                self.add(conclusion, false);
            }
            (Expr::All(parts), false) | (Expr::Any(parts), true) => {
                self.clauses.push(parts.iter().map(|part| (part, value)).collect());
            }
            (Expr::Implies(premise, conclusion), true) => self.clauses.push(vec![(premise, false), (conclusion, true)]),
            _ => _ = self.values.insert(condition, value),
        }
    }

    fn last_open(&self, clause: &Clause<'e>) -> Remaining<'e> {
        let mut open = None;
        for (condition, value) in clause {
            match self.value(condition) {
                Some(found) if found == *value => return Remaining::Satisfied,
                Some(_) => {}
                None if open.is_some() => return Remaining::Several,
                None => open = Some((*condition, *value)),
            }
        }
        open.map_or(Remaining::Satisfied, |(condition, value)| Remaining::One(condition, value))
    }

    /// The value of a condition, if it is known.
    fn value(&self, condition: &Expr) -> Option<bool> {
        let all = |parts: &[Expr], unit: bool| {
            let values: Vec<Option<bool>> = parts.iter().map(|part| self.value(part)).collect();
            if values.contains(&Some(!unit)) { Some(!unit) } else { values.iter().all(Option::is_some).then_some(unit) }
        };
        if !self.equal.is_empty()
            && let Some((comparison, [a, b])) = condition.as_comparison()
            && self.equal.iter().any(|[left, right]| (left, right) == (&a, &b) || (left, right) == (&b, &a))
        {
            return Some(matches!(comparison, Comparison::Eq | Comparison::Le | Comparison::Ge));
        }
        match condition {
            Expr::Not(inner) => self.value(inner).map(|value| !value),
            Expr::All(parts) => all(parts, true),
            Expr::Any(parts) => all(parts, false),
            Expr::Exists(root, exists) => {
                let known = |exists| self.values.get(&Expr::Exists(root.clone(), exists)).copied();
                known(*exists).or_else(|| known(!exists).map(|value| !value))
            }
            Expr::Is(path, some) => {
                let known = |some| self.values.get(&Expr::Is(path.clone(), some)).copied();
                known(*some).or_else(|| known(!some).map(|value| !value))
            }
            _ => self.values.get(condition).copied(),
        }
    }
}
