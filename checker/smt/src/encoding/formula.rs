//! Encodes conditions.
//!
//! Every real world that satisfies a condition satisfies its formula, for some values of the new constants. So `unsat`
//! is a proof. The formula may be weaker than the condition, so a model need not be a real world.
//!
//! Negating a weaker formula would make it too strong. So the caller says which truth value it wants, and negations are
//! pushed down to the atoms. That `a && all x: p(x)` is false becomes `!a || some x: !p(x)`.
//!
//! A function that "states" something returns a formula as SMT-LIB text. A *place* is a key, a field or an input, with
//! records taken apart into their fields.

#![deny(clippy::wildcard_enum_match_arm)]

use super::basis::GONE;
use super::clock::NOW;
use super::quantifiers::Quantifier;
use super::script::{RowFunction, SmtScript, is_among};
use super::{TRUE, and, has_value, or};
use selvedge_spec::ir::{Aggregate, Comparison, EntityId, Expr, Path, PathRoots, Rows};

/// One of the worlds of a step.
#[derive(Clone, Copy, PartialEq)]
pub enum Moment {
    /// The world in which the command was issued.
    Issued,
    Before,
    After,
}

/// The terms for the value at a place, which may be absent.
pub struct PlaceTerms {
    pub(crate) is_present: String,
    /// It is arbitrary if the value is absent.
    pub(crate) value: String,
}

impl PlaceTerms {
    pub(crate) fn present(value: String) -> Self {
        Self { is_present: TRUE.to_owned(), value }
    }
}

/// The terms for the rows that a condition can read.
#[derive(Clone)]
pub struct TermScope {
    pub roots: PathRoots,
    /// The key of the row that a command addresses or a rule about steps speaks of: `self`, `before` and `after`.
    pub key: String,
    /// The keys of the rows that the enclosing quantifiers, sums and `also each` bind, the outermost first.
    pub keys: Vec<String>,
    /// The values of the bound elements of lists.
    pub elements: Vec<String>,
    /// The world that the condition reads.
    pub moment: Moment,
    /// The term for `now`.
    pub clock: String,
    /// A row that the step is known to leave as it is, by its entity and the variable for its key. `sums.rs` sets it
    /// for the rows of a sum that the step cannot change. They then contribute the same term before and after the step,
    /// so the solver sees that this part of the sum stays the same.
    pub unchanged_row: Option<(EntityId, &'static str)>,
}

impl TermScope {
    /// Returns the scope of a condition on a whole world, which has no command and no addressed row.
    pub fn world(moment: Moment) -> Self {
        Self {
            roots: PathRoots::new(None, None),
            key: String::new(),
            keys: Vec::new(),
            elements: Vec::new(),
            moment,
            clock: NOW.to_owned(),
            unchanged_row: None,
        }
    }

    /// Returns the scope inside one more quantifier, whose row has this key.
    pub fn bind(&self, entity: EntityId, key: &str) -> Self {
        let mut inner = Self { roots: self.roots.bind(entity), ..self.clone() };
        inner.keys.push(key.to_owned());
        inner
    }

    /// Returns the world in which to read a row: that of the scope, except that the unchanged row is read before the step.
    pub(super) fn moment_of(&self, entity: EntityId, key: &str) -> Moment {
        let is_unchanged = self.unchanged_row == Some((entity, key));
        if is_unchanged && self.moment == Moment::After { Moment::Before } else { self.moment }
    }
}

impl SmtScript<'_> {
    /// States that a condition has a truth value.
    ///
    /// The precision depends on `has_bound_variable`, which is true inside an SMT-LIB quantifier, a summand or an
    /// `also each`:
    ///
    /// - Outside these, the result may be weaker than the condition, and must not be negated. For example,
    ///   `all a in Room: count(b in Booking: b.room == a.id) <= 3` is claimed only of the rooms whose keys the script has
    ///   terms for.
    /// - Inside, the result is exact if each uninterpreted function has its real meaning. A part that would need a new
    ///   constant, such as that count over any number of rows, marks the script as unsupported.
    #[expect(clippy::wildcard_enum_match_arm, reason = "all others end in the full match of `operand`")]
    pub fn condition(&mut self, condition: &Expr, value: bool, scope: &TermScope) -> String {
        match condition {
            Expr::Not(inner) => self.condition(inner, !value, scope),
            Expr::All(parts) => conjunction_is(value, &self.conditions(parts, value, scope)),
            Expr::Any(parts) => disjunction_is(value, &self.conditions(parts, value, scope)),
            // This is `!premise || conclusion`.
            Expr::Implies(premise, conclusion) => {
                let parts = [self.condition(premise, !value, scope), self.condition(conclusion, value, scope)];
                disjunction_is(value, &parts)
            }
            Expr::Quantified { all, entity, body } => {
                let quantifier = self.quantifier_for(*all, body, value);
                self.quantify(*entity, quantifier, scope.moment, &|script, key| {
                    script.condition(body, value, &scope.bind(*entity, key))
                })
            }
            Expr::Unique(path, rows) => self.unique(path, rows, value, scope),
            Expr::Elements(elements) => self.over_elements(elements, value, scope),
            atom => has_value(self.atom(atom, scope), value),
        }
    }

    fn conditions(&mut self, conditions: &[Expr], value: bool, scope: &TermScope) -> Vec<String> {
        conditions.iter().map(|condition| self.condition(condition, value, scope)).collect()
    }

    /// Chooses the rows for which the body of `all` or `some` must have the value of the whole condition.
    fn quantifier_for(&self, is_all: bool, body: &Expr, value: bool) -> Quantifier {
        let speaks_of_every_row = matches!((is_all, value), (true, true) | (false, false));
        if !speaks_of_every_row {
            Quantifier::Some
        } else if body.contains(Aggregate::is_number) && !self.has_bound_variable() {
            // A count or a sum is a constant of the script, so it cannot depend on a variable. The body is claimed only of
            // the keys that the script has terms for. That is weaker, which the result of `condition` may be.
            Quantifier::AllNamed
        } else {
            Quantifier::All
        }
    }

    /// States that `unique` has a truth value.
    ///
    /// - True is `all a, b: a == b || !selected(a) || !selected(b) || a.path != b.path`.
    /// - False is `some a, b: a != b && selected(a) && selected(b) && a.path == b.path`.
    fn unique(&mut self, path: &Path, rows: &Rows, value: bool, scope: &TermScope) -> String {
        let of_pair = |script: &mut Self, one: &str, other: &str| {
            let first = scope.bind(rows.entity, one);
            let second = scope.bind(rows.entity, other);
            let equal = script.are_equal([(path, &first), (path, &second)], true);
            let parts = [
                has_value(format!("(= {one} {other})"), value),
                script.condition(&rows.condition, !value, &first),
                script.condition(&rows.condition, !value, &second),
                has_value(equal, !value),
            ];
            disjunction_is(value, &parts)
        };

        let quantifier = Quantifier::of_universal(value);
        self.quantify(rows.entity, quantifier, scope.moment, &|script, one| {
            script.quantify(rows.entity, quantifier, scope.moment, &|script, other| of_pair(script, one, other))
        })
    }

    /// States that a condition without connectives and quantifiers is true.
    #[expect(clippy::wildcard_enum_match_arm, reason = "`operand` matches all others in full")]
    fn atom(&mut self, atom: &Expr, scope: &TermScope) -> String {
        match atom {
            Expr::Compare(comparison, left, right)
                if let (Expr::Path(left), Expr::Path(right)) = (&**left, &**right)
                    && self.record_at(left, scope).is_some()
                    && self.record_at(right, scope).is_some() =>
            {
                self.are_equal([(left, scope), (right, scope)], *comparison == Comparison::Eq)
            }
            Expr::Compare(comparison, left, right) => {
                // The 6 of `count(...) <= 6` later selects an axiom about sums. It has no effect on this formula.
                self.note_count_limit(*comparison, left, right);
                let operator = match comparison {
                    Comparison::Eq => "=",
                    Comparison::Ne => "distinct",
                    order => order.symbol(),
                };
                format!("({operator} {} {})", self.operand(left, scope), self.operand(right, scope))
            }
            Expr::Is(path, some) => has_value(self.terms_at(path, scope).is_present, *some),
            Expr::Exists(root, exists) => has_value(self.at_root(root, RowFunction::Exists, scope), *exists),
            Expr::In(root, states) => {
                let states: Vec<_> = states.iter().map(|state| state.0.to_string()).collect();
                let state = self.at_root(root, RowFunction::State, scope);
                and(&[self.at_root(root, RowFunction::Exists, scope), is_among(&state, &states)])
            }
            Expr::Gone if self.has_basis => GONE.to_owned(),
            Expr::Gone => self.unsupported_term("`basis`"),
            operand => format!("(= 1 {})", self.operand(operand, scope)),
        }
    }
}

/// States that a conjunction has a truth value, given the formulas that each of its parts has that value.
fn conjunction_is(value: bool, parts: &[String]) -> String {
    if value { and(parts) } else { or(parts) }
}

/// States that a disjunction has a truth value, given the formulas that each of its parts has that value.
fn disjunction_is(value: bool, parts: &[String]) -> String {
    if value { or(parts) } else { and(parts) }
}
