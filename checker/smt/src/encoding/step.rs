//! Encodes a step: the inputs of a command, the guards of an outcome, and the world after its changes.
//!
//! A *place* is a key, a field or an input, with records taken apart into their fields. A world is a set of functions
//! from keys, a few for each place. For `set { paid = true }` on the row `k`, the function after the step is
//! `paid_after(key) = if key == k { 1 } else { paid(key) }`. Proofs rely on this encoding, so it must admit every real
//! step.

use super::formula::{Moment, TermScope};
use super::lists::ELEMENT;
use super::script::{KEY, RowFunction, SmtScript};
use super::tuples::key_sort;
use selvedge_spec::ir::{CommandId, EntityId, OutcomeId, Path, PathRoots, Root, Step};
use selvedge_spec::places::PlaceId;

impl SmtScript<'_> {
    /// Declares the inputs of a command and defines the world after an outcome. Returns the scope of the guards.
    pub fn step(&mut self, step: (CommandId, OutcomeId)) -> TermScope {
        let (id, outcome) = step;
        let scope = self.declare_inputs(id);
        self.add_changes(outcome, &scope);
        self.define_world_after();
        scope
    }

    /// Declares the inputs of a command. Returns the scope of its guards.
    pub(crate) fn declare_inputs(&mut self, id: CommandId) -> TermScope {
        let places = self.places;
        let command = places.system.command(id);
        for place in places.commands[id.0].iter() {
            let (has, value) = self.input(place);
            if places.all[place].optional {
                self.text += &format!("(declare-const {has} Bool)\n");
            }
            self.text += &format!("(declare-const {value} Int)\n");
            self.assert_input_is_typed(place, &value);
            if self.is_list(place) {
                self.declare_input_list(place);
            }
        }

        let roots = PathRoots::new(Some(command.entity), Some(id));
        let scope = TermScope { roots, clock: self.declare_clock_reading(command), ..TermScope::world(Moment::Before) };
        let key = Path { root: Root::Input, steps: vec![Step::Input(command.key_input)] };
        TermScope { key: self.key_at(command.entity, &key, &scope), ..scope }
    }

    /// Asserts that an input is within its type. The decoder and the interpreter refuse any other, so it makes no step.
    fn assert_input_is_typed(&mut self, place: PlaceId, value: &str) {
        self.assert(&self.typed(place, value));
    }

    /// Asserts that an outcome answers the command: its own guard is true, and those of all outcomes above it are false.
    ///
    /// If the solver chooses among several outcomes, this is asserted only for the case that it takes this one.
    pub fn assert_answers(&mut self, outcome: OutcomeId, scope: &TermScope) {
        let command = self.places.system.command(scope.roots.command);
        for (index, candidate) in command.outcomes[..=outcome.0].iter().enumerate() {
            let Some(guard) = &candidate.guard else { continue };
            let must_be_true = index == outcome.0;
            match self.try_encoding(|script| script.condition(guard, must_be_true, scope)) {
                Ok(formula) => self.assert_if_taken(&formula),
                // Leaving out a guard without an encoding only admits more steps.
                Err(construct) => self.mark_approximated(construct),
            }
        }
    }

    /// Defines a new function for each one that the recorded changes write.
    pub(crate) fn define_world_after(&mut self) {
        // Each definition mentions the old function, which must not count as a read by a condition or an effect.
        let is_read = self.is_read.clone();
        for (entity, function) in self.written_functions() {
            let after = self.term_after(entity, function);
            self.define_function(&self.name_after(entity, function), entity, function, &after);
        }
        self.is_read = is_read;
    }

    /// Returns the value of a function for [`KEY`] after the step. The last write of a change counts.
    ///
    /// The order of the changes does not matter: the static analysis lets no step change a row twice, and the
    /// interpreter refuses such a step.
    pub(crate) fn term_after(&mut self, entity: EntityId, function: RowFunction) -> String {
        let mut after = self.read(entity, function, KEY, Moment::Before);
        for change in self.changes_of(entity) {
            if let Some((_, value)) = change.writes.iter().rfind(|(written, _)| *written == function) {
                let is_changed_row = &change.selects;
                after = format!("(ite {is_changed_row} {value} {after})");
            }
        }
        after
    }

    /// Defines a function from the keys of an entity. Its body reads the key as [`KEY`].
    pub(crate) fn define_function(&mut self, name: &str, entity: EntityId, function: RowFunction, body: &str) {
        // The function that counts the occurrences of an element in a list has that element as a second parameter.
        let takes_element = matches!(function, RowFunction::Occurrences(_));
        let element = if takes_element { format!(" ({ELEMENT} Int)") } else { String::new() };
        let key = key_sort(self.places, entity);
        self.text += &format!("(define-fun |{name}| (({KEY} {key}){element}) {} {body})\n", function.sort());
    }
}
