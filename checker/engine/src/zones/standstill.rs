//! The built-in rule `time_passes`: timers without any delay do not keep each other due forever.
//!
//! That is the only way in which assumptions can stop time. A timer at the end of its delay can always fire, and its
//! delay then starts again. So once each has fired, and no timer without delay is due, time can pass.
//!
//! For example, one timer without delay moves a row from `A` to `B`, and another moves it back. If both are due at the
//! same stored instant, they fire in turn forever, and the clock never gets past it.

use super::branch::{Branch, BranchOf};
use super::input::ModelInput;
use super::model::TimedModel;
use super::shape::ShapeId;
use super::zone::Zone;
use crate::support::fast_map::Set;
use std::rc::Rc;

/// The number of steps in one instant after which the search suspects that they never end.
const MAX_STEPS: usize = 100;

/// A set of worlds: a shape, which has their rows, and a zone, which has their instants.
type Worlds = (ShapeId, Zone);

/// A step on the way from the start of a search to its current worlds.
struct StepOnWay {
    from: Worlds,
    branch: Rc<Branch>,
}

/// A depth-first search over the steps of timers without delay, in which no time passes.
#[derive(Default)]
pub(super) struct Standstills {
    /// The worlds that the search has finished with, also in earlier calls, so that each cycle is reported once.
    done: Set<Worlds>,
}

impl Standstills {
    /// Returns steps from a zone that may go on forever. They are only a suspicion, until a real run along them
    /// repeats a world.
    pub(super) fn find(&mut self, model: &mut TimedModel<'_>, shape: ShapeId, zone: &Zone) -> Option<Vec<Rc<Branch>>> {
        if !model.input.has_prompt_timer() {
            return None;
        }
        self.search(model, &mut Vec::new(), shape, zone)
    }

    /// Goes on from the worlds at the end of a path, and leaves the path as it was.
    fn search(
        &mut self,
        model: &mut TimedModel<'_>,
        path: &mut Vec<StepOnWay>,
        shape: ShapeId,
        zone: &Zone,
    ) -> Option<Vec<Rc<Branch>>> {
        let here = (shape, zone.clone().within(&model.location(shape).limits)?);
        if let Some(cycle_start) = path.iter().position(|step| step.from == here) {
            // The cycle is taken twice, because its first round may overwrite values.
            return Some(branches_of(path.iter().chain(&path[cycle_start..])));
        }
        if path.len() == MAX_STEPS {
            return Some(branches_of(path.iter()));
        }
        if self.done.contains(&here) {
            return None;
        }

        let input = model.input;
        let (_, allowed) = &here;
        let mut found = None;
        for branch in model.branches(shape).iter().filter(|branch| fires_prompt_timer(input, branch)) {
            let Some((next_shape, next_zone)) = branch.successor(shape, allowed) else { continue };
            path.push(StepOnWay { from: here.clone(), branch: Rc::clone(branch) });
            found = self.search(model, path, next_shape, &next_zone);
            path.pop();
            if found.is_some() {
                break;
            }
        }

        self.done.insert(here);
        found
    }
}

fn branches_of<'s>(steps: impl Iterator<Item = &'s StepOnWay>) -> Vec<Rc<Branch>> {
    steps.map(|step| Rc::clone(&step.branch)).collect()
}

/// Returns true if a branch fires a timer that the bound allows no delay.
fn fires_prompt_timer(input: &ModelInput<'_>, branch: &Branch) -> bool {
    let BranchOf::Command(index) = branch.of else { return false };
    input.is_prompt_timer(index) && branch.result.outcome.is_some_and(|outcome| input.command(index).fires(outcome))
}
