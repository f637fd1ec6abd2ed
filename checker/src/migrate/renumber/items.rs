//! Rewrites the commands and rules of the old version with the ids that they have in the union of both versions.
//!
//! An old item is cloned, and the `rewrite_*` methods translate the parts of the clone in place. Their arguments have
//! old ids.

use super::Renumber;
use selvedge_spec::ir::{
    ActorId, Assignment, Command, CommandId, Effect, Emission, EntityId, FieldId, Outcome, PathRoots, RelatedChange,
    RuleBody, RunBody, StepBody, Target,
};

impl<'a> Renumber<'a> {
    /// Rewrites a command. Its errors, the ids of its events and the types of its `key_parts` stay those of the old
    /// version. So do its `answers`, the outcomes that can answer in each state, which `forget_analysis` replaces.
    pub(in crate::migrate) fn command(&self, old: &'a Command) -> Command {
        let scope = Self { roots: PathRoots::new(Some(old.entity), None), inputs: &old.inputs, ..self.clone() };

        let mut command = old.clone();
        command.entity = self.ids.entity_in_union(old.entity);
        // The old actors follow the new ones.
        command.by = old.by.iter().map(|actor| ActorId(self.union.new.actors.len() + actor.0)).collect();
        for input in &mut command.inputs {
            input.ty = self.ty(&input.ty);
        }
        for (_, field) in &mut command.reads {
            *field = self.ids.field_in_union(old.entity, *field);
        }
        if let Some(due) = &mut command.due {
            due.instant = scope.expr(&due.instant);
            due.condition = scope.expr(&due.condition);
        }
        for outcome in &mut command.outcomes {
            scope.rewrite_outcome(old.entity, outcome);
        }
        command
    }

    fn rewrite_outcome(&self, addressed: EntityId, outcome: &mut Outcome) {
        outcome.guard = outcome.guard.as_ref().map(|guard| self.expr(guard));
        self.rewrite_effect(addressed, &mut outcome.effect);
        self.rewrite_writes(addressed, &mut outcome.sets, &mut outcome.clears);
        for emission in &mut outcome.emits {
            self.rewrite_emission(emission);
        }
        for also in &mut outcome.also {
            self.rewrite_related(also);
        }
    }

    fn rewrite_related(&self, also: &mut RelatedChange) {
        let entity = also.entity();
        let scope = match also.target {
            Target::One(_) => self.clone(),
            Target::Each { .. } => self.bind(entity),
        };

        also.target = match &also.target {
            Target::One(lookup) => Target::One(scope.lookup(lookup)),
            Target::Each { condition, .. } => {
                Target::Each { entity: self.ids.entity_in_union(entity), condition: scope.expr(condition) }
            }
        };
        scope.rewrite_effect(entity, &mut also.effect);
        scope.rewrite_writes(entity, &mut also.sets, &mut also.clears);
        for emission in &mut also.emits {
            scope.rewrite_emission(emission);
        }
    }

    fn rewrite_effect(&self, entity: EntityId, effect: &mut Effect) {
        match effect {
            Effect::Move(id) => *id = self.ids.move_in_union(entity, *id),
            Effect::Create(state) => *state = self.ids.state_in_union(entity, *state),
            Effect::Update | Effect::Keep | Effect::Delete | Effect::Reject { .. } => {}
        }
    }

    fn rewrite_writes(&self, entity: EntityId, sets: &mut [Assignment], clears: &mut [FieldId]) {
        for set in sets {
            set.field = self.ids.field_in_union(entity, set.field);
            set.value = self.value(&set.value);
        }
        for field in clears {
            *field = self.ids.field_in_union(entity, *field);
        }
    }

    fn rewrite_emission(&self, emission: &mut Emission) {
        for value in &mut emission.payload {
            *value = self.value(value);
        }
    }

    pub(in crate::migrate) fn rule(&self, old: &RuleBody) -> RuleBody {
        let mut body = old.clone();
        match &mut body {
            RuleBody::World(condition) => *condition = self.expr(condition),
            RuleBody::Step(step) => self.rewrite_step_rule(step),
            RuleBody::Run(run) => self.rewrite_run_rule(run),
            RuleBody::EveryOutcome | RuleBody::EveryMove | RuleBody::EveryState => {}
        }
        body
    }

    fn rewrite_step_rule(&self, step: &mut StepBody) {
        let inputs = step.command.map_or(&[][..], |id| &self.union.old.command(id).inputs);
        let scope = Self { roots: PathRoots::new(Some(step.entity), None), inputs, ..self.clone() };

        step.condition = scope.expr(&step.condition);
        step.entity = self.ids.entity_in_union(step.entity);
        step.command = step.command.map(|id| self.command_id(id));
    }

    fn rewrite_run_rule(&self, run: &mut RunBody) {
        let scope = run.entity.map_or_else(|| self.clone(), |entity| self.bind(entity));
        let nested = run.nested.iter_mut().flat_map(|it| it.trigger.iter_mut().chain([&mut it.condition]));
        for condition in run.premise.iter_mut().chain(nested).chain([&mut run.goal]) {
            *condition = scope.expr(condition);
        }

        run.entity = run.entity.map(|entity| self.ids.entity_in_union(entity));
        for fair in &mut run.fair {
            for (command, _) in &mut fair.of {
                *command = self.command_id(*command);
            }
        }
    }

    fn command_id(&self, old: CommandId) -> CommandId {
        CommandId(self.union.old_command_index(old.0))
    }
}
