//! Finds the events through which a reply shows a caller a stored field that none of its views shows.
//!
//! Only a copy of a stored field counts. The caller has sent the inputs itself, and a computed number is no field.

use selvedge_spec::interface::{Action, operations};
use selvedge_spec::internal::{declared_actors, permits};
use selvedge_spec::ir::{
    ActorId, Command, Emission, EntityId, EventId, Expr, FieldId, Path, Root, Slot, Step, System, ValueExpr,
};
use std::collections::{BTreeMap, BTreeSet};

/// One sentence for each such event and actor of a [service](System::service), with the remedy.
///
/// There are none without views, because such a declaration does not say what callers may read.
pub(crate) fn notes(system: &System, only_actor: Option<&str>) -> Vec<String> {
    if system.views.is_empty() {
        return Vec::new();
    }

    let mut disclosed: BTreeMap<(EventId, CommandCaller), BTreeSet<EntityField>> = BTreeMap::new();
    for operation in operations(system) {
        let Action::Command(command) = operation.action else { continue };
        let senders = least_senders(system, command, only_actor);

        for (event, field) in fields_in_replies(system, command) {
            for &sender in &senders {
                if !is_shown(system, sender, field) {
                    disclosed.entry((event, sender)).or_default().insert(field);
                }
            }
        }
    }

    disclosed.iter().map(|((event, sender), fields)| describe(system, *event, *sender, fields)).collect()
}

type EntityField = (EntityId, FieldId);

/// Those who can send a command.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum CommandCaller {
    /// A caller without a role, which can read only the views without `by`.
    Anybody,
    Actor(ActorId),
}

/// The senders of a command that have the fewest views; none if the actor that is asked for cannot send it.
fn least_senders(system: &System, command: &Command, only_actor: Option<&str>) -> Vec<CommandCaller> {
    if only_actor.is_none() && command.actor.is_none() {
        return vec![CommandCaller::Anybody];
    }

    let asked = declared_actors(system).filter(|(_, actor)| only_actor.is_none_or(|name| actor.name.text == name));
    asked.filter(|(id, _)| permits(system, command.actor, *id)).map(|(id, _)| CommandCaller::Actor(id)).collect()
}

/// The stored fields that a command copies into the events of its replies, each with its event.
fn fields_in_replies(system: &System, command: &Command) -> Vec<(EventId, EntityField)> {
    let mut fields = Vec::new();
    let mut add = |emission: &Emission, also_entity: Option<EntityId>| {
        if system.events[emission.event.0].is_internal {
            return;
        }

        let mut copied = Vec::new();
        emission.payload.iter().for_each(|value| add_copied_paths(value, &mut copied));
        let stored = copied.into_iter().filter_map(|path| stored_field(path, command.entity, also_entity));
        fields.extend(stored.map(|field| (emission.event, field)));
    };

    for outcome in &command.outcomes {
        outcome.own_emissions().for_each(|emission| add(emission, None));
        for also in &outcome.also {
            also.emits.iter().for_each(|emission| add(emission, Some(also.entity())));
        }
    }
    fields
}

fn add_copied_paths<'a>(value: &'a ValueExpr, paths: &mut Vec<&'a Path>) {
    match value {
        ValueExpr::Path(path) => paths.push(path),
        ValueExpr::Number(number) => {
            let mut number = &**number;
            while let Expr::Convert(_, inner) = number {
                number = inner;
            }
            if let Expr::Path(path) = number {
                paths.push(path);
            }
        }
        ValueExpr::Record(_, fields) => fields.iter().for_each(|field| add_copied_paths(field, paths)),
        ValueExpr::List(list, edits) => {
            add_copied_paths(list, paths);
            edits.iter().for_each(|(_, item)| add_copied_paths(item, paths));
        }
        ValueExpr::Literal(_) | ValueExpr::Absent => {}
    }
}

/// The field that a path reads. A reply names the rows of its events anyway, so keys do not count.
///
/// Within an `also`, `also_entity` is that of the row which it binds to a name.
fn stored_field(path: &Path, addressed: EntityId, also_entity: Option<EntityId>) -> Option<EntityField> {
    let Step::Slot(Slot::Field(field)) = path.steps[0] else { return None };
    let entity = match &path.root {
        Root::Row => addressed,
        Root::Other(lookup) => lookup.entity,
        Root::Bound(_) => also_entity?,
        Root::Input | Root::Before | Root::After | Root::Basis | Root::Key(..) | Root::Element(_) => return None,
    };
    Some((entity, field))
}

fn is_shown(system: &System, sender: CommandCaller, (entity, field): EntityField) -> bool {
    let readable = system.views.iter().filter(|view| match sender {
        CommandCaller::Anybody => view.actor.is_none(),
        CommandCaller::Actor(actor) => permits(system, view.actor, actor),
    });
    let mut columns = readable.filter(|view| view.entity == entity).flat_map(|view| &view.fields);
    columns.any(|column| column.slot == Slot::Field(field))
}

fn describe(system: &System, event: EventId, sender: CommandCaller, fields: &BTreeSet<EntityField>) -> String {
    let name = |(entity, field): &EntityField| {
        let entity = system.entity(*entity);
        format!("`{}.{}`", entity.name, entity.field(*field).name)
    };
    let fields = fields.iter().map(name).collect::<Vec<_>>().join(", ");

    let (reader, views) = match sender {
        CommandCaller::Anybody => ("every caller".to_owned(), "no view without `by`"),
        CommandCaller::Actor(actor) => (format!("`{}`", system.actors[actor.0].name), "none of its views"),
    };
    format!(
        "a reply with the event `{}` shows {reader} {fields}, which {views} shows; to leave the event out, declare it \
         `internal`",
        system.events[event.0].name
    )
}
