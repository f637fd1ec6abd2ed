//! Declares an uninterpreted function for each count, sum or test that reads only the elements of a list.
//!
//! The value that a row stores for a list is its *identifier*, an integer of the solver's choice. A *list function* maps
//! that identifier to a result: the sum of the elements may be `(query0 list)`. A test has the result 1 if it is true.
//!
//! A *law* is an axiom that is true of the real function, such as "a list of the length 0 has the sum 0". A missing law
//! leaves the solver more choices, and can only lose a proof. This file asserts the laws for the lists that a script
//! reads, and `built_lists.rs` those for the lists that a step makes by edits.
//!
//! A *place* is a key, a field or an input, with records taken apart into their fields. In a *finite* script only a few
//! named keys have rows, so a law is asserted for each of these instead of being quantified.

use super::and;
use super::element_exprs::LimitOfElements;
use super::formula::{Moment, TermScope};
use super::lists::ListTerm;
use super::script::{KEY, RowFunction, SmtScript, TermSite};
use super::tuples::key_sort;
use selvedge_spec::interpret::Value;
use selvedge_spec::ir::{Elements, EntityId, Expr, ListQuery, Type};
use selvedge_spec::places::PlaceId;
use std::collections::BTreeSet;

/// A count, a sum or a test that reads only the elements of a list.
#[derive(Clone, PartialEq)]
pub(super) struct ListFunction {
    /// The type of the elements; `None` for the characters of a text.
    pub(super) element: Option<Type>,
    pub(super) query: ListQuery,
    pub(super) condition: Expr,
}

/// A declared list function, by the number in its name.
#[derive(Clone, Copy)]
pub(super) struct ListFunctionId(usize);

impl ListFunctionId {
    /// Returns the term for the result of the function for the list with an identifier.
    pub(super) fn applied_to(self, list: &str) -> String {
        format!("(query{} {list})", self.0)
    }
}

/// The list functions that a script has declared.
#[derive(Clone, Default)]
pub(super) struct ListFunctions {
    declared: Vec<ListFunction>,
    /// Limits of elements, such as `>= 32`, that conditions have stated before the sum of these elements was declared.
    /// A later sum gets a law for each.
    pub(super) element_limits: BTreeSet<LimitOfElements>,
}

impl ListFunctions {
    pub(super) fn get(&self, function: ListFunctionId) -> &ListFunction {
        &self.declared[function.0]
    }

    pub(super) fn find(&self, function: &ListFunction) -> Option<ListFunctionId> {
        self.declared.iter().position(|known| known == function).map(ListFunctionId)
    }

    pub(super) fn ids(&self) -> impl Iterator<Item = ListFunctionId> + use<> {
        (0..self.declared.len()).map(ListFunctionId)
    }

    fn add(&mut self, function: ListFunction) -> ListFunctionId {
        self.declared.push(function);
        ListFunctionId(self.declared.len() - 1)
    }
}

/// A law about the result of a function for one list.
struct LawOfResult {
    /// The term for that result.
    result: String,
    law: String,
}

impl SmtScript<'_> {
    /// Returns the term for a count, a sum or a test that reads only the elements of its list.
    pub(super) fn apply_list_function(&mut self, elements: &Elements, scope: &TermScope) -> String {
        let function = self.list_function(elements, scope);
        let result = function.applied_to(&self.value_at(&elements.list, scope));

        match self.term_site() {
            TermSite::UnboundedScript => self.assert_law_of_read_list(function, elements, &result, scope),
            TermSite::FiniteScript | TermSite::UnderVariable => {}
        }
        result
    }

    /// Asserts the law of a function for the list that a condition reads, if the script encodes its contents. The law is
    /// true of every real list. Those before the step have it already, but this may be an input or the result of the step.
    fn assert_law_of_read_list(
        &mut self,
        function: ListFunctionId,
        elements: &Elements,
        result: &str,
        scope: &TermScope,
    ) {
        let place = self.places.of_path(&elements.list, &scope.roots);
        if place.is_some_and(|place| self.is_list(place)) {
            let list = self.list_at(&elements.list, scope);
            let law = self.law_of_contents(function, &list, result);
            self.assert(&law);
        }
    }

    /// Returns the function for a count, a sum or a test. If it is new, this declares it and asserts its laws.
    fn list_function(&mut self, elements: &Elements, scope: &TermScope) -> ListFunctionId {
        let place = self.places.of_path(&elements.list, &scope.roots).expect("a list is no state");
        let element = self.places.element_type(place).cloned();
        let wanted = ListFunction { element, query: elements.query.clone(), condition: elements.condition.clone() };
        if let Some(known) = self.list_functions.find(&wanted) {
            return known;
        }

        let function = self.list_functions.add(wanted);
        self.text += &format!("(declare-fun query{} (Int) Int)\n", function.0);
        self.assert_result_for_empty_list(function, &elements.query);
        self.assert_laws_for_stored_lists(function);
        self.assert_laws_for_built_lists(function);
        function
    }

    /// Asserts the result for the empty list, as in the interpreter: `all` is true, which is 1, and any other is false or 0.
    fn assert_result_for_empty_list(&mut self, function: ListFunctionId, query: &ListQuery) {
        let of_empty = self.result_for_empty_list(function);
        self.assert(&format!("(= {of_empty} {})", u8::from(*query == ListQuery::All)));
    }

    fn result_for_empty_list(&mut self, function: ListFunctionId) -> String {
        function.applied_to(&self.literal(&Value::List([].into())))
    }

    /// Asserts the laws of a function for all lists with its type of elements that rows store before the step.
    fn assert_laws_for_stored_lists(&mut self, function: ListFunctionId) {
        let places = self.places;
        let element = self.list_functions.get(function).element.clone();
        for entity in (0..places.entities.len()).map(EntityId) {
            for place in places.entities[entity.0].iter() {
                if !self.is_list(place) || places.element_type(place) != element.as_ref() {
                    continue;
                }

                if self.is_finite {
                    for key in self.named[entity.0].clone() {
                        let LawOfResult { law, .. } = self.law_in_row(function, entity, place, &key);
                        self.assert(&law);
                    }
                } else {
                    let LawOfResult { result, law } = self.law_in_row(function, entity, place, KEY);
                    let sort = key_sort(places, entity);
                    self.assert(&format!("(forall (({KEY} {sort})) (! {law} :pattern ({result})))"));
                }
            }
        }
    }

    /// Returns the law of a function for the list that a row stores at a place.
    fn law_in_row(&mut self, function: ListFunctionId, entity: EntityId, place: PlaceId, key: &str) -> LawOfResult {
        let list = self.stored_list(entity, place, key, Moment::Before);
        let result = function.applied_to(&self.read(entity, RowFunction::At(place), key, Moment::Before));
        let mut laws = vec![self.law_of_contents(function, &list, &result)];
        laws.extend(self.sign_of_sum(function, place, &result));
        LawOfResult { result, law: and(&laws) }
    }

    /// Returns the law that relates the result of a function to the length and the elements of its list.
    fn law_of_contents(&mut self, function: ListFunctionId, list: &ListTerm, result: &str) -> String {
        let if_empty = format!("(=> (= {} 0) (= {result} {}))", list.length, self.result_for_empty_list(function));
        and(&[if_empty, self.law_of_sum(function, list, result)])
    }
}
