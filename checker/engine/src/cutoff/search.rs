//! Breadth-first search over arrangements.
//!
//! To *expand* an arrangement is to execute every input of every command in its representative. A path between
//! representatives need not be a real one. So new coverage counts only if [`ConcretePath`] has integers for its path,
//! and a rule is decided only by a replay with real values.
//!
//! At most one command is in flight. Its basis is the last row of the arrangement, because rows sort by their role.

use super::Cutoffs;
use super::arrangement::{FlatRow, RenamedValue, RowRole};
use super::classes::ValueClasses;
use super::concrete::{ConcretePath, NarrowGap};
use super::plan::{PlannedRule, SearchPlan};
use super::proof::{PROOF_STEPS, PostponedSearch, TRIAL_STEPS};
use crate::evidence::Evidence;
use crate::limits::Stop;
use crate::rules::RuleId;
use crate::state_graph::{
    Action, ActionExt, CommandIndex, Delivery, InFlightCommand, StateGraph, SystemState, WorldId,
};
use crate::support::fast_map::Set;
use crate::support::numbers::grouped;
use selvedge_spec::internal::places::FlatValues;
use selvedge_spec::internal::searched_condition;
use selvedge_spec::interpret::{Input, World};
use selvedge_spec::ir::{CommandId, EntityId, Root, Slot, Step, System};
use std::sync::Arc;

/// A search that may be postponed gets this many steps, also if the user's limits allow more.
const SHORT_SEARCH_STEPS: u128 = PROOF_STEPS / 4;

/// The same if a number is counted up. Such a search mostly ends only with the type of that number.
const COUNTING_SEARCH_STEPS: u128 = 20_000;

/// An arrangement that the search reached.
pub(super) struct ReachedArrangement {
    pub(super) rows: Vec<FlatRow>,
    /// The arrangement before it; at depth 0, the index of the first world.
    parent: usize,
    pub(super) depth: u32,
    /// The command that led here; `None` if the step issued a command. Its input is chosen when it is executed.
    command: Option<(CommandId, FlatValues)>,
    renamed: Vec<RenamedValue>,
}

/// The reason why a search ends before it has expanded every arrangement.
pub(super) enum SearchBreak {
    /// The search has to start again with more constants.
    Narrow(NarrowGap),
    /// The search reached a limit of the check.
    Limit(String),
    /// There are too many steps for the search's own limit.
    Steps(String),
    /// One command has too many inputs.
    Inputs(String),
    /// The search cannot go on, for this reason.
    Failed(String),
}

/// A step that led to a new world, or failed.
struct NewSuccessor {
    /// The index among the executed commands.
    command: usize,
    /// `None` if the step failed.
    world: Option<WorldId>,
}

/// The way to an arrangement.
struct SearchedPath<'a> {
    /// The index of the first world.
    first: usize,
    path: ConcretePath<'a>,
    /// The number of commands before the one in flight was issued.
    issued: Option<usize>,
}

/// One search.
pub(super) struct ArrangementSearch<'s, 'a> {
    evidence: &'s mut Evidence<'a>,
    postponed: &'s mut Vec<PostponedSearch>,
    plan: &'s SearchPlan,
    /// The system with only the rules of the plan.
    system: &'s Arc<System>,
    classes: &'s ValueClasses<'a>,
    /// The arrangements in order of depth. Those not yet expanded are the queue.
    pub(super) reached: Vec<ReachedArrangement>,
    /// The identity of each of them.
    known: Set<Vec<FlatRow>>,
    /// An estimate of the memory of `reached` and `known`.
    bytes: usize,
}

impl<'s, 'a> ArrangementSearch<'s, 'a> {
    pub(super) fn new(
        cutoffs: &'s mut Cutoffs<'_, 'a>,
        plan: &'s SearchPlan,
        system: &'s Arc<System>,
        classes: &'s ValueClasses<'a>,
    ) -> Self {
        let Cutoffs { evidence, postponed, .. } = cutoffs;
        Self { evidence, postponed, plan, system, classes, reached: Vec::new(), known: Set::default(), bytes: 0 }
    }

    /// Searches until no arrangement is new, or every rule of the plan has its path.
    pub(super) fn run(&mut self, max_steps: u128) -> Result<(), SearchBreak> {
        for (index, world) in self.evidence.setting.first.iter().enumerate() {
            self.insert(self.classes.flat_rows(world), index, 0, None);
        }

        let steps_before = self.evidence.found.steps;
        let rules = self.plan.rule_ids();
        let mut next = 0;
        while let Some(&ReachedArrangement { depth, .. }) = self.reached.get(next) {
            if rules.iter().all(|rule| self.evidence.path_length(rule.in_check) <= depth as usize) {
                break;
            }
            if let Some(stop) = self.reached_limit(depth) {
                return Err(SearchBreak::Limit(stop.reason().to_owned()));
            }

            let steps = self.evidence.found.steps - steps_before;
            if steps > max_steps || self.is_hopeless(next, steps, max_steps) {
                if self.plan.may_be_postponed && steps <= max_steps {
                    let evidence = self.evidence.rules.clone();
                    self.postponed.push(PostponedSearch { plan: self.plan.clone(), evidence });
                }
                let limit =
                    if self.plan.may_be_postponed && self.plan.counts_far { COUNTING_SEARCH_STEPS } else { max_steps };
                return Err(SearchBreak::Steps(format!("the limit of {} steps was reached", grouped(limit))));
            }

            self.expand(next, &rules)?;
            self.evidence.setting.options.watch.expanded(1);
            next += 1;
        }
        Ok(())
    }

    /// Returns the limit of the check that forbids expanding an arrangement at this depth.
    fn reached_limit(&self, depth: u32) -> Option<Stop> {
        if self.evidence.fails_fast_within(depth as usize) {
            return Some(Stop::Violation);
        }

        let options = self.evidence.setting.options;
        let time = options.limits.over(self.evidence.setting.started, &options.watch);
        let size = options.limits.reached(depth, self.reached.len() as u64);
        let memory = (self.bytes as u64 > options.limits.max_bytes()).then_some(Stop::Memory);
        time.or(size).or(memory)
    }

    /// Returns true if the search is to end early, judged by the steps that the known arrangements would take.
    ///
    /// A postponed search is repeated if no other method decides its rules, so it need only be long. Any other has to be
    /// far beyond its limit, with a path for each declared rule.
    fn is_hopeless(&self, expanded: usize, steps: u128, max_steps: u128) -> bool {
        if self.plan.may_be_postponed && self.plan.counts_far && steps > COUNTING_SEARCH_STEPS {
            return true;
        }
        if steps <= TRIAL_STEPS {
            return false;
        }

        let expected = steps / expanded as u128 * self.reached.len() as u128;
        let has_path = |rule: &usize| self.evidence.has_path(RuleId::declared(*rule));
        if self.plan.may_be_postponed {
            expected > SHORT_SEARCH_STEPS
        } else {
            expected / 2 > max_steps && self.plan.rules.iter().all(has_path)
        }
    }

    /// Adds the arrangement of some rows to the queue, unless it is known.
    fn insert(&mut self, mut rows: Vec<FlatRow>, parent: usize, depth: u32, command: Option<&(CommandId, FlatValues)>) {
        let classes = self.classes;
        // Adding samples gives ever new numbers, so an arrangement with a number that is no sample is not followed.
        let mut leaves_samples = false;
        classes.visit(&rows, &mut |place, value| {
            leaves_samples |= classes.is_sampled(place) && !classes.of(place).pool.contains(value);
        });
        let renamed = classes.normalise(&mut rows);
        if !leaves_samples && self.known.insert(classes.identity(&rows)) {
            self.bytes += 2 * size_of::<ReachedArrangement>() + size_of_val(&*renamed);
            self.bytes += command.map_or(0, |(_, input)| size_of_val(&**input));
            rows.iter().for_each(|row| self.bytes += 2 * (size_of_val(row) + size_of_val(&*row.values)));
            self.reached.push(ReachedArrangement { rows, parent, depth, command: command.cloned(), renamed });
            self.evidence.setting.options.watch.found(1, depth);
        }
    }

    /// Executes every command in an arrangement. Steps that exceed the rows of the plan are evaluated, but not followed.
    fn expand(&mut self, index: usize, rules: &[PlannedRule]) -> Result<(), SearchBreak> {
        let rows = self.reached[index].rows.clone();
        let depth = self.reached[index].depth + 1;
        let inputs = self.inputs(&rows)?;
        let commands: Vec<_> = inputs.iter().map(|(command, input)| self.classes.nested(*command, input)).collect();
        let basis = rows.last().filter(|row| row.role != RowRole::Stored);
        let (graph, successors) = self.execute(&rows, basis, &commands).map_err(SearchBreak::Failed)?;
        self.evidence.found.steps += u128::from(graph.steps);
        self.record(index, &graph, &inputs, rules)?;

        for NewSuccessor { command, world } in successors {
            let Some(world) = world.and_then(|world| graph.rows(world)) else {
                return Err(SearchBreak::Failed("a step failed".to_owned()));
            };
            if self.plan.rows.iter().enumerate().all(|(entity, most)| world.rows(EntityId(entity)).len() <= *most) {
                self.insert(self.with_basis(&world, basis), index, depth, Some(&inputs[command]));
            }
        }

        // Issuing a command on a row is a step too.
        for row in &rows {
            if basis.is_none() && self.plan.basis == Some(row.entity) {
                self.insert([rows.as_slice(), &[self.as_basis(row)]].concat(), index, depth, None);
            }
        }
        Ok(())
    }

    fn inputs(&self, rows: &[FlatRow]) -> Result<Vec<(CommandId, FlatValues)>, SearchBreak> {
        let mut all = Vec::new();
        for (index, command) in self.system.commands.iter().enumerate() {
            if self.plan.rows[command.entity.0] == 0 && !self.plan.builtin {
                continue;
            }
            let Some(inputs) = self.classes.inputs(CommandId(index), rows) else {
                let places = self.classes.places.commands[index];
                let names =
                    self.classes.names(&|place| places.contains(place) && !self.classes.of(place).ignores_presence);
                return Err(SearchBreak::Inputs(format!("there are too many combinations of {names}")));
            };
            for input in inputs {
                all.push((CommandId(index), input));
            }
        }
        Ok(all)
    }

    /// Returns the graph of all steps from one world, and the commands that led to a new world or failed.
    fn execute(
        &mut self,
        rows: &[FlatRow],
        basis: Option<&FlatRow>,
        commands: &[(CommandId, Input)],
    ) -> Result<(StateGraph, Vec<NewSuccessor>), String> {
        let world = self.classes.world(rows);
        let (lockstep, before) = self.evidence.start(self.system, self.plan.builtin, commands, &world)?;
        let basis = basis.map(|flat| (flat, Arc::new(self.classes.places.row(flat.entity, flat.state, &flat.values))));
        let mut successors = Vec::new();
        for (index, (id, input)) in commands.iter().enumerate() {
            let declared = self.system.command(*id);
            let command = CommandIndex::new(index);
            match lockstep.step_from(0, &before, Action::send(command, Delivery::AtOnce)) {
                Some(after) if !after.is_new => {}
                after => successors.push(NewSuccessor { command: index, world: after.map(|after| after.number) }),
            }
            // A late command leads to the same world, so only the rules see this step.
            if let Some((flat, row)) = &basis
                && flat.entity == declared.entity
                && input.0[declared.key_input].as_ref() == Some(&row.key)
            {
                let is_gone = flat.role == RowRole::DeletedBasis;
                let flights = vec![InFlightCommand { is_gone, ..InFlightCommand::new(command, Some(Arc::clone(row))) }];
                let waiting = SystemState { store: before.store.clone(), flights, clock: None };
                if lockstep.step_from(0, &waiting, Action::send(command, Delivery::Late(0))).is_none() {
                    successors.push(NewSuccessor { command: index, world: None });
                }
            }
        }
        Ok((lockstep.finish().0, successors))
    }

    /// Returns the rows after a step, with the basis of the command that is still in flight.
    fn with_basis(&self, world: &World, basis: Option<&FlatRow>) -> Vec<FlatRow> {
        let mut rows = self.classes.flat_rows(world);
        if let Some(basis) = basis {
            let key = self.classes.places.row(basis.entity, basis.state, &basis.values).key;
            let role = if world.row(basis.entity, &key).is_some() { basis.role } else { RowRole::DeletedBasis };
            rows.push(FlatRow { role, ..basis.clone() });
        }
        rows
    }

    /// Copies a row without the fields that no rule reads of the basis.
    fn as_basis(&self, row: &FlatRow) -> FlatRow {
        let places = self.classes.places;
        let mut basis = places.row(row.entity, row.state, &row.values);
        let fields = basis.fields.clone();
        basis.fields.fill(None);
        for condition in self.system.rules.iter().filter_map(searched_condition) {
            condition.visit_paths(&mut |path| {
                if let (Root::Basis, Step::Slot(Slot::Field(field))) = (&path.root, path.steps[0]) {
                    basis.fields[field.0].clone_from(&fields[field.0]);
                }
            });
        }
        FlatRow { role: RowRole::Basis, values: places.flatten(row.entity, &basis), ..*row }
    }

    /// Records what the steps from an arrangement showed. Anything new counts only if integers exist for its path.
    fn record(
        &mut self,
        index: usize,
        graph: &StateGraph,
        inputs: &[(CommandId, FlatValues)],
        rules: &[PlannedRule],
    ) -> Result<(), SearchBreak> {
        if self.shows_more(graph, rules) {
            // Only the error matters here: a path without integers must not add to what was found.
            self.path_to(index)?;
            let found = &mut self.evidence.found;
            found.cells.extend(&graph.cells);
            found.moves.extend(&graph.moves);
            found.states.extend(&graph.states);
            if self.plan.builtin {
                found.event_faults.extend(graph.event_faults.iter().cloned());
            }
        }

        for &PlannedRule { in_search, in_check: rule } in rules {
            let record = graph.record(in_search);
            self.evidence.found.rulings[rule.0].exercised += record.exercised.min(1);
            let Some(witness) = record.meaningless.or(record.decided) else { continue };
            let last = graph.path(witness).pop().map(|(_, action)| (&inputs[action.command as usize], action.way));
            let length = self.reached[index].depth as usize + usize::from(last.is_some());
            if length < self.evidence.path_length(rule) {
                self.replay(index, last, rule)?;
            }
        }
        Ok(())
    }

    /// Returns true if a graph has coverage or faults that the evidence lacks, or is the first to exercise a rule.
    fn shows_more(&self, graph: &StateGraph, rules: &[PlannedRule]) -> bool {
        let found = &self.evidence.found;
        !graph.cells.is_subset(&found.cells)
            || !graph.moves.is_subset(&found.moves)
            || !graph.states.is_subset(&found.states)
            || (self.plan.builtin && !graph.event_faults.is_subset(&found.event_faults))
            || rules
                .iter()
                .any(|rule| graph.record(rule.in_search).exercised > 0 && found.rulings[rule.in_check.0].exercised == 0)
    }

    /// Replays the path to a witness with real values.
    fn replay(
        &mut self,
        index: usize,
        last: Option<(&(CommandId, FlatValues), Delivery)>,
        rule: RuleId,
    ) -> Result<(), SearchBreak> {
        let SearchedPath { first, mut path, issued } = self.path_to(index)?;
        let mut alone = Vec::new();
        if let Some(((command, input), _)) = last {
            path.push(*command, input);
            alone.push(self.classes.nested(*command, input));
        }

        let is_late = matches!(last, Some((_, Delivery::Late(_))));
        let issued = if is_late { issued } else { None };
        let first = &self.evidence.setting.first[first];
        if self.evidence.replay(rule, first, &path.finish(), issued) {
            return Ok(());
        }

        // Faulty code can depend on the very numbers of the representative. The path then starts with its rows.
        let world = self.classes.world(&self.reached[index].rows);
        let is_builtin = rule < RuleId::declared(0);
        if is_builtin && self.evidence.replay(rule, &world, &alone, None) {
            return Ok(());
        }
        Err(SearchBreak::Failed("a path of the search could not be replayed".to_owned()))
    }

    /// Returns the path to an arrangement, unless a gap has too few integers for it.
    fn path_to(&self, index: usize) -> Result<SearchedPath<'s>, SearchBreak> {
        let mut steps = Vec::new();
        let mut at = index;
        while self.reached[at].depth > 0 {
            steps.push(at);
            at = self.reached[at].parent;
        }

        let mut path = ConcretePath::new(self.classes);
        let mut issued = None;
        while let Some(step) = steps.pop() {
            let step = &self.reached[step];
            match &step.command {
                Some((command, input)) => path.push(*command, input),
                None => issued = Some(step.depth as usize - 1),
            }
            path.rename(&step.renamed);
        }
        path.check_room().map_err(SearchBreak::Narrow)?;
        Ok(SearchedPath { first: self.reached[at].parent, path, issued })
    }
}
