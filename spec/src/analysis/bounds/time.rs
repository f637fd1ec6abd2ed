//! Time in bounds: assumptions about delay and skew, the rows that have timers, and instants relative to the start of the clock.

use super::{BoundResolver, Values};
use crate::ast::{DomainDecl, LiteralDecl, Operand};
use crate::ir::{
    Arithmetic, Command, Effect, Expr, Limit, Literal, Lookup, Name, Root, SpanId, Step, Target, Type, TypeKind,
};
use selvedge_instant::Instant;

/// The most values of a range that all get a timer.
const MAX_TIMER_KEYS: u64 = 32;

impl BoundResolver<'_> {
    /// Lets each timer address the rows that an `also` can create, as far as their keys are known without a search. The
    /// timer of a row that never exists changes nothing, and the search refuses to create a row that lacks one.
    pub(super) fn add_timers_of_created_rows(&self, inputs: &mut [Vec<Values>]) {
        let commands = &self.system.commands;
        for (index, timer) in commands.iter().enumerate().filter(|(_, command)| command.due.is_some()) {
            let Some(key) = timer.inputs.get(timer.key_input) else { continue };
            if self.entry(&format!("{}.{}", timer.name, key.name)).is_some() {
                continue;
            }

            let mut created = Vec::new();
            for (command, domains) in commands.iter().zip(&*inputs) {
                for also in command.outcomes.iter().flat_map(|outcome| &outcome.also) {
                    if let (Target::One(lookup), Effect::Create(_)) = (&also.target, &also.effect)
                        && lookup.entity == timer.entity
                    {
                        created.extend(self.possible_keys(lookup, domains));
                    }
                }
            }

            let keys = &mut inputs[index][timer.key_input];
            for key in created.into_iter().map(Some) {
                if !keys.contains(&key) {
                    keys.push(key);
                }
            }
        }
    }

    /// Lists values of a key, given the domains of the command's inputs.
    fn possible_keys(&self, lookup: &Lookup, domains: &[Values]) -> Vec<Literal> {
        if let (Root::Input, [Step::Input(input)]) = (&lookup.key.root, &lookup.key.steps[..])
            && !domains[*input].is_empty()
        {
            return domains[*input].iter().flatten().cloned().collect();
        }

        if let Root::Key(_, key) = &lookup.key.root
            && let Expr::Literal(constant) = &**key
        {
            return vec![constant.clone()];
        }

        let Type::Named(id) = self.system.identity(lookup.entity) else { return Vec::new() };
        match &self.system.type_def(*id).kind {
            TypeKind::Newtype(_, Limit::Range(range) | Limit::Duration(range))
                if range.high.abs_diff(range.low) < MAX_TIMER_KEYS.into() =>
            {
                (range.low..=range.high).map(|key| Literal::Newtype(*id, Box::new(Literal::Int(key)))).collect()
            }
            _ => Vec::new(),
        }
    }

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

    /// `replica.skew: 3s`, for each actor.
    pub(super) fn skews(&self) -> Vec<i64> {
        let stated = self.system.actors.iter().map(|actor| self.assumption(&actor.name, "skew"));
        stated.map(|entry| entry.map_or(0, |(_, skew)| skew)).collect()
    }

    fn assumption(&self, owner: &Name, word: &str) -> Option<(SpanId, i64)> {
        let entry = self.entry(&format!("{owner}.{word}"))?;
        let at = entry.subject[0].at;
        self.assumption_about(owner, &entry.subject[1])?;
        if let DomainDecl::Duration(_, millis @ 0..) = entry.domain {
            return Some((at, millis.try_into().ok()?));
        }
        let help = format!("write `{owner}.{word}: 3s;`");
        self.report(at, format!("a {word} is one duration, which is not negative"), &help);
        None
    }
}

/// Resolves `now`, `now + 1h` or `now - 1h` as a constant. In a bound, `now` is the clock of the first worlds.
pub(super) fn from_start(operand: &Operand, start: i64) -> Option<Literal> {
    Some(Literal::Timestamp(Instant::from_millis(millis_from_start(operand, start)?).to_string()))
}

fn millis_from_start(operand: &Operand, start: i64) -> Option<i128> {
    match operand {
        Operand::Path(path) => (path.bare()?.text == "now").then_some(start.into()),
        Operand::Arithmetic(decl) if matches!(decl.operator, Arithmetic::Add | Arithmetic::Sub) => {
            let Operand::Literal(_, LiteralDecl::Duration(millis)) = decl.right else { return None };
            decl.operator.apply(millis_from_start(&decl.left, start)?, millis)
        }
        _ => None,
    }
}
