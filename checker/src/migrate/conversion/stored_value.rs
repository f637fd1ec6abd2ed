//! Decides whether the conversion of a row keeps the value of a field, or gives it a default.
//!
//! A *backfill* converts rows while the old code runs, so it can meet a row several times.

use super::ConversionPass;
use selvedge_spec::ir::{FieldId, System};
use selvedge_sql_schema::{FieldDefault, RowConversion};

/// The effect of the conversion on the value that a field already has.
pub(super) enum StoredValue {
    /// It stays, because no default applies, or because the field is never absent.
    AlwaysKept,
    /// It stays if there is one. The defaults apply where the field is absent.
    KeptIfPresent,
    /// The field has no value yet, or is recomputed. It gets a default, or else is absent.
    Overwritten,
}

impl StoredValue {
    /// Decides the fate of a field's value in the rows of one state. `defaults` are those that can apply in that state.
    ///
    /// | field | without such defaults | with such defaults |
    /// |---|---|---|
    /// | kept from the old version, and required there | `AlwaysKept` | `AlwaysKept` |
    /// | kept from the old version, and optional there | `AlwaysKept` | `KeptIfPresent` |
    /// | new, and [perhaps filled already](may_be_backfilled) | `AlwaysKept` | `KeptIfPresent` |
    /// | any other new field | `Overwritten` | `Overwritten` |
    pub(super) fn of(
        old: &System,
        conversion: &RowConversion,
        field: FieldId,
        defaults: &[&FieldDefault],
        pass: ConversionPass,
    ) -> Self {
        let filled_where_absent = if defaults.is_empty() { Self::AlwaysKept } else { Self::KeptIfPresent };
        let old_field = conversion.sources[field.0].map(|id| old.entity(conversion.old).field(id));
        match old_field {
            Some(old_field) if old_field.optional => filled_where_absent,
            Some(_) => Self::AlwaysKept,
            None if may_be_backfilled(conversion, field, pass) => filled_where_absent,
            None => Self::Overwritten,
        }
    }
}

/// Returns true if a new field may already have a value that the conversion must keep. That needs a backfill, and a
/// field that is not recomputed each time.
fn may_be_backfilled(conversion: &RowConversion, field: FieldId, pass: ConversionPass) -> bool {
    if !conversion.is_backfilled || conversion.recomputed.contains(&field) {
        return false;
    }

    // The defaults of all states count, because the row may have been in another state when it was filled.
    let backfill_may_have_filled = conversion.defaults.iter().any(|default| default.field == field);
    let new_code_may_have_written = pass == ConversionPass::Repeated;
    backfill_may_have_filled || new_code_may_have_written
}
