//! Formats a case for an error message.

use super::{Datum, Read};
use crate::ir::{Command, Literal, Root, StateId, System};
use crate::print::Printer;
use selvedge_instant::Instant;
use std::fmt;

/// A case that no outcome answers.
pub(in crate::analysis) struct Witness<'s, 'r> {
    pub(super) system: &'s System,
    pub(super) command: &'s Command,
    pub(super) place: Option<StateId>,
    pub(super) case: Vec<(Read<'r>, Datum)>,
}

impl fmt::Display for Witness<'_, '_> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self.place {
            None => write!(f, "where no row exists")?,
            Some(state) => write!(f, "in `{}`", self.system.entity(self.command.entity).state(state).name)?,
        }
        for (index, (read, datum)) in self.case.iter().enumerate() {
            write!(f, "{}", if index == 0 { " with " } else { ", " })?;
            self.write_variable(f, *read, datum)?;
        }
        Ok(())
    }
}

/// Formats a variable of a guard: `input.width`, `Worker[input.worker]`, `some a in Door: ...`.
pub(super) fn variable_name(system: &System, command: &Command, read: Read<'_>) -> String {
    let printer = Printer::new(system).in_command(command);
    match read {
        Read::Key => format!("input.{}", command.inputs[command.key_input].name),
        Read::Path(path) => printer.path(path),
        Read::Number(condition) | Read::Truth(condition) => printer.expr(condition),
        Read::Row(lookup) => printer.root(&Root::Other(Box::new(lookup.clone()))),
    }
}

impl Witness<'_, '_> {
    /// `input.width = 3`, `Worker[input.worker] in {Live}`, `some a in Door: ... false`
    fn write_variable(&self, f: &mut fmt::Formatter<'_>, read: Read<'_>, datum: &Datum) -> fmt::Result {
        let printer = Printer::new(self.system).in_command(self.command);
        let name = variable_name(self.system, self.command, read);
        match (read, datum) {
            (Read::Truth(_), Datum::Value(Literal::Bool(true))) => write!(f, "`{name}`"),
            (Read::Truth(_), _) => write!(f, "not `{name}`"),
            (Read::Number(number), Datum::Value(Literal::Int(millis))) if number.is_instant() => {
                write!(f, "{name} = \"{}\"", Instant::from_millis(*millis))
            }
            (_, Datum::Value(value)) => write!(f, "{name} = {}", printer.literal(value)),
            (_, Datum::Wide(number)) => write!(f, "{name} = {number}"),
            (_, Datum::Some) => write!(f, "{name} present"),
            (_, Datum::Absent | Datum::Row(None)) => write!(f, "{name} absent"),
            (_, Datum::Row(Some(state))) => {
                let entity = if let Read::Row(lookup) = read { lookup.entity } else { self.command.entity };
                write!(f, "{name} in `{}`", self.system.entity(entity).state(*state).name)
            }
        }
    }
}
