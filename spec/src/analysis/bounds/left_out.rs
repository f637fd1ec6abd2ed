//! `without Command;`: commands that nobody sends within a bound. Such a command addresses no key.

use super::{BoundResolver, Values};
use crate::ir::{Command, Fairness, Name, RuleBody};

impl BoundResolver<'_> {
    pub(super) fn leave_out_commands(&self, inputs: &mut [Vec<Values>]) {
        let scope = self.local.scope;
        let commands = &self.system.commands;
        scope.check_distinct("`without`", &mut self.decl.without.iter());

        for name in &self.decl.without {
            let Some(index) = commands.iter().position(|command| command.name.text == name.text) else {
                scope.report_unknown("command", name, &mut commands.iter().map(|command| command.name.as_str()));
                continue;
            };
            let command = &commands[index];
            scope.add_reference(name, command.name.at);
            self.check_sender(name, command);
            self.check_fairness(name);
            inputs[index].get_mut(command.key_input).into_iter().for_each(Vec::clear);
        }

        let is_left_out = |command: &Command| self.decl.without.iter().any(|name| name.text == command.name.text);
        if let Some(last) = self.decl.without.last().filter(|_| commands.iter().all(is_left_out)) {
            self.report(last.at, format!("the bound `{}` has no command left", self.decl.name), "leave out fewer");
        }
    }

    /// A client may never send a command, but a worker always does. A run without that step would not be real.
    fn check_sender(&self, name: &Name, command: &Command) {
        let (sender, help) = match (&command.from, &command.due) {
            (Some(from), _) => (format!("`{}`", from.name), "leave out the commands that emit the event"),
            (_, Some(_)) => ("a timer".to_owned(), "leave out the commands that set the timer"),
            (None, None) => return,
        };
        self.report(name.at, format!("{sender} sends `{name}`, so a bound cannot leave it out"), help);
    }

    /// A rule that relies on a command would be violated only because the bound lacks it.
    fn check_fairness(&self, name: &Name) {
        let system = self.system;
        let Some(bound) = self.index() else { return };

        for rule in system.rules.iter().filter(|rule| rule.is_decided_within(bound)) {
            let RuleBody::Run(body) = &rule.body else { continue };
            if body.fair.iter().flat_map(Fairness::commands).any(|(id, _)| system.command(id).name.text == name.text) {
                let message = format!("the rule `{}` assumes that `{name}` is sent", rule.name);
                self.report(name.at, message, "keep the command, or restrict the rule to other bounds with `within`");
            }
        }
    }
}
