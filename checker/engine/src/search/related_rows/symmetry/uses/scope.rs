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
    /// The enclosing expression over elements, with its number of bound rows. The printer cannot name its parts alone.
    pub(super) enclosing: Option<(&'a Expr, usize)>,
    pub(super) entity: Option<EntityId>,
    pub(super) command: Option<CommandId>,
    pub(super) bound: Vec<EntityId>,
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
