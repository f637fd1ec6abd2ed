//! The kinds of expressions, and how they are found in a checked declaration.

#![deny(clippy::wildcard_enum_match_arm)]

use selvedge_spec::ir::{Entity, Expr, Field, Path, Root, RustType, System, Time, ValueExpr};
use std::collections::BTreeSet;

listed_enum! {
    /// A kind of expression.
    Kind {
        /// A literal or a variant.
        Constant,
        /// `input.a`.
        Input,
        /// `self.a`, or `before.a`, `after.a` and `basis.a`.
        OwnField,
        /// A field of a row that is looked up or bound.
        OtherField,
        /// An input or a field of a Rust type.
        RustValue,
        /// `a == b`, `a < b`, ...
        Comparison,
        /// `a is some` of a value.
        IsSome,
        /// `in State` of the addressed row.
        OwnState,
        /// The same of another row.
        OtherState,
        /// `present`, `absent`, or `is some` of the addressed row.
        OwnPresence,
        /// `E[key] is some` of another row.
        OtherPresence,
        /// `basis is gone`.
        Gone,
        /// `!a`.
        Not,
        /// `a && b`.
        And,
        /// `a || b`.
        Or,
        /// `a implies b`.
        Implies,
        /// `all` or `some` over rows.
        Quantifier,
        /// `count` over rows.
        Count,
        /// `sum` over rows.
        Sum,
        /// `unique`.
        Unique,
        /// `a + b`, `min(a, b)`, ...
        Arithmetic,
        /// `Int(a)`.
        Conversion,
        /// A condition over the elements of a list.
        ListTest,
        /// A number over them.
        ListNumber,
        /// `now`.
        Now,
        /// `months` or `next`.
        Calendar,
        /// A constant or computed key.
        ComputedKey,
        /// A key that is built of its fields.
        BuiltKey,
        /// A record as a value.
        RecordValue,
        /// An edited list as a value.
        ListValue,
        /// `none` as a value.
        NoValue,
    }
}

impl Kind {
    /// Returns true for the kinds that are about other rows than the addressed one.
    #[must_use]
    pub fn relates_rows(self) -> bool {
        let lookups = [Self::OtherField, Self::OtherState, Self::OtherPresence, Self::ComputedKey, Self::BuiltKey];
        lookups.contains(&self) || [Self::Quantifier, Self::Count, Self::Sum, Self::Unique].contains(&self)
    }
}

/// Collects the kinds in the expressions of one position.
pub(super) struct KindCollector<'a> {
    system: &'a System,
    /// The entity of the addressed row, and the inputs.
    roots: Option<(&'a Entity, &'a [Field])>,
    pub(super) found: BTreeSet<Kind>,
}

impl<'a> KindCollector<'a> {
    pub(super) fn new(system: &'a System, roots: Option<(&'a Entity, &'a [Field])>) -> Self {
        Self { system, roots, found: BTreeSet::new() }
    }

    pub(super) fn add_value(&mut self, value: &ValueExpr) {
        match value {
            ValueExpr::Literal(_) => self.found.extend([Kind::Constant]),
            ValueExpr::Path(path) => self.add_expr(&Expr::Path(path.clone())),
            ValueExpr::Number(number) => self.add_expr(number),
            ValueExpr::Record(..) => self.found.extend([Kind::RecordValue]),
            ValueExpr::List(..) | ValueExpr::Retained(_) => self.found.extend([Kind::ListValue]),
            ValueExpr::Absent => self.found.extend([Kind::NoValue]),
            ValueExpr::If(_) => {}
        }
        value.parts().into_iter().for_each(|part| self.add_value(part));
    }

    pub(super) fn add_expr(&mut self, expr: &Expr) {
        expr.visit(&mut |part| self.found.extend(kind_of(part)));
        expr.visit_paths(&mut |path| self.add_path(path));
    }

    fn add_path(&mut self, path: &Path) {
        let kind = match &path.root {
            Root::Input => Kind::Input,
            Root::Row | Root::Before | Root::After | Root::Basis => Kind::OwnField,
            Root::Bound(_) | Root::Other(_) => Kind::OtherField,
            Root::Key(_, key) if matches!(**key, Expr::Record(..)) => Kind::BuiltKey,
            Root::Key(..) => Kind::ComputedKey,
            Root::Element(_) => return,
        };
        self.found.insert(kind);

        if let (Kind::Input | Kind::OwnField, Some((entity, inputs))) = (kind, self.roots)
            && let Some(field) = self.system.fields_along(entity, inputs, path).last()
            && RustType::of(self.system, &field.ty).is_some()
        {
            self.found.insert(Kind::RustValue);
        }
    }
}

/// The kind of the outermost operation. Paths have none, and neither has what only a translation writes.
fn kind_of(expr: &Expr) -> Option<Kind> {
    let is_own = |root: &Root| matches!(root, Root::Row | Root::Before | Root::After | Root::Basis);
    Some(match expr {
        Expr::Literal(_) => Kind::Constant,
        Expr::Compare(..) => Kind::Comparison,
        Expr::Is(..) => Kind::IsSome,
        Expr::In(root, _) if is_own(root) => Kind::OwnState,
        Expr::In(..) => Kind::OtherState,
        Expr::Exists(root, _) if is_own(root) => Kind::OwnPresence,
        Expr::Exists(..) => Kind::OtherPresence,
        Expr::Gone => Kind::Gone,
        Expr::Not(_) => Kind::Not,
        Expr::All(parts) if parts.len() > 1 => Kind::And,
        Expr::Any(parts) if parts.len() > 1 => Kind::Or,
        Expr::Implies(..) => Kind::Implies,
        Expr::Quantified { .. } => Kind::Quantifier,
        Expr::Count(_) => Kind::Count,
        Expr::Sum(..) => Kind::Sum,
        Expr::Unique(..) => Kind::Unique,
        Expr::Arithmetic(..) => Kind::Arithmetic,
        Expr::Convert(..) => Kind::Conversion,
        Expr::Position(_) => Kind::ListNumber,
        Expr::Elements(elements) if elements.is_number() => Kind::ListNumber,
        Expr::Elements(_) => Kind::ListTest,
        Expr::Time(Time::Now) => Kind::Now,
        Expr::Time(Time::Months(..) | Time::Next(..)) => Kind::Calendar,
        Expr::Path(_)
        | Expr::Record(..)
        | Expr::All(_)
        | Expr::Any(_)
        | Expr::Time(Time::Millis(_) | Time::Instant(_)) => return None,
    })
}
