//! Executes each branch at concrete instants, on the system under check and on the interpreter.
//!
//! That tests the built-in rules, which compare the two. It also tests the branch itself: the interpreter must give its
//! outcome and its rows. A branch with comparisons is executed at its earliest and its latest point, where code that
//! confuses `<` with `<=` differs.
//!
//! The *part* of a branch in a zone has the points that satisfy its guard. A point need not be reachable, so a fault
//! counts only after a real run has shown it.
//!
//! A branch is *tested* once it has been executed without a fault. It is then usually skipped in later nodes.

mod plan;
mod prediction;
mod ranges;

use super::branch::{Branch, BranchOf, PossibleBranch};
use super::chooser::{Chooser, Preference};
use super::input::ModelInput;
use super::location::TimedLocation;
use super::model::TimedModel;
use super::shape::instant;
use super::zone::{NOW, Zone};
use crate::rules::{Builtin, RuleId, TimerRule};
use crate::state_graph::{Action, ActionExt, CommandIndex, Delivery, StateGraph, SystemState, WorldId};
use crate::step::Lockstep;
use plan::{ProbePlan, ProbePoints, Probing};
use prediction::{ExecutedBranch, ExecutedPoint};
use ranges::ranges;
use selvedge_spec::interpret::{Row, World};
use selvedge_spec::ir::{EntityId, ExemptPart, System};
use std::rc::Rc;

/// The world in which an execution starts, in the graph of that execution.
const ORIGIN: WorldId = 0;

/// A built-in rule that was violated, and the branch that was executed.
pub(super) struct ProbeFault<'b> {
    pub(super) rule: RuleId,
    pub(super) branch: &'b Rc<Branch>,
}

impl<'b> ProbeFault<'b> {
    /// Returns the violation of a rule in the graph of an execution of these branches, if there is one.
    fn of(rule: RuleId, graph: &StateGraph, branches: &[&'b Rc<Branch>]) -> Option<Self> {
        let path = graph.path(graph.record(rule).decided?);
        let command = path.first().map(|(_, action)| BranchOf::Command(action.command as usize));
        let of_command = branches.iter().find(|branch| Some(branch.of) == command);
        // A fault of the world itself has no command, and goes to the first branch.
        Some(Self { rule, branch: of_command.unwrap_or(&branches[0]) })
    }
}

/// Branches that are executed together, and the points of a location among which one is chosen for that.
struct Trial<'a, 'b, 'm> {
    model: &'a TimedModel<'m>,
    location: &'a TimedLocation,
    zone: &'a Zone,
    /// At least one branch. The zone satisfies the guard of each.
    branches: &'a [&'b Rc<Branch>],
}

/// The result of executing branches at one point.
enum ProbeResult<'b> {
    /// They violate no built-in rule there.
    Passed,
    /// They violate these rules. The point may be unreachable, so they are executed again in the next zone.
    Faults(Vec<ProbeFault<'b>>),
    /// Each point of the zone has a number outside its type. They are executed in the next zone.
    NoLegalPoint,
    /// The system under check does not load the rows of the point. That rules out a proof, so they are not tried again.
    Refused,
}

/// Executes the branches of a *model*, which is the automaton of all shapes and branches that some commands reach.
pub(super) struct Prober<'a> {
    input: &'a ModelInput<'a>,
    lockstep: Lockstep,
    plan: ProbePlan,
    chooser: Chooser,
    /// For each rule, the number of executions that exercised it.
    pub(super) exercised: Vec<u64>,
    /// True if the system under check refused to load the rows of a point. Those branches are untested, so the caller
    /// must not claim a proof.
    pub(super) was_refused: bool,
    /// A further row, which no step may change. If independent rows are searched one by one, each with its own model,
    /// it comes from the search before this one.
    bystander: Option<Bystander>,
    /// The first row that `execute` has met. It can be the bystander of the next search.
    sample_row: Option<Bystander>,
}

impl<'a> Prober<'a> {
    pub(super) fn new(input: &'a ModelInput<'a>, bystander: Option<Bystander>) -> Self {
        // Events may rebuild a row only if certain instants happen to be equal, and that differs from zone to zone.
        let probing = if rebuilds_rows(&input.task.system) { Probing::AlsoBetweenInEachZone } else { Probing::AtEnds };
        Self {
            input,
            lockstep: input.lockstep(),
            plan: ProbePlan::new(input.task, probing),
            chooser: Chooser::new(0),
            exercised: vec![0; input.rules.count],
            was_refused: false,
            bystander,
            sample_row: None,
        }
    }

    /// Creates a prober that executes each branch in each zone, and also between its earliest and its latest point,
    /// where stored instants differ.
    pub(super) fn thorough(input: &'a ModelInput<'a>) -> Self {
        Self { plan: ProbePlan::new(input.task, Probing::AlsoBetweenInEachZone), ..Self::new(input, None) }
    }

    /// Prepares for the branches of another model.
    pub(super) fn forget_branches(&mut self) {
        self.plan.forget_branches();
    }

    /// Returns a row of this search, as the bystander for the next.
    pub(super) fn into_sample_row(self) -> Option<Bystander> {
        self.sample_row
    }

    /// Executes the branches of a node that need it.
    ///
    /// # Errors
    /// If a branch contradicts the interpreter.
    pub(super) fn probe<'b>(
        &mut self,
        model: &TimedModel<'_>,
        location: &TimedLocation,
        parts: &[PossibleBranch<'b, '_>],
    ) -> Result<Vec<ProbeFault<'b>>, String> {
        let mut faults = Vec::new();
        let mut unguarded = Vec::new();
        let mut whole_zone: Option<&Zone> = None;

        for PossibleBranch { branch, part } in parts {
            match self.plan.points_for(model, location, branch) {
                ProbePoints::None => {}
                ProbePoints::Own(points) => {
                    faults.extend(self.test(&Trial { model, location, zone: part, branches: &[branch] }, points)?);
                }
                ProbePoints::Shared => {
                    // A branch without a guard has the whole zone as its part, so all these parts are equal.
                    unguarded.push(*branch);
                    whole_zone = Some(part);
                }
            }
        }

        // One point serves all branches without a guard.
        if let Some(zone) = whole_zone {
            faults.extend(self.test(&Trial { model, location, zone, branches: &unguarded }, &[Preference::Between])?);
        }
        Ok(faults)
    }

    /// Executes branches at some points of a zone, and notes whether they are tested afterwards. Returns their faults.
    fn test<'b>(&mut self, trial: &Trial<'_, 'b, '_>, points: &[Preference]) -> Result<Vec<ProbeFault<'b>>, String> {
        let mut faults = Vec::new();
        let mut is_tested = true;
        for preference in points {
            match self.execute(trial, *preference)? {
                ProbeResult::Passed => {}
                ProbeResult::Faults(found) => {
                    faults.extend(found);
                    is_tested = false;
                }
                ProbeResult::NoLegalPoint => is_tested = false,
                ProbeResult::Refused => self.was_refused = true,
            }
        }

        for branch in trial.branches {
            self.plan.set_tested(branch, is_tested);
        }
        Ok(faults)
    }

    /// Executes branches at one point of a zone.
    fn execute<'b>(&mut self, trial: &Trial<'_, 'b, '_>, preference: Preference) -> Result<ProbeResult<'b>, String> {
        let Trial { model, location, zone, branches } = *trial;
        let task = self.input.task;
        let Some(zone) = zone.clone().within(&ranges(&task.system, &model.shapes, location)) else {
            return Ok(ProbeResult::NoLegalPoint);
        };

        let point = zone.point(|low, high| self.chooser.prefer(preference, low, high));
        let rows = location.shape.rows_at(&point);
        if self.sample_row.is_none() {
            self.sample_row = rows.all_rows().next().map(|(entity, row)| Bystander { entity, row: row.clone() });
        }

        let Some(store) = task.subject.restore(&with_bystander(rows, self.bystander.as_ref())) else {
            return Ok(ProbeResult::Refused);
        };
        let world = SystemState::at(store, instant(point[NOW]));
        self.lockstep.start_at(&world);
        let steps: Vec<_> = branches.iter().filter_map(|branch| self.step(&world, location, branch, &point)).collect();
        let (graph, _) = self.lockstep.finish();

        let rules = probed_rules(&task.system, &graph);
        for rule in rules.clone().filter(|rule| graph.record(*rule).exercised > 0) {
            self.exercised[rule.0] += 1;
        }
        let faults: Vec<_> = rules.filter_map(|rule| ProbeFault::of(rule, &graph, branches)).collect();
        if !faults.is_empty() {
            return Ok(ProbeResult::Faults(faults));
        }

        ExecutedPoint { model, point: &point, graph: &graph, bystander: self.bystander.as_ref() }.verify(&steps)?;
        Ok(ProbeResult::Passed)
    }

    /// Executes the command of a branch, with the skew that its clock has at a point. Returns `None` for a branch
    /// without a command, and if the step gives no world.
    fn step<'b>(
        &self,
        world: &SystemState,
        location: &TimedLocation,
        branch: &'b Branch,
        point: &[i64],
    ) -> Option<ExecutedBranch<'b>> {
        let BranchOf::Command(index) = branch.of else { return None };
        let clock = branch.guard.clock_variable(location.shape.size());
        let action = Action::send(CommandIndex::new(index), Delivery::with_skew(point[clock] - point[NOW]));
        Some(ExecutedBranch { branch, after: self.lockstep.step_from(ORIGIN, world, action)? })
    }
}

/// Iterates over the rules that single steps test: the built-in ones, and `timers_advance` if the system has timers.
fn probed_rules(system: &System, graph: &StateGraph) -> impl Iterator<Item = RuleId> + Clone {
    let all = Builtin::ALL.iter().copied().map(RuleId::from).chain([TimerRule::TimersAdvance.id(system)]);
    // The rules for timers come last, so without timers that ID is beyond the rules of the graph.
    all.filter(|rule| rule.0 < graph.rules())
}

/// A row that no command of a model addresses. It is added to the rows of each point, and no step may change it.
pub(super) struct Bystander {
    entity: EntityId,
    row: Row,
}

fn with_bystander(mut rows: World, bystander: Option<&Bystander>) -> World {
    if let Some(Bystander { entity, row }) = bystander {
        rows.put(*entity, row.clone());
    }
    rows
}

/// Returns true if the rule `events_rebuild_rows` may apply to some step.
pub(super) fn rebuilds_rows(system: &System) -> bool {
    let rule = Builtin::EventsRebuildRows.name();
    let is_exempt = system.exemptions.iter().any(|exempt| exempt.rule == rule && exempt.part == ExemptPart::System);
    !system.events.is_empty() && !system.views.is_empty() && !is_exempt
}
