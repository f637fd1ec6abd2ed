//! Seeks long paths of a single row by *swarm testing* (Groce and others): each of many runs keeps to a random policy.
//!
//! A postage meter loses count once it has been loaded with 2^32 tenths of a cent. That takes 43 refills, each of which echoes
//! a nonce, and 43,000 letters. But it is only one policy: debit as much as possible, or else refill as much as possible. A run
//! under a policy is a *rollout*. It goes on while it nears some boundary, and later rollouts start where it has got to.
//!
//! | module | job |
//! |---|---|
//! | `terms`, `lowering`, `program` | the commands of one entity, in a form that takes millions of steps |
//! | `policy`, `repair`, `rollout` | choose the transition and the inputs of each step |
//! | `margins` | the distances of a row from the boundaries |
//! | `archive`, `pace` | choose where rollouts start and end |
//! | `leaps` | skips the rounds before a boundary that is millions of steps away |
//! | `paths` | lists and executes the steps to a goal |
//! | `dead_ends` | suggests where a row may wait forever |
//!
//! A *margin* is a number that is 0 at a boundary. The *archive* keeps the rows with the smallest margins. A rollout is
//! judged after each *leg*, a batch of steps. A policy is *regular* if it leaves nothing to chance.
//!
//! A unit of *work* is about one evaluation of a guard or a number. The swarm only proposes paths: each counts after it has
//! been executed.

mod archive;
mod dead_ends;
mod leaps;
mod lowering;
mod margins;
mod pace;
mod paths;
mod policy;
mod program;
mod repair;
mod rollout;
mod terms;
#[cfg(test)]
mod tests;

use super::odds::Odds;
use super::{MAX_COUNTEREXAMPLE_STEPS, MAX_EXECUTED_STEPS, RandomRuns};
use crate::evidence::{PathGoal, Setting};
use crate::simulation::{Run, Simulation};
use archive::{ArchivedRow, MarginValues, RowArchive, RowOrigin};
use margins::Margins;
use pace::{BoundaryAccounts, RolloutPace};
use policy::{PolicySource, RunPolicy};
use program::{RowProgram, TimedRow};
use rollout::Rollout;
use selvedge_spec::ir::EntityId;
use std::collections::BTreeMap;
use std::rc::Rc;

/// The steps of the first legs of a rollout. A later one has half as many as all before it.
const FIRST_LEG: usize = 24;

/// One in this many rollouts starts before the creation of the row, which chooses its settings.
const FRESH_START_ODDS: u8 = 10;

/// One in this many rollouts gets another leg without a reason. A round of an outer loop may be longer than the last leg.
const FREE_LEG_ODDS: u8 = 3;

/// The work of drawing a policy, for each transition.
const WORK_PER_TRANSITION: usize = 3;

/// The work of offering a row to the archive.
const WORK_OF_ARCHIVING: usize = 2;

/// The maximum number of commands of a path that only the interpreter takes in full.
const MAX_INTERPRETED_STEPS: usize = 1_000_000;

/// The maximum number of steps under an irregular policy, while regular paths are preferred.
const MAX_IRREGULAR_STEPS: usize = 400;

/// A search gives up after one in this many parts of its work in which the archive has gained nothing.
const PATIENCE_SHARE: usize = 8;

#[derive(Clone, Copy, PartialEq)]
pub(crate) enum SwarmEffort {
    /// As a part of a guided search with this many steps.
    AfterSteps(usize),
    /// Before the costly inferences, which need seconds to give up on a false rule.
    Usual,
    /// For what no other method has decided.
    Last,
}

impl SwarmEffort {
    fn work(self) -> usize {
        match self {
            Self::AfterSteps(steps) => 4 * steps,
            Self::Usual => 10_000_000,
            Self::Last => 100_000_000,
        }
    }
}

/// The change from the rollout that has led to a chosen row to its next plan. A row of a seed always gets a new policy.
#[derive(Clone, Copy)]
enum PlanSource {
    /// Goes on from the row with a similar policy.
    SimilarPolicy,
    /// Begins again where that rollout began. It may have used up something on its way, which a similar policy does not.
    SimilarPolicyFromItsStart,
    NewPolicy,
}

const PLAN_SOURCES: [(PlanSource, u8); 3] =
    [(PlanSource::SimilarPolicy, 3), (PlanSource::SimilarPolicyFromItsStart, 1), (PlanSource::NewPolicy, 4)];

/// All that is needed to repeat a rollout.
#[derive(Clone)]
struct RolloutPlan {
    start: Rc<ArchivedRow>,
    policy: RunPolicy,
    /// Seeds the random choices under an irregular policy.
    dice_seed: u64,
}

impl RolloutPlan {
    fn begin<'p>(&self, program: &'p RowProgram<'p>) -> Rollout<'p> {
        Rollout::new(program, &self.start.timed, self.start.length, (!self.policy.is_regular).then_some(self.dice_seed))
    }
}

/// A reachable world from which chains of rollouts start.
enum SwarmSeed<'a> {
    AfterRun(Run),
    /// The `skipped` steps of all leaps so far count in no length.
    AfterLeap {
        end: Simulation<'a>,
        skipped: u128,
    },
}

/// The search for one entity.
struct Swarm<'p, 'e, 'a> {
    runs: &'p mut RandomRuns<'e, 'a>,
    program: &'p RowProgram<'p>,
    margins: &'p Margins,
    policies: PolicySource<'p>,
    archive: RowArchive,
    accounts: BoundaryAccounts,
    /// The first is the empty run.
    seeds: Vec<SwarmSeed<'a>>,
    /// The rollouts that have added to the archive, and then the current one.
    plans: Vec<RolloutPlan>,
    /// The open goals, each with the number of paths that have seemed to reach it.
    goals: BTreeMap<PathGoal, usize>,
    /// The work of the finished rollouts.
    work: usize,
    max_work: usize,
    /// The maximum number of commands of a path.
    max_length: usize,
    /// True if only regular policies get long rollouts. A report can fold the rounds of their paths.
    prefers_regular_paths: bool,
    may_leap: bool,
    work_of_leaps: usize,
}

impl RandomRuns<'_, '_> {
    /// Spends some work on the missing paths, if each command and each rule concerns one row.
    pub(crate) fn search_by_swarm(&mut self, effort: SwarmEffort) {
        if !self.setting.needs_one_row() || self.evidence.fails_fast() {
            return;
        }
        self.corpus.searches += 1;

        let system = self.setting.system;
        let goals = self.evidence.path_goals();
        let mut programs: Vec<_> =
            (0..system.entities.len()).map(|it| RowProgram::new(system, EntityId(it), &goals)).collect();
        programs.retain(|program| program.transitions.iter().any(|transition| !transition.goals.is_empty()));
        for program in &programs {
            let margins = &Margins::of(program);
            let mut swarm = Swarm::new(self, program, margins, effort.work() / programs.len());
            if effort == SwarmEffort::Last {
                swarm.prefers_regular_paths = false;
                swarm.max_length = max_length(swarm.runs.setting, false);
            }
            swarm.search_while(|swarm| !swarm.goals.is_empty());
            swarm.keep_worlds(effort);
        }
    }
}

/// Returns the limit on the commands of a path. Under a limit on the depth, each path is executed in full.
fn max_length(setting: &Setting<'_>, needs_whole_paths: bool) -> usize {
    if needs_whole_paths || setting.options.limits.depth.is_some() {
        MAX_COUNTEREXAMPLE_STEPS.min(setting.max_depth())
    } else {
        MAX_INTERPRETED_STEPS
    }
}

impl<'p, 'e, 'a> Swarm<'p, 'e, 'a> {
    fn new(
        runs: &'p mut RandomRuns<'e, 'a>,
        program: &'p RowProgram<'p>,
        margins: &'p Margins,
        max_work: usize,
    ) -> Self {
        let goals = program.transitions.iter().flat_map(|transition| &transition.goals);
        let seeks_rule = goals.clone().any(|(goal, _)| goal.is_about_rule());
        Self {
            max_length: max_length(runs.setting, seeks_rule),
            prefers_regular_paths: seeks_rule,
            // A leap could pass the user's limit on the depth, and its rows would displace those with a path for a rule.
            may_leap: !seeks_rule && runs.setting.options.limits.depth.is_none(),
            work_of_leaps: 0,
            policies: PolicySource::new(program, runs.random_inputs(), &runs.setting.simulation(0)),
            archive: RowArchive::new(program.state_count(), margins),
            accounts: BoundaryAccounts::new(margins.count(), margins.of_goals),
            seeds: vec![SwarmSeed::AfterRun(Run { first: 0, steps: Vec::new() })],
            plans: Vec::new(),
            goals: goals.map(|(goal, _)| (*goal, 0)).collect(),
            work: 0,
            max_work,
            runs,
            program,
            margins,
        }
    }

    fn search_while(&mut self, is_needed: fn(&Self) -> bool) {
        self.add_known_runs();
        let timed = TimedRow::uncreated(self.program.system, self.program.entity);
        let uncreated = Rc::new(ArchivedRow { timed, length: 0, origin: RowOrigin::Seed(0) });
        let mut last_gain = 0;
        while is_needed(self) && self.has_budget(0) && self.work - last_gain <= self.max_work / PATIENCE_SHARE {
            let random = &mut self.policies.random;
            let archived = if random.u8(..FRESH_START_ODDS) == 0 { None } else { self.archive.choose(random) };
            let plan = self.plan_from(archived.unwrap_or_else(|| Rc::clone(&uncreated)));
            self.plans.push(plan.clone());
            if self.roll_out(&plan) {
                last_gain = self.work;
            } else {
                self.plans.pop();
            }
        }
    }

    /// Returns true if work is left. `work_of_rollout` is that of the current rollout, which `self.work` lacks so far.
    fn has_budget(&self, work_of_rollout: usize) -> bool {
        self.work + work_of_rollout < self.max_work && self.runs.evidence.stop().is_none()
    }

    fn add_known_runs(&mut self) {
        // The interpreter would take longer to repeat a long run than a rollout to find it again.
        let short = self.runs.runs_to_cells().filter(|run| run.steps.len() <= MAX_EXECUTED_STEPS);
        for run in short.cloned().collect::<Vec<_>>() {
            let length = run.steps.len();
            self.add_seed(SwarmSeed::AfterRun(run), length);
        }
    }

    /// Offers the rows of a seed to the archive.
    fn add_seed(&mut self, seed: SwarmSeed<'a>, length: usize) {
        let origin = RowOrigin::Seed(self.seeds.len());
        self.seeds.push(seed);
        let end = self.simulation_after(origin, length);
        for row in end.world.rows(self.program.entity) {
            let timed = TimedRow { row: row.clone(), exists: true, now: end.now };
            self.archive.offer(&timed, length, origin, &MarginValues::of(self.margins, &timed));
        }
    }

    /// Draws a new policy for a row, or varies the one that has led to it.
    fn plan_from(&mut self, start: Rc<ArchivedRow>) -> RolloutPlan {
        let dice_seed = self.policies.random.u64(..);
        let (start, policy) = match (start.origin, self.policies.random.weighted(&PLAN_SOURCES)) {
            (RowOrigin::Rollout(index), PlanSource::SimilarPolicy) => {
                (start, self.policies.mutated(&self.plans[index].policy))
            }
            (RowOrigin::Rollout(index), PlanSource::SimilarPolicyFromItsStart) => {
                let RolloutPlan { start, policy, .. } = &self.plans[index];
                (Rc::clone(start), self.policies.mutated(policy))
            }
            _ => (start, self.policies.policy()),
        };
        self.work += WORK_PER_TRANSITION * self.program.transitions.len().max(1) + self.margins.count();
        RolloutPlan { start, policy, dice_seed }
    }

    /// Runs a plan, which must be the last of `self.plans`. Returns true if it has added to the archive.
    ///
    /// The rollout gets another leg if it nears a boundary fast enough, and sometimes by chance. If it stops although it
    /// nears the boundary of a goal, but too slowly, it may leap there.
    fn roll_out(&mut self, plan: &RolloutPlan) -> bool {
        let mut max_length = self.max_length;
        if self.prefers_regular_paths && !plan.policy.is_regular {
            max_length = max_length.min(plan.start.length + MAX_IRREGULAR_STEPS);
        }
        let mut rollout = plan.begin(self.program);
        let mut margins = MarginValues::of(self.margins, &rollout.after);
        let mut pace = RolloutPace::new(&margins.values);
        let mut margins_to_charge = Vec::new();
        let mut has_added = false;
        self.try_goals(&plan.start);

        'legs: while self.has_budget(rollout.work) && rollout.length < max_length {
            let leg = FIRST_LEG.max((rollout.length - plan.start.length) / 2).min(max_length - rollout.length);
            for _ in 0..leg {
                // `observe` lowers `self.max_length` when it meets a counterexample that is too long.
                if self.work + rollout.work > self.max_work || rollout.length > self.max_length {
                    break 'legs;
                }
                let Some(transition) = rollout.advance(&plan.policy) else { break 'legs };
                let changed = &self.margins.changed_by[transition];
                margins.update(self.margins, changed, &rollout.after);
                pace.observe(changed, &margins.values);
                rollout.work += changed.len() + WORK_OF_ARCHIVING;
                has_added |= self.observe(&rollout, transition, &margins);
            }

            let affordable = self.affordable_steps(&rollout, plan).min(max_length - rollout.length);
            let mut in_reach: Vec<_> = pace.approached(leg, affordable as u64).collect();
            let nearing_goal = pace.approached(leg, u64::MAX).find(|margin| *margin < self.margins.of_goals);
            let far_goal = nearing_goal.filter(|margin| !in_reach.contains(margin));
            pace.begin_leg();
            in_reach.retain(|margin| self.accounts.has_credit(*margin, self.work));
            if !in_reach.is_empty() {
                margins_to_charge = in_reach;
            } else if self.policies.random.u8(..FREE_LEG_ODDS) != 0 {
                has_added |= far_goal.is_some_and(|margin| self.try_leap(plan, &mut rollout, margin));
                break;
            }
        }
        self.accounts.charge(&margins_to_charge, rollout.work, &pace);
        self.work += rollout.work;
        has_added
    }

    /// Returns the further steps that a rollout may plan. It may double the work so far, so near boundaries come first.
    fn affordable_steps(&self, rollout: &Rollout<'_>, plan: &RolloutPlan) -> usize {
        let spent = self.work + rollout.work;
        let work_per_step = rollout.work.div_ceil(rollout.length - plan.start.length);
        spent.min(self.max_work.saturating_sub(spent)) / work_per_step
    }

    /// Executes the path of the current rollout if its last step seems to reach a goal, and offers its row to the
    /// archive. Returns true if the archive keeps it.
    fn observe(&mut self, rollout: &Rollout<'_>, transition: usize, margins: &MarginValues) -> bool {
        let origin = RowOrigin::Rollout(self.plans.len() - 1);
        if let Some(goal) = self.reached_goal(rollout, transition) {
            self.execute(goal, origin, rollout.length - 1, rollout);
        }
        self.archive.offer(&rollout.after, rollout.length, origin, margins)
    }
}
