//! A probe, and the *sites* of its values: each input and field, and each part of a record or a list in them.

use crate::entity_reads::EntityReads;
use crate::random_values::list_of;
use crate::rules::facts::fitted;
use selvedge_spec::interpret::{Input, Row, Value, World};
use selvedge_spec::ir::{Command, CommandId, EntityId, Field, System, Type, TypeKind};
use std::collections::BTreeSet;
use std::sync::Arc;

/// The number of rows of an entity that have sites besides the addressed one, and likewise of elements of a list.
const VARIED_ITEMS: usize = 2;

/// One step from rows that need not be reachable.
#[derive(Clone)]
pub(super) struct Probe {
    pub(super) world: World,
    pub(super) now: i64,
    pub(super) command: CommandId,
    pub(super) input: Input,
}

/// The list of values in which a site lies.
#[derive(Clone)]
pub(super) enum SiteHolder {
    Input,
    /// The fields of the row with this key.
    Row(EntityId, Value),
}

/// The position of a value in a probe.
#[derive(Clone)]
pub(super) struct ProbeSite<'a> {
    pub(super) holder: SiteHolder,
    /// The index of the input or field, and then of each part down to the value.
    pub(super) path: Vec<usize>,
    pub(super) ty: &'a Type,
    pub(super) is_optional: bool,
    /// The value that it had when it was listed.
    pub(super) value: Option<Value>,
}

/// Lists the entities whose rows a command can read or change.
pub(super) fn related_entities(command: &Command) -> BTreeSet<EntityId> {
    let mut related = EntityReads::default();
    for outcome in &command.outcomes {
        related.outcome(outcome);
        related.0.extend(outcome.changes(command.entity).map(|change| change.entity));
    }
    related.0
}

impl Probe {
    /// Creates a probe with those rows of a world that matter to the command.
    pub(super) fn new(system: &System, rows: &World, now: i64, command: CommandId, input: Input) -> Self {
        let related = related_entities(system.command(command));
        let mut world = World::empty(system);
        for (entity, row) in rows.shared_rows().filter(|(entity, _)| related.contains(entity)) {
            world.put_shared(entity, Arc::clone(row));
        }
        Self { world, now, command, input }
    }

    pub(super) fn addressed_row(&self, system: &System) -> Option<&Row> {
        crate::runs::stored::addressed_row(system.command(self.command), &self.input, &self.world)
    }

    /// Lists the sites of the input, of the addressed row, and of a few other rows.
    pub(super) fn sites<'a>(&self, system: &'a System) -> Vec<ProbeSite<'a>> {
        let command = system.command(self.command);
        let addressed = self.addressed_row(system).map(|row| (command.entity, row));
        let mut rows = Vec::from_iter(addressed);
        for entity in (0..system.entities.len()).map(EntityId) {
            let all = self.world.rows(entity).map(|row| (entity, row));
            rows.extend(all.filter(|row| Some(*row) != addressed).take(VARIED_ITEMS));
        }

        let mut sites = sites_of_fields(&SiteHolder::Input, &[], &command.inputs, &self.input.0);
        for (entity, row) in rows {
            let holder = SiteHolder::Row(entity, row.key.clone());
            sites.extend(sites_of_fields(&holder, &[], &system.entity(entity).fields, &row.fields));
        }

        // The list is also the queue of a breadth-first walk.
        let mut next = 0;
        while let Some(site) = sites.get(next) {
            sites.extend(site.parts(system));
            next += 1;
        }
        sites
    }

    /// Returns a copy with another value at a site. A field gets the nearest one that the facts of its state allow. If
    /// the key of the command changes, the addressed row takes the new key.
    pub(super) fn with(&self, system: &System, site: &ProbeSite<'_>, value: Option<Value>) -> Self {
        let mut probe = self.clone();
        let (&index, parts) = site.path.split_first().expect("a path begins with a field");
        match &site.holder {
            SiteHolder::Input => {
                let command = system.command(self.command);
                let input = &mut probe.input.0[index];
                *input = replaced(system, &command.inputs[index].ty, input.take(), parts, value);
                if let (true, Some(key), Some(row)) = (index == command.key_input, input, self.addressed_row(system)) {
                    probe.world.remove(command.entity, &row.key);
                    probe.world.put(command.entity, Row { key: key.clone(), ..row.clone() });
                }
            }
            SiteHolder::Row(entity, key) => {
                let Some(mut row) = self.world.row(*entity, key).cloned() else { return probe };
                let declared = system.entity(*entity);
                row.fields[index] =
                    replaced(system, &declared.fields[index].ty, row.fields[index].take(), parts, value);
                probe.world.put(*entity, fitted(system, declared, row));
            }
        }
        probe
    }
}

impl<'a> ProbeSite<'a> {
    /// Lists the sites of the fields of a record, or of the first elements of a list.
    fn parts(&self, system: &'a System) -> Vec<Self> {
        match (&self.value, system.underlying_type(self.ty), system.underlying_kind(self.ty)) {
            (Some(Value::Record(values)), _, Some(TypeKind::Record(fields))) => {
                sites_of_fields(&self.holder, &self.path, fields, values)
            }
            (Some(Value::List(elements)), Type::List(item) | Type::Set(item), _) => {
                let part = |(index, element): (usize, &Value)| ProbeSite {
                    holder: self.holder.clone(),
                    path: [&self.path[..], &[index]].concat(),
                    ty: item,
                    is_optional: false,
                    value: Some(element.clone()),
                };
                elements.iter().enumerate().take(VARIED_ITEMS).map(part).collect()
            }
            _ => Vec::new(),
        }
    }
}

fn sites_of_fields<'a>(
    holder: &SiteHolder,
    path: &[usize],
    fields: &'a [Field],
    values: &[Option<Value>],
) -> Vec<ProbeSite<'a>> {
    let site = |(index, (field, value)): (usize, (&'a Field, &Option<Value>))| ProbeSite {
        holder: holder.clone(),
        path: [path, &[index]].concat(),
        ty: &field.ty,
        is_optional: field.optional,
        value: value.clone(),
    };
    fields.iter().zip(values).enumerate().map(site).collect()
}

/// Replaces the part of a value to which a path leads. Nothing changes if there is no such part.
fn replaced(system: &System, ty: &Type, whole: Option<Value>, path: &[usize], part: Option<Value>) -> Option<Value> {
    let Some((&index, rest)) = path.split_first() else { return part };
    Some(match (whole?, system.underlying_type(ty), system.underlying_kind(ty)) {
        (Value::Record(values), _, Some(TypeKind::Record(fields))) => {
            let mut values = values.to_vec();
            values[index] = replaced(system, &fields[index].ty, values[index].take(), rest, part);
            Value::Record(values.into())
        }
        (Value::List(elements), list @ (Type::List(item) | Type::Set(item)), _) if index < elements.len() => {
            let mut elements = elements.to_vec();
            elements[index] = replaced(system, item, Some(elements[index].clone()), rest, part)?;
            list_of(list, elements)
        }
        (whole, ..) => whole,
    })
}
