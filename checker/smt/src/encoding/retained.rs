//! Encodes `retain`, `pop`, `remove` at an index and `truncate`: the list of the elements that satisfy a condition.

use super::built_lists::{BuiltList, Edit, EditKind, EditedElement};
use super::element_exprs::{compared_position, reads_inside_elements};
use super::formula::TermScope;
use super::list_conditions::{ListCondition, read_order};
use super::list_order::{EditedList, at_most, is_index, item};
use super::lists::{ELEMENT, ListTerm};
use super::translator::{TermSite, Translator};
use selvedge_spec::ir::{Comparison, Elements, ListEdit};
use selvedge_spec::places::PlaceId;

/// The elements of a stored list that an assignment keeps.
pub(super) struct KeptElements<'e> {
    pub(super) kept: &'e Elements,
    pub(super) scope: &'e TermScope,
}

impl KeptElements<'_> {
    /// Returns their contents.
    pub(super) fn contents(&self, translator: &mut Translator<'_, '_>) -> ListTerm {
        let Self { kept, scope } = *self;
        let list = translator.list_at(&kept.list, scope);
        if let Some((Comparison::Ne, index)) = compared_position(&kept.condition, scope) {
            let index = translator.operand(index, scope);
            let id = read_order(translator, &kept.list, scope);
            return without_item(translator, &list, &item(&id, &index), &is_index(&index, &list.length));
        }

        let count = ListCondition { elements: kept, scope }.count_or_sum(translator);
        let length = at_most(&count, &list.length);
        let is_exact = !kept.condition.reads_position()
            && !kept.condition.reads_elements()
            && !kept.condition.relates_rows()
            && !reads_inside_elements(kept);
        let occurrences = if is_exact {
            let is_kept = translator.under_variable(|translator| {
                translator.condition(&kept.condition, true, &scope.with_element(ELEMENT, None))
            });
            format!("(ite {is_kept} {} 0)", list.occurrences)
        } else {
            // The solver chooses how many of each value stay.
            translator.gaps.mark_approximated("the elements that `retain` keeps");
            if translator.has_bound_variable() {
                translator.gaps.mark_unsupported("`retain` in each row");
            }
            let name = translator.text.new_name();
            *translator.text += &format!("(declare-fun {name} (Int) Int)\n");
            at_most(&format!("({name} {ELEMENT})"), &list.occurrences)
        };
        ListTerm { length, occurrences }
    }

    /// Returns a new identifier for them, with the law of their order if there is one. `None` within an `also each`.
    pub(super) fn identifier(
        &self,
        translator: &mut Translator<'_, '_>,
        place: PlaceId,
        is_taken: &str,
    ) -> Option<String> {
        let Self { kept, scope } = *self;
        if translator.has_bound_variable() {
            return None;
        }
        let id = translator.text.constant();
        let Some((comparison @ (Comparison::Ne | Comparison::Lt), index)) = compared_position(&kept.condition, scope)
        else {
            return Some(id);
        };
        let index = translator.operand(index, scope);
        let length = translator.list_at(&kept.list, scope).length;
        let base_id = read_order(translator, &kept.list, scope);
        if comparison == Comparison::Ne {
            let edit = Edit {
                length_change: format!("(ite {} (- 1) 0)", is_index(&index, &length)),
                element: EditedElement::At(index),
            };
            let kind = EditKind::Removals(self.contents(translator));
            let position = translator.worlds.position.clone();
            BuiltList {
                place,
                id: id.clone(),
                base_id,
                base_length: Some(length),
                edits: vec![edit],
                kind,
                scope: scope.clone(),
                taken: is_taken.to_owned(),
                position,
            }
            .declare(translator);
        } else if translator.term_site() == TermSite::UnboundedScript {
            let law = EditedList { id: &base_id, length: &length }.truncated(&id, &at_most(&index, &length));
            translator.text.assert_if_taken(is_taken, &law);
        }
        Some(id)
    }
}

/// Removes an item if `is_there`.
fn without_item(translator: &mut Translator<'_, '_>, list: &ListTerm, item: &str, is_there: &str) -> ListTerm {
    if !translator.has_bound_variable() {
        translator.text.assert(&format!("(=> {is_there} {})", list.contains(item)));
    }
    let shorter = list.edited(ListEdit::Remove, item);
    ListTerm {
        length: format!("(- {} (ite {is_there} 1 0))", list.length),
        occurrences: format!("(ite {is_there} {} {})", shorter.occurrences, list.occurrences),
    }
}
