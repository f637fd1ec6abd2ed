//! The first worlds of a bound.

use super::{BoundResolver, Values};
use selvedge_core::sort::sort_by;

use crate::ast::{FirstRowDecl, StartDecl};
use crate::ir::{Entity, EntityId, Fact, Field, FirstRow, Known, Literal, Name, Presence, SpanId, Start, StateId};
use crate::print::Printer;

/// More first worlds are certainly a mistake: each of them is built before the search begins.
const MAX_FIRST_WORLDS: u128 = 200_000;

impl BoundResolver<'_> {
    /// The first worlds. `keys` are those of each entity.
    pub(super) fn starts(&self, keys: &[Vec<Literal>]) -> Vec<Start> {
        let starts: Vec<Start> = self.decl.starts.iter().map(|decl| self.start(decl, keys)).collect();
        let count = starts.iter().fold(0, |sum: u128, start| sum.saturating_add(start.count()));
        if let Some(last) = starts.last().filter(|_| count > MAX_FIRST_WORLDS) {
            let count = if count == u128::MAX { "countless".to_owned() } else { count.to_string() };
            let message = format!("{count} first worlds, more than the limit of {MAX_FIRST_WORLDS}");
            self.report(last.at, message, "give the first rows fewer states and values");
            return Vec::new();
        }
        starts
    }

    /// Resolves one `start`. A row that is named by its key takes precedence over `each`.
    fn start(&self, decl: &StartDecl, keys: &[Vec<Literal>]) -> Start {
        let mut rows: Vec<FirstRow> = Vec::new();
        let mut each: Vec<FirstRow> = Vec::new();
        for row in &decl.rows {
            let Some(entity) = self.local.scope.entity(&row.entity) else { continue };

            let key = match &row.key {
                None => None,
                Some((at, key)) => {
                    let Some(key) = self.constant(key, self.system.identity(entity)) else { continue };
                    if !self.is_key_of(&key, &keys[entity.0], &row.entity, *at) {
                        continue;
                    }
                    Some(key)
                }
            };

            let Some((states, fields)) = self.first_row(row, entity) else { continue };
            let named = key.is_some();
            let all = key.map_or_else(|| keys[entity.0].clone(), |key| vec![key]);
            let known = if named { &mut rows } else { &mut each };
            if known.iter().any(|other| other.entity == entity && all.contains(&other.key)) {
                let message = format!("this `start` has the row of `{}` already", row.entity);
                self.report(row.entity.at, message, "name each row once; another `start` gives other first worlds");
                continue;
            }

            let first = |key| FirstRow { entity, key, states: states.clone(), fields: fields.clone() };
            known.extend(all.into_iter().map(first));
        }

        let is_named = |row: &FirstRow| rows.iter().any(|other| (other.entity, &other.key) == (row.entity, &row.key));
        let others: Vec<FirstRow> = each.into_iter().filter(|row| !is_named(row)).collect();
        rows.extend(others);
        sort_by(&mut rows, |left, right| left.entity.cmp(&right.entity).then_with(|| left.key.compare(&right.key)));
        Start { at: decl.at, rows }
    }

    fn is_key_of(&self, key: &Literal, keys: &[Literal], entity: &Name, at: SpanId) -> bool {
        let is_known = keys.contains(key);
        if !is_known && self.whole.get() {
            let strange = Printer::new(self.system).literal(key);
            let message = format!("the bound `{}` has no `{entity}` with the key {strange}", self.decl.name);
            self.report(at, message, "name a key that the bound has, or give the entity more");
        }
        is_known
    }

    /// The possible states and values of a first row.
    fn first_row(&self, decl: &FirstRowDecl, id: EntityId) -> Option<(Vec<StateId>, Vec<Values>)> {
        let (entity, members) = (self.system.entity(id), self.local.members.entity(id));
        let scope = self.local.scope;
        let states: Vec<StateId> = members.states.several(&decl.states, scope)?.into_iter().collect();
        scope.check_distinct("field", &mut decl.fields.iter().map(|(name, _)| name));
        let mut values: Vec<Option<(SpanId, Values)>> = vec![None; entity.fields.len()];
        for (name, domain) in &decl.fields {
            let Some(field) = members.fields.get(name.as_str()) else {
                scope.report_unknown("field", name, &mut entity.fields.iter().map(|field| field.name.as_str()));
                return None;
            };
            let declared = entity.field(*field);
            scope.add_reference(name, declared.name.at);
            let found = self.domain_values(domain, declared);
            if found.is_empty() {
                return None;
            }
            values[field.0] = Some((name.at, found));
        }
        let fields = entity.fields.iter().zip(values);
        let fields: Vec<(SpanId, Values)> =
            fields.map(|(field, values)| values.or_else(|| self.without_value(decl, field))).collect::<Option<_>>()?;
        if self.system.creates_rows(id) {
            states.iter().try_for_each(|state| self.agrees_with_commands(decl, entity, *state, &fields))?;
        }
        Some((states, fields.into_iter().map(|(_, values)| values).collect()))
    }

    /// An optional field is absent without a value. Any other needs one.
    fn without_value(&self, decl: &FirstRowDecl, field: &Field) -> Option<(SpanId, Values)> {
        if field.optional {
            return Some((decl.entity.at, vec![None]));
        }
        let message = format!("this row of `{}` lacks its field `{}`", decl.entity, field.name);
        self.report(decl.entity.at, message, &format!("add `{{ {} = ... }}`", field.name));
        None
    }

    /// Returns `None` after reporting a first row that differs from all rows which commands leave in this state. The
    /// generated code relies on what is certain about those.
    fn agrees_with_commands(
        &self,
        decl: &FirstRowDecl,
        entity: &Entity,
        state: StateId,
        fields: &[(SpanId, Values)],
    ) -> Option<()> {
        let name = &entity.state(state).name;
        let Some(facts) = &entity.facts[state.0] else {
            let message = format!("no command leaves a row of `{}` in `{name}`", entity.name);
            self.report(decl.entity.at, message, "start in a state that rows reach, or let a move lead there");
            return None;
        };
        let printer = Printer::new(self.system);
        for ((field, fact), (at, values)) in entity.fields.iter().zip(&facts.fields).zip(fields) {
            let Some(wrong) = values.iter().find(|value| !holds(fact, value.as_ref())) else { continue };
            let what = match wrong {
                Some(value) => format!("with `{} = {}`", field.name, printer.literal(value)),
                None => format!("without `{}`", field.name),
            };
            let message = format!("no command leaves a row of `{}` in `{name}` {what}", entity.name);
            let help = format!("in `{name}`, `{}` is {}", field.name, printer.fact(field, fact));
            self.report(*at, message, &help);
            return None;
        }
        Some(())
    }
}

/// Returns true if a constant, or its absence, agrees with a fact.
fn holds(fact: &Fact, value: Option<&Literal>) -> bool {
    match (fact.presence, value) {
        (Presence::Absent, Some(_)) | (Presence::Present, None) => false,
        (_, None) => true,
        (_, Some(value)) => is_one_of(&fact.value, value),
    }
}

fn is_one_of(known: &Known, value: &Literal) -> bool {
    match (known, value) {
        (_, Literal::Newtype(_, base)) => is_one_of(known, base),
        (Known::Bool(known), Literal::Bool(value)) => known == value,
        (Known::Int(set), Literal::Int(value)) => set.contains(*value),
        (Known::Enum(set), Literal::Variant(_, index)) => set.contains(index),
        (Known::Record(facts), Literal::Record(_, fields)) => {
            facts.iter().zip(fields).all(|(fact, field)| holds(fact, field.as_ref()))
        }
        _ => true,
    }
}
