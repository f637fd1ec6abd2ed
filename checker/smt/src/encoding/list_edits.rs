//! Describes a list that an outcome makes by `append`, `insert` and `remove`, for the laws in `built_lists.rs`.
//!
//! Each list has an *identifier*, an integer of the solver's choice. Its *contents* are its length and the number of
//! occurrences of each value. A script may leave them out and have only the identifiers; [`SmtScript::is_list`] is then
//! false. A *place* is a key, a field or an input, with records taken apart into their fields.

#![deny(clippy::wildcard_enum_match_arm)]

use super::formula::TermScope;
use super::integer;
use super::lists::ListTerm;
use super::position::PathPosition;
use super::script::SmtScript;
use selvedge_spec::ir::{ListEdit, ValueExpr};
use selvedge_spec::places::{PlaceId, ValueSort};

/// A list that an outcome makes by editing another, its *base*.
#[derive(Clone)]
pub(super) struct BuiltList {
    pub(super) place: PlaceId,
    pub(super) id: String,
    pub(super) base_id: String,
    /// The length of the base, if the script encodes the contents of lists.
    pub(super) base_length: Option<String>,
    pub(super) edits: Vec<Edit>,
    pub(super) kind: EditKind,
    pub(super) scope: TermScope,
    /// The condition under which the outcome is taken.
    pub(super) taken: String,
    /// The position in a path of the step that builds the list.
    pub(super) position: PathPosition,
}

#[derive(Clone)]
pub(super) struct Edit {
    pub(super) element: ValueExpr,
    /// The term for the change of the length by this edit: 1, 0 or -1.
    pub(super) length_change: String,
}

/// The kind of the edits of a built list, which decides the laws that it has.
#[derive(Clone)]
pub(super) enum EditKind {
    /// Each edit is an `append`, or there is none.
    Appends,
    /// Each edit is a `remove`. The term is the list after them.
    Removals(ListTerm),
    /// There is an `insert`, or there are edits of both other kinds. The term is the list after them.
    Mixed(ListTerm),
}

/// The effect of some edits on the contents of a list.
struct ContentsChange {
    kind: EditKind,
    base_length: Option<String>,
    /// One term for each edit.
    length_changes: Vec<String>,
}

impl SmtScript<'_> {
    /// Collects what the laws need to know of some edits, and declares the identifier of their result; `None` if no law
    /// can describe them.
    pub(super) fn declare_built_list(
        &mut self,
        place: PlaceId,
        base: &ValueExpr,
        edits: &[(ListEdit, ValueExpr)],
        scope: &TermScope,
    ) -> Option<BuiltList> {
        // An `also each` builds a list for each row, and one constant cannot identify them all.
        if self.has_bound_variable() {
            return None;
        }

        let ContentsChange { kind, base_length, length_changes } = if are_all(edits, ListEdit::Append) {
            self.change_by_appends(place, base, edits.len(), scope)
        } else {
            self.change_by_other_edits(place, base, edits, scope)?
        };
        let base_id = match base {
            ValueExpr::Literal(literal) => self.literal(&literal.into()),
            ValueExpr::Path(path) => self.value_at(path, scope),
            ValueExpr::List(..) | ValueExpr::Record(..) | ValueExpr::Number(_) | ValueExpr::Absent => return None,
        };

        let elements = edits.iter().map(|(_, element)| element.clone());
        Some(BuiltList {
            place,
            id: self.constant(),
            base_id,
            base_length,
            edits: elements
                .zip(length_changes)
                .map(|(element, length_change)| Edit { element, length_change })
                .collect(),
            kind,
            scope: scope.clone(),
            taken: self.taken().to_owned(),
            position: self.position.clone(),
        })
    }

    /// Each `append` adds one element whatever the list holds, so this case can do without the contents.
    fn change_by_appends(
        &mut self,
        place: PlaceId,
        base: &ValueExpr,
        count: usize,
        scope: &TermScope,
    ) -> ContentsChange {
        let has_contents = self.is_list(place);
        let base_length = if has_contents { Some(self.assigned_list(place, base, scope).length) } else { None };
        ContentsChange { kind: EditKind::Appends, base_length, length_changes: vec![integer(1); count] }
    }

    /// The effect of `insert` and `remove` depends on whether the element is in the list. So the result is `None` if the
    /// script lacks the contents, or cannot compare the elements.
    fn change_by_other_edits(
        &mut self,
        place: PlaceId,
        base: &ValueExpr,
        edits: &[(ListEdit, ValueExpr)],
        scope: &TermScope,
    ) -> Option<ContentsChange> {
        let has_contents = self.is_list(place);
        if !has_contents {
            return None;
        }
        // Elements are compared as integers, so a record needs an identifier, which not every record can get.
        let are_comparable = self.element_sort(place) == ValueSort::Int
            || edits.iter().all(|(_, element)| self.record_id(place, element, scope).is_some());
        if !are_comparable {
            return None;
        }

        let lengths: Vec<_> =
            (0..=edits.len()).map(|count| self.after_edits(place, base, &edits[..count], scope).length).collect();
        let length_changes = lengths.windows(2).map(|pair| format!("(- {} {})", pair[1], pair[0])).collect();

        let base_length = Some(self.assigned_list(place, base, scope).length);
        let result = self.after_edits(place, base, edits, scope);
        let kind = if are_all(edits, ListEdit::Remove) { EditKind::Removals(result) } else { EditKind::Mixed(result) };
        Some(ContentsChange { kind, base_length, length_changes })
    }

    fn after_edits(
        &mut self,
        place: PlaceId,
        base: &ValueExpr,
        edits: &[(ListEdit, ValueExpr)],
        scope: &TermScope,
    ) -> ListTerm {
        self.assigned_list(place, &ValueExpr::List(base.clone().into(), edits.to_vec()), scope)
    }
}

fn are_all(edits: &[(ListEdit, ValueExpr)], kind: ListEdit) -> bool {
    edits.iter().all(|(edit, _)| *edit == kind)
}
