//! Searches for a run after which the declarations differ, by random walks and along [known paths](super::paths).
//!
//! One declaration, the *leader*, executes the commands of a walk from one of its first worlds. Each world is converted
//! for the other declaration, and the subject is tried in both. A breadth-first search would need a bound, and a bound
//! that suits the rules is often too small for a changed limit. The seed is fixed, so the output repeats.
//!
//! The *subject* is the compared command or view. Suppose that `Book` now rejects the third booking of a customer. A walk
//! executes some dozen commands, and tries `Book` before each. Once the replies differ, commands are removed from the run
//! as long as they still do, which leaves little more than two bookings.

use super::clock::{instant_json, next_instant};
use super::draw::{Habits, constants, half_the_time};
use super::notes::Notes;
use super::observe::{
    ComparedItem, ObservedResult, Worlds, changed_rows, convert_input, convert_row, convert_value, entity_named,
    rows_json,
};
use super::{DiffDeadline, KnownPaths, VersionComparison, Versions};
use fastrand::Rng;
use selvedge_engine::support::numbers::grouped;
use selvedge_engine::unbounded::internal::{TimedCommand, TimedRun};
use selvedge_spec::interpret::{self, Input, RowChange, Value, World, wire};
use selvedge_spec::ir::{Bound, CommandId, EntityId, Expr, System, Type};

/// The number of worlds in which a search tries its subject, unless the options say otherwise.
const DEFAULT_WORLDS: usize = 100_000;

/// The number of worlds that a search visits after its first example, to find those of other states and outcomes.
const FURTHER_WORLDS: usize = 1_000;

/// The number of walks after which the known paths are tried. Most examples are found before that.
const FIRST_WALKS: u32 = 64;

/// The number of first walks that the old declaration leads. Its paths are the more convincing examples.
const OLD_WALKS: u32 = 32;

/// The number of steps that may be spent on shortening one example.
const SHORTENING_STEPS: usize = 50_000;

/// A run of the leader.
#[derive(Clone)]
struct LeaderRun<'a> {
    leader: &'a System,
    first: World,
    /// The commands that changed a row.
    commands: Vec<TimedCommand>,
    /// The instant at which the subject is tried.
    now: i64,
}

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
        let leaders = [self.versions.old, self.versions.new].map(|system| (system, bound_starts(system)));
        let mut random = Rng::with_seed(0);
        let mut walks: u32 = 0;
        while self.worlds_left > 0 && self.deadline.stop().is_none() {
            walks += 1;
            // Every second walk has 8 steps, every fourth 16, and so on up to 2,048. So each length gets about the same
            // share of the worlds.
            let length = 8 << walks.trailing_zeros().min(8);
            let is_led_by_new = walks > OLD_WALKS && random.u8(..3) == 0;
            let (leader, starts) = &leaders[usize::from(is_led_by_new)];
            let BoundStart { bound, worlds } = &starts[random.usize(..starts.len())];
            let bound = half_the_time(*bound, &mut random);
            let hint = half_the_time(random.choice(hints), &mut random).copied().unwrap_or_default();
            let first = worlds[random.usize(..worlds.len())].clone();

            let run = LeaderRun {
                leader,
                first,
                commands: Vec::new(),
                now: self.versions.old.clock_start.min(self.versions.new.clock_start),
            };
            self.worlds_left -= 1;
            self.walk(run, bound, &mut Habits::new(random.fork(), leader, &constants, hint, length), notes);
            if walks == FIRST_WALKS && self.worlds_left > 0 {
                self.try_known_paths(goal, notes);
            }
        }
        self.deadline.stop().map_or(exhausted, |stop| stop.reason().to_owned())
    }

    /// Extends a run, and tries the subject in each of its worlds. `habits` makes the random choices of this walk.
    /// `None` if the run ends early.
    fn walk<'h>(
        &mut self,
        mut run: LeaderRun<'a>,
        bound: Option<&Bound>,
        habits: &mut Habits<'h>,
        notes: &mut Notes,
    ) -> Option<()>
    where
        'a: 'h,
    {
        let leader = run.leader;
        let is_old = self.is_old(leader);
        let mut worlds = self.replay(&run)?;
        let mut has_changed = false;
        let numbers = if self.versions.read_clock() { Some(habits.constants.values(leader, &Type::Int)) } else { None };
        for _ in 0..habits.length {
            if let Some(numbers) = half_the_time(numbers.as_ref(), &mut habits.random) {
                run.now = next_instant(self.versions, &worlds, numbers, &mut habits.random);
                worlds.now = run.now;
            }

            let last = if has_changed { run.commands.last() } else { None };
            let next = habits.command(leader, bound, last, if is_old { &worlds.old } else { &worlds.new });
            if let Some(input) = self.draw_subject_input(leader, bound, next.as_ref(), &worlds, habits) {
                self.try_subject(&run, &worlds, &input, notes);
            }

            if self.worlds_left == 0 || self.deadline.stop().is_some() {
                return None;
            }
            self.worlds_left -= 1;

            let (id, input) = next?;
            has_changed = self.advance(leader, &mut worlds, id, &input)?;
            if has_changed {
                run.commands.push(TimedCommand { at: run.now, id, input });
            }
        }
        Some(())
    }

    /// Draws the input with which to try the subject before the leader's `next` command; `None` to skip this world.
    /// A view gets an empty input.
    fn draw_subject_input<'h>(
        &self,
        leader: &System,
        bound: Option<&Bound>,
        next: Option<&(CommandId, Input)>,
        worlds: &Worlds,
        habits: &mut Habits<'h>,
    ) -> Option<Input>
    where
        'a: 'h,
    {
        let is_old = self.is_old(leader);
        match (self.subject, next) {
            (ComparedItem::Command(id, _), Some((drawn, input))) if is_old && id == *drawn => Some(input.clone()),
            (ComparedItem::Command(id, _), _) => {
                let old_bound = if is_old { bound } else { None };
                Some(habits.probe(self.versions.old, old_bound, id, &worlds.old))
            }
            // Reading a view takes time for each row, so in a large world it is read less often.
            (ComparedItem::View(..), _) => {
                let is_read = habits.random.usize(..=worlds.old.all_rows().count()) < 8;
                if is_read { Some(Input(Vec::new())) } else { None }
            }
        }
    }

    /// Follows the paths that checks find, from up to three sources, until one source has given an example. `goal` is
    /// the condition for a breaking change.
    fn try_known_paths(&mut self, goal: Option<&Expr>, notes: &mut Notes) {
        let Versions { old, new } = self.versions;
        let [of_old, of_new] = self.paths;
        if !self.has_example {
            for path in of_old.to_outcomes(&self.deadline.remaining()) {
                self.follow(old, path, notes);
            }
        }
        if self.sought == Sought::BreakingChange
            && !self.has_example
            && let (ComparedItem::Command(id, _), Some(goal)) = (self.subject, goal)
        {
            for path in of_old.to_condition(id, goal, &self.deadline.remaining()) {
                self.follow(old, &path, notes);
            }
        }
        if !self.has_example {
            for path in of_new.to_outcomes(&self.deadline.remaining()) {
                self.follow(new, path, notes);
            }
        }
    }

    /// Tries a command wherever a path has it, or a view after each change. `None` if the path ends early.
    fn follow(&mut self, leader: &'a System, path: &TimedRun, notes: &mut Notes) -> Option<()> {
        let Versions { old, new } = self.versions;
        // Known paths start in the first bound, or without rows if there is none.
        let start = bound_starts(leader).swap_remove(0);
        let first = start.worlds.into_iter().nth(path.first)?;
        let mut run = LeaderRun { leader, first, commands: Vec::new(), now: leader.clock_start };
        let mut worlds = self.replay(&run)?;

        // The commands of outside systems have the last ids. Only their messages reach the service.
        for TimedCommand { at, id, input } in path.commands.iter().filter(|it| it.id.0 < leader.commands.len()) {
            run.now = *at;
            worlds.now = *at;
            let probe = match self.subject {
                ComparedItem::Command(before, _) if self.is_old(leader) && *id == before => Some(input.clone()),
                ComparedItem::Command(before, after) if !self.is_old(leader) && *id == after => {
                    convert_input((new, after), input, (old, before))
                }
                _ => None,
            };
            if let Some(probe) = probe {
                self.try_subject(&run, &worlds, &probe, notes);
            }

            if self.advance(leader, &mut worlds, *id, input)? {
                run.commands.push(TimedCommand { at: *at, id: *id, input: input.clone() });
                if let ComparedItem::View(..) = self.subject {
                    self.try_subject(&run, &worlds, &Input(Vec::new()), notes);
                }
            }
        }
        Some(())
    }

    /// Compares the results of the subject at the end of a run, and notes a difference that is new.
    fn try_subject(&mut self, run: &LeaderRun<'_>, worlds: &Worlds, input: &Input, notes: &mut Notes) {
        let Some(mut seen) = self.subject.observe(self.versions, worlds, input) else { return };
        if notes.changes.iter().any(|change| change.what == seen.what) {
            return;
        }

        if seen.breaking || self.sought == Sought::CompatibleChange {
            self.has_example = true;
            self.worlds_left = self.worlds_left.min(FURTHER_WORLDS);
        }
        let shortened = self.shorten(run.clone(), input, &mut seen);
        self.note(&shortened, seen, notes);
    }

    fn is_old(&self, system: &System) -> bool {
        std::ptr::eq(system, self.versions.old)
    }

    /// Removes commands from a run as long as the difference stays (delta debugging). `seen` is updated to match.
    fn shorten<'r>(&self, mut run: LeaderRun<'r>, input: &Input, seen: &mut ObservedResult) -> LeaderRun<'r> {
        // A pass tries to remove one stretch of `width` commands after another. If none can go, the width is halved.
        let mut spent = 0;
        let mut width = run.commands.len();
        while width > 0 {
            let length = run.commands.len();
            let mut end = length;
            while end > 0 && spent < SHORTENING_STEPS && self.deadline.stop().is_none() {
                let start = end.saturating_sub(width);
                let mut shorter = run.clone();
                shorter.commands.drain(start..end);
                spent += shorter.commands.len();
                let again =
                    self.replay(&shorter).and_then(|worlds| self.subject.observe(self.versions, &worlds, input));
                if let Some(again) = again.filter(|again| again.what == seen.what) {
                    run = shorter;
                    *seen = again;
                }
                end = start;
            }
            if run.commands.len() == length {
                width /= 2;
            }
        }

        run
    }

    /// Notes a difference. Its `witness`, the example in JSON that the user sees, gains the run that leads to it.
    fn note(&self, run: &LeaderRun<'_>, mut seen: ObservedResult, notes: &mut Notes) {
        // The witness has the addressed row already, so the rows are listed only if there are others.
        if let Some(Worlds { old, .. }) = self.replay(run)
            && old.all_rows().count() > usize::from(!seen.witness["row"].is_null())
        {
            seen.witness["rows"] = rows_json(self.versions.old, &old);
        }
        let path = run.commands.iter().map(|command| wire::encode_command(run.leader, command.id, &command.input));
        seen.witness["path"] = path.collect();
        if self.versions.read_clock() {
            seen.witness["path_at"] = run.commands.iter().map(|command| instant_json(command.at)).collect();
            seen.witness["at"] = instant_json(run.now);
        }
        if run.first.all_rows().next().is_some() {
            seen.witness["first_rows"] = rows_json(run.leader, &run.first);
        }
        if !self.is_old(run.leader) {
            seen.witness["path_in"] = "new".into();
        }

        notes.add(seen.breaking, seen.what, Some(seen.witness.to_string()));
    }

    /// Returns the worlds at the end of a run; `None` if the other declaration cannot read a row.
    fn replay(&self, run: &LeaderRun<'_>) -> Option<Worlds> {
        let mut worlds =
            Worlds { old: World::empty(self.versions.old), new: World::empty(self.versions.new), now: run.now };
        for (entity, row) in run.first.all_rows() {
            self.change(run.leader, &mut worlds, (entity, &row.key, &RowChange::Created(row.clone())))?;
        }
        for command in &run.commands {
            worlds.now = command.at;
            self.advance(run.leader, &mut worlds, command.id, &command.input)?;
        }
        Some(Worlds { now: run.now, ..worlds })
    }

    /// Executes a command of the leader. Returns true if it changed a row, and `None` if the run cannot go on.
    fn advance(&self, leader: &System, worlds: &mut Worlds, id: CommandId, input: &Input) -> Option<bool> {
        let world = if self.is_old(leader) { &worlds.old } else { &worlds.new };
        let step = interpret::step_at(leader, world, id, input, worlds.now).ok()?;
        let mut has_changed = false;
        for change in changed_rows(&step) {
            self.change(leader, worlds, change)?;
            has_changed = true;
        }
        Some(has_changed)
    }

    /// Makes a change of the leader in both worlds.
    fn change(&self, leader: &System, worlds: &mut Worlds, change: (EntityId, &Value, &RowChange)) -> Option<()> {
        let (entity, key, change) = change;
        let source = leader.entity(entity);
        for (system, world) in [(self.versions.old, &mut worlds.old), (self.versions.new, &mut worlds.new)] {
            let Some(id) = entity_named(system, source.name.as_str()) else { continue };
            let target = system.entity(id);
            match change {
                RowChange::Created(row) | RowChange::Replaced(row) if std::ptr::eq(system, leader) => {
                    world.put(id, row.clone());
                }
                RowChange::Created(row) | RowChange::Replaced(row) => {
                    world.put(id, convert_row((leader, source), row, (system, target))?);
                }
                RowChange::Deleted => {
                    world.remove(id, &convert_value((leader, &source.key), key, (system, &target.key))?);
                }
                RowChange::Unchanged => {}
            }
        }
        Some(())
    }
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
