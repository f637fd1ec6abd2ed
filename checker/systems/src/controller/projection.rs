//! Projection of a loop's worlds to some of its rows. Tests compare the worlds of one part alone with those that it
//! reaches together with other parts.
//!
//! A *loop* is a controller that lists the rows, makes a plan and issues its commands, again and again. A plan has
//! steps, and a step has commands. A *part* is independent of the rest of the loop, such as one workload.

use super::explore::Explorer;
use super::world::{ABSENT, MAX_ROWS, World};
use super::{Controller, Loop};
use selvedge::Store;
use selvedge_engine::Options;
use selvedge_engine::declaration::Declaration;
use selvedge_spec::interpret::wire;
use std::collections::BTreeSet;
use std::fmt::Write as _;

impl<C: Controller> Loop<C> {
    /// Every reachable world, projected to these rows, as text: the rows, the desired state, the controller's memory as
    /// `remembered` renders it, and the remaining commands for them. The number of faults is left out.
    ///
    /// # Errors
    /// If the loop does not fit the declaration.
    pub fn worlds_of(
        &self,
        declaration: &Declaration,
        rows: &[&str],
        remembered: impl Fn(&C::Memory) -> String,
    ) -> Result<BTreeSet<String>, String> {
        let mut explorer = Explorer::new(self, &declaration.lowered)?;
        explorer.explore(&Options::default())?;
        let of_world = |entry: &super::explore::Entry| explorer.project(&entry.world, rows, &remembered);
        explorer.entries.iter().map(of_world).collect()
    }
}

impl<C: Controller> Explorer<'_, C> {
    fn project(
        &self,
        world: &World,
        rows: &[&str],
        remembered: &dyn Fn(&C::Memory) -> String,
    ) -> Result<String, String> {
        let is_selected = |row: usize| rows.contains(&self.rows.text(row));
        // A world has a code for the content of each row. The rows that are not selected become absent.
        let mut codes = [ABSENT; MAX_ROWS];
        for row in (0..self.rows.count()).filter(|row| is_selected(*row)) {
            codes[row] = world.rows[row];
        }

        let mut text = format!("wanted {}, {}", world.wanted, remembered(self.plans.memory(world.memory)));
        for (_, row) in self.rows.store(&codes)?.rows() {
            let _ = write!(text, ", {row}");
        }

        // In the middle of a plan, `position` names the next command.
        let Some(position) = world.position else { return Ok(text) };
        let current_step = usize::from(position.step);
        for (index, step) in self.plans.plan(position.plan).steps.iter().enumerate().skip(current_step) {
            let already_issued = if index == current_step { position.command.into() } else { 0 };
            let commands = step.commands[already_issued..].iter().map(|number| self.rows.command(*number));
            for command in commands.filter(|command| is_selected(command.row)) {
                let _ = write!(
                    text,
                    ", {} by {}",
                    step.says,
                    wire::encode_command(&self.system, command.id, &command.input)
                );
            }
        }

        Ok(text)
    }
}
