//! Breadth-first search over every interleaving of the controller's commands with those of other actors and with
//! faults.
//!
//! In a *round*, the controller lists the rows, makes a plan for the desired (`wanted`) state, and issues its commands.
//! An *act* is one edge of the search, a [`LoopStep`]. A *part* is a group of desired states that is explored by
//! itself. Commands, plans and memories are interned, so a world holds only numbers.
//!
//! A *stale* listing is that of the previous round, and a *claim* is a rule that one loop adds to the built-in ones. The
//! module `acts` has the edges, and `judge` evaluates the rules.

use super::convergence::Convergences;
use super::judge::RuleSet;
use super::plans::Plans;
use super::resources::Resources;
use super::rows::Rows;
use super::rules::{Moment, Rule, rules};
use super::schedule::ScheduleResults;
use super::world::{ABSENT, Codes, CommandNumber, IdleState, LoopStep, MAX_ROWS, World};
use super::{Controller, Loop};
use selvedge_engine::__private::limits::Stop;
use selvedge_engine::__private::support::fast_map::Map;
use selvedge_engine::Options;
use selvedge_spec::ir::LoweredSystem;
use std::sync::Arc;
use std::time::Instant;

/// A command of another actor.
#[derive(Clone, Copy, Debug)]
pub(super) struct OtherActorCommand {
    pub(super) command: CommandNumber,
    /// True if the command finishes work that was begun. Any other command is a fault.
    pub(super) carries_on: bool,
}

/// A world and the step by which it was first reached.
pub(super) struct Entry {
    pub(super) world: World,
    /// The index of the previous entry, and the act from there; `None` for an initial world.
    reached_by: Option<(u32, LoopStep)>,
    depth: u32,
}

/// The result of one rule so far.
#[derive(Clone, Debug, Default)]
pub(super) struct Tally {
    pub(super) exercised: u64,
    /// The first world that decides the rule, and the acts that demonstrate it from there.
    pub(super) decided: Option<(u32, Vec<LoopStep>)>,
}

/// The search of one loop.
pub(super) struct Explorer<'a, C: Controller> {
    pub(super) config: &'a Loop<C>,
    pub(super) system: Arc<LoweredSystem>,
    pub(super) rows: Rows<C::Store>,
    pub(super) plans: Plans<C>,
    pub(super) others: Vec<OtherActorCommand>,
    pub(super) resources: Resources,
    pub(super) convergences: Convergences,
    /// The rules that apply in each idle world that has been judged.
    pub(super) judged_idle: Map<IdleState, RuleSet>,
    pub(super) schedule_results: ScheduleResults,
    pub(super) rules: Vec<Rule>,
    /// One tally for each of `rules`, which `judge` updates.
    pub(super) tallies: Vec<Tally>,
    /// The worlds in the order of their discovery. The list is also the queue of the search.
    pub(super) entries: Vec<Entry>,
    pub(super) steps: u64,
    /// Worlds keep the stale listing on which a plan was based, because a claim reads it.
    pub(super) keeps_listing: bool,
    /// The maximum number of rounds that a world needed to reach the goal. `within_rounds` raises it.
    pub(super) most_rounds: u16,
    /// The first limit that `explore` has reached.
    pub(super) stop: Option<Stop>,
    ids: Map<World, u32>,
}

impl<C: Controller> Loop<C> {
    /// The desired state at an index, without its name.
    pub(super) fn desired_state(&self, index: u8) -> &C::Wanted {
        let (_name, state) = &self.wanted[usize::from(index)];
        state
    }
}

impl<'a, C: Controller> Explorer<'a, C> {
    /// # Errors
    /// If an actor or a command does not fit the declaration.
    pub(super) fn new(config: &'a Loop<C>, system: &Arc<LoweredSystem>) -> Result<Self, String> {
        config.validate_for(system)?;
        let mut rows = Rows::new(Arc::clone(system));
        let others = config.intern_other_commands(&mut rows)?;
        config.validate_desired_states()?;

        let rules = rules(&config.permits, &config.claims, config.rounds);
        if rules.len() > RuleSet::CAPACITY {
            return Err(format!("the loop has {} rules with the built-in ones, and 64 is the most", rules.len()));
        }

        let tallies = vec![Tally::default(); rules.len()];
        Ok(Self {
            config,
            system: Arc::clone(system),
            rows,
            plans: Plans::new(),
            others,
            resources: Resources::default(),
            convergences: Convergences::default(),
            judged_idle: Map::default(),
            schedule_results: ScheduleResults::default(),
            rules,
            tallies,
            entries: Vec::new(),
            steps: 0,
            keeps_listing: config.claims.iter().any(|claim| claim.moment == Moment::BeginsAsListed),
            most_rounds: 0,
            stop: None,
            ids: Map::default(),
        })
    }

    /// Expands every world within the limits.
    ///
    /// # Errors
    /// If the generated code, or the loop, does not fit the declaration.
    pub(super) fn explore(&mut self, options: &Options) -> Result<(), String> {
        let started = Instant::now();
        for initial in self.first()? {
            self.enter(initial, None);
        }

        let mut next = 0;
        while next < self.entries.len() {
            let number = u32::try_from(next).expect("fewer than 2^32 worlds");
            let Entry { world, depth, .. } = self.entries[next];
            self.judge(number, &world)?;
            next += 1;

            if let Some(stop) = self.reached_limit(options, started, depth) {
                // The worlds in the queue are still judged. With `stop` set, the report cannot say that the check
                // holds.
                self.stop = self.stop.or(Some(stop));
                continue;
            }

            for act in self.acts(&world) {
                if let Some(after) = self.execute(&world, act)? {
                    self.steps += 1;
                    self.enter(after, Some((number, act)));
                }
            }
        }

        Ok(())
    }

    /// Returns the limit that forbids expanding a world at this depth, if there is one.
    fn reached_limit(&self, options: &Options, started: Instant, depth: u32) -> Option<Stop> {
        let limits = options.limits;
        if options.watch.is_interrupted() {
            Some(Stop::Interrupted)
        } else if limits.depth.is_some_and(|most| depth >= most) {
            Some(Stop::Depth)
        } else if limits.worlds.is_some_and(|most| self.entries.len() >= most) {
            Some(Stop::Worlds)
        } else if limits.time.is_some_and(|most| started.elapsed() >= most) {
            Some(Stop::Time)
        } else {
            None
        }
    }

    /// The initial world of each part. All have the rows that the loop's `first` commands leave.
    pub(super) fn first(&mut self) -> Result<Vec<World>, String> {
        let mut rows: Codes = [ABSENT; MAX_ROWS];
        for command in &self.config.first {
            let number = self.rows.intern_command(command)?;
            rows = self.rows.after(&rows, number)?;
        }

        // The parts are consecutive and of one size: with six desired states in two parts, they begin at 0 and 3.
        let desired_indices = (0..=u8::MAX).take(self.config.wanted.len());
        let first_of_each_part = desired_indices.step_by(self.wanted_per_part());
        Ok(first_of_each_part.map(|wanted| World { rows, wanted, ..World::default() }).collect())
    }

    /// Adds a world to the queue, unless it is known.
    fn enter(&mut self, world: World, reached_by: Option<(u32, LoopStep)>) {
        let next = u32::try_from(self.entries.len()).expect("fewer than 2^32 worlds");
        let is_new = *self.ids.entry(world).or_insert(next) == next;
        if is_new {
            let depth = reached_by.map_or(0, |(parent, _)| self.entries[parent as usize].depth + 1);
            self.entries.push(Entry { world, reached_by, depth });
        }
    }

    /// The commands of other actors that finish work which was begun.
    pub(super) fn continuing_commands(&self) -> impl Iterator<Item = CommandNumber> {
        self.others.iter().filter(|other| other.carries_on).map(|other| other.command)
    }

    /// The initial world from which this one was reached, and the acts between them.
    pub(super) fn path(&self, world: u32) -> (World, Vec<LoopStep>) {
        let mut acts = Vec::new();
        let mut entry = &self.entries[world as usize];
        while let Some((parent, act)) = entry.reached_by {
            acts.push(act);
            entry = &self.entries[parent as usize];
        }
        acts.reverse();
        (entry.world, acts)
    }

    /// The length of the longest shortest path.
    pub(super) fn depth(&self) -> u32 {
        self.entries.last().map_or(0, |entry| entry.depth)
    }
}
