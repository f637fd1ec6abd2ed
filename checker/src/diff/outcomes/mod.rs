//! The normal form of a command, and the conditions under which two of them give different results.
//!
//! A condition may hold where the results are equal, and is then only harder to refute. It never fails where they
//! differ. Fields that only one declaration stores are left out: `wire` reports them as breaking.
//!
//! These conditions are guards, so the analysis and Z3 decide them like any other. Only a run counts as an example,
//! because the world of a solver may be unreachable.
//!
//! ```text
//! old:  too_much when input.amount > 100 => reject ...;   paid otherwise => move pay;
//! new:  too_much when input.amount > 200 => reject ...;   paid otherwise => move pay;
//! ```
//!
//! Here [`Differences::accepts`] holds for the amounts from 101 to 200, and no amount satisfies [`Differences::breaks`].
//! With the versions exchanged, those amounts satisfy `breaks`.

mod results;

use super::Versions;
use super::logic::{FALSE, TRUE, all, any, not};
use super::observe::entity_named;
use super::translate::{Gap, Translator, Types};
use super::type_likeness::Likeness;
use results::results_differ;
use selvedge_spec::ir::{
    Assignment, Change, Command, Effect, Emission, EntityId, Expr, Field, FieldId, ListEdit, Lookup, Outcome, Path,
    Payload, RelatedChange, StateId, System, Target, TypeKind, ValueExpr,
};
use std::collections::BTreeMap;

/// The conditions on world and input under which the new command differs from the old one.
pub(super) struct Differences {
    /// It accepts, by another outcome, what the old one rejects.
    pub(super) accepts: Expr,
    /// It has a different result in any other way.
    pub(super) breaks: Expr,
    /// The part of `breaks` in which the old one does not reject.
    pub(super) changes_success: Expr,
}

impl Differences {
    pub(super) fn new(versions: Versions<'_>, before: &Command, after: &Command) -> Result<Self, Gap> {
        let old_outcomes = normal_forms(versions, versions.old, before)?;
        let new_outcomes = normal_forms(versions, versions.new, after)?;

        let mut accepts = Vec::new();
        let mut breaks = Vec::new();
        let mut changes_success = Vec::new();
        for old in &old_outcomes {
            let namesake = new_outcomes.iter().find(|new| new.wire == old.wire);
            let result_differs = match (&old.result, namesake.and_then(|new| new.result.as_ref())) {
                (Some(old_result), Some(new_result)) => results_differ(versions.old, old_result, new_result),
                _ => TRUE,
            };

            let breaks_here = if namesake.is_some_and(|new| new.answers == old.answers) {
                // The namesake answers in the same cases, so only its result can differ.
                all([old.answers.clone(), result_differs])
            } else {
                // Where `old` answered, the new command does the same, accepts what was rejected, or breaks clients.
                let is_same = all([namesake.map_or(FALSE, |new| new.answers.clone()), not(result_differs)]);
                let accepting = new_outcomes.iter().filter(|new| old.rejects && !new.rejects && new.wire != old.wire);
                let is_accepted = any(accepting.map(|new| new.answers.clone()));
                accepts.push(all([old.answers.clone(), is_accepted.clone()]));
                all([old.answers.clone(), not(is_same), not(is_accepted)])
            };
            if !old.rejects {
                changes_success.push(breaks_here.clone());
            }
            breaks.push(breaks_here);
        }

        Ok(Self { accepts: any(accepts), breaks: any(breaks), changes_success: any(changes_success) })
    }
}

/// An outcome of either version, with the ids of the old declaration.
struct NormalOutcome<'a> {
    wire: &'a str,
    rejects: bool,
    /// The condition that this outcome answers: its guard holds, and none above it.
    answers: Expr,
    /// `None` if the old declaration cannot express the result.
    result: Option<NormalResult<'a>>,
}

fn normal_forms<'a>(
    versions: Versions<'a>,
    system: &'a System,
    command: &'a Command,
) -> Result<Vec<NormalOutcome<'a>>, Gap> {
    let translator = Translator::new(versions, system).on(command.entity).in_command(command)?;
    let mut none_above = TRUE;
    let mut outcomes = Vec::new();
    for outcome in &command.outcomes {
        let guard = outcome.guard.as_ref().map_or(Ok(TRUE), |guard| translator.condition(guard))?;
        outcomes.push(NormalOutcome {
            wire: &outcome.wire,
            rejects: outcome.is_rejection(),
            answers: all([none_above.clone(), guard.clone()]),
            result: translator.result(command.entity, outcome).ok(),
        });
        none_above = all([none_above, not(guard)]);
    }
    Ok(outcomes)
}

/// All that an outcome does, with the ids of the old declaration.
struct NormalResult<'a> {
    addressed: RowResult<'a>,
    /// The error, if the outcome rejects.
    error: Option<NormalPayload<'a>>,
    /// The changes of other rows, sorted by [`ChangeOrder`].
    related: Vec<RelatedResult<'a>>,
}

/// An `also` clause: the rows that it selects, and what it does to each.
struct RelatedResult<'a> {
    target: Target,
    row: RowResult<'a>,
}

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

/// The change of one row, and its events.
struct RowResult<'a> {
    entity: EntityId,
    existence: Existence,
    /// The state after the step, if the outcome sets it.
    state: Option<StateId>,
    fields: BTreeMap<FieldId, WrittenValue>,
    events: Vec<NormalPayload<'a>>,
}

#[derive(Clone, Copy, PartialEq)]
enum Existence {
    Created,
    Unchanged,
    Deleted,
}

/// An event or an error of the old declaration, with a value for each of its fields.
struct NormalPayload<'a> {
    declared: &'a Payload,
    values: Vec<WrittenValue>,
}

/// The normal form of a value expression.
#[derive(Clone, PartialEq)]
enum WrittenValue {
    Absent,
    /// A constant or a computed number.
    Value(Expr),
    /// The value at a path.
    Read {
        path: Path,
        optional: bool,
    },
    Record(Vec<Self>),
    List(Box<Self>, Vec<(ListEdit, Self)>),
}

impl<'a> Translator<'a> {
    fn result(&self, entity: EntityId, outcome: &Outcome) -> Result<NormalResult<'a>, Gap> {
        let Outcome { effect, sets, clears, also, emits, more_emits, guard: _, wire: _, name: _, docs: _, guard_at: _ } =
            outcome;
        let addressed = self.row_result(Change { entity, effect, sets, clears }, emits.iter().chain(more_emits))?;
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
                    // The events come in the order of the keys.
                    let keys = Types { old: self.versions.old.identity(old), source: self.source.identity(*entity) };
                    self.require(keys, Likeness::Layout)?;
                }
                let target = Target::Each { entity: old, condition: inner.condition(condition)? };
                RelatedResult { target, row: inner.row_result(also.change(), emits)? }
            }
        })
    }

    fn row_result<'e>(
        &self,
        Change { entity: id, effect, sets, clears }: Change<'_>,
        emits: impl IntoIterator<Item = &'e Emission>,
    ) -> Result<RowResult<'a>, Gap> {
        let Versions { old, new } = self.versions;
        let entity = self.entity(id)?;
        let source = self.source.entity(id);
        let (existence, state) = match effect {
            Effect::Create | Effect::CreateIn(_) => (Existence::Created, Some(source.created_in(effect))),
            Effect::Move(taken) => (Existence::Unchanged, Some(source.move_(*taken).to)),
            Effect::Update | Effect::Keep | Effect::Reject { .. } => (Existence::Unchanged, None),
            Effect::Delete => (Existence::Deleted, None),
        };
        let state = state.map(|state| self.state(id, state)).transpose()?;

        let new_fields = entity_named(new, source.name.as_str()).map_or(&[][..], |id| &new.entity(id).fields);
        let cleared = clears.iter().map(|field| (*field, &ValueExpr::Absent));
        let mut fields = BTreeMap::new();
        for (field, value) in cleared.chain(sets.iter().map(|Assignment { field, value, at: _ }| (*field, value))) {
            let field = source.field(field);
            let is_same = |other: &Field| other.wire == field.wire;
            // Only the fields that both declarations store are compared.
            if let Some(index) = old.entity(entity).fields.iter().position(is_same)
                && new_fields.iter().any(is_same)
            {
                let types = Types { old: &old.entity(entity).fields[index].ty, source: &field.ty };
                fields.insert(FieldId(index), self.written_value(value, types)?);
            }
        }

        let mut events = Vec::new();
        for Emission { event, payload } in emits {
            events.push(self.payload(&old.events, &self.source.events[event.0], payload)?);
        }
        Ok(RowResult { entity, existence, state, fields, events })
    }

    /// Translates an event or an error of the source to its namesake among `old_payloads`.
    fn payload(
        &self,
        old_payloads: &'a [Payload],
        source: &'a Payload,
        values: &[ValueExpr],
    ) -> Result<NormalPayload<'a>, Gap> {
        let old = old_payloads.iter().find(|old| old.name.text == source.name.text);
        let old = old.ok_or_else(|| Gap::Unknown(format!("`{}`", source.name)))?;
        Ok(NormalPayload { declared: old, values: self.written_values(&old.fields, &source.fields, values)? })
    }

    /// Translates the values of the source's fields to one value for each old field.
    fn written_values(
        &self,
        old: &'a [Field],
        source: &'a [Field],
        values: &[ValueExpr],
    ) -> Result<Vec<WrittenValue>, Gap> {
        let written = old.iter().map(|field| match source.iter().position(|other| other.wire == field.wire) {
            Some(index) => self.written_value(&values[index], Types { old: &field.ty, source: &source[index].ty }),
            None => Ok(WrittenValue::Absent),
        });
        written.collect()
    }

    /// Translates a value that is written to a place with these types.
    fn written_value(&self, value: &ValueExpr, types: Types<'a>) -> Result<WrittenValue, Gap> {
        // The types of a built record are compared field by field below, and an absent value fits any type.
        if !matches!(value, ValueExpr::Record(..) | ValueExpr::Absent) {
            self.require(types, Likeness::Meaning)?;
        }
        Ok(match value {
            ValueExpr::Absent => WrittenValue::Absent,
            ValueExpr::Literal(literal) => WrittenValue::Value(Expr::Literal(self.literal(literal, types.old)?)),
            ValueExpr::Number(condition) if condition.is_condition() => WrittenValue::Value(self.condition(condition)?),
            ValueExpr::Number(number) => WrittenValue::Value(self.operand(number)?),
            ValueExpr::Path(path) => match self.value_for(path, types.old) {
                Ok(place) => WrittenValue::Read { path: place.path, optional: place.optional },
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
