//! Finds columns that are too coarse for the instants that commands take from the clock.

use crate::table::Table;
use selvedge_spec::export::Unexportable;
use selvedge_spec::ir::{Arithmetic, Expr, SqlType, Time, ValueExpr};
use selvedge_spec::storage::StoredColumn;

/// `now` has whole milliseconds.
const CLOCK_DIGITS: u32 = 3;

/// Fails if a command writes the milliseconds of `now` to a column with fewer digits. It would fail at most instants,
/// and no caller could prevent that.
pub(crate) fn check(table: &Table<'_>) -> Result<(), Unexportable> {
    for command in &table.system.commands {
        let changes = command.outcomes.iter().flat_map(|outcome| outcome.changes(command.entity));
        for set in changes.filter(|change| change.entity == table.id).flat_map(|change| change.sets) {
            if let Some(StoredColumn { name, sql_type, .. }) = too_coarse(&table.columns[set.field.0 + 2], &set.value) {
                let problem = if *sql_type == Some(SqlType::Date) {
                    "has only days: take the day from an input, or compute it with `next`".to_owned()
                } else {
                    format!("has fewer digits after the second: give it at least {CLOCK_DIGITS}")
                };
                return Err(Unexportable {
                    place: table.describe(table.entity.field(set.field)),
                    words: format!(
                        "`{}` computes it from `now`, which has milliseconds, and the column `{name}` {problem}",
                        command.name
                    ),
                });
            }
        }
    }
    Ok(())
}

fn too_coarse<'c>(column: &'c StoredColumn, value: &ValueExpr) -> Option<&'c StoredColumn> {
    match (value, &column.sql_type) {
        (ValueExpr::If(choice), _) => choice.branches().into_iter().find_map(|branch| too_coarse(column, branch)),
        (ValueExpr::Record(_, fields), _) => {
            column.parts.iter().zip(fields).find_map(|(part, field)| too_coarse(part, field))
        }
        (ValueExpr::Number(instant), Some(SqlType::Timestamp(digits) | SqlType::Timestamptz(digits))) => {
            // A division may round the instant.
            let divides = instant.contains(|it| matches!(it, Expr::Arithmetic(Arithmetic::Div | Arithmetic::Rem, ..)));
            let has_now = instant.contains(|it| matches!(it, Expr::Time(Time::Now)));
            (*digits < CLOCK_DIGITS && has_now && !divides).then_some(column)
        }
        (ValueExpr::Number(instant), Some(SqlType::Date)) => {
            let rounds = |it: &Expr| {
                matches!(it, Expr::Arithmetic(Arithmetic::Div | Arithmetic::Rem, ..) | Expr::Time(Time::Next(..)))
            };
            let has_now = instant.contains(|it| matches!(it, Expr::Time(Time::Now)));
            (has_now && !instant.contains(rounds)).then_some(column)
        }
        _ => None,
    }
}
