//! Chooses real values for a path between arrangements.
//!
//! The search moves values apart after each step, which a real run cannot do. Each symbolic value of the path becomes a
//! variable, and each step orders the variables that it sees. The longest chain in a gap is the number of integers that
//! the path needs there.
//!
//! The search assumes that another integer fits between any two. That only adds runs, so a proof stays valid, but a
//! path may need more integers between two constants than exist.

use super::arrangement::RenamedValue;
use super::classes::{ValueClasses, ValueGap};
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

/// A path whose values are being chosen.
pub(super) struct ConcretePath<'a> {
    classes: &'a ValueClasses<'a>,
    variables: Vec<PathVariable>,
    commands: Vec<(CommandId, FlatValues)>,
    /// The occurrences of variables: the index of the command, of its value, and of the variable.
    occurrences: Vec<[usize; 3]>,
    copied: usize,
}

impl<'a> ConcretePath<'a> {
    pub(super) fn new(classes: &'a ValueClasses<'a>) -> Self {
        Self { classes, variables: Vec::new(), commands: Vec::new(), occurrences: Vec::new(), copied: 0 }
    }

    /// Appends a command whose values refer to the current arrangement.
    pub(super) fn push(&mut self, (command, input): &(CommandId, FlatValues)) {
        let (classes, mut input) = (self.classes, input.clone());
        for (offset, value) in input.iter_mut().enumerate() {
            let Some(value) = value else { continue };
            let place = classes.places.commands[command.0].start.plus(offset);
            if classes.of(place).usage == ValueUse::Copied {
                self.copied += 1;
                *value = classes.places.example(place, self.copied);
            } else if classes.of(place).is_symbolic(value) {
                let variable = self.variable(classes.index[place], value);
                self.occurrences.push([self.commands.len(), offset, variable]);
            }
        }
        self.commands.push((*command, input));
    }

    /// Goes on to the next arrangement.
    pub(super) fn rename(&mut self, renamed: &[RenamedValue]) {
        for variable in &mut self.variables {
            let Some(old) = variable.current.take() else { continue };
            let found = renamed.iter().find(|found| found.class == variable.class && found.old == old);
            variable.current = found.map(|found| found.new.clone());
        }
    }

    /// Finds or creates the variable of a symbolic value.
    fn variable(&mut self, index: usize, value: &Value) -> usize {
        let (class, new) = (&self.classes.all[index], self.variables.len());
        let is_same = |other: &PathVariable| other.class == index && other.current.as_ref() == Some(value);
        if let Some(known) = self.variables.iter().position(is_same) {
            return known;
        }

        let (mut greater, mut unused, mut height) = (Vec::new(), class.pool.clone(), 1);
        for (number, other) in self.variables.iter_mut().enumerate() {
            let Some(current) = other.current.as_ref().filter(|_| other.class == index) else { continue };
            unused.retain(|unused| *unused != other.value);
            if class.usage == ValueUse::Ordered && class.gap(current) == class.gap(value) {
                if current < value {
                    other.greater.push(new);
                    height = height.max(other.height + 1);
                } else {
                    greater.push(number);
                }
            }
        }

        let (current, value) = (Some(value.clone()), unused.first().unwrap_or(value).clone());
        self.variables.push(PathVariable { class: index, current, value, greater, height });

        // The new variable lengthens the chains that pass through it.
        let mut raised = vec![new];
        while let Some(lower) = raised.pop() {
            for upper in self.variables[lower].greater.clone() {
                if self.variables[upper].height <= self.variables[lower].height {
                    self.variables[upper].height = self.variables[lower].height + 1;
                    raised.push(upper);
                }
            }
        }

        new
    }

    /// Checks that integers exist for the path and for any one command after it.
    pub(super) fn check_room(&self) -> Result<(), NarrowGap> {
        for variable in &self.variables {
            let class = &self.classes.all[variable.class];
            let gap = class.gap(&variable.value);
            if class.usage == ValueUse::Ordered && variable.height + class.inputs as i128 >= gap.1 - gap.0 {
                return Err(NarrowGap { class: variable.class, gap });
            }
        }
        Ok(())
    }

    /// Returns the commands with real values. Requires that the path had room before its last command.
    pub(super) fn finish(mut self) -> Vec<(CommandId, Input)> {
        for &[command, offset, variable] in &self.occurrences {
            self.commands[command].1[offset] = Some(self.value(&self.variables[variable]));
        }
        self.commands.iter().map(|command| self.classes.nested(command)).collect()
    }

    /// Chooses a variable's value: a small integer or a whole second, where the gap allows it.
    fn value(&self, variable: &PathVariable) -> Value {
        let class = &self.classes.all[variable.class];
        if class.usage != ValueUse::Ordered {
            return variable.value.clone();
        }
        let (low, high) = class.gap(&variable.value);
        let mut steps = 0;
        for other in &self.variables {
            if other.class == variable.class && class.gap(&other.value) == (low, high) {
                steps = steps.max(other.height + 1);
            }
        }
        let has_seconds = class.sort == ValueSort::Instant && steps * SECOND <= high - low;
        let (origin, unit) = if has_seconds { (EXAMPLE_INSTANT, SECOND) } else { (0, 1) };
        class.sort.value(origin.min(high - steps * unit).max(low) + variable.height * unit)
    }
}

impl ValueClasses<'_> {
    /// Converts a command to the form that the interpreter executes.
    pub(super) fn nested(&self, (command, input): &(CommandId, FlatValues)) -> (CommandId, Input) {
        (*command, Input(self.places.nest(self.places.commands[command.0].start, input)))
    }
}
