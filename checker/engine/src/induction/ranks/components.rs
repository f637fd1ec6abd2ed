//! Finds the strongly connected components of a graph whose edges only the solver knows.
//!
//! There is an *edge* from one node to another if some step leads from a row of the first to a row of the second.

use super::questions::{Abort, RowQuestions};
use super::regions::{Node, Regions};
use super::suffix::Suffix;
use selvedge_smt::encoding::formula::Moment;
use selvedge_smt::encoding::or;
use std::collections::BTreeSet;

/// An edge, as positions in a list of nodes.
#[derive(PartialEq, Eq, PartialOrd, Ord)]
struct EdgeByPosition {
    from: usize,
    to: usize,
}

/// Divides some nodes into components, by the steps of a suffix that lie within them.
pub(super) fn components(
    questions: &mut RowQuestions<'_>,
    regions: &Regions<'_>,
    nodes: &[Node],
    suffix: &Suffix<'_>,
) -> Result<Vec<Vec<Node>>, Abort> {
    if nodes.len() < 2 {
        return Ok(nodes.iter().map(|node| vec![node.clone()]).collect());
    }

    let terms_before = regions.node_terms(&mut questions.formulas, Moment::Before);
    let terms_after = regions.node_terms(&mut questions.formulas, Moment::After);
    let pairs = terms_before.iter().zip(&terms_after);
    let differences: Vec<_> = pairs.map(|(before, after)| format!("(distinct {before} {after})")).collect();
    let remainder = suffix.within(&mut questions.formulas, regions, nodes).remainder(&mut questions.formulas);
    let mut has_new_edge = vec![remainder.step, or(&differences)];
    let terms = [terms_before.as_slice(), &terms_after].concat();

    // After `unknown`, an example need not satisfy the question. It can then show a foreign node or a known edge.
    let position_of = |values: &[i128]| {
        let shown = Node::from_values(values);
        nodes.iter().position(|node| *node == shown).ok_or(Abort::GaveUp)
    };
    let mut edges = BTreeSet::new();
    while let Some(values) = questions.example(&has_new_edge, &terms)? {
        let (before, after) = values.split_at(terms_before.len());
        let from = position_of(before)?;
        let to = position_of(after)?;
        if !edges.insert(EdgeByPosition { from, to }) {
            return Err(Abort::GaveUp);
        }

        let source = regions.is_in_node(&mut questions.formulas, &nodes[from], Moment::Before);
        let target = regions.is_in_node(&mut questions.formulas, &nodes[to], Moment::After);
        has_new_edge.push(format!("(not (and {source} {target}))"));
    }
    Ok(strongly_connected(nodes, &edges))
}

/// Groups the nodes that lead to each other. There are few, so the transitive closure is fast enough.
fn strongly_connected(nodes: &[Node], edges: &BTreeSet<EdgeByPosition>) -> Vec<Vec<Node>> {
    let all = 0..nodes.len();
    let mut leads: Vec<Vec<_>> = all
        .clone()
        .map(|from| all.clone().map(|to| from == to || edges.contains(&EdgeByPosition { from, to })).collect())
        .collect();
    for over in all.clone() {
        for from in all.clone() {
            for to in all.clone() {
                leads[from][to] |= leads[from][over] && leads[over][to];
            }
        }
    }

    let component = |one: usize| all.clone().filter(|other| leads[one][*other] && leads[*other][one]).collect();
    let components: BTreeSet<Vec<_>> = all.clone().map(component).collect();
    components.iter().map(|members| members.iter().map(|member| nodes[*member].clone()).collect()).collect()
}
