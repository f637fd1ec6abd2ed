//! The new fields that a migration fills with defaults.
//!
//! The *step* of the migration converts the stored rows. The mixed system, in which both versions run at once, leaves
//! the step out. So it suits only a step that fills new fields and does nothing else.

use crate::migrate::samples::literal;
use crate::migrate::union::Union;
use selvedge_spec::ir::ValueExpr;
use selvedge_spec::ir::{Assignment, Effect, EntityId, FieldId, SpanId};
use selvedge_spec::values::nth;
use selvedge_sql_schema::RowConversion;
use std::collections::BTreeSet;

/// Returns true if an old row is a new one as it is, once its new fields are filled. That includes a row that old code
/// has just created, which must be in the new initial state.
///
/// The step changes only states, and fields that have a default. So it suffices that every state stays, and that no
/// field with old data has a default. The row then has the new form unless it lacks a required field.
pub(super) fn keeps_rows(union: &Union<'_>, conversion: &RowConversion) -> bool {
    let filled = filled_fields(conversion);
    let new = union.new.entity(conversion.new);
    // The source of a field is the old field whose data it keeps.
    let is_kept = |field: FieldId| conversion.sources[field.0].is_some();
    let is_satisfied = |field: FieldId| new.field(field).optional || is_kept(field) || filled.contains(&field);

    let old_initial = union.old.entity(conversion.old).initial[0];
    let has_initial_state = conversion.states[old_initial.0] == Some(new.initial[0]);
    let fills_only_new_fields = !filled.iter().copied().any(is_kept);
    let has_every_required_field = (0..conversion.sources.len()).map(FieldId).all(is_satisfied);
    has_initial_state && union.keeps_states(conversion) && fills_only_new_fields && has_every_required_field
}

/// Lists the new fields that the step fills.
pub(super) fn filled_fields(conversion: &RowConversion) -> BTreeSet<FieldId> {
    conversion.defaults.iter().map(|default| default.field).collect()
}

/// Gives a row that an old command creates a value in each required new field. No proof reads it, so any will do.
pub(super) fn add_placeholders(union: &Union<'_>, entity: EntityId, effect: &Effect, sets: &mut Vec<Assignment>) {
    if !effect.creates() {
        return;
    }

    for conversion in union.conversions.iter().filter(|it| it.new == entity) {
        for field in filled_fields(conversion) {
            let declared = union.new.entity(entity).field(field);
            if !declared.optional {
                let value =
                    ValueExpr::constant(Some(literal(union.new, &declared.ty, &nth(union.new, &declared.ty, 0))));
                sets.push(Assignment { field, value, at: SpanId::default() });
            }
        }
    }
}
