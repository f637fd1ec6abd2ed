//! Encodes quantifiers over rows, keys and the elements of lists.
//!
//! A formula `p` about a key is quantified in one of three ways:
//!
//! | case | result |
//! |---|---|
//! | only the named keys `a` and `b` count | `(and (p a) (p b))`, or `(or (p a) (p b))` |
//! | some key, outside all variables | `(p c1)` for a new constant |
//! | any other | `(forall ((k0 Int)) (p k0))`, or the same with `exists` |
//!
//! The new constant is sound only if the result is not negated.

use super::domain::Domain;
use super::formula::Moment;
use super::signature::RowFunction;
use super::translator::Translator;
use super::tuples::{key_sort, new_key};
use super::{and, or};
use selvedge_spec::ir::EntityId;

/// Writes the formula for one key or element.
type Instance<'f> = &'f dyn Fn(&mut Translator<'_, '_>, &str) -> String;

/// The rows of which a formula is claimed.
#[derive(Clone, Copy, PartialEq)]
pub(super) enum Quantifier {
    All,
    /// All rows whose keys the script has named so far. That follows from [`Quantifier::All`], and needs no variable.
    AllNamed,
    Some,
}

impl Quantifier {
    /// Returns the quantifier with which to state that a claim about all rows has a value.
    pub(super) fn of_universal(value: bool) -> Self {
        if value { Self::All } else { Self::Some }
    }

    fn is_universal(self) -> bool {
        match self {
            Self::All | Self::AllNamed => true,
            Self::Some => false,
        }
    }

    /// Writes the quantifier out, given its formula for each of finitely many values.
    fn over_instances(self, instances: &[String]) -> String {
        if self.is_universal() { and(instances) } else { or(instances) }
    }

    /// States that all rows of an entity, or some row, satisfy a formula about their key.
    pub(super) fn over_rows(
        self,
        translator: &mut Translator<'_, '_>,
        entity: EntityId,
        moment: Moment,
        body: Instance<'_>,
    ) -> String {
        if self.ranges_over_named_keys(&translator.worlds.domain) && moment == Moment::After {
            // If no key is named, there is no instance whose `read` could note a change.
            translator.worlds.note_read_of_change();
        }

        let connective = if self.is_universal() { "=>" } else { "and" };
        self.over_keys(translator, entity, &|translator, key| {
            let exists = translator.worlds.read(entity, RowFunction::Exists, key, moment);
            format!("({connective} {exists} {})", body(translator, key))
        })
    }

    /// States that all keys of an entity, or some key, satisfy a formula, whether they have a row or not.
    pub(super) fn over_keys(
        self,
        translator: &mut Translator<'_, '_>,
        entity: EntityId,
        instance: Instance<'_>,
    ) -> String {
        let places = translator.places;
        if self.ranges_over_named_keys(&translator.worlds.domain) {
            let keys = translator.worlds.domain.named[entity.0].clone();
            return self.over_instances(&keys.iter().map(|key| instance(translator, key)).collect::<Vec<_>>());
        }
        if self.can_name_witness(translator) {
            let key = new_key(translator.text, places, entity);
            translator.name_key(entity, &key);
            return instance(translator, &key);
        }

        self.with_variable(translator, &key_sort(places, entity), &|translator, key| {
            let formula = instance(translator, key);
            if self.is_universal() { translator.worlds.with_trigger(&formula, entity, key) } else { formula }
        })
    }

    /// States that all values that a list could contain, or some value, satisfy a formula.
    pub(super) fn over_values(self, translator: &mut Translator<'_, '_>, instance: Instance<'_>) -> String {
        if translator.worlds.domain.is_finite {
            let elements = translator.worlds.domain.elements.clone();
            self.over_instances(&elements.iter().map(|element| instance(translator, element)).collect::<Vec<_>>())
        } else if self.can_name_witness(translator) {
            let witness = translator.text.constant();
            instance(translator, &witness)
        } else {
            self.with_variable(translator, "Int", instance)
        }
    }

    /// Returns true for `some` outside all variables. Its witness depends on nothing, so a new constant can name it
    /// (Skolemisation).
    fn can_name_witness(self, translator: &Translator<'_, '_>) -> bool {
        self == Self::Some && !translator.has_bound_variable()
    }

    fn ranges_over_named_keys(self, domain: &Domain) -> bool {
        domain.is_finite || self == Self::AllNamed
    }

    /// States that all values of a sort, or some value, satisfy a formula.
    fn with_variable(self, translator: &mut Translator<'_, '_>, sort: &str, body: Instance<'_>) -> String {
        let variable = translator.next_variable();
        let formula = translator.under_variable(|translator| body(translator, &variable));
        let binder = if self.is_universal() { "forall" } else { "exists" };
        format!("({binder} (({variable} {sort})) {formula})")
    }
}
