//! A phased system with messages and outside systems, for runs. Each of its runs is a real one, so it can refute a
//! rule.
//!
//! The *step* of a migration converts the stored rows. A *receiver* is a command with `from`.
//!
//! An outside system sends its messages in any order and any number of times, so the old and the new receiver can each
//! get theirs as they like. The outbox is stricter: it hands a message to one version, and keeps it until that accepts.
//! So the two receivers become one command, which has the old outcomes before the step and the new ones after it, and
//! rejects in between. That leaves out the runs in which an old worker takes such a message after the step.
//!
//! A command that is given as a `usize` is an index into the complete phased system. That begins with the commands of
//! the union of both versions, so an index of the union is valid there too.

use super::advance::advance_command;
use super::gates::{Gates, JudgedSteps};
use super::shared_messages::{REJECTION, Receivers, SharedMessages, with_shared_messages};
use super::{OLD, Phases, guarded};
use crate::migrate::analysis::forget_analysis;
use crate::migrate::bounds::{BoundChoice, empty_bound, first_worlds};
use crate::migrate::events::with_new_events;
use crate::migrate::senders::has_sender;
use crate::migrate::union::Union;
use selvedge_spec::ir::build::all;
use selvedge_spec::ir::{Bound, Command, CommandId, EventId, Expr, Name, Outcome, Rule, RuleBody, System};

/// A phased system for runs. It lacks some commands of the union, so the others have ids of their own.
pub(in crate::migrate) struct RunSystem {
    pub(in crate::migrate) system: System,
    /// The id in `system` for each command of the complete phased system, or `None` if it was removed.
    command_ids: Vec<Option<CommandId>>,
}

impl RunSystem {
    /// The command that executes the one at an index of the union, if there is one.
    pub(in crate::migrate) fn command_for(&self, union_index: usize) -> Option<CommandId> {
        self.command_ids[union_index]
    }

    /// The command that advances the phase.
    pub(in crate::migrate) fn advance(&self, union: &Union<'_>) -> CommandId {
        self.command_ids[advance_command(union).0].expect("only commands of the union are removed")
    }
}

impl Phases<'_> {
    /// Builds the system for runs. If the versions cannot share their messages, it delivers none.
    pub(in crate::migrate) fn for_runs(&self, rules: Vec<Rule>) -> Result<RunSystem, String> {
        let Some(SharedMessages { system: shared, receivers }) = with_shared_messages(self.union) else {
            return self.without_deliveries(rules);
        };

        let old_gates = self.gates_of_old_code(JudgedSteps::by(&rules));
        let mut system = self.add_phases(shared, rules)?;
        for pair in &receivers {
            system.commands[pair.new] = self.merged(&system, pair, old_gates);
        }
        forget_analysis(&mut system);

        // The merged command takes the place of the old receiver too.
        let old_receivers: Vec<_> = receivers.iter().filter_map(|pair| pair.old).collect();
        let mut runs = self.without_commands(system, &old_receivers);
        for Receivers { new, old } in receivers {
            if let Some(old) = old {
                runs.command_ids[old] = runs.command_ids[new];
            }
        }
        Ok(runs)
    }

    /// The system for runs in which no message is delivered. It lacks the commands that need a sender, and those whose
    /// waiting messages could make the step fail.
    fn without_deliveries(&self, rules: Vec<Rule>) -> Result<RunSystem, String> {
        let union = self.union;
        let is_removed = |index: &usize| has_sender(union.declared_command(*index)) || may_block_step(union, *index);
        let removed: Vec<_> = (0..union.system.commands.len()).filter(is_removed).collect();
        Ok(self.without_commands(self.system(rules)?, &removed))
    }

    /// Joins two receivers that have got their gates.
    ///
    /// A *gate* is an extra first outcome, which answers while the code of its version does not run. Each command has a
    /// *plain gate*, which changes nothing. With a backfill, a new command has an *ending gate* before that, which ends
    /// the run. The gates of the old receiver, `old_gates`, are dropped.
    ///
    /// The new outcomes keep their positions, by which rules name them:
    ///
    /// ```text
    /// the ending gate of the new receiver, if it has one
    /// its plain gate      never
    /// each new outcome    when the new code runs && its guard
    /// each old outcome    when the phase is Old && its guard
    /// a rejection         otherwise
    /// ```
    ///
    /// Without an old receiver, one outcome that changes nothing takes the place of the old ones.
    fn merged(&self, system: &System, receivers: &Receivers, old_gates: Gates) -> Command {
        let new = &system.commands[receivers.new];
        let (gates, new_outcomes) = new.outcomes.split_at(self.gates_of_new_code().count());
        let (plain_gate, ending_gate) = gates.split_last().expect("each command has a plain gate");

        let command_name = self.union.system.commands[receivers.new].name.clone();
        let name = Name { text: "not executed, because the new code does not run yet".to_owned(), at: command_name.at };
        let not_executed = Outcome { wire: name.text.clone(), name, guard: None, ..plain_gate.clone() };
        let rejection = Outcome { effect: REJECTION, ..not_executed.clone() };
        let old_outcomes = match receivers.old {
            Some(old) => &system.commands[old].outcomes[old_gates.count()..],
            None => std::slice::from_ref(&not_executed),
        };

        // The plain gate answers when the new code does not run, and would swallow the message. With the opposite
        // condition added, it keeps its position and never answers.
        let disabled_gate = only_if(self.new_code_runs(), plain_gate);
        // Only a search that assumes punctual timers adds anything to the test of the phase.
        let is_before_step = self.without_late_timers(self.is_in([OLD]));

        let mut outcomes = ending_gate.to_vec();
        outcomes.push(disabled_gate);
        outcomes.extend(new_outcomes.iter().map(|outcome| only_if(self.new_code_runs(), outcome)));
        outcomes.extend(old_outcomes.iter().map(|outcome| only_if(is_before_step.clone(), outcome)));
        outcomes.push(rejection);
        Command { name: command_name, outcomes, ..new.clone() }
    }

    /// Removes some commands with the rules about them, and adds a bound that has the first worlds.
    fn without_commands(&self, mut system: System, removed: &[usize]) -> RunSystem {
        let start = first_worlds(self.union, &system, BoundChoice::FOR_UNBOUNDED, self.purpose);
        let skew = self.union.skews(BoundChoice::FOR_UNBOUNDED);

        let mut command_ids = Vec::new();
        for (index, command) in std::mem::take(&mut system.commands).into_iter().enumerate() {
            if removed.contains(&index) {
                command_ids.push(None);
            } else {
                command_ids.push(Some(CommandId(system.commands.len())));
                system.commands.push(command);
            }
        }
        system.rules.retain_mut(|rule| match &mut rule.body {
            RuleBody::Step(step) if let Some(command) = step.command => {
                step.command = command_ids[command.0];
                step.command.is_some()
            }
            _ => true,
        });

        system.bounds = vec![Bound { skew, start, ..empty_bound(&system) }];
        RunSystem { system, command_ids }
    }
}

fn only_if(condition: Expr, outcome: &Outcome) -> Outcome {
    guarded(outcome, all([condition].into_iter().chain(outcome.guard.clone())))
}

/// Returns true for an old command with a message that new code may be unable to take. The step fails while that waits.
fn may_block_step(union: &Union<'_>, index: usize) -> bool {
    if !union.is_old(index) {
        return false;
    }

    let mut emissions = union.declared_command(index).outcomes.iter().flat_map(Outcome::emissions);
    let has_message_without_new_equal = with_new_events(union, index).is_err();
    has_message_without_new_equal || emissions.any(|emission| loses_receiver(union, emission.event))
}

/// Returns true if an old event has a receiver whose name no receiver of the new version has.
fn loses_receiver(union: &Union<'_>, event: EventId) -> bool {
    let mut receivers = union.old.commands.iter().filter(|old| old.comes_from(event));
    receivers.any(|old| !union.new.commands.iter().any(|new| new.name.text == old.name.text && new.from.is_some()))
}
