//! Breadth-first search over arrangements.
//!
//! [`ValueClasses`] supplies representatives and inputs. At most one command is in flight.
//!
//! A complete search is not yet a proof, because it drops two kinds of worlds:
//!
//! - Those with more rows than the plan has. With a cutoff, no counterexample needs them (`rows.rs`). Without one,
//!   `plan.rs` has already recorded that the search proves nothing.
//! - Those with a computed number outside its samples. If a search has samples, `proof.rs` has already recorded that it
//!   proves nothing.
//!
//! `step_limits.rs` decides when a search gives up, and `findings.rs` records what its steps have shown.

use super::arrangement::{FlatRow, RenamedValue};
use super::basis::{Basis, copy_as_basis};
use super::chains::NarrowGap;
use super::classes::ValueClasses;
use super::plan::{PlannedRule, SearchPlan, SearchSubject};
use super::projections::{CoreId, KnownProjections};
use super::step_limits::{CauseOfGivingUp, CutoffProgress, StepLimits};
use crate::evidence::Evidence;
use crate::limits::Stop;
use crate::rules::RuleId;
use crate::state_graph::{Action, ActionExt, CommandIndex, Delivery, StateGraph, SystemState, WorldId};
use crate::support::fast_map::{Map, Set};
use selvedge_spec::interpret::{Input, World};
use selvedge_spec::ir::{CommandId, EntityId, LoweredSystem, OutcomeId, RuleBody};
use selvedge_spec::places::FlatValues;
use std::sync::Arc;

/// An arrangement that the search reached.
pub(super) struct ReachedArrangement {
    /// The rows of the representative.
    pub(super) rows: Vec<FlatRow>,
    core: CoreId,
    pub(super) depth: u32,
    pub(super) reached_by: ReachedBy,
    /// The replacements that turned the world after the last step into the representative.
    pub(super) renamed: Vec<RenamedValue>,
}

/// The last step on the way to an arrangement. A `parent` is an index into [`ArrangementSearch::reached`].
pub(super) enum ReachedBy {
    /// There is no step: runs start here.
    Start { first_world: usize },
    /// A command was executed.
    Command { parent: usize, command: (CommandId, FlatValues) },
    /// A command was issued. Only its basis is stored: the command and its input are chosen when it is executed.
    Issue { parent: usize },
}

/// The reason why a search ends before it has expanded every arrangement.
pub(super) enum SearchBreak {
    /// A path needs more integers between two constants than exist. The search has to start again with each of these
    /// integers as a constant.
    Narrow(NarrowGap),
    /// The search has to end.
    Stopped(SearchStop),
}

/// The reason why a search ends for good.
pub(super) enum SearchStop {
    /// The search reached a limit of the whole check, such as that of time or memory.
    LimitOfCheck(Stop),
    /// The search reached its own limit of steps, or was postponed.
    TooManySteps(String),
    /// One command has too many combinations of these inputs.
    TooManyInputs(String),
    /// A step could not be executed, for this reason.
    StepFailed(String),
    ReplayFailed,
}

impl From<SearchStop> for SearchBreak {
    fn from(stop: SearchStop) -> Self {
        Self::Stopped(stop)
    }
}

/// The result of a step from a representative. A step that leads to a world which its graph has already gets none.
enum StepResult {
    NewWorld {
        /// The index among the executed commands.
        command: usize,
        world: WorldId,
    },
    Failed,
}

/// All steps from a representative.
struct StepsFromArrangement {
    graph: StateGraph,
    results: Vec<StepResult>,
    /// The commands that failed, changed a row or emitted an event, with some input.
    effective: Set<CommandId>,
}

/// The ID of the world from which a graph of single steps starts.
const START: WorldId = 0;

/// One search.
pub(super) struct ArrangementSearch<'s, 'a> {
    pub(super) evidence: &'s mut Evidence<'a>,
    /// True if the search has given up in order to be repeated after the other methods.
    pub(super) is_postponed: bool,
    pub(super) plan: &'s SearchPlan,
    /// The system with only the rules of the plan.
    system: &'s Arc<LoweredSystem>,
    pub(super) classes: &'s ValueClasses<'a>,
    /// The arrangements in order of depth. Those not yet expanded are the queue.
    pub(super) reached: Vec<ReachedArrangement>,
    /// The number of expanded arrangements.
    expanded: usize,
    known: KnownProjections,
    /// For a core, the only commands that its further arrangements need (`projections.rs`).
    effective: Map<CoreId, Set<CommandId>>,
    /// An estimate of the memory of `reached` and `known`.
    bytes: usize,
}

impl<'s, 'a> ArrangementSearch<'s, 'a> {
    pub(super) fn new(
        evidence: &'s mut Evidence<'a>,
        plan: &'s SearchPlan,
        system: &'s Arc<LoweredSystem>,
        classes: &'s ValueClasses<'a>,
    ) -> Self {
        Self {
            evidence,
            is_postponed: false,
            plan,
            system,
            classes,
            reached: Vec::new(),
            expanded: 0,
            known: KnownProjections::default(),
            effective: Map::default(),
            bytes: 0,
        }
    }

    /// Searches until no arrangement is new, or every rule of the plan has its path.
    pub(super) fn run(&mut self, limits: StepLimits) -> Result<(), SearchBreak> {
        for (index, world) in self.evidence.setting.first.iter().enumerate() {
            self.insert(self.classes.flat_rows(world), 0, || ReachedBy::Start { first_world: index });
        }

        let rules = self.plan.rule_ids();
        let end = self.expand_all(&rules, limits);
        if let Err(SearchBreak::Stopped(_)) = end {
            self.evaluate_remaining_starts(&rules)?;
        }
        end
    }

    /// Expands the queue in order. The `in_check` of a rule is its ID in the evidence, which has all rules of the
    /// check.
    fn expand_all(&mut self, rules: &[PlannedRule], limits: StepLimits) -> Result<(), SearchBreak> {
        let steps_before = self.evidence.ledger.attempt().steps;
        while let Some(&ReachedArrangement { depth, .. }) = self.reached.get(self.expanded) {
            // Deeper arrangements cannot give a shorter path. A rule without a path has an infinite length here.
            if rules.iter().all(|rule| self.has_path_within(rule.in_check, depth as usize)) {
                break;
            }
            if let Some(stop) = self.reached_limit(depth) {
                return Err(SearchStop::LimitOfCheck(stop).into());
            }

            let steps = self.evidence.ledger.attempt().steps - steps_before;
            let progress = CutoffProgress { steps, expanded: self.expanded, reached: self.reached.len() };
            if let Some(cause) = limits.cause_to_give_up(progress, || self.declared_rules_have_paths()) {
                self.is_postponed = cause == CauseOfGivingUp::Postponed;
                return Err(limits.stop().into());
            }

            self.expand(self.expanded, rules)?;
            self.evidence.setting.options.watch.expanded(1);
            self.expanded += 1;
        }
        Ok(())
    }

    pub(super) fn has_path_within(&self, rule: RuleId, steps: usize) -> bool {
        self.evidence.ledger[rule].path_length().is_some_and(|length| length <= steps)
    }

    fn declared_rules_have_paths(&self) -> bool {
        self.plan.rules.iter().all(|rule| self.evidence.ledger[RuleId::declared(*rule)].has_path())
    }

    /// Evaluates the rules in the first worlds that a stopped search has not expanded. Every other world is evaluated by
    /// the step that reaches it. Without this, a path of one step would pass for the shortest although a first world
    /// breaks the rule.
    fn evaluate_remaining_starts(&mut self, rules: &[PlannedRule]) -> Result<(), SearchBreak> {
        let starts = self.reached.partition_point(|arrangement| arrangement.depth == 0);
        for index in self.expanded..starts {
            // Only first worlds have been expanded, so the paths of this search have at most one step.
            let may_get_shorter = rules.iter().any(|rule| self.evidence.ledger[rule.in_check].path_length() == Some(1));
            if !may_get_shorter {
                break;
            }
            let rows = self.reached[index].rows.clone();
            let steps = self.execute(&rows, None, &[]).map_err(SearchStop::StepFailed)?;
            self.record(index, &steps.graph, &[], rules)?;
        }
        Ok(())
    }

    /// Returns the limit of the check that forbids expanding an arrangement at this depth.
    fn reached_limit(&self, depth: u32) -> Option<Stop> {
        if self.evidence.ledger.has_failed_fast_within(depth as usize) {
            return Some(Stop::Violation);
        }

        let options = self.evidence.setting.options;
        let time = options.limits.over(self.evidence.setting.started, &options.watch);
        let size = options.limits.reached(depth, self.reached.len() as u64);
        let memory = (self.bytes as u64 > options.limits.max_bytes()).then_some(Stop::Memory);
        time.or(size).or(memory)
    }

    /// Adds the arrangement of some rows to the queue, unless its projections are known or it leaves the samples.
    fn insert(&mut self, mut rows: Vec<FlatRow>, depth: u32, reached_by: impl FnOnce() -> ReachedBy) {
        let leaves_samples = self.leaves_samples(&rows);
        let classes = self.classes;
        let renamed = classes.normalise(&mut rows);
        if !leaves_samples
            && let Some(core) = self.known.insert(classes.places, &classes.projections, classes.core(&rows), &rows)
        {
            let arrangement = ReachedArrangement { rows, core, depth, reached_by: reached_by(), renamed };
            self.bytes += estimated_bytes(&arrangement);
            self.reached.push(arrangement);
            self.evidence.setting.options.watch.found(1, depth);
        }
    }

    /// Returns true if a sampled field has a number that is no sample. Sums of samples would give ever new worlds.
    fn leaves_samples(&self, rows: &[FlatRow]) -> bool {
        let classes = self.classes;
        let mut leaves_samples = false;
        classes.visit(rows, &mut |place, value| {
            leaves_samples |= classes.of(place).supply.samples().is_some_and(|samples| !samples.contains(value));
        });
        leaves_samples
    }

    fn fits_planned_rows(&self, world: &World) -> bool {
        self.plan.rows.iter().enumerate().all(|(entity, max_rows)| world.rows(EntityId(entity)).len() <= *max_rows)
    }

    /// Executes every command in an arrangement. Steps that exceed the rows of the plan are evaluated, but not followed.
    fn expand(&mut self, index: usize, rules: &[PlannedRule]) -> Result<(), SearchBreak> {
        let rows = self.reached[index].rows.clone();
        let depth = self.reached[index].depth + 1;
        let core = self.reached[index].core;
        let inputs = self.inputs(&rows, core)?;
        let commands: Vec<_> = inputs.iter().map(|(command, input)| self.classes.nested(*command, input)).collect();
        let basis = Basis::among(self.classes.places, &rows);
        let StepsFromArrangement { graph, results, effective } =
            self.execute(&rows, basis.as_ref(), &commands).map_err(SearchStop::StepFailed)?;
        if self.repeats_only_effective_commands() {
            self.effective.entry(core).or_insert(effective);
        }
        self.evidence.ledger.attempt_mut().steps += u128::from(graph.steps);
        self.record(index, &graph, &inputs, rules)?;

        let failure = || SearchStop::StepFailed("a step failed".to_owned());
        for result in results {
            let StepResult::NewWorld { command, world } = result else { return Err(failure().into()) };
            let world = graph.rows(world).ok_or_else(failure)?;
            if self.fits_planned_rows(&world) {
                let mut rows_after = self.classes.flat_rows(&world);
                rows_after.extend(basis.as_ref().map(|basis| basis.after_step_to(&world)));
                self.insert(rows_after, depth, || ReachedBy::Command {
                    parent: index,
                    command: inputs[command].clone(),
                });
            }
        }

        if basis.is_none() {
            self.issue_on_each_row(index, &rows, depth);
        }
        Ok(())
    }

    fn repeats_only_effective_commands(&self) -> bool {
        let has_rule_about_steps = self.system.rules.iter().any(|rule| matches!(rule.body, RuleBody::Step(_)));
        !has_rule_about_steps && !self.classes.projections.all.is_empty()
    }

    /// Takes the steps that put a command in flight, if the rules of the plan read its basis.
    fn issue_on_each_row(&mut self, parent: usize, rows: &[FlatRow], depth: u32) {
        for row in rows {
            if self.plan.basis == Some(row.entity) {
                let basis = copy_as_basis(self.classes.places, &self.system.rules, row);
                self.insert([rows, &[basis]].concat(), depth, || ReachedBy::Issue { parent });
            }
        }
    }

    /// Lists the commands to execute in an arrangement, each with its input.
    fn inputs(&self, rows: &[FlatRow], core: CoreId) -> Result<Vec<(CommandId, FlatValues)>, SearchStop> {
        let stored = self.classes.symbolic_values(rows);
        let mut all = Vec::new();
        for (index, command) in self.system.commands.iter().enumerate() {
            // Faulty code may change these rows by a command that is not declared to touch them.
            let is_needed = self.plan.tests_code() || self.plan.rows[command.entity.0] > 0;
            let may_have_effect = self.effective.get(&core).is_none_or(|known| known.contains(&CommandId(index)));
            if !is_needed || !may_have_effect {
                continue;
            }
            let Some(inputs) = self.classes.inputs(CommandId(index), &stored) else {
                let places = self.classes.places.commands[index];
                let names = self.classes.names(&|place| places.contains(place) && !self.classes.of(place).is_unread);
                return Err(SearchStop::TooManyInputs(names));
            };
            for input in inputs {
                all.push((CommandId(index), input));
            }
        }
        Ok(all)
    }

    /// Takes all steps from one world.
    fn execute(
        &mut self,
        rows: &[FlatRow],
        basis: Option<&Basis<'_>>,
        commands: &[(CommandId, Input)],
    ) -> Result<StepsFromArrangement, String> {
        let world = self.classes.world(rows);
        let (lockstep, before) = self.evidence.executor().start(self.system, self.plan.builtin, commands, &world)?;

        let mut results = Vec::new();
        let mut effective = Set::default();
        for (index, (id, input)) in commands.iter().enumerate() {
            let command = CommandIndex::new(index);
            let successor = lockstep.step_from(START, &before, Action::send(command, Delivery::AtOnce));
            if successor.as_ref().and_then(|after| after.answer).is_none_or(|answer| self.has_effect(answer)) {
                effective.insert(*id);
            }
            match successor {
                Some(after) if after.is_new => {
                    results.push(StepResult::NewWorld { command: index, world: after.number });
                }
                Some(_known) => {}
                None if self.plan.subject == SearchSubject::Mutant => {}
                None => results.push(StepResult::Failed),
            }

            // The command may also be the one in flight. It then leads to the same world, so only the rules see that step.
            if let Some(basis) = basis
                && basis.is_addressed_by(self.system.command(*id), input)
            {
                let in_flight = vec![basis.in_flight(command)];
                let waiting = SystemState { store: before.store.clone(), in_flight, clock: None };
                let deliver_only_flight = Action::send(command, Delivery::Late(0));
                if lockstep.step_from(START, &waiting, deliver_only_flight).is_none() {
                    results.push(StepResult::Failed);
                }
            }
        }

        let (graph, _) = lockstep.finish();
        Ok(StepsFromArrangement { graph, results, effective })
    }

    fn has_effect(&self, (command, outcome): (CommandId, OutcomeId)) -> bool {
        let outcome = self.system.command(command).outcome(outcome);
        outcome.changes_rows() || !outcome.emits.is_empty()
    }
}

/// Estimates the memory of an arrangement. Its rows are stored twice: in `reached`, and in `known`.
fn estimated_bytes(arrangement: &ReachedArrangement) -> usize {
    let rows: usize = arrangement.rows.iter().map(|row| size_of_val(row) + size_of_val(&*row.values)).sum();
    let input = match &arrangement.reached_by {
        ReachedBy::Command { command: (_, input), .. } => size_of_val(&**input),
        ReachedBy::Start { .. } | ReachedBy::Issue { .. } => 0,
    };
    2 * (size_of::<ReachedArrangement>() + rows) + size_of_val(&*arrangement.renamed) + input
}
