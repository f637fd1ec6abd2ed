//! Detects generated types that could not have a trait which they need. Like a collision, that only matters to the macro.

use super::scope::GlobalScope;
use crate::code::Code;
use crate::diagnostics::Diagnostic;
use crate::ir::{RustType, System, Type, TypeKind};

pub(super) fn check(system: &System, scope: &GlobalScope<'_>) {
    ordered_keys(system, scope);
    derived_defaults(system, scope);
}

/// A store sorts its rows by their keys, so these need `Ord`.
fn ordered_keys(system: &System, scope: &GlobalScope<'_>) {
    // A Rust type that can only be copied has been reported already.
    let is_json = |ty: &Type| *system.underlying_type(ty) == Type::Json && RustType::of(system, ty).is_none();
    for entity in &system.entities {
        if system.contained_types(&entity.key.ty).into_iter().any(is_json) {
            let message = format!("the key of `{}` contains `Json`, which has no order", entity.name);
            let problem = Diagnostic::new(Code::TypeMismatch, entity.key.name.at, message);
            scope.report(problem.help("identify a row by a text, a number or a record, and keep the JSON in a field"));
        }
    }
}

/// The derive of `Default` for an enum needs a `#[default]`, which does not pass through.
fn derived_defaults(system: &System, scope: &GlobalScope<'_>) {
    let enums = system.types.iter().filter(|def| matches!(def.kind, TypeKind::Enum(_))).map(|def| &def.derives);
    for path in enums.chain(system.entities.iter().map(|entity| &entity.derives)).flatten() {
        if path.text == "Default" || path.text.ends_with("::default::Default") {
            let problem = Diagnostic::new(Code::TypeMismatch, path.at, "`Default` cannot be derived for an enum");
            scope.report(problem.help("remove it here, and write `impl Default` after the declaration"));
        }
    }
}
