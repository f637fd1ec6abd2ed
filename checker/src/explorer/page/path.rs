//! The sections with the path to this world: as a diagram, and as a list.

use super::super::html::Html;
use super::super::position::PathPosition;
use super::super::session::WebSession;
use super::rows::side;
use selvedge_report::report::{Change, Late, StepReport, messages_in_flight, skew_text};

/// The sequence diagram and the messages that wait; empty in the initial world.
pub(super) fn sequence(position: &PathPosition) -> Html {
    let mut section = Html::default();
    if position.steps.is_empty() {
        return section;
    }
    section.raw("<section id=\"sequence\"><h2>Sequence</h2>").sequence(&position.steps, "The path so far");

    let messages = messages_in_flight(&position.steps);
    if !messages.is_empty() {
        section.raw("<h3>Messages in flight</h3><ul>");
        for message in &messages {
            section.raw("<li>").prose(message).raw("</li>");
        }
        section.raw("</ul>");
    }
    section.raw("</section>");
    section
}

pub(super) fn section(session: &WebSession, position: &PathPosition) -> Html {
    let mut section = Html::default();
    section.raw("<section id=\"path\"><h2>Path so far</h2>");
    if position.path.is_empty() {
        section.raw("<p class=\"faint\">No step yet.</p></section>");
        return section;
    }
    section.raw("<ol>");
    for (index, step) in position.steps.iter().enumerate() {
        section.raw("<li>");
        let is_last = index + 1 == position.steps.len();
        let command = code(&step.command);
        if is_last {
            section.raw("<span aria-current=\"step\">").add(&command).raw("</span>");
        } else {
            section
                .raw("<a href=\"")
                .text(&session.link(&position.path[..=index]))
                .raw("\">")
                .add(&command)
                .raw("</a>");
        }
        section
            .raw("<br>")
            .text(&skew_text(step))
            .raw("<span class=\"word\">")
            .text(step.outcome_text())
            .raw("</span>");
        // A step that is no command changes no state.
        if !step.from.is_empty() {
            section.raw(": ").add(&state_change(step));
        }
        section.add(&changes(&step.all_changes())).add(&message(step));
        section.raw("<span class=\"line\">").text(&step.line).raw(" <code>").text(&step.source);
        section.raw("</code></span></li>");
    }
    section.raw("</ol><p><a href=\"").text(&session.saved_link(&position.path)).raw("\" download=\"path.json\">");
    section.raw("Save this path</a> <span class=\"faint\">for <code>selvedge replay</code></span></p></section>");
    section
}

/// The emitted event or the reported error.
pub(super) fn message(step: &StepReport) -> Html {
    let mut message = Html::default();
    for (verb, text) in step.messages() {
        message.raw("<span class=\"change\">").raw(verb).raw(" ").add(&code(text)).raw("</span>");
    }
    message
}

fn code(text: &str) -> Html {
    let mut code = Html::default();
    code.raw("<code>").text(text).raw("</code>");
    code
}

/// The change of state: `Pending → Running by the move run`.
pub(super) fn state_change(step: &StepReport) -> Html {
    let mut state_change = Html::default();
    match step.late {
        Some(Late::Issued) => {
            state_change.text("issued in state ").text(&step.from);
            return state_change;
        }
        Some(Late::Lands) => {
            state_change.raw("delivered late, ");
        }
        None => {}
    }
    if step.from == step.to {
        state_change.raw("stays ").text(&step.to);
    } else {
        state_change.text(&step.from).raw(" → <strong>").text(&step.to).raw("</strong>");
    }
    if let Some(taken) = &step.taken {
        state_change.raw(" by the move ").text(taken);
    }
    state_change
}

/// The value of each changed field before and after the step.
pub(super) fn changes(changes: &[Change]) -> Html {
    let mut html = Html::default();
    for change in changes {
        html.raw("<span class=\"change\"><mark>").text(&change.field).raw("</mark> ");
        html.add(&side(change.before.as_deref())).raw(" → ").add(&side(change.after.as_deref())).raw("</span>");
    }
    html
}
