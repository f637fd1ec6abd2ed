//! Renders a path of a controller's loop as steps of a report.
//!
//! In each round the controller lists the rows, plans some commands, and issues them one by one. An *act* is a
//! [`LoopStep`]: one of these actions, a fault, a command of another actor, or a change of the desired state. An act
//! that is no command of the declaration is shown as if it were one, such as `Look()` for the listing.

use super::Controller;
use super::explore::Explorer;
use super::world::{CommandNumber, LoopStep, World};
use selvedge_engine::__private::state_graph::{self, Delivery, PathStep};
use selvedge_engine::declaration::Declaration;
use selvedge_report::report::{StepReport, describe_path};
use serde_json::json;
use std::sync::Arc;

/// The outcome of a failed command in reports.
pub(super) const FAILS: &str = "fails, and changes nothing";

impl<C: Controller> Explorer<'_, C> {
    /// Renders the path to the explored world with the index `world`, and further acts from there.
    ///
    /// # Errors
    /// If the generated code deviates from the declaration.
    pub(super) fn describe(
        &mut self,
        declaration: &Declaration,
        world: u32,
        acts: &[LoopStep],
    ) -> Result<Vec<StepReport>, String> {
        let (mut world_now, path) = self.path(world);
        let mut steps = Vec::new();
        // A replay starts with the first desired state, so a path that starts with another has to select it.
        if world_now.wanted > 0 {
            steps.push(self.describe_act(declaration, &world_now, LoopStep::Wants(world_now.wanted), &world_now)?);
        }
        for act in path.iter().chain(acts).copied() {
            // The bound on faults does not apply to a path that is already found.
            world_now.faults = 0;
            // An act that changes nothing has no result, but is still shown.
            let after = self.execute(&world_now, act)?.unwrap_or(world_now);
            steps.push(self.describe_act(declaration, &world_now, act, &after)?);
            world_now = after;
        }
        Ok(steps)
    }

    pub(super) fn describe_act(
        &self,
        declaration: &Declaration,
        before: &World,
        act: LoopStep,
        after: &World,
    ) -> Result<StepReport, String> {
        let agent = Some(self.config.agent);
        // The command that the controller issues next; `None` between two rounds.
        let next = before.position.map(|position| self.plans.command(position));

        Ok(match act {
            LoopStep::Happens(command) => self.command(declaration, before, command, after)?,
            LoopStep::Issues => match next {
                Some(command) => self.command(declaration, before, command, after)?,
                None => plain("Issue", agent, "there is nothing to issue".to_owned()),
            },
            LoopStep::Fails => match next {
                Some(command) => as_failed(self.command(declaration, before, command, before)?),
                None => plain("Fail", agent, "there is nothing to fail".to_owned()),
            },
            LoopStep::Wants(wanted) => {
                let (name, _) = &self.config.wanted[usize::from(wanted)];
                StepReport { wire: json!({ "Want": { "state": name } }), ..plain("Want", None, name.clone()) }
            }
            LoopStep::List => plain("Look", agent, self.planned(after)),
            LoopStep::ListStale => plain("LookBack", agent, format!("as of the round before, {}", self.planned(after))),
            LoopStep::Crash => plain("Die", agent, "dies and starts anew".to_owned()),
        })
    }

    /// Renders a command like the reports of other engines.
    fn command(
        &self,
        declaration: &Declaration,
        before: &World,
        command: CommandNumber,
        after: &World,
    ) -> Result<StepReport, String> {
        let named = self.rows.command(command);
        let commands = [(named.id, named.input.clone())];
        let taken = PathStep {
            before: Arc::new(self.rows.world(&before.rows)?),
            // The index is one into `commands`.
            action: state_graph::Action { command: 0, way: Delivery::AtOnce },
            after: Some(Arc::new(self.rows.world(&after.rows)?)),
        };
        let mut steps = describe_path(declaration, &commands, &[taken]);
        steps.pop().ok_or_else(|| "a path of one step has one step".to_owned())
    }

    /// Describes the plan of a round.
    fn planned(&self, after: &World) -> String {
        let Some(position) = after.position else { return "plans nothing".to_owned() };
        let steps: Vec<&str> = self.plans.plan(position.plan).steps.iter().map(|step| step.says.as_str()).collect();
        format!("plans {}", steps.join(", "))
    }
}

/// Removes all effects from the report of a command, which the declaration would have answered if it had arrived.
fn as_failed(step: StepReport) -> StepReport {
    StepReport {
        outcome: FAILS.to_owned(),
        to: step.from.clone(),
        event: None,
        more_events: Vec::new(),
        error: None,
        taken: None,
        changes: Vec::new(),
        others: Vec::new(),
        ..step
    }
}

/// Renders an act that is no command of the declaration.
fn plain(name: &str, by: Option<&str>, outcome: String) -> StepReport {
    let step = StepReport::bare(format!("{name}()"), json!({ name: {} }), outcome);
    StepReport { by: by.map(str::to_owned), ..step }
}
