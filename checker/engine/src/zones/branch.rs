//! Branches: the courses that a step, or the evaluation of a rule, can take in a shape.
//!
//! For example, a command with the guard `now <= expires` has two branches: one for the points at which the guard
//! holds, and one for the others.

use super::cases::NoValue;
use super::guard::Guard;
use super::shape::ShapeId;
use super::symbolic::{Surroundings, Symbolic};
use super::zone::{Offset, Zone};
use crate::rules::RuleId;
use crate::search::Observation;
use crate::state_graph::Delivery;
use selvedge_spec::ir::{Expr, OutcomeId, RuleKind};
use std::borrow::Cow;
use std::rc::Rc;

/// The world after a step that changes something.
#[derive(Debug, PartialEq, Eq)]
pub(super) struct Arrival {
    pub(super) shape: ShapeId,
    /// The value of each variable of that shape, expressed by the variables before the step.
    pub(super) values: Vec<Offset>,
    /// False if only a timer's delay starts again, or the commands in flight change.
    pub(super) changes_row: bool,
    /// If symmetry reduction has renamed keys: for each command of the bound, its index before the renaming. If the
    /// keys 1 and 2 were swapped, the entry for `Pay(1)` is the index of `Pay(2)`.
    pub(super) former_commands: Option<Box<[usize]>>,
}

impl Arrival {
    /// Returns true if symmetry reduction has renamed the keys of the rows after the step.
    pub(super) fn has_renamed_keys(&self) -> bool {
        self.former_commands.is_some()
    }
}

/// The results of a branch.
#[derive(Debug, Default, PartialEq, Eq)]
pub(super) struct BranchResult {
    /// The outcome, if the branch is a step that has one.
    pub(super) outcome: Option<OutcomeId>,
    pub(super) arrival: Option<Arrival>,
    /// The instants that the step stores and that may lie outside the range of `Timestamp`.
    pub(super) shifted: Vec<Offset>,
    /// True if the step stores an end of that range in place of an instant beyond it.
    pub(super) is_clamped: bool,
    pub(super) observations: Vec<Observation>,
    /// The values of conditions that separate branches but give no observation, such as the filter of a view.
    pub(super) conditions: Vec<bool>,
    /// The expressions that zones cannot decide, in words.
    pub(super) declined: Vec<(DeclinedItem, String)>,
}

/// The item that stays undecided because zones cannot express one of its expressions.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum DeclinedItem {
    /// The result of a step is unknown. The search then lacks the runs after that step, and proves no rule.
    Step,
    /// Only this rule stays open.
    Rule(RuleId),
}

/// The item that a branch evaluates.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum BranchOf {
    /// The command with this index in the bound.
    Command(usize),
    /// The declared rule with this index.
    Rule(usize),
    /// The rows and the views.
    Rows,
}

/// One course of a step or of an evaluation. The guards of an item's branches cover all points.
#[derive(Debug)]
pub(super) struct Branch {
    /// A number that no other branch of the search has.
    pub(super) id: usize,
    /// The number of the cached branch of which this branch is a copy for another shape. It equals `id` if the branch
    /// does not come from the cache.
    pub(super) original_id: usize,
    pub(super) of: BranchOf,
    /// The delivery of a command: at once, or in two steps.
    pub(super) way: Delivery,
    pub(super) guard: Guard,
    pub(super) result: BranchResult,
}

impl Branch {
    /// Returns true if both are courses of the same step.
    pub(super) fn is_alternative_to(&self, other: &Self) -> bool {
        (self.of, self.way) == (other.of, other.way)
    }

    /// Returns true if the branch belongs to a command, and not to a rule or to the views.
    pub(super) fn is_step(&self) -> bool {
        matches!(self.of, BranchOf::Command(_))
    }

    /// Returns true if zones cannot express the step, so that its result is unknown.
    pub(super) fn is_undecided_step(&self) -> bool {
        self.result.declined.iter().any(|(item, _)| *item == DeclinedItem::Step)
    }

    /// Returns true if the result holds at every point of the guard: nothing was approximated or left undecided.
    pub(super) fn is_exact(&self) -> bool {
        self.guard.is_exact() && self.result.declined.is_empty()
    }

    /// Returns the shape and the zone right after the branch; `None` if no point of the zone takes it.
    pub(super) fn successor(&self, shape: ShapeId, zone: &Zone) -> Option<(ShapeId, Zone)> {
        let part = self.guard.part_of(zone)?;
        Some(match &self.result.arrival {
            Some(arrival) => (arrival.shape, part.image(&arrival.values)),
            // Nothing changes, so only the temporary variables that the guard has added are dropped.
            None => (shape, part.without_unknowns(zone.size())),
        })
    }

    /// Returns true if the branch is a step that changes a row.
    pub(super) fn changes_row(&self) -> bool {
        self.result.arrival.as_ref().is_some_and(|arrival| arrival.changes_row)
    }
}

/// A branch that some points of a zone may take.
pub(super) struct PossibleBranch<'b, 'z> {
    pub(super) branch: &'b Rc<Branch>,
    /// These points, with a further variable for each *unknown* of the guard: a value that exists only during the step
    /// or the evaluation, such as `months(placed, 1)`.
    pub(super) part: Cow<'z, Zone>,
}

impl<'b, 'z> PossibleBranch<'b, 'z> {
    /// Returns `None` if no point of the zone satisfies the guard.
    pub(super) fn in_zone(branch: &'b Rc<Branch>, zone: &'z Zone) -> Option<Self> {
        Some(Self { branch, part: branch.guard.part_of(zone)? })
    }
}

/// A declared rule over worlds or steps.
#[derive(Clone, Copy)]
pub(super) struct RuleParts<'a> {
    pub(super) index: usize,
    pub(super) kind: RuleKind,
    pub(super) body: &'a Expr,
    pub(super) premise: &'a Expr,
}

impl BranchResult {
    /// Evaluates a rule as [`evaluate`](crate::rules::evaluate()) does, and adds the observations.
    ///
    /// # Errors
    /// The reason why zones cannot decide the rule.
    pub(super) fn add_rule(
        &mut self,
        symbolic: &mut Symbolic<'_, '_>,
        rule: RuleParts<'_>,
        at: &Surroundings<'_>,
    ) -> Result<(), &'static str> {
        let id = RuleId::declared(rule.index);
        let Some(holds) = truth_value(symbolic, rule.body, at)? else {
            self.observations.push(Observation::Fails(id));
            return Ok(());
        };

        // `always` is decided where its body is false, and each other kind where it is true.
        let is_decided = if rule.kind == RuleKind::Always { !holds } else { holds };
        if is_decided {
            self.observations.push(Observation::Decides(id));
        }

        let seeks_example = matches!(rule.kind, RuleKind::Reach | RuleKind::Hazard);
        let is_exercised = if seeks_example { holds } else { truth_value(symbolic, rule.premise, at)? == Some(true) };
        if is_exercised {
            self.observations.push(Observation::Exercises(id));
        }
        Ok(())
    }
}

/// Evaluates a condition; `None` if the interpreter gives it no value either. The error says why zones cannot decide
/// it.
fn truth_value(
    symbolic: &mut Symbolic<'_, '_>,
    condition: &Expr,
    at: &Surroundings<'_>,
) -> Result<Option<bool>, &'static str> {
    match symbolic.holds(condition, at) {
        Ok(holds) => Ok(Some(holds)),
        Err(NoValue::Unevaluable) => Ok(None),
        Err(NoValue::Undecidable(reason)) => Err(reason),
    }
}
