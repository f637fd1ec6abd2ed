//! Encodes the list that an assignment stores: its contents after `append`, `insert` and `remove`, and its identifier,
//! which gets the laws of `built_lists.rs`.

#![deny(clippy::wildcard_enum_match_arm)]

use super::built_lists::{BuiltList, Edit, EditKind, EditedElement};
use super::formula::TermScope;
use super::lists::ListTerm;
use super::record_elements::record_id;
use super::retained::KeptElements;
use super::translator::{TermSite, Translator};
use super::tuples::key_sort;
use super::{KEY, integer, is_among};
use selvedge_spec::ir::Elements;
use selvedge_spec::ir::{EntityId, ListEdit, ValueExpr};
use selvedge_spec::places::{PlaceId, ValueSort};

/// The effect of some edits on the contents of a list.
struct ContentsChange {
    kind: EditKind,
    base_length: Option<String>,
    /// One term for each edit.
    length_changes: Vec<String>,
}

/// An assignment to the list at a place.
pub(super) struct ListAssignment<'s, 'a> {
    pub(super) translator: Translator<'s, 'a>,
    pub(super) place: PlaceId,
    pub(super) scope: &'s TermScope,
    /// The formula that the outcome with this assignment is taken.
    pub(super) is_taken: &'s str,
}

impl ListAssignment<'_, '_> {
    /// Returns the list that it stores, and asserts what the script needs to know of each edit.
    pub(super) fn assigned_list(&mut self, source: &ValueExpr) -> ListTerm {
        let (base, edits) = match source {
            ValueExpr::Path(path) => return self.translator.list_at(path, self.scope),
            ValueExpr::Literal(literal) => return ListTerm::constant(self.translator.text, &literal.into()),
            ValueExpr::Retained(retained) => {
                return KeptElements { kept: retained.kept(), scope: self.scope }.contents(&mut self.translator);
            }
            ValueExpr::List(base, edits) => (base, edits),
            ValueExpr::Record(..) | ValueExpr::Number(_) | ValueExpr::Absent | ValueExpr::If(_) => {
                unreachable!("the value is a list")
            }
        };

        let mut list = self.assigned_list(base);
        for (edit, element) in edits {
            let term = self.element_term(element);
            list = list.edited(*edit, &term);

            match self.translator.term_site() {
                TermSite::UnderVariable => {}
                TermSite::FiniteScript => self.assert_element_is_named(element, &term),
                TermSite::UnboundedScript => match edit {
                    ListEdit::Remove => self.assert_witness_after_removal(&list),
                    ListEdit::Append | ListEdit::Insert => {}
                },
            }
        }
        list
    }

    /// Returns the integer that encodes an element which an edit adds or removes.
    fn element_term(&mut self, element: &ValueExpr) -> String {
        match self.exact_element_term(element) {
            Some(term) => term,
            // The solver chooses the integer, and the real one is among its choices.
            None => self.any_for_each_row(),
        }
    }

    /// Returns the integer that the expression of an element determines; `None` if the encoding has none.
    fn exact_element_term(&mut self, element: &ValueExpr) -> Option<String> {
        if self.element_sort() == ValueSort::Record {
            return record_id(&mut self.translator, self.place, element, self.scope);
        }
        match element {
            ValueExpr::Literal(literal) => Some(self.translator.text.literal(&literal.into())),
            ValueExpr::Path(path) => Some(self.translator.value_at(path, self.scope)),
            ValueExpr::Number(number) => Some(self.translator.operand(number, self.scope)),
            ValueExpr::Retained(_)
            | ValueExpr::Record(..)
            | ValueExpr::List(..)
            | ValueExpr::Absent
            | ValueExpr::If(_) => None,
        }
    }

    /// Asserts that the element of an edit is a named one, so that the lists of a finite script hold no others. That
    /// loses the steps with other elements, so only a finite script may do it.
    ///
    /// A record or an edited list is exempt, which only admits more steps: in a finite script it has no exact term.
    fn assert_element_is_named(&mut self, element: &ValueExpr, term: &str) {
        let is_exempt = self.element_sort() == ValueSort::Record || matches!(element, ValueExpr::List(..));
        if !is_exempt {
            let is_named = is_among(term, &self.translator.worlds.domain.elements);
            self.translator.text.assert_if_taken(self.is_taken, &is_named);
        }
    }

    /// Asserts that a list of integers is empty after a removal, or has some element. That is true of every real list,
    /// and the witness is a new constant, which nothing else constrains.
    ///
    /// Of a stored list like `[1, 2]`, the axioms promise only one element, which may be the 1. After removing 1, the
    /// solver could then imagine a list with the length 1 in which no value occurs. Lists of other types do without
    /// this assertion, which can only lose a proof.
    fn assert_witness_after_removal(&mut self, list: &ListTerm) {
        if self.element_sort() == ValueSort::Int {
            let witness = self.translator.text.constant();
            let law = format!("(or (= {} 0) {})", list.length, list.contains(&witness));
            self.translator.text.assert_if_taken(self.is_taken, &law);
        }
    }

    fn element_sort(&self) -> ValueSort {
        self.translator.worlds.signature.element_sort(self.place)
    }

    /// Returns a value that the solver can choose for each changed row.
    fn any_for_each_row(&mut self) -> String {
        let entity = self.translator.places.entities.iter().position(|places| places.contains(self.place));
        let sort = key_sort(self.translator.places, EntityId(entity.expect("an assignment is to a field")));
        let name = self.translator.text.new_name();
        *self.translator.text += &format!("(declare-fun {name} ({sort}) Int)\n");
        format!("({name} {KEY})")
    }

    /// Returns the identifier of the list that some edits make of a `base` list, and asserts its laws.
    pub(super) fn identifier(&mut self, base: &ValueExpr, edits: &[(ListEdit, ValueExpr)]) -> String {
        // If no law can describe the edits, the solver chooses any identifier for each changed row.
        let Some(list) = self.built_list(base, edits) else { return self.any_for_each_row() };
        let id = list.id.clone();
        list.declare(&mut self.translator);
        id
    }

    /// Returns the identifier of the list of some elements of another, and asserts its laws.
    pub(super) fn identifier_of_kept(&mut self, kept: &Elements) -> String {
        KeptElements { kept, scope: self.scope }
            .identifier(&mut self.translator, self.place, self.is_taken)
            .unwrap_or_else(|| self.any_for_each_row())
    }

    /// Collects what the laws need to know of some edits, and declares the identifier of their result; `None` if no law
    /// can describe them.
    fn built_list(&mut self, base: &ValueExpr, edits: &[(ListEdit, ValueExpr)]) -> Option<BuiltList> {
        // An `also each` builds a list for each row, and one constant cannot identify them all.
        if self.translator.has_bound_variable() {
            return None;
        }

        let ContentsChange { kind, base_length, length_changes } = if are_all(edits, ListEdit::Append) {
            self.change_by_appends(base, edits.len())
        } else {
            self.change_by_other_edits(base, edits)?
        };
        let base_id = match base {
            ValueExpr::Literal(literal) => self.translator.text.literal(&literal.into()),
            ValueExpr::Path(path) => self.translator.value_at(path, self.scope),
            ValueExpr::Retained(retained) => self.identifier_of_kept(retained.kept()),
            ValueExpr::List(..)
            | ValueExpr::Record(..)
            | ValueExpr::Number(_)
            | ValueExpr::Absent
            | ValueExpr::If(_) => return None,
        };

        let elements = edits.iter().map(|(_, element)| element.clone());
        Some(BuiltList {
            place: self.place,
            id: self.translator.text.constant(),
            base_id,
            base_length,
            edits: elements
                .zip(length_changes)
                .map(|(element, length_change)| Edit { element: EditedElement::Value(element), length_change })
                .collect(),
            kind,
            scope: self.scope.clone(),
            taken: self.is_taken.to_owned(),
            position: self.translator.worlds.position.clone(),
        })
    }

    /// Each `append` adds one element whatever the list holds, so this case can do without the contents.
    fn change_by_appends(&mut self, base: &ValueExpr, count: usize) -> ContentsChange {
        let has_contents = self.translator.worlds.signature.is_list(self.place);
        let base_length = if has_contents { Some(self.assigned_list(base).length) } else { None };
        ContentsChange { kind: EditKind::Appends, base_length, length_changes: vec![integer(1); count] }
    }

    /// The effect of `insert` and `remove` depends on whether the element is in the list. So the result is `None` if the
    /// script lacks the contents, or cannot compare the elements.
    fn change_by_other_edits(&mut self, base: &ValueExpr, edits: &[(ListEdit, ValueExpr)]) -> Option<ContentsChange> {
        let has_contents = self.translator.worlds.signature.is_list(self.place);
        if !has_contents {
            return None;
        }
        // Elements are compared as integers, so a record needs an identifier, which not every record can get.
        let are_comparable = matches!(self.element_sort(), ValueSort::Int | ValueSort::Enum | ValueSort::Bool)
            || edits
                .iter()
                .all(|(_, element)| record_id(&mut self.translator, self.place, element, self.scope).is_some());
        if !are_comparable {
            return None;
        }

        let lengths: Vec<_> = (0..=edits.len()).map(|count| self.after_edits(base, &edits[..count]).length).collect();
        let length_changes = lengths.windows(2).map(|pair| format!("(- {} {})", pair[1], pair[0])).collect();

        let base_length = Some(self.assigned_list(base).length);
        let result = self.after_edits(base, edits);
        let kind = if are_all(edits, ListEdit::Remove) { EditKind::Removals(result) } else { EditKind::Mixed(result) };
        Some(ContentsChange { kind, base_length, length_changes })
    }

    fn after_edits(&mut self, base: &ValueExpr, edits: &[(ListEdit, ValueExpr)]) -> ListTerm {
        self.assigned_list(&ValueExpr::List(base.clone().into(), edits.to_vec()))
    }
}

fn are_all(edits: &[(ListEdit, ValueExpr)], kind: ListEdit) -> bool {
    edits.iter().all(|(edit, _)| *edit == kind)
}
