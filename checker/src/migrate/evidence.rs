//! The grounds on which a claim about a migration is established.
//!
//! Each constructor of [`ClaimEvidence`] runs a method or takes its result, and returns `None` unless that has
//! succeeded. So code that has run out of methods has nothing from which to make one.

use super::backfill;
use super::bounds::BoundChoice;
use super::union::Union;
use super::untouched::{Tolerated, is_unaffected, keeps_resettable};
use selvedge_engine::checklist::Finding;
use selvedge_engine::report::Report;
use selvedge_engine::unbounded::Induction;
use selvedge_engine::verdict::Verdict;
use selvedge_spec::ir::{Rule, RuleKind, System};
use selvedge_sql_schema::{Migration, ProblemKind};

const PROVED: &str = "proved for every value and any number of rows";

/// The result for a claim. Unlike a [`Finding`], it cannot be established by words alone.
#[derive(Clone)]
pub(super) enum Conclusion {
    Established(ClaimEvidence),
    /// Undecided and excused, for example by `--skip-rule`. It does not change the exit code.
    LeftOut {
        cause: String,
    },
    /// Undecided without such an excuse. It changes the exit code.
    NotExamined {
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

impl From<Conclusion> for Finding {
    fn from(conclusion: Conclusion) -> Self {
        match conclusion {
            Conclusion::Established(ClaimEvidence { scope, .. }) => Self::Established { scope },
            Conclusion::LeftOut { cause } => Self::LeftOut { cause },
            Conclusion::NotExamined { cause } => Self::NotExamined { cause },
            Conclusion::Refuted { example, .. } => Self::Refuted { example },
        }
    }
}

/// The success of a method.
#[derive(Clone)]
pub(super) struct ClaimEvidence {
    /// The words for the report.
    scope: String,
    reach: EvidenceReach,
}

#[derive(Clone, Copy, PartialEq, Eq)]
enum EvidenceReach {
    Unbounded,
    Within(BoundChoice),
    /// It only says that the claim holds if it did in the old version.
    Inherited,
}

impl ClaimEvidence {
    fn unbounded_if(has_succeeded: bool, scope: &str) -> Option<Self> {
        if has_succeeded { Some(Self { scope: scope.to_owned(), reach: EvidenceReach::Unbounded }) } else { None }
    }

    fn inherited_if(is_unaffected: bool, tolerated: Tolerated<'_>) -> Option<Self> {
        if is_unaffected { Some(Self { scope: as_before(tolerated), reach: EvidenceReach::Inherited }) } else { None }
    }

    /// The proofs about single rows and messages, which `selvedge-sql-schema` makes as it writes the steps, have left
    /// no problem of this kind.
    pub(super) fn of_steps(steps: &Migration, kind: ProblemKind) -> Option<Self> {
        Self::unbounded_if(steps.problems.iter().all(|problem| problem.kind != kind), PROVED)
    }

    /// Database triggers convert the rows that old code writes during a migration. This succeeds if they would change
    /// no legal row of the new version.
    pub(super) fn of_idle_triggers(union: &Union<'_>) -> Option<Self> {
        let condition_left_to_prove = backfill::settled(union);
        Self::unbounded_if(condition_left_to_prove.is_none(), PROVED)
    }

    pub(super) fn of_induction(result: &Induction) -> Option<Self> {
        Self::unbounded_if(*result == Induction::Proved, PROVED)
    }

    /// A search is complete, and the rule holds in it. The report may have the name several times: first for a rule
    /// about the new `Pay`, and then for its copies about the old `Pay`. Each copy must hold too, or never apply.
    pub(super) fn of_search(report: &Report, rule: &str, bound: BoundChoice, new: &System) -> Option<Self> {
        let mut verdicts = report.rules.iter().filter(|it| it.name == rule).map(|it| it.verdict);
        let holds = verdicts.next() == Some(Verdict::Holds)
            && verdicts.all(|it| matches!(it, Verdict::Holds | Verdict::Vacuous));
        if !holds || report.incomplete.is_some() {
            return None;
        }

        Some(Self { scope: format!("holds within {}", bound.describe(new)), reach: EvidenceReach::Within(bound) })
    }

    /// A `reach` or `hazard` rule asks only that some run exists. A run of the new version in an empty database is
    /// still possible with the migration, which then converts no row.
    pub(super) fn of_kept_runs(rule: &Rule) -> Option<Self> {
        let scope = "as in a new database, because a migration takes no run away";
        Self::unbounded_if(matches!(rule.kind, RuleKind::Reach | RuleKind::Hazard), scope)
    }

    /// The old version has the rule too, and the migration changes nothing on which it depends, apart from the
    /// differences that are `tolerated`.
    pub(super) fn of_untouched_rule(union: &Union<'_>, rule: &Rule, tolerated: Tolerated<'_>) -> Option<Self> {
        Self::inherited_if(is_unaffected(union, rule, tolerated), tolerated)
    }

    /// The same for the claim that the rows of `resettable` entities can return to their initial state.
    pub(super) fn of_untouched_resets(union: &Union<'_>) -> Option<Self> {
        Self::inherited_if(keeps_resettable(union), Tolerated::Nothing)
    }

    /// Marks the success of a method in the *mixed system*, which has both versions at once with their messages.
    pub(super) fn with_messages(self) -> Self {
        Self { scope: format!("{}, with the messages of both versions", self.scope), ..self }
    }

    pub(super) fn scope(&self) -> &str {
        &self.scope
    }

    pub(super) fn is_inherited(&self) -> bool {
        self.reach == EvidenceReach::Inherited
    }

    /// The bound beyond which it says nothing.
    pub(super) fn bound(&self) -> Option<BoundChoice> {
        match self.reach {
            EvidenceReach::Within(bound) => Some(bound),
            EvidenceReach::Unbounded | EvidenceReach::Inherited => None,
        }
    }
}

fn as_before(tolerated: Tolerated<'_>) -> String {
    let reason = match tolerated {
        Tolerated::Nothing => "the migration changes nothing that it depends on",
        Tolerated::Deadlines => "it does not depend on when timers fire",
        Tolerated::LikeCommands(_) => "the changed commands add no step; they mend no row that broke it before",
    };
    format!("as in the old version, because {reason}")
}
