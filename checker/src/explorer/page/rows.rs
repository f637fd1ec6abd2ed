//! The section with all rows of a world, with marks at the fields that the last step changed.

use super::super::html::Html;
use super::super::position::PathPosition;
use super::super::session::WebSession;
use selvedge_engine::__private::state_graph::InFlightCommand;
use selvedge_report::report::text_with_unit;
use selvedge_spec::interpret::{Row, World, wire};
use selvedge_spec::ir::{Entity, EntityId, Field, LoweredSystem, System};

pub(super) fn section(session: &WebSession, position: &PathPosition) -> Html {
    let mut section = Html::default();
    section.raw("<section id=\"rows\"><h2>Rows</h2>");
    match position.here() {
        Err(fault) => {
            section.raw("<p class=\"bad\">This step yields no world: ").prose(fault).raw("</p>");
        }
        Ok(view) => match &view.rows {
            Err(fault) => {
                section.raw("<p class=\"bad\">The rows cannot be read: ").prose(fault).raw("</p>");
            }
            Ok(rows) => {
                section.add(&tables(session.system(), position.rows_before().map(|rows| &**rows), rows));
                section.add(&in_flight(session, &view.in_flight));
            }
        },
    }
    section.raw("</section>");
    section
}

/// The commands in flight, each with the state of the row when it was issued.
fn in_flight(session: &WebSession, commands: &[InFlightCommand]) -> Html {
    let mut html = Html::default();
    for flight in commands {
        let (id, input) = &session.input.commands[flight.command as usize];
        let entity = session.system().entity(session.system().command(*id).entity);
        html.raw("<p><span class=\"chip\">In flight</span> <code>");
        html.text(&wire::encode_command(session.system(), *id, input).to_string()).raw("</code>, issued in state ");
        html.text(flight.basis.as_ref().map_or("absent", |basis| entity.state(basis.state).name.as_str()));
        html.raw(if flight.is_gone { "; that row has been deleted since.</p>" } else { ".</p>" });
    }
    html
}

/// The row before the last step.
#[derive(Clone, Copy)]
enum PreviousRow<'a> {
    /// There was no step.
    NoStep,
    /// There was no such row.
    Absent,
    Was(&'a Row),
}

impl<'a> PreviousRow<'a> {
    fn of(before: Option<&'a World>, entity: EntityId, row: &Row) -> Self {
        let Some(before) = before else { return Self::NoStep };
        before.row(entity, &row.key).map_or(Self::Absent, Self::Was)
    }
}

fn tables(system: &LoweredSystem, before: Option<&World>, now: &World) -> Html {
    let mut tables = Html::default();
    for (index, entity) in system.as_declared().entities.iter().enumerate() {
        let id = EntityId(index);
        for row in now.rows(id) {
            tables.add(&table(system, entity, PreviousRow::of(before, id, row), row));
        }

        let gone = before.into_iter().flat_map(|before| before.rows(id)).filter(|row| now.row(id, &row.key).is_none());
        for row in gone {
            tables.raw("<p><mark>Deleted</mark> by the last step: ").add(&name(system, entity, row)).raw("</p>");
        }
    }

    if now.all_rows().all(|(entity, _)| system.is_hidden(entity)) {
        tables.raw("<p class=\"faint\">There are no rows.</p>");
    }
    tables
}

fn name(system: &System, entity: &Entity, row: &Row) -> Html {
    let mut name = Html::default();
    name.text(&entity.name.text).raw(" <code>");
    name.text(&wire::encode_value(system, &entity.key.ty, &row.key).to_string()).raw("</code>");
    name
}

fn table(system: &System, entity: &Entity, before: PreviousRow<'_>, row: &Row) -> Html {
    let mut table = Html::default();
    table.raw("<table><caption>").add(&name(system, entity, row)).raw(" <span class=\"chip\">");
    table.text(&entity.state(row.state).name.text).raw("</span>");
    match before {
        PreviousRow::Absent => {
            table.raw(" <mark>created</mark>");
        }
        PreviousRow::Was(was) if was.state != row.state => {
            table.raw(" <mark>was ").text(&entity.state(was.state).name.text).raw("</mark>");
        }
        PreviousRow::Was(_) | PreviousRow::NoStep => {}
    }

    table.raw("</caption><tbody>");
    for (index, field) in entity.fields.iter().enumerate() {
        let value = shown(system, field, row, index);
        let old = match before {
            PreviousRow::NoStep => value.clone(),
            PreviousRow::Absent => None,
            PreviousRow::Was(was) => shown(system, field, was, index),
        };
        table.add(&line(&field.name.text, old.as_deref(), value.as_deref()));
    }
    table.raw("</tbody></table>");
    table
}

/// A field, marked if the last step changed it.
fn line(name: &str, old: Option<&str>, value: Option<&str>) -> Html {
    let mut line = Html::default();
    line.raw(if old == value { "<tr><th scope=\"row\">" } else { "<tr class=\"changed\"><th scope=\"row\">" });
    line.text(name).raw("</th><td>");
    if old != value {
        line.add(&side(old)).raw(" → ");
    }
    line.add(&side(value)).raw("</td></tr>");
    line
}

/// The value, or `absent`.
pub(super) fn side(value: Option<&str>) -> Html {
    let mut side = Html::default();
    match value {
        Some(value) => side.raw("<code>").text(value).raw("</code>"),
        None => side.raw("<span class=\"faint\">absent</span>"),
    };
    side
}

fn shown(system: &System, field: &Field, row: &Row, index: usize) -> Option<String> {
    row.fields[index].as_ref().map(|value| text_with_unit(system, &field.ty, value))
}
