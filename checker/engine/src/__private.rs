//! The items that only the other crates of Selvedge use. They may change in any release.

pub mod check {
    pub use crate::check::{check_subject, check_with_clocks_last};
    pub use crate::options::{EngineChoice, all_threads};
    pub use crate::plan::{
        PlanProgress, RefutationPlan, require_rules, trying_proofs, without_derived_bounds, without_methods,
    };
}

pub mod comparison {
    pub use crate::comparison::{Comparison, compare};
}

pub mod interactive {
    pub use crate::interactive::{
        DynSession, RuleStatus, SearchResult, Session, SessionInput, StateView, StepPreview, start_interpreted_session,
    };
}

pub mod limits {
    pub use crate::limits::{Limits, Stop};
}

pub mod memory {
    pub use crate::memory::{addressable_bytes, bytes_in_use, peak_bytes};
}

/// The items that the expansion of `machine!` names.
pub mod probe {
    pub use crate::probe::values::{Borrowed, Decode, Owned, decode, fields, millis, variant};
    pub use crate::probe::{ProbedCode, ProbedStep as Step, agree};
    pub use selvedge_macros::probe as expand;
    pub use selvedge_spec::interpret::{Row, Value};
}

pub mod progress {
    pub use crate::progress::{Progress, Stage, Watch};
}

pub mod random_testing {
    pub use crate::random_testing::driven_store::{DrivenStore, ExecutedStore, StoreContents};
    pub use crate::random_testing::driver::drive_store;
    pub use crate::random_values::DrawValues;
    pub use crate::simulation::tenants::share_tenant;
}

pub mod rules {
    pub use crate::rules::{Builtin, Kind, RuleInfo, TimerRule, facts, premise, rules_of};
}

pub mod search {
    pub use crate::bounded::list_commands;
    pub use crate::search::{ReachableRows, StepAt};
    pub use crate::step::Lockstep;
}

pub mod state_graph {
    pub use crate::state_graph::{Action, Cell, Clock, Delivery, InFlightCommand, PathStep, SystemState, WorldId};
}

pub mod subject {
    pub use crate::subject::{Fault, Generated, Interpreted, Observed, Opaque, Subject, ViewRows};
}

pub mod support {
    pub use crate::support::{fast_map, numbers};
}

pub mod task {
    pub use crate::task::Task;
}

/// The methods without a bound, one by one.
pub mod unbounded {
    pub use crate::derived_bounds::with_derived_bound;
    pub use crate::evidence::{Violation, interpreter, is_about_coverage, proof_file_problems, with_kept_paths_only};
    #[cfg(all(target_family = "wasm", feature = "solver"))]
    pub use crate::induction::solver::hosted::{EvaluateSmt, supply_solver};
    #[cfg(feature = "solver")]
    pub use crate::induction::{ConditionSolver, Satisfiability};
    pub use crate::options::UnboundedOptions;
    pub use crate::plan::exchange::{TimedCommand, TimedRun, runs_to_outcomes, seek_violation_from};
    #[cfg(feature = "solver")]
    pub use crate::plan::proofs::{
        Induction, Inference, ProofTask, Proofs, all_invariants, prove_by_induction, prove_with_invariants,
    };
    pub use crate::runs::alone::{ChangedCommands, RunEffort, example_steps, seek_violation, seek_violations_together};
    pub use crate::runs::known_steps::KnownSteps;
}
