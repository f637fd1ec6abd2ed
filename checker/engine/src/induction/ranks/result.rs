//! The result of the search for the rank of one rule, and what the evidence and the caller get of it.

use super::attempts::RankAttempt;
use super::elimination::StuckComponent;
use super::questions::RowQuestions;
use crate::ledger::{MissingRank, Rank};
use crate::rules::row_liveness::RowLiveness;
use selvedge_spec::ir::build::{any, not};
use selvedge_spec::ir::{CommandId, Expr, StateId};

/// The result of the search for a rank.
pub(super) enum RankSearch {
    Proved {
        rank: Rank,
        certificate: String,
    },
    /// A hang was found on the way, and is recorded in the evidence.
    Refuted,
    /// The method does not cover the rule.
    Declined,
    Failed(RankFailure),
}

/// What failed attempts have found out.
#[derive(Default)]
pub(super) struct RankFailure {
    /// The components to which no argument applies. There are none if the solver gave up, or was not asked.
    pub(super) stuck: Vec<StuckComponent>,
    /// A command that is of no use, because a deadline of it may lie beyond the end of the clock.
    too_late: Option<CommandId>,
}

impl RankSearch {
    pub(super) fn after(attempt: RankAttempt, rule: RowLiveness<'_>, questions: &RowQuestions<'_>) -> Self {
        match attempt {
            RankAttempt::Proved(rank) => Self::Proved { rank, certificate: questions.certificate(rule.name()) },
            RankAttempt::Failed(stuck) => {
                Self::Failed(RankFailure { stuck, too_late: questions.too_late.first().copied() })
            }
        }
    }
}

/// Returns the claim that no row is in a dead end at which a search has failed.
pub(super) fn lemma_for(rule: RowLiveness<'_>, search: &RankSearch) -> Option<Expr> {
    let RankSearch::Failed(RankFailure { stuck, .. }) = search else { return None };
    let body = not(any(stuck.iter().map(|component| component.dead_end.clone())));

    // In a condition of enabling, `now` is later than every deadline. An invariant cannot say that.
    if stuck.is_empty() || body.reads_clock() {
        return None;
    }
    Some(Expr::Quantified { all: true, entity: rule.entity, body: body.into() })
}

impl RankFailure {
    pub(super) fn gap(&self, rule: RowLiveness<'_>) -> MissingRank {
        if let Some(timer) = self.too_late {
            return MissingRank::DeadlineTooLate(rule.system.command(timer).name.text.clone());
        }
        let entity = rule.system.entity(rule.entity);
        let is_stuck = |state: &StateId| self.stuck.iter().any(|component| component.states.contains(state));
        MissingRank::NotFound(
            entity.state_ids().filter(is_stuck).map(|id| entity.state(id).name.text.clone()).collect(),
        )
    }
}
