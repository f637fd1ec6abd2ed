//! What the rows of the runs suggest about a rule.

use crate::evidence::{Evidence, Setting};
use crate::rules::row_liveness::RowLiveness;
use selvedge_smt::guesses::flow::ValueFlow;
use selvedge_smt::guesses::progress::facts;
use selvedge_spec::interpret::{Row, Scope, World, due_at};
use selvedge_spec::ir::Expr;
use std::collections::{BTreeMap, BTreeSet};

/// The maximum number of observed rows of each state that refute guesses before the solver is asked.
const MAX_OBSERVED: usize = 200;

/// Lists, for each state, some different rows of the runs.
pub(super) fn observed_rows<'e>(evidence: &'e Evidence<'_>, rule: RowLiveness<'_>) -> Vec<Vec<&'e Row>> {
    let mut by_state: BTreeMap<_, BTreeSet<_>> = BTreeMap::new();
    for row in evidence.seen_worlds.iter().flat_map(|(world, _)| world.rows(rule.entity)) {
        by_state.entry(row.state).or_default().insert(row);
    }
    let spread = |rows: BTreeSet<_>| rows.iter().copied().step_by(rows.len().div_ceil(MAX_OBSERVED)).collect();
    by_state.into_values().map(spread).collect()
}

/// Guesses conditions on a row, from templates and from the observed rows of each state.
pub(super) fn guess_facts(setting: &Setting<'_>, rule: RowLiveness<'_>, observed: &[Vec<&Row>]) -> Vec<Expr> {
    let system = setting.system_with_logs;
    let world = &World::empty(system);
    let scope_of = |row| Scope::world(system, world).with_bound_row(rule.entity, row);
    let states: Vec<_> = observed.iter().map(|rows| rows.iter().copied().map(scope_of).collect()).collect();
    facts(&ValueFlow::new(setting.places), rule.entity, &rule.read_fields(), &states)
}

/// Returns true if a row waits without a timer, in a state in which no fair command changes it. Then there is no rank, and
/// on a large service Z3 needs many seconds to give up.
pub(super) fn waits_for_others(rule: RowLiveness<'_>, row: &Row) -> bool {
    let system = rule.system;
    // A timer that cannot be evaluated counts as set.
    let has_timer = rule.timers().any(|id| matches!(due_at(system, id, row), Ok(Some(_)) | Err(_)));
    let has_fair_step = rule.fair_commands().into_iter().map(|id| system.command(id)).any(|command| {
        command.answers.at(Some(row.state)).iter().any(|outcome| command.outcome(*outcome).changes_rows())
    });

    // The past of the row is unknown, so it counts as waiting only if it satisfies the premise itself.
    let has_waited = false;
    !has_timer && !has_fair_step && rule.waits(&World::empty(system), row, has_waited)
}
