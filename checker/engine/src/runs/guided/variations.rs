//! The ways in which a new path is made from a kept one.

use super::GuidedSearch;
use super::features::FeatureKind;
use super::pool::{Gain, KeptPath, Path};
use super::stretch::Stretch;
use super::trial::StepGain;
use crate::runs::boundaries::{number_inputs, set_number};
use crate::runs::stored::{own_lists, own_numbers};
use crate::simulation::{RunStep, Simulation};
use selvedge_spec::internal::places::{ValueSort, number, sort_of};
use selvedge_spec::internal::sort_by_key;
use selvedge_spec::interpret::{Input, Value, World};
use selvedge_spec::ir::Command;
use std::cmp::Reverse;
use std::rc::Rc;

/// The choices for the number of random steps that extend a path.
const EXTENSIONS: [usize; 6] = [1, 2, 3, 5, 8, 16];

/// The commands that an extension tries to find one that changes something.
const TRIES: usize = 4;

/// The most steps of a path that is executed again from its start. A longer one only repeats a stretch.
const MAX_REPLAYED: usize = 200;

/// The most steps of a path after which a row starts over.
const MAX_FIRST_LIFE: usize = 32;

/// The choices for the number of rounds that a stretch gets without bringing anything closer.
const IDLE_ROUNDS: [usize; 8] = [1, 1, 1, 2, 2, 3, 5, 12];

impl<'a> GuidedSearch<'_, '_, 'a> {
    pub(super) fn vary(&mut self, kept: &KeptPath<'a>) {
        let is_short = kept.path.length <= MAX_REPLAYED;
        match self.inputs.random.u8(..10) {
            0..3 if is_short => self.edit(kept),
            3 | 4 if is_short => self.repeat_own_stretch(&kept.path),
            5 if is_short => self.splice(&kept.path),
            _ => self.extend_and_retry(&kept.path),
        }
    }

    /// Adds random steps, and then takes the last step of the path once more, which may now have another outcome.
    fn extend_and_retry(&mut self, kept: &Path<'a>) {
        let mut path = kept.clone();
        self.extend(&mut path);
        for step in self.pool.last_steps(kept, 1) {
            self.take_alike(&mut path, step);
        }
    }

    fn extend(&mut self, path: &mut Path<'a>) {
        for _ in 0..self.inputs.one_of(&EXTENSIONS) {
            self.take_effective_step(path, TRIES);
        }
    }

    /// Sometimes waits, and then tries random commands until one changes something. Returns that one.
    pub(super) fn take_effective_step(&mut self, path: &mut Path<'a>, tries: usize) -> Option<RunStep> {
        if let Some(wait) = self.inputs.wait(&path.end) {
            self.take(path, wait);
        }
        for _ in 0..tries {
            let step = self.next_command(&path.end)?;
            if self.take(path, step.clone()).is_some_and(|taken| taken.has_effect) {
                return Some(step);
            }
        }
        None
    }

    /// Draws a command. Half of the time, one of its numbers is next to one of its guards or its row, however large that is.
    pub(super) fn next_command(&mut self, simulation: &Simulation<'_>) -> Option<RunStep> {
        let mut step = self.inputs.command(simulation)?;
        let system = self.runs.setting.system;
        if self.needs_one_row
            && let RunStep::Command(id, input) = &mut step
            && let command = system.command(*id)
            && let Some(row) = simulation.world.rows(command.entity).next()
        {
            input.0[command.key_input] = Some(row.key.clone());
        }
        if let RunStep::Command(id, input) = &mut step
            && let command = system.command(*id)
            && command.from.is_none()
            && self.inputs.random.bool()
            && let Some((index, _)) = self.inputs.random.choice(number_inputs(command, input).collect::<Vec<_>>())
        {
            let stored = own_numbers(command, input, &simulation.world).map(|(_, number)| number.into());
            let numbers: Vec<i128> = self.guard_numbers[id.0].iter().copied().chain(stored).collect();
            if let Some(number) = self.inputs.random.choice(numbers) {
                set_number(system, command, input, index, number + self.inputs.one_of(&[0, 0, 0, 0, 1, -1]));
            }
        }
        if let RunStep::Command(id, input) = &mut step {
            self.take_stored_elements(system.command(*id), input, &simulation.world);
        }
        Some(step)
    }

    /// Sometimes replaces an input by an element of a list in the addressed row. Queues and stacks ask for one of its ends.
    fn take_stored_elements(&mut self, command: &Command, input: &mut Input, world: &World) {
        let system = self.runs.setting.system;
        for index in (0..input.0.len()).filter(|index| *index != command.key_input) {
            if let Some(list) = self.inputs.random.choice(own_lists(system, command, input, index, world))
                && self.inputs.one_in(3)
            {
                let positions = [0, list.len() - 1, self.inputs.random.usize(..list.len())];
                input.0[index] = Some(list[self.inputs.one_of(&positions)].clone());
            }
        }
    }

    /// Inserts steps, drops one or gives one another input, and takes the rest again.
    fn edit(&mut self, kept: &KeptPath<'a>) {
        let mut run = self.pool.run(&kept.path);
        let position =
            if self.inputs.one_in(3) { run.steps.len() - 1 } else { self.inputs.random.usize(..run.steps.len()) };
        let mut rest = run.steps.split_off(position);
        let mut path = self.replayed(run.first, &run.steps);

        match self.inputs.random.u8(..8) {
            0 => self.extend(&mut path),
            1 => rest.splice(..0, self.next_command(&path.end)).for_each(drop),
            2 => rest.splice(..0, self.inputs.varied(&run.steps, &path.end)).for_each(drop),
            3 if rest.len() > 1 => _ = rest.remove(0),
            4 | 5 if kept.distance > 0 => self.shift_number(&mut rest[0], kept.distance),
            _ => rest[0] = self.inputs.varied(&rest[..1], &path.end).unwrap_or_else(|| rest[0].clone()),
        }
        for step in rest {
            self.take_alike(&mut path, step);
        }
    }

    /// Changes a number of a step by about the distance of a comparison, which may depend on it.
    fn shift_number(&mut self, step: &mut RunStep, distance: u128) {
        let Ok(distance) = i64::try_from(distance) else { return };
        let shift = self.inputs.one_of(&[distance, distance - 1]) * self.inputs.one_of(&[1, -1]);
        let (id, input) = match step {
            RunStep::Wait(time) => return *time = time.saturating_add(shift),
            RunStep::Command(id, input) => (*id, input),
        };

        let system = self.runs.setting.system;
        let command = system.command(id);
        let index = self.inputs.random.usize(..input.0.len());
        if index == command.key_input || system.contains_tenant(&command.inputs[index].ty) {
            return;
        }

        let Some(value) = input.0[index].as_mut() else { return };
        match sort_of(system, &command.inputs[index].ty) {
            (ValueSort::Int, (low, high)) if let Some(old) = number(value) => {
                *value = ValueSort::Int.value((old + i128::from(shift)).clamp(low, high));
            }
            (ValueSort::Instant, _) if let Some(old) = value.millis() => {
                *value = Value::instant(i128::from(old) + i128::from(shift));
            }
            _ => {}
        }
    }

    /// Takes the longest path to an outcome again after each short one that is back in the initial state. A field that a reset
    /// forgets may show only thousands of steps later.
    pub(super) fn start_over(&mut self, work: usize) {
        let end = self.work + work;
        let longest = self.pool.paths_of(FeatureKind::Cell).max_by_key(|path| path.length);
        let Some(run) = longest.map(|path| self.pool.run(path)) else { return };
        if !self.needs_one_row || run.steps.len() <= MAX_FIRST_LIFE {
            return;
        }

        for kept in self.paths_back_to_start() {
            if !self.may_work_until(end) {
                return;
            }
            let mut path = Path::clone(&kept);
            for mut step in run.steps.iter().cloned() {
                self.address_last_row(&mut step, &path);
                self.take(&mut path, step);
            }
        }
    }

    /// Lists the short paths that leave a number behind in a row in its initial state, the longest first.
    fn paths_back_to_start(&self) -> Vec<Rc<Path<'a>>> {
        let system = self.runs.setting.system;
        let mut paths: Vec<Rc<Path<'a>>> = Vec::new();
        for path in self.pool.paths_of(FeatureKind::Number).filter(|path| path.length <= MAX_FIRST_LIFE) {
            let is_back = path.end.world.all_rows().any(|(entity, row)| system.entity(entity).is_initial(row.state));
            if is_back && !paths.iter().any(|known| Rc::ptr_eq(known, path)) {
                paths.push(Rc::clone(path));
            }
        }
        sort_by_key(&mut paths, |path| Reverse(path.length));
        paths
    }

    /// Repeats the end of a path, or a part of it, for new rows or for the same.
    fn repeat_own_stretch(&mut self, kept: &Path<'a>) {
        let run = self.pool.run(kept);
        let length = run.steps.len();
        let from = if self.inputs.random.bool() {
            length - self.inputs.random.usize(1..=length.min(3))
        } else {
            self.inputs.random.usize(..length)
        };
        let to = if self.inputs.one_in(4) { self.inputs.random.usize(from + 1..=length) } else { length };

        let start = self.replayed(run.first, &run.steps[..from]);
        let mut path = if to == length { kept.clone() } else { self.replayed(run.first, &run.steps[..to]) };
        let stretch = self.stretch(&start, &run.steps[from..to], &path);
        self.repeat_often(&mut path, &stretch);
        for step in &run.steps[to..] {
            self.take_alike(&mut path, step.clone());
        }
    }

    /// Appends the steps of another path. The rows that it creates early are shared, and the later ones are new.
    fn splice(&mut self, kept: &Path<'a>) {
        let Some(other) = self.pool.choose(&mut self.inputs.random).filter(|it| it.path.length <= MAX_REPLAYED) else {
            return;
        };
        let run = self.pool.run(&other.path);
        let from = self.inputs.random.usize(..run.steps.len());
        let start = self.replayed(run.first, &run.steps[..from]);
        let stretch = self.stretch(&start, &run.steps[from..], &other.path);

        let mut path = kept.clone();
        for step in &run.steps[..from] {
            self.take_alike(&mut path, step.clone());
        }
        self.repeat_often(&mut path, &stretch);
    }

    fn stretch(&mut self, start: &Path<'a>, steps: &[RunStep], end: &Path<'a>) -> Stretch<'a> {
        let mut stretch = Stretch::new(self.runs.setting.system, &start.end, steps);
        if self.inputs.random.bool() {
            stretch = stretch.with_echoes(&start.end);
        }
        if self.inputs.one_in(4) || self.needs_one_row {
            stretch
        } else {
            stretch.with_fresh_keys(&start.end.world, &end.end.world)
        }
    }

    /// Takes a stretch a few times, and again as long as that brings something closer.
    fn repeat_often(&mut self, path: &mut Path<'a>, stretch: &Stretch<'a>) {
        let mut rounds = self.inputs.one_of(&IDLE_ROUNDS);
        if self.inputs.one_in(16) {
            rounds = self.inputs.count_of_repeats().unwrap_or(rounds);
        }
        self.repeat(path, stretch, rounds);
    }

    /// Takes a stretch until so many rounds in a row have brought nothing closer.
    pub(super) fn repeat(&mut self, path: &mut Path<'a>, stretch: &Stretch<'a>, rounds: usize) {
        let mut idle = 0;
        while idle < rounds && self.has_budget() && self.observer.has_goals() {
            let taken = self.take_round(path, stretch);
            if !taken.iter().any(|step| step.has_effect) {
                return;
            }
            idle = if taken.iter().any(|step| step.gain >= Gain::Closer) { 0 } else { idle + 1 };
        }
    }

    /// Takes a stretch once, and returns the results of the steps that were possible.
    pub(super) fn take_round(&mut self, path: &mut Path<'a>, stretch: &Stretch<'a>) -> Vec<StepGain> {
        let mut taken = Vec::new();
        for (position, mut step) in stretch.steps_after(&path.end).into_iter().enumerate() {
            stretch.echo(position, &mut step, &path.end.world);
            if stretch.stays_with_row(position) && taken.last().is_some_and(|last: &StepGain| last.has_effect) {
                self.address_last_row(&mut step, path);
            }
            taken.extend(self.take_alike(path, step));
        }
        taken
    }
}
