//! Views.

use super::table::{Table, code, codes};
use super::{differing, paragraph};
use crate::ir::{Field, Freshness, Slot, System, View};
use crate::print::Printer;
use std::fmt::Write as _;

pub(super) fn write(out: &mut String, system: &System) {
    if !system.views.is_empty() {
        out.push_str("## Views\n\n");
    }
    for view in &system.views {
        view_section(out, system, view);
    }
}

fn view_section(out: &mut String, system: &System, view: &View) {
    let entity = system.entity(view.entity);
    let printer = Printer::new(system).on(view.entity);
    let _ = writeln!(out, "### {}\n", code(view.name.as_str()));
    paragraph(out, &view.docs);

    let name = code(entity.name.as_str());
    let whose =
        if view.query.as_ref().is_some_and(|query| query.tenant.is_some()) { " of the caller's tenant" } else { "" };
    let rows = match printer.view_condition(view) {
        None => format!("Shows every {name}{whose}"),
        Some(condition) => format!("Shows each {name}{whose} of which {} holds", code(&condition)),
    };
    let freshness = match view.freshness {
        Freshness::ReadYourWrites => "current the moment a command returns, for any reader",
        Freshness::Eventual => "current some time after a command has returned",
    };
    let order = match &view.query {
        Some(_) => format!("in pages, sorted by {}", codes(printer.view_order(view).iter())),
        None => "in no promised order".to_owned(),
    };
    let _ = writeln!(out, "{rows}, {order}; {freshness}.\n");

    if !view.by.is_empty() {
        let _ = writeln!(out, "Read by {}.\n", codes(system.actor_names(&view.by).into_iter()));
    }
    let parameters: Vec<_> = view.query.iter().flat_map(|it| &it.parameters).map(|it| printer.field(it)).collect();
    if !parameters.is_empty() {
        let _ = writeln!(out, "Its parameters are {}.\n", codes(parameters.iter()));
    }

    let mut table = Table::new(["Field", "Type", "On the wire"]);
    for shown in &view.fields {
        let (name, ty) = match shown.slot {
            Slot::Key => (entity.key.name.as_str(), code(&printer.field_type(&entity.key))),
            Slot::Field(id) => {
                let field: &Field = entity.field(id);
                (field.name.as_str(), code(&printer.field_type(field)))
            }
            Slot::State => ("state", format!("the state of the {}", code(entity.name.as_str()))),
        };
        table.row([code(name), ty, differing(name, &shown.wire)]);
    }
    table.write(out);
}
