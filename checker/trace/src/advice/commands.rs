//! Makes the guesses for a log in which one column has the name of a command, and other columns have its inputs.

use super::column::LogColumn;
use super::hints::Hints;
use super::layout::{Layout, Unassigned};
use super::log::Log;
use super::{fields, order, related, results, values};
use selvedge_spec::ir::{Command, Field};

/// Proposes the options for a log of commands.
pub(super) fn guess_log_of_commands(
    log: &Log,
    command: &LogColumn,
    likeliest_state: Option<&LogColumn>,
    hints: &mut Hints,
) {
    // The reader takes a line with a key and a `state` for a row, even if it has a command too. `--column state=` says
    // that no column has the state. That is needless if the reader has understood every line.
    if !log.all_lines_parse && likeliest_state.is_some_and(|state| state.is_called("state")) {
        hints.propose_column("state", "");
    }
    if !command.is_called("command") {
        hints.propose_column("command", &command.name);
    }

    let layout = guess_inputs_and_names(log, command, hints);
    results::guess_results(log, &layout.unassigned, hints);
    order::guess_order(log, layout, hints);
}

/// Finds the columns of the inputs, and looks at the values of the column `command` that name no declared command.
fn guess_inputs_and_names<'a>(log: &Log<'a>, command: &LogColumn, hints: &mut Hints) -> Layout<'a> {
    let reading = log.reading;
    let mut unassigned = Unassigned::all_of(log);
    unassigned.remove(command);

    // The first command stands for all in the choice of the entity and its key.
    let logged: Vec<_> = command.values().filter_map(|value| reading.command(value)).collect();
    let Some(first) = logged.first().copied().or(reading.system.commands.first()) else {
        return Layout::without_key(unassigned);
    };
    let entity = reading.system.entity(first.entity);
    let key = &first.inputs[first.key_input];
    let inputs = other_inputs(&logged, key);
    let layout = fields::guess_fields(log, entity, key, &inputs, command.path(), unassigned, hints);

    let names: Vec<_> = reading.system.commands.iter().map(|declared| declared.name.as_str()).collect();
    let is_declared = |value: &str| reading.command(value).is_some();
    values::guess_values(log, entity, command, &names, &is_declared, hints);
    related::doubt_unrelated_lines(log, entity, &layout, hints);
    layout
}

/// Lists the inputs of some commands besides the key. Those with the same name share a column, and are listed once.
fn other_inputs<'c>(commands: &[&'c Command], key: &'c Field) -> Vec<&'c Field> {
    let mut inputs: Vec<&Field> = Vec::new();
    for input in commands.iter().flat_map(|command| &command.inputs) {
        if inputs.iter().chain([&key]).all(|listed| listed.wire != input.wire) {
            inputs.push(input);
        }
    }
    inputs
}
