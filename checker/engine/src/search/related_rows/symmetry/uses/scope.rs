//! The scope in which the uses of an expression are analysed.

use crate::search::related_rows::symmetry::shapes::ValueShape;
use selvedge_spec::ir::{CommandId, EntityId, Expr};
use selvedge_spec::print::Printer;

/// The meaning of the roots of paths, and the text that a report quotes.
#[derive(Clone)]
pub(super) struct UseScope<'a> {
    /// The name of the command, the view or the rule.
    pub(super) item: &'a str,
    pub(super) printer: Printer<'a>,
    /// The enclosing expression over elements, with its number of bound rows. It is quoted in place of its parts,
    /// because the printer cannot name an element outside of it.
    pub(super) enclosing: Option<(&'a Expr, usize)>,
    /// The entity of the row that `self`, `before`, `after` and `basis` name.
    pub(super) entity: Option<EntityId>,
    /// The command whose inputs are in scope.
    pub(super) command: Option<CommandId>,
    /// The entities of the rows that quantifiers bind, outermost first.
    pub(super) bound: Vec<EntityId>,
    /// The bound elements of lists, outermost first.
    pub(super) elements: Vec<ValueShape>,
}

impl UseScope<'_> {
    pub(super) fn bind(&self, entity: EntityId) -> Self {
        let bound = [&self.bound[..], &[entity]].concat();
        Self { bound, ..self.clone() }
    }

    pub(super) fn quote(&self, text: &str) -> String {
        format!("`{text}` in `{}`", self.item)
    }

    pub(super) fn quote_expr(&self, expr: &Expr) -> String {
        let (expr, depth) = self.enclosing.unwrap_or((expr, self.bound.len()));
        // The printer can name a bound row only within its quantifier. So print `all a in A: all b in B: expr`, and
        // remove everything up to the colon of the last added quantifier.
        let quantify = |body, entity: &EntityId| Expr::Quantified { all: true, entity: *entity, body: Box::new(body) };
        let text = self.printer.expr(&self.bound[..depth].iter().rev().fold(expr.clone(), quantify));
        self.quote(text.splitn(depth + 1, ": ").last().unwrap_or_default())
    }
}
