//! Time in bounds: assumptions about delay and skew, and instants relative to the start of the clock.

use super::BoundResolver;
use crate::ast::{DomainDecl, LiteralDecl, Operand};
use crate::ir::{Actor, Arithmetic, CLOCK_START, Command, Literal, Name, SpanId};
use selvedge_instant::Instant;

impl BoundResolver<'_> {
    /// The declaration of `owner`, if the subject is `Command.delay`, `Command.messages` or `actor.skew`. An input or a field of that name
    /// takes precedence.
    pub(super) fn assumption_about(&self, owner: &Name, word: &Name) -> Option<SpanId> {
        let command = self.system.commands.iter().find(|command| command.name.text == owner.text);
        match (word.as_str(), command) {
            _ if self.record(&owner.text).is_some() => None,
            (word, Some(command)) if command.inputs.iter().any(|input| input.name.text == word) => None,
            ("delay" | "messages", Some(command)) => Some(command.name.at),
            ("skew", _) => self.local.scope.actors.get(&owner.text).map(|(_, at)| *at),
            _ => None,
        }
    }

    /// `Expire.delay: 1min`
    pub(super) fn delay(&self, command: &Command) -> Option<i64> {
        let (at, delay) = self.assumption(&command.name, "delay")?;
        // A timer with an error has been reported.
        if command.due.is_none()
            && command.from.is_none()
            && !self.local.scope.is_incomplete(&self.system.entity(command.entity).name.text)
        {
            let message = format!("no timer sends `{}`, so it has no delay", command.name);
            self.report(at, message, "give the command a `due` or a `from`, or remove the entry");
        }
        Some(delay)
    }

    /// `replica.skew: 3s`
    pub(super) fn skew(&self, actor: &Actor) -> i64 {
        self.assumption(&actor.name, "skew").map_or(0, |(_, skew)| skew)
    }

    fn assumption(&self, owner: &Name, word: &str) -> Option<(SpanId, i64)> {
        let entry = self.entry(&format!("{owner}.{word}"))?;
        let at = entry.subject[0].at;
        self.assumption_about(owner, &entry.subject[1])?;
        if let DomainDecl::Duration(_, millis @ 0..) = entry.domain {
            return Some((at, millis));
        }
        let help = format!("write `{owner}.{word}: 3s;`");
        self.report(at, format!("a {word} is one duration, which is not negative"), &help);
        None
    }
}

/// Resolves `now`, `now + 1h` or `now - 1h` as a constant. In a bound, `now` is the clock of the first worlds.
pub(super) fn from_start(operand: &Operand) -> Option<Literal> {
    Some(Literal::Timestamp(Instant::from_millis(millis_from_start(operand)?).to_string()))
}

fn millis_from_start(operand: &Operand) -> Option<i128> {
    match operand {
        Operand::Path(path) => (path.bare()?.text == "now").then_some(CLOCK_START.into()),
        Operand::Arithmetic(decl) if matches!(decl.operator, Arithmetic::Add | Arithmetic::Sub) => {
            let Operand::Literal(_, LiteralDecl::Duration(millis)) = decl.right else { return None };
            decl.operator.apply(millis_from_start(&decl.left)?, millis.into())
        }
        _ => None,
    }
}
