//! Rebuilds rows from events.
//!
//! A consumer of events knows the row before the event, the payload and the declaration, but not the command. [`fold`]
//! therefore replays every outcome that can have emitted the event, with the inputs that the payload contains. All
//! outcomes that are possible must leave the same row. Of several events of a row, the first describes its change.

use super::effect::{EffectError, effect};
use super::step::outcome_name;
use super::{FoldError, Row, RowChange, Value, arithmetic};
use crate::ir::{
    Change, Command, Elements, EntityId, EventId, Expr, FieldId, ListEdit, Outcome, Path, Root, Slot, Step, System,
    Target, Time, ValueExpr, timestamps_of_max,
};
use crate::sort::inserted;
use std::borrow::Cow;
use std::collections::BTreeSet;

/// A value that may be absent, if it can be inferred from the event.
type Inferred = Result<Option<Value>, NotInferable>;

/// The value cannot be inferred from the event.
struct NotInferable;

/// Returns the row after an event, or `None` if the event deletes it.
///
/// # Errors
/// Returns a [`FoldError`] if the event does not determine the row.
pub fn fold(
    system: &System,
    entity: EntityId,
    before: Option<&Row>,
    event: EventId,
    payload: &[Option<Value>],
) -> Result<Option<Row>, FoldError> {
    let everything = inserted((0..system.entity(entity).fields.len()).map(|index| Slot::Field(FieldId(index))));
    fold_kept(system, entity, &everything, before, event, payload)
}

/// Like [`fold`], for a consumer that stores only the columns in `kept`, besides the key and the state. All other
/// fields are absent and are not read.
///
/// # Errors
/// Returns a [`FoldError`] if the event does not determine the row.
pub fn fold_kept(
    system: &System,
    entity: EntityId,
    kept: &BTreeSet<Slot>,
    before: Option<&Row>,
    event: EventId,
    payload: &[Option<Value>],
) -> Result<Option<Row>, FoldError> {
    let before = before.map(|row| as_kept(row, kept));
    let before = before.as_ref();
    let mut rows = Vec::new();
    for emitted in emissions(system, entity, event, (kept, before), payload) {
        if let Replay::Leaves(row) = emitted.replay(system)? {
            rows.push((emitted.name(), row));
        }
    }
    agreed(system, event, rows)?.ok_or_else(|| FoldError::Impossible {
        event: event_name(system, event),
        place: before.map_or("absent", |row| system.entity(entity).state(row.state).name.as_str()).to_owned(),
    })
}

/// Lists everything that the event lacks if [`fold_kept`] returns [`FoldError::NotCarried`], which names the first.
#[must_use]
pub fn not_carried(
    system: &System,
    entity: EntityId,
    kept: &BTreeSet<Slot>,
    before: Option<&Row>,
    event: EventId,
    payload: &[Option<Value>],
) -> Vec<FoldError> {
    let before = before.map(|row| as_kept(row, kept));
    let emissions = emissions(system, entity, event, (kept, before.as_ref()), payload);
    let lacking = emissions.filter(|emitted| matches!(emitted.replay(system), Err(FoldError::NotCarried { .. })));
    lacking
        .flat_map(|emitted| emitted.lacks().map(|field| emitted.not_carried(system, field)).collect::<Vec<_>>())
        .collect()
}

/// Returns the key of the row that an event concerns.
///
/// # Errors
/// Returns an error if no outcome that emits the event adds the key to it, or if two outcomes add different keys.
pub fn event_key(
    system: &System,
    entity: EntityId,
    event: EventId,
    payload: &[Option<Value>],
) -> Result<Value, FoldError> {
    let kept = BTreeSet::new();
    let emissions = emissions(system, entity, event, (&kept, None), payload);
    let keys = emissions.filter_map(|emitted| Some((emitted.name(), emitted.key()?))).collect();
    agreed(system, event, keys)?.ok_or_else(|| FoldError::NoIdentity { event: event_name(system, event) })
}

/// Removes the fields that the consumer does not store.
fn as_kept(row: &Row, kept: &BTreeSet<Slot>) -> Row {
    let all_fields = row.fields.iter().enumerate();
    let fields = all_fields.map(|(index, value)| value.clone().filter(|_| kept.contains(&Slot::Field(FieldId(index)))));
    Row { fields: fields.collect(), ..row.clone() }
}

/// Returns the common result of all outcomes, or `None` if there are none.
fn agreed<T: PartialEq>(system: &System, event: EventId, results: Vec<(String, T)>) -> Result<Option<T>, FoldError> {
    let mut results = results.into_iter();
    let Some((first, value)) = results.next() else { return Ok(None) };
    match results.find(|(_, other)| *other != value) {
        None => Ok(Some(value)),
        Some((second, _)) => Err(FoldError::Ambiguous { event: event_name(system, event), first, second }),
    }
}

fn event_name(system: &System, event: EventId) -> String {
    system.events[event.0].name.text.clone()
}

/// An outcome that may have emitted the event.
struct Emitted<'a> {
    command: &'a Command,
    outcome: &'a Outcome,
    change: Change<'a>,
    /// The root at which the outcome reads the changed row.
    row: Root,
    event: EventId,
    sources: &'a [ValueExpr],
    payload: &'a [Option<Value>],
    kept: &'a BTreeSet<Slot>,
    before: Option<&'a Row>,
}

/// The result of replaying an outcome.
enum Replay {
    /// The outcome cannot have emitted this event.
    Impossible,
    /// The row after the outcome. `None` if it is deleted.
    Leaves(Option<Row>),
}

fn emissions<'a>(
    system: &'a System,
    entity: EntityId,
    event: EventId,
    (kept, before): (&'a BTreeSet<Slot>, Option<&'a Row>),
    payload: &'a [Option<Value>],
) -> impl Iterator<Item = Emitted<'a>> {
    let outcomes =
        system.commands.iter().flat_map(|command| command.outcomes.iter().map(move |outcome| (command, outcome)));
    outcomes.flat_map(move |(command, outcome)| {
        let related = outcome.also.iter().map(|also| (also.emits.first(), Some(&also.target)));
        let firsts = std::iter::once((outcome.emits.first(), None)).chain(related);
        firsts.zip(outcome.changes(command.entity)).filter_map(move |((first, target), change)| {
            let sources = &first.filter(|first| first.event == event && change.entity == entity)?.payload;
            let row = match target {
                None => Root::Row,
                Some(Target::One(lookup)) => Root::Other(Box::new(lookup.clone())),
                Some(Target::Each { .. }) => Root::Bound(0),
            };
            Some(Emitted { command, outcome, change, row, event, sources, payload, kept, before })
        })
    })
}

impl Emitted<'_> {
    /// Replays the outcome.
    fn replay(&self, system: &System) -> Result<Replay, FoldError> {
        let Some(key) = self.key() else { return Err(FoldError::NoIdentity { event: event_name(system, self.event) }) };
        if self.contradicted() {
            return Ok(Replay::Impossible);
        }
        match effect(system, self.change, &key, self.before, |set| {
            if self.keeps(Slot::Field(set.field)) {
                self.carried(&set.value).map_err(|NotInferable| set.field)
            } else {
                Ok(None)
            }
        }) {
            Ok(RowChange::Created(row) | RowChange::Replaced(row)) => Ok(Replay::Leaves(Some(row))),
            Ok(RowChange::Deleted) => Ok(Replay::Leaves(None)),
            Ok(RowChange::Unchanged) => Ok(Replay::Leaves(self.before.cloned())),
            Err(EffectError::Presence | EffectError::Start) => Ok(Replay::Impossible),
            Err(EffectError::Value(field)) => Err(self.not_carried(system, field)),
        }
    }

    /// The written fields whose new values cannot be inferred from the event.
    fn lacks(&self) -> impl Iterator<Item = FieldId> {
        let kept = self.change.sets.iter().filter(|set| self.keeps(Slot::Field(set.field)));
        kept.filter(|set| self.carried(&set.value).is_err()).map(|set| set.field)
    }

    /// The key: from the row if it exists, otherwise from the payload.
    fn key(&self) -> Option<Value> {
        if let Some(row) = self.before {
            return Some(row.key.clone());
        }
        let position = self.sources.iter().position(|source| self.is_key(source))?;
        self.payload[position].clone()
    }

    fn is_key(&self, source: &ValueExpr) -> bool {
        let ValueExpr::Path(path) = source else { return false };
        match (&self.row, path.steps.as_slice()) {
            (Root::Row, [Step::Input(index)]) => *index == self.command.key_input,
            (Root::Other(lookup), _) if lookup.key == *path => true,
            (row, steps) => path.root == *row && steps == [Step::Slot(Slot::Key)],
        }
    }

    /// Returns true if the payload contains another value than this outcome would have produced.
    fn contradicted(&self) -> bool {
        let mut pairs = self.sources.iter().zip(self.payload);
        pairs.any(|(source, carried)| self.known(source).is_ok_and(|expected| expected != *carried))
    }

    /// Evaluates an expression that does not depend on the input.
    fn known(&self, source: &ValueExpr) -> Inferred {
        match source {
            ValueExpr::Literal(literal) => Ok(Some(Value::from(literal))),
            ValueExpr::Retained(_) => Err(NotInferable),
            ValueExpr::Absent => Ok(None),
            ValueExpr::Record(_, fields) => {
                let fields: Result<Vec<_>, NotInferable> = fields.iter().map(|field| self.known(field)).collect();
                Ok(Some(Value::Record(fields?.into())))
            }
            ValueExpr::Path(_) if self.is_key(source) => {
                self.before.map(|row| Some(row.key.clone())).ok_or(NotInferable)
            }
            ValueExpr::Path(path) => self.stored(path),
            ValueExpr::If(choice) => self.known(choice.branch(holds(choice.condition(), &|path| self.known(path))?)),
            ValueExpr::Number(number) => compute(number, &|path| self.known(path)),
            ValueExpr::List(list, edits) => edited(list, edits, &|part| self.known(part)),
        }
    }

    fn keeps(&self, slot: Slot) -> bool {
        !matches!(slot, Slot::Field(_)) || self.kept.contains(&slot)
    }

    /// Reads a value of the row before the event.
    fn stored(&self, path: &Path) -> Inferred {
        let Step::Slot(slot) = path.steps[0] else { return Err(NotInferable) };
        if path.root != self.row || !self.keeps(slot) {
            return Err(NotInferable);
        }
        let row = self.before.ok_or(NotInferable)?;
        project(row.slot(slot), &path.steps[1..])
    }

    /// Evaluates an expression with the inputs that the payload contains.
    fn carried(&self, source: &ValueExpr) -> Inferred {
        if let Ok(value) = self.known(source) {
            return Ok(value);
        }
        if let Some(position) = self.sources.iter().position(|carrier| carrier == source) {
            return Ok(self.payload[position].clone());
        }
        match source {
            ValueExpr::Record(_, fields) => {
                let fields: Result<Vec<_>, NotInferable> = fields.iter().map(|field| self.carried(field)).collect();
                Ok(Some(Value::Record(fields?.into())))
            }
            ValueExpr::Path(path) if path.steps.len() > 1 => self.within(path),
            ValueExpr::If(choice) => {
                self.carried(choice.branch(holds(choice.condition(), &|path| self.carried(path))?))
            }
            ValueExpr::Number(number) => compute(number, &|path| self.carried(path)),
            ValueExpr::List(list, edits) => edited(list, edits, &|part| self.carried(part)),
            _ => Err(NotInferable),
        }
    }

    /// Reads a field of a record that the payload contains as a whole.
    fn within(&self, path: &Path) -> Inferred {
        let (last, outer) = path.steps.split_last().ok_or(NotInferable)?;
        let outer = self.carried(&ValueExpr::Path(Path { root: path.root.clone(), steps: outer.to_vec() }))?;
        project(outer.map(Cow::Owned), std::slice::from_ref(last))
    }

    fn name(&self) -> String {
        outcome_name(self.command, self.outcome)
    }

    fn not_carried(&self, system: &System, field: FieldId) -> FoldError {
        FoldError::NotCarried {
            event: event_name(system, self.event),
            field: system.entity(self.change.entity).field(field).name.text.clone(),
            outcome: self.name(),
        }
    }
}

/// Evaluates a condition from the values of its paths.
fn holds(condition: &Expr, read: &dyn Fn(&ValueExpr) -> Inferred) -> Result<bool, NotInferable> {
    let operand = |operand: &Expr| match operand {
        Expr::Literal(literal) => Ok(Some(Value::from(literal))),
        Expr::Path(path) => read(&ValueExpr::Path(path.clone())),
        number => compute(number, read),
    };
    match condition {
        Expr::Not(inner) => Ok(!holds(inner, read)?),
        Expr::All(parts) => parts.iter().try_fold(true, |all, part| Ok(all && holds(part, read)?)),
        Expr::Any(parts) => parts.iter().try_fold(false, |any, part| Ok(any || holds(part, read)?)),
        Expr::Implies(premise, conclusion) => Ok(!holds(premise, read)? || holds(conclusion, read)?),
        Expr::Is(path, some) => Ok(read(&ValueExpr::Path(path.clone()))?.is_some() == *some),
        Expr::Compare(comparison, left, right) => Ok(comparison.holds(operand(left)?.cmp(&operand(right)?))),
        flag => Ok(operand(flag)? == Some(Value::Bool(true))),
    }
}

/// Computes a number from the values of its paths.
fn compute(number: &Expr, read: &dyn Fn(&ValueExpr) -> Inferred) -> Inferred {
    if matches!(number, Expr::Time(Time::Instant(inner)) if **inner == Expr::Time(Time::Now)) {
        return Err(NotInferable);
    }
    let computed = arithmetic::evaluate(number, &|part| match part {
        Expr::Literal(literal) => integer(Some(&Value::from(literal))),
        Expr::Path(path) => integer(read(&ValueExpr::Path(path.clone()))?.as_ref()),
        // An event can carry the instant of its step.
        Expr::Time(Time::Now) => {
            integer(read(&ValueExpr::Number(Box::new(Expr::Time(Time::Instant(Box::new(part.clone()))))))?.as_ref())
        }
        Expr::Elements(all) if **all == Elements::length(all.list.clone()) => {
            match read(&ValueExpr::Path(all.list.clone()))?.and_then(|list| list.elements()) {
                Some(items) => Ok(items.len() as i128),
                _ => Err(NotInferable),
            }
        }
        _ => Err(NotInferable),
    })?;
    if number.is_instant() {
        let mut instant = Value::instant(computed);
        for operand in timestamps_of_max(number) {
            instant = instant.max(match operand {
                Expr::Literal(literal) => Value::from(literal),
                Expr::Path(path) => read(&ValueExpr::Path(path.clone()))?.ok_or(NotInferable)?,
                _ => return Err(NotInferable),
            });
        }
        return Ok(Some(instant));
    }
    Value::integer(computed).map(Some).ok_or(NotInferable)
}

/// Computes a list from the values of its parts.
fn edited(list: &ValueExpr, edits: &[(ListEdit, ValueExpr)], read: &dyn Fn(&ValueExpr) -> Inferred) -> Inferred {
    let edits = edits.iter().map(|(edit, element)| Ok((*edit, read(element)?.ok_or(NotInferable)?)));
    Ok(read(list)?.ok_or(NotInferable)?.edited(edits.collect::<Result<Vec<_>, NotInferable>>()?))
}

fn integer(value: Option<&Value>) -> Result<i128, NotInferable> {
    value.and_then(Value::number).ok_or(NotInferable)
}

/// Follows a path. An absent record has no fields.
fn project(value: Option<Cow<'_, Value>>, steps: &[Step]) -> Inferred {
    let mut value = value.map(Cow::into_owned);
    for step in steps {
        value = match (value, step) {
            (Some(Value::Record(fields)), Step::Field(index)) => fields[*index].clone(),
            _ => return Err(NotInferable),
        };
    }
    Ok(value)
}
