//! The scope in which the uses of values within an expression are analysed.
//!
//! A *use* is something that the declaration does with a value, such as copying, comparing or adding it. Some uses tell
//! values apart, so that symmetry reduction must not swap them, and the report then quotes the expression. So the scope
//! has two jobs: it says what `self`, `input` and the variables of quantifiers stand for, and it prints such a quote,
//! for example "`a.owner < b.owner` in `oldest_first`".

use crate::search::related_rows::symmetry::shapes::ValueShape;
use selvedge_spec::ir::{CommandId, EntityId, Expr};
use selvedge_spec::print::Printer;

/// The outermost expression over the elements of a list around a scope, such as `all e in self.items: e < 3`. The
/// printer can name `e` only as a part of that expression, so the whole is quoted in place of `e < 3`.
#[derive(Clone, Copy)]
pub(super) struct OverElements<'a> {
    expr: &'a Expr,
    /// The number of rows that are bound outside of it.
    bound_rows: usize,
}

/// The meaning of the names with which a path can begin, and the means to quote an expression.
#[derive(Clone)]
pub(super) struct UseScope<'a> {
    /// The name of the command, the view or the rule.
    pub(super) item: &'a str,
    pub(super) printer: Printer<'a>,
    pub(super) enclosing: Option<OverElements<'a>>,
    /// The entity of the row that `self`, `before`, `after` and `basis` name.
    pub(super) entity: Option<EntityId>,
    /// The command whose inputs are in scope.
    pub(super) command: Option<CommandId>,
    /// The record of the parameters of a view, which `input` names there.
    pub(super) parameters: Option<ValueShape>,
    /// The entities of the rows that quantifiers bind, outermost first.
    pub(super) bound: Vec<EntityId>,
    /// For each element of a list that is bound, outermost first, the places at which its values occur.
    pub(super) elements: Vec<ValueShape>,
}

impl<'a> UseScope<'a> {
    /// Returns the scope within an expression over the elements of a list.
    pub(super) fn within(&self, expr: &'a Expr) -> Self {
        let outermost = self.enclosing.unwrap_or(OverElements { expr, bound_rows: self.bound.len() });
        Self { enclosing: Some(outermost), ..self.clone() }
    }

    /// Returns the scope within a quantifier over the rows of an entity.
    pub(super) fn bind(&self, entity: EntityId) -> Self {
        let bound = [&self.bound[..], &[entity]].concat();
        Self { bound, ..self.clone() }
    }

    /// Returns a text in backticks, with the name of the item that contains it.
    pub(super) fn quote(&self, text: &str) -> String {
        format!("`{text}` in `{}`", self.item)
    }

    /// Quotes an expression of this scope, or the `enclosing` one if there is one.
    pub(super) fn quote_expr(&self, expr: &Expr) -> String {
        match self.enclosing {
            Some(outer) => self.quote(&self.print_with_rows(outer.expr, &self.bound[..outer.bound_rows])),
            None => self.quote(&self.print_with_rows(expr, &self.bound)),
        }
    }

    /// Prints an expression that reads bound rows of these entities, outermost first.
    ///
    /// The printer names a row only when it prints its quantifier. So the expression gets a quantifier for each row,
    /// and their text is cut off again:
    ///
    /// ```text
    /// all a in A: all b in B: a.owner < b.owner
    /// '- cut off  '- cut off  '- the result
    /// ```
    fn print_with_rows(&self, expr: &Expr, rows: &[EntityId]) -> String {
        let quantify = |body, entity: &EntityId| Expr::Quantified { all: true, entity: *entity, body: Box::new(body) };
        let text = self.printer.expr(&rows.iter().rev().fold(expr.clone(), quantify));

        // Each added quantifier ends with one `: `. Any later one is part of the expression, the last piece.
        let pieces = text.splitn(rows.len() + 1, ": ");
        pieces.last().unwrap_or_default().to_owned()
    }
}
