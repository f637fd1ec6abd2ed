//! The questions about a set of other rows, on which the arguments by a count and by a helper rest.
//!
//! A row *enters* a set if it is a member after a step and not before, for example because it is new. It *leaves* in
//! the opposite case, for example because it is deleted. Either can also happen to a row that the step does not change,
//! since membership depends on the waiting row too.

use super::formulas::ProofRow;
use super::questions::{Abort, RowQuestions};
use super::regions::{Growth, Regions};
use super::suffix::{Remainder, Suffix};
use selvedge_smt::guesses::progress::RowSet;
use selvedge_spec::ir::{Expr, System};

/// What a step can do to the membership of a row.
#[derive(Clone, Copy)]
pub(super) enum SetChange {
    Enters,
    Leaves,
}

/// Returns false if no step of a remainder changes the membership of any row in this way. The remainder must say
/// nothing of the helper that is not true of every row.
pub(super) fn has_step_that(
    change: SetChange,
    set: &RowSet,
    questions: &mut RowQuestions<'_>,
    remainder: &Remainder,
) -> Result<bool, Abort> {
    let any_row = ProofRow::helper(set);
    let (outside, inside) = match change {
        SetChange::Enters => (any_row.before(), any_row.after()),
        SetChange::Leaves => (any_row.after(), any_row.before()),
    };
    let formulas = &mut questions.formulas;
    let parts = [remainder.step.clone(), formulas.is_no_member(set, outside), formulas.is_member(set, inside)];
    questions.is_possible(&parts)
}

/// Returns regions with every node in which the helper of a suffix can be.
pub(super) fn members<'a>(
    system: &'a System,
    questions: &mut RowQuestions<'_>,
    helper: ProofRow,
    flags: Vec<Expr>,
    suffix: &Suffix<'_>,
) -> Result<Regions<'a>, Abort> {
    let guesses = Vec::new();
    let mut regions = Regions::new(system, helper, flags, guesses);

    // The solver may choose no step, so each world of the remainder is also one after a step.
    let step = [suffix.remainder(&mut questions.formulas).step];
    while regions.grow(questions, &step)? == Growth::Grown {}
    Ok(regions)
}
