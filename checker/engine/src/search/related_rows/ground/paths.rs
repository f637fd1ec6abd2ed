//! Grounds paths, such as `self.address.city` or `Seat[input.seat].owner`.
//!
//! The *root* of a path names an identity or a value. A term must have the value that the interpreter gives the path,
//! and fail where that fails. So with `Booking[1]` as `self`, the path `self.seat` becomes
//! `If(Exists(1), Column(1, seat), ERROR)`.
//!
//! A quantifier is grounded once for each identity. Its variable is `Root::Bound(depth)`, and `self.bound[depth]` is
//! the identity for which that stands at present.

#![deny(clippy::wildcard_enum_match_arm)]

use super::{Grounder, LookupTarget};
use crate::search::related_rows::identities::Identity;
use crate::search::related_rows::terms::{GroundOp, GroundTerm, narrow};
use selvedge_spec::ir::{Lookup, Path, Root, Slot, Step};

impl Grounder<'_> {
    /// Grounds a path whose value must be present.
    pub(in crate::search::related_rows) fn present(&mut self, path: &Path) -> GroundTerm {
        let value = self.path(path);
        // `Present` can fail, which blocks simplifications. So it is left out in the common cases in which the value is
        // never absent. In any other such case, as for a required field of `self`, it is redundant but correct.
        let is_never_absent = match (&path.root, path.steps.as_slice()) {
            (Root::Bound(depth), [Step::Slot(Slot::Field(field))]) => {
                let entity = self.system.entity(self.identities.entity(self.bound[*depth]));
                !entity.field(*field).optional
            }
            (_, [Step::Slot(Slot::Key | Slot::State)]) => true,
            _ => false,
        };
        if is_never_absent { value } else { self.terms.apply(GroundOp::Present, &[value]) }
    }

    /// Grounds a path whose value may be absent. Its first step reads a value from the root, and each further step
    /// reads a field of the record so far.
    pub(super) fn path(&mut self, path: &Path) -> GroundTerm {
        let mut value = GroundTerm::ERROR;
        for step in &path.steps {
            value = match step {
                // `input.address`
                Step::Input(index) => {
                    self.input.map_or(GroundTerm::ERROR, |input| self.terms.value(input.0[*index].clone()))
                }
                // `self.address`
                Step::Slot(slot) => self.slot(&path.root, *slot),
                // `item`, in a condition on the elements of a list
                Step::Element => self.element(&path.root),
                // `.city`, after any of these
                Step::Field(index) => self.terms.apply(GroundOp::Field(*index), &[value]),
            };
        }
        value
    }

    /// Grounds the element of a list that a root names. The term fails for any other root.
    fn element(&mut self, root: &Root) -> GroundTerm {
        let Root::Element(depth) = root else { return GroundTerm::ERROR };
        self.terms.apply(GroundOp::Element(narrow(*depth)), &[])
    }

    /// Grounds the key, the state or a field of the row that a root names. The term fails if there is no such row.
    fn slot(&mut self, root: &Root, slot: Slot) -> GroundTerm {
        match (root, slot) {
            // These two roots are values and no rows, so they stand for themselves: an element of a list, and the key
            // `self.node + 1` in `Node[self.node + 1]`.
            (Root::Element(_), _) => self.element(root),
            (Root::Key(_, key), _) => self.expr(key),
            // Each operand of a quantifier is about one identity, so its key is a constant.
            (Root::Bound(depth), Slot::Key) => {
                self.terms.value(Some(self.identities.key_value(self.bound[*depth]).clone()))
            }
            (_, _) => {
                let exists = self.exists(root);
                let column = self.column(root, slot);
                self.branch(exists, column, GroundTerm::ERROR)
            }
        }
    }

    /// Grounds the condition that a root names a row. A quantifier only binds rows that exist.
    pub(super) fn exists(&mut self, root: &Root) -> GroundTerm {
        if matches!(root, Root::Bound(_)) {
            GroundTerm::TRUE
        } else {
            self.read_at(root, GroundOp::Exists, GroundTerm::FALSE)
        }
    }

    pub(in crate::search::related_rows) fn column(&mut self, root: &Root, slot: Slot) -> GroundTerm {
        self.read_at(root, |identity| GroundOp::Column(identity, slot), GroundTerm::ABSENT)
    }

    /// Reads from the identity that a root names. The result is `missing` if it names none.
    fn read_at(&mut self, root: &Root, operator: impl Fn(Identity) -> GroundOp, missing: GroundTerm) -> GroundTerm {
        match (root, self.row) {
            (Root::Bound(depth), _) => self.read_after_writes(operator(self.bound[*depth])),
            // These roots name the row before the step, so they ignore `writes`.
            (Root::Row | Root::Before | Root::Basis, Some(row)) => self.terms.apply(operator(row), &[]),
            (Root::After, Some(row)) => self.read_after_writes(operator(row)),
            (Root::Other(lookup), _) => self.read_by_key(lookup, operator, missing),
            (Root::Row | Root::Before | Root::After | Root::Basis, None)
            | (Root::Input | Root::Key(..) | Root::Element(_), _) => missing,
        }
    }

    /// Reads from the identity that a lookup names: `If(key == 1, read(1), If(key == 2, read(2), missing))`.
    fn read_by_key(
        &mut self,
        lookup: &Lookup,
        operator: impl Fn(Identity) -> GroundOp,
        missing: GroundTerm,
    ) -> GroundTerm {
        let (key, candidates) = self.candidates(lookup);
        // The branches are equal, but the condition makes the term fail if the key does. Without candidates, nothing
        // else would evaluate the key.
        let has_key = self.terms.apply(GroundOp::IsSome, &[key]);
        let mut result = self.branch(has_key, missing, missing);

        for LookupTarget { identity, when } in candidates.into_iter().rev() {
            let value = self.read_after_writes(operator(identity));
            result = self.branch(when, value, result);
        }
        result
    }

    /// Returns the key of a lookup, and the identities that it can name.
    pub(in crate::search::related_rows) fn candidates(&mut self, lookup: &Lookup) -> (GroundTerm, Vec<LookupTarget>) {
        let key = self.present(&lookup.key);
        let mut candidates = Vec::new();
        for identity in self.identities.of_entity(lookup.entity) {
            let when = self.equals(key, self.identities.key_value(identity).clone());
            if when != GroundTerm::FALSE {
                candidates.push(LookupTarget { identity, when });
            }
        }
        (key, candidates)
    }

    /// Reads from an identity after the changes in [`Grounder::writes`].
    pub(super) fn read_after_writes(&mut self, read: GroundOp) -> GroundTerm {
        let mut value = self.terms.apply(read, &[]);
        for write in &self.writes {
            if let Some((_, written)) = write.values.iter().rfind(|(target, _)| *target == read) {
                value = self.terms.apply(GroundOp::If, &[write.when, *written, value]);
            }
        }
        value
    }
}
