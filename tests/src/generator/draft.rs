//! A declaration in the making: an outline whose texts are still templates, and the grammar that fills them in.
//!
//! Two things in the template of an outcome go beyond the grammar. The effect [`CHANGES`] stands for drawn assignments,
//! events and changes of other rows. And `«condition»` in an effect says what that needs: it is moved to the guard.

use super::grammar::{Grammar, Place, names_after, words};
use super::outline::{Bound, Command, Entity, Field, Outcome, Outline, Sender};
use super::parts::events::with_old_value;
use super::{Construct, TimeUnit};
use fastrand::Rng;
use std::collections::BTreeSet;

/// The effect that stands for drawn changes.
pub(super) const CHANGES: &str = "changes";

/// An input that templates can name. A command has those that its text reads.
struct Input {
    field: Field,
    /// Its entry in the bound, if it needs one.
    values: Option<String>,
}

/// What the parts write to.
pub(super) struct Draft {
    pub(super) random: Rng,
    chosen: BTreeSet<Construct>,
    pub(super) time_unit: TimeUnit,
    pub(super) grammar: Grammar,
    pub(super) outline: Outline,
    pub(super) bound: Bound,
    inputs: Vec<Input>,
    /// Types and errors, each with its name. Those that nothing mentions are left out.
    definitions: Vec<(&'static str, String)>,
}

impl Draft {
    pub(super) fn new(random: Rng, chosen: BTreeSet<Construct>, time_unit: TimeUnit) -> Self {
        Self {
            random,
            chosen,
            time_unit,
            grammar: Grammar::default(),
            outline: Outline::default(),
            bound: Bound { name: "drawn".to_owned(), ..Bound::default() },
            inputs: Vec::new(),
            definitions: Vec::new(),
        }
    }

    /// Returns true if the construct is chosen for this declaration.
    pub(super) fn has(&self, construct: Construct) -> bool {
        self.chosen.contains(&construct)
    }

    pub(super) fn one_in(&mut self, count: u8) -> bool {
        self.random.u8(..count) == 0
    }

    pub(super) fn one_of<T: Copy>(&mut self, all: &[T]) -> T {
        all[self.random.usize(..all.len())]
    }

    /// Expands a template that reads neither an input nor the addressed row.
    pub(super) fn expand(&mut self, template: &str) -> String {
        self.expand_at(template, &Place::default())
    }

    pub(super) fn expand_at(&mut self, template: &str, place: &Place) -> String {
        let text = self.grammar.expand(template, place, &mut self.random);
        text.unwrap_or_else(|| panic!("nothing fits `{template}` with {:?}", self.chosen))
    }

    /// Declares a type or an error, if the declaration comes to use it. It can use those that were defined before.
    pub(super) fn define(&mut self, name: &'static str, item: &str) {
        let item = self.expand(item);
        self.definitions.push((name, item));
    }

    /// Lets templates read an input. `values` is its entry in the bound, or empty.
    pub(super) fn input(&mut self, name: &str, ty: &str, values: &str) {
        let field = Field::new(name, &self.expand(ty));
        let values = (!values.is_empty()).then(|| self.expand(values));

        self.inputs.retain(|input| input.field.name != name);
        self.inputs.push(Input { field, values });
    }

    /// Adds an entity with one key in the bound, and with the type of key that `Lamp` has.
    pub(super) fn entity(&mut self, name: &str, states: &[&str], members: &[&str]) -> &mut Entity {
        let lamp = self.outline.entities.first().cloned().unwrap_or_default();
        let entity = Entity {
            name: name.to_owned(),
            key_type: lamp.key_type,
            keys: lamp.keys,
            states: owned(states),
            members: owned(members),
            ..Entity::default()
        };

        self.bound.rows.push((name.to_owned(), 1));
        self.outline.entities.push(entity);
        self.entity_mut(name)
    }

    pub(super) fn has_entity(&self, name: &str) -> bool {
        self.outline.entities.iter().any(|entity| entity.name == name)
    }

    pub(super) fn entity_mut(&mut self, name: &str) -> &mut Entity {
        self.outline.entities.iter_mut().find(|entity| entity.name == name).expect("the entity is declared")
    }

    /// Adds a field. The symbol of its name gives the values that commands write, and `first_NAME` those of first rows.
    pub(super) fn field(&mut self, entity: &str, name: &str, ty: &str) {
        let field = Field::new(name, &self.expand(ty));
        self.entity_mut(entity).fields.push(field);
    }

    /// Sets the number of an entity's keys in the bound.
    pub(super) fn set_rows(&mut self, entity: &str, count: usize) {
        self.bound.rows.iter_mut().find(|(name, _)| name == entity).expect("the entity is declared").1 = count;
    }

    /// The number of an entity's keys in the bound.
    pub(super) fn rows(&self, entity: &str) -> usize {
        self.bound.rows.iter().find(|(name, _)| name == entity).map_or(0, |(_, count)| *count)
    }

    /// Adds an entry to the bound.
    pub(super) fn entry(&mut self, name: &str, values: &str) {
        let values = self.expand(values);
        self.bound.entries.push((name.to_owned(), values));
    }

    /// Adds a command. Each outcome is written as in the language, but with `; ` between its effects.
    pub(super) fn command(&mut self, name: &str, entity: &str, sender: Sender, outcomes: &[&str]) {
        self.outline.commands.push(Command {
            name: name.to_owned(),
            inputs: Vec::new(),
            entity: entity.to_owned(),
            actor: None,
            sender,
            bindings: Vec::new(),
            outcomes: outcomes.iter().map(|text| outcome(text)).collect(),
        });
    }

    pub(super) fn command_mut(&mut self, name: &str) -> &mut Command {
        self.outline.commands.iter_mut().find(|command| command.name == name).expect("the command is declared")
    }

    /// Adds an outcome to a command, before its last one.
    pub(super) fn outcome(&mut self, command: &str, text: &str) {
        let outcomes = &mut self.command_mut(command).outcomes;
        outcomes.insert(outcomes.len() - 1, outcome(text));
    }

    pub(super) fn outcome_mut(&mut self, command: &str, name: &str) -> &mut Outcome {
        self.command_mut(command).outcomes.iter_mut().find(|it| it.name == name).expect("the outcome is declared")
    }

    /// Expands the templates of all commands.
    pub(super) fn write_commands(&mut self) {
        for command in std::mem::take(&mut self.outline.commands) {
            self.write_command(command);
        }
    }

    /// Expands the templates of a command that was added after the others were written.
    pub(super) fn write_last_command(&mut self) {
        let command = self.outline.commands.pop().expect("a command was added");
        self.write_command(command);
    }

    fn write_command(&mut self, mut command: Command) {
        let entity = self.outline.entity(&command.entity).clone();
        let place = self.place_in(&command, &entity);

        if let Sender::Timer(due) = &mut command.sender {
            *due = self.expand_at(due, &place);
        }
        for outcome in &mut command.outcomes {
            self.write_outcome(outcome, &entity, &place);
        }

        command.inputs = self.inputs_of(&command, &entity);
        self.outline.commands.push(command);
    }

    /// The place in a command that a client sends to a lamp.
    pub(super) fn place_in_go(&self) -> Place {
        let go = self.outline.commands.iter().find(|it| it.name == "Go").expect("every declaration has it");
        self.place_in(go, self.outline.entity("Lamp"))
    }

    fn place_in(&self, command: &Command, entity: &Entity) -> Place {
        let inputs: Vec<&Field> = match &command.sender {
            Sender::Client | Sender::Reader(_) => self.inputs.iter().map(|input| &input.field).collect(),
            Sender::Timer(_) => Vec::new(),
            Sender::Message(event) => self.payload(event).iter().collect(),
        };
        let mut place =
            Place { inputs: names_with_id(inputs), fields: names_with_id(&entity.fields), banned: Vec::new() };

        // The grammar takes `input.id` and `self.id` for keys of a lamp.
        if entity.key_type != self.outline.entities[0].key_type {
            place = place.banning(&["input.id", "self.id"]);
        }
        // A message that led to another of its kind would never end.
        if matches!(command.sender, Sender::Message(_)) {
            place = place.banning(&["Asked", "Told"]);
        }
        place
    }

    fn payload(&self, event: &str) -> &[Field] {
        &self.outline.events.iter().find(|it| it.name == event).expect("the event is declared").fields
    }

    fn inputs_of(&self, command: &Command, entity: &Entity) -> Vec<Field> {
        let text = command.to_string();
        let read: BTreeSet<&str> = names_after("input.", &text).collect();

        let available: Vec<&Field> = match &command.sender {
            Sender::Message(event) => self.payload(event).iter().collect(),
            _ => self.inputs.iter().map(|input| &input.field).collect(),
        };
        let others = available.into_iter().filter(|field| field.name != "id" && read.contains(field.name.as_str()));
        [Field::new("id", &entity.key_type)].into_iter().chain(others.cloned()).collect()
    }

    fn write_outcome(&mut self, outcome: &mut Outcome, entity: &Entity, place: &Place) {
        let mut place = place.clone();
        let creates = outcome.effects[0] == "create";
        if creates {
            place.fields.clear();
        }
        let guard = outcome.guard.take().map(|guard| self.expand_at(&guard, &place));
        if guard.is_none() {
            place = place.banning(&["«"]);
        }

        let mut effects = Vec::new();
        for template in outcome.effects.iter().filter(|effect| *effect != CHANGES) {
            effects.push(self.expand_at(template, &place));
        }
        if outcome.effects.iter().any(|effect| effect == CHANGES) {
            self.add_changes(&mut effects, entity, &place);
        }

        let mut conditions = Vec::from_iter(guard);
        outcome.effects = effects.iter().map(|effect| without_needs(effect, &mut conditions)).collect();
        outcome.guard = (!conditions.is_empty()).then(|| conditions.join(" && "));
    }

    /// Adds assignments to the effects of an outcome. For a lamp it also draws events and changes of other rows.
    fn add_changes(&mut self, effects: &mut Vec<String>, entity: &Entity, place: &Place) {
        let main = effects.first().and_then(|effect| words(effect).next()).unwrap_or_default().to_owned();
        let has_main = ["create", "move", "delete", "keep"].contains(&main.as_str());

        let mut values = Vec::new();
        if main != "delete" && main != "keep" {
            let mut fields: Vec<&Field> = entity.fields.iter().collect();
            self.random.shuffle(&mut fields);
            for field in fields {
                let is_needed = main == "create" || !has_main && values.is_empty();
                if is_needed || self.one_in(3) {
                    let symbol = if main == "create" { "new" } else { "next" };
                    values.extend(self.value(symbol, &field.name, place).map(|value| (field.name.as_str(), value)));
                }
            }
        }

        let place_of_assignments = usize::from(has_main);
        effects.splice(place_of_assignments..place_of_assignments, assignments(&values, main == "create"));
        if entity.name != "Lamp" {
            return;
        }

        if self.outline.events.iter().any(|event| event.name == "Changed") && (main == "create" || !self.one_in(6)) {
            effects.push(self.report_change(entity, &values));
        }
        for symbol in ["<emit>", "<also>"] {
            // Two changes of other rows could be of the same row.
            if symbol == "<also>" && effects.iter().any(|effect| effect.starts_with("also")) {
                continue;
            }
            // A step emits the event of a message at most once.
            let emitted = effects.iter().flat_map(|effect| names_after("emit ", effect)).filter(|it| *it != "Changed");
            let place = place.banning(&emitted.collect::<Vec<_>>());
            if self.one_in(3) {
                effects.extend(self.grammar.expand(symbol, &place, &mut self.random).map(with_old_value));
            }
        }
    }

    /// Draws the value of a field: from `new_NAME` or `next_NAME` if there is such a symbol, or else from `NAME`.
    fn value(&mut self, moment: &str, field: &str, place: &Place) -> Option<String> {
        let special = self.grammar.expand(&format!("<{moment}_{field}>"), place, &mut self.random);
        special.or_else(|| self.grammar.expand(&format!("<{field}>"), place, &mut self.random))
    }

    /// The event `Changed` with the values after the step.
    fn report_change(&self, entity: &Entity, values: &[(&str, String)]) -> String {
        let payload =
            entity.fields.iter().map(|Field { name, .. }| match values.iter().find(|(field, _)| field == name) {
                Some((_, value)) => format!("{name} = {value}"),
                None => format!("{name} = self.{name}"),
            });
        format!("emit Changed {{ {} }}", payload.collect::<Vec<_>>().join(", "))
    }

    /// The place of a rule over the steps of a command.
    pub(super) fn place_after(&self, command: &str) -> Place {
        let command = self.outline.commands.iter().find(|it| it.name == command).expect("the command is declared");
        Place { inputs: command.inputs.iter().map(|input| input.name.clone()).collect(), ..Place::default() }
    }

    /// Adds the bound, and the definitions that are used.
    pub(super) fn finish(mut self) -> Outline {
        let mut outline = self.outline;

        let commands: String = outline.commands.iter().map(Command::to_string).collect();
        outline.events.retain(|event| words(&commands).any(|word| word == event.name));

        let sent = outline.commands.iter().filter(|command| !matches!(command.sender, Sender::Message(_)));
        let inputs: BTreeSet<&str> =
            sent.flat_map(|command| &command.inputs).map(|input| input.name.as_str()).collect();
        for Input { field, values } in self.inputs.into_iter().filter(|it| inputs.contains(it.field.name.as_str())) {
            self.bound.entries.extend(values.map(|values| (field.name, values)));
        }
        outline.bounds.push(self.bound);

        let lists = outline.commands.iter().filter_map(|command| command.actor.as_ref());
        let actors: BTreeSet<&str> = lists.flat_map(|list| list.split(", ")).collect();
        outline.definitions.extend(actors.into_iter().map(|actor| format!("actor {actor};")));

        let mut text = outline.to_string();
        for (name, item) in self.definitions.into_iter().rev() {
            if words(&text).any(|word| word == name) {
                text += &item;
                outline.definitions.insert(0, item);
            }
        }
        outline
    }
}

fn outcome(text: &str) -> Outcome {
    let (head, effects) = text.split_once(" => ").expect("an outcome has effects");
    let (name, guard) = head.split_once(' ').expect("an outcome has a guard or `otherwise`");

    Outcome {
        name: name.to_owned(),
        guard: guard.strip_prefix("when ").map(str::to_owned),
        effects: effects.split("; ").map(str::to_owned).collect(),
    }
}

/// The effects that write these values.
fn assignments(values: &[(&str, String)], creates: bool) -> Vec<String> {
    let (cleared, set): (Vec<_>, Vec<_>) = values.iter().partition(|(_, value)| value == "none" && !creates);
    let set: Vec<String> = set.iter().map(|(field, value)| format!("{field} = {value}")).collect();
    let cleared: Vec<&str> = cleared.iter().map(|(field, _)| *field).collect();

    let mut effects = Vec::new();
    if !set.is_empty() {
        effects.push(format!("set {{ {} }}", set.join(", ")));
    }
    if !cleared.is_empty() {
        effects.push(format!("clear {{ {} }}", cleared.join(", ")));
    }
    effects
}

/// Takes each `«condition»` out of an effect, and adds it to the conditions.
fn without_needs(effect: &str, conditions: &mut Vec<String>) -> String {
    let mut rest = String::new();
    for (index, piece) in effect.split(['«', '»']).enumerate() {
        if index % 2 == 0 {
            rest += piece;
        } else if !conditions.iter().any(|condition| condition == piece) {
            conditions.push(piece.to_owned());
        }
    }
    rest
}

fn names_with_id<'a>(fields: impl IntoIterator<Item = &'a Field>) -> Vec<String> {
    fields.into_iter().map(|field| field.name.clone()).chain(["id".to_owned()]).collect()
}

fn owned(texts: &[&str]) -> Vec<String> {
    texts.iter().map(|text| (*text).to_owned()).collect()
}
