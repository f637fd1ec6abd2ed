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
use super::records::key_sort;
use super::script::{RowFunction, SmtScript};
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
        let all = quantifier != Quantifier::Some;
        let instance = |script: &mut Self, key: &str| {
            let exists = script.read(entity, RowFunction::Exists, key, moment);
            format!("({} {exists} {})", if all { "=>" } else { "and" }, body(script, key))
        };
        if self.ranges_over_named_keys(quantifier) {
            // A caller skips a claim that reads no change of the step. `read` notes such a reading, but without a named key
            // it is never called. So assume that there is one.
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
        if self.ranges_over_named_keys(quantifier) {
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

    fn ranges_over_named_keys(&self, quantifier: Quantifier) -> bool {
        self.is_finite || quantifier == Quantifier::AllNamed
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
        let variable = self.next_variable();
        let formula = self.under_variable(|script| body(script, &variable));
        format!("({} (({variable} {sort})) {formula})", if all { "forall" } else { "exists" })
    }
}
