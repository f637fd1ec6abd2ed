//! Turns a path through classes into a real one.
//!
//! Worlds that differ only by a *renaming*, a permutation of interchangeable keys or values, form a *class*. The search
//! visits one *representative* of each class. A *finding* is a world or a step that decides a rule.
//!
//! A step from a representative leads to some world of the next class, which need not be its representative. But each
//! world of a class has a step into the next. So the real path begins in the first representative, and takes the first
//! such step each time.
//!
//! For example, the representatives on a path have sold no seat, then seat 3, and then the seats 1 and 2. No step leads
//! from the second to the third. The real path sells seat 1 and then seat 2, and so visits the same classes.
//!
//! A world is given as the numbers of its rows' contents, so a representative is a list of `u32`. The worlds of a real
//! path need not be among the visited ones, and so all have the placeholder id `RENAMED`.

use super::code::{RENAMED, fill_and_check};
use super::{Reduction, SymmetryMode};
use crate::rules::RuleRef;
use crate::search::related_rows::cache::AnswerCache;
use crate::search::related_rows::execute::{Executor, FindingKey, LocalAction};
use crate::search::related_rows::identities::{Unfit, Unpacked};
use crate::state_graph::PathStep;
use selvedge_spec::internal::sort_by_key;
use selvedge_spec::ir::RuleBody;
use std::sync::Arc;

impl Reduction<'_> {
    /// Returns a real path to a finding, given the representatives on the way to it.
    pub(super) fn real_path(
        &mut self,
        cache: &mut AnswerCache<'_>,
        representatives: &[Vec<u32>],
        key: FindingKey,
    ) -> Result<Vec<PathStep>, Unfit> {
        let (mut path, world) = self.real_steps(cache, representatives)?;
        let executor = &mut cache.answers.executor;
        let action = repeat_finding(executor, &world, key)?;
        path.extend(action.map(|action| path_step(executor, &world, action, None)));
        Ok(path)
    }

    /// Returns a real path through the classes of these representatives, and its last world.
    pub(super) fn real_steps(
        &mut self,
        cache: &mut AnswerCache<'_>,
        representatives: &[Vec<u32>],
    ) -> Result<(Vec<PathStep>, Unpacked), Unfit> {
        let mut world = cache.identities().with_contents(&representatives[0]);
        let mut path = Vec::new();
        for next in &representatives[1..] {
            let (action, after) = self.step_into(cache, &world, next)?;
            path.push(path_step(&cache.answers.executor, &world, action, Some(&after)));
            world = after;
        }
        Ok((path, world))
    }

    /// Returns the first step from a world into the class of a representative, and the world after it.
    fn step_into(
        &mut self,
        cache: &mut AnswerCache<'_>,
        world: &Unpacked,
        representative: &[u32],
    ) -> Result<(LocalAction, Unpacked), Unfit> {
        // The cache may lack the steps from this world, so they are executed first.
        let takes_steps = true;
        fill_and_check(cache, RENAMED, world.contents(), takes_steps)?;
        let mut successors = cache.successors(RENAMED, world)?;
        let executor = &mut cache.answers.executor;
        sort_by_key(&mut successors, |(_, transition)| executor.transitions[*transition as usize].action);
        for (after, transition) in successors {
            let after = executor.identities.unpack(after.words());
            if self.learn_representative(&mut executor.identities, after.contents())? == representative {
                return Ok((executor.transitions[transition as usize].action, after));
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
    let task = executor.task;
    // The findings of the search are set aside, so that they do not hide the repeated one.
    let findings = std::mem::take(&mut executor.findings);
    if let Some(action) = findings[&key].witness.action() {
        // The real step has the same declared command, with renamed inputs.
        let (declared, _) = task.commands[action.command().get()];
        for command in (0..task.commands.len()).filter(|command| task.commands[*command].0 == declared) {
            executor.command(command, RENAMED, world)?;
            if executor.findings.contains_key(&key) {
                break;
            }
        }
    } else if let RuleRef::Declared(index) = key.rule.rule()
        && let RuleBody::World(body) = &task.system.rules[index].body
    {
        executor.rule(index, body, RENAMED, world);
    }
    let repeated = std::mem::replace(&mut executor.findings, findings).remove(&key);
    Ok(repeated.ok_or_else(not_real)?.witness.action())
}

/// Returns the error that starts the search again without the reduction.
fn not_real() -> Unfit {
    Unfit::Symmetry(SymmetryMode::Off(vec!["a path through the classes is no real one".to_owned()]))
}

fn path_step(executor: &Executor<'_>, before: &Unpacked, action: LocalAction, after: Option<&Unpacked>) -> PathStep {
    let rows = |world| Arc::new(executor.identities.rows(&executor.task.system, world));
    PathStep {
        before: rows(before),
        act: action.action(|| executor.identities.in_flight(before)),
        after: after.map(rows),
    }
}
