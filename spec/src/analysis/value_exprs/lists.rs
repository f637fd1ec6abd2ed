//! Lists and sets as values: `[a, b]`, `append`, `insert` and `remove`.

use super::{TargetField, ValueResolver, stored_condition};
use crate::ast::{ElementQuery, Operand, ValueDecl};
use crate::code::Code;
use crate::diagnostics::Diagnostic;
use crate::ir::{Expr, ListEdit, Literal, Name, SpanId, Type, ValueExpr};

/// The greatest number of elements in `[...]`. The generated code nests one call for each.
const MAX_ELEMENTS: usize = 100;

/// The most cases of a list whose elements have conditions.
const MAX_ALTERNATIVES: usize = 256;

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
        let start = ValueExpr::List(Box::new(empty), Vec::new());
        edits.into_iter().try_fold(start, |list, edit| self.edited(at, &list, edit?))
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
        self.edited(at, &list?, (edit, element?))
    }

    /// Adds an edit to a list, for each of their alternatives.
    fn edited(&self, at: SpanId, list: &ValueExpr, (edit, element): (ListEdit, ValueExpr)) -> Option<ValueExpr> {
        if list.alternatives().len() * element.alternatives().len() > MAX_ALTERNATIVES {
            let problem =
                Diagnostic::new(Code::NestingTooDeep, at, format!("this list has more than {MAX_ALTERNATIVES} cases"));
            self.report(problem.help("write one transition for each case of an element"));
            return None;
        }
        Some(list.map_alternatives(&|list| {
            element.map_alternatives(&|element| match list.clone() {
                ValueExpr::List(start, edits) => {
                    ValueExpr::List(start, [edits, vec![(edit, element.clone())]].concat())
                }
                start => ValueExpr::List(Box::new(start), vec![(edit, element.clone())]),
            })
        }))
    }

    /// Resolves the list of the elements that pass a test.
    pub(super) fn retained(&self, at: SpanId, query: &ElementQuery, target: &TargetField<'_>) -> Option<ValueExpr> {
        let Operand::Path(decl) = &query.list else {
            return self.local.wrong_place(
                at,
                "only a list as it is stored can lose elements by a test or an index",
                "remove them first, and add others afterwards",
            );
        };
        self.element_type(at, target)?;
        self.present(&query.list.clone().into(), decl.first(), target.name, target.ty)?;
        let kept = self.local.retained(at, query)?;
        let Expr::Elements(kept) = stored_condition(self.local, at, &kept.into())? else { return None };
        Some(ValueExpr::retained(*kept))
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
