//! Finds the row or the value of the old version that a path names before a migration converts the rows.
//!
//! The path belongs to a system with the entities and fields of both versions, their *union*, and with an extra row for
//! the *phase* of the migration, which no database has. For example, `o.total` becomes the same path with the ids of
//! the old version, and `o.fee` is absent if `fee` is new.
//!
//! A method returns `None` if the old version cannot express something.

use super::{OldBinding, OldRows, TRUE, number};
use crate::migrate::legal::computed_key;
use crate::migrate::phases::PHASE_KEY;
use selvedge_spec::ir::{Comparison, EntityId, Expr, Lookup, Path, Root, Slot, Step, Type};
use selvedge_spec::storage::record_fields;

pub(super) enum OldRow {
    /// A row of an old entity.
    Stored(Root, EntityId),
    /// A row of the entity of the phase. It exists if this condition holds, which says that its key is [`PHASE_KEY`].
    Phase(Expr),
    /// A row of a new entity.
    Missing,
}

pub(super) enum OldPlace<'a> {
    Stored(OldValue<'a>),
    /// The path leads through an entity or a field that only the new version has.
    Absent,
}

pub(super) struct OldValue<'a> {
    pub(super) path: Path,
    pub(super) ty: &'a Type,
}

impl<'a> OldPlace<'a> {
    fn after_one_step(root: Root, step: Step, ty: &'a Type) -> Self {
        Self::Stored(OldValue { path: Path { root, steps: vec![step] }, ty })
    }
}

impl<'a> OldRows<'a> {
    pub(super) fn row(&self, root: &Root) -> Option<OldRow> {
        match root {
            Root::Bound(depth) => Some(self.bound_row(*depth)),
            Root::Other(lookup) => self.looked_up_row(lookup),
            // An input, a key and an element are no rows, and the others exist only in a step.
            Root::Input | Root::Row | Root::Before | Root::After | Root::Basis | Root::Key(..) | Root::Element(_) => {
                None
            }
        }
    }

    /// Returns the row of the quantifier at a depth. The outermost has the depth 0.
    fn bound_row(&self, depth: usize) -> OldRow {
        let OldBinding::Stored(old_entity) = self.bound[depth] else { return OldRow::Phase(TRUE) };

        // Quantifiers over the phase are dropped: in `all p in Phase: all o in Order: ...`, `o` gets the depth 0.
        let old_depth = self.bound[..depth].iter().filter(|outer| **outer != OldBinding::Phase).count();
        OldRow::Stored(Root::Bound(old_depth), old_entity)
    }

    fn looked_up_row(&self, lookup: &Lookup) -> Option<OldRow> {
        let union_key = Expr::Path(lookup.key.clone());
        if self.is_phase(lookup.entity) {
            let exists = self.compare(Comparison::Eq, &union_key, &number(PHASE_KEY))?;
            return Some(OldRow::Phase(exists));
        }
        let Some(old_entity) = self.union.ids.old_entity(lookup.entity) else { return Some(OldRow::Missing) };

        let old_key = self.expr(&union_key)?;
        // The key of a lookup has to be a path, so `computed_key` wraps any other expression in one.
        let key = if let Expr::Path(path) = old_key { path } else { computed_key(old_entity, old_key) };
        Some(OldRow::Stored(Root::Other(Lookup { entity: old_entity, key }.into()), old_entity))
    }

    pub(super) fn is_key_of_phase(&self, path: &Path) -> bool {
        path.steps == [Step::Slot(Slot::Key)] && matches!(self.row(&path.root), Some(OldRow::Phase(_)))
    }

    /// The value at a path; `None` also if the old version lacks it.
    pub(super) fn stored(&self, path: &Path) -> Option<OldValue<'a>> {
        match self.place(path)? {
            OldPlace::Stored(value) => Some(value),
            OldPlace::Absent => None,
        }
    }

    pub(super) fn place(&self, path: &Path) -> Option<OldPlace<'a>> {
        let mut place = self.place_at_root(&path.root, path.steps[0])?;
        for step in &path.steps[1..] {
            let OldPlace::Stored(record) = place else { break };
            place = self.place_in_record(record, *step)?;
        }
        Some(place)
    }

    /// Takes the first step of a path, from a row or from an element of a list.
    fn place_at_root(&self, root: &Root, step: Step) -> Option<OldPlace<'a>> {
        if let Root::Element(depth) = root {
            return Some(OldPlace::after_one_step(root.clone(), step, self.elements[*depth]));
        }
        let (root, old_entity) = match self.row(root)? {
            OldRow::Stored(root, old_entity) => (root, old_entity),
            OldRow::Missing => return Some(OldPlace::Absent),
            OldRow::Phase(_) => return None,
        };

        let old = self.union.old;
        match step {
            Step::Slot(Slot::Key) => Some(OldPlace::after_one_step(root, step, old.identity(old_entity))),
            Step::Slot(Slot::Field(union_field)) => {
                let Some(field) = self.union.ids.old_field(old_entity, union_field) else {
                    return Some(OldPlace::Absent);
                };
                let ty = &old.entity(old_entity).field(field).ty;
                Some(OldPlace::after_one_step(root, Step::Slot(Slot::Field(field)), ty))
            }
            Step::Slot(Slot::State) | Step::Input(_) | Step::Field(_) | Step::Element => None,
        }
    }

    /// Takes a further step, to a field of a record.
    fn place_in_record(&self, record: OldValue<'a>, step: Step) -> Option<OldPlace<'a>> {
        let old = self.union.old;
        let Step::Field(union_index) = step else { return None };
        let Type::Named(old_type) = old.underlying_type(record.ty) else { return None };
        let Some(index) = self.union.ids.old_member(*old_type, union_index) else { return Some(OldPlace::Absent) };

        let ty = &record_fields(old, record.ty).get(index)?.ty;
        let mut path = record.path;
        path.steps.push(Step::Field(index));
        Some(OldPlace::Stored(OldValue { path, ty }))
    }
}
