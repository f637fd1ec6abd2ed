//! Asks the solver for paths of a few steps (bounded model checking). It finds the values that no sample has.
//!
//! A path counts only by what its execution shows, so the encoding may leave out worlds or admit too many.

use super::Prover;
use super::model::SolverModel;
use super::session::SmtSession;
use crate::entity_reads::quantifier_depth;
use crate::evidence::{Evidence, PathGoal};
use crate::rules::premise;
use crate::rules::row_liveness::RowLiveness;
use crate::simulation::{Run, RunStep};
use selvedge_smt::encoding::formula::{Moment, TermScope};
use selvedge_smt::encoding::paths::{AnyStep, MAX_ROWS};
use selvedge_smt::encoding::script::SmtScript;
use selvedge_smt::encoding::{and, or};
use selvedge_spec::internal::places::ValuePlaces;
use selvedge_spec::internal::searched_condition;
use selvedge_spec::ir::{CommandId, Effect, Expr, OutcomeId, Root, Rule, RuleBody, RuleKind, System, Target};

/// The most steps of a path.
const MAX_STEPS: usize = 12;

/// The most steps of a path with one row.
const MAX_STEPS_OF_ROW: usize = 6;

/// The most first worlds from which a path can start.
const MAX_FIRST_WORLDS: usize = 16;

/// The work for one question.
const QUESTION_WORK: u64 = 1_500_000;

/// The work for all questions.
const TOTAL_WORK: u64 = 6_000_000;

/// The most combinations of rows over which nested quantifiers range.
const MAX_COMBINATIONS: usize = 256;

/// The random runs that continue each path.
const FURTHER_RUNS: usize = 4;

const FOUND_BY_SOLVER: &str = "Z3 found the path; a shorter one may exist";

impl<'a> Prover<'_, 'a> {
    /// Looks for paths to the goals that `wanted` lists, shortest first, and executes each.
    pub(super) fn find_paths(&mut self, wanted: fn(&Evidence<'a>) -> Vec<PathGoal>) -> Result<(), String> {
        let mut goals = wanted(self.evidence);
        let first = &self.setting.first[..self.setting.first.len().min(MAX_FIRST_WORLDS)];
        let mut script = SmtScript::small(self.setting.places, rows_for(self.setting.places, MAX_ROWS), first);
        if goals.is_empty() || script.unsupported.is_some() {
            return Ok(());
        }

        let mut session = SmtSession::start(self.setting.options, self.setting.started, TOTAL_WORK)?;
        let start = script.start_in(first);
        let mut steps: Vec<AnyStep> = Vec::new();
        while steps.len() < MAX_STEPS.min(self.setting.max_depth()) && !goals.is_empty() && !session.is_exhausted() {
            if let Some(previous) = steps.last() {
                script.assert_changes_rows(previous);
            }
            let step = script.any_step();
            if script.unsupported.is_some() {
                break;
            }

            // Each goal gets a Boolean constant, which implies that the new step reaches it.
            let mut reached = Vec::new();
            for goal in &goals {
                if let Some(formula) = script.attempt(|script| reaches(script, *goal, &step)) {
                    reached.push((*goal, script.implying(&formula)));
                }
            }
            script.advance(first);
            steps.push(step);

            while !reached.is_empty() {
                let names: Vec<_> = reached.iter().map(|(_, name)| name.clone()).collect();
                let any = script.implying(&or(&names));
                session.add(&mut script)?;
                if session.check(&[any], QUESTION_WORK)? != Some(true) {
                    break;
                }

                // A goal that the solver claims for this path is given up even if the execution misses it.
                let mut claimed = Vec::new();
                for ((goal, _), is_claimed) in reached.iter().zip(session.values(&names)?) {
                    if is_claimed {
                        claimed.push(*goal);
                    }
                }
                if let Some(run) = SolverModel::new(&mut session.solver, &mut script).run(&start, &steps) {
                    self.evidence.follow(run.clone(), FOUND_BY_SOLVER);
                    let mut inputs = self.runs().random_inputs();
                    (0..FURTHER_RUNS).for_each(|_| self.runs().continue_run(run.clone(), &mut inputs));
                }
                if self.evidence.fails_fast() {
                    return Ok(());
                }

                let left = wanted(self.evidence);
                goals.retain(|goal| left.contains(goal) && !claimed.contains(goal));
                reached.retain(|(goal, _)| goals.contains(goal));
            }
        }
        Ok(())
    }

    /// Looks for a short path with one row of each entity to a world that satisfies a condition.
    pub(super) fn path_of_one_row(&self, condition: &Expr) -> Result<Option<Run>, String> {
        let first = &self.setting.first[..1];
        let mut script = SmtScript::small(self.setting.places, 1, first);
        let mut session = SmtSession::start(self.setting.options, self.setting.started, QUESTION_WORK)?;
        let start = script.start_in(first);

        let mut steps = Vec::new();
        while steps.len() < MAX_STEPS_OF_ROW && !session.is_exhausted() {
            steps.push(script.any_step());
            let formula = script.condition(condition, true, &TermScope::world(Moment::After));
            let is_reached = script.implying(&formula);
            script.advance(first);
            if script.unsupported.is_some() {
                break;
            }

            session.add(&mut script)?;
            if session.check(&[is_reached], QUESTION_WORK)? == Some(true) {
                return Ok(SolverModel::new(&mut session.solver, &mut script).run(&start, &steps));
            }
        }
        Ok(None)
    }
}

/// Returns a number of rows, up to `most`, for which the script stays small: each quantifier multiplies its size by it.
pub(super) fn rows_for(places: &ValuePlaces<'_>, most: usize) -> usize {
    let system = places.system;
    let guards = system.commands.iter().flat_map(|it| &it.outcomes).filter_map(|outcome| outcome.guard.as_ref());
    let rules = system.rules.iter().filter_map(searched_condition);
    let depth = guards.chain(rules).map(quantifier_depth).max().unwrap_or(0);
    let fits =
        |rows: &usize| rows * system.entities.len() <= 4 * MAX_ROWS && rows.saturating_pow(depth) <= MAX_COMBINATIONS;
    (1..=most).rev().find(fits).unwrap_or(1)
}

impl SolverModel<'_, '_, '_> {
    /// Reads the path of a model. `start` is the term for the index of its first world.
    fn run(&mut self, start: &str, steps: &[AnyStep]) -> Option<Run> {
        let first = self.index(start)?;
        let mut run = Run { first, steps: Vec::new() };
        let mut now = self.system().clock_start;
        for time in 0..=steps.len() {
            if let Some(later) = self.instant(&SmtScript::time_of_step(time)).filter(|later| *later > now) {
                run.steps.push(RunStep::Wait(later - now));
                now = later;
            }
            if let Some(step) = steps.get(time) {
                let ((command, _), _) = step.outcomes.get(self.index(&step.choice)?)?;
                run.steps.push(RunStep::Command(*command, self.input(*command, time)?));
            }
        }
        Some(run)
    }
}

/// States that a step reaches a goal.
fn reaches(script: &mut SmtScript<'_>, goal: PathGoal, step: &AnyStep) -> String {
    let system = script.places.system;
    let rule = match goal {
        PathGoal::Decision(rule) => Some(system.rules[rule].clone()),
        PathGoal::Premise(rule) => Some(premise_as_rule(system, rule)),
        PathGoal::Outcome(..) | PathGoal::Cell(_) | PathGoal::Move(..) => None,
    };
    if let Some(Rule { body: RuleBody::World(condition), kind, .. }) = &rule {
        let later = TermScope { clock: step.until.clone(), ..TermScope::world(Moment::After) };
        return script.condition(condition, *kind != RuleKind::Always, &later);
    }
    let mut cases = Vec::new();
    for (index, &((command, outcome), ref scope)) in step.outcomes.iter().enumerate() {
        let formula = match &rule {
            Some(rule) => script.breaks(rule, outcome, scope),
            None => covers(script, goal, (command, outcome), scope),
        };
        cases.extend(formula.map(|formula| and(&[format!("(= {} {index})", step.choice), formula])));
    }
    or(&cases)
}

/// States that an outcome adds a goal to the coverage; `None` if it cannot.
fn covers(
    script: &mut SmtScript<'_>,
    goal: PathGoal,
    answer: (CommandId, OutcomeId),
    scope: &TermScope,
) -> Option<String> {
    let condition = match goal {
        PathGoal::Outcome(command, outcome) if (command, outcome) == answer => Expr::All(Vec::new()),
        PathGoal::Cell((command, state, outcome)) if (command, outcome) == answer => {
            state.map_or(Expr::Exists(Root::Row, false), |state| Expr::In(Root::Row, [state].into()))
        }
        PathGoal::Move(entity, taken) => {
            let (command, outcome) = answer;
            let mut changes = script.places.system.command(command).outcome(outcome).also.iter();
            let also =
                changes.find(|it| it.entity() == entity && matches!(it.effect, Effect::Move(id) if id == taken))?;
            match &also.target {
                Target::One(_) => Expr::All(Vec::new()),
                Target::Each { condition, .. } => {
                    Expr::Quantified { all: false, entity, body: condition.clone().into() }
                }
            }
        }
        _ => return None,
    };
    Some(script.condition(&condition, true, scope))
}

/// Returns the rule that asks for an example of the premise of the one with an index.
fn premise_as_rule(system: &System, index: usize) -> Rule {
    let rule = &system.rules[index];
    let mut example = Rule { kind: RuleKind::Reach, ..rule.clone() };
    if let Some(liveness) = RowLiveness::of(system, index) {
        return Rule { body: RuleBody::World(liveness.premise_of_some_row()), ..example };
    }

    let holds = rule.kind == RuleKind::Always;
    match &mut example.body {
        RuleBody::World(condition) => *condition = premise(condition, holds),
        RuleBody::Step(body) => body.condition = premise(&body.condition, holds),
        RuleBody::Run(_) | RuleBody::EveryOutcome | RuleBody::EveryMove | RuleBody::EveryState => {}
    }
    example
}
