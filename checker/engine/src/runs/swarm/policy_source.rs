//! Draws random [policies](super::policy), and variations of them.

use super::policy::{AlternativeChoice, InputPreference, PolicyEntry, RunPolicy};
use super::program::{InputRange, RowProgram, RowTransition};
use super::terms::as_number;
use super::timed_row::state_index;
use crate::runs::boundaries::numbers_in_guards;
use crate::runs::inputs::RandomInputs;
use crate::runs::odds::Odds;
use crate::simulation::{RunStep, Simulation};
use crate::support::random::Rng;
use selvedge_spec::interpret::{Input, Value};
use selvedge_spec::ir::CommandId;
use selvedge_spec::sort::sort_by_key;
use std::collections::BTreeSet;

/// The number of sample inputs for each transition.
const SAMPLES: usize = 8;

/// The choices for [`PolicyEntry::one_in`]: with 4, a run tries the entry at one step in four.
const ODDS: [u8; 8] = [1, 1, 1, 2, 2, 2, 4, 16];

/// The odds of each entry of a fair policy. They are above 1, so that no entry always goes before the later ones.
const FAIR_ODDS: u8 = 3;

/// The choices for the part of a guard such as `a || b` that a run tries to satisfy.
const ALTERNATIVES: [AlternativeChoice; 3] =
    [AlternativeChoice::First, AlternativeChoice::Last, AlternativeChoice::NewAtEachStep];

/// The choices for the share of the transitions that a policy omits, in sixteenths.
const OMITTED: [u8; 4] = [0, 0, 4, 8];

/// A change of a policy at one transition. If the policy lacks that transition, `Omit` and `RedrawEntry` act as
/// `PutFirst`.
#[derive(Clone, Copy)]
enum PolicyMutation {
    /// Draws all entries anew for the state in which the transition starts.
    RedrawState,
    Omit,
    RedrawEntry,
    PutFirst,
}

/// The number after each choice is its weight in a random draw, here and in the tables below.
const MUTATIONS: [(PolicyMutation, u8); 4] = [
    (PolicyMutation::RedrawState, 1),
    (PolicyMutation::Omit, 1),
    (PolicyMutation::RedrawEntry, 1),
    (PolicyMutation::PutFirst, 1),
];

/// The variant of [`InputPreference`] that is drawn. If the first two do not suit an input, it gets `OneOf`.
#[derive(Clone, Copy)]
enum PreferenceKind {
    NearField,
    Counting,
    OneOf,
    Fixed,
}

const PREFERENCE_KINDS: [(PreferenceKind, u8); 4] = [
    (PreferenceKind::NearField, 1),
    (PreferenceKind::Counting, 1),
    (PreferenceKind::OneOf, 1),
    (PreferenceKind::Fixed, 5),
];

/// The source of a preferred number.
#[derive(Clone, Copy)]
enum PreferredNumber {
    Highest,
    Lowest,
    One,
    Sampled,
    NearConstant,
    /// Between any constant and a number in the guards of the command.
    BetweenConstants,
    /// Any number of the type, divided by a random power of two, so that small ones are frequent too.
    AnyMagnitude,
}

const PREFERRED_NUMBERS: [(PreferredNumber, u8); 7] = [
    (PreferredNumber::Highest, 3),
    (PreferredNumber::Lowest, 2),
    (PreferredNumber::One, 1),
    (PreferredNumber::Sampled, 1),
    (PreferredNumber::NearConstant, 1),
    (PreferredNumber::BetweenConstants, 2),
    (PreferredNumber::AnyMagnitude, 2),
];

/// Draws policies for a program.
pub(super) struct PolicySource<'p> {
    program: &'p RowProgram<'p>,
    /// The transitions that change the row, for each [state](state_index).
    changing: Vec<Vec<usize>>,
    /// Inputs for each transition, as random runs draw them. They supply the texts, records and lists.
    samples: Vec<Vec<Input>>,
    constants: Vec<i128>,
    /// The numbers in the guards of each command.
    guard_numbers: Vec<Vec<i128>>,
    pub(super) random: Rng,
}

impl<'p> PolicySource<'p> {
    pub(super) fn new(program: &'p RowProgram<'p>, mut inputs: RandomInputs<'_>, start: &Simulation<'_>) -> Self {
        let mut changing = vec![Vec::new(); program.state_count()];
        let mut samples = Vec::new();
        for (index, transition) in program.transitions.iter().enumerate() {
            if transition.outcome.changes_rows() {
                changing[state_index(transition.from())].push(index);
            }
            samples.push((0..SAMPLES).filter_map(|_| sample_for(transition, &mut inputs, start)).collect());
        }
        let constants = inputs.constants.iter().filter(|it| matches!(it, Value::Int(_))).map(as_number).collect();
        Self {
            program,
            changing,
            samples,
            constants,
            guard_numbers: numbers_in_guards(program.system),
            random: inputs.random,
        }
    }

    /// Draws a policy. One in four `persists`: its runs repeat a transition as long as they can. One in two is
    /// *regular*: its runs leave nothing to chance.
    pub(super) fn policy(&mut self) -> RunPolicy {
        let states = (0..self.changing.len()).map(|state| self.entries(state).into()).collect();
        RunPolicy { states, persists: self.random.one_in(4), is_regular: self.random.bool() }
    }

    /// Draws a policy that gives each transition of some commands its chance, and has no others.
    pub(super) fn fair_policy(&mut self, commands: &BTreeSet<CommandId>) -> RunPolicy {
        let mut states = Vec::new();
        for mut transitions in self.changing.clone() {
            transitions.retain(|transition| commands.contains(&self.program.transitions[*transition].command_id()));
            states
                .push(transitions.into_iter().map(|it| PolicyEntry { one_in: FAIR_ODDS, ..self.entry(it) }).collect());
        }
        RunPolicy { states, persists: false, is_regular: false }
    }

    /// Returns a policy that differs from another in one transition, or in all of its state.
    pub(super) fn mutated(&mut self, policy: &RunPolicy) -> RunPolicy {
        let transition = self.random.usize(..self.program.transitions.len());
        let state = state_index(self.program.transitions[transition].from());
        let mut entries = policy.states[state].to_vec();
        let position = entries.iter().position(|entry| entry.transition == transition);
        entries.retain(|entry| entry.transition != transition);
        match (self.random.weighted(&MUTATIONS), position) {
            (PolicyMutation::RedrawState, _) => entries = self.entries(state),
            (PolicyMutation::Omit, Some(_)) => {}
            (PolicyMutation::RedrawEntry, Some(position)) => entries.insert(position, self.entry(transition)),
            (PolicyMutation::PutFirst, _) | (PolicyMutation::Omit | PolicyMutation::RedrawEntry, None) => {
                entries.insert(0, self.entry(transition));
            }
        }

        let mut mutated = RunPolicy { is_regular: self.random.bool(), ..policy.clone() };
        mutated.states[state] = entries.into();
        mutated
    }

    /// Draws the entries for a state: its transitions in a random order, with some omitted, but never the first.
    fn entries(&mut self, state: usize) -> Vec<PolicyEntry> {
        let omitted = self.random.one_of(&OMITTED);
        let mut ranked: Vec<_> = self.changing[state].iter().map(|it| (self.random.u32(..), *it)).collect();
        sort_by_key(&mut ranked, |(rank, _)| *rank);

        let mut entries = Vec::new();
        for (_, transition) in ranked {
            if entries.is_empty() || !self.random.sixteenths(omitted) {
                entries.push(self.entry(transition));
            }
        }
        entries
    }

    /// Draws the odds and the preferred inputs for a transition.
    pub(super) fn entry(&mut self, transition: usize) -> PolicyEntry {
        let inputs = 0..self.program.transitions[transition].ranges.len();
        PolicyEntry {
            transition,
            one_in: self.random.one_of(&ODDS),
            alternative: self.random.one_of(&ALTERNATIVES),
            preferences: inputs.map(|input| self.preference(transition, input)).collect(),
        }
    }

    fn preference(&mut self, transition: usize, input: usize) -> InputPreference {
        let RowTransition { command, ranges, .. } = &self.program.transitions[transition];
        if input == command.key_input {
            return InputPreference::Key;
        }

        let field_count = self.program.system.entity(self.program.entity).fields.len();
        // Only an integer, a Boolean or an enum has a range.
        match (self.random.weighted(&PREFERENCE_KINDS), ranges[input]) {
            (PreferenceKind::NearField, Some(range)) if field_count > 0 => {
                let field = self.random.usize(..field_count);
                InputPreference::NearField { range, field, offset: self.random.i8(-1..=1).into() }
            }
            (PreferenceKind::Counting, Some(range)) => InputPreference::Counting(range),
            (PreferenceKind::Fixed, _) => InputPreference::Fixed(self.value(transition, input)),
            (PreferenceKind::OneOf | PreferenceKind::NearField | PreferenceKind::Counting, _) => {
                InputPreference::OneOf((0..SAMPLES).map(|_| self.value(transition, input)).collect())
            }
        }
    }

    /// Draws a value for an input. It is absent if the drawn sample lacks it, or if there is no sample.
    fn value(&mut self, transition: usize, input: usize) -> Option<Value> {
        let sample = self.random.choice(&self.samples[transition])?.0[input].as_ref()?;
        let transition = &self.program.transitions[transition];
        let Some(range) = transition.ranges[input] else { return Some(sample.clone()) };

        let sampled = as_number(sample);
        Some(range.nearest(self.number(transition.command_id(), range, sampled)))
    }

    /// Draws a number for an input of a command. Many are ends of its type. A run changes such a number as little as
    /// possible until the guard holds, and so tries the ends of what the guard allows.
    fn number(&mut self, command: CommandId, range: InputRange, sampled: i128) -> i128 {
        let random = &mut self.random;
        match random.weighted(&PREFERRED_NUMBERS) {
            PreferredNumber::Highest => range.high,
            PreferredNumber::Lowest => range.low,
            PreferredNumber::One => 1,
            PreferredNumber::Sampled => sampled,
            PreferredNumber::NearConstant => one_of_or_zero(random, &self.constants) + i128::from(random.i8(-1..=1)),
            PreferredNumber::BetweenConstants => {
                let constant = one_of_or_zero(random, &self.constants);
                let in_guard = one_of_or_zero(random, &self.guard_numbers[command.0]);
                random.i128(constant.min(in_guard)..=constant.max(in_guard))
            }
            PreferredNumber::AnyMagnitude => random.i128(range.low..=range.high) >> random.u32(..=range.size().ilog2()),
        }
    }
}

fn one_of_or_zero(random: &mut Rng, numbers: &[i128]) -> i128 {
    random.choice(numbers).copied().unwrap_or(0)
}

fn sample_for(transition: &RowTransition<'_>, inputs: &mut RandomInputs<'_>, start: &Simulation<'_>) -> Option<Input> {
    let command = transition.command_id();
    inputs.change_style_to_only([command].into_iter());
    match inputs.command(start)? {
        RunStep::Command(id, input) if id == command => Some(input),
        _ => None,
    }
}
