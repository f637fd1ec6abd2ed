//! The text of an explanation, which all formats show after the last step.

use super::{CommandStatus, CommandTarget, Explanation, FairCommand, Hang, Part, Reading, Reason};
use crate::numbers::plural;
use crate::report::phrases::value_or_absent;
use selvedge_spec::spelling::enumeration;

/// The most sentences about commands. A command of another entity has one for each of its rows.
const MAX_COMMANDS: usize = 12;

impl Explanation {
    /// The explanation as sentences, each for a line of its own. Code is between backticks.
    #[must_use]
    pub fn sentences(&self) -> Vec<String> {
        match self {
            Self::Violation(reason) => {
                let row = reason.row.as_ref().map_or(String::new(), |row| format!("For `{row}`, "));
                vec![format!("{row}{}.", clause(reason))]
            }
            Self::Hang(hang) => about_hang(hang),
        }
    }
}

fn about_hang(Hang { goal, commands }: &Hang) -> Vec<String> {
    let waiting = goal.row.as_ref().map_or("The goal is not met".to_owned(), |row| format!("`{row}` still waits"));
    let mut sentences = vec![format!("{waiting}{}.", because(goal))];
    sentences.extend(commands.iter().take(MAX_COMMANDS).map(about_command));
    if commands.len() > MAX_COMMANDS {
        let rest = plural(commands.len() - MAX_COMMANDS, "more fair command");
        sentences.push(format!("`--format json` has {rest}."));
    }
    sentences
}

fn about_command(FairCommand { name, target, status, reason }: &FairCommand) -> String {
    let subject = match (target, &reason.row) {
        (CommandTarget::OtherRow, Some(row)) => format!("`{name}` on `{row}`"),
        (CommandTarget::AbsentRow, _) => format!("`{name}` on an absent row"),
        (CommandTarget::WaitingRow | CommandTarget::OtherRow, _) => format!("`{name}`"),
    };
    match status {
        CommandStatus::Disabled => format!("{subject} is disabled{}.", because(reason)),
        CommandStatus::Idle => format!("{subject} applies, but changes nothing."),
        CommandStatus::DependsOnInput if reason.parts.is_empty() => {
            format!("{subject} applies, and its effect depends on the input.")
        }
        CommandStatus::DependsOnInput => format!("For {subject}, {}.", clause(reason)),
        CommandStatus::InCycle => format!("{subject} is among the steps that repeat."),
        CommandStatus::Enabled => format!("{subject} is enabled."),
    }
}

/// Continues a statement with the world that it is about, and with its reason.
fn because(reason: &Reason) -> String {
    let world = reason.after_steps.map_or(String::new(), |steps| format!(" after {}", plural(steps, "step")));
    if reason.parts.is_empty() { world } else { format!("{world}, because {}", clause(reason)) }
}

/// Returns for example "`held <= balance` is false: `held` is 60 and `balance` is 50".
fn clause(reason: &Reason) -> String {
    let parts = reason.parts.iter().map(|Part { condition, value }| match value {
        Some(value) => format!("`{condition}` is {value}"),
        None => format!("`{condition}` depends on the input"),
    });
    let parts = enumeration(&parts.collect::<Vec<_>>(), "and");
    if reason.readings.is_empty() {
        return parts;
    }

    let describe = |Reading { term, value }: &Reading| format!("`{term}` is {}", value_or_absent(value.as_deref()));
    format!("{parts}: {}", enumeration(&reason.readings.iter().map(describe).collect::<Vec<_>>(), "and"))
}
