//! The fields of states. With `states initial Idle, Body { len: u16 }`, the machine gets the optional field `len`, and:
//!
//! | written | read as |
//! |---|---|
//! | `header(len): Idle -> Body` | the same. A transition into `Body` that does not set `len` is an error |
//! | `end: Body -> Idle` | `end: Body -> Idle => clear { len }` |
//! | `self in Body implies self.len > 0` | `self in Body && self.len is some implies self.len > 0` |
//!
//! The first two lines make `len` present just in `Body`, so the test that the third adds changes no result.

use crate::ast::{AssignDecl, ConditionDecl, EntityDecl, FieldDecl, FromStates, PathDecl, StateFieldDecl, ValueDecl};
use crate::code::Code;
use crate::diagnostics::Diagnostic;
use crate::ir::{Name, SpanId};
use crate::name_map::NameMap;
use crate::parse::{Parsed, Parser};
use std::collections::BTreeSet;

type States = BTreeSet<String>;

#[derive(Default)]
pub(in crate::parse) struct StateData {
    fields: Vec<StateField>,
    /// The states for which the name of a state or a group stands.
    meanings: NameMap<States>,
    all_states: States,
}

/// A field of one state, or of several that give it the same type.
struct StateField {
    name: Name,
    ty: String,
    is_required: bool,
    /// Each state that has the field, with its initial value there.
    owners: NameMap<Option<ValueDecl>>,
}

impl StateField {
    fn is_in_all(&self, states: &States) -> bool {
        states.iter().all(|state| self.owners.contains(state))
    }

    /// Returns the value that the field gets from a transition which does not write it. `None` leaves it as it is.
    fn value_on_entry(&self, sources: &States, target: &Name) -> Parsed<Option<ValueDecl>> {
        let name = &self.name;
        let message = match self.owners.get(&target.text).and_then(Option::as_ref) {
            Some(initial) if !sources.contains(&target.text) => return Ok(Some(initial.clone())),
            Some(_) if sources.len() > 1 => format!("in `{target}` itself, this could keep `{name}` or reset it"),
            None if self.is_required && !self.is_in_all(sources) => format!("`{target}` needs a value for `{name}`"),
            _ => return Ok(None),
        };
        let problem = Diagnostic::new(Code::FieldUnset, target.at, message).related(name.at, "the field");
        Err(problem.help(format!("write `-> {target} {{ {name}: ... }}`")).into())
    }
}

impl StateData {
    pub(super) fn declare(
        &mut self,
        state: &Name,
        field: FieldDecl,
        initial: Option<ValueDecl>,
        machine: &mut EntityDecl,
    ) -> Parsed<()> {
        let name = field.name.clone();
        let ty = field.type_text();
        let is_required = !field.optional;
        if let (Some(ValueDecl::None(at)), true) = (&initial, is_required) {
            return Err(never_absent(&name, *at).into());
        }

        let is_shared = |known: &StateField| known.name.text == name.text && !known.owners.contains(&state.text);
        let index = self.fields.iter().position(is_shared).unwrap_or(self.fields.len());
        if index == self.fields.len() {
            self.fields.push(StateField {
                name: name.clone(),
                ty: ty.clone(),
                is_required,
                owners: NameMap::default(),
            });
            machine.fields.push(FieldDecl { optional: true, ..field });
        }

        let known = &mut self.fields[index];
        known.owners.insert(state.as_str(), initial);
        if known.ty == ty {
            return Ok(());
        }
        let problem = Diagnostic::new(Code::TypeMismatch, name.at, format!("two states give `{name}` different types"));
        let help = format!("write `{name}: {}`, or choose another name", known.ty);
        Err(problem.related(known.name.at, "the first one").help(help).into())
    }

    /// Resolves the groups, once all states are declared.
    pub(super) fn add_groups(&mut self, machine: &EntityDecl) {
        if self.fields.is_empty() {
            return;
        }
        for state in &machine.states {
            self.meanings.insert(state.name.as_str(), States::from([state.name.text.clone()]));
            self.all_states.insert(state.name.text.clone());
        }
        for group in &machine.groups {
            self.meanings.insert(group.name.as_str(), self.states_named(&group.members));
        }
    }

    /// Leaves out unknown names, which the analysis reports.
    fn states_named(&self, names: &[Name]) -> States {
        names.iter().filter_map(|name| self.meanings.get(&name.text)).flatten().cloned().collect()
    }

    fn states(&self, from: &FromStates) -> States {
        match from {
            FromStates::Any => self.all_states.clone(),
            FromStates::Named(names) => self.states_named(names),
        }
    }

    pub(super) fn declared_fields(&self) -> Vec<StateFieldDecl> {
        let declared = |field: &StateField| StateFieldDecl {
            name: field.name.text.clone(),
            owners: field.owners.names().map(str::to_owned).collect(),
            is_required: field.is_required,
        };
        self.fields.iter().map(declared).collect()
    }

    /// Returns the assignment of a field in a new machine, if the initial state needs one. One without a value takes an input.
    pub(super) fn initial_assignment(&self, state: &Name, name: &Name) -> Option<AssignDecl> {
        let field = self.fields.iter().find(|field| field.name.text == name.text)?;
        let value = field.owners.get(&state.text)?.clone();
        if value.is_some() || field.is_required { Some(AssignDecl { field: name.clone(), value }) } else { None }
    }

    /// Adds what a transition must set and clear, so that its target has just its own fields.
    pub(in crate::parse) fn complete(
        &self,
        from: &FromStates,
        to: Option<&Name>,
        sets: &mut Vec<AssignDecl>,
        clears: &mut Vec<Name>,
    ) -> Parsed<()> {
        let sources = self.states(from);
        let targets = to.map_or_else(|| sources.clone(), |to| self.states_named(std::slice::from_ref(to)));

        for field in &self.fields {
            let stranger = targets.iter().find(|state| !field.owners.contains(state));
            let set = sets.iter().find(|set| set.field.text == field.name.text);
            let clear = clears.iter().find(|name| name.text == field.name.text);
            match (set, clear, stranger, to) {
                (Some(set), _, Some(state), _) => return Err(not_a_field_of(state, &set.field).into()),
                (_, Some(name), ..) if field.is_required && targets.iter().any(|it| field.owners.contains(it)) => {
                    return Err(never_absent(name, name.at).into());
                }
                (None, None, Some(_), Some(to)) if sources.iter().any(|state| field.owners.contains(state)) => {
                    clears.push(Name { at: to.at, ..field.name.clone() });
                }
                (None, None, None, Some(to)) if targets.contains(&to.text) => {
                    if let Some(value) = field.value_on_entry(&sources, to)? {
                        sets.push(AssignDecl { field: field.name.clone(), value: Some(value) });
                    }
                }
                _ => {}
            }
        }
        Ok(())
    }
}

fn not_a_field_of(state: &str, field: &Name) -> Diagnostic {
    let problem = Diagnostic::new(Code::UnknownName, field.at, format!("the state `{state}` has no field `{field}`"));
    problem.help("declare it there too, or as a field of the machine")
}

fn never_absent(field: &Name, at: SpanId) -> Diagnostic {
    Diagnostic::new(Code::TypeMismatch, at, format!("`{field}` is never absent in its state")).help("give it a value")
}

impl Parser<'_> {
    /// Creates `row in states`, and adds `is some` for each field of all these states that the current part names.
    /// `None` is the row `self`.
    pub(in crate::parse) fn in_states(&self, row: Option<PathDecl>, at: SpanId, from: FromStates) -> ConditionDecl {
        let data = self.state_data.borrow();
        let states = data.states(&from);
        let words = &self.vocabulary.borrow().words;

        let mut parts = Vec::new();
        for field in &data.fields {
            if field.is_required && words.contains(&field.name.text) && field.is_in_all(&states) {
                let row = row.clone().unwrap_or_else(|| PathDecl::own_row(at));
                parts.push(ConditionDecl::Is(row.field(&field.name), true));
            }
        }

        let test = match from {
            FromStates::Any => ConditionDecl::Exists(at, true),
            FromStates::Named(states) => ConditionDecl::In(row, at, states),
        };
        parts.insert(0, test);
        ConditionDecl::all(parts)
    }
}
