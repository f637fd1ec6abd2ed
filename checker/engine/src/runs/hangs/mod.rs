//! Seeks a *hang*: a fair run in which one row waits forever for the goal of a liveness rule.
//!
//! Take a copy loop whose `block` does nothing once less than 512 bytes are left. The runs have found `start(7), block`.
//! This search replaces the 7 by values that hurt, such as 513, and then repeats the fair commands until the row repeats.
//!
//! | module | job |
//! |---|---|
//! | `walk` | a run with one row, and the commands that it may use |
//! | `stems`, `boundary_stems`, `random_stems` | runs that end while the row waits |
//! | `values` | the inputs to try |
//! | `rounds`, `tail`, `cycle_finder` | repeat a few commands after a stem, record the rows, and notice when they repeat |
//! | `cycle`, `cone` | tell whether a cycle is fair, and which fields it may ignore |
//! | `traps` | asks the solver about a row that neither stops waiting nor repeats |
//!
//! A *stem* is the part of a hang before its cycle, here `start(513)`.
//!
//! The world has one row, and no command relates it to another. So that row's commands are all that fairness can ask for.

mod boundary_stems;
mod cone;
mod cycle;
mod cycle_finder;
mod random_stems;
mod rounds;
mod stems;
mod tail;
mod traps;
mod values;
mod walk;

use super::RandomRuns;
use super::inputs::RandomInputs;
use crate::evidence::{Hang, record_hang};
use crate::rules::RuleId;
use crate::rules::row_liveness::RowLiveness;
use crate::simulation::Run;
use crate::support::numbers::plural;
use selvedge_spec::interpret::Row;
use selvedge_spec::ir::{CommandId, Fairness, FieldId, StateId};
use std::collections::BTreeSet;
use traps::TrapTries;
use values::{InputOrder, Values};
use walk::RowWalk;

/// The extent of a search.
#[derive(Clone, Copy, PartialEq)]
enum HangEffort {
    /// Before the harder attempts at a proof. It seeks no [trap](HangSolver::trap), which costs more than these do.
    #[cfg(feature = "solver")]
    Brief,
    Full,
}

impl HangEffort {
    /// Returns the steps that the search may execute.
    fn steps(self) -> usize {
        if self == Self::Full { 120_000 } else { 15_000 }
    }
}

/// The questions about all values that only a solver can answer. It answers no if it cannot tell.
pub(crate) trait HangSolver {
    /// Returns true if no input lets the commands of an assumption change a row with the same state and the same `fields`.
    fn is_disabled(&mut self, fair: &Fairness, row: &Row, fields: &BTreeSet<FieldId>) -> bool;

    /// Returns the states of a *trap* with these rows: a set of waiting rows that no fair command and no timer leaves.
    fn trap(&mut self, rows: &[Row]) -> Option<BTreeSet<StateId>>;
}

struct HangSearch<'s, 'e, 'a> {
    runs: &'s mut RandomRuns<'e, 'a>,
    rule: RowLiveness<'a>,
    solver: Option<&'s mut dyn HangSolver>,
    /// The commands that a walk may use.
    commands: BTreeSet<CommandId>,
    values: Values,
    inputs: RandomInputs<'a>,
    /// The order in which the inputs of a fair command are tried. Random attempts alternate between small numbers first
    /// and large ones first: a command that always sends 1 byte would need too many rounds to use up 65,535.
    input_order: InputOrder,
    /// The number of steps taken so far.
    work: usize,
    effort: HangEffort,
    trap_tries: TrapTries,
}

impl<'a> RandomRuns<'_, 'a> {
    /// Returns false if the fair runs of a rule need more than its row.
    #[cfg(feature = "solver")]
    pub(crate) fn can_seek_hang(&self, rule: RowLiveness<'a>) -> bool {
        walk::usable_commands(self.setting, rule).is_some()
    }

    /// Records a hang as the counterexample of a rule, if it finds one. The `suspects` are runs after which the caller
    /// expects a hang, and are tried first.
    pub(crate) fn seek_hang(&mut self, rule: RowLiveness<'a>, solver: Option<&mut dyn HangSolver>, suspects: &[Run]) {
        self.search_for_hang(rule, solver, suspects, HangEffort::Full);
    }

    /// Seeks a hang with little work. Returns true if it has recorded one.
    #[cfg(feature = "solver")]
    pub(crate) fn seek_hang_briefly(&mut self, rule: RowLiveness<'a>, solver: &mut dyn HangSolver) -> bool {
        self.search_for_hang(rule, Some(solver), &[], HangEffort::Brief)
    }

    fn search_for_hang(
        &mut self,
        rule: RowLiveness<'a>,
        solver: Option<&mut dyn HangSolver>,
        suspects: &[Run],
        effort: HangEffort,
    ) -> bool {
        let Some(commands) = walk::usable_commands(self.setting, rule) else { return false };
        self.run_at_least_once();

        let inputs = self.random_inputs();
        let values = Values::new(rule, &inputs.constants);
        let solver = solver.map(|solver| solver as &mut dyn HangSolver);
        let mut search = HangSearch {
            runs: self,
            rule,
            solver,
            commands,
            values,
            inputs,
            input_order: InputOrder::AsListed,
            work: 0,
            effort,
            trap_tries: TrapTries::default(),
        };

        let Some(hang) = search.run(suspects) else {
            self.note_limit_of_depth(rule, effort);
            return false;
        };
        let id = RuleId::declared(rule.index);
        record_hang(self.evidence, id, &hang);
        self.evidence.ledger[id].has_path()
    }

    /// Says that the user's limit may hide a hang. The rule can still pass within a derived bound.
    fn note_limit_of_depth(&mut self, rule: RowLiveness<'a>, effort: HangEffort) {
        if let (Some(depth), HangEffort::Full) = (self.setting.options.limits.depth, effort) {
            let name = &rule.system.rules[rule.index].name;
            let steps = plural(depth, "step");
            self.evidence.ledger.note(format!("The limit of depth kept the search for a hang of `{name}` to {steps}."));
        }
    }
}

impl<'a> HangSearch<'_, '_, 'a> {
    /// Tries ever more stems, and returns the first hang:
    ///
    /// 1. known runs with other numbers, until half of the budget is spent;
    /// 2. random variations, until all of it is spent. A brief search ends here;
    /// 3. runs that exhaust a supply, such as free ids, with further work;
    /// 4. a few earlier runs that got stuck when they sent only fair commands.
    fn run(&mut self, suspects: &[Run]) -> Option<Hang> {
        let budget = self.effort.steps();
        let mut stems = self.first_stems(suspects);
        if let Some(hang) = self.try_each_value(&stems, budget / 2) {
            return Some(hang);
        }
        if self.effort != HangEffort::Full {
            return self.try_at_random(&mut stems, budget);
        }

        // These are long runs that have tipped a guard, such as one that fills a table.
        stems.extend(self.stems_at_limits());
        self.try_at_random(&mut stems, budget)
            .or_else(|| self.try_exhausted_stems(&stems, budget / 4))
            .or_else(|| self.try_stuck_rows())
    }

    /// Spends `further_work` on repeating a command after each stem until it changes nothing more, and as much on
    /// random variations of these runs.
    fn try_exhausted_stems(&mut self, stems: &[RowWalk<'a>], further_work: usize) -> Option<Hang> {
        let mut exhausted = self.exhausted_stems(stems, self.work + further_work);
        if exhausted.is_empty() {
            return None;
        }
        self.try_at_random(&mut exhausted, self.work + further_work)
    }

    /// Returns true if the whole search has taken fewer than `max_work` steps, and the check goes on.
    fn has_budget(&self, max_work: usize) -> bool {
        self.work < max_work && self.runs.evidence.stop().is_none()
    }
}
