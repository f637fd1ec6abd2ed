//! A *delivery*: one command that a message of the outbox sends.

use crate::follow::knowledge::Knowledge;
use crate::follow::timeline::LineInstant;
use selvedge_spec::interpret::wire;
use selvedge_spec::interpret::{Input, step_at};
use selvedge_spec::ir::{CommandId, System};

/// A command that a message sends.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord)]
pub(super) struct MessageDelivery {
    pub(super) command: CommandId,
    pub(super) input: Input,
}

/// The answer that a delivery would get.
#[derive(PartialEq, Eq)]
pub(super) enum Answer {
    Accepted,
    Rejected,
    Unknown,
}

impl MessageDelivery {
    /// The command and the row, in words.
    pub(super) fn name(&self, system: &System) -> Option<String> {
        Some(format!("`{}` for {}", system.command(self.command).name, self.row_name(system)?))
    }

    /// The entity and the key that it addresses, in words.
    pub(super) fn row_name(&self, system: &System) -> Option<String> {
        let command = system.command(self.command);
        let entity = system.entity(command.entity);
        let key = wire::encode_value(system, &entity.key.ty, self.input.0[command.key_input].as_ref()?);
        Some(format!("{} {key}", entity.name))
    }

    /// Predicts the answer of its command. `rows` are `None` unless all explanations of the log agree on them.
    pub(super) fn answer(&self, system: &System, now: LineInstant, rows: Option<&Knowledge>) -> Answer {
        let Some(rows) = rows.filter(|rows| rows.knows_all()) else { return Answer::Unknown };
        match step_at(system, &rows.world, self.command, &self.input, now.shown) {
            Ok(step) if step.error.is_some() => Answer::Rejected,
            Ok(_) => Answer::Accepted,
            Err(_) => Answer::Unknown,
        }
    }
}
