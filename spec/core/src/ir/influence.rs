//! The fields of a row on which its further life can depend.
//!
//! Take `tick: Busy when self.left > 0 => set { left = self.left - self.step, ticks = self.ticks + 1 }`. The guard reads
//! `left`, which is computed from `step`. So both have an influence, and `ticks` has none.

use super::{EntityId, Expr, FieldId, Root, Slot, System, ValueExpr};
use std::collections::BTreeSet;

/// Lists the fields that the guards of an entity or some conditions on one of its rows read, and those from which these
/// fields are computed. The conditions read the row as their first variable.
#[must_use]
pub fn influencing_fields(system: &System, entity: EntityId, conditions: &[&Expr]) -> BTreeSet<FieldId> {
    let mut fields = BTreeSet::new();
    for condition in conditions {
        add_fields(condition, &Root::Bound(0), &mut fields);
    }

    let outcomes: Vec<_> = system.commands_on(entity).flat_map(|(_, command)| &command.outcomes).collect();
    for guard in outcomes.iter().filter_map(|outcome| outcome.guard.as_ref()) {
        add_fields(guard, &Root::Row, &mut fields);
    }

    let mut known = 0;
    while known < fields.len() {
        known = fields.len();
        for set in outcomes.iter().flat_map(|outcome| &outcome.sets) {
            if fields.contains(&set.field) {
                operands(&set.value).iter().for_each(|operand| add_fields(operand, &Root::Row, &mut fields));
            }
        }
    }
    fields
}

/// Collects the fields of one row that an expression reads.
pub fn add_fields(expr: &Expr, row: &Root, fields: &mut BTreeSet<FieldId>) {
    for read in expr.reads() {
        if let Some((root, Slot::Field(field))) = read.slot()
            && root == row
        {
            fields.insert(field);
        }
    }
}

/// Lists the expressions from which a value is made.
#[must_use]
pub fn operands(value: &ValueExpr) -> Vec<Expr> {
    match value {
        ValueExpr::Path(path) => vec![Expr::Path(path.clone())],
        ValueExpr::Number(number) => vec![(**number).clone()],
        other => other.parts().into_iter().flat_map(operands).collect(),
    }
}
