//! The parts that a check has left out.

use std::collections::BTreeMap;

/// [`Report`](crate::report::Report) is a closed type, so these facts travel in its copy of the declaration. A new fact about a check goes here.
#[derive(Clone, Debug, Default)]
pub struct Omissions {
    /// The rules that `--rule` has left out.
    pub unselected_rules: Vec<String>,
    /// The further bounds whose search a limit has ended or prevented; also the first, if an example from beyond it stands
    /// in for one that its search has not come to.
    pub unfinished_bounds: Vec<String>,
    /// The rules whose proof covers the first rows of the first bound, but not those of every bound.
    pub proved_for_one_start: Vec<String>,
    /// The rules over steps that an outcome which they skip would break, each with that outcome.
    pub false_where_skipped: BTreeMap<String, String>,
    /// The safety rules that would be proved if their types had no more values than the search.
    pub with_too_few_values: Vec<String>,
    /// The rules that the proof file lists as proved. Without a proof they count as not examined.
    pub with_kept_proofs: Vec<String>,
    /// The rules that a run would decide which is too long to be executed.
    pub with_overlong_runs: Vec<String>,
    /// The rules whose induction fails at a step or a row with several tenants.
    pub with_mixed_tenants: Vec<String>,
    /// The note that there is no solver, if a method has asked for it.
    pub missing_solver: Option<String>,
    /// The thing to do after an incomplete or vacuous check.
    pub next_step: Option<String>,
}
