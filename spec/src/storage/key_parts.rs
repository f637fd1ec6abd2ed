//! Comparisons with a built record by which a database selects rows.
//!
//! The analysis compares such a record field by field. Each of these comparisons is a *key part*: a chain with the
//! origin [`ChainOrigin::KeyPart`].

use super::record_fields;
use crate::ir::{ChainOrigin, Comparison, Expr, Path, Step, System, Type};

/// The comparison in a key part.
pub(crate) fn key_part(condition: &Expr) -> Option<&Expr> {
    let (Expr::All(chain) | Expr::Any(chain)) = condition else { return None };
    if chain.origin == ChainOrigin::KeyPart { chain.first() } else { None }
}

/// Collects the operands of the key parts that are equal whenever a condition has the value `truth`.
pub(super) fn equalities(condition: &Expr, truth: bool, found: &mut Vec<[Expr; 2]>) {
    match (condition, truth) {
        _ if condition.as_record_comparison().is_some() => {}
        _ if let Some((comparison, sides)) = key_part(condition).and_then(Expr::as_comparison)
            && comparison == if truth { Comparison::Eq } else { Comparison::Ne } =>
        {
            found.push(sides);
        }
        (Expr::All(parts), true) | (Expr::Any(parts), false) => {
            for part in parts {
                equalities(part, truth, found);
            }
        }
        (Expr::Implies(premise, conclusion), false) => {
            equalities(premise, true, found);
            equalities(conclusion, false, found);
        }
        (Expr::Not(inner), _) => equalities(inner, !truth, found),
        _ => {}
    }
}

/// Builds the value at a path again, if the equalities give all its parts.
pub(super) fn value_at(system: &System, path: &Path, ty: &Type, equalities: &[[Expr; 2]]) -> Option<Expr> {
    if let Some([_, value]) = equalities.iter().find(|[left, _]| matches!(left, Expr::Path(left) if left == path)) {
        return Some(value.clone());
    }

    let Type::Named(id) = system.underlying_type(ty) else { return None };
    let mut values = Vec::new();
    for (index, field) in record_fields(system, ty).iter().enumerate() {
        values.push(Some(value_at(system, &path.extended(&[Step::Field(index)]), &field.ty, equalities)?));
    }
    if values.is_empty() { None } else { Some(Expr::Record(*id, values)) }
}

/// The operator and the operands of the key parts of which a condition consists, if it has nothing else.
pub(super) fn compared_parts(condition: &Expr) -> Option<(Comparison, Vec<[Expr; 2]>)> {
    if let Some(part) = key_part(condition) {
        return part.as_comparison().map(|(comparison, sides)| (comparison, vec![sides]));
    }

    let (Expr::All(parts) | Expr::Any(parts)) = condition else { return None };
    let comparison = if matches!(condition, Expr::All(_)) { Comparison::Eq } else { Comparison::Ne };
    let mut found = Vec::new();
    for part in parts {
        found.extend(compared_parts(part).filter(|(inner, _)| *inner == comparison)?.1);
    }
    Some((comparison, found))
}

/// The number of equalities of which [`value_at`] has built a value.
pub(super) fn count_parts(value: &Expr) -> usize {
    if let Expr::Record(_, fields) = value { fields.iter().flatten().map(count_parts).sum() } else { 1 }
}
