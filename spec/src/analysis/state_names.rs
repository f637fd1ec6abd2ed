//! The names of an entity's states and of its groups of states.

use super::scope::{DeclarationMap, GlobalScope};
use crate::ast::GroupDecl;
use crate::code::Code;
use crate::diagnostics::Diagnostic;
use crate::ir::{Name, StateGroup, StateId};
use std::collections::BTreeSet;

pub(super) struct StateNames {
    states: DeclarationMap<StateId>,
    groups: DeclarationMap<BTreeSet<StateId>>,
}

impl StateNames {
    pub(super) fn new(states: DeclarationMap<StateId>, groups: &[StateGroup]) -> Self {
        let groups = groups.iter().map(|group| (group.name.as_str(), (group.states.clone(), group.name.at)));
        Self { states, groups: groups.collect() }
    }

    /// Resolves and adds a group. It can contain the groups that were added before.
    pub(super) fn declare(&mut self, decl: &GroupDecl, scope: &GlobalScope<'_>) -> Option<StateGroup> {
        let name = &decl.name;
        let state = self.states.get(&name.text).map(|(_, at)| *at);
        if let Some(first) = state.or(self.groups.get(&name.text).map(|(_, at)| *at)) {
            scope.report_duplicate("state or group", name, first);
            return None;
        }
        let Some(states) = self.several(&decl.members, scope) else {
            scope.poison(name);
            return None;
        };
        self.groups.insert(name.as_str(), (states.clone(), name.at));
        Some(StateGroup { name: name.clone(), docs: decl.attributes.docs.clone(), states })
    }

    pub(super) fn contains(&self, name: &str) -> bool {
        self.states.contains(name) || self.groups.contains(name)
    }

    /// Resolves the name of one state.
    pub(super) fn one(&self, name: &Name, scope: &GlobalScope<'_>) -> Option<StateId> {
        if self.groups.contains(&name.text) {
            let problem = Diagnostic::new(
                Code::TypeMismatch,
                name.at,
                format!("`{name}` is a group, and a move ends in one state"),
            );
            scope.report(problem.help("name one of its states"));
            return None;
        }
        scope.find("state", name, &self.states)
    }

    /// Resolves names of states and groups, and reports all unknown ones.
    pub(super) fn several(&self, names: &[Name], scope: &GlobalScope<'_>) -> Option<BTreeSet<StateId>> {
        let (mut found, mut are_known) = (BTreeSet::new(), true);
        for name in names {
            if let Some((states, declared)) = self.groups.get(&name.text) {
                scope.add_reference(name, *declared);
                found.extend(states);
            } else if self.states.contains(&name.text) {
                found.extend(self.one(name, scope));
            } else {
                scope.report_unknown("state", name, &mut self.states.names().chain(self.groups.names()));
                are_known = false;
            }
        }
        are_known.then_some(found)
    }
}
