//! The timed automaton of a bound, which is built as far as a search asks for it.
//!
//! For example, a command with the guard `now <= expires` has two branches in a shape that stores `expires` as the
//! variable `x`: one with `now - x <= 0`, and one with `x - now <= -1`.
//!
//! The branches of a shape cover all values of its variables, so they are computed once and kept.
//!
//! Two options save work. *Sorting* is symmetry reduction: it renames the keys after each step, so that shapes which
//! differ only in their keys become one. In a large model, shapes that agree in the rows of a step share that step
//! through a cache.
//!
//! A command is named by its index among the commands of the bound, which lists it once for each input.

mod conditions;
mod first_worlds;
mod numbering;

use super::branch::{Arrival, Branch, BranchOf, BranchResult};
use super::cases::NoValue;
use super::drift::Drifts;
use super::guard::Guard;
use super::input::ModelInput;
use super::location::{Locations, TimedLocation, has_ended};
use super::placeholder::Placeholder;
use super::shape::{Shape, ShapeId};
use super::shapes::Shapes;
use super::step::ShapeStep;
use super::step_cache::StepCache;
use super::symmetry;
use crate::search::RowSorter;
use crate::state_graph::{Action, ActionExt, CommandIndex, Delivery};
use crate::step::Lockstep;
use crate::support::fast_map::Map;
use conditions::{rule_cases, view_cases};
use first_worlds::first_arrivals;
use numbering::BranchNumbering;
use selvedge_spec::interpret::World;
use selvedge_spec::ir::OutcomeId;
use std::collections::BTreeSet;
use std::rc::Rc;

/// The results of a step or a rule, each with the guard under which it applies, or the reason why they are unknown.
type Cases = Result<Vec<(Guard, BranchResult)>, NoValue>;

/// The means by which a model saves work.
pub(super) struct ModelOptions<'a> {
    /// With symmetry reduction, steps lead to shapes whose keys are sorted.
    pub(super) sorter: Option<RowSorter>,
    /// If it is given, a search follows only these commands. It can then find runs, but proves nothing.
    pub(super) followed: Option<&'a BTreeSet<usize>>,
    /// The number of branches after which steps come from the [`StepCache`].
    pub(super) uncached_branches: usize,
}

impl ModelOptions<'_> {
    /// With symmetry reduction, redirects a step to its sorted shape.
    fn sort_arrival(&self, input: &ModelInput<'_>, shapes: &mut Shapes, result: &mut BranchResult) {
        if let Some(sorter) = &self.sorter
            && let Some(arrival) = &mut result.arrival
        {
            symmetry::sort(sorter, input, shapes, arrival);
        }
    }
}

/// The automaton.
pub(super) struct TimedModel<'a> {
    pub(super) input: &'a ModelInput<'a>,
    pub(super) shapes: Shapes,
    /// The first worlds, as arrivals from `CLOCK_START`, the instant from which variables count.
    pub(super) first: Rc<[Arrival]>,
    options: ModelOptions<'a>,
    /// The commands that are known to *drift*: to move an instant towards an end of the range of `Timestamp`, as
    /// `due = due + 1d` does if nothing stops it. Only their steps have a branch in which the instant reaches that end.
    drifts: Drifts,
    lockstep: Lockstep,
    locations: Locations,
    /// The branches of each shape. They depend on the drifts and on the sorter.
    branches: Map<ShapeId, Rc<[Rc<Branch>]>>,
    /// The steps that several shapes share. They depend on the drifts, but are kept unsorted.
    cache: Option<StepCache>,
    numbering: BranchNumbering<'a>,
}

impl<'a> TimedModel<'a> {
    /// Creates a model without symmetry reduction and without the cache, in which all commands are followed.
    pub(super) fn new(input: &'a ModelInput<'a>, first: &[World]) -> Self {
        Self::with_options(input, first, ModelOptions { sorter: None, followed: None, uncached_branches: usize::MAX })
    }

    pub(super) fn with_options(input: &'a ModelInput<'a>, first: &[World], options: ModelOptions<'a>) -> Self {
        let mut shapes = Shapes::default();
        let first = first_arrivals(input, &mut shapes, first);

        Self {
            input,
            shapes,
            first,
            options,
            drifts: Drifts::new(),
            lockstep: input.lockstep(),
            locations: Locations::default(),
            branches: Map::default(),
            cache: None,
            numbering: BranchNumbering::new(input),
        }
    }

    pub(super) fn branch_count(&self) -> usize {
        self.numbering.count()
    }

    /// Returns true if the model was still small when it created this branch: it had at most
    /// [`ModelOptions::uncached_branches`]. That only decides how thoroughly the branch is tested, so it need not agree
    /// exactly with the first use of the cache.
    pub(super) fn was_small_at(&self, branch: &Branch) -> bool {
        branch.id <= self.options.uncached_branches
    }

    pub(super) fn drifts(&self) -> &Drifts {
        &self.drifts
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
        if self.options.sorter.take().is_some() {
            self.branches.clear();
        }
    }

    /// Returns true if a search goes on after this branch.
    pub(super) fn follows(&self, branch: &Branch) -> bool {
        let Some(followed) = self.options.followed else { return true };
        matches!(branch.of, BranchOf::Command(command) if followed.contains(&command))
    }

    /// Returns a shape together with the limits on the time that can pass in it.
    pub(super) fn location(&mut self, id: ShapeId) -> Rc<TimedLocation> {
        // The shapes of the first worlds have the lowest ids. If two first worlds share a shape, some other shape
        // counts as first too. That is harmless: it only makes the check test the rows of that shape.
        let is_first = id < self.first.len();
        self.locations.get(self.input, &self.shapes, id, is_first)
    }

    /// Returns the branches of a shape: those of its rows and of the rules over worlds, and then those of each command.
    pub(super) fn branches(&mut self, id: ShapeId) -> Rc<[Rc<Branch>]> {
        if let Some(known) = self.branches.get(&id) {
            return Rc::clone(known);
        }

        let shape = &*Rc::clone(self.shapes.get(id));
        let mut branches = self.view_branches(id);
        // Every branch has a delivery. One that is about no command gets `AtOnce`.
        for rule in &self.input.world_rules {
            let cases = rule_cases(self.input, shape, *rule);
            branches.extend(self.numbering.branches(BranchOf::Rule(rule.index), Delivery::AtOnce, cases));
        }
        self.add_command_branches(&mut branches, id, shape);
        Rc::clone(self.branches.entry(id).or_insert(branches.into()))
    }

    /// Adds the branches of each step that is possible in a shape.
    fn add_command_branches(&mut self, branches: &mut Vec<Rc<Branch>>, id: ShapeId, shape: &Shape) {
        let input = self.input;
        // Once the `until` of the bound holds, only the commands that liveness rules rely on are still sent.
        let is_after_until = has_ended(input, shape);
        let is_sent = |index: usize| !is_after_until || input.rules.goes_on(input.task.commands[index].0);

        // A command that `reads` a value which depends on the clock could be issued with values that no input of the
        // bound has. So it gets a branch which says that issuing it is undecided.
        for &index in input.commands {
            if is_sent(index) && reads_placeholder(input, shape, index) {
                let reason = NoValue::Undecidable("it `reads` a value that depends on the clock");
                branches.extend(self.numbering.branches(BranchOf::Command(index), Delivery::Issued, Err(reason)));
            }
        }

        let actions = self.lockstep.command_actions(Some(&shape.rows), &shape.in_flight, input.commands);
        for action in actions.into_iter().filter(|action| is_sent(action.command as usize)) {
            let is_large = self.branch_count() >= self.options.uncached_branches;
            if is_large && action.way == Delivery::AtOnce && shape.in_flight.is_empty() {
                self.add_cached_branches(branches, id, action);
            } else {
                branches.extend(self.step_branches(id, action));
            }
        }
    }

    /// Adds the branches of a command that is executed at once, in a shape without commands in flight.
    ///
    /// The step is computed once for its *footprint*: the smaller shape of only the rows that it can read or change.
    /// Each of these branches is then *lifted*, which translates it back to the whole shape.
    fn add_cached_branches(&mut self, branches: &mut Vec<Rc<Branch>>, id: ShapeId, action: Action) {
        let input = self.input;
        let index = action.command as usize;
        let cache = self.cache.get_or_insert_with(|| StepCache::new(input));
        let footprint = cache.footprint(input, &mut self.shapes, id, index);
        let originals = cache.branches_or_insert_with(index, footprint, || {
            let step = ShapeStep { input, shapes: &mut self.shapes, drifts: &self.drifts, from: footprint, action };
            self.numbering.branches(BranchOf::Command(index), action.way, step.cases())
        });

        for original in originals.iter() {
            let (guard, mut result) = cache.lift(&input.task.system, &mut self.shapes, footprint, id, original);
            self.options.sort_arrival(input, &mut self.shapes, &mut result);
            branches.push(self.numbering.copy(original, guard, result));
        }
    }

    /// Returns new branches for the rows and the views of a shape.
    pub(super) fn view_branches(&mut self, id: ShapeId) -> Vec<Rc<Branch>> {
        let cases = view_cases(self.input, self.shapes.get(id));
        self.numbering.branches(BranchOf::Rows, Delivery::AtOnce, cases)
    }

    /// Returns new branches for one step from a shape.
    pub(super) fn step_branches(&mut self, id: ShapeId, action: Action) -> Vec<Rc<Branch>> {
        let mut cases = self.step(id, action).cases();
        if let Ok(cases) = &mut cases {
            for (_, result) in cases {
                self.options.sort_arrival(self.input, &mut self.shapes, result);
            }
        }
        self.numbering.branches(BranchOf::Command(action.command as usize), action.way, cases)
    }

    /// Returns false if this outcome of a timer ends or postpones its `due`, whatever values the variables have.
    pub(super) fn may_stay_due(&mut self, id: ShapeId, index: usize, outcome: OutcomeId) -> bool {
        self.step(id, Action::send(CommandIndex::new(index), Delivery::AtOnce)).may_stay_due(outcome)
    }

    fn step(&mut self, from: ShapeId, action: Action) -> ShapeStep<'_> {
        ShapeStep { input: self.input, shapes: &mut self.shapes, drifts: &self.drifts, from, action }
    }
}

/// Returns true if the sender of a command would copy a value that depends on the clock. No input of the bound stands
/// for such a value.
fn reads_placeholder(input: &ModelInput<'_>, shape: &Shape, index: usize) -> bool {
    let command = input.command(index);
    let (_, values) = &input.task.commands[index];
    command.reads.iter().any(|(_, field)| {
        let Some(key) = &values.0[command.key_input] else { return false };
        let Some(row) = shape.rows.row(command.entity, key) else { return false };
        row.fields[field.0].as_ref().is_some_and(Placeholder::is_in)
    })
}
