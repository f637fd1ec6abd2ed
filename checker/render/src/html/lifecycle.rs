//! The lifecycle diagram of each entity.

use crate::html::markup::text;
use selvedge_report::report::Report;
use selvedge_spec::docgen::{AnyState, Diagram, DiagramMarks};
use selvedge_spec::ir::EntityId;
use std::fmt::Write as _;

/// One diagram for each entity.
pub(super) fn diagrams(id: &str, report: &Report) -> String {
    let system = &*report.declaration.system;
    let mut out = String::new();
    for (index, entity) in system.entities.iter().enumerate() {
        let diagram = Diagram::new(system, EntityId(index), AnyState::Once);
        let picture = diagram.figure(&format!("{id}-e{index}"), &DiagramMarks::default());
        let caption = format!("<figcaption>{}</figcaption>", text(&entity.name.text));
        let _ = writeln!(out, "<figure>{}\n{picture}</figure>", if system.entities.len() > 1 { &caption } else { "" });
    }
    out
}
