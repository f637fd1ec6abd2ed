//! All that the page shows of a declaration without checking it.

use crate::api::macro_errors;
use crate::path_of;
use selvedge_engine::declaration::Declaration;
use selvedge_report::declaration::{DeclarationError, examine_text};
use selvedge_spec::docgen::{AnyState, Diagram, DiagramMarks};
use selvedge_spec::ir::EntityId;
use serde::Serialize;

#[derive(Serialize)]
#[serde(tag = "kind", rename_all = "lowercase")]
pub(crate) enum Description {
    Invalid { errors: Vec<DeclarationError>, text: String },
    Valid { warnings: Vec<(usize, String)>, diagrams: Vec<EntityDiagram> },
}

#[derive(Serialize)]
pub(crate) struct EntityDiagram {
    entity: String,
    svg: String,
}

impl Description {
    pub(crate) fn of(text: &str) -> Self {
        match examine_text(path_of(text), text) {
            Ok(valid) => Self::Valid { warnings: macro_errors(text), diagrams: diagrams(&valid) },
            Err(refused) => Self::Invalid { errors: refused.errors, text: refused.error.message },
        }
    }
}

fn diagrams(declaration: &Declaration) -> Vec<EntityDiagram> {
    let system = &*declaration.system;
    let entities = system.entities.iter().enumerate();
    entities
        .map(|(index, entity)| EntityDiagram {
            entity: entity.name.text.clone(),
            svg: Diagram::new(system, EntityId(index), AnyState::Once)
                .figure(&format!("e{index}"), &DiagramMarks::default()),
        })
        .collect()
}
