//! The treatment of the example systems in a check without a target: their bounds, engines, captions and hazards.

use crate::causes;
use crate::controller::reconcile::{Policy, hazards_in};
use crate::systems::NamedSystem;
use selvedge_engine::__private::check::EngineChoice;
use selvedge_engine::declaration::Declaration;
use selvedge_report::report::{Caption, Report};
use selvedge_spec::ir::RuleKind;
use std::path::Path;

/// Returns true if commands without a target use the system. An example is used only inside the repository that
/// declares it, so that elsewhere nobody takes its report for that of their own system.
#[must_use]
pub fn is_default(system: &NamedSystem) -> bool {
    let is_declared_below = |directory: &Path| directory.join(system.path()).is_file();
    !system.is_example || std::env::current_dir().is_ok_and(|here| here.ancestors().any(is_declared_below))
}

/// The bounds for a check without a target. Only the examples have some.
#[must_use]
pub fn main_bounds(system: &NamedSystem) -> &'static [&'static str] {
    system.main_bounds
}

/// The engine for a check without a target. `loom_agent` is the example of stateright: see
/// `docs/reference/loom-agent.md`.
#[must_use]
pub fn main_engine(system: &NamedSystem) -> EngineChoice {
    if system.is_example && system.name == "loom_agent" { EngineChoice::Stateright } else { EngineChoice::Exact }
}

/// The caption for a report on an example system within its [`main_bounds`].
#[must_use]
pub fn caption(report: &Report) -> Option<Caption> {
    caption_of(&report.declaration, report.policy)
}

/// The caption of an example system, alone or in the loop with a policy.
#[must_use]
pub fn caption_of(declaration: &Declaration, policy: Option<&str>) -> Option<Caption> {
    match declaration.system.name.as_str() {
        "loom.resource" => Some(Caption {
            title: "LoomAgent",
            holds: "Each call takes one outcome, the view is current, and a recorded failed check means Refused.",
            causes: causes::LOOM_AGENT,
        }),
        "reconcile.container" => {
            Some(Caption { title: "Reconcile", holds: holds_of_reconcile(policy), causes: causes::RECONCILE })
        }
        "takoform.worker_deployment" => Some(Caption {
            title: "WorkerDeployment",
            holds: "Weights add up to 10000, new work runs only on a ready Version, and none is deleted while in use.",
            causes: causes::WORKER_DEPLOYMENT,
        }),
        _ => None,
    }
}

fn holds_of_reconcile(policy: Option<&str>) -> &'static str {
    match policy {
        None => "In our model of Docker, a container keeps its slot and version, and is healthy only while it runs.",
        Some(policy) if policy == Policy::Steady.word() => {
            "Our own policy converges likewise. Its updates take at most one replica down at a time."
        }
        Some(_) => "Once faults stop, our agent converges, also after an interruption, unless a container is paused.",
    }
}

/// Lists the hazards of an example system, each with the first of its [`main_bounds`] that has it.
#[must_use]
pub fn hazards(system: &NamedSystem, declaration: &Declaration) -> Vec<(String, &'static str)> {
    let mut hazards: Vec<(String, &str)> = Vec::new();
    for &bound in system.main_bounds {
        let mut names = Vec::new();
        if system.is_loop {
            // The system is checked together with its controller, whose code lists the hazards.
            names = hazards_in(bound);
        } else if let Ok((index, _)) = declaration.bound(Some(bound)) {
            let rules = declaration.system.rules.iter().filter(|rule| rule.is_decided_within(index));
            names.extend(rules.filter(|rule| rule.kind == RuleKind::Hazard).map(|rule| rule.name.text.clone()));
        }

        names.retain(|name| hazards.iter().all(|(known, _)| known != name));
        hazards.extend(names.into_iter().map(|name| (name, bound)));
    }
    hazards
}
