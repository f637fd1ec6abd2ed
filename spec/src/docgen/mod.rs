//! Documents for readers: a page in Markdown, and lifecycle diagrams.
//!
//! The output is deterministic, so that documents can be committed and compared.

mod causes;
mod diagram;
mod dot;
pub mod escape;
mod markdown;
mod mermaid;
mod svg;
pub(crate) mod transitions;

pub use markdown::table;
pub use transitions::transition_label;

pub use diagram::{AnyState, Diagram, Edge, Node, NodeKind, Taker};
pub use svg::DiagramMarks;

use crate::ir::{EntityId, System};

impl Diagram {
    /// Renders the diagram as a Mermaid `stateDiagram-v2`.
    #[must_use]
    pub fn mermaid(&self) -> String {
        mermaid::render(self)
    }

    /// Renders the diagram as a Graphviz `digraph`.
    #[must_use]
    pub fn dot(&self) -> String {
        dot::render(self)
    }

    /// Renders the diagram as a self-contained SVG document with a light and a dark theme.
    #[must_use]
    pub fn svg(&self) -> String {
        svg::render(self)
    }
}

/// Renders the documentation of a system as GitHub Flavored Markdown.
#[must_use]
pub fn markdown(system: &System) -> String {
    markdown::render(system.as_declared())
}

/// Renders the lifecycle of `entity` as a Mermaid `stateDiagram-v2`.
#[must_use]
pub fn mermaid(system: &System, entity: EntityId) -> String {
    Diagram::new(system, entity, AnyState::default()).mermaid()
}

/// Renders the lifecycle of `entity` as a Graphviz `digraph`.
#[must_use]
pub fn dot(system: &System, entity: EntityId) -> String {
    Diagram::new(system, entity, AnyState::default()).dot()
}

/// Renders the lifecycle of `entity` as a self-contained SVG document.
#[must_use]
pub fn svg(system: &System, entity: EntityId) -> String {
    Diagram::new(system, entity, AnyState::default()).svg()
}
