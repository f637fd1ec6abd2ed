//! The condition under which the results of two outcomes differ.
//!
//! A field that an outcome does not write keeps its stored value. So if only one of the two sets `count = 0`, they differ
//! wherever `self.count != 0`.
//!
//! The condition is `TRUE` if two results cannot be compared. That can only prevent a proof that they are equal.

use super::{Existence, NormalPayload, NormalResult, RowResult, WrittenValue};
use crate::diff::logic::{FALSE, TRUE, all, any, compare, constant, differ, not, some_row};
use selvedge_spec::ir::{Comparison, Expr, Field, Path, Root, Slot, Step, System, Target, Type, TypeKind};

impl NormalResult<'_> {
    pub(super) fn differs(&self, other: &Self, old: &System) -> Expr {
        let mut parts = vec![
            self.addressed.differs(&other.addressed, &Root::Row, old),
            messages_differ(&self.error, &other.error, old),
            constant(self.others.len() != other.others.len()),
        ];
        for ((first, before), (second, after)) in self.others.iter().zip(&other.others) {
            parts.push(match (first, second) {
                _ if before.entity != after.entity => TRUE,
                (Target::One(first), Target::One(second)) => {
                    let keys =
                        [first, second].map(|lookup| WrittenValue::Read { path: lookup.key.clone(), optional: false });
                    let row = Root::Other(Box::new(first.clone()));
                    any([keys[0].differs(&keys[1], old.identity(before.entity), old), before.differs(after, &row, old)])
                }
                (Target::Each { condition: first, .. }, Target::Each { condition: second, .. }) => {
                    let changed = all([first.clone(), before.differs(after, &Root::Bound(0), old)]);
                    some_row(before.entity, any([differ(first.clone(), second.clone()), changed]))
                }
                _ => TRUE,
            });
        }
        any(parts)
    }
}

impl RowResult<'_> {
    /// States that two changes of one row leave it different, or emit different events.
    fn differs(&self, other: &Self, row: &Root, old: &System) -> Expr {
        if self.existence != other.existence {
            return TRUE;
        }
        let state = match (self.state, other.state) {
            (Some(state), None) | (None, Some(state)) => not(Expr::In(row.clone(), [state].into())),
            (one, other) => constant(one != other),
        };
        let fields = self.fields.keys().chain(other.fields.keys()).map(|id| {
            let field = old.entity(self.entity).field(*id);
            let unwritten = match self.existence {
                Existence::Unchanged => WrittenValue::Read {
                    path: Path { root: row.clone(), steps: vec![Step::Slot(Slot::Field(*id))] },
                    optional: field.optional,
                },
                Existence::Created | Existence::Deleted => WrittenValue::Absent,
            };
            let [one, other] = [self, other].map(|result| result.fields.get(id).unwrap_or(&unwritten));
            one.differs(other, &field.ty, old)
        });
        any(fields.chain([state, messages_differ(&self.events, &other.events, old)]))
    }
}

fn messages_differ(before: &[NormalPayload<'_>], after: &[NormalPayload<'_>], old: &System) -> Expr {
    let of_pairs = before.iter().zip(after).map(|(was, is)| {
        if was.declared.name.text == is.declared.name.text {
            fields_differ(&was.declared.fields, &was.values, &is.values, old)
        } else {
            TRUE
        }
    });
    any(of_pairs.chain([constant(before.len() != after.len())]))
}

fn fields_differ(fields: &[Field], before: &[WrittenValue], after: &[WrittenValue], old: &System) -> Expr {
    let values = before.iter().zip(after);
    any(fields.iter().zip(values).map(|(field, (was, is))| was.differs(is, &field.ty, old)))
}

impl WrittenValue {
    /// States that two values of a type may differ. It is true wherever no condition can compare them.
    fn differs(&self, other: &Self, ty: &Type, old: &System) -> Expr {
        if self == other {
            return FALSE;
        }
        let values = match (old.underlying_kind(ty), old.underlying_type(ty)) {
            (Some(TypeKind::Record(fields)), _) => {
                fields_differ(fields, &self.parts(fields), &other.parts(fields), old)
            }
            // Conditions cannot compare these.
            (Some(TypeKind::External(_)), _) | (_, Type::Json | Type::List(_) | Type::Set(_)) => TRUE,
            _ => match self.scalar().zip(other.scalar()) {
                Some((one, other)) if one.is_condition() || other.is_condition() => differ(one, other),
                Some((one, other)) => compare(Comparison::Ne, one, other),
                None => TRUE,
            },
        };
        any([differ(self.is_present(), other.is_present()), all([self.is_present(), other.is_present(), values])])
    }

    fn is_present(&self) -> Expr {
        match self {
            Self::Read { path, optional: true } => Expr::Is(path.clone(), true),
            other => constant(*other != Self::Absent),
        }
    }

    fn scalar(&self) -> Option<Expr> {
        match self {
            Self::Value(value) => Some(value.clone()),
            Self::Read { path, .. } => Some(Expr::Path(path.clone())),
            Self::Absent | Self::Record(_) | Self::List(..) => None,
        }
    }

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

    /// The fields of a record that is present.
    fn parts(&self, fields: &[Field]) -> Vec<Self> {
        fields.iter().enumerate().map(|(index, field)| self.part(index, field)).collect()
    }

    fn part(&self, index: usize, field: &Field) -> Self {
        match self {
            Self::Record(parts) => parts[index].clone(),
            Self::Read { path, .. } if let Some(parts) = path.built_key() => Self::of_key_field(parts[index].as_ref()),
            Self::Read { path: Path { root, steps }, .. } => Self::Read {
                path: Path { root: root.clone(), steps: [steps, &[Step::Field(index)][..]].concat() },
                optional: field.optional,
            },
            Self::Absent | Self::Value(_) | Self::List(..) => self.clone(),
        }
    }
}
