//! The condition under which the results of two outcomes differ.
//!
//! A field that an outcome does not write keeps its stored value. So if only one of the two sets `count = 0`, they differ
//! wherever `self.count != 0`.
//!
//! The condition is `TRUE` if two results cannot be compared. That can only prevent a proof that they are equal.
//!
//! `old` and `new` are what the two versions do in the same step. Both have the ids of the old declaration, `system`.

use super::{Existence, NormalPayload, NormalResult, RelatedResult, RowResult, WrittenValue};
use crate::diff::logic::{FALSE, TRUE, all, any, compare, constant, differ, not, some_row};
use selvedge_spec::ir::build::choice;
use selvedge_spec::ir::{Comparison, Expr, Field, Path, Root, Slot, Step, System, Target, Type, TypeKind};

/// States that two outcomes differ in the addressed row, in their errors, or in the other rows that they change.
pub(super) fn results_differ(system: &System, old: &NormalResult<'_>, new: &NormalResult<'_>) -> Expr {
    let mut parts = vec![
        rows_differ(system, &Root::Row, &old.addressed, &new.addressed),
        payloads_differ(system, old.error.as_slice(), new.error.as_slice()),
        constant(old.related.len() != new.related.len()),
    ];
    // Both lists are sorted in the same way, so equal changes have equal positions.
    parts.extend(old.related.iter().zip(&new.related).map(|(old, new)| related_changes_differ(system, old, new)));
    any(parts)
}

/// States that two `also` clauses change different rows, or change a row differently.
fn related_changes_differ(system: &System, old: &RelatedResult<'_>, new: &RelatedResult<'_>) -> Expr {
    let entity = old.row.entity;
    if entity != new.row.entity {
        return TRUE;
    }
    match (&old.target, &new.target) {
        // Either the keys differ, or both name the row that the old key names.
        (Target::One(old_lookup), Target::One(new_lookup)) => {
            let [old_key, new_key] =
                [old_lookup, new_lookup].map(|lookup| WrittenValue::Read { path: lookup.key.clone(), optional: false });
            any([
                values_differ(system, system.identity(entity), &old_key, &new_key),
                rows_differ(system, &Root::Other(Box::new(old_lookup.clone())), &old.row, &new.row),
            ])
        }
        // Some row is selected by only one of them, or by both and changed differently.
        (Target::Each { condition: old_selects, .. }, Target::Each { condition: new_selects, .. }) => {
            let quantified_row = Root::Bound(0);
            let changed = all([old_selects.clone(), rows_differ(system, &quantified_row, &old.row, &new.row)]);
            some_row(entity, any([differ(old_selects.clone(), new_selects.clone()), changed]))
        }
        // A key is not compared with a condition.
        (Target::One(_), Target::Each { .. }) | (Target::Each { .. }, Target::One(_)) => TRUE,
    }
}

/// States that two changes of one row leave it different, or emit different events.
fn rows_differ(system: &System, row: &Root, old: &RowResult<'_>, new: &RowResult<'_>) -> Expr {
    if old.existence != new.existence {
        return TRUE;
    }
    let state_differs = match (old.state, new.state) {
        // Only one of them sets the state. That makes no difference if the row has it already.
        (Some(state), None) | (None, Some(state)) => not(Expr::In(row.clone(), [state].into())),
        _ => constant(old.state != new.state),
    };
    let field_differs = old.fields.keys().chain(new.fields.keys()).map(|id| {
        let field = system.entity(old.entity).field(*id);
        let unwritten = match old.existence {
            Existence::Unchanged => WrittenValue::Read {
                path: Path { root: row.clone(), steps: vec![Step::Slot(Slot::Field(*id))] },
                optional: field.optional,
            },
            Existence::Created | Existence::Deleted => WrittenValue::Absent,
        };
        let [old_value, new_value] = [old, new].map(|result| result.fields.get(id).unwrap_or(&unwritten));
        values_differ(system, &field.ty, old_value, new_value)
    });
    any(field_differs.chain([state_differs, payloads_differ(system, &old.events, &new.events)]))
}

/// States that two lists of events, or of errors, differ in their length or at some position.
fn payloads_differ(system: &System, old: &[NormalPayload<'_>], new: &[NormalPayload<'_>]) -> Expr {
    let at_positions = old.iter().zip(new).map(|(old, new)| {
        if old.declared.name.text == new.declared.name.text {
            fields_differ(system, &old.declared.fields, &old.values, &new.values)
        } else {
            TRUE
        }
    });
    any(at_positions.chain([constant(old.len() != new.len())]))
}

/// States that the two values of some field differ.
fn fields_differ(system: &System, fields: &[Field], old: &[WrittenValue], new: &[WrittenValue]) -> Expr {
    let values = old.iter().zip(new);
    any(fields.iter().zip(values).map(|(field, (old, new))| values_differ(system, &field.ty, old, new)))
}

/// States that two values of a type may differ. It is true wherever no condition can compare them.
fn values_differ(system: &System, ty: &Type, old: &WrittenValue, new: &WrittenValue) -> Expr {
    if old == new {
        return FALSE;
    }
    if let (WrittenValue::If(condition, branches), other) | (other, WrittenValue::If(condition, branches)) = (old, new)
    {
        let [then, otherwise] = branches.each_ref().map(|branch| values_differ(system, ty, branch, other));
        return choice(condition.clone(), then, otherwise);
    }

    let content_differs = match system.underlying_kind(ty) {
        Some(TypeKind::Record(fields)) => fields_differ(system, fields, &old.parts(fields), &new.parts(fields)),
        // Conditions cannot compare external types, JSON or collections.
        Some(TypeKind::External(_)) => TRUE,
        _ if matches!(system.underlying_type(ty), Type::Json | Type::List(_) | Type::Set(_)) => TRUE,
        _ => match old.scalar().zip(new.scalar()) {
            Some((old, new)) if old.is_condition() || new.is_condition() => differ(old, new),
            Some((old, new)) => compare(Comparison::Ne, old, new),
            None => TRUE,
        },
    };
    any([differ(old.is_present(), new.is_present()), all([old.is_present(), new.is_present(), content_differs])])
}

impl WrittenValue {
    /// States that the value `is some`.
    fn is_present(&self) -> Expr {
        match self {
            Self::Read { path, optional: true } => Expr::Is(path.clone(), true),
            _ => constant(*self != Self::Absent),
        }
    }

    fn scalar(&self) -> Option<Expr> {
        match self {
            Self::Value(value) => Some(value.clone()),
            Self::Read { path, .. } => Some(Expr::Path(path.clone())),
            Self::Absent | Self::Record(_) | Self::List(..) | Self::Retained(_) | Self::If(..) => None,
        }
    }

    /// The fields of a record that is present.
    fn parts(&self, fields: &[Field]) -> Vec<Self> {
        fields.iter().enumerate().map(|(index, field)| self.part(index, field)).collect()
    }

    fn part(&self, index: usize, field: &Field) -> Self {
        match self {
            Self::Record(parts) => parts[index].clone(),
            // A path cannot go on into a key that is built in place, so the field is taken from its expression. In
            // `PersonId { tenant = input.tenant, name = input.user }`, the field `name` is `input.user`.
            Self::Read { path, .. } if let Some(parts) = path.built_key() => Self::of_key_field(parts[index].as_ref()),
            Self::Read { path: Path { root, steps }, .. } => Self::Read {
                path: Path { root: root.clone(), steps: [steps, &[Step::Field(index)][..]].concat() },
                optional: field.optional,
            },
            // The fields of an absent record are absent. A constant, a number or a list has no fields to take apart.
            Self::Absent | Self::Value(_) | Self::List(..) | Self::Retained(_) | Self::If(..) => self.clone(),
        }
    }

    /// The value of a field of a built key, from its expression. `None` is an absent field.
    fn of_key_field(field: Option<&Expr>) -> Self {
        match field {
            None => Self::Absent,
            Some(Expr::Path(path)) => Self::Read { path: path.clone(), optional: false },
            Some(Expr::Record(_, fields)) => {
                Self::Record(fields.iter().map(|field| Self::of_key_field(field.as_ref())).collect())
            }
            Some(value) => Self::Value(value.clone()),
        }
    }
}
