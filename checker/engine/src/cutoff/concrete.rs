//! Chooses real values for a path between arrangements.
//!
//! After each step, the search replaces the values of a gap by evenly spaced ones. A real run cannot do that. So each
//! symbolic value of the path becomes a variable, and each step orders the variables that it sees. [`Chains`] finds
//! integers that keep this order.
//!
//! The search assumes that another integer fits between any two. That only adds runs, so a proof stays valid, but a
//! path may need more integers between two constants than exist.

use super::arrangement::RenamedValue;
use super::chains::{Chains, NarrowGap, OrderedId};
use super::classes::ValueClasses;
use super::usage::ValueUse;
use selvedge_spec::interpret::{Input, Value};
use selvedge_spec::ir::CommandId;
use selvedge_spec::places::FlatValues;

/// A symbolic value that a command brought in.
struct PathVariable {
    class: usize,
    /// Its representative in the current arrangement; `None` once no row stores it.
    current: Option<Value>,
    real: RealValue,
}

/// The value that a variable has in the real run.
enum RealValue {
    /// A value of an equated class, which is chosen at once.
    Equated(Value),
    /// A value of an ordered class, which can be chosen only when the whole path is known.
    Ordered(OrderedId),
}

/// An input of the path that has the value of a variable.
struct VariableOccurrence {
    /// The position of the command in the path.
    command: usize,
    /// The position of the input among the values of that command.
    offset: usize,
    variable: usize,
}

/// A path whose values are being chosen.
pub(super) struct ConcretePath<'a> {
    classes: &'a ValueClasses<'a>,
    variables: Vec<PathVariable>,
    chains: Chains,
    commands: Vec<(CommandId, FlatValues)>,
    occurrences: Vec<VariableOccurrence>,
    /// The number of inputs so far that are only copied. It is the seed of their values.
    copied: usize,
}

impl<'a> ConcretePath<'a> {
    pub(super) fn new(classes: &'a ValueClasses<'a>) -> Self {
        Self {
            classes,
            variables: Vec::new(),
            chains: Chains::default(),
            commands: Vec::new(),
            occurrences: Vec::new(),
            copied: 0,
        }
    }

    /// Appends a command whose values refer to the current arrangement.
    pub(super) fn push(&mut self, command: CommandId, input: &[Option<Value>]) {
        let classes = self.classes;
        let first_input = classes.places.commands[command.0].start;
        let mut input = input.to_vec();
        for (offset, value) in input.iter_mut().enumerate() {
            let Some(value) = value else { continue };
            let place = first_input.plus(offset);
            if classes.of(place).usage == ValueUse::Copied {
                self.copied += 1;
                *value = classes.places.example(place, self.copied);
            } else if classes.of(place).is_symbolic(value) {
                let variable = self.find_or_add_variable(classes.index[place], value);
                self.occurrences.push(VariableOccurrence { command: self.commands.len(), offset, variable });
            }
        }
        self.commands.push((command, input));
    }

    /// Goes on to the next arrangement.
    pub(super) fn rename(&mut self, renamed: &[RenamedValue]) {
        for variable in &mut self.variables {
            let Some(old) = variable.current.take() else { continue };
            let found = renamed.iter().find(|found| found.class == variable.class && found.old == old);
            variable.current = found.map(|found| found.new.clone());
        }
    }

    /// Returns the index of the variable of a symbolic value of the current arrangement.
    fn find_or_add_variable(&mut self, class: usize, value: &Value) -> usize {
        let is_same = |earlier: &PathVariable| earlier.class == class && earlier.current.as_ref() == Some(value);
        if let Some(known) = self.variables.iter().position(is_same) {
            return known;
        }

        let real = if self.classes.all[class].usage == ValueUse::Ordered {
            RealValue::Ordered(self.add_to_chains(class, value))
        } else {
            // The pool suffices for all rows and one command, unless the type has too few values.
            RealValue::Equated(self.unused_value(class).unwrap_or(value).clone())
        };
        self.variables.push(PathVariable { class, current: Some(value.clone()), real });
        self.variables.len() - 1
    }

    /// Lists the representative and the real value of each variable of a class that is still in use. Only these
    /// constrain a new variable, because no step compares it with the others.
    fn variables_in_use(&self, class: usize) -> impl Iterator<Item = (&Value, &RealValue)> {
        let of_class = self.variables.iter().filter(move |variable| variable.class == class);
        of_class.filter_map(|variable| Some((variable.current.as_ref()?, &variable.real)))
    }

    /// Returns the first value in the pool of an equated class that no variable in use has.
    fn unused_value(&self, class: usize) -> Option<&Value> {
        let is_taken = |value: &Value| {
            self.variables_in_use(class).any(|(_, real)| matches!(real, RealValue::Equated(taken) if taken == value))
        };
        self.classes.all[class].supply.pool().iter().find(|value| !is_taken(value))
    }

    /// Orders a new value among the variables in use of its gap, as their representatives are ordered.
    fn add_to_chains(&mut self, class: usize, value: &Value) -> OrderedId {
        let gap = self.classes.all[class].gap(value);
        let mut less = Vec::new();
        let mut greater = Vec::new();
        for (current, real) in self.variables_in_use(class) {
            if let RealValue::Ordered(other) = *real
                && self.classes.all[class].gap(current) == gap
            {
                if current < value {
                    less.push(other);
                } else {
                    greater.push(other);
                }
            }
        }
        self.chains.add(class, gap, &less, greater)
    }

    /// Checks that integers exist for the path and for any one command after it.
    pub(super) fn check_room(&self) -> Result<(), NarrowGap> {
        self.chains.check_room(self.classes)
    }

    /// Returns the commands with real values. Requires that the path had room before its last command.
    pub(super) fn finish(mut self) -> Vec<(CommandId, Input)> {
        for occurrence in &self.occurrences {
            let value = match &self.variables[occurrence.variable].real {
                RealValue::Equated(value) => value.clone(),
                RealValue::Ordered(id) => self.chains.value(*id, self.classes),
            };
            let (_, input) = &mut self.commands[occurrence.command];
            input[occurrence.offset] = Some(value);
        }
        self.commands.iter().map(|(command, input)| self.classes.nested(*command, input)).collect()
    }
}

impl ValueClasses<'_> {
    /// Converts a command to the form that the interpreter executes.
    pub(super) fn nested(&self, command: CommandId, input: &[Option<Value>]) -> (CommandId, Input) {
        (command, Input(self.places.nest(self.places.commands[command.0].start, input)))
    }
}
