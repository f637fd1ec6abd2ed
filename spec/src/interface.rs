//! The operations of a service over HTTP. The `OpenAPI` description and the table from which the router is built both
//! come from this list, so they have the same paths, actors and parameters.
//!
//! One row is read through a view, so a caller sees by key only what its pages show. The key stands in the query of the
//! URL, because a path cannot contain the texts `""` and `".."`.

use crate::ir::{ActorId, Command, Field, Name, Slot, System, Type, TypeKind, View};

/// A method on a path.
#[derive(Clone, Debug)]
pub struct Operation<'s> {
    /// What it does.
    pub action: Action<'s>,
    /// The actors that may call it. Without any, every actor may.
    pub by: &'s [ActorId],
    /// The values in its URL, apart from `limit` and `cursor`.
    pub parameters: Vec<UrlParameter<'s>>,
}

/// The kind of an operation, with its command or view.
#[derive(Clone, Copy, Debug)]
pub enum Action<'s> {
    /// Executes a command.
    Command(&'s Command),
    /// Returns all rows of a view that is no query.
    Rows(&'s View),
    /// Returns a page of a query.
    Page(&'s View),
    /// Returns the row of a view that has a key.
    Row(&'s View),
}

/// A value in the query of a URL. A record has one for each field, such as `show.name`.
#[derive(Clone, Debug)]
pub struct UrlParameter<'s> {
    /// The wire names that lead to the value.
    pub path: Vec<&'s str>,
    /// The last field on that path.
    pub field: &'s Field,
    /// True if no field on the path is optional.
    pub is_required: bool,
    /// The way in which the value is written.
    pub form: UrlForm,
}

/// The way in which a value is written in a URL.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum UrlForm {
    /// A string, without quotes.
    Text,
    /// A number or a Boolean.
    Scalar,
    /// Any other value, as JSON.
    Json,
}

impl<'s> Operation<'s> {
    /// The name of the command or the view.
    #[must_use]
    pub fn name(&self) -> &'s Name {
        match self.action {
            Action::Command(command) => &command.name,
            Action::Rows(view) | Action::Page(view) | Action::Row(view) => &view.name,
        }
    }

    /// The path, such as `/commands/Book`.
    #[must_use]
    pub fn path(&self) -> String {
        let folder = match self.action {
            Action::Command(_) => "commands",
            Action::Rows(_) | Action::Page(_) => "views",
            Action::Row(_) => "rows",
        };
        format!("/{folder}/{}", self.name())
    }
}

/// The operations of a [service](System::service).
#[must_use]
pub fn operations(system: &System) -> Vec<Operation<'_>> {
    // Only their timers and events send the other commands.
    let commands = system.commands.iter().filter(|command| command.due.is_none() && command.from.is_none());
    let mut operations: Vec<_> = commands
        .map(|command| Operation { action: Action::Command(command), by: &command.by, parameters: Vec::new() })
        .collect();
    for view in &system.views {
        let mut add = |action, parameters| operations.push(Operation { action, by: &view.by, parameters });
        let parameters = view.query.iter().flat_map(|query| &query.parameters);
        let sent: Vec<_> = parameters.filter(|parameter| system.supplier(parameter).is_none()).collect();
        let action = if view.query.is_some() { Action::Page(view) } else { Action::Rows(view) };
        add(action, sent.iter().flat_map(|field| url_parameters(system, vec![&field.wire], field)).collect());
        // A row is read through a view, so that a key shows no more than the whole view does.
        if sent.iter().all(|parameter| parameter.optional) && has_single_rows(view) {
            add(Action::Row(view), url_parameters(system, vec!["key"], &system.entity(view.entity).key));
        }
    }
    operations
}

/// Returns true if a view shows the key, has no filter after its index, and one row alone decides whether it has it.
fn has_single_rows(view: &View) -> bool {
    view.fields.iter().any(|shown| shown.slot == Slot::Key)
        && view.related().is_none()
        && view.filter.as_ref().is_none_or(|filter| !filter.reads_clock() && !filter.relates_rows())
}

/// The parameters for the field at the end of a path. The tenant has none.
fn url_parameters<'s>(system: &'s System, path: Vec<&'s str>, field: &'s Field) -> Vec<UrlParameter<'s>> {
    if system.is_tenant(&field.ty) {
        return Vec::new();
    }
    let form = match (system.underlying_type(&field.ty), system.underlying_kind(&field.ty)) {
        (_, Some(TypeKind::Record(fields))) if !system.is_composite(&field.ty) => {
            let below = |inner: &'s Field| url_parameters(system, [&path[..], &[inner.wire.as_str()]].concat(), inner);
            let mut parts: Vec<_> = fields.iter().flat_map(below).collect();
            // Without a required part, a URL could not tell the empty record from an absent one.
            if parts.iter().any(|part| part.is_required) {
                parts.iter_mut().for_each(|part| part.is_required &= !field.optional);
                return parts;
            }
            UrlForm::Json
        }
        (Type::String | Type::Timestamp, _) | (_, Some(TypeKind::Enum(_))) => UrlForm::Text,
        (Type::Bool | Type::Int, _) => UrlForm::Scalar,
        _ => UrlForm::Json,
    };
    vec![UrlParameter { path, field, is_required: !field.optional, form }]
}
