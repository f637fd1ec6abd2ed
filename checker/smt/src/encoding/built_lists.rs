//! Relates the sums, counts and tests over a list to the edits that built the list.
//!
//! Each list is identified by an integer of the solver's choice, its *number*. A *question* that reads only the
//! elements, such as their sum, is an uninterpreted function of that number: `query0`. A *law* is an axiom about such a
//! function. For `b = append(a, x)`, it says `query0(b) = query0(a) + x`, apart from overflow.
//!
//! Each law must be true of all real lists. A missing law leaves the solver more choices, and can only lose a proof.
//! Lists and questions turn up in any order, so each new one gets the laws for all known ones of the other kind.
//!
//! Below, `function` is the index of a question, and an *answer* is its value for one list.

#![deny(clippy::wildcard_enum_match_arm)]

use super::element_exprs::{limit_of_elements, part_of, whole_element, with_element};
use super::formula::{Moment, TermScope};
use super::lists::{FIRST, ListTerm};
use super::position::PathPosition;
use super::records::key_sort;
use super::script::{KEY, RowFunction, SmtScript, is_among};
use super::{INT, TRUE, and, apply, between, clamped, integer, or};
use selvedge_spec::internal::places::{PlaceId, ValueSort, sort_of};
use selvedge_spec::interpret::Value;
use selvedge_spec::ir::{Elements, EntityId, Expr, ListEdit, ListQuery, Step, Type, ValueExpr};

/// The maximum number of occurrences of one value in a list that a script with finitely many rows adds up. More would
/// need a product.
const MAX_SUMMED_OCCURRENCES: usize = 2;

/// A question about lists that reads only their elements.
#[derive(Clone, PartialEq)]
pub(crate) struct ListFunction {
    /// The type of the elements; `None` for the characters of a text.
    element: Option<Type>,
    query: ListQuery,
    condition: Expr,
}

/// A list that an outcome makes by editing another.
#[derive(Clone)]
pub(crate) struct BuiltList {
    place: PlaceId,
    number: String,
    /// The number of the list before the edits.
    base: String,
    /// The length of the list before the edits, if the script encodes it.
    base_length: Option<String>,
    /// Each element with the change of the length by its edit: 1, 0 or -1.
    edits: Vec<(ValueExpr, String)>,
    /// True if all edits are `append`.
    only_appends: bool,
    /// True if all edits are `remove`.
    only_removes: bool,
    /// The list after the edits, if they do more than append.
    result: Option<ListTerm>,
    scope: TermScope,
    /// The condition under which the outcome answers.
    taken: String,
    /// The position of the step that builds it.
    position: PathPosition,
}

impl SmtScript<'_> {
    /// Returns the number of the list that some edits make. If no law can describe the edits, the solver chooses any
    /// list.
    pub(crate) fn built_list(
        &mut self,
        place: PlaceId,
        base: &ValueExpr,
        edits: &[(ListEdit, ValueExpr)],
        scope: &TermScope,
    ) -> String {
        if self.has_bound_variable() {
            return self.any_for_each_row(place);
        }
        let only_appends = edits.iter().all(|(edit, _)| *edit == ListEdit::Append);
        let only_removes = edits.iter().all(|(edit, _)| *edit == ListEdit::Remove);
        let changes = if only_appends {
            Some(vec![integer(1); edits.len()])
        } else {
            self.changes_of_length(place, base, edits, scope)
        };
        let Some(changes) = changes else { return self.any_for_each_row(place) };
        let base_length = if self.is_list(place) { Some(self.assigned_list(place, base, scope).length) } else { None };
        let edited = ValueExpr::List(base.clone().into(), edits.to_vec());
        let result = if only_appends { None } else { Some(self.assigned_list(place, &edited, scope)) };
        let base = match base {
            ValueExpr::Literal(literal) => self.literal(&literal.into()),
            ValueExpr::Path(path) => self.value_at(path, scope),
            ValueExpr::List(..) | ValueExpr::Record(..) | ValueExpr::Number(_) | ValueExpr::Absent => {
                return self.any_for_each_row(place);
            }
        };

        let number = self.constant();
        let edits = edits.iter().map(|(_, element)| element.clone()).zip(changes).collect();
        let list = BuiltList {
            place,
            number: number.clone(),
            base,
            base_length,
            edits,
            only_appends,
            only_removes,
            result,
            scope: scope.clone(),
            taken: self.taken.clone(),
            position: self.position.clone(),
        };
        (0..self.list_queries.len()).for_each(|function| self.assert_answer(function, &list));
        if self.reads_first_elements {
            self.assert_first_element(&list);
        }
        self.built_lists.push(list);
        number
    }

    /// Returns the term for the first element of the list with a number.
    pub(super) fn first_element(&mut self, list: &str) -> String {
        if !std::mem::replace(&mut self.reads_first_elements, true) {
            self.built_lists.clone().iter().for_each(|list| self.assert_first_element(list));
        }
        format!("({FIRST} {list})")
    }

    /// Returns the term for the first element of a list, unless the script has said nothing about first elements.
    pub fn known_first_element(&self, list: &str) -> Option<String> {
        if self.reads_first_elements { Some(format!("({FIRST} {list})")) } else { None }
    }

    fn assert_first_element(&mut self, list: &BuiltList) {
        self.assert_of_step(list, |script| script.law_of_first_element(list));
    }

    /// Asserts a law of a list, if it has one. In a path, the law reads the inputs and the rows of the step that built the list.
    fn assert_of_step(&mut self, list: &BuiltList, law: impl FnOnce(&mut Self) -> Option<String>) {
        if let Some(law) = self.at_position(list.position.clone(), |script| script.attempt(law).flatten()) {
            self.assert(&format!("(=> {} {law})", list.taken));
        }
    }

    /// States that `append` keeps the first element unless there was none, and `remove` unless it takes that value.
    fn law_of_first_element(&mut self, list: &BuiltList) -> Option<String> {
        let is_empty = format!("(= {} 0)", list.base_length.as_ref()?);
        let mut values = Vec::new();
        for (value, _) in &list.edits {
            values.push(match self.element_sort(list.place) {
                (ValueSort::Record, _) => self.record_number(list.place, value, &list.scope)?,
                _ => self.operand(&part_of(value, &[])?, &list.scope),
            });
        }

        let [before, after] = [&list.base, &list.number].map(|number| format!("({FIRST} {number})"));
        if list.only_appends {
            Some(format!("(= {after} (ite {is_empty} {} {before}))", values.first()?))
        } else if list.only_removes {
            let remains = format!("(and (> {} 0) (= {after} {before}))", list.result.as_ref()?.length);
            Some(or(&[is_empty, is_among(&before, &values), remains]))
        } else {
            None
        }
    }

    /// Returns the term for the change of the length by each edit; `None` if the solver cannot compare the elements.
    fn changes_of_length(
        &mut self,
        place: PlaceId,
        base: &ValueExpr,
        edits: &[(ListEdit, ValueExpr)],
        scope: &TermScope,
    ) -> Option<Vec<String>> {
        let element = self.places.element_type(place)?;
        let are_known = sort_of(self.places.system, element).0 == ValueSort::Int
            || edits.iter().all(|(_, value)| self.record_number(place, value, scope).is_some());
        if !self.is_list(place) || !are_known {
            return None;
        }

        let mut lengths = Vec::new();
        for count in 0..=edits.len() {
            let list = ValueExpr::List(base.clone().into(), edits[..count].to_vec());
            lengths.push(self.assigned_list(place, &list, scope).length);
        }
        Some(lengths.windows(2).map(|pair| format!("(- {} {})", pair[1], pair[0])).collect())
    }

    /// Returns the index of the function for a question, and declares it if it is new.
    pub(crate) fn list_function(&mut self, elements: &Elements, scope: &TermScope) -> usize {
        let place = self.places.of_path(&elements.list, &scope.roots).expect("a list is no state");
        let element = self.places.element_type(place).cloned();
        let function = ListFunction { element, query: elements.query.clone(), condition: elements.condition.clone() };
        if let Some(known) = self.list_queries.iter().position(|known| *known == function) {
            return known;
        }

        let index = self.list_queries.len();
        let empty = self.literal(&Value::List([].into()));
        self.text += &format!("(declare-fun query{index} (Int) Int)\n");
        // For the empty list, `all` is true, which is 1. Every other answer is false or 0.
        self.assert(&format!("(= (query{index} {empty}) {})", u8::from(elements.query == ListQuery::All)));
        self.list_queries.push(function);

        self.assert_answers_of_stored_lists(index);
        self.built_lists.clone().iter().for_each(|list| self.assert_answer(index, list));
        index
    }

    /// Relates a function to the lengths and the elements of all stored lists.
    fn assert_answers_of_stored_lists(&mut self, function: usize) {
        let places = self.places;
        let element = self.list_queries[function].element.clone();
        for entity in (0..places.entities.len()).map(EntityId) {
            for place in places.entities[entity.0].iter() {
                if !self.is_list(place) || places.element_type(place) != element.as_ref() {
                    continue;
                }

                let keys = if self.is_finite { self.named[entity.0].clone() } else { vec![KEY.to_owned()] };
                for key in keys {
                    let list = self.stored_list(entity, place, &key, Moment::Before);
                    let answer = format!(
                        "(query{function} {})",
                        self.read(entity, RowFunction::At(place), &key, Moment::Before)
                    );
                    let mut laws = vec![self.law_of_answer(function, &list, &answer)];
                    laws.extend(self.sign_of_sum(function, place, &answer));
                    let law = and(&laws);
                    let sort = key_sort(places, entity);
                    self.assert(&if self.is_finite {
                        law
                    } else {
                        format!("(forall (({KEY} {sort})) (! {law} :pattern ({answer})))")
                    });
                }
            }
        }
    }

    /// States what the length and the elements of a list say about the value of a function for it.
    pub(crate) fn law_of_answer(&mut self, function: usize, list: &ListTerm, answer: &str) -> String {
        let empty = self.literal(&Value::List([].into()));
        let if_empty = format!("(=> (= {} 0) (= {answer} (query{function} {empty})))", list.length);
        and(&[if_empty, self.law_of_sum(function, list, answer)])
    }

    /// States what is known of a function that adds up whole elements; `true` for any other function.
    fn law_of_sum(&self, function: usize, list: &ListTerm, sum: &str) -> String {
        let ListFunction { element, query, condition } = &self.list_queries[function];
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
            for (order, limit) in &self.element_limits {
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
        // A crowd only suggests guesses. Its elements, which show only in the length, are taken to add to the sum.
        let order = if self.crowd.is_some() { ">=" } else { "=" };
        parts.push(format!("({order} {sum} {})", clamped(&apply("+", "0", &terms), INT)));
        and(&parts)
    }

    /// States that the sum of a field whose type has no negative value is not negative. That holds for each part of a stored list,
    /// because the Rust type of an element has no other values.
    fn sign_of_sum(&self, function: usize, place: PlaceId, sum: &str) -> Option<String> {
        let ListQuery::Sum(summand) = &self.list_queries[function].query else { return None };
        let [_, Step::Field(index)] = summand.steps[..] else { return None };
        let (_, (least, _)) = sort_of(self.places.system, &self.flat_record(place)?.fields[index].ty);
        if least >= 0 { Some(format!("(>= {sum} 0)")) } else { None }
    }

    /// States what `all e in list: e >= 32` implies, if the script has the sum of such a list: it is at least 32 times the length.
    /// The same goes for the other orders, and for a false `some`. Without such a sum, it notes the limit for a later one.
    pub(super) fn limit_of_sum(&mut self, elements: &Elements, value: bool, scope: &TermScope) -> Option<String> {
        if !scope.elements.is_empty() || self.is_finite {
            return None;
        }

        let (order, limit) = limit_of_elements(elements, value)?;
        let element = self.places.element_type(self.places.of_path(&elements.list, &scope.roots)?).cloned();
        let sum = ListFunction { element, query: ListQuery::Sum(whole_element()), condition: Expr::All(Vec::new()) };
        let Some(function) = self.list_queries.iter().position(|known| *known == sum) else {
            self.element_limits.insert((order, limit));
            return None;
        };
        let total = clamped(&format!("(* {limit} {})", self.list_at(&elements.list, 0, scope).length), INT);
        Some(format!("({} (query{function} {}) {total})", order.symbol(), self.value_at(&elements.list, scope)))
    }

    fn assert_answer(&mut self, function: usize, list: &BuiltList) {
        self.assert_of_step(list, |script| script.answer(function, list));
    }

    /// States the value of a function for a built list; `None` if the question is about other lists, or has no law.
    fn answer(&mut self, function: usize, list: &BuiltList) -> Option<String> {
        let ListFunction { element, query, condition } = self.list_queries[function].clone();
        if element.as_ref() != self.places.element_type(list.place) {
            return None;
        }

        let mut tests = Vec::new();
        let mut terms = Vec::new();
        for (value, change) in &list.edits {
            // The condition has no quantifier, so its formula is false exactly if it is.
            let test = self.condition(&with_element(&condition, value)?, true, &list.scope);
            let term = if let ListQuery::Sum(path) = &query {
                self.operand(&part_of(value, &path.steps[1..])?, &list.scope)
            } else {
                integer(1)
            };
            let signed = if list.only_appends {
                term
            } else {
                format!("(ite (= {change} 0) 0 (ite (> {change} 0) {term} (- {term})))")
            };
            terms.push(format!("(ite {test} {signed} 0)"));
            tests.push(test);
        }

        let [before, after] = [&list.base, &list.number].map(|number| format!("(query{function} {number})"));
        tests.push(format!("(= 1 {before})"));
        match query {
            ListQuery::All | ListQuery::Some | ListQuery::First if !list.only_appends => None,
            ListQuery::All => Some(format!("(= (= 1 {after}) {})", and(&tests))),
            ListQuery::Some => Some(format!("(= (= 1 {after}) {})", or(&tests))),
            // The tests are those of the appended elements, and then that of the old list.
            ListQuery::First => {
                let (of_new, of_old) = tests.first().zip(tests.last())?;
                Some(format!("(= (= 1 {after}) (ite (= {} 0) {of_new} {of_old}))", list.base_length.as_ref()?))
            }
            ListQuery::Count | ListQuery::Sum(_) => {
                // A sum at an end of the range may stand for one beyond it. Adding to it then gives at most, or at least, this.
                let total = clamped(&format!("(+ {before} {})", apply("+", "0", &terms)), INT);
                let [low, high] = [INT.0, INT.1].map(integer);
                let at_most = format!("(or (= {before} {high}) (<= {after} {total}))");
                let at_least = format!("(or (= {before} {low}) (>= {after} {total}))");
                let mut parts = vec![between(&before, INT), at_most, at_least];

                // The result is a real list too, so what remains of a sum is no less than a remaining term.
                if !self.is_finite
                    && let Some(result) = &list.result
                {
                    parts.push(self.law_of_sum(function, result, &after));
                }
                if list.only_removes {
                    parts.extend(self.sign_of_sum(function, list.place, &after));
                }
                Some(and(&parts))
            }
        }
    }
}
