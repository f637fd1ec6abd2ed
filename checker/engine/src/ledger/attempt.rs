//! What an attempt has done, apart from its findings about each rule.

use crate::limits::Stop;
use selvedge_report::report::{Reached, SubjectKind};

/// The first worlds of a bound, as the index of the first bound that has the same ones.
#[derive(Clone, Copy, Default, PartialEq, Eq)]
pub(crate) struct Start(pub(crate) usize);

/// One use of the methods that need no declared bound.
pub(crate) struct Attempt {
    pub(crate) start: Start,
    /// The bound whose first rows, delays and skews it assumes; `None` if none is declared.
    pub(crate) bound: Option<usize>,
    pub(crate) subject: SubjectKind,
    /// False with time, messages or `reads`, which arrangements do not cover, and if the caller asks only for runs.
    pub(crate) searches_arrangements: bool,
    /// True if the contents of lists or sets matter. Arrangements then decide only the rules that ignore them.
    pub(crate) has_lists: bool,
    /// True if random runs test the built-in rules, because no search of arrangements can.
    pub(crate) tests_by_runs: bool,
    /// The first random runs, once they have ended.
    pub(crate) first_runs: Option<RunTests>,

    pub(crate) worlds: u64,
    pub(crate) steps: u128,
    pub(crate) depth: u32,
    pub(crate) reached: Reached,
    /// The invariants that it has inferred and proved, each as the text of a rule.
    pub(crate) invariants: Vec<String>,
    /// Remarks on the entries of the proof file that are of no use.
    pub(crate) proof_file_notes: Vec<String>,
}

/// Random runs, as a test of the built-in rules.
#[derive(Clone, Copy)]
pub(crate) struct RunTests {
    pub(crate) count: usize,
    /// The limit that has ended them early.
    pub(crate) stop: Option<Stop>,
}

impl Attempt {
    /// Returns the random runs if they take the place of the searches.
    pub(crate) fn tests(&self) -> Option<RunTests> {
        if self.tests_by_runs { self.first_runs } else { None }
    }
}
