//! The places where a Rust type that can only be copied must not stand.

use super::scope::GlobalScope;
use crate::code::Code;
use crate::diagnostics::Diagnostic;
use crate::ir::{Name, System, Type, TypeDef, TypeKind};

pub(super) const HOW_TO_COMPARE: &str = "if its JSON is a text, mark five digits in it: `like \"user-#####\"`; \
    for a number, use `Int` or an integer type up to `u32`";

/// Reports such types in keys and newtypes, both of which can be compared as a whole.
pub(super) fn check(system: &System, scope: &GlobalScope<'_>) {
    if !system.types.iter().any(is_only_copied) {
        return;
    }

    let check = |what: &str, name: &Name, ty: &Type| {
        if let Some(def) = find_only_copied(system, ty) {
            let message = format!("the Rust type `{}` can only be copied, so it cannot be in {what}", def.name);
            scope.report(Diagnostic::new(Code::TypeMismatch, name.at, message).help(HOW_TO_COMPARE));
        }
    };
    for entity in &system.entities {
        check("a key", &entity.key.name, &entity.key.ty);
    }
    for def in &system.types {
        if let TypeKind::Newtype(base, _) = &def.kind {
            check("a newtype", &def.name, base);
        }
    }
}

fn is_only_copied(def: &TypeDef) -> bool {
    def.rust.as_ref().is_some_and(|rust| !rust.is_comparable())
}

fn find_only_copied<'a>(system: &'a System, ty: &'a Type) -> Option<&'a TypeDef> {
    system.contained_types(ty).into_iter().find_map(|ty| match ty {
        Type::Named(id) if is_only_copied(system.type_def(*id)) => Some(system.type_def(*id)),
        _ => None,
    })
}
