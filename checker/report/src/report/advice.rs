//! Why a check has left a rule open, and what the user can do next.

/// A reason why the methods without a bound could not decide a rule, for which there is advice.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Gap {
    /// A run would decide the rule, but is too long to be executed.
    OverlongRun,
    /// The search has lacked examples of a Rust type.
    TooFewValues,
    /// The induction fails at a step or a row with several tenants.
    MixedTenants,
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
