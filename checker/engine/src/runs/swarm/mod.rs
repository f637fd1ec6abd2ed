//! Seeks long paths of a single row by swarm testing (Groce and others): each of many runs keeps to a random policy.
//!
//! # An example
//!
//! A postage meter loses count once it has been loaded with 2^32 tenths of a cent. That takes 43 refills and 43,000
//! letters, but only one *policy*, or way to choose each step: debit as much as possible, or else refill as much as
//! possible. The search repeats these stages:
//!
//! 1. It takes a row from the *archive*, a store of promising rows, or else begins with a new meter.
//! 2. It draws a policy and runs it from that row. This run is a *rollout*.
//! 3. It measures each row on the way. `loaded - 2^32` is a *margin*: a number that is 0 at a boundary. After each
//!    *leg*, a batch of steps, the rollout goes on if it nears a boundary. The archive keeps the rows with the smallest
//!    margins.
//! 4. If a step seems to reach a goal, such as breaking a rule, it executes the path. Only then does the path count.
//!
//! If a boundary is millions of steps away and the steps repeat, a leap computes the row just before it. That needs a
//! *regular* policy, which leaves nothing to chance.
//!
//! # Terms
//!
//! The *program* has the commands of one entity as *transitions*: one for each outcome in each state. For each state, a
//! policy lists *entries* in the order in which it tries them. Each is a transition with odds and preferred inputs.
//! Transitions and margins are named by their indices.
//!
//! The budget is counted in *work*, of which a unit is about one evaluation of a guard or a number.
//!
//! # Modules
//!
//! | module | job |
//! |---|---|
//! | `terms`, `lowering`, `program`, `timed_row` | the commands of one entity, in a form that takes millions of steps |
//! | `policy`, `policy_source`, `repair`, `solving`, `rollout`, `row_change` | choose the transition and the inputs of each step, and apply them |
//! | `margins`, `margin_values` | the distances of a row from the boundaries |
//! | `archive` | chooses where rollouts start |
//! | `legs`, `pace`, `limits` | run a rollout, and decide where it ends |
//! | `leaps` | skips the rounds before a boundary that is millions of steps away |
//! | `paths`, `goals` | list the steps to a row, and execute those that reach a goal |
//! | `samples` | hands rows to the inference of invariants |
//! | `stuck_rows` | suggests where a row may wait forever |

mod archive;
mod goals;
mod leaps;
mod legs;
mod limits;
mod lowering;
mod margin_values;
mod margins;
mod pace;
mod paths;
mod policy;
mod policy_source;
mod program;
mod repair;
mod rollout;
mod row_change;
mod samples;
mod solving;
mod stuck_rows;
mod terms;
#[cfg(test)]
mod tests;
mod timed_row;

use super::odds::Odds;
use super::{MAX_SHORT_PATH_STEPS, RandomRuns};
use crate::simulation::{Run, Simulation};
use archive::{ArchivedRow, RowArchive, RowOrigin};
use goals::OpenGoals;
use limits::PathLimits;
use margin_values::MarginValues;
use margins::Margins;
use pace::BoundaryAccounts;
use paths::RowAddress;
use policy::{Dice, RunPolicy};
use policy_source::PolicySource;
use program::RowProgram;
use rollout::Rollout;
use selvedge_spec::ir::EntityId;
use std::rc::Rc;
use timed_row::TimedRow;

/// One in this many rollouts starts before the creation of the row, which chooses its settings.
const FRESH_START_ODDS: u8 = 10;

/// The work of drawing a policy, for each transition.
const WORK_PER_TRANSITION: usize = 3;

/// The work that a swarm gets for each step of the guided search to which it belongs.
const WORK_PER_GUIDED_STEP: usize = 4;

/// A search gives up once it has spent `max_work / PATIENCE_SHARE` since the archive last gained something.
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
            Self::AfterSteps(steps) => WORK_PER_GUIDED_STEP * steps,
            Self::Usual => 10_000_000,
            Self::Last => 100_000_000,
        }
    }
}

/// The job of a swarm.
#[derive(Clone, Copy, PartialEq)]
enum SwarmPurpose {
    /// It executes paths to the goals of its program, and ends once none is left.
    ReachGoals(SwarmEffort),
    /// It only collects rows in its archive. Each has a path of at most `max_steps` commands, without a leap.
    FillArchive { max_steps: usize },
}

/// The way to plan a rollout for a row of the archive, given the earlier rollout that has reached this row. A row that
/// comes straight from a `SwarmSeed` has no such rollout, and always gets a new policy.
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
        let dice = if self.policy.is_regular { Dice::AlwaysZero } else { Dice::seeded(self.dice_seed) };
        Rollout::new(program, &self.start.timed, self.start.length, dice)
    }
}

/// A reachable world whose rows are offered to the archive directly. The path to any row of the archive is a seed,
/// followed by zero or more rollouts.
enum SwarmSeed<'a> {
    /// The end of a known run.
    AfterRun(Run),
    /// The world that a leap has computed. `skipped` is the number of steps that this leap and the earlier ones on its
    /// path have left out. The `length` of a path does not include them.
    AfterLeap { end: Simulation<'a>, skipped: u128 },
}

/// The search for one entity.
struct Swarm<'p, 'e, 'a> {
    runs: &'p mut RandomRuns<'e, 'a>,
    program: &'p RowProgram<'p>,
    margins: &'p Margins,
    policies: PolicySource<'p>,
    archive: RowArchive<'p>,
    /// The work that rollouts have spent on the way to each boundary.
    accounts: BoundaryAccounts,
    /// The first is the empty run.
    seeds: Vec<SwarmSeed<'a>>,
    /// The rollouts that have added to the archive, and then the current one.
    plans: Vec<RolloutPlan>,
    open_goals: OpenGoals,
    /// The work of the finished rollouts.
    work: usize,
    max_work: usize,
    purpose: SwarmPurpose,
    limits: PathLimits,
    /// The part of the work that went into leaps.
    work_of_leaps: usize,
}

impl RandomRuns<'_, '_> {
    /// Spends some work on the missing paths, if each command and each rule concerns one row.
    pub(crate) fn search_by_swarm(&mut self, effort: SwarmEffort) {
        if !self.setting.needs_one_row() || self.evidence.ledger.has_failed_fast() {
            return;
        }
        // This count is a part of the random seed, so the swarm makes other choices than earlier searches.
        self.corpus.searches += 1;

        let system = self.setting.declared_system;
        let goals = self.evidence.goals().all();
        let mut programs: Vec<_> =
            (0..system.entities.len()).map(|it| RowProgram::new(system, EntityId(it), &goals)).collect();
        programs.retain(|program| program.goals().next().is_some());
        for program in &programs {
            let margins = &Margins::of(program);
            let purpose = SwarmPurpose::ReachGoals(effort);
            let mut swarm = Swarm::new(self, program, margins, purpose, effort.work() / programs.len());
            swarm.search();
            // The inference of invariants tests its guesses on the rows that the swarm has reached.
            swarm.keep_worlds(effort);
        }
    }
}

impl<'p, 'e, 'a> Swarm<'p, 'e, 'a> {
    fn new(
        runs: &'p mut RandomRuns<'e, 'a>,
        program: &'p RowProgram<'p>,
        margins: &'p Margins,
        purpose: SwarmPurpose,
        max_work: usize,
    ) -> Self {
        let open_goals = match purpose {
            SwarmPurpose::ReachGoals(_) => OpenGoals::new(program.goals()),
            SwarmPurpose::FillArchive { .. } => OpenGoals::default(),
        };
        let first_world = 0;
        Self {
            purpose,
            limits: PathLimits::new(runs.setting, program, purpose),
            work_of_leaps: 0,
            policies: PolicySource::new(program, runs.random_inputs(), &runs.setting.simulation(first_world)),
            archive: RowArchive::new(program.state_count(), margins),
            accounts: BoundaryAccounts::new(margins),
            seeds: vec![SwarmSeed::AfterRun(Run { first: first_world, steps: Vec::new() })],
            plans: Vec::new(),
            open_goals,
            work: 0,
            max_work,
            runs,
            program,
            margins,
        }
    }

    /// Runs rollouts until the job is done, the work is used up, or the archive has gained nothing for too long.
    fn search(&mut self) {
        self.add_known_runs();
        let timed = TimedRow::uncreated(self.program.system, self.program.entity);
        let uncreated = Rc::new(ArchivedRow { timed, length: 0, origin: RowOrigin::Seed(0) });
        let mut last_gain = 0;
        while !self.is_done() && self.has_budget() && self.work - last_gain <= self.max_work / PATIENCE_SHARE {
            let random = &mut self.policies.random;
            let archived = if random.one_in(FRESH_START_ODDS) { None } else { self.archive.choose(random) };
            let plan = self.plan_from(archived.unwrap_or_else(|| Rc::clone(&uncreated)));
            if self.roll_out(&plan) {
                last_gain = self.work;
            }
        }
    }

    /// Stores a plan, so that the paths to the rows of its rollout can be recovered. Returns the origin of these rows.
    fn store_plan(&mut self, plan: RolloutPlan) -> RowOrigin {
        self.plans.push(plan);
        RowOrigin::Rollout(self.plans.len() - 1)
    }

    fn is_done(&self) -> bool {
        matches!(self.purpose, SwarmPurpose::ReachGoals(_)) && self.open_goals.is_empty()
    }

    fn has_budget(&self) -> bool {
        self.has_budget_after(0)
    }

    /// Returns true if work is left after that of the current rollout, which `self.work` lacks so far.
    fn has_budget_after(&self, work_of_rollout: usize) -> bool {
        self.work + work_of_rollout < self.max_work && self.runs.evidence.stop().is_none()
    }

    /// Makes seeds of the runs that earlier methods have kept, such as the first run to each outcome in each state.
    fn add_known_runs(&mut self) {
        // The interpreter would take longer to repeat a long run than a rollout to find it again.
        let short = self.runs.runs_to_cells().filter(|run| run.steps.len() <= MAX_SHORT_PATH_STEPS);
        for run in short.cloned().collect::<Vec<_>>() {
            let length = run.steps.len();
            self.add_seed(SwarmSeed::AfterRun(run), length);
        }
    }

    /// Offers the rows of a seed to the archive.
    fn add_seed(&mut self, seed: SwarmSeed<'a>, length: usize) {
        let origin = RowOrigin::Seed(self.seeds.len());
        self.seeds.push(seed);
        let end = self.simulation_after(RowAddress { origin, length });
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
            (RowOrigin::Seed(_), _) | (_, PlanSource::NewPolicy) => (start, self.policies.policy()),
        };
        self.work += WORK_PER_TRANSITION * self.program.transitions.len().max(1) + self.margins.count();
        RolloutPlan { start, policy, dice_seed }
    }
}
