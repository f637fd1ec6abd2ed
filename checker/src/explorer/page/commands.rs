//! The section with all commands of the bound, grouped by their outcome in this world.
//!
//! A command is offered once for each of its inputs. If `Pay` has three inputs in the bound, two may form the group
//! `paid`, and the third the group `too_little`. Groups that reject are collapsed together, below the others.
//!
//! The `Delivery` of a step, in `preview.act.way`, decides where it is shown. `AtOnce` executes a command, and `Skewed`
//! does so with a wrong clock. `Issued` only sends it, so that it is *in flight* until a `Late` step executes it.
//! `Start` chooses a first world.

use super::super::html::Html;
use super::super::session::{OfferedStep, PathPosition, WebSession};
use super::path::{changes, message, state_change};
use super::rules::verdicts;
use selvedge_engine::report::{instant_text, skew_text};
use selvedge_engine::state_graph::Delivery;
use selvedge_engine::support::numbers::plural;
use selvedge_spec::ir::{CommandId, Effect, OutcomeId};
use std::collections::BTreeMap;

/// The greatest number of steps in a group that is shown open.
const MAX_OPEN: usize = 2;

/// The offered steps of one command that have the same outcome.
struct OutcomeGroup<'a> {
    command: CommandId,
    /// `None` if the command is only issued, or if it failed.
    outcome: Option<OutcomeId>,
    offers: Vec<&'a OfferedStep>,
}

pub(super) fn section(session: &WebSession, position: &PathPosition) -> Html {
    let mut section = Html::default();
    section.raw("<section id=\"commands\"><h2>Commands</h2>");
    if position.offered.is_empty() {
        section.raw("<p class=\"faint\">No command can be executed here: go back.</p></section>");
        return section;
    }
    if position.offered.iter().any(|offer| offer.preview.act.way == Delivery::Start) {
        section.add(&first_worlds(session, position)).raw("</section>");
        return section;
    }
    section.add(&waits(session, position));
    let in_flight = grouped(session, position, |delivery| matches!(delivery, Delivery::Late(_)));
    if !in_flight.is_empty() {
        section.raw("<p class=\"faint\">Commands in flight that can be delivered now:</p>");
        section.add(&group_list(session, position, &in_flight));
    }
    let at_once = grouped(session, position, |delivery| matches!(delivery, Delivery::AtOnce | Delivery::Skewed(_)));
    let (rejected, others): (Vec<_>, Vec<_>) = at_once.into_iter().partition(|group| is_rejected(session, group));
    section.raw("<p class=\"faint\">The result of each command in this world, with ");
    section.text(&plural(session.input.commands.len(), "input")).raw(" of the bound.</p>");
    section.add(&group_list(session, position, &others));
    section.add(&folded(session, position, "rejected", "Rejected here", &rejected));
    let issued = grouped(session, position, |delivery| delivery == Delivery::Issued);
    section.add(&folded(session, position, "issued", "Issue now, deliver later", &issued));
    section.raw("</section>");
    section
}

/// The time, and the links that let it pass; empty for a system without time.
fn waits(session: &WebSession, position: &PathPosition) -> Html {
    let mut html = Html::default();
    let Some(here) = position.here().ok().filter(|_| session.system().uses_time()) else { return html };
    let offered = position.offered.iter().filter(|offer| offer.report.passes_ms.is_some());
    html.raw("<h3>Time</h3><p class=\"faint\">It is ").text(&instant_text(here.now)).raw(".");
    html.raw(if offered.clone().next().is_none() { " A timer has to fire before more time passes." } else { "" });
    html.raw("</p><ul class=\"steps\">");
    for offer in offered {
        html.add(&step(session, position, offer, false));
    }
    html.raw("</ul>");
    html
}

/// The links to the first worlds, if the bound has several.
fn first_worlds(session: &WebSession, position: &PathPosition) -> Html {
    let mut html = Html::default();
    html.raw("<p class=\"faint\">This bound has several first worlds. Choose one.</p><ul class=\"steps\">");
    for OfferedStep { report, preview } in &position.offered {
        html.raw("<li><a class=\"step\" href=\"").text(&session.link(&[preview.act])).raw("\">").text(&report.command);
        html.raw("</a><span class=\"change\">").text(&report.outcome).raw("</span></li>");
    }
    html.raw("</ul>");
    html
}

/// Groups the offered steps whose delivery is `wanted`, in the declared order of commands and outcomes.
fn grouped<'a>(
    session: &WebSession,
    position: &'a PathPosition,
    wanted: impl Fn(Delivery) -> bool,
) -> Vec<OutcomeGroup<'a>> {
    let mut groups: BTreeMap<(CommandId, Option<OutcomeId>), Vec<&OfferedStep>> = BTreeMap::new();
    for offer in position.offered.iter().filter(|offer| wanted(offer.preview.act.way)) {
        let id = session.input.commands[offer.preview.act.command as usize].0;
        let reply = offer.preview.answered.as_ref().ok().and_then(|(reply, _)| reply.as_ref());
        // The checker also tries to deliver messages that do not exist. No real command corresponds to such a step.
        if reply.is_some_and(|reply| session.system().command(id).lacks_message(reply.outcome)) {
            continue;
        }
        groups.entry((id, reply.map(|reply| reply.outcome))).or_default().push(offer);
    }
    groups.into_iter().map(|((command, outcome), offers)| OutcomeGroup { command, outcome, offers }).collect()
}

/// A collapsed section of groups; empty if there are none.
fn folded(
    session: &WebSession,
    position: &PathPosition,
    id: &'static str,
    title: &'static str,
    groups: &[OutcomeGroup<'_>],
) -> Html {
    let mut html = Html::default();
    if groups.is_empty() {
        return html;
    }
    let count: usize = groups.iter().map(|group| group.offers.len()).sum();
    html.raw("<details class=\"outcome apart\" id=\"").raw(id).raw("\"><summary><span class=\"count\">");
    html.text(&plural(count, "input")).raw("</span><strong>").raw(title).raw("</strong></summary>");
    html.add(&group_list(session, position, groups)).raw("</details>");
    html
}

fn is_rejected(session: &WebSession, group: &OutcomeGroup<'_>) -> bool {
    group.outcome.is_some_and(|outcome| session.system().command(group.command).outcome(outcome).is_rejection())
}

/// Groups below the names of their commands, in declared order.
fn group_list(session: &WebSession, position: &PathPosition, groups: &[OutcomeGroup<'_>]) -> Html {
    let mut html = Html::default();
    let mut last = None;
    for group in groups {
        if last != Some(group.command) {
            html.raw("<h3>").text(&session.system().command(group.command).name.text).raw("</h3>");
            last = Some(group.command);
        }
        html.add(&group_details(session, position, group));
    }
    html
}

/// A group as an element that can be collapsed: its outcome, and a link for each step.
fn group_details(session: &WebSession, position: &PathPosition, group: &OutcomeGroup<'_>) -> Html {
    let offers = &group.offers;
    let outcome = group.outcome.map(|outcome| session.system().command(group.command).outcome(outcome));
    let is_open = offers.len() <= MAX_OPEN && outcome.is_none_or(selvedge_spec::ir::Outcome::changes_rows);
    let mut html = Html::default();
    html.raw(if is_open { "<details class=\"outcome\" open>" } else { "<details class=\"outcome\">" });
    html.raw("<summary><span class=\"count\">").text(&plural(offers.len(), "input")).raw("</span>");
    match outcome {
        None if offers.iter().all(|offer| offer.preview.act.way == Delivery::Issued) => {
            html.raw("<span class=\"word\">in flight</span>")
        }
        None => html.raw("<span class=\"word bad\">no answer</span>"),
        Some(outcome) => {
            html.raw("<span class=\"word\">").text(&outcome.wire).raw("</span> ");
            match outcome.effect {
                Effect::Keep if outcome.changes_rows() => html.raw("<span class=\"faint\">keeps its row</span>"),
                Effect::Keep => html.raw("<span class=\"faint\">changes nothing</span>"),
                Effect::Reject { error, .. } => {
                    let error = &session.system().errors[error.0].name.text;
                    html.raw("<span class=\"faint\">").text(error).raw("</span>")
                }
                // If the rows are in different states, each step shows its own change of state.
                _ if state_changes_differ(offers) => &mut html,
                _ => html.add(&offers.first().map_or_else(Html::default, |offer| state_change(&offer.report))),
            }
        }
    };
    html.raw("</summary><ul class=\"steps\">");
    for offer in offers {
        html.add(&step(session, position, offer, state_changes_differ(offers)));
    }
    html.raw("</ul></details>");
    html
}

/// Returns true unless all steps lead from the same state to the same state.
fn state_changes_differ(offers: &[&OfferedStep]) -> bool {
    offers
        .windows(2)
        .any(|pair| (&pair[0].report.from, &pair[0].report.to) != (&pair[1].report.from, &pair[1].report.to))
}

/// The link that takes a step, with its changes and the rules that it violates or reaches. `lights` has the
/// status of each rule, once for the step and once for the world after it.
fn step(session: &WebSession, position: &PathPosition, offer: &OfferedStep, show_change: bool) -> Html {
    let mut path = position.path.clone();
    path.push(offer.preview.act);
    let mut html = Html::default();
    html.raw("<li><a class=\"step\" href=\"").text(&session.link(&path)).raw("\">");
    html.call(&offer.report.command).raw("</a>");
    if offer.report.skew_ms.is_some() {
        html.raw("<span class=\"change\">").text(skew_text(&offer.report).trim_end_matches(", ")).raw("</span>");
    }
    if show_change {
        html.raw("<span class=\"change\">").add(&state_change(&offer.report)).raw("</span>");
    }
    html.add(&changes(&offer.report.all_changes())).add(&message(&offer.report));
    match &offer.preview.answered {
        Ok((_, view)) => html.add(&verdicts(session, position, &offer.preview.lights, Some(&view.lights))),
        Err(fault) => {
            html.raw("<span class=\"change bad\">").text(fault).raw("</span>");
            html.add(&verdicts(session, position, &offer.preview.lights, None))
        }
    };
    html.raw("</li>");
    html
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::systems::{NamedSystem, start_interpreted_session};
    use selvedge_tests::schedules::on_all;

    /// A command that is only issued has no outcome yet; one that was executed and got none failed.
    #[test]
    fn a_command_without_an_answer_is_not_in_flight() {
        on_all(|| {
            let agent =
                NamedSystem::named("loom_agent").unwrap().declaration(false).unwrap_or_else(|_| panic!("sound"));
            let session = WebSession::new(agent, Some("late"), |input| Ok(start_interpreted_session(input)));
            let session = session.unwrap_or_else(|refused| panic!("{}", refused.message));
            let mut position = session.position(Vec::new()).unwrap_or_else(|_| panic!("the first world is there"));
            let page = |position: &PathPosition| String::from_utf8(section(&session, position).into_bytes()).unwrap();
            let sound = page(&position);
            assert!(sound.contains(">in flight<") && !sound.contains(">no answer<"), "{sound}");

            position.offered.retain(|offer| offer.preview.act.way == Delivery::AtOnce);
            position.offered[0].preview.answered = Err("it panicked".to_owned());
            let faulty = page(&position);
            assert!(faulty.contains(">no answer<") && !faulty.contains(">in flight<"), "{faulty}");
        });
    }
}
