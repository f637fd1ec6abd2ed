//! The reasons why an attempt has not decided a rule. They feed the report and its advice, and cannot make a rule pass
//! that needs a proof.

use crate::limits::Stop;

/// The gap that each method has left.
#[derive(Default)]
pub(crate) struct Gaps {
    pub(crate) arrangements: ArrangementGaps,
    pub(crate) induction: Option<FailedInduction>,
    /// True if the search for invariants has reached its budget.
    pub(crate) is_inference_cut: bool,
    pub(crate) rank: Option<MissingRank>,
    /// The length of the shortest run that would decide the rule, but is too long to be executed.
    pub(crate) overlong_run: Option<u128>,
    pub(crate) derived_bound: Option<InDerivedBound>,
}

/// The searches of arrangements for a rule, if they are no proof.
#[derive(Clone, Default)]
pub(crate) struct ArrangementGaps {
    /// A description of each search that has ended by itself.
    pub(crate) searched: Vec<String>,
    pub(crate) early_end: Option<EarlyEnd>,
    pub(crate) obstacles: Vec<Obstacle>,
}

/// The reason why a search of arrangements has not ended by itself.
#[derive(Clone)]
pub(crate) enum EarlyEnd {
    /// It has reached a limit of the check. The arrangements have differed most in these fields.
    Limit {
        stop: Stop,
        varied: String,
    },
    /// A step could not be executed, for this reason.
    StepFailed(String),
    ReplayFailed,
}

/// A reason why a search of arrangements is no proof. A text names the fields and inputs that are concerned.
#[derive(Clone, PartialEq)]
pub(crate) enum Obstacle {
    /// The rule depends on a list, a set or the length of a text.
    AnyLength,
    /// No number of rows is known to be enough, for this reason.
    NoCutoff(String),
    /// The declaration computes with numbers of which only samples were tried.
    Sampled(String),
    /// A Rust type has too few examples.
    TooFewValues(String),
    /// The search has given up. The arrangements have differed most in these fields.
    TooManySteps(String),
    /// A command has too many combinations of these inputs.
    TooManyInputs(String),
    /// Views have lagged by only one command.
    ShortLag,
    /// Arrangements do not distinguish the values in `more_events`.
    MoreEvents,
}

/// An induction that has not proved a rule.
#[derive(Clone)]
#[cfg_attr(not(feature = "solver"), expect(dead_code, reason = "only the solver has inductions"))]
pub(crate) struct FailedInduction {
    pub(crate) cause: InductionFailure,
    /// The step at which it fails, if possible with a world.
    pub(crate) description: String,
    /// The integers of that world and of the step's input.
    pub(crate) numbers: Vec<i128>,
}

#[derive(Clone, Copy, PartialEq, Eq)]
#[cfg_attr(not(feature = "solver"), expect(dead_code, reason = "only the solver has inductions"))]
pub(crate) enum InductionFailure {
    /// A step may break the rule, from a world that may be unreachable.
    Step,
    /// The input of that step, or a row before it, mixes several tenants. A server never does that, but a direct call can.
    MixedTenants,
    /// The encoding lacks a construct of the rule or of a step.
    UnsupportedConstruct,
}

/// The reason why a liveness rule has no rank.
#[cfg_attr(not(feature = "solver"), expect(dead_code, reason = "only the solver seeks ranks"))]
pub(crate) enum MissingRank {
    /// The proof could not exclude that a row waits for ever in the states with these names. There are none if the solver
    /// gave up.
    NotFound(Vec<String>),
    /// A deadline of the timer with this name may lie beyond the end of the clock.
    DeadlineTooLate(String),
}

/// The result of a search within a derived bound that has neither proved nor refuted a rule.
pub(crate) enum InDerivedBound {
    /// The rule holds in a bound with these entries, so its author can limit it to that bound.
    Holds(String),
    /// The rule fails there, but the path needs another start of the clock.
    FailsAtOtherTime,
    /// It fails there, but an input that the bound lacks may let a fair command end the wait.
    MayLackInput,
    /// The bound does not reach the premise.
    NoPremise,
    /// The search is not finished, for this reason. `counters` names the fields that the fair commands keep changing,
    /// if it has run out of worlds.
    Unfinished { reason: String, stop: Option<Stop>, counters: Vec<String> },
}

#[cfg(feature = "solver")]
impl FailedInduction {
    pub(crate) fn without_world(cause: InductionFailure, description: String) -> Self {
        Self { cause, description, numbers: Vec::new() }
    }
}

impl ArrangementGaps {
    pub(crate) fn add_obstacle(&mut self, obstacle: Obstacle) {
        if !self.obstacles.contains(&obstacle) {
            self.obstacles.push(obstacle);
        }
    }

    /// Returns true if some search has tried the rule, and none has ended early.
    pub(crate) fn is_tested(&self) -> bool {
        !self.searched.is_empty() && self.early_end.is_none()
    }
}
