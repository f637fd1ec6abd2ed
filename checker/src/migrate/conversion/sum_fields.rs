//! Replaces the counts and sums in a conversion by extra fields, because induction cannot express a sum inside
//! `also each`.
//!
//! ```text
//! set total = sum(...)    becomes    set total = row.extra,    assuming   all rows: row.extra == sum(...)
//! ```
//!
//! Nothing else reads or writes an extra field. The induction allows any values in it, including the right ones, so
//! the assumption excludes no real world.

use crate::migrate::legal::{all_rows, field_path};
use selvedge_spec::ir::build::{all, compare};
use selvedge_spec::ir::{Comparison, Entity, EntityId, Expr, Field, FieldId, Root, System, Type};

/// The extra fields of one conversion.
#[derive(Default)]
pub(super) struct SumFields {
    /// For each field, the condition that it equals its sum in all rows.
    equations: Vec<Expr>,
}

impl SumFields {
    /// The condition that each extra field equals its sum.
    pub(super) fn into_equations(self) -> Expr {
        all(self.equations)
    }

    /// Replaces each count and sum by a new field of the entity, whose row `expr` reads as the outermost bound one.
    pub(super) fn replace_sums(&mut self, system: &mut System, entity: EntityId, expr: &mut Expr) {
        match expr {
            Expr::Count(_) | Expr::Sum(..) => {
                let field = add_field_for_sum(&mut system.entities[entity.0]);
                let named = as_number(Expr::Path(field_path(&Root::Bound(0), field)));
                let sum = std::mem::replace(expr, named.clone());
                let equation = all_rows(entity, compare(Comparison::Eq, named, sum));
                self.equations.push(equation);
            }
            Expr::Compare(_, left, right) | Expr::Implies(left, right) | Expr::Arithmetic(_, left, right) => {
                self.replace_sums(system, entity, left);
                self.replace_sums(system, entity, right);
            }
            Expr::Not(inner) | Expr::Convert(_, inner) => self.replace_sums(system, entity, inner),
            Expr::All(chain) | Expr::Any(chain) => {
                for part in &mut chain.parts {
                    self.replace_sums(system, entity, part);
                }
            }
            _ => {}
        }
    }
}

/// Appends an optional integer field to an entity.
fn add_field_for_sum(entity: &mut Entity) -> FieldId {
    let id = FieldId(entity.fields.len());
    // Any field will do as a pattern, and every entity has a key.
    let mut field = Field { ty: Type::Int, optional: true, ..entity.key.clone() };
    field.name.text = format!("sum {}", id.0);
    field.wire.clone_from(&field.name.text);
    entity.fields.push(field);
    id
}

/// Reads an optional field as a computed number, which is never absent.
fn as_number(field: Expr) -> Expr {
    Expr::Convert(None, field.into())
}
