//! Describes a content by hashes that no renaming changes. The labelling tells atoms apart by these hashes.
//!
//! The *parts* of a content are its key, the row if there is one, and each command in flight to it. A *shape* says
//! where a part can have atoms.
//!
//! Each part is hashed with its atoms erased, and the signature's `rest` is the sum of these hashes. The *role* of an
//! occurrence of an atom is a hash of that of its part, and of the path to the occurrence within the part. The
//! signature has each atom with the sum of its roles. Sums do not depend on the order of the commands in flight, which
//! a renaming can change.
//!
//! For example, `Booking[1] { seat: 2 }` has two parts, the key and the row:
//!
//! ```text
//! key = hash(Booking, _)                   row = hash(Booking, { key: _, seat: _, state })
//!
//! rest         key + row
//! booking 1    key + hash(row, field 0)    it is the whole key, and the first field of the row
//! seat 2       hash(row, field 1)
//! ```
//!
//! `Booking[3] { seat: 1 }` has the same three hashes, for booking 3 and seat 1.

use crate::search::related_rows::identities::{Content, RowKey};
use crate::search::related_rows::symmetry::atoms::Atom;
use crate::search::related_rows::symmetry::labelling::ContentSignature;
use crate::search::related_rows::symmetry::renamings::Renamings;
use crate::search::related_rows::symmetry::shapes::{ValueShape, row_to_record};
use crate::state_graph::InFlightCommand;
use crate::support::fast_map::hash;
use crate::task::Task;
use selvedge_spec::interpret::Value;
use selvedge_spec::ir::EntityId;
use std::collections::BTreeMap;

/// Computes the signature of a content.
pub(super) fn signature(task: &Task, renamings: &Renamings, row_key: &RowKey, content: &Content) -> ContentSignature {
    let (entity, key) = row_key;
    let row_shape = &renamings.rows[entity.0];
    let mut builder = SignatureBuilder { renamings, entity: *entity, rest: 0, roles: BTreeMap::new() };

    builder.add_part(row_shape.row_key(), key);
    if let Some(row) = &content.row {
        builder.add_part(row_shape, &row_to_record(row));
    }
    for issued in &content.in_flight {
        let (shape, record) = in_flight_as_record(task, renamings, row_shape, issued);
        builder.add_part(&shape, &record);
    }
    ContentSignature { rest: builder.rest, atoms: builder.roles.into_iter().collect() }
}

/// Converts a command in flight to a record, so that it can be hashed like a row. Returns its shape too.
fn in_flight_as_record(
    task: &Task,
    renamings: &Renamings,
    row_shape: &ValueShape,
    issued: &InFlightCommand,
) -> (ValueShape, Value) {
    let InFlightCommand { command, basis, is_gone } = issued;
    let (id, input) = &task.commands[*command as usize];
    let shapes = [renamings.inputs[id.0].clone(), row_shape.clone(), ValueShape::Fixed, ValueShape::Fixed];
    let fields = [
        Some(Value::Record(input.0.as_slice().into())),
        basis.as_deref().map(row_to_record),
        // The record is only hashed, so any value that identifies the declared command will do.
        Some(Value::Variant(id.0)),
        Some(Value::Bool(*is_gone)),
    ];
    (ValueShape::Record(shapes.into()), Value::Record(fields.into()))
}

/// The sums for the parts of a content so far.
struct SignatureBuilder<'r> {
    renamings: &'r Renamings,
    entity: EntityId,
    rest: u64,
    roles: BTreeMap<Atom, u64>,
}

impl SignatureBuilder<'_> {
    fn add_part(&mut self, shape: &ValueShape, part: &Value) {
        let renamings = self.renamings;
        // Every atom is replaced by the same arbitrary value.
        let without_atoms = shape.renamed(part, &|sort, value| renamings.atom(sort, value).map(|_| Value::Bool(false)));
        let part_hash = hash((self.entity, without_atoms));
        self.rest = self.rest.wrapping_add(part_hash);

        shape.visit(part, part_hash, &mut |sort, value, role| {
            if let Some(atom) = renamings.atom(sort, value) {
                let roles = self.roles.entry(atom).or_default();
                *roles = roles.wrapping_add(role);
            }
        });
    }
}
