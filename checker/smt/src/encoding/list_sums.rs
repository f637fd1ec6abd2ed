//! Relates the sum over a list to its length and to the values that occur in it.
//!
//! The sum is an uninterpreted function of the list, a [`ListFunction`]. A *law* is a formula about it, and a function
//! that "states" one returns it as SMT-LIB text. There are two kinds of script:
//!
//! - A script for a proof has lists of any length. Its laws only bound the sum, and must be true of all real lists.
//! - A *finite* script seeks an example, and its lists hold only the few values in [`SmtScript::elements`]. It writes the
//!   sum out, for which it excludes some real lists. That can only lose an example.

use super::element_exprs::{limit_of_elements, whole_element};
use super::formula::TermScope;
use super::list_functions::{ListFunction, ListFunctionId};
use super::lists::ListTerm;
use super::script::SmtScript;
use super::{INT, TRUE, and, apply, clamped};
use selvedge_spec::internal::places::{PlaceId, sort_of};
use selvedge_spec::ir::{Elements, Expr, ListQuery, Step, Type};

/// The maximum number of occurrences of one value in a list that a script with finitely many rows adds up. More would
/// need a product.
const MAX_SUMMED_OCCURRENCES: usize = 2;

impl SmtScript<'_> {
    /// States what is known of a function that adds up whole elements; `true` for any other function.
    pub(super) fn law_of_sum(&self, function: ListFunctionId, list: &ListTerm, sum: &str) -> String {
        let ListFunction { element, query, condition } = self.list_functions.get(function);
        let adds_elements = matches!(query, ListQuery::Sum(summand) if summand.steps == [Step::Element]);
        let is_unfiltered = *condition == Expr::All(Vec::new());
        if adds_elements && !self.is_finite {
            self.bounds_of_sum(element.as_ref(), is_unfiltered, list, sum)
        } else if adds_elements && is_unfiltered {
            self.value_of_finite_sum(list, sum)
        } else {
            TRUE.to_owned()
        }
    }

    /// States the laws of a sum over a list of any length.
    ///
    /// - The sum is negative, or less than one of its terms, only if a term is negative.
    /// - It is beyond a limit times the length only if a term is beyond that limit.
    /// - The sum of a single term is that term.
    fn bounds_of_sum(&self, element: Option<&Type>, is_unfiltered: bool, list: &ListTerm, sum: &str) -> String {
        let has_any = list.contains("any");
        let has_negative = format!("(exists ((any Int)) (and (< any 0) {has_any}))");
        let mut parts = vec![format!("(or (>= {sum} 0) {has_negative})")];
        if let Some(limit) = element.and_then(|element| self.small_limit(element)) {
            let has_greater = format!("(exists ((any Int)) (and (> any {limit}) {has_any}))");
            parts.push(format!("(or (<= {sum} (* {limit} {})) {has_greater})", list.length));
        }
        if is_unfiltered {
            // `limit_of_sum` has noted these limits before the script had this sum.
            for (order, limit) in &self.list_functions.element_limits {
                let order = order.symbol();
                let total = clamped(&format!("(* {limit} {})", list.length), INT);
                let has_beyond = format!("(exists ((any Int)) (and (not ({order} any {limit})) {has_any}))");
                parts.push(format!("(or ({order} {sum} {total}) {has_beyond})"));
            }
            parts.push(format!("(or (forall ((any Int)) (=> {has_any} (<= any {sum}))) {has_negative})"));
            parts.push(format!("(=> (= {} 1) (forall ((any Int)) (=> {has_any} (= any {sum}))))", list.length));
        }
        and(&parts)
    }

    /// States the sum of a list that has only named elements, and that none of them occurs too often to be added up.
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
        let [_, Step::Field(index)] = summand.steps[..] else { return None };
        let (_, (least, _)) = sort_of(self.places.system, &self.flat_record(place)?.fields[index].ty);
        if least >= 0 { Some(format!("(>= {sum} 0)")) } else { None }
    }

    /// States what `all e in list: e >= 32` implies, if the script has the sum of such a list: it is at least 32 times the length.
    /// The same goes for the other orders, and for a false `some`. Without such a sum, it notes the limit for a later one.
    pub(super) fn limit_of_sum(&mut self, elements: &Elements, is_true: bool, scope: &TermScope) -> Option<String> {
        let is_nested = !scope.elements.is_empty();
        if is_nested || self.is_finite {
            return None;
        }

        let (order, limit) = limit_of_elements(elements, is_true)?;
        let element = self.places.element_type(self.places.of_path(&elements.list, &scope.roots)?).cloned();
        let plain_sum =
            ListFunction { element, query: ListQuery::Sum(whole_element()), condition: Expr::All(Vec::new()) };
        let Some(function) = self.list_functions.find(&plain_sum) else {
            self.list_functions.element_limits.insert((order, limit));
            return None;
        };
        let total = clamped(&format!("(* {limit} {})", self.list_at(&elements.list, 0, scope).length), INT);
        let sum = function.applied_to(&self.value_at(&elements.list, scope));
        Some(format!("({} {sum} {total})", order.symbol()))
    }
}
