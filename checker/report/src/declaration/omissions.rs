//! The parts that a check has left out.

use std::collections::BTreeMap;

/// The facts about a check that travel in the report's copy of the declaration.
#[derive(Clone, Debug, Default)]
pub struct Omissions {
    /// False if the user has limited the check to the bound of the report.
    pub looks_beyond_bound: bool,
    /// The rules that `--rule` has left out.
    pub unselected_rules: Vec<String>,
    /// The rules without a proof that have held in a derived bound, each with the entries of that bound.
    pub derived_bounds: BTreeMap<String, String>,
    /// The rules that a run would decide which is too long to be executed.
    pub with_overlong_runs: Vec<String>,
    /// The rules whose search has lacked examples of a Rust type.
    pub with_too_few_values: Vec<String>,
    /// The rules whose induction fails at a step or a row with several tenants.
    pub with_mixed_tenants: Vec<String>,
    /// The note that there is no solver, if a method has asked for it.
    pub missing_solver: Option<String>,
    /// The thing to do after an incomplete or vacuous check.
    pub next_step: Option<NextStep>,
}

/// The advice at the end of a report.
#[derive(Clone, Debug)]
pub struct NextStep {
    /// One or two sentences, without the last full stop.
    pub advice: String,
    /// The lines to write into the declaration.
    pub edits: Vec<String>,
}

impl NextStep {
    /// Creates advice without edits.
    #[must_use]
    pub fn new(advice: String) -> Self {
        Self { advice, edits: Vec::new() }
    }
}
