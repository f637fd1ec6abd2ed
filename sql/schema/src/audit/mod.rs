//! The audit: a query that lists the stored rows that break a type, a fact or a rule.
//!
//! It runs on tables without constraints, so no stored value may make it fail. A value of the wrong type counts as
//! `NULL` in facts and rules, which can hide a broken rule; but then the value itself is listed.

mod rules;
mod types;

use crate::control_characters::escaped;
use crate::dialect::{Dialect, name, sqlite_failure, text};
use crate::query::{Row, Translator};
use crate::searched::canonical_record;
use crate::table::{Table, tables};
use selvedge_spec::export::Unexportable;
use selvedge_spec::ir::{RuleBody, RuleKind, Slot, System};
use selvedge_spec::print::Printer;
use selvedge_spec::storage::StoredType;

/// `SQLite` refuses a `UNION ALL` of more than 500 queries.
const MAX_PARTS: usize = 400;

/// A script about stored rows, with the requirements that it cannot check.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Script {
    /// The SQL.
    pub sql: String,
    /// Each type or rule that SQL cannot express, with the reason.
    pub unchecked: Vec<String>,
}

/// The query that lists each illegal row as `entity`, `key` and `problem`. It also lists each requirement that it cannot
/// check, so an empty result means that all rows are legal.
///
/// # Errors
/// If the name of a table or a column cannot be used in SQL.
pub fn audit(system: &System, dialect: Dialect) -> Result<Script, Unexportable> {
    let Checks { mut queries, unchecked } = Checks::new(system, &tables(system)?, dialect);
    queries.extend(unchecked.iter().map(|it| select("NULL", "NULL", &text(&format!("not checked: {it}")))));
    let mut sql = format!(
        "-- The illegal rows of {}, written by `selvedge export audit`. An empty result means that all are legal.\n",
        system.name
    );
    for rule in system.rules.iter().filter(|rule| matches!(rule.kind, RuleKind::Always | RuleKind::Never)) {
        if !matches!(rule.body, RuleBody::World(_)) {
            sql += &format!("-- The rule `{}` is about steps, so no stored row can break it.\n", rule.name);
        } else if !rule.within.is_empty() {
            sql += &format!("-- The rule `{}` is left out: `within` restricts it to a bound.\n", rule.name);
        }
    }
    Ok(Script { sql: escaped(&format!("{sql}{};\n", union(&queries)), dialect), unchecked })
}

/// The queries for all requirements of a system.
#[derive(Default)]
pub(crate) struct Checks {
    pub(crate) queries: Vec<String>,
    pub(crate) unchecked: Vec<String>,
}

impl Checks {
    pub(crate) fn new(system: &System, tables: &[Table<'_>], dialect: Dialect) -> Self {
        let mut checks = Self::default();
        for table in tables {
            checks.add_table(&Translator::new(system, tables, dialect), table);
        }
        for rule in system.rules.iter().filter(|rule| rule.within.is_empty()) {
            let (RuleKind::Always | RuleKind::Never, RuleBody::World(condition)) = (rule.kind, &rule.body) else {
                continue;
            };
            let problem = text(&format!("breaks the rule `{}`", rule.name));
            let translator = Translator::new(system, tables, dialect);
            match translator.witnesses(condition, rule.kind == RuleKind::Never, &problem) {
                Ok(queries) => checks.queries.extend(translator.complete(queries)),
                Err(reason) => checks.unchecked.push(format!("the rule `{}`, because {reason}", rule.name)),
            }
        }
        checks
    }

    fn add_table(&mut self, translator: &Translator<'_>, table: &Table<'_>) {
        let dialect = translator.dialect;
        let printer = Printer::new(table.system).on(table.id);
        let row = translator.row(table);
        let mut list = |problem: String, among: Option<&str>, legal: &str| {
            let among = among.map(|condition| format!("{condition} AND ")).unwrap_or_default();
            self.queries.push(format!("{}\n    WHERE {among}({legal}) IS NOT TRUE", select_rows(&row, &problem)));
        };
        let state = row.value(Slot::State);
        let states: Vec<&str> = table.states().collect();
        let problem = format!("'has no declared state: ' || {}", state.excerpt());
        list(problem, None, &state.is_one_of(dialect, &states));
        for (slot, field) in table.slots() {
            let value = row.value(slot);
            let problem = text(&format!("breaks the type `{}`: ", printer.field(field)));
            match translator.has_type(&value, field, &mut Vec::new()) {
                Ok(legal) => list(format!("{problem} || {}", value.excerpt()), None, &legal),
                Err(reason) => {
                    self.unchecked.push(format!("the type of `{}`, because {reason}", table.describe(field)));
                }
            }
        }
        for (declared, facts) in states.iter().zip(&table.entity.facts) {
            let among = state.is_one_of(dialect, &[declared]);
            let words = facts.as_ref().map_or("no row reaches it".to_owned(), |facts| printer.facts(facts));
            let legal = facts.as_ref().map_or(vec!["0 = 1".to_owned()], |facts| {
                let fields = table.slots().skip(1).zip(&facts.fields);
                fields.filter_map(|((slot, field), fact)| translator.has_fact(&row.value(slot), field, fact)).collect()
            });
            if !legal.is_empty() {
                list(text(&format!("breaks the facts of `{declared}` ({words})")), Some(&among), &legal.join(" AND "));
            }
        }
        for (slot, field) in table.searched_texts(dialect) {
            let value = row.value(slot);
            let canonical = canonical_record(table.system, &field.ty, &value.json(dialect));
            let problem = text(&format!("spells `{}` so that no command finds it; write ", field.name));
            let is_typed = translator.has_type(&value, field, &mut Vec::new()).ok().map(|it| format!("({it})"));
            let legal = format!("{0} IS NULL OR {0} = {canonical}", value.presence());
            list(format!("{problem} || {canonical}"), is_typed.as_deref(), &legal);
        }
        let mut doubt = |words: &str, condition: String| {
            let select = select(&text(table.entity.name.as_str()), "NULL", &text(words));
            self.queries.push(format!("{select}\n    WHERE {condition}"));
        };
        if dialect == Dialect::Postgres {
            let words = "has rows that row-level security can hide: use a role with BYPASSRLS";
            doubt(words, format!("row_security_active({})", text(&name(&table.name))));
        }
        // Only a table that Selvedge did not create can have other collations, or lack a primary key.
        if table.is_mapped() {
            for column in table.compared_texts() {
                let words = format!("has a collation in `{}` that takes different texts for equal", column.name);
                doubt(&words, table.is_inexact(&column, dialect));
            }
            let key = table.columns[0].leaves().iter().map(|column| {
                let stored = format!("{}.{}", row.alias, name(&column.name));
                // `SQLite` can hold one instant with different numbers of zeros.
                let has_spellings = dialect == Dialect::Sqlite && column.ty == StoredType::Timestamp;
                if has_spellings { dialect.decoded(column, &stored) } else { stored }
            });
            let key = key.collect::<Vec<_>>().join(", ");
            let select = select_rows(&row, "'has the key of another row'");
            self.queries.push(format!("{select}\n    GROUP BY {key} HAVING count(*) > 1"));
        }
    }
}

/// The start of a query that lists rows with a problem.
fn select_rows(row: &Row<'_>, problem: &str) -> String {
    format!("{}\n    FROM {}", select(&text(row.table.entity.name.as_str()), &row.key(), problem), row.source())
}

pub(crate) fn select(entity: &str, key: &str, problem: &str) -> String {
    format!("SELECT CAST({entity} AS text) AS entity, CAST({key} AS text) AS key, {problem} AS problem")
}

/// One statement, so that all queries read the rows of one instant.
pub(crate) fn union(queries: &[String]) -> String {
    match queries.len() {
        0 => format!("{} WHERE 0 = 1", select("NULL", "NULL", "''")),
        1..=MAX_PARTS => queries.join("\nUNION ALL\n"),
        _ => {
            let parts = queries.chunks(MAX_PARTS).map(|part| format!("SELECT * FROM (\n{}\n) AS part", union(part)));
            union(&parts.collect::<Vec<_>>())
        }
    }
}

/// The statement that fails with a headline and the rows of the table `selvedge_problems`, if that has any.
pub(crate) fn refusal(headline: &str, dialect: Dialect) -> String {
    let join = dialect.choose("string_agg", "group_concat");
    let start = dialect.choose("chr(10) || '  '", "char(10) || '  '");
    let message = format!("'{headline}:' || {start} || {join}(problem, {start})");
    let query = format!("SELECT {message} AS message FROM selvedge_problems");
    dialect.choose(
        format!(
            "DO $$ DECLARE refusal text := ({query}); BEGIN\n    \
             IF refusal IS NOT NULL THEN RAISE '%', refusal USING ERRCODE = 'check_violation'; END IF;\nEND $$;\n"
        ),
        format!("SELECT {} FROM ({query}) WHERE message IS NOT NULL;\n", sqlite_failure("message")),
    )
}
