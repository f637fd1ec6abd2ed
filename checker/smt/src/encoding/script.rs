//! An SMT-LIB script under construction, as its callers see it.
//!
//! The script only owns the parts of the state. Each method hands those that a job needs to the module for that job.
//! `constructors.rs` starts a script.

use super::clock::{NOW, wait};
use super::domain::Domain;
use super::effects::IgnoredFields;
use super::first_world::FirstWorld;
use super::formula::{Moment, TermScope};
use super::gaps::Gaps;
use super::loops::{EncodedLoop, RoundStep, advances_counter};
use super::paths::{PathEncoder, SymbolicStep};
use super::quantifiers::Quantifier;
use super::row_step::{RowStep, WorldStep, step_on_row, step_on_world};
use super::rows::RowTerm;
use super::signature::{RowFunction, Signature};
use super::step::StepEncoder;
use super::step_rules::{breaks, in_changed_row, stays_due};
use super::sum_laws::{RestDomains, SumLaws};
use super::sums::RowLimits;
use super::text::SmtText;
use super::translator::{Aggregates, Translator};
use super::world::Worlds;
use super::{TRUE, has_value};
use selvedge_spec::interpret::World;
use selvedge_spec::ir::{CommandId, EntityId, Expr, OutcomeId, Rule};
use selvedge_spec::places::ValuePlaces;

/// An SMT-LIB script under construction.
#[derive(Clone)]
pub struct SmtScript<'a> {
    pub places: &'a ValuePlaces<'a>,
    pub text: SmtText,
    pub worlds: Worlds<'a>,
    pub gaps: Gaps,
    aggregates: Aggregates,
    /// The fields whose assignments a path leaves out, since nothing that it asks for depends on them.
    pub ignored: IgnoredFields,
    /// The term for the time that the command of [`Self::step`] reads, for showing a counterexample.
    pub clock_reading: String,
}

impl<'a> SmtScript<'a> {
    /// Starts a script that has declared a world, and assumes nothing about its rows.
    pub(super) fn declare(signature: Signature<'a>, domain: Domain) -> Self {
        let mut text = SmtText::new();
        let worlds = Worlds::declare(&mut text, signature, domain);
        Self {
            places: signature.places,
            text,
            worlds,
            gaps: Gaps::default(),
            aggregates: Aggregates::default(),
            ignored: IgnoredFields::new(),
            clock_reading: NOW.to_owned(),
        }
    }

    fn translator(&mut self) -> Translator<'_, 'a> {
        self.steps().translator
    }

    fn steps(&mut self) -> StepEncoder<'_, 'a> {
        let Self { text, worlds, gaps, aggregates, ignored, .. } = self;
        StepEncoder { translator: Translator::new(text, worlds, gaps, aggregates), ignored }
    }

    fn path(&mut self) -> PathEncoder<'_, 'a> {
        let StepEncoder { translator, ignored } = self.steps();
        PathEncoder { translator, ignored }
    }

    fn sum_laws(&mut self) -> SumLaws<'_, 'a> {
        SumLaws { text: &mut self.text, worlds: &mut self.worlds, sums: &self.aggregates.sums }
    }

    /// Adds to the script what `encode` does, unless that needs a construct without an encoding.
    pub fn attempt<T>(&mut self, encode: impl FnOnce(&mut Self) -> T) -> Option<T> {
        // The commands can be long, so they are left out of the copy, and then put back before the new ones.
        let commands = self.text.take();
        let earlier = self.clone();
        let result = encode(self);

        let is_supported = self.gaps.unsupported.is_none();
        if !is_supported {
            *self = earlier;
        }
        self.text.put_back(commands);
        is_supported.then_some(result)
    }

    /// Returns the formula that `encode` writes about the world after the step; `None` if it reads nothing that the
    /// step writes, and so has the same value as before the step.
    pub fn if_affected(&mut self, encode: impl FnOnce(&mut Self) -> String) -> Option<String> {
        self.worlds.reads_changes = false;
        let formula = encode(self);

        // A construct without an encoding may read anything.
        if self.worlds.reads_changes || self.gaps.unsupported.is_some() { Some(formula) } else { None }
    }
}

/// Text and formulas.
impl SmtScript<'_> {
    pub fn assert(&mut self, formula: &str) {
        self.text.assert(formula);
    }

    /// Applies a function to a key in one of the worlds of the step.
    pub fn read(&mut self, entity: EntityId, function: RowFunction, key: &str, moment: Moment) -> String {
        self.worlds.read(entity, function, key, moment)
    }

    /// States that a condition has a truth value. The formula may be weaker than the condition, and must not be negated.
    pub fn condition(&mut self, condition: &Expr, value: bool, scope: &TermScope) -> String {
        self.translator().condition(condition, value, scope)
    }

    /// Returns the term for a number. A condition without quantifiers counts as 0 or 1.
    pub fn number(&mut self, number: &Expr, scope: &TermScope) -> String {
        self.translator().number(number, scope)
    }

    /// States that all rows of an entity have their types.
    pub fn types(&mut self, entity: EntityId, moment: Moment) -> String {
        Quantifier::All.over_rows(&mut self.translator(), entity, moment, &|translator, key| {
            RowTerm { entity, key, moment }.types(translator.worlds)
        })
    }

    /// States that one row has its types.
    pub fn types_of_row(&mut self, entity: EntityId, key: &str, moment: Moment) -> String {
        RowTerm { entity, key, moment }.types(&mut self.worlds)
    }

    /// States that after the step some row has a key or a value outside its type.
    pub fn breaks_types(&mut self, entity: EntityId) -> String {
        let moment = Moment::After;
        Quantifier::Some.over_rows(&mut self.translator(), entity, moment, &|translator, key| {
            RowTerm { entity, key, moment }.breaks_types(translator.worlds)
        })
    }

    /// States that all rows of an entity satisfy the facts of their states, or that one does not.
    pub fn facts(&mut self, entity: EntityId, value: bool, moment: Moment) -> String {
        Quantifier::of_universal(value).over_rows(&mut self.translator(), entity, moment, &|translator, key| {
            has_value(RowTerm { entity, key, moment }.facts(translator.worlds), value)
        })
    }

    /// States that one row satisfies the facts of its state.
    pub fn facts_of_row(&mut self, entity: EntityId, key: &str, moment: Moment) -> String {
        RowTerm { entity, key, moment }.facts(&mut self.worlds)
    }

    /// Returns the term for the first element of the list with an identifier, unless the script has said nothing about
    /// first elements.
    pub fn known_first_element(&self, id: &str) -> Option<String> {
        self.aggregates.built_lists.known_first_element(id)
    }
}

/// Counts and sums over rows.
impl SmtScript<'_> {
    /// Returns true if the script has a count or a sum over an entity.
    pub fn sums_over(&self, entity: EntityId) -> bool {
        self.aggregates.sums.has_any_over(entity)
    }

    /// Returns true if the script has a sum that is no count.
    pub fn adds_values(&self) -> bool {
        self.aggregates.sums.adds_values()
    }

    /// Fixes the keys that the rests cover, and asserts the laws of single sums and of pairs. Call it after all formulas
    /// are encoded: a key that is named later would change what the rests stand for.
    pub fn relate_sums(&mut self) -> RestDomains {
        self.sum_laws().relate_sums()
    }

    /// Asserts the laws that few proofs need.
    pub fn relate_sums_further(&mut self, domains: &RestDomains) {
        self.sum_laws().relate_sums_further(domains);
    }

    /// Asserts that the sums so far fit into 64 bits, if their terms are small. Returns the limits on rows that this
    /// assumes.
    pub fn assume_exact_sums(&mut self) -> RowLimits {
        self.aggregates.sums.assume_exact_sums(&mut self.text)
    }
}

/// A single step.
impl SmtScript<'_> {
    /// Declares the world in which the command was issued. Without it, `basis` marks a script as unsupported.
    pub fn declare_basis(&mut self) {
        self.worlds.declare_basis(&mut self.text);
    }

    /// Declares the inputs of a command and defines the world after an outcome. Returns the scope of the guards.
    pub fn step(&mut self, step: (CommandId, OutcomeId)) -> TermScope {
        let (command, outcome) = step;
        let scope = self.steps().step(command, outcome);
        self.clock_reading.clone_from(&scope.clock);
        scope
    }

    /// Asserts that an outcome answers the command.
    pub fn assert_answers(&mut self, outcome: OutcomeId, scope: &TermScope) {
        self.steps().assert_answers(outcome, scope, TRUE);
    }

    /// Declares a row, and defines the world after any step that concerns its entity.
    pub fn step_on_row(&mut self, entity: EntityId) -> RowStep {
        step_on_row(&mut self.steps(), entity)
    }

    /// Defines the world after any step.
    pub fn step_on_world(&mut self) -> WorldStep {
        step_on_world(&mut self.steps())
    }

    /// Lets time pass. Returns the scope of the same rows at the later instant.
    pub fn wait(&mut self) -> TermScope {
        wait(&mut self.text)
    }

    /// States that an outcome breaks a rule over steps; `None` if the rule does not apply to it.
    pub fn breaks(&mut self, rule: &Rule, outcome: OutcomeId, scope: &TermScope) -> Option<String> {
        breaks(&mut self.translator(), rule, outcome, scope)
    }

    /// States that a condition has a value for some row that the step changes; `None` if the step can change
    /// any number of rows.
    pub fn in_changed_row(&mut self, entity: EntityId, condition: &Expr, value: bool) -> Option<String> {
        in_changed_row(&mut self.translator(), entity, condition, value)
    }

    /// States that a timer is still due after an outcome; `None` if that does not fire a timer.
    pub fn stays_due(&mut self, outcome: OutcomeId, before: &TermScope) -> Option<String> {
        stays_due(&mut self.translator(), outcome, before)
    }
}

/// A path of several steps.
impl SmtScript<'_> {
    /// Asserts that the world is one of some worlds. Returns the term for its index.
    pub fn start_in(&mut self, worlds: &[World]) -> String {
        FirstWorld { text: &mut self.text, worlds: &mut self.worlds }.start_in(worlds)
    }

    /// Returns true if an outcome adds the same amount to a number each time, as in `n = n + 2`, so that a path can skip
    /// its repetitions.
    pub fn advances_counter(&self, command: CommandId, outcome: OutcomeId) -> bool {
        advances_counter(self.places.system, &self.ignored, command, outcome)
    }

    /// Adds a *round* to the path: some steps in their order, each of which may be left out.
    pub fn add_round(&mut self, round: &[RoundStep]) -> Vec<SymbolicStep> {
        self.path().add_round(round)
    }

    /// Adds any number of such rounds to the path.
    pub fn add_loop(&mut self, round: &[RoundStep]) -> EncodedLoop {
        self.path().add_loop(round)
    }

    /// Defines the world after the last step of a path, which any outcome can answer.
    pub fn last_step(&mut self) -> SymbolicStep {
        self.path().last_step()
    }
}
