//! Turns a path through classes into a real one.
//!
//! A step from a representative leads to some world of the next class, which need not be its representative. But each
//! world of a class has a step into the next. So the real path begins in the first representative, and takes the first
//! such step each time.
//!
//! For example, the representatives on a path have sold no seat, then seat 3, and then the seats 1 and 2. No step leads
//! from the second to the third. The real path sells seat 1 and then seat 2, and so visits the same classes.
//!
//! The worlds of a real path need not be among the visited ones, and so all have the placeholder id `RENAMED`.

use super::code::{RENAMED, fill_and_check};
use super::{Reduction, SymmetryMode};
use crate::rules::{RuleId, RuleRef};
use crate::search::related_rows::cache::{AnswerCache, QueryScope};
use crate::search::related_rows::execute::{Executor, LocalAction};
use crate::search::related_rows::findings::FindingKey;
use crate::search::related_rows::identities::ContentNumber;
use crate::search::related_rows::layout::Unpacked;
use crate::search::related_rows::unfit::Unfit;
use crate::state_graph::PathStep;
use selvedge_spec::ir::RuleBody;
use selvedge_spec::sort::sort_by_key;
use std::sync::Arc;

impl Reduction<'_> {
    /// Returns a real path to a finding, given the representatives on the way to it.
    pub(super) fn real_path(
        &mut self,
        cache: &mut AnswerCache<'_>,
        representatives: &[Vec<ContentNumber>],
        key: FindingKey,
    ) -> Result<Vec<PathStep>, Unfit> {
        let (mut path, world) = self.real_steps(cache, representatives)?;
        let executor = cache.executor_mut();
        let action = repeat_finding(executor, &world, key)?;
        path.extend(action.map(|action| path_step(executor, &world, action, None)));
        Ok(path)
    }

    /// Returns a real path through the classes of these representatives, and its last world.
    pub(super) fn real_steps(
        &mut self,
        cache: &mut AnswerCache<'_>,
        representatives: &[Vec<ContentNumber>],
    ) -> Result<(Vec<PathStep>, Unpacked), Unfit> {
        let mut world = cache.identities().with_contents(&representatives[0]);
        let mut path = Vec::new();
        for next in &representatives[1..] {
            let (action, after) = self.step_into(cache, &world, next)?;
            path.push(path_step(cache.executor(), &world, action, Some(&after)));
            world = after;
        }
        Ok((path, world))
    }

    /// Returns the first step from a world into the class of a representative, and the world after it.
    fn step_into(
        &mut self,
        cache: &mut AnswerCache<'_>,
        world: &Unpacked,
        representative: &[ContentNumber],
    ) -> Result<(LocalAction, Unpacked), Unfit> {
        // The cache may lack the steps from this world, so they are executed first.
        fill_and_check(cache, RENAMED, world.contents(), QueryScope::All)?;
        let mut steps = cache.successors(RENAMED, world)?;
        let Executor { identities, transitions, .. } = cache.executor_mut();
        sort_by_key(&mut steps, |step| transitions[step.transition].action);

        for step in steps {
            let after = identities.unpack(step.target.words());
            if self.learn_representative(identities, after.contents())? == representative {
                return Ok((transitions[step.transition].action, after));
            }
        }
        Err(not_real())
    }
}

/// Repeats a finding of the search in `world`, the end of a real path. Returns the step from `world` that decides the
/// rule; `None` if the world itself decides it.
fn repeat_finding(
    executor: &mut Executor<'_>,
    world: &Unpacked,
    key: FindingKey,
) -> Result<Option<LocalAction>, Unfit> {
    // The findings of the search are set aside, so that they do not hide the repeated one.
    let of_search = std::mem::take(&mut executor.findings);
    match of_search[&key].witness.action() {
        Some(action) => execute_until_found(executor, world, action, key)?,
        None => evaluate_rule(executor, world, key.rule),
    }
    let mut in_real_world = std::mem::replace(&mut executor.findings, of_search);

    let repeated = in_real_world.remove(&key).ok_or_else(not_real)?;
    Ok(repeated.witness.action())
}

/// Executes the declared command of an action with one input after another, until the executor has this finding. The
/// real step is among these, because a renaming changes only the inputs.
fn execute_until_found(
    executor: &mut Executor<'_>,
    world: &Unpacked,
    action: LocalAction,
    key: FindingKey,
) -> Result<(), Unfit> {
    let commands = &executor.task.commands;
    let (declared, _) = commands[action.command().get()];
    for command in (0..commands.len()).filter(|command| commands[*command].0 == declared) {
        executor.command(command, RENAMED, world)?;
        if executor.findings.contains_key(&key) {
            break;
        }
    }
    Ok(())
}

/// Evaluates a rule if it is a declared one over worlds. The executor keeps the finding.
fn evaluate_rule(executor: &mut Executor<'_>, world: &Unpacked, rule: RuleId) {
    if let RuleRef::Declared(index) = rule.rule()
        && let RuleBody::World(body) = &executor.task.system.rules[index].body
    {
        executor.rule(index, body, RENAMED, world);
    }
}

/// Returns the error that starts the search again without the reduction.
fn not_real() -> Unfit {
    Unfit::Symmetry(SymmetryMode::Off(vec!["a path through the classes is no real one".to_owned()]))
}

fn path_step(executor: &Executor<'_>, before: &Unpacked, action: LocalAction, after: Option<&Unpacked>) -> PathStep {
    let rows = |world| Arc::new(executor.identities.rows(&executor.task.system, world));
    PathStep {
        before: rows(before),
        action: action.action(|| executor.identities.in_flight(before)),
        after: after.map(rows),
    }
}
