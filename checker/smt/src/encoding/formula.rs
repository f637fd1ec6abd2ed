//! Encodes conditions.
//!
//! Every real world that satisfies a condition satisfies its formula, for some values of the new constants. So `unsat`
//! is a proof. The converse fails only for counts and sums over any number of rows.
//!
//! A function that "states" something returns a formula as SMT-LIB text, and one that "asserts" it adds it to the
//! script. A *place* is a key, a field or an input, with records taken apart into their fields. A key is *named* if the
//! script has a term for it. In a *finite* script, only named keys have rows.

#![deny(clippy::wildcard_enum_match_arm)]

use super::basis::{GONE, ISSUED};
use super::clock::NOW;
use super::record_elements::field_of;
use super::records::key_sort;
use super::script::{RowFunction, SmtScript, is_among};
use super::{TRUE, and, has_value, or};
use selvedge_spec::internal::{Aggregate, PathRoots};
use selvedge_spec::ir::{Arithmetic, Comparison, EntityId, Expr, Path, Root, Step};

/// One of the worlds of a step.
#[derive(Clone, Copy, PartialEq)]
pub enum Moment {
    /// The world in which the command was issued.
    Issued,
    Before,
    After,
}

/// The rows of which a formula is claimed.
#[derive(Clone, Copy, PartialEq)]
pub(crate) enum Quantifier {
    All,
    /// All rows whose keys the script has named so far. That follows from [`Quantifier::All`], and needs no variable.
    AllNamed,
    Some,
}

impl Quantifier {
    /// Returns the quantifier with which to state that a claim about all rows has a value.
    pub(crate) fn of_universal(value: bool) -> Self {
        if value { Self::All } else { Self::Some }
    }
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
    /// The key of `self`, `before` and `after`.
    pub key: String,
    /// The keys of the bound rows.
    pub keys: Vec<String>,
    /// The values of the bound elements of lists.
    pub elements: Vec<String>,
    /// The world that the condition reads.
    pub moment: Moment,
    /// The term for `now`.
    pub clock: String,
}

impl TermScope {
    pub fn world(moment: Moment) -> Self {
        let (key, keys, elements) = Default::default();
        Self { roots: PathRoots::new(None, None), key, keys, elements, moment, clock: NOW.to_owned() }
    }

    pub fn bind(&self, entity: EntityId, key: &str) -> Self {
        let mut inner = Self { roots: self.roots.bind(entity), ..self.clone() };
        inner.keys.push(key.to_owned());
        inner
    }
}

impl SmtScript<'_> {
    /// States that a condition has a value.
    ///
    /// Negations are pushed down to the atoms, so each quantifier stands under none. Only there is it sound to weaken
    /// it, or to replace its variable by a constant. Outside the scope of a variable, the result must therefore not be
    /// negated.
    #[expect(clippy::wildcard_enum_match_arm, reason = "all others end in the full match of `operand`")]
    pub fn condition(&mut self, condition: &Expr, value: bool, scope: &TermScope) -> String {
        let combine = |needs_all, parts: &[String]| if needs_all { and(parts) } else { or(parts) };
        match condition {
            Expr::Not(inner) => self.condition(inner, !value, scope),
            Expr::All(parts) | Expr::Any(parts) => {
                let parts: Vec<_> = parts.iter().map(|part| self.condition(part, value, scope)).collect();
                combine(matches!(condition, Expr::All(_)) == value, &parts)
            }
            Expr::Implies(premise, conclusion) => {
                combine(!value, &[self.condition(premise, !value, scope), self.condition(conclusion, value, scope)])
            }
            Expr::Quantified { all, entity, body } => {
                let has_sum = body.contains(Aggregate::is_number);
                let quantifier = match Quantifier::of_universal(*all == value) {
                    // A sum is a constant of the script, so it cannot depend on a variable.
                    Quantifier::All if has_sum && !self.has_bound_variable() => Quantifier::AllNamed,
                    quantifier => quantifier,
                };
                self.quantify(*entity, quantifier, scope.moment, &|script, key| {
                    script.condition(body, value, &scope.bind(*entity, key))
                })
            }
            // Any two rows are the same row, or one of them is not selected, or their values differ.
            Expr::Unique(path, rows) => {
                self.quantify(rows.entity, Quantifier::of_universal(value), scope.moment, &|script, one| {
                    script.quantify(rows.entity, Quantifier::of_universal(value), scope.moment, &|script, other| {
                        let first = scope.bind(rows.entity, one);
                        let second = scope.bind(rows.entity, other);
                        let equal = script.are_equal([(path, &first), (path, &second)], true);
                        let parts = [
                            has_value(format!("(= {one} {other})"), value),
                            script.condition(&rows.condition, !value, &first),
                            script.condition(&rows.condition, !value, &second),
                            has_value(equal, !value),
                        ];
                        combine(!value, &parts)
                    })
                })
            }
            Expr::Elements(elements) => self.over_elements(elements, value, scope),
            atom => has_value(self.atom(atom, scope), value),
        }
    }

    #[expect(clippy::wildcard_enum_match_arm, reason = "`operand` matches all others in full")]
    fn atom(&mut self, atom: &Expr, scope: &TermScope) -> String {
        match atom {
            Expr::Compare(comparison, left, right)
                if let (Expr::Path(left), Expr::Path(right)) = (&**left, &**right)
                    && self.record_at(left, scope).and(self.record_at(right, scope)).is_some() =>
            {
                self.are_equal([(left, scope), (right, scope)], *comparison == Comparison::Eq)
            }
            Expr::Compare(comparison, left, right) => {
                self.note_count_limit(*comparison, left, right);
                let operator = match comparison {
                    Comparison::Eq => "=",
                    Comparison::Ne => "distinct",
                    order => order.symbol(),
                };
                format!("({operator} {} {})", self.operand(left, scope), self.operand(right, scope))
            }
            Expr::Is(path, some) => has_value(self.path(path, 0, scope).is_present, *some),
            Expr::Exists(root, exists) => has_value(self.at_root(root, RowFunction::Exists, scope), *exists),
            Expr::In(root, states) => {
                let states: Vec<_> = states.iter().map(|state| state.0.to_string()).collect();
                let state = self.at_root(root, RowFunction::State, scope);
                and(&[self.at_root(root, RowFunction::Exists, scope), is_among(&state, &states)])
            }
            Expr::Gone if self.has_basis => GONE.to_owned(),
            Expr::Gone => self.refuse("`basis`"),
            operand => format!("(= 1 {})", self.operand(operand, scope)),
        }
    }

    /// Marks the script as unsupported, so that it proves nothing, and returns a placeholder for the term.
    pub(crate) fn refuse(&mut self, construct: &'static str) -> String {
        self.unsupported = Some(construct);
        String::new()
    }

    /// States that all rows of an entity, or some row, satisfy a formula about their key.
    pub(crate) fn quantify(
        &mut self,
        entity: EntityId,
        quantifier: Quantifier,
        moment: Moment,
        body: &dyn Fn(&mut Self, &str) -> String,
    ) -> String {
        let all = quantifier != Quantifier::Some;
        let instance = |script: &mut Self, key: &str| {
            let exists = script.read(entity, RowFunction::Exists, key, moment);
            format!("({} {exists} {})", if all { "=>" } else { "and" }, body(script, key))
        };
        if self.is_finite || quantifier == Quantifier::AllNamed {
            // There may be no instance that would note the reading.
            self.reads_changes |= moment == Moment::After;
        }
        self.quantify_keys(entity, quantifier, &instance)
    }

    /// States that all keys of an entity, or some key, satisfy a formula, whether they have a row or not.
    pub(crate) fn quantify_keys(
        &mut self,
        entity: EntityId,
        quantifier: Quantifier,
        instance: &dyn Fn(&mut Self, &str) -> String,
    ) -> String {
        let all = quantifier != Quantifier::Some;
        if self.is_finite || quantifier == Quantifier::AllNamed {
            let parts: Vec<_> = self.named[entity.0].clone().iter().map(|key| instance(self, key)).collect();
            return if all { and(&parts) } else { or(&parts) };
        }
        // Outside all variables, the witness depends on nothing, so a new constant can name it (Skolemisation).
        if !all && !self.has_bound_variable() {
            let key = self.new_key(entity);
            self.name_key(entity, &key);
            return instance(self, &key);
        }
        self.with_variable(all, &key_sort(self.places, entity), &|script, key| {
            let formula = instance(script, key);
            if all { script.with_trigger(&formula, entity, key) } else { formula }
        })
    }

    /// Lets the solver instantiate a formula with each key whose existence the script tests. That changes no meaning.
    /// Left to itself, Z3 picks triggers that miss a needed row, or that fire without end.
    pub(crate) fn with_trigger(&self, formula: &str, entity: EntityId, key: &str) -> String {
        let name = self.name(entity, RowFunction::Exists);
        let issued = if self.has_basis { format!(" :pattern ((|{name}{ISSUED}| {key}))") } else { String::new() };
        format!("(! {formula} :pattern ((|{name}| {key})){issued})")
    }

    /// States that all values of a sort, or some value, satisfy a formula.
    pub(crate) fn with_variable(&mut self, all: bool, sort: &str, body: &dyn Fn(&mut Self, &str) -> String) -> String {
        let variable = format!("k{}", self.depth);
        self.depth += 1;
        let formula = body(self, &variable);
        self.depth -= 1;
        format!("({} (({variable} {sort})) {formula})", if all { "forall" } else { "exists" })
    }

    pub(crate) fn operand(&mut self, operand: &Expr, scope: &TermScope) -> String {
        match operand {
            Expr::Literal(literal) => self.literal(&literal.into()),
            Expr::Path(path) => self.scalar(path, scope),
            Expr::Convert(_, inner) => self.operand(inner, scope),
            Expr::Time(time) if self.clock.is_some() => self.instant(time, scope),
            Expr::Time(_) => self.refuse("time"),
            Expr::Arithmetic(Arithmetic::Rem, dividend, modulus)
                if self.wraps_at_most_once(dividend, modulus, scope) =>
            {
                self.wrapped(dividend, modulus, scope)
            }
            Expr::Arithmetic(Arithmetic::Mul, left, right)
                if !matches!((&**left, &**right), (Expr::Literal(_), _) | (_, Expr::Literal(_))) =>
            {
                self.product(left, right, scope)
            }
            Expr::Arithmetic(operator, left, right) => {
                let left = self.operand(left, scope);
                let right = self.operand(right, scope);
                computed(*operator, &left, &right)
            }
            Expr::Count(rows) => self.sum(None, rows, scope),
            Expr::Sum(path, rows) => self.sum(Some(path), rows, scope),
            Expr::Elements(elements) if elements.is_number() => self.number_of_elements(elements, scope),
            Expr::Compare(..)
            | Expr::Is(..)
            | Expr::In(..)
            | Expr::Exists(..)
            | Expr::Gone
            | Expr::Not(_)
            | Expr::All(_)
            | Expr::Any(_)
            | Expr::Implies(..)
            | Expr::Quantified { .. }
            | Expr::Unique(..)
            | Expr::Elements(_)
            | Expr::Record(..) => self.refuse("conditions as operands"),
        }
    }

    pub(crate) fn scalar(&mut self, path: &Path, scope: &TermScope) -> String {
        if self.record_at(path, scope).is_some() {
            return self.refuse("records as operands");
        }
        self.value_at(path, scope)
    }

    /// Returns the term for the value at the end of a path. It is arbitrary if the value is absent.
    pub(crate) fn value_at(&mut self, path: &Path, scope: &TermScope) -> String {
        self.path(path, 0, scope).value
    }

    /// Returns the presence and the value at the end of a path. If that is a record, a positive `offset` selects one of
    /// the places within it.
    pub fn path(&mut self, path: &Path, offset: usize, scope: &TermScope) -> PlaceTerms {
        if let Root::Element(depth) = path.root {
            let element = &scope.elements[depth];
            let value =
                if let [_, Step::Field(index)] = path.steps[..] { field_of(element, index) } else { element.clone() };
            return PlaceTerms::present(value);
        }
        match (&path.root, self.places.of_path(path, &scope.roots).map(|place| place.plus(offset))) {
            (Root::Key(entity, key), Some(place)) if path.built_key().is_some() => {
                self.in_built_key(self.places.key(*entity), key, place, scope)
            }
            (Root::Key(_, key), _) => PlaceTerms::present(self.operand(key, scope)),
            // The state of a row has no place.
            (root, None) => PlaceTerms::present(self.at_root(root, RowFunction::State, scope)),
            (Root::Input, Some(place)) => {
                let (is_present, value) = self.input(place);
                PlaceTerms { is_present, value }
            }
            (root, Some(place)) => {
                let (entity, key, moment) = self.row(root, scope);
                PlaceTerms {
                    is_present: self.read(entity, RowFunction::Has(place), &key, moment),
                    value: self.read(entity, RowFunction::At(place), &key, moment),
                }
            }
        }
    }

    fn at_root(&mut self, root: &Root, function: RowFunction, scope: &TermScope) -> String {
        let (entity, key, moment) = self.row(root, scope);
        self.read(entity, function, &key, moment)
    }

    /// Returns the entity and the key of a row, and the world in which it is read.
    pub fn row(&mut self, root: &Root, scope: &TermScope) -> (EntityId, String, Moment) {
        let entity = scope.roots.entity_of(root);
        let key = match root {
            Root::Basis if self.has_basis => return (entity, scope.key.clone(), Moment::Issued),
            Root::Basis => self.refuse("`basis`"),
            Root::Bound(depth) => scope.keys[*depth].clone(),
            Root::Other(lookup) => self.key_at(entity, &lookup.key, scope),
            Root::Row | Root::Before | Root::After | Root::Input | Root::Key(..) => scope.key.clone(),
            Root::Element(_) => unreachable!("an element is no row"),
        };
        self.name_key(entity, &key);
        (entity, key, if *root == Root::Before { Moment::Before } else { scope.moment })
    }
}

/// Applies an operator to two terms.
pub(super) fn computed(operator: Arithmetic, left: &str, right: &str) -> String {
    match operator {
        Arithmetic::Min => format!("(let ((a {left}) (b {right})) (ite (< a b) a b))"),
        Arithmetic::Max => format!("(let ((a {left}) (b {right})) (ite (> a b) a b))"),
        // Divisors are positive, and for those SMT-LIB rounds down as the interpreter does.
        Arithmetic::Div => format!("(div {left} {right})"),
        Arithmetic::Rem => format!("(mod {left} {right})"),
        Arithmetic::Add | Arithmetic::Sub | Arithmetic::Mul => format!("({} {left} {right})", operator.symbol()),
    }
}
