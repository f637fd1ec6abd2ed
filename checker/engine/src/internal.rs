//! Items for the other crates of Selvedge. They may change in any release.

pub use crate::bounded::list_commands;
pub use crate::comparison::{Comparison, compare};
pub use crate::derived_bounds::with_derived_bound;
pub use crate::evidence::{is_about_coverage, proof_file_problems, with_kept_paths_only};
#[cfg(all(target_family = "wasm", feature = "solver"))]
pub use crate::induction::solver::hosted::{EvaluateSmt, supply_solver};
pub use crate::plan::{RefutationPlan, require_rules, trying_proofs, without_methods};
pub use crate::random_testing::driven_store::{DrivenStore, ExecutedStore, StoreContents};
pub use crate::random_testing::driver::drive_store;
pub use crate::random_values::DrawValues;
pub use crate::simulation::tenants::share_tenant;

use crate::bounded::check_with_engine;
use crate::declaration::{CommandError, Declaration};
use crate::explored::Explored;
use crate::options::Options;
use crate::report::Report;
use crate::search::Engine;
use crate::subject::{Interpreted, Opaque};
use crate::task::Task;
use crate::zones::{self, Shortcuts};
use selvedge_spec::ir::System;
use std::sync::Arc;

/// Checks a declaration with time by the method for large systems, however small it is: a search that ignores clocks,
/// and zones only for the rules that this leaves open. Tests compare that with slower methods. The system under check
/// is the interpreter of `executed`.
///
/// # Errors
/// If the bound is unknown or too large, or the search contradicts itself.
pub fn check_with_clocks_last(
    declaration: &Declaration,
    executed: &Arc<System>,
    options: &Options,
) -> Result<Report, CommandError> {
    struct ClocksLast;

    impl Engine for ClocksLast {
        fn explore(&self, task: &Task) -> Result<Explored, String> {
            zones::explore(task, Shortcuts::ClocksLast)
        }
    }

    let make =
        |_: &Arc<System>, commands: &[_]| Ok(Opaque::new(Interpreted::new(Arc::clone(executed), commands.into())));
    check_with_engine(&ClocksLast, declaration, options, Box::new(make))
}

/// Resets the counters of a watch, before work that counts no worlds.
pub fn reset_progress(watch: &crate::progress::Watch) {
    watch.begin(crate::progress::Stage::Worlds, None);
}
