//! Encodes a step: the inputs of a command, the guards of an outcome, and its changes. Proofs rely on this encoding, so
//! it must admit every real step.

use super::TRUE;
use super::clock::declare_clock_reading;
use super::effects::{Effects, IgnoredFields};
use super::formula::{Moment, TermScope};
use super::list_laws::ListLaws;
use super::translator::Translator;
use selvedge_spec::ir::{CommandId, OutcomeId, Path, PathRoots, Root, Step};
use selvedge_spec::places::PlaceId;

/// Adds the commands and the outcomes of a step to a script.
pub(super) struct StepEncoder<'s, 'a> {
    pub(super) translator: Translator<'s, 'a>,
    pub(super) ignored: &'s IgnoredFields,
}

impl StepEncoder<'_, '_> {
    /// Declares the inputs of a command and defines the world after an outcome. Returns the scope of the guards.
    pub(super) fn step(&mut self, id: CommandId, outcome: OutcomeId) -> TermScope {
        let scope = self.declare_inputs(id);
        self.add_changes(outcome, &scope, TRUE);
        self.translator.worlds.define_world_after(self.translator.text);
        scope
    }

    /// Declares the inputs of a command. Returns the scope of its guards.
    pub(super) fn declare_inputs(&mut self, id: CommandId) -> TermScope {
        let places = self.translator.places;
        let command = places.system.command(id);
        for place in places.commands[id.0].iter() {
            let (has, value) = self.translator.worlds.input(place);
            if places.all[place].optional {
                *self.translator.text += &format!("(declare-const {has} Bool)\n");
            }
            *self.translator.text += &format!("(declare-const {value} Int)\n");
            self.assert_input_is_typed(place, &value);
            if self.translator.worlds.signature.is_list(place) {
                ListLaws { text: self.translator.text, worlds: self.translator.worlds }.declare_input_list(place);
            }
        }

        let roots = PathRoots::new(Some(command.entity), Some(id));
        let clock = declare_clock_reading(self.translator.text, self.translator.worlds.signature, command);
        let scope = TermScope { roots, clock, ..TermScope::world(Moment::Before) };
        let key = Path { root: Root::Input, steps: vec![Step::Input(command.key_input)] };
        TermScope { key: self.translator.key_at(command.entity, &key, &scope), ..scope }
    }

    /// Asserts that an input is within its type. The decoder and the interpreter refuse any other, so it makes no step.
    fn assert_input_is_typed(&mut self, place: PlaceId, value: &str) {
        self.translator.text.assert(&self.translator.worlds.signature.typed(place, value));
    }

    /// Encodes one of several outcomes among which the solver chooses. Its changes and guards apply only if the formula
    /// `is_taken` holds.
    pub(super) fn offer(&mut self, outcome: OutcomeId, scope: &TermScope, is_taken: &str) {
        self.add_changes(outcome, scope, is_taken);
        self.assert_answers(outcome, scope, is_taken);
    }

    fn add_changes(&mut self, outcome: OutcomeId, scope: &TermScope, is_taken: &str) {
        let mut effects = Effects { translator: self.translator.reborrow(), ignored: self.ignored, is_taken };
        let changes = effects.changes(outcome, scope);
        self.translator.worlds.changes.add(changes);
    }

    /// Asserts that an outcome answers the command if it is taken: its own guard is true, and those of all outcomes above
    /// it are false.
    pub(super) fn assert_answers(&mut self, outcome: OutcomeId, scope: &TermScope, is_taken: &str) {
        let command = self.translator.places.system.command(scope.roots.command);
        for (index, candidate) in command.outcomes[..=outcome.0].iter().enumerate() {
            let Some(guard) = &candidate.guard else { continue };
            let must_be_true = index == outcome.0;
            match self.translator.try_encoding(|translator| translator.condition(guard, must_be_true, scope)) {
                Ok(formula) => self.translator.text.assert_if_taken(is_taken, &formula),
                // Leaving out a guard without an encoding only admits more steps.
                Err(construct) => self.translator.gaps.mark_approximated(construct),
            }
        }
    }
}
