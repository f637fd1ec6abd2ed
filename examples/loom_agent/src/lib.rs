//! Functions on the typed states of a `LoomAgent`, which another crate declares.

use selvedge_model::loom_agent::{
    AgentVariant, ApplyLoomAgent, Completed, LoomAgent, ResourceName, RunPhase, absent, pending, running,
};

/// Applies an agent, records the exit code of its check, and ends its run. Returns `None` if the check has failed.
///
/// Without the check, the run cannot end:
///
/// ```compile_fail,E0277
/// # use selvedge_model::loom_agent::{LoomAgent, ObserveRun, Pending};
/// fn skip_check(agent: LoomAgent<Pending>, end: ObserveRun) {
///     let _ = agent.observe_run(end);
/// }
/// ```
#[must_use]
pub fn run_once(name: ResourceName, exit_code: i64) -> Option<LoomAgent<Completed>> {
    let applied = absent::apply_loom_agent(ApplyLoomAgent { name, generation: 1 });
    let absent::ApplyLoomAgentOutcome::Created { loom_agent, .. } = applied;

    let checked = loom_agent.do_record_check(1, exit_code, "checked".to_owned(), AgentVariant::Command);
    let Ok(pending::RecordCheckOutcome::Running { loom_agent, .. }) = checked else { return None };

    let ended = loom_agent.do_observe_run(RunPhase::Succeeded, Some(0), None, None);
    let running::ObserveRunOutcome::Completed { loom_agent, .. } = ended else { return None };
    Some(loom_agent)
}
