//! Relates the sum over a list, which is a list function, to its length and to the values that occur in it.
//!
//! In an unbounded script, the laws only bound the sum. A finite script writes the sum out, for which it excludes some
//! real lists.

use super::element_exprs::LimitOfElements;
use super::list_functions::{ListFunction, ListFunctionId, ListFunctions};
use super::lists::{ANY, ListTerm};
use super::record_elements::FlatRecord;
use super::world::Worlds;
use super::{INT, TRUE, and, apply, clamped};
use selvedge_spec::ir::{Expr, ListQuery, Step, Type};
use selvedge_spec::places::{PlaceId, sort_of};

/// The maximum number of occurrences of one value in a list that a script with finitely many rows adds up. More would
/// need a product.
const MAX_SUMMED_OCCURRENCES: usize = 2;

/// States the laws of the list functions that are sums. It changes nothing in the script.
pub(super) struct ListSums<'s, 'a> {
    pub(super) worlds: &'s Worlds<'a>,
    pub(super) list_functions: &'s ListFunctions,
}

impl ListSums<'_, '_> {
    /// States what is known of a function that adds up whole elements; `true` for any other function.
    pub(super) fn law_of_sum(&self, function: ListFunctionId, list: &ListTerm, sum: &str) -> String {
        let ListFunction { element, query, condition } = self.list_functions.get(function);
        let adds_elements = matches!(query, ListQuery::Sum(summand) if summand.steps == [Step::Element]);
        let is_unfiltered = *condition == Expr::ALWAYS;
        if !adds_elements {
            return TRUE.to_owned();
        }

        if self.worlds.domain.is_finite {
            return if is_unfiltered { self.value_of_finite_sum(list, sum) } else { TRUE.to_owned() };
        }
        let mut laws = self.laws_of_any_sum(element.as_ref(), list, sum);
        if is_unfiltered {
            laws.extend(self.laws_of_unfiltered_sum(list, sum));
        }
        and(&laws)
    }

    /// States the laws of a sum over any selection of the elements.
    fn laws_of_any_sum(&self, element: Option<&Type>, list: &ListTerm, sum: &str) -> Vec<String> {
        let mut laws = vec![format!("(or (>= {sum} 0) {})", has_negative_element(list))];

        // A sum of `u8` is at most 255 times the length, unless an element is outside that type.
        if let Some(limit) = element.and_then(|element| self.worlds.signature.small_limit(element)) {
            let has_greater = list.some_element(&format!("(> {ANY} {limit})"));
            laws.push(format!("(or (<= {sum} (* {limit} {})) {has_greater})", list.length));
        }
        laws
    }

    /// States the laws that need each element to be a term of the sum.
    fn laws_of_unfiltered_sum(&self, list: &ListTerm, sum: &str) -> Vec<String> {
        let mut laws = self.laws_of_noted_limits(list, sum);

        let none_exceeds_sum = list.all_elements(&format!("(<= {ANY} {sum})"));
        laws.push(format!("(or {none_exceeds_sum} {})", has_negative_element(list)));

        let each_equals_sum = list.all_elements(&format!("(= {ANY} {sum})"));
        laws.push(format!("(=> (= {} 1) {each_equals_sum})", list.length));
        laws
    }

    /// States a law for each limit that `ListCondition::limit_of_sum` has noted. For `>= 32`, it is `sum >= 32 * length`, unless
    /// some element is below 32. That is true of any list, not only of the one that the condition was about.
    fn laws_of_noted_limits(&self, list: &ListTerm, sum: &str) -> Vec<String> {
        let mut laws = Vec::new();
        for &of_elements in &self.list_functions.element_limits {
            let LimitOfElements { order, limit } = of_elements;
            let has_beyond = list.some_element(&format!("(not ({} {ANY} {limit}))", order.symbol()));
            laws.push(format!("(or {} {has_beyond})", sum_keeps_limit(of_elements, list, sum)));
        }
        laws
    }

    /// States the sum of a list in a finite script, and that none of its values occurs too often to be added up.
    fn value_of_finite_sum(&self, list: &ListTerm, sum: &str) -> String {
        let mut parts = Vec::new();
        let mut terms = Vec::new();
        for element in &self.worlds.domain.elements {
            let count = list.count(element);
            parts.push(format!("(<= {count} {MAX_SUMMED_OCCURRENCES})"));
            terms.extend((0..MAX_SUMMED_OCCURRENCES).map(|copy| format!("(ite (> {count} {copy}) {element} 0)")));
        }
        // In a script from `with_crowd`, a list has further elements that show only in its length. They are taken to add
        // to the sum, which is good enough because such a script only suggests guesses.
        let order = if self.worlds.domain.crowd.is_some() { ">=" } else { "=" };
        parts.push(format!("({order} {sum} {})", clamped(&apply("+", "0", &terms), INT)));
        and(&parts)
    }

    /// States that the sum of a field whose type has no negative value is not negative. That holds for each part of a stored list,
    /// because the Rust type of an element has no other values.
    pub(super) fn sign_of_sum(&self, function: ListFunctionId, place: PlaceId, sum: &str) -> Option<String> {
        let ListQuery::Sum(summand) = &self.list_functions.get(function).query else { return None };
        // The summand `e.size` has the steps `[Element, Field]`.
        let [_element, Step::Field(index)] = summand.steps[..] else { return None };
        let summed_field = &FlatRecord::in_list(self.worlds, place)?.fields[index];
        let (_, (least, _)) = sort_of(self.worlds.signature.places.system, &summed_field.ty);
        if least >= 0 { Some(format!("(>= {sum} 0)")) } else { None }
    }
}

/// States `sum >= 32 * length` for the limit `e >= 32`. The order is never strict, so that holds for the empty list too.
pub(super) fn sum_keeps_limit(of_elements: LimitOfElements, list: &ListTerm, sum: &str) -> String {
    let total = clamped(&format!("(* {} {})", of_elements.limit, list.length), INT);
    format!("({} {sum} {total})", of_elements.order.symbol())
}

fn has_negative_element(list: &ListTerm) -> String {
    list.some_element(&format!("(< {ANY} 0)"))
}
