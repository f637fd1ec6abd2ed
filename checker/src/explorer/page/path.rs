//! The sections with the path to this world: as a diagram, and as a list.

use super::super::html::Html;
use super::super::links::MAX_STEPS;
use super::super::position::{PathPosition, choices};
use super::super::session::WebSession;
use super::rows::side;
use selvedge_report::report::{Change, Late, PathPart, StepReport, abridged, messages_in_flight, skew_text};

/// The sequence diagram and the messages that wait; empty in the initial world.
pub(super) fn sequence(position: &PathPosition) -> Html {
    let mut section = Html::default();
    let steps = position.shown.get(choices(&position.path)..).unwrap_or_default();
    if steps.is_empty() {
        return section;
    }
    section.raw("<section id=\"sequence\"><h2>Sequence</h2>").sequence(steps, "The path so far");

    let messages = messages_in_flight(steps);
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
    section.raw(if choices(&position.path) > 0 { "<ol start=\"0\">" } else { "<ol>" });
    for (index, step) in position.shown.iter().enumerate() {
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
        section.add(&result(step)).raw("</li>");
    }
    section.raw("</ol><p><a href=\"").text(&session.saved_link(&position.path)).raw("\" download=\"path.json\">");
    section.raw("Save this path</a> <span class=\"faint\">for <code>selvedge replay</code></span></p></section>");
    section
}

/// A path that the session cannot take, as a list without links, and a diagram.
pub(super) fn fixed(steps: &[StepReport], title: &str) -> Html {
    let mut html = Html::default();
    html.raw("<ol>");
    for part in abridged(steps) {
        match part {
            PathPart::Step(number, step) => {
                html.raw("<li value=\"").text(&number.to_string()).raw("\">");
                html.add(&code(&step.command)).add(&result(step)).raw("</li>")
            }
            PathPart::Repeats(sentence) => html.raw("<li class=\"again\">").prose(&sentence).raw("</li>"),
        };
    }
    html.raw("</ol>");

    if steps.len() <= MAX_STEPS {
        html.sequence(steps, title);
    }
    html
}

/// The lines below the command of a step: its effect, and the part of the declaration that decides it.
fn result(step: &StepReport) -> Html {
    let mut html = Html::default();
    html.raw("<br>");
    if step.flow.transition.is_none() {
        html.text(&skew_text(step)).raw("<span class=\"word\">").text(step.outcome_text()).raw("</span>");
        html.raw(if step.from.is_empty() { "" } else { ": " });
    }
    // A step that is no command changes no state.
    if !step.from.is_empty() {
        html.add(&state_change(step));
    }
    html.add(&changes(&step.all_changes())).add(&message(step));
    html.raw("<span class=\"line\">").text(&step.line).raw(" <code>").text(&step.source).raw("</code></span>");
    html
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
    if let Some(words) = &step.flow.transition {
        state_change.text(words);
        return state_change;
    }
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
