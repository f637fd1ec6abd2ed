//! Explains why a path breaks a declared rule, whichever method has found it.
//!
//! After a violation of `all a in Account: a.held >= 0 && a.held <= a.balance`, the [`Reason`] has the *row*
//! `Account[1]`, the *part* `held <= balance`, which is false, and the *readings* 60 and 50. A [`Hang`] has such a
//! reason for the goal of the waiting row, and one for each fair command that is disabled.
//!
//! No verdict depends on an explanation. It is missing where the worlds of the path do not determine it.
//!
//! | module | job |
//! |---|---|
//! | `decision` | finds the parts that give a condition its value |
//! | `reasons` | writes these parts and their readings in the author's words |
//! | `violation`, `hang` | choose the conditions, the rows and the worlds |
//! | `sentences` | the text that all formats show |

mod decision;
mod hang;
mod reasons;
mod sentences;
mod violation;

use crate::steps::PathStep;
use selvedge_spec::interpret::{Input, World};
use selvedge_spec::ir::{CommandId, LoweredSystem, RuleBody, RuleKind};
use serde::Serialize;

/// The cause of a violation.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "snake_case")]
pub enum Explanation {
    /// The last world or the last step breaks an `always` or a `never`.
    Violation(Reason),
    /// The run never meets the goal of an `eventually`.
    Hang(Hang),
}

/// The reason why a condition has its value.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize)]
pub struct Reason {
    /// The row that it is about, as in `Account[1]`. `None` for the only machine, and if the parts name several rows.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub row: Option<String>,
    /// The number of steps before the world that it is about, if that is not the last.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub after_steps: Option<usize>,
    /// The parts that give the condition its value.
    pub parts: Vec<Part>,
    /// The values that they read.
    pub readings: Vec<Reading>,
}

/// A part of a condition.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct Part {
    /// Its text.
    pub condition: String,
    /// Its value; `None` if that depends on the input of a command.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub value: Option<bool>,
}

/// A field, a count or a sum, with its value.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct Reading {
    /// Its text.
    pub term: String,
    /// Its value, as the steps of a path show it; `None` if it is absent.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub value: Option<String>,
}

/// The reasons why a run can wait forever.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct Hang {
    /// The reason why the goal is false. Its row is the one that waits.
    pub goal: Reason,
    /// The fair commands, and the timers of the waiting row.
    pub commands: Vec<FairCommand>,
}

/// A fair command or a timer, for one row.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct FairCommand {
    /// Its name, with the outcome if the rule names one.
    pub name: String,
    /// The row that it addresses.
    pub target: CommandTarget,
    /// What it can do there.
    pub status: CommandStatus,
    /// The guards that decide this.
    pub reason: Reason,
}

/// The row that a fair command addresses.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "snake_case")]
pub enum CommandTarget {
    /// The row that waits.
    WaitingRow,
    /// The row of its reason.
    OtherRow,
    /// A key without a row.
    AbsentRow,
}

/// What a fair command can do at the end of a run.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "snake_case")]
pub enum CommandStatus {
    /// Its guards refuse it, whatever its input is.
    Disabled,
    /// Its guards let it pass, but it changes no row and sends no message.
    Idle,
    /// Its guards or its effects read an input.
    DependsOnInput,
    /// It is one of the steps that repeat.
    InCycle,
    /// It can change a row or send a message.
    Enabled,
}

/// A path that the system under check has executed.
#[derive(Clone, Copy, Debug)]
pub struct ExecutedSteps<'a> {
    /// The commands, to which the steps refer by index.
    pub commands: &'a [(CommandId, Input)],
    /// The world in which it starts.
    pub first: &'a World,
    /// The instant at which it starts.
    pub start_time: i64,
    /// The steps.
    pub steps: &'a [PathStep],
    /// The number of steps before the cycle, if it stands for an infinite run.
    pub loop_from: Option<usize>,
}

/// A world of a path.
#[derive(Clone, Copy)]
struct Moment<'a> {
    world: &'a World,
    now: i64,
    steps_before: usize,
}

impl Explanation {
    /// Explains why a path breaks the declared rule with this name; `None` if it shows no such cause.
    #[must_use]
    pub fn of(executed: &LoweredSystem, rule: &str, path: ExecutedSteps<'_>) -> Option<Self> {
        let system = executed.as_declared();
        let rule = system.rules.iter().find(|declared| declared.name.text == rule)?;
        let breaking_value = match rule.kind {
            RuleKind::Always | RuleKind::Eventually => false,
            RuleKind::Never => true,
            RuleKind::Reach | RuleKind::Hazard => return None,
        };
        match &rule.body {
            RuleBody::World(condition) => {
                violation::in_last_world(system, condition, breaking_value, path).map(Self::Violation)
            }
            RuleBody::Step(body) => violation::in_last_step(executed, body, breaking_value, path).map(Self::Violation),
            RuleBody::Run(body) => hang::explain(system, body, path).map(Self::Hang),
            RuleBody::EveryOutcome | RuleBody::EveryMove | RuleBody::EveryState => None,
        }
    }
}

impl Hang {
    /// Returns true if no fair command can change anything.
    #[must_use]
    pub fn is_dead_end(&self) -> bool {
        self.commands.iter().all(|command| matches!(command.status, CommandStatus::Disabled | CommandStatus::Idle))
    }
}

impl<'a> ExecutedSteps<'a> {
    /// Lists the first world, and that after each step that has one.
    fn moments(self) -> Vec<Moment<'a>> {
        let mut now = self.start_time;
        let mut moments = vec![Moment { world: self.first, now, steps_before: 0 }];
        for (steps_before, step) in (1..).zip(self.steps) {
            now = step.action.time_after(now);
            moments.extend(step.after.as_deref().map(|world| Moment { world, now, steps_before }));
        }
        moments
    }
}
