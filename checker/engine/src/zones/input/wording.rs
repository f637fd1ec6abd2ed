//! The sentences by which a report says that zones cannot decide a command, a rule or a view.

use super::ModelInput;
use crate::zones::branch::BranchOf;
use selvedge_spec::interpret::{Value, wire};
use selvedge_spec::ir::{CommandId, Due, Expr, Outcome, ValueExpr};
use selvedge_spec::print::Printer;

impl ModelInput<'_> {
    /// Says that a row has a timer which the bound never sends, and how to mend that.
    pub(in crate::zones) fn lacks_timer(&self, timer: CommandId, key: &Value) -> String {
        let system = &self.task.system;
        let command = system.command(timer);
        let entity = system.entity(command.entity);
        let mut listed = system.bounds.get(self.task.bound).into_iter().flat_map(|bound| &bound.keys[command.entity.0]);

        // If the bound lists the key for the entity, only the values of the timer's own input can lack it.
        let entry = if listed.any(|listed| Value::from(listed) == *key) {
            format!("{}.{}", command.name, command.inputs[command.key_input].name)
        } else {
            entity.name.text.clone()
        };
        let key = wire::encode_value(system, &entity.key.ty, key);
        format!(
            "the row `{}[{key}]` has the timer `{}`, which the bound does not send to it: add its key to `{entry}`, \
             or end the runs at that row with `until`",
            entity.name, command.name
        )
    }

    /// Names an item, with those of its expressions that compute with time.
    pub(in crate::zones) fn quote(&self, item: BranchOf) -> String {
        let system = &self.task.system;
        let printer = Printer::new(system);
        match item {
            // This item is the reading of the rows and the views.
            BranchOf::Rows => "the filters of the views".to_owned(),
            BranchOf::Rule(index) => format!("`{}`", printer.rule(&system.as_declared().rules[index].body)),
            BranchOf::Command(index) => self.quote_command(index),
        }
    }

    fn quote_command(&self, index: usize) -> String {
        let system = &self.task.system;
        let command = system.as_declared().command(self.task.commands[index].0);
        let printer = Printer::new(system).on(command.entity).in_command(command);
        let mut parts: Vec<String> = command.due.iter().map(|due| printer.expr(&due.instant)).collect();

        // The guard of `not_due` only repeats the `due` clause.
        for id in command.outcome_ids().filter(|id| command.due.is_none() || *id != Due::NOT_DUE) {
            parts.extend(timed_parts(&printer, command.outcome(id)));
        }

        let parts: Vec<String> = parts.iter().map(|part| format!("`{part}`")).collect();
        let parts = if parts.is_empty() { String::new() } else { format!(" ({})", parts.join(", ")) };
        format!("the command `{}`{parts}", command.name)
    }

    /// Says that zones cannot decide an item, and why.
    pub(in crate::zones) fn cannot_decide(&self, item: BranchOf, reason: &str) -> String {
        format!("zones cannot decide {}: {reason}", self.quote(item))
    }
}

/// Prints the guard and the values of an outcome that compute with time.
fn timed_parts(printer: &Printer<'_>, outcome: &Outcome) -> Vec<String> {
    let is_timed = |value: &ValueExpr| value.has_number(Expr::uses_time);
    let guard = outcome.guard.iter().filter(|guard| guard.uses_time());
    let mut parts: Vec<String> = guard.map(|guard| printer.expr(guard)).collect();
    parts.extend(outcome.own_sources().filter(|value| is_timed(value)).map(|value| printer.source(value)));

    // The values of an `also` may read its row, which this printer cannot name. So all effects are printed.
    if outcome.also.iter().any(|also| also.sources().any(is_timed)) {
        parts.push(printer.effects_in_full(outcome).join(", "));
    }
    parts
}
