//! The section with all commands of the bound, grouped by their outcome in this world.
//!
//! A command is offered once for each of its inputs. If `Pay` has three inputs in the bound, two may form the group
//! `paid`, and the third the group `too_little`. Groups that reject are collapsed together, below the others.

use super::super::html::Html;
use super::super::links::MAX_STEPS;
use super::super::position::{OfferedStep, PathPosition};
use super::super::session::WebSession;
use super::path::{changes, message, state_change};
use super::rules::verdicts;
use selvedge_engine::__private::state_graph::Delivery;
use selvedge_engine::__private::support::numbers::plural;
use selvedge_report::report::flow::StepSender;
use selvedge_report::report::{instant_text, skew_text};
use selvedge_spec::ir::{Command, Effect, Outcome};
use std::collections::{BTreeMap, BTreeSet};

/// The greatest number of steps in a group that is shown open.
const MAX_OPEN: usize = 2;

/// The list in which a step appears.
#[derive(Clone, Copy, PartialEq)]
enum StepList {
    /// The step executes a command that was issued earlier, and has been *in flight* since.
    InFlight,
    /// It issues and executes a command, perhaps with a wrong clock.
    AtOnce,
    /// It only issues a command.
    Issued,
}

impl StepList {
    fn of(offer: &OfferedStep) -> Option<Self> {
        match offer.preview.action.way {
            Delivery::Late(_) => Some(Self::InFlight),
            Delivery::AtOnce | Delivery::Skewed(_) => Some(Self::AtOnce),
            Delivery::Issued => Some(Self::Issued),
            Delivery::Start | Delivery::Wait(_) | Delivery::Projected => None,
        }
    }
}

/// The offered steps of one command that have the same outcome.
struct OutcomeGroup<'a> {
    command: &'a Command,
    /// `None` if the command is only issued, or if it failed.
    outcome: Option<&'a Outcome>,
    offers: Vec<&'a OfferedStep>,
}

impl OutcomeGroup<'_> {
    /// The change of state, if all steps have the same one.
    fn common_state_change(&self) -> Option<Html> {
        let first = &self.offers.first()?.report;
        let is_common = self.offers.iter().all(|offer| offer.report.from == first.from && offer.report.to == first.to);
        if is_common { Some(state_change(first)) } else { None }
    }
}

pub(super) fn section(session: &WebSession, position: &PathPosition) -> Html {
    let offers = OfferLists { session, position };
    let mut section = Html::default();
    section.raw("<section id=\"commands\"><h2>Commands</h2>");

    if position.path.len() >= MAX_STEPS {
        section
            .raw("<p class=\"faint\">The explorer ends a path after ")
            .text(&plural(MAX_STEPS, "step"))
            .raw(": go back.</p>");
    } else if position.offered.is_empty() {
        section.raw("<p class=\"faint\">No command can be executed here: go back.</p>");
    } else if position.offered.iter().any(|offer| offer.preview.action.way == Delivery::Start) {
        section.add(&offers.first_worlds());
    } else {
        section.add(&offers.waits()).add(&offers.commands());
    }

    section.raw("</section>");
    section
}

/// Renders the steps that are offered at the end of a path.
struct OfferLists<'a> {
    session: &'a WebSession,
    position: &'a PathPosition,
}

impl OfferLists<'_> {
    /// The links to the first worlds, if the bound has several.
    fn first_worlds(&self) -> Html {
        let mut html = Html::default();
        html.raw("<p class=\"faint\">This bound has several first worlds. Choose one.</p><ul class=\"steps\">");
        for OfferedStep { report, preview } in &self.position.offered {
            html.raw("<li><a class=\"step\" href=\"").text(&self.session.link(&[preview.action])).raw("\">");
            html.text(&report.command).raw("</a><span class=\"change\">").text(&report.outcome).raw("</span></li>");
        }
        html.raw("</ul>");
        html
    }

    /// The time, and the links that let it pass; empty for a system without time.
    fn waits(&self) -> Html {
        let mut html = Html::default();
        let Ok(here) = self.position.here() else { return html };
        if !self.session.system().uses_time() {
            return html;
        }

        let waits: Vec<_> = self.position.offered.iter().filter(|offer| offer.report.passes_ms.is_some()).collect();
        html.raw("<h3>Time</h3><p class=\"faint\">It is ").text(&instant_text(here.now)).raw(".");
        if waits.is_empty() {
            html.raw(" A timer has to fire before more time passes.");
        }

        html.raw("</p><ul class=\"steps\">");
        for offer in waits {
            html.raw("<li>").add(&self.link(offer));
            for timer in self.timers_due_after(offer) {
                html.raw("<span class=\"change\">then <code>").text(&timer).raw("</code> is due</span>");
            }
            html.add(&self.consequences(offer)).raw("</li>");
        }
        html.raw("</ul>");
        html
    }

    /// Lists the commands of the timers that a wait makes due.
    fn timers_due_after(&self, wait: &OfferedStep) -> BTreeSet<String> {
        let due = |position: &PathPosition| -> BTreeSet<String> {
            let of_timers =
                position.offered.iter().filter(|offer| matches!(offer.report.flow.sender, StepSender::Timer));
            let acts = |offer: &&OfferedStep| match &offer.preview.answered {
                Ok((Some(reply), _)) => {
                    self.session.system().command(reply.command).outcome(reply.outcome).changes_rows()
                }
                Ok((None, _)) | Err(_) => false,
            };
            let on_time = of_timers.filter(|offer| offer.report.skew_ms.is_none());
            on_time.filter(acts).map(|offer| offer.report.command.clone()).collect()
        };
        let after = self.session.position([&self.position.path[..], &[wait.preview.action]].concat());
        after.map_or_else(|_| BTreeSet::new(), |after| &due(&after) - &due(self.position))
    }

    fn commands(&self) -> Html {
        let mut html = Html::default();
        let in_flight = self.groups(StepList::InFlight);
        if !in_flight.is_empty() {
            html.raw("<p class=\"faint\">Commands in flight that can be delivered now:</p>");
            html.add(&self.group_list(&in_flight));
        }

        let is_rejected = |group: &OutcomeGroup<'_>| group.outcome.is_some_and(Outcome::is_rejection);
        let (rejected, others): (Vec<_>, Vec<_>) = self.groups(StepList::AtOnce).into_iter().partition(is_rejected);
        html.raw("<p class=\"faint\">The result of each command in this world, with ");
        html.text(&plural(self.session.input.commands.len(), "input")).raw(" of the bound.</p>");
        html.add(&self.group_list(&others));

        html.add(&self.folded("rejected", "Rejected here", &rejected));
        html.add(&self.folded("issued", "Issue now, deliver later", &self.groups(StepList::Issued)));
        html
    }

    /// Groups the steps of a list, in the declared order of commands and outcomes.
    fn groups(&self, list: StepList) -> Vec<OutcomeGroup<'_>> {
        let mut groups = BTreeMap::new();
        for offer in self.position.offered.iter().filter(|offer| StepList::of(offer) == Some(list)) {
            let (command_id, _) = self.session.input.commands[offer.preview.action.command as usize];
            let command = self.session.system().command(command_id);
            let outcome_id = match &offer.preview.answered {
                Ok((Some(reply), _)) => Some(reply.outcome),
                Ok((None, _)) | Err(_) => None,
            };
            // The checker also tries to deliver messages that do not exist. No real command corresponds to such a step.
            if outcome_id.is_some_and(|id| command.lacks_message(id)) {
                continue;
            }

            let outcome = outcome_id.map(|id| command.outcome(id));
            let empty = OutcomeGroup { command, outcome, offers: Vec::new() };
            groups.entry((command_id, outcome_id)).or_insert(empty).offers.push(offer);
        }
        groups.into_values().collect()
    }

    /// A collapsed section of groups; empty if there are none.
    fn folded(&self, id: &'static str, title: &'static str, groups: &[OutcomeGroup<'_>]) -> Html {
        let mut html = Html::default();
        if groups.is_empty() {
            return html;
        }

        let count: usize = groups.iter().map(|group| group.offers.len()).sum();
        html.raw("<details class=\"outcome apart\" id=\"").raw(id).raw("\"><summary><span class=\"count\">");
        html.text(&plural(count, "input")).raw("</span><strong>").raw(title).raw("</strong></summary>");
        html.add(&self.group_list(groups)).raw("</details>");
        html
    }

    /// Groups below the names of their commands.
    fn group_list(&self, groups: &[OutcomeGroup<'_>]) -> Html {
        let mut html = Html::default();
        for of_command in groups.chunk_by(|one, other| std::ptr::eq(one.command, other.command)) {
            html.raw("<h3>").text(&of_command[0].command.written.text).raw("</h3>");
            for group in of_command {
                html.add(&self.group_details(group));
            }
        }
        html
    }

    /// A group as an element that can be collapsed: its outcome, and a link for each step.
    fn group_details(&self, group: &OutcomeGroup<'_>) -> Html {
        let is_open = group.offers.len() <= MAX_OPEN && group.outcome.is_none_or(Outcome::changes_rows);
        let mut html = Html::default();
        html.raw(if is_open { "<details class=\"outcome\" open>" } else { "<details class=\"outcome\">" });
        html.raw("<summary><span class=\"count\">").text(&plural(group.offers.len(), "input")).raw("</span>");
        html.add(&self.summary(group)).raw("</summary><ul class=\"steps\">");

        let state_changes_differ = group.common_state_change().is_none();
        for offer in &group.offers {
            html.raw("<li>").add(&self.link(offer));
            if state_changes_differ {
                html.raw("<span class=\"change\">").add(&state_change(&offer.report)).raw("</span>");
            }
            html.add(&self.consequences(offer)).raw("</li>");
        }
        html.raw("</ul></details>");
        html
    }

    /// The name and the effect of a group's outcome.
    fn summary(&self, group: &OutcomeGroup<'_>) -> Html {
        let mut html = Html::default();
        let Some(outcome) = group.outcome else {
            if group.offers.iter().all(|offer| offer.preview.action.way == Delivery::Issued) {
                html.raw("<span class=\"word\">in flight</span>");
            } else {
                html.raw("<span class=\"word bad\">no answer</span>");
            }
            return html;
        };

        // The outcomes of a machine have no names in its text.
        if self.session.system().is_machine()
            && let Some(change) = group.common_state_change()
        {
            return change;
        }

        html.raw("<span class=\"word\">").text(&outcome.wire).raw("</span> ");
        match outcome.effect {
            Effect::Keep if outcome.changes_rows() => html.raw("<span class=\"faint\">keeps its row</span>"),
            Effect::Keep => html.raw("<span class=\"faint\">changes nothing</span>"),
            Effect::Reject { error, .. } => {
                let error = &self.session.system().errors[error.0].name.text;
                html.raw("<span class=\"faint\">").text(error).raw("</span>")
            }
            _ => html.add(&group.common_state_change().unwrap_or_default()),
        };
        html
    }

    /// The link that takes a step, with the error of its clock.
    fn link(&self, offer: &OfferedStep) -> Html {
        let mut path = self.position.path.clone();
        path.push(offer.preview.action);

        let mut html = Html::default();
        html.raw("<a class=\"step\" href=\"").text(&self.session.link(&path)).raw("\">");
        html.call(&offer.report.command).raw("</a>");
        if offer.report.skew_ms.is_some() {
            html.raw("<span class=\"change\">").text(skew_text(&offer.report).trim_end_matches(", ")).raw("</span>");
        }
        html
    }

    /// The changes and messages of a step, and the rules that it violates or reaches.
    fn consequences(&self, offer: &OfferedStep) -> Html {
        let mut html = Html::default();
        html.add(&changes(&offer.report.all_changes())).add(&message(&offer.report));
        if let Err(fault) = &offer.preview.answered {
            html.raw("<span class=\"change bad\">").text(fault).raw("</span>");
        }
        html.add(&verdicts(self.session, self.position, &offer.preview));
        html
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use selvedge_engine::__private::interactive::start_interpreted_session;
    use selvedge_engine::declaration::Declaration;
    use selvedge_tests::schedules::on_all;

    /// A command that is only issued has no outcome yet; one that was executed and got none failed.
    #[test]
    fn a_command_without_an_answer_is_not_in_flight() {
        on_all(|| {
            let agent = Declaration::parse("loom_agent.rs", selvedge_model::loom_agent::SOURCE, false)
                .unwrap_or_else(|_| panic!("sound"));
            let session = WebSession::new(agent, Some("late"), |input| Ok(start_interpreted_session(input)));
            let session = session.unwrap_or_else(|refused| panic!("{}", refused.message));
            let mut position = session.position(Vec::new()).unwrap_or_else(|_| panic!("the first world is there"));
            let page = |position: &PathPosition| String::from_utf8(section(&session, position).into_bytes()).unwrap();
            let sound = page(&position);
            assert!(sound.contains(">in flight<") && !sound.contains(">no answer<"), "{sound}");

            position.offered.retain(|offer| offer.preview.action.way == Delivery::AtOnce);
            position.offered[0].preview.answered = Err("it panicked".to_owned());
            let faulty = page(&position);
            assert!(faulty.contains(">no answer<") && !faulty.contains(">in flight<"), "{faulty}");
        });
    }
}
