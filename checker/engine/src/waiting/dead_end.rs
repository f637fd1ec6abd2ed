//! Recognises the dead ends of a rule, and states them as goals for the searches.

use super::cone::WaitCone;
use super::enabling::{Enabling, some_row};
use super::messages::{bring_to_rest, is_at_rest};
use super::weakening::{AtomValue, and, or, weakened};
use super::{WaitWatch, Waiter, WaitingRule};
use crate::simulation::{RunStep, Simulation, is_isolated};
use selvedge_spec::interpret::{Scope, Value, World};
use selvedge_spec::ir::build::{compare, not};
use selvedge_spec::ir::{CommandId, Comparison, EntityId, Expr, Literal, Root, Rows, StateId};
use std::collections::{BTreeMap, BTreeSet};

/// The time at which a waiter has met the premise. A world does not show its past, so a goal with `Earlier` can raise
/// false alarms. It is a goal of its own, which a search can give up without the other.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum PremiseTime {
    Now,
    Earlier,
}

/// The dead ends of one rule.
pub(crate) struct DeadEnd<'a> {
    pub(crate) rule: WaitingRule<'a>,
    enablings: Vec<Enabling>,
    /// The condition that a waiter lacks the goal, and that nothing is enabled on its row.
    of_waiter: Expr,
    /// The condition that nothing is enabled elsewhere.
    of_world: Expr,
}

impl<'a> DeadEnd<'a> {
    pub(crate) fn of(rule: WaitingRule<'a>) -> Self {
        let enablings = enablings(rule, &WaitCone::of(rule));
        let on_waiter = enablings.iter().filter(|it| Some(it.entity) == rule.body.entity).map(|it| it.on_row.clone());
        let of_waiter = and([not(rule.body.goal.clone()), negation(&or(on_waiter))]);
        let of_world = if depends_on_other_rows(rule) { none_holds(&enablings) } else { Expr::ALWAYS };
        Self { rule, enablings, of_waiter, of_world }
    }

    /// Lists the keys of the rows on which a forced command may keep a world from being a dead end.
    pub(crate) fn keys_enabling<'w>(&'w self, id: CommandId, world: &'w World) -> Vec<&'w Value> {
        let of_command = self.enablings.iter().filter(|enabling| enabling.command == id);
        of_command.flat_map(|enabling| enabling.rows_in(self.rule.system, world)).map(|row| &row.key).collect()
    }

    /// Lists the waiters that lack the goal, and that only a step on another row or a message could move.
    pub(crate) fn idle_waiters<'w>(&'w self, watch: &'w WaitWatch<'_>) -> impl Iterator<Item = &'w Waiter> {
        watch.waiters().map(|(waiter, _)| waiter).filter(|waiter| watch.gives(waiter, &self.of_waiter, true))
    }

    /// Returns true if a run has come to a dead end.
    pub(crate) fn is_reached(&self, watch: &WaitWatch<'_>) -> bool {
        self.idle_waiters(watch).next().is_some()
            && self.holds_in(&watch.simulation, &self.of_world)
            && is_at_rest(self.rule.system, &watch.simulation)
    }

    /// Returns true if no forced step changes anything in a dead end, not even outside the cone.
    pub(crate) fn is_standstill(&self, end: &Simulation<'_>) -> bool {
        self.holds_in(end, &none_holds(&enablings(self.rule, &WaitCone::whole(self.rule.system))))
    }

    /// Returns the steps with an effect up to the first dead end of a run. If it has none, it is brought to rest.
    pub(crate) fn steps_to(&self, first: Simulation<'a>, steps: &[RunStep]) -> Option<Vec<RunStep>> {
        let mut watch = WaitWatch::new(self.rule, first);
        let mut taken = Vec::new();
        let mut rest = steps.iter();

        while !self.is_reached(&watch) {
            let Some(step) = rest.find(|step| watch.take(step).is_some()) else {
                taken.extend(bring_to_rest(&mut watch));
                return self.is_reached(&watch).then_some(taken);
            };
            taken.push(step.clone());
        }
        Some(taken)
    }

    /// Lists the times for which there is a [goal](Self::goal).
    pub(crate) fn premise_times(&self) -> Vec<PremiseTime> {
        [PremiseTime::Now, PremiseTime::Earlier].into_iter().filter(|time| self.goal(*time).is_some()).collect()
    }

    /// Returns the condition on worlds that a search should satisfy, at rest; `None` if it plainly cannot.
    pub(crate) fn goal(&self, time: PremiseTime) -> Option<Expr> {
        let body = self.rule.body;
        let has_met_premise = match (time, &body.premise) {
            (PremiseTime::Now, Some(premise)) => premise.clone(),
            (PremiseTime::Now, None) => return None,
            (PremiseTime::Earlier, Some(premise)) => and([self.may_have_met(premise), negation(premise)]),
            (PremiseTime::Earlier, None) => Expr::ALWAYS,
        };

        let is_stuck = and([has_met_premise, self.of_waiter.clone()]);
        let has_stuck_waiter = match body.entity {
            Some(entity) => some_row(entity, is_stuck),
            None => is_stuck,
        };
        Some(and([has_stuck_waiter, self.of_world.clone()])).filter(|goal| *goal != Expr::NEVER)
    }

    /// Returns the condition that a row is in a state in which it may wait, although the premise is false.
    fn may_have_met(&self, premise: &Expr) -> Expr {
        let Some(entity) = self.rule.body.entity else { return Expr::ALWAYS };
        let mut states = self.waiting_states(entity, premise);
        states.retain(|state| is_possible_in(*state, premise, false));
        if states.is_empty() { Expr::NEVER } else { Expr::In(Root::Bound(0), states) }
    }

    /// Lists the states of the premise, and those to which moves lead from there before the goal.
    fn waiting_states(&self, entity: EntityId, premise: &Expr) -> BTreeSet<StateId> {
        let entity = self.rule.system.entity(entity);
        let body = self.rule.body;
        let may_owe = |state: &StateId| body.forever || is_possible_in(*state, &body.goal, false);

        let mut states = BTreeSet::new();
        let mut open: Vec<_> = entity.state_ids().filter(|state| is_possible_in(*state, premise, true)).collect();
        while let Some(state) = open.pop() {
            if may_owe(&state) && states.insert(state) {
                open.extend(entity.moves.iter().filter(|it| it.from.contains(&state)).map(|it| it.to));
            }
        }
        states
    }

    fn holds_in(&self, simulation: &Simulation<'_>, condition: &Expr) -> bool {
        matches!(Scope::world(self.rule.system, &simulation.world).holds(condition), Ok(true))
    }
}

fn enablings(rule: WaitingRule<'_>, cone: &WaitCone<'_>) -> Vec<Enabling> {
    rule.forced_outcomes().iter().map(|(id, outcomes)| Enabling::new(rule.system, cone, *id, outcomes)).collect()
}

/// Returns the condition that no enabling condition holds for any key. It counts the rows, so a search sees whether they
/// become fewer.
fn none_holds(enablings: &[Enabling]) -> Expr {
    let mut by_entity: BTreeMap<EntityId, Vec<Expr>> = BTreeMap::new();
    for enabling in enablings.iter().filter(|enabling| enabling.on_row != Expr::NEVER) {
        by_entity.entry(enabling.entity).or_default().push(enabling.on_row.clone());
    }

    let on_no_row = by_entity.into_iter().map(|(entity, conditions)| {
        let enabled_rows = Expr::Count(Rows { entity, condition: or(conditions).into() });
        compare(Comparison::Le, enabled_rows, Expr::Literal(Literal::Int(0)))
    });
    and(enablings.iter().map(|enabling| negation(&enabling.without_row)).chain(on_no_row))
}

fn negation(condition: &Expr) -> Expr {
    weakened(condition, false, &|_| AtomValue::Kept)
}

/// Returns false if only the forced steps on a row itself can end its wait.
fn depends_on_other_rows(rule: WaitingRule<'_>) -> bool {
    let system = rule.system;
    rule.body.entity.is_none()
        || rule.body.goal.relates_rows()
        || system.commands.iter().any(|command| command.from.is_some())
        || rule.forced_outcomes().keys().any(|id| !is_isolated(system, system.command(*id)))
}

/// Returns false if the state of the waiting row alone keeps a condition from having a value.
fn is_possible_in(state: StateId, condition: &Expr, value: bool) -> bool {
    let given_state = |atom: &Expr| {
        if let Expr::In(Root::Bound(0), states) = atom {
            AtomValue::Is(states.contains(&state))
        } else {
            AtomValue::Kept
        }
    };
    weakened(condition, value, &given_state) != Expr::NEVER
}
