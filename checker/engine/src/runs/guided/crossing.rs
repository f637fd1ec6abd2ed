//! Takes a path twice for unrelated rows, and seeks a command that mixes them up.
//!
//! A route names a domain and a certificate, and the certificate names a domain too. A missing test of ownership shows only
//! where these are two domains. Such a reference is *crossed*. The search then tries what can follow, since the harm comes later.

use super::GuidedSearch;
use super::pool::Path;
use super::stretch::Stretch;
use crate::runs::aimed::twin;
use crate::simulation::RunStep;
use selvedge_spec::interpret::{Row, Value, World};
use selvedge_spec::ir::{CommandId, EntityId, System, Type};
use std::collections::{BTreeSet, VecDeque};

/// The number of inputs with which each command is tried.
const DRAWS: usize = 8;

/// The most steps after the two copies.
const MAX_DEPTH: usize = 4;

impl<'a> GuidedSearch<'_, '_, 'a> {
    /// Searches breadth first from two copies of a path, as long as some reference is crossed.
    pub(super) fn cross_copies(&mut self, kept: &Path<'a>, end_of_work: usize) {
        let system = self.runs.setting.system;
        let doubled = self.with_copy(kept);
        let mut seen = BTreeSet::new();
        let mut waiting = VecDeque::from([(doubled, 1)]);
        while let Some((path, depth)) = waiting.pop_front()
            && self.may_work_until(end_of_work)
        {
            for next in self.successors(&path) {
                if depth < MAX_DEPTH && is_crossed(system, &next.end.world) && seen.insert(next.last_cell) {
                    waiting.push_back((next, depth + 1));
                }
            }
        }
    }

    fn with_copy(&mut self, kept: &Path<'a>) -> Path<'a> {
        let system = self.runs.setting.system;
        let run = self.pool.run(kept);
        let start = self.empty_path(run.first).end;
        let whole = Stretch::new(system, &start, &run.steps).with_fresh_keys(&start.world, &kept.end.world);

        let mut path = kept.clone();
        for step in whole.steps_after(&kept.end) {
            self.take_alike(&mut path, with_other_texts(system, step));
        }
        path
    }

    /// Lists some paths with one more step that changes something.
    fn successors(&mut self, path: &Path<'a>) -> Vec<Path<'a>> {
        let mut found = Vec::new();
        for id in (0..self.runs.setting.system.commands.len()).map(CommandId) {
            self.inputs.keep_to([id].into_iter());
            let mut tried = Vec::new();
            for _ in 0..DRAWS {
                let Some(mut step) = self.next_command(&path.end) else { continue };
                self.name_stored_rows(&mut step, &path.end.world);
                if tried.contains(&step) {
                    continue;
                }

                tried.push(step.clone());
                let mut next = path.clone();
                if self.take_alike(&mut next, step).is_some_and(|taken| taken.has_effect) {
                    found.push(next);
                }
            }
        }
        found
    }

    /// Lets each reference of a client's command name a row that exists, and its key too unless it can create one. With
    /// tenants, that row could be of another one.
    fn name_stored_rows(&mut self, step: &mut RunStep, world: &World) {
        let system = self.runs.setting.system;
        let RunStep::Command(id, input) = step else { return };
        let command = system.command(*id);
        if command.from.is_some() || !command.reads.is_empty() || system.tenant().is_some() {
            return;
        }

        let creates = command.outcomes.iter().any(|outcome| outcome.effect.creates());
        for (index, field) in command.inputs.iter().enumerate() {
            let entity = match field.ty {
                Type::Ref(target) => target,
                _ if index == command.key_input && !creates => command.entity,
                _ => continue,
            };
            if let Some(row) = self.inputs.random.choice(world.rows(entity)) {
                input.0[index] = Some(row.key.clone());
            }
        }
    }
}

/// Changes the plain texts of a client's command, since a guard may refuse a name that is taken.
fn with_other_texts(system: &System, mut step: RunStep) -> RunStep {
    if let RunStep::Command(id, input) = &mut step
        && let command = system.command(*id)
        && command.from.is_none()
    {
        for (index, (field, value)) in command.inputs.iter().zip(&mut input.0).enumerate() {
            if index != command.key_input && field.ty == Type::String && system.supplier(field).is_none() {
                *value = value.as_ref().map(twin);
            }
        }
    }
    step
}

/// Returns true if a row and those that it names have references to different rows of one entity.
fn is_crossed(system: &System, world: &World) -> bool {
    for (entity, row) in world.all_rows().filter(|(entity, _)| entity.0 < system.entities.len()) {
        let mut own = references(system, entity, row);
        for (target, key) in own.clone() {
            own.extend(world.row(target, key).into_iter().flat_map(|named| references(system, target, named)));
        }
        let targets: BTreeSet<_> = own.iter().map(|(target, _)| target).collect();
        if targets.len() < own.len() {
            return true;
        }
    }
    false
}

fn references<'r>(system: &System, entity: EntityId, row: &'r Row) -> BTreeSet<(EntityId, &'r Value)> {
    let mut found = BTreeSet::new();
    for (field, value) in system.entity(entity).fields.iter().zip(&row.fields) {
        if let (Type::Ref(target), Some(key)) = (&field.ty, value) {
            found.insert((*target, key));
        }
    }
    found
}
