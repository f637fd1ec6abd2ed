//! The section with the status of each rule in this world and on the last step.
//!
//! A world and a step each have `statuses`: one status for each rule. A rule about steps has the status `Elsewhere` in a
//! world, and a rule about worlds has it on a step.

use super::super::html::Html;
use super::super::position::PathPosition;
use super::super::session::WebSession;
use selvedge_engine::__private::interactive::{RuleStatus, StepPreview};
use selvedge_engine::__private::rules::{Kind, RuleInfo};
use selvedge_engine::__private::support::numbers::plural;
use selvedge_render::rule_condition;
use selvedge_spec::ir::Rule;

pub(super) fn section(session: &WebSession, position: &PathPosition) -> Html {
    let mut builtin = Vec::new();
    let mut exercised = Vec::new();
    let mut not_exercised = Vec::new();
    for (rule, local) in statuses(session, position) {
        if rule.kind == Kind::Builtin {
            builtin.push((rule, local));
        } else if local.status == RuleStatus::NotExercised {
            not_exercised.push((rule, local));
        } else {
            exercised.push((rule, local));
        }
    }

    let mut section = Html::default();
    section.raw("<section id=\"rules\"><h2>Rules in this world</h2>").add(&list(session, &exercised));
    if !not_exercised.is_empty() {
        section.raw("<details><summary>").text(&plural(not_exercised.len(), "rule"));
        section.raw(" with nothing to say here</summary>").add(&list(session, &not_exercised)).raw("</details>");
    }

    let is_broken = builtin.iter().any(|(_, local)| matches!(local.status, RuleStatus::Broken(_)));
    section.raw(if is_broken { "<details open>" } else { "<details>" }).raw("<summary>Built-in rules: ");
    section.text(&count_statuses(builtin.iter().map(|(_, local)| &local.status))).raw("</summary>");
    section
        .add(&list(session, &builtin))
        .raw("</details><p class=\"faint\">For rules about the whole state space, run ");
    section.raw("<code>selvedge check</code>.</p></section>");
    section
}

/// The banner on top of a page, with the rules that this world or its last step violates.
pub(super) fn alert(session: &WebSession, position: &PathPosition) -> Html {
    let mut lines = Vec::new();
    for (rule, local) in statuses(session, position) {
        if let RuleStatus::Broken(detail) = &local.status {
            lines.push(violation_here(session, rule, &local, detail));
        }
    }
    banner(&lines)
}

/// A banner with a line for each violation; empty if there are none.
pub(super) fn banner(lines: &[Html]) -> Html {
    let mut banner = Html::default();
    if !lines.is_empty() {
        banner.raw("<div class=\"banner violation\">");
        for line in lines {
            banner.add(line);
        }
        banner.raw("</div>");
    }
    banner
}

fn violation_here(session: &WebSession, rule: &RuleInfo, local: &LocalStatus, detail: &str) -> Html {
    let mut line = Html::default();
    line.raw("<p><strong class=\"bad\">✗ ").raw(if local.of_step { "The last step" } else { "This world" });
    line.raw(" violates <code>").text(&rule.name).raw("</code>.</strong> ");
    line.prose(&rule.says).raw(" ").prose(detail).raw(" <a href=\"#path\">See the path</a>.");
    line.add(&claim(session, &rule.name)).raw("</p>");
    line
}

/// The kind and the condition of the rule of this name; empty for a built-in one.
pub(super) fn claim(session: &WebSession, name: &str) -> Html {
    quoted(session, name, |rule, condition| format!("{}: {condition}", rule.kind.keyword()))
}

fn quoted(session: &WebSession, name: &str, words: fn(&Rule, String) -> String) -> Html {
    let mut html = Html::default();
    if let Some(rule) = session.system().rules.iter().find(|rule| rule.name.text == name) {
        let text = words(rule, rule_condition(&session.declaration, rule));
        html.raw("<code class=\"claim\">").text(&text).raw("</code>");
    }
    html
}

/// The status of a rule in this world, or on the last step.
struct LocalStatus {
    status: RuleStatus,
    of_step: bool,
}

/// Every rule that is evaluated on this world or on the last step.
fn statuses<'g>(session: &'g WebSession, position: &PathPosition) -> Vec<(&'g RuleInfo, LocalStatus)> {
    session.rules.iter().enumerate().filter_map(|(index, rule)| Some((rule, local_status(position, index)?))).collect()
}

/// The status of the rule with this index on the last step, or else in this world.
fn local_status(position: &PathPosition, index: usize) -> Option<LocalStatus> {
    if let Some(step) = position.previews.last()
        && step.statuses[index] != RuleStatus::Elsewhere
    {
        return Some(LocalStatus { status: step.statuses[index].clone(), of_step: true });
    }
    match &position.here().ok()?.statuses[index] {
        RuleStatus::Elsewhere => None,
        status => Some(LocalStatus { status: status.clone(), of_step: false }),
    }
}

fn list(session: &WebSession, rules: &[(&RuleInfo, LocalStatus)]) -> Html {
    let mut list = Html::default();
    list.raw("<ul class=\"lights\">");
    for (rule, local) in rules {
        list.add(&line(rule, local, &quoted(session, &rule.name, |_, condition| condition)));
    }
    list.raw("</ul>");
    list
}

fn line(rule: &RuleInfo, local: &LocalStatus, condition: &Html) -> Html {
    let mut line = Html::default();
    line.raw("<li><span>").add(&word(rule.kind, &local.status));
    line.raw(if local.of_step { "<small>on the last step</small>" } else { "" }).raw("</span><span>");
    if rule.kind != Kind::Builtin {
        line.text(rule.kind.word()).raw(" ");
    }
    line.raw("<code>").text(&rule.name).raw("</code>");
    if let RuleStatus::Broken(detail) = &local.status
        && !detail.is_empty()
    {
        line.raw("<small class=\"bad\">").prose(detail).raw("</small>");
    }
    line.raw("<small>").prose(&rule.says).raw("</small>").add(condition).raw("</span></li>");
    line
}

fn word(kind: Kind, status: &RuleStatus) -> Html {
    let mut word = Html::default();
    match status {
        RuleStatus::Holds => word.raw("<span class=\"word good\">✓ holds</span>"),
        RuleStatus::Broken(_) => word.raw("<span class=\"word bad\">✗ violated</span>"),
        RuleStatus::Reached if kind == Kind::Hazard => word.raw("<span class=\"word warn\">⚠ hazard here</span>"),
        RuleStatus::Reached => word.raw("<span class=\"word good\">✓ reached</span>"),
        RuleStatus::NotExercised if kind.is_search() => word.raw("<span class=\"faint\">– not here</span>"),
        RuleStatus::NotExercised | RuleStatus::Elsewhere => word.raw("<span class=\"faint\">– not exercised</span>"),
    };
    word
}

/// `12 hold, none violated, 4 not exercised`
fn count_statuses<'l>(statuses: impl Iterator<Item = &'l RuleStatus>) -> String {
    let mut hold = 0;
    let mut broken = 0;
    let mut idle = 0;
    for status in statuses {
        match status {
            RuleStatus::Holds => hold += 1,
            RuleStatus::Broken(_) => broken += 1,
            RuleStatus::NotExercised => idle += 1,
            RuleStatus::Reached | RuleStatus::Elsewhere => {}
        }
    }
    let broken = if broken == 0 { "none violated".to_owned() } else { format!("{broken} violated") };
    let verb = if hold == 1 { "holds" } else { "hold" };
    format!("{hold} {verb}, {broken}, {idle} not exercised")
}

/// Names the rules that an offered step, or the world after it, violates or newly reaches.
pub(super) fn verdicts(session: &WebSession, position: &PathPosition, step: &StepPreview) -> Html {
    let before = position.here().map_or(&[][..], |view| &view.statuses);
    let after = step.after().map_or(&[][..], |view| &view.statuses);

    let mut html = Html::default();
    for (index, status) in step.statuses.iter().enumerate().chain(after.iter().enumerate()) {
        let rule = &session.rules[index];
        match status {
            RuleStatus::Broken(detail) => {
                html.raw("<span class=\"change bad\"><span class=\"word\">✗ violates</span> ").text(&rule.name);
                if !detail.is_empty() {
                    html.raw(": ").prose(detail);
                }
                html.raw("</span>");
            }
            // It is reached before the step already.
            RuleStatus::Reached if before.get(index) == Some(&RuleStatus::Reached) => {}
            RuleStatus::Reached if rule.kind == Kind::Hazard => {
                html.raw("<span class=\"change warn\"><span class=\"word\">⚠ leads to hazard</span> ");
                html.text(&rule.name).raw("</span>");
            }
            RuleStatus::Reached => {
                html.raw("<span class=\"change good\"><span class=\"word\">✓ reaches</span> ");
                html.text(&rule.name).raw("</span>");
            }
            RuleStatus::Holds | RuleStatus::NotExercised | RuleStatus::Elsewhere => {}
        }
    }

    html
}

#[cfg(test)]
mod tests {
    use super::*;

    fn rendered(kind: Kind, status: RuleStatus) -> String {
        let rule = RuleInfo { name: "r".to_owned(), kind, says: "It is so.".to_owned() };
        String::from_utf8(line(&rule, &LocalStatus { status, of_step: false }, &Html::default()).into_bytes()).unwrap()
    }

    #[test]
    fn the_reason_of_a_violation_is_shown_if_it_is_known() {
        let known = rendered(Kind::Builtin, RuleStatus::Broken("a < b".to_owned()));
        assert!(known.contains("✗ violated") && known.contains("<small class=\"bad\">a &lt; b</small>"), "{known}");
        assert!(!rendered(Kind::Builtin, RuleStatus::Broken(String::new())).contains("class=\"bad\""));
    }

    #[test]
    fn only_a_reached_hazard_is_shown_as_a_hazard() {
        assert!(rendered(Kind::Hazard, RuleStatus::Reached).contains("hazard here"));
        let reached = rendered(Kind::Reach, RuleStatus::Reached);
        assert!(reached.contains("✓ reached") && !reached.contains("hazard"), "{reached}");
    }
}
