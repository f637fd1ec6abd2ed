//! The section with the status of each rule in this world and on the last step.

use super::super::html::Html;
use super::super::session::{PathPosition, WebSession};
use super::find;
use selvedge_engine::interactive::RuleStatus;
use selvedge_engine::rules::{Kind, RuleInfo};
use selvedge_engine::support::numbers::plural;

pub(super) fn section(session: &WebSession, position: &PathPosition) -> Html {
    let mut section = Html::default();
    section.raw("<section id=\"rules\"><h2>Rules in this world</h2>");
    let lights = statuses(session, position);
    let declared = |(rule, _): &&(&RuleInfo, LocalStatus)| rule.kind != Kind::Builtin;
    let (silent, speaking): (Vec<_>, Vec<_>) =
        lights.iter().filter(declared).partition(|(_, local)| local.light == RuleStatus::NotExercised);
    section.add(&list(&speaking));
    if !silent.is_empty() {
        section.raw("<details><summary>").text(&plural(silent.len(), "rule"));
        section.raw(" with nothing to say here</summary>").add(&list(&silent)).raw("</details>");
    }
    let builtin: Vec<&(&RuleInfo, LocalStatus)> = lights.iter().filter(|light| !declared(light)).collect();
    let broken = builtin.iter().any(|(_, local)| matches!(local.light, RuleStatus::Broken(_)));
    section.raw(if broken { "<details open>" } else { "<details>" }).raw("<summary>Built-in rules: ");
    section.text(&count_statuses(builtin.iter().map(|(_, local)| &local.light))).raw("</summary>");
    section.add(&list(&builtin)).raw("</details><p class=\"faint\">For rules about the whole state space, run ");
    section.raw("<code>selvedge check</code>.</p></section>");
    section
}

/// The banner on top of a page: the rules that this world or its last step violates. On the first page, those that the
/// check of the whole bound has found violated.
pub(super) fn alert(session: &WebSession, position: &PathPosition) -> Html {
    let mut lines = Vec::new();
    for (rule, local) in statuses(session, position) {
        let RuleStatus::Broken(detail) = &local.light else { continue };
        let mut line = Html::default();
        line.raw("<p><strong class=\"bad\">✗ ").raw(if local.of_step { "The last step" } else { "This world" });
        line.raw(" violates <code>")
            .text(&rule.name)
            .raw("</code>.</strong> ")
            .prose(&rule.says)
            .raw(" ")
            .prose(detail);
        line.raw(" <a href=\"#path\">See the path</a>.</p>");
        lines.push(line);
    }

    for rule in session.violations().filter(|_| position.path.is_empty()) {
        let mut line = Html::default();
        line.raw("<p><strong class=\"bad\">✗ <code>").text(&rule.name).raw("</code> is violated within this bound.");
        line.raw("</strong> ").prose(&rule.says).raw(" ");
        match &rule.path {
            Some(path) => {
                line.add(&find::link("rule", &rule.name, &format!("Go there ({})", plural(path.len(), "step"))))
            }
            None => line.raw("No world and no step satisfies it."),
        };
        line.raw("</p>");
        lines.push(line);
    }

    let mut banner = Html::default();
    if !lines.is_empty() {
        banner.raw("<div class=\"banner violation\">");
        lines.iter().fold(&mut banner, Html::add).raw("</div>");
    }
    banner
}

/// The status of a rule in this world, or on the last step.
struct LocalStatus {
    light: RuleStatus,
    of_step: bool,
}

/// Every rule that is evaluated on this world or on the last step.
fn statuses<'g>(session: &'g WebSession, position: &PathPosition) -> Vec<(&'g RuleInfo, LocalStatus)> {
    session.rules.iter().enumerate().filter_map(|(index, rule)| Some((rule, local_status(position, index)?))).collect()
}

/// The status of the rule with this index on the last step, or else in this world.
fn local_status(position: &PathPosition, index: usize) -> Option<LocalStatus> {
    if let Some(step) = position.previews.last()
        && step.lights[index] != RuleStatus::Elsewhere
    {
        return Some(LocalStatus { light: step.lights[index].clone(), of_step: true });
    }
    match &position.here().ok()?.lights[index] {
        RuleStatus::Elsewhere => None,
        light => Some(LocalStatus { light: light.clone(), of_step: false }),
    }
}

fn list(rules: &[&(&RuleInfo, LocalStatus)]) -> Html {
    let mut list = Html::default();
    list.raw("<ul class=\"lights\">");
    for (rule, local) in rules {
        list.add(&line(rule, local));
    }
    list.raw("</ul>");
    list
}

fn line(rule: &RuleInfo, local: &LocalStatus) -> Html {
    let mut line = Html::default();
    line.raw("<li><span>").add(&word(rule.kind, &local.light));
    line.raw(if local.of_step { "<small>on the last step</small>" } else { "" }).raw("</span><span>");
    if rule.kind != Kind::Builtin {
        line.text(rule.kind.word()).raw(" ");
    }
    line.raw("<code>").text(&rule.name).raw("</code>");
    match &local.light {
        RuleStatus::Broken(detail) if !detail.is_empty() => {
            line.raw("<small class=\"bad\">").prose(detail).raw("</small>");
        }
        _ => {}
    }
    line.raw("<small>").prose(&rule.says).raw("</small></span></li>");
    line
}

fn word(kind: Kind, light: &RuleStatus) -> Html {
    let mut word = Html::default();
    match light {
        RuleStatus::Holds => word.raw("<span class=\"word good\">✓ holds</span>"),
        RuleStatus::Broken(_) => word.raw("<span class=\"word bad\">✗ violated</span>"),
        RuleStatus::Reached if kind == Kind::Hazard => word.raw("<span class=\"word warn\">⚠ hazard here</span>"),
        RuleStatus::Reached => word.raw("<span class=\"word good\">✓ reached</span>"),
        RuleStatus::NotExercised if kind.is_search() => word.raw("<span class=\"faint\">– not here</span>"),
        RuleStatus::NotExercised | RuleStatus::Elsewhere => word.raw("<span class=\"faint\">– not exercised</span>"),
    };
    word
}

/// `12 hold, none broken, 4 not exercised`
fn count_statuses<'l>(lights: impl Iterator<Item = &'l RuleStatus>) -> String {
    let mut hold = 0;
    let mut broken = 0;
    let mut idle = 0;
    for light in lights {
        match light {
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

/// The status of the rules on an offered step and in the world after it: the names of violated and
/// newly reached ones.
pub(super) fn verdicts(
    session: &WebSession,
    position: &PathPosition,
    step: &[RuleStatus],
    after: Option<&[RuleStatus]>,
) -> Html {
    let lights = step.iter().chain(after.into_iter().flatten());
    let mut html = Html::default();
    let here = position.here().map_or(&[][..], |view| &view.lights);

    for (index, light) in lights.enumerate() {
        // Each of the two lists has a status for every rule.
        let index = index % session.rules.len();
        let rule = &session.rules[index];
        match light {
            RuleStatus::Broken(detail) => {
                html.raw("<span class=\"change bad\"><span class=\"word\">✗ violates</span> ").text(&rule.name);
                if !detail.is_empty() {
                    html.raw(": ").prose(detail);
                }
                html.raw("</span>");
            }
            RuleStatus::Reached if here.get(index) == Some(&RuleStatus::Reached) => {}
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

    fn rendered(kind: Kind, light: RuleStatus) -> String {
        let rule = RuleInfo { name: "r".to_owned(), kind, says: "It is so.".to_owned() };
        String::from_utf8(line(&rule, &LocalStatus { light, of_step: false }).into_bytes()).unwrap()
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
