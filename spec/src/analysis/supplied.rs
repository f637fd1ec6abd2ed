//! `supplied` items, and the inputs that they fill.

use super::scope::GlobalScope;
use super::types::field;
use super::wire_names::{WireStyles, check_distinct_fields};
use crate::ast::Context;
use crate::code::Code;
use crate::diagnostics::Diagnostic;
use crate::ir::{Command, Field, Supplied, System, Type, TypeKind};
use crate::print::Printer;

/// The supplied values that could be resolved.
pub(super) fn values(
    context: &Context,
    system: &System,
    scope: &GlobalScope<'_>,
    styles: &WireStyles,
) -> Vec<Supplied> {
    scope.check_distinct("supplied value", &mut context.supplied.iter().map(|decl| &decl.field.name));
    let mut values: Vec<Supplied> = Vec::new();
    for decl in &context.supplied {
        let Some(field) = field(&decl.field, scope, styles.command_inputs) else { continue };
        let value = Supplied { field, isolates: decl.isolates };
        match problem(&value, &values, system) {
            None => values.push(value),
            Some((message, help)) => {
                scope.report(Diagnostic::new(Code::BadSupplied, value.field.name.at, message).help(help));
            }
        }
    }
    check_distinct_fields(values.iter().map(|it| &it.field), scope);
    values
}

fn problem(value: &Supplied, earlier: &[Supplied], system: &System) -> Option<(String, &'static str)> {
    let Field { name, ty, optional, .. } = &value.field;
    let is_own_type = matches!(ty, Type::Named(id) if !system.type_def(*id).is_duration()
        && matches!(system.type_def(*id).kind, TypeKind::Newtype(Type::String | Type::Int, _)));
    let tenant = earlier.iter().find(|it| it.isolates);
    let shares_type =
        |other: &&Supplied| (other.isolates || value.isolates) && system.are_interchangeable(&other.field.ty, ty);
    Some(if *optional {
        (format!("every caller has a `{name}`"), "remove the `?`")
    } else if system.leaves(ty) != Some(vec![Vec::new()]) {
        (
            format!("`{name}` is not a single value"),
            "supply each of its parts by itself, and build the record where it is needed: `Name { a = input.a }`",
        )
    } else if value.isolates && !is_own_type {
        let help = "declare `newtype Tenant(String);` or `newtype Tenant(Int);`, and use it in every key";
        (format!("`{name}` isolates, so it needs a type of its own"), help)
    } else if let Some(tenant) = tenant.filter(|_| value.isolates) {
        (format!("`{}` isolates already", tenant.field.name), "remove one `isolates`")
    } else {
        let other = &earlier.iter().find(shares_type)?.field.name;
        (format!("`{name}` has the type of `{other}`, and one of them isolates"), "give that one a type of its own")
    })
}

/// Reports the inputs of requests that the server cannot fill. Requires a service without errors.
pub(super) fn check_requests(system: &System, scope: &GlobalScope<'_>) {
    let commands =
        system.commands.iter().filter(|it| it.due.is_none() && it.from.is_none()).map(Command::declared_inputs);
    let views = system.views.iter().filter_map(|view| Some(view.query.as_ref()?.parameters.as_slice().into()));
    let refuse = |input: &Field, message, help: &str| {
        scope.report(Diagnostic::new(Code::BadSupplied, input.name.at, message).help(help));
    };
    for inputs in commands.chain(views) {
        for input in inputs.iter() {
            let named = system.supplied.iter().map(|it| &it.field).find(|it| it.name.text == input.name.text);
            if let Some(Field { name, ty, .. }) = named.filter(|it| !system.are_interchangeable(&it.ty, &input.ty)) {
                let message = format!("the server supplies `{name}` as a `{}`", Printer::new(system).ty(ty));
                refuse(input, message, "give the input that type, or another name if the client chooses it");
            }
        }
        if let Err(input) = system.supplied_parts(&inputs) {
            let message = format!("the server cannot fill in the tenants of `{}`", input.name);
            refuse(input, message, "use no list of bare tenants, and no record with a tenant that contains itself");
        }
    }
    for key in system.entities.iter().map(|entity| &entity.key).filter(|key| system.tenant_parts(key).is_none()) {
        refuse(key, format!("the server cannot fill in the tenants of `{}`", key.name), "keep one tenant in the key");
    }
}
