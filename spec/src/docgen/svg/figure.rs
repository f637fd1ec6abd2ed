//! Diagrams for web pages: moves are buttons, states can be marked, and the page's style sheet gives the colours.

use super::direction::Direction;
use super::draw::number;
use super::label::{Label, Line, name_and_guard};
use super::{Drawing, layered, list, marker};
use crate::docgen::diagram::{Diagram, NodeKind};
use crate::docgen::escape::xml;
use std::collections::{BTreeMap, BTreeSet};

/// The marks on a diagram.
#[derive(Clone, Debug, Default)]
pub struct DiagramMarks {
    /// The indices of the nodes in which rows are.
    pub current: BTreeSet<usize>,
    /// For the edges that can be taken, by index: the address of the link, and its description.
    pub links: BTreeMap<usize, (String, String)>,
}

impl Diagram {
    /// Renders two SVG elements without styles: class `across` runs from left to right, and `down` fits a phone. `id`
    /// must be unique in the page.
    #[must_use]
    pub fn figure(&self, id: &str, marks: &DiagramMarks) -> String {
        let labels = self.edges.iter().enumerate().map(|(index, edge)| {
            let unnamed = if self.nodes[edge.to].kind == NodeKind::End { "delete" } else { "create" };
            let name = name_and_guard(edge).map_or(unnamed, |(name, _)| name).to_owned();
            Label { lines: vec![Line::Button(name, marks.links.get(&index).cloned())] }
        });
        let labels: Vec<Label> = labels.collect();
        // The children of an image are hidden from screen readers.
        let role = if marks.links.is_empty() { "img" } else { "group" };
        let layouts = [
            ("down", list::draw(self, &labels, &marks.current)),
            ("across", layered(self, &labels, &marks.current, 8.0, Direction::Rightward)),
        ];
        let elements = layouts.map(|(class, Drawing { body, width, height })| {
            let [width, height] = [width, height].map(number);
            let tip = xml(&format!("{id}-{class}"));
            format!(
                "<svg xmlns=\"http://www.w3.org/2000/svg\" class=\"lifecycle {class}\" width=\"{width}\" height=\"{height}\" \
                 viewBox=\"0 0 {width} {height}\" role=\"{role}\" aria-label=\"{}\">\n{}<g marker-end=\"url(#{tip})\">\n{body}</g></svg>\n",
                xml(&self.title),
                marker(&tip)
            )
        });
        elements.concat()
    }
}
