//! The normal form of a command, and the conditions under which two of them give different results.
//!
//! A condition may hold where the results are equal, and is then only harder to refute. It never fails where they
//! differ. Fields that only one declaration stores are left out: `wire` reports them as breaking.
//!
//! These conditions are guards, so the analysis and Z3 decide them like any other. Only a run counts as an example,
//! because the world of a solver may be unreachable.
//!
//! ```text
//! old:  too_much when input.amount > 100 => reject ...;   paid otherwise => move pay;
//! new:  too_much when input.amount > 200 => reject ...;   paid otherwise => move pay;
//! ```
//!
//! Here [`Differences::accepts`] holds for the amounts from 101 to 200, and no amount satisfies [`Differences::breaks`].
//! With the versions exchanged, those amounts satisfy `breaks`.
//!
//! `translation` writes what an outcome does as a [`NormalResult`], and `results` states when two of those differ.

mod results;
mod translation;

use super::Versions;
use super::logic::{FALSE, TRUE, all, any, not};
use super::translate::{Gap, Translator};
use results::results_differ;
use selvedge_spec::ir::{Command, EntityId, Expr, FieldId, ListEdit, Path, Payload, StateId, System, Target};
use std::collections::BTreeMap;

/// The conditions on world and input under which the new command differs from the old one.
pub(super) struct Differences {
    /// It accepts, by another outcome, what the old one rejects.
    pub(super) accepts: Expr,
    /// It has a different result in any other way.
    pub(super) breaks: Expr,
    /// The part of `breaks` in which the old one does not reject.
    pub(super) changes_success: Expr,
}

impl Differences {
    /// Fails with a `Gap` if the old declaration cannot express a guard, or if the commands address different rows.
    ///
    /// In each step exactly one old outcome answers, so the conditions are built for one old outcome at a time.
    pub(super) fn new(versions: Versions<'_>, before: &Command, after: &Command) -> Result<Self, Gap> {
        let old_outcomes = normal_forms(versions, versions.old, before)?;
        let new_outcomes = normal_forms(versions, versions.new, after)?;

        let mut accepts = Vec::new();
        let mut breaks = Vec::new();
        let mut changes_success = Vec::new();
        for old in &old_outcomes {
            let of_outcome = Self::where_answered_by(versions.old, old, &new_outcomes);
            accepts.push(of_outcome.accepts);
            breaks.push(of_outcome.breaks);
            changes_success.push(of_outcome.changes_success);
        }
        Ok(Self { accepts: any(accepts), breaks: any(breaks), changes_success: any(changes_success) })
    }

    /// The differences in the steps in which one old outcome answers.
    ///
    /// Such a step is unchanged only if the outcome's *namesake*, the new outcome with the same name on the wire,
    /// answers and has the same result. Every other step satisfies `accepts` or `breaks`.
    fn where_answered_by(old_system: &System, old: &NormalOutcome<'_>, new_outcomes: &[NormalOutcome<'_>]) -> Self {
        let namesake = new_outcomes.iter().find(|new| new.wire == old.wire);
        let result_differs = match (&old.result, namesake.and_then(|new| new.result.as_ref())) {
            (Some(old_result), Some(new_result)) => results_differ(old_system, old_result, new_result),
            // Results that cannot be compared count as different.
            (None, _) | (_, None) => TRUE,
        };

        let (accepts, breaks) = if namesake.is_some_and(|new| new.answers == old.answers) {
            // The namesake answers in the same cases, so only its result can differ.
            (FALSE, all([old.answers.clone(), result_differs]))
        } else {
            let is_same = all([namesake.map_or(FALSE, |new| new.answers.clone()), not(result_differs)]);
            let accepting = new_outcomes.iter().filter(|new| old.rejects && !new.rejects && new.wire != old.wire);
            let is_accepted = any(accepting.map(|new| new.answers.clone()));

            let accepts = all([old.answers.clone(), is_accepted.clone()]);
            (accepts, all([old.answers.clone(), not(is_same), not(is_accepted)]))
        };
        let changes_success = if old.rejects { FALSE } else { breaks.clone() };
        Self { accepts, breaks, changes_success }
    }
}

/// An outcome of either version, with the ids of the old declaration.
struct NormalOutcome<'a> {
    wire: &'a str,
    rejects: bool,
    /// The condition that this outcome answers: its guard holds, and none above it.
    answers: Expr,
    /// `None` if the old declaration cannot express the result.
    result: Option<NormalResult<'a>>,
}

fn normal_forms<'a>(
    versions: Versions<'a>,
    system: &'a System,
    command: &'a Command,
) -> Result<Vec<NormalOutcome<'a>>, Gap> {
    let translator = Translator::new(versions, system).on(command.entity).in_command(command)?;
    let mut none_above = TRUE;
    let mut outcomes = Vec::new();
    for outcome in &command.outcomes {
        let guard = outcome.guard.as_ref().map_or(Ok(TRUE), |guard| translator.condition(guard))?;
        outcomes.push(NormalOutcome {
            wire: &outcome.wire,
            rejects: outcome.is_rejection(),
            answers: all([none_above.clone(), guard.clone()]),
            result: translator.result(command.entity, outcome).ok(),
        });
        none_above = all([none_above, not(guard)]);
    }
    Ok(outcomes)
}

/// All that an outcome does, with the ids of the old declaration.
struct NormalResult<'a> {
    addressed: RowResult<'a>,
    /// The error, if the outcome rejects.
    error: Option<NormalPayload<'a>>,
    /// The changes of other rows, sorted so that equal changes of both versions have equal positions.
    related: Vec<RelatedResult<'a>>,
}

/// An `also` clause: the rows that it selects, and what it does to each.
struct RelatedResult<'a> {
    target: Target,
    row: RowResult<'a>,
}

/// The change of one row, and its events.
struct RowResult<'a> {
    entity: EntityId,
    existence: Existence,
    /// The state after the step, if the outcome sets it.
    state: Option<StateId>,
    fields: BTreeMap<FieldId, WrittenValue>,
    events: Vec<NormalPayload<'a>>,
}

#[derive(Clone, Copy, PartialEq)]
enum Existence {
    Created,
    Unchanged,
    Deleted,
}

/// An event or an error of the old declaration, with a value for each of its fields.
struct NormalPayload<'a> {
    declared: &'a Payload,
    values: Vec<WrittenValue>,
}

/// The normal form of a value expression.
#[derive(Clone, PartialEq)]
enum WrittenValue {
    Absent,
    /// A constant or a computed number.
    Value(Expr),
    /// The value at a path.
    Read {
        path: Path,
        optional: bool,
    },
    Record(Vec<Self>),
    List(Box<Self>, Vec<(ListEdit, Self)>),
    /// The elements of a list that a count includes.
    Retained(Expr),
    /// The first value if the condition holds, and else the second.
    If(Expr, Box<[Self; 2]>),
}
