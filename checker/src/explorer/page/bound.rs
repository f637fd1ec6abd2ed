//! The contents of the explored bound: its rows, and the values of each input.

use super::super::html::Html;
use super::super::session::WebSession;
use selvedge_engine::__private::support::numbers::plural;
use selvedge_report::report::text_with_unit;
use selvedge_spec::ir::{Command, CommandId};
use std::collections::BTreeSet;

/// A collapsed list of the commands that a client can send, with their inputs.
pub(super) fn contents(session: &WebSession) -> Html {
    let system = session.system().as_declared();
    let mut html = Html::default();
    let Ok((_, bound)) = session.declaration.bound(Some(&session.bound)) else { return html };

    let entities = system.entities.iter().zip(&bound.keys);
    let rows: Vec<_> =
        entities.map(|(entity, keys)| format!("{} of {}", plural(keys.len(), "row"), entity.name)).collect();
    html.raw("<details id=\"bound\"><summary><strong>Bound</strong> <span class=\"count\">up to ");
    html.text(&rows.join(", ")).raw(", with a few values of each input</span></summary>");
    if session.is_bound_derived {
        html.raw(
            "<p>The file declares no bound, so this one was derived. Declare one for more rows or other values.</p>",
        );
    }

    html.raw("<ul class=\"inputs\">");
    for (id, command) in (0..).map(CommandId).zip(&system.commands).filter(|(_, command)| command.from.is_none()) {
        let lines = values(session, id, command);
        if !lines.is_empty() {
            html.raw("<li><code>").text(command.written.as_str()).raw("</code> ").add(&lines).raw("</li>");
        }
    }
    html.raw("</ul></details>");
    html
}

/// Lists the values of each input of a command.
fn values(session: &WebSession, id: CommandId, command: &Command) -> Html {
    let system = session.system();
    let inputs: Vec<_> = session.input.commands.iter().filter(|(other, _)| *other == id).collect();
    let mut html = Html::default();
    if inputs.is_empty() {
        html.raw("<span class=\"faint\">is left out</span>");
        return html;
    }

    let is_written = |index: usize| index != command.key_input || !system.has_added_key();
    for (index, field) in command.inputs.iter().enumerate().filter(|(index, _)| is_written(*index)) {
        let values: BTreeSet<_> = inputs.iter().map(|(_, input)| input.0[index].as_ref()).collect();
        let text = |value: Option<_>| value.map_or("absent".to_owned(), |it| text_with_unit(system, &field.ty, it));
        let texts: Vec<_> = values.into_iter().map(text).collect();
        html.raw("<span class=\"change\"><mark>").text(field.name.as_str()).raw("</mark> ").text(&texts.join(", "));
        html.raw("</span>");
    }
    html
}
