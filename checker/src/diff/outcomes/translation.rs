//! Translates what an outcome does to a [`NormalResult`], which has the ids of the old declaration.
//!
//! A [`Translator`] reads the outcomes of one version, its *source*: `self.source` is either `self.versions.old` or
//! `self.versions.new`. Arguments have the ids of the source, and results have those of the old declaration. Fields are
//! matched by their names on the wire. If the new version has the fields `note, total` and the old one only `total`:
//!
//! ```text
//! set { note = "paid", total = 0 }    becomes    the field with the id 0 gets the value 0
//! ```
//!
//! The result is a [`Gap`] if the old declaration cannot express what the outcome does.

use super::{Existence, NormalPayload, NormalResult, RelatedResult, RowResult, WrittenValue};
use crate::diff::translate::{Gap, Translator, Types};
use crate::diff::type_likeness::Likeness;
use crate::pairing::Named;
use selvedge_spec::ir::{
    Assignment, Change, Effect, Emission, Entity, EntityId, Expr, Field, FieldId, Lookup, Outcome, Payload,
    RelatedChange, Target, TypeKind, ValueExpr,
};
use std::collections::BTreeMap;

/// The sort key of a change of other rows.
#[derive(PartialEq, Eq, PartialOrd, Ord)]
enum ChangeOrder {
    /// A change with events. The sort is stable, so these keep their order.
    AsDeclared,
    ByTarget(EntityId, TargetOrder),
}

#[derive(PartialEq, Eq, PartialOrd, Ord)]
enum TargetOrder {
    Each(Expr),
    One(Lookup),
}

impl<'a> Translator<'a> {
    /// Translates an outcome of a command that addresses a row of `entity`.
    pub(super) fn result(&self, entity: EntityId, outcome: &Outcome) -> Result<NormalResult<'a>, Gap> {
        let Outcome {
            effect,
            sets,
            clears,
            also,
            emits,
            guard: _,
            wire: _,
            name: _,
            docs: _,
            guard_at: _,
            role: _,
            written_sources: _,
        } = outcome;
        let addressed = self.row_result(Change { entity, effect, sets, clears }, emits)?;
        let error = match effect {
            Effect::Reject { error: id, payload } => {
                Some(self.payload(&self.versions.old.errors, &self.source.errors[id.0], payload)?)
            }
            _ => None,
        };
        let mut related = also.iter().map(|also| self.related(also)).collect::<Result<Vec<_>, _>>()?;
        // All values are read before the step, so the order of changes shows only in the order of their events.
        related.sort_by_cached_key(|RelatedResult { target, row }| match target {
            _ if !row.events.is_empty() => ChangeOrder::AsDeclared,
            Target::One(lookup) => ChangeOrder::ByTarget(row.entity, TargetOrder::One(lookup.clone())),
            Target::Each { condition, .. } => ChangeOrder::ByTarget(row.entity, TargetOrder::Each(condition.clone())),
        });
        Ok(NormalResult { addressed, error, related })
    }

    /// Translates an `also` clause.
    fn related(&self, also: &RelatedChange) -> Result<RelatedResult<'a>, Gap> {
        let RelatedChange { target, emits, effect: _, sets: _, clears: _, at: _ } = also;
        Ok(match target {
            Target::One(lookup) => {
                RelatedResult { target: Target::One(self.lookup(lookup)?), row: self.row_result(also.change(), emits)? }
            }
            Target::Each { entity, condition } => {
                let inner = self.bind(*entity);
                let old = self.entity(*entity)?;
                if !emits.is_empty() {
                    // The events come in the order of the keys, and only types with one layout sort alike. The enums
                    // `{ Low, High }` and `{ High, Low }` do not.
                    let keys = Types { old: self.versions.old.identity(old), source: self.source.identity(*entity) };
                    self.require(keys, Likeness::Layout)?;
                }
                let target = Target::Each { entity: old, condition: inner.condition(condition)? };
                RelatedResult { target, row: inner.row_result(also.change(), emits)? }
            }
        })
    }

    /// Translates the change of one row, with the events that it emits.
    fn row_result<'e>(
        &self,
        Change { entity: source_id, effect, sets, clears }: Change<'_>,
        emits: impl IntoIterator<Item = &'e Emission>,
    ) -> Result<RowResult<'a>, Gap> {
        let old_id = self.entity(source_id)?;
        let source_entity = self.source.entity(source_id);
        let (existence, source_state) = match effect {
            Effect::Create(initial) => (Existence::Created, Some(*initial)),
            Effect::Move(taken) => (Existence::Unchanged, Some(source_entity.move_(*taken).to)),
            Effect::Update | Effect::Keep | Effect::Reject { .. } => (Existence::Unchanged, None),
            Effect::Delete => (Existence::Deleted, None),
        };
        let state = source_state.map(|state| self.state(source_id, state)).transpose()?;

        let cleared = clears.iter().map(|field| (*field, &ValueExpr::Absent));
        let assigned = sets.iter().map(|Assignment { field, value, at: _ }| (*field, value));
        let fields = self.written_fields(source_entity, self.versions.old.entity(old_id), cleared.chain(assigned))?;

        let mut events = Vec::new();
        for Emission { event, payload } in emits {
            events.push(self.payload(&self.versions.old.events, &self.source.events[event.0], payload)?);
        }
        Ok(RowResult { entity: old_id, existence, state, fields, events })
    }

    /// Translates the writes to the fields of a row. It leaves out a field that only one version stores, because the
    /// comparison of the wire formats reports that field.
    fn written_fields<'v>(
        &self,
        source_entity: &'a Entity,
        old_entity: &'a Entity,
        writes: impl Iterator<Item = (FieldId, &'v ValueExpr)>,
    ) -> Result<BTreeMap<FieldId, WrittenValue>, Gap> {
        let new = self.versions.new;
        let new_fields = source_entity.namesake_in(&new.entities).map_or(&[][..], |entity| &entity.fields);

        let mut written = BTreeMap::new();
        for (source_id, value) in writes {
            let source_field = source_entity.field(source_id);
            if let Some(old_index) = source_field.position_in(&old_entity.fields)
                && source_field.namesake_in(new_fields).is_some()
            {
                let types = Types { old: &old_entity.fields[old_index].ty, source: &source_field.ty };
                written.insert(FieldId(old_index), self.written_value(value, types)?);
            }
        }
        Ok(written)
    }

    /// Translates an event or an error of the source to its namesake among `old_payloads`.
    fn payload(
        &self,
        old_payloads: &'a [Payload],
        source: &'a Payload,
        values: &[ValueExpr],
    ) -> Result<NormalPayload<'a>, Gap> {
        let old = source.namesake_in(old_payloads).ok_or_else(|| Gap::Unknown(format!("`{}`", source.name)))?;
        Ok(NormalPayload { declared: old, values: self.written_values(&old.fields, &source.fields, values)? })
    }

    /// Translates the values of the source's fields to one value for each old field.
    fn written_values(
        &self,
        old: &'a [Field],
        source: &'a [Field],
        values: &[ValueExpr],
    ) -> Result<Vec<WrittenValue>, Gap> {
        let written = old.iter().map(|field| match field.position_in(source) {
            Some(index) => self.written_value(&values[index], Types { old: &field.ty, source: &source[index].ty }),
            None => Ok(WrittenValue::Absent),
        });
        written.collect()
    }

    /// Translates a value that is written to a place with these types.
    fn written_value(&self, value: &ValueExpr, types: Types<'a>) -> Result<WrittenValue, Gap> {
        // The JSON of the value must mean the same in both types, which is not so for a string and an instant. The
        // types of a built record are compared field by field below, and an absent value fits any type.
        if !matches!(value, ValueExpr::Record(..) | ValueExpr::Absent | ValueExpr::If(_)) {
            self.require(types, Likeness::Meaning)?;
        }
        Ok(match value {
            ValueExpr::If(choice) => {
                let [then, otherwise] = choice.branches().map(|branch| self.written_value(branch, types));
                WrittenValue::If(self.condition(choice.condition())?, [then?, otherwise?].into())
            }
            ValueExpr::Retained(retained) => WrittenValue::Retained(self.operand(retained.count())?),
            ValueExpr::Absent => WrittenValue::Absent,
            ValueExpr::Literal(literal) => WrittenValue::Value(Expr::Literal(self.literal(literal, types.old)?)),
            ValueExpr::Number(condition) if condition.is_condition() => WrittenValue::Value(self.condition(condition)?),
            ValueExpr::Number(number) => WrittenValue::Value(self.operand(number)?),
            ValueExpr::Path(path) => match self.read_value_as(path, types.old) {
                Ok(place) => WrittenValue::Read { path: place.path, optional: place.optional },
                // The path leads to an optional input that only the new version has, so old clients leave it out.
                Err(Gap::NotSent) => WrittenValue::Absent,
                Err(gap) => return Err(gap),
            },
            ValueExpr::Record(id, values) => {
                match (self.versions.old.underlying_kind(types.old), &self.source.type_def(*id).kind) {
                    (Some(TypeKind::Record(old)), TypeKind::Record(source)) => {
                        WrittenValue::Record(self.written_values(old, source, values)?)
                    }
                    _ => return Err(self.other_type(types.source)),
                }
            }
            ValueExpr::List(list, edits) => {
                let item = self.item_types(types)?;
                let edits = edits.iter().map(|(edit, element)| Ok((*edit, self.written_value(element, item)?)));
                WrittenValue::List(Box::new(self.written_value(list, types)?), edits.collect::<Result<_, Gap>>()?)
            }
        })
    }
}
