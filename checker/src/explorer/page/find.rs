//! The section with ready-made searches: one for each violated rule, each state and each hazard.

use super::super::html::Html;
use super::super::session::WebSession;
use selvedge_spec::ir::RuleKind;

pub(super) fn section(session: &WebSession) -> Html {
    let system = session.system();
    let mut html = Html::default();
    html.raw("<section id=\"find\"><h2>Go to</h2><p class=\"faint\">Each takes the shortest path from the start.</p>");
    let violated: Vec<_> = session.violations().filter(|rule| rule.path.is_some()).collect();
    if !violated.is_empty() {
        html.add(&links("Violations", "rule", violated.iter().map(|rule| (rule.name.as_str(), rule.name.clone()))));
    }
    for entity in &system.as_declared().entities {
        let search = |state| format!("some row in {}: row in {state}", entity.name);
        let states = entity.states.iter().map(|state| (state.name.as_str(), search(&state.name)));
        html.add(&links(&format!("States of {}", entity.name), "q", states));
    }
    // A session is always on a declared bound, so the name is found.
    let bound = system.bounds.iter().position(|bound| bound.name.text == session.bound).unwrap_or(0);
    let hazards = system.rules.iter().filter(|rule| rule.kind == RuleKind::Hazard && rule.is_decided_within(bound));
    if hazards.clone().next().is_some() {
        html.add(&links("Hazards", "hazard", hazards.map(|rule| (rule.name.as_str(), rule.name.text.clone()))));
    }
    html.raw("</section>");
    html
}

fn links<'a>(title: &str, field: &'static str, searches: impl Iterator<Item = (&'a str, String)>) -> Html {
    let mut html = Html::default();
    html.raw("<h3>").text(title).raw("</h3><div class=\"ways\">");
    for (name, value) in searches {
        html.add(&link(field, &value, name));
    }
    html.raw("</div>");
    html
}

/// A link to the search with this value in a field of the URL's query. The field `q` takes a condition to reach, and
/// `rule` and `hazard` take a name.
pub(super) fn link(field: &'static str, value: &str, text: &str) -> Html {
    let encoded: String = form_urlencoded::byte_serialize(value.as_bytes()).collect();
    let mut html = Html::default();
    html.raw("<a href=\"/search?").raw(field).raw("=").text(&encoded);
    html.raw("\">").text(text).raw("</a>");
    html
}
