//! Queries: splits the condition of a view by its use of parameters, and completes the order.
//!
//! One range of an index serves the order and as much of the condition as it can. The rest is tested for each row of
//! that range.
//!
//! Searches and proofs see only the part without parameters, as for any view. The interpreter evaluates the whole
//! condition, and the checker compares the pages with that.

use super::conditions::LocalScope;
use super::wire_names::check_distinct_fields;
use crate::ast::{PathDecl, SortDecl, ViewDecl};
use crate::code::Code;
use crate::diagnostics::Diagnostic;
use crate::ir::build;
use crate::ir::{
    Aggregate, Comparison, Expr, Field, Name, Path, Query, Root, Selector, Slot, SortKey, SpanId, Step, View,
};
use crate::print::Printer;
use crate::storage::RelatedTest;
use crate::storage::related::parts;
use crate::storage::searches::MAX_INDEX_COLUMNS;
use std::collections::BTreeSet;

/// The most optional parameters that are compared by `==`. Each doubles the number of indexes.
const MAX_OPTIONAL: usize = 3;
/// The names that a request for a page uses besides the parameters.
const RESERVED: [&str; 2] = ["limit", "cursor"];

/// Sets the query of a view, and leaves in its filter only what reads no parameter.
pub(super) fn resolve(decl: &ViewDecl, parameters: &[Field], local: &LocalScope<'_>, view: &mut View) {
    let condition = view.filter.take();
    let mut local = local.clone();
    if decl.filter.is_some() || !decl.whole {
        local.known.learn(condition.as_ref(), true);
    }
    let sorted: Vec<_> = decl.order.iter().map(|column| sorted_column(column, &local)).collect();
    // After an error, a type, a parameter or a part of the condition may be missing.
    let Some(sorted) = sorted.into_iter().collect::<Option<Vec<_>>>().filter(|_| local.scope.problems() == 0) else {
        return;
    };
    let query = Query {
        parameters: parameters.to_vec(),
        condition,
        tenant: None,
        selectors: Vec::new(),
        order: Vec::new(),
        related: None,
    };
    let mut resolver = QueryResolver { local: &local, view, query };
    if let Some(filter) = resolver.complete(&decl.order, sorted) {
        let query = resolver.query;
        (view.filter, view.query) = (filter.0, Some(query));
    }
}

/// The path of a column after `order by`.
fn sorted_column(decl: &SortDecl, local: &LocalScope<'_>) -> Option<Path> {
    let first = &decl.names[0];
    if decl.names.len() == 1 && first.text == "state" {
        return Some(column(Slot::State));
    }
    let names = [Name { text: "self".to_owned(), at: first.at }].into_iter().chain(decl.names.iter().cloned());
    let written = PathDecl::of(names.collect());
    let (path, _, is_optional) = local.source_path(&written)?;
    if is_optional && !local.known.is_some(&path) {
        let problem =
            Diagnostic::new(Code::BadQuery, first.at, format!("`{written}` may be absent, so it cannot sort"));
        local.scope.report(problem.help(format!("add `{written} is some` to `rows when`")));
        return None;
    }
    Some(path)
}

fn column(slot: Slot) -> Path {
    Path { root: Root::Row, steps: vec![Step::Slot(slot)] }
}

/// The part of a condition that reads no parameter, if there is one.
struct Filter(Option<Expr>);

/// Completes one query. A method that returns `None` has reported an error.
struct QueryResolver<'a> {
    local: &'a LocalScope<'a>,
    view: &'a View,
    query: Query,
}

impl QueryResolver<'_> {
    fn complete(&mut self, decls: &[SortDecl], sorted: Vec<Path>) -> Option<Filter> {
        self.add_tenant();
        for (decl, path) in decls.iter().zip(sorted) {
            self.sort_by(&path, decl.is_descending, decl.names[0].at)?;
        }
        self.sort_by(&column(Slot::Key), decls.last().is_some_and(|last| last.is_descending), self.view.name.at)?;
        let filter = self.split()?;
        self.check_parameters()?;
        self.check_index()?;
        Some(filter)
    }

    fn refuse<T>(&self, at: SpanId, message: String, help: &str) -> Option<T> {
        self.local.scope.report(Diagnostic::new(Code::BadQuery, at, message).help(help));
        None
    }

    fn printer(&self) -> Printer<'_> {
        Printer::new(self.local.system).on(self.view.entity).with_inputs(&self.query.parameters)
    }

    /// Selects the rows of the caller's tenant, whatever the view says.
    fn add_tenant(&mut self) {
        let system = self.local.system;
        let Some((tenant, column)) = system.tenant().zip(system.tenant_of(self.view.entity)) else { return };
        let parameters = &mut self.query.parameters;
        let index = parameters.iter().position(|it| it.name.text == tenant.field.name.text).unwrap_or_else(|| {
            parameters.push(tenant.field.clone());
            check_distinct_fields(parameters.iter(), self.local.scope);
            parameters.len() - 1
        });
        self.query.tenant = Some(index);
        let parameter = Path { root: Root::Input, steps: vec![Step::Input(index)] };
        self.query.selectors.push(Selector { column, comparison: Comparison::Eq, parameter });
    }

    /// Divides the condition into selectors, the tests after the index, and the rest, which it returns.
    fn split(&mut self) -> Option<Filter> {
        let Some(condition) = self.query.condition.clone() else { return Some(Filter(None)) };
        if let Some((what, help)) = beyond_an_index(&condition) {
            let message = format!("`{}` is read in pages, and no index knows {what}", self.view.name);
            return self.refuse(self.view.name.at, message, help);
        }
        if !condition.reads_input() && !condition.relates_rows() {
            return Some(Filter(Some(condition)));
        }

        let parts = parts(&condition);
        let ranges = self.range_columns(&parts);
        let is_served = |it: &Selector| it.comparison == Comparison::Eq || ranges.contains(&it.column);
        let mut filter = Vec::new();
        let mut tested = Vec::new();
        for part in parts {
            if !part.reads_input() && !part.relates_rows() {
                filter.push(part);
            } else if let Some(selectors) = self.selectors(&part).filter(|it| it.iter().all(is_served)) {
                self.query.selectors.extend(selectors);
            } else if matches!(&part, Expr::Is(Path { root: Root::Input, .. }, _)) {
                let message = format!("`{}` has no rows unless `{}`", self.view.name, self.printer().expr(&part));
                let help = "for an optional parameter, write `(input.a is none || self.a == input.a)`";
                return self.refuse(self.view.name.at, message, help);
            } else {
                tested.push(part);
            }
        }

        if !tested.is_empty() {
            self.test_after_index(build::all(tested))?;
        }
        Some(Filter(if filter.len() > 1 { Some(build::all(filter)) } else { filter.pop() }))
    }

    /// The columns of which the index finds a range. It has those that `==` fixes, and then the order, so these are the
    /// fixed ones and the first other one.
    fn range_columns(&self, parts: &[Expr]) -> Vec<Path> {
        let written = parts.iter().filter_map(|part| self.selectors(part)).flatten();
        let selectors = self.query.selectors.iter().cloned().chain(written);
        let fixing = selectors.filter(|it| it.comparison == Comparison::Eq && !self.query.is_optional(it));
        let mut columns: Vec<_> = fixing.map(|it| it.column).collect();

        let first = self.query.order.iter().map(|key| &key.column).find(|column| !columns.contains(column));
        columns.extend(first.cloned());
        columns
    }

    /// Sets the condition that no index serves. The keys that it looks up are stored values, so their rows belong to
    /// the same tenant. The proof of isolation examines its searches.
    fn test_after_index(&mut self, condition: Expr) -> Option<()> {
        let name = &self.view.name;
        let is_stored = |key: &Path| matches!(key.root, Root::Row | Root::Bound(_) | Root::Other(_));
        if let Some(lookup) = condition.lookups().iter().find(|it| !is_stored(&it.key)) {
            let entity = &self.local.system.entity(lookup.entity).name;
            let message = format!("`{name}` is read in pages, and can look up a row only by a stored reference");
            let help = format!("write `{entity}[self.field]`, and compare that field with a parameter");
            return self.refuse(name.at, message, &help);
        }

        let test = match RelatedTest::of(&condition, true) {
            Ok(test) => test,
            Err(part) => {
                let message = format!("the pages of `{name}` cannot be filtered by `{}`", self.quote(part, &condition));
                return self.refuse(name.at, message, remedy(part));
            }
        };
        for search in test.searches() {
            if search.indexed().iter().all(|(_, comparison)| *comparison != Comparison::Eq) {
                let entity = &self.local.system.entity(search.entity).name;
                let message = format!("`{name}` would search all rows of `{entity}` for each of its own");
                let help = "require that a field equals one of `self` or a parameter, as in `r.car == self.id && ...`; \
                            after `all`, write `r.car == self.id implies ...`";
                return self.refuse(name.at, message, help);
            }
        }

        self.query.related = Some(condition);
        Some(())
    }

    /// Formats a part of a condition, or the search around it, without which its row has no name.
    fn quote(&self, part: &Expr, condition: &Expr) -> String {
        let mut search = None;
        condition.visit(&mut |outer| {
            if search.is_none() && Aggregate::of(outer).is_some() && outer.contains(|it| std::ptr::eq(it, part)) {
                search = Some(outer.clone());
            }
        });
        self.printer().expr(search.as_ref().unwrap_or(part))
    }

    /// The selectors that mean the same as a part of the condition, if there are such.
    fn selectors(&self, part: &Expr) -> Option<Vec<Selector>> {
        let (parameter, rest) = match part {
            Expr::Any(either) if let [Expr::Is(parameter, false), rest] = &either[..] => (parameter, rest),
            Expr::Implies(premise, rest) if let Expr::Is(parameter, true) = &**premise => (parameter, &**rest),
            // The test that an optional parameter is present comes before this part, and has been refused.
            _ => return self.comparison(part),
        };
        let (tests, comparisons): (Vec<_>, Vec<_>) = parts(rest).into_iter().partition(|it| matches!(it, Expr::Is(..)));
        let selectors = comparisons.iter().map(|it| self.comparison(it)).collect::<Option<Vec<_>>>()?.concat();
        // A selector is false for a row that lacks its value, so it implies these tests.
        let is_implied = |test: &Expr| {
            matches!(test, Expr::Is(path, true) if path.root == Root::Row
                && selectors.iter().any(|it| it.column.steps.starts_with(&path.steps)))
        };
        let is_own = |it: &Selector| parameter.root == Root::Input && parameter.steps == it.parameter.steps[..1];
        (!selectors.is_empty() && selectors.iter().all(is_own) && tests.iter().all(is_implied)).then_some(selectors)
    }

    /// The selectors of a comparison between a column and a parameter: one for each single value.
    fn comparison(&self, part: &Expr) -> Option<Vec<Selector>> {
        let (comparison, [Expr::Path(left), Expr::Path(right)]) = part.as_comparison()? else { return None };
        let (column, comparison, parameter) = match (&left.root, &right.root) {
            _ if comparison == Comparison::Ne => return None,
            (Root::Row, Root::Input) => (left, comparison, right),
            (Root::Input, Root::Row) => (right, comparison.mirrored(), left),
            _ => return None,
        };
        let selector = |steps: Vec<Step>| Selector {
            column: column.extended(&steps),
            comparison,
            parameter: parameter.extended(&steps),
        };
        Some(self.leaves(&column)?.into_iter().map(selector).collect())
    }

    fn leaves(&self, column: &Path) -> Option<Vec<Vec<Step>>> {
        let system = self.local.system;
        let fields = system.fields_along(system.entity(self.view.entity), &[], column);
        fields.last().map_or(Some(vec![Vec::new()]), |field| system.leaves(&field.ty))
    }

    fn check_parameters(&self) -> Option<()> {
        let mut read: Vec<_> = self.query.selectors.iter().map(|it| it.parameter.steps[0]).collect();
        self.query.related.iter().for_each(|condition| condition.visit_paths(&mut |path| read.push(path.steps[0])));

        for (index, Field { name, wire, optional, .. }) in self.query.parameters.iter().enumerate() {
            if RESERVED.contains(&wire.as_str()) {
                return self.refuse(
                    name.at,
                    format!("a request for a page has its own `{wire}`"),
                    "choose another name",
                );
            }
            if *optional && self.local.system.supplier(&self.query.parameters[index]).is_some() {
                return self.refuse(name.at, format!("the server always supplies `{name}`"), "remove the `?`");
            }
            if !read.contains(&Step::Input(index)) {
                let help = format!("compare it in `rows when`, as in `self.{name} == input.{name}`, or remove it");
                return self.refuse(name.at, format!("the parameter `{name}` selects nothing"), &help);
            }
        }
        Some(())
    }

    /// Appends the single values of a column to the order.
    fn sort_by(&mut self, path: &Path, is_descending: bool, at: SpanId) -> Option<()> {
        let whole = self.printer().path(&Path { root: Root::Row, steps: path.steps[..1].to_vec() });
        let Some(leaves) = self.leaves(path) else {
            let message =
                format!("`{}` has no order, and the pages of `{}` need one", self.printer().path(path), self.view.name);
            return self.refuse(at, message, "use single values, or records of at most 64 that are not optional");
        };
        if !self.view.fields.iter().any(|shown| Step::Slot(shown.slot) == path.steps[0]) {
            let message = format!("`{whole}` sorts `{}`, so its cursors would reveal it", self.view.name);
            return self.refuse(at, message, "add it to `show`");
        }
        for column in leaves.iter().map(|steps| path.extended(steps)) {
            if self.query.order.iter().all(|key| key.column != column) {
                self.query.order.push(SortKey { column, is_descending });
            }
        }
        Some(())
    }

    /// Refuses too many indexes, and too wide ones.
    fn check_index(&self) -> Option<()> {
        let (query, at) = (&self.query, self.view.name.at);
        let equal = query.selectors.iter().filter(|it| it.comparison == Comparison::Eq);
        let optional: BTreeSet<_> = equal.filter(|it| query.is_optional(it)).map(|it| it.parameter.steps[0]).collect();
        if optional.len() > MAX_OPTIONAL {
            let message = format!(
                "`{}` needs an index for each combination of {} optional parameters",
                self.view.name,
                optional.len()
            );
            return self.refuse(at, message, "keep at most 3 that are compared by `==`, and declare another view");
        }
        let columns = query.selectors.iter().map(|it| &it.column).chain(query.order.iter().map(|key| &key.column));
        if columns.collect::<BTreeSet<_>>().len() > MAX_INDEX_COLUMNS {
            let message = format!("the index of `{}` would have more than {MAX_INDEX_COLUMNS} columns", self.view.name);
            return self.refuse(at, message, "select and sort by fewer values");
        }
        Some(())
    }
}

/// The remedy for a part that the statement of a page cannot test.
fn remedy(part: &Expr) -> &'static str {
    if part.contains(|inner| Aggregate::of(inner).is_some()) {
        "search with `some` or `all`, and not one inside another; keep a count or a sum in a field"
    } else if part.contains(|inner| matches!(inner, Expr::Path(path) if path.steps == [Step::Slot(Slot::State)])) {
        "write `self.state == input.state`, and join it to the rest by `&&`"
    } else {
        "compare a field directly with a parameter or with another row's field; pass or store a computed value"
    }
}

/// Describes what a condition reads that is not in an index of its row, with a remedy.
fn beyond_an_index(condition: &Expr) -> Option<(&'static str, &'static str)> {
    if condition.reads_clock() {
        Some(("`now`", "compare with a parameter, or let a command with `due` change the state"))
    } else {
        condition
            .reads_elements()
            .then_some(("the elements of a list or a text", "keep the result in a field of its own"))
    }
}
