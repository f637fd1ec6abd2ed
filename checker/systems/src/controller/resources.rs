//! Exclusive resources, and commands that may never come. The environment refuses a command that would make a second
//! row hold an exclusive resource.
//!
//! For example, two running containers cannot hold the same port. Here `row` is the index of an identity, such as the
//! container `a`.

use super::Controller;
use super::explore::Explorer;
use super::world::{Code, Codes, CommandNumber};
use selvedge_engine::__private::support::fast_map::Map;

/// The cached answers of [`Controller::holds`] and [`Controller::is_sure`].
#[derive(Default)]
pub(super) struct Resources {
    /// The resources seen so far.
    names: Vec<String>,
    /// The resources that a row holds, by the row and its content.
    held: Map<(usize, Code), ResourceSet>,
    /// By the content of the addressed row, and the command.
    sure: Map<(Code, CommandNumber), bool>,
}

/// A set of resources, with one bit for each index into [`Resources::names`].
#[derive(Clone, Copy, Default)]
struct ResourceSet(u64);

impl ResourceSet {
    fn without(self, other: Self) -> Self {
        Self(self.0 & !other.0)
    }

    fn is_empty(self) -> bool {
        self.0 == 0
    }

    fn overlaps(self, other: Self) -> bool {
        self.0 & other.0 != 0
    }
}

impl Resources {
    /// Returns the set of some resources, and numbers the new ones.
    fn intern(&mut self, names: Vec<String>) -> Result<ResourceSet, String> {
        let mut set = ResourceSet::default();
        for name in names {
            let index = self.names.iter().position(|known| *known == name).unwrap_or_else(|| {
                self.names.push(name);
                self.names.len() - 1
            });
            if index >= u64::BITS as usize {
                return Err("more than 64 resources".to_owned());
            }
            set.0 |= 1 << index;
        }
        Ok(set)
    }
}

impl<C: Controller> Explorer<'_, C> {
    /// Returns true if a change of one row gives it a resource that another row holds.
    ///
    /// # Errors
    /// If there are more than 64 resources.
    pub(super) fn takes_held_resource(&mut self, row: usize, before: &Codes, after: &Codes) -> Result<bool, String> {
        let gained = self.held(row, after[row])?.without(self.held(row, before[row])?);
        if gained.is_empty() {
            return Ok(false);
        }

        for other in (0..self.rows.count()).filter(|other| *other != row) {
            if gained.overlaps(self.held(other, before[other])?) {
                return Ok(true);
            }
        }
        Ok(false)
    }

    /// Returns whether the other actor certainly issues this command once faults stop.
    pub(super) fn is_sure(&mut self, rows: &Codes, command: CommandNumber) -> bool {
        let decoded = self.rows.command(command);
        let code = rows[decoded.row];
        let is_sure = || self.config.controller.is_sure(self.rows.alone(decoded.row, code), &decoded.typed);
        *self.resources.sure.entry((code, command)).or_insert_with(is_sure)
    }

    fn held(&mut self, row: usize, code: Code) -> Result<ResourceSet, String> {
        if let Some(held) = self.resources.held.get(&(row, code)) {
            return Ok(*held);
        }

        let held = self.resources.intern(self.config.controller.holds(self.rows.alone(row, code)))?;
        self.resources.held.insert((row, code), held);
        Ok(held)
    }
}
