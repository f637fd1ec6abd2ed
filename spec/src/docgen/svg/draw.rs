//! Draws cells and routes as SVG elements.

use super::direction::Direction;
use super::label::{LINE, LOOP, Label, Line, PADDING, TAKER_SIZE};
use super::place::Frame;
use super::sheet::{Cell, Content, DOT, Route, Sheet};
use crate::docgen::diagram::{Diagram, Edge, Node, NodeKind};
use crate::docgen::escape::xml;
use std::collections::BTreeSet;
use std::fmt::Write as _;

/// The part of a line of text that is at its position.
#[derive(Clone, Copy)]
pub(super) enum TextAnchor {
    Start,
    Middle,
    End,
}

impl TextAnchor {
    /// The style sheet centres all text, and would override a `text-anchor` attribute.
    fn style(self) -> &'static str {
        match self {
            Self::Start => " style=\"text-anchor: start\"",
            Self::Middle => "",
            Self::End => " style=\"text-anchor: end\"",
        }
    }
}

/// Draws the states of a diagram and their self-loops.
pub(super) fn nodes(out: &mut String, diagram: &Diagram, sheet: &Sheet, frame: &Frame, current: &BTreeSet<usize>) {
    for cell in &sheet.cells {
        let Content::Node(index) = cell.content else { continue };
        let x = middle(frame, cell);
        let own = &diagram.nodes[index];
        // `cell.up` includes the space for loops.
        let size = sheet.direction.orient((sheet.direction.node_length(own), 2.0 * cell.down));
        node(out, own, sheet.direction.orient((x, cell.y)), size, current.contains(&index));
        if !sheet.loops[index].is_empty() {
            let top = cell.y - cell.down;
            loop_arc(out, sheet.direction, (x, top));
            let apex = sheet.direction.orient((x, top - LOOP));
            match sheet.direction {
                Direction::Rightward => loop_labels_above(out, diagram, sheet, apex, index),
                Direction::Downward => loop_labels_beside(out, diagram, sheet, apex, index),
            }
        }
    }
}

/// Draws the one arrow that stands for all self-loops of a state.
fn loop_arc(out: &mut String, direction: Direction, (x, top): (f64, f64)) {
    let [near, far] = match direction {
        Direction::Rightward => [15.0, 34.0],
        Direction::Downward => [9.0, 22.0],
    };
    let high = top - 34.0;
    let points = [(x - near, top), (x - far, high), (x + far, high), (x + near, top)];
    let [start, bend_out, bend_in, end] = points.map(|point| coordinates(direction, point));
    let _ = writeln!(out, "<path class=\"line\" d=\"M{start}C{bend_out} {bend_in} {end}\"/>");
}

fn loop_labels_above(out: &mut String, diagram: &Diagram, sheet: &Sheet, (x, mut base): (f64, f64), node: usize) {
    for edge in &sheet.loops[node] {
        let label = &sheet.labels[*edge];
        let first = base - 6.0 - LINE * label.below();
        open_edge(out, diagram, *edge);
        lines(out, label, TextAnchor::Middle, x, first, first + LINE);
        out.push_str("</g>\n");
        base -= label.height();
    }
}

fn loop_labels_beside(out: &mut String, diagram: &Diagram, sheet: &Sheet, (x, y): (f64, f64), node: usize) {
    let height: f64 = sheet.loops[node].iter().map(|edge| sheet.labels[*edge].height()).sum();
    let mut first = y - height / 2.0 + LINE;
    for edge in &sheet.loops[node] {
        let label = &sheet.labels[*edge];
        open_edge(out, diagram, *edge);
        lines(out, label, TextAnchor::End, x - PADDING, first, first + LINE);
        out.push_str("</g>\n");
        first += label.height();
    }
}

fn open_edge(out: &mut String, diagram: &Diagram, edge: usize) {
    let _ = writeln!(out, "<g class=\"edge\"><title>{}</title>", edge_title(diagram, &diagram.edges[edge]));
}

pub(super) fn node(
    out: &mut String,
    node: &Node,
    (x, level): (f64, f64),
    (width, height): (f64, f64),
    is_current: bool,
) {
    let title = if node.docs.is_empty() { String::new() } else { format!("<title>{}</title>", xml(&node.docs)) };
    let half = height / 2.0;
    let (x_text, y) = (number(x), number(level));
    let class = match node.kind {
        NodeKind::Start => {
            let _ = writeln!(out, "<circle class=\"dot\" cx=\"{x_text}\" cy=\"{y}\" r=\"{}\"/>", number(DOT));
            return;
        }
        NodeKind::End => {
            let _ = writeln!(out, "<circle class=\"ring\" cx=\"{x_text}\" cy=\"{y}\" r=\"{}\"/>", number(DOT + 2.0));
            let _ = writeln!(out, "<circle class=\"dot\" cx=\"{x_text}\" cy=\"{y}\" r=\"{}\"/>", number(DOT - 2.0));
            return;
        }
        NodeKind::AnyState => "state any",
        NodeKind::Initial => "state initial",
        NodeKind::Final | NodeKind::State => "state",
    };
    let current = if is_current { " aria-current=\"true\"" } else { "" };
    let _ = writeln!(out, "<g class=\"{class}\"{current}>{title}");
    rounded(out, x, level, width, half, 9.0);
    if node.kind == NodeKind::Final {
        rounded(out, x, level, width - 7.0, half - 3.5, 6.5);
    }
    let _ = writeln!(out, "<text x=\"{x_text}\" y=\"{}\">{}</text>\n</g>", number(level + 5.2), xml(&node.name));
}

fn rounded(out: &mut String, x: f64, y: f64, width: f64, half: f64, radius: f64) {
    let [left, top, width, height, radius] = [x - width / 2.0, y - half, width, half * 2.0, radius].map(number);
    let _ = writeln!(out, "<rect x=\"{left}\" y=\"{top}\" width=\"{width}\" height=\"{height}\" rx=\"{radius}\"/>");
}

/// Draws all edges between two nodes, with their labels.
pub(super) fn routes(out: &mut String, diagram: &Diagram, sheet: &Sheet, frame: &Frame) {
    for route in &sheet.routes {
        open_edge(out, diagram, route.edge);
        let path = curve(sheet.direction, &waypoints(diagram, sheet, frame, route));
        let _ = writeln!(out, "<path class=\"line\" d=\"{path}\"/>");
        for cell in route.cells.iter().map(|cell| &sheet.cells[*cell]) {
            if cell.content == Content::Label(route.edge) {
                route_label(out, sheet.direction, &sheet.labels[route.edge], (middle(frame, cell), cell.y));
            }
        }
        out.push_str("</g>\n");
    }
}

/// Draws a label at a point of its edge.
fn route_label(out: &mut String, direction: Direction, label: &Label, point: (f64, f64)) {
    let (x, y) = direction.orient(point);
    match direction {
        Direction::Rightward => lines(out, label, TextAnchor::Middle, x, y - 6.0, y + TAKER_SIZE + 2.5),
        Direction::Downward => {
            let first = y - label.height() / 2.0 + LINE;
            lines(out, label, TextAnchor::Start, x + PADDING, first, first + LINE);
        }
    }
}

/// The points of an edge, in its direction: straight within each column, with curves between columns.
fn waypoints(diagram: &Diagram, sheet: &Sheet, frame: &Frame, route: &Route) -> Vec<(f64, f64)> {
    let last = route.cells.len() - 1;
    let mut points = Vec::new();
    for (index, cell) in route.cells.iter().map(|cell| &sheet.cells[*cell]).enumerate() {
        let (left, right) = frame.columns[cell.column];
        let half = match cell.content {
            Content::Node(node) => sheet.direction.node_length(&diagram.nodes[node]) / 2.0,
            Content::Label(_) | Content::Lane => 0.0,
        };
        match index {
            0 => points.extend([middle(frame, cell) + half, right].map(|x| (x, cell.y + route.left_port))),
            index if index == last => {
                points.extend([left, middle(frame, cell) - half].map(|x| (x, cell.y + route.right_port)));
            }
            _ => points.extend([(left, cell.y), (right, cell.y)]),
        }
    }
    if route.backwards {
        points.reverse();
    }
    // The arrowhead follows the last segment. One without length has no direction, and would turn it to the right.
    points.dedup_by(|next, here| (next.0 - here.0).abs() < 0.5 && same(next.1, here.1));
    points
}

/// Draws a path through the points. It has the direction of the drawing at each of them.
fn curve(direction: Direction, points: &[(f64, f64)]) -> String {
    let mut path = String::new();
    let mut here = None;
    for (x, y) in points.iter().copied() {
        let end = coordinates(direction, (x, y));
        let _ = match here {
            None => write!(path, "M{end}"),
            Some((_, level)) if same(level, y) => write!(path, "L{end}"),
            Some((before, level)) => {
                let middle = f64::midpoint(before, x);
                let [bend_out, bend_in] = [level, y].map(|y| coordinates(direction, (middle, y)));
                write!(path, "C{bend_out} {bend_in} {end}")
            }
        };
        here = Some((x, y));
    }
    path
}

/// Formats a point of the layout for a path.
fn coordinates(direction: Direction, point: (f64, f64)) -> String {
    let (x, y) = direction.orient(point);
    format!("{} {}", number(x), number(y))
}

/// Draws the lines of a label: the first with its baseline at `first`, the second at `second`, the others below.
pub(super) fn lines(out: &mut String, label: &Label, anchor: TextAnchor, x: f64, first: f64, second: f64) {
    let rest = (0..).map(|index| second + LINE * f64::from(index));
    for (line, y) in label.lines.iter().zip(std::iter::once(first).chain(rest)) {
        let centre = (x, y + 6.0);
        let position = format!("x=\"{}\" y=\"{}\"{}", number(x), number(y), anchor.style());
        let _ = match line {
            Line::Button(name, link) => writeln!(out, "{}", button(name, link.as_ref(), centre, label.width())),
            Line::Step(name) => writeln!(out, "<text class=\"step\" {position}>{}</text>", xml(name)),
            Line::Guard(text) => writeln!(out, "<text class=\"taker\" {position}>{}</text>", xml(text)),
            Line::Taker(taker) => writeln!(
                out,
                "<text class=\"taker\" {position}>{} <tspan>{}</tspan></text>",
                xml(&taker.command),
                xml(&taker.outcome)
            ),
        };
    }
}

fn button(name: &str, link: Option<&(String, String)>, (x, y): (f64, f64), width: f64) -> String {
    let (mut shape, name) = (String::new(), xml(name));
    rounded(&mut shape, x, y, width, 13.0, 13.0);
    let _ = write!(shape, "<text x=\"{}\" y=\"{}\">{name}</text>", number(x), number(y + 4.2));
    match link {
        Some((address, title)) => {
            format!("<a class=\"move\" href=\"{}\"><title>{name}: {}</title>{shape}</a>", xml(address), xml(title))
        }
        None => format!("<g class=\"move\">{shape}</g>"),
    }
}

/// A description of an edge, for tooltips and screen readers.
pub(super) fn edge_title(diagram: &Diagram, edge: &Edge) -> String {
    let name = |index: usize| node_name(&diagram.nodes[index]);
    let step = edge.step.as_ref().map_or_else(String::new, |step| format!(" by {step}"));
    let outcomes = edge.takers.iter().map(|taker| format!("{} {}", taker.command, taker.outcome));
    let takers = outcomes.collect::<Vec<_>>().join(", ");
    let colon = if takers.is_empty() { "" } else { ": " };
    xml(&format!("{} to {}{step}{colon}{takers}", name(edge.from), name(edge.to)))
}

/// The name of a node in a sentence.
pub(super) fn node_name(node: &Node) -> &str {
    match node.kind {
        NodeKind::Start => "no row",
        NodeKind::End => "deleted",
        _ => &node.name,
    }
}

fn middle(frame: &Frame, cell: &Cell) -> f64 {
    let (left, right) = frame.columns[cell.column];
    f64::midpoint(left, right)
}

fn same(a: f64, b: f64) -> bool {
    (a - b).abs() < 0.05
}

/// Formats a coordinate with at most one decimal.
pub(super) fn number(value: f64) -> String {
    let fixed = format!("{value:.1}");
    let text = fixed.strip_suffix(".0").unwrap_or(&fixed);
    if text == "-0" { "0".into() } else { text.into() }
}
