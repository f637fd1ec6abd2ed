//! Applies the methods of an attempt in rounds of growing cost. Each works only on what the ledger still lacks.
//!
//! | round | arrangements | induction | runs | paths | inference | ranks | hangs | derived bounds |
//! |---|---|---|---|---|---|---|---|---|
//! | 1 `Quick` | short | may pause | kept, random | | | | | |
//! | 2 `Guided` | | | guided | | | | | |
//! | 3 `Plain` | | ends, explains | | to outcomes | plain | first | of one row | small |
//! | 4 `Numeric` | | | swarm¹ | for rules, briefly² | polyhedra | | | all of one row |
//! | 5 `Wide` | | | guided² | | wide | | | |
//! | 6 `Long` | | | tenfold swarm¹ | for rules | | again | of any rows | |
//! | 7 `Last` | long | explains | | | | | | for liveness |
//!
//! ¹ Only if rows are independent. ² Only if they are related.
//!
//! Within a round, the methods come from left to right. So a search for paths precedes each inference: it refutes a false
//! rule sooner than an inference gives up on it, and its worlds refute wrong guesses.

use super::filter::MethodFilter;
use super::methods::METHODS;
use crate::cutoff::Arrangements;
use crate::declaration::{CommandError, Declaration};
use crate::evidence::{Evidence, Purpose, interpreter, with_evidence};
use crate::options::Options;
use crate::progress::Stage;
use crate::runs::{RandomRuns, RunCorpus};

/// A level of effort.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Round {
    Quick = 1,
    Guided,
    Plain,
    Numeric,
    Wide,
    Long,
    Last,
}

const ROUNDS: [Round; 7] =
    [Round::Quick, Round::Guided, Round::Plain, Round::Numeric, Round::Wide, Round::Long, Round::Last];

/// A source of proofs or paths that needs no declared bound.
pub(super) trait CheckMethod {
    /// Returns the name that the progress shows.
    fn name(&self) -> &'static str;

    /// Returns its work in a round; `None` if that could add nothing to the ledger.
    fn work(&self, round: Round, attempt: &Workspace<'_, '_>) -> Option<RoundWork>;
}

pub(super) type RoundWork = fn(&mut Workspace<'_, '_>);

/// An attempt in progress, with all that its methods keep from one round to the next.
pub(super) struct Workspace<'e, 'a> {
    pub(super) evidence: &'e mut Evidence<'a>,
    filter: MethodFilter<'e>,
    pub(super) arrangements: Arrangements,
    /// The runs on which later ones build.
    pub(super) corpus: RunCorpus,
    /// The number of cells in the corpus after the last search for hangs; `None` before the first.
    pub(super) cells_at_hang_search: Option<usize>,
    /// True if the derived bound with one row has been searched to its end.
    pub(super) is_one_row_visited: bool,
    #[cfg(feature = "solver")]
    pub(super) solver: super::solver_methods::SolverState<'a>,
}

impl<'e, 'a> Workspace<'e, 'a> {
    pub(super) fn new(evidence: &'e mut Evidence<'a>, filter: MethodFilter<'e>) -> Self {
        Self {
            evidence,
            filter,
            arrangements: Arrangements::default(),
            corpus: RunCorpus::default(),
            cells_at_hang_search: None,
            is_one_row_visited: false,
            #[cfg(feature = "solver")]
            solver: super::solver_methods::SolverState::default(),
        }
    }

    /// Goes through the rounds. Before each piece of work it calls `begin` with the name of the method, and ends if that
    /// returns false.
    pub(super) fn apply_methods(&mut self, mut begin: impl FnMut(&mut Evidence<'a>, &str, Round) -> bool) {
        for round in ROUNDS {
            for method in METHODS {
                if self.evidence.ledger.has_failed_fast() {
                    return;
                }
                if self.filter.omits(*method, round) {
                    continue;
                }

                let Some(work) = method.work(round, self) else { continue };
                if !begin(self.evidence, method.name(), round) {
                    return;
                }
                self.evidence.setting.options.watch.begin(Stage::Worlds, None);
                work(self);
            }
        }
    }

    /// Applies one method alone, in the rounds up to `last`.
    pub(super) fn apply(&mut self, method: &dyn CheckMethod, last: Round) {
        for round in ROUNDS.into_iter().filter(|round| *round <= last) {
            if let Some(work) = method.work(round, self) {
                work(self);
            }
        }
    }

    pub(super) fn runs(&mut self) -> RandomRuns<'_, 'a> {
        RandomRuns::new(self.evidence, &mut self.corpus)
    }

    /// Returns true if a method may put off its long work, in the hope that a later one makes it needless. Without the
    /// derived bounds, that hope is too small.
    pub(super) fn may_pause(&self) -> bool {
        !self.filter.omits_derived_bounds
    }

    /// Returns true if each command and each rule concerns one row, and all rows begin alike.
    pub(super) fn needs_one_row(&self) -> bool {
        self.evidence.setting.needs_one_row()
    }
}

/// Begins an attempt on the interpreter, for a command other than `check`. An error means that the declaration or the
/// options are refused before the work begins.
pub(super) fn with_workspace<T>(
    declaration: &Declaration,
    options: &Options,
    purpose: Purpose<'_>,
    filter: MethodFilter<'_>,
    work: impl FnOnce(&mut Workspace<'_, '_>) -> T,
) -> Result<T, CommandError> {
    with_evidence(declaration, options, &interpreter, purpose, |evidence| work(&mut Workspace::new(evidence, filter)))
}
