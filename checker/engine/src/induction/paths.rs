//! Asks the solver for paths (bounded model checking). It finds the values, and the coincidences of several rows, that
//! no run has.
//!
//! A path counts only by what its execution shows, so the encoding may leave out worlds or admit too many.
//!
//! The *pattern* lists the outcomes in a likely order: `Open, Apply, Accept`. A path is a few *passes* through the pattern,
//! in which each step is optional. A *loop* repeats steps without encoding each repeat; those steps are *skipped*.
//!
//! A path is encoded for `setting.system_with_logs`, here called `with_logs`: the declared system, with further entities
//! that log its messages. `setting.declared_system`, here called `declared`, lacks these. It serves where only the user's own
//! entities and rules count.

use super::claims::{StepId, steps_of};
use super::path_goals::{conditions_of, reaches};
use super::path_sizes::{PathRows, SIZES};
use super::pattern::{Loops, SymbolicPath};
use super::session::SmtSession;
use super::solver::{SolverAnswer, SolverError};
use crate::entity_reads::quantifier_depth;
use crate::evidence::{PathGoal, Setting};
use crate::ledger::Origin;
use crate::runs::RandomRuns;
use crate::simulation::Run;
use selvedge_smt::encoding::formula::{Moment, TermScope};
use selvedge_smt::encoding::or;
use selvedge_spec::ir::{Expr, System};
use selvedge_spec::proof_scope::searched_condition;
use selvedge_spec::sort::sort_by_key;
use std::collections::BTreeMap;

/// The passes of a path to a row that may hang.
const PASSES_TO_ROW: usize = 4;

/// The maximum number of steps that the loops of a path skip.
const MAX_SKIPPED_STEPS: usize = 150_000;

/// The ever lower limits on skipped steps with which a path is shortened once it is found.
const FEWER_SKIPPED_STEPS: [usize; 3] = [15_000, 1_500, 150];

/// The work for one question.
const QUESTION_WORK: u64 = 2_000_000;

/// The work for all questions.
const TOTAL_WORK: u64 = 9_000_000;

/// The work after which a brief search begins no further size.
const BRIEF_WORK: u64 = QUESTION_WORK;

/// The greatest [cost](SymbolicPath::cost_of_pass) of all passes. Z3 does not count the work of reading them.
const MAX_COST: usize = 1_200;

/// The maximum number of combinations of rows over which nested quantifiers range.
const MAX_COMBINATIONS: usize = 64;

/// The goals to which paths are sought.
#[derive(Clone, Copy)]
pub(crate) enum PathTarget {
    Coverage,
    /// Counterexamples, examples and premises.
    Rules,
}

/// The position of a search among the sizes. A later round can go on from there.
#[derive(Default)]
pub(crate) struct PathProgress {
    next_size: usize,
    spent: u64,
}

/// The share of its work that a search may use in one round.
#[derive(Clone, Copy)]
pub(crate) enum PathEffort {
    Brief,
    Full,
}

impl PathProgress {
    pub(crate) fn allows(&self, effort: PathEffort) -> bool {
        let limit = match effort {
            PathEffort::Brief => BRIEF_WORK,
            PathEffort::Full => TOTAL_WORK,
        };
        self.next_size < SIZES.len() && self.spent < limit
    }
}

/// A goal for which a path is being sought.
struct OpenGoal {
    goal: PathGoal,
    /// A Boolean constant that implies that the last step reaches the goal.
    constant: String,
}

pub(super) struct SolverPaths<'e, 'a> {
    setting: &'a Setting<'a>,
    /// They give the pattern, and go on from each path.
    runs: RandomRuns<'e, 'a>,
    target: PathTarget,
}

impl<'e, 'a> SolverPaths<'e, 'a> {
    pub(super) fn new(runs: RandomRuns<'e, 'a>, target: PathTarget) -> Self {
        Self { setting: runs.setting, runs, target }
    }

    fn goals(&self) -> Vec<PathGoal> {
        let goals = self.runs.evidence.goals();
        match self.target {
            PathTarget::Coverage => goals.of_coverage(),
            PathTarget::Rules => goals.of_rules(),
        }
    }

    /// Looks for paths to the goals, and has each executed.
    pub(super) fn find_paths(&mut self, progress: &mut PathProgress, effort: PathEffort) -> Result<(), SolverError> {
        let declared = self.setting.declared_system;
        let with_logs = self.setting.system_with_logs;

        let pattern = pattern_of(with_logs, &self.runs.shortest_runs_to_outcomes());
        while progress.allows(effort) {
            let goals = self.goals();
            if goals.is_empty() || self.runs.evidence.ledger.has_failed_fast() {
                break;
            }

            let size = SIZES[progress.next_size];
            progress.next_size += 1;
            if let Some(mut path) = self.empty_path(size.rows, &conditions_of(declared, &goals))
                && path.allows(&pattern, size.loops)
                && size.passes * path.cost_of_pass(&pattern) <= MAX_COST
            {
                path.add_passes(&pattern, size.passes, size.loops);
                let mut session =
                    SmtSession::start(self.setting.options, self.setting.started, TOTAL_WORK - progress.spent)?;
                self.reach_goals(&mut session, path)?;
                progress.spent += session.spent();
            }
        }
        Ok(())
    }

    /// Returns the path without steps for some rows; `None` if these do not suit the declaration.
    fn empty_path(&self, rows: PathRows, sought: &[&Expr]) -> Option<SymbolicPath<'a>> {
        let with_logs = self.setting.system_with_logs;
        let counts = rows.counts(with_logs, self.setting.declared_system)?;

        let most = counts.iter().copied().max().unwrap_or(0);
        let has_needless_rows = most > 1 && self.setting.needs_one_row();
        if has_needless_rows || most.saturating_pow(deepest_quantifier(with_logs)) > MAX_COMBINATIONS {
            return None;
        }
        Some(SymbolicPath::new(self.setting, &counts, sought))
    }

    /// Adds a free last step to a path, and lets the solver complete it for one goal after the other.
    fn reach_goals(&mut self, session: &mut SmtSession<'_>, mut path: SymbolicPath<'a>) -> Result<(), SolverError> {
        let last = path.script.last_step();
        let mut open = Vec::new();
        for goal in self.goals() {
            if let Some(formula) = path.script.attempt(|script| reaches(script, goal, &last)) {
                open.push(OpenGoal { goal, constant: path.script.text.implying(&formula) });
            }
        }
        path.add_last_step(last);

        while !open.is_empty() && !self.runs.evidence.ledger.has_failed_fast() {
            let constants: Vec<_> = open.iter().map(|open| open.constant.clone()).collect();
            path.script.assert(&or(&constants));
            let Some(SolvedPath { run, claimed }) = short_run(session, &mut path, &constants)? else { break };
            self.runs.follow_and_continue(&run, Origin::Solver);

            // A goal that the solver claims for this path waits for the next size, even if the execution has missed it.
            let still_wanted = self.goals();
            open.retain(|open| !claimed.contains(&open.constant) && still_wanted.contains(&open.goal));
        }
        Ok(())
    }
}

/// Looks for a short path with one row of each entity to a world that satisfies a condition.
pub(super) fn path_of_one_row(runs: &mut RandomRuns<'_, '_>, condition: &Expr) -> Result<Option<Run>, SolverError> {
    let setting = runs.setting;
    let with_logs = setting.system_with_logs;
    let mut path = SymbolicPath::new(setting, &vec![1; with_logs.entities.len()], &[condition]);
    path.add_passes(&pattern_of(with_logs, &runs.shortest_runs_to_outcomes()), PASSES_TO_ROW, Loops::None);
    let must_hold = true;
    let formula = path.script.condition(condition, must_hold, &TermScope::world(Moment::Before));
    path.script.assert(&formula);
    if path.script.gaps.unsupported.is_some() {
        return Ok(None);
    }

    let mut session = SmtSession::start(setting.options, setting.started, QUESTION_WORK)?;
    session.add(&mut path.script)?;
    if session.check_unrolled(QUESTION_WORK)? != SolverAnswer::Sat {
        return Ok(None);
    }
    let run = path.run_in_model(&mut session);
    session.solver.check()?;
    Ok(run)
}

/// Lists the outcomes that change something, in the order of the shortest runs to them.
fn pattern_of(system: &System, shortest: &BTreeMap<StepId, Run>) -> Vec<StepId> {
    let mut pattern: Vec<_> = steps_of(system).collect();
    pattern.retain(|(command, outcome)| system.command(*command).outcome(*outcome).changes_rows());
    sort_by_key(&mut pattern, |step| shortest.get(step).map_or(usize::MAX, |run| run.steps.len()));
    pattern
}

/// A run from the solver.
struct SolvedPath {
    run: Run,
    /// The constants of the goals that the run reaches in the solver's model.
    claimed: Vec<String>,
}

/// Seeks a run that satisfies the script of a path, and skips few steps. `goals` has a Boolean constant for each goal.
fn short_run(
    session: &mut SmtSession<'_>,
    path: &mut SymbolicPath<'_>,
    goals: &[String],
) -> Result<Option<SolvedPath>, SolverError> {
    session.add(&mut path.script)?;
    let mut solve_within = |limit| session.with(&path.limit_on_skips(limit), |session| solve(session, path, goals));
    let Some(mut shortest) = solve_within(MAX_SKIPPED_STEPS)? else { return Ok(None) };

    // The solver has no reason to prefer few repeats, so it is asked for fewer until it finds no path.
    for limit in FEWER_SKIPPED_STEPS {
        if shortest.run.steps.len() > limit {
            let Some(shorter) = solve_within(limit)? else { break };
            shortest = shorter;
        }
    }
    Ok(Some(shortest))
}

/// Asks for a run that reaches one of the `goals`, and reads it from the model.
fn solve(
    session: &mut SmtSession<'_>,
    path: &mut SymbolicPath<'_>,
    goals: &[String],
) -> Result<Option<SolvedPath>, SolverError> {
    if session.check_unrolled(QUESTION_WORK)? != SolverAnswer::Sat {
        return Ok(None);
    }

    let values = goals.iter().zip(session.values(goals)?);
    let claimed: Vec<_> = values.filter(|(_, is_true)| *is_true).map(|(goal, _)| goal.clone()).collect();
    // Without a claimed goal, the same question would come again and again.
    if claimed.is_empty() {
        return Ok(None);
    }
    Ok(path.run_in_model(session).map(|run| SolvedPath { run, claimed }))
}

/// Returns the deepest nesting of quantifiers. Each multiplies the size of a script by the number of rows.
fn deepest_quantifier(system: &System) -> u32 {
    let guards = system.commands.iter().flat_map(|it| &it.outcomes).filter_map(|outcome| outcome.guard.as_ref());
    guards.chain(system.rules.iter().filter_map(searched_condition)).map(quantifier_depth).max().unwrap_or(0)
}
