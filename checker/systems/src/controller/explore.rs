//! Breadth-first search over every interleaving of the controller's commands with those of other actors and with
//! faults.
//!
//! In a *round*, the controller lists the rows, makes a plan for the desired (`wanted`) state, and issues its commands.
//! An *act* is one edge of the search, a [`LoopStep`]. A *part* is a group of desired states that is explored by
//! itself. Commands, plans and memories are interned, so a world holds only numbers.
//!
//! For example, `List` begins a round, and sets the world's `position` to the first command of the plan. `Issues`
//! executes that command, or `Fails` loses it. Between any two acts, another actor's command `Happens`, or the user
//! `Wants` another state. After the last command, `position` is `None` again, and the controller is between rounds.
//! A *stale* listing is that of the previous round, and a *claim* is a rule that one loop adds to the built-in ones.

use super::convergence::Convergences;
use super::judge::RuleSet;
use super::plans::Plans;
use super::resources::Resources;
use super::rows::Rows;
use super::rules::{Moment, Rule, rules};
use super::schedule::ScheduleResults;
use super::world::{ABSENT, Codes, EMPTY_MEMORY, IdleState, LoopStep, MAX_ROWS, World};
use super::{CommandOf, Controller, Loop};
use crate::check::Options;
use selvedge_engine::limits::Stop;
use selvedge_engine::support::fast_map::Map;
use selvedge_spec::ir::{Outcome, System};
use std::sync::Arc;
use std::time::Instant;

/// A command of another actor.
#[derive(Clone, Copy, Debug)]
pub(super) struct OtherActorCommand {
    pub(super) command: u16,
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
    pub(super) system: Arc<System>,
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
    keeps_listing: bool,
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

    /// Returns the number of a command that the controller issues.
    pub(super) fn own(&self, rows: &mut Rows<C::Store>, command: &CommandOf<C>) -> Result<u16, String> {
        let number = rows.name(command)?;
        match rows.actor(number) {
            Some(actor) if actor == self.agent => Ok(number),
            actor => Err(format!(
                "the controller issues {command:?}, which {} issues and not `{}`",
                actor.map_or("anybody".to_owned(), |actor| format!("`{actor}`")),
                self.agent
            )),
        }
    }
}

impl<'a, C: Controller> Explorer<'a, C> {
    /// # Errors
    /// If an actor or a command does not fit the declaration.
    pub(super) fn new(config: &'a Loop<C>, system: &Arc<System>) -> Result<Self, String> {
        for actor in config.carries_on.iter().chain([&config.agent]) {
            if !system.actors.iter().any(|declared| declared.name.text == **actor) {
                return Err(format!("the declaration has no actor `{actor}`"));
            }
        }

        // `Rows` executes a command on its own row alone.
        if let Some(command) = system.commands.iter().find(|it| it.outcomes.iter().any(Outcome::relates_rows)) {
            return Err(format!(
                "`{}` reads or changes a row that it does not address, and the check of a loop needs independent rows",
                command.name
            ));
        }

        let mut rows = Rows::new(Arc::clone(system));
        let mut others = Vec::new();
        for command in &config.others {
            let number = rows.name(command)?;
            let actor = rows.actor(number);
            if actor == Some(config.agent) {
                return Err(format!("{command:?} is the controller's, and happens only where it decides so"));
            }
            let carries_on = actor.is_some_and(|actor| config.carries_on.contains(&actor));
            others.push(OtherActorCommand { command: number, carries_on });
        }

        match config.wanted.len() {
            0 => return Err("nothing may be wanted".to_owned()),
            1..=256 => {}
            count => return Err(format!("{count} states may be wanted, and 256 is the most")),
        }
        if config.parts.as_ref().is_some_and(|parts| config.wanted.len().checked_rem(parts.count.into()) != Some(0)) {
            return Err("the wanted states do not belong to the parts, equally many to each".to_owned());
        }

        let rules = rules(&config.permits, &config.claims, config.rounds);
        // A `RuleSet` has one bit of a word for each rule.
        if rules.len() > u64::BITS as usize {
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
        let limits = options.limits;
        let started = Instant::now();
        for first in self.first()? {
            self.enter(first, None);
        }

        let mut next = 0;
        while next < self.entries.len() {
            let number = u32::try_from(next).expect("fewer than 2^32 worlds");
            let Entry { world, depth, .. } = self.entries[next];
            self.judge(number, &world)?;
            next += 1;

            let reached = [
                (options.watch.is_interrupted(), Stop::Interrupted),
                (limits.depth.is_some_and(|most| depth >= most), Stop::Depth),
                (limits.worlds.is_some_and(|most| self.entries.len() >= most), Stop::Worlds),
                (limits.time.is_some_and(|most| started.elapsed() >= most), Stop::Time),
            ];
            if let Some((_, stop)) = reached.iter().find(|(reached, _)| *reached) {
                // The worlds in the queue are still judged. With `stop` set, the report cannot say that the check
                // holds.
                self.stop = self.stop.or(Some(*stop));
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

    /// The initial world of each part.
    pub(super) fn first(&mut self) -> Result<Vec<World>, String> {
        let mut rows: Codes = [ABSENT; MAX_ROWS];
        for command in &self.config.first {
            let number = self.rows.name(command)?;
            rows = self.rows.step(&rows, number)?.0;
        }
        let parts = (0..=u8::MAX)
            .step_by(self.wanted_per_part())
            .take(self.config.parts.as_ref().map_or(1, |parts| parts.count.into()));
        Ok(parts.map(|wanted| World { rows, wanted, ..World::default() }).collect())
    }

    /// Adds a world to the queue, unless it is known.
    fn enter(&mut self, world: World, reached_by: Option<(u32, LoopStep)>) {
        let next = u32::try_from(self.entries.len()).expect("fewer than 2^32 worlds");
        if *self.ids.entry(world).or_insert(next) == next {
            let depth = reached_by.map_or(0, |(parent, _)| self.entries[parent as usize].depth + 1);
            self.entries.push(Entry { world, reached_by, depth });
        }
    }

    /// The acts to try in a world.
    fn acts(&self, world: &World) -> Vec<LoopStep> {
        let happens = self.others.iter().map(|other| LoopStep::Happens(other.command));
        let wants = self.part_of(world.wanted).filter_map(|wanted| u8::try_from(wanted).ok()).map(LoopStep::Wants);
        let own: &[LoopStep] = match world.position {
            None if self.config.bound.stale => &[LoopStep::List, LoopStep::ListStale, LoopStep::Crash],
            None => &[LoopStep::List, LoopStep::Crash],
            Some(_) => &[LoopStep::Issues, LoopStep::Fails, LoopStep::Crash],
        };
        own.iter().copied().chain(wants).chain(happens).collect()
    }

    /// Executes an act. Returns `None` if it is impossible in this world or changes nothing. A possible listing always
    /// returns a world, even an unchanged one.
    pub(super) fn execute(&mut self, world: &World, act: LoopStep) -> Result<Option<World>, String> {
        let after = match act {
            LoopStep::Happens(command) => {
                let (rows, _) = self.rows.step(&world.rows, command)?;
                let carries_on = self.others.iter().any(|other| other.command == command && other.carries_on);
                let world = World { rows, ..*world };
                if carries_on { Some(world) } else { self.with_one_more_fault(world) }
            }
            LoopStep::Wants(wanted) => Some(World { wanted, ..*world }),
            LoopStep::List => {
                let listed = self.rows.listed(&world.rows);
                return self.begin_round(world, listed).map(Some);
            }
            LoopStep::ListStale => {
                let listed = self.rows.listed(&world.rows);
                match world.previous_listing.filter(|previous_listing| *previous_listing != listed) {
                    Some(previous_listing) => {
                        let after = self.begin_round(world, previous_listing)?;
                        let planned_on = after.position.filter(|_| self.keeps_listing).map(|_| previous_listing);
                        return Ok(Some(World { planned_on, ..after }));
                    }
                    None => None,
                }
            }
            LoopStep::Issues => match world.position {
                Some(position) => {
                    let (rows, accepted) = self.issue(&world.rows, self.plans.command(position))?;
                    Some(World { rows, ..*world }.at(self.plans.next(position, accepted)))
                }
                None => None,
            },
            LoopStep::Fails => {
                world.position.and_then(|position| self.with_one_more_fault(world.at(self.plans.next(position, false))))
            }
            LoopStep::Crash => {
                Some(World { memory: EMPTY_MEMORY, position: None, previous_listing: None, planned_on: None, ..*world })
            }
        };

        Ok(after.filter(|after| after != world))
    }

    /// Counts one more fault. Returns `None` if the bound allows no more.
    fn with_one_more_fault(&self, world: World) -> Option<World> {
        match self.config.bound.faults {
            None => Some(world),
            Some(most) if world.faults < most => Some(World { faults: world.faults + 1, ..world }),
            Some(_) => None,
        }
    }

    /// Begins a round with these listed rows.
    fn begin_round(&mut self, world: &World, planned_on: Codes) -> Result<World, String> {
        let decided = self.plans.decide(self.config, &mut self.rows, planned_on, world.wanted, world.memory)?;
        let previous_listing = self.config.bound.stale.then(|| self.rows.listed(&world.rows));
        Ok(World { memory: decided.memory, previous_listing, ..*world }.at(self.plans.first(decided.plan)))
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
