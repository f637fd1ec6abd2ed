//! A set of rows that contains all those which some steps can reach (abstract reachability).
//!
//! The rows are divided into *nodes* by their state and a few *flags*: small fields, and comparisons that a guard
//! makes. The *facts* of a node are the guessed conditions that no row of it has broken so far. The set consists of the
//! rows that lie in a reached node and satisfy its facts. It grows while the solver finds a step to a row outside it.
//!
//! With the flag `tries < 3`, one node is "in `Open`, with `tries < 3`". Its first row has `tries = 0`, so the guesses
//! `tries == 0` and `tries >= 0` are both facts. Then the solver finds a step to `tries = 1`, and only the second
//! remains.
//!
//! A function that "states" something returns a formula as SMT-LIB text.

use super::questions::{Abort, RowQuestions};
use crate::rules::row_liveness::RowLiveness;
use selvedge_smt::encoding::formula::Moment;
use selvedge_smt::encoding::{and, integer, or};
use selvedge_spec::internal::places::number;
use selvedge_spec::internal::{all, any, compare, not};
use selvedge_spec::interpret::{Row, Scope, World};
use selvedge_spec::ir::{Comparison, Expr, Literal, Path, Root, Slot, StateId, Step, ValueExpr};
use std::collections::{BTreeMap, BTreeSet};

/// The index of a state, followed by the value of each flag. A condition has the value 0 or 1.
pub(super) type Node = Vec<i128>;

pub(super) struct Regions<'a> {
    rule: RowLiveness<'a>,
    /// The numbers and conditions whose values divide the rows of a state.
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
    pub(super) fn new(rule: RowLiveness<'a>, flags: Vec<Expr>, guesses: Vec<Expr>) -> Self {
        Self { rule, flags, guesses, facts: BTreeMap::new() }
    }

    pub(super) fn nodes(&self) -> Vec<Node> {
        self.facts.keys().cloned().collect()
    }

    pub(super) fn states(&self) -> BTreeSet<StateId> {
        self.facts.keys().filter_map(|node| node[0].try_into().ok()).map(StateId).collect()
    }

    /// Makes the set contain a row.
    pub(super) fn add_row(&mut self, row: &Row) {
        let world = World::empty(self.rule.system);
        let scope = Scope::world(self.rule.system, &world).with_bound_row(self.rule.entity, row);
        let value_of = |flag: &Expr| match flag {
            Expr::Path(path) => scope.source(&ValueExpr::Path(path.clone())).ok().flatten().as_ref().and_then(number),
            condition => scope.holds(condition).ok().map(i128::from),
        };
        let flags = self.flags.iter().map(|flag| value_of(flag).expect("a flag has a value in every row"));

        let node = [row.state.0 as i128].into_iter().chain(flags).collect();
        let facts = self.facts.entry(node).or_insert_with(|| (0..self.guesses.len()).collect());
        facts.retain(|guess| scope.holds(&self.guesses[*guess]).unwrap_or(false));
    }

    /// Returns the terms whose values are the node of the row.
    pub(super) fn node_terms(&self, questions: &mut RowQuestions<'_>, moment: Moment) -> Vec<String> {
        let state = Expr::Path(column(Slot::State));
        [&state].into_iter().chain(&self.flags).map(|flag| questions.number(flag, moment)).collect()
    }

    /// States that the row is in a node. This formula is exact, so it can be negated.
    pub(super) fn is_in_node(&self, questions: &mut RowQuestions<'_>, node: &Node, moment: Moment) -> String {
        let terms = self.node_terms(questions, moment);
        let parts: Vec<_> =
            terms.iter().zip(node).map(|(term, value)| format!("(= {term} {})", integer(*value))).collect();
        questions.abbreviated(and(&parts))
    }

    /// Returns the condition that a row is in one of some nodes.
    pub(super) fn condition_of(&self, nodes: &[Node]) -> Expr {
        let has_value = |(flag, value): (&Expr, &i128)| match flag {
            Expr::Path(_) => compare(
                Comparison::Eq,
                flag.clone(),
                Expr::Literal(Literal::Int((*value).try_into().expect("a flag is small"))),
            ),
            condition if *value == 0 => not(condition.clone()),
            condition => condition.clone(),
        };
        let state = Expr::Path(column(Slot::State));
        any(nodes.iter().map(|node| all([&state].into_iter().chain(&self.flags).zip(node).map(has_value))))
    }

    /// States that the row before the step is in one of some nodes, and satisfies its facts.
    pub(super) fn contains(&self, questions: &mut RowQuestions<'_>, nodes: &[Node]) -> String {
        let mut cases = Vec::new();
        for node in nodes {
            let mut parts = vec![self.is_in_node(questions, node, Moment::Before)];
            parts.extend(self.facts[node].iter().map(|it| questions.holds(&self.guesses[*it], Moment::Before)));
            cases.push(questions.abbreviated(and(&parts)));
        }
        let formula = and(&[questions.exists(Moment::Before), or(&cases)]);
        questions.abbreviated(formula)
    }

    /// Asks the solver for a step that satisfies the formulas `entering` and leads to a row outside the set, and adds
    /// that row. Returns false if there is no such step.
    pub(super) fn grow(&mut self, questions: &mut RowQuestions<'_>, entering: &[String]) -> Result<bool, Abort> {
        let failures: Vec<_> = self.guesses.iter().map(|guess| questions.fails(guess, Moment::After)).collect();
        let mut parts = entering.to_vec();
        parts.push(questions.exists(Moment::After));
        for (node, facts) in &self.facts {
            let fails: Vec<_> = facts.iter().map(|guess| failures[*guess].clone()).collect();
            let is_outside = format!("(=> {} {})", self.is_in_node(questions, node, Moment::After), or(&fails));
            parts.push(questions.abbreviated(is_outside));
        }

        let terms = [self.node_terms(questions, Moment::After), failures].concat();
        let Some(mut node) = questions.example(&parts, &terms)? else { return Ok(false) };
        let has_failed = node.split_off(1 + self.flags.len());

        let known = self.facts.get(&node).map(BTreeSet::len);
        let facts = self.facts.entry(node).or_insert_with(|| (0..self.guesses.len()).collect());
        facts.retain(|guess| has_failed[*guess] == 0);
        // After `unknown`, the example may be a row that the set already has. Asking again would never end.
        if known == Some(facts.len()) { Err(Abort::GaveUp) } else { Ok(true) }
    }
}
