//! Lists and sets as values: `[a, b]`, `append`, `insert` and `remove`.

use super::{TargetField, ValueResolver};
use crate::ast::{Operand, ValueDecl};
use crate::code::Code;
use crate::diagnostics::Diagnostic;
use crate::ir::{ListEdit, Literal, Name, SpanId, Type, ValueExpr};

/// The greatest number of elements in `[...]`. The generated code nests one call for each.
const MAX_ELEMENTS: usize = 100;

impl ValueResolver<'_, '_> {
    /// Resolves `[a, b]`: the empty list, to which each element is added.
    pub(super) fn list(
        &self,
        at: SpanId,
        items: &[ValueDecl],
        field: &Name,
        target: &TargetField<'_>,
    ) -> Option<ValueExpr> {
        let (add, ty) = self.element_type(at, target)?;
        if items.len() > MAX_ELEMENTS {
            let problem =
                Diagnostic::new(Code::NestingTooDeep, at, format!("more than {MAX_ELEMENTS} elements in one value"));
            self.report(problem.help("pass the list as an input"));
            return None;
        }
        let edits: Vec<_> = items.iter().map(|item| Some((add, self.element(item, field, ty)?))).collect();
        let empty = ValueExpr::Literal(Literal::List(Vec::new()));
        Some(ValueExpr::List(Box::new(empty), edits.into_iter().collect::<Option<_>>()?))
    }

    /// Resolves `edit(list, element)`.
    pub(super) fn edit(
        &self,
        (at, edit): (SpanId, ListEdit),
        [list, element]: [&ValueDecl; 2],
        field: &Name,
        target: &TargetField<'_>,
    ) -> Option<ValueExpr> {
        let (add, ty) = self.element_type(at, target)?;
        if edit != add && edit != ListEdit::Remove {
            let message = format!("a `{}` has no `{}`", self.local.type_name(target.ty), edit.name());
            self.report(Diagnostic::new(Code::TypeMismatch, at, message).help(format!("write `{}`", add.name())));
            return None;
        }
        let (list, element) = (self.present(list, field, target.name, target.ty), self.element(element, field, ty));
        let (list, mut edits) = match list? {
            ValueExpr::List(list, edits) => (list, edits),
            path => (Box::new(path), Vec::new()),
        };
        edits.push((edit, element?));
        Some(ValueExpr::List(list, edits))
    }

    /// Returns the edit that adds an element to the target, and the type of the elements.
    fn element_type<'t>(&self, at: SpanId, target: &TargetField<'t>) -> Option<(ListEdit, &'t Type)> {
        match target.ty {
            Type::List(ty) => Some((ListEdit::Append, ty)),
            Type::Set(ty) => Some((ListEdit::Insert, ty)),
            ty => {
                let message = format!("`{}` is a `{}`, and this is a list", target.name, self.local.type_name(ty));
                self.report(Diagnostic::new(Code::TypeMismatch, at, message).help("declare a `List` or a `Set`"));
                None
            }
        }
    }

    fn element(&self, value: &ValueDecl, field: &Name, ty: &Type) -> Option<ValueExpr> {
        self.present(value, field, &format!("{field}[..]"), ty)
    }

    /// Resolves a value that must be present. A guard can establish that for an optional one.
    fn present(&self, value: &ValueDecl, field: &Name, name: &str, ty: &Type) -> Option<ValueExpr> {
        let target = &TargetField { name, ty, optional: false };
        match value {
            ValueDecl::Operand(Operand::Path(decl)) if decl.bare().is_none() => {
                self.check_readable(decl)?;
                let (path, found) = self.local.present_source(decl)?;
                self.fits(path, &found, false, decl.names.last()?.at, target)
            }
            _ => self.value(value, field, target),
        }
    }
}
