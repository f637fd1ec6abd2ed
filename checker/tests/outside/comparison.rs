//! Compares a check, and the hidden rows that it explores, with the explicit queues.

use super::queues::{self, Reached, TICKS};
use crate::unbounded::support::{rule, shown};
use selvedge_engine::__private::limits::Limits;
use selvedge_engine::__private::search::Lockstep;
use selvedge_engine::__private::state_graph::{Action, Clock, Delivery, SystemState};
use selvedge_engine::__private::subject::{Interpreted, Opaque};
use selvedge_engine::__private::task::Task;
use selvedge_report::report::Report;
use selvedge_report::verdict::Verdict;
use selvedge_spec::interpret::{self, Scope, has_uncounted_copies, is_in_transaction, is_repeat};
use selvedge_spec::ir::{Inbox, LoweredSystem, RuleBody, RuleKind};
use std::sync::Arc;
use std::time::Instant;

/// Asserts that a complete check has every run of the explicit queues and all their waiting, and without time no more.
/// Returns true if both reach the same.
pub(super) fn agrees_with_queues(report: &Report) -> bool {
    let system = &report.declaration.lowered;
    let declared = system.as_declared();
    let context = format!("{}\n{}", report.declaration.text, shown(report));
    let (worlds, real) = queues::explore(declared);
    let (lowered, has_merged) = explore_lowered(system);

    // Nothing waits for a merged message, and the report then proves nothing that depends on waiting.
    let waiting = real.at_rest.difference(&lowered.at_rest).filter(|_| !has_merged);
    let missing = real.moments.difference(&lowered.moments).chain(waiting).next();
    assert_eq!(missing, None, "{context}");

    let is_exact = !(real.is_inexact || lowered.is_inexact || has_merged || system.uses_time());
    let added = lowered.moments.difference(&real.moments).next();
    assert!(added.is_none() || !is_exact, "{added:?} in {context}");

    for claim in declared.rules.iter().filter(|it| matches!(it.kind, RuleKind::Always | RuleKind::Never)) {
        let RuleBody::World(body) = &claim.body else { continue };
        let mut values = worlds.iter().map(|world| Scope::world(declared, &world.rows).at(world.now).holds(body));
        let is_broken = values.any(|value| value != Ok(claim.kind == RuleKind::Always));

        let is_violated = rule(report, claim.name.as_str()).verdict == Verdict::Violated;
        // The queues show no rows within a transaction, where a constraint applies too.
        let is_exact = is_exact && !(claim.row_constraint().is_some() && interpret::has_transactions(system));
        assert!(is_broken == is_violated || (is_violated && !is_exact), "{} in {context}", claim.name);
    }
    added.is_none()
}

/// Explores the lowered system in ticks, with the clock of the engine. The flag is true if a message was merged.
fn explore_lowered(system: &Arc<LoweredSystem>) -> (Reached, bool) {
    let task = task(system);
    let lockstep = Lockstep::new(&task);
    let all: Vec<_> = (0..task.commands.len()).collect();
    let clock = Some(Arc::new(Clock { now: system.clock_start, due_since: Vec::new() }));
    let start = |store: &_| Arc::new(SystemState { clock: clock.clone(), ..SystemState::idle(Clone::clone(store)) });

    let mut open: Vec<_> = (0..).zip(task.first.iter().map(start)).collect();
    open.iter().for_each(|(_, world)| lockstep.start_at(world));
    let mut reached = Reached::default();
    while let Some((number, world)) = open.pop() {
        let now = world.now();
        let rows = task.subject.observe(&world.store).expect("the rows can be read").rows;

        let mut has_progress = false;
        let mut actions = lockstep.actions(&world, &all);
        actions.retain(|action| {
            let (id, input) = &task.commands[action.command as usize];
            let command = system.command(*id);
            let step = interpret::step_at(system, &rows, *id, input, now).expect("the declaration answers");
            let fires = command.fires(step.outcome);
            has_progress |= fires && command.inbox.is_some() && step.error.is_none() && !is_repeat(command, input);
            action.way == Delivery::AtOnce && (fires || command.outcome(step.outcome).changes_rows())
        });
        if system.uses_time() && now < system.clock_start + TICKS && lockstep.assumptions_allow(&world, Action::wait(1))
        {
            actions.push(Action::wait(1));
        }

        if !is_in_transaction(system, &rows) {
            reached.add(system, &rows, now, !has_progress);
        }
        let mut inboxes = system.commands.iter().filter_map(|command| command.inbox.as_ref());
        reached.is_inexact |= inboxes.any(|inbox| has_uncounted_copies(inbox, &rows, None));

        let successors = actions.into_iter().filter_map(|action| lockstep.step_from(number, &world, action));
        open.extend(successors.filter(|after| after.is_new).map(|after| (after.number, after.world)));
    }

    let states = lockstep.finish().0.states;
    let mut inboxes = system.commands.iter().filter_map(|command| command.inbox.as_ref());
    (reached, inboxes.any(|inbox| states.contains(&(inbox.keys.0, Inbox::MERGED))))
}

fn task(system: &Arc<LoweredSystem>) -> Task {
    let bound = &system.bounds[0];
    let commands: Arc<[_]> = interpret::commands(system, bound).collect();
    let subject = Opaque::new(Interpreted::new(Arc::clone(system), Arc::clone(&commands)));

    Task {
        system: Arc::clone(system),
        commands,
        first: subject.first_worlds(system, bound).expect("the first rows load"),
        subject,
        limits: Limits::default(),
        bound: 0,
        late: bound.late.clone().into(),
        symmetry: false,
        no_symmetry: true,
        threads: 1,
        started: Instant::now(),
        watch: Arc::default(),
    }
}
