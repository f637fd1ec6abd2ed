//! Collects the *features* of each step of the guided search: its outcome, the values of the parts of guards and rules,
//! and the shape of the rows. The search keeps a path that shows a new feature, as a fuzzer does with new coverage.
//!
//! A *goal* is a path that the report still lacks, such as one to a *cell* (an outcome in a state) or to a violation of an
//! *open* (undecided) rule. Features only steer the search, so leaving one out cannot make a verdict wrong.

use super::conditions::Walk;
use super::features::{Feature, FeatureKind, Sighting, bucket, plain};
use crate::evidence::{Evidence, PathGoal};
use crate::runs::targets::{MAX_HITS, RuleTarget};
use crate::simulation::{Simulation, TakenStep};
use crate::state_graph::Cell;
use crate::support::fast_map::hash;
use selvedge_spec::internal::add_fields;
use selvedge_spec::interpret::{Input, Row, Scope, Value, World};
use selvedge_spec::ir::{CommandId, EntityId, Expr, FieldId, Root, StateId, StepBody, System, Type};
use std::collections::BTreeSet;
use std::ops::RangeInclusive;

/// The constants that may limit the length of a list. Random runs reach shorter lists, and longer ones cost too much.
const LIST_LIMITS: RangeInclusive<i64> = 8..=256;

/// Collects the features of steps.
pub(super) struct Observer<'a> {
    system: &'a System,
    /// All targets so far. Features name their conditions by address, so a target that is reached stays here.
    targets: Vec<RuleTarget<'a>>,
    goals: Vec<PathGoal>,
    /// The fields that open rules about single rows read.
    watched_fields: BTreeSet<(EntityId, FieldId)>,
    /// The commands and states of the missing outcomes that only a stored number holds back; see [`Self::look_ahead`].
    behind_limits: BTreeSet<(CommandId, StateId)>,
    /// True if the values of the parts of guards are worth a search by themselves.
    pub(super) seeks_guards: bool,
    /// The greatest constant that may limit the length of a list, also where no condition asks for that length.
    long_list: Option<usize>,
    /// The output of all observing methods. The caller clears it before each step, so that the buffer is reused.
    pub(super) sightings: Vec<Sighting>,
}

impl<'a> Observer<'a> {
    pub(super) fn new(evidence: &Evidence<'a>, constants: &[Value]) -> Self {
        let system = evidence.setting.system;
        let targets = evidence.rule_goals().into_iter().filter_map(|goal| RuleTarget::new(system, goal)).collect();
        let limits = constants.iter().filter_map(|constant| match constant {
            Value::Int(number) if LIST_LIMITS.contains(number) => usize::try_from(*number).ok(),
            _ => None,
        });
        let mut observer = Self {
            system,
            targets,
            goals: Vec::new(),
            watched_fields: BTreeSet::new(),
            behind_limits: BTreeSet::new(),
            seeks_guards: false,
            long_list: limits.max(),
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
        self.watched_fields = open.flat_map(|target| fields_of_single_row(&target.condition)).collect();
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

    /// Observes the guards of a command in the world before its step.
    pub(super) fn observe_command(&mut self, simulation: &Simulation<'_>, id: CommandId, input: &Input) {
        let command = self.system.command(id);
        let row = input.0[command.key_input].as_ref().and_then(|key| simulation.world.row(command.entity, key));
        self.observe_guards(simulation, id, input, row, hash(row.map(|row| row.state)));
    }

    /// Observes the guards that would keep a row from the missing outcomes, if it were in their states.
    ///
    /// Take `collect: Full when self.stale >= 64`. Each `overwrite` then shows that it brings this outcome closer, also while the
    /// row is not yet `Full`, and nobody tries `collect`.
    pub(super) fn look_ahead(&mut self, simulation: &Simulation<'_>, entity: EntityId, row: &Row) {
        for (id, state) in self.behind_limits.clone() {
            let command = self.system.command(id);
            if command.entity == entity {
                let mut input = Input(vec![None; command.inputs.len()]);
                input.0[command.key_input] = Some(row.key.clone());
                let moved = Row { state, ..row.clone() };
                self.observe_guards(simulation, id, &input, Some(&moved), hash(("ahead", row.state, state)));
            }
        }
    }

    /// Observes the order of each number that an open rule reads and the other numbers of its row. A fault often puts two
    /// counters out of step long before the rule breaks.
    pub(super) fn observe_number_orders(&mut self, entity: EntityId, row: &Row) {
        for (_, field) in self.watched_fields.iter().filter(|(own, _)| *own == entity) {
            let Some(Value::Int(watched)) = &row.fields[field.0] else { continue };
            for (index, other) in row.fields.iter().enumerate().filter(|(index, _)| *index != field.0) {
                if let Some(Value::Int(other)) = other {
                    self.sightings
                        .push(plain(FeatureKind::Number, (entity, row.state, field, index, watched.cmp(other))));
                }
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
        context: u64,
    ) {
        let command = self.system.command(id);
        let world = &simulation.world;
        let state = row.map(|row| row.state);

        let scope = Scope::guard(self.system, world, command, input, row).at(simulation.now);
        let kind = if self.seeks_outcome_of(id) { FeatureKind::Goal(id) } else { FeatureKind::Guard };
        let mut walk = Walk { kind, context, world, sightings: &mut self.sightings };
        let guards = command.answers.at(state).iter().filter_map(|outcome| command.outcome(*outcome).guard.as_ref());
        for guard in guards {
            if walk.condition(guard, &scope) != Some(false) {
                break;
            }
        }
    }

    /// Observes the result of a step. Returns true if it seems to decide an open rule, or to reach a missing premise.
    /// Each target gives at most [`MAX_HITS`] such alarms.
    pub(super) fn observe_result(&mut self, before: &World, taken: &TakenStep, after: &Simulation<'_>) -> bool {
        for cell in &taken.cells {
            self.sightings.push(plain(FeatureKind::Cell, cell));
        }
        if taken.has_effect {
            self.observe_rows(&after.world);
        }

        let mut is_hit = false;
        for target in self.targets.iter_mut().filter(|it| self.goals.contains(&it.goal)) {
            let scopes = match target.steps {
                None if taken.has_effect => vec![Scope::world(self.system, &after.world)],
                None => Vec::new(),
                Some(body) => step_scopes(self.system, body, before, taken, &after.world),
            };

            let mut walk =
                Walk { kind: FeatureKind::Rule, context: 0, world: &after.world, sightings: &mut self.sightings };
            let mut values = scopes.into_iter().map(|scope| walk.condition(&target.condition, &scope.at(after.now)));
            if values.any(|value| value == Some(target.sought)) && target.hits < MAX_HITS {
                target.hits += 1;
                is_hit = true;
            }
        }
        is_hit
    }

    /// Observes two consecutive outcomes of one command. A parser has one command, and its depth shows only in their
    /// order.
    pub(super) fn observe_outcome_pair(&mut self, earlier: Cell, later: Cell) {
        let (earlier_command, _, earlier_outcome) = earlier;
        let (later_command, _, later_outcome) = later;
        if earlier_command == later_command {
            self.sightings.push(plain(FeatureKind::Cell, ("order", earlier_command, earlier_outcome, later_outcome)));
        }
    }

    /// Observes the shape of a world: the state of each row that a reference names, the positive numbers, the distance
    /// of each list from `long_list`, and the number of rows in each state.
    fn observe_rows(&mut self, world: &World) {
        for (entity_index, entity) in self.system.entities.iter().enumerate() {
            let mut counts = vec![0; entity.states.len()];
            for row in world.rows(EntityId(entity_index)) {
                counts[row.state.0] += 1;
                for (field, (declared, value)) in entity.fields.iter().zip(&row.fields).enumerate() {
                    if let (Type::Ref(target), Some(key)) = (&declared.ty, value) {
                        let target_state = world.row(*target, key).map(|named| named.state);
                        self.sightings.push(plain(FeatureKind::Rows, (entity_index, row.state, field, target_state)));
                    }
                    // A fee that is 0 in every run makes many a false invariant look true.
                    if let Some(Value::Int(1..)) = value {
                        self.sightings.push(plain(FeatureKind::Number, (entity_index, row.state, field)));
                    }
                    if let (Some(Value::List(elements)), Some(long)) = (value, self.long_list) {
                        let missing = long.saturating_sub(elements.len());
                        let feature = Feature {
                            kind: FeatureKind::Rows,
                            subject: hash((entity_index, field)),
                            value: missing == 0,
                        };
                        self.sightings.push(Sighting { feature, distance: missing as u128 });
                    }
                }
            }
            for (state, count) in counts.into_iter().enumerate().filter(|(_, count)| *count > 0) {
                self.sightings.push(plain(FeatureKind::Rows, (entity_index, state, bucket(count))));
            }
        }
    }
}

/// Lists the fields that a condition reads, if it is about each row by itself.
fn fields_of_single_row(condition: &Expr) -> Vec<(EntityId, FieldId)> {
    let Expr::Quantified { entity, body, .. } = condition else { return Vec::new() };
    let mut fields = BTreeSet::new();
    if !body.relates_rows() {
        add_fields(body, &Root::Bound(0), &mut fields);
    }
    fields.into_iter().map(|field| (*entity, field)).collect()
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
