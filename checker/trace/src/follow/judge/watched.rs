//! The rules that a log can break, with the facts that say when and on what each is evaluated.

use super::budget::Budget;
use crate::follow::index::{FilterReach, IndexPlans, Reads};
use selvedge_spec::ir::{Change, EntityId, Expr, Rule, RuleBody, RuleKind, StepBody};
use std::ops::Range;

/// The part of a log on which a rule is evaluated.
#[derive(Clone, Copy)]
pub(crate) enum RuleSubject<'a> {
    /// Each row of an entity alone, with the body of the rule's quantifier.
    Row(EntityId, &'a Expr),
    Step(&'a StepBody),
    World(&'a Expr),
}

impl<'a> RuleSubject<'a> {
    /// `None` if no log can break the rule.
    pub(crate) fn of(rule: &'a Rule) -> Option<Self> {
        // What these rules ask for may still happen after the log has ended.
        if matches!(rule.kind, RuleKind::Reach | RuleKind::Eventually) {
            return None;
        }

        match &rule.body {
            RuleBody::World(condition) => {
                Some(Self::single_row(rule.kind, condition).unwrap_or(Self::World(condition)))
            }
            // A log does not show `basis`, the row on which a command was issued.
            RuleBody::Step(body) if !body.reads_basis() => Some(Self::Step(body)),
            _ => None,
        }
    }

    /// The subject of a rule that one row breaks whatever the others are: `always all o in Order: ...`, or a forbidden
    /// `some o in Order: ...`, whose body reads only `o`.
    fn single_row(kind: RuleKind, condition: &'a Expr) -> Option<Self> {
        let Expr::Quantified { all, entity, body } = condition else { return None };
        let one_row_suffices = if kind == RuleKind::Always { *all } else { !*all };
        if one_row_suffices && !Reads::of(body, &[*entity]).has_other_rows() {
            Some(Self::Row(*entity, body))
        } else {
            None
        }
    }
}

/// A rule or a hazard that a log can break or meet.
#[expect(clippy::struct_excessive_bools, reason = "they are independent facts about a rule")]
pub(crate) struct Watched<'a> {
    /// The position in the declaration.
    pub(crate) id: usize,
    pub(crate) subject: RuleSubject<'a>,
    pub(crate) is_hazard: bool,
    /// True if it reads several rows.
    pub(crate) relates: bool,
    /// True if it can become broken while no row changes.
    pub(super) reads_clock: bool,
    /// The value of the condition that breaks it.
    pub(super) breaking_value: bool,
    /// The entities and fields that it reads. Empty for [`RuleSubject::Row`], which no other row can affect.
    reads: Reads,
    /// The positions of the indexes for its aggregates.
    pub(super) indexes: Range<usize>,
    /// The number of rows that its evaluations may still read.
    pub(super) budget: Budget,
}

impl<'a> Watched<'a> {
    /// Adds the indexes of a rule to `plans`. Returns `None` if no log can break it.
    pub(super) fn new(id: usize, rule: &'a Rule, plans: &mut IndexPlans<'a>) -> Option<Self> {
        let subject = RuleSubject::of(rule)?;
        let (reads, indexes) = match subject {
            RuleSubject::Row(..) => (Reads::default(), 0..0),
            RuleSubject::Step(StepBody { condition, .. }) | RuleSubject::World(condition) => {
                (Reads::of(condition, &[]), plans.add(condition, FilterReach::AnyRow))
            }
        };
        Some(Watched {
            id,
            subject,
            is_hazard: rule.kind == RuleKind::Hazard,
            relates: matches!(subject, RuleSubject::World(_)) || reads.has_other_rows(),
            reads_clock: matches!(subject, RuleSubject::Row(_, body) | RuleSubject::World(body) if body.reads_clock()),
            breaking_value: rule.kind != RuleKind::Always,
            reads,
            indexes,
            budget: Budget::new(),
        })
    }

    /// Returns true if the report counts every row that breaks the rule, and not only the first line.
    pub(crate) fn is_counted(&self) -> bool {
        !self.relates && !self.is_hazard
    }

    /// Returns true if a declared change of some row can decide whether the rule is broken.
    pub(crate) fn may_notice(&self, change: Change) -> bool {
        self.reads.may_notice(change)
    }
}
