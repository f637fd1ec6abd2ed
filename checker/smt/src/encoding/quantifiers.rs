//! Encodes quantifiers over rows and keys.
//!
//! A key is *named* if the script has a term for it. In a *finite* script, only named keys have rows. A formula `p` about
//! a key is quantified in one of three ways:
//!
//! | case | result |
//! |---|---|
//! | only the named keys `a` and `b` count | `(and (p a) (p b))`, or `(or (p a) (p b))` |
//! | some key, outside all variables | `(p c1)` for a new constant |
//! | any other | `(forall ((k0 Int)) (p k0))`, or the same with `exists` |
//!
//! A function that "states" something returns a formula as SMT-LIB text. The new constant is sound only if the result is
//! not negated.

use super::basis::ISSUED;
use super::formula::Moment;
use super::script::{RowFunction, SmtScript};
use super::tuples::key_sort;
use super::{and, or};
use selvedge_spec::ir::EntityId;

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

    pub(super) fn is_universal(self) -> bool {
        match self {
            Self::All | Self::AllNamed => true,
            Self::Some => false,
        }
    }

    /// Writes the quantifier out, given its formula for each of finitely many values.
    pub(super) fn over_instances(self, instances: &[String]) -> String {
        if self.is_universal() { and(instances) } else { or(instances) }
    }
}

impl SmtScript<'_> {
    /// States that all rows of an entity, or some row, satisfy a formula about their key.
    pub(crate) fn quantify(
        &mut self,
        entity: EntityId,
        quantifier: Quantifier,
        moment: Moment,
        body: &dyn Fn(&mut Self, &str) -> String,
    ) -> String {
        let connective = if quantifier.is_universal() { "=>" } else { "and" };
        let instance = |script: &mut Self, key: &str| {
            let exists = script.read(entity, RowFunction::Exists, key, moment);
            format!("({connective} {exists} {})", body(script, key))
        };
        if self.ranges_over_named_keys(quantifier) && moment == Moment::After {
            // If no key is named, there is no instance whose `read` could note a change.
            self.note_read_of_change();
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
        if self.ranges_over_named_keys(quantifier) {
            let instances: Vec<_> = self.named[entity.0].clone().iter().map(|key| instance(self, key)).collect();
            return quantifier.over_instances(&instances);
        }
        if self.can_name_witness(quantifier) {
            let key = self.new_key(entity);
            self.name_key(entity, &key);
            return instance(self, &key);
        }

        self.with_variable(quantifier, &key_sort(self.places, entity), &|script, key| {
            let formula = instance(script, key);
            if quantifier.is_universal() { script.with_trigger(&formula, entity, key) } else { formula }
        })
    }

    /// Returns true for `some` outside all variables. Its witness depends on nothing, so a new constant can name it
    /// (Skolemisation).
    pub(super) fn can_name_witness(&self, quantifier: Quantifier) -> bool {
        quantifier == Quantifier::Some && !self.has_bound_variable()
    }

    fn ranges_over_named_keys(&self, quantifier: Quantifier) -> bool {
        self.is_finite || quantifier == Quantifier::AllNamed
    }

    /// Lets the solver instantiate a formula with each key whose existence the script tests. That changes no meaning.
    /// Left to itself, Z3 picks triggers that miss a needed row, or that fire without end.
    pub(crate) fn with_trigger(&self, formula: &str, entity: EntityId, key: &str) -> String {
        let name = self.name(entity, RowFunction::Exists);
        // `basis` reads a second world, in which the command was issued. A test of existence there is a trigger too.
        let issued = if self.has_basis { format!(" :pattern ((|{name}{ISSUED}| {key}))") } else { String::new() };
        format!("(! {formula} :pattern ((|{name}| {key})){issued})")
    }

    /// States that all values of a sort, or some value, satisfy a formula.
    pub(crate) fn with_variable(
        &mut self,
        quantifier: Quantifier,
        sort: &str,
        body: &dyn Fn(&mut Self, &str) -> String,
    ) -> String {
        let variable = self.next_variable();
        let formula = self.under_variable(|script| body(script, &variable));
        let binder = if quantifier.is_universal() { "forall" } else { "exists" };
        format!("({binder} (({variable} {sort})) {formula})")
    }
}
