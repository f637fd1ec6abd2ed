//! Relates the sum over a list to its length and to the values that occur in it.
//!
//! The sum is an uninterpreted function of the list, a [`ListFunction`]. A *law* is a formula about it, and a function
//! that "states" one returns it as SMT-LIB text. There are two kinds of script:
//!
//! - A script for a proof has lists of any length. Its laws only bound the sum, and must be true of all real lists.
//! - A *finite* script seeks an example, and its lists hold only the few values in [`SmtScript::elements`]. It writes the
//!   sum out, for which it excludes some real lists. That can only lose an example.

use super::element_exprs::{LimitOfElements, limit_of_elements, whole_element};
use super::formula::TermScope;
use super::list_functions::{ListFunction, ListFunctionId};
use super::lists::{ANY, ListTerm};
use super::script::SmtScript;
use super::{INT, TRUE, and, apply, clamped};
use selvedge_spec::ir::{Elements, Expr, ListQuery, Step, Type};
use selvedge_spec::places::{PlaceId, sort_of};

/// The maximum number of occurrences of one value in a list that a script with finitely many rows adds up. More would
/// need a product.
const MAX_SUMMED_OCCURRENCES: usize = 2;

impl SmtScript<'_> {
    /// States what is known of a function that adds up whole elements; `true` for any other function.
    pub(super) fn law_of_sum(&self, function: ListFunctionId, list: &ListTerm, sum: &str) -> String {
        let ListFunction { element, query, condition } = self.list_functions.get(function);
        let adds_elements = matches!(query, ListQuery::Sum(summand) if summand.steps == [Step::Element]);
        let is_unfiltered = *condition == Expr::ALWAYS;
        if !adds_elements {
            return TRUE.to_owned();
        }

        if self.is_finite {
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
        if let Some(limit) = element.and_then(|element| self.small_limit(element)) {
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

    /// States what `all e in list: e >= 32` implies for the sum of the list: `sum >= 32 * length`. It also handles upper
    /// limits, and a false `some`.
    ///
    /// A script can meet the sum and the condition in either order. If the sum comes first, this returns the formula. If
    /// the condition does, this only notes `>= 32`, and [`Self::laws_of_noted_limits`] states the law with the sum.
    pub(super) fn limit_of_sum(&mut self, elements: &Elements, is_true: bool, scope: &TermScope) -> Option<String> {
        let is_nested = !scope.elements.is_empty();
        if is_nested || self.is_finite {
            return None;
        }

        let of_elements = limit_of_elements(elements, is_true)?;
        let element = self.places.element_type(self.places.of_path(&elements.list, &scope.roots)?).cloned();
        let plain_sum = ListFunction { element, query: ListQuery::Sum(whole_element()), condition: Expr::ALWAYS };
        let Some(function) = self.list_functions.find(&plain_sum) else {
            self.list_functions.element_limits.insert(of_elements);
            return None;
        };

        let list = self.list_at(&elements.list, scope);
        let sum = function.applied_to(&self.value_at(&elements.list, scope));
        Some(sum_keeps_limit(of_elements, &list, &sum))
    }

    /// States a law for each limit that [`Self::limit_of_sum`] has noted. For `>= 32`, it is `sum >= 32 * length`, unless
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
        for element in &self.elements {
            let count = list.count(element);
            parts.push(format!("(<= {count} {MAX_SUMMED_OCCURRENCES})"));
            terms.extend((0..MAX_SUMMED_OCCURRENCES).map(|copy| format!("(ite (> {count} {copy}) {element} 0)")));
        }
        // In a script from `with_crowd`, a list has further elements that show only in its length. They are taken to add
        // to the sum, which is good enough because such a script only suggests guesses.
        let order = if self.crowd.is_some() { ">=" } else { "=" };
        parts.push(format!("({order} {sum} {})", clamped(&apply("+", "0", &terms), INT)));
        and(&parts)
    }

    /// States that the sum of a field whose type has no negative value is not negative. That holds for each part of a stored list,
    /// because the Rust type of an element has no other values.
    pub(super) fn sign_of_sum(&self, function: ListFunctionId, place: PlaceId, sum: &str) -> Option<String> {
        let ListQuery::Sum(summand) = &self.list_functions.get(function).query else { return None };
        // The summand `e.size` has the steps `[Element, Field]`.
        let [_element, Step::Field(index)] = summand.steps[..] else { return None };
        let summed_field = &self.flat_record(place)?.fields[index];
        let (_, (least, _)) = sort_of(self.places.system, &summed_field.ty);
        if least >= 0 { Some(format!("(>= {sum} 0)")) } else { None }
    }
}

/// States `sum >= 32 * length` for the limit `e >= 32`. The order is never strict, so that holds for the empty list too.
fn sum_keeps_limit(of_elements: LimitOfElements, list: &ListTerm, sum: &str) -> String {
    let total = clamped(&format!("(* {} {})", of_elements.limit, list.length), INT);
    format!("({} {sum} {total})", of_elements.order.symbol())
}

fn has_negative_element(list: &ListTerm) -> String {
    list.some_element(&format!("(< {ANY} 0)"))
}
