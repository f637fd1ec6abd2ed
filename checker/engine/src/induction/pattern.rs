//! All paths that follow a *pattern*, as one formula.
//!
//! The pattern lists the outcomes in the order in which runs first get to them: `Open, Apply, Offer`. In one *pass*, a
//! path may take each of these for each row, or leave it out. So `Open(1), Open(2), Apply(2), Offer(2)` fits one pass,
//! but an `Apply(1)` after it needs a second. The formula of a pass is about as large as that of one step that may be
//! any command, and the solver need not try the orders of steps that do not matter.
//!
//! A *loop* repeats a *round*, which is one outcome or a whole pass. If a path takes `Apply` 100 times to raise a
//! counter, the formula has the first and the last round, and only counts the 98 *skipped* ones between them.

use super::claims::StepId;
use super::model::SolverModel;
use super::session::SmtSession;
use crate::evidence::Setting;
use crate::simulation::{Run, RunStep};
use selvedge_smt::encoding::apply;
use selvedge_smt::encoding::clock::time_of_step;
use selvedge_smt::encoding::loops::RoundStep;
use selvedge_smt::encoding::paths::SymbolicStep;
use selvedge_smt::encoding::script::SmtScript;
use selvedge_smt::guesses::flow::ValueFlow;
use selvedge_spec::ir::{CommandId, EntityId, Expr, FieldId, Path, Root, System, entered_state, influencing_fields};
use std::collections::BTreeSet;

/// The maximum number of first worlds from which a path can start.
const MAX_FIRST_WORLDS: usize = 16;

/// The parts of a path that it can repeat any number of times.
#[derive(Clone, Copy, PartialEq)]
pub(super) enum Loops {
    None,
    /// Each step that changes a counter, and can follow itself.
    Steps,
    /// Every second pass, as a whole.
    Passes,
}

/// Optional steps, of which the taken ones are repeated.
struct PatternRound {
    steps: Vec<SymbolicStep>,
    /// The term for the number of further times that the round is taken; `None` if it is taken only once.
    repeats: Option<String>,
}

pub(super) struct SymbolicPath<'a> {
    pub(super) script: SmtScript<'a>,
    /// The system without the logs of messages.
    declared: &'a System,
    /// The term for the index of the first world.
    start: String,
    rounds: Vec<PatternRound>,
    /// For each loop, the term for the number of its skipped steps.
    skipped: Vec<String>,
}

impl<'a> SymbolicPath<'a> {
    /// Creates the path without steps, with room for some rows of each entity. Besides the guards, only the `sought`
    /// conditions will read them.
    pub(super) fn new(setting: &Setting<'a>, rows: &[usize], sought: &[&Expr]) -> Self {
        let worlds = &setting.first[..setting.first.len().min(MAX_FIRST_WORLDS)];
        let flow = ValueFlow::new(setting.places);
        // A key, field or input is *opaque* if the declaration only copies its values and tests them for equality.
        let mut script = SmtScript::small(setting.places, rows, worlds, &|place| flow.is_opaque(place));
        if setting.needs_one_row() {
            script.ignored = without_influence(setting.declared_system, sought);
        }
        let start = script.start_in(worlds);
        Self { script, declared: setting.declared_system, start, rounds: Vec::new(), skipped: Vec::new() }
    }

    /// Estimates the size of one pass. Each outcome has a step for each key of its entity, and each step counts once
    /// for each key, or for each list element of the script if those are more.
    pub(super) fn cost_of_pass(&self, pattern: &[StepId]) -> usize {
        let key_counts = pattern.iter().map(|(command, _)| self.keys_for(*command).len());
        key_counts.map(|keys| keys * keys.max(self.script.worlds.domain.elements.len())).sum()
    }

    /// Returns the terms for the keys of the rows that a command can address in this path.
    fn keys_for(&self, command: CommandId) -> &[String] {
        let entity = self.script.places.system.command(command).entity;
        &self.script.worlds.domain.named[entity.0]
    }

    /// Returns true if a pattern has such loops, or none are wanted.
    pub(super) fn allows(&self, pattern: &[StepId], loops: Loops) -> bool {
        match loops {
            Loops::None => true,
            Loops::Steps => pattern.iter().any(|step| self.is_loop(*step)),
            Loops::Passes => pattern.iter().any(|(command, outcome)| self.script.advances_counter(*command, *outcome)),
        }
    }

    /// Returns true if an outcome changes a counter, and can follow itself.
    fn is_loop(&self, step: StepId) -> bool {
        let (id, outcome) = step;
        let system = self.script.places.system;
        let command = system.command(id);
        let entered = entered_state(system.entity(command.entity), &command.outcome(outcome).effect);
        let is_possible_in = |state| command.answers.at(Some(state)).contains(&outcome);
        self.script.advances_counter(id, outcome) && entered.is_none_or(is_possible_in)
    }

    /// Encodes some passes through a pattern, in which the parts that `loops` names can be repeated.
    pub(super) fn add_passes(&mut self, pattern: &[StepId], passes: usize, loops: Loops) {
        for pass in 0..passes {
            if loops == Loops::Passes && pass % 2 == 1 {
                self.add_loop(pattern);
                continue;
            }
            for step in pattern {
                if loops == Loops::Steps && self.is_loop(*step) {
                    self.add_loop(&[*step]);
                } else {
                    let steps = self.script.add_round(&self.round_of(&[*step]));
                    self.rounds.push(PatternRound { steps, repeats: None });
                }
            }
        }
    }

    /// Lists a step for each of some outcomes, and each row of its entity.
    fn round_of(&self, outcomes: &[StepId]) -> Vec<RoundStep> {
        let mut steps = Vec::new();
        for &(command, outcome) in outcomes {
            steps.extend(self.keys_for(command).iter().map(|key| RoundStep { command, outcome, key: key.clone() }));
        }
        steps
    }

    /// Encodes the first and the last round of a loop. Any number of equal rounds between them are *skipped*: only
    /// their effect on counters is encoded.
    fn add_loop(&mut self, outcomes: &[StepId]) {
        let encoded = self.script.add_loop(&self.round_of(outcomes));
        self.skipped.push(encoded.skipped_steps);
        self.rounds.push(PatternRound { steps: encoded.first_round, repeats: Some(encoded.skipped_rounds) });
        self.rounds.push(PatternRound { steps: encoded.last_round, repeats: None });
    }

    /// Appends the last step, which the script has just encoded.
    pub(super) fn add_last_step(&mut self, step: SymbolicStep) {
        self.rounds.push(PatternRound { steps: vec![step], repeats: None });
    }

    /// Returns the assertion that limits the number of steps which the loops skip.
    pub(super) fn limit_on_skips(&self, steps: usize) -> String {
        format!("(assert (<= {} {steps}))", apply("+", "0", &self.skipped))
    }

    /// Reads the steps that the solver has chosen.
    pub(super) fn run_in_model(&mut self, session: &mut SmtSession<'_>) -> Option<Run> {
        let now = self.script.places.system.clock_start;
        let mut model = SolverModel::new(&mut session.solver, &mut self.script);
        let first = model.index(&self.start)?;

        let mut reader = RunReader { model, declared: self.declared, now, steps: Vec::new() };
        for round in &self.rounds {
            reader.read_round(round)?;
        }

        // Time can also pass after the last step, until the instant that a further step would have.
        let last_step = self.rounds.iter().flat_map(|round| &round.steps).next_back();
        reader.wait_until_step(last_step.map_or(0, |last| last.index + 1));
        Some(Run { first, steps: reader.steps })
    }
}

/// A run that is being read from a model of the solver.
struct RunReader<'m, 's, 'p> {
    model: SolverModel<'m, 's, 'p>,
    declared: &'p System,
    /// The instant at the end of `steps`.
    now: i64,
    steps: Vec<RunStep>,
}

impl RunReader<'_, '_, '_> {
    /// Appends the taken steps of a round, and its repeats; `None` if a value cannot be read.
    fn read_round(&mut self, round: &PatternRound) -> Option<()> {
        let mut commands = Vec::new();
        for step in &round.steps {
            // The model gives a true formula as 1.
            let taken = step.answers.iter().find(|answer| self.model.index(&answer.is_taken) == Some(1));
            let Some(answer) = taken else { continue };

            let command =
                RunStep::Command(answer.command, self.model.input(self.declared, answer.command, step.index)?);
            self.wait_until_step(step.index);
            self.steps.push(command.clone());
            commands.push(command);
        }

        // The skipped rounds repeat the commands of this one, without its waits.
        if let Some(repeats) = &round.repeats
            && !commands.is_empty()
        {
            let repeats = self.model.index(repeats)?;
            self.steps.extend(std::iter::repeat_n(commands, repeats).flatten());
        }
        Some(())
    }

    /// Appends a wait if the step with an index has a later instant.
    fn wait_until_step(&mut self, index: usize) {
        if let Some(instant) = self.model.instant(&time_of_step(index))
            && instant > self.now
        {
            self.steps.push(RunStep::Wait(instant - self.now));
            self.now = instant;
        }
    }
}

/// Collects the fields that influence neither a guard nor the `conditions`, assuming that rows are independent. A path
/// leaves them out, since even a counter that nothing reads makes the solver seek integer solutions.
fn without_influence(system: &System, conditions: &[&Expr]) -> BTreeSet<(EntityId, FieldId)> {
    // `influencing_fields` finds only reads of a condition's first variable, `Root::Bound(0)`: the `row` of
    // `all row in Order: ...`. There is only one row, so every path gets that root.
    let mut read = Vec::new();
    for condition in conditions {
        condition.visit_paths(&mut |path| read.push(Expr::Path(Path { root: Root::Bound(0), ..path.clone() })));
    }

    let mut fields = BTreeSet::new();
    for entity in (0..system.entities.len()).map(EntityId) {
        let influencing = influencing_fields(system, entity, &Vec::from_iter(&read));
        let all = (0..system.entity(entity).fields.len()).map(FieldId);
        fields.extend(all.filter(|field| !influencing.contains(field)).map(|field| (entity, field)));
    }
    fields
}
