//! The rows that a command reads or changes in addition to the one that its key names.

#![deny(clippy::wildcard_enum_match_arm)]

use crate::expand::scope::{Scope, list_names};
use selvedge_spec::ir::{Command, Expr, Outcome, Root, Target, ValueExpr};
use std::collections::BTreeSet;

/// Indices of entities. The macro compiles faster if its sets share one element type.
type Entities = BTreeSet<usize>;

/// True if the command reads or changes other rows. Only the store can execute it then, because a typed row cannot
/// reach them.
pub(crate) fn is_multi_row(command: &Command) -> bool {
    command.outcomes.iter().any(Outcome::relates_rows)
}

/// Describes the other rows for compile errors: "reads rows of `Version`".
pub(super) fn describe_touched_rows(command: &Command, scope: &Scope<'_>) -> String {
    let read = read_entities(command);
    let changed = changed_entities(command);
    let names = |ids: &Entities| list_names(ids.iter().map(|id| scope.system.entities[*id].name.as_str()));
    match (read.is_empty(), changed.is_empty()) {
        (_, true) => format!("reads rows of {}", names(&read)),
        (true, false) => format!("changes rows of {}", names(&changed)),
        (false, false) if read == changed => format!("reads and changes rows of {}", names(&read)),
        (false, false) => format!("reads rows of {} and changes rows of {}", names(&read), names(&changed)),
    }
}

fn changed_entities(command: &Command) -> Entities {
    command.outcomes.iter().flat_map(|outcome| &outcome.also).map(|also| also.entity().0).collect()
}

/// The entities whose rows the command reads. A value that is a field of another row needs no look: a condition has
/// tested that the row exists.
fn read_entities(command: &Command) -> Entities {
    let mut read = BTreeSet::new();
    for outcome in &command.outcomes {
        let filters = outcome.also.iter().filter_map(|also| match &also.target {
            Target::Each { condition, .. } => Some(condition),
            Target::One(_) => None,
        });
        let numbers = outcome.sources().flat_map(numbers);
        outcome.guard.iter().chain(filters).chain(numbers).for_each(|part| add_entities(part, &mut read));
    }
    read
}

/// The computed numbers in a value.
fn numbers(value: &ValueExpr) -> Vec<&Expr> {
    match value {
        ValueExpr::Number(number) => vec![number],
        ValueExpr::Retained(_) | ValueExpr::Record(..) | ValueExpr::List(..) | ValueExpr::If(_) => {
            value.parts().into_iter().flat_map(numbers).collect()
        }
        ValueExpr::Literal(_) | ValueExpr::Path(_) | ValueExpr::Absent => Vec::new(),
    }
}

fn add_entities(condition: &Expr, read: &mut Entities) {
    condition.visit(&mut |part| match part {
        Expr::Quantified { entity, .. } => drop(read.insert(entity.0)),
        Expr::Count(rows) | Expr::Sum(_, rows) | Expr::Unique(_, rows) => drop(read.insert(rows.entity.0)),
        Expr::In(root, _) | Expr::Exists(root, _) => add_looked_up(root, read),
        Expr::Literal(_)
        | Expr::Path(_)
        | Expr::Compare(..)
        | Expr::Is(..)
        | Expr::Position(_)
        | Expr::Gone
        | Expr::Not(_)
        | Expr::All(_)
        | Expr::Any(_)
        | Expr::Implies(..)
        | Expr::Arithmetic(..)
        | Expr::Convert(..)
        | Expr::Elements(_)
        | Expr::Time(_)
        | Expr::Record(..) => {}
    });
}

fn add_looked_up(root: &Root, read: &mut Entities) {
    if let Root::Other(lookup) = root {
        read.insert(lookup.entity.0);
        add_looked_up(&lookup.key.root, read);
    }
}
