//! Takes the paths of a check to the comparison: those of the proof file, and those of the guided search.
//!
//! Suppose that `Settle`, the last command of a long lifecycle, paid out 80 percent of a rent and now pays 85. A random
//! walk hardly gets that far, but a check has a path to each outcome. That path may still show no difference: of a rent
//! of 1, both versions pay 0. So `Settle` gets a further outcome, whose guard is the condition for a difference, and
//! the guided search seeks that outcome like any other.

use selvedge_engine::__private::unbounded::{TimedRun, runs_to_outcomes};
use selvedge_engine::Options;
use selvedge_engine::declaration::Declaration;
use selvedge_report::declaration::with_system;
use selvedge_spec::ir::{CommandId, ExemptPart, Expr, LoweredSystem};
use std::cell::OnceCell;

/// The paths of one version, which are sought when they are first needed.
pub(crate) struct KnownPaths {
    /// The declaration with its outside systems.
    declaration: Declaration,
    to_outcomes: OnceCell<Vec<TimedRun>>,
}

impl KnownPaths {
    pub(crate) fn new(declaration: &Declaration) -> Self {
        // A migration passes only the service, and the paths go through its outside systems too.
        let as_written = LoweredSystem::without_messages(declaration.system.as_declared().clone());
        Self { declaration: with_system(declaration, as_written), to_outcomes: OnceCell::new() }
    }

    /// Returns a path to each outcome that is reached.
    pub(crate) fn to_outcomes(&self, options: &Options) -> &[TimedRun] {
        self.to_outcomes.get_or_init(|| runs_to_outcomes(&self.declaration, options))
    }

    /// Seeks paths whose last command satisfies a condition in the scope of its guards. The result also has the
    /// paths to the declared outcomes.
    pub(super) fn to_condition(&self, id: CommandId, condition: &Expr, options: &Options) -> Vec<TimedRun> {
        let mut system = LoweredSystem::clone(&self.declaration.lowered);
        let command = &mut system.commands[id.0];
        // This is a single outcome, which has the condition as its guard and changes nothing.
        let sought = command.with_only_guard(condition.clone()).outcomes;
        command.outcomes.splice(..0, sought);

        // The sought outcome comes first, so the ids of the others have grown by one. `answers` lists such ids for each
        // state, and is renumbered. Rules and exemptions can have them too, but the search does not need those.
        for outcome in command.answers.states.iter_mut().flatten().chain(&mut command.answers.absent) {
            outcome.0 += 1;
        }
        system.rules.clear();
        system.exemptions.retain(|it| !matches!(it.part, ExemptPart::Outcome(command, _) if command == id));

        runs_to_outcomes(&with_system(&self.declaration, system), options)
    }
}
