//! Fields that rows of an earlier version lack: `#[allow(absent_in_old_rows, reason = "...")]`.

use crate::ast::Context;
use crate::ir::{Entity, Facts, FieldId, Presence};

/// The name in the attribute.
pub(in crate::analysis) const ABSENT_IN_OLD_ROWS: &str = "absent_in_old_rows";

/// Lists the optional fields of an entity that have the attribute, and marks it as used.
pub(super) fn lacking_fields(context: &Context, entity: &Entity) -> Vec<FieldId> {
    let declared = context.entities.iter().filter(|decl| decl.name.text == entity.name.text);
    let mut fields = Vec::new();
    for decl in declared.flat_map(|decl| &decl.fields).filter(|decl| decl.optional) {
        for allow in decl.attributes.allows.iter().filter(|allow| allow.code.text == ABSENT_IN_OLD_ROWS) {
            allow.used.set(true);
            fields.extend(entity.fields.iter().position(|field| field.name.text == decl.name.text).map(FieldId));
        }
    }
    fields
}

/// Forgets that these fields are present. The facts that follow from the result then hold for old rows too.
pub(super) fn without_presence(mut facts: Facts, fields: &[FieldId]) -> Facts {
    for field in fields {
        let presence = &mut facts.fields[field.0].presence;
        if *presence == Presence::Present {
            *presence = Presence::Either;
        }
    }
    facts
}
