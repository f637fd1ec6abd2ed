//! Searches groups of entities separately if no command, view or rule relates them.
//!
//! For example, orders and payments have 1,000 worlds, and unrelated support tickets have 500. Two searches visit 1,500
//! worlds, and the report counts 500,000.
//!
//! First all groups are searched together, up to a limit of worlds. If this *joint* search reaches that limit, each
//! group is searched with only its own commands, while the others keep their first rows.
//!
//! | module | job |
//! |---|---|
//! | `separation` | find the groups, with the argument that searching them apart is sound |
//! | `combination` | make one result of the joint search and the searches of the groups |

#![deny(clippy::wildcard_enum_match_arm)]

mod combination;
mod separation;

use crate::explored::Explored;
use crate::limits::{Limits, Stop};
use crate::search::Engine;
use crate::state_graph::{Action, ActionExt, CommandIndex, Delivery};
use crate::task::Task;
use combination::combine;
use separation::{Group, can_separate, groups};

/// The number of worlds in which all groups are first searched together. That tests whether the code under check keeps
/// them apart.
const JOINT_WORLDS: usize = 20_000;
const JOINT_WORLDS_WITH_TIME: usize = 2_000;

/// An engine that gives each group to another engine.
pub(crate) struct InGroups<E>(pub(crate) E);

impl<E: Engine> Engine for InGroups<E> {
    fn explore(&self, task: &Task) -> Result<Explored, String> {
        let groups = if can_separate(task) { groups(task) } else { Vec::new() };
        if groups.len() < 2 {
            return self.0.explore(task);
        }

        let worlds = Some(if task.system.uses_time() { JOINT_WORLDS_WITH_TIME } else { JOINT_WORLDS });
        let joint = self.0.explore(&Task { limits: Limits { worlds, ..task.limits }, ..task.clone() })?;
        if joint.stop != Some(Stop::Worlds) {
            // The joint search has ended before it reached `worlds`, so groups are not needed. But any limit of worlds
            // switches symmetry reduction off, so a complete search is repeated if the user asked for the reduction.
            return if task.symmetry && joint.stop.is_none() { self.0.explore(task) } else { Ok(joint) };
        }

        let mut parts: Vec<Explored> = Vec::new();
        for group in &groups {
            let part = self.explore_group(task, group)?;
            // `Undecided` is no limit: a search over time has left a question open, and the other groups can go on.
            let has_reached_limit = !matches!(part.stop, None | Some(Stop::Undecided));
            parts.push(part);
            if has_reached_limit {
                break;
            }
        }
        Ok(combine(task, &groups, &parts, joint))
    }
}

impl<E: Engine> InGroups<E> {
    /// Searches with the commands of one group. The paths of the result index the commands of the whole task.
    fn explore_group(&self, task: &Task, group: &Group) -> Result<Explored, String> {
        let commands = group.commands.iter().map(|index| task.commands[*index].clone()).collect();
        let subject = task.subject.with_only(&group.commands);
        let mut explored = self.0.explore(&Task { commands, subject, ..task.clone() })?;

        let paths = explored
            .rule_results
            .iter_mut()
            .flat_map(|rule_result| rule_result.decided.iter_mut().chain(&mut rule_result.unevaluable));
        for action in paths.flatten().map(|step| &mut step.action) {
            match action.way {
                Delivery::AtOnce | Delivery::Issued | Delivery::Late(_) | Delivery::Skewed(_) => {
                    let in_task = CommandIndex::new(group.commands[action.command_index().get()]);
                    *action = Action::send(in_task, action.way);
                }
                // These steps have no command.
                Delivery::Start | Delivery::Projected | Delivery::Wait(_) => {}
            }
        }
        Ok(explored)
    }
}
