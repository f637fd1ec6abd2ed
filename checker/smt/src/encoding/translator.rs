//! Translates conditions to formulas. `operands.rs` has the other half of the `Translator`, for numbers and paths.
//!
//! Every real world that satisfies a condition satisfies its formula, for some values of the new constants. So `unsat`
//! is a proof. The formula may be weaker than the condition, so a model need not be a real world.
//!
//! Negating a weaker formula would make it too strong. So the caller says which truth value it wants, and negations are
//! pushed down to the atoms. That `a && all x: p(x)` is false becomes `!a || some x: !p(x)`.

#![deny(clippy::wildcard_enum_match_arm)]

use super::basis::GONE;
use super::built_lists::BuiltLists;
use super::formula::TermScope;
use super::gaps::Gaps;
use super::list_conditions::ListCondition;
use super::list_functions::ListFunctions;
use super::list_order::ListOrder;
use super::position::PathPosition;
use super::quantifiers::Quantifier;
use super::signature::RowFunction;
use super::sums::EncodedSums;
use super::text::SmtText;
use super::world::Worlds;
use super::{and, has_value, is_among, or};
use selvedge_spec::ir::{Aggregate, Comparison, EntityId, Expr, Path, Rows};
use selvedge_spec::places::ValuePlaces;

/// Translates expressions. It borrows all parts of a script, since an expression may declare and assert things on its
/// way: a witness, a sum, or a list function with its laws.
pub(super) struct Translator<'s, 'a> {
    pub(super) places: &'a ValuePlaces<'a>,
    pub(super) text: &'s mut SmtText,
    pub(super) worlds: &'s mut Worlds<'a>,
    pub(super) gaps: &'s mut Gaps,
    pub(super) aggregates: &'s mut Aggregates,
    /// The number of enclosing calls of [`Self::under_variable`].
    variables: usize,
}

/// The unknowns for counts, sums and tests over rows and lists, which a script declares on first use.
#[derive(Clone, Default)]
pub(super) struct Aggregates {
    pub(super) sums: EncodedSums,
    pub(super) list_functions: ListFunctions,
    pub(super) built_lists: BuiltLists,
    pub(super) list_order: ListOrder,
}

/// The position of a term, which decides what may be asserted about it.
#[derive(Clone, Copy, PartialEq)]
pub(super) enum TermSite {
    /// Inside a quantifier, a sum or an `also each`. The term may depend on the variable, so nothing may be asserted.
    UnderVariable,
    /// Outside these, in a finite script. An assertion may exclude the worlds that need more keys or elements.
    FiniteScript,
    /// Outside these, in a script for any number of rows. An assertion must be true of every real world.
    UnboundedScript,
}

impl<'s, 'a> Translator<'s, 'a> {
    pub(super) fn new(
        text: &'s mut SmtText,
        worlds: &'s mut Worlds<'a>,
        gaps: &'s mut Gaps,
        aggregates: &'s mut Aggregates,
    ) -> Self {
        Self { places: worlds.signature.places, text, worlds, gaps, aggregates, variables: 0 }
    }

    /// Lends this translator to a job that keeps one in a field.
    pub(super) fn reborrow(&mut self) -> Translator<'_, 'a> {
        Translator { variables: self.variables, ..Translator::new(self.text, self.worlds, self.gaps, self.aggregates) }
    }

    /// Runs `encode`, and undoes it if the script is then unsupported. The error is the construct without an encoding.
    pub(super) fn try_encoding<T>(&mut self, encode: impl FnOnce(&mut Self) -> T) -> Result<T, &'static str> {
        // The commands can be long, so they are left out of the copy.
        let commands = self.text.take();
        let earlier = (self.text.clone(), self.worlds.clone(), *self.gaps, self.aggregates.clone());
        let result = encode(self);

        let unsupported = self.gaps.unsupported;
        if unsupported.is_some() {
            (*self.text, *self.worlds, *self.gaps, *self.aggregates) = earlier;
        }
        self.text.put_back(commands);
        unsupported.map_or(Ok(result), Err)
    }

    /// Encodes something at another position of the path, and returns to the present one.
    pub(super) fn at_position<T>(&mut self, position: PathPosition, encode: impl FnOnce(&mut Self) -> T) -> T {
        let present = std::mem::replace(&mut self.worlds.position, position);
        let result = encode(self);
        self.worlds.position = present;
        result
    }

    /// Encodes the body of a quantifier, a sum or an `also each`, in which one more variable is bound.
    pub(super) fn under_variable<T>(&mut self, encode: impl FnOnce(&mut Self) -> T) -> T {
        self.variables += 1;
        let result = encode(self);
        self.variables -= 1;
        result
    }

    /// Returns true inside [`Self::under_variable`]. A term can then depend on a variable, so it can neither be replaced
    /// by a constant nor occur in an assertion of its own.
    pub(super) fn has_bound_variable(&self) -> bool {
        self.variables > 0
    }

    /// Returns the position of the term that is being encoded.
    pub(super) fn term_site(&self) -> TermSite {
        if self.has_bound_variable() {
            TermSite::UnderVariable
        } else if self.worlds.domain.is_finite {
            TermSite::FiniteScript
        } else {
            TermSite::UnboundedScript
        }
    }

    /// Returns a name that no enclosing variable has: `k0` for the outermost one, then `k1`, and so on.
    pub(super) fn next_variable(&self) -> String {
        format!("k{}", self.variables)
    }

    /// Names a key, unless it may depend on a variable.
    pub(super) fn name_key(&mut self, entity: EntityId, key: &str) {
        if !self.has_bound_variable() {
            self.worlds.domain.name_key(entity, key);
        }
    }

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
    pub(super) fn condition(&mut self, condition: &Expr, value: bool, scope: &TermScope) -> String {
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
                quantifier.over_rows(self, *entity, scope.moment, &|translator, key| {
                    translator.condition(body, value, &scope.bind(*entity, key))
                })
            }
            Expr::Unique(path, rows) => self.unique(path, rows, value, scope),
            Expr::Elements(elements) => ListCondition { elements, scope }.has_value(self, value),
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
        let of_pair = |translator: &mut Translator<'_, '_>, one: &str, other: &str| {
            let first = scope.bind(rows.entity, one);
            let second = scope.bind(rows.entity, other);
            let equal = translator.are_equal([(path, &first), (path, &second)], true);
            let parts = [
                has_value(format!("(= {one} {other})"), value),
                translator.condition(&rows.condition, !value, &first),
                translator.condition(&rows.condition, !value, &second),
                has_value(equal, !value),
            ];
            disjunction_is(value, &parts)
        };

        let quantifier = Quantifier::of_universal(value);
        quantifier.over_rows(self, rows.entity, scope.moment, &|translator, one| {
            quantifier
                .over_rows(translator, rows.entity, scope.moment, &|translator, other| of_pair(translator, one, other))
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
                self.aggregates.sums.note_count_limit(*comparison, left, right);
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
            Expr::Gone if self.worlds.has_basis => GONE.to_owned(),
            Expr::Gone => self.gaps.unsupported_term("`basis`"),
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
