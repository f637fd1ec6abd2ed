//! Executes each branch at concrete instants, on the system under check and on the interpreter.
//!
//! That tests the built-in rules, which compare the two. It also tests the branch itself: the interpreter must give its
//! outcome and its rows. A branch with comparisons is executed at its earliest and its latest point, where code that
//! confuses `<` with `<=` differs.
//!
//! A *shape* is a world's rows with a variable for each value that depends on the clock, and a *zone* is a set of
//! values (*points*) of these variables and of `now`. A *branch* is one case of a step or a rule, such as `Pay` where
//! `now <= expires`. Its *part* of a zone has the points that satisfy its guard. A point need not be reachable, so a
//! fault counts only after a real run has shown it.

use super::branch::{Branch, BranchOf};
use super::cases::Unknown;
use super::chooser::{Chooser, Preference};
use super::input::ModelInput;
use super::model::{TimedLocation, TimedModel};
use super::shape::{Shapes, TimeSlot, instant};
use super::zone::{Constraint, FIRST_SLOT, NOW, ZERO, Zone, ZoneVariable};
use crate::rules::{Builtin, RuleId, TimerRule};
use crate::state_graph::{Action, ActionExt, CommandIndex, Delivery, StateGraph, SystemState, WorldId};
use crate::step::{Lockstep, Successor};
use selvedge_spec::interpret::{Row, World};
use selvedge_spec::ir::{Entity, EntityId, ExemptPart, Known, System, Type, TypeKind};
use std::borrow::Cow;
use std::rc::Rc;
use std::sync::Arc;

/// The size of a value, about 550 years, from which branches are not compared with the interpreter. Near the ends of
/// the range of `Timestamp`, the interpreter clamps instants.
const EXTREME_VALUE: i64 = 1 << 44;

/// The world in which an execution starts, in the graph of that execution.
const ORIGIN: WorldId = 0;

/// A built-in rule that was violated, and the branch that was executed.
pub(super) struct ProbeFault<'b> {
    pub(super) rule: RuleId,
    pub(super) branch: &'b Rc<Branch>,
}

/// The executions of one model's branches.
pub(super) struct Prober<'a> {
    input: &'a ModelInput<'a>,
    lockstep: Lockstep,
    /// By [`Prober::number_of`], true if a branch needs no further execution at its earliest and latest point. It is
    /// set before the execution, and cleared again after a fault or if the zone had no legal point.
    is_tested: Vec<bool>,
    /// True if each branch is also executed in each zone, at a point between its earliest and its latest. Whether
    /// events rebuild a row can depend on which instants happen to be equal.
    executes_in_each_zone: bool,
    /// True if the system under check is the interpreter, which reads only the rows that the declaration names. All
    /// copies of a cached branch then behave alike.
    is_interpreted: bool,
    chooser: Chooser,
    /// For each rule, the number of executions that exercised it.
    pub(super) exercised: Vec<u64>,
    /// True if the system under check refused to load the rows of a point. Those branches are untested, so the caller
    /// must not claim a proof.
    pub(super) was_refused: bool,
    /// A row that no command of the model addresses. It is added to each point, and no step may change it.
    bystander: Option<(EntityId, Row)>,
    /// The first row that `execute` has met. It can be the bystander of another model.
    pub(super) sample_row: Option<(EntityId, Row)>,
}

impl<'a> Prober<'a> {
    pub(super) fn new(input: &'a ModelInput<'a>, bystander: Option<(EntityId, Row)>) -> Self {
        let system = &input.task.system;
        Self {
            input,
            lockstep: input.lockstep(),
            is_tested: Vec::new(),
            executes_in_each_zone: rebuilds_rows(system),
            is_interpreted: input.task.subject.interprets(system),
            chooser: Chooser::new(0),
            exercised: vec![0; input.rules.count],
            was_refused: false,
            bystander,
            sample_row: None,
        }
    }

    /// Creates a prober that also executes each branch between its earliest and its latest point, where stored instants
    /// differ.
    pub(super) fn thorough(input: &'a ModelInput<'a>) -> Self {
        Self { executes_in_each_zone: true, ..Self::new(input, None) }
    }

    /// Prepares for the branches of another model.
    pub(super) fn forget_branches(&mut self) {
        self.is_tested.clear();
    }

    /// Executes the branches of a node that need it. Each comes with its part of the node's zone.
    ///
    /// # Errors
    /// If a branch contradicts the interpreter.
    pub(super) fn probe<'b>(
        &mut self,
        model: &TimedModel<'_>,
        location: &TimedLocation,
        parts: &[(&'b Rc<Branch>, Cow<'_, Zone>)],
    ) -> Result<Vec<ProbeFault<'b>>, String> {
        let mut faults = Vec::new();
        // The part of a branch without a guard is the whole zone, so all these branches share one point.
        let mut unguarded = Vec::new();
        let mut whole_zone: Option<&Zone> = None;

        for (branch, part) in parts {
            if !self.needs_execution(model, location, branch) {
                continue;
            }

            let was_tested = self.mark_tested(branch);
            if was_tested && !self.executes_in_each_zone {
                continue;
            }
            if branch.guard.constraints.is_empty() && branch.guard.unknowns.is_empty() {
                unguarded.push(*branch);
                whole_zone = Some(part);
                continue;
            }

            if !was_tested {
                faults.extend(self.execute(model, location, &[branch], part, Preference::Earliest)?);
                faults.extend(self.execute(model, location, &[branch], part, Preference::Latest)?);
            }
            if self.executes_in_each_zone {
                faults.extend(self.execute(model, location, &[branch], part, Preference::Between)?);
            }
        }

        if let Some(zone) = whole_zone {
            faults.extend(self.execute(model, location, &unguarded, zone, Preference::Between)?);
        }
        Ok(faults)
    }

    /// Returns true if executing a branch can test something.
    fn needs_execution(&self, model: &TimedModel<'_>, location: &TimedLocation, branch: &Branch) -> bool {
        match branch.of {
            // Neither a declared rule nor putting a command in flight runs the code under check.
            BranchOf::Rule(_) => false,
            BranchOf::Command(_) => branch.way != Delivery::Issued,
            // If the interpreter is under check, its views cannot differ from the expected ones, and each row was
            // checked after the step that wrote it. So once a model is large, only its first worlds are executed.
            BranchOf::Rows => {
                // Branches are numbered as they are made.
                let was_model_small = branch.id <= model.uncached_branches;
                !self.is_interpreted || was_model_small || location.is_first
            }
        }
    }

    /// Marks a branch as tested, and returns true if it was so before.
    fn mark_tested(&mut self, branch: &Branch) -> bool {
        let number = self.number_of(branch);
        self.is_tested.resize(self.is_tested.len().max(number + 1), false);
        std::mem::replace(&mut self.is_tested[number], true)
    }

    /// Returns a number that branches share if it is enough to execute one of them.
    fn number_of(&self, branch: &Branch) -> usize {
        if self.is_interpreted { branch.source } else { branch.id }
    }

    /// Marks branches to be executed again in the next zone that allows them.
    fn repeat_later(&mut self, branches: &[&Rc<Branch>]) {
        for branch in branches {
            let number = self.number_of(branch);
            self.is_tested[number] = false;
        }
    }

    /// Executes branches at one point of a zone, and returns the built-in rules that they violate there.
    fn execute<'b>(
        &mut self,
        model: &TimedModel<'_>,
        location: &TimedLocation,
        branches: &[&'b Rc<Branch>],
        zone: &Zone,
        preference: Preference,
    ) -> Result<Vec<ProbeFault<'b>>, String> {
        let task = self.input.task;
        // No real run has a number outside its type.
        let Some(zone) = zone.clone().within(&ranges(&task.system, &model.shapes, location)) else {
            self.repeat_later(branches);
            return Ok(Vec::new());
        };

        let point = zone.point(|low, high| self.chooser.prefer(preference, low, high));
        let rows = location.shape.rows_at(&point);
        if self.sample_row.is_none() {
            self.sample_row = rows.all_rows().next().map(|(entity, row)| (entity, row.clone()));
        }

        let Some(store) = task.subject.restore(&self.with_bystander(rows)) else {
            self.was_refused = true;
            return Ok(Vec::new());
        };
        let world = SystemState::at(store, instant(point[NOW]));
        self.lockstep.start_at(&world);
        let results: Vec<_> = branches.iter().map(|branch| self.step(&world, location, branch, &point)).collect();
        let (graph, _) = self.lockstep.finish();

        let faults = self.collect_faults(&graph, branches);
        if !faults.is_empty() {
            self.repeat_later(branches);
            return Ok(faults);
        }

        if point.iter().all(|value| value.abs() < EXTREME_VALUE) {
            self.compare_with_interpreter(model, branches, results, &point, &graph)?;
        }
        Ok(Vec::new())
    }

    /// Fails if a branch does not predict the result of its execution at a point. `results` has one entry for each
    /// branch, which is `None` if no step was executed for it.
    fn compare_with_interpreter(
        &self,
        model: &TimedModel<'_>,
        branches: &[&Rc<Branch>],
        results: Vec<Option<Successor>>,
        point: &[i64],
        graph: &StateGraph,
    ) -> Result<(), String> {
        for (branch, after) in branches.iter().zip(results) {
            let Some(after) = after else { continue };
            // An approximated guard also has points at which the step takes another branch.
            let is_exact = branch.guard.is_exact() && branch.result.declined.is_empty();
            if is_exact && !self.predicts(model, branch, point, graph, &after) {
                return Err(format!("zones and the interpreter disagree about {}", self.input.quote(branch.of)));
            }
        }
        Ok(())
    }

    /// Counts the built-in rules that an execution of branches has exercised, and returns those that it has violated.
    fn collect_faults<'b>(&mut self, graph: &StateGraph, branches: &[&'b Rc<Branch>]) -> Vec<ProbeFault<'b>> {
        let timer_rule = TimerRule::TimersAdvance.id(&self.input.task.system);
        let rules = Builtin::ALL.iter().copied().map(RuleId::from).chain([timer_rule]);

        let mut faults = Vec::new();
        for rule in rules.filter(|rule| rule.0 < graph.rules()) {
            let record = graph.record(rule);
            self.exercised[rule.0] += u64::from(record.exercised > 0);
            let Some(witness) = record.decided else { continue };

            // A fault of the world itself has no command, and goes to the first branch.
            let command = graph.path(witness).first().map(|(_, action)| BranchOf::Command(action.command as usize));
            let branch = branches.iter().find(|branch| Some(branch.of) == command).unwrap_or(&branches[0]);
            faults.push(ProbeFault { rule, branch });
        }
        faults
    }

    /// Returns true if a branch has the outcome and the rows that its execution at a point gave.
    fn predicts(
        &self,
        model: &TimedModel<'_>,
        branch: &Branch,
        point: &[i64],
        graph: &StateGraph,
        after: &Successor,
    ) -> bool {
        if after.answer.map(|(_, outcome)| outcome) != branch.result.outcome {
            return false;
        }

        let expected = match &branch.result.arrival {
            // Symmetry reduction has renamed keys, so the rows cannot be compared.
            Some(arrival) if arrival.former_commands.is_some() => return true,
            Some(arrival) => {
                let values: Vec<i64> = arrival.values.iter().map(|value| point[value.variable] + value.by).collect();
                Some(Arc::new(self.with_bystander(model.shapes.get(arrival.shape).rows_at(&values))))
            }
            None => graph.rows(ORIGIN),
        };
        graph.rows(after.number) == expected
    }

    /// Executes the command of a branch, if it has one, with the skew that its clock has at a point.
    fn step(&self, world: &SystemState, location: &TimedLocation, branch: &Branch, point: &[i64]) -> Option<Successor> {
        let BranchOf::Command(index) = branch.of else { return None };
        let reading = branch.guard.unknowns.iter().position(|unknown| matches!(unknown, Unknown::Reading(_)));
        // A point has the variables of the shape first, and then those of the guard's unknowns.
        let way = Delivery::with_skew(reading.map_or(0, |reading| point[location.shape.size() + reading] - point[NOW]));
        self.lockstep.step_from(ORIGIN, world, Action::send(CommandIndex::new(index), way))
    }

    fn with_bystander(&self, mut rows: World) -> World {
        if let Some((entity, row)) = &self.bystander {
            rows.put(*entity, row.clone());
        }
        rows
    }
}

/// Returns true if the rule `events_rebuild_rows` may apply to some step.
pub(super) fn rebuilds_rows(system: &System) -> bool {
    let rule = Builtin::EventsRebuildRows.name();
    let is_exempt = system.exemptions.iter().any(|exempt| exempt.rule == rule && exempt.part == ExemptPart::System);
    !system.events.is_empty() && !system.views.is_empty() && !is_exempt
}

/// Lists the constraints that types and facts put on the numbers in the slots of a location.
fn ranges(system: &System, shapes: &Shapes, location: &TimedLocation) -> Vec<Constraint> {
    let mut constraints = Vec::new();
    for (variable, slot) in (FIRST_SLOT..).zip(&location.shape.slots) {
        let TimeSlot::Stored { entity: entity_id, key, position } = shapes.slot(*slot) else { continue };
        let entity = system.entity(*entity_id);

        let mut ty = type_at(system, entity, position);
        while let Type::Named(type_id) = ty
            && let TypeKind::Newtype(base, range) = &system.type_def(*type_id).kind
        {
            if let Some(range) = range {
                constraints.extend(range_constraints(variable, range.low, range.high));
            }
            ty = base;
        }

        let facts = location.shape.rows.row(*entity_id, key).and_then(|row| entity.facts[row.state.0].as_ref());
        if let Some(Known::Int(set)) = facts.map(|facts| &facts.fields[position[0]].value)
            && let Some((low, _)) = set.ranges.first()
            && let Some((_, high)) = set.ranges.last()
        {
            constraints.extend(range_constraints(variable, *low, *high));
        }
    }

    constraints
}

/// Returns the type at a position in a row: the index of a field, and then those within records and lists.
fn type_at<'s>(system: &'s System, entity: &'s Entity, position: &[usize]) -> &'s Type {
    let mut ty = &entity.fields[position[0]].ty;
    for index in &position[1..] {
        ty = match (system.underlying_type(ty), system.underlying_kind(ty)) {
            (Type::List(element), _) => element,
            (_, Some(TypeKind::Record(fields))) => &fields[*index].ty,
            _ => ty,
        };
    }
    ty
}

/// Returns the constraints `low <= variable <= high`.
fn range_constraints(variable: ZoneVariable, low: i64, high: i64) -> [Constraint; 2] {
    [
        Constraint { left: variable, right: ZERO, most: high },
        Constraint { left: ZERO, right: variable, most: low.saturating_neg() },
    ]
}
