//! The *mixed system*: the new version with its messages and outside systems, and the old commands that differ.
//!
//! It has no phases: a command of either version can come at any time. If the step converts no row, each run across the
//! migration is one of its runs, with every message that waits during the step. It also has runs that are not real, so
//! it can establish a rule, but cannot refute one.
//!
//! A real run ends with new commands only, so it is fair to the commands, timers and messages of this system. Old timers
//! are ordinary commands here, and no `delay` is assumed.

use super::analysis::forget_analysis;
use super::bounds::{BoundBuilder, BoundChoice, empty_bound};
use super::influence::{Cone, changed_commands};
use super::phases::Purpose;
use super::renumber::Renumber;
use super::senders::has_sender;
use super::union::{Union, as_old};
use selvedge_spec::ir::{
    Bound, Command, Effect, Emission, EventId, Field, Outcome, Rule, SpanId, Start, System, Target, TypeKind,
};
use selvedge_sql_schema::RowConversion;
use std::collections::BTreeSet;

pub(super) struct MixedSystem<'a> {
    /// The union of both versions with their outside items.
    union: &'a Union<'a>,
    /// The system, without rules and bounds.
    system: System,
    /// The commands of the union that the other version lacks in this form.
    changed: Vec<usize>,
}

impl<'a> MixedSystem<'a> {
    /// Fails with the reason if a run across the migration may be none of this system.
    pub(super) fn new(union: &'a Union<'a>) -> Result<Self, String> {
        let new = union.new;
        if let Some(conversion) = union.conversions.iter().find(|it| !keeps_rows(union, it)) {
            return Err(format!("the rows of `{}` are converted", new.entity(conversion.new).name));
        }
        if union.system.entities.len() > new.entities.len() {
            return Err("an entity is removed".to_owned());
        }

        let mut system = System {
            commands: new.commands.clone(),
            events: new.events.clone(),
            errors: new.errors.clone(),
            boundary: new.boundary,
            clock_start: new.clock_start.min(union.old.clock_start),
            ..union.system.clone()
        };
        let changed = changed_commands(union);
        for index in changed.iter().filter(|index| union.is_old(**index)) {
            system.commands.push(old_command(union, *index)?);
        }

        if !system.commands.iter().flat_map(|it| &it.outcomes).all(|outcome| has_single_messages(union, outcome)) {
            return Err("one version emits several messages at once for a command of the other".to_owned());
        }

        forget_analysis(&mut system);
        system.entities.iter_mut().for_each(|entity| entity.is_resettable = false);
        Ok(Self { union, system, changed })
    }

    /// The system for an induction. That lets each command get a message any number of times, or never, so it does not
    /// matter which version takes one.
    pub(super) fn for_induction(&self, rules: Vec<Rule>) -> Result<System, String> {
        if let Some(entity) = self.union.entered_by_hand().next() {
            return Err(format!("no command creates the rows of `{}`", self.system.entity(entity).name));
        }

        // The invariants must hold in a new database. The first rows of a bound only help the runs to get far.
        let mut start = vec![Start { at: SpanId::default(), rows: Vec::new() }];
        if !self.union.new.bounds.is_empty() {
            start.extend(self.bound(0, &Cone::new(self.union)).start);
        }
        let bound = Bound { skew: self.union.skews(BoundChoice::Small(1)), start, ..empty_bound(&self.system) };
        let mut system = System { rules, bounds: vec![bound], ..self.system.clone() };

        // Facts are claims, which the induction proves or drops. They need no test where old rows are proved legal.
        let new = self.union.new;
        for conversion in self.union.conversions.iter().filter(|it| it.is_proved_legal && !new.is_outside(it.new)) {
            let declared = new.entity(conversion.new);
            let entity = &mut system.entities[conversion.new.0];
            if entity.fields.len() == declared.fields.len() {
                entity.facts.clone_from(&declared.facts);
            }
        }
        Ok(system)
    }

    /// The system for a search within a bound of the new version. A search delivers a message to all its commands, so
    /// both versions need the same.
    pub(super) fn for_search(&self, rules: Vec<Rule>, bound: usize, cone: &Cone<'_>) -> Result<System, String> {
        let mut changed = self.changed.iter().map(|index| self.union.declared(*index).1);
        if let Some(command) = changed.find(|command| has_sender(command)) {
            return Err(format!("the versions differ in `{}`, which has `from` or `reads`", command.name));
        }
        Ok(System { rules, bounds: vec![self.bound(bound, cone)], ..self.system.clone() }.with_messages())
    }

    /// The bound of a phased system, without the phase and with room for messages.
    fn bound(&self, index: usize, cone: &Cone<'_>) -> Bound {
        let union = self.union;
        let declared = &union.new.bounds[index];
        let choice = BoundChoice::Declared(index);
        let mut bound = BoundBuilder { union, choice, purpose: Purpose::Runs, cone, numbers: &[] }.build(&union.system);

        let entities = self.system.entities.len();
        bound.keys.truncate(entities);
        bound.start.iter_mut().for_each(|start| start.rows.retain(|row| row.entity.0 < entities));
        bound.late.clone_from(&declared.late);

        let commands = (0..union.system.commands.len()).filter(|it| !union.is_old(*it) || self.changed.contains(it));
        let source =
            |command: usize| if union.new.commands.get(command).is_some_and(has_sender) { declared } else { &bound };
        bound.inputs = commands.map(|command| source(command).inputs[command].clone()).collect();

        bound.messages.clone_from(&declared.messages);
        bound.messages.resize(bound.inputs.len(), 0);
        bound.delay = vec![None; bound.inputs.len()];
        bound
    }
}

/// Returns true if an old row is a new one as it is.
fn keeps_rows(union: &Union<'_>, conversion: &RowConversion) -> bool {
    let mut fields = union.new.entity(conversion.new).fields.iter().zip(&conversion.sources);
    let has_initial_state =
        conversion.states[union.old.entity(conversion.old).initial.0] == Some(union.new.entity(conversion.new).initial);

    has_initial_state
        && union.keeps_states(conversion)
        && conversion.defaults.is_empty()
        && fields.all(|(field, source)| field.optional || source.is_some())
}

/// Returns true if an outcome emits each message at most once. The engine relies on that, and the analysis ensures it
/// only for the commands of the same version.
fn has_single_messages(union: &Union<'_>, outcome: &Outcome) -> bool {
    let is_message = |emission: &&Emission| union.sends_command(&union.new.events[emission.event.0].name);
    let for_each_row = outcome.also.iter().filter(|also| matches!(also.target, Target::Each { .. }));
    let mut emitted = BTreeSet::new();

    !for_each_row.flat_map(|also| &also.emits).any(|emission| is_message(&emission))
        && outcome.emissions().filter(is_message).all(|emission| emitted.insert(emission.event.0))
}

/// An old command that emits and receives the events of the new version.
fn old_command(union: &Union<'_>, index: usize) -> Result<Command, String> {
    let mut command = union.system.commands[index].clone();
    command.name = as_old(&command.name);
    if let Some(event) = command.from.as_mut().and_then(|from| from.event.as_mut()) {
        *event = new_event(union, *event)?;
    }

    for outcome in &mut command.outcomes {
        // A rejection differs from `keep` only for a message in a search, and no search has an old receiver.
        if outcome.is_rejection() {
            outcome.effect = Effect::Keep;
        }

        let mut own = messages(union, outcome.own_emissions())?.into_iter();
        outcome.emits = own.next();
        outcome.more_emits = own.collect();
        for also in &mut outcome.also {
            also.emits = messages(union, also.emits.iter())?;
        }
    }
    Ok(command)
}

/// Keeps the old emissions that send a command in either version, with the ids of the new events.
fn messages<'e>(union: &Union<'_>, emissions: impl Iterator<Item = &'e Emission>) -> Result<Vec<Emission>, String> {
    let mut kept = Vec::new();
    for emission in emissions {
        if union.sends_command(&union.old.events[emission.event.0].name) {
            kept.push(Emission { event: new_event(union, emission.event)?, ..emission.clone() });
        }
    }
    Ok(kept)
}

/// Finds the new event whose fields have the positions and the values of an old one's.
fn new_event(union: &Union<'_>, id: EventId) -> Result<EventId, String> {
    let system = &union.system;
    let old = &union.old.events[id.0];
    let is_same = |(old, new): (&Field, &Field)| {
        let ty = Renumber::new(union).ty(&old.ty);
        let has_same_values = match (system.underlying_kind(&ty), system.underlying_kind(&new.ty)) {
            (Some(TypeKind::Enum(old)), Some(TypeKind::Enum(new))) => {
                old.iter().map(|it| &it.0.text).eq(new.iter().map(|it| &it.0.text))
            }
            _ => system.underlying_type(&ty) == system.underlying_type(&new.ty),
        };
        has_same_values && old.wire == new.wire && old.optional == new.optional
    };

    let found = union.new.events.iter().position(|new| {
        new.name.text == old.name.text
            && new.fields.len() == old.fields.len()
            && old.fields.iter().zip(&new.fields).all(is_same)
    });
    found.map(EventId).ok_or_else(|| format!("the fields of `{}` may differ between the versions", old.name))
}
