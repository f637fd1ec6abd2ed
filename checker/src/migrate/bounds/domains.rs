//! The *domains* of a bound across a migration: the values that a search tries for each input of a command.
//!
//! The *union* is one system with the types, entities and commands of both versions. A command is given by its index
//! there, and each domain has the ids of the union. A bound of the old version has other ids, so its values are
//! translated as they are read.
//!
//! A *declared* bound is written in the new version, and is paired with a bound of the old version. The *own bound* of
//! a command is the one of its version. A *small* bound is made up: it has no own bounds, and its inputs get samples.
//!
//! An old input also *borrows* the values of a new input with its name. If the old bound gives `amount` the value 5 and
//! the new one 7, the old command gets both: the new rules are checked for 7, so old rows must be able to have it. An
//! input that is a key borrows no values, because the keys of an entity already come from both bounds.

use super::BoundBuilder;
use crate::migrate::influence::CommandInput;
use crate::migrate::renumber::Renumber;
use crate::migrate::samples::{SampleValues, literal};
use crate::migrate::senders::has_sender;
use crate::migrate::union::CodeVersion;
use selvedge_spec::interpret::{Value, admits};
use selvedge_spec::ir::{Bound, EntityId, Field, Literal, System, Type};

/// The maximum number of values of one input in a small bound.
const MAX_VALUES: usize = 4;

/// The maximum number of combinations of the sampled inputs of one command.
const MAX_INPUTS: usize = 24;

/// The values of one input. `None` stands for an absent one.
type Domain = Vec<Option<Literal>>;

/// The place from which an input gets its values.
enum InputSource {
    /// The declared bounds give these values, perhaps with repeats.
    Declared(Domain),
    /// The input can name each row of an entity, also one that only the other version creates.
    AllKeys { entity: EntityId, may_be_absent: bool },
    /// No bound gives values, so they are made up.
    Samples,
}

impl<'a> BoundBuilder<'a> {
    /// The domain of each input of a command. `keys` has the keys of each entity.
    ///
    /// A command with `from` or `reads` gets no values, so no search sends it. [`senders`](crate::migrate::senders)
    /// says why that is sound.
    pub(super) fn domains(&self, command: usize, keys: &[Vec<Literal>], samples: &SampleValues) -> Vec<Domain> {
        let (version, declared) = self.union.declared(command);
        if has_sender(declared) {
            return vec![Vec::new(); declared.inputs.len()];
        }

        let mut domains = Vec::new();
        let mut sampled = Vec::new();
        for (position, field) in declared.inputs.iter().enumerate() {
            domains.push(match self.source(command, position) {
                InputSource::Declared(values) => without_repeats(values),
                InputSource::AllKeys { entity, may_be_absent } => {
                    let admitted = keys[entity.0].iter().filter(|key| fits(version, &field.ty, key));
                    let mut values: Domain = admitted.cloned().map(Some).collect();
                    if may_be_absent {
                        values.push(None);
                    }
                    values
                }
                InputSource::Samples => {
                    sampled.push(position);
                    self.sampled_values(command, position, samples)
                }
            });
        }
        limit_combinations(&mut domains, &sampled);
        domains
    }

    fn source(&self, command: usize, position: usize) -> InputSource {
        let field = &self.union.declared_command(command).inputs[position];
        let own = self.own_values(command, position);
        let borrowed = if self.union.is_old(command) { self.borrowed_values(field) } else { None };

        if let Some(entity) = self.keyed_entity(command, position) {
            // The declared values decide whether the key can be absent. Borrowed ones count only if there are no
            // others.
            let may_be_absent = own.as_ref().or(borrowed).map_or(field.optional, |values| values.contains(&None));
            return match own {
                Some(own) if self.restricts_keys(command, position) => InputSource::Declared(own),
                _ => InputSource::AllKeys { entity, may_be_absent },
            };
        }

        if own.is_none() && borrowed.is_none() {
            return InputSource::Samples;
        }
        let mut values = own.unwrap_or_default();
        values.extend(borrowed.into_iter().flatten().cloned());
        InputSource::Declared(values)
    }

    /// The entity of the union whose key an input is, if it is a key.
    fn keyed_entity(&self, command: usize, position: usize) -> Option<EntityId> {
        let command = &self.union.system.commands[command];
        match command.inputs[position].ty {
            Type::Ref(entity) => Some(entity),
            _ if position == command.key_input => Some(command.entity),
            _ => None,
        }
    }

    /// The declared bound of a command's own version. `None` in a small bound, and if the old version has none.
    fn own_bound(&self, command: usize) -> Option<&'a Bound> {
        let new_bound = self.choice.new_bound(self.union)?;
        let (version, _) = self.union.locate(command);
        match version {
            CodeVersion::New => Some(new_bound),
            CodeVersion::Old => self.choice.old_bound(self.union),
        }
    }

    /// The values that the own bound of a command gives an input.
    fn own_values(&self, command: usize, position: usize) -> Option<Domain> {
        let (_, id) = self.union.locate(command);
        let ty = &self.union.declared_command(command).inputs[position].ty;
        let values = &self.own_bound(command)?.inputs[id.0][position];
        let translate = |value: &Literal| self.in_union(command, ty, value);
        Some(values.iter().map(|value| value.as_ref().map(translate)).collect())
    }

    /// The values that the new bound gives an input with the name of this old one, if they fit it.
    fn borrowed_values(&self, field: &Field) -> Option<&'a Domain> {
        let bound = self.choice.new_bound(self.union)?;
        for (command, domains) in self.union.new.commands.iter().zip(&bound.inputs) {
            for (input, values) in command.inputs.iter().zip(domains) {
                if input.name.text == field.name.text
                    && values.iter().all(|value| can_borrow(self.union.old, field, value.as_ref()))
                {
                    return Some(values);
                }
            }
        }
        None
    }

    /// Returns true if the own bound of a command gives an input only some of the keys of an entity.
    fn restricts_keys(&self, command: usize, position: usize) -> bool {
        let Some(bound) = self.own_bound(command) else { return false };

        // Both lists come from that bound, so the ids here are those of the command's version, not those of the union.
        let (_, id) = self.union.locate(command);
        let declared = self.union.declared_command(command);
        let entity = if let Type::Ref(entity) = declared.inputs[position].ty { entity } else { declared.entity };
        let given_keys = bound.inputs[id.0][position].iter().flatten();
        let all_keys = &bound.keys[entity.0];
        given_keys.ne(all_keys)
    }

    /// The values of an input that no bound declares. One value is enough if no rule depends on the input.
    fn sampled_values(&self, command: usize, position: usize, samples: &SampleValues) -> Domain {
        let (version, declared) = self.union.declared(command);
        let Field { ty, optional, .. } = &declared.inputs[position];
        // The cone has the columns and inputs on which the rules depend.
        let is_relevant = self.cone.inputs().contains(&CommandInput { command, position });

        let mut domain = if *optional { vec![None] } else { Vec::new() };
        for value in samples.of(version, ty, if is_relevant { MAX_VALUES } else { 1 }) {
            domain.push(Some(self.in_union(command, ty, &literal(version, ty, &value))));
        }
        if !is_relevant {
            domain.truncate(1);
        }
        domain
    }

    /// A constant of a command's version, with the ids of the union.
    fn in_union(&self, command: usize, ty: &Type, value: &Literal) -> Literal {
        if self.union.is_old(command) { Renumber::new(self.union).literal_of(ty, value) } else { value.clone() }
    }
}

fn without_repeats(mut values: Domain) -> Domain {
    let mut known = std::collections::BTreeSet::new();
    values.retain(|value| known.insert(value.as_ref().map(Value::from)));
    values
}

/// Returns true if an old input can take a value of the new bound. That is a number, a text or an instant, which
/// means the same in both versions.
fn can_borrow(old: &System, input: &Field, value: Option<&Literal>) -> bool {
    let base = match value {
        None => return input.optional,
        Some(Literal::Newtype(_, base)) => base,
        Some(plain) => plain,
    };
    match (base, old.underlying_type(&input.ty)) {
        (Literal::Int(_), Type::Int) | (Literal::Text(_), Type::String) | (Literal::Timestamp(_), Type::Timestamp) => {
            fits(old, &input.ty, base)
        }
        _ => false,
    }
}

/// Shortens the longest of the domains at the `sampled` positions, until they have at most [`MAX_INPUTS`] combinations.
fn limit_combinations(domains: &mut [Domain], sampled: &[usize]) {
    while sampled.iter().map(|input| domains[*input].len()).fold(1, usize::saturating_mul) > MAX_INPUTS
        && let Some(longest) = sampled.iter().max_by_key(|input| domains[**input].len())
    {
        domains[*longest].pop();
    }
}

fn fits(system: &System, ty: &Type, value: &Literal) -> bool {
    admits(system, ty, &value.into())
}
