//! Tries the likeliest variations of each path that has got somewhere new, since chance seldom picks them: other inputs for
//! its last step, one more step, and the same way for a second row. A path that has brought a comparison closer also gets
//! each of its numbers at the boundaries of the guards, and its last steps again.
//!
//! Take the path `OpenAccount, Reserve, PickUp, Settle`. From `Reserve` on, it settles a second rental of the same account.
//! That shows `balance = share` to be a fault, which the first rental cannot tell from `balance = balance + share`.
//!
//! A *feature* is something that a step can show, such as an outcome or the value of a comparison. A *milestone* is a
//! feature whose path deserves these variations. A *stretch* is some consecutive steps that can be repeated. The varied
//! paths are not returned: `take` itself offers each to the pool. All of this only guesses.

use super::GuidedSearch;
use super::features::{Feature, FeatureKind, Sighting};
use super::pool::{Gain, ListedPath, Path, Pool};
use super::stretch::Stretch;
use crate::runs::acceleration::accelerate;
use crate::runs::boundaries::{number_inputs, set_number};
use crate::runs::stored::wait_for_last_instant;
use crate::simulation::tenants::share_tenant;
use crate::simulation::{PossibleDelivery, RunStep, Simulation};
use selvedge_spec::interpret::{Input, due_at};
use selvedge_spec::ir::CommandId;
use std::collections::BTreeSet;
use std::rc::Rc;

/// The maximum number of steps of a path that is executed again from its start.
const MAX_STEPS: usize = 40;

/// The maximum number of steps of a path whose last stretches are repeated.
const MAX_STEPS_BEFORE_REPEATS: usize = 4_000;

/// The number of other inputs for the last step.
const OTHER_INPUTS: usize = 8;

/// The number of inputs with which each command is tried as the next step.
const DRAWS: usize = 4;

/// The maximum number of messages and timers that are let happen after a path.
const MAX_PENDING: usize = 8;

/// While its inputs count up, a step is repeated until this many consecutive rounds bring nothing closer. One is too
/// few, because the path may have used the next numbers already.
const MAX_COUNTING_ROUNDS: usize = 4;

/// The maximum number of equal steps that let a counter run out.
const MAX_RUN_OUT: u64 = 1_000;

/// The last steps of a path that are repeated, and whose numbers are taken to the boundaries.
const LAST_STEPS: usize = 8;

/// The features whose paths have not had their turn.
#[derive(Default)]
pub(super) struct Milestones {
    waiting: Vec<Feature>,
    /// The work that these turns have taken.
    pub(super) work: usize,
}

impl Milestones {
    /// Adds a new outcome or number of a step with an effect, a part of a guard before a missing outcome, and a
    /// comparison of a rule that has come closer.
    pub(super) fn add(&mut self, Sighting { feature, distance }: Sighting, gain: Gain, has_effect: bool) {
        let is_milestone = match feature.kind {
            FeatureKind::Cell | FeatureKind::Number => gain == Gain::New && has_effect,
            FeatureKind::Goal(_) => gain >= Gain::Closer,
            FeatureKind::Rule => gain >= Gain::Closer && distance > 0,
            FeatureKind::Guard | FeatureKind::Rows => false,
        };
        if is_milestone && !self.waiting.contains(&feature) {
            self.waiting.push(feature);
        }
    }

    /// Removes the next milestone, and those of its kind with the same path. Outcomes come first, and then long paths,
    /// which random runs are the least likely to have taken.
    fn pop<'a>(&mut self, pool: &Pool<'a>) -> Option<(Feature, Rc<Path<'a>>)> {
        let priority = |feature: &&Feature| (feature.kind == FeatureKind::Cell, pool.path_to(**feature).length);
        let next = *self.waiting.iter().max_by_key(priority)?;
        let path = pool.path_to(next);
        self.waiting.retain(|feature| feature.kind != next.kind || !Rc::ptr_eq(pool.path_to(*feature), path));
        Some((next, Rc::clone(path)))
    }
}

impl<'a> GuidedSearch<'_, '_, 'a> {
    /// Gives one milestone its turn. Returns false if there is none left.
    pub(super) fn vary_milestone(&mut self) -> bool {
        let Some((feature, kept)) = self.milestones.pop(&self.pool) else { return false };
        let work_before = self.work;
        if matches!(feature.kind, FeatureKind::Cell | FeatureKind::Number) {
            self.vary_path_to_news(&kept);
        } else {
            self.vary_path_to_condition(feature, &kept);
        }
        self.try_next_steps(&kept, feature.kind);

        self.milestones.work += self.work - work_before;
        self.last_progress = self.work;
        true
    }

    /// Varies a path that has shown a new outcome or number: with other inputs, and for a second row.
    fn vary_path_to_news(&mut self, kept: &Path<'a>) {
        if kept.length > MAX_STEPS {
            return;
        }
        let run = self.pool.listed(kept);
        self.try_other_inputs(&run);
        if !self.needs_one_row {
            self.try_second_rows(&run, kept);
        }
    }

    /// Varies the closest path to a part of a guard or a rule, in order to give that part its other value.
    fn vary_path_to_condition(&mut self, feature: Feature, kept: &Rc<Path<'a>>) {
        if kept.length > MAX_STEPS_BEFORE_REPEATS {
            return;
        }
        let is_short = kept.length <= MAX_STEPS;
        let run = self.pool.listed(kept);
        if is_short {
            self.try_boundaries(&run);
        }
        self.try_last_steps_again(&run, feature, kept);

        let is_stuck_at_guard = matches!(feature.kind, FeatureKind::Goal(_)) && self.pool.can_come_closer(feature);
        if is_short && !self.needs_one_row && is_stuck_at_guard {
            self.try_other_settings(&run);
        }
    }

    /// Gives the last step of a path other inputs.
    fn try_other_inputs(&mut self, run: &ListedPath) {
        let (earlier, last) = run.steps.split_at(run.steps.len() - 1);
        let before = self.replayed(run.beginning, earlier);
        for _ in 0..OTHER_INPUTS {
            if let Some(step) = self.inputs.varied(last, &before.end) {
                self.take(&mut before.clone(), step);
            }
        }
    }

    /// Tries each command after the path to a feature of some kind, and then lets messages and timers happen. The first
    /// draw of a command addresses the path's last row. The first that addresses any row is also tried at the boundaries.
    fn try_next_steps(&mut self, kept: &Path<'a>, kind: FeatureKind) {
        for id in (0..self.runs.setting.system.commands.len()).map(CommandId) {
            self.inputs.keep_to([id].into_iter());
            let mut has_tried_boundaries = false;
            for draw in 0..DRAWS {
                let Some(mut step) = self.next_command(&kept.end) else { continue };
                if draw == 0 {
                    self.address_last_row(&mut step, kept);
                }
                let mut next = kept.clone();
                let has_effect = self.take_alike(&mut next, step.clone()).is_some_and(|taken| taken.has_effect);
                if has_effect && kind == FeatureKind::Number && draw == 0 {
                    self.let_run_out(&mut next, &step);
                }

                if let RunStep::Command(id, input) = step
                    && !has_tried_boundaries
                    && self.addresses_row(&kept.end, id, &input)
                {
                    has_tried_boundaries = true;
                    for changed in self.at_boundaries(kept, id, &input) {
                        self.take(&mut kept.clone(), RunStep::Command(id, changed));
                    }
                }
            }
        }
        self.let_pending_happen(&mut kept.clone());
    }

    /// Repeats a step that counts towards a limit until it has passed the limit. This carries the row's other numbers
    /// into its next state.
    fn let_run_out(&mut self, path: &mut Path<'a>, step: &RunStep) {
        let accelerated = accelerate(self.runs.setting.system, &path.end, std::slice::from_ref(step), MAX_RUN_OUT + 1);
        if let Some(rounds @ 2..=MAX_RUN_OUT) = accelerated.map(|alike| alike.count) {
            // After the equal rounds, one step may only meet the limit, and the next passes it.
            for _ in 0..rounds + 2 {
                self.take(path, step.clone());
            }
        }
    }

    /// Delivers the messages that are owed, and else fires the next timer. That takes whatever is special about a row into the
    /// later states of its lifecycle.
    fn let_pending_happen(&mut self, path: &mut Path<'a>) {
        for _ in 0..MAX_PENDING {
            let owed = path.end.deliveries().into_iter().find(|delivery| delivery.is_owed);
            let Some(step) = owed.map(PossibleDelivery::into_step).or_else(|| self.next_timer(&path.end)) else {
                return;
            };
            if !self.take_alike(path, step).is_some_and(|taken| taken.has_effect) {
                return;
            }
        }
    }

    fn next_timer(&self, simulation: &Simulation<'_>) -> Option<RunStep> {
        let system = self.runs.setting.system;
        let (id, due) = simulation.timers().min_by_key(|(_, due)| *due)?;
        let command = system.command(id);
        let row = simulation.world.rows(command.entity).find(|row| due_at(system, id, row).ok() == Some(Some(due)))?;
        if command.inputs.len() == 1 { Some(RunStep::Command(id, Input(vec![Some(row.key.clone())]))) } else { None }
    }

    /// Sends a client's command to the row that a path has addressed last, if that is of its entity.
    pub(super) fn address_last_row(&self, step: &mut RunStep, path: &Path<'a>) {
        let system = self.runs.setting.system;
        if let RunStep::Command(id, input) = step
            && let [RunStep::Command(last_id, last_input)] = &self.pool.last_steps(path, 1)[..]
            && let [command, last] = [*id, *last_id].map(|id| system.command(id))
            && command.from.is_none()
            && command.entity == last.entity
        {
            input.0[command.key_input].clone_from(&last_input.0[last.key_input]);
            share_tenant(system, *id, input);
        }
    }

    fn addresses_row(&self, simulation: &Simulation<'_>, id: CommandId, input: &Input) -> bool {
        let command = self.runs.setting.system.command(id);
        input.0[command.key_input].as_ref().is_some_and(|key| simulation.world.row(command.entity, key).is_some())
    }

    /// Repeats ever longer ends of the path to a feature, each as long as that brings something closer.
    fn try_last_steps_again(&mut self, run: &ListedPath, feature: Feature, kept: &Rc<Path<'a>>) {
        for from in starts_of_stretches(&run.steps).take(LAST_STEPS) {
            // A better path has its own turn, and may need far fewer repeats.
            if !Rc::ptr_eq(self.pool.path_to(feature), kept) {
                return;
            }
            let start = self.replayed(run.beginning, &run.steps[..from]).end;
            let stretch = Stretch::new(self.runs.setting.system, &start, &run.steps[from..]).with_echoes(&start);
            let mut stretch =
                if self.needs_one_row { stretch } else { stretch.with_fresh_keys(&start.world, &kept.end.world) };
            self.repeat(&mut Path::clone(kept), &mut stretch, 1);
            if let Some(mut chained) = stretch.chained() {
                self.repeat(&mut Path::clone(kept), &mut chained, 1);
            }

            if from + 1 == run.steps.len()
                && let Some(mut counting) =
                    Stretch::new(self.runs.setting.system, &start, &run.steps[from..]).counting_up()
            {
                self.repeat(&mut Path::clone(kept), &mut counting, MAX_COUNTING_ROUNDS);
            }
        }
    }

    /// Changes each number of the last steps by the distance of each comparison in its guards, and takes the rest again.
    fn try_boundaries(&mut self, run: &ListedPath) {
        let system = self.runs.setting.system;
        for (position, step) in run.steps.iter().enumerate().rev().take(LAST_STEPS) {
            let RunStep::Command(id, input) = step else { continue };
            let command = system.command(*id);
            if command.from.is_some() || number_inputs(command, input).next().is_none() {
                continue;
            }

            let before = self.replayed(run.beginning, &run.steps[..position]);
            let mut after = before.end.clone();
            after.take(step);
            let mut rest = Stretch::new(system, &after, &run.steps[position + 1..]).with_echoes(&after);

            for changed in self.at_boundaries(&before, *id, input) {
                let mut path = before.clone();
                if self.take(&mut path, RunStep::Command(*id, changed)).is_some_and(|taken| taken.has_effect) {
                    self.take_round(&mut path, &mut rest);
                }
            }
        }
    }

    /// Lists the inputs in which one number has moved so far that the sides of a comparison may be equal.
    fn at_boundaries(&mut self, before: &Path<'a>, id: CommandId, input: &Input) -> BTreeSet<Input> {
        let system = self.runs.setting.system;
        let command = system.command(id);
        self.observer.sightings.clear();
        self.observer.observe_command(&before.end, id, input);

        let mut inputs = BTreeSet::new();
        // The distance of a comparison is one more than the difference of its sides. Other conditions have 0.
        for difference in
            self.observer.sightings.iter().filter_map(|it| i64::try_from(it.distance.checked_sub(1)?).ok())
        {
            for (index, number) in number_inputs(command, input) {
                for shift in [difference, -difference] {
                    let mut changed = input.clone();
                    set_number(system, command, &mut changed, index, i128::from(number) + i128::from(shift));
                    inputs.insert(changed);
                }
            }
        }
        inputs.remove(input);
        inputs
    }

    /// Lists the position of each step that creates a row, with the simulation before it.
    pub(super) fn creations(&mut self, run: &ListedPath) -> Vec<(usize, Simulation<'a>)> {
        let mut simulation = self.empty_path(run.beginning).end;
        let mut creations = Vec::new();
        for (position, step) in run.steps.iter().enumerate() {
            let before = simulation.clone();
            simulation.take(step);
            if simulation.declared_rows() > before.declared_rows() {
                creations.push((position, before));
            }
        }
        creations
    }

    /// Repeats a path from each step that creates a row.
    fn try_second_rows(&mut self, run: &ListedPath, kept: &Path<'a>) {
        for (from, start) in self.creations(run) {
            let stretch = Stretch::new(self.runs.setting.system, &start, &run.steps[from..]);
            let mut stretch = stretch.with_fresh_keys(&start.world, &kept.end.world);
            self.take_round(&mut kept.clone(), &mut stretch);

            // A second booking is often refused until the first is over.
            let mut later = kept.clone();
            if self.runs.setting.uses_time
                && let Some(wait) = wait_for_last_instant(&later.end)
                && self.take(&mut later, wait).is_some()
            {
                self.take_round(&mut later, &mut stretch);
            }
        }
    }
}

/// Lists the positions from which the end of some steps is worth repeating, the last first. Equal steps in a row stay together,
/// because the 300 ticks of a timeout are of use only as a whole.
fn starts_of_stretches(steps: &[RunStep]) -> impl Iterator<Item = usize> {
    (0..steps.len()).rev().filter(|index| *index == 0 || index + 1 == steps.len() || steps[index - 1] != steps[*index])
}
