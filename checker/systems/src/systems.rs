//! The systems that the command knows by name: the examples of this repository, or those of a crate that runs the
//! command itself.

use crate::check::CheckOptions;
use crate::controller;
use selvedge::Store;
use selvedge_engine::__private::interactive::{DynSession, Session, SessionInput};
use selvedge_engine::__private::subject::Interpreted;
use selvedge_engine::GeneratedSystem;
use selvedge_engine::declaration::{CommandError, Declaration};
use selvedge_model::{container, loom_agent, worker_deployment};
use selvedge_report::report::Report;
use std::ops::Deref;
use std::sync::Arc;

/// A system that the command knows by name.
#[derive(Clone, Copy, Debug)]
pub struct NamedSystem {
    system: GeneratedSystem,
    /// True if the system is checked together with its controller, the code that reads the rows and sends commands.
    pub is_loop: bool,
    /// The Kubernetes API group, if the rows are the status of custom resources.
    pub group: Option<&'static str>,
    /// True if the system is one of [`SYSTEMS`], which are declared in the repository of Selvedge.
    pub(crate) is_example: bool,
    /// The bounds in which an example is checked if the user names no target. Together they leave out no rule.
    pub(crate) main_bounds: &'static [&'static str],
    /// Another path by which stored reports name the declaring file.
    stored_path: Option<&'static str>,
}

/// The systems that come with the checker, in the order in which they are checked.
pub const SYSTEMS: &[NamedSystem] = &EXAMPLES;

/// A static, so that the checks are compiled once, and here. Those of a constant are compiled in each crate that uses it.
static EXAMPLES: [NamedSystem; 4] = [
    NamedSystem {
        group: Some(loom_agent::GROUP),
        main_bounds: &["s", "t", "late", "times"],
        ..example::<loom_agent::LoomAgents>(
            "loom_agent",
            "model/src/loom_agent.rs",
            loom_agent::SOURCE,
            "selvedge_model::loom_agent::LoomAgents",
        )
    },
    NamedSystem { main_bounds: &["s", "late"], ..container("container") },
    NamedSystem { is_loop: true, main_bounds: &["small", "replicas"], ..container("reconcile") },
    NamedSystem {
        main_bounds: &["ci", "canary"],
        stored_path: Some("daemons/host/src/worker_deployment.rs"),
        ..example::<worker_deployment::WorkerDeploymentStore>(
            "worker_deployment",
            "model/src/worker_deployment.rs",
            worker_deployment::SOURCE,
            "selvedge_model::worker_deployment::WorkerDeploymentStore",
        )
        .with_proofs(worker_deployment::PROOFS)
    },
];

const fn container(name: &'static str) -> NamedSystem {
    let (path, store) = ("model/src/container.rs", "selvedge_model::container::Containers");
    example::<container::Containers>(name, path, container::SOURCE, store)
}

const fn example<S: Store + 'static>(
    name: &'static str,
    path: &'static str,
    text: &'static str,
    store: &'static str,
) -> NamedSystem {
    NamedSystem { is_example: true, ..NamedSystem::of::<S>(name, path, text, store) }
}

impl NamedSystem {
    /// The system with this generated code, without a controller or an API group.
    #[must_use]
    pub const fn new(system: GeneratedSystem) -> Self {
        Self { system, is_loop: false, group: None, is_example: false, main_bounds: &[], stored_path: None }
    }

    /// The system of a generated store; `system!` fills in the arguments. These are the name on the command line, the
    /// path and the text of the file that declares the system, and the Rust path of `S`, such as `orders::Orders`.
    #[must_use]
    pub const fn of<S: Store + 'static>(
        name: &'static str,
        path: &'static str,
        text: &'static str,
        store: &'static str,
    ) -> Self {
        Self::new(GeneratedSystem::new::<S>(name, path, text, store))
    }

    /// The same system, with its path relative to this directory.
    #[must_use]
    pub const fn within(self, root: &'static str) -> Self {
        Self { system: self.system.within(root), ..self }
    }

    const fn with_proofs(self, proofs: &'static str) -> Self {
        Self { system: self.system.with_proofs(proofs), ..self }
    }

    /// Returns true if a report or a saved path that names this file is about the system.
    #[must_use]
    pub fn is_declared_at(&self, path: &str) -> bool {
        self.path() == path || self.stored_path == Some(path)
    }

    /// The example system of this name.
    #[must_use]
    pub fn named(name: &str) -> Option<&'static Self> {
        SYSTEMS.iter().find(|system| system.name == name)
    }

    /// Checks the generated code, in the loop with its controller if it has one.
    ///
    /// # Errors
    /// If the bound is unknown.
    pub fn check(&self, declaration: &Declaration, options: &CheckOptions) -> Result<Report, CommandError> {
        if self.is_loop && options.unbounded.enabled {
            Err(CommandError::usage(format!("the loop of `{}` needs a bound: omit `--unbounded`", self.name)))
        } else if self.is_loop {
            controller::reconcile::check(declaration, options.policy, options)
        } else {
            self.system.check(declaration, &options.for_engine())
        }
    }
}

impl From<GeneratedSystem> for NamedSystem {
    fn from(system: GeneratedSystem) -> Self {
        Self::new(system)
    }
}

impl Deref for NamedSystem {
    type Target = GeneratedSystem;

    fn deref(&self) -> &GeneratedSystem {
        &self.system
    }
}

/// Starts a session in which the caller chooses the steps, with the declaration alone.
#[must_use]
pub fn start_interpreted_session(input: &SessionInput) -> Box<dyn DynSession> {
    let subject = Interpreted::new(Arc::clone(&input.system), Arc::clone(&input.commands));
    Box::new(Session::new(input, subject))
}
