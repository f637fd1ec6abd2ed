//! The built-in rule `time_passes`: timers without any delay do not keep each other due forever.
//!
//! That is the only way in which assumptions can stop time. A timer at the end of its delay can always fire, and its
//! delay then starts again. So once each has fired, and no timer without delay is due, time can pass.
//!
//! For example, one timer without delay moves a row from `A` to `B`, and another moves it back. If both are due at the
//! same stored instant, they fire in turn forever, and the clock never gets past it.

use super::branch::{Branch, BranchOf};
use super::model::TimedModel;
use super::shape::ShapeId;
use super::zone::Zone;
use crate::support::fast_map::Set;
use std::rc::Rc;

/// The number of steps in one instant after which the search suspects that they never end.
const MAX_STEPS: usize = 100;

/// A depth-first search over the steps of timers without delay, in which no time passes.
#[derive(Default)]
pub(super) struct Standstills {
    /// The worlds that the search has finished with, also in earlier calls, so that each cycle is reported once.
    done: Set<(ShapeId, Zone)>,
    /// The worlds before the current one, each with the step from it.
    path: Vec<((ShapeId, Zone), Rc<Branch>)>,
}

impl Standstills {
    /// Returns steps from a zone that may go on forever. They take a cycle twice: its first round may overwrite values.
    /// The steps are only a suspicion, until a real run along them repeats a world.
    pub(super) fn find(&mut self, model: &mut TimedModel<'_>, shape: ShapeId, zone: &Zone) -> Option<Vec<Rc<Branch>>> {
        let timers = &model.input.timers;
        if !model.input.has_prompt_timer() {
            return None;
        }

        let here = (shape, zone.clone().within(&model.location(shape).limits)?);
        let cycle_start = self.path.iter().position(|(world, _)| *world == here);
        if cycle_start.is_some() || self.path.len() == MAX_STEPS {
            let cycle = cycle_start.map(|start| &self.path[start..]).unwrap_or_default();
            let steps = self.path.iter().chain(cycle);
            return Some(steps.map(|(_, branch)| Rc::clone(branch)).collect());
        }
        if self.done.contains(&here) {
            return None;
        }

        let (_, allowed) = &here;
        let found = model.branches(shape).iter().find_map(|branch| {
            let prompt = timers.iter().find(|timer| timer.limit == 0 && branch.of == BranchOf::Command(timer.index))?;
            if !model.input.task.system.command(prompt.command).fires(branch.result.outcome?) {
                return None;
            }

            let part = branch.guard.part_of(allowed)?;
            let (next_shape, next_zone) = match &branch.result.arrival {
                Some(arrival) => (arrival.shape, part.image(&arrival.values)),
                None => (shape, part.without_unknowns(allowed.size())),
            };

            self.path.push((here.clone(), Rc::clone(branch)));
            let found = self.find(model, next_shape, &next_zone);
            self.path.pop();
            found
        });

        self.done.insert(here);
        found
    }
}
