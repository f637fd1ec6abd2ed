//! Recognises the dead ends of a rule, and states them as goals for the searches.

use super::cone::Cone;
use super::enabling::{Enabling, some_row};
use super::weakening::{Atom, and, or, weakened};
use super::{WaitingRule, Watch};
use crate::simulation::{PossibleDelivery, RunStep, Simulation, is_isolated};
use selvedge_spec::interpret::Scope;
use selvedge_spec::ir::build::not;
use selvedge_spec::ir::{EntityId, Expr, Root, StateId, System};
use std::collections::BTreeSet;

/// The maximum number of messages that are delivered after a run, to bring it to rest.
const MAX_DELIVERIES: usize = 16;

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
    /// The condition that nothing is enabled on the waiting row.
    of_waiter: Expr,
    /// The condition that nothing is enabled elsewhere.
    of_world: Expr,
}

impl<'a> DeadEnd<'a> {
    pub(crate) fn of(rule: WaitingRule<'a>) -> Self {
        let enablings = enablings(rule, &Cone::of(rule));
        let on_waiter = enablings.iter().filter(|it| Some(it.entity) == rule.body.entity).map(|it| it.on_row.clone());
        let elsewhere = if depends_on_other_rows(rule) { anywhere(&enablings) } else { Expr::NEVER };
        Self { rule, of_waiter: negation(&or(on_waiter)), of_world: negation(&elsewhere) }
    }

    /// Returns true if a run has come to a dead end.
    pub(crate) fn is_reached(&self, watch: &Watch<'_>) -> bool {
        let mut scopes = watch.waiters().filter_map(|(waiter, _)| watch.scope_of(waiter));
        scopes.any(|scope| matches!(scope.holds(&self.of_waiter), Ok(true)))
            && self.holds_in(&watch.simulation, &self.of_world)
            && is_at_rest(self.rule.system, &watch.simulation)
    }

    /// Returns true if no forced step changes anything in a dead end, not even outside the cone.
    pub(crate) fn is_standstill(&self, end: &Simulation<'_>) -> bool {
        let is_enabled = anywhere(&enablings(self.rule, &Cone::whole(self.rule.system)));
        self.holds_in(end, &negation(&is_enabled))
    }

    /// Returns the steps with an effect up to the first dead end of a run. After its last step, the run goes on while
    /// messages are accepted.
    pub(crate) fn steps_to(&self, first: Simulation<'a>, steps: &[RunStep]) -> Option<Vec<RunStep>> {
        let mut watch = Watch::new(self.rule, first);
        let mut taken = Vec::new();
        let mut rest = steps.iter();
        let mut deliveries = 0..MAX_DELIVERIES;

        while !self.is_reached(&watch) {
            let step = rest.find(|step| watch.take(step).is_some()).cloned().or_else(|| {
                deliveries.next()?;
                owed_deliveries(&watch.simulation).into_iter().find(|step| watch.take(step).is_some())
            });
            taken.push(step?);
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

        let is_stuck = and([has_met_premise, not(body.goal.clone()), self.of_waiter.clone()]);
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

fn enablings(rule: WaitingRule<'_>, cone: &Cone<'_>) -> Vec<Enabling> {
    rule.forced_outcomes().iter().map(|(id, outcomes)| Enabling::new(rule.system, cone, *id, outcomes)).collect()
}

fn anywhere(enablings: &[Enabling]) -> Expr {
    or(enablings.iter().map(Enabling::anywhere))
}

fn negation(condition: &Expr) -> Expr {
    weakened(condition, false, &|_| Atom::Kept)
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
        if let Expr::In(Root::Bound(0), states) = atom { Atom::Is(states.contains(&state)) } else { Atom::Kept }
    };
    weakened(condition, value, &given_state) != Expr::NEVER
}

/// Returns true if each owed message is rejected, by commands that would do so at any later time too.
pub(crate) fn is_at_rest(system: &System, simulation: &Simulation<'_>) -> bool {
    owed_deliveries(simulation).iter().all(|delivery| {
        simulation.clone().take(delivery).is_some_and(|taken| {
            !taken.has_effect && taken.cells.iter().all(|(id, ..)| !system.command(*id).reads_clock())
        })
    })
}

/// Lists the deliveries that a fair run cannot leave out.
pub(crate) fn owed_deliveries(simulation: &Simulation<'_>) -> Vec<RunStep> {
    simulation.deliveries().into_iter().filter(|it| it.is_owed).map(PossibleDelivery::into_step).collect()
}
