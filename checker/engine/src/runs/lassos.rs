//! Seeks the hangs of any number of rows. [`waiting`](crate::waiting) defines the terms, and judges each run.
//!
//! Take a lock that a fair `Acquire` gives to a waiting job only while it is free. A *walk* begins with a *stem*, such as
//! the run to a refusal of `Acquire`, and picks a waiter as its *victim*. It then takes random steps, but none that ends
//! the victim's wait. So another job releases and acquires the lock, and the walk closes a fair cycle.
//!
//! The stems lead to both values of each part of a guard. Dead ends are also goals of the other searches.

use super::inputs::RandomInputs;
use super::odds::Odds;
use super::{MAX_SHORT_PATH_STEPS, RandomRuns, SwarmEffort};
use crate::evidence::{Hang, HangEnd, Setting, record_hang};
use crate::ledger::Origin;
use crate::rules::RuleId;
use crate::simulation::tenants::share_tenant;
use crate::simulation::{Run, RunStep};
use crate::waiting::{DeadEnd, Duties, Trail, WaitWatch, Waiter, WaitingRule, bring_to_rest, owed_deliveries};
use selvedge_spec::ir::CommandId;

/// The number of steps that all walks for one rule try.
const TOTAL_TRIES: usize = 100_000;

/// The maximum number of steps of a walk.
const MAX_STEPS: usize = 60;

/// A walk ends once it has tried this many steps in a row in vain.
const PATIENCE: usize = 40;

/// One in this many tries repeats a step of the stem, whose inputs have met the constants of the guards.
const REPEAT_ODDS: u8 = 6;

/// The shares of the forced commands and of the others that a walk may use, in sixteenths. Each walk draws one pair.
const COMMAND_SHARES: [(u8, u8); 4] = [(16, 0), (16, 5), (16, 5), (5, 5)];

/// Seeks a hang for each open liveness rule, and leaves their dead ends as goals for later methods.
pub(crate) fn seek_hangs(runs: &mut RandomRuns<'_, '_>) {
    let rules = open_rules(runs);
    if rules.is_empty() {
        return;
    }

    runs.run_at_least_once();
    runs.evidence.dead_ends = rules.iter().copied().map(DeadEnd::of).collect();
    let shortest = runs.corpus.shortest.clone();
    // It comes first, because it also finds the runs to limits at which the walks begin.
    if runs.evidence.goals().has_dead_end() {
        runs.search_guided();
    }

    let rules = open_rules(runs);
    if !rules.is_empty() {
        let mut stems = runs.runs_to_guards();
        stems.extend(runs.runs_to_cells().cloned());
        stems.retain(|stem| stem.steps.len() <= MAX_SHORT_PATH_STEPS);
        rules.into_iter().for_each(|rule| walk_from(runs, rule, &stems));
    }

    if runs.evidence.goals().has_dead_end() {
        runs.search_by_swarm(SwarmEffort::Usual);
    }
    // Derived bounds take their values from these runs. The extreme ones of this search would make them too large.
    runs.corpus.shortest = shortest;
}

/// Lists the open rules whose hangs can be judged.
fn open_rules<'a>(runs: &RandomRuns<'_, 'a>) -> Vec<WaitingRule<'a>> {
    // Timers or messages without any delay can keep time from passing, and such a run is no counterexample.
    if runs.setting.bound.is_some_and(|bound| bound.delay.contains(&Some(0))) {
        return Vec::new();
    }

    let system = runs.setting.declared_system;
    let open = (0..system.rules.len()).filter(|index| runs.evidence.open().is_liveness(*index));
    open.filter_map(|index| WaitingRule::of(system, index)).collect()
}

/// Walks from random stems, and records the first hang.
fn walk_from<'a>(runs: &mut RandomRuns<'_, 'a>, rule: WaitingRule<'a>, stems: &[Run]) {
    let Some(duties) = Duties::of(rule) else { return };
    let setting = runs.setting;
    let inputs = runs.random_inputs();
    let mut walker = Walker { rule, duties: &duties, dead_end: DeadEnd::of(rule), inputs, tries: 0 };

    let stems: Vec<_> = stems.iter().map(|run| Stem::new(setting, rule, run)).collect();
    let kinds = walker.by_promise(&stems);
    while walker.tries < TOTAL_TRIES && runs.evidence.stop().is_none() && runs.evidence.open().is_liveness(rule.index) {
        let random = &mut walker.inputs.random;
        let Some(stem) = random.choice(&kinds).and_then(|kind| random.choice(kind)) else { return };

        // A hang that cannot be recorded, as one beyond the limit of depth, must not be free.
        walker.tries += 1 + stem.run.steps.len();
        match walker.walk(stem) {
            Some(WalkEnd::DeadEnd(run)) => runs.evidence.follow(run, Origin::Run),
            Some(WalkEnd::Cycle(run)) => {
                let run = run.shortened(|shorter| walker.hang_with_cycle(setting, shorter).is_some());
                if let Some(hang) = walker.hang_with_cycle(setting, &run) {
                    record_hang(runs.evidence, RuleId::declared(rule.index), &hang);
                }
            }
            None => {}
        }
    }
}

struct Stem<'a> {
    /// Each of its steps has an effect.
    run: Run,
    end: WaitWatch<'a>,
}

impl<'a> Stem<'a> {
    fn new(setting: &Setting<'a>, rule: WaitingRule<'a>, run: &Run) -> Self {
        let mut end = WaitWatch::new(rule, setting.simulation(run.first));
        Self { run: Run { first: run.first, steps: end.take_all(&run.steps) }, end }
    }
}

/// The hang that a walk has found, with its whole run.
enum WalkEnd {
    DeadEnd(Run),
    Cycle(Run),
}

struct Walker<'d, 'a> {
    rule: WaitingRule<'a>,
    duties: &'d Duties<'a>,
    dead_end: DeadEnd<'a>,
    inputs: RandomInputs<'a>,
    /// The work so far.
    tries: usize,
}

impl<'a> Walker<'_, 'a> {
    /// Lists all stems, those with a waiter, and those with an idle one, unless there are none. The last are few, and
    /// the nearest to a hang, so each list gets as many walks.
    fn by_promise<'s>(&self, stems: &'s [Stem<'a>]) -> Vec<Vec<&'s Stem<'a>>> {
        let mut kinds = vec![
            stems.iter().collect::<Vec<_>>(),
            stems.iter().filter(|stem| stem.end.waiters().next().is_some()).collect(),
            stems.iter().filter(|stem| self.dead_end.idle_waiters(&stem.end).next().is_some()).collect(),
        ];
        kinds.retain(|kind| !kind.is_empty());
        kinds
    }

    fn walk(&mut self, stem: &Stem<'a>) -> Option<WalkEnd> {
        self.choose_commands();
        let mut run = stem.run.clone();
        let mut trail = Trail::new(self.duties, stem.end.clone());
        let mut victim = None;

        for _ in 0..MAX_STEPS {
            if self.dead_end.is_reached(&trail.watch) {
                return Some(WalkEnd::DeadEnd(run));
            }
            if trail.fair_cycle().is_some() {
                return Some(WalkEnd::Cycle(run));
            }

            victim = victim.or_else(|| self.choose_victim(&trail.watch));
            run.steps.push((0..PATIENCE).find_map(|_| self.try_step(stem, &mut trail, victim.as_ref()))?);
        }
        None
    }

    /// Takes a random step, unless it ends the wait of the victim, at once or by its messages.
    fn try_step(&mut self, stem: &Stem<'a>, trail: &mut Trail<'_, 'a>, victim: Option<&Waiter>) -> Option<RunStep> {
        self.tries += 1;
        let step = if self.inputs.one_in(REPEAT_ODDS) {
            self.inputs.random.choice(&stem.run.steps)?.clone()
        } else {
            self.draw_step(&trail.watch)?
        };

        let keeps_waiting = |after: &WaitWatch<'a>| {
            let Some(victim) = victim else { return true };
            let mut at_rest = after.clone();
            bring_to_rest(&mut at_rest);
            after.is_waiting(victim) && at_rest.is_waiting(victim)
        };
        trail.take(&step, keeps_waiting).then_some(step)
    }

    fn choose_commands(&mut self) {
        let forced = self.rule.forced_outcomes();
        let (of_forced, of_others) = self.inputs.one_of(&COMMAND_SHARES);
        let mut commands: Vec<_> = (0..self.rule.system.commands.len()).map(CommandId).collect();
        commands
            .retain(|id| self.inputs.random.sixteenths(if forced.contains_key(id) { of_forced } else { of_others }));
        self.inputs.change_style_to_only(commands.into_iter());
    }

    /// Chooses a waiter, and half of the time an idle one if there is any.
    fn choose_victim(&mut self, watch: &WaitWatch<'_>) -> Option<Waiter> {
        let mut waiters: Vec<_> = self.dead_end.idle_waiters(watch).collect();
        if waiters.is_empty() || self.inputs.random.bool() {
            waiters = watch.waiters().map(|(waiter, _)| waiter).collect();
        }
        self.inputs.random.choice(waiters).cloned()
    }

    /// Draws a step. Owed messages come soon, and time passes only towards a timer.
    fn draw_step(&mut self, watch: &WaitWatch<'_>) -> Option<RunStep> {
        let simulation = &watch.simulation;
        let waits = simulation.timers().filter(|(_, due)| *due > simulation.now);
        let mut pending = owed_deliveries(simulation);
        pending.extend(waits.map(|(_, due)| RunStep::Wait(due - simulation.now)).take(1));

        if !pending.is_empty() && self.inputs.random.bool() {
            return self.inputs.random.choice(pending);
        }

        let mut step = self.inputs.command(simulation)?;
        // A random key would rarely be that of the row on which a forced command is enabled.
        if let RunStep::Command(id, input) = &mut step
            && let Some(key) = self.inputs.random.choice(self.dead_end.keys_enabling(*id, &simulation.world))
        {
            input.0[self.rule.system.command(*id).key_input] = Some(key.clone());
            share_tenant(self.rule.system, *id, input);
        }
        Some(step)
    }

    /// Returns the hang of a run that ends with a fair cycle.
    fn hang_with_cycle(&self, setting: &Setting<'a>, run: &Run) -> Option<Hang> {
        let mut trail = Trail::new(self.duties, WaitWatch::new(self.rule, setting.simulation(run.first)));
        let steps: Vec<_> = run.steps.iter().filter(|step| trail.take(step, |_| true)).cloned().collect();
        let stem = steps.len() - trail.fair_cycle()?;
        Some(Hang { run: Run { first: run.first, steps }, stem, end: HangEnd::Cycle })
    }
}
