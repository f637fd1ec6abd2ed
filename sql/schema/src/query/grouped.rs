//! Computes a count or a sum for all rows of a table at once.
//!
//! In `all t in Team: sum(c.amount for c in Claim: c.team == t.id) <= t.budget`, a subquery would read the claims once
//! for each team. Instead, a common table expression groups them by `team`, and each team is joined with its group. The
//! queries of one statement share it. The teams are the *parents*, and the claims the *children*.

use super::{Row, Scope, Stored, Translated, Translator, integer_or_failure, nearest_integer};
use crate::dialect::Dialect;
use selvedge_spec::ir::{Comparison, EntityId, Expr, Path, Root, Rows, Type};
use selvedge_spec::storage::record_fields;

const PARENT: Root = Root::Bound(0);
const CHILD: Root = Root::Bound(1);

/// `SQLite` joins at most 64 tables, and one of them has the parents.
const MAX_JOINS: usize = 63;

/// A query with a row for each group of children.
pub(super) struct GroupedQuery {
    parent: EntityId,
    /// The count or the sum that it computes.
    total: Expr,
    sql: String,
}

/// The conjuncts of the condition of a count or a sum, in SQL.
#[derive(Default)]
struct Conjuncts {
    /// Each value of the child with the value of the parent that it must equal.
    links: Vec<[String; 2]>,
    of_child: Vec<String>,
    of_parent: Vec<String>,
}

impl Translator<'_> {
    /// The `WITH` clause that the SQL translated so far needs, if it needs one.
    pub(crate) fn with_clause(&self) -> Option<String> {
        let queries = self.grouped_queries.borrow();
        if queries.is_empty() {
            return None;
        }
        let each = queries.iter().enumerate().map(|(index, it)| format!("{} AS ({})", query_name(index), it.sql));
        Some(format!("WITH {}\n", each.collect::<Vec<_>>().join(",\n")))
    }

    /// Adds a query to the `WITH` clause, unless that has one for the same total. Returns its name.
    fn share(&self, query: GroupedQuery) -> String {
        let mut queries = self.grouped_queries.borrow_mut();
        let known = queries.iter().position(|it| (it.parent, &it.total) == (query.parent, &query.total));
        query_name(known.unwrap_or_else(|| {
            queries.push(query);
            queries.len() - 1
        }))
    }
}

impl<'a> Scope<'a> {
    /// Binds a row for which a query evaluates some expressions. Returns its scope, the row, and the text after `FROM`.
    pub(crate) fn scan(&self, entity: EntityId, expressions: &[&Expr]) -> Translated<(Self, Row<'a>, String)> {
        let (mut inner, row) = self.bind(entity);
        let mut source = row.source();

        // A nested query can run once for each outer row, and would form all groups each time.
        if !inner.binds_only_parent() {
            return Ok((inner, row, source));
        }

        let mut totals = Vec::new();
        for expression in expressions {
            add_totals(expression, &mut totals);
        }
        for total in totals.into_iter().take(MAX_JOINS) {
            source.extend(inner.join_groups(entity, total)?);
        }
        Ok((inner, row, source))
    }

    /// The value of a count or a sum, if [`Self::scan`] has joined its groups.
    pub(super) fn joined_total(&self, total: &Expr) -> Option<String> {
        // Under another quantifier, an equal expression has other variables.
        if !self.binds_only_parent() {
            return None;
        }
        self.totals.iter().find(|(joined, _)| joined == total).map(|(_, value)| value.clone())
    }

    fn binds_only_parent(&self) -> bool {
        self.rows.len() == 1 && self.elements.is_empty()
    }

    /// Returns the join with the groups of a count or a sum, and records its value. Returns `None` if the children of
    /// a parent are no such group.
    fn join_groups(&mut self, parent: EntityId, total: &Expr) -> Translated<Option<String>> {
        let (summand, Rows { entity, condition }) = match total {
            Expr::Count(rows) => (None, rows),
            Expr::Sum(path, rows) => (Some(Expr::Path(path.clone())), rows),
            _ => return Ok(None),
        };
        // The grouped query also reads the children that no parent has, and none of them may make it fail.
        let dialect = self.translator.dialect;
        let can_fail = dialect == Dialect::Sqlite && can_overflow(condition);
        if can_fail || summand.as_ref().is_some_and(|it| it.reads_root(&PARENT) || can_overflow(it)) {
            return Ok(None);
        }

        let (inner, child) = self.bind(*entity);
        let mut conjuncts = Conjuncts::default();
        if !inner.add_conjuncts(condition, &mut conjuncts)? || conjuncts.links.is_empty() {
            return Ok(None);
        }

        let alias = self.translator.alias('g');
        let (aggregates, value) = match summand {
            Some(summand) => grouped_sum(&inner.term(&summand)?, &alias, dialect),
            None => ("count(*) AS total".to_owned(), format!("coalesce({alias}.total, 0)")),
        };
        let sql = conjuncts.grouped_query(&aggregates, &child);
        let query = self.translator.share(GroupedQuery { parent, total: total.clone(), sql });
        self.totals.push((total.clone(), value));
        Ok(Some(format!("\n    LEFT JOIN {query} AS {alias} ON {}", conjuncts.join_condition(&alias))))
    }

    /// Adds the conjuncts of a condition. Returns false if one relates child and parent by more than an equality.
    fn add_conjuncts(&self, condition: &Expr, conjuncts: &mut Conjuncts) -> Translated<bool> {
        if !condition.reads_root(&PARENT) {
            conjuncts.of_child.push(self.is(condition, true)?);
        } else if !condition.reads_root(&CHILD) {
            conjuncts.of_parent.push(self.is(condition, true)?);
        } else if let Some([of_child, of_parent]) = link(condition) {
            let (of_child, ty) = self.path(&of_child)?;
            let (of_parent, _) = self.path(&of_parent)?;
            return self.add_links(&of_child, &of_parent, ty, &mut conjuncts.links);
        } else if let Expr::All(parts) = condition {
            let each = parts.iter().map(|part| self.add_conjuncts(part, conjuncts));
            return Ok(!each.collect::<Translated<Vec<_>>>()?.contains(&false));
        } else {
            return Ok(false);
        }
        Ok(true)
    }

    /// Adds the pairs that `=` compares to find two values equal. Returns false if `=` is not enough, because a part can
    /// be absent in both.
    fn add_links(&self, a: &Stored<'a>, b: &Stored<'a>, ty: &Type, links: &mut Vec<[String; 2]>) -> Translated<bool> {
        if let Some(pair) = self.compared_whole(a, b, ty)? {
            links.push(pair);
            return Ok(true);
        }

        for (index, field) in record_fields(self.translator.system, ty).iter().enumerate() {
            let [a, b] = [a, b].map(|record| record.field(self.translator.dialect, index, field));
            if field.optional || !self.add_links(&a, &b, &field.ty, links)? {
                return Ok(false);
            }
        }
        Ok(true)
    }
}

impl Conjuncts {
    fn grouped_query(&self, aggregates: &str, child: &Row<'_>) -> String {
        let keys = self.links.iter().enumerate().map(|(index, [key, _])| format!("{key} AS key_{index}, "));
        let places: Vec<_> = (1..=self.links.len()).map(|place| place.to_string()).collect();
        let filter =
            if self.of_child.is_empty() { String::new() } else { format!(" WHERE {}", self.of_child.join(" AND ")) };
        let keys: String = keys.collect();
        format!("SELECT {keys}{aggregates} FROM {}{filter} GROUP BY {}", child.source(), places.join(", "))
    }

    /// `SQLite` compares with the collation of the left side. That one has formed the groups, so at most one matches.
    fn join_condition(&self, alias: &str) -> String {
        let links = self.links.iter().enumerate().map(|(index, [_, value])| format!("{alias}.key_{index} = {value}"));
        links.chain(self.of_parent.iter().cloned()).collect::<Vec<_>>().join(" AND ")
    }
}

fn query_name(index: usize) -> String {
    format!("selvedge_groups_{index}")
}

/// Adds the counts and sums of an expression that are under no quantifier over rows.
fn add_totals<'e>(expression: &'e Expr, totals: &mut Vec<&'e Expr>) {
    match expression {
        Expr::Count(_) | Expr::Sum(..) if !totals.contains(&expression) => totals.push(expression),
        Expr::Elements(_) => {}
        _ => expression.for_each_child(|child, role| {
            if role.bound.is_none() {
                add_totals(child, totals);
            }
        }),
    }
}

/// The value of the child and that of the parent, if the condition is their equality.
fn link(condition: &Expr) -> Option<[Path; 2]> {
    let (Comparison::Eq, mut sides) = condition.as_comparison()? else { return None };
    if sides[0].reads_root(&PARENT) {
        sides.reverse();
    }
    if sides[0].reads_root(&PARENT) || sides[1].reads_root(&CHILD) {
        return None;
    }

    let [Expr::Path(of_child), Expr::Path(of_parent)] = sides else { return None };
    let paths = [of_child, of_parent];
    paths.iter().all(|path| !matches!(path.root, Root::Key(..))).then_some(paths)
}

fn can_overflow(expression: &Expr) -> bool {
    expression.contains(|part| match part {
        Expr::Arithmetic(..) | Expr::Sum(..) => true,
        Expr::Elements(elements) => elements.summand().is_some(),
        _ => false,
    })
}

/// The columns that sum up a group, and the sum of the joined group with this alias.
fn grouped_sum(summand: &str, alias: &str, dialect: Dialect) -> (String, String) {
    if dialect == Dialect::Postgres {
        return (format!("sum({summand}) AS total"), nearest_integer(&format!("coalesce({alias}.total, 0)")));
    }

    // `sum` of `SQLite` fails on an overflow, also in a group that no parent asks for. The sums of the upper and of the
    // lower 32 bits fit, so only the use of a group can fail.
    let base = 1_u64 << 32;
    let mask = u32::MAX;
    let columns = format!("sum({summand} >> 32) AS high, sum({summand} & {mask}) AS low");
    let sum = format!("coalesce(({alias}.high + ({alias}.low >> 32)) * {base} + ({alias}.low & {mask}), 0)");
    (columns, integer_or_failure(&sum))
}
