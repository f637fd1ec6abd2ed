//! The grounds on which a claim about a migration is established.
//!
//! Each constructor of [`ClaimEvidence`] runs a method or takes its result, and fails unless that has succeeded. So
//! code that has run out of methods has nothing from which to make one.

use super::backfill;
use super::bound_results::BoundResults;
use super::bounds::BoundChoice;
use super::union::Union;
use super::version_check::VersionCheck;
use selvedge_engine::__private::unbounded::Induction;
use selvedge_report::checklist::Finding;
use selvedge_spec::ir::System;
use selvedge_sql_schema::{Migration, ProblemKind};

const PROVED: &str = "proved for every value and any number of rows";

/// The cause for a claim on which no further work was spent.
pub(super) const REFUSED_ALREADY: &str = "the migration is refused already";

/// The result for a claim. Unlike a [`Finding`], it cannot be established by words alone.
#[derive(Clone)]
pub(super) enum Conclusion {
    Established(ClaimEvidence),
    /// The claim holds across the migration if the check of the new version establishes it. That check is still to
    /// come, unless the migration is refused.
    AwaitsCheck(Inheritance),
    /// Not shown, and excused by the user, for example with `--skip-rule`. It does not change the exit code.
    LeftOut {
        cause: String,
    },
    /// Not shown, without such an excuse.
    Incomplete {
        cause: String,
    },
    Refuted {
        example: String,
        run: RefutingRun,
    },
}

/// The kind of run that refutes a claim.
#[derive(Clone, Copy)]
pub(super) enum RefutingRun {
    AcrossMigration,
    /// A run in a new database. No default or rename can prevent it.
    NewVersionAlone,
}

/// The reason why a claim can take its verdict from the check of the new version.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Inheritance {
    /// A `reach` or a `hazard` asks only that some run exists. A run of the new version in an empty database is still
    /// possible with the migration, which then converts no row.
    KeptRuns,
    /// Both versions make the claim, and the migration changes nothing on which it depends.
    Untouched,
    /// The same for a claim of liveness that only the new version makes.
    NewAndUntouched,
    /// The same as `Untouched`, apart from the instants at which timers are due.
    OtherDeadlines,
    /// The old version has each run across the migration, and its check establishes the claim.
    KeptByOldVersion,
}

impl Inheritance {
    fn words(self) -> &'static str {
        match self {
            Self::KeptRuns => "as in a new database, because a migration takes no run away",
            Self::Untouched => "as in the old version, because the migration changes nothing that it depends on",
            Self::NewAndUntouched => "as in a new database, because the migration changes nothing that it depends on",
            Self::OtherDeadlines => "as in the old version, because it does not depend on when timers fire",
            Self::KeptByOldVersion => "as in the old version, which keeps it, because the new commands add no step",
        }
    }
}

impl From<Conclusion> for Finding {
    fn from(conclusion: Conclusion) -> Self {
        match conclusion {
            Conclusion::Established(ClaimEvidence { scope, .. }) => Self::Established { scope },
            Conclusion::AwaitsCheck(_) => Self::NotExamined { cause: REFUSED_ALREADY.to_owned() },
            Conclusion::LeftOut { cause } => Self::LeftOut { cause },
            Conclusion::Incomplete { cause } => Self::NotExamined { cause },
            Conclusion::Refuted { example, .. } => Self::Refuted { example },
        }
    }
}

/// The success of a method.
#[derive(Clone)]
pub(super) struct ClaimEvidence {
    /// The words for the report.
    scope: String,
    /// True if it says nothing beyond some bounds.
    is_bounded: bool,
    /// Set if it is the verdict of the check of the new version.
    inheritance: Option<Inheritance>,
}

impl ClaimEvidence {
    fn proof_if(has_succeeded: bool) -> Option<Self> {
        if has_succeeded { Some(Self { scope: PROVED.to_owned(), is_bounded: false, inheritance: None }) } else { None }
    }

    /// The proofs about single rows and messages, which `selvedge-sql-schema` makes as it writes the steps, have left
    /// no problem of this kind.
    pub(super) fn of_steps(steps: &Migration, kind: ProblemKind) -> Option<Self> {
        Self::proof_if(steps.problems.iter().all(|problem| problem.kind != kind))
    }

    /// Database triggers convert the rows that old code writes during a migration. This succeeds if they would change
    /// no legal row of the new version.
    pub(super) fn of_idle_triggers(union: &Union<'_>) -> Option<Self> {
        let condition_left_to_prove = backfill::settled(union);
        Self::proof_if(condition_left_to_prove.is_none())
    }

    pub(super) fn of_induction(result: &Induction) -> Option<Self> {
        Self::proof_if(*result == Induction::Proved)
    }

    /// The searches of all bounds to which the user has limited a claim are complete, and it holds in them.
    pub(super) fn of_searches(results: &BoundResults, limits: &[usize], new: &System) -> Option<Self> {
        if results.hold_within(limits) {
            Some(Self {
                scope: format!("holds within {}", describe_bounds(limits, new)),
                is_bounded: true,
                inheritance: None,
            })
        } else {
            None
        }
    }

    /// A check of the new version establishes a rule, within the bounds `limits` if there are any. Fails with the
    /// reason otherwise.
    pub(super) fn of_check(
        check: &VersionCheck,
        rule: &str,
        inheritance: Inheritance,
        limits: &[usize],
        new: &System,
    ) -> Result<Self, String> {
        if let Some(gap) = check.gap(rule) {
            return Err(gap);
        }

        // A path within a bound is a path of the system.
        let is_bounded = !limits.is_empty() && inheritance != Inheritance::KeptRuns;
        let within =
            if is_bounded { format!("holds within {}, ", describe_bounds(limits, new)) } else { String::new() };
        Ok(Self { scope: within + inheritance.words(), is_bounded, inheritance: Some(inheritance) })
    }

    /// Marks the success of a method in the *mixed system*, which has both versions at once with their messages.
    pub(super) fn with_messages(self) -> Self {
        Self { scope: format!("{}, with the messages of both versions", self.scope), ..self }
    }

    /// Marks a proof that starts at the converted rows, and assumes nothing about the old commands.
    pub(super) fn for_tested_rows(self) -> Self {
        Self { scope: format!("{}, if the stored rows pass the tests of before.sql", self.scope), ..self }
    }

    pub(super) fn is_bounded(&self) -> bool {
        self.is_bounded
    }

    pub(super) fn inheritance(&self) -> Option<Inheritance> {
        self.inheritance
    }
}

fn describe_bounds(bounds: &[usize], new: &System) -> String {
    bounds.iter().map(|index| BoundChoice::Declared(*index).describe(new)).collect::<Vec<_>>().join(" and ")
}
