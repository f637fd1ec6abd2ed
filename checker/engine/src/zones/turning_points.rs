//! Finds the instants at which waiting makes a difference for given rows.
//!
//! For example, a row stores `expires = 12:00`, and a command has the guard `now >= expires`. Then 12:00 is a turning
//! point. The instants are read from the guards of the branches.

use super::input::ModelInput;
use super::model::TimedModel;
use super::shape::instant;
use super::zone::ZERO;
use crate::rules::compiled::CompiledRules;
use crate::task::Task;
use selvedge_spec::interpret::World;
use std::collections::BTreeSet;
use std::sync::Arc;

/// Lists the instants at which a step, a rule or a view starts to behave differently for these rows, in ascending
/// order.
pub(crate) fn turning_points(task: &Task, rows: &World) -> Vec<i64> {
    let rules = Arc::new(CompiledRules::compile(&task.system, task.bound));
    let commands: Vec<usize> = (0..task.commands.len()).collect();
    let input = ModelInput::new(task, &rules, &commands);
    let mut model = TimedModel::new(&input, std::slice::from_ref(rows));

    let branches = model.branches(model.first[0].shape);
    let constraints = branches.iter().flat_map(|branch| &branch.guard.constraints);
    // `0 - clock <= most` holds from the instant `-most` on.
    let lower_bounds = constraints.filter(|constraint| constraint.left == ZERO);
    let points: BTreeSet<i64> = lower_bounds.map(|bound| instant(-bound.most)).collect();
    points.into_iter().collect()
}
