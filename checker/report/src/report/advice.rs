//! What the user can do next.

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
