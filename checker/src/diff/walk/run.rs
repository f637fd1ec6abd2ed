//! Executes a run under one declaration, the *leader*, and keeps the same rows in the form of the other.

use crate::diff::Versions;
use crate::diff::convert::{convert_row, convert_value};
use crate::diff::observe::Worlds;
use crate::pairing::entity_in;
use selvedge_engine::__private::unbounded::TimedCommand;
use selvedge_spec::interpret::{self, Input, RowChange, Value, World};
use selvedge_spec::ir::{CommandId, EntityId, System};

#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Leader {
    Old,
    New,
}

impl Leader {
    pub(super) fn system(self, versions: Versions<'_>) -> &System {
        match self {
            Self::Old => versions.old,
            Self::New => versions.new,
        }
    }

    pub(super) fn world(self, worlds: &Worlds) -> &World {
        match self {
            Self::Old => &worlds.old,
            Self::New => &worlds.new,
        }
    }
}

#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum CommandEffect {
    None,
    ChangedRows,
    /// The command has no result, or the other declaration cannot read a row. The worlds are of no further use.
    EndedRun,
}

/// A run, with the ids of its leader.
#[derive(Clone)]
pub(super) struct LeaderRun<'a> {
    pub(super) versions: Versions<'a>,
    pub(super) leader: Leader,
    pub(super) first: World,
    /// The commands that changed a row.
    pub(super) commands: Vec<TimedCommand>,
    /// The instant at its end.
    pub(super) now: i64,
}

impl<'a> LeaderRun<'a> {
    pub(super) fn new(versions: Versions<'a>, leader: Leader, first: World, now: i64) -> Self {
        Self { versions, leader, first, commands: Vec::new(), now }
    }

    pub(super) fn system(&self) -> &'a System {
        self.leader.system(self.versions)
    }

    /// Returns the worlds at the end of the run; `None` if it cannot be executed to its end.
    pub(super) fn replay(&self) -> Option<Worlds> {
        let Versions { old, new } = self.versions;
        let mut worlds = Worlds { old: World::empty(old), new: World::empty(new), now: self.now };
        for (entity, row) in self.first.all_rows() {
            self.change_both(&mut worlds, entity, &row.key, &RowChange::Created(row.clone()))?;
        }

        for command in &self.commands {
            worlds.now = command.at;
            if self.execute_in(&mut worlds, command.id, &command.input) == CommandEffect::EndedRun {
                return None;
            }
        }
        Some(Worlds { now: self.now, ..worlds })
    }

    fn execute_in(&self, worlds: &mut Worlds, id: CommandId, input: &Input) -> CommandEffect {
        let Ok(step) = interpret::step_at(self.system(), self.leader.world(worlds), id, input, worlds.now) else {
            return CommandEffect::EndedRun;
        };

        let addressed = (step.entity, &step.key, &step.change);
        let others = step.others.iter().map(|other| (other.entity, &other.key, &other.change));
        let mut effect = CommandEffect::None;
        for (entity, key, change) in std::iter::once(addressed).chain(others) {
            if *change == RowChange::Unchanged {
                continue;
            }
            if self.change_both(worlds, entity, key, change).is_none() {
                return CommandEffect::EndedRun;
            }
            effect = CommandEffect::ChangedRows;
        }
        effect
    }

    /// Makes a change of the leader in both worlds. `None` if the other declaration cannot read the row.
    fn change_both(&self, worlds: &mut Worlds, entity: EntityId, key: &Value, change: &RowChange) -> Option<()> {
        let leader = self.system();
        let source = leader.entity(entity);
        for (version, world) in [(Leader::Old, &mut worlds.old), (Leader::New, &mut worlds.new)] {
            let system = version.system(self.versions);
            let Some(id) = entity_in(system, source) else { continue };
            let target = system.entity(id);
            match change {
                RowChange::Created(row) | RowChange::Replaced(row) if version == self.leader => {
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

/// A run that is being extended, with the worlds at its end.
pub(super) struct Playback<'a> {
    run: LeaderRun<'a>,
    worlds: Worlds,
}

impl<'a> Playback<'a> {
    /// `None` if the run cannot be executed to its end.
    pub(super) fn new(run: LeaderRun<'a>) -> Option<Self> {
        let worlds = run.replay()?;
        Some(Self { run, worlds })
    }

    pub(super) fn run(&self) -> &LeaderRun<'a> {
        &self.run
    }

    pub(super) fn worlds(&self) -> &Worlds {
        &self.worlds
    }

    pub(super) fn set_time(&mut self, now: i64) {
        self.run.now = now;
        self.worlds.now = now;
    }

    /// Executes a command of the leader. It joins the run if it changes a row.
    pub(super) fn execute(&mut self, id: CommandId, input: Input) -> CommandEffect {
        let effect = self.run.execute_in(&mut self.worlds, id, &input);
        if effect == CommandEffect::ChangedRows {
            self.run.commands.push(TimedCommand { at: self.run.now, id, input });
        }
        effect
    }
}
