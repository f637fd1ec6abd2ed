//! The fingerprint of a table, by which a program notices a schema that was made from another declaration.
//!
//! It is stored with the revision of the method that computed it, and `open` ignores those of another revision.

use super::{columns, moves, record_fields};
use crate::ir::stored_range;
use crate::ir::{
    ChainOrigin, Entity, EntityId, Expr, Fact, Field, Known, Limit, Presence, Slot, Step, System, Type, TypeKind,
};
use crate::print::Printer;
use selvedge_core::fnv1a;
use std::collections::{BTreeMap, BTreeSet};

/// Fingerprints are comparable only if their revisions are equal. Raise it whenever a declaration gets another
/// fingerprint, for example because the analysis proves more facts: otherwise programs refuse existing databases.
const REVISION: u32 = 1;

/// A hash of what the constraints and the trigger of a table depend on: the types of its columns, its states, facts and
/// moves, and the rules about one of its rows. It has the form `REVISION-HASH`.
///
/// It ignores what can change without a migration: documentation, the order of items, and the declared names of fields.
#[must_use]
pub fn fingerprint(system: &System, id: EntityId) -> String {
    let entity = system.entity(id);
    let mut parts = BTreeSet::new();
    let stored = columns(system, entity);
    for column in stored.iter().flat_map(super::StoredColumn::leaves) {
        let sql_type = column.sql_type.as_ref().map(ToString::to_string).unwrap_or_default();
        parts.insert(format!("column {} {sql_type}", column.name));
        parts.extend(column.spellings.iter().map(|it| format!("spelling {} {} {}", column.name, it.wire, it.stored)));
    }
    for field in std::iter::once(&entity.key).chain(&entity.fields) {
        add_types(system, field, &mut parts);
    }
    add_facts(system, entity, &mut parts);
    parts.extend(moves(entity).iter().map(|(from, to)| format!("move {from} {to}")));
    parts.extend(rules(system, id));
    format!("{REVISION}-{:016x}", hash(parts.iter().map(String::as_str)))
}

/// The hash of some texts, which is the same in every release.
pub fn hash<'a>(parts: impl IntoIterator<Item = &'a str>) -> u64 {
    fnv1a(parts.into_iter().flat_map(|part| part.bytes().chain([0])))
}

/// The name of the SQL view that lists the timers of a command, if it has `due`.
///
/// It depends on the version, so that two versions can run at once, and on the text of the timer, so that a program
/// never waits for the instants of another declaration.
#[must_use]
pub fn timer_view(system: &System, command: &crate::ir::Command) -> Option<String> {
    let timer = crate::print::Printer::new(system).without_rounding().in_command(command).due(command.due.as_ref()?);
    let version = system.version.as_deref().unwrap_or_default();
    let hash = hash([system.name.as_str(), version, command.name.as_str(), &timer]);
    let name = crate::spelling::snake(command.name.as_str());
    Some(format!("selvedge_due_{}_{:08x}", &name[..name.floor_char_boundary(40)], hash >> 32))
}

/// Adds the types in a column. Constraints do not look into lists, so this does not either. It enters each record type
/// once, because nesting can double the number of paths at each level.
fn add_types(system: &System, column: &Field, parts: &mut BTreeSet<String>) {
    let mut entered = BTreeSet::new();
    let mut open = BTreeMap::from([(super::column_name(column), column)]);
    while let Some((path, field)) = open.pop_first() {
        let ty = if let Type::Ref(entity) = field.ty { system.identity(entity) } else { &field.ty };
        let id = if let Type::Named(id) = ty { Some(*id) } else { None };
        let values = match (id.map(|id| &system.type_def(id).kind), system.underlying_type(ty)) {
            (Some(TypeKind::Newtype(_, Limit::Range(_) | Limit::Duration(_))), _) => {
                let range = stored_range(system, ty);
                format!("{}..={}", range.low, range.high)
            }
            _ if let Some(length) = system.text_length(ty) => format!("String in {}..={}", length.low, length.high),
            (Some(TypeKind::Enum(variants)), _) => sorted(variants.iter().map(|(name, _)| name.to_string())),
            (_, Type::List(_) | Type::Set(_)) => "list".to_owned(),
            (_, Type::Named(_)) => String::new(),
            (_, base) => Printer::new(system).ty(base),
        };
        parts.insert(format!("type {path} {values} {}", field.optional));
        if entered.insert(id) {
            open.extend(record_fields(system, ty).iter().map(|inner| (format!("{path}.{}", inner.wire), inner)));
        }
    }
}

fn add_facts(system: &System, entity: &Entity, parts: &mut BTreeSet<String>) {
    for (state, facts) in entity.states.iter().zip(&entity.facts) {
        parts.insert(format!("state {} {}", state.wire, facts.is_some()));
        for (field, fact) in entity.fields.iter().zip(facts.iter().flat_map(|facts| &facts.fields)) {
            add_fact(system, field, fact, &format!("{} {}", state.wire, super::column_name(field)), parts);
        }
    }
}

fn add_fact(system: &System, field: &Field, fact: &Fact, path: &str, parts: &mut BTreeSet<String>) {
    if field.optional && fact.presence != Presence::Either {
        parts.insert(format!("presence {path} {}", fact.presence == Presence::Present));
    }
    let values = match (&fact.value, system.underlying_kind(&field.ty)) {
        (Known::Bool(value), _) => value.to_string(),
        (Known::Int(set), _) => sorted(set.ranges.iter().map(|(low, high)| format!("{low}..={high}"))),
        (Known::Enum(set), Some(TypeKind::Enum(variants))) => sorted(set.iter().map(|it| variants[*it].0.to_string())),
        (Known::Record(facts), _) => {
            for (inner, fact) in record_fields(system, &field.ty).iter().zip(facts) {
                add_fact(system, inner, fact, &format!("{path}.{}", inner.wire), parts);
            }
            return;
        }
        _ => return,
    };
    parts.insert(format!("values {path} {values}"));
}

/// The operators and constants of each rule about one row of the entity. They do not depend on declared names.
fn rules(system: &System, id: EntityId) -> impl Iterator<Item = String> {
    system.rules.iter().filter_map(move |rule| {
        let (_, body) = rule.row_constraint().filter(|(entity, _)| *entity == id)?;
        let mut words = vec![rule.kind.keyword().to_owned()];
        body.visit(&mut |expr| words.push(word(system, system.entity(id), expr)));
        Some(words.join(" "))
    })
}

fn word(system: &System, entity: &Entity, expr: &Expr) -> String {
    match expr {
        Expr::Literal(literal) => Printer::new(system).literal(literal),
        Expr::Path(path) | Expr::Is(path, _) => {
            let Some(Step::Slot(Slot::Field(id))) = path.steps.first() else { return "key".to_owned() };
            format!("{} {}", super::column_name(entity.field(*id)), matches!(expr, Expr::Is(_, true)))
        }
        Expr::Compare(comparison, ..) => comparison.symbol().to_owned(),
        Expr::Arithmetic(operation, ..) => operation.symbol().to_owned(),
        Expr::In(_, states) => sorted(states.iter().map(|state| entity.state(*state).wire.clone())),
        Expr::Not(_) => "!".to_owned(),
        // Stored fingerprints have two operators for a comparison of records.
        Expr::All(chain) if chain.origin == ChainOrigin::Records => "&& &&".to_owned(),
        Expr::Any(chain) if chain.origin == ChainOrigin::Records => "|| ||".to_owned(),
        Expr::All(_) => "&&".to_owned(),
        Expr::Any(_) => "||".to_owned(),
        _ => String::new(),
    }
}

fn sorted(words: impl Iterator<Item = String>) -> String {
    words.collect::<BTreeSet<_>>().into_iter().collect::<Vec<_>>().join(",")
}
