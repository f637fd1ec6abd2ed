//! Declares a list function for each count, sum or test that reads only the elements of a list. A test has the result 1
//! if it is true.
//!
//! This file asserts the laws for the lists that a script reads, and `built_lists.rs` those for the lists that a step
//! makes by edits. A finite script gets a law for each named key, instead of a quantified one.

use super::element_exprs::LimitOfElements;
use super::formula::Moment;
use super::list_sums::ListSums;
use super::lists::ListTerm;
use super::signature::RowFunction;
use super::text::SmtText;
use super::tuples::key_sort;
use super::world::Worlds;
use super::{KEY, and};
use selvedge_spec::interpret::Value;
use selvedge_spec::ir::{EntityId, Expr, ListQuery, Type};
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

    /// Declares a new function, without its laws.
    pub(super) fn declare(&mut self, text: &mut SmtText, function: ListFunction) -> ListFunctionId {
        let index = self.declared.len();
        *text += &format!("(declare-fun query{index} (Int) Int)\n");
        self.declared.push(function);
        ListFunctionId(index)
    }
}

/// A law about the result of a function for one list.
struct LawOfResult {
    /// The term for that result.
    result: String,
    law: String,
}

/// Asserts the laws of one list function.
pub(super) struct FunctionLaws<'s, 'a> {
    pub(super) text: &'s mut SmtText,
    pub(super) worlds: &'s mut Worlds<'a>,
    pub(super) list_functions: &'s ListFunctions,
    pub(super) function: ListFunctionId,
}

impl<'a> FunctionLaws<'_, 'a> {
    /// Asserts the laws of a new function for the empty list and for the stored ones.
    pub(super) fn assert_for_new_function(&mut self) {
        self.assert_result_for_empty_list();
        self.assert_laws_for_stored_lists();
    }

    /// Asserts the law for a list that a condition reads, which is true of every real list. Those before the step have it
    /// already, but this may be an input or the result of the step.
    pub(super) fn assert_for_read_list(&mut self, list: &ListTerm, result: &str) {
        let law = self.law_of_contents(list, result);
        self.text.assert(&law);
    }

    /// Asserts the result for the empty list, as in the interpreter: `all` is true, which is 1, and any other is false or 0.
    fn assert_result_for_empty_list(&mut self) {
        let query = &self.list_functions.get(self.function).query;
        let of_empty = self.result_for_empty_list();
        self.text.assert(&format!("(= {of_empty} {})", u8::from(*query == ListQuery::All)));
    }

    fn result_for_empty_list(&mut self) -> String {
        self.function.applied_to(&self.text.literal(&Value::List([].into())))
    }

    /// Asserts the laws of the function for all lists with its type of elements that rows store before the step.
    fn assert_laws_for_stored_lists(&mut self) {
        let places = self.worlds.signature.places;
        let element = self.list_functions.get(self.function).element.clone();
        for entity in (0..places.entities.len()).map(EntityId) {
            for place in places.entities[entity.0].iter() {
                if !self.worlds.signature.is_list(place) || places.element_type(place) != element.as_ref() {
                    continue;
                }

                if self.worlds.domain.is_finite {
                    for key in self.worlds.domain.named[entity.0].clone() {
                        let LawOfResult { law, .. } = self.law_in_row(entity, place, &key);
                        self.text.assert(&law);
                    }
                } else {
                    let LawOfResult { result, law } = self.law_in_row(entity, place, KEY);
                    let sort = key_sort(places, entity);
                    self.text.assert(&format!("(forall (({KEY} {sort})) (! {law} :pattern ({result})))"));
                }
            }
        }
    }

    /// Returns the law of the function for the list that a row stores at a place.
    fn law_in_row(&mut self, entity: EntityId, place: PlaceId, key: &str) -> LawOfResult {
        let list = self.worlds.stored_list(entity, place, key, Moment::Before);
        let result = self.function.applied_to(&self.worlds.read(entity, RowFunction::At(place), key, Moment::Before));
        let mut laws = vec![self.law_of_contents(&list, &result)];
        laws.extend(self.sums().sign_of_sum(self.function, place, &result));
        LawOfResult { result, law: and(&laws) }
    }

    /// Returns the law that relates the result of the function to the length and the elements of its list.
    fn law_of_contents(&mut self, list: &ListTerm, result: &str) -> String {
        let if_empty = format!("(=> (= {} 0) (= {result} {}))", list.length, self.result_for_empty_list());
        and(&[if_empty, self.sums().law_of_sum(self.function, list, result)])
    }

    fn sums(&self) -> ListSums<'_, 'a> {
        ListSums { worlds: self.worlds, list_functions: self.list_functions }
    }
}
