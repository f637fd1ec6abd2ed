//! The part of a system on which a rule depends (its cone of influence), and the test whether a migration changes it.

#![deny(clippy::wildcard_enum_match_arm)]

mod changes;

pub(super) use changes::changed_commands;

use super::inputs::values;
use super::legal::all_rows;
use super::renumber::Renumber;
use super::union::Union;
use selvedge_spec::internal::PathRoots;
use selvedge_spec::ir::{
    Change, Command, CommandId, Effect, Emission, EntityId, Expr, Fairness, FieldId, Outcome, Path, Root, Rule,
    RuleBody, Slot, Step, Target, ValueExpr,
};
use selvedge_spec::print::Printer;
use selvedge_sql_schema::DefaultValue;
use std::collections::BTreeSet;

/// The columns and inputs of the union on which something depends.
pub(super) struct Cone<'a> {
    union: &'a Union<'a>,
    /// The key stands for the existence of a row.
    columns: BTreeSet<(EntityId, Slot)>,
    /// The index of each command and input.
    pub(super) inputs: BTreeSet<(usize, usize)>,
    /// The entities of which every step counts, even one that changes no column of the cone.
    watched: BTreeSet<EntityId>,
    /// The inputs of the command that is being described, in the order in which it reads them.
    order: Vec<usize>,
    /// True if a command with `from` changes the cone. Messages hold each other back, so all of them count then.
    has_messages: bool,
    /// The old commands that have every step of their new namesake.
    pub(super) stand_ins: BTreeSet<&'a str>,
    /// Leaves out the instants at which timers are due.
    pub(super) ignores_deadlines: bool,
    /// True if something in the cone reads the clock, or has a `delay`.
    pub(super) is_timed: bool,
}

impl<'a> Cone<'a> {
    pub(super) fn new(union: &'a Union<'a>) -> Self {
        let (columns, inputs, watched, order) = Default::default();
        Self {
            union,
            columns,
            inputs,
            watched,
            order,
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
                // Fairness counts the steps that change anything, so all that these commands write matters.
                let commands = &self.union.system.commands;
                for (id, _) in run.fair.iter().flat_map(Fairness::commands) {
                    for command in commands.iter().filter(|it| it.name.text == commands[id.0].name.text) {
                        for change in command.outcomes.iter().flat_map(|outcome| outcome.changes(command.entity)) {
                            self.add_states(change.entity);
                            let fields = change.sets.iter().map(|set| set.field).chain(change.clears.iter().copied());
                            self.columns.extend(fields.map(|field| (change.entity, Slot::Field(field))));
                        }
                    }
                }
            }
            RuleBody::EveryOutcome | RuleBody::EveryMove | RuleBody::EveryState => {}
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

    /// Adds all that the commands read to change the cone. Returns true if the migration leaves the cone as it is.
    pub(super) fn close(&mut self) -> bool {
        loop {
            let size = (self.columns.len(), self.has_messages);
            let mut versions = [BTreeSet::new(), BTreeSet::new()];
            for (index, command) in self.union.system.commands.iter().enumerate() {
                if !self.stand_ins.contains(command.name.as_str()) {
                    versions[usize::from(self.union.is_old(index))].extend(self.slice(index, command));
                } else if self.union.is_old(index) {
                    // What it reads joins the cone, so that the step must keep all on which the proof of likeness rests.
                    self.slice(index, command);
                }
            }
            if size == (self.columns.len(), self.has_messages) {
                return versions[0] == versions[1] && self.columns.iter().all(|column| self.is_kept(*column));
            }
        }
    }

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

        let own = PathRoots::new(Some(command.entity), Some(CommandId(index)));
        self.add_rows(command.entity);
        self.order.clear();
        self.read_input(index, command.key_input);
        let mut parts =
            vec![format!("{} on {:?} {}", command.name, command.entity, self.input_name(index, command.key_input))];
        let mut outcomes = &command.outcomes[..=last];
        if self.ignores_deadlines
            && let Some((_, due)) = self.union.timers.iter().find(|(it, _)| *it == index)
        {
            // This takes the place of the outcome `not_due`.
            parts.push(self.text(&due.condition, &own));
            outcomes = &outcomes[1..];
        }
        for outcome in outcomes {
            parts.push(outcome.name.text.clone());
            parts.extend(outcome.guard.iter().map(|guard| self.text(guard, &own)));
            // A rejected message comes again.
            parts.extend((command.from.is_some() && outcome.is_rejection()).then(|| "rejects".to_owned()));

            let own_row = (None, outcome.own_emissions().collect::<Vec<_>>());
            let others = outcome.also.iter().map(|also| (Some(&also.target), also.emits.iter().collect()));
            for (change, (target, mut emissions)) in
                outcome.changes(command.entity).zip([own_row].into_iter().chain(others))
            {
                emissions.retain(|emission| self.is_message(index, emission));
                if self.is_relevant(change) || !emissions.is_empty() {
                    parts.push(self.change(change, target, &emissions, &own));
                }
            }
        }

        // A sender that has read a value which the bound lacks sends nothing, so each such input counts.
        command.reads.iter().for_each(|(input, _)| self.read_input(index, *input));
        self.columns.extend(command.reads.iter().map(|(_, field)| (command.entity, Slot::Field(*field))));
        let (version, declared) = self.union.declared(index);
        let inputs = declared.inputs.iter().enumerate().filter(|(input, _)| self.inputs.contains(&(index, *input)));
        let inputs: BTreeSet<_> = inputs
            .map(|(input, it)| {
                let name = self.input_name(index, input);
                format!("{name}: {} {}", values(version, it, 0), self.union.origin(index, input))
            })
            .collect();
        Some(format!("{parts:?} {inputs:?} {}", self.union.timing(index)))
    }

    fn last_relevant_outcome(&self, index: usize, command: &Command) -> Option<usize> {
        let is_relevant = |outcome: &Outcome| {
            self.has_messages && command.from.is_some()
                || outcome.emissions().any(|emission| self.is_message(index, emission))
                || outcome.changes(command.entity).any(|change| self.is_relevant(change))
        };
        command.outcomes.iter().rposition(is_relevant)
    }

    /// Returns true if the cone depends on an event that a command emits.
    fn is_message(&self, command: usize, emission: &Emission) -> bool {
        self.has_messages && self.union.sends_command(&self.union.declared(command).0.events[emission.event.0].name)
    }

    /// Describes an event with the fields that some command takes from it.
    fn emission(&mut self, emission: &Emission, scope: &PathRoots) -> String {
        let version = self.union.declared(scope.command.0).0;
        let event = &version.events[emission.event.0];

        // A message that waits during the step meets the commands of the other version.
        let mut taken = BTreeSet::new();
        for receiving in [self.union.old, self.union.new] {
            for from in receiving.commands.iter().flat_map(|it| &it.from).filter(|it| it.name.text == event.name.text) {
                let Some(id) = from.event else { continue };
                taken.extend(from.fields.iter().map(|field| &receiving.events[id.0].fields[*field].wire));
            }
        }

        let fields = event.fields.iter().zip(&emission.payload).filter(|(field, _)| taken.contains(&field.wire));
        let fields = fields.map(|(field, value)| (&field.wire, self.value(value, scope)));
        format!("emit {} {:?}", event.name, fields.collect::<BTreeSet<_>>())
    }

    fn is_relevant(&self, change: Change<'_>) -> bool {
        let has = |slot| self.has(change.entity, slot);
        let mut fields = change.sets.iter().map(|set| &set.field).chain(change.clears);
        self.watched.contains(&change.entity)
            || matches!(change.effect, Effect::Create | Effect::CreateIn(_) | Effect::Delete) && has(Slot::Key)
            || matches!(change.effect, Effect::Move(_)) && has(Slot::State)
            || fields.any(|field| has(Slot::Field(*field)))
    }

    fn change(
        &mut self,
        change: Change<'_>,
        target: Option<&Target>,
        emissions: &[&Emission],
        own: &PathRoots,
    ) -> String {
        self.add_rows(change.entity);
        let (scope, rows) = match target {
            None => (own.clone(), String::new()),
            Some(Target::One(lookup)) => {
                (own.clone(), self.text(&Expr::Exists(Root::Other(lookup.clone().into()), true), own))
            }
            Some(Target::Each { entity, condition }) => (own.bind(*entity), self.text(condition, &own.bind(*entity))),
        };

        let effect = match change.effect {
            Effect::Move(id) => format!("{:?}", self.union.system.entity(change.entity).move_(*id).to),
            Effect::Create | Effect::CreateIn(_) => {
                format!("Create {:?}", self.union.system.entity(change.entity).created_in(change.effect))
            }
            Effect::Update | Effect::Reject { .. } => "Keep".to_owned(),
            other @ (Effect::Keep | Effect::Delete) => format!("{other:?}"),
        };

        let cleared = change.clears.iter().map(|field| (*field, &ValueExpr::Absent));
        let mut written = BTreeSet::new();
        for (field, value) in change.sets.iter().map(|set| (set.field, &set.value)).chain(cleared) {
            if self.columns.contains(&(change.entity, Slot::Field(field))) {
                written.insert((field, self.value(value, &scope)));
            }
        }

        let emitted: Vec<_> = emissions.iter().map(|emission| self.emission(emission, &scope)).collect();
        format!("{rows} {effect} {written:?} {emitted:?}")
    }

    fn value(&mut self, value: &ValueExpr, scope: &PathRoots) -> String {
        let edits: Vec<_> = match value {
            ValueExpr::Literal(literal) => return self.text(&Expr::Literal(literal.clone()), scope),
            ValueExpr::Path(path) => return self.text(&Expr::Path(path.clone()), scope),
            ValueExpr::Number(number) => return self.text(number, scope),
            ValueExpr::List(_, edits) => edits.iter().map(|(edit, _)| *edit).collect(),
            ValueExpr::Record(..) | ValueExpr::Absent => Vec::new(),
        };
        format!("{edits:?} {:?}", value.parts().into_iter().map(|part| self.value(part, scope)).collect::<Vec<_>>())
    }

    fn text(&mut self, expr: &Expr, scope: &PathRoots) -> String {
        self.read(expr, scope);
        let system = &self.union.system;
        let closed = scope.bound.iter().rev().fold(expr.clone(), |body, entity| all_rows(*entity, body));
        let mut command = system.commands[scope.command.0].with_only_guard(Expr::All(Vec::new()));
        for (index, input) in command.inputs.iter_mut().enumerate() {
            input.name.text = self.input_name(scope.command.0, index);
        }
        Printer::new(system).in_command(&command).expr(&closed)
    }

    /// The name of an input does not matter, unless a rule over steps can refer to it.
    fn input_name(&self, command: usize, input: usize) -> String {
        match self.order.iter().position(|read| *read == input) {
            Some(rank) if self.watched.is_empty() => rank.to_string(),
            _ => self.union.system.commands[command].inputs[input].name.text.clone(),
        }
    }

    fn read_input(&mut self, command: usize, input: usize) {
        self.inputs.insert((command, input));
        self.order.push(input);
    }

    fn read(&mut self, expr: &Expr, scope: &PathRoots) {
        match expr {
            Expr::Literal(_) | Expr::Gone => {}
            Expr::Record(_, fields) => fields.iter().flatten().for_each(|field| self.read(field, scope)),
            Expr::Time(time) => {
                self.is_timed |= expr.reads_clock();
                time.operands().for_each(|operand| self.read(operand, scope));
            }
            Expr::Path(path) | Expr::Is(path, _) => self.read_path(path, scope),
            Expr::In(root, _) => self.read_root(root, scope).into_iter().for_each(|entity| self.add_states(entity)),
            Expr::Exists(root, _) => _ = self.read_root(root, scope),
            Expr::Compare(_, left, right) | Expr::Implies(left, right) | Expr::Arithmetic(_, left, right) => {
                self.read(left, scope);
                self.read(right, scope);
            }
            Expr::Not(inner) | Expr::Convert(_, inner) => self.read(inner, scope),
            Expr::All(parts) | Expr::Any(parts) => parts.iter().for_each(|part| self.read(part, scope)),
            Expr::Quantified { entity, body, .. } => {
                self.add_rows(*entity);
                self.read(body, &scope.bind(*entity));
            }
            Expr::Count(rows) | Expr::Sum(_, rows) | Expr::Unique(_, rows) => {
                self.add_rows(rows.entity);
                self.read(&rows.condition, &scope.bind(rows.entity));
                if let Expr::Sum(path, _) | Expr::Unique(path, _) = expr {
                    self.read_path(path, &scope.bind(rows.entity));
                }
            }
            Expr::Elements(elements) => {
                elements.paths().for_each(|path| self.read_path(path, scope));
                self.read(&elements.condition, scope);
            }
        }
    }

    /// Returns the entity if the root is a row.
    fn read_root(&mut self, root: &Root, scope: &PathRoots) -> Option<EntityId> {
        match root {
            Root::Input | Root::Element(_) => return None,
            Root::Key(_, key) => {
                self.read(key, scope);
                return None;
            }
            Root::Other(lookup) => self.read_path(&lookup.key, scope),
            Root::Row | Root::Before | Root::After | Root::Basis | Root::Bound(_) => {}
        }

        let entity = scope.entity_of(root);
        self.add_rows(entity);
        Some(entity)
    }

    fn read_path(&mut self, path: &Path, scope: &PathRoots) {
        match (self.read_root(&path.root, scope), path.steps[0]) {
            (Some(entity), Step::Slot(slot)) => _ = self.columns.insert((entity, slot)),
            (_, Step::Input(index)) => self.read_input(scope.command.0, index),
            _ => {}
        }
    }
}
