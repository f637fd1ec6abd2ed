//! The messages that a fair run cannot leave undelivered.

use super::WaitWatch;
use crate::simulation::{PossibleDelivery, RunStep, Simulation};
use selvedge_spec::ir::System;

/// The maximum number of messages that are delivered to bring a run to rest.
const MAX_DELIVERIES: usize = 16;

/// Lists the possible deliveries that are no repeats.
pub(crate) fn owed_deliveries(simulation: &Simulation<'_>) -> Vec<RunStep> {
    simulation.deliveries().into_iter().filter(|it| it.is_owed).map(PossibleDelivery::into_step).collect()
}

/// Returns true if each owed message is rejected, by commands that would do so at any later time too.
pub(crate) fn is_at_rest(system: &System, simulation: &Simulation<'_>) -> bool {
    owed_deliveries(simulation).iter().all(|delivery| {
        let Some(taken) = simulation.clone().take(delivery) else { return false };
        !taken.has_effect && taken.cells.iter().all(|(id, ..)| !system.command(*id).reads_clock())
    })
}

/// Delivers owed messages as long as one is accepted, and returns these steps.
pub(crate) fn bring_to_rest(watch: &mut WaitWatch<'_>) -> Vec<RunStep> {
    let deliver_one = || owed_deliveries(&watch.simulation).into_iter().find(|step| watch.take(step).is_some());
    std::iter::from_fn(deliver_one).take(MAX_DELIVERIES).collect()
}
