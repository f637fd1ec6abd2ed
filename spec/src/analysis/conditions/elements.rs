//! Conditions and numbers over the elements of lists and sets.

use super::LocalScope;
use crate::ast::{Aggregate, AggregateDecl, ConditionDecl, Operand, PathDecl, Quantifier};
use crate::code::Code;
use crate::diagnostics::Diagnostic;
use crate::ir::{Comparison, Elements, Expr, Field, ListQuery, Name, Path, RustType, SpanId, Type};
use selvedge_core::ir::Binder;

impl LocalScope<'_> {
    /// Returns the depth of the bound element at which a path starts.
    pub(super) fn element_depth(&self, path: &PathDecl) -> Option<usize> {
        self.elements.iter().rposition(|element| path.key.is_none() && element.name.text == path.first().text)
    }

    /// Returns true if a path reads a value. Otherwise it is a single word, such as an entity or a variant.
    pub(super) fn is_value(&self, path: &PathDecl) -> bool {
        path.bare().is_none() || self.element_depth(path).is_some()
    }

    /// Resolves a list or a set, with the type of its elements.
    pub(super) fn list(&self, path: &PathDecl) -> Option<(Path, Type)> {
        let typed = self.present_path(path)?;
        let (Type::List(element) | Type::Set(element)) = typed.ty else {
            let message = format!("`{path}` is a `{}`, which has no elements", self.type_name(&typed.ty));
            return self.wrong_place(typed.at, &message, "name a `List` or a `Set`");
        };
        Some((typed.path, *element))
    }

    /// Binds an element of a list to a name. Returns the list and the inner scope.
    pub(super) fn bind_element(&self, name: &Name, list: &PathDecl) -> Option<(Path, Self)> {
        self.check_bindable(name, &mut self.bound.iter().map(|(row, _)| row))?;
        let (list, ty) = self.list(list)?;
        let mut inner = self.clone();
        inner.known.enter(Binder::Element(self.elements.len()));
        inner.elements.push(Field {
            name: name.clone(),
            ty,
            optional: false,
            wire: String::new(),
            docs: String::new(),
            column: None,
        });
        Some((list, inner))
    }

    pub(super) fn quantified_elements(&self, quantifier: &Quantifier, body: &ConditionDecl) -> Option<Expr> {
        let Quantifier { query, name, collection } = quantifier;
        let (list, inner) = self.bind_element(name, collection)?;
        self.scope.add_element_name(name, collection);
        Some(Elements { query: query.clone(), list, condition: inner.condition(body)? }.into())
    }

    /// Resolves `value in list` as `some x in list: x == value`.
    pub(super) fn member(&self, value: &Operand, at: SpanId, list: &PathDecl) -> Option<Expr> {
        if let Some(elements) = self.array_elements(&Operand::Path(list.clone())) {
            let is_it = |element| ConditionDecl::Compare(Comparison::Eq, at, element, value.clone());
            return self.condition(&ConditionDecl::Any(elements.into_iter().map(is_it).collect()));
        }
        let name = Name { text: "an element".to_owned(), at };
        let (list, inner) = self.bind_element(&name, list)?;
        let element = Operand::Path(PathDecl::of(vec![name]));
        let condition = inner.comparison(Comparison::Eq, at, &element, value)?;
        Some(Elements { query: ListQuery::Some, list, condition }.into())
    }

    /// Resolves `len(list)` or `len(text)`.
    pub(super) fn length(&self, at: SpanId, list: &Operand) -> Option<Expr> {
        let Operand::Path(list) = list else {
            return self.wrong_place(at, "this value has no length", "name a `List`, a `Set` or a text");
        };
        let typed = self.present_path(list)?;
        if RustType::of(self.system, &typed.ty).is_some() {
            let message = format!("the Rust type `{}` has no length", self.type_name(&typed.ty));
            return self.wrong_place(at, &message, "keep the length in a field of its own");
        }

        let is_text = *self.system.underlying_type(&typed.ty) == Type::String;
        let path = if is_text { typed.path } else { self.scope.resolve_again(|| self.list(list))?.0 };
        Some(Elements::length(path).into())
    }

    /// Resolves `count(...)` or `sum(...)`, the latter with the type of its values.
    pub(super) fn number_over_elements(&self, decl: &AggregateDecl) -> Option<(Expr, Option<Type>)> {
        if decl.function == Aggregate::Unique {
            let problem = Diagnostic::new(Code::TypeMismatch, decl.at, "`unique` goes over rows, not over a list");
            self.report(problem.help("declare a `Set`, or compare a `count(...)` of equal elements with 1"));
            return None;
        }
        let (list, inner) = self.bind_element(&decl.row, &decl.collection)?;
        self.scope.add_element_name(&decl.row, &decl.collection);
        let (condition, summand) = inner.selection(decl)?;
        let (query, ty) = match summand {
            Some(summand) => self.summand(summand).map(|(path, ty)| (ListQuery::Sum(path), Some(ty)))?,
            None => (ListQuery::Count, None),
        };
        Some((Elements { query, list, condition }.into(), ty))
    }
}
