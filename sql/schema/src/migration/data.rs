//! The statements that convert stored rows.
//!
//! Conditions and computed values read the rows as they are before the step. So the step first saves their results in a
//! temporary table, and only then changes any row or column.

use super::mapping::{Mapping, TableMapping};
use super::rows::DefaultValue;
use crate::condition::{Operand, Place};
use crate::dialect::{Dialect, name, text, texts};
use crate::table::Table;
use selvedge_spec::interpret::wire::encode_value;
use selvedge_spec::ir::{Arithmetic, Comparison, EntityId, Expr, Path, Root, Rows};
use selvedge_spec::storage::{StoredType, column_name};

/// Saves the results of a table's conditions and values; `None` if SQL cannot compute one of them.
pub(super) fn save_results(all: &Mapping<'_>, mapping: &TableMapping<'_>, dialect: Dialect) -> Option<String> {
    if !mapping.computes() {
        return Some(String::new());
    }
    let old = mapping.old;
    let tables: Vec<_> = all.kept.iter().map(|it| it.old).chain(all.removed.iter().copied()).collect();
    let query = Query { tables: &tables, dialect, bound: vec![old.id] };
    let mut columns = vec![format!("r0.{} AS key", name(&column_name(&old.entity.key)))];
    let mut cases = String::new();
    for split in &mapping.splits {
        let selects = Expr::All(vec![Expr::In(Root::Bound(0), [split.from].into()), split.condition.clone()]);
        cases += &format!(" WHEN {} THEN {}", query.sql(&selects)?, text(mapping.state_name(split.to)));
    }
    columns.extend((!cases.is_empty()).then(|| format!("CASE{cases} END AS split")));
    for (index, default) in mapping.defaults.iter().enumerate().filter(|(_, it)| it.constant().is_none()) {
        let applies = query.sql(default.condition.as_ref().unwrap_or(&Expr::All(Vec::new())))?;
        columns.push(format!("{applies} AS applies_{index}"));
        if let DefaultValue::Computed(value, _) = &default.value {
            columns.push(format!("CASE WHEN {applies} THEN {} END AS value_{index}", query.sql(value)?));
        }
    }
    let (results, columns) = (results_table(old), columns.join(",\n    "));
    Some(format!("CREATE TEMPORARY TABLE {results} AS SELECT\n    {columns}\n    FROM {} AS r0;\n", name(&old.name)))
}

fn results_table(table: &Table<'_>) -> String {
    name(&format!("selvedge_results_of_{}", table.name))
}

/// Changes the states and fills in the defaults. The columns have their new names by now.
pub(super) fn convert_rows(mapping: &TableMapping<'_>, dialect: Dialect) -> String {
    let TableMapping { old, new, .. } = mapping;
    let (table, results) = (name(&new.name), results_table(old));
    let joined = format!("FROM {results} AS saved WHERE saved.key = {table}.{}", name(&column_name(&new.entity.key)));
    let mut sql = String::new();
    if !mapping.renamed_states.is_empty() {
        let cases: String =
            mapping.renamed_states.iter().map(|(from, to)| format!(" WHEN '{from}' THEN '{to}'")).collect();
        let renamed = texts(&mapping.renamed_states.keys().collect::<Vec<_>>());
        sql += &format!("UPDATE {table} SET state = CASE state{cases} END WHERE state IN ({renamed});\n");
    }
    if !mapping.splits.is_empty() {
        sql += &format!("UPDATE {table} SET state = saved.split {joined} AND saved.split IS NOT NULL;\n");
    }
    for (index, default) in mapping.defaults.iter().enumerate() {
        let field = mapping.filled(default);
        let place = new.place(field);
        let value = match &default.value {
            DefaultValue::Constant(value) => dialect.constant(place.ty, &encode_value(new.system, &field.ty, value)),
            DefaultValue::Computed(..) => format!("saved.value_{index}"),
        };
        let rows = default.constant().map_or(format!("{joined} AND saved.applies_{index} AND"), |_| "WHERE".into());
        let state = default.state.map(|it| format!(" AND {table}.state = {}", text(mapping.state_name(it))));
        let (column, state) = (name(&place.column), state.unwrap_or_default());
        sql += &format!("UPDATE {table} SET {column} = {value} {rows} {table}.{column} IS NULL{state};\n");
    }
    if mapping.computes() {
        sql += &format!("DROP TABLE {results};\n");
    }
    sql
}

/// The scope of an expression in SQL. The row that is bound at depth 0 is `r0`, and so on.
#[derive(Clone)]
struct Query<'a> {
    tables: &'a [&'a Table<'a>],
    dialect: Dialect,
    bound: Vec<EntityId>,
}

impl Query<'_> {
    /// A checked condition reads a value only where the parts before establish its presence. So the logic of SQL, in
    /// which `false AND NULL` is false, gives the same result.
    fn sql(&self, expr: &Expr) -> Option<String> {
        let chain = |parts: &[Expr], word, empty: &str| {
            let parts = parts.iter().map(|part| self.sql(part)).collect::<Option<Vec<_>>>()?;
            Some(if parts.is_empty() { empty.to_owned() } else { format!("({})", parts.join(word)) })
        };
        Some(match expr {
            Expr::Literal(_) => match self.tables[0].operand(expr)? {
                Operand::Constant(ty, value) => self.dialect.constant(ty, &value),
                _ => return None,
            },
            Expr::Path(path) => self.path(path, Dialect::value)?,
            Expr::Is(path, true) => format!("({} IS NOT NULL)", self.path(path, Dialect::json)?),
            Expr::Is(path, false) => format!("({} IS NULL)", self.path(path, Dialect::json)?),
            Expr::Compare(comparison, a, b) => {
                let symbol = if *comparison == Comparison::Eq { "=" } else { comparison.symbol() };
                format!("({} {symbol} {})", self.sql(a)?, self.sql(b)?)
            }
            Expr::In(root, states) => {
                let entity = self.table(root)?.entity;
                let names: Vec<_> = states.iter().map(|it| entity.state(*it).name.as_str()).collect();
                let is_in = self.at(root, &|row| format!("{row}.state IN ({})", texts(&names)))?;
                format!("({is_in} IS TRUE)")
            }
            Expr::Exists(root, exists) => {
                format!("({} IS {}NULL)", self.at(root, &|_| "1".into())?, if *exists { "NOT " } else { "" })
            }
            Expr::Not(inner) => format!("(NOT {})", self.sql(inner)?),
            Expr::All(parts) => chain(parts, " AND ", "(1 = 1)")?,
            Expr::Any(parts) => chain(parts, " OR ", "(0 = 1)")?,
            Expr::Implies(premise, conclusion) => format!("(NOT {} OR {})", self.sql(premise)?, self.sql(conclusion)?),
            Expr::Quantified { all, entity, body } => {
                let condition = if *all { Expr::Not(body.clone()).into() } else { body.clone() };
                let found = self.over(&Rows { entity: *entity, condition }, &|_| Some("1".into()))?;
                format!("({}EXISTS {found})", if *all { "NOT " } else { "" })
            }
            Expr::Count(rows) => self.over(rows, &|_| Some("count(*)".into()))?,
            Expr::Sum(path, rows) => {
                let sum =
                    self.over(rows, &|it| Some(format!("coalesce(sum({}), 0)", it.path(path, Dialect::value)?)))?;
                // SQLite fails on a sum beyond 64 bits.
                self.dialect.choose(format!("least(greatest({sum}, {}), {})", i64::MIN, i64::MAX), sum)
            }
            Expr::Unique(path, rows) => {
                self.over(rows, &|it| Some(format!("count(*) = count(DISTINCT {})", it.path(path, Dialect::value)?)))?
            }
            Expr::Arithmetic(operation, a, b) => self.arithmetic(*operation, self.sql(a)?, &self.sql(b)?),
            Expr::Convert(_, inner) => self.sql(inner)?,
            Expr::Gone | Expr::Elements(_) => return None,
        })
    }

    fn arithmetic(&self, operation: Arithmetic, a: String, b: &str) -> String {
        let result = self.dialect.arithmetic(operation, a, b);
        // Beyond 64 bits SQLite goes on with floating point. Then this fails instead, as `abs` of the least integer does.
        let is_exact = format!("abs({} - (typeof(n) = 'real'))", -i64::MAX);
        self.dialect.choose(result.clone(), format!("(SELECT n FROM (SELECT {result} AS n) WHERE {is_exact})"))
    }

    fn table(&self, root: &Root) -> Option<&Table<'_>> {
        let entity = match root {
            Root::Bound(depth) => *self.bound.get(*depth)?,
            Root::Other(lookup) => lookup.entity,
            _ => return None,
        };
        self.tables.iter().find(|table| table.id == entity).copied()
    }

    /// Reads something of a row, given its alias. The result is NULL if the row does not exist.
    fn at(&self, root: &Root, read: &dyn Fn(&str) -> String) -> Option<String> {
        let (table, lookup) = match root {
            Root::Bound(depth) => return Some(read(&format!("r{depth}"))),
            Root::Other(lookup) => (self.table(root)?, lookup),
            _ => return None,
        };
        // The key can contain lookups of its own, which hide this alias only inside themselves.
        let (key, column) = (self.path(&lookup.key, Dialect::value)?, name(&column_name(&table.entity.key)));
        Some(format!("(SELECT {} FROM {} AS other WHERE other.{column} = {key})", read("other"), name(&table.name)))
    }

    fn path(&self, path: &Path, render: fn(Dialect, &Place) -> String) -> Option<String> {
        if let Root::Key(_, key) = &path.root {
            return self.sql(key);
        }
        let own = Expr::Path(Path { root: Root::Bound(0), steps: path.steps.clone() });
        let Operand::Place(place) = self.table(&path.root)?.operand(&own)? else { return None };
        let (sql, column) = match place.ty {
            StoredType::Json => (self.dialect.json(&place), name(&place.column)),
            _ => (render(self.dialect, &place), name(&place.column)),
        };
        self.at(&path.root, &|row| sql.replacen(&column, &format!("{row}.{column}"), 1))
    }

    fn over(&self, rows: &Rows, select: &dyn Fn(&Self) -> Option<String>) -> Option<String> {
        let mut inner = self.clone();
        inner.bound.push(rows.entity);
        let (depth, table) = (self.bound.len(), &inner.table(&Root::Bound(self.bound.len()))?.name);
        Some(format!(
            "(SELECT {} FROM {} AS r{depth} WHERE {})",
            select(&inner)?,
            name(table),
            inner.sql(&rows.condition)?
        ))
    }
}
