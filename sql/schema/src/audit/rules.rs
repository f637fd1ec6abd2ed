//! The queries that list the rows which break a rule.

use super::{select, union};
use crate::dialect::text;
use crate::query::{Scope, Translated, Translator};
use selvedge_spec::ir::Expr;

impl Translator<'_> {
    /// The queries that list `problem` if a condition has the value `truth`: with the rows that show it, if there are any.
    pub(crate) fn witnesses(&self, condition: &Expr, truth: bool, problem: &str) -> Translated<Vec<String>> {
        let scope = Scope::new(self);
        Ok(vec![match (condition, truth) {
            (Expr::Not(inner), _) => return self.witnesses(inner, !truth, problem),
            (Expr::All(parts), false) | (Expr::Any(parts), true) => {
                let each = parts.iter().map(|part| self.witnesses(part, truth, problem));
                return Ok(each.collect::<Translated<Vec<_>>>()?.concat());
            }
            (Expr::Quantified { all, entity, body }, _) if *all != truth => {
                let (inner, row, source) = scope.scan(*entity, &[body])?;
                let listed = select(&text(row.table.entity.name.as_str()), &row.key(), problem);
                format!("{listed}\n    FROM {source}\n    WHERE {}", inner.is(body, truth)?)
            }
            (Expr::Unique(path, rows), false) => {
                let entity = text(self.system.entity(rows.entity).name.as_str());
                format!("{}\n    FROM {}", select(&entity, "key", problem), scope.duplicates(path, rows)?)
            }
            _ => format!("{}\n    WHERE {}", select("NULL", "NULL", problem), scope.is(condition, truth)?),
        }])
    }

    /// Completes the queries of [`Self::witnesses`]. If they need a `WITH` clause, they become one that has it.
    pub(crate) fn complete(&self, queries: Vec<String>) -> Vec<String> {
        match self.with_clause() {
            Some(with) => vec![format!("SELECT * FROM ({with}{}\n) AS witnesses", union(&queries))],
            None => queries,
        }
    }
}
