//! The style of a random run: the odds that are drawn before its first command, as in swarm testing.
//!
//! For example, a limit of 20 seats shows only in a run that has many bookings and hardly cancels any. With the same
//! odds in every run, that would almost never happen.

use super::odds::Odds;
use crate::entity_reads::related_groups;
use crate::support::random::Rng;
use selvedge_spec::ir::{Command, CommandId, EntityId, System};
use std::collections::BTreeSet;

/// The choices of a style for the number of keys of an entity.
const KEYS: [usize; 6] = [1, 1, 2, 2, 3, 9];

/// The number of keys of the one entity that has many rows in some runs.
const CROWD: usize = 40;

/// The choices for the largest small number of an input.
pub(super) const SCALES: [i128; 6] = [1, 3, 3, 7, 12, 100];

/// The choices for the relative frequency of a command.
const WEIGHTS: [usize; 8] = [0, 1, 1, 2, 2, 2, 4, 8];

/// The same for a command that creates nothing, in a run that is to have many rows.
const RARE_WEIGHTS: &[usize] = &[0, 1];

/// The choices for the number of strings.
const WORDS: [usize; 4] = [1, 2, 3, 6];

/// The choices for the number of steps, of 16, before which time passes.
const WAITS: [u8; 4] = [0, 1, 2, 5];

/// The choices for the number of commands, of 16, that deliver a message if one waits.
const DELIVERIES: [u8; 4] = [1, 3, 6, 12];

#[derive(Clone)]
pub(super) struct ScaledCommand {
    pub(super) id: CommandId,
    /// The largest small number of each input.
    pub(super) scales: Vec<i128>,
}

impl ScaledCommand {
    fn draw(system: &System, id: CommandId, random: &mut Rng) -> Self {
        Self { id, scales: system.command(id).inputs.iter().map(|_| random.one_of(&SCALES)).collect() }
    }
}

pub(super) struct RunStyle {
    /// For each entity, the number of keys.
    pub(super) keys: Vec<usize>,
    /// Each command as often as its weight says.
    pub(super) commands: Vec<ScaledCommand>,
    /// The number of strings other than the constants.
    pub(super) words: usize,
    /// True if numbers can be large.
    pub(super) is_wide: bool,
    /// The share of steps before which time passes, in sixteenths; `None` without time.
    pub(super) waits: Option<u8>,
    /// The share of commands that are deliveries, in sixteenths; `None` without messages.
    pub(super) deliveries: Option<u8>,
    /// The groups of related entities, if a run has to keep to one of them to get far.
    pub(super) groups: Vec<BTreeSet<EntityId>>,
}

impl RunStyle {
    /// Creates a style that has no commands until it is changed.
    pub(super) fn new(system: &System) -> Self {
        let has_messages = system.commands.iter().any(|command| command.from.is_some());
        let waits = if system.uses_time() { Some(0) } else { None };
        let deliveries = if has_messages { Some(0) } else { None };
        let groups = if system.uses_time() || has_messages { related_groups(system) } else { Vec::new() };
        Self { keys: Vec::new(), commands: Vec::new(), words: 1, is_wide: false, waits, deliveries, groups }
    }

    /// Draws the style of the next run.
    pub(super) fn change(&mut self, system: &System, random: &mut Rng) {
        self.keys = system.entities.iter().map(|_| random.one_of(&KEYS)).collect();
        // Limits on the rows that name one row show only if these are many, and stay.
        let is_crowded = random.one_in(4) && !self.keys.is_empty();
        if is_crowded {
            self.keys.fill(1);
            self.keys[random.usize(..system.entities.len())] = CROWD;
        }

        self.words = random.one_of(&WORDS);
        self.is_wide = random.one_in(3);
        self.waits = self.waits.map(|_| random.one_of(&WAITS));
        self.deliveries = self.deliveries.map(|_| random.one_of(&DELIVERIES));

        // A rule can still be about several groups, so some runs have all.
        let keeps_to_group = self.groups.len() > 1 && !random.one_in(8);
        let group = if keeps_to_group { random.choice(&self.groups).cloned() } else { None };

        self.commands.clear();
        for (index, command) in system.commands.iter().enumerate() {
            if command.from.is_some() || group.as_ref().is_some_and(|group| !group.contains(&command.entity)) {
                continue;
            }
            let scaled = ScaledCommand::draw(system, CommandId(index), random);
            let weight = if creates_row(command) {
                random.one_of(&WEIGHTS).max(1)
            } else if is_crowded {
                random.one_of(RARE_WEIGHTS)
            } else {
                random.one_of(&WEIGHTS)
            };
            self.commands.extend(std::iter::repeat_n(scaled, weight));
        }
    }

    /// Changes to a style with a few keys, in which clients and timers send only these commands.
    pub(super) fn change_to_only(
        &mut self,
        system: &System,
        commands: impl Iterator<Item = CommandId>,
        random: &mut Rng,
    ) {
        self.change(system, random);
        self.keys.iter_mut().for_each(|keys| *keys = (*keys).clamp(2, 4));

        self.commands.clear();
        for id in commands.filter(|id| system.command(*id).from.is_none()) {
            self.commands.push(ScaledCommand::draw(system, id, random));
        }
    }
}

fn creates_row(command: &Command) -> bool {
    let mut changes = command.outcomes.iter().flat_map(|outcome| outcome.changes(command.entity));
    changes.any(|change| change.effect.creates())
}
