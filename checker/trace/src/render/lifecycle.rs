//! Draws the lifecycle of an entity for the HTML report, with the counts of a log.
//!
//! For example, the arrow `pay` gets the label `pay × 120` and a width to match, and the state `Paid` becomes
//! `Paid · 80` if 80 rows end there.

use crate::findings::summary::{EntityTotals, LogSummary};
use selvedge_engine::__private::support::numbers::{grouped, plural};
use selvedge_spec::docgen::escape::xml;
use selvedge_spec::docgen::{AnyState, Diagram, DiagramMarks, Edge, Node, NodeKind};
use selvedge_spec::ir::{EntityId, StateId, System};
use std::fmt::Write as _;

/// A lifecycle is drawn twice, across and downwards. This is the greatest width in pixels at which the page shows the
/// first. Beyond it, the class `listed` makes the style sheet show the second.
const WIDEST: u64 = 1_290;

/// Draws the lifecycle of an entity with the counts of a log. An arrow that nobody declared links to its *kind*:
/// the item further down the page that sums up all such findings.
pub(super) fn lifecycle(out: &mut String, system: &System, id: EntityId, totals: &EntityTotals, summary: &LogSummary) {
    let mut diagram = Diagram::new(system, id, AnyState::Each);
    let mut marks = DiagramMarks::default();
    let arrows = counted_arrows(&mut diagram, &mut marks, totals, summary);
    let max_count = arrows.iter().map(|arrow| arrow.count).max().unwrap_or(0);

    for CountedArrow { mut edge, count } in arrows {
        // Only changes of state are counted.
        if edge.from != edge.to {
            edge.step = edge.step.take().map(|name| format!("{name} × {}", grouped(count)));
        }
        diagram.edges.push(edge);
    }
    // The first nodes are the states, in declared order.
    for (node, total) in diagram.nodes.iter_mut().zip(&totals.states) {
        node.name = format!("{} · {}", total.state, grouped(total.rows));
    }

    let unknown = if totals.unknown == 0 {
        String::new()
    } else {
        format!(" The last state of {} is unknown.", plural(totals.unknown, "row"))
    };
    let _ = writeln!(
        out,
        "<h2>{}</h2>\n<p class=\"count\">Each arrow says how often a row took it, and each state how many rows end there.{unknown}</p>\n{}",
        xml(&totals.entity),
        figure(&diagram.figure(&format!("e{}", id.0), &marks), max_count)
    );
}

/// An arrow, with the number of times that a row took it.
struct CountedArrow {
    edge: Edge,
    count: u64,
}

/// Takes the arrows out of a diagram, and adds one for each move of the log that has none. If such a move is a
/// deviation, `marks` gets a link from its arrow to its kind.
fn counted_arrows(
    diagram: &mut Diagram,
    marks: &mut DiagramMarks,
    totals: &EntityTotals,
    summary: &LogSummary,
) -> Vec<CountedArrow> {
    let mut arrows: Vec<_> =
        take_merged_edges(diagram).into_iter().map(|edge| CountedArrow { edge, count: 0 }).collect();
    for total in &totals.moves {
        let from = find_or_add_node(diagram, total.change.from, NodeKind::Start);
        let to = find_or_add_node(diagram, total.change.to, NodeKind::End);
        if let Some(declared) = arrows.iter_mut().find(|arrow| (arrow.edge.from, arrow.edge.to) == (from, to)) {
            declared.count = total.count;
            continue;
        }

        // A move that is neither declared nor a deviation stands for steps that no line shows.
        let deviation = summary.kinds.iter().position(|kind| kind.undeclared == Some(total.change));
        let name = if deviation.is_some() { "undeclared" } else { "several steps" };
        if let Some(position) = deviation {
            let link = (format!("#kind-{position}"), summary.kinds[position].example.kind.clone());
            marks.links.insert(arrows.len(), link);
        }
        let edge = Edge { from, to, step: Some(name.to_owned()), takers: Vec::new() };
        arrows.push(CountedArrow { edge, count: total.count });
    }
    arrows
}

/// Takes the arrows out of a diagram. A log of rows cannot tell two moves between the same states apart, so they share one.
fn take_merged_edges(diagram: &mut Diagram) -> Vec<Edge> {
    let mut edges: Vec<Edge> = Vec::new();
    for edge in std::mem::take(&mut diagram.edges) {
        let unnamed = if diagram.nodes[edge.to].kind == NodeKind::End { "delete" } else { "create" };
        let name = edge.step.as_deref().map_or(unnamed, without_guard).to_owned();
        match edges.iter_mut().find(|merged| (merged.from, merged.to) == (edge.from, edge.to)) {
            Some(merged) => merged.step = merged.step.take().map(|first| format!("{first}, {name}")),
            None => edges.push(Edge { step: Some(name), ..edge }),
        }
    }
    edges
}

/// Shortens the label `pay [total > 0]` to `pay`.
fn without_guard(label: &str) -> &str {
    label.split_once(" [").map_or(label, |(name, _)| name)
}

/// Returns the index of the node of a state, or of the node for an absent row, which is added if the diagram lacks it.
fn find_or_add_node(diagram: &mut Diagram, state: Option<StateId>, absent: NodeKind) -> usize {
    if let Some(StateId(index)) = state {
        return index;
    }
    diagram.nodes.iter().position(|node| node.kind == absent).unwrap_or_else(|| {
        diagram.nodes.push(Node { kind: absent, name: String::new(), docs: String::new() });
        diagram.nodes.len() - 1
    })
}

/// Gives each arrow a width by the count in its label, and chooses a drawing whose labels stay legible.
///
/// It edits the SVG of [`Diagram::figure`] as text, so it depends on that markup and on the ` × ` in each label.
fn figure(drawings: &str, max_count: u64) -> String {
    const EDGE: &str = "<g class=\"edge\"";

    let width = number_after(drawings, "lifecycle across\" width=\"").unwrap_or(0);
    let class = if width > WIDEST { "drawing listed" } else { "drawing" };
    let mut parts = drawings.split(EDGE);
    let mut out = format!("<div class=\"{class}\" style=\"--across: {width}px\">{}", parts.next().unwrap_or_default());

    for edge in parts {
        let tenths = arrow_width(number_after(edge, " × "), max_count);
        let _ = write!(out, "{EDGE} style=\"--arrow: {}.{}px\"{edge}", tenths / 10, tenths % 10);
    }
    // The tip has to be wider than the widest arrow.
    out.replace("refX=\"9.5\"", "refX=\"6\"")
        .replace("markerWidth=\"9\" markerHeight=\"7.2\"", "markerWidth=\"15\" markerHeight=\"12\"")
        + "</div>"
}

/// The width of an arrow in tenths of a pixel. One that stays in its state has no `count`.
fn arrow_width(count: Option<u64>, max_count: u64) -> u64 {
    const UNUSED: u64 = 5;
    const THINNEST: u64 = 10;
    const GREATEST_ADDITION: u64 = 50;

    match count {
        None => THINNEST,
        Some(0) => UNUSED,
        // With the square root, rare arrows still differ from each other.
        Some(count) => THINNEST + (count.saturating_mul(GREATEST_ADDITION.pow(2)) / max_count.max(1)).isqrt(),
    }
}

/// Reads the number, such as `1,200`, that follows the first occurrence of a mark.
fn number_after(text: &str, mark: &str) -> Option<u64> {
    let (_, after) = text.split_once(mark)?;
    let digits = after.chars().filter(|character| *character != ',').take_while(char::is_ascii_digit);
    digits.collect::<String>().parse().ok()
}
