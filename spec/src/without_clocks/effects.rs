//! Replaces each number and each instant that an outcome computes from time by a constant of its type.

use super::NeedsClocks;
use super::dependence::{TimeScope, TimedFields, bound_by};
use crate::ir::{
    Assignment, Command, Effect, Emission, EntityId, Field, ListEdit, Literal, Outcome, System, Target, Type, TypeKind,
    ValueExpr,
};

/// The error says what an effect does that no stand-in can express.
type Replaced = Result<(), &'static str>;

const TIMED_KEY: &str = "the key of a row depends on time";

pub(super) fn put_in_stand_ins(
    system: &System,
    fields: &TimedFields,
    command: &mut Command,
) -> Result<(), NeedsClocks> {
    if command.reads.iter().any(|(_, field)| fields.0.contains(&(command.entity, *field))) {
        return Err(NeedsClocks {
            place: command.name.text.clone(),
            reason: "it `reads` a value that depends on time",
        });
    }

    let stand_ins = StandIns { system, scope: fields.scope(Some(command.entity)) };
    for outcome in &mut command.outcomes {
        let replaced = stand_ins.outcome(command.entity, outcome);
        replaced.map_err(|reason| NeedsClocks { place: format!("{}.{}", command.name, outcome.name), reason })?;
    }
    Ok(())
}

struct StandIns<'a> {
    system: &'a System,
    scope: TimeScope<'a>,
}

impl StandIns<'_> {
    fn outcome(&self, entity: EntityId, outcome: &mut Outcome) -> Replaced {
        self.assignments(entity, &mut outcome.sets)?;
        self.emissions(&mut outcome.emits)?;
        if let Effect::Reject { error, payload } = &mut outcome.effect {
            self.record(&self.system.errors[error.0].fields, payload)?;
        }

        for also in &mut outcome.also {
            let inner = Self { system: self.system, scope: self.scope.binding(bound_by(&also.target)) };
            match &also.target {
                Target::One(lookup) if inner.scope.is_timed_path(&lookup.key) => return Err(TIMED_KEY),
                Target::Each { entity, condition } if inner.scope.is_timed(condition) => {
                    return Err(if self.system.is_hidden(*entity) {
                        "a message depends on time"
                    } else {
                        "the rows of an `also each` depend on time"
                    });
                }
                Target::One(_) | Target::Each { .. } => {}
            }

            inner.assignments(also.entity(), &mut also.sets)?;
            inner.emissions(&mut also.emits)?;
        }
        Ok(())
    }

    fn assignments(&self, entity: EntityId, sets: &mut [Assignment]) -> Replaced {
        sets.iter_mut().try_for_each(|set| self.value(&self.system.entity(entity).field(set.field).ty, &mut set.value))
    }

    fn emissions(&self, emissions: &mut [Emission]) -> Replaced {
        emissions.iter_mut().try_for_each(|it| self.record(&self.system.events[it.event.0].fields, &mut it.payload))
    }

    fn record(&self, fields: &[Field], values: &mut [ValueExpr]) -> Replaced {
        fields.iter().zip(values).try_for_each(|(field, value)| self.value(&field.ty, value))
    }

    fn value(&self, ty: &Type, value: &mut ValueExpr) -> Replaced {
        if !self.scope.is_timed_value(value) {
            return Ok(());
        }

        match (&mut *value, self.system.underlying_type(ty), self.system.underlying_kind(ty)) {
            (ValueExpr::Path(path), ..) if self.scope.has_timed_key(&path.root) => return Err(TIMED_KEY),
            (ValueExpr::If(choice), ..) if !self.scope.is_timed(choice.condition()) => {
                self.value(ty, &mut choice.then)?;
                self.value(ty, &mut choice.otherwise)?;
            }
            (ValueExpr::Path(_), ..) => {}
            (ValueExpr::Number(_), Type::Int, _) => *value = ValueExpr::Literal(Literal::Int(self.integer_of(ty))),
            (ValueExpr::Number(_), Type::Timestamp, _) => {
                *value = ValueExpr::Literal(Literal::Timestamp("2028-01-01T00:00:00Z".to_owned()));
            }
            (ValueExpr::Record(_, values), _, Some(TypeKind::Record(fields))) => self.record(fields, values)?,
            // The other edits compare elements, so stand-ins would change the length.
            (ValueExpr::List(list, edits), Type::List(element), _)
                if edits.iter().all(|(edit, _)| *edit == ListEdit::Append) =>
            {
                self.value(ty, list)?;
                edits.iter_mut().try_for_each(|(_, value)| self.value(element, value))?;
            }
            (ValueExpr::List(..), ..) => return Err("it inserts or removes a value that depends on time"),
            _ => return Err("it stores or sends a condition that depends on time"),
        }
        Ok(())
    }

    /// Returns the integer of a type that is nearest to 0.
    fn integer_of(&self, ty: &Type) -> i128 {
        match ty {
            Type::Ref(entity) => self.integer_of(self.system.identity(*entity)),
            Type::Named(id) if let TypeKind::Newtype(base, limit) = &self.system.type_def(*id).kind => {
                let integer = self.integer_of(base);
                limit.range().map_or(integer, |range| integer.clamp(range.low, range.high))
            }
            _ => 0,
        }
    }
}
