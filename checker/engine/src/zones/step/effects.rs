//! Applies an outcome to rows with placeholders.
//!
//! All expressions read the rows before the step, and all changes go to a copy. For example, `expires = now + 10s`
//! writes a new placeholder that stands for this sum. `NoValue::Unevaluable` means that the interpreter fails too.

use super::SymbolicStep;
use crate::search::Observation;
use crate::zones::cases::NoValue;
use crate::zones::symbolic::{Clamping, Surroundings};
use selvedge_spec::interpret::{Row, Value, World};
use selvedge_spec::ir::{Change, Command, Effect, EntityId, OutcomeId, Target};

/// The entity and the key of each row that an outcome may change: the addressed one, and the targets of each `also`.
/// No row is listed twice.
pub(super) struct TouchedRows(Vec<(EntityId, Value)>);

impl TouchedRows {
    pub(super) fn iter(&self) -> impl Iterator<Item = &(EntityId, Value)> {
        self.0.iter()
    }

    pub(super) fn contains(&self, entity: EntityId, key: &Value) -> bool {
        self.iter().any(|(touched_entity, touched_key)| *touched_entity == entity && touched_key == key)
    }

    pub(super) fn is_addressed(&self, entity: EntityId, key: &Value) -> bool {
        let (addressed_entity, addressed_key) = &self.0[0];
        *addressed_entity == entity && addressed_key == key
    }
}

/// The result of applying an outcome.
pub(super) struct RowChanges {
    /// All rows after the outcome; `None` if it has no effect.
    pub(super) rows_after: Option<World>,
    pub(super) touched: TouchedRows,
}

impl SymbolicStep<'_, '_> {
    /// Applies an outcome of a command to the addressed row, which has this key, and to the targets of each `also`.
    pub(super) fn change_rows(
        &mut self,
        command: &Command,
        answer: OutcomeId,
        key: &Value,
        at: &Surroundings<'_>,
        clamping: &mut Clamping,
    ) -> Result<RowChanges, NoValue> {
        let outcome = command.outcome(answer);
        let mut touched = TouchedRows(vec![(command.entity, key.clone())]);
        if !outcome.changes_rows() {
            return Ok(RowChanges { rows_after: None, touched });
        }

        let mut after = at.rows.clone();
        let addressed =
            Change { entity: command.entity, effect: &outcome.effect, sets: &outcome.sets, clears: &outcome.clears };
        self.change_row(addressed, key, at, &mut after, clamping)?;

        for also in &outcome.also {
            for (target_key, at_target) in self.targets(&also.target, at)? {
                self.change_row(also.change(), &target_key, &at_target, &mut after, clamping)?;
                // An outcome may not change a row twice.
                if touched.contains(also.entity(), &target_key) {
                    return Err(NoValue::Unevaluable);
                }
                touched.0.push((also.entity(), target_key));
            }
        }

        Ok(RowChanges { rows_after: Some(after), touched })
    }

    /// Lists the keys of the rows that an `also` changes, each with the surroundings of the values that it gets.
    fn targets<'w>(
        &mut self,
        target: &Target,
        at: &Surroundings<'w>,
    ) -> Result<Vec<(Value, Surroundings<'w>)>, NoValue> {
        match target {
            Target::One(lookup) => {
                let key = self.symbolic.key(&lookup.key, at)?.ok_or(NoValue::Unevaluable)?;
                Ok(vec![(key, at.clone())])
            }
            Target::Each { entity, condition } => {
                let mut targets = Vec::new();
                for (row, at_row) in at.rows.rows(*entity).zip(at.each(*entity)) {
                    if self.symbolic.holds(condition, &at_row)? {
                        targets.push((row.key.clone(), at_row));
                    }
                }
                Ok(targets)
            }
        }
    }

    /// Writes the new content of one row to `after`, or removes it there.
    pub(super) fn change_row(
        &mut self,
        change: Change<'_>,
        key: &Value,
        at: &Surroundings<'_>,
        after: &mut World,
        clamping: &mut Clamping,
    ) -> Result<(), NoValue> {
        let entity = self.input.task.system.entity(change.entity);
        let mut row = match (change.effect, at.rows.row(change.entity, key)) {
            (Effect::Keep | Effect::Reject { .. }, _) => return Ok(()),
            (Effect::Delete, Some(_)) => {
                after.remove(change.entity, key);
                return Ok(());
            }
            (Effect::Create(initial), None) => {
                Row { key: key.clone(), state: *initial, fields: vec![None; entity.fields.len()] }
            }
            (Effect::Move(id), Some(row)) if entity.move_(*id).from.contains(&row.state) => {
                self.result.observations.push(Observation::Move(change.entity.0, *id));
                Row { state: entity.move_(*id).to, ..row.clone() }
            }
            (Effect::Update, Some(row)) => row.clone(),
            (Effect::Create(_) | Effect::Move(_) | Effect::Update | Effect::Delete, _) => {
                return Err(NoValue::Unevaluable);
            }
        };

        change.clears.iter().for_each(|field| row.fields[field.0] = None);
        for assignment in change.sets {
            row.fields[assignment.field.0] = self.symbolic.stored(&assignment.value, at, clamping)?;
        }

        after.put(change.entity, row);
        Ok(())
    }
}
