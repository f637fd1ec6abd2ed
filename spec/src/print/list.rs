//! Formats operations on lists and sets.

use super::Printer;
use crate::ir::{Comparison, Elements, Expr, ListEdit, ListQuery, Path, Root, Step, Type, ValueExpr};

impl Printer<'_> {
    pub(super) fn elements(&self, elements: &Elements) -> String {
        let list = self.follow(&elements.list).0;
        let name = self.root(&Root::Element(self.elements.len()));
        let inner = self.inside_list(&elements.list);
        if let Some(value) = self.sought_value(elements) {
            return format!("{} in {list}", inner.expr(&value));
        }
        let is_plain = elements.is_number() && elements.condition == Expr::ALWAYS;
        let condition = if is_plain { String::new() } else { format!(": {}", inner.expr(&elements.condition)) };
        let each = format!("{name} in {list}{condition}");
        match &elements.query {
            ListQuery::All => format!("all {each}"),
            ListQuery::Some => format!("some {each}"),
            ListQuery::First => format!("first {each}"),
            ListQuery::Count if is_plain => format!("len({list})"),
            ListQuery::Count => format!("count({each})"),
            ListQuery::Sum(summand) => format!("sum({} for {each})", inner.path(summand)),
        }
    }

    /// Binds an element of a list.
    pub(super) fn inside_list(&self, list: &Path) -> Self {
        let ty = if let Some(Type::List(ty) | Type::Set(ty)) = self.follow(list).1 { Some(&**ty) } else { None };
        self.clone().bind_element(ty)
    }

    /// The value in `value in list`, if the condition has this form.
    pub(super) fn sought_value(&self, elements: &Elements) -> Option<Expr> {
        let (ListQuery::Some, (Comparison::Eq, [left, value])) = (&elements.query, elements.condition.as_comparison()?)
        else {
            return None;
        };
        let root = Root::Element(self.elements.len());
        let mut reads_element = false;
        value.visit_paths(&mut |path| reads_element |= path.root == root);
        (left == Expr::Path(Path { root, steps: vec![Step::Element] }) && !reads_element).then_some(value)
    }

    /// `[a, b]`, `remove(self.tags, a)`
    pub(super) fn edited(&self, list: &ValueExpr, edits: &[(ListEdit, ValueExpr)]) -> String {
        let mut edits = edits.iter().map(|(edit, element)| (*edit, self.source(element))).peekable();
        let start = if matches!(list, ValueExpr::Path(_)) {
            self.source(list)
        } else {
            let listed = std::iter::from_fn(|| edits.next_if(|(edit, _)| *edit != ListEdit::Remove));
            format!("[{}]", listed.map(|(_, element)| element).collect::<Vec<_>>().join(", "))
        };
        edits.fold(start, |list, (edit, element)| format!("{}({list}, {element})", edit.name()))
    }
}
