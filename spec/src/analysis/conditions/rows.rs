//! Conditions over several rows: `all`, `some`, `count`, `sum`, `unique`.

use super::LocalScope;
use super::paths::TypedPath;
use crate::ast::{Aggregate, AggregateDecl, ConditionDecl, Quantifier};
use crate::code::Code;
use crate::diagnostics::Diagnostic;
use crate::ir::{EntityId, Expr, ListQuery, Name, Rows, SpanId};
use selvedge_core::ir::Binder;

impl LocalScope<'_> {
    pub(super) fn quantified(&self, quantifier: &Quantifier, body: &ConditionDecl) -> Option<Expr> {
        let Quantifier { query, name, collection } = quantifier;
        if self.is_value(collection) {
            return self.quantified_elements(quantifier, body);
        }
        if *query == ListQuery::First {
            return self.wrong_place(
                collection.first().at,
                "rows have no order, so none is the first",
                "name a list, or write `some` or `all`",
            );
        }
        let (entity, inner) = self.bind(name, collection.first())?;
        let body = Box::new(inner.condition(body)?);
        Some(Expr::Quantified { all: *query == ListQuery::All, entity, body })
    }

    /// Binds a row of an entity to a name. Returns the inner scope.
    pub(in crate::analysis) fn bind(&self, row: &Name, entity: &Name) -> Option<(EntityId, Self)> {
        self.check_bindable(row, &mut self.elements.iter().map(|element| &element.name))?;
        if !self.scope.entities.contains(&entity.text) && self.suggest_qualified(entity).is_some() {
            self.report_bare_word(entity);
            return None;
        }
        let entity = self.scope.entity(entity)?;
        let mut inner = self.clone();
        inner.known.enter(Binder::Row(self.bound.len()));
        inner.bound.push((row.clone(), entity));
        self.scope.add_row_name(row, entity);
        Some((entity, inner))
    }

    /// Checks that a name is neither reserved nor one of `others`: rows and elements do not hide each other.
    pub(super) fn check_bindable(&self, name: &Name, others: &mut dyn Iterator<Item = &Name>) -> Option<()> {
        if matches!(name.text.as_str(), "input" | "before" | "after" | "basis") {
            let message = format!("`{name}` has a meaning of its own in conditions");
            self.report(Diagnostic::new(Code::ReservedName, name.at, message).help("choose another name for the row"));
            return None;
        }
        let Some(other) = others.filter(|other| other.text == name.text).last() else { return Some(()) };
        self.scope.report_duplicate("bound name", name, other.at);
        None
    }

    /// Resolves `unique(...)` as a condition.
    pub(super) fn unique(&self, decl: &AggregateDecl) -> Option<Expr> {
        if self.is_value(&decl.collection) {
            self.number_over_elements(decl)?;
        } else if let (Aggregate::Unique, (rows, Some(of))) = (decl.function, self.rows(decl)?) {
            return Some(Expr::Unique(of.path, rows));
        }
        self.wrong_place(decl.at, "this is a number, not a condition", "compare it: `... == ...`")
    }

    pub(in crate::analysis) fn wrong_place<T>(&self, at: SpanId, message: &str, help: &str) -> Option<T> {
        self.report(Diagnostic::new(Code::TypeMismatch, at, message).help(help));
        None
    }

    /// Resolves the rows of an aggregate, and the value that is read from each.
    pub(super) fn rows(&self, decl: &AggregateDecl) -> Option<(Rows, Option<TypedPath>)> {
        let (entity, inner) = self.bind(&decl.row, decl.collection.first())?;
        let (condition, of) = inner.selection(decl)?;
        Some((Rows { entity, condition: Box::new(condition) }, of))
    }

    /// Resolves the condition and the value of an aggregate, in the scope that binds its name.
    pub(super) fn selection(mut self, decl: &AggregateDecl) -> Option<(Expr, Option<TypedPath>)> {
        let condition = match &decl.condition {
            Some(condition) => self.condition(condition),
            None => Some(Expr::ALWAYS),
        };
        // The value is read only where the condition holds.
        self.known.learn(condition.as_ref(), true);
        let of = match &decl.value {
            Some(path) => Some(self.present_path(path)?),
            None => None,
        };
        Some((condition?, of))
    }
}
