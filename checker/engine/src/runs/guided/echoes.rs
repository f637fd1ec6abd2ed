//! Keeps sequence numbers right when some steps are repeated.
//!
//! Say that `Receive(seq: 5)` was sent to a row with `last_seq = 4`. Sent again as it is, it would be refused as a
//! duplicate. As an echo of `last_seq` with the offset 1, it becomes `Receive(seq: 6)` once the row has `last_seq = 5`.

use crate::runs::boundaries::{number_inputs, set_number};
use crate::runs::stored::own_numbers;
use crate::simulation::{RunStep, Simulation};
use selvedge_spec::interpret::World;
use selvedge_spec::ir::System;

struct Echo {
    /// The index of the step.
    position: usize,
    /// The index of the input in the step's command.
    input: usize,
    /// The index of the field in the addressed row.
    field: usize,
    /// The input minus the field, which is 0 or 1.
    offset: i128,
}

/// The echoes in a list of steps.
#[derive(Default)]
pub(super) struct Echoes(Vec<Echo>);

impl Echoes {
    /// Takes some steps from `start`, and finds the echoes in the commands of clients.
    pub(super) fn find(system: &System, start: &Simulation<'_>, steps: &[RunStep]) -> Self {
        let mut echoes = Vec::new();
        let mut simulation = start.clone();
        for (position, step) in steps.iter().enumerate() {
            if let RunStep::Command(id, values) = step
                && let command = system.command(*id)
                && command.from.is_none()
            {
                for (input, sent) in number_inputs(command, values) {
                    let stored = own_numbers(command, values, &simulation.world);
                    if let Some(EchoedField { field, offset }) = echoed_field(sent, stored) {
                        echoes.push(Echo { position, input, field, offset });
                    }
                }
            }
            simulation.take(step);
        }
        Self(echoes)
    }

    /// Sets each echo of the step at a position to the value of its field in a world, plus its offset.
    pub(super) fn apply(&self, system: &System, position: usize, step: &mut RunStep, world: &World) {
        let RunStep::Command(id, values) = step else { return };
        let command = system.command(*id);
        for echo in self.0.iter().filter(|echo| echo.position == position) {
            if let Some((_, stored)) = own_numbers(command, values, world).find(|(field, _)| *field == echo.field) {
                set_number(system, command, values, echo.input, stored + echo.offset);
            }
        }
    }
}

/// A field that an input follows. The order prefers an equal field, and then the first.
#[derive(PartialEq, Eq, PartialOrd, Ord)]
struct EchoedField {
    offset: i128,
    field: usize,
}

/// Finds the field that a number echoes, among the `stored` numbers with the indices of their fields.
fn echoed_field(sent: i128, stored: impl Iterator<Item = (usize, i128)>) -> Option<EchoedField> {
    let candidates =
        stored.filter_map(|(field, number)| Some(EchoedField { offset: sent.checked_sub(number)?, field }));
    candidates.filter(|candidate| matches!(candidate.offset, 0 | 1)).min()
}
