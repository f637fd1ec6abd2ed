//! Tells the deadlines that pass from those beyond the end of the clock, such as the year 9999 for "never".
//!
//! Even `now + 1h` lies beyond that end if it is computed in the last hour. So deadlines are judged while the clock is
//! *early*, that is, has a thousand years left. A stored instant is *near* if no step puts it beyond the end while the
//! clock and the near instants are early. A deadline *passes* if it is within the clock whenever they are.
//!
//! | deadline | passes |
//! |---|---|
//! | `until`, after `set { until = now + 1h }` | yes |
//! | `until`, after `set { until = "9999-12-30T00:00:00Z" }` | no |
//! | `until`, after `set { until = input.until }` | if a guard limits the input |
//! | `since + self.wait` | if `since` is near, and the type or the guards limit `wait` |

use super::formulas::ProofRow;
use super::questions::{Abort, QuestionBudget, RowQuestions};
use super::regions::{Growth, Regions};
use crate::rules::row_liveness::RowLiveness;
use selvedge_smt::encoding::formula::Moment;
use selvedge_smt::encoding::{and, or};
use selvedge_smt::guesses::progress::instants_until;
use selvedge_spec::ir::{CLOCK_END, Expr};

/// The last early instant, about the year 3000.
const EARLY: i64 = CLOCK_END - 1_000 * 365 * 24 * 60 * 60 * 1_000;

/// States that the near instants of a row are early. An instant can be near for some states and `flags` only.
pub(super) fn early_rows<'a>(
    rule: RowLiveness<'a>,
    row: ProofRow,
    questions: &mut RowQuestions<'a>,
    reachable: &str,
    flags: Vec<Expr>,
) -> Result<String, Abort> {
    // An instant with which nothing computes is no number for the solver.
    let [are_early, are_near] = [EARLY, CLOCK_END].map(|latest| {
        let mut limits = instants_until(rule.system, row.entity, latest);
        limits.retain(|limit| questions.formulas.can_state(limit, row));
        limits
    });
    if are_early.is_empty() {
        return Ok(and(&[]));
    }

    questions.start_budget(QuestionBudget::FOR_PROOF);
    let mut near = Regions::new(rule.system, row, flags, are_near);
    rule.first_rows(row.entity).iter().for_each(|first| near.add_row(first));
    let clock_is_early = questions.formulas.step_on(row).reads_clock_within(rule.system.clock_start, EARLY);

    loop {
        let early = near.with_guesses(are_early.clone());
        let is_early = early.contains_row(&mut questions.formulas);
        let source = or(&[and(&[reachable.to_owned(), is_early.clone()]), questions.formulas.is_absent(row.before())]);
        if near.grow(questions, &[source, clock_is_early.clone()])? == Growth::Closed {
            // Only a later clock leads to any other node, and there no instant counts as near.
            let nodes = near.nodes();
            let known: Vec<_> =
                nodes.iter().map(|it| near.is_in_node(&mut questions.formulas, it, Moment::Before)).collect();
            return Ok(format!("(=> {} {is_early})", or(&known)));
        }
    }
}
