//! Arrays and enums with data. A column holds one as JSON, and no query looks inside it.

use selvedge_spec::export::Unexportable;
use selvedge_spec::ir::Target;
use selvedge_spec::ir::{Expr, Name, Outcome, Root, Step, System, ValueExpr};

/// Refuses a system in which the database may have to select rows by a part of such a value.
pub(crate) fn check(system: &System) -> Result<(), Unexportable> {
    let mut fields = system.entities.iter().flat_map(|entity| &entity.fields);
    match (fields.find_map(|field| system.composite_within(&field.ty)), first_query_of_part(system)) {
        (Some(composite), Some(query)) => Err(Unexportable {
            place: query.to_string(),
            words: format!(
                "this selects rows by a part of a field, and SQL reads no part of a `{composite}`: keep that part in a field of its own"
            ),
        }),
        _ => Ok(()),
    }
}

/// Finds a view, a timer or a command over several rows that reads a part of a stored field.
fn first_query_of_part(system: &System) -> Option<&Name> {
    let view = system.views.iter().find(|view| view.filter.iter().any(|filter| reads_part(filter, &|_| true)));
    let of_other_row = |root: &Root| *root != Root::Row;
    let command = system.commands.iter().find(|command| {
        let mut guards = command.outcomes.iter().filter_map(|outcome| outcome.guard.as_ref());
        let mut values = command.outcomes.iter().flat_map(Outcome::sources);
        let mut selections =
            command.outcomes.iter().flat_map(|outcome| &outcome.also).filter_map(|also| {
                if let Target::Each { condition, .. } = &also.target { Some(condition) } else { None }
            });
        let not_due = command.due.iter().filter_map(|_| command.outcomes[0].guard.as_ref());
        not_due.into_iter().any(|guard| reads_part(guard, &|_| true))
            || guards.any(|guard| reads_part(guard, &of_other_row))
            || selections.any(|condition| reads_part(condition, &of_other_row))
            || values.any(|value| computes_with_part(value, &of_other_row))
    });
    view.map(|view| &view.name).or(command.map(|command| &command.name))
}

fn reads_part(expr: &Expr, counts: &dyn Fn(&Root) -> bool) -> bool {
    let mut reads = false;
    expr.visit_paths(&mut |path| {
        reads |= path.root != Root::Input && counts(&path.root) && matches!(path.steps.last(), Some(Step::Field(_)));
    });
    reads
}

fn computes_with_part(value: &ValueExpr, counts: &dyn Fn(&Root) -> bool) -> bool {
    matches!(value, ValueExpr::Number(number) if reads_part(number, counts))
        || value.parts().into_iter().any(|part| computes_with_part(part, counts))
}
