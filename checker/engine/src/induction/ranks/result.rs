//! The result of the search for the rank of one rule, and what the evidence and the caller get of it.

use super::attempts::Attempt;
use super::elimination::{Rank, StuckComponent};
use super::questions::RowQuestions;
use crate::rules::row_liveness::RowLiveness;
use selvedge_spec::ir::build::{any, not};
use selvedge_spec::ir::{CommandId, Expr, System};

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
    Failed(Failure),
}

/// What failed attempts have found out.
#[derive(Default)]
pub(super) struct Failure {
    /// The components to which no argument applies. There are none if the solver gave up, or was not asked.
    pub(super) stuck: Vec<StuckComponent>,
    /// A command that is of no use, because a deadline of it may lie beyond the end of the clock.
    too_late: Option<CommandId>,
}

impl RankSearch {
    pub(super) fn after(attempt: Attempt, rule: RowLiveness<'_>, questions: &RowQuestions<'_>) -> Self {
        match attempt {
            Attempt::Proved(rank) => Self::Proved { rank, certificate: questions.certificate(rule.name()) },
            Attempt::Failed(stuck) => Self::Failed(Failure { stuck, too_late: questions.too_late.first().copied() }),
        }
    }
}

/// Returns the claim that no row is in a dead end at which a search has failed.
pub(super) fn lemma_for(rule: RowLiveness<'_>, search: &RankSearch) -> Option<Expr> {
    let RankSearch::Failed(Failure { stuck, .. }) = search else { return None };
    let body = not(any(stuck.iter().map(|component| component.dead_end.clone())));

    // In a condition of enabling, `now` is later than every deadline. An invariant cannot say that.
    if stuck.is_empty() || body.reads_clock() {
        return None;
    }
    Some(Expr::Quantified { all: true, entity: rule.entity, body: body.into() })
}

pub(super) fn grounds(system: &System, rank: &Rank) -> Vec<String> {
    let measures: String = rank.measures.iter().map(|measure| format!(", `{measure}`")).collect();
    let mut grounds = vec![format!(
        "Z3 proved it by a rank that no command raises while the rule waits, and that a fair command lowers: the state{measures}"
    )];
    grounds.extend(
        rank.helpers.iter().map(|it| format!("it needs the progress of other rows of `{}`", system.entity(*it).name)),
    );
    grounds.extend(rank.rules.iter().map(|it| format!("it needs the rule `{}`", system.rules[*it].name)));
    grounds
}

pub(super) fn reason(system: &System, failure: &Failure) -> String {
    match failure.too_late {
        Some(command) => format!(
            "a deadline of `{}` may lie after the year 4000, and so never pass: limit it by a guard or a type",
            system.command(command).name
        ),
        None => "Z3 found no rank that shows progress for every value".to_owned(),
    }
}
