//! The constraints of a schema as a condition of the language.
//!
//! If an order has an optional `payer`, which the analysis finds absent in `Placed` and present in `Paid`, a row is
//! legal if:
//!
//! ```text
//! (in Placed && payer is none) || (in Paid && payer is some)
//! ```

use selvedge_spec::ir::build::{self, any, not};
use selvedge_spec::ir::{
    Comparison, EntityId, Expr, Fact, Field, FieldId, Known, Literal, Path, Presence, Root, Rule, RuleBody, RuleKind,
    Slot, Step, System, Type, TypeKind, range,
};
use selvedge_spec::storage::record_fields;
use selvedge_sql_schema::is_constraint;

const TRUE: Expr = Expr::ALWAYS;

/// The condition that all rows have their types and the facts of their states, and satisfy the rules that the schema
/// enforces. A *fact* is what the static analysis knows about a field in a state.
pub(super) fn legal_world(system: &System) -> Expr {
    let entities = (0..system.entities.len()).map(EntityId);
    let rows = entities.map(|entity| all_rows(entity, legal_row(system, entity, &Root::Bound(0))));
    let rules = system.rules.iter().filter(|rule| is_constraint(system, rule)).filter_map(condition_of_rule);
    build::all(rows.chain(rules))
}

/// The condition that a safety rule over worlds claims for every world.
pub(super) fn condition_of_rule(rule: &Rule) -> Option<Expr> {
    match (rule.kind, &rule.body) {
        (RuleKind::Always, RuleBody::World(body)) => Some(body.clone()),
        (RuleKind::Never, RuleBody::World(body)) => Some(not(body.clone())),
        _ => None,
    }
}

pub(super) fn all_rows(entity: EntityId, body: Expr) -> Expr {
    Expr::Quantified { all: true, entity, body: body.into() }
}

pub(super) fn field_path(root: &Root, field: FieldId) -> Path {
    Path { root: root.clone(), steps: vec![Step::Slot(Slot::Field(field))] }
}

/// Wraps an expression as a path, so that a lookup can take it as the key of a row.
pub(super) fn computed_key(entity: EntityId, key: Expr) -> Path {
    Path { root: Root::Key(entity, key.into()), steps: vec![Step::Slot(Slot::Key)] }
}

/// The condition that a row has its types and facts. It even states what seems obvious, such as that a required field
/// has a value: the condition is used in the union of both versions, which has more states, variants and absent values.
pub(super) fn legal_row(system: &System, id: EntityId, row: &Root) -> Expr {
    let entity = system.entity(id);
    let key = Path { root: row.clone(), steps: vec![Step::Slot(Slot::Key)] };
    let mut parts = vec![has_type(system, &entity.key.ty, &key)];
    for (index, field) in entity.fields.iter().enumerate() {
        parts.push(field_has_type(system, field, &field_path(row, FieldId(index))));
    }

    let mut alternatives = Vec::new();
    for (state, facts) in entity.state_ids().zip(&entity.facts) {
        // `None` means that no row can be in this state.
        let Some(facts) = facts else { continue };
        let mut in_state = vec![Expr::In(row.clone(), [state].into())];
        for (index, (field, fact)) in entity.fields.iter().zip(&facts.fields).enumerate() {
            in_state.push(satisfies(system, field, fact, &field_path(row, FieldId(index))));
        }
        alternatives.push(all(in_state));
    }
    parts.push(any(alternatives));
    all(parts)
}

/// A flat conjunction. That of no parts is true.
fn all(parts: impl IntoIterator<Item = Expr>) -> Expr {
    build::all(parts.into_iter().flat_map(|part| if let Expr::All(chain) = part { chain.parts } else { vec![part] }))
}

fn record_field(path: &Path, index: usize) -> Path {
    Path { root: path.root.clone(), steps: [&path.steps[..], &[Step::Field(index)]].concat() }
}

fn compare(path: &Path, comparison: Comparison, literal: Literal) -> Expr {
    Expr::Compare(comparison, Expr::Path(path.clone()).into(), Expr::Literal(literal).into())
}

fn between(path: &Path, low: i128, high: i128) -> Expr {
    let mut limits = Vec::new();
    if low != i64::MIN.into() {
        limits.push(compare(path, Comparison::Ge, Literal::Int(low)));
    }
    if high != i64::MAX.into() {
        limits.push(compare(path, Comparison::Le, Literal::Int(high)));
    }
    all(limits)
}

/// The condition that a value of the enum `ty` is one of these variants.
fn one_of(system: &System, ty: &Type, path: &Path, variants: impl Iterator<Item = usize>) -> Expr {
    let Type::Named(id) = system.underlying_type(ty) else { return TRUE };
    any(variants.map(|index| compare(path, Comparison::Eq, Literal::Variant(*id, index))))
}

fn is_present(path: &Path) -> Expr {
    Expr::Is(path.clone(), true)
}

fn is_absent(path: &Path) -> Expr {
    Expr::Is(path.clone(), false)
}

fn if_present(path: &Path, condition: Expr) -> Expr {
    if condition == TRUE { condition } else { any([is_absent(path), condition]) }
}

pub(super) fn field_has_type(system: &System, field: &Field, path: &Path) -> Expr {
    let value = has_type(system, &field.ty, path);
    if field.optional { if_present(path, value) } else { all([is_present(path), value]) }
}

fn has_type(system: &System, ty: &Type, path: &Path) -> Expr {
    match system.underlying_kind(ty) {
        Some(TypeKind::Enum(variants)) => one_of(system, ty, path, 0..variants.len()),
        Some(TypeKind::Record(fields)) => {
            let fields = fields.iter().enumerate();
            all(fields.map(|(index, field)| field_has_type(system, field, &record_field(path, index))))
        }
        // A type without a declared range, such as a text, gets that of `i64`, for which `between` states nothing.
        _ => between(path, range(system, ty).low, range(system, ty).high),
    }
}

fn satisfies(system: &System, field: &Field, fact: &Fact, path: &Path) -> Expr {
    let value = match &fact.value {
        Known::Any => TRUE,
        Known::Bool(value) => compare(path, Comparison::Eq, Literal::Bool(*value)),
        Known::Int(set) => any(set.ranges.iter().map(|(low, high)| between(path, *low, *high))),
        Known::Enum(set) => one_of(system, &field.ty, path, set.iter().copied()),
        Known::Record(facts) => {
            let each = record_fields(system, &field.ty).iter().zip(facts).enumerate();
            all(each.map(|(index, (field, fact))| satisfies(system, field, fact, &record_field(path, index))))
        }
    };
    match fact.presence {
        Presence::Absent => is_absent(path),
        _ if !field.optional => value,
        Presence::Present => all([is_present(path), value]),
        Presence::Either => if_present(path, value),
    }
}
