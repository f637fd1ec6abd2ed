//! The spaces of the clauses over two or three different rows, such as `a.room == b.room implies a.day != b.day`.

use super::settings::{RowCombinations, Settings};
use super::{ClauseSpace, NO_ROWS};
use crate::guesses::candidates::Breadth;
use crate::guesses::flow::{ValueFlow, roots_within};
use crate::guesses::templates::{Guesses, Vocabulary};
use crate::guesses::terms::{COMPARISONS, EQUALITIES, compare, fields_of, flags_of};
use selvedge_spec::ir::{Comparison, EntityId, Expr, Field, Path, Root, Slot, Step, System, Type};
use selvedge_spec::places::{ValueSort, sort_of};
use std::collections::BTreeSet;

/// The maximum number of entities of a declaration that gets clauses over three rows.
const MAX_ENTITIES_FOR_TRIPLES: usize = 4;

/// The maximum number of premises of a clause over three rows.
const MAX_PREMISES_OF_TRIPLES: usize = 3;

/// Lists the spaces of a breadth over two rows, and then those over three.
pub(super) fn spaces(flow: &ValueFlow<'_>, vocabularies: &[Vocabulary<'_>], breadth: Breadth) -> Vec<ClauseSpace> {
    let settings = Settings::of(breadth);
    let count = vocabularies.len();
    let pairs = || (0..count).flat_map(|one| (one..count).map(move |other| [one, other]));
    let over_pair = |pair: [usize; 2]| space(flow, &pair.map(EntityId), settings.max_premises);

    match settings.rows {
        RowCombinations::None => Vec::new(),
        RowCombinations::UnlinkedPairs => {
            // The clauses over one row cover the rows that it names.
            let names = |one: usize, other| vocabularies[one].links.iter().any(|link| link.entity == EntityId(other));
            let is_wanted = |&[one, other]: &[usize; 2]| one == other || !names(one, other) && !names(other, one);
            pairs().filter(is_wanted).filter_map(over_pair).collect()
        }
        RowCombinations::PairsAndTriples => {
            let mut spaces: Vec<_> = pairs().filter_map(over_pair).collect();
            if count <= MAX_ENTITIES_FOR_TRIPLES {
                let triples = pairs().flat_map(|[one, other]| (other..count).map(move |third| [one, other, third]));
                spaces.extend(triples.filter_map(|triple| space(flow, &triple.map(EntityId), MAX_PREMISES_OF_TRIPLES)));
            }
            spaces
        }
    }
}

/// Returns the space over several rows; `None` if one of them has nothing to do with the others.
///
/// The *position* of a row is its index in `entities`. A condition reads that row as `Root::Bound(position)`.
fn space(flow: &ValueFlow<'_>, entities: &[EntityId], max_premises: usize) -> Option<ClauseSpace> {
    let mut conclusions = Guesses::default();
    let mut connected = BTreeSet::new();
    // `NO_ROWS` is the conclusion `false`, which says that no rows satisfy the premises.
    conclusions.add([NO_ROWS]);
    for (position, entity) in entities.iter().enumerate() {
        for earlier in 0..position {
            let comparisons = comparisons_between(flow, entities, [earlier, position]);
            if !comparisons.is_empty() || entities[earlier] == *entity {
                connected.extend([earlier, position]);
            }
            conclusions.add(comparisons);
        }
        // Its *flags* are the values of its Booleans and enums, and the presence of its optional fields.
        conclusions.add(flags_of(flow.places.system, *entity, &Root::Bound(position)).concat());
    }

    if connected.len() < entities.len() {
        return None;
    }

    // `Guesses` takes a limited number of conditions. If it is full, the space may lack some.
    let is_cut = conclusions.is_full();
    let conclusions = conclusions.list;
    let premises = conclusions.iter().filter(|condition| is_useful_premise(condition)).cloned().collect();
    Some(ClauseSpace { entities: entities.to_vec(), premises, conclusions, max_premises, is_cut })
}

/// Returns false for `false`, which selects no rows, and for `a.x != b.x`, which usually selects most of them.
fn is_useful_premise(condition: &Expr) -> bool {
    *condition != NO_ROWS && !matches!(condition, Expr::Compare(Comparison::Ne, ..))
}

/// Lists the comparisons that the declaration suggests between the values of the rows at two positions.
fn comparisons_between(flow: &ValueFlow<'_>, entities: &[EntityId], positions: [usize; 2]) -> Vec<Expr> {
    let system = flow.places.system;
    let roots = roots_within(entities);
    let [left, right] = positions.map(|position| compared_values(system, entities[position], position));
    let is_one_entity = entities[positions[0]] == entities[positions[1]];

    let mut found = Vec::new();
    for (left_path, left_field) in &left {
        let alike = right.iter().filter(|(_, field)| system.are_interchangeable(&left_field.ty, &field.ty));
        for (right_path, right_field) in alike {
            // Any entity can have a tenant, so comparing it would connect entities that have nothing else in common.
            if !is_one_entity && system.is_tenant(&left_field.ty) {
                continue;
            }

            // The rows of a clause are different, so their keys are never equal.
            let are_distinct_keys = is_one_entity && is_own_key(left_path) && is_own_key(right_path);
            let orders: &[Comparison] = match (are_distinct_keys, have_order(system, left_field, right_field)) {
                (true, true) => &[Comparison::Lt, Comparison::Gt],
                (true, false) => &[],
                (false, true) => &COMPARISONS,
                (false, false) => &EQUALITIES,
            };

            let [left_value, right_value] = [left_path, right_path].map(|path| Expr::Path(path.clone()));
            let comparisons = orders.iter().map(|order| compare(*order, &left_value, &right_value));
            found.extend(comparisons.filter(|comparison| flow.suggests(comparison, &roots)));
        }
    }
    found
}

/// Returns true if two values of one type can be compared with `<`.
fn have_order(system: &System, one: &Field, other: &Field) -> bool {
    let is_reference = |field: &Field| matches!(field.ty, Type::Ref(_));
    let (sort, _) = sort_of(system, &one.ty);
    matches!(sort, ValueSort::Int | ValueSort::Instant) && !is_reference(one) && !is_reference(other)
}

/// Lists the values of a row that are compared with those of other rows: its scalars, and its records that are keys.
///
/// The key of another row is compared only as a whole, and the row's own key also field by field. An invoice with the key
/// `id: InvoiceId { tenant, number }` and the field `corrects: InvoiceId` has `id`, `corrects`, `id.tenant` and
/// `id.number`, but not `corrects.number`.
fn compared_values(system: &System, entity: EntityId, position: usize) -> Vec<(Path, &Field)> {
    let mut values: Vec<(Path, &Field)> = Vec::new();
    for (path, field) in fields_of(system, entity, &Root::Bound(position)) {
        let is_comparable = match sort_of(system, &field.ty).0 {
            ValueSort::Record => system.entities.iter().any(|it| system.are_interchangeable(&it.key.ty, &field.ty)),
            ValueSort::Unordered => *system.underlying_type(&field.ty) == Type::String,
            ValueSort::Bool => false,
            ValueSort::Enum | ValueSort::Int | ValueSort::Instant => true,
        };
        // `fields_of` lists a record before its fields, so `values` already has each key that encloses this path.
        let mut enclosing = values.iter().filter(|(whole, _)| path.steps.starts_with(&whole.steps));
        let is_in_foreign_key = enclosing.any(|(whole, _)| !is_own_key(whole));
        if is_comparable && !is_in_foreign_key {
            values.push((path, field));
        }
    }
    values
}

fn is_own_key(path: &Path) -> bool {
    path.steps == [Step::Slot(Slot::Key)]
}
