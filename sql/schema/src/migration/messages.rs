//! The messages in the outbox. They keep the format of the version that emitted them, and a worker of either version
//! may take them. A worker sets aside what it cannot decode, and that holds back the later messages of the row.
//! It executes only the commands that its own version has for the event, and then deletes the message.

use super::tenants::can_mix_tenants;
use super::values::misfit_fields;
use super::{Problem, ProblemKind};
use crate::audit::select;
use crate::dialect::text;
use selvedge_spec::ir::{Command, Effect, Emission, Field, Outcome, Payload, System, ValueExpr, key_sources};
use selvedge_spec::print::Printer;

/// The events of a migration that the user has not left out.
pub(super) struct Messages<'a> {
    pub(super) old: &'a System,
    pub(super) new: &'a System,
    pub(super) skipped: &'a [String],
}

impl<'a> Messages<'a> {
    /// Finds the messages that one version emits and the other cannot take, if both run at once.
    pub(super) fn overlap_problems(&self) -> Vec<Problem> {
        let mut problems = Vec::new();
        for (writer, reader, [own, other]) in
            [(self.old, self.new, ["old", "new"]), (self.new, self.old, ["new", "old"])]
        {
            for event in self.events(writer) {
                let Some(fields) = emitted_fields(writer, event) else { continue };
                let Some(reason) = obstacle([writer, reader], event, &fields) else { continue };

                let message = format!("{own} code emits `{}`, and {other} code {reason}", event.name);
                problems.push(Problem { kind: ProblemKind::Message, message, row: None });
            }
        }
        problems
    }

    /// The old events of which no message may be waiting. Earlier versions have emitted messages too, so this takes all
    /// that the old version can decode.
    pub(super) fn must_be_delivered(&self) -> Vec<String> {
        let refused = self.events(self.old).filter(|it| obstacle([self.old, self.new], it, &it.fields).is_some());
        refused.map(|event| event.name.to_string()).collect()
    }

    /// The queries for the waiting messages that new code emits and old code cannot take. An online migration has such
    /// events only if the user has left them out.
    pub(super) fn waiting_for_new_code(&self) -> Vec<String> {
        let needs_new_code = |event: &&Payload| {
            emitted_fields(self.new, event).is_some_and(|it| obstacle([self.new, self.old], event, &it).is_some())
        };
        self.new.events.iter().filter(needs_new_code).map(|event| self.waiting(event.name.as_str(), "old")).collect()
    }

    /// The query for the waiting messages of an event, which the `reader`, old or new code, cannot take.
    pub(super) fn waiting(&self, event: &str, reader: &str) -> String {
        let start = format!("{{\"{event}\":");
        let problem = text(&format!("is a `{event}`, which {reader} code cannot take: deliver or discard it first"));
        format!(
            "{}\n    FROM selvedge_outbox WHERE system = {} AND substr(event, 1, {}) = {}",
            select("'the message'", "seq", &problem),
            text(self.old.name.as_str()),
            start.chars().count(),
            text(&start),
        )
    }

    fn events(&self, system: &'a System) -> impl Iterator<Item = &'a Payload> {
        system.events.iter().filter(|event| !self.skipped.contains(&event.name.text))
    }
}

/// The fields to which some outcome gives a value. `None` if no outcome emits the event.
fn emitted_fields(system: &System, event: &Payload) -> Option<Vec<Field>> {
    let outcomes = system.commands.iter().flat_map(|command| &command.outcomes);
    let is_event = |emission: &&Emission| system.events[emission.event.0].name.text == event.name.text;
    let emissions: Vec<_> = outcomes.flat_map(Outcome::emissions).filter(is_event).collect();
    if emissions.is_empty() {
        return None;
    }

    let is_filled = |index: usize| emissions.iter().any(|it| it.payload[index] != ValueExpr::Absent);
    let filled = event.fields.iter().enumerate().filter(|(index, _)| is_filled(*index));
    Some(filled.map(|(_, field)| field.clone()).collect())
}

/// Says why a reader cannot take each message with these fields, if it cannot.
fn obstacle([writer, reader]: [&System; 2], event: &Payload, fields: &[Field]) -> Option<String> {
    let Some(known) = reader.events.iter().find(|it| it.name.text == event.name.text) else {
        return Some("does not know this event".to_owned());
    };
    if let Some(example) = misfit_fields([writer, reader], fields, &known.fields) {
        return Some(format!("cannot decode {example}"));
    }

    if let Some(command) = lost_receiver([writer, reader], event) {
        return Some(format!("would take it without executing `{}`", command.name));
    }

    let can_cross = !receivers(reader, event).is_empty() && can_mix_tenants([writer, reader], fields, &known.fields);
    can_cross.then(|| "takes it to hold one tenant, although it can hold several".to_owned())
}

fn receivers<'s>(system: &'s System, event: &Payload) -> Vec<&'s Command> {
    let receives = |command: &&Command| command.from.as_ref().is_some_and(|from| from.name.text == event.name.text);
    system.commands.iter().filter(receives).collect()
}

/// Finds a command that the writer of a message counts on, and that its reader lacks. A command may get another name
/// if it keeps its results.
fn lost_receiver<'s>([writer, reader]: [&'s System; 2], event: &Payload) -> Option<&'s Command> {
    let mut expected = receivers(writer, event);
    let mut others = receivers(reader, event);
    let shared: Vec<_> = expected.extract_if(.., |own| others.iter().any(|it| it.name.text == own.name.text)).collect();
    others.retain(|other| shared.iter().all(|it| it.name.text != other.name.text));

    expected.into_iter().find(|command| {
        let own = results(writer, command);
        let renamed = others.iter().position(|other| results(reader, other) == own);
        renamed.map(|index| others.remove(index)).is_none()
    })
}

/// Describes all that a command does with a message, without its own name and those of its outcomes.
fn results(system: &System, command: &Command) -> Vec<String> {
    let printer = Printer::new(system).in_command(command);
    let key = &command.inputs[command.key_input].name;
    let mut parts = vec![format!("{}[{key}] {:?}", system.entity(command.entity).name, key_sources(system, command))];

    if let Some(from) = &command.from
        && let Some(event) = from.event
    {
        let sources = from.fields.iter().map(|index| &system.events[event.0].fields[*index]);
        parts.extend(sources.map(|field| format!("{} as {}", field.name, field.wire)));
    }

    for outcome in &command.outcomes {
        parts.push(printer.guard(outcome.guard.as_ref()));
        parts.extend(printer.effects_in_full(outcome));

        // A move can keep its name and lead elsewhere.
        for change in outcome.changes(command.entity) {
            let entity = system.entity(change.entity);
            if let Effect::Move(id) = change.effect {
                parts.push(entity.state(entity.move_(*id).to).name.to_string());
            }
        }
    }
    parts
}
