//! Describes the query of a view by names on the wire, so that the queries of two declarations can be compared.

use crate::pairing::Named;
use selvedge_spec::ir::{Expr, Field, Literal, Path, PathRoots, Query, Root, Step, System, TypeKind, View};
use selvedge_spec::print::Printer;
use selvedge_spec::storage::{self, SortKind};
use std::cmp::Ordering;
use std::collections::BTreeMap;

/// A query in wire names, which a renamed field keeps.
pub(super) struct WireForm<'a> {
    pub(super) system: &'a System,
    pub(super) view: &'a View,
    pub(super) query: &'a Query,
}

/// One key of the order of a view, in wire names.
#[derive(PartialEq)]
pub(super) struct WireSortKey<'a> {
    column: Vec<&'a str>,
    is_descending: bool,
    /// Its variants or states. They sort as declared, so their order is a part of the view's.
    choices: Vec<&'a str>,
}

/// A condition. Its text is not enough: two fields or states can swap their declared names, and keep those on the wire.
#[derive(PartialEq)]
pub(super) struct WireFilter<'a> {
    text: String,
    wire_names: Vec<&'a str>,
}

impl WireForm<'_> {
    fn path(&self, path: &Path) -> Vec<&str> {
        let fields = self.system.fields_along(self.system.entity(self.view.entity), &self.query.parameters, path);
        fields.iter().map(|field| field.wire.as_str()).collect()
    }

    /// The part of the filter that is tested for each row which the index has found.
    pub(super) fn filter_after_index(&self) -> Option<WireFilter<'_>> {
        let condition = self.query.related.as_ref()?;
        let printer = Printer::new(self.system).on(self.view.entity).with_inputs(&self.query.parameters);
        let roots = PathRoots::new(Some(self.view.entity), None);
        Some(WireFilter { text: printer.expr(condition), wire_names: self.wire_names(condition, &roots) })
    }

    /// Lists the wire names of all that a condition reads.
    fn wire_names(&self, part: &Expr, roots: &PathRoots) -> Vec<&str> {
        let mut names = Vec::new();
        let entity = |root: &Root| self.system.entity(roots.entity_of(root));
        if matches!(part, Expr::Path(_) | Expr::Is(..) | Expr::In(..) | Expr::Exists(..)) {
            part.visit_paths(&mut |path| {
                let fields = self.system.fields_along(entity(&path.root), &self.query.parameters, path);
                names.extend(fields.iter().map(|field| field.wire.as_str()));
            });
        }

        match part {
            Expr::In(root, states) => names.extend(states.iter().map(|state| entity(root).state(*state).wire.as_str())),
            Expr::Literal(Literal::Variant(id, index)) => {
                if let TypeKind::Enum(variants) = &self.system.type_def(*id).kind {
                    let (name, _documentation) = &variants[*index];
                    names.push(name.as_str());
                }
            }
            _ => part.for_each_child(|child, role| names.extend(self.wire_names(child, &roots.bind(role.bound)))),
        }
        names
    }

    /// Lists the keys by which the view sorts its rows; none if its query has no form in SQL.
    pub(super) fn order(&self) -> Vec<WireSortKey<'_>> {
        let Some(stored) = storage::query(self.system, self.view) else { return Vec::new() };
        let each = self.query.order.iter().map(|key| {
            let stored_column = &stored.values[stored.position(&key.column)];
            let choices = match &stored_column.kind {
                SortKind::Choice(names) => names.iter().map(|(_, wire)| *wire).collect(),
                _ => Vec::new(),
            };
            WireSortKey { column: self.path(&key.column), is_descending: key.is_descending, choices }
        });
        each.collect()
    }

    /// The rows that a parameter selects, in a form that can be compared. For example, `total >= least` maps the pair
    /// of paths `[total, least]` to `[Equal, Greater]`.
    pub(super) fn selectors(&self, parameter: &Field) -> BTreeMap<[Vec<&str>; 2], Vec<Ordering>> {
        let mut selecting = BTreeMap::new();
        let Some(index) = parameter.position_in(&self.query.parameters) else {
            return selecting;
        };

        // Each comparison of the same pair excludes further orderings.
        for selector in self.query.selectors.iter().filter(|it| it.parameter.steps[0] == Step::Input(index)) {
            selecting
                .entry([self.path(&selector.column), self.path(&selector.parameter)])
                .or_insert_with(|| vec![Ordering::Less, Ordering::Equal, Ordering::Greater])
                .retain(|order| selector.comparison.holds(*order));
        }
        selecting
    }
}
