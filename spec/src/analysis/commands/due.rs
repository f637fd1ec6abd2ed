//! Timers: `due instant when condition`.

use crate::analysis::conditions::{LocalScope, Narrowing, Unit};
use crate::analysis::wire_names::WireStyles;
use crate::ast::{CommandDecl, DueDecl, KeyDecl};
use crate::code::Code;
use crate::diagnostics::Diagnostic;
use crate::ir::build::{any, compare, not};
use crate::ir::{Comparison, Due, Effect, Expr, Name, Outcome, Role, Root, Time};

/// Resolves the timer of a command. Returns `None` after reporting an error.
pub(super) fn due(command: &CommandDecl, decl: &DueDecl, local: &LocalScope<'_>) -> Option<Due> {
    let refuse = |at, message: String, help: &str| {
        local.scope.report(Diagnostic::new(Code::BadTimer, at, message).help(help));
        None
    };
    if let Some(input) =
        command.inputs.iter().find(|input| !matches!(&command.key, KeyDecl::Input(key) if key.text == input.name.text))
    {
        let message = format!("a timer sends `{}`, so nobody gives it `{}`", command.written, input.name);
        return refuse(input.name.at, message, "keep the value in a field of the row");
    }
    let mut local = local.clone();
    local.known = Narrowing::present();
    let condition = decl.condition.as_ref().map_or(Some(Expr::ALWAYS), |decl| local.condition(decl));
    local.known.learn(condition.as_ref(), true);
    local.is_deadline = true;
    let instant = local.number(&local.only_case(&decl.instant)?)?;
    local.agree(decl.instant.location(), instant.unit, Unit::Instant)?;
    let due = Due { instant: instant.expr, condition: condition?, at: decl.at };
    match beyond_the_row(&due.instant).or_else(|| beyond_the_row(&due.condition)) {
        Some((what, help)) => refuse(decl.at, format!("a timer is computed from its row, and this reads {what}"), help),
        None => Some(due),
    }
}

/// Describes what an expression reads other than single values of `self`, with a remedy. A store could not find such
/// a timer in an index.
fn beyond_the_row(expr: &Expr) -> Option<(&'static str, &'static str)> {
    if expr.reads_clock() {
        Some(("`now`", "store the deadline when it is known, as in `set { expires = now + 1h }`"))
    } else if expr.relates_rows() {
        Some(("other rows", "copy the deadline into the row, or test the other rows in a guard"))
    } else if expr.reads_elements() {
        Some(("a list", "keep the result in a field of its own"))
    } else {
        expr.reads_input().then_some(("`input`", "read the key from `self`"))
    }
}

/// The outcome that answers before the declared ones, unless the command is due.
pub(super) fn not_due(due: &Due, styles: &WireStyles) -> Outcome {
    let mut reasons = vec![Expr::Exists(Root::Row, false)];
    if due.condition != Expr::ALWAYS {
        reasons.push(not(due.condition.clone()));
    }
    reasons.push(compare(Comparison::Lt, Expr::Time(Time::Now), due.instant.clone()));
    Outcome {
        name: Name { text: "not_due".to_owned(), at: due.at },
        docs: String::new(),
        wire: styles.outcomes.spell("not_due"),
        role: Role::NotDue,
        written_sources: None,
        guard: Some(any(reasons)),
        guard_at: due.at,
        effect: Effect::Keep,
        sets: Vec::new(),
        clears: Vec::new(),
        also: Vec::new(),
        emits: Vec::new(),
    }
}
