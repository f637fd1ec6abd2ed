//! A set of rows that contains all those which some steps can reach (abstract reachability).
//!
//! The *facts* of a node are the guessed conditions that no row of it has broken so far. The set consists of the rows
//! that lie in a reached node and satisfy its facts. It grows while the solver finds a step to a row outside it.
//!
//! With the flag `tries < 3`, one node is "in `Open`, with `tries < 3`". Its first row has `tries = 0`, so the guesses
//! `tries == 0` and `tries >= 0` are both facts. Then the solver finds a step to `tries = 1`, and only the second
//! remains.

use super::formulas::{ProofRow, RowFormulas};
use super::questions::{Abort, RowQuestions};
use selvedge_smt::encoding::formula::Moment;
use selvedge_smt::encoding::{and, integer, or};
use selvedge_spec::interpret::{Row, Scope, World};
use selvedge_spec::ir::build::{all, any, compare, not};
use selvedge_spec::ir::{Comparison, Expr, Literal, Path, Root, Slot, StateId, Step, System, ValueExpr};
use selvedge_spec::places::number;
use std::collections::{BTreeMap, BTreeSet};

/// The rows with one state and the same values of the flags.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord)]
pub(super) struct Node {
    /// The index of the state.
    state: i128,
    /// The value of each flag, which is 0 or 1 for a condition.
    flags: Vec<i128>,
}

impl Node {
    /// Takes the solver's values for the [terms of a node](Regions::node_terms).
    pub(super) fn from_values(values: &[i128]) -> Self {
        Self { state: values[0], flags: values[1..].to_vec() }
    }

    pub(super) fn state(&self) -> Option<StateId> {
        self.state.try_into().ok().map(StateId)
    }

    /// Reverses [`Self::from_values`].
    fn values(&self) -> impl Iterator<Item = i128> {
        [self.state].into_iter().chain(self.flags.iter().copied())
    }
}

/// The result of an attempt to enlarge a set of rows.
#[derive(PartialEq)]
pub(super) enum Growth {
    /// A step has led out of the set, which has gained the row after it.
    Grown,
    /// The solver has proved that no step leads out of the set.
    Closed,
}

#[derive(Clone)]
pub(super) struct Regions<'a> {
    system: &'a System,
    /// The row of which its formulas speak.
    pub(super) row: ProofRow,
    /// The path to the state of the row.
    state: Expr,
    /// The expressions whose values divide the rows of a state. A path is a small field, and any other is a condition.
    flags: Vec<Expr>,
    guesses: Vec<Expr>,
    /// For each node that is reached, the indices of the guesses that hold in it.
    facts: BTreeMap<Node, BTreeSet<usize>>,
}

/// Returns the path to a column of the row.
pub(super) fn column(slot: Slot) -> Path {
    Path { root: Root::Bound(0), steps: vec![Step::Slot(slot)] }
}

impl<'a> Regions<'a> {
    /// Returns the empty set.
    pub(super) fn new(system: &'a System, row: ProofRow, flags: Vec<Expr>, guesses: Vec<Expr>) -> Self {
        Self { system, row, state: Expr::Path(column(Slot::State)), flags, guesses, facts: BTreeMap::new() }
    }

    pub(super) fn nodes(&self) -> Vec<Node> {
        self.facts.keys().cloned().collect()
    }

    pub(super) fn states(&self) -> BTreeSet<StateId> {
        self.facts.keys().filter_map(Node::state).collect()
    }

    /// Makes the set contain a row.
    pub(super) fn add_row(&mut self, row: &Row) {
        let world = World::empty(self.system);
        let scope = Scope::world(self.system, &world).with_bound_row(self.row.entity, row);
        let value_of = |flag: &Expr| match flag {
            Expr::Path(path) => scope.source(&ValueExpr::Path(path.clone())).ok().flatten().as_ref().and_then(number),
            condition => scope.holds(condition).ok().map(i128::from),
        };
        let flags = self.flags.iter().map(|flag| value_of(flag).expect("a flag has a value in every row"));

        let node = Node { state: row.state.0 as i128, flags: flags.collect() };
        self.add_to_node(node, |_, guess| scope.holds(guess).unwrap_or(false));
    }

    /// Adds a row to a node, which loses each fact that is not true of that row. `holds` gets a guess with its index.
    /// Returns true if the set has changed.
    fn add_to_node(&mut self, node: Node, holds: impl Fn(usize, &Expr) -> bool) -> bool {
        let is_new = !self.facts.contains_key(&node);
        let facts = self.facts.entry(node).or_insert_with(|| (0..self.guesses.len()).collect());
        let count_before = facts.len();
        facts.retain(|index| holds(*index, &self.guesses[*index]));
        is_new || facts.len() < count_before
    }

    /// Returns a copy in which each guess is replaced by the one with the same index.
    pub(super) fn with_guesses(&self, guesses: Vec<Expr>) -> Self {
        Self { guesses, ..self.clone() }
    }

    /// Lists the expressions whose values make a node: the state, and then the flags.
    fn node_parts(&self) -> impl Iterator<Item = &Expr> {
        [&self.state].into_iter().chain(&self.flags)
    }

    /// Returns the terms whose values are the node of the row.
    pub(super) fn node_terms(&self, formulas: &mut RowFormulas<'_>, moment: Moment) -> Vec<String> {
        self.node_parts().map(|part| formulas.number(part, self.row.at(moment))).collect()
    }

    /// States that the row is in a node. This formula is exact, so it can be negated.
    pub(super) fn is_in_node(&self, formulas: &mut RowFormulas<'_>, node: &Node, moment: Moment) -> String {
        let terms = self.node_terms(formulas, moment);
        let parts: Vec<_> =
            terms.iter().zip(node.values()).map(|(term, value)| format!("(= {term} {})", integer(value))).collect();
        formulas.abbreviated(and(&parts))
    }

    /// Returns the condition that a row is in one of some nodes.
    pub(super) fn condition_of(&self, nodes: &[Node]) -> Expr {
        let is_in = |node: &Node| all(self.node_parts().zip(node.values()).map(|(part, value)| has_value(part, value)));
        any(nodes.iter().map(is_in))
    }

    /// Returns the condition that a row has the state and the facts of one of some nodes, whatever its flags are.
    pub(super) fn facts_of(&self, nodes: &[Node]) -> Expr {
        let case_of = |node: &Node| {
            let is_in_state = Expr::In(Root::Bound(0), node.state().into_iter().collect());
            all([is_in_state].into_iter().chain(self.facts[node].iter().map(|fact| self.guesses[*fact].clone())))
        };
        any(nodes.iter().map(case_of).collect::<BTreeSet<_>>())
    }

    /// States that the row before the step is in the set.
    pub(super) fn contains_row(&self, formulas: &mut RowFormulas<'_>) -> String {
        self.contains_row_in(formulas, &self.nodes())
    }

    /// States that the row before the step is in one of some nodes, and satisfies its facts.
    pub(super) fn contains_row_in(&self, formulas: &mut RowFormulas<'_>, nodes: &[Node]) -> String {
        let mut cases = Vec::new();
        for node in nodes {
            let mut parts = vec![self.is_in_node(formulas, node, Moment::Before)];
            parts.extend(self.facts[node].iter().map(|it| formulas.holds(&self.guesses[*it], self.row.before())));
            cases.push(formulas.abbreviated(and(&parts)));
        }
        let formula = and(&[formulas.exists(self.row.before()), or(&cases)]);
        formulas.abbreviated(formula)
    }

    /// Asks the solver for a step that satisfies some formulas and leads to a row outside the set, and adds that row.
    pub(super) fn grow(&mut self, questions: &mut RowQuestions<'_>, step: &[String]) -> Result<Growth, Abort> {
        let formulas = &mut questions.formulas;
        let guess_fails: Vec<_> = self.guesses.iter().map(|guess| formulas.fails(guess, self.row.after())).collect();

        // The row after the step is outside the set if it breaks a fact of each node in which it lies.
        let mut parts = step.to_vec();
        parts.push(formulas.exists(self.row.after()));
        for (node, facts) in &self.facts {
            let fact_fails: Vec<_> = facts.iter().map(|guess| guess_fails[*guess].clone()).collect();
            let is_outside = format!("(=> {} {})", self.is_in_node(formulas, node, Moment::After), or(&fact_fails));
            parts.push(formulas.abbreviated(is_outside));
        }

        let node_terms = self.node_terms(formulas, Moment::After);
        let terms = [node_terms.as_slice(), &guess_fails].concat();
        let Some(values) = questions.example(&parts, &terms)? else { return Ok(Growth::Closed) };
        let (of_node, has_failed) = values.split_at(node_terms.len());

        let has_changed = self.add_to_node(Node::from_values(of_node), |index, _| has_failed[index] == 0);
        // After `unknown`, the example may be a row that the set already has. Asking again would never end.
        if has_changed { Ok(Growth::Grown) } else { Err(Abort::GaveUp) }
    }
}

/// Returns the condition that the state or a flag has a value.
fn has_value(part: &Expr, value: i128) -> Expr {
    match part {
        Expr::Path(_) => {
            let value = Literal::Int(value);
            compare(Comparison::Eq, part.clone(), Expr::Literal(value))
        }
        condition if value == 0 => not(condition.clone()),
        condition => condition.clone(),
    }
}
