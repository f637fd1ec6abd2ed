//! Quotes the expressions that tell values apart, as a report shows them: "`a.owner < b.owner` in `oldest_first`".

use selvedge_spec::flow::{CopyCause, FlowScope};
use selvedge_spec::ir::{EntityId, Expr};
use selvedge_spec::print::Printer;

/// The means to quote the parts of one command, view or rule.
pub(super) struct Quotes<'a> {
    /// The name of that item.
    pub(super) item: &'a str,
    pub(super) printer: Printer<'a>,
}

impl Quotes<'_> {
    /// Returns a text in backticks, with the name of the item that contains it.
    pub(super) fn text(&self, text: &str) -> String {
        format!("`{text}` in `{}`", self.item)
    }

    /// Quotes an expression. The printer can name an element of a list only as a part of the expression that binds it,
    /// so `all e in self.items: e < 3` is quoted in place of `e < 3`.
    pub(super) fn expr(&self, expr: &Expr, scope: &FlowScope<'_>) -> String {
        let (quoted, rows) = scope.outermost_list().unwrap_or((expr, &scope.roots.bound));
        self.text(&self.print_with_rows(quoted, rows))
    }

    /// Quotes the cause of a copy of a value.
    pub(super) fn copy(&self, value: &Expr, cause: CopyCause<'_>, scope: &FlowScope<'_>) -> String {
        match cause {
            CopyCause::Value(source) => self.text(&self.printer.source(source)),
            CopyCause::Lookup(key) => self.text(&self.printer.path(key)),
            CopyCause::Key => self.expr(value, scope),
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
