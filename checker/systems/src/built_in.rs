//! The examples of this repository.

use crate::causes;
use crate::controller::reconcile;
use crate::example::Example;
use selvedge_engine::__private::check::EngineChoice;
use selvedge_engine::GeneratedSystem;
use selvedge_model::{container, loom_agent, worker_deployment};
use selvedge_report::report::Caption;

/// The examples that come with the command `selvedge`, in the order in which they are checked.
// A static, so that their checks are compiled once, and here. Those of a constant are compiled in each crate that uses it.
pub static EXAMPLES: [Example; 4] = [
    loom_agent(),
    container("container", &["s", "late"]),
    Example { controller: Some(reconcile::CHECKS), ..container(reconcile::NAME, &["small", "replicas"]) },
    worker_deployment(),
];

const fn loom_agent() -> Example {
    Example {
        system: GeneratedSystem::new::<loom_agent::LoomAgents>(
            "loom_agent",
            "model/src/loom_agent.rs",
            loom_agent::SOURCE,
            "selvedge_model::loom_agent::LoomAgents",
        ),
        caption: Caption {
            title: "LoomAgent",
            holds: "Each call takes one outcome, the view is current, and a recorded failed check means Refused.",
            causes: causes::LOOM_AGENT,
        },
        main_bounds: &["s", "t", "late", "times"],
        // It is the example of stateright: see `docs/reference/checking.md`.
        main_engine: EngineChoice::Stateright,
        group: Some(loom_agent::GROUP),
        stored_path: None,
        controller: None,
    }
}

const fn container(name: &'static str, main_bounds: &'static [&'static str]) -> Example {
    Example {
        system: GeneratedSystem::new::<container::Containers>(
            name,
            "model/src/container.rs",
            container::SOURCE,
            "selvedge_model::container::Containers",
        ),
        caption: Caption {
            title: "Reconcile",
            holds: "In our model of Docker, a container keeps its slot and version, and is healthy only while it runs.",
            causes: causes::RECONCILE,
        },
        main_bounds,
        main_engine: EngineChoice::Exact,
        group: None,
        stored_path: None,
        controller: None,
    }
}

const fn worker_deployment() -> Example {
    Example {
        system: GeneratedSystem::new::<worker_deployment::WorkerDeploymentStore>(
            "worker_deployment",
            "model/src/worker_deployment.rs",
            worker_deployment::SOURCE,
            "selvedge_model::worker_deployment::WorkerDeploymentStore",
        )
        .with_proofs(worker_deployment::PROOFS),
        caption: Caption {
            title: "WorkerDeployment",
            holds: "Weights add up to 10000, new work runs only on a ready Version, and none is deleted while in use.",
            causes: causes::WORKER_DEPLOYMENT,
        },
        main_bounds: &["ci", "canary"],
        main_engine: EngineChoice::Exact,
        group: None,
        stored_path: Some("daemons/host/src/worker_deployment.rs"),
        controller: None,
    }
}
