//! The tests with which the first step establishes what the verdict assumes of the stored data.

use crate::audit::{refusal, union};
use crate::dialect::{Dialect, text};
use crate::query::{CLOCK, Translated, Translator};
use crate::table::{Table, tables};
use selvedge_spec::export::Unexportable;
use selvedge_spec::ir::{Expr, System};

/// The number of rows that a failing test shows.
const MOST_ROWS: usize = 20;

/// A condition that a proof assumes of the stored rows.
#[doc(hidden)]
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Premise {
    /// The name of the condition in messages, such as "the rule `few`".
    pub words: String,
    /// The condition.
    pub condition: Expr,
}

impl Premise {
    /// Returns the reason why SQL cannot test the condition on the rows of a system, if there is one.
    #[must_use]
    pub fn obstacle(&self, system: &System, dialect: Dialect) -> Option<&'static str> {
        match tables(system) {
            Ok(tables) => self.witnesses(&Translator::new(system, &tables, dialect).with_clock()).err(),
            Err(_) => Some("the declaration has no schema"),
        }
    }

    /// The queries for the rows that break the condition.
    fn witnesses(&self, translator: &Translator<'_>) -> Translated<Vec<String>> {
        translator.witnesses(&self.condition, false, &text(&format!("breaks {}", self.words)))
    }
}

/// The queries for the rows that break some premises. A count or a sum that several of them have is computed once.
pub(super) fn queries(
    premises: &[Premise],
    system: &System,
    tables: &[Table<'_>],
    dialect: Dialect,
) -> Result<Vec<String>, Unexportable> {
    let translator = Translator::new(system, tables, dialect).with_clock();
    let mut all = Vec::new();
    for premise in premises {
        all.extend(premise.witnesses(&translator).map_err(|reason| Unexportable {
            place: premise.words.clone(),
            words: format!("a step cannot test it, because {reason}"),
        })?);
    }
    Ok(translator.complete(all))
}

/// The queries of the steps, each for the data that makes one fail. All but the last belong to the first step.
pub(super) struct DataTests {
    /// These run while old commands go on. That is sound because old commands keep the premises true, and emit no such
    /// message.
    pub(super) before_lock: Vec<String>,
    /// These run when no command does, before the conversion.
    pub(super) under_lock: Vec<String>,
    /// These run on the converted rows of an offline step.
    pub(super) after_conversion: Vec<String>,
    /// These find the messages that make `undo.sql` fail.
    pub(super) new_messages: Vec<String>,
}

/// The statements that make the first step fail if a query finds a row.
pub(super) fn test(queries: &[String], dialect: Dialect) -> String {
    fail_if_any(queries, "nothing was migrated, because the stored data is not as the verdict assumes", dialect)
}

/// The statements that fail with a headline if a query finds a row. All queries read the rows of one instant.
pub(super) fn fail_if_any(queries: &[String], headline: &str, dialect: Dialect) -> String {
    if queries.is_empty() {
        return String::new();
    }

    let now = dialect.choose(
        "floor(extract(epoch FROM clock_timestamp()) * 1000)",
        "CAST((julianday('now') - 2440587.5) * 86400000 + 0.5 AS integer)",
    );
    format!(
        "{}INSERT INTO selvedge_problems WITH {CLOCK} (now) AS (SELECT {now})
SELECT coalesce(entity || ' ' || key, entity, 'the database') || ' ' || problem FROM (
{}
) AS broken LIMIT {MOST_ROWS};
{}
",
        dialect.choose("SET LOCAL jit = off;\n", ""),
        union(queries),
        refusal(headline, dialect),
    )
}
