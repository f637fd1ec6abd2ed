//! Removes the needless steps from a run that decides a rule.

use super::Setting;
use crate::rules::RuleId;
use crate::simulation::{MAX_SHORTENED, Run};
use selvedge_spec::interpret::Scope;
use selvedge_spec::ir::{Rule, RuleBody, RuleKind};

/// The maximum number of steps that are tried to rid a long run of its detours.
const MAX_DETOUR_WORK: usize = 500_000;

/// For each this many rows and messages in the last world, a step counts once more against [`MAX_DETOUR_WORK`].
const SIZE_PER_STEP: usize = 8;

/// Shortens a run for a rule. `decides` executes a run on the system under check, and tells whether it decides the rule.
pub(super) fn shortened_run(
    setting: &Setting<'_>,
    rule: RuleId,
    run: Run,
    decides: &mut dyn FnMut(&Run) -> bool,
) -> Run {
    let direct = without_detours(setting, rule, run.clone());
    let run = if direct.steps.len() < run.steps.len() && decides(&direct) { direct } else { run };
    run.shortened(decides)
}

/// Guesses the part of a long run that a rule about worlds needs. The interpreter alone can try many more parts than the
/// system under check.
fn without_detours(setting: &Setting<'_>, rule: RuleId, run: Run) -> Run {
    let Some(Rule { body: RuleBody::World(condition), kind, .. }) = setting.declared_rule(rule) else {
        return run;
    };
    if run.steps.len() <= MAX_SHORTENED {
        return run;
    }

    // A guard that counts rows makes each step as dear as the world is large.
    let max_work = MAX_DETOUR_WORK / (1 + setting.end_of(&run).size() / SIZE_PER_STEP);
    // Only an `always` is decided where its condition is false.
    let deciding_value = *kind != RuleKind::Always;
    run.without_detours(max_work, |shorter| {
        if setting.options.limits.over(setting.started, &setting.options.watch).is_some() {
            return false;
        }
        let end = setting.end_of(shorter);
        let value = Scope::world(setting.declared_system, &end.world).at(end.now).holds(condition);
        value.ok() == Some(deciding_value)
    })
}
