//! The state of the checks in the background: whether they have ended, and the violations that they have found.

use super::super::html::Html;
use super::super::session::{Checks, WebSession};
use super::super::violations::violated;
use super::find;
use super::rules::claim;
use selvedge::__private::fnv1a;
use selvedge_engine::__private::support::numbers::plural;
use selvedge_report::report::RuleReport;
use selvedge_report::verdict::Verdict;

/// A short hash of a declaration or an error, by which an open page notices that it is out of date.
pub(super) fn revision(source: &str) -> String {
    format!("{:016x}", fnv1a(source.bytes()))
}

/// The part of the first page that `follow.js` replaces.
pub(in super::super) fn status(session: &WebSession) -> Html {
    let mut body = Html::default();
    if let Some(checks) = &session.checks {
        body.add(&violations(session)).raw("<p>").prose(&progress(checks)).raw("</p>");
    }
    with_revision(&session.declaration.text, &body)
}

/// The same part while the file has an error.
pub(in super::super) fn error_status(message: &str) -> Html {
    with_revision(message, &Html::default())
}

fn with_revision(source: &str, body: &Html) -> Html {
    let mut html = Html::default();
    html.raw("<div id=\"checks\" role=\"status\" data-revision=\"").text(&revision(source)).raw("\">");
    html.add(body).raw("</div>");
    html
}

/// Says how far the checks have come, so that a page without a violation does not pass for a proof.
fn progress(checks: &Checks) -> String {
    let plain = checks.plain.get().map(|result| result.as_ref().map(|report| report.verdict));
    let passes = matches!(plain, Some(Ok(Verdict::Holds)));
    let in_bound = match checks.in_bound.get() {
        None => return "The check of this bound is still running, so a rule may yet turn out violated.".to_owned(),
        Some(Err(error)) => format!("This bound could not be checked: {}.", error.message),
        Some(Ok(report)) => match &report.incomplete {
            Some(reason) if passes => format!("The check of this bound has not finished: {reason}."),
            Some(reason) => format!("The check of this bound has not finished: {reason}. It may hide a violation."),
            None => format!("The check of this bound has finished, with {}.", plural(report.worlds, "world")),
        },
    };
    let plain = match plain {
        None => "The check beyond it is still running.",
        Some(Ok(Verdict::Holds)) => "`selvedge check` passes.",
        Some(Ok(Verdict::Violated)) => "`selvedge check` fails.",
        Some(Ok(Verdict::Vacuous)) => "`selvedge check` finds something that no run reaches: run it to see what.",
        Some(Ok(Verdict::Incomplete) | Err(_)) => "Beyond it, some rules are not decided: run `selvedge check`.",
    };
    format!("{in_bound} {plain}")
}

/// A banner with the violations; empty if there are none.
fn violations(session: &WebSession) -> Html {
    let is_new = |rule: &&RuleReport| session.violations().all(|known| known.name != rule.name);
    let beyond = session.plain_report().into_iter().flat_map(violated).filter(is_new);
    let in_bound = session.violations().map(|rule| violation(session, rule, Finder::Bound));
    let lines: Vec<_> = in_bound.chain(beyond.map(|rule| violation(session, rule, Finder::PlainCheck))).collect();
    super::rules::banner(&lines)
}

/// The check that has found a violation.
#[derive(Clone, Copy)]
enum Finder {
    Bound,
    PlainCheck,
}

fn violation(session: &WebSession, rule: &RuleReport, finder: Finder) -> Html {
    let (place, field, invitation) = match finder {
        Finder::Bound => (" within this bound.", "rule", "Go there"),
        Finder::PlainCheck => (", as <code>selvedge check</code> finds beyond this bound.", "beyond", "See the path"),
    };

    let mut line = Html::default();
    line.raw("<p><strong class=\"bad\">✗ <code>").text(&rule.name).raw("</code> is violated").raw(place);
    line.raw("</strong> ").prose(&rule.says).raw(" ");
    match &rule.path {
        Some(path) => {
            line.add(&find::link(field, &rule.name, &format!("{invitation} ({})", plural(path.len(), "step"))))
        }
        None => line.raw("No world and no step satisfies it."),
    };
    line.add(&claim(session, &rule.name)).raw("</p>");
    line
}
