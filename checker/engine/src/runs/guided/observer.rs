//! Collects the *features* of each step of the guided search: its outcome, the values of the parts of guards and rules,
//! and the shape of the rows. The search keeps a path that shows a new feature, as a fuzzer does with new coverage.
//!
//! A *sighting* is one occurrence of a feature. Say that `Join` has the guard `size < 10`, and is sent to an `Open`
//! team of size 7. Before the step, the observer lists the sighting "in `Open`, `size < 10` is true", with the distance
//! between 7 and 10. After the step, it adds sightings for the outcome, the rows and the rules. The search keeps the
//! path if one of these features is new, or has a smaller distance than before.
//!
//! A *goal* is a path that the report still lacks, such as one to a *cell* (an outcome in a state) or to a violation of an
//! *open* (undecided) rule. Features only steer the search, so leaving one out cannot make a verdict wrong.

use super::conditions::{ConditionContext, Walk};
use super::features::{FeatureKind, Sighting, StepFact};
use super::row_observer::RowObserver;
use crate::evidence::{Evidence, PathGoal};
use crate::runs::targets::{MAX_HITS, RuleTarget};
use crate::simulation::{Simulation, TakenStep};
use crate::state_graph::Cell;
use selvedge_spec::interpret::{Input, Row, Scope, Value, World};
use selvedge_spec::ir::{CommandId, EntityId, Expr, StateId, StepBody, System};
use std::collections::BTreeSet;

/// Collects the sightings of one step at a time.
pub(super) struct Observer<'a> {
    system: &'a System,
    /// The conditions of the rules and premises for which a path was sought when the search began. Features name their
    /// conditions by address, so a target stays here after it is reached.
    targets: Vec<RuleTarget<'a>>,
    goals: Vec<PathGoal>,
    /// The commands and states of the missing outcomes that only a stored number holds back; see [`Self::look_ahead`].
    behind_limits: BTreeSet<(CommandId, StateId)>,
    /// True if the values of the parts of guards are worth a search by themselves.
    pub(super) seeks_guards: bool,
    rows: RowObserver<'a>,
    /// The sightings since the last call of [`Self::begin_step`].
    sightings: Vec<Sighting>,
}

impl<'a> Observer<'a> {
    pub(super) fn new(evidence: &Evidence<'a>, constants: &[Value]) -> Self {
        let system = evidence.setting.system;
        let targets = evidence.rule_goals().into_iter().filter_map(|goal| RuleTarget::new(system, goal)).collect();
        let mut observer = Self {
            system,
            targets,
            goals: Vec::new(),
            behind_limits: BTreeSet::new(),
            seeks_guards: false,
            rows: RowObserver::new(system, constants),
            sightings: Vec::new(),
        };
        observer.update(evidence);
        observer
    }

    /// Forgets the goals that executed paths have reached.
    pub(super) fn update(&mut self, evidence: &Evidence<'_>) {
        self.goals = evidence.path_goals();
        self.behind_limits = self.goals.iter().filter_map(|goal| behind_limit(self.system, *goal)).collect();

        let open =
            self.targets.iter().filter(|it| matches!(it.goal, PathGoal::Decision(_)) && self.goals.contains(&it.goal));
        self.rows.watch(open.map(|target| &target.condition));
    }

    pub(super) fn has_goals(&self) -> bool {
        self.seeks_guards || !self.goals.is_empty()
    }

    pub(super) fn seeks_outcome_of(&self, id: CommandId) -> bool {
        self.goals
            .iter()
            .any(|goal| matches!(goal, PathGoal::Outcome(own, _) | PathGoal::Cell((own, ..)) if *own == id))
    }

    pub(super) fn seeks_decision(&self) -> bool {
        self.goals.iter().any(|goal| matches!(goal, PathGoal::Decision(_)))
    }

    pub(super) fn seeks_move(&self) -> bool {
        self.goals.iter().any(|goal| matches!(goal, PathGoal::Move(..)))
    }

    /// Returns the sightings of the current step so far.
    pub(super) fn sightings(&self) -> &[Sighting] {
        &self.sightings
    }

    /// Forgets the sightings of the previous step. If the next one is a command, observes its guards in the simulation
    /// before it.
    pub(super) fn begin_step(&mut self, before: &Simulation<'_>, command: Option<(CommandId, &Input)>) {
        self.sightings.clear();
        let Some((id, input)) = command else { return };

        let command = self.system.command(id);
        let row = input.0[command.key_input].as_ref().and_then(|key| before.world.row(command.entity, key));
        self.observe_guards(before, id, input, row, ConditionContext::Guard(row.map(|row| row.state)));
    }

    /// Observes the outcomes of a step that has been taken, and the rows after it if it has had an effect.
    pub(super) fn observe_result(&mut self, taken: &TakenStep, after: &World) {
        for cell in &taken.cells {
            self.sightings.push(StepFact::Outcome(*cell).sighting());
        }
        if taken.has_effect {
            self.rows.observe_world(after, &mut self.sightings);
        }
    }

    /// Observes the conditions of the targets after a step. Returns true if the step seems to decide an open rule, or
    /// to reach a missing premise. Each target gives at most [`MAX_HITS`] such alarms.
    pub(super) fn observe_rules(&mut self, before: &World, taken: &TakenStep, after: &Simulation<'_>) -> bool {
        let mut is_hit = false;
        for target in self.targets.iter_mut().filter(|it| self.goals.contains(&it.goal)) {
            let scopes = match target.steps {
                None if taken.has_effect => vec![Scope::world(self.system, &after.world)],
                None => Vec::new(),
                Some(body) => step_scopes(self.system, body, before, taken, &after.world),
            };

            // The scopes after the first one with the sought value are not evaluated, and so give no sightings.
            let mut walk = Walk::new(FeatureKind::Rule, ConditionContext::Rule, &after.world, &mut self.sightings);
            let has_sought_value = scopes
                .into_iter()
                .any(|scope| walk.evaluate_and_record(&target.condition, &scope.at(after.now)) == Some(target.sought));
            if has_sought_value && target.hits < MAX_HITS {
                target.hits += 1;
                is_hit = true;
            }
        }
        is_hit
    }

    /// Observes two consecutive outcomes of one command. A parser has one command, and its depth shows only in their
    /// order.
    pub(super) fn observe_outcome_pair(&mut self, earlier: Cell, later: Cell) {
        let (command, _, earlier) = earlier;
        let (later_command, _, later) = later;
        if command == later_command {
            self.sightings.push(StepFact::OutcomePair { command, earlier, later }.sighting());
        }
    }

    /// Observes the row that a step with an effect has addressed.
    pub(super) fn observe_addressed_row(&mut self, after: &Simulation<'_>, entity: EntityId, row: &Row) {
        self.look_ahead(after, entity, row);
        self.rows.observe_number_orders(entity, row, &mut self.sightings);
    }

    /// Observes the guards that would keep a row from the missing outcomes, if it were in their states.
    ///
    /// Take `collect: Full when self.stale >= 64`. Each `overwrite` then shows that it brings this outcome closer, also while the
    /// row is not yet `Full`, and nobody tries `collect`.
    fn look_ahead(&mut self, simulation: &Simulation<'_>, entity: EntityId, row: &Row) {
        for (id, state) in self.behind_limits.clone() {
            let command = self.system.command(id);
            if command.entity == entity {
                let mut input = Input(vec![None; command.inputs.len()]);
                input.0[command.key_input] = Some(row.key.clone());
                let moved = Row { state, ..row.clone() };
                let context = ConditionContext::GuardAhead { actual: row.state, assumed: state };
                self.observe_guards(simulation, id, &input, Some(&moved), context);
            }
        }
    }

    /// Observes the guards of a command for a row, up to the first that holds.
    fn observe_guards(
        &mut self,
        simulation: &Simulation<'_>,
        id: CommandId,
        input: &Input,
        row: Option<&Row>,
        context: ConditionContext,
    ) {
        let command = self.system.command(id);
        let world = &simulation.world;
        let state = row.map(|row| row.state);

        let scope = Scope::guard(self.system, world, command, input, row).at(simulation.now);
        let kind = if self.seeks_outcome_of(id) { FeatureKind::Goal(id) } else { FeatureKind::Guard };
        let mut walk = Walk::new(kind, context, world, &mut self.sightings);
        let guards = command.answers.at(state).iter().filter_map(|outcome| command.outcome(*outcome).guard.as_ref());
        for guard in guards {
            if walk.evaluate_and_record(guard, &scope) != Some(false) {
                break;
            }
        }
    }
}

/// Returns the command and the state of a missing cell, if only the numbers of the row decide what that command answers there.
fn behind_limit(system: &System, goal: PathGoal) -> Option<(CommandId, StateId)> {
    let PathGoal::Cell((id, Some(state), _)) = goal else { return None };
    let command = system.command(id);
    let mut guards =
        command.answers.at(Some(state)).iter().filter_map(|outcome| command.outcome(*outcome).guard.as_ref());
    let reads_only_row = guards.clone().all(|guard| !guard.reads_input() && !guard.reads_clock());
    let compares = guards.any(|guard| guard.contains(|part| matches!(part, Expr::Compare(..))));
    (reads_only_row && compares).then_some((id, state))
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
        if is_concerned && ((old.is_some() && new.is_some()) || body.covers_absent_rows()) {
            scopes.push(Scope::step(system, after, body.entity, old, new).with_command(command, input));
        }
    }
    scopes
}
