//! Chooses real values for a path between arrangements.
//!
//! An *arrangement*, such as `0 < price < bid < 100`, stands for all worlds whose values compare in that way. `price`
//! and `bid` are in one *class*, because the declaration compares or copies them with each other. Their values are
//! *symbolic*, which means no constants, and lie in the *gap* between 0 and 100. This class is *ordered*. One that is
//! only tested for equality is *equated*, and takes its values from a fixed list, its *pool*.
//!
//! After each step, the search replaces the values of a gap by evenly spaced ones, their *representatives*. A real run
//! cannot do that. So each symbolic value of the path becomes a variable, and each step orders the variables that it
//! sees. The longest chain in a gap is the number of integers that the path needs there.
//!
//! The search assumes that another integer fits between any two. That only adds runs, so a proof stays valid, but a
//! path may need more integers between two constants than exist.
//!
//! For example, a path raises a bid three times, so it has the chain `a < b < c`, with the heights 1, 2 and 3. Between
//! the constants 0 and 100, the bids become 1, 2 and 3. Between 0 and 3 they would not fit: that is a [`NarrowGap`].

use super::arrangement::RenamedValue;
use super::classes::ValueClasses;
use super::gaps::ValueGap;
use super::usage::ValueUse;
use selvedge_spec::internal::places::{EXAMPLE_INSTANT, FlatValues, SECOND, ValueSort};
use selvedge_spec::interpret::{Input, Value};
use selvedge_spec::ir::CommandId;

/// A gap that has too few integers for a path.
pub(super) struct NarrowGap {
    pub(super) class: usize,
    pub(super) gap: ValueGap,
}

/// A symbolic value that a command brought in.
struct PathVariable {
    class: usize,
    /// Its representative in the current arrangement; `None` once no row stores it.
    current: Option<Value>,
    /// Its real value if the class is equated, and some value of its gap if the class is ordered.
    value: Value,
    /// The variables that must be greater.
    greater: Vec<usize>,
    /// The length of the longest chain that ends in this variable.
    height: i128,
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
    commands: Vec<(CommandId, FlatValues)>,
    occurrences: Vec<VariableOccurrence>,
    /// The number of inputs so far that are only copied. It is the seed of their values.
    copied: usize,
}

impl<'a> ConcretePath<'a> {
    pub(super) fn new(classes: &'a ValueClasses<'a>) -> Self {
        Self { classes, variables: Vec::new(), commands: Vec::new(), occurrences: Vec::new(), copied: 0 }
    }

    /// Appends a command whose values refer to the current arrangement.
    pub(super) fn push(&mut self, command: CommandId, input: &[Option<Value>]) {
        let classes = self.classes;
        let mut input = input.to_vec();
        for (offset, value) in input.iter_mut().enumerate() {
            let Some(value) = value else { continue };
            let place = classes.places.commands[command.0].start.plus(offset);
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

    /// Returns the index of the variable of a symbolic value. A new one is ordered among those of its gap.
    fn find_or_add_variable(&mut self, class_index: usize, value: &Value) -> usize {
        let class = &self.classes.all[class_index];
        let is_same = |earlier: &PathVariable| earlier.class == class_index && earlier.current.as_ref() == Some(value);
        if let Some(known) = self.variables.iter().position(is_same) {
            return known;
        }

        // Only the variables that are still in use constrain the new one: no step compares it with the others.
        let new = self.variables.len();
        let mut greater = Vec::new();
        let mut free_values = class.pool.clone();
        let mut height = 1;
        for (index, earlier) in self.variables.iter_mut().enumerate() {
            if earlier.class != class_index {
                continue;
            }
            let Some(current) = &earlier.current else { continue };
            free_values.retain(|free| *free != earlier.value);
            if class.usage == ValueUse::Ordered && class.gap(current) == class.gap(value) {
                if current < value {
                    earlier.greater.push(new);
                    height = height.max(earlier.height + 1);
                } else {
                    greater.push(index);
                }
            }
        }

        let current = Some(value.clone());
        // Only an equated class has a pool. An ordered variable gets its real value in `finish`.
        let value = free_values.first().unwrap_or(value).clone();
        self.variables.push(PathVariable { class: class_index, current, value, greater, height });
        self.raise_heights_above(new);
        new
    }

    /// Lengthens the chains that pass through a new variable.
    fn raise_heights_above(&mut self, new: usize) {
        let mut raised = vec![new];
        while let Some(lower) = raised.pop() {
            for upper in self.variables[lower].greater.clone() {
                if self.variables[upper].height <= self.variables[lower].height {
                    self.variables[upper].height = self.variables[lower].height + 1;
                    raised.push(upper);
                }
            }
        }
    }

    /// Checks that integers exist for the path and for any one command after it.
    pub(super) fn check_room(&self) -> Result<(), NarrowGap> {
        for variable in &self.variables {
            let class = &self.classes.all[variable.class];
            let gap = class.gap(&variable.value);
            if class.usage == ValueUse::Ordered && variable.height + class.inputs_per_command as i128 >= gap.width() {
                return Err(NarrowGap { class: variable.class, gap });
            }
        }
        Ok(())
    }

    /// Returns the commands with real values. Requires that the path had room before its last command.
    pub(super) fn finish(mut self) -> Vec<(CommandId, Input)> {
        for occurrence in &self.occurrences {
            let value = self.real_value(&self.variables[occurrence.variable]);
            let (_, input) = &mut self.commands[occurrence.command];
            input[occurrence.offset] = Some(value);
        }
        self.commands.iter().map(|(command, input)| self.classes.nested(*command, input)).collect()
    }

    /// Chooses a variable's value: a small integer or a whole second, where the gap allows it.
    fn real_value(&self, variable: &PathVariable) -> Value {
        let class = &self.classes.all[variable.class];
        if class.usage != ValueUse::Ordered {
            return variable.value.clone();
        }

        let gap = class.gap(&variable.value);
        // The units that the longest chain of the gap needs, with one more up to the end of the gap.
        let mut span = 0;
        for neighbour in &self.variables {
            if neighbour.class == variable.class && class.gap(&neighbour.value) == gap {
                span = span.max(neighbour.height + 1);
            }
        }

        let has_seconds = class.sort == ValueSort::Instant && span * SECOND <= gap.width();
        let (origin, unit) = if has_seconds { (EXAMPLE_INSTANT, SECOND) } else { (0, 1) };
        // All chains of the gap start at one base, as near to the origin as the longest of them allows.
        let base = origin.min(gap.high - span * unit).max(gap.low);
        class.sort.value(base + variable.height * unit)
    }
}

impl ValueClasses<'_> {
    /// Converts a command to the form that the interpreter executes.
    pub(super) fn nested(&self, command: CommandId, input: &[Option<Value>]) -> (CommandId, Input) {
        (command, Input(self.places.nest(self.places.commands[command.0].start, input)))
    }
}
