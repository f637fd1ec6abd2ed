//! Translates outcomes: guards, and the values written into rows.

use super::Unexportable;
use super::build::{MachineBuilder, no_value};
use super::lower::{LoweringScope, write};
use super::machine::{Branch, Claim, Param};
use super::rules::{self, RowStep};
use super::symbolic::{RowRef, RowSelector, STATE, Symbolic, Term, Test, When};
use crate::ir::{self, Effect, EntityId, Lookup, Outcome, RelatedChange, Target};
use std::collections::BTreeMap;

/// The values written into a row, by column.
type Writes = BTreeMap<usize, Term>;

/// Returns the claim that a new row is one of the bound's, if its key is stored, computed or has several parts. It is
/// asserted even without rules, because the step would otherwise overwrite another row.
fn stays_within_bound(step: &RowStep, scope: &LoweringScope) -> Option<Claim> {
    let RowSelector::Named(name) = &step.row.which else { return None };
    if !step.effect.creates() || matches!(**name, Term::Param(_) | Term::Key(_) | Term::Constant(..)) {
        return None;
    }

    let test = scope.has_row(step.row.table, name);
    Some(Claim { name: format!("{} creates a row beyond the bound", scope.place), test })
}

impl MachineBuilder<'_> {
    /// Translates an outcome of the command at `index`. `rules` is the bound whose rules over steps are asserted.
    pub(super) fn branch(
        &self,
        index: usize,
        outcome: &Outcome,
        (params, inputs): (&[Param], &[Symbolic]),
        rules: Option<usize>,
    ) -> Result<Branch, Unexportable> {
        let command = &self.system.commands[index];
        // The pattern lists every field, so that a new kind of effect cannot be forgotten here.
        let Outcome {
            name,
            docs: _,
            wire,
            guard,
            guard_at: _,
            effect: _,
            sets: _,
            clears: _,
            also,
            role: _,
            written_sources: _,
            emits: _,
        } = outcome;
        let place = format!("{}.{name}", command.name);
        let row = RowRef { table: command.entity.0, which: RowSelector::Addressed };
        let scope = LoweringScope { own: Some(row.clone()), inputs, ..self.scope(&place) };
        let guard = guard.as_ref().map_or(Ok(Test::Decided(true)), |guard| scope.test(guard))?;
        let own = ir::Change {
            entity: command.entity,
            effect: &outcome.effect,
            sets: &outcome.sets,
            clears: &outcome.clears,
        };
        let mut stepped = vec![self.row_step(own, row, None, &scope)?];
        for also in also {
            stepped.push(self.related_change(also, params, &scope)?);
        }
        let is_idle = command.outcome_ids().any(|id| command.lacks_message(id) && command.outcome(id).wire == *wire);
        let mut claims = match rules.filter(|_| !is_idle) {
            Some(bound) => rules::step_claims(self.system, bound, (index, outcome), &scope, &stepped)?,
            None => Vec::new(),
        };
        claims.extend(stepped.iter().filter_map(|step| stays_within_bound(step, &scope)));
        let effect = self.describe_effect(command.entity, outcome);
        let changes = stepped.into_iter().filter_map(RowStep::change).collect();
        Ok(Branch { name: wire.clone(), guard, effect, changes, claims })
    }

    /// Translates the change of rows that the command does not address.
    fn related_change<'s>(
        &self,
        also: &'s RelatedChange,
        params: &[Param],
        scope: &LoweringScope,
    ) -> Result<RowStep<'s>, Unexportable> {
        match &also.target {
            Target::One(lookup) => {
                let row = scope.named(lookup)?;
                if also.effect.creates() {
                    self.refuse_outside(lookup, &row, params, scope)?;
                }
                self.row_step(also.change(), row, None, scope)
            }
            Target::Each { entity, condition } => {
                let inner = scope.binding(*entity);
                let row = RowRef { table: entity.0, which: RowSelector::Bound(0) };
                let there = Test::there(Term::Cell(row.clone(), STATE, When::Before), true);
                let condition = Test::all([there, inner.test(condition)?]);
                self.row_step(also.change(), row, Some(condition), &inner)
            }
        }
    }

    /// Refuses an `also` for whose new row the bound itself gives a key that its entity lacks: the export has no place
    /// for that row.
    fn refuse_outside(
        &self,
        lookup: &Lookup,
        row: &RowRef,
        params: &[Param],
        scope: &LoweringScope,
    ) -> Result<(), Unexportable> {
        let RowSelector::Named(key) = &row.which else { return Ok(()) };
        let keys = &self.tables[row.table].keys;
        let is_key = |term: &Term| keys.iter().any(|key| i128::try_from(key.code).ok() == term.code());
        let fits = match &**key {
            // An absent input refers to no row.
            Term::Param(index) => params[*index].values.iter().all(|value| *value == Term::Absent || is_key(value)),
            Term::Key(other) => {
                self.tables[other.table].keys.iter().all(|other| keys.iter().any(|key| key.code == other.code))
            }
            // `stays_within_bound` asserts it for the other keys.
            other => !matches!(other, Term::Constant(..)) || is_key(other),
        };
        if fits {
            return Ok(());
        }
        let entity = &self.system.entity(lookup.entity).name;
        let words = format!(
            "it may create a `{entity}` that is none of the bound's, which has no counterpart in an export: name it by \
             an input, and give that the identities of `{entity}` only"
        );
        Err(Unexportable::new(scope.place, words))
    }

    fn row_step<'s>(
        &self,
        change: ir::Change<'s>,
        row: RowRef,
        each: Option<Test>,
        scope: &LoweringScope,
    ) -> Result<RowStep<'s>, Unexportable> {
        let writes = self.writes(change, scope)?;
        let kept = |column| Term::Cell(row.clone(), column, When::Before);
        let count = self.tables[row.table].columns.len();
        let after = (0..count).map(|column| writes.get(&column).cloned().unwrap_or_else(|| kept(column))).collect();
        Ok(RowStep { row, each, effect: change.effect, after })
    }

    fn writes(&self, change: ir::Change, scope: &LoweringScope) -> Result<Writes, Unexportable> {
        let (entity, table) = (self.system.entity(change.entity), change.entity.0);
        let mut writes = Writes::new();
        match change.effect {
            Effect::Keep | Effect::Reject { .. } => return Ok(writes),
            Effect::Delete => {
                return Ok((0..self.tables[table].columns.len()).map(|column| (column, Term::Absent)).collect());
            }
            Effect::Create(initial) => {
                _ = writes.insert(STATE, self.states[table][initial.0].clone());
            }
            Effect::Move(id) => _ = writes.insert(STATE, self.states[table][entity.move_(*id).to.0].clone()),
            Effect::Update => {}
        }
        let mut put = |column, term| {
            writes.insert(column, term);
        };
        for field in change.clears {
            let fits = write(&self.shapes[table][field.0], &Symbolic::Nothing, &mut put);
            assert!(fits, "absence fits every shape");
        }
        for set in change.sets {
            if !write(&self.shapes[table][set.field.0], &scope.source(&set.value)?, &mut put) {
                let words = no_value(&entity.field(set.field).name);
                return Err(Unexportable::new(scope.place, words));
            }
        }
        Ok(writes)
    }

    /// `move run, also Operation[...] create`
    fn describe_effect(&self, own: EntityId, outcome: &Outcome) -> String {
        let effect = |entity: EntityId, effect: &Effect| match effect {
            Effect::Create(_) => "create".to_owned(),
            Effect::Move(id) => format!("move {}", self.system.entity(entity).move_(*id).name),
            Effect::Update => "update".to_owned(),
            Effect::Keep => "keep".to_owned(),
            Effect::Delete => "delete".to_owned(),
            Effect::Reject { error, .. } => format!("reject {}", self.system.errors[error.0].name),
        };
        let related = outcome.also.iter().map(|also| {
            let name = &self.system.entity(also.entity()).name;
            let rows = match &also.target {
                Target::One(_) => format!("{name}[...]"),
                Target::Each { .. } => format!("each {name}"),
            };
            format!(", also {rows} {}", effect(also.entity(), &also.effect))
        });
        std::iter::once(effect(own, &outcome.effect)).chain(related).collect()
    }
}
