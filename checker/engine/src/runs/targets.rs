//! The goals of searches that concern a rule, as conditions that a step can be tested for.
//!
//! For `always C`, the goal `Decision` seeks a path after which `C` is false. The goal `Premise` seeks one on which the
//! rule's premise holds, which shows that the rule is not vacuous.

use crate::evidence::PathGoal;
use crate::rules::premise;
use crate::rules::row_liveness::RowLiveness;
use crate::waiting::{DeadEnd, WaitingRule};
use selvedge_spec::ir::{Expr, RuleBody, RuleKind, StepBody, System};

/// The maximum number of paths that are executed for one target. If it is still open then, they were false alarms.
pub(super) const MAX_HITS: usize = 3;

/// A condition that some path should give a value: that of an open rule, or a premise.
pub(super) struct RuleTarget<'a> {
    pub(super) goal: PathGoal,
    pub(super) condition: Expr,
    /// The value that the condition should get.
    pub(super) sought: bool,
    /// The steps that the rule is about; `None` if it is about worlds.
    pub(super) steps: Option<&'a StepBody>,
    /// The number of steps that have seemed to give the condition its `sought` value.
    pub(super) hits: usize,
}

impl<'a> RuleTarget<'a> {
    /// Returns `None` unless the goal is about a declared rule, and one world or step can show that it is reached.
    pub(super) fn new(system: &'a System, goal: PathGoal) -> Option<Self> {
        if let PathGoal::DeadEnd(index, time) = goal {
            let condition = DeadEnd::of(WaitingRule::of(system, index)?).goal(time)?;
            return Some(Self { goal, condition, sought: true, steps: None, hits: 0 });
        }
        let (PathGoal::Decision(index) | PathGoal::Premise(index)) = goal else { return None };

        // The other goal of a rule `all x in E: P leads to Q` is its premise: some row has `P`, and not yet `Q`.
        if let Some(rule) = RowLiveness::of_leads_to(system, index) {
            return Some(Self { goal, condition: rule.premise_of_some_row(), sought: true, steps: None, hits: 0 });
        }

        let rule = &system.rules[index];
        let (condition, steps) = match &rule.body {
            RuleBody::World(condition) => (condition, None),
            // `basis` is the row in the earlier world in which the command was issued, which one step does not show.
            RuleBody::Step(body) if !body.reads_basis() => (&body.condition, Some(body)),
            _ => return None,
        };

        let is_always = rule.kind == RuleKind::Always;
        Some(if goal == PathGoal::Premise(index) {
            Self { goal, condition: premise(condition, is_always), sought: true, steps, hits: 0 }
        } else {
            // A false condition decides an `always`. A true one decides the other kinds, such as `never` and `reach`.
            Self { goal, condition: condition.clone(), sought: !is_always, steps, hits: 0 }
        })
    }
}
