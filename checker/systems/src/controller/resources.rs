//! Exclusive resources, and commands that may never come. The environment refuses a command that would make a second
//! row hold an exclusive resource.
//!
//! For example, two running containers cannot hold the same port. Here `row` is the index of an identity, `code` the
//! number of that row's content, and `command` the number of a command with its input.

use super::Controller;
use super::explore::Explorer;
use super::world::Codes;
use selvedge_engine::support::fast_map::Map;

/// The cached answers of [`Controller::holds`] and [`Controller::is_sure`].
#[derive(Default)]
pub(super) struct Resources {
    /// The resources seen so far. The index of a name is its bit in `held`.
    names: Vec<String>,
    /// The resources that a row holds, by row and code.
    held: Map<(usize, u8), u64>,
    /// By the code of the addressed row, and command.
    sure: Map<(u8, u16), bool>,
}

impl<C: Controller> Explorer<'_, C> {
    /// Executes a command of the controller. Returns the rows after it and whether it was accepted.
    ///
    /// # Errors
    /// If the generated code deviates from the declaration, or there are more than 64 resources.
    pub(super) fn issue(&mut self, rows: &Codes, command: u16) -> Result<(Codes, bool), String> {
        let (after, answer) = self.rows.step(rows, command)?;
        let row = self.rows.command(command).row;
        let gained = self.held(row, after[row])? & !self.held(row, rows[row])?;
        for other in (0..self.rows.count()).filter(|other| *other != row) {
            if gained != 0 && gained & self.held(other, rows[other])? != 0 {
                return Ok((*rows, false));
            }
        }
        Ok((after, answer.accepted))
    }

    /// Returns whether the other actor certainly issues this command once faults stop.
    pub(super) fn is_sure(&mut self, rows: &Codes, command: u16) -> bool {
        let named = self.rows.command(command);
        let code = rows[named.row];
        let is_sure = || self.config.controller.is_sure(self.rows.alone(named.row, code), &named.typed);
        *self.resources.sure.entry((code, command)).or_insert_with(is_sure)
    }

    fn held(&mut self, row: usize, code: u8) -> Result<u64, String> {
        if let Some(held) = self.resources.held.get(&(row, code)) {
            return Ok(*held);
        }
        let mut held = 0;
        for name in self.config.controller.holds(self.rows.alone(row, code)) {
            let names = &mut self.resources.names;
            let place = names.iter().position(|known| *known == name).unwrap_or_else(|| {
                names.push(name);
                names.len() - 1
            });
            held |= 1_u64.checked_shl(u32::try_from(place).unwrap_or(u32::MAX)).ok_or("more than 64 resources")?;
        }
        self.resources.held.insert((row, code), held);
        Ok(held)
    }
}
