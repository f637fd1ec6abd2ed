//! Lints for what the callers of a service may send, and what its replies show them.
//!
//! A reply has the error of a rejection, and each event that is not `internal`, with the key of its row. A field, a key
//! or a state is *hidden* from a caller if no view that the caller may read shows it. The caller has named the addressed
//! row, and the outcome tells of its state, so only the fields of that row can be hidden.

use super::scope::GlobalScope;
use crate::ast::{Attributes, Context, FieldDecl, PayloadDecl};
use crate::code::Code;
use crate::diagnostics::Diagnostic;
use crate::interface::{Action, Operation, operations};
use crate::ir::{
    ActorId, Command, Effect, EntityId, Expr, Lookup, Outcome, Path, Root, Slot, Step, System, Target, ValueExpr,
};

type StoredField = (EntityId, Slot);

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
    let is_role = |actor| operations.iter().any(|it| it.by.contains(&actor));
    service.actors_with_ids().filter(|(id, _)| is_role(*id)).map(|(_, actor)| actor.name.as_str()).collect()
}

/// Reports a lint, unless one of these attributes allows it. They begin with those of the item that it points at.
fn lint(scope: &GlobalScope<'_>, enclosing: &[&Attributes], problem: Diagnostic) {
    let allows = |attributes: &&&Attributes| attributes.allows.iter().any(|it| it.code.text == problem.code.name());
    let nearest = enclosing.iter().find(allows).unwrap_or(&enclosing[0]);
    scope.lint(nearest, problem);
}

fn missing_actor(context: &Context, roles: &[&str], command: &Command, scope: &GlobalScope<'_>) {
    if !command.by.is_empty() || roles.is_empty() {
        return;
    }
    let Some(decl) = context.commands.iter().find(|decl| decl.name.text == command.name.text) else { return };

    let message = format!("`{}` has no `by`, so every caller may send it, even one without a role", command.name);
    let help = format!("name its actors before the outcomes, as in `by {}`", roles.join(", "));
    let problem = Diagnostic::new(Code::CommandWithoutActor, command.name.at, message).help(help);
    lint(scope, &[&decl.attributes, &context.attributes], problem);
}

/// Reports each part of an event or error once, with the first outcome that puts a hidden field there.
fn hidden_fields(context: &Context, service: &System, command: &Command, outcome: &Outcome, scope: &GlobalScope<'_>) {
    for payload in replied_payloads(context, outcome) {
        let name = &payload.decl.name;
        let report = |read: &[StoredField], field: Option<&FieldDecl>| {
            let Some((hidden, caller)) = find_hidden(service, command, read) else { return };
            let at = field.map_or(name.at, |field| field.name.at);
            if !scope.is_first_report(format!("a reply has the field at {}", at.0)) {
                return;
            }

            let hidden = quoted_name(service, hidden);
            let (caller, views) = match caller {
                None => ("every caller".to_owned(), "no view without `by`"),
                Some(actor) => (format!("`{}`", service.actors[actor.0].name), "none of its views"),
            };
            let part = if field.is_some() { "a value" } else { "the key of its row" };
            let message = format!("`{name}` gives {caller} {part} from {hidden}, which {views} shows");

            let mut remedies = Vec::from_iter(field.map(|field| format!("remove `{}`", field.name)));
            if payload.is_event {
                remedies.push(format!("declare `event {name} internal`"));
            }
            let problem = Diagnostic::new(Code::HiddenFieldInReply, at, message)
                .related(outcome.name.at, format!("in this reply of `{}`", command.name))
                .help(format!("{}, show {hidden} in such a view", remedies.join(", ")));
            let enclosing =
                field.map(|it| &it.attributes).into_iter().chain([&payload.decl.attributes, &context.attributes]);
            lint(scope, &enclosing.collect::<Vec<_>>(), problem);
        };

        let bound = if let Some(Target::Each { entity, .. }) = payload.row { Some(*entity) } else { None };
        let sources = Sources { addressed: command.entity, bound };
        for (field, value) in payload.decl.fields.iter().zip(payload.values) {
            report(&sources.of_value(value), Some(field));
        }
        match payload.row {
            Some(Target::One(lookup)) => report(&sources.of_path(&lookup.key), None),
            Some(Target::Each { entity, .. }) => report(&[(*entity, Slot::Key)], None),
            None => {}
        }
    }
}

fn quoted_name(service: &System, (entity, slot): StoredField) -> String {
    let entity = service.entity(entity);
    let name = match slot {
        Slot::Key => entity.key.name.as_str(),
        Slot::Field(field) => entity.field(field).name.as_str(),
        Slot::State => "state",
    };
    format!("`{}.{name}`", entity.name)
}

/// An event or an error in the reply of an outcome.
struct RepliedPayload<'a> {
    decl: &'a PayloadDecl,
    is_event: bool,
    /// One value for each field.
    values: &'a [ValueExpr],
    /// Its row, unless that is the addressed one.
    row: Option<&'a Target>,
}

fn replied_payloads<'a>(context: &'a Context, outcome: &'a Outcome) -> Vec<RepliedPayload<'a>> {
    if let Effect::Reject { error, payload } = &outcome.effect {
        return vec![RepliedPayload { decl: &context.errors[error.0], is_event: false, values: payload, row: None }];
    }

    let mut emissions: Vec<_> = outcome.emits.iter().map(|emission| (emission, None)).collect();
    for also in &outcome.also {
        emissions.extend(also.emits.iter().map(|emission| (emission, Some(&also.target))));
    }

    let events = emissions.into_iter().map(|(emission, row)| RepliedPayload {
        decl: &context.events[emission.event.0],
        is_event: true,
        values: &emission.payload,
        row,
    });
    events.filter(|event| !event.decl.is_internal).collect()
}

/// Finds the stored fields that a value copies, or is computed from.
struct Sources {
    addressed: EntityId,
    /// The entity of the row that an `also each` names.
    bound: Option<EntityId>,
}

impl Sources {
    fn of_value(&self, value: &ValueExpr) -> Vec<StoredField> {
        match value {
            ValueExpr::Path(path) => self.of_path(path),
            ValueExpr::Number(number) => self.of_expr(number),
            ValueExpr::Record(..) | ValueExpr::List(..) | ValueExpr::Retained(_) | ValueExpr::If(_) => {
                value.parts().into_iter().flat_map(|part| self.of_value(part)).collect()
            }
            ValueExpr::Literal(_) | ValueExpr::Absent => Vec::new(),
        }
    }

    /// A count or a sum over rows is no field of one row.
    fn of_expr(&self, expr: &Expr) -> Vec<StoredField> {
        let mut fields = match expr {
            Expr::Path(path) | Expr::Is(path, _) => return self.of_path(path),
            Expr::In(root, _) => return self.of_slot(root, Slot::State),
            Expr::Exists(Root::Other(lookup), _) => return self.of_path(&lookup.key),
            Expr::Elements(elements) => self.of_path(&elements.list),
            _ => Vec::new(),
        };
        expr.for_each_child(|child, role| {
            if role.bound.is_none() {
                fields.extend(self.of_expr(child));
            }
        });
        fields
    }

    fn of_path(&self, path: &Path) -> Vec<StoredField> {
        match (&path.root, path.steps.first()) {
            (Root::Key(_, key), _) => self.of_expr(key),
            (root, Some(Step::Slot(slot))) => self.of_slot(root, *slot),
            _ => Vec::new(),
        }
    }

    fn of_slot(&self, root: &Root, slot: Slot) -> Vec<StoredField> {
        match (root, slot) {
            (Root::Row, Slot::Field(_)) => vec![(self.addressed, slot)],
            (Root::Bound(_), _) => Vec::from_iter(self.bound.map(|entity| (entity, slot))),
            (Root::Other(lookup), _) => {
                // Any value of that row also tells which row it is.
                let Lookup { entity, key, .. } = &**lookup;
                let mut fields = self.of_path(key);
                if slot != Slot::Key {
                    fields.insert(0, (*entity, slot));
                }
                fields
            }
            _ => Vec::new(),
        }
    }
}

/// Finds one of the fields that is hidden from a sender of the command. The sender `None` is a caller without a role.
fn find_hidden(service: &System, command: &Command, fields: &[StoredField]) -> Option<(StoredField, Option<ActorId>)> {
    let may_use = |by: &[ActorId], caller: Option<ActorId>| match caller {
        None => by.is_empty(),
        Some(actor) => actor.is_permitted(by),
    };
    let is_shown = |(entity, slot): StoredField, caller| {
        let views = service.views.iter().filter(|view| view.entity == entity && may_use(&view.by, caller));
        views.flat_map(|view| &view.fields).any(|shown| shown.slot == slot)
    };

    let callers = std::iter::once(None).chain(service.actors_with_ids().map(|(id, _)| Some(id)));
    let senders = callers.filter(|caller| may_use(&command.by, *caller));
    let mut pairs = senders.flat_map(|sender| fields.iter().map(move |field| (*field, sender)));
    pairs.find(|(field, sender)| !is_shown(*field, *sender))
}
