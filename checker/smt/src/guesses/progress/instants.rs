//! Upper limits for the instants that a row stores.

use crate::guesses::terms::{compare, fields_of, int, millis};
use selvedge_spec::ir::build::any;
use selvedge_spec::ir::{Comparison, EntityId, Expr, Root, System, Type};

/// Returns a condition for each `Timestamp` of the row that is the first variable: it is absent, or no later than `latest`.
pub fn instants_until(system: &System, entity: EntityId, latest: i64) -> Vec<Expr> {
    let fields = fields_of(system, entity, &Root::Bound(0));
    let mut conditions = Vec::new();
    for (instant, _) in fields.iter().filter(|(_, field)| *system.underlying_type(&field.ty) == Type::Timestamp) {
        // A record comes before its fields, so no case reads an absent one.
        let optional = fields.iter().filter(|(path, field)| field.optional && instant.steps.starts_with(&path.steps));
        let is_absent = optional.map(|(path, _)| Expr::Is(path.clone(), false));
        let is_in_time = compare(Comparison::Le, &millis(Expr::Path(instant.clone())), &int(latest));
        conditions.push(any(is_absent.chain([is_in_time])));
    }
    conditions
}
