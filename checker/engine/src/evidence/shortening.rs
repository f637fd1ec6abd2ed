//! Removes the needless steps from a run that decides a rule, before the run is recorded for the report.
//!
//! A run *decides* a rule if it is a counterexample, or the example that a `reach` asks for. A shorter run is accepted
//! only after the system under check has executed it, and only if it still decides the rule.

use super::Evidence;
use crate::rules::RuleId;
use crate::simulation::{MAX_SHORTENED, Run};
use selvedge_spec::interpret::Scope;
use selvedge_spec::ir::{Rule, RuleBody, RuleKind};

/// The maximum number of steps that are tried to rid a long run of its detours.
const MAX_DETOUR_WORK: usize = 500_000;

/// For each this many rows and messages in the last world, a step counts once more against [`MAX_DETOUR_WORK`].
const SIZE_PER_STEP: usize = 8;

impl Evidence<'_> {
    /// Records a run that decides a rule, without the steps that it does not need.
    pub(super) fn record_shortened(&mut self, rule: RuleId, run: Run) {
        let system = self.setting.declared_system;
        // This is only a guess, which `is_enough` has to confirm.
        let direct = self.without_detours(rule, run.clone());
        let mut is_enough = |shorter: &Run| {
            self.stop_at_once().is_none()
                && self.execute_run(shorter).is_some_and(|executed| executed.decides(system, rule))
        };
        let run = if direct.steps.len() < run.steps.len() && is_enough(&direct) { direct } else { run };
        let run = run.shortened(is_enough);
        if let Some(executed) = self.execute_run(&run) {
            self.record(rule, &executed);
        }
    }

    /// Guesses the part of a long run that a rule about worlds needs. The interpreter alone can try many more parts than
    /// the system under check.
    fn without_detours(&self, rule: RuleId, run: Run) -> Run {
        let Some(Rule { body: RuleBody::World(condition), kind, .. }) = self.setting.declared_rule(rule) else {
            return run;
        };
        if run.steps.len() <= MAX_SHORTENED {
            return run;
        }

        // A guard that counts rows makes each step as dear as the world is large.
        let max_work = MAX_DETOUR_WORK / (1 + self.setting.end_of(&run).size() / SIZE_PER_STEP);
        // Only an `always` is decided where its condition is false.
        let deciding_value = *kind != RuleKind::Always;
        run.without_detours(max_work, |shorter| {
            if self.stop_at_once().is_some() {
                return false;
            }
            let end = self.setting.end_of(shorter);
            let value = Scope::world(self.setting.declared_system, &end.world).at(end.now).holds(condition);
            value.ok() == Some(deciding_value)
        })
    }
}
