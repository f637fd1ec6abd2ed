//! Collects the features of each step of the guided search: its outcome, the values of the parts of guards and rules,
//! and the shape of the rows.
//!
//! Say that `Join` has the guard `size < 10`, and is sent to an `Open` team of size 7. Before the step, the observer
//! lists the sighting "in `Open`, `size < 10` is true", with the distance between 7 and 10. After the step, it adds
//! sightings for the outcome, the rows and the rules.

use super::conditions::{ConditionContext, ConditionRecorder};
use super::features::{FeatureKind, Sighting, StepFact};
use super::row_observer::RowObserver;
use crate::evidence::{Evidence, PathGoal};
use crate::runs::stored::addressed_row;
use crate::runs::targets::{MAX_HITS, RuleTarget};
use crate::simulation::{Simulation, TakenStep};
use crate::state_graph::Cell;
use crate::waiting::is_at_rest;
use selvedge_spec::interpret::{Input, Row, Scope, Value, World};
use selvedge_spec::ir::{Command, CommandId, EntityId, Expr, Sides, StateId, StepBody, System};
use std::collections::BTreeSet;

/// A step that a simulation has just taken.
pub(super) struct SimulatedStep<'s, 'a> {
    pub(super) before: &'s World,
    /// A wait has no command, and the delivery of a message can have several. The first is then taken as the command
    /// of the step.
    pub(super) taken: &'s TakenStep,
    pub(super) after: &'s Simulation<'a>,
    /// The answer to the last earlier command that had an effect, if it is known.
    pub(super) previous_cell: Option<Cell>,
}

/// The goals of the search, which decide the features that are worth recording.
pub(super) struct Observer<'a> {
    system: &'a System,
    /// A *target* for each goal about a rule: a condition with the value that a path should give it, such as false for
    /// an invariant, or true for a premise. Features name their conditions by address, so a target stays here after its
    /// goal is reached.
    targets: Vec<RuleTarget<'a>>,
    /// The goals that no path has reached yet.
    goals: Vec<PathGoal>,
    /// The commands and states of the missing outcomes that only a stored number holds back; see [`Self::look_ahead`].
    behind_limits: BTreeSet<(CommandId, StateId)>,
    rows: RowObserver<'a>,
    /// The rows that the counts and sums of dead ends have visited, and that no budget has been charged for yet.
    pub(super) uncharged_rows: usize,
}

impl<'a> Observer<'a> {
    pub(super) fn new(evidence: &Evidence<'a>, constants: &[Value]) -> Self {
        let system = evidence.setting.declared_system;
        let targets =
            evidence.goals().of_rules().into_iter().filter_map(|goal| RuleTarget::new(system, goal)).collect();
        let mut observer = Self {
            system,
            targets,
            uncharged_rows: 0,
            goals: Vec::new(),
            behind_limits: BTreeSet::new(),
            rows: RowObserver::new(system, constants),
        };
        observer.forget_reached_goals(evidence);
        observer
    }

    pub(super) fn forget_reached_goals(&mut self, evidence: &Evidence<'_>) {
        self.goals = evidence.goals().all();
        self.behind_limits = self.goals.iter().filter_map(|goal| behind_limit(self.system, *goal)).collect();

        let is_open_rule = |goal: PathGoal| goal.decides_rule() && self.goals.contains(&goal);
        let open_rules = self.targets.iter().filter(|target| is_open_rule(target.goal));
        self.rows.watch(open_rules.map(|target| &target.condition));
    }

    /// Returns true if any goal is left.
    pub(super) fn lacks_path(&self) -> bool {
        !self.goals.is_empty()
    }

    pub(super) fn seeks_outcome_of(&self, id: CommandId) -> bool {
        self.goals
            .iter()
            .any(|goal| matches!(goal, PathGoal::Outcome(own, _) | PathGoal::Cell((own, ..)) if *own == id))
    }

    pub(super) fn seeks_decision(&self) -> bool {
        self.goals.iter().any(|goal| goal.decides_rule())
    }

    pub(super) fn seeks_move(&self) -> bool {
        self.goals.iter().any(|goal| matches!(goal, PathGoal::Move(..)))
    }

    /// Appends the sightings in the guards of a command that is about to be sent.
    pub(super) fn observe_command(
        &self,
        before: &Simulation<'_>,
        id: CommandId,
        input: &Input,
        sightings: &mut Vec<Sighting>,
    ) {
        let row = addressed_row(self.system.command(id), input, &before.world);
        let context = ConditionContext::Guard(row.map(|row| row.state));
        self.observe_guards(before, GuardCall { id, input, row, context }, sightings);
    }

    /// Appends the sightings of a step that has been taken. Returns true if it raises an *alarm*: it seems to decide an
    /// open rule, or to reach a missing premise. Each target counts its alarms, and raises at most [`MAX_HITS`].
    pub(super) fn observe_step(&mut self, step: &SimulatedStep<'_, '_>, sightings: &mut Vec<Sighting>) -> bool {
        sightings.extend(step.taken.cells.iter().map(|cell| StepFact::Outcome(*cell).sighting()));
        if step.taken.has_effect {
            self.rows.observe_world(&step.after.world, sightings);
        }

        let mut raises_alarm = false;
        for target in self.targets.iter_mut().filter(|target| self.goals.contains(&target.goal)) {
            let mut recorder =
                ConditionRecorder::new(FeatureKind::Rule, ConditionContext::Rule, &step.after.world, sightings);
            let has_sought_value = observe_target(self.system, target, step, &mut recorder);

            // A dead end has the guards within two quantifiers, which the nesting of a budget does not foresee.
            let is_dead_end = matches!(target.goal, PathGoal::DeadEnd(..));
            if is_dead_end {
                self.uncharged_rows += recorder.counted_rows;
            }
            if has_sought_value && target.hits < MAX_HITS && (!is_dead_end || is_at_rest(self.system, step.after)) {
                target.hits += 1;
                raises_alarm = true;
            }
        }

        if step.taken.has_effect {
            sightings.extend(outcome_pair(step).map(StepFact::sighting));
            self.observe_addressed_row(step, sightings);
        }
        raises_alarm
    }

    fn observe_addressed_row(&self, step: &SimulatedStep<'_, '_>, sightings: &mut Vec<Sighting>) {
        let Some((id, input)) = step.taken.commands.first() else { return };
        let command = self.system.command(*id);
        let Some(row) = addressed_row(command, input, &step.after.world) else { return };

        self.look_ahead(step.after, command.entity, row, sightings);
        self.rows.observe_number_orders(command.entity, row, sightings);
    }

    /// Observes the guards that would keep a row from the missing outcomes, if it were in their states.
    ///
    /// Take `collect: Full when self.stale >= 64`. Each `overwrite` then shows that it brings this outcome closer, also while the
    /// row is not yet `Full`, and nobody tries `collect`.
    fn look_ahead(&self, simulation: &Simulation<'_>, entity: EntityId, row: &Row, sightings: &mut Vec<Sighting>) {
        for &(id, state) in &self.behind_limits {
            let command = self.system.command(id);
            if command.entity == entity {
                let mut input = Input(vec![None; command.inputs.len()]);
                input.0[command.key_input] = Some(row.key.clone());
                let moved = Row { state, ..row.clone() };
                let context = ConditionContext::GuardAhead { actual: row.state, assumed: state };
                self.observe_guards(simulation, GuardCall { id, input: &input, row: Some(&moved), context }, sightings);
            }
        }
    }

    /// Observes the guards of a command for a row, up to the first that holds or cannot be evaluated.
    fn observe_guards(&self, simulation: &Simulation<'_>, call: GuardCall<'_>, sightings: &mut Vec<Sighting>) {
        let GuardCall { id, input, row, context } = call;
        let command = self.system.command(id);
        let world = &simulation.world;
        let state = row.map(|row| row.state);

        let scope = Scope::guard(self.system, world, command, input, row).at(simulation.now);
        let kind = if self.seeks_outcome_of(id) { FeatureKind::Goal(id) } else { FeatureKind::Guard };
        let mut recorder = ConditionRecorder::new(kind, context, world, sightings);
        for guard in guards_in(command, state) {
            if recorder.evaluate(guard, &scope) != Some(false) {
                break;
            }
        }
    }
}

/// A command whose guards are evaluated, and the row that they see.
#[derive(Clone, Copy)]
struct GuardCall<'c> {
    id: CommandId,
    input: &'c Input,
    row: Option<&'c Row>,
    context: ConditionContext,
}

/// Lists the guards that a command tries for a row in a state, in their order.
fn guards_in(command: &Command, state: Option<StateId>) -> impl Iterator<Item = &Expr> {
    command.answers.at(state).iter().filter_map(|outcome| command.outcome(*outcome).guard.as_ref())
}

/// Appends the sightings in the condition of a target. Returns true if the step gives it the sought value.
fn observe_target<'w>(
    system: &'w System,
    target: &RuleTarget<'_>,
    step: &SimulatedStep<'w, '_>,
    recorder: &mut ConditionRecorder<'w>,
) -> bool {
    let world = &step.after.world;
    // A rule over steps is evaluated for each row of the step, and one over worlds once in each new world.
    let scopes = match target.steps {
        Some(body) => step_scopes(system, body, step.before, step.taken, world),
        None if step.taken.has_effect => vec![Scope::world(system, world)],
        None => Vec::new(),
    };

    for scope in scopes {
        if recorder.evaluate(&target.condition, &scope.at(step.after.now)) == Some(target.sought) {
            return true;
        }
    }
    false
}

/// Returns the outcomes of a step and of the one before it, if both are of one command. A parser has one command, and
/// its depth shows only in the order of its outcomes.
fn outcome_pair(step: &SimulatedStep<'_, '_>) -> Option<StepFact> {
    let (command, _, earlier) = step.previous_cell?;
    let (later_command, _, later) = *step.taken.cells.first()?;
    if command == later_command { Some(StepFact::OutcomePair { command, earlier, later }) } else { None }
}

/// Returns the command and the state of a missing cell, if only the numbers of the row decide what that command answers there.
fn behind_limit(system: &System, goal: PathGoal) -> Option<(CommandId, StateId)> {
    let PathGoal::Cell((id, Some(state), _)) = goal else { return None };
    let guards = || guards_in(system.command(id), Some(state));

    let reads_only_row = guards().all(|guard| !guard.reads_input() && !guard.reads_clock());
    let compares = guards().any(|guard| guard.contains(|part| matches!(part, Expr::Compare(..))));
    if reads_only_row && compares { Some((id, state)) } else { None }
}

/// Returns the scope of a rule over steps for each row that a step addresses or changes.
fn step_scopes<'s>(
    system: &'s System,
    body: &StepBody,
    before: &'s World,
    taken: &'s TakenStep,
    after: &'s World,
) -> Vec<Scope<'s>> {
    let (Some((id, input)), Some((_, _, outcome))) = (taken.commands.first(), taken.cells.first()) else {
        return Vec::new();
    };
    if body.command.is_some_and(|only| only != *id) || body.outcome.is_some_and(|only| only != *outcome) {
        return Vec::new();
    }

    let command = system.command(*id);
    let is_addressed =
        |row: &Row| command.entity == body.entity && input.0[command.key_input].as_ref() == Some(&row.key);
    let deleted = before.rows(body.entity).filter(|row| after.row(body.entity, &row.key).is_none());

    let mut scopes = Vec::new();
    for row in after.rows(body.entity).chain(deleted) {
        let old = before.row(body.entity, &row.key);
        let new = after.row(body.entity, &row.key);
        let is_concerned = is_addressed(row) || (body.command.is_none() && old != new);
        if is_concerned && body.applies(Sides { before: old.is_some(), after: new.is_some() }) {
            scopes.push(Scope::step(system, after, body.entity, old, new).with_command(command, input));
        }
    }
    scopes
}
