//! Chooses sets of variables for an analysis to follow. Few variables are cheap, but may lack one that the proof needs.
//!
//! The sets have only variables of the row, and grow in two ways:
//!
//! - The *sources* of a variable are those from which it is computed. `total += price` makes `price` a source of
//!   `total`.
//! - The *guards* of a variable are those that a clause tests when it changes the variable. If that step needs
//!   `count < 3`, then `count` is a guard of `total`.

use super::clauses::is_goal;
use selvedge_smt::guesses::horn::{HornClause, RowTuple};
use std::collections::BTreeSet;

/// The variable for the state of a row.
const STATE: usize = 0;

type Variables = BTreeSet<usize>;

/// The sets that are worth trying for a goal. Each has the state, the variables of the goal, and the sources of these.
pub(super) struct VariableSets {
    /// The least such set, that set with each single further variable, that set with its guards, and all variables.
    pub(super) basic: Vec<Variables>,
    /// The set with all that can influence the goal through any chain of sources and guards.
    pub(super) influencing: Variables,
    /// The least set with its guards and with one further number, which is a [partner](Dependencies::partners).
    pub(super) with_partner: Vec<Variables>,
}

/// Returns the sets for the goal of some clauses.
pub(super) fn sets_for_goal(tuple: &RowTuple<'_>, clauses: &[HornClause]) -> VariableSets {
    let dependencies = Dependencies { tuple, clauses };
    let least = dependencies.with_sources(dependencies.variables_of_goal());
    let guarded = dependencies.with_guards(&least);
    let all: Variables = (0..tuple.variables.len()).collect();

    let mut basic = vec![with(&least, STATE)];
    for variable in all.iter().copied() {
        basic.push(with(&dependencies.with_sources(with(&least, variable)), STATE));
    }
    let guarded_and_state = with(&guarded, STATE);
    basic.extend([guarded_and_state.clone(), all]);

    let mut with_partner = Vec::new();
    for partner in dependencies.partners(&least).difference(&guarded) {
        with_partner.push(dependencies.with_sources(with(&guarded_and_state, *partner)));
    }

    VariableSets { basic, influencing: dependencies.with_indirect_guards(guarded_and_state), with_partner }
}

/// Returns the sets for an analysis without a goal: the numbers that one clause changes, with their sources, and both
/// with and without their guards. Each set has the state.
pub(super) fn sets_without_goal(tuple: &RowTuple<'_>, clauses: &[HornClause]) -> BTreeSet<Variables> {
    let dependencies = Dependencies { tuple, clauses };
    let mut sets = BTreeSet::new();
    for clause in clauses.iter().filter(|clause| clause.has_row) {
        let changed = clause.assignments().map(|(variable, _)| variable).filter(|it| tuple.is_number(*it));
        let changed = dependencies.with_sources(changed.collect());
        sets.insert(with(&changed, STATE));
        sets.insert(with(&dependencies.with_guards(&changed), STATE));
    }
    sets
}

fn with(variables: &Variables, further: usize) -> Variables {
    variables.iter().copied().chain([further]).collect()
}

/// The ways in which the variables of a row depend on each other in some clauses.
struct Dependencies<'a> {
    tuple: &'a RowTuple<'a>,
    clauses: &'a [HornClause],
}

impl Dependencies<'_> {
    /// Drops the inputs from some variables of a clause.
    fn of_row(&self, variables: Variables) -> impl Iterator<Item = usize> {
        variables.into_iter().filter(|variable| *variable < self.tuple.variables.len())
    }

    /// Returns the variables that the goal reads, except for the state.
    fn variables_of_goal(&self) -> Variables {
        let read = self.clauses.iter().flat_map(|clause| self.of_row(clause.goal_variables()));
        read.filter(|variable| *variable != STATE).collect()
    }

    /// Adds the sources of some variables, the sources of these, and so on.
    fn with_sources(&self, mut variables: Variables) -> Variables {
        let mut open = Vec::from_iter(variables.clone());
        while let Some(variable) = open.pop() {
            for new_values in self.clauses.iter().filter_map(|clause| clause.head.as_ref()) {
                for source in self.of_row(new_values[variable].variables()) {
                    if variables.insert(source) {
                        open.push(source);
                    }
                }
            }
        }
        variables
    }

    /// Adds the guards of some variables, all that a clause of the goal tests, and the sources of both.
    fn with_guards(&self, variables: &Variables) -> Variables {
        let mut wider = variables.clone();
        for clause in self.clauses {
            if is_goal(clause) || clause.assignments().any(|(variable, _)| variables.contains(&variable)) {
                wider.extend(self.of_row(clause.body.variables()));
            }
        }
        self.with_sources(wider)
    }

    /// Adds the guards of some variables, the guards of these, and so on.
    fn with_indirect_guards(&self, mut variables: Variables) -> Variables {
        loop {
            let wider = self.with_guards(&variables);
            if wider == variables {
                return variables;
            }
            variables = wider;
        }
    }

    /// Returns the *partners* of some variables: the numbers that any clause tests, and that one clause counts up or
    /// down together with one of the variables. If `spent += 250` comes with `credit -= 250`, a test of `credit` limits
    /// `spent`.
    fn partners(&self, variables: &Variables) -> Variables {
        let tested: Variables = self.clauses.iter().flat_map(|clause| clause.body.variables()).collect();
        let mut partners = Variables::new();
        for clause in self.clauses {
            let from_old_value = clause.assignments().filter(|(variable, value)| value.variables().contains(variable));
            let counted: Variables = from_old_value.map(|(variable, _)| variable).collect();
            if !counted.is_disjoint(variables) {
                partners.extend(counted.intersection(&tested).filter(|variable| self.tuple.is_number(**variable)));
            }
        }
        partners
    }
}
