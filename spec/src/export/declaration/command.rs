//! Commands and outcomes.

use super::json_object::{JsonObject, list};
use super::{DeclarationWriter, state_name};
use crate::ir::{Command, Effect, Entity, ErrorId, EventId, Outcome, OutcomeId};
use crate::print::Printer;
use serde_json::{Map, Value};

impl DeclarationWriter<'_> {
    pub(super) fn command(&self, command: &Command) -> JsonObject {
        let entity = self.system.entity(command.entity);
        let printer = self.printer.clone().in_command(command);
        JsonObject::named(&command.name, &command.docs)
            .with("entity", entity.name.as_str())
            .with("inputs", self.fields(&command.inputs))
            .with("key", command.inputs[command.key_input].name.as_str())
            .with_some("key_parts", (!command.key_parts.is_empty()).then(|| self.fields(&command.key_parts)))
            .with_actors(&self.system.actor_names(&command.by))
            .with_some("sender", printer.sender(command))
            .with_some("outside", self.system.is_outside(command.entity).then_some(true))
            .with_some("timer", command.due.as_ref().map(|due| printer.due(due)))
            .with("outcomes", list(&command.outcomes, |outcome| self.outcome(entity, outcome, &printer)))
            .with("answers", answers(entity, command))
    }

    fn outcome(&self, entity: &Entity, outcome: &Outcome, printer: &Printer<'_>) -> JsonObject {
        let error = |id: ErrorId| self.system.errors[id.0].name.as_str();
        let event = |id: EventId| self.system.events[id.0].name.as_str();
        let object = JsonObject::named(&outcome.name, &outcome.docs)
            .with("wire", outcome.wire.as_str())
            .with_some("when", outcome.guard.as_ref().map(|guard| printer.expr(guard)))
            .with("effects", printer.effects_in_full(outcome))
            .with_some("event", outcome.emits.first().map(|emission| event(emission.event)));
        match &outcome.effect {
            Effect::Create(state) if entity.is_only_initial(*state) => object.with("effect", "create"),
            Effect::Create(state) => object.with("effect", "create").with("state", state_name(entity, *state)),
            Effect::Move(id) => object.with("effect", "move").with("move", entity.move_(*id).name.as_str()),
            Effect::Update => object.with("effect", "update"),
            Effect::Keep => object.with("effect", "keep"),
            Effect::Delete => object.with("effect", "delete"),
            Effect::Reject { error: id, .. } => object.with("effect", "reject").with("error", error(*id)),
        }
    }
}

/// The outcomes that can answer if the row does not exist, and in each state.
fn answers(entity: &Entity, command: &Command) -> JsonObject {
    let names = |ids: &[OutcomeId]| list(ids, |id| command.outcome(*id).name.as_str());
    let states: Map<String, Value> =
        entity.state_ids().map(|id| (state_name(entity, id).to_owned(), names(command.answers.at(Some(id))))).collect();
    JsonObject::default().with("absent", names(command.answers.at(None))).with("states", states)
}
