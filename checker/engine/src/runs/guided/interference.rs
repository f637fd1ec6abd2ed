//! Lets other rows, one more command or an earlier life of a row interfere with the kept paths.
//!
//! A company hires at most as many people as a job has places, but `Resize` forgets the offers that are out. That takes two
//! applicants who are offered the job at once, and a `Resize` before they accept. The search has `Open(places: 1), Apply, Offer,
//! Accept`. With twice the places, a twin of the applicant can follow each step. Then each command is tried at each position.

use super::GuidedSearch;
use super::features::FeatureKind;
use super::pool::Path;
use super::stretch::Stretch;
use crate::runs::aimed::with_small_numbers;
use crate::runs::boundaries::{number_inputs, set_number};
use crate::simulation::{Run, RunStep};
use selvedge_spec::internal::sort_by_key;
use selvedge_spec::ir::{CommandId, System, Type};
use std::collections::BTreeSet;
use std::rc::Rc;

/// The most steps of a path that is varied like this.
const MAX_STEPS: usize = 32;

/// The number of choices of the rows that get twins, for each path.
const TWIN_DRAWS: usize = 12;

/// The number of inputs with which a command is tried at a position.
const INPUT_DRAWS: usize = 8;

/// The number of further rows that go the way of a path.
const FOLLOWERS: usize = 3;

impl<'a> GuidedSearch<'_, '_, 'a> {
    /// Spends some work on twins, and the rest on further commands.
    pub(super) fn let_others_interfere(&mut self, work: usize) {
        let start = self.work;
        let mut with_twins = Vec::new();
        if !self.needs_one_row {
            for kept in self.short_paths(&[FeatureKind::Cell, FeatureKind::Rule]) {
                if self.may_work_until(start + work / 3) {
                    with_twins.extend(self.try_twins(&kept));
                }
            }
        }

        // Both kinds of path take turns, since the work may not be enough for all.
        let mut plain = self.short_paths(&[FeatureKind::Rule]).into_iter();
        let mut with_twins = with_twins.into_iter().map(Rc::new);
        while self.may_work_until(start + work) && plain.len() + with_twins.len() > 0 {
            for path in with_twins.next().into_iter().chain(plain.next()) {
                self.try_insertions(&self.pool.run(&path), start + work);
            }
        }
    }

    /// Takes the longest path to an outcome again after each short one that is back in the initial state. A field that a reset
    /// forgets may show only thousands of steps later.
    pub(super) fn start_over(&mut self, work: usize) {
        let system = self.runs.setting.system;
        let end = self.work + work;
        let longest = self.pool.paths_of(FeatureKind::Cell).max_by_key(|path| path.length);
        let Some(run) = longest.map(|path| self.pool.run(path)) else { return };
        if !self.needs_one_row || run.steps.len() <= MAX_STEPS {
            return;
        }

        for kept in self.short_paths(&[FeatureKind::Number]) {
            let Some((entity, row)) = kept.end.world.all_rows().next() else { continue };
            if system.entity(entity).is_initial(row.state) && self.may_work_until(end) {
                let mut path = Path::clone(&kept);
                for mut step in run.steps.iter().cloned() {
                    self.address_last_row(&mut step, &path);
                    self.take(&mut path, step);
                }
            }
        }
    }

    /// Spends some work on a variation of the path to each outcome that changes something. The variation gets the end of that work.
    pub(super) fn vary_related_rows(&mut self, work: usize, vary: fn(&mut Self, &Path<'a>, usize)) {
        let end = self.work + work;
        let mut paths = self.short_paths(&[FeatureKind::Cell]);
        let mut seen = BTreeSet::new();
        paths.reverse();
        paths.retain(|path| !self.needs_one_row && seen.insert(path.last_cell));
        for kept in paths.iter().rev() {
            if self.may_work_until(end) {
                vary(self, kept, end);
            }
        }
    }

    /// Takes a path with small numbers, and then again for rows that are all new but one. That shows a limit of the shared
    /// row which forgets the rows in a late state.
    pub(super) fn share_each_row(&mut self, kept: &Path<'a>, end_of_work: usize) {
        let system = self.runs.setting.system;
        let run = with_small_numbers(system, self.pool.run(kept));
        let start = self.empty_path(run.first).end;
        let path = self.replayed(run.first, &run.steps);
        for (entity, row) in path.end.world.all_rows().filter(|(entity, _)| entity.0 < system.entities.len()) {
            if self.may_work_until(end_of_work) {
                let mut shared = start.world.clone();
                shared.put(entity, row.clone());
                let again = Stretch::new(system, &start, &run.steps).with_fresh_keys(&shared, &path.end.world);
                let mut longer = path.clone();
                for _ in 0..FOLLOWERS {
                    self.take_round(&mut longer, &again);
                }
            }
        }
    }

    /// Lets a second row follow the last one of a path for a while and then take another turn, and further rows go the whole
    /// way. That shows a cancellation which gives back more than its booking took.
    pub(super) fn let_rows_turn_off(&mut self, kept: &Path<'a>, end_of_work: usize) {
        let system = self.runs.setting.system;
        let run = self.pool.run(kept);
        let Some((from, start)) = self.creations(&run).pop() else { return };
        let way = Stretch::new(system, &start, &run.steps[from..]).with_fresh_keys(&start.world, &kept.end.world);

        for beginning in with_one_tight_limit(system, &run.steps[..from]) {
            let mut path = self.replayed(run.first, &beginning);
            self.take_round(&mut path, &way);
            for step in way.steps_after(&path.end) {
                if !self.may_work_until(end_of_work) {
                    return;
                }
                self.take_alike(&mut path, step);
                for mut turned in self.changes_of_last_row(&path) {
                    for _ in 0..FOLLOWERS {
                        self.take_round(&mut turned, &way);
                    }
                }
            }
        }
    }

    /// Tries each command for the row that a path has addressed last, and lists the paths of those that change something.
    fn changes_of_last_row(&mut self, path: &Path<'a>) -> Vec<Path<'a>> {
        let system = self.runs.setting.system;
        let [RunStep::Command(last, _)] = self.pool.last_steps(path, 1)[..] else { return Vec::new() };
        let mut changed = Vec::new();
        for (id, _) in system.commands_on(system.command(last).entity) {
            self.inputs.keep_to([id].into_iter());
            changed.extend((0..INPUT_DRAWS / 2).find_map(|_| self.after_command_for_last_row(path.clone())));
        }
        changed
    }

    fn after_command_for_last_row(&mut self, mut path: Path<'a>) -> Option<Path<'a>> {
        let mut step = self.next_command(&path.end)?;
        self.address_last_row(&mut step, &path);
        self.take_alike(&mut path, step)?.has_effect.then_some(path)
    }

    /// Lists the different paths to some kinds of features, the longest first.
    fn short_paths(&self, kinds: &[FeatureKind]) -> Vec<Rc<Path<'a>>> {
        let mut seen = BTreeSet::new();
        let mut paths: Vec<_> = kinds.iter().flat_map(|kind| self.pool.paths_of(*kind)).cloned().collect();
        paths.retain(|path| path.length <= MAX_STEPS && seen.insert(Rc::as_ptr(path)));
        sort_by_key(&mut paths, |path| std::cmp::Reverse(path.length));
        paths
    }

    /// Gives twins to some rows of a path, several times. Returns the path in which these have been refused least, and
    /// have shared most.
    fn try_twins(&mut self, kept: &Path<'a>) -> Option<Path<'a>> {
        let system = self.runs.setting.system;
        let run = self.pool.run(kept);
        let mut tried = Vec::new();
        for _ in 0..TWIN_DRAWS {
            let mut shared = kept.end.world.clone();
            for (entity, row) in kept.end.world.all_rows() {
                if self.inputs.random.bool() {
                    shared.remove(entity, &row.key);
                }
            }
            let stretch = Stretch::new(system, &kept.end, &run.steps).with_fresh_keys(&shared, &kept.end.world);
            let twins = stretch.steps_after(&kept.end);
            if twins.last() == run.steps.last() {
                continue;
            }

            let mut path = self.empty_path(run.first);
            let mut steps = 0;
            for (step, twin) in run.steps.iter().cloned().zip(twins) {
                for step in if step == twin { vec![with_room_for(2, system, step)] } else { vec![step, twin] } {
                    self.take_alike(&mut path, step);
                    steps += 1_usize;
                }
            }
            tried.push((steps.saturating_sub(path.length), path));
        }
        tried.into_iter().min_by_key(|(refused, path)| (*refused, path.length)).map(|(_, path)| path)
    }

    /// Inserts each command at each position of a run, and takes the rest again if that has changed anything.
    fn try_insertions(&mut self, run: &Run, end_of_work: usize) {
        for position in (1..run.steps.len()).rev() {
            let (earlier, rest) = run.steps.split_at(position);
            let before = self.replayed(run.first, earlier);
            let mut seen = BTreeSet::new();
            for id in (0..self.runs.setting.system.commands.len()).map(CommandId) {
                if !self.may_work_until(end_of_work) {
                    return;
                }
                for _ in 0..INPUT_DRAWS {
                    self.inputs.keep_to([id].into_iter());
                    let Some(RunStep::Command(id, input)) = self.next_command(&before.end) else { continue };
                    if !self.addresses_row(&before.end, id, &input) || !seen.insert((id, input.clone())) {
                        continue;
                    }

                    let mut path = before.clone();
                    if self.take_alike(&mut path, RunStep::Command(id, input)).is_some_and(|taken| taken.has_effect) {
                        for step in rest {
                            self.take_alike(&mut path, step.clone());
                        }
                    }
                }
            }
        }
    }
}

/// Lists variants of some steps in which one leaves room for two rows, and the others for all. The shortest paths have the
/// smallest numbers, which leave none for a second row, and one limit would hide a fault of another.
fn with_one_tight_limit(system: &System, steps: &[RunStep]) -> Vec<Vec<RunStep>> {
    let loose: Vec<_> = steps.iter().map(|step| with_room_for(FOLLOWERS + 2, system, step.clone())).collect();
    let mut variants = Vec::new();
    for (position, step) in steps.iter().enumerate().filter(|(position, step)| **step != loose[*position]) {
        let mut variant = loose.clone();
        variant[position] = with_room_for(2, system, step.clone());
        variants.push(variant);
    }
    if variants.is_empty() { vec![loose] } else { variants }
}

/// Multiplies the numbers of a client's command, since they may be the capacity of a row that others share.
fn with_room_for(rows: usize, system: &System, mut step: RunStep) -> RunStep {
    if let RunStep::Command(id, input) = &mut step
        && let command = system.command(*id)
        && command.from.is_none()
    {
        for (index, number) in number_inputs(command, input).collect::<Vec<_>>() {
            if !matches!(command.inputs[index].ty, Type::Ref(_)) {
                set_number(system, command, input, index, rows as i128 * i128::from(number));
            }
        }
    }
    step
}
