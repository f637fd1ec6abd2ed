//! The part of a system on which a rule depends: its *cone* of influence.
//!
//! ```text
//! the rule reads   Account.balance
//! Withdraw         writes balance, under a guard that reads limit
//! SetLimit         writes limit
//! Rename           writes name
//! ```
//!
//! The cone begins with `balance`, and [`Cone::closed`] adds `limit`. `Rename` does nothing to it, so the versions of a
//! migration may differ in that command. All ids are those of the [`Union`], one system with the entities
//! and commands of both versions.
//!
//! This file has the cone as a set, and the ways to begin one.
//!
//! | module | job |
//! |---|---|
//! | `relevance` | the outcomes and changes that concern a cone |
//! | `slice` | what one command does to a cone, as a text |
//! | `closure` | all that a cone depends on, and whether the migration changes it |
//! | `changes` | the commands in which the versions differ |

#![deny(clippy::wildcard_enum_match_arm)]

mod changes;
mod closure;
mod relevance;
mod slice;

pub(super) use changes::changed_commands;
pub(super) use closure::Leniency;

use super::renumber::Renumber;
use super::union::Union;
use selvedge_spec::ir::{CommandId, EntityId, Expr, Fairness, FieldId, PathRoots, Read, Rule, RuleBody, Slot};
use selvedge_sql_schema::DefaultValue;
use std::collections::BTreeSet;

/// One input of a command of the union.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(super) struct CommandInput {
    pub(super) command: usize,
    pub(super) position: usize,
}

/// The parts of the union on which something depends. A cone only grows.
pub(super) struct Cone<'a> {
    union: &'a Union<'a>,
    /// The slot `Key` stands for the existence of a row.
    columns: BTreeSet<(EntityId, Slot)>,
    inputs: BTreeSet<CommandInput>,
    /// The entities that a rule over steps judges. Each of their steps counts, even one that changes no column of the
    /// cone.
    entities_with_step_rule: BTreeSet<EntityId>,
    /// True if the cone has the waiting messages. It has all or none, because messages hold each other back.
    has_messages: bool,
    /// True if the cone has the time: something in it reads the clock, or has a `delay`.
    has_time: bool,
}

impl<'a> Cone<'a> {
    /// The empty cone.
    pub(super) fn new(union: &'a Union<'a>) -> Self {
        Self {
            union,
            columns: BTreeSet::new(),
            inputs: BTreeSet::new(),
            entities_with_step_rule: BTreeSet::new(),
            has_messages: false,
            has_time: false,
        }
    }

    /// The columns and inputs that a rule of the new version reads directly.
    pub(super) fn of_rule(union: &'a Union<'a>, rule: &Rule) -> Self {
        let mut cone = Self::new(union);
        cone.add_rule(rule);
        cone
    }

    /// The columns that a condition about worlds reads itself.
    pub(super) fn of_condition(union: &'a Union<'a>, condition: &Expr) -> Self {
        let mut cone = Self::new(union);
        cone.add_expr(condition, &PathRoots::new(None, None));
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
            RuleBody::World(condition) => self.add_expr(condition, &world),
            RuleBody::Step(step) => {
                self.add_states(step.entity);
                self.entities_with_step_rule.insert(step.entity);
                self.add_expr(&step.condition, &PathRoots::new(Some(step.entity), step.command));
            }
            RuleBody::Run(run) => {
                if let Some(entity) = run.entity {
                    self.add_states(entity);
                }
                let scope = world.bind(run.entity);
                run.conditions().for_each(|condition| self.add_expr(condition, &scope));
                for (command, _) in run.fair.iter().flat_map(Fairness::commands) {
                    self.add_writes_of_fair(command);
                }
            }
            // The rules about coverage have no condition.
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

    /// Returns true if the cone has the existence of an entity's rows, as it does once anything reads such a row.
    pub(super) fn has_rows(&self, entity: EntityId) -> bool {
        self.has(entity, Slot::Key)
    }

    pub(super) fn entities(&self) -> impl Iterator<Item = EntityId> {
        self.columns.iter().map(|(entity, _)| *entity)
    }

    /// Adds what the conversion of the stored rows reads: to split a state, to choose a default, or to compute one.
    pub(super) fn add_conversions(&mut self) {
        for conversion in self.union.conversions {
            let values = conversion.defaults.iter().filter_map(|default| match &default.value {
                DefaultValue::Computed(value, _) => Some(value),
                DefaultValue::Constant(_) => None,
            });
            let conditions = conversion.defaults.iter().filter_map(|default| default.condition.as_ref());
            let splits = conversion.splits.iter().map(|split| &split.condition);

            // These expressions read the converted row as the outermost bound one.
            let scope = PathRoots::new(Some(conversion.new), None).bind(conversion.new);
            for with_old_ids in splits.chain(conditions).chain(values) {
                let with_union_ids = Renumber::of_conversion(self.union, conversion).expr(with_old_ids);
                self.add_expr(&with_union_ids, &scope);
            }
        }
    }

    pub(super) fn add_everything(&mut self) {
        for (index, entity) in self.union.system.entities.iter().enumerate() {
            let fields = (0..entity.fields.len()).map(|field| Slot::Field(FieldId(field)));
            self.columns.extend(fields.chain([Slot::Key, Slot::State]).map(|slot| (EntityId(index), slot)));
        }
    }

    pub(super) fn inputs(&self) -> &BTreeSet<CommandInput> {
        &self.inputs
    }

    pub(super) fn add_input(&mut self, input: CommandInput) {
        self.inputs.insert(input);
    }

    /// Adds what an expression reads. Whatever reads a row also depends on its existence.
    fn add_expr(&mut self, expr: &Expr, scope: &PathRoots) {
        expr.visit_reads(scope, &mut |read, scope| {
            if let Some((row, slot)) = read.slot() {
                let entity = scope.entity_of(row);
                self.add_rows(entity);
                self.columns.insert((entity, slot));
            }

            match read {
                Read::Rows(rows) => self.add_rows(rows.entity),
                Read::Input(position, _) => self.add_input(CommandInput { command: scope.command.0, position }),
                Read::Clock => self.has_time = true,
                Read::Slot(..) | Read::StateTest(..) | Read::Existence(_) | Read::Element(_) => {}
            }
        });
    }
}
