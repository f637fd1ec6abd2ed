//! A declaration as a list of items that tests can edit. Types, conditions and values are text.
//!
//! The text of an outline has one line for each member of an entity, each outcome and each entry of a bound.

use super::machine;
use selvedge_spec::code::Code;
use std::collections::BTreeSet;
use std::fmt::{self, Display, Formatter};

/// A declaration.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Outline {
    /// True for the short form. Only [`Drawn::as_machine`](super::Drawn::as_machine) makes an outline that fits it.
    pub is_machine: bool,
    /// True for a machine with `#[sealed(serde)]`.
    pub is_sealed: bool,
    /// The lints that the whole declaration allows. [`Drawn::of`](super::Drawn::of) finds them.
    pub allowed: BTreeSet<Code>,
    /// The text after `@`.
    pub version: Option<String>,
    /// Whole items without further structure: types, supplied values, actors and errors.
    pub definitions: Vec<String>,
    /// The entities. The first one is `Lamp`.
    pub entities: Vec<Entity>,
    /// The events.
    pub events: Vec<Event>,
    /// The commands. Those of an outside entity are outside too.
    pub commands: Vec<Command>,
    /// The views, each a whole item.
    pub views: Vec<String>,
    /// The bounds.
    pub bounds: Vec<Bound>,
    /// The rules, each a whole item.
    pub rules: Vec<String>,
}

/// A field or an input.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Field {
    /// The name.
    pub name: String,
    /// All that follows the colon, such as `Level?`.
    pub ty: String,
}

/// An entity.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Entity {
    /// The name.
    pub name: String,
    /// The `#[allow(...)]` before it.
    pub allow: Option<String>,
    /// True if it is in the `outside` block.
    pub is_outside: bool,
    /// The type of the key `id`.
    pub key_type: String,
    /// Four keys, of which a bound takes the first ones. Empty if a bound can just give their number.
    pub keys: Vec<String>,
    /// The stored fields.
    pub fields: Vec<Field>,
    /// The states with their marks, such as `initial S0`.
    pub states: Vec<String>,
    /// Groups, moves and `resettable`, such as `move on: S0 -> S1`.
    pub members: Vec<String>,
}

/// An event.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Event {
    /// The name.
    pub name: String,
    /// True if it is in the `outside` block.
    pub is_outside: bool,
    /// The words after the name, such as `internal`.
    pub marks: Vec<&'static str>,
    /// The fields.
    pub fields: Vec<Field>,
}

/// A command. Its input `id` addresses the row. Without one, its last two inputs are the fields of a `Key`.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Command {
    /// The name.
    pub name: String,
    /// The inputs.
    pub inputs: Vec<Field>,
    /// The name of the entity.
    pub entity: String,
    /// The name after `by`.
    pub actor: Option<String>,
    /// What sends it.
    pub sender: Sender,
    /// The `let` statements, which precede all outcomes.
    pub bindings: Vec<Binding>,
    /// The outcomes.
    pub outcomes: Vec<Outcome>,
}

/// A `let`.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Binding {
    /// The name.
    pub name: String,
    /// All that follows the `=`.
    pub value: String,
}

/// What sends a command.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Sender {
    /// A client, with any inputs.
    Client,
    /// A client that has read this field.
    Reader(String),
    /// A timer, with the text after `due`.
    Timer(String),
    /// The delivery of this event.
    Message(String),
}

/// An outcome.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Outcome {
    /// The name.
    pub name: String,
    /// The guard. `None` is `otherwise`.
    pub guard: Option<String>,
    /// The effects, such as `move on` and `set { level = 1 }`.
    pub effects: Vec<String>,
}

/// A bound.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Bound {
    /// The name.
    pub name: String,
    /// Each entity with its number of keys, at most four.
    pub rows: Vec<(String, usize)>,
    /// The other entries with their values, such as `n` with `{0, 1}`, or `Fire.delay` with `1ms`.
    pub entries: Vec<(String, String)>,
    /// The first rows of each `start`.
    pub starts: Vec<Vec<String>>,
    /// The condition after `until`.
    pub until: Option<String>,
}

impl Outline {
    /// The entity with this name.
    ///
    /// # Panics
    /// If there is none.
    #[must_use]
    pub fn entity(&self, name: &str) -> &Entity {
        self.entities.iter().find(|entity| entity.name == name).expect("the entity is declared")
    }

    /// Writes the entities, events and commands of the service, or those of the outside system.
    fn write_side(&self, f: &mut Formatter<'_>, is_outside: bool) -> fmt::Result {
        for entity in self.entities.iter().filter(|entity| entity.is_outside == is_outside) {
            write!(f, "{entity}")?;
        }
        for event in self.events.iter().filter(|event| event.is_outside == is_outside) {
            let head = [&[event.name.as_str()], event.marks.as_slice()].concat().join(" ");
            writeln!(f, "    event {head} {{ {} }}", listed(&event.fields))?;
        }
        for command in self.commands.iter().filter(|command| self.entity(&command.entity).is_outside == is_outside) {
            write!(f, "{command}")?;
        }
        Ok(())
    }

    fn write_bound(&self, f: &mut Formatter<'_>, bound: &Bound) -> fmt::Result {
        writeln!(f, "    bound {} {{", bound.name)?;
        for (entity, count) in &bound.rows {
            match self.entity(entity).keys.get(..*count) {
                Some(keys) => writeln!(f, "        {entity}: {{{}}};", keys.join(", "))?,
                None => writeln!(f, "        {entity}: {count};")?,
            }
        }
        for (name, values) in &bound.entries {
            writeln!(f, "        {name}: {values};")?;
        }
        if let Some(end) = &bound.until {
            writeln!(f, "        until {end};")?;
        }
        for rows in &bound.starts {
            writeln!(f, "        start {{ {} }}", rows.join("; "))?;
        }
        writeln!(f, "    }}")
    }
}

impl Display for Outline {
    fn fmt(&self, f: &mut Formatter<'_>) -> fmt::Result {
        for code in &self.allowed {
            writeln!(f, "#[allow({code}, reason = \"drawn\")]")?;
        }
        if self.is_sealed {
            writeln!(f, "#[sealed(serde)]")?;
        }
        let head = if self.is_machine { "machine Lamp" } else { "context random.drawn" };
        match &self.version {
            Some(version) => writeln!(f, "{head} @ {version:?} {{")?,
            None => writeln!(f, "{head} {{")?,
        }
        for definition in &self.definitions {
            writeln!(f, "    {definition}")?;
        }

        if self.is_machine {
            machine::write_parts(self, f)?;
        } else {
            self.write_side(f, false)?;
        }
        if self.entities.iter().any(|entity| entity.is_outside) {
            writeln!(f, "    outside world {{")?;
            self.write_side(f, true)?;
            writeln!(f, "    }}")?;
        }

        for view in &self.views {
            writeln!(f, "    {view}")?;
        }
        for bound in &self.bounds {
            self.write_bound(f, bound)?;
        }
        for rule in &self.rules {
            writeln!(f, "    {rule}")?;
        }
        writeln!(f, "}}")
    }
}

impl Field {
    /// A field with this name and type.
    #[must_use]
    pub fn new(name: &str, ty: &str) -> Self {
        Self { name: name.to_owned(), ty: ty.to_owned() }
    }
}

impl Display for Field {
    fn fmt(&self, f: &mut Formatter<'_>) -> fmt::Result {
        write!(f, "{}: {}", self.name, self.ty)
    }
}

impl Display for Entity {
    fn fmt(&self, f: &mut Formatter<'_>) -> fmt::Result {
        if let Some(allow) = &self.allow {
            writeln!(f, "    {allow}")?;
        }
        writeln!(f, "    entity {} {{", self.name)?;
        writeln!(f, "        key id: {};", self.key_type)?;
        for field in &self.fields {
            writeln!(f, "        {field};")?;
        }
        writeln!(f, "        states {};", self.states.join(", "))?;
        for member in &self.members {
            writeln!(f, "        {member};")?;
        }
        writeln!(f, "    }}")
    }
}

impl Display for Command {
    fn fmt(&self, f: &mut Formatter<'_>) -> fmt::Result {
        let key = match &self.inputs[..] {
            [.., first, second] if self.inputs.iter().all(|input| input.name != "id") => {
                format!("Key {{ {}, {} }}", first.name, second.name)
            }
            _ => "id".to_owned(),
        };
        write!(f, "    command {}({}) on {}[{key}]", self.name, listed(&self.inputs), self.entity)?;
        if let Some(actor) = &self.actor {
            write!(f, " by {actor}")?;
        }
        match &self.sender {
            Sender::Client => writeln!(f, " {{")?,
            Sender::Reader(field) => writeln!(f, " reads {field} {{")?,
            Sender::Timer(due) => writeln!(f, " due {due} {{")?,
            Sender::Message(event) => writeln!(f, " from {event} {{")?,
        }

        for Binding { name, value } in &self.bindings {
            writeln!(f, "        let {name} = {value};")?;
        }
        for Outcome { name, guard, effects } in &self.outcomes {
            match guard {
                Some(guard) => writeln!(f, "        {name} when {guard} => {};", effects.join(", "))?,
                None => writeln!(f, "        {name} otherwise => {};", effects.join(", "))?,
            }
        }
        writeln!(f, "    }}")
    }
}

pub(super) fn listed(fields: &[Field]) -> String {
    fields.iter().map(Field::to_string).collect::<Vec<_>>().join(", ")
}
