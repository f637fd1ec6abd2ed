//! The steps that runs of the unchanged system have taken, against which each mutant is compared first.
//!
//! Most faults show in the first step that reaches their cell. So the runs to the cells are drawn and shortened once. A
//! mutant then takes only their last steps, and executes the shortest run at whose end it differs. A fault that shows
//! in none of them, such as one with a memory, still needs random runs of its own.

use super::{RandomRuns, with_runs};
use crate::declaration::{CommandError, Declaration};
use crate::evidence::{MakeSubject, Purpose, Violation, interpreter};
use crate::ledger::Origin;
use crate::options::Options;
use crate::simulation::{Run, RunStep};
use crate::subject::{Observed, Opaque};
use selvedge_spec::interpret::wire::Reply;
use selvedge_spec::interpret::{Input, World};
use selvedge_spec::ir::CommandId;

/// The maximum number of known steps.
const MAX_STEPS: usize = 1_000;

/// The last steps of short runs to the cells of a system.
#[expect(missing_debug_implementations, reason = "a run has none")]
pub struct KnownSteps {
    /// The shortest run comes first.
    steps: Vec<KnownStep>,
    /// The command of each step.
    commands: Vec<(CommandId, Input)>,
    /// The declared result of each step.
    results: Vec<Option<(Reply, Observed)>>,
}

/// The last step of a run.
struct KnownStep {
    run: Run,
    before: World,
    now: i64,
    command: (CommandId, Input),
    has_effect: bool,
}

impl KnownSteps {
    /// Executes the random runs of a check without a bound.
    ///
    /// # Errors
    /// As a check without a bound.
    pub fn of(declaration: &Declaration, options: &Options) -> Result<Self, CommandError> {
        with_runs(declaration, options, &interpreter, Purpose::violation_of(&|_| false), |mut runs| {
            runs.explore();
            let steps = runs.last_steps();
            let commands: Vec<_> = steps.iter().map(|step| step.command.clone()).collect();
            let declared = interpreter(&runs.setting.declaration.lowered, &commands).map_err(CommandError::usage)?;
            let results = steps.iter().enumerate().map(|(index, step)| step.result(&declared, index)).collect();
            Ok(Self { steps, commands, results })
        })?
    }

    /// Returns the rules that a mutant breaks in the shortest run at whose end it differs; none if there is no such run.
    ///
    /// # Errors
    /// As a check without a bound.
    pub fn violations(
        &self,
        declaration: &Declaration,
        options: &Options,
        make: MakeSubject<'_>,
    ) -> Result<Vec<Violation>, CommandError> {
        let mutant = make(&declaration.lowered, &self.commands).map_err(CommandError::usage)?;
        let differs = |(index, step): &(usize, &KnownStep)| step.result(&mutant, *index) != self.results[*index];
        let Some((_, step)) = self.steps.iter().enumerate().find(differs) else { return Ok(Vec::new()) };

        with_runs(declaration, options, make, Purpose::violation_of(&|_| true), |runs| {
            runs.evidence.follow(step.run.clone(), Origin::Run);
            runs.evidence.violations()
        })
    }
}

impl KnownStep {
    /// Executes the step, which has this index among the commands of the subject; `None` if it fails.
    fn result(&self, subject: &Opaque, index: usize) -> Option<(Reply, Observed)> {
        let (after, reply) = subject.step_at(&subject.restore(&self.before)?, index, self.now).ok()?;
        Some((reply, subject.observe_at(&after, self.now).ok()?))
    }

    /// Returns `None` unless the run ends with a command that is possible.
    fn of(runs: &RandomRuns<'_, '_>, run: &Run) -> Option<Self> {
        let (last @ RunStep::Command(id, input), before) = run.steps.split_last()? else { return None };
        let mut simulation = runs.setting.end_of(&Run { first: run.first, steps: before.to_vec() });
        // The simulation has further entities that log messages. The copy leaves them out.
        let before = World::merge(runs.setting.declared_system, [&simulation.world]);
        let now = simulation.now;
        let has_effect = simulation.take(last)?.has_effect;
        Some(Self { run: run.clone(), before, now, command: (*id, input.clone()), has_effect })
    }
}

impl RandomRuns<'_, '_> {
    /// Returns the last step of a short run to each cell. Of too many cells, those that change nothing are left out.
    fn last_steps(&self) -> Vec<KnownStep> {
        let mut steps: Vec<_> =
            self.corpus.runs_to_new_cells.iter().filter_map(|run| KnownStep::of(self, run)).collect();
        steps.sort_by_key(|step| !step.has_effect);
        steps.truncate(MAX_STEPS);

        let in_time = steps.into_iter().take_while(|_| self.evidence.stop().is_none());
        let mut short: Vec<_> =
            in_time.filter_map(|step| KnownStep::of(self, &self.shortened_to_cell(step.run))).collect();
        short.sort_by_key(|step| step.run.steps.len());
        short
    }
}
