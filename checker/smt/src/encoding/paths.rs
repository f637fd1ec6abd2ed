//! Encodes paths of a few steps in a world with few rows.
//!
//! A path is encoded in order: `SmtScript::small` declares the keys that can have rows, `start_in` fixes the first
//! world, each `optional_step` adds a step, and `last_step` ends the path. The engine executes each path that the
//! solver finds, so a restriction or an approximation here cannot cause a false verdict.
//!
//! For example, the path `Place?, Pay?, (any)` has two optional steps and a last one. The solver chooses which of the
//! first two are taken, all inputs, and the outcome of the last. Each step goes through three stages:
//!
//! 1. `declare_inputs` declares its inputs.
//! 2. `step_with` asserts its guards, and collects its changes.
//! 3. `advance` turns these changes into the world before the next step. The last step has `define_last_world` instead,
//!    so that a rule can read the worlds on both sides of it.

use super::changes::EncodedChange;
use super::clock::{time_of_step, wait_after_step};
use super::effects::IgnoredFields;
use super::formula::TermScope;
use super::next_world::NextWorld;
use super::step::StepEncoder;
use super::translator::Translator;
use selvedge_spec::ir::{CommandId, OutcomeId};
use selvedge_spec::places::{PlaceId, ValuePlaces};

/// A term of the sort `Bool`.
type BoolTerm = String;

/// A term of the sort `Int`.
type IntTerm = String;

/// One step of a path, which any of some outcomes can answer.
#[derive(Clone)]
pub struct SymbolicStep {
    /// The number of steps before it.
    pub index: usize,
    pub answers: Vec<PossibleAnswer>,
    /// The reading of the clock at the next step. The world after this step lasts until then.
    pub until: IntTerm,
}

impl SymbolicStep {
    /// Returns the single outcome of a step from [`PathEncoder::optional_step`].
    pub(super) fn only_answer(&self) -> &PossibleAnswer {
        &self.answers[0]
    }
}

#[derive(Clone)]
pub struct PossibleAnswer {
    /// The formula that this outcome answers.
    pub is_taken: BoolTerm,
    pub command: CommandId,
    pub outcome: OutcomeId,
    pub scope: TermScope,
}

/// Adds steps to the end of a path. `loops.rs` has its methods for rounds of steps.
pub(super) struct PathEncoder<'s, 'a> {
    pub(super) translator: Translator<'s, 'a>,
    pub(super) ignored: &'s IgnoredFields,
}

impl<'a> PathEncoder<'_, 'a> {
    /// Lets a path take a step of one outcome for one key, or leave it out. The world after it becomes the one before the next.
    pub(super) fn optional_step(&mut self, command: CommandId, outcome: OutcomeId, key: &str) -> SymbolicStep {
        let mut scope = self.declare_inputs(command);
        // The solver chooses this Boolean. If it is true, the input has to address `key`.
        let is_taken = self.translator.text.implying(&format!("(= {} {key})", scope.key));
        key.clone_into(&mut scope.key);

        let step = self.step_with(vec![PossibleAnswer { is_taken, command, outcome, scope }]);
        self.next_world().advance();
        step
    }

    /// Adds a step that has no command, and consists only of a change.
    pub(super) fn push_step(&mut self, change: EncodedChange) {
        self.translator.worlds.changes.add([change]);
        // Each step of a path reads a time of its own, so that of the next one has to be declared.
        self.wait_after_step();
        self.next_world().advance();
    }

    /// Defines the world after the last step of a path, which any outcome can answer.
    pub(super) fn last_step(&mut self) -> SymbolicStep {
        let choice = self.translator.text.constant();
        let mut answers = Vec::new();
        for command in (0..self.translator.places.system.commands.len()).map(CommandId) {
            let scope = self.declare_inputs(command);
            for outcome in self.translator.places.system.command(command).outcome_ids() {
                let is_taken = format!("(= {choice} {})", answers.len());
                answers.push(PossibleAnswer { is_taken, command, outcome, scope: scope.clone() });
            }
        }
        // The solver has to choose one of the answers.
        self.translator.text.assert(&format!("(< (- 1) {choice} {})", answers.len()));
        let step = self.step_with(answers);
        self.next_world().define_last_world();
        step
    }

    fn declare_inputs(&mut self, command: CommandId) -> TermScope {
        // In a path, each command reads the true time.
        let clock = time_of_step(self.translator.worlds.position.step());
        let scope = TermScope { clock, ..self.steps().declare_inputs(command) };
        self.assert_one_tenant(command);
        scope
    }

    /// Encodes the guards and effects of each answer, and lets time pass. The caller defines the world after the step.
    fn step_with(&mut self, answers: Vec<PossibleAnswer>) -> SymbolicStep {
        for answer in &answers {
            self.steps().offer(answer.outcome, &answer.scope, &answer.is_taken);
        }
        SymbolicStep { index: self.translator.worlds.position.step(), answers, until: self.wait_after_step() }
    }

    /// Asserts that the inputs of a command have one tenant, as those from the server do.
    fn assert_one_tenant(&mut self, command: CommandId) {
        let Translator { text, worlds, places, .. } = &mut self.translator;
        if let Some(equation) = same_tenants(places, &worlds.input_values(command)) {
            text.assert(&equation);
        }
    }

    fn wait_after_step(&mut self) -> IntTerm {
        wait_after_step(self.translator.text, self.translator.worlds)
    }

    fn steps(&mut self) -> StepEncoder<'_, 'a> {
        StepEncoder { translator: self.translator.reborrow(), ignored: self.ignored }
    }

    fn next_world(&mut self) -> NextWorld<'_, 'a> {
        NextWorld { text: self.translator.text, worlds: self.translator.worlds }
    }
}

/// States that the tenants among some values are equal; `None` if there are fewer than two.
pub fn same_tenants(places: &ValuePlaces<'_>, values: &[(PlaceId, IntTerm)]) -> Option<BoolTerm> {
    let mut tenants = Vec::new();
    for (place, term) in values {
        if !places.is_record(*place) && places.system.is_tenant(&places.all[*place].ty) {
            tenants.push(term.as_str());
        }
    }
    if tenants.len() > 1 { Some(format!("(= {})", tenants.join(" "))) } else { None }
}
