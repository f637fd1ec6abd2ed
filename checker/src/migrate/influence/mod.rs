//! The part of a system on which a rule depends (its cone of influence), and the test whether a migration changes it.
//!
//! ```text
//! the rule reads   Account.balance
//! Withdraw         writes balance, under a guard that reads limit
//! SetLimit         writes limit
//! Rename           writes name
//! ```
//!
//! The cone begins with `balance`, and [`Cone::close`] adds `limit`. The *slice* of a command is a text that describes
//! what it does to the cone. `Rename` has none, so the versions may differ in it. The migration leaves the cone as it is
//! if both versions have the same slices, and the step converts none of its columns.

#![deny(clippy::wildcard_enum_match_arm)]

mod changes;
mod describe;
mod reads;

pub(super) use changes::changed_commands;

use super::inputs::values;
use super::renumber::Renumber;
use super::union::Union;
use selvedge_spec::internal::PathRoots;
use selvedge_spec::ir::{
    Change, Command, CommandId, Effect, Emission, EntityId, Expr, Fairness, FieldId, Outcome, Rule, RuleBody, Slot,
};
use selvedge_sql_schema::DefaultValue;
use std::collections::BTreeSet;

/// One input of a command of the union.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(super) struct CommandInput {
    pub(super) command: usize,
    pub(super) position: usize,
}

/// The slices that the commands of each version have in a closed cone.
#[derive(Default)]
pub(super) struct VersionSlices {
    old: BTreeSet<String>,
    new: BTreeSet<String>,
}

/// The columns and inputs of the union on which something depends.
pub(super) struct Cone<'a> {
    union: &'a Union<'a>,
    /// The slot `Key` stands for the existence of a row.
    columns: BTreeSet<(EntityId, Slot)>,
    pub(super) inputs: BTreeSet<CommandInput>,
    /// The entities of which every step counts, even one that changes no column of the cone.
    watched: BTreeSet<EntityId>,
    /// The inputs of the command that is being described, in the order of reading. `slice` clears the list,
    /// `read_input` extends it, and `input_name` reads it.
    reading_order: Vec<usize>,
    /// True once `slice` has met a command with `from` that changes the cone. Messages hold each other back, so all of
    /// them count then.
    has_messages: bool,
    /// An option of `close`: the names of the commands that are not compared. The old command is proved to have every
    /// step of the new one, so it *stands in* for that.
    pub(super) stand_ins: BTreeSet<&'a str>,
    /// An option of `close`: slices leave out the instants at which timers are due.
    pub(super) ignores_deadlines: bool,
    /// True if something in the cone reads the clock, or has a `delay`. It is complete only after `close`.
    pub(super) is_timed: bool,
}

impl<'a> Cone<'a> {
    pub(super) fn new(union: &'a Union<'a>) -> Self {
        let (columns, inputs, watched, reading_order) = Default::default();
        Self {
            union,
            columns,
            inputs,
            watched,
            reading_order,
            has_messages: false,
            stand_ins: BTreeSet::new(),
            ignores_deadlines: false,
            is_timed: false,
        }
    }

    /// The columns that a condition about worlds reads itself.
    pub(super) fn of_condition(union: &'a Union<'a>, condition: &Expr) -> Self {
        let mut cone = Self::new(union);
        cone.read(condition, &PathRoots::new(None, None));
        cone
    }

    /// Returns true if this cone has each column of another.
    pub(super) fn covers(&self, other: &Cone<'_>) -> bool {
        other.columns.is_subset(&self.columns)
    }

    /// Adds what a rule of the new version reads.
    pub(super) fn add_rule(&mut self, rule: &Rule) {
        let world = PathRoots::new(None, None);
        match &rule.body {
            RuleBody::World(condition) => self.read(condition, &world),
            RuleBody::Step(step) => {
                self.add_states(step.entity);
                self.watched.insert(step.entity);
                self.read(&step.condition, &PathRoots::new(Some(step.entity), step.command));
            }
            RuleBody::Run(run) => {
                run.entity.inspect(|entity| self.add_states(*entity));
                let scope = world.bind(run.entity);
                run.conditions().for_each(|condition| self.read(condition, &scope));
                for (command, _) in run.fair.iter().flat_map(Fairness::commands) {
                    self.add_writes_of_fair(command);
                }
            }
            RuleBody::EveryOutcome | RuleBody::EveryMove | RuleBody::EveryState => {}
        }
    }

    /// Adds all that a fair command writes in either version, because fairness counts the steps that change anything.
    fn add_writes_of_fair(&mut self, id: CommandId) {
        let commands = &self.union.system.commands;
        for command in commands.iter().filter(|it| it.name.text == commands[id.0].name.text) {
            for change in command.outcomes.iter().flat_map(|outcome| outcome.changes(command.entity)) {
                self.add_states(change.entity);
                let fields = change.sets.iter().map(|set| set.field).chain(change.clears.iter().copied());
                self.columns.extend(fields.map(|field| (change.entity, Slot::Field(field))));
            }
        }
    }

    pub(super) fn add_states(&mut self, entity: EntityId) {
        self.columns.extend([(entity, Slot::Key), (entity, Slot::State)]);
    }

    fn add_rows(&mut self, entity: EntityId) {
        self.columns.insert((entity, Slot::Key));
    }

    pub(super) fn has(&self, entity: EntityId, slot: Slot) -> bool {
        self.columns.contains(&(entity, slot))
    }

    pub(super) fn entities(&self) -> impl Iterator<Item = EntityId> {
        self.columns.iter().map(|(entity, _)| *entity)
    }

    /// Adds what the step reads.
    pub(super) fn add_conversions(&mut self) {
        for conversion in self.union.conversions {
            let values = conversion.defaults.iter().filter_map(|default| match &default.value {
                DefaultValue::Computed(value, _) => Some(value),
                DefaultValue::Constant(_) => None,
            });
            let conditions = conversion.defaults.iter().filter_map(|default| default.condition.as_ref());
            for expr in conversion.splits.iter().map(|split| &split.condition).chain(conditions).chain(values) {
                let expr = Renumber::new(self.union).bind(conversion.old).expr(expr);
                self.read(&expr, &PathRoots::new(Some(conversion.new), None).bind(conversion.new));
            }
        }
    }

    pub(super) fn add_everything(&mut self) {
        for (index, entity) in self.union.system.entities.iter().enumerate() {
            let fields = (0..entity.fields.len()).map(|field| Slot::Field(FieldId(field)));
            self.columns.extend(fields.chain([Slot::Key, Slot::State]).map(|slot| (EntityId(index), slot)));
        }
    }

    /// Extends the cone to a fixed point, by all that the commands read to change it.
    pub(super) fn close(&mut self) -> VersionSlices {
        loop {
            let size = (self.columns.len(), self.has_messages);
            let mut slices = VersionSlices::default();
            for (index, command) in self.union.system.commands.iter().enumerate() {
                if !self.stand_ins.contains(command.name.as_str()) {
                    let of_version = if self.union.is_old(index) { &mut slices.old } else { &mut slices.new };
                    of_version.extend(self.slice(index, command));
                } else if self.union.is_old(index) {
                    // A stand-in is not compared. But the proof that it is like the new command rests on what it reads,
                    // so that joins the cone, and the step must keep it.
                    self.slice(index, command);
                }
            }
            if size == (self.columns.len(), self.has_messages) {
                return slices;
            }
        }
    }

    /// Returns true if the migration leaves a closed cone as it is. `slices` is the result of `close`.
    pub(super) fn is_unchanged(&self, slices: &VersionSlices) -> bool {
        slices.old == slices.new && self.columns.iter().all(|column| self.is_kept(*column))
    }

    /// Returns true if the old version has a column, and the step changes none of its values.
    fn is_kept(&self, (entity, slot): (EntityId, Slot)) -> bool {
        let Some(conversion) = self.union.conversions.iter().find(|it| it.new == entity) else { return false };
        let Slot::Field(field) = slot else { return self.union.keeps_states(conversion) };
        conversion.sources.get(field.0).is_some_and(Option::is_some)
            && conversion.defaults.iter().all(|it| it.field != field)
    }

    /// Describes what a command does to the cone, if anything, and adds what it reads for that. The names in the union
    /// are distinct, so equal texts have equal meanings.
    fn slice(&mut self, index: usize, command: &Command) -> Option<String> {
        let last = self.last_relevant_outcome(index, command)?;
        self.has_messages |= command.from.is_some();
        self.is_timed |= self.union.has_delay(index);

        let scope = PathRoots::new(Some(command.entity), Some(CommandId(index)));
        self.add_rows(command.entity);
        self.reading_order.clear();
        self.read_input(index, command.key_input);
        let mut parts =
            vec![format!("{} on {:?} {}", command.name, command.entity, self.input_name(index, command.key_input))];
        let mut outcomes = &command.outcomes[..=last];
        if self.ignores_deadlines
            && let Some(timer) = self.union.timers.iter().find(|timer| timer.command == index)
        {
            // The first outcome, `not_due`, tests the timer's condition and its instant. Only the condition counts.
            parts.push(self.describe_expr(&timer.due.condition, &scope));
            outcomes = &outcomes[1..];
        }
        for outcome in outcomes {
            self.slice_outcome(command, outcome, &scope, &mut parts);
        }

        let inputs = self.describe_inputs(index, command);
        Some(format!("{parts:?} {inputs:?} {}", self.union.timing(index)))
    }

    /// Describes the values and the origin of each input that the slice of a command has read.
    fn describe_inputs(&mut self, index: usize, command: &Command) -> BTreeSet<String> {
        // A sender that has read a value which the bound lacks sends nothing, so each such input counts.
        command.reads.iter().for_each(|(input, _)| self.read_input(index, *input));
        self.columns.extend(command.reads.iter().map(|(_, field)| (command.entity, Slot::Field(*field))));
        let (version, declared) = self.union.declared(index);
        let mut texts = BTreeSet::new();
        for (position, input) in declared.inputs.iter().enumerate() {
            if self.inputs.contains(&CommandInput { command: index, position }) {
                let name = self.input_name(index, position);
                texts.insert(format!("{name}: {} {:?}", values(version, input), self.union.origin(index, position)));
            }
        }
        texts
    }

    /// Adds the texts of an outcome to the parts of a slice: its guard, and the changes that concern the cone.
    fn slice_outcome(&mut self, command: &Command, outcome: &Outcome, scope: &PathRoots, parts: &mut Vec<String>) {
        parts.push(outcome.name.text.clone());
        parts.extend(outcome.guard.iter().map(|guard| self.describe_expr(guard, scope)));
        // A rejected message comes again.
        if command.from.is_some() && outcome.is_rejection() {
            parts.push("rejects".to_owned());
        }

        // `changes` lists the addressed row and then each `also`, but lacks their targets and their events.
        let addressed_row = (None, outcome.own_emissions().collect::<Vec<_>>());
        let other_rows = outcome.also.iter().map(|also| (Some(&also.target), also.emits.iter().collect()));
        let rows = [addressed_row].into_iter().chain(other_rows);
        for (change, (target, mut emissions)) in outcome.changes(command.entity).zip(rows) {
            emissions.retain(|emission| self.is_message(scope.command.0, emission));
            if self.is_relevant(change) || !emissions.is_empty() {
                parts.push(self.describe_change(change, target, &emissions, scope));
            }
        }
    }

    /// Finds the last outcome that affects the cone. The guards above it decide whether it answers, so they count too.
    fn last_relevant_outcome(&self, index: usize, command: &Command) -> Option<usize> {
        command.outcomes.iter().rposition(|outcome| {
            self.has_messages && command.from.is_some()
                || outcome.emissions().any(|emission| self.is_message(index, emission))
                || outcome.changes(command.entity).any(|change| self.is_relevant(change))
        })
    }

    /// Returns true if the cone depends on an event that a command emits.
    fn is_message(&self, command: usize, emission: &Emission) -> bool {
        self.has_messages
            && self.union.sends_command(&self.union.declaring_system(command).events[emission.event.0].name)
    }

    /// Returns true if a change writes a column of the cone, or is one of a watched entity.
    fn is_relevant(&self, change: Change<'_>) -> bool {
        let has = |slot| self.has(change.entity, slot);
        let mut fields = change.sets.iter().map(|set| &set.field).chain(change.clears);
        self.watched.contains(&change.entity)
            || matches!(change.effect, Effect::Create | Effect::CreateIn(_) | Effect::Delete) && has(Slot::Key)
            || matches!(change.effect, Effect::Move(_)) && has(Slot::State)
            || fields.any(|field| has(Slot::Field(*field)))
    }
}
