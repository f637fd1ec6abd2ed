//! Formats operations on lists and sets.

use super::Printer;
use crate::ir::{Comparison, Elements, Expr, ListEdit, ListQuery, Path, Root, Step, Type, ValueExpr};

impl Printer<'_> {
    pub(super) fn elements(&self, elements: &Elements) -> String {
        let list = self.follow(&elements.list).0;
        let name = self.root(&Root::Element(self.elements.len()));
        let inner = self.inside_list(&elements.list);
        if self.reads_own_position(elements) {
            let test = self.closure(elements);
            return match &elements.query {
                ListQuery::All => format!("{list}.iter().enumerate().all({test})"),
                ListQuery::Some => format!("{list}.iter().enumerate().any({test})"),
                ListQuery::First => format!("{list}.iter().enumerate().filter(|(index, _)| index == 0).any({test})"),
                ListQuery::Count => format!("{list}.iter().enumerate().filter({test}).count()"),
                ListQuery::Sum(summand) => {
                    format!("{list}.iter().enumerate().filter({test}).map(|(_, {name})| {}).sum()", inner.path(summand))
                }
            };
        }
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

    /// `list.retain(|item| ...)`
    pub(super) fn retained(&self, kept: &Elements) -> String {
        let (list, _) = self.follow(&kept.list);
        format!(
            "{list}{}.retain({})",
            if self.reads_own_position(kept) { ".enumerate()" } else { "" },
            self.closure(kept)
        )
    }

    /// `|item| condition` or `|(index, item)| condition`
    fn closure(&self, elements: &Elements) -> String {
        let depth = self.elements.len();
        let name = self.root(&Root::Element(depth));
        let pattern =
            if self.reads_own_position(elements) { format!("({}, {name})", self.index_name(depth)) } else { name };
        format!("|{pattern}| {}", self.inside_list(&elements.list).expr(&elements.condition))
    }

    pub(super) fn reads_own_position(&self, elements: &Elements) -> bool {
        elements.condition.contains(|part| *part == Expr::Position(self.elements.len()))
    }

    /// The name for the position of a bound element.
    pub(super) fn index_name(&self, depth: usize) -> String {
        if depth == 0 { "index".to_owned() } else { format!("index{}", depth + 1) }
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
        let start = if matches!(list, ValueExpr::Literal(_)) {
            let listed = std::iter::from_fn(|| edits.next_if(|(edit, _)| *edit != ListEdit::Remove));
            format!("[{}]", listed.map(|(_, element)| element).collect::<Vec<_>>().join(", "))
        } else {
            self.source(list)
        };
        edits.fold(start, |list, (edit, element)| format!("{}({list}, {element})", edit.name()))
    }
}
