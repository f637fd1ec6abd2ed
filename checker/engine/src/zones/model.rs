//! The timed automaton of a bound. Its locations are shapes, and it is built as far as a search asks for it.
//!
//! A *shape* is a world's rows with a *slot* for each value that depends on the clock. A *zone* limits the values of
//! the slots, and a *branch* is one case of a step or a rule.
//!
//! The branches of a shape hold for any values of its slots, so they are computed once and serve all its zones. They
//! depend on [`TimedModel::drifts`] and [`TimedModel::sorter`]: a change to either must clear them. No number of a
//! branch is used twice, because searches keep tables by these numbers.
//!
//! For example, a command with the guard `now <= expires` has two branches in a shape that stores `expires` as the
//! variable `x`: one with `now - x <= 0`, and one with `x - now <= -1`. Each has its outcome and, if it changes
//! something, the next shape.

use super::branch::{Arrival, Branch, BranchOf, BranchResult, DeclinedItem};
use super::cases::{Guard, NoValue, TimeCase, all_cases};
use super::drift::Drifts;
use super::input::ModelInput;
use super::shape::{Placeholder, Shape, ShapeId, Shapes, SlotId, TimeSlot};
use super::step::SymbolicStep;
use super::step_cache::StepCache;
use super::symbolic::{Surroundings, Symbolic};
use super::symmetry;
use super::zone::{Constraint, FIRST_SLOT, NOW, Offset, ZERO};
use crate::rules::{Builtin, RuleId};
use crate::search::{Observation, RowSorter};
use crate::state_graph::{Action, Delivery};
use crate::step::Lockstep;
use crate::step::clock::first_due_since;
use crate::support::fast_map::Map;
use selvedge_spec::interpret::{Scope, World};
use selvedge_spec::ir::{CLOCK_START, CommandId, EntityId, OutcomeId, StateId};
use selvedge_spec::print::Printer;
use std::collections::BTreeSet;
use std::rc::Rc;

/// The number of a *place*: a set of variables that widening treats alike. The start of the clock has the place 0.
pub(super) type TimePlace = usize;

/// The properties that the slots of a place share.
#[derive(PartialEq, Eq, Hash)]
enum PlaceKey {
    /// The values at one position in all rows of an entity that are in one state.
    Stored(EntityId, StateId, Vec<usize>),
    /// The instants from which one timer is due, in all rows.
    DueSince(CommandId),
}

/// A shape, with what follows from it.
pub(super) struct TimedLocation {
    pub(super) shape: Rc<Shape>,
    /// True if runs can start here.
    pub(super) is_first: bool,
    /// False if runs end here.
    pub(super) lets_time_pass: bool,
    /// The place of each variable.
    pub(super) places: Vec<TimePlace>,
    /// The constraints by which the assumed delays keep time from passing.
    pub(super) limits: Vec<Constraint>,
}

/// The automaton. `ZoneCheck::search` sets the options `sorter`, `followed`, `most_work` and `uncached_branches`
/// before it asks for a branch. By default the model uses no shortcut and has no limit.
pub(super) struct TimedModel<'a> {
    pub(super) input: &'a ModelInput<'a>,
    pub(super) shapes: Shapes,
    /// The first worlds, as arrivals from [`CLOCK_START`], the instant from which zones count.
    pub(super) first: Rc<[Arrival]>,
    /// The commands whose steps have a case for an end of the range of `Timestamp`.
    pub(super) drifts: Drifts,
    /// With symmetry reduction, steps lead to sorted shapes.
    pub(super) sorter: Option<RowSorter>,
    /// If it is given, a search follows only the commands with these indices. It can then find runs, but proves nothing.
    pub(super) followed: Option<&'a BTreeSet<usize>>,
    /// The limit on the work of a search, which counts the branches of the model, and a few units for each zone.
    pub(super) most_work: usize,
    /// True if a search has exceeded `most_work`. `SearchControl::stop` sets it, and nothing resets it.
    pub(super) is_exhausted: bool,
    /// The number of branches after which steps come from the cache.
    pub(super) uncached_branches: usize,
    cache: Option<StepCache>,
    lockstep: Lockstep,
    locations: Map<ShapeId, Rc<TimedLocation>>,
    branches: Map<ShapeId, Rc<[Rc<Branch>]>>,
    places: Map<PlaceKey, TimePlace>,
    /// The number of branches created so far, and so the next [`Branch::id`].
    pub(super) branch_count: usize,
}

impl<'a> TimedModel<'a> {
    pub(super) fn new(input: &'a ModelInput<'a>, first: &[World]) -> Self {
        let mut shapes = Shapes::default();
        let timer_slots: Vec<_> =
            (0..input.timers.len()).map(|timer| shapes.number_slot(TimeSlot::DueSince(timer))).collect();

        let first = first.iter().map(|rows| first_arrival(input, &mut shapes, &timer_slots, rows)).collect();

        Self {
            input,
            shapes,
            first,
            drifts: Drifts::new(),
            sorter: None,
            followed: None,
            most_work: usize::MAX,
            is_exhausted: false,
            uncached_branches: usize::MAX,
            cache: None,
            lockstep: input.lockstep(),
            locations: Map::default(),
            branches: Map::default(),
            places: Map::default(),
            branch_count: 0,
        }
    }

    /// Adds drifts. Returns true if one is new: the branches have then changed.
    pub(super) fn add_drifts(&mut self, drifts: &Drifts) -> bool {
        let is_new = !drifts.is_subset(&self.drifts);
        if is_new {
            self.drifts.extend(drifts);
            self.cache = None;
            self.branches.clear();
        }
        is_new
    }

    /// Ends the symmetry reduction.
    pub(super) fn stop_sorting(&mut self) {
        if self.sorter.take().is_some() {
            self.branches.clear();
        }
    }

    /// Returns true if a search goes on after this branch.
    pub(super) fn follows(&self, branch: &Branch) -> bool {
        self.followed.is_none_or(|commands| matches!(branch.of, BranchOf::Command(index) if commands.contains(&index)))
    }

    /// Returns the location of a shape, which is computed at the first call.
    pub(super) fn location(&mut self, id: ShapeId) -> Rc<TimedLocation> {
        let location = self.locations.entry(id).or_insert_with(|| {
            let shape = Rc::clone(self.shapes.get(id));
            // `ZERO` and `NOW` get the place 0, so the places of slots are numbered from 1.
            let mut places = vec![0; FIRST_SLOT];
            let mut limits = Vec::new();
            for (variable, slot) in (FIRST_SLOT..).zip(&shape.slots) {
                let place_key = match self.shapes.slot(*slot) {
                    TimeSlot::Stored { entity, key, position } => {
                        let state = shape.rows.row(*entity, key).map_or(StateId(0), |row| row.state);
                        PlaceKey::Stored(*entity, state, position.clone())
                    }
                    TimeSlot::DueSince(index) => {
                        let timer = &self.input.timers[*index];
                        limits.push(Constraint { left: NOW, right: variable, most: timer.limit });
                        PlaceKey::DueSince(timer.command)
                    }
                };
                let next = self.places.len() + 1;
                places.push(*self.places.entry(place_key).or_insert(next));
            }

            // The `until` of a bound ends a run, unless some commands are still sent after it.
            let lets_time_pass = self.input.rules.sent_after_end.is_some() || !has_ended(self.input, &shape);
            // The shapes of the first worlds were numbered first.
            Rc::new(TimedLocation { shape, is_first: id < self.first.len(), lets_time_pass, places, limits })
        });
        Rc::clone(location)
    }

    /// Returns the branches of a shape: those of its rows and of the rules over worlds, and then those of each command.
    pub(super) fn branches(&mut self, id: ShapeId) -> Rc<[Rc<Branch>]> {
        if let Some(known) = self.branches.get(&id) {
            return Rc::clone(known);
        }

        let shape = &*Rc::clone(self.shapes.get(id));
        let mut branches = self.view_branches(id);
        self.add_rule_branches(&mut branches, shape);
        self.add_command_branches(&mut branches, id, shape);
        Rc::clone(self.branches.entry(id).or_insert(branches.into()))
    }

    /// Adds the branches of the declared rules over worlds.
    fn add_rule_branches(&mut self, branches: &mut Vec<Rc<Branch>>, shape: &Shape) {
        let input = self.input;
        let system = &*input.task.system;

        let at = Surroundings { scope: Scope::world(system, &shape.rows), rows: &shape.rows };
        for rule in &input.world_rules {
            let item = BranchOf::Rule(rule.index);
            let cases = all_cases(shape.size(), |case| {
                let mut result = BranchResult::default();
                if let Err(reason) = result.add_rule(&mut Symbolic::new(system, shape, case), *rule, &at) {
                    let text = input.cannot_decide(item, reason);
                    result.declined.push((DeclinedItem::Rule(RuleId::declared(rule.index)), text));
                }
                result
            });
            branches.extend(self.new_branches(item, Delivery::AtOnce, cases));
        }
    }

    /// Adds the branches of each step that is possible in a shape.
    fn add_command_branches(&mut self, branches: &mut Vec<Rc<Branch>>, id: ShapeId, shape: &Shape) {
        let input = self.input;
        let is_after_end = has_ended(input, shape);
        let is_sent = |index: usize| !is_after_end || input.rules.goes_on(input.task.commands[index].0);

        for &index in input.commands {
            if is_sent(index) && reads_placeholder(input, shape, index) {
                let reason = NoValue::Undecidable("it `reads` a value that depends on the clock");
                branches.extend(self.new_branches(BranchOf::Command(index), Delivery::Issued, Err(reason)));
            }
        }

        let actions = self.lockstep.command_actions(Some(&shape.rows), &shape.flights, input.commands);
        for action in actions.into_iter().filter(|action| is_sent(action.command as usize)) {
            if self.branch_count >= self.uncached_branches && action.way == Delivery::AtOnce && shape.flights.is_empty()
            {
                self.add_cached_branches(branches, id, action);
            } else {
                branches.extend(self.step_branches(id, action));
            }
        }
    }

    /// Adds the branches of a command that is executed at once, in a shape without commands in flight.
    fn add_cached_branches(&mut self, branches: &mut Vec<Rc<Branch>>, id: ShapeId, Action { command, way }: Action) {
        let index = command as usize;
        let mut cache = self.cache.take().unwrap_or_else(|| StepCache::new(self.input));
        let footprint = cache.footprint(self.input, &mut self.shapes, id, index);
        let cached = Rc::clone(cache.branches.entry((index, footprint)).or_insert_with(|| {
            let cases = self.step_cases(footprint, index, way);
            self.new_branches(BranchOf::Command(index), way, cases).into()
        }));

        for source in cached.iter() {
            let (guard, mut result) = cache.lift(&self.input.task.system, &mut self.shapes, footprint, id, source);
            self.redirect_to_sorted_shape(&mut result);
            branches.push(Rc::new(Branch { id: self.branch_count, guard, result, ..**source }));
            self.branch_count += 1;
        }
        self.cache = Some(cache);
    }

    /// Returns new branches for the rows and the views of a shape.
    pub(super) fn view_branches(&mut self, id: ShapeId) -> Vec<Rc<Branch>> {
        let input = self.input;
        let shape = self.shapes.get(id);
        let cases = all_cases(shape.size(), |case| {
            rows_and_views(input, shape, &mut Symbolic::new(&input.task.system, shape, case))
        });
        self.new_branches(BranchOf::Rows, Delivery::AtOnce, cases)
    }

    /// Returns new branches for one step from a shape.
    pub(super) fn step_branches(&mut self, id: ShapeId, Action { command, way }: Action) -> Vec<Rc<Branch>> {
        let index = command as usize;
        let mut cases = self.step_cases(id, index, way);
        cases.iter_mut().flatten().for_each(|(_, result)| self.redirect_to_sorted_shape(result));
        self.new_branches(BranchOf::Command(index), way, cases)
    }

    fn step_cases(&mut self, id: ShapeId, index: usize, way: Delivery) -> Result<Vec<(Guard, BranchResult)>, NoValue> {
        let shape = &*Rc::clone(self.shapes.get(id));
        all_cases(shape.size(), |case| self.prepare_step(id, shape, index, way, case).run())
    }

    /// With symmetry reduction, redirects a step to its sorted shape.
    fn redirect_to_sorted_shape(&mut self, result: &mut BranchResult) {
        if let Some((sorter, arrival)) = self.sorter.as_ref().zip(result.arrival.as_mut()) {
            symmetry::sort(sorter, self.input, &mut self.shapes, arrival);
        }
    }

    /// Returns false if this outcome of a timer ends or postpones its `due`, whatever values the slots of a shape have.
    pub(super) fn may_stay_due(&mut self, id: ShapeId, index: usize, outcome: OutcomeId) -> bool {
        let shape = &*Rc::clone(self.shapes.get(id));
        let cases = all_cases(shape.size(), |case| {
            self.prepare_step(id, shape, index, Delivery::AtOnce, case).stays_due(outcome)
        });
        let Ok(cases) = cases else { return true };
        cases.iter().any(|(_, stays_due)| matches!(stays_due, Ok(true) | Err(_)))
    }

    /// Sets up the command with this index for execution in one case.
    fn prepare_step<'s, 'c>(
        &'s mut self,
        from_id: ShapeId,
        from: &'s Shape,
        index: usize,
        way: Delivery,
        case: &'s mut TimeCase<'c>,
    ) -> SymbolicStep<'s, 's, 'c> {
        let input = self.input;
        let (command, _) = input.task.commands[index];
        let mut symbolic = Symbolic::new(&input.task.system, from, case);
        let drifts = self.drifts.iter().filter(|(drifting, _)| *drifting == command);
        symbolic.ends = drifts.map(|(_, end)| *end).collect();

        let result = BranchResult::default();
        SymbolicStep { input, shapes: &mut self.shapes, symbolic, from_id, from, index, way, result }
    }

    /// Turns cases into branches with new numbers. An error gives one unguarded branch that declines the item.
    fn new_branches(
        &mut self,
        of: BranchOf,
        way: Delivery,
        cases: Result<Vec<(Guard, BranchResult)>, NoValue>,
    ) -> Vec<Rc<Branch>> {
        let cases = cases.unwrap_or_else(|error| {
            let item = match of {
                BranchOf::Rule(index) => DeclinedItem::Rule(RuleId::declared(index)),
                BranchOf::Command(_) | BranchOf::Rows => DeclinedItem::Step,
            };
            let declined = vec![(item, self.input.cannot_decide(of, error.reason()))];
            vec![(Guard::default(), BranchResult { declined, ..BranchResult::default() })]
        });

        let ids = self.branch_count..;
        self.branch_count += cases.len();
        ids.zip(cases).map(|(id, (guard, result))| Rc::new(Branch { id, source: id, of, way, guard, result })).collect()
    }
}

/// Returns a first world as an arrival. `timer_slots` has the slot of each timer with a delay.
fn first_arrival(input: &ModelInput<'_>, shapes: &mut Shapes, timer_slots: &[SlotId], rows: &World) -> Arrival {
    let system = &input.task.system;
    let mut shape = Shape::new(rows.clone(), Vec::new());
    let mut values: Vec<Offset> = vec![ZERO.into(), Offset { variable: NOW, by: system.clock_start - CLOCK_START }];
    for (timer, slot) in input.timers.iter().zip(timer_slots) {
        if let Some(since) = first_due_since(system, &input.task.commands[timer.index], rows) {
            shape.slots.push(*slot);
            values.push(Offset { variable: NOW, by: since - CLOCK_START });
        }
    }
    Arrival { shape: shapes.number_shape(shape), values, changes_row: false, former_commands: None }
}

/// Returns true if the `until` of the bound holds, whatever values the slots have.
fn has_ended(input: &ModelInput<'_>, shape: &Shape) -> bool {
    let Some(end) = &input.rules.end_of_runs else { return false };
    let at = &Surroundings { scope: Scope::world(&input.task.system, &shape.rows), rows: &shape.rows };
    let cases = all_cases(shape.size(), |case| Symbolic::new(&input.task.system, shape, case).holds(end, at));
    cases.is_ok_and(|cases| cases.iter().all(|(_, holds)| *holds == Ok(true)))
}

/// Returns true if the sender of a command would copy a value of a slot. No input of the bound stands for that.
fn reads_placeholder(input: &ModelInput<'_>, shape: &Shape, index: usize) -> bool {
    let command = input.command(index);
    let (_, values) = &input.task.commands[index];
    command.reads.iter().any(|(_, field)| {
        let Some(key) = &values.0[command.key_input] else { return false };
        let Some(row) = shape.rows.row(command.entity, key) else { return false };
        row.fields[field.0].as_ref().is_some_and(Placeholder::is_in)
    })
}

/// Observes the states of the rows, and separates the cases in which the views show different rows.
fn rows_and_views(input: &ModelInput<'_>, shape: &Shape, symbolic: &mut Symbolic<'_, '_>) -> BranchResult {
    let system = &*input.task.system;
    let mut result = BranchResult::default();
    result.observations.extend(shape.rows.all_rows().map(|(entity, row)| Observation::State(entity.0, row.state)));
    result.observations.sort_unstable();
    result.observations.dedup();

    for view in &system.views {
        let Some(filter) = &view.filter else { continue };
        for row in shape.rows.rows(view.entity) {
            let at = Surroundings { scope: Scope::row(system, &shape.rows, view.entity, row), rows: &shape.rows };
            match symbolic.holds(filter, &at) {
                Ok(is_shown) => result.conditions.push(is_shown),
                Err(error) => {
                    let filter = Printer::new(system).on(view.entity).expr(filter);
                    let text = format!("zones cannot decide `{filter}`: {}", error.reason());
                    result.declined.push((DeclinedItem::Rule(Builtin::ReadYourWrites.into()), text));
                }
            }
        }
    }
    result
}
