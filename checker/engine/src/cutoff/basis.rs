//! The command in flight of a search.
//!
//! A rule can read the basis of a command. So a search stores a copy of the addressed row after the rows of its world.
//! It stores nothing else of the command: any command to that key can turn out to be the one in flight.

use super::arrangement::{FlatRow, RowRole};
use crate::state_graph::{CommandIndex, InFlightCommand};
use selvedge_spec::interpret::{Input, Row, World};
use selvedge_spec::ir::{Command, Root, Rule, Slot, Step};
use selvedge_spec::places::ValuePlaces;
use selvedge_spec::proof_scope::searched_condition;
use std::sync::Arc;

/// The basis of the command in flight, both as the search stores it and as the interpreter reads it.
pub(super) struct Basis<'r> {
    flat: &'r FlatRow,
    row: Arc<Row>,
}

impl<'r> Basis<'r> {
    /// Finds the basis among the rows of a search; `None` if no command is in flight.
    pub(super) fn among(places: &ValuePlaces<'_>, rows: &'r [FlatRow]) -> Option<Self> {
        // Rows sort by their role first, so a basis is the last.
        let flat = rows.last().filter(|row| row.role != RowRole::Stored)?;
        Some(Self { flat, row: Arc::new(places.row(flat.entity, flat.state, &flat.values)) })
    }

    pub(super) fn is_addressed_by(&self, command: &Command, input: &Input) -> bool {
        self.flat.entity == command.entity && input.0[command.key_input].as_ref() == Some(&self.row.key)
    }

    /// Returns a command as one that was issued on this basis.
    pub(super) fn in_flight(&self, command: CommandIndex) -> InFlightCommand {
        let is_gone = self.flat.role == RowRole::DeletedBasis;
        InFlightCommand { is_gone, ..InFlightCommand::new(command, Some(Arc::clone(&self.row))) }
    }

    /// Returns the basis after another command has led to a world.
    pub(super) fn after_step_to(&self, world: &World) -> FlatRow {
        let has_row = world.row(self.flat.entity, &self.row.key).is_some();
        let role = if has_row { self.flat.role } else { RowRole::DeletedBasis };
        FlatRow { role, ..self.flat.clone() }
    }
}

/// Copies a row as the basis of a command that is issued on it, with only the fields that some rules read there.
pub(super) fn copy_as_basis(places: &ValuePlaces<'_>, rules: &[Rule], row: &FlatRow) -> FlatRow {
    let mut basis = places.row(row.entity, row.state, &row.values);
    let fields = basis.fields.clone();
    basis.fields.fill(None);
    for condition in rules.iter().filter_map(searched_condition) {
        condition.visit_paths(&mut |path| {
            if let (Root::Basis, Step::Slot(Slot::Field(field))) = (&path.root, path.steps[0]) {
                basis.fields[field.0].clone_from(&fields[field.0]);
            }
        });
    }
    FlatRow { role: RowRole::Basis, values: places.flatten(row.entity, &basis), ..*row }
}
