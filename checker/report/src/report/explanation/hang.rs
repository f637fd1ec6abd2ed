//! Finds the row that waits at the end of an infinite run, and the reason why each fair command does not help it.
//!
//! The *ending* of a run are the worlds that it visits again and again: those of its cycle, or else its last one.

use super::decision::{Atom, BoundRow, Situation, Unknown};
use super::reasons::{ReasonWriter, row_name};
use super::{CommandStatus, CommandTarget, ExecutedSteps, FairCommand, Hang, Moment, Reason};
use crate::steps::{Delivery, PathStep};
use selvedge_spec::interpret::{self, Input, Scope, Value};
use selvedge_spec::ir::{
    Command, CommandId, EntityId, Expr, Fairness, Outcome, OutcomeId, Role, RunBody, System, sends_message,
};
use selvedge_spec::print::Printer;

/// The most worlds of a cycle, from its end, in which a command is tested.
const MAX_TESTED_WORLDS: usize = 64;

/// The entity and the key of a row.
type RowId<'a> = (EntityId, &'a Value);

/// A command, with the outcome to which its fairness is restricted.
type FairAction = (CommandId, Option<OutcomeId>);

/// Returns `None` if nothing waits at the end of the path.
pub(super) fn explain(system: &System, body: &RunBody, path: ExecutedSteps<'_>) -> Option<Hang> {
    let moments = path.moments();
    let last = *moments.last()?;
    let ending = moments.get(path.loop_from.unwrap_or(last.steps_before)..)?;
    let run = EndlessRun { system, body, path, moments: &moments, ending, last };

    let (waiting, goal) = match body.entity {
        Some(entity) => last.world.rows(entity).find_map(|row| {
            let waiting = Some((entity, &row.key));
            Some((waiting, run.unmet_goal(waiting)?))
        })?,
        None => (None, run.unmet_goal(None)?),
    };
    Some(Hang { goal, commands: run.fair_commands(waiting) })
}

struct EndlessRun<'a> {
    system: &'a System,
    body: &'a RunBody,
    path: ExecutedSteps<'a>,
    moments: &'a [Moment<'a>],
    ending: &'a [Moment<'a>],
    last: Moment<'a>,
}

impl<'a> EndlessRun<'a> {
    /// Returns the reason why the goal is false, if a row waits for it forever. Without a row, the rule is about worlds.
    fn unmet_goal(&self, row: Option<RowId<'a>>) -> Option<Reason> {
        let misses_goal = |moment: &&Moment<'a>| self.value(&self.body.goal, row, **moment) == Some(false);
        let may_meet_goal_at_times = self.body.forever;
        if !self.owes_goal(row) || !(may_meet_goal_at_times || self.ending.iter().all(|moment| misses_goal(&moment))) {
            return None;
        }

        let moment = *self.ending.iter().rfind(misses_goal)?;
        let scope = Scope::world(self.system, moment.world).at(moment.now);
        let situation = &Situation { world: moment.world, scope, unknown: Unknown::Nothing };
        let atoms = situation.decide(&self.body.goal, &bound_in(moment, row)?).atoms;

        let mut reason = ReasonWriter { system: self.system, situation }.about_world(&atoms);
        if let Some((entity, key)) = row {
            reason.row = row_name(self.system, moment.world, entity, key);
        }
        Some(self.dated(reason, moment))
    }

    /// Returns true if the premises oblige a row to meet the goal after the last step.
    fn owes_goal(&self, row: Option<RowId<'a>>) -> bool {
        let holds = |condition: &Expr, moment: &Moment<'a>| self.value(condition, row, *moment) == Some(true);
        let mut owes = false;
        for moment in self.moments {
            let meets_goal = !self.body.forever && holds(&self.body.goal, moment);
            if meets_goal && self.body.is_owed_once {
                return false;
            }
            let has_premise = self.body.premise.as_ref().is_none_or(|premise| holds(premise, moment));
            owes = bound_in(*moment, row).is_some() && !meets_goal && (owes || has_premise);
        }

        let recurs = |condition: &Expr| self.ending.iter().any(|moment| holds(condition, moment));
        let mut nested = self.body.nested.iter();
        owes && nested.all(|it| recurs(&it.condition) || it.trigger.as_ref().is_some_and(|trigger| !recurs(trigger)))
    }

    /// Evaluates a condition of the rule; `None` if the row does not exist.
    fn value(&self, condition: &Expr, row: Option<RowId<'a>>, moment: Moment<'a>) -> Option<bool> {
        let mut scope = Scope::world(self.system, moment.world).at(moment.now);
        for (entity, row) in bound_in(moment, row)? {
            scope = scope.with_bound_row(entity, row);
        }
        scope.holds(condition).ok()
    }

    fn dated(&self, reason: Reason, moment: Moment<'a>) -> Reason {
        let is_last = moment.steps_before == self.last.steps_before;
        Reason { after_steps: if is_last { None } else { Some(moment.steps_before) }, ..reason }
    }

    /// Judges the commands that the rule calls fair, and the timers of the waiting row.
    fn fair_commands(&self, waiting: Option<RowId<'a>>) -> Vec<FairCommand> {
        let mut assumptions = self.body.fair.clone();
        for (id, command) in waiting.iter().flat_map(|(entity, _)| self.system.commands_on(*entity)) {
            let is_named = self.body.fair.iter().flat_map(Fairness::commands).any(|(named, _)| named == id);
            if command.due.is_some() && !is_named {
                assumptions.push(Fairness::weak(id));
            }
        }

        let mut commands = Vec::new();
        for assumption in &assumptions {
            for action in assumption.commands() {
                for (target, key) in self.targets(self.system.command(action.0), waiting) {
                    let is_in_cycle = self.is_in_cycle(action, if assumption.any_row { None } else { key });
                    let (status, reason) = if is_in_cycle {
                        (CommandStatus::InCycle, Reason { row: self.name_of(action, key), ..Reason::default() })
                    } else {
                        self.status_in_ending(action, key)
                    };
                    commands.push(FairCommand { name: action_name(self.system, action), target, status, reason });
                }
            }
        }
        commands
    }

    /// Lists the rows for which a command is judged: the waiting one if it can address that, and else all.
    fn targets(&self, command: &Command, waiting: Option<RowId<'a>>) -> Vec<(CommandTarget, Option<&'a Value>)> {
        if let Some((entity, key)) = waiting
            && entity == command.entity
        {
            return vec![(CommandTarget::WaitingRow, Some(key))];
        }

        let rows = self.last.world.rows(command.entity);
        let mut targets: Vec<_> = rows.map(|row| (CommandTarget::OtherRow, Some(&row.key))).collect();
        if targets.is_empty() || command.outcomes.iter().any(|outcome| outcome.effect.creates()) {
            targets.push((CommandTarget::AbsentRow, None));
        }
        targets
    }

    fn name_of(&self, (id, _): FairAction, key: Option<&Value>) -> Option<String> {
        row_name(self.system, self.last.world, self.system.command(id).entity, key?)
    }

    /// Returns true if a step of the cycle takes an action, on the row with this key or else on any.
    fn is_in_cycle(&self, (id, outcome): FairAction, key: Option<&Value>) -> bool {
        let takes_action = |(step, before): (&PathStep, &Moment<'a>)| {
            if !matches!(step.action.way, Delivery::AtOnce | Delivery::Skewed(_) | Delivery::Late(_)) {
                return false;
            }
            let (sent, input) = &self.path.commands[step.action.command as usize];
            let execute = || interpret::step_at(self.system, before.world, id, input, step.action.reading(before.now));
            *sent == id
                && execute().is_ok_and(|result| {
                    key.is_none_or(|key| *key == result.key) && counts_as(self.system, (id, outcome), result.outcome)
                })
        };
        let cycle = self.path.loop_from.and_then(|start| self.path.steps.get(start..)).unwrap_or_default();
        cycle.iter().zip(self.ending).any(takes_action)
    }

    /// Judges an action in the last world of the ending that disables it, or else in the last world.
    fn status_in_ending(&self, action: FairAction, key: Option<&Value>) -> (CommandStatus, Reason) {
        let worlds = self.ending.iter().rev().take(MAX_TESTED_WORLDS);
        let mut statuses = worlds.map(|moment| self.status(action, key, *moment));
        statuses
            .find(|(status, _)| *status == CommandStatus::Disabled)
            .unwrap_or_else(|| self.status(action, key, self.last))
    }

    fn status(&self, action: FairAction, key: Option<&Value>, moment: Moment<'a>) -> (CommandStatus, Reason) {
        let system = self.system;
        let command = system.command(action.0);
        let mut input = Input(vec![None; command.inputs.len()]);
        input.0[command.key_input] = key.cloned();

        let row = key.and_then(|key| moment.world.row(command.entity, key));
        let scope = Scope::guard(system, moment.world, command, &input, row).at(moment.now);
        let unknown = Unknown::InputsExcept(key.map(|_| command.key_input));
        let situation = &Situation { world: moment.world, scope, unknown };

        let (status, atoms) = match apply_guards(system, action, situation) {
            Guards::Refuse(atoms) => (CommandStatus::Disabled, atoms),
            Guards::Open(atoms) => (CommandStatus::DependsOnInput, atoms),
            Guards::Choose(_) if input.0.contains(&None) => (CommandStatus::DependsOnInput, Vec::new()),
            Guards::Choose(outcome) if has_effect(system, action.0, outcome, &input, moment) => {
                (CommandStatus::Enabled, Vec::new())
            }
            Guards::Choose(_) => (CommandStatus::Idle, Vec::new()),
        };
        let printer = Printer::new(system).in_command(command);
        let reason = ReasonWriter { system, situation }.about_row(&atoms, &printer, self.name_of(action, key));
        (status, self.dated(reason, moment))
    }
}

/// Binds the row of a rule, if it has one; `None` if that row does not exist.
fn bound_in<'a>(moment: Moment<'a>, row: Option<RowId<'_>>) -> Option<Vec<BoundRow<'a>>> {
    let Some((entity, key)) = row else { return Some(Vec::new()) };
    Some(vec![(entity, moment.world.row(entity, key)?)])
}

/// What the guards of a command say about the outcomes that count for its fairness.
enum Guards<'a> {
    /// None of them answers, because of these atoms.
    Refuse(Vec<Atom<'a>>),
    /// These atoms, which read the input, decide whether one answers.
    Open(Vec<Atom<'a>>),
    /// This one answers.
    Choose(OutcomeId),
}

fn apply_guards<'a>(system: &'a System, action: FairAction, situation: &Situation<'a>) -> Guards<'a> {
    let command = system.command(action.0);
    if let Some(due) = &command.due {
        let is_running = situation.decide(&due.condition, &[]);
        if is_running.value == Some(false) {
            return Guards::Refuse(is_running.atoms);
        }
    }

    let mut refusing = Vec::new();
    let mut open = Vec::new();
    let mut may_answer = false;
    // The atoms for which an outcome that does not count answers before all later ones.
    let mut preempting = None;
    // A timer that is running will be due.
    for (id, outcome) in command.outcome_ids().zip(&command.outcomes).filter(|(_, it)| it.role != Role::NotDue) {
        let counts = counts_as(system, action, id);
        let guard = situation.decide(guard_of(outcome), &[]);
        match (guard.value, &preempting) {
            (Some(false), _) if counts => refusing.extend(guard.atoms),
            (_, Some(atoms)) if counts => refusing.extend(Vec::clone(atoms)),
            (Some(false), _) | (_, Some(_)) => {}
            (Some(true), None) if !counts => preempting = Some(guard.atoms),
            (Some(true), None) => return if open.is_empty() { Guards::Choose(id) } else { Guards::Open(open) },
            (None, None) => {
                may_answer |= counts;
                open.extend(guard.atoms);
            }
        }
    }
    if may_answer { Guards::Open(open) } else { Guards::Refuse(refusing) }
}

fn guard_of(outcome: &Outcome) -> &Expr {
    static OTHERWISE: Expr = Expr::ALWAYS;
    outcome.guard.as_ref().unwrap_or(&OTHERWISE)
}

/// Returns true if an outcome of a command can satisfy its fairness.
fn counts_as(system: &System, (command, named): FairAction, id: OutcomeId) -> bool {
    let outcome = system.command(command).outcome(id);
    named.is_none_or(|named| named == id) && (outcome.changes_rows() || sends_message(system, outcome))
}

fn has_effect(system: &System, command: CommandId, outcome: OutcomeId, input: &Input, moment: Moment<'_>) -> bool {
    let mut after = moment.world.clone();
    if let Ok(step) = interpret::step_by_at(system, moment.world, command, Some(outcome), input, Some(moment.now)) {
        interpret::apply(&mut after, &step);
    }
    after != *moment.world || sends_message(system, system.command(command).outcome(outcome))
}

/// Names an action as the rule does: `Ship`, `Ship.shipped`, or `ship` in a machine.
fn action_name(system: &System, (command, outcome): FairAction) -> String {
    let command = system.command(command);
    let name = &command.written;
    outcome.map_or_else(|| name.text.clone(), |id| format!("{name}.{}", command.outcome(id).name))
}
