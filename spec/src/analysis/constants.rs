//! Named constants. The parser has replaced each use by the value, so only the names are left to check.

use super::scope::GlobalScope;
use crate::ast::{Context, TypeDeclKind};

/// Reports constants that repeat a name or hide a variant, and records the uses for editors.
pub(super) fn check(context: &Context, scope: &GlobalScope<'_>) {
    let constants = scope.declarations("constant", &mut context.constants.iter().map(|decl| &decl.name), |_| ());
    for decl in &context.types {
        let TypeDeclKind::Enum(variants, _) = &decl.kind else { continue };
        for (variant, _) in variants {
            if let Some(((), constant)) = constants.get(variant.as_str()) {
                scope.report_duplicate("constant or variant", variant, *constant);
            }
        }
    }
    context.constants.iter().for_each(|decl| scope.add_constant(decl));
    for (name, declared) in &context.constant_uses {
        scope.add_reference(name, *declared);
    }
}
