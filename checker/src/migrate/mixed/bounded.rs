//! Completes the [mixed system](super), in which both versions run at once, with rules and a bound.
//!
//! Its bounds are made from those of the *phased system*, the other model of a migration. That has all commands of the
//! *union* of both versions, no messages, and an extra row for the *phase*, which says whose code runs. The *step*
//! converts the stored rows.

use super::MixedSystem;
use crate::migrate::bounds::{BoundBuilder, BoundChoice, empty_bound, first_worlds};
use crate::migrate::influence::Cone;
use crate::migrate::phases::{Purpose, phase_entity};
use crate::migrate::senders::has_sender;
use crate::migrate::union::Union;
use selvedge_spec::ir::{Bound, CommandId, Literal, LoweredSystem, Rule, SpanId, Start, System};

impl MixedSystem<'_> {
    /// The system for an induction. An induction lets each command receive a message any number of times, or never. So
    /// it does not matter whether the old or the new version of a command receives it.
    pub(in crate::migrate) fn for_induction(&self, rules: Vec<Rule>) -> Result<System, String> {
        // Somebody enters such rows by hand. This system has no command for that, so a proof would overlook them.
        if let Some(entity) = self.union.entered_by_hand().next() {
            return Err(format!("no command creates the rows of `{}`", self.system.entity(entity).name));
        }

        // The invariants must hold in a new database, so one start has no rows. The starts of the first declared bound
        // are added only to help the prover's runs get far.
        let mut start = vec![Start { at: SpanId::default(), rows: Vec::new() }];
        if !self.union.new.bounds.is_empty() {
            let of_first_bound = first_worlds(self.union, &self.union.system, BoundChoice::Declared(0), Purpose::Runs);
            start.extend(without_phase(self.union, of_first_bound));
        }
        let bound = Bound { skew: self.union.skews(BoundChoice::FOR_UNBOUNDED), start, ..empty_bound(&self.system) };
        let mut system = System { rules, bounds: vec![bound], ..self.system.clone() };
        self.add_facts_of_new_version(&mut system);
        Ok(system)
    }

    /// Adds the facts of the new version's static analysis, which help the induction. That proves or drops each. The
    /// stored rows need no test for them if the converted rows are proved legal.
    fn add_facts_of_new_version(&self, system: &mut System) {
        let new = self.union.new;
        for conversion in self.union.conversions.iter().filter(|it| it.is_proved_legal && !new.is_outside(it.new)) {
            let declared = new.entity(conversion.new);
            let entity = &mut system.entities[conversion.new.0];
            // Facts list the fields by position, so they fit only an entity without additional old fields.
            if entity.fields.len() == declared.fields.len() {
                entity.facts.clone_from(&declared.facts);
            }
        }
    }

    /// The system for a search within a bound of the new version. A search delivers a message to all its receivers, so
    /// the versions must not differ in a receiver.
    pub(in crate::migrate) fn for_search(
        &self,
        rules: Vec<Rule>,
        bound: usize,
        cone: &Cone<'_>,
    ) -> Result<LoweredSystem, String> {
        // This system omits the step, so no default is ever written into a field. An induction allows every value there
        // anyway, but a search would miss the rows with those defaults.
        if let Some(conversion) = self.union.conversions.iter().find(|it| !it.defaults.is_empty()) {
            return Err(format!("the rows of `{}` are converted", self.system.entity(conversion.new).name));
        }

        // `bound` has neither values nor slots for the messages of an old command.
        let mut differing_commands = self.changed.iter().map(|index| self.union.declared_command(*index));
        if let Some(command) = differing_commands.find(|command| has_sender(command)) {
            return Err(format!("the versions differ in `{}`, which has `from` or `reads`", command.name));
        }
        Ok(System { rules, bounds: vec![self.bound(bound, cone)], ..self.system.clone() }.with_messages())
    }

    /// The bound of this system for the declared bound at an index.
    fn bound(&self, index: usize, cone: &Cone<'_>) -> Bound {
        let union = self.union;
        let declared = &union.new.bounds[index];
        let choice = BoundChoice::Declared(index);
        let phased = BoundBuilder { union, choice, purpose: Purpose::Runs, cone, numbers: &[] }.build(&union.system);

        // These have an entry for each command of this system: first the new ones, then the changed old ones. An old
        // command gets no room for messages, and no command has a delay.
        let command_count = self.system.commands.len();
        let inputs = self.union_indices.iter().map(|it| self.input_values(CommandId(*it), declared, &phased)).collect();
        let mut messages = declared.messages.clone();
        messages.resize(command_count, 0);
        let delay = vec![None; command_count];

        // The other fields are by entity or by actor. Those are numbered as in the union, which has no phase.
        let Bound { name, docs, mut keys, skew, start, derived, inputs: _, messages: _, delay: _, late: _ } = phased;
        keys.remove(phase_entity(union).0);
        let start = without_phase(union, start);
        Bound { name, docs, keys, inputs, late: declared.late.clone(), messages, delay, skew, start, derived }
    }

    /// Returns the values of each input of a command of the union.
    ///
    /// The bound of the phased system has them, except for a command with `from` or `reads`. A new one of those takes
    /// the values of the `declared` bound of the new version, whose commands have the same ids in the union.
    fn input_values(&self, in_union: CommandId, declared: &Bound, phased: &Bound) -> Vec<Vec<Option<Literal>>> {
        let CommandId(index) = in_union;
        let is_new_with_sender = !self.union.is_old(index) && has_sender(self.union.declared_command(index));
        if is_new_with_sender { declared.inputs[index].clone() } else { phased.inputs[index].clone() }
    }
}

/// Removes the row of the phase from the first worlds of a phased system.
fn without_phase(union: &Union<'_>, mut starts: Vec<Start>) -> Vec<Start> {
    for start in &mut starts {
        start.rows.retain(|row| row.entity != phase_entity(union));
    }
    starts
}
