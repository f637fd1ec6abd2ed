//! A search that keeps each path which shows something new, and makes further paths from the kept ones, as a
//! coverage-guided fuzzer does with its inputs.
//!
//! # An example
//!
//! Take a team of at most ten members, and the faulty guard `count(active) <= 10`. Random runs find
//! `Found, Invite, Accept`, but hardly eleven members. The search keeps that path, repeats its last two steps with a
//! fresh key, and sees the count come closer to 10. So it repeats them again, until the rule breaks.
//!
//! # Terms
//!
//! A *feature* is something that a step can show, such as its cell, or "`count(active) <= 10` in this guard is true".
//! It is to this search what a covered branch is to a fuzzer. A *sighting* is one occurrence of a feature. For a
//! comparison it has a *distance*, which is one more than the difference of the sides: 4 with seven members.
//!
//! The *pool* keeps the best path to each feature: the *closest*, which has the least distance, and among those the
//! shortest. After each step, the path so far is *offered* to it. A *milestone* is a path that has got somewhere new,
//! and so gets one turn of systematic variations.
//!
//! A *stretch* is some consecutive steps that are repeated in rounds, here `Invite, Accept`. A repeated input may be an
//! *echo*: a number that was equal to a field of the addressed row, or one more, and follows that field in later
//! rounds.
//!
//! The steps are taken on the interpreter alone, and a path counts only after
//! [`Evidence::follow`](crate::evidence::Evidence::follow) has *executed* it on the system under check. So features and
//! the pool only steer the search, and no verdict depends on what they leave out. *Work* measures the effort, in steps
//! on a small world.
//!
//! # Modules
//!
//! | module | job |
//! |---|---|
//! | `features`, `observer`, `conditions`, `row_observer` | what a step shows: its outcome, the values of conditions, how close comparisons are, numbers of rows |
//! | `pool` | the best path to each feature |
//! | `trial`, `work` | take the steps of a new path on the interpreter, offer it to the pool, and count the effort |
//! | `execution` | executes the paths that may add to the report |
//! | `variations`, `random_repeats` | make a new path from kept ones, at random |
//! | `milestones`, `milestone_turn` | queue the paths that have got somewhere new, and choose their variations |
//! | `next_steps`, `boundary_inputs`, `repeated_ends`, `settings` | try the likeliest variations of these paths |
//! | `stretch`, `rounds` | repeat some consecutive steps |
//! | `fresh_keys`, `rewriting`, `echoes` | adapt the inputs of repeated steps |
//! | `leaps` | skips the millions of equal rounds before a counter reaches its limit |

mod boundary_inputs;
mod conditions;
mod echoes;
mod execution;
mod features;
mod fresh_keys;
mod leaps;
mod milestone_turn;
mod milestones;
mod next_steps;
mod observer;
mod pool;
mod random_repeats;
mod repeated_ends;
mod rewriting;
mod rounds;
mod row_observer;
mod settings;
mod stretch;
mod trial;
mod variations;
mod work;

use super::boundaries::numbers_in_guards;
use super::inputs::RandomInputs;
use super::{RandomRuns, SwarmEffort};
use crate::simulation::Run;
use features::{FeatureKind, Sighting};
use leaps::Leap;
use milestones::MilestoneQueue;
use observer::Observer;
use pool::Pool;
use work::WorkBudget;

/// The work of a search, in steps on a small world.
const BASE_WORK: usize = 100_000;

/// The further work for each cell that runs have reached, because a large declaration has more to try.
const WORK_PER_CELL: usize = 4_000;

/// The work of a search that is one of many.
const BRIEF_WORK: usize = 20_000;

#[derive(Clone, Copy)]
enum SearchPurpose {
    /// It ends once the report lacks no path.
    ReachGoals,
    /// It also seeks each value of each part of a guard, and so only its budget ends it.
    CoverGuards,
}

struct GuidedSearch<'s, 'e, 'a> {
    runs: &'s mut RandomRuns<'e, 'a>,
    inputs: RandomInputs<'a>,
    /// The numbers in the guards of each command.
    guard_numbers: Vec<Vec<i128>>,
    observer: Observer<'a>,
    pool: Pool<'a>,
    milestones: MilestoneQueue,
    purpose: SearchPurpose,
    /// The leaps made so far. A path that begins after one has its index.
    leaps: Vec<Leap<'a>>,
    /// True if a second row of an entity would show nothing that the first cannot.
    is_one_row_enough: bool,
    budget: WorkBudget,
    /// The part of the spent work that went into the turns of milestones.
    work_of_milestones: usize,
    /// An empty list, whose allocation each step reuses.
    spare_sightings: Vec<Sighting>,
    /// The number of steps that have changed something.
    effective_steps: usize,
}

impl<'e, 'a> RandomRuns<'e, 'a> {
    /// Seeks the outcomes, premises, examples and counterexamples that are still missing.
    pub(crate) fn search_guided(&mut self) {
        self.search_guided_within(BASE_WORK + WORK_PER_CELL * self.corpus.cells.len());
    }

    /// Seeks the missing paths with little work.
    pub(super) fn search_guided_briefly(&mut self) {
        self.search_guided_within(BRIEF_WORK);
    }

    /// Seeks the missing paths. The main phase takes at most `max_work`.
    pub(crate) fn search_guided_within(&mut self, max_work: usize) {
        if !self.evidence.goals().exist() {
            return;
        }

        let mut search = self.begin_search(SearchPurpose::ReachGoals, max_work);
        search.run();
        search.keep_shortest_paths();
        search.go_on_by_leaps();
        self.search_by_swarm(SwarmEffort::AfterSteps(max_work));
    }

    /// Returns a run to each value of each part of a guard that a brief search reaches.
    pub(super) fn runs_to_guards(&mut self) -> Vec<Run> {
        let mut search = self.begin_search(SearchPurpose::CoverGuards, BRIEF_WORK);
        search.run();
        search.pool.paths_to_guards().map(|path| search.pool.run(path)).collect()
    }

    /// Returns a search that has tried the runs to all known cells.
    fn begin_search(&mut self, purpose: SearchPurpose, max_work: usize) -> GuidedSearch<'_, 'e, 'a> {
        let known_runs = self.short_runs();
        let inputs = self.random_inputs();
        // The count goes into the random seed, so the next search draws other inputs.
        self.corpus.searches += 1;

        let observer = Observer::new(self.evidence, &inputs.constants);
        let budget = WorkBudget::new(self.setting.declared_system, max_work);
        let mut search = GuidedSearch {
            guard_numbers: numbers_in_guards(self.setting.declared_system),
            is_one_row_enough: self.setting.needs_one_row(),
            runs: self,
            inputs,
            observer,
            pool: Pool::default(),
            milestones: MilestoneQueue::default(),
            purpose,
            leaps: Vec::new(),
            budget,
            work_of_milestones: 0,
            spare_sightings: Vec::new(),
            effective_steps: 0,
        };

        // The *style* has the numbers of keys and the weights of commands with which inputs are drawn.
        search.inputs.change_style();
        known_runs.iter().for_each(|run| search.try_run(run));
        search
    }
}

impl GuidedSearch<'_, '_, '_> {
    fn run(&mut self) {
        while self.has_budget() && self.has_goals() {
            // Milestones get up to half of the work, and random variations the rest.
            let work_before = self.budget.spent();
            if self.work_of_milestones < work_before / 2
                && let Some(milestone) = self.milestones.pop(&self.pool)
            {
                self.take_turn(milestone);
                self.work_of_milestones += self.budget.spent() - work_before;
                // The budget ends early after much work without progress. A milestone counts as progress.
                self.budget.note_progress();
            } else {
                let Some(kept) = self.pool.choose(&mut self.inputs.random) else { return };
                self.inputs.change_style();
                self.vary(&kept);
                self.budget.charge_variation();
            }
        }
    }

    /// Hands the shortest path to each outcome on to later methods. The first that was found may be thousands of steps
    /// long. This must precede the leaps, whose paths do not begin in a first world.
    fn keep_shortest_paths(&mut self) {
        let shortest = self.pool.paths_of(FeatureKind::Cell).map(|path| self.pool.run(path));
        self.runs.corpus.shortest = shortest.collect();
    }

    fn has_budget(&self) -> bool {
        self.budget.allows_more(self.runs.corpus.cells.len()) && self.runs.evidence.stop().is_none()
    }

    fn has_goals(&self) -> bool {
        match self.purpose {
            SearchPurpose::ReachGoals => self.observer.lacks_path(),
            SearchPurpose::CoverGuards => true,
        }
    }
}
