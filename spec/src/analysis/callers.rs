//! Lints for what the callers of a service may send, and what its replies show them.
//!
//! A reply has the error of a rejection, and each event that is not `internal`. A field is *hidden* from a caller if no
//! view that the caller may read shows it.

use super::scope::GlobalScope;
use crate::ast::{Attributes, Context, PayloadDecl};
use crate::code::Code;
use crate::diagnostics::Problem;
use crate::interface::{Action, Operation, operations};
use crate::internal::{declared_actors, permits};
use crate::ir::{
    ActorId, Command, Effect, EntityId, Expr, FieldId, Outcome, Path, Root, Slot, Step, System, Target, ValueExpr,
};

type StoredField = (EntityId, FieldId);

/// Requires a declaration without errors.
pub(super) fn check(context: &Context, system: &System, scope: &GlobalScope<'_>) {
    let service = &*system.service();
    let operations = operations(service);
    let roles = roles(service, &operations);
    // Such a declaration says nothing about callers.
    if roles.is_empty() && service.views.is_empty() {
        return;
    }

    for operation in operations {
        if let Action::Command(command) = operation.action {
            missing_actor(context, &roles, command, scope);
            for outcome in &command.outcomes {
                hidden_fields(context, service, command, outcome, scope);
            }
        }
    }
}

/// The actors that some `by` grants a command or a view. One that only sends timers or messages restricts no caller.
fn roles<'a>(service: &'a System, operations: &[Operation<'_>]) -> Vec<&'a str> {
    let is_role = |actor| operations.iter().any(|it| it.actor.is_some() && permits(service, it.actor, actor));
    declared_actors(service).filter(|(id, _)| is_role(*id)).map(|(_, actor)| actor.name.as_str()).collect()
}

/// Reports a lint, unless one of these attributes allows it. They begin with those of the item that it points at.
fn lint(scope: &GlobalScope<'_>, enclosing: &[&Attributes], problem: Problem) {
    let allows = |attributes: &&&Attributes| attributes.allows.iter().any(|it| it.code.text == problem.code.name());
    let nearest = enclosing.iter().find(allows).unwrap_or(&enclosing[0]);
    scope.lint(nearest, problem);
}

fn missing_actor(context: &Context, roles: &[&str], command: &Command, scope: &GlobalScope<'_>) {
    if command.actor.is_some() || roles.is_empty() {
        return;
    }
    let Some(decl) = context.commands.iter().find(|decl| decl.name.text == command.name.text) else { return };

    let message = format!("`{}` has no `by`, so every caller may send it, even one without a role", command.name);
    let help = format!("name its actors before the outcomes, as in `by {}`", roles.join(", "));
    let problem = Problem::new(Code::CommandWithoutActor, command.name.at, message).help(help);
    lint(scope, &[&decl.attributes, &context.attributes], problem);
}

/// Reports each field of an event or error once, with the first outcome that puts a hidden field there.
fn hidden_fields(context: &Context, service: &System, command: &Command, outcome: &Outcome, scope: &GlobalScope<'_>) {
    for payload in replied_payloads(context, outcome) {
        for (field, value) in payload.decl.fields.iter().zip(payload.values) {
            let read = stored_fields(value, command.entity, payload.bound);
            let Some(((entity, hidden), caller)) = find_hidden(service, command, &read) else { continue };
            if !scope.is_first_report(format!("a reply has the field at {}", field.name.at.0)) {
                continue;
            }

            let entity = service.entity(entity);
            let hidden = format!("`{}.{}`", entity.name, entity.field(hidden).name);
            let (caller, views) = match caller {
                None => ("every caller".to_owned(), "no view without `by`"),
                Some(actor) => (format!("`{}`", service.actors[actor.0].name), "none of its views"),
            };
            let name = &payload.decl.name;
            let message = format!("`{name}` gives {caller} a value from {hidden}, which {views} shows");
            let internal = if payload.is_event { format!(", declare `event {name} internal`") } else { String::new() };
            let problem = Problem::new(Code::HiddenFieldInReply, field.name.at, message)
                .related(outcome.name.at, format!("in this reply of `{}`", command.name))
                .help(format!("remove `{}`{internal}, show {hidden} in such a view", field.name));
            lint(scope, &[&field.attributes, &payload.decl.attributes, &context.attributes], problem);
        }
    }
}

/// An event or an error in the reply of an outcome.
struct RepliedPayload<'a> {
    decl: &'a PayloadDecl,
    is_event: bool,
    /// One value for each field.
    values: &'a [ValueExpr],
    /// The entity of the row that an `also each` names.
    bound: Option<EntityId>,
}

fn replied_payloads<'a>(context: &'a Context, outcome: &'a Outcome) -> Vec<RepliedPayload<'a>> {
    if let Effect::Reject { error, payload } = &outcome.effect {
        return vec![RepliedPayload { decl: &context.errors[error.0], is_event: false, values: payload, bound: None }];
    }

    let mut emissions: Vec<_> = outcome.own_emissions().map(|emission| (emission, None)).collect();
    for also in &outcome.also {
        let bound = if let Target::Each { entity, .. } = also.target { Some(entity) } else { None };
        emissions.extend(also.emits.iter().map(|emission| (emission, bound)));
    }

    let events = emissions.into_iter().map(|(emission, bound)| RepliedPayload {
        decl: &context.events[emission.event.0],
        is_event: true,
        values: &emission.payload,
        bound,
    });
    events.filter(|event| !event.decl.is_internal).collect()
}

/// The stored fields that a value copies, or is computed from. A reply names its rows anyway, so keys do not count.
fn stored_fields(value: &ValueExpr, addressed: EntityId, bound: Option<EntityId>) -> Vec<StoredField> {
    let field_at = |path: &Path| {
        let Some(Step::Slot(Slot::Field(field))) = path.steps.first() else { return None };
        match &path.root {
            Root::Row => Some((addressed, *field)),
            Root::Other(lookup) => Some((lookup.entity, *field)),
            Root::Bound(_) => Some((bound?, *field)),
            Root::Input | Root::Before | Root::After | Root::Basis | Root::Key(..) | Root::Element(_) => None,
        }
    };

    match value {
        ValueExpr::Path(path) => Vec::from_iter(field_at(path)),
        ValueExpr::Number(number) => {
            let mut fields = Vec::new();
            visit_operands(number, &mut |path| fields.extend(field_at(path)));
            fields
        }
        ValueExpr::Record(..) | ValueExpr::List(..) => {
            value.parts().into_iter().flat_map(|part| stored_fields(part, addressed, bound)).collect()
        }
        ValueExpr::Literal(_) | ValueExpr::Absent => Vec::new(),
    }
}

/// Visits the paths that a computation takes values from. A count or a sum over rows is no field of one row.
fn visit_operands(number: &Expr, visit: &mut dyn FnMut(&Path)) {
    match number {
        Expr::Path(path) | Expr::Is(path, _) => return visit(path),
        Expr::Elements(elements) => visit(&elements.list),
        _ => {}
    }
    number.for_each_child(|child, role| {
        if role.bound.is_none() {
            visit_operands(child, visit);
        }
    });
}

/// Finds one of the fields that is hidden from a sender of the command. The sender `None` is a caller without a role.
fn find_hidden(service: &System, command: &Command, fields: &[StoredField]) -> Option<(StoredField, Option<ActorId>)> {
    let may_use = |by: Option<ActorId>, caller: Option<ActorId>| match caller {
        None => by.is_none(),
        Some(actor) => permits(service, by, actor),
    };
    let is_shown = |(entity, field): StoredField, caller| {
        let views = service.views.iter().filter(|view| view.entity == entity && may_use(view.actor, caller));
        views.flat_map(|view| &view.fields).any(|shown| shown.slot == Slot::Field(field))
    };

    let callers = std::iter::once(None).chain(declared_actors(service).map(|(id, _)| Some(id)));
    let senders = callers.filter(|caller| may_use(command.actor, *caller));
    let mut pairs = senders.flat_map(|sender| fields.iter().map(move |field| (*field, sender)));
    pairs.find(|(field, sender)| !is_shown(*field, *sender))
}
