//! The normal form of a command, and the conditions under which two of them give different results.
//!
//! A condition may hold where the results are equal, and is then only harder to refute. It never fails where they
//! differ. Fields that only one declaration stores are left out: `wire` reports them as breaking.
//!
//! These conditions are guards, so the analysis and Z3 decide them like any other. Only a run counts as an example,
//! because the world of a solver may be unreachable.

use super::Versions;
use super::logic::{FALSE, TRUE, all, any, compare, constant, differ, not, some_row};
use super::observe::entity_named;
use super::translate::{Gap, Translator, Types};
use super::type_likeness::Likeness;
use selvedge_spec::ir::{
    Assignment, Change, Command, Comparison, Effect, Emission, EntityId, Expr, Field, FieldId, ListEdit, Outcome, Path,
    Payload, RelatedChange, Root, Slot, StateId, Step, System, Target, Type, TypeKind, ValueExpr,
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
        let old = normal_forms(versions, versions.old, before)?;
        let new = normal_forms(versions, versions.new, after)?;

        let mut accepts = Vec::new();
        let mut breaks = Vec::new();
        for one in &old {
            let same = new.iter().find(|other| other.wire == one.wire);
            let differs = match (&one.result, same.and_then(|other| other.result.as_ref())) {
                (Some(one), Some(other)) => one.differs(other, versions.old),
                _ => TRUE,
            };
            if same.is_some_and(|other| other.answers == one.answers) {
                breaks.push(all([one.answers.clone(), differs]));
                continue;
            }
            let is_same = all([same.map_or(FALSE, |other| other.answers.clone()), not(differs)]);
            let accepting = new.iter().filter(|other| one.rejects && !other.rejects && other.wire != one.wire);
            let is_accepted = any(accepting.map(|other| other.answers.clone()));
            accepts.push(all([one.answers.clone(), is_accepted.clone()]));
            breaks.push(all([one.answers.clone(), not(is_same), not(is_accepted)]));
        }

        let of_successes = old.iter().zip(&breaks).filter(|(outcome, _)| !outcome.rejects);
        let changes_success = any(of_successes.map(|(_, condition)| condition.clone()));
        Ok(Self { accepts: any(accepts), breaks: any(breaks), changes_success })
    }
}

struct NormalOutcome<'a> {
    wire: &'a str,
    rejects: bool,
    /// The guard holds, and none above it.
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

struct NormalResult<'a> {
    own: RowResult<'a>,
    error: Vec<Message<'a>>,
    others: Vec<(Target, RowResult<'a>)>,
}

/// The change of one row, and its events.
struct RowResult<'a> {
    entity: EntityId,
    existence: Existence,
    /// The state after the step, if the outcome sets it.
    state: Option<StateId>,
    fields: BTreeMap<FieldId, WrittenValue>,
    events: Vec<Message<'a>>,
}

#[derive(Clone, Copy, PartialEq)]
enum Existence {
    Created,
    Unchanged,
    Deleted,
}

/// An event or an error of the old declaration, with a term for each of its fields.
type Message<'a> = (&'a Payload, Vec<WrittenValue>);

/// The normal form of a value expression.
#[derive(Clone, PartialEq)]
enum WrittenValue {
    Absent,
    /// A constant or a computed number.
    Value(Expr),
    /// A path, and true if its value can be absent.
    Read(Path, bool),
    Record(Vec<Self>),
    List(Box<Self>, Vec<(ListEdit, Self)>),
}

impl<'a> Translator<'a> {
    fn result(&self, entity: EntityId, outcome: &Outcome) -> Result<NormalResult<'a>, Gap> {
        let Outcome { effect, sets, clears, also, emits, more_emits, guard: _, wire: _, name: _, docs: _, guard_at: _ } =
            outcome;
        let own = self.row_result(Change { entity, effect, sets, clears }, emits.iter().chain(more_emits))?;
        let mut error = Vec::new();
        if let Effect::Reject { error: id, payload } = effect {
            error.push(self.message(&self.versions.old.errors, &self.source.errors[id.0], payload)?);
        }
        let mut others = also.iter().map(|also| self.related(also)).collect::<Result<Vec<_>, _>>()?;
        // All values are read before the step, so the order of changes shows only in the order of their events.
        others.sort_by_cached_key(|(target, row)| {
            row.events.is_empty().then(|| match target {
                Target::One(lookup) => (row.entity, Some(lookup.clone()), None),
                Target::Each { condition, .. } => (row.entity, None, Some(condition.clone())),
            })
        });
        Ok(NormalResult { own, error, others })
    }

    fn related(&self, also: &RelatedChange) -> Result<(Target, RowResult<'a>), Gap> {
        let RelatedChange { target, emits, effect: _, sets: _, clears: _, at: _ } = also;
        Ok(match target {
            Target::One(lookup) => (Target::One(self.lookup(lookup)?), self.row_result(also.change(), emits)?),
            Target::Each { entity, condition } => {
                let (inner, old) = (self.bind(*entity), self.entity(*entity)?);
                if !emits.is_empty() {
                    // The events come in the order of the keys.
                    let keys = Types { old: self.versions.old.identity(old), source: self.source.identity(*entity) };
                    self.require(keys, Likeness::Layout)?;
                }
                let target = Target::Each { entity: old, condition: inner.condition(condition)? };
                (target, inner.row_result(also.change(), emits)?)
            }
        })
    }

    fn row_result<'e>(
        &self,
        Change { entity: id, effect, sets, clears }: Change<'_>,
        emits: impl IntoIterator<Item = &'e Emission>,
    ) -> Result<RowResult<'a>, Gap> {
        let Versions { old, new } = self.versions;
        let (entity, source) = (self.entity(id)?, self.source.entity(id));
        let (existence, state) = match effect {
            Effect::Create | Effect::CreateIn(_) => (Existence::Created, Some(source.created_in(effect))),
            Effect::Move(taken) => (Existence::Unchanged, Some(source.move_(*taken).to)),
            Effect::Update | Effect::Keep | Effect::Reject { .. } => (Existence::Unchanged, None),
            Effect::Delete => (Existence::Deleted, None),
        };
        let state = state.map(|state| self.state(id, state)).transpose()?;

        let in_new = entity_named(new, source.name.as_str()).map_or(&[][..], |id| &new.entity(id).fields);
        let cleared = clears.iter().map(|field| (*field, &ValueExpr::Absent));
        let mut fields = BTreeMap::new();
        for (field, value) in cleared.chain(sets.iter().map(|Assignment { field, value, at: _ }| (*field, value))) {
            let field = source.field(field);
            let is_same = |other: &Field| other.wire == field.wire;
            if let Some(index) = old.entity(entity).fields.iter().position(is_same)
                && in_new.iter().any(is_same)
            {
                let types = Types { old: &old.entity(entity).fields[index].ty, source: &field.ty };
                fields.insert(FieldId(index), self.term(value, types)?);
            }
        }
        let event =
            |Emission { event, payload }: &Emission| self.message(&old.events, &self.source.events[event.0], payload);
        let events = emits.into_iter().map(event).collect::<Result<_, _>>()?;
        Ok(RowResult { entity, existence, state, fields, events })
    }

    fn message(&self, known: &'a [Payload], source: &'a Payload, values: &[ValueExpr]) -> Result<Message<'a>, Gap> {
        let old = known.iter().find(|old| old.name.text == source.name.text);
        let old = old.ok_or_else(|| Gap::Unknown(format!("`{}`", source.name)))?;
        Ok((old, self.terms(&old.fields, &source.fields, values)?))
    }

    /// Translates the values of the source's fields to one term for each old field.
    fn terms(&self, old: &'a [Field], source: &'a [Field], values: &[ValueExpr]) -> Result<Vec<WrittenValue>, Gap> {
        let term = |field: &'a Field| match source.iter().position(|other| other.wire == field.wire) {
            Some(index) => self.term(&values[index], Types { old: &field.ty, source: &source[index].ty }),
            None => Ok(WrittenValue::Absent),
        };
        old.iter().map(term).collect()
    }

    /// Translates a value that is written to a place with these types.
    fn term(&self, value: &ValueExpr, types: Types<'a>) -> Result<WrittenValue, Gap> {
        if !matches!(value, ValueExpr::Record(..) | ValueExpr::Absent) {
            self.require(types, Likeness::Meaning)?;
        }
        Ok(match value {
            ValueExpr::Absent => WrittenValue::Absent,
            ValueExpr::Literal(literal) => WrittenValue::Value(Expr::Literal(self.literal(literal, types.old)?)),
            ValueExpr::Number(condition) if condition.is_condition() => WrittenValue::Value(self.condition(condition)?),
            ValueExpr::Number(number) => WrittenValue::Value(self.operand(number)?),
            ValueExpr::Path(path) => match self.value_for(path, types.old) {
                Ok(place) => WrittenValue::Read(place.path, place.optional),
                Err(Gap::NotSent) => WrittenValue::Absent,
                Err(gap) => return Err(gap),
            },
            ValueExpr::Record(id, values) => {
                match (self.versions.old.underlying_kind(types.old), &self.source.type_def(*id).kind) {
                    (Some(TypeKind::Record(old)), TypeKind::Record(source)) => {
                        WrittenValue::Record(self.terms(old, source, values)?)
                    }
                    _ => return Err(self.other_type(types.source)),
                }
            }
            ValueExpr::List(list, edits) => {
                let item = self.item_types(types)?;
                let edits = edits.iter().map(|(edit, element)| Ok((*edit, self.term(element, item)?)));
                WrittenValue::List(Box::new(self.term(list, types)?), edits.collect::<Result<_, Gap>>()?)
            }
        })
    }
}

impl NormalResult<'_> {
    fn differs(&self, other: &Self, old: &System) -> Expr {
        let mut parts = vec![
            self.own.differs(&other.own, &Root::Row, old),
            messages_differ(&self.error, &other.error, old),
            constant(self.others.len() != other.others.len()),
        ];
        for ((first, one), (second, other)) in self.others.iter().zip(&other.others) {
            parts.push(match (first, second) {
                _ if one.entity != other.entity => TRUE,
                (Target::One(first), Target::One(second)) => {
                    let keys = [first, second].map(|lookup| WrittenValue::Read(lookup.key.clone(), false));
                    let row = Root::Other(Box::new(first.clone()));
                    any([keys[0].differs(&keys[1], old.identity(one.entity), old), one.differs(other, &row, old)])
                }
                (Target::Each { condition: first, .. }, Target::Each { condition: second, .. }) => {
                    let changed = all([first.clone(), one.differs(other, &Root::Bound(0), old)]);
                    some_row(one.entity, any([differ(first.clone(), second.clone()), changed]))
                }
                _ => TRUE,
            });
        }
        any(parts)
    }
}

impl RowResult<'_> {
    /// States that two changes of one row leave it different, or emit different events.
    fn differs(&self, other: &Self, row: &Root, old: &System) -> Expr {
        if self.existence != other.existence {
            return TRUE;
        }
        let state = match (self.state, other.state) {
            (Some(state), None) | (None, Some(state)) => not(Expr::In(row.clone(), [state].into())),
            (one, other) => constant(one != other),
        };
        let fields = self.fields.keys().chain(other.fields.keys()).map(|id| {
            let field = old.entity(self.entity).field(*id);
            let unwritten = match self.existence {
                Existence::Unchanged => WrittenValue::Read(
                    Path { root: row.clone(), steps: vec![Step::Slot(Slot::Field(*id))] },
                    field.optional,
                ),
                Existence::Created | Existence::Deleted => WrittenValue::Absent,
            };
            let [one, other] = [self, other].map(|result| result.fields.get(id).unwrap_or(&unwritten));
            one.differs(other, &field.ty, old)
        });
        any(fields.chain([state, messages_differ(&self.events, &other.events, old)]))
    }
}

fn messages_differ(one: &[Message<'_>], other: &[Message<'_>], old: &System) -> Expr {
    let differs = |((first, one), (second, other)): (&Message<'_>, &Message<'_>)| {
        if first.name.text == second.name.text { fields_differ(&first.fields, one, other, old) } else { TRUE }
    };
    any(one.iter().zip(other).map(differs).chain([constant(one.len() != other.len())]))
}

fn fields_differ(fields: &[Field], one: &[WrittenValue], other: &[WrittenValue], old: &System) -> Expr {
    any(fields.iter().zip(one.iter().zip(other)).map(|(field, (one, other))| one.differs(other, &field.ty, old)))
}

impl WrittenValue {
    fn differs(&self, other: &Self, ty: &Type, old: &System) -> Expr {
        if self == other {
            return FALSE;
        }
        let values = match (old.underlying_kind(ty), old.underlying_type(ty)) {
            (Some(TypeKind::Record(fields)), _) => {
                fields_differ(fields, &self.parts(fields), &other.parts(fields), old)
            }
            // Conditions cannot compare these.
            (Some(TypeKind::External(_)), _) | (_, Type::Json | Type::List(_) | Type::Set(_)) => TRUE,
            _ => match self.scalar().zip(other.scalar()) {
                Some((one, other)) if one.is_condition() || other.is_condition() => differ(one, other),
                Some((one, other)) => compare(Comparison::Ne, one, other),
                None => TRUE,
            },
        };
        any([differ(self.is_present(), other.is_present()), all([self.is_present(), other.is_present(), values])])
    }

    fn is_present(&self) -> Expr {
        match self {
            Self::Read(path, true) => Expr::Is(path.clone(), true),
            other => constant(*other != Self::Absent),
        }
    }

    fn scalar(&self) -> Option<Expr> {
        match self {
            Self::Value(value) => Some(value.clone()),
            Self::Read(path, _) => Some(Expr::Path(path.clone())),
            Self::Absent | Self::Record(_) | Self::List(..) => None,
        }
    }

    fn of_key_field(field: Option<&Expr>) -> Self {
        match field {
            None => Self::Absent,
            Some(Expr::Path(path)) => Self::Read(path.clone(), false),
            Some(Expr::Record(_, fields)) => {
                Self::Record(fields.iter().map(|field| Self::of_key_field(field.as_ref())).collect())
            }
            Some(value) => Self::Value(value.clone()),
        }
    }

    /// The fields of a record that is present.
    fn parts(&self, fields: &[Field]) -> Vec<Self> {
        let part = |(index, field): (usize, &Field)| match self {
            Self::Record(parts) => parts[index].clone(),
            Self::Read(path, _) if let Some(parts) = path.built_key() => Self::of_key_field(parts[index].as_ref()),
            Self::Read(Path { root, steps }, _) => Self::Read(
                Path { root: root.clone(), steps: [steps, &[Step::Field(index)][..]].concat() },
                field.optional,
            ),
            Self::Absent | Self::Value(_) | Self::List(..) => self.clone(),
        };
        fields.iter().enumerate().map(part).collect()
    }
}
