//! The facts that the declaration proves for the rows of each state, as a run-time check of decoded rows.

use crate::expand::expressions::place::{Form, Place};
use crate::expand::scope::{Scope, list_names};
use proc_macro2::{Literal, TokenStream};
use quote::quote;
use selvedge_spec::ir::{Entity, Fact, Field, IntSet, Known, Presence, StateId, Type, TypeKind};

/// A requirement on one field, for the rows in some states.
struct Requirement {
    states: Vec<StateId>,
    /// The path to the field by its names on the wire.
    path: String,
    /// The requirement in words, such as `must be present`.
    must: String,
    /// An expression that is true if the field satisfies it.
    test: TokenStream,
}

impl Requirement {
    /// The statement that checks the requirement.
    fn expand(&self, entity: &Entity, scope: &Scope<'_>) -> TokenStream {
        let Self { states, path, must, test } = self;
        let private = scope.private();
        let state_enum = scope.state_enum(entity);
        let (here, elsewhere): (Vec<_>, Vec<_>) = entity.state_ids().partition(|state| states.contains(state));
        let patterns = |states: &[StateId]| {
            let idents = states.iter().map(|state| scope.ident(&entity.state(*state).name));
            quote!(#(#state_enum::#idents)|*)
        };
        // The pattern names the states that must satisfy the requirement, or the others if those are fewer.
        let exempt = if elsewhere.is_empty() {
            quote!()
        } else if elsewhere.len() <= here.len() {
            let elsewhere = patterns(&elsewhere);
            quote!(::core::matches!(state, #elsewhere) ||)
        } else {
            let here = patterns(&here);
            quote!(!::core::matches!(state, #here) ||)
        };
        quote!(#private::ensure(#exempt #test, state.name(), #path, #must)?;)
    }
}

/// `fn satisfies(&self, state)`: checks the row against the facts of a state.
pub(super) fn expand_satisfies(entity: &Entity, scope: &Scope<'_>) -> TokenStream {
    let krate = scope.krate();
    let state_enum = scope.state_enum(entity);
    let requirements = find_requirements(entity, scope);
    let state = if requirements.is_empty() { quote!(_) } else { quote!(state) };
    let checks: TokenStream = requirements.iter().map(|requirement| requirement.expand(entity, scope)).collect();
    quote! {
        /// Checks that the row has what the declaration proves for every row in the state.
        fn satisfies(&self, #state: #state_enum) -> ::core::result::Result<(), #krate::Unmet> {
            #checks
            ::core::result::Result::Ok(())
        }
    }
}

/// Lists the requirements on the rows of an entity, in the order of its fields.
fn find_requirements(entity: &Entity, scope: &Scope<'_>) -> Vec<Requirement> {
    let facts = |state: &StateId| entity.facts.get(state.0).and_then(Option::as_ref);
    let (reachable, unreachable): (Vec<_>, Vec<_>) = entity.state_ids().partition(|state| facts(state).is_some());
    let mut requirements = Requirements(Vec::new());
    requirements.add(unreachable, "state", "is wrong: no row can be", || quote!(false));
    for (index, field) in entity.fields.iter().enumerate() {
        let of_field = |state: &StateId| facts(state).map(|facts| (*state, &facts.fields[index]));
        let facts: Vec<_> = reachable.iter().filter_map(of_field).collect();
        requirements.add_field(&field.wire, &facts, field, None, scope);
    }
    requirements.0
}

/// The requirements found so far. Each is listed once, with all states that it applies to.
struct Requirements(Vec<Requirement>);

impl Requirements {
    fn add(&mut self, states: Vec<StateId>, path: &str, must: &str, test: impl FnOnce() -> TokenStream) {
        if !states.is_empty() {
            self.0.push(Requirement { states, path: path.to_owned(), must: must.to_owned(), test: test() });
        }
    }

    /// Adds the facts about a field in each state, then those about the fields inside it. `record` is the value that has
    /// the field, unless that is the row. A fact says nothing while its record is absent.
    fn add_field<'a>(
        &mut self,
        path: &str,
        facts: &[(StateId, &'a Fact)],
        field: &'a Field,
        record: Option<(&Place<'a>, usize)>,
        scope: &Scope<'a>,
    ) {
        let place = match record {
            Some((record, index)) => record.step(index, scope),
            None => Place::field(&quote!(self), field, scope),
        };
        let tokens = &place.tokens;
        let mut facts = facts.to_vec();

        if field.optional {
            let with =
                |presence| facts.iter().filter(move |(_, fact)| fact.presence == presence).map(|(state, _)| *state);
            self.add(with(Presence::Absent).collect(), path, "must be absent", || quote!(#tokens.is_none()));
            let optional_record = record.map(|(record, _)| record).filter(|record| record.form != Form::Plain);
            let exempt = optional_record.map(|Place { tokens, .. }| quote!(#tokens.is_none() ||));
            self.add(with(Presence::Present).collect(), path, "must be present", || quote!(#exempt #tokens.is_some()));
            facts.retain(|(_, fact)| fact.presence != Presence::Absent);
        }

        for (value, states) in group_by_value(&facts) {
            let Some((must, pattern)) = expand_known_value(value, &field.ty, scope) else { continue };
            self.add(states, path, &must, || {
                if place.form == Form::Plain {
                    return quote!(::core::matches!(#tokens, #pattern));
                }
                let option = place.as_option_ref();
                quote!(#option.is_none_or(|value| ::core::matches!(*value, #pattern)))
            });
        }

        let Some(TypeKind::Record(fields)) = scope.system.underlying_kind(&field.ty) else { return };
        for (index, inner) in fields.iter().enumerate() {
            let inside = |(state, fact): &(StateId, &'a Fact)| match &fact.value {
                Known::Record(facts) => Some((*state, &facts[index])),
                _ => None,
            };
            let facts: Vec<_> = facts.iter().filter_map(inside).collect();
            if !facts.is_empty() {
                self.add_field(&format!("{path}.{}", inner.wire), &facts, inner, Some((&place, index)), scope);
            }
        }
    }
}

/// Groups the states by what is known of the value.
fn group_by_value<'a>(facts: &[(StateId, &'a Fact)]) -> Vec<(&'a Known, Vec<StateId>)> {
    let mut values: Vec<(&Known, Vec<StateId>)> = Vec::new();
    for (state, Fact { value, .. }) in facts {
        match values.iter_mut().find(|(known, _)| *known == value) {
            Some((_, states)) => states.push(*state),
            None => values.push((value, vec![*state])),
        }
    }
    values
}

/// Describes what is known of a value, and expands it to a pattern.
fn expand_known_value(known: &Known, ty: &Type, scope: &Scope<'_>) -> Option<(String, TokenStream)> {
    match (known, ty) {
        (Known::Bool(value), _) => Some((format!("must be {value}"), quote!(#value))),
        (Known::Int(set), Type::Int) => expand_int_set(set),
        (Known::Enum(indices), Type::Named(id)) => {
            let def = scope.system.type_def(*id);
            let TypeKind::Enum(variants) = &def.kind else { return None };
            if indices.is_empty() || indices.len() == variants.len() {
                return None;
            }
            let ident = scope.ident(&def.name);
            let idents = indices.iter().map(|index| scope.ident(&variants[*index].0));
            let names = list_names(indices.iter().map(|index| variants[*index].0.as_str()));
            let one = if indices.len() == 1 { "must be" } else { "must be one of" };
            Some((format!("{one} {names}"), quote!(#(#ident::#idents)|*)))
        }
        _ => None,
    }
}

fn expand_int_set(set: &IntSet) -> Option<(String, TokenStream)> {
    let full = [(IntSet::LOW, IntSet::HIGH)];
    if set.ranges.is_empty() || set.ranges == full {
        return None;
    }
    let patterns = set.ranges.iter().map(|(low, high)| {
        let from = Literal::i128_unsuffixed(*low);
        let to = Literal::i128_unsuffixed(*high);
        // Both ends are always written, because `matches!` accepts no pattern that begins with `..=`.
        if low == high { quote!(#from) } else { quote!(#from..=#to) }
    });
    Some((format!("must be {}", describe_int_set(set)), quote!(#(#patterns)|*)))
}

fn describe_int_set(set: &IntSet) -> String {
    if let [(IntSet::LOW, below), (above, IntSet::HIGH)] = set.ranges[..]
        && below.checked_add(2) == Some(above)
    {
        return format!("other than {}", below + 1);
    }
    let ranges = set.ranges.iter().map(|(low, high)| match (*low, *high) {
        (low, high) if low == high => low.to_string(),
        (IntSet::LOW, high) => format!("at most {high}"),
        (low, IntSet::HIGH) => format!("at least {low}"),
        (low, high) => format!("{low} to {high}"),
    });
    ranges.collect::<Vec<_>>().join(" or ")
}
