//! The boundary between a service and the systems around it.
//!
//! In each list of a [`System`], the items of the service come first. So an id means the same in the whole declaration
//! and in the service alone.

#![deny(clippy::wildcard_enum_match_arm)]

use super::{Command, CommandId, EntityId, EventId, ExemptPart, Expr, Fairness, Name, Rule, RuleBody, System};
use std::borrow::Cow;
use std::sync::Arc;

/// The numbers of the service's own items. Those after them are declared in `outside` blocks.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Boundary {
    /// Actors.
    pub actors: usize,
    /// Types.
    pub types: usize,
    /// Entities.
    pub entities: usize,
    /// Errors.
    pub errors: usize,
    /// Events.
    pub events: usize,
    /// Commands.
    pub commands: usize,
}

/// `from Event`: the event whose delivery sends a command.
#[derive(Clone, Debug)]
pub struct Trigger {
    /// The name of the event, at its place after `from`.
    pub name: Name,
    /// The event. `None` in [`System::service`] if it is declared outside.
    pub event: Option<EventId>,
    /// For each [declared input](Command::declared_inputs), the index of the event's field that gives its value.
    pub fields: Vec<usize>,
}

impl Command {
    /// Returns true if the delivery of this event sends the command.
    #[must_use]
    pub fn comes_from(&self, event: EventId) -> bool {
        self.from.as_ref().is_some_and(|from| from.event == Some(event))
    }
}

impl System {
    /// The whole declaration, also if this is only its [service](Self::service).
    ///
    /// # Panics
    /// If this is the inside of a [`LoweredSystem`](super::LoweredSystem), which has a method of the same name.
    #[must_use]
    pub fn as_declared(&self) -> &Self {
        assert!(!self.has_hidden_entities(), "a lowered system was taken for the declared one");
        self.whole.as_deref().unwrap_or(self)
    }

    /// Returns true for an entity that is not the service's.
    #[must_use]
    pub fn is_outside(&self, entity: EntityId) -> bool {
        self.boundary.is_some_and(|boundary| entity.0 >= boundary.entities)
    }

    /// The first command that is declared outside, or has `from` or `reads`. Not every input of a bound is sent to it.
    #[must_use]
    pub fn command_with_sender(&self) -> Option<&Command> {
        let has_sender = |it: &&Command| it.from.is_some() || !it.reads.is_empty() || self.is_outside(it.entity);
        self.commands.iter().find(has_sender)
    }

    /// The declared rules that are about outside items. The service alone lacks them.
    pub fn outside_rules(&self) -> impl Iterator<Item = &Rule> {
        let whole = self.as_declared();
        whole.rules.iter().filter(|rule| whole.is_about_outside(rule))
    }

    /// The service alone: without outside items, and without the rules about them.
    #[must_use]
    pub fn service(&self) -> Cow<'_, Self> {
        let whole = self.as_declared();
        let Some(own) = whole.boundary else { return Cow::Borrowed(whole) };

        let mut service = Self { boundary: None, whole: Some(Arc::new(whole.clone())), ..whole.clone() };
        service.actors.truncate(own.actors);
        service.types.truncate(own.types);
        service.entities.truncate(own.entities);
        service.errors.truncate(own.errors);
        service.events.truncate(own.events);
        service.commands.truncate(own.commands);

        service.rules.retain(|rule| !whole.is_about_outside(rule));
        service.exemptions.retain(|exemption| match exemption.part {
            ExemptPart::System => true,
            ExemptPart::Event(event) => event.0 < own.events,
            ExemptPart::Outcome(command, _) => command.0 < own.commands,
        });
        for from in service.commands.iter_mut().filter_map(|command| command.from.as_mut()) {
            from.event = from.event.filter(|event| event.0 < own.events);
        }

        for bound in &mut service.bounds {
            bound.keys.truncate(own.entities);
            bound.late.truncate(own.entities);
            bound.inputs.truncate(own.commands);
            bound.messages.truncate(own.commands);
            bound.delay.truncate(own.commands);
            bound.skew.truncate(own.actors);
            bound.start.iter_mut().for_each(|start| start.rows.retain(|row| row.entity.0 < own.entities));
        }

        Cow::Owned(service)
    }

    fn is_about_outside(&self, rule: &Rule) -> bool {
        let is_outside = |(id, _): (CommandId, _)| self.is_outside(self.command(id).entity);
        match &rule.body {
            RuleBody::World(condition) => self.reads_outside(condition),
            RuleBody::Step(body) => self.is_outside(body.entity) || self.reads_outside(&body.condition),
            RuleBody::Run(body) => {
                body.entity.is_some_and(|entity| self.is_outside(entity))
                    || body.conditions().any(|condition| self.reads_outside(condition))
                    || body.fair.iter().flat_map(Fairness::commands).any(is_outside)
            }
            RuleBody::EveryOutcome | RuleBody::EveryMove | RuleBody::EveryState => false,
        }
    }

    fn reads_outside(&self, condition: &Expr) -> bool {
        condition.has_read(|read| read.related_entity().is_some_and(|entity| self.is_outside(entity)))
    }
}
