//! Values that a backfill copies once, while old code still changes their source and the last step drops it.

use super::dependencies::Dependencies;
use crate::migration::mapping::{Mapping, TableMapping};
use crate::migration::rows::{DefaultValue, FieldDefault};
use crate::migration::{Problem, ProblemKind};
use selvedge_spec::ir::{Change, Effect, EntityId, FieldId, Root, Slot, Step};
use std::collections::BTreeSet;

/// Something that a default reads.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
struct Source {
    entity: EntityId,
    /// `None` stands for the existence and the states of the rows.
    field: Option<FieldId>,
    /// True for the converted row itself, whose creation the triggers do see.
    is_own: bool,
}

impl Source {
    fn is_changed_by(self, change: Change<'_>) -> bool {
        let mut written = change.sets.iter().map(|set| &set.field).chain(change.clears);
        let writes_field = written.any(|field| Some(*field) == self.field);
        change.entity == self.entity
            && match change.effect {
                Effect::Create(_) | Effect::Delete => !self.is_own,
                Effect::Move(_) => writes_field || self.field.is_none(),
                Effect::Update => writes_field,
                Effect::Keep | Effect::Reject { .. } => false,
            }
    }

    /// The name of the field or the entity, if the migration drops it.
    fn dropped_as(self, mapping: &Mapping<'_>) -> Option<String> {
        let entity = mapping.old_tables[self.entity.0].entity;
        let name = self.field.map(|id| entity.field(id).name.as_str());
        let mut lost = mapping.lost().into_iter().filter(|(_, table, _)| table.id == self.entity);
        lost.find(|(.., field)| field.is_none_or(|it| Some(it.name.as_str()) == name)).map(|(name, ..)| name)
    }
}

/// Finds the writes of old code that reach no column which remains.
pub(in crate::migration) fn lost_writes(mapping: &Mapping<'_>, table: &TableMapping<'_>) -> Vec<Problem> {
    let mut messages = BTreeSet::new();
    for default in table.defaults.iter().filter(|it| table.backfills && !table.recomputed.contains(&it.field)) {
        for source in sources(table, default) {
            let Some(dropped) = source.dropped_as(mapping) else { continue };
            let writer = table.old.system.commands.iter().find(|command| {
                let mut changes = command.outcomes.iter().flat_map(|outcome| outcome.changes(command.entity));
                changes.any(|change| source.is_changed_by(change))
            });
            let Some(writer) = writer else { continue };

            messages.insert(format!(
                "`{}` is filled once from `{dropped}`, which the old `{}` can change afterwards, and after.sql drops; \
                 pass `--offline`, or first release a version that writes both, with `--recompute`",
                table.new.describe(table.filled(default)),
                writer.name,
            ));
        }
    }
    messages.into_iter().map(|message| Problem { kind: ProblemKind::LostWrite, message, row: None }).collect()
}

fn sources(table: &TableMapping<'_>, default: &FieldDefault) -> BTreeSet<Source> {
    let mut sources = BTreeSet::new();

    let value = if let DefaultValue::Computed(value, _) = &default.value { Some(value) } else { None };
    for expr in default.condition.iter().chain(value) {
        expr.visit_paths(&mut |path| {
            if let (Root::Bound(0), Step::Slot(Slot::Field(field))) = (&path.root, path.steps[0]) {
                sources.insert(Source { entity: table.old.id, field: Some(field), is_own: true });
            }
        });
    }

    for (entity, dependency) in Dependencies::of_default(table, default).0 {
        let fields =
            dependency.slots.iter().map(|slot| if let Slot::Field(field) = slot { Some(*field) } else { None });
        sources.extend(fields.chain([None]).map(|field| Source { entity, field, is_own: false }));
    }
    sources
}
