//! Diagrams as SVG, with a layout of our own, so that no other program is needed.
//!
//! The layout is layered (Sugiyama): ranks by breadth-first distance, few crossings, and positions that keep edges
//! straight. It runs from left to right, or from top to bottom if that fits a page better. A diagram that is too large
//! for layers becomes a list, because a drawing can grow with the square of the number of states.
//!
//! Layout crates draw edges through our labels, which have several lines and are often on self-loops. These are the sums
//! over 71 diagrams of `model` and `examples`, with the same sizes of states, measured in Chromium:
//!
//! | layout | crossings of edges | lines of text that an edge crosses | area |
//! |---|---|---|---|
//! | ours | 12 | 0 | 1 |
//! | `dagre` 0.1.2, with labels on self-loops centred | 17 | 85 | 0.95 |
//! | `layout-rs` 0.1.3, without `tcp.life`, on which it panics | 10 | 239 | 3.1 |
//!
//! With those labels at the side, `dagre` crosses 61 lines, and puts labels under states.

mod direction;
mod draw;
mod figure;
mod label;
mod list;
mod measure;
mod order;
mod place;
mod rank;
mod sheet;
mod straighten;

pub use figure::DiagramMarks;

use super::diagram::Diagram;
use super::escape::xml;
use direction::Direction;
use draw::number;
use label::{Label, TAKER_SIZE};
use std::collections::BTreeSet;
use std::fmt::Write as _;

/// The margin around the diagram.
const MARGIN: f64 = 20.0;
/// The width of a README, to which a browser scales a wider picture down.
const PAGE_WIDTH: f64 = 880.0;
/// The smallest font size that is easy to read.
const LEGIBLE_SIZE: f64 = 10.0;
/// The width of the widest drawing whose smallest text is legible on a page.
const LEGIBLE_WIDTH: f64 = PAGE_WIDTH * TAKER_SIZE / LEGIBLE_SIZE;

/// The styles. Light colours come first; a preference for a dark theme overrides them.
const STYLE: &str = "\
text { font-family: Helvetica, Arial, 'Liberation Sans', system-ui, sans-serif; text-anchor: middle; }
.paper { fill: #ffffff; }
.state rect { fill: #f6f8fa; stroke: #32383f; stroke-width: 1.3; }
.state text { font-size: 15px; font-weight: 600; fill: #1f2328; }
.initial rect { fill: #ddf4ff; stroke: #0550ae; stroke-width: 1.8; }
.any rect { fill: none; stroke-dasharray: 5 4; }
.any text { font-weight: 400; font-style: italic; }
.dot, .tip { fill: #32383f; }
.ring { fill: none; stroke: #32383f; stroke-width: 1.3; }
.line { fill: none; stroke: #32383f; stroke-width: 1.2; marker-end: url(#tip); }
.step { font-size: 12.5px; font-weight: 600; fill: #0550ae; }
.target { font-size: 12.5px; font-weight: 600; fill: #1f2328; text-anchor: start; }
.taker { font-size: 11px; fill: #59636e; }
.taker tspan { font-style: italic; fill: #1f2328; }
@media (prefers-color-scheme: dark) {
.paper { fill: #0d1117; }
.state rect { fill: #161b22; stroke: #9198a1; }
.state text, .target { fill: #f0f6fc; }
.initial rect { fill: #0c2d4f; stroke: #79c0ff; }
.any rect { fill: none; }
.dot, .tip { fill: #9198a1; }
.ring, .line { stroke: #9198a1; }
.step { fill: #79c0ff; }
.taker { fill: #9198a1; }
.taker tspan { fill: #f0f6fc; }
}
";

/// SVG elements and the size of the area that they fill.
struct Drawing {
    body: String,
    width: f64,
    height: f64,
}

/// Renders a diagram as an SVG document.
pub(super) fn render(diagram: &Diagram) -> String {
    let labels: Vec<Label> = diagram.edges.iter().map(Label::new).collect();
    let Drawing { body, width, height } = fit_to_page(diagram, &labels);
    format!("{}{body}</svg>\n", head(diagram, width, height))
}

/// Draws a diagram from left to right if that is legible on a page, and otherwise in the narrower direction.
fn fit_to_page(diagram: &Diagram, labels: &[Label]) -> Drawing {
    let unmarked = BTreeSet::new();
    let rightward = layered(diagram, labels, &unmarked, MARGIN, Direction::Rightward);
    if rightward.width <= LEGIBLE_WIDTH {
        return rightward;
    }
    let downward = layered(diagram, labels, &unmarked, MARGIN, Direction::Downward);
    if downward.width < rightward.width { downward } else { rightward }
}

/// Draws a diagram in layers, or as a list if it is too large. `current` are the nodes to mark.
fn layered(
    diagram: &Diagram,
    labels: &[Label],
    current: &BTreeSet<usize>,
    margin: f64,
    direction: Direction,
) -> Drawing {
    let Some(mut sheet) = sheet::Sheet::new(diagram, labels, direction) else {
        return list::draw(diagram, labels, current);
    };
    order::arrange(&mut sheet);
    sheet.assign_ports();
    let frame = place::place(&mut sheet, margin);
    let mut body = String::new();
    draw::routes(&mut body, diagram, &sheet, &frame);
    draw::nodes(&mut body, diagram, &sheet, &frame, current);
    let (width, height) = direction.orient((frame.width.ceil(), frame.height.ceil()));
    Drawing { body, width, height }
}

fn head(diagram: &Diagram, width: f64, height: f64) -> String {
    let [width, height] = [width, height].map(number);
    let title = xml(&diagram.title);
    let mut out = String::new();
    let _ = writeln!(
        out,
        "<svg xmlns=\"http://www.w3.org/2000/svg\" width=\"{width}\" height=\"{height}\" \
         viewBox=\"0 0 {width} {height}\" role=\"img\" aria-label=\"{title}\">"
    );
    let _ = writeln!(out, "<title>{title}</title>\n<style>\n{STYLE}</style>");
    out.push_str(&marker("tip"));
    let _ = writeln!(out, "<rect class=\"paper\" width=\"{width}\" height=\"{height}\" rx=\"6\"/>");
    out
}

/// The tip of arrows.
fn marker(id: &str) -> String {
    format!(
        "<defs><marker id=\"{id}\" viewBox=\"0 0 10 8\" refX=\"9.5\" refY=\"4\" markerWidth=\"9\" markerHeight=\"7.2\" \
         markerUnits=\"userSpaceOnUse\" orient=\"auto\"><path class=\"tip\" d=\"M0 0L10 4L0 8L2.4 4z\"/></marker></defs>\n",
    )
}
