//! Searches for a run after which the declarations differ, by random walks and along [known paths](super::paths).
//!
//! One declaration, the *leader*, executes the commands of a walk from one of its first worlds. Each world is converted
//! for the other declaration, and the subject is tried in both. A breadth-first search would need a bound, and a bound
//! that suits the rules is often too small for a changed limit. The seed is fixed, so the output repeats.
//!
//! The *subject* is the compared command or view. Suppose that `Book` now rejects the third booking of a customer. A walk
//! executes some dozen commands, and tries `Book` before each. Once the replies differ, commands are removed from the run
//! as long as they still do, which leaves little more than two bookings.

mod run;
mod witness;

use super::clock::next_instant;
use super::convert::convert_input;
use super::draw::{Habits, constants, half_the_time};
use super::notes::Notes;
use super::observe::{ComparedItem, Worlds};
use super::{DiffDeadline, KnownPaths, VersionComparison, Versions};
use fastrand::Rng;
use run::{CommandEffect, Leader, LeaderRun, Playback};
use selvedge_engine::__private::support::numbers::grouped;
use selvedge_engine::__private::unbounded::{TimedCommand, TimedRun};
use selvedge_spec::interpret::{self, Input, Value, World};
use selvedge_spec::ir::{Bound, CommandId, Expr, System, Type};
use witness::DifferenceWitness;

/// The number of worlds in which a search tries its subject, unless the options say otherwise.
const DEFAULT_WORLDS: usize = 100_000;

/// The number of worlds that a search visits after its first example, to find those of other states and outcomes.
const FURTHER_WORLDS: usize = 1_000;

/// The number of walks after which the known paths are tried. Most examples are found before that.
const FIRST_WALKS: u32 = 64;

/// The number of first walks that the old declaration leads. Its paths are the more convincing examples.
const OLD_WALKS: u32 = 32;

/// The new declaration leads one in this many of the later walks.
const WALKS_PER_NEW_WALK: u8 = 3;

/// A view is read in every world with fewer rows than this. With ten times as many, it is read in about every tenth.
const ROWS_PER_VIEW_READ: usize = 8;

/// The kind of difference whose first example lets a search end early. The search notes every kind that it meets.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Sought {
    BreakingChange,
    /// It is proved that no change is breaking, so any difference will do.
    CompatibleChange,
}

pub(super) struct DifferenceSearch<'a> {
    versions: Versions<'a>,
    /// The paths that checks find: those of the old declaration, and those of the new one.
    paths: &'a [KnownPaths; 2],
    deadline: DiffDeadline<'a>,
    subject: ComparedItem<'a>,
    sought: Sought,
    /// The number of worlds that the search may still visit. The first example cuts it to [`FURTHER_WORLDS`].
    worlds_left: usize,
    /// True once `try_subject` has found what is sought.
    has_example: bool,
}

impl<'a> DifferenceSearch<'a> {
    pub(super) fn new(comparison: &VersionComparison<'a>, subject: ComparedItem<'a>, sought: Sought) -> Self {
        let &VersionComparison { versions, paths, deadline, .. } = comparison;
        let worlds_left = deadline.options.limits.worlds.unwrap_or(DEFAULT_WORLDS);
        Self { versions, paths, deadline, subject, sought, worlds_left, has_example: false }
    }

    /// Notes the differences that it finds, and returns the reason why it ended. `goal` is the condition for a breaking
    /// change. Each of the `hints` has values of fields with which Z3 has satisfied a condition for a difference.
    pub(super) fn run(mut self, goal: Option<&Expr>, hints: &[&[(String, Value)]], notes: &mut Notes) -> String {
        let exhausted = format!("no example was found in {} worlds", grouped(self.worlds_left as u64));
        let constants = constants(self.versions);
        let old_starts = bound_starts(self.versions.old);
        let new_starts = bound_starts(self.versions.new);
        let first_instant = self.versions.old.clock_start.min(self.versions.new.clock_start);

        let mut random = Rng::with_seed(0);
        let mut walks: u32 = 0;
        while self.may_go_on() {
            walks += 1;
            let is_led_by_new = walks > OLD_WALKS && random.u8(..WALKS_PER_NEW_WALK) == 0;
            let (leader, starts) = if is_led_by_new { (Leader::New, &new_starts) } else { (Leader::Old, &old_starts) };
            let BoundStart { bound, worlds } = &starts[random.usize(..starts.len())];
            let bound = half_the_time(*bound, &mut random);
            let hint = half_the_time(random.choice(hints), &mut random).copied().unwrap_or_default();
            let first = worlds[random.usize(..worlds.len())].clone();

            let run = LeaderRun::new(self.versions, leader, first, first_instant);
            let mut habits = Habits::new(random.fork(), run.system(), &constants, hint, length_of_walk(walks));
            self.worlds_left -= 1;
            self.walk(run, bound, &mut habits, notes);

            if walks == FIRST_WALKS && self.worlds_left > 0 {
                self.try_known_paths(goal, notes);
            }
        }
        self.deadline.stop().map_or(exhausted, |stop| stop.reason().to_owned())
    }

    fn may_go_on(&self) -> bool {
        self.worlds_left > 0 && self.deadline.stop().is_none()
    }

    /// Extends a run, and tries the subject in each of its worlds. `habits` makes the random choices of this walk.
    fn walk<'h>(&mut self, run: LeaderRun<'a>, bound: Option<&Bound>, habits: &mut Habits<'h>, notes: &mut Notes)
    where
        'a: 'h,
    {
        let leader = run.leader;
        let system = run.system();
        let Some(mut playback) = Playback::new(run) else { return };
        // With a clock, about every second step has a new instant, which the declared integers may shift.
        let time_offsets =
            if self.versions.read_clock() { Some(habits.constants.values(system, &Type::Int)) } else { None };

        let mut last_effect = CommandEffect::None;
        for _ in 0..habits.length {
            if let Some(offsets) = half_the_time(time_offsets.as_ref(), &mut habits.random) {
                playback.set_time(next_instant(self.versions, playback.worlds(), offsets, &mut habits.random));
            }

            let previous =
                if last_effect == CommandEffect::ChangedRows { playback.run().commands.last() } else { None };
            let next = habits.command(system, bound, previous, leader.world(playback.worlds()));
            if let Some(input) = self.draw_subject_input(leader, bound, next.as_ref(), playback.worlds(), habits) {
                self.try_subject(&playback, &input, notes);
            }

            if !self.may_go_on() {
                return;
            }
            self.worlds_left -= 1;

            let Some((id, input)) = next else { return };
            last_effect = playback.execute(id, input);
            if last_effect == CommandEffect::EndedRun {
                return;
            }
        }
    }

    /// Draws the input with which to try the subject before the leader's `next` command; `None` to skip this world.
    /// A view gets an empty input.
    fn draw_subject_input<'h>(
        &self,
        leader: Leader,
        bound: Option<&Bound>,
        next: Option<&(CommandId, Input)>,
        worlds: &Worlds,
        habits: &mut Habits<'h>,
    ) -> Option<Input>
    where
        'a: 'h,
    {
        let is_old = leader == Leader::Old;
        match (self.subject, next) {
            // The next command is the subject itself, and its input is already one of the old declaration.
            (ComparedItem::Command(id, _), Some((drawn, input))) if is_old && id == *drawn => Some(input.clone()),
            (ComparedItem::Command(id, _), _) => {
                let old_bound = if is_old { bound } else { None };
                Some(habits.probe(self.versions.old, old_bound, id, &worlds.old))
            }
            // Reading a view takes time for each row, so in a large world it is read less often.
            (ComparedItem::View(..), _) => {
                let is_read = habits.random.usize(..=worlds.old.all_rows().count()) < ROWS_PER_VIEW_READ;
                if is_read { Some(Input(Vec::new())) } else { None }
            }
        }
    }

    /// Follows the paths that checks find, from up to three sources, until one source has given an example. `goal` is
    /// the condition for a breaking change.
    fn try_known_paths(&mut self, goal: Option<&Expr>, notes: &mut Notes) {
        let [of_old, of_new] = self.paths;
        if !self.has_example {
            for path in of_old.to_outcomes(&self.deadline.remaining()) {
                self.follow(Leader::Old, path, notes);
            }
        }
        if self.sought == Sought::BreakingChange
            && !self.has_example
            && let (ComparedItem::Command(id, _), Some(goal)) = (self.subject, goal)
        {
            for path in of_old.to_condition(id, goal, &self.deadline.remaining()) {
                self.follow(Leader::Old, &path, notes);
            }
        }
        if !self.has_example {
            for path in of_new.to_outcomes(&self.deadline.remaining()) {
                self.follow(Leader::New, path, notes);
            }
        }
    }

    /// Tries a command wherever a path has it, or a view after each change.
    fn follow(&mut self, leader: Leader, path: &TimedRun, notes: &mut Notes) {
        let system = leader.system(self.versions);
        // Known paths start in the first bound, or without rows if there is none.
        let start = bound_starts(system).swap_remove(0);
        let Some(first) = start.worlds.into_iter().nth(path.first) else { return };
        let Some(mut playback) = Playback::new(LeaderRun::new(self.versions, leader, first, system.clock_start)) else {
            return;
        };

        // The commands of outside systems have the last ids. Only their messages reach the service.
        for command in path.commands.iter().filter(|it| it.id.0 < system.commands.len()) {
            playback.set_time(command.at);
            if let Some(input) = self.subject_input(leader, command) {
                self.try_subject(&playback, &input, notes);
            }

            match playback.execute(command.id, command.input.clone()) {
                CommandEffect::EndedRun => return,
                CommandEffect::ChangedRows if matches!(self.subject, ComparedItem::View(..)) => {
                    self.try_subject(&playback, &Input(Vec::new()), notes);
                }
                CommandEffect::ChangedRows | CommandEffect::None => {}
            }
        }
    }

    /// The input of a command of the leader as one of the old declaration, if that command is the subject.
    fn subject_input(&self, leader: Leader, command: &TimedCommand) -> Option<Input> {
        let ComparedItem::Command(old_id, new_id) = self.subject else { return None };
        match leader {
            Leader::Old if command.id == old_id => Some(command.input.clone()),
            Leader::New if command.id == new_id => {
                convert_input((self.versions.new, new_id), &command.input, (self.versions.old, old_id))
            }
            Leader::Old | Leader::New => None,
        }
    }

    /// Compares the results of the subject at the end of a run, and notes a difference that is new.
    fn try_subject(&mut self, playback: &Playback<'_>, input: &Input, notes: &mut Notes) {
        let Some(seen) = self.subject.observe(self.versions, playback.worlds(), input) else { return };
        if notes.changes.iter().any(|change| change.what == seen.what) {
            return;
        }

        if seen.breaking || self.sought == Sought::CompatibleChange {
            self.has_example = true;
            self.worlds_left = self.worlds_left.min(FURTHER_WORLDS);
        }
        let witness = DifferenceWitness { run: playback.run().clone(), seen };
        witness.shortened(self.subject, input, self.deadline).add_to(notes);
    }
}

/// The number of steps of a walk, by its number from 1. Every second walk has 8 steps, every fourth 16, and so on up to
/// 2,048. So each length gets about the same share of the worlds.
fn length_of_walk(number: u32) -> u32 {
    8 << number.trailing_zeros().min(8)
}

/// Worlds in which a walk can begin.
struct BoundStart<'a> {
    /// The bound that declares them; `None` for the world without rows, in which every store begins.
    bound: Option<&'a Bound>,
    worlds: Vec<World>,
}

/// The first worlds of each bound, and then the world without rows.
fn bound_starts(system: &System) -> Vec<BoundStart<'_>> {
    let declared = system
        .bounds
        .iter()
        .map(|bound| BoundStart { bound: Some(bound), worlds: interpret::first_worlds(system, bound) });
    declared.chain([BoundStart { bound: None, worlds: vec![World::empty(system)] }]).collect()
}
