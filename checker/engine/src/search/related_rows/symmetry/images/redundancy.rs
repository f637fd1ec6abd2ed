//! Finds steps that the search can leave out, because another step from the same world leads into the same class.
//!
//! Two atoms are *twins* in a world if swapping them leaves it as it is.
//!
//! A step is *redundant* if the inputs of its command have an atom, but not the twin that precedes it. Swapping the two
//! gives a step from the same world into the same class, with one atom replaced by a smaller one. That cannot go on for
//! ever, so some step into that class is not redundant.
//!
//! For example, the seats 1 and 2 are both free and otherwise alike. Selling seat 2 is redundant, and selling seat 1 is
//! not. Neither is a command that names both seats.

use super::ContentImages;
use crate::search::related_rows::symmetry::atoms::Atom;
use crate::search::related_rows::symmetry::labelling::CanonicalImage;
use crate::search::related_rows::symmetry::renamings::Renamings;
use crate::search::related_rows::transitions::Transition;
use selvedge_spec::interpret::{Input, Value};
use selvedge_spec::ir::CommandId;

impl ContentImages<'_> {
    /// Returns true if a step from a representative need not be taken.
    pub(in crate::search::related_rows::symmetry) fn is_redundant(
        &self,
        representative: &CanonicalImage,
        step: &Transition,
    ) -> bool {
        let atoms = &self.command_atoms[step.action.command().get()];
        atoms.iter().any(|atom| representative.preceding_twin(*atom).is_some_and(|twin| !atoms.contains(&twin)))
    }
}

/// Lists the atoms in the inputs of a command.
pub(super) fn atoms_in_input(renamings: &Renamings, command: CommandId, input: &Input) -> Vec<Atom> {
    let input = Value::Record(input.0.as_slice().into());
    let mut atoms = Vec::new();
    renamings.inputs[command.0].visit_scalars(&input, |sort, value| atoms.extend(renamings.atom(sort, value)));
    atoms
}
