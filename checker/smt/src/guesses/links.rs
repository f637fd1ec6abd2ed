//! The links of a row, through which guesses can speak about the rows that it names: by a field, by a constant, or by a
//! key that is built of its values.
//!
//! The *target* is the entity of the linked row. `ValueFlow` knows which values the declaration copies, adds or
//! compares with each other. `Restated` has its guards, assignments and rules, rewritten as conditions on the row `a`.

use super::flow::{ValueFlow, roots_within};
use super::restated::Restated;
use super::terms::{ROW, add_new, column, compare, fields_of};
use selvedge_spec::ir::{Comparison, EntityId, Expr, Field, Lookup, Path, Root, Slot, Step, System, Type, TypeKind};

/// The maximum number of built keys of one entity in the guesses about another.
const MAX_BUILT: usize = 2;

/// The linked row: the `b` of `all a in Booking: all b in Room: ...`, in which `ROW` is the `a`.
const TARGET: Root = Root::Bound(1);

/// Lists the links of an entity: by its fields, by the lookups in the declaration, and by built keys for the entities
/// that still have none.
pub(super) fn links_of(flow: &ValueFlow<'_>, entity: EntityId, restated: &Restated) -> Vec<Lookup> {
    let mut links = links_by_fields(flow, entity);
    for condition in &restated.conditions {
        if let Expr::In(Root::Other(link), _) | Expr::Exists(Root::Other(link), _) = condition
            && is_link_of(entity, link)
        {
            add_new(&mut links, (**link).clone());
        }
    }

    for target in declared_entities(flow).filter(|target| *target != entity) {
        if links.iter().all(|link| link.entity != target) {
            links.extend(built_links(flow, entity, target));
        }
    }
    links.extend(links_to_flags(flow.places.system, entity, &links));
    links.retain(|link| flow.covers(link.entity));
    links
}

/// Lists the flags of the messages that may be pending for a row, or for one to which it has a link.
fn links_to_flags(system: &System, entity: EntityId, links: &[Lookup]) -> Vec<Lookup> {
    let own = Lookup { entity, key: column(ROW, Slot::Key) };
    let mut found = Vec::new();
    for (index, flags) in system.entities.iter().enumerate() {
        let Some(receiver) = flags.pending_for else { continue };
        let addressed = links.iter().chain([&own]).filter(|link| link.entity == system.command(receiver).entity);
        for link in addressed {
            add_new(&mut found, Lookup { entity: EntityId(index), key: link.key.clone() });
        }
    }
    found
}

/// Lists the entities without the hidden ones for messages.
fn declared_entities(flow: &ValueFlow<'_>) -> impl Iterator<Item = EntityId> {
    let system = flow.places.system;
    (0..system.entities.len()).map(EntityId).filter(|entity| !system.is_hidden(*entity))
}

/// Returns true for a lookup by a value of the row, as in `Room[a.room]`, or of a fixed row of another entity, as in
/// `Settings[1]`.
fn is_link_of(entity: EntityId, lookup: &Lookup) -> bool {
    let is_constant = matches!(&lookup.key.root, Root::Key(_, value) if matches!(**value, Expr::Literal(_)));
    lookup.key.root == ROW || is_constant && lookup.entity != entity
}

/// Lists a link for each reference, and for each other field that looks like the key of an entity.
fn links_by_fields(flow: &ValueFlow<'_>, entity: EntityId) -> Vec<Lookup> {
    let system = flow.places.system;
    let mut links: Vec<Lookup> = Vec::new();
    for (key, field) in fields_of(system, entity, &ROW) {
        for target in declared_entities(flow) {
            let is_reference = field.ty == Type::Ref(target);
            // The keys in a row repeat its tenant, so a tenant gives no second link to the same target.
            let is_repeated = system.is_tenant(&field.ty) && links.iter().any(|link| link.entity == target);
            let is_own_key = target == entity && key == column(ROW, Slot::Key);
            let may_name = !is_repeated && !is_own_key && looks_like_key(system, entity, field, target);

            if is_reference || (may_name && meets_key(flow, entity, &key, target)) {
                links.push(Lookup { entity: target, key: key.clone() });
            }
        }
    }
    links
}

/// Returns true if a field of an entity has the type of the keys of a target, and that is unlikely to be an accident.
fn looks_like_key(system: &System, entity: EntityId, field: &Field, target: EntityId) -> bool {
    let key = &system.entity(target).key;
    let has_telling_type = matches!(field.ty, Type::Named(_));
    let has_name_of_key = field.name.text == key.name.text;
    // The fields of a message often have other names than the keys of its sender and its receiver.
    let is_of_message = system.is_hidden(entity);
    field.ty == key.ty && (has_telling_type || has_name_of_key || is_of_message)
}

/// Returns true if the declaration connects a value of a row with the keys of a target, by copying, adding or
/// comparing. An equal type is not enough, since unrelated entities often all have `id: Int`.
fn meets_key(flow: &ValueFlow<'_>, entity: EntityId, value: &Path, target: EntityId) -> bool {
    let [value, key] = [value.clone(), column(TARGET, Slot::Key)].map(Expr::Path);
    flow.suggests(&compare(Comparison::Eq, &value, &key), &roots_within(&[entity, target]))
}

/// Builds keys of a target from the values of a row that flow into their fields, as a counter does into a number. For a
/// ledger, that gives `Invoice[InvoiceId { tenant = a.tenant, number = a.last }]`.
fn built_links(flow: &ValueFlow<'_>, entity: EntityId, target: EntityId) -> Vec<Lookup> {
    let system = flow.places.system;
    let Type::Named(id) = system.identity(target) else { return Vec::new() };
    let TypeKind::Record(parts) = &system.type_def(*id).kind else { return Vec::new() };

    let mut keys = vec![Vec::new()];
    for (index, part) in parts.iter().enumerate() {
        let mut values = values_for_part_of_key(flow, entity, target, index, part);
        values.truncate(if system.is_tenant(&part.ty) { 1 } else { MAX_BUILT });
        keys = with_next_field(&keys, &values);
    }

    let records = keys.into_iter().map(|fields| Expr::Record(*id, fields));
    records.map(|record| Lookup { entity: target, key: column(Root::Key(target, record.into()), Slot::Key) }).collect()
}

/// Lists the values of a row that the declaration connects with `part`, the field at `index` in the keys of a target.
fn values_for_part_of_key(
    flow: &ValueFlow<'_>,
    entity: EntityId,
    target: EntityId,
    index: usize,
    part: &Field,
) -> Vec<Expr> {
    let system = flow.places.system;
    let roots = roots_within(&[entity, target]);
    let in_key = Expr::Path(Path { root: TARGET, steps: vec![Step::Slot(Slot::Key), Step::Field(index)] });

    let mut values = Vec::new();
    for (path, field) in fields_of(system, entity, &ROW) {
        let value = Expr::Path(path);
        if system.are_interchangeable(&field.ty, &part.ty)
            && flow.suggests(&compare(Comparison::Eq, &value, &in_key), &roots)
        {
            values.push(value);
        }
    }
    values
}

/// Continues each unfinished key with each value, and keeps the first few results.
fn with_next_field(keys: &[Vec<Option<Expr>>], values: &[Expr]) -> Vec<Vec<Option<Expr>>> {
    let mut longer = Vec::new();
    for key in keys {
        for value in values {
            let mut fields = key.clone();
            fields.push(Some(value.clone()));
            longer.push(fields);
        }
    }
    longer.truncate(MAX_BUILT);
    longer
}
